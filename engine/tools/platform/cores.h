#pragma once
// The processor cores of this process.

#include <cstddef>

namespace raftarium::platform {

// The cores on which the system lets this process run. At least 1.
std::size_t cores_in_affinity_mask();

}  // namespace raftarium::platform
