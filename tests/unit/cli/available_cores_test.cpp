// Reads CPU quotas from folders that are laid out like /proc and /sys.

#include "cli/available_cores.h"

#include <cstdint>
#include <filesystem>
#include <initializer_list>
#include <string>
#include <utility>

#include "support/folder.h"
#include "support/test.h"

namespace raftarium::cli {

namespace {

struct MadeSystem {
  MadeSystem(const char* cgroups, std::initializer_list<std::pair<const char*, const char*>> files) {
    put("proc/self/cgroup", cgroups);
    for (const auto& [name, text] : files) put(std::string("sys/fs/cgroup/") + name, text);
  }
  void put(const std::string& name, const char* text) const {
    std::filesystem::create_directories(std::filesystem::path(root.at(name)).parent_path());
    root.write(name, text);
  }
  std::int64_t quota() const { return cpu_quota(root.path()).value_or(0); }

  test::Folder root;
};

}  // namespace

TEST_CASE("half a core gives one job") {
  const MadeSystem system("0::/\n", {{"cpu.max", "50000 100000\n"}});
  REQUIRE(system.quota() == 500);
  REQUIRE(available_cores(system.root.path()) == 1);
}

TEST_CASE("the smallest quota of a cgroup and its ancestors counts") {
  const MadeSystem system("0::/a/b/c\n", {{"a/cpu.max", "400000 100000\n"},
                                          {"a/b/cpu.max", "150000 100000\n"},
                                          {"a/b/c/cpu.max", "max 100000\n"},
                                          {"other/cpu.max", "10000 100000\n"}});
  REQUIRE(system.quota() == 1500);
}

TEST_CASE("a container of cgroups version 1 has its quota at the top of the mount") {
  const MadeSystem system("5:cpuset:/other\n4:cpu,cpuacct:/docker/1f2e\n0::/\n",
                          {{"cpu/cpu.cfs_quota_us", "200000\n"},
                           {"cpu/cpu.cfs_period_us", "100000\n"},
                           {"cpu/other/cpu.cfs_quota_us", "10000\n"},
                           {"cpu/other/cpu.cfs_period_us", "100000\n"}});
  REQUIRE(system.quota() == 2000);
}

TEST_CASE("a quota that is missing, damaged or larger than the machine changes nothing") {
  const std::size_t cores = available_cores(test::Folder().path());
  for (const char* text : {"max 100000\n", "", "50000 0\n", "soon\n", "1000000000000 1000\n"})
    REQUIRE(available_cores(MadeSystem("0::/\n", {{"cpu.max", text}}).root.path()) == cores);
  const MadeSystem unlimited("1:cpu:/\n",
                             {{"cpu/cpu.cfs_quota_us", "-1\n"}, {"cpu/cpu.cfs_period_us", "100000\n"}});
  REQUIRE(unlimited.quota() == 0);
}

}  // namespace raftarium::cli
