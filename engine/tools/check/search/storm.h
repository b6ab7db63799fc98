#pragma once
// Storm: random requests and faults for a foreign program. It watches the run and strikes at telling moments, such as
// right after a vote. In virtual time, the seed decides everything.

#include <cstdint>
#include <span>
#include <string_view>

#include "check/run/run.h"

namespace raftarium::check {

// Groups of requests and faults, as bits.
enum Area : std::uint8_t { kWrites = 1, kReads = 2, kNetwork = 4, kClocks = 8, kCrashes = 16, kDisks = 32 };

struct Profile {
  const char* name;
  unsigned areas;
  bool leaves_broken = false;  // the last fault always stays for the ending; otherwise only sometimes
};
std::span<const Profile> profiles();

struct StormPlan {
  Profile profile{};
  bool real_time = false;
  std::size_t servers = 0;       // 0: 3 to 5, by the seed
  std::int64_t election_ms = 0;  // the shortest election timeout; 0: 150, or 1000 in real time
};

// The cluster of a storm, without actions.
lab::Scenario cluster_of(const StormPlan& plan, std::uint64_t seed);
Played play_storm(const Setup& setup, const StormPlan& plan, std::uint64_t seed);

}  // namespace raftarium::check
