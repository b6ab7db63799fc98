#pragma once
// RandomRun: random clients and faults, followed by a calm in which the cluster must recover. The seed decides
// everything.

#include <cstdint>
#include <optional>
#include <vector>

#include "hunt/common/failure.h"
#include "hunt/random_runs/coverage.h"
#include "hunt/random_runs/profile.h"
#include "lab/scenario/settings.h"

namespace raftarium::hunt {

struct RandomRunPlan {
  const Profile* profile = nullptr;  // REQUIRES: not null
  // The random run begins at the end of this scenario, see opening_of(). If that is at time 0, each random run gives
  // the cluster its own seed. Without an opening, each random run has a random cluster.
  std::optional<lab::Scenario> opening{};
  raft::Bugs bugs{};                  // of random clusters
  int version = sim::kNewestVersion;  // of random clusters, see sim/fixes.h
  Target target{};
  sim::Fixes allowed_fixes = sim::Fixes::all();  // of random clusters, see sim::WorldConfig
  // Applied to each random cluster; an opening must have them already. REQUIRES: they fit fallback_cluster().
  std::vector<lab::SettingChange> settings{};
  bool counts_rules = false;  // fills Coverage::rules, which takes time
};
// Takes the place of a random cluster that cannot have the plan's settings.
sim::WorldConfig fallback_cluster(const RandomRunPlan& plan);

struct RandomRun {
  lab::Scenario scenario;  // plays the same random run, up to its failure
  std::optional<Failure> failure;
  Coverage coverage;
  std::uint64_t digest = 0;
};

// REQUIRES: seed <= kMaxSeed.
RandomRun play_random_run(const RandomRunPlan& plan, std::uint64_t seed);
inline constexpr std::uint64_t kMaxSeed = (std::uint64_t{1} << 53U) - 1;  // as in scenario files

}  // namespace raftarium::hunt
