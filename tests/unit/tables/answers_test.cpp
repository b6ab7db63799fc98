// Elections, safety, losses and repairs, on the paper's figures and on special tables.

#include <string>

#include "base/text.h"
#include "lab/timeline/play.h"
#include "support/test.h"
#include "tables/commits.h"
#include "tables/elections.h"
#include "tables/history.h"
#include "tables/loss.h"
#include "tables/repair.h"
#include "tables/safety.h"
#include "typed.h"

namespace raftarium::tables {
namespace {

constexpr const char* kTypedFigure7 = R"(
    index   1 2 3 4 5 6 7 8 9 10 11 12
    leader  1 1 1 4 4 5 5 6 6 6
    (a)     1 1 1 4 4 5 5 6 6
    (b)     1 1 1 4
    (c)     1 1 1 4 4 5 5 6 6 6 6
    (d)     1 1 1 4 4 5 5 6 6 6 7 7
    (e)     1 1 1 4 4 4 4
    (f)     1 1 1 2 2 2 3 3 3 3 3)";

// "S1 and S3, safe through 1"
std::string short_answer(const Table& table) {
  std::vector<std::size_t> winners;
  const std::vector<Candidacy> all = elections(table);
  for (std::size_t row = 0; row < all.size(); ++row) {
    if (all[row].wins) winners.push_back(row);
  }
  return base::text(table.names(winners), ", safe through ", safety(table).safe_through);
}

void expect_saved_run_passes(const lab::Scenario& scenario) {
  const auto saved = lab::parse_scenario("run.json", lab::to_json(scenario, false));
  REQUIRE_MESSAGE(saved.ok(), saved.error().message);
  EXPECT_MESSAGE(lab::play(*saved, {}).ok, lab::to_json(scenario, false));
}

TEST_CASE("Figures 6, 7 and 8 give the paper's answers") {
  EXPECT(short_answer(typed("1 1 1 2 3 3 3 3; 1 1 1 2 3; 1 1 1 2 3 3 3 3; 1 1; 1 1 1 2 3 3 3")) ==
         "S1, S3 and S5, safe through 7");
  EXPECT(short_answer(typed(kTypedFigure7)) == "leader, a, c and d, safe through 9");
  EXPECT(short_answer(typed("1 2; 1 2; 1; 1; 1")) == "S1, S2, S3, S4 and S5, safe through 1");
  EXPECT(short_answer(typed("1 2; 1 2; 1; 1; 1 3")) == "S1, S2 and S5, safe through 1");
  EXPECT(short_answer(typed("1 2 4; 1 2; 1 2; 1; 1 3")) == "S1, S2, S3 and S5, safe through 1");
  EXPECT(short_answer(typed("1 3; 1 3; 1 3; 1 3; 1 3")) == "S1, S2, S3, S4 and S5, safe through 2");
  EXPECT(short_answer(typed("1 2 4; 1 2 4; 1 2 4; 1; 1 3")) == "S1, S2 and S3, safe through 3");
}

// Ongaro's dissertation, appendix A.1.
TEST_CASE("the quiz of the Raft user study gets its published answers") {
  const auto possible = [](const std::string& text) { return can_occur(typed(text)).possible; };
  EXPECT(possible("1 1 3 2 2") == false);
  EXPECT(possible("1 1 2 2 2 3") == true);
  EXPECT(possible("1 1 3 3 5") == true);
  EXPECT(possible("1 1 _ 2 2 2 2") == false);
  EXPECT(short_answer(typed("leader for term 4 1 1 2 2 2 2 4; 1 1 1 3; 1 1 2 2 2; 1; 1 1 2 2 2 2")) ==
         "leader, S2 and S5, safe through 2");
  for (const auto& [follower, can] :
       {std::pair("1 1 2 2 3", false), std::pair("1 1 2 2 4 5", false), std::pair("1 1 6 6 6 6 6", true),
        std::pair("1 1 3 3 2 2", false), std::pair("1 1 1 1 1 1", true)})
    EXPECT(possible(base::text("1 1 3 3 3 5 @7; ?; ?; ?; ?; ", follower)) == can);
}

TEST_CASE("the tables of MIT's 6.824 lectures get their published answers") {
  for (const auto& [text, answer] :
       {std::pair("S1: 5 6 7\nS2: 5 8\nS3: 5 8", "S2 and S3, safe through 2"),
        std::pair("10 11 12\nS1: 3\nS2: 3 3 4\nS3: 3 3 5", "S2 and S3, safe through 11")}) {
    EXPECT(can_occur(typed(text)).possible == true);
    EXPECT(short_answer(typed(text)) == answer);
  }
}

TEST_CASE("the paper's leader of Figure 7 goes back by one, and leaves surplus entries alone") {
  const Table table = typed(kTypedFigure7);
  const auto done = repair(table, 0);
  REQUIRE_MESSAGE(done.ok(), done.error().message);
  std::string told;
  for (const FollowerRepair& follower : done->followers) {
    for (const Probe& probe : follower.probes)
      told += base::text(probe.prev.index, ':', probe.prev.term, probe.accepted ? "+ " : " ");
    told += base::text("cut ", follower.truncated_from, " surplus ", follower.surplus_from, "; ");
    EXPECT(follower.final_log == table.rows[follower.surplus_from.is_zero() ? 0 : follower.row].log);
  }
  EXPECT(
      told ==
      "10:6 9:6+ cut 0 surplus 0; 10:6 9:6 8:6 7:5 6:5 5:4 4:4+ cut 0 surplus 0; 10:6+ cut 0 surplus 11; "
      "10:6+ cut 0 surplus 11; 10:6 9:6 8:6 7:5 6:5 5:4+ cut 6 surplus 0; "
      "10:6 9:6 8:6 7:5 6:5 5:4 4:4 3:1+ cut 4 surplus 0; ");
  expect_saved_run_passes(done->run);
}

TEST_CASE("etcd's leader of Figure 7 repairs every log") {
  const auto done = repair(typed(kTypedFigure7), 0, lab::default_cluster());
  REQUIRE_MESSAGE(done.ok(), done.error().message);
  EXPECT(done->term == raft::Term(8));
  std::string told;
  for (const FollowerRepair& follower : done->followers) {
    for (const Probe& probe : follower.probes)
      told += base::text(probe.prev.index, probe.accepted ? "+ " : "- ");
    told += base::text("cut ", follower.truncated_from, " paper ", follower.probes_one_by_one, "; ");
    EXPECT(follower.final_log == typed("1 1 1 4 4 5 5 6 6 6 8").rows[0].log);
  }
  EXPECT(told ==
         "10- 9+ cut 0 paper 2; 10- 4+ cut 0 paper 7; 10+ cut 11 paper 1; 10+ cut 11 paper 1; "
         "10- 5+ cut 6 paper 6; 10- 3+ cut 4 paper 8; ");
  EXPECT(done->followers.back().probes.front().retry_from == raft::Index(4));
  expect_saved_run_passes(done->run);
  EXPECT(repair(typed(kTypedFigure7), 2).error().message.starts_with("b cannot win"));
}

TEST_CASE("a repair begins above every current term") {
  for (const auto& [text, term] :
       {std::pair("1 2; 1 @900; 1", 901U), std::pair("1 2 @8; 1; 1 @8", 8U),
        std::pair("1 2; 1 @3; 1 @0", 0U), std::pair("1", 2U), std::pair("1; -; ?", 2U)}) {
    const auto done = repair(typed(text), 0);
    REQUIRE(done.ok() == (term > 0));
    if (!done) continue;
    EXPECT(done->term == raft::Term(term));
    expect_saved_run_passes(done->run);
  }
}

TEST_CASE("an entry can be lost although all who can win now have it") {
  const Table table = typed("1 2 5; 1 2 5; 1 3 6; 4; -");
  EXPECT(short_answer(table) == "S1, S2 and S3, safe through 0");
  EXPECT(safety(table).unsafe.front().why.contains("S4 cannot win now"));
}

TEST_CASE("an entry is not safe if it takes a write to lose it") {
  EXPECT(short_answer(typed("1 2 5; 1 2 5; 3; 1 7")) == "S1, S2 and S4, safe through 0");
}

TEST_CASE("every unsafe entry is lost in a run that can be saved, and no safe one") {
  for (const char* text : {kTypedFigure7, "1 2 4; 1 2; 1 2; 1; 1 3", "1 2 5; 1 2 5; 1 3 6; 4; -",
                           "1 2 5 @7; 1 2 5 @70; 1 3 6; 4 @4; - @0", "1 2; 1; 1; 1; ?",
                           "1 2 5; 1 2 5; 3; 1 7", "1 2 5; 1 2 5; 1 2 5; 1 2 5; 1 2 5; 1 6; 4"}) {
    INFO(text);
    const Table table = typed(text);
    const Safety answer = safety(table);
    REQUIRE_FALSE(answer.unsafe.empty());
    for (const UnsafeEntry& unsafe : answer.unsafe) {
      const auto run = run_that_loses(table, unsafe.entry);
      REQUIRE_MESSAGE(run.ok(), run.error().message);
      EXPECT(run->moments.back().name == "Lost");
      expect_saved_run_passes(*run);
    }
  }
  EXPECT_FALSE(run_that_loses(typed("1; 1; -"), {raft::Term(1), raft::Index(1)}).ok());
}

TEST_CASE("a leader's term is the latest, even if the server that knows it replies last") {
  const Table table = typed("1 2; 1; 1; 1; 1 @9");
  const Repair done = repair(table, 1).value();
  EXPECT(done.term == raft::Term(10));
  expect_saved_run_passes(done.run);
  expect_saved_run_passes(run_that_loses(table, safety(table).unsafe.at(0).entry).value());
}

TEST_CASE("a crashed server does not vote and is not repaired, but may come back") {
  const Table table = typed("1 2; 1 2; 1 3 (crashed)");
  EXPECT(short_answer(table) == "S1 and S2, safe through 1");
  EXPECT(safety(table).unsafe.at(0).why ==
         "S3 lacks it and can be elected once the crashed servers restart.");
  expect_saved_run_passes(run_that_loses(table, safety(table).unsafe.at(0).entry).value());
  const Repair done = repair(table, 0).value();
  EXPECT(done.followers.size() == 1);
  expect_saved_run_passes(done.run);
  EXPECT(repair(table, 2).error().message == "S3 cannot win: it has crashed.");
  EXPECT(short_answer(typed("1; 1 (down); 1 (down)")) == ", safe through 1");
}

TEST_CASE("an entry with two commands cannot occur, and is not safe") {
  const Table table = typed("1 1; 1 x=1 1 y=1; 1 x ← 1 1 y=2");
  EXPECT(can_occur(table).contradictions.at(0).why.contains("y=1 and y=2"));
  EXPECT(safety(table).safe_through == raft::Index(1));
  EXPECT_FALSE(scenario_of(table).ok());
}

TEST_CASE("the reason for safety tells the next election from later ones") {
  EXPECT(safety(typed("1 1 2; 1 1; 1 3"))
             .why.starts_with("S1 and S3 can win the next election. S2 can win only a later one"));
}

TEST_CASE("in Figure 8, entry 2 can be committed only with an entry of term 4") {
  const auto told = [](const char* text) { return describe(typed(text), highest_commits(typed(text))); };
  EXPECT(told("1 2 4; 1 2; 1 2; 1; 1 3") == "S1: 1, S2: 1, S3: 1, S4: 1, S5: 1");
  EXPECT(told("1 2 4; 1 2 4; 1 2 4; 1; 1 3") == "S1: 3, S2: 3, S3: 3, S4: 1, S5: 1");
  EXPECT(told("1 1; 1; ?") == "S1: at most 2, S2: at most 1, S3: unknown");
  EXPECT(told("2 1") == "None");
}

TEST_CASE("unknown logs and impossible tables get only certain answers") {
  const Table partial = typed("1 2; 1; 1; ?; ?");
  EXPECT(short_answer(partial) == "S1, safe through 0");
  EXPECT_FALSE(elections(partial)[1].certain);
  EXPECT_FALSE(safety(partial).exact);
  EXPECT(short_answer(typed("1 2 @2; 1 2 @2; ?")) == "S1 and S2, safe through 2");
  EXPECT(short_answer(typed("1 2 3; 1 1 3; 1 _ 2")) == "S1 and S2, safe through 1");
  EXPECT_FALSE(safety(typed("2 1")).exact);
  EXPECT(safety(typed("- @0; - @0; ?")).safe_through.is_zero());
}

}  // namespace
}  // namespace raftarium::tables
