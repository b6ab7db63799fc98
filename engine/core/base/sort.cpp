#include "base/sort.h"

#include <algorithm>
#include <ranges>

namespace raftarium::base {

std::vector<std::size_t> stable_order(std::size_t count,
                                      const FunctionRef<bool(std::size_t, std::size_t)>& before) {
  auto order = std::views::iota(0UZ, count) | std::ranges::to<std::vector>();
  std::ranges::stable_sort(order, before);
  return order;
}

}  // namespace raftarium::base
