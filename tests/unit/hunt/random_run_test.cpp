// Random runs are as heavy as promised, play again from their scenarios, and blame Raft only for what it owes.

#include "hunt/random_runs/random_run.h"

#include "hunt/random_runs/fuzz.h"
#include "hunt/random_runs/trial.h"
#include "hunts.h"
#include "support/seeds.h"

namespace raftarium::hunt {
namespace {

// Returns the reason in words, or "nothing". Appends "unjudged" if progress was not owed.
std::string outcome_of(const lab::Scenario& scenario) {
  Trial trial(scenario, {});
  trial.finish(scenario.duration_us);
  if (trial.failure()) return describe(trial.failure()->reason);
  return trial.coverage().totals.contains("progress_judged") ? "nothing" : "unjudged";
}

}  // namespace

TEST_CASE("storms of every profile find nothing, and their scenarios play the same") {
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_HUNTS", {1, test::is_small() ? 1U : 4U});
  for (const Profile& profile : profiles()) {
    CAPTURE(std::string(profile.name));
    play_random_runs({&profile}, {seeds.first, seeds.last}, 2,
                     [&](std::uint64_t seed, const RandomRun& random_run) {
                       CAPTURE(seed);
                       EXPECT_MESSAGE(!random_run.failure, random_run.failure.value_or(Failure{}).why);
                       EXPECT(random_run.scenario.cluster.members >= profile.least_members);
                       EXPECT(random_run.coverage.totals.at("faults") >= profile.least_faults);
                       EXPECT(random_run.coverage.totals.at("requests") >= profile.least_requests);
                       const auto read = lab::parse_scenario("storm.json", [&] {
                         lab::Scenario titled = random_run.scenario;
                         titled.title = "Storm";
                         return lab::to_json(titled, false);
                       }());
                       REQUIRE_MESSAGE(read.ok(), read.error().message);
                       Trial again(*read, {});
                       again.finish(read->duration_us);
                       EXPECT(again.world().digest() == random_run.digest);
                       return true;
                     });
  }
}

TEST_CASE("a storm has five members, 500 requests and 30 faults in 60 seconds") {
  const Profile& profile = *profile_named("storm");
  EXPECT(profile.least_members >= 5);
  EXPECT(profile.least_requests >= 500);
  EXPECT(profile.least_faults >= 30);
  EXPECT(play_random_run({&profile}, 2).coverage.totals.at("simulated_ms") == 60'000);
}

TEST_CASE("progress is owed only by a healthy majority that nobody disturbs") {
  const std::string stuck = R"("members": 3, "bugs": ["equal_log_refused"])";
  EXPECT(outcome_of(scenario_with(R"("members": 3)")) == "nothing");
  EXPECT(outcome_of(scenario_with(stuck)) == "no leader");
  EXPECT(outcome_of(scenario_with(stuck, R"({"at_ms": 0, "do": "crash", "node": "S1"})")) == "no leader");
  for (
      const char* excuse :
      {R"({"at_ms": 0, "do": "crash", "node": "S1"}, {"at_ms": 0, "do": "isolate", "node": "S2"})",
       R"({"at_ms": 0, "do": "set_link", "latency_min_us": 200000, "latency_mean_us": 0, "loss_per_million": 0})",
       R"({"at_ms": 0, "do": "set_disk", "sync_min_us": 200000})",
       R"({"at_ms": 9000, "do": "timeout", "node": "S1"})"}) {
    CAPTURE(std::string(excuse));
    EXPECT(outcome_of(scenario_with(stuck, excuse)) == "unjudged");
  }
  // Without PreVote and CheckQuorum, a member that hears nothing deposes every leader.
  const std::string deaf =
      R"({"at_ms": 0, "do": "cut", "from": "S1", "to": "S3"}, {"at_ms": 0, "do": "cut", "from": "S2", "to": "S3"})";
  EXPECT(outcome_of(scenario_with(R"("members": 3, "pre_vote": false, "check_quorum": false)", deaf)) ==
         "unjudged");
  EXPECT(outcome_of(scenario_with(R"("members": 3)", deaf)) == "nothing");
}

TEST_CASE(
    "no leader is owed while a candidate with an old log resets the timer of the member that could win") {
  const std::string behind =
      R"({"at_ms": 0, "do": "isolate", "node": "S3"}, {"at_ms": 0, "do": "timeout", "node": "S1"},
      {"at_ms": 1000, "do": "crash", "node": "S1"}, {"at_ms": 1000, "do": "heal_all"})";
  const auto outcome_with = [&](const std::string& settings) {
    lab::Scenario scenario = scenario_with(
        R"("members": 3, "check_quorum": false, "own": {"S2": {"election_ticks": 40}}, )" + settings,
        behind);
    scenario.duration_us = 30'000'000;
    return outcome_of(scenario);
  };
  EXPECT(outcome_with(R"("pre_vote": false)") == "unjudged");
  EXPECT(outcome_with(R"("pre_vote": true)") == "nothing");
  EXPECT(outcome_with(R"("pre_vote": false, "term_resets_timer": false)") == "nothing");
  const RandomRun by_chance = play_random_run({profile_named("liveness")}, 2164);
  EXPECT_MESSAGE(!by_chance.failure, by_chance.failure.value_or(Failure{}).why);
}

TEST_CASE("no other leader is owed for the time in which a removed leader still sends its log") {
  const RandomRun run = play_random_run({profile_named("swarm")}, 169040);
  EXPECT_MESSAGE(!run.failure, run.failure.value_or(Failure{}).why);
}

TEST_CASE("no progress is owed while something that began before the repair holds the cluster up") {
  const std::string led =
      R"({"at_ms": 0, "do": "timeout", "node": "S1"}, {"at_ms": 1100, "do": "put", "key": "x", "value": "1"}, )";
  const auto repaired = [&](const std::string& fault, const char* lasts, const char* usual) {
    return led + R"({"at_ms": 1000, )" + fault + lasts + R"(}, {"at_ms": 1300, )" + fault + usual + "}";
  };
  for (const char* fault :
       {R"("do": "set_disk", "sync_min_us": )", R"("do": "set_link", "latency_min_us": )"}) {
    CAPTURE(std::string(fault));
    EXPECT(outcome_of(scenario_with(R"("members": 3)", repaired(fault, "60000000", "1000"))) == "unjudged");
    EXPECT(outcome_of(scenario_with(R"("members": 3)", repaired(fault, "8500000", "1000"))) == "unjudged");
    EXPECT(outcome_of(scenario_with(R"("members": 3)", repaired(fault, "2000000", "1000"))) == "nothing");
  }
  EXPECT(outcome_of(scenario_with(R"("members": 3)", repaired(R"("do": "set_link", "bytes_per_second": )",
                                                              "1", "0"))) == "unjudged");
  // Messages that wait for a paused member fill the network.
  EXPECT(outcome_of(scenario_with(R"("members": 3, "max_messages_in_flight": 20)",
                                  led + R"({"at_ms": 1000, "do": "pause", "node": "S3"})")) == "unjudged");
}

TEST_CASE("a member that is still receiving a snapshot does not stay behind") {
  const std::string late =
      R"({"at_ms": 0, "do": "timeout", "node": "S1"}, {"at_ms": 0, "do": "isolate", "node": "S3"},
      {"at_ms": 600, "do": "load", "key": "k", "count": 40, "clients": 40, "keys": 40},
      {"at_ms": 1500, "do": "snapshot", "node": "S1"}, {"at_ms": 1600, "do": "heal_all"})";
  EXPECT(outcome_of(scenario_with(R"("members": 3, "snapshot_part_bytes": 1)", late)) == "nothing");
}

TEST_CASE("storms find a joiner's snapshot that is not tried again" * doctest::skip(test::kSanitized)) {
  constexpr std::uint64_t kSeeds = 100;  // as in tests/workloads.py
  const Profile* members = profile_named("members");
  const RandomRunPlan unfixed{.profile = members,
                              .allowed_fixes = sim::Fixes::all().without("retry_joiner_snapshot")};
  std::vector<std::uint64_t> found;
  play_random_runs(unfixed, {1, kSeeds}, 2, [&](std::uint64_t seed, const RandomRun& random_run) {
    if (random_run.failure && random_run.failure->reason.is_liveness()) found.push_back(seed);
    return true;
  });
  MESSAGE(found.size(), " of ", kSeeds, " storms find it");
  EXPECT_FALSE(found.empty());
  for (const std::uint64_t seed : found) {
    const RandomRun fixed = play_random_run({members}, seed);
    EXPECT_MESSAGE(!fixed.failure, fixed.failure.value_or(Failure{}).why);
  }
}

TEST_CASE("lost disks excuse logs that differ for good, and terms that nobody counted on") {
  for (const std::uint64_t seed : {3897U, 4497U}) {
    const RandomRun random_run = play_random_run({.profile = profile_named("members"), .version = 3}, seed);
    EXPECT_MESSAGE(!random_run.failure, random_run.failure.value_or(Failure{}).why);
  }
}

TEST_CASE("a member that loses its disk while it counts may stay behind") {
  const std::string lost =
      R"({"at_ms": 10, "do": "timeout", "node": "S1"}, {"at_ms": 1000, "do": "crash", "node": "S3"},
      {"at_ms": 1000, "do": "wipe", "node": "S3"}, {"at_ms": 1000, "do": "restart", "node": "S3"},
      {"at_ms": 1100, "do": "put", "key": "x", "value": "1"})";
  EXPECT(outcome_of(scenario_with(R"("members": 3)", lost)) == "nothing");
  EXPECT(outcome_of(scenario_with(R"("members": 3, "duplicate_per_million": 300000)", lost, 2)) == "flood");
}

TEST_CASE("a storm from a moment of a scenario leaves everything before it as it was") {
  const lab::Scenario scenario = scenario_with(R"("members": 3)", R"(
      {"when": {"leader_elected": {}}, "do": "put", "key": "x", "value": "5"},
      {"at_ms": 5000, "do": "crash", "node": "S1"})");
  const Target target{.goal = goal("leaders == 2"), .from_us = 1'000'000};
  const RandomRunPlan plan{.profile = profile_named("clocks"),
                           .opening = opening_of(scenario, target.from_us),
                           .target = target};
  REQUIRE(plan.opening->actions.size() == 1);
  std::optional<RandomRun> found;
  play_random_runs(plan, {1, 50}, 1, [&](std::uint64_t, const RandomRun& random_run) {
    if (random_run.failure) found = random_run;
    return !found;
  });
  REQUIRE(found.has_value());
  Trial before(scenario, {});
  Trial after(found->scenario, {});
  for (Trial* trial : {&before, &after}) trial->run_before(target.from_us + 1);
  EXPECT(before.world().digest() == after.world().digest());
}

}  // namespace raftarium::hunt
