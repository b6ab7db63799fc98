#pragma once
// RandomRun: random requests and faults for a foreign program, from the generators that `fuzz` uses for our members
// (hunt/random_runs/generators.h). In virtual time, the seed decides everything.

#include <cstdint>
#include <span>
#include <string_view>

#include "check/run/run.h"
#include "hunt/random_runs/fault_target.h"

namespace raftarium::check {

inline constexpr unsigned kLinksAndPauses = hunt::kLinks | hunt::kPauses;
// The faults that the tester of MIT 6.5840 has, and the profile with only those.
inline constexpr unsigned kLabFaults = hunt::kLinks | hunt::kCrashes;
inline constexpr const char* kLabProfile = "labrpc";

struct Profile {
  const char* name;
  unsigned abilities;          // see hunt::Ability
  bool leaves_broken = false;  // the last faults always stay for the ending; otherwise only sometimes
  bool snapshots = false;      // init asks for them
};
std::span<const Profile> profiles();

struct RandomRunPlan {
  Profile profile{};
  bool real_time = false;
  std::size_t servers = 0;  // 0: 3 to 5, by the seed
  std::int64_t election_ms =
      0;  // the shortest election timeout; 0: the program's, or else 150, or 1000 in real time
};

// The cluster of a random run, without actions.
lab::Scenario cluster_of(const RandomRunPlan& plan, std::uint64_t seed);
Played play_random_run(const Setup& setup, const RandomRunPlan& wanted, std::uint64_t seed);

}  // namespace raftarium::check
