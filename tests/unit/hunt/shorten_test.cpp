// Failing random runs become short scenarios that fail for the same reason.

#include "hunt/random_runs/shorten.h"

#include <algorithm>

#include "hunt/random_runs/fuzz.h"
#include "hunts.h"
#include "support/seeds.h"

namespace raftarium::hunt {
namespace {

// Shortens the first random run that fails as the plan's target wants.
Shortened shortened_first(const RandomRunPlan& plan, const Seeds& seeds, std::uint64_t most_steps) {
  std::optional<RandomRun> found;
  play_random_runs(plan, seeds, 2, [&](std::uint64_t, const RandomRun& random_run) {
    if (random_run.failure) found = random_run;
    return !found;
  });
  REQUIRE(found.has_value());
  Shortened result = shorten(found->scenario, *found->failure,
                             {plan.target, plan.opening ? plan.opening->actions.size() : 0, most_steps});
  EXPECT(result.failure.reason == found->failure->reason);
  return result;
}

}  // namespace

TEST_CASE("a violation comes down to a few actions in a small cluster") {
  RandomRunPlan plan{profile_named("liveness")};
  plan.bugs.insert(raft::Bug::LogNotCompared);
  const Shortened result = shortened_first(plan, {1, 100}, 1'000'000);
  EXPECT(result.scenario.actions.size() <= 4);
  EXPECT(result.scenario.actions.size() < result.actions_before);
  EXPECT(result.scenario.cluster.members <= 3);
  const lab::Played played = play_from_file(result.scenario);
  EXPECT(std::ranges::contains(

      played.violations, result.failure.reason.property, &sim::Violation::property));
  EXPECT(played.undone.empty());
}

TEST_CASE("a counterexample of the bug second_vote shrinks to at most four actions") {
  RandomRunPlan plan{profile_named("storm")};  // as in `fuzz --bug second_vote`
  plan.bugs.insert(raft::Bug::SecondVote);
  std::uint64_t first_seed = 1;
  for (int found = 0; found < (test::is_small() ? 1 : 3); ++found) {
    CAPTURE(first_seed);
    const Shortened result =
        shortened_first(plan, {first_seed, first_seed + 99}, ShortenOptions().most_steps);
    EXPECT(result.scenario.actions.size() <= 4);
    EXPECT_FALSE(play_from_file(result.scenario).violations.empty());
    first_seed += 100;
  }
}

// Scenarios of version 2 play without the mends. RAFTARIUM_HUNTS=1-2000 searches for the faults anew, and also shortens
// the two that take a quarter of a minute.
TEST_CASE("three faults of the core are found again, and take at most eight actions" *
          doctest::skip(test::kSanitized)) {
  using Kind = Reason::Kind;
  for (const auto& [kind, seed] :
       {std::pair(Kind::LaterTerm, 401U), {Kind::WrongMatch, 172U}, {Kind::Flood, 18U}}) {
    const Reason reason{kind};
    CAPTURE(describe(reason));
    const test::Seeds seeds = test::seeds_of("RAFTARIUM_HUNTS", {seed, seed});
    const RandomRunPlan plan{.profile = profile_named("members"), .version = 2, .target = {.only = reason}};
    if (seeds.first == seeds.last && kind != Kind::WrongMatch) {
      EXPECT(play_random_run(plan, seeds.first).failure.has_value());
      continue;
    }
    // The usual seed needs less than the budget that users get.
    const std::uint64_t steps = seeds.first == seeds.last ? 3'000'000 : ShortenOptions().most_steps;
    const Shortened result = shortened_first(plan, {seeds.first, seeds.last}, steps);
    EXPECT(result.scenario.actions.size() <= 8);
    const lab::Played played = play_from_file(result.scenario);
    EXPECT_FALSE(played.verdicts.front().met);
    EXPECT(played.undone.empty());
  }
}

TEST_CASE("the way to a goal keeps the scenario up to its moment") {
  const lab::Scenario scenario =
      scenario_with(R"("members": 5)", R"({"at_ms": 600, "do": "put", "key": "x", "value": "5"})", 4);
  const Target target{.goal = goal("leaders == 2"), .from_us = 1'000'000};
  const Shortened result = shortened_first({.profile = profile_named("liveness"),
                                            .opening = opening_of(scenario, target.from_us),
                                            .target = target},
                                           {1, 100}, 2'000'000);
  EXPECT(result.scenario.cluster.members == 5);
  EXPECT(result.scenario.cluster.seed == scenario.cluster.seed);
  EXPECT(result.scenario.actions.front().command == scenario.actions.front().command);
  EXPECT(result.scenario.actions.size() <= 1 + 5);
  EXPECT(play_from_file(result.scenario).ok);
}

TEST_CASE("a shortening that is stopped at once returns the storm as it is") {
  RandomRunPlan plan{profile_named("calm")};
  plan.bugs.insert(raft::Bug::VoteNotPersisted);
  const RandomRun random_run = play_random_run(plan, 2);
  REQUIRE(random_run.failure.has_value());
  const Shortened result =
      shorten(random_run.scenario, *random_run.failure, {}, [](std::size_t) { return false; });
  EXPECT(result.tries == 0);
  EXPECT(result.scenario.actions.size() == random_run.scenario.actions.size());
  EXPECT_FALSE(play_from_file(result.scenario).violations.empty());
}

}  // namespace raftarium::hunt
