// Plain `fuzz` finds the bugs that the safety fixes prevent, although no generator knows of them.

#include <algorithm>
#include <set>

#include "hunt/random_runs/fuzz.h"
#include "hunt/random_runs/swarm.h"
#include "hunts.h"
#include "support/seeds.h"

namespace raftarium::hunt {

namespace {

std::string first_failure_without(sim::Fix fix, std::uint64_t last_seed) {
  const RandomRunPlan plan{.profile = profile_named("swarm"),
                           .allowed_fixes = sim::Fixes::all().without(fix)};
  std::string reason;
  play_random_runs(plan, {1, last_seed}, 2, [&](std::uint64_t seed, const RandomRun& random_run) {
    if (!random_run.failure) return true;
    reason = describe(random_run.failure->reason);
    EXPECT_FALSE(play_random_run({plan.profile}, seed).failure);
    return false;
  });
  return reason;
}

}  // namespace

TEST_CASE("swarm runs find each safety bug when its fix is taken out") {
  constexpr std::uint64_t kFiveMinutes = 30'000;  // at 3,000 runs a minute on each of two cores
  EXPECT(first_failure_without("sync_before_campaign", kFiveMinutes) == "one vote a term");
  EXPECT(first_failure_without("sync_before_change", kFiveMinutes) == "durability");
  if (test::is_small()) return;
  EXPECT(first_failure_without("sync_before_heartbeat_reply", kFiveMinutes) == "durability");
  EXPECT_FALSE(first_failure_without("incarnations", kFiveMinutes).empty());
  if (test::sized(0, 0, 1) == 0) return;
  EXPECT(first_failure_without("lease_needs_wait", kFiveMinutes) == "lease");
  EXPECT(first_failure_without("keep_lease_promise", kFiveMinutes) == "lease");
  EXPECT(first_failure_without("change_once", kFiveMinutes) == "applied once");
}

TEST_CASE("swarm clusters have latency, sync time and election timeout in every order") {
  std::set<std::vector<bool>> orders;
  for (std::uint64_t seed = 1; seed <= 2000; ++seed) {
    const sim::WorldConfig cluster = swarm_cluster(*profile_named("swarm"), seed);
    EXPECT(sim::check(cluster).ok());
    const sim::TimeUs timeout_us = cluster.shortest_election_us();
    orders.insert({cluster.usual_latency_us() < cluster.usual_sync_us(),
                   cluster.usual_sync_us() < timeout_us, cluster.usual_latency_us() < timeout_us});
  }
  EXPECT(orders.size() == 6);
}

TEST_CASE("a burst of writes does not depose a leader with blocking storage") {
  const RandomRun random_run = play_random_run({profile_named("swarm")}, 103'191);
  REQUIRE(random_run.scenario.cluster.blocking_storage);
  EXPECT_FALSE(random_run.failure);
}

TEST_CASE("counting rules changes no run, and agrees with the elections that were won") {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    RandomRun counted = play_random_run({.profile = profile_named("swarm"), .counts_rules = true}, seed);
    EXPECT(counted.digest == play_random_run({profile_named("swarm")}, seed).digest);
    EXPECT(counted.coverage.rules[rule_key(raft::Rule::CountVotes, true)] ==
           counted.coverage.roles.at("leader"));
  }
}

}  // namespace raftarium::hunt
