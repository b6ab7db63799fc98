// Exploration of the real members.

#include "hunt/explore/explore.h"

#include <algorithm>
#include <set>
#include <vector>

#include "hunt/explore/counterexample.h"
#include "hunt/explore/replay.h"
#include "hunts.h"
#include "support/seeds.h"

namespace raftarium::hunt {
namespace {

const std::string kPlain = R"("pre_vote": false, "check_quorum": false, )";
using End = Searched::End;

Explored explored(const lab::Scenario& scenario, const Budgets& budgets, const Target& target = {},
                  std::size_t jobs = 2) {
  auto result = explore(scenario, {target, budgets, {.jobs = jobs}});
  REQUIRE_MESSAGE(result.ok(), result.error().message);
  return std::move(*result);
}

std::vector<std::uint64_t> fingerprints_in(const sim::World& world) {
  std::vector<std::uint64_t> all;
  for (const raft::NodeId node : world.members()) all.push_back(world.member(node).fingerprint());
  std::multiset<std::uint64_t> messages;
  for (const auto& [id, flight] : world.flights()) messages.insert(fingerprint_of(flight.message));
  all.append_range(messages);
  return all;
}

std::vector<std::uint64_t> fingerprints_in(const ClusterSpace& space, State state, std::size_t members) {
  std::vector<std::uint64_t> all;
  for (const std::uint32_t number : state.subspan(2, members))
    all.push_back(space.members().state(number).member().fingerprint());
  std::multiset<std::uint64_t> messages;
  for (const std::uint32_t number : state.subspan(2 + members))
    messages.insert(fingerprint_of(space.members().message(number)));
  all.append_range(messages);
  return all;
}

}  // namespace

TEST_CASE("three members, one election and two values break no rule" * doctest::skip(test::kSanitized)) {
  const Explored all = explored(scenario_with(kPlain + R"("members": 3)"), {.timeouts = 1, .writes = 2});
  EXPECT(all.searched.end == End::Finished);
  EXPECT(all.searched.distinct > 5000);
  EXPECT(all.member_steps < all.searched.generated / 10);
}

// A state stands for all that have its fingerprint. If that left something out, a world would go another way.
TEST_CASE("random walks through the looked-up steps end where a world ends") {
  const Budgets budgets{
      .timeouts = 3, .heartbeats = 2, .writes = 3, .reads = 2, .crashes = 2, .drops = 2, .duplicates = 2};
  for (const char* cluster :
       {R"("members": 3)", R"("members": 3, "pre_vote": false, "ordered_links": false)",
        R"("members": 3, "check_quorum": false, "sync_min_us": 1000)",
        R"("members": 2, "check_quorum": false, "snapshot_entries": 1, "snapshot_part_bytes": 40)"}) {
    CAPTURE(std::string(cluster));
    const lab::Scenario opening =
        opening_of(scenario_with(cluster + std::string(R"(, "request_timeout_us": 4000000)")), 0);
    const ReplayBuilder frozen(opening, {});
    ClusterSpace space(frozen.world(), {.budgets = budgets}, frozen.had_slow_disks());
    base::Prng prng(1);
    for (std::size_t walk = 0; walk < 100 / test::kOneIn / test::kOneIn; ++walk) {
      CAPTURE(walk);
      Successors next;
      space.begin(next);
      std::vector<std::uint32_t> state;
      std::vector<Move> moves;
      while (next.size() > 0 && moves.size() <= 50) {
        // The first moves deliver messages. Without a bias, the budgets would be gone before anything happens.
        const auto count = static_cast<std::uint32_t>(next.size());
        const Successors::One& chosen = next[prng.below(3) == 0 ? prng.below(count) : 0];
        moves.push_back(chosen.move);
        state.assign_range(next.state(chosen));
        REQUIRE_MESSAGE(!space.is_wanted(state), std::string(sim::describe(*space.broken())));
        next.truncate(0);
        space.expand(state, next);
      }
      moves.erase(moves.begin());
      ReplayBuilder builder(opening, {});
      REQUIRE_FALSE(builder.perform(space.transitions_of(moves), 1000).has_value());
      REQUIRE(fingerprints_in(builder.world()) == fingerprints_in(space, state, opening.cluster.members));
    }
  }
}

TEST_CASE("a violation becomes a shortest scenario, the same with any number of threads") {
  const lab::Scenario scenario = scenario_with(kPlain + R"("members": 3, "bugs": ["log_not_compared"])");
  const Explored found = explored(scenario, {.timeouts = 2, .writes = 0});
  REQUIRE(found.scenario.has_value());
  // Timeout, request, vote, append, answer; timeout, request, vote. The second candidate must first learn the term.
  EXPECT(found.searched.moves.size() == 9);
  const lab::Played played = play_from_file(*found.scenario);
  REQUIRE(played.violations.size() == 1);
  EXPECT(played.violations.front().property == sim::Property::LeaderCompleteness);
  EXPECT(played.undone.empty());

  const Explored alone = explored(scenario, {.timeouts = 2, .writes = 0}, {}, 1);
  EXPECT(lab::to_json(*alone.scenario, false) == lab::to_json(*found.scenario, false));
  EXPECT(alone.searched.distinct == found.searched.distinct);
}

TEST_CASE("from a moment of a scenario: only a member with the committed entry can win") {
  const lab::Scenario scenario = scenario_with(kPlain + R"("members": 3)", R"(
      {"at_ms": 10, "do": "timeout", "node": "S1"}, {"at_ms": 500, "do": "isolate", "node": "S3"},
      {"at_ms": 505, "do": "put", "key": "y", "value": "5", "through": "S1"},
      {"at_ms": 700, "do": "crash", "node": "S1"}, {"at_ms": 2000, "do": "wipe", "node": "S1"})");
  const Budgets budgets{.timeouts = 1, .writes = 0};
  const Explored s2 = explored(scenario, budgets, {.goal = goal("S2.role == leader"), .from_us = 710'000});
  REQUIRE(s2.scenario.has_value());
  EXPECT(play_from_file(*s2.scenario).ok);
  const Explored s3 = explored(scenario, budgets, {.goal = goal("S3.role == leader"), .from_us = 710'000});
  EXPECT(s3.searched.end == End::Finished);
  // Before the write is committed, it can be lost.
  const Explored lost =
      explored(scenario, budgets, {.goal = goal("S3.role == leader and S1.last == 2"), .from_us = 525'000});
  REQUIRE(lost.scenario.has_value());
  EXPECT(play_from_file(*lost.scenario).ok);
}

TEST_CASE("requests that are open at the moment neither hide a stale read nor make one up") {
  const std::string opening =
      R"({"at_ms": 10, "do": "timeout", "node": "S1"}, {"at_ms": 200, "do": "isolate", "node": "S1"},
      {"at_ms": 210, "do": "timeout", "node": "S2"}, {"at_ms": 500, "key": "x", "through": "S2", )";
  const std::string cluster = kPlain + R"("members": 3, "election_ticks": 200, "heartbeat_ticks": 100)";
  const Explored stale = explored(scenario_with(cluster + R"(, "bugs": ["read_without_quorum"])",
                                                opening + R"("do": "put", "value": "1"})"),
                                  {.timeouts = 0, .writes = 0, .reads = 1}, {.from_us = 515'000});
  REQUIRE(stale.failure.has_value());
  EXPECT(stale.failure->reason.property == sim::Property::Linearizability);
  const Explored sound = explored(scenario_with(cluster, opening + R"("do": "read"})"),
                                  {.timeouts = 0, .writes = 1, .reads = 1}, {.from_us = 515'000});
  EXPECT(sound.searched.end == End::Finished);
}

TEST_CASE("a violation after a lost disk is found and saved") {
  const Explored found = explored(scenario_with(kPlain + R"("members": 3)", R"(
      {"at_ms": 10, "do": "timeout", "node": "S1"}, {"at_ms": 500, "do": "pause", "node": "S3"},
      {"at_ms": 500, "do": "isolate", "node": "S3"}, {"at_ms": 510, "do": "put", "key": "x", "value": "1"},
      {"at_ms": 700, "do": "crash", "node": "S2"}, {"at_ms": 700, "do": "wipe", "node": "S2"})"),
                                  {.writes = 0}, {.from_us = 700'000});
  REQUIRE(found.scenario.has_value());
  EXPECT_FALSE(play_from_file(*found.scenario).violations.empty());
}

TEST_CASE("cut links are healed, unless the exploration keeps them") {
  const lab::Scenario scenario =
      scenario_with(kPlain + R"("members": 3)", R"({"at_ms": 1, "do": "cut", "from": "S1", "to": "S3"})");
  const auto search = [&](const char* wanted, bool keeps_cuts) {
    return explore(scenario, {.target = {.goal = goal(wanted), .from_us = 5000}, .keeps_cuts = keeps_cuts})
        .value();
  };
  const char* const replicated = "S1.role == leader and S3.last == 1";
  EXPECT(search(replicated, false).scenario.has_value());
  EXPECT(search(replicated, true).searched.end == End::Finished);
  const Explored around = search("S1.role == leader and S1.commit == 2", true);
  REQUIRE(around.scenario.has_value());
  EXPECT(play_from_file(*around.scenario).ok);
  for (const lab::Action& action : around.scenario->actions)
    EXPECT(action.command.kind != sim::Command::Kind::HealAll);
}

TEST_CASE("a link that delivers nothing counts as cut") {
  for (const char* dead : {R"("loss_per_million": 1000000)", R"("loss_per_million": 0, "clogged": true)"}) {
    CAPTURE(dead);
    const lab::Scenario scenario = scenario_with(
        kPlain + R"("members": 3)",
        std::string(
            R"({"at_ms": 1, "do": "set_link", "from": "S1", "latency_min_us": 9, "latency_mean_us": 0, )") +
            dead + "}");
    const Target target{.goal = goal("S1.role == leader"), .from_us = 5000};
    EXPECT(explore(scenario, {.target = target, .keeps_cuts = true})->searched.end == End::Finished);
    const Explored healed = explore(scenario, {.target = target}).value();
    REQUIRE(healed.scenario.has_value());
    const std::vector<lab::StoryLine> story = story_of(healed);
    EXPECT(std::ranges::any_of(
        story, [](const lab::StoryLine& line) { return line.why.contains("--keep-cuts"); }));
  }
}

TEST_CASE("the story of a counterexample has each move, and explains or leaves out everything else") {
  const lab::Scenario scenario = scenario_with(kPlain + R"("members": 2, "sync_min_us": 1000)", R"(
      {"at_ms": 0, "do": "timeout", "node": "S1"}, {"at_ms": 500, "do": "cut", "from": "S1", "to": "S2"},
      {"at_ms": 500, "do": "put", "key": "x", "value": "1", "through": "S1"})");
  const Explored found = explored(scenario, {.timeouts = 0, .heartbeats = 1, .writes = 0},
                                  {.goal = goal("S1.commit == 2"), .from_us = 590'000});
  REQUIRE(found.scenario.has_value());
  std::string story;
  std::set<std::uint64_t> events;
  for (const lab::StoryLine& line : story_of(found)) {
    story += line.what + " " + line.why + "\n";
    if (line.time_us > 590'001) events.insert(line.event);
    if (line.time_us > 590'000) EXPECT(line.times == 1);
  }
  CAPTURE(story);
  for (const char* setup :
       {"clock stops", "clock runs", "clock jumps", "link changes", "disk settings", "is delayed"})
    EXPECT(!story.contains(setup));
  for (const char* told :
       {kHowSearchRuns, "--keep-cuts", "S1's heartbeat timer fires.", "S1 commits x=1 at index 2"})
    EXPECT(story.contains(told));
  const auto& actions = found.scenario->actions;
  EXPECT(events.size() >=
         static_cast<std::size_t>(std::ranges::count_if(actions, [](const lab::Action& action) {
           return action.command.kind == sim::Command::Kind::Deliver;
         })));
}

TEST_CASE("goals that a state cannot answer, large budgets and broken beginnings are refused") {
  const auto refusal = [](const lab::Scenario& scenario, const Exploration& exploration) {
    const auto result = explore(scenario, exploration);
    return result.ok() ? std::string() : result.error().message;
  };
  const lab::Scenario three = scenario_with(R"("members": 3)");
  for (const char* text :
       {"time_ms > 5", "any(minority)", "not requests(committed) == 0", "violations > 0"}) {
    EXPECT(refusal(three, {{.goal = goal(text)}})
               .starts_with("goal: expected a predicate about the members' states"));
  }
  EXPECT(refusal(three, {{.from_us = lab::kMaxDurationUs}}).starts_with("expected a moment up to"));
  EXPECT(refusal(scenario_with(R"("lease_reads": true)"), {.budgets = {.reads = 1}})
             .starts_with("reads: expected 0"));
  EXPECT(refusal(three, {.budgets = {.drops = 16}}) == "drops: expected 0 to 15, got 16");
  EXPECT(refusal(scenario_with(R"("members": 3, "bugs": ["vote_not_persisted"])"), {{.from_us = 2'000'000}})
             .starts_with("expected a moment before the first violation (one vote a term at "));
}

}  // namespace raftarium::hunt
