// "Can this occur?": every "yes" plays, and no table that the engine produces gets a "no".

#include "tables/history.h"

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "base/prng.h"
#include "base/text.h"
#include "hunt/random_runs/random_run.h"
#include "lab/timeline/play.h"
#include "lab/timeline/run.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::tables {
namespace {

// The voters that the steps name are those whose disks record the vote.
void expect_true_voters(const Occurrence& answer) {
  lab::Run run(std::make_shared<const lab::Scenario>(*answer.history));
  run.stop_telling();
  const sim::World& world = run.world();
  std::map<std::string, std::set<std::string>> voters;
  while (world.next_due_us() <= answer.history->duration_us) {
    run.step();
    for (const raft::NodeId node : world.members()) {
      if (!world.member(node).running()) continue;
      const raft::HardState state = world.member(node).storage().hard_state();
      if (state.vote != raft::kNone && state.vote != node)
        voters[base::text("Term ", state.term, ": ", world.name(state.vote))].insert(world.name(node));
    }
  }
  for (const std::string& step : answer.steps) {
    const std::size_t end = step.find(" is elected");
    if (end == std::string::npos) continue;
    std::vector<std::string> names{"itself"};
    for (const std::string& name : voters[step.substr(0, end)]) names.push_back(name);
    EXPECT_MESSAGE(step.contains(" by " + base::listed(names) + ", and"), step);
  }
}

// Also checks that the history survives being saved, and meets its expectations.
Occurrence played_answer(const std::string& text) {
  INFO(text);
  Occurrence answer = can_occur(parse_table(text).value());
  REQUIRE_MESSAGE(answer.possible == true, answer.why);
  const auto saved = lab::parse_scenario("history.json", lab::to_json(*answer.history, false));
  REQUIRE_MESSAGE(saved.ok(), (saved.ok() ? "" : saved.error().message));
  const lab::Played played = lab::play(*saved, {});
  EXPECT(played.ok);
  EXPECT(played.refused.empty());
  expect_true_voters(answer);
  return answer;
}

TEST_CASE("Figures 6, 7 and 8 of the paper have histories") {
  played_answer("1 1 1 2 3 3 3 3; 1 1 1 2 3; 1 1 1 2 3 3 3 3; 1 1; 1 1 1 2 3 3 3");
  played_answer(
      "1 1 1 4 4 5 5 6 6 6 @8; 1 1 1 4 4 5 5 6 6; 1 1 1 4; 1 1 1 4 4 5 5 6 6 6 6; 1 1 1 4 4 5 5 6 6 6 7 7;"
      "1 1 1 4 4 4 4; 1 1 1 2 2 2 3 3 3 3 3");
  for (const char* text : {"1 2; 1 2; 1; 1; 1", "1 2; 1 2; 1; 1; 1 3", "1 2 4; 1 2; 1 2; 1; 1 3",
                           "1 3; 1 3; 1 3; 1 3; 1 3", "1 2 4; 1 2 4; 1 2 4; 1; 1 3"})
    played_answer(text);
}

TEST_CASE("histories cover lone servers, unknown rows, current terms and leaders without entries") {
  for (const char* text : {"1 1 4 @6", "-; -; -", "1 1 @5; ?; 1 2 @2", "500 502; 500; - @0"})
    played_answer(text);
  EXPECT_FALSE(played_answer("1 2; 1 2; 1 2; 1; 1 3").history->cluster.no_op_entry);
}

TEST_CASE("an impossible table names its rule") {
  for (const auto& [text, rule] :
       {std::pair("1 _ 2", "Logs have no holes"), std::pair("1 3 2", "Terms never decrease"),
        std::pair("1 2 @1", "A server adopts"), std::pair("1 3; 2 3", "Log Matching"),
        std::pair("1 2; 1 1 2", "Election Safety"), std::pair("2; - @1; - @1", "Majority vote"),
        std::pair("1 1; 2 2; 3 3", "Election restriction"),
        std::pair("1 1; 2; 1 3", "Election restriction"),
        std::pair("1 1 @2; 1 1 @2; 1 2 @2", "Election restriction")}) {
    const Occurrence answer = can_occur(parse_table(text).value());
    INFO(answer.why);
    REQUIRE(answer.possible == false);
    EXPECT(answer.contradictions.at(0).rule.starts_with(rule));
  }
  EXPECT(can_occur(parse_table("1 1; 2 2; 3 3").value()).why.ends_with("in a cluster of 5."));
}

TEST_CASE("a term without entries has one leader, so it explains the copies of one branch only") {
  for (const char* text :
       {"2 @3; 2 @5; 1 1 @3; 1 1 @4", "2 @3; 1 @5; 2 @5; 1 @4", "1 3 @5; - @2; 1 3 @4; 1 2 @4; 1 2 @4",
        "1 1 @3; 1 1 @2; 1 1 @5; 1 2 @4; 1 2 @3"}) {
    INFO(text);
    const std::vector<Contradiction> found = contradictions(parse_table(text).value());
    REQUIRE(found.size() == 1);
    EXPECT(found[0].rule.starts_with("Election restriction"));
  }
  const auto why = [](const char* text) { return contradictions(parse_table(text).value()).at(0).why; };
  EXPECT(why("2 @3; 2 @3; 1 @3; 1 @3").ends_with("too few to make the copies of every branch."));
  EXPECT(why("1 1 @2; 1 1 @2; 1 2 @2").ends_with("No later leader can have made these copies."));
  played_answer("2 @4; 2 @4; 1 @4; 1 @4");
}

TEST_CASE("a history that is too long to play is undecided") {
  const Occurrence answer = can_occur(parse_table("1 99999; 1; 1").value());
  EXPECT_FALSE(answer.possible.has_value());
  EXPECT(answer.why.contains("2000 elections"));
}

TEST_CASE("no table of a random run is called impossible") {
  using Do = sim::Command::Kind;
  std::size_t tables = 0;
  std::size_t undecided = 0;
  for (std::uint64_t seed = 1; seed <= test::sized(10, 40, 1000); ++seed) {
    base::Prng prng(seed);
    sim::WorldConfig cluster{
        .seed = seed, .members = 3 + prng.below(3), .pre_vote = false, .check_quorum = false};
    cluster.max_size_per_msg = 0;
    cluster.no_op_entry = seed % 2 == 0;
    cluster.request_deadline_us = cluster.request_timeout_us;
    sim::World world = sim::World::create(cluster).value();
    for (int move = 1; move <= 60; ++move) {
      constexpr std::array kMoves{Do::Timeout, Do::Put, Do::Put, Do::Isolate, Do::Isolate, Do::HealAll};
      const Do kind = kMoves.at(prng.below(kMoves.size()));
      const raft::NodeId any(1 + prng.below(static_cast<std::uint32_t>(cluster.members)));
      const raft::NodeId node = kind != Do::Timeout && world.leader() != raft::kNone ? world.leader() : any;
      world.schedule(world.now_us(),
                     {.kind = kind, .node = kind == Do::HealAll ? raft::kNone : node, .key = "x"});
      world.run_until(world.now_us() + prng.between(1000, 120'000));
      Table table = table_of(world);
      for (Row& row : table.rows) {
        if (move % 20 == 10) row.term.reset();
      }
      INFO(to_text(table));
      REQUIRE(contradictions(table).empty());
      if (move % 10 != 0) continue;
      ++tables;
      const Occurrence answer = can_occur(table);
      EXPECT(!answer.why.contains("other logs"));
      undecided += answer.possible ? 0 : 1;
    }
  }
  MESSAGE(undecided, " of ", tables, " tables are undecided");
  EXPECT(undecided * 20 <= tables);
}

TEST_CASE("no table of a storm is called impossible") {
  for (std::uint64_t seed = 1; seed <= test::sized(2, 6, 200); ++seed) {
    lab::Scenario random_run =
        hunt::play_random_run({.profile = hunt::profile_named("clocks")}, seed).scenario;
    random_run.cluster.no_op_entry = seed % 2 == 0;
    lab::Run run(std::make_shared<const lab::Scenario>(random_run));
    run.stop_telling();
    for (sim::TimeUs time_us = 0; time_us < random_run.duration_us; time_us += 100'000) {
      run.run_until(time_us, {});
      const Table table = table_of(run.world());
      INFO(to_text(table));
      REQUIRE(contradictions(table).empty());
    }
  }
}

// Each term's entries continue some earlier log, so only elections can make these tables impossible.
Table random_branching_table(base::Prng& prng) {
  std::vector<std::vector<raft::Term>> logs(1);
  const auto some_log = [&] {
    const auto count = static_cast<std::uint32_t>(logs.size());
    return logs[std::max(prng.below(count), prng.below(count))];
  };
  for (raft::Term term(1); term.value() <= 6; ++term) {
    std::vector<raft::Term> log = some_log();
    for (std::uint32_t count = prng.below(3); count > 0; --count) {
      log.push_back(term);
      logs.push_back(log);
    }
  }
  Table table;
  table.rows.resize(2 + prng.below(6));
  const bool has_terms = prng.below(2) == 0;
  for (Row& row : table.rows) {
    row.log = some_log();
    if (has_terms) row.term = std::max(row.last().term, raft::Term(3 + prng.below(6)));
  }
  return table;
}

TEST_CASE("nearly all random tables are decided, and their histories play") {
  base::Prng prng(1);
  const std::size_t tables = test::sized(50, 300, 5000);
  std::size_t impossible = 0;
  std::size_t undecided = 0;
  for (std::size_t count = 0; count < tables; ++count) {
    const Table table = random_branching_table(prng);
    INFO(to_text(table));
    const Occurrence answer = can_occur(table);
    EXPECT(!answer.why.contains("other logs"));
    if (answer.history && count % 10 == 0) played_answer(to_text(table));
    impossible += answer.possible == false ? 1 : 0;
    undecided += answer.possible ? 0 : 1;
  }
  MESSAGE(undecided, " of ", tables, " tables are undecided, ", impossible, " impossible");
  EXPECT(undecided * 20 <= tables);
}

}  // namespace
}  // namespace raftarium::tables
