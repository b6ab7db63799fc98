#include "hunt/common/workers.h"

#include <algorithm>
#include <atomic>
#include <thread>
#include <vector>

namespace raftarium::hunt {

void in_parallel(std::size_t count, [[maybe_unused]] std::size_t jobs,
                 base::FunctionRef<void(std::size_t)> work) {
  std::atomic<std::size_t> next{0};
  const auto take_all = [&] {
    for (std::size_t mine = next++; mine < count; mine = next++) work(mine);
  };
#ifdef __EMSCRIPTEN__
  take_all();
#else
  std::vector<std::thread> others;
  for (std::size_t i = 1; i < std::min(jobs, count); ++i) others.emplace_back(take_all);
  take_all();
  for (std::thread& other : others) other.join();
#endif
}

}  // namespace raftarium::hunt
