#pragma once
// Storm: random clients and faults, followed by a calm in which the cluster must recover. The seed decides everything.

#include <cstdint>
#include <optional>
#include <vector>

#include "hunt/common/failure.h"
#include "hunt/storms/coverage.h"
#include "hunt/storms/profile.h"
#include "lab/scenario/settings.h"

namespace raftarium::hunt {

struct StormPlan {
  const Profile* profile = nullptr;  // REQUIRES: not null
  // The storm begins at the end of this scenario, see opening_of(). If that is at time 0, each storm gives the cluster
  // its own seed. Without an opening, each storm has a random cluster.
  std::optional<lab::Scenario> opening{};
  raft::Bugs bugs{};                  // of random clusters
  int version = sim::kNewestVersion;  // of random clusters, see raft/fixes.h
  Target target{};
  raft::Fixes allowed_fixes = raft::Fixes::all();  // of random clusters, see sim::WorldConfig
  // Applied to each random cluster; an opening must have them already. REQUIRES: they fit fallback_cluster().
  std::vector<lab::SettingChange> settings{};
  bool counts_rules = false;  // fills Coverage::rules, which takes time
};
// Takes the place of a random cluster that cannot have the plan's settings.
sim::WorldConfig fallback_cluster(const StormPlan& plan);

struct Storm {
  lab::Scenario scenario;  // plays the same storm, up to its failure
  std::optional<Failure> failure;
  Coverage coverage;
  std::uint64_t digest = 0;
};

// REQUIRES: seed <= kMaxSeed.
Storm play_storm(const StormPlan& plan, std::uint64_t seed);
inline constexpr std::uint64_t kMaxSeed = (std::uint64_t{1} << 53U) - 1;  // as in scenario files

}  // namespace raftarium::hunt
