#pragma once
// Sets: groups names that belong together.

#include <cstddef>
#include <numeric>
#include <vector>

#include "logs/merge/collection.h"

namespace raftarium::logs {

class Sets {
 public:
  // At first, each name is a set of its own.
  explicit Sets(std::size_t names) : parent_(names) {
    std::iota(parent_.begin(), parent_.end(), Names::Id{0});  // NOLINT(modernize-use-ranges): libc++ 19
  }
  // Returns the name that represents the set of `name`.
  Names::Id of(Names::Id name) {
    while (parent_[name] != name) name = parent_[name] = parent_[parent_[name]];
    return name;
  }
  // Joins both sets. The representative of `a` then stands for both. 0 is ignored, because it is no name.
  void join(Names::Id a, Names::Id b) {
    if (a != 0 && b != 0) parent_[of(b)] = of(a);
  }

 private:
  std::vector<Names::Id> parent_;
};

}  // namespace raftarium::logs
