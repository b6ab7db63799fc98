#pragma once
// sort_stably: replaces std::stable_sort where speed does not matter. std::stable_sort is compiled anew for each
// type, which is slow. This one is compiled once.

#include <cstddef>
#include <utility>
#include <vector>

#include "base/function_ref.h"

namespace raftarium::base {

// The numbers 0 to count - 1 in sorted order. Equal elements keep their order.
std::vector<std::size_t> stable_order(std::size_t count,
                                      const FunctionRef<bool(std::size_t, std::size_t)>& before);

template <class T, class Before>
void sort_stably(std::vector<T>& things, const Before& before) {
  const auto order = stable_order(
      things.size(), [&](std::size_t a, std::size_t b) { return before(things[a], things[b]); });
  std::vector<T> sorted;
  sorted.reserve(things.size());
  for (const std::size_t at : order) sorted.push_back(std::move(things[at]));
  things = std::move(sorted);
}

}  // namespace raftarium::base
