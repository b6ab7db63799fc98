#include <sched.h>

#include <algorithm>
#include <thread>

#include "platform/cores.h"

namespace raftarium::platform {

std::size_t cores_in_affinity_mask() {
  cpu_set_t mask;
  if (::sched_getaffinity(0, sizeof mask, &mask) == 0) return static_cast<std::size_t>(CPU_COUNT(&mask));
  return std::max(1U, std::thread::hardware_concurrency());
}

}  // namespace raftarium::platform
