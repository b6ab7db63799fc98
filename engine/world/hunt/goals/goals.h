#pragma once
// Goals as people write them: a phrase such as "two leaders" or "x=5 is lost", or a predicate.

#include <string>
#include <string_view>

#include "base/result.h"
#include "hunt/common/failure.h"

namespace raftarium::hunt {

struct Goal {
  Target target;     // without a predicate and without `only`: any violation
  std::string what;  // a clause for sentences: "two servers lead at once"
  std::string note;  // what a find means; may be empty
};

// `world` is the moment at which the search begins. The error says what can be written.
base::Result<Goal> read_goal(std::string_view text, const sim::World& world);

}  // namespace raftarium::hunt
