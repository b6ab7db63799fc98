#include "cli/available_cores.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "platform/cores.h"

namespace raftarium::cli {

namespace {

// Version 2 has "50000 100000" or "max 100000" in one file. Version 1 has two files, and -1 for no quota.
std::optional<std::int64_t> quota_of_cgroup(const std::filesystem::path& folder) {
  std::int64_t quota_us = 0;
  std::int64_t period_us = 0;
  if (std::ifstream both(folder / "cpu.max"); both) {
    both >> quota_us >> period_us;
  } else {
    std::ifstream(folder / "cpu.cfs_quota_us") >> quota_us;
    std::ifstream(folder / "cpu.cfs_period_us") >> period_us;
  }
  // The kernel's periods last at least a millisecond.
  if (quota_us <= 0 || period_us < 1000) return std::nullopt;
  return std::max<std::int64_t>(quota_us / (period_us / 1000), 1);
}

}  // namespace

std::optional<std::int64_t> cpu_quota(const std::string& root) {
  namespace fs = std::filesystem;
  std::optional<std::int64_t> smallest;
  std::ifstream cgroups(fs::path(root) / "proc/self/cgroup");
  // A line is "0::/user.slice" in version 2, and "4:cpu,cpuacct:/docker/1f2e" in version 1.
  for (std::string id, controllers, path; std::getline(cgroups, id, ':') &&
                                          std::getline(cgroups, controllers, ':') &&
                                          std::getline(cgroups, path);) {
    if (!controllers.empty() && !("," + controllers + ",").contains(",cpu,")) continue;
    const fs::path mount = fs::path(root) / "sys/fs/cgroup" / (controllers.empty() ? "" : "cpu");
    // A container may have its own cgroup at the top of the mount, so that the rest of the path does not exist.
    for (fs::path cgroup = fs::path(path).relative_path();; cgroup = cgroup.parent_path()) {
      const auto quota = quota_of_cgroup(mount / cgroup);
      if (quota && (!smallest || *quota < *smallest)) smallest = quota;
      if (cgroup.empty()) break;
    }
  }
  return smallest;
}

std::size_t available_cores(const std::string& root) {
  const std::size_t cores = platform::cores_in_affinity_mask();
  const auto quota = cpu_quota(root);
  if (!quota || *quota / 1000 >= static_cast<std::int64_t>(cores)) return cores;
  return static_cast<std::size_t>((*quota + 999) / 1000);
}

}  // namespace raftarium::cli
