#include "base/sort.h"

#include <algorithm>
#include <numeric>

namespace raftarium::base {

std::vector<std::size_t> stable_order(std::size_t count,
                                      const FunctionRef<bool(std::size_t, std::size_t)>& before) {
  std::vector<std::size_t> order(count);
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_sort(order, before);
  return order;
}

}  // namespace raftarium::base
