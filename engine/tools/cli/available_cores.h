#pragma once
// The cores that this process may use, which in a container or under `taskset` are fewer than the machine has.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace raftarium::cli {

// The smallest CPU quota of this process's cgroup and its ancestors, in thousandths of a core; nullopt if there is
// none. Reads versions 1 and 2 of cgroups. `root` contains proc and sys.
std::optional<std::int64_t> cpu_quota(const std::string& root = "/");

// The cores in the affinity mask, or the quota, rounded up, if that is smaller. At least 1.
std::size_t available_cores(const std::string& root = "/");

}  // namespace raftarium::cli
