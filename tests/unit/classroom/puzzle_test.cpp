// The reader's turns in Invent Raft: every line of moves is played. RAFTARIUM_TRACE=1 prints them with their captions.

#include "classroom/open_board/puzzle.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <set>

#include "base/text.h"
#include "classroom/answers/answer_check.h"
#include "classroom/answers/answers.h"
#include "classroom/answers/played_answer.h"
#include "classroom/catalog/reading.h"
#include "classroom/open_board/board.h"
#include "problems.h"
#include "support/test.h"

namespace raftarium::classroom {
namespace {

std::vector<const lab::Answer*> rounds_with_turn() {
  std::vector<const lab::Answer*> rounds;
  for (const lab::Answer& answer : invent_raft().answers) {
    if (answer.run && answer.run->puzzle && answer.run->has_choice) rounds.push_back(&answer);
  }
  return rounds;
}

base::Status each_attack(const lab::Answer& round, base::FunctionRef<bool(const lab::Moves&, bool)> visit) {
  EventBudget budget;
  return search_attacks(round, Rules::Broken, budget, visit);
}

// The example of the manual's "Write a chapter", with these texts replaced.
lab::Chapter all_must_vote(const std::vector<std::pair<std::string, std::string>>& edits = {}) {
  std::string text = R"md(# Week 3
## How many votes should a candidate need?
**Our candidates wait for all votes.**
```raftarium
{ "raftarium": 8, "title": "All must vote", "duration": "3s", "cluster": { "dialect": "paper", "members": 3 },
  "actions": [{ "at": "0s", "do": "timeout", "node": "S1" }, { "at": "500ms", "do": "crash", "node": "S1" }] }
```
```raftarium
{ "id": "votes", "set": "wins_election=votes == servers", "harm": true,
  "steps": [{ "until": "max_term == 4", "say": "S1 is down, so nobody wins.", "check": "leaders == 0" }],
  "choice": { "label": "What would you change?", "options": [
    { "value": "Wait longer", "set": "election_timeout=600ms", "harm": true, "verdict": "it never replies",
      "steps": [{ "until": "max_term == 3", "say": "Still nobody wins.", "check": "leaders == 0" }] },
    { "value": "Win with a majority", "set": "wins_election=paper", "verdict": "A majority is enough.",
      "adds": [{ "id": "win", "for": "Candidate", "say": "Win with a majority." }],
      "steps": [{ "until": "leaders == 1 and max_term > 1", "say": "A majority wins.", "check": "leaders == 1" }] }] },
  "turn": { "steps": [{ "until": "time >= 300ms", "say": "S1 leads.", "check": "S1.role == leader" }],
    "task": "leave the cluster without a leader.", "allowed": { "crash": 1 }, "solution": ["crash S1"],
    "goal": { "when": "max_term == 4", "says": "One election after another fails." },
    "stopped": { "steps": [
      { "until": "leaders == 1 and max_term > 1", "say": "It works.", "check": "leaders == 1" }] } } }
```
)md";
  for (const auto& [from, to] : edits) text.replace(text.find(from), from.size(), to);
  auto chapter = lab::parse_chapter("week3.md", text);
  REQUIRE_MESSAGE(chapter.ok(), chapter.error().message);
  return *chapter;
}

std::string joined(const std::vector<std::string>& lines) {
  std::string all;
  for (const std::string& line : lines) all += line + '\n';
  return all;
}

std::string captions_of(const lab::Chapter& chapter, const std::string& moves) {
  const Attack attack = play_attack(chapter.answers.front(), *lab::moves_in_link(moves)).value();
  std::string all;
  for (const lab::AnswerStep& step : attack.variant.steps) all += step.says + '\n';
  return all;
}

const std::vector<std::pair<std::string, std::string>> kSevenServers{
    {R"("members": 3)", R"("members": 7)"},
    {R"({ "crash": 1 })",
     R"({ "put": 4, "crash": 4, "restart": 4, "timeout": 4, "isolate": 4, "heal": 4, "drop": 4 })"},
    {R"(["crash S1"])", R"(["timeout S7", "isolate S7", "heal S7", "crash S1"])"},
    {R"("when": "max_term == 4")",
     R"x("when": "max_term >= 8 and S1.process == crashed and count(process == crashed) == 1 )x"
     R"x(and count(minority) <= 1 and all(last == 0)")x"}};

constexpr const char* kStillTwoLeaders =
    R"("steps": [{ "until": "leaders == 2", "say": "Two.", "check": "leaders == 2" }])";

// A round whose candidates need no votes. `turn` is the end of its turn, and `wrong` that of its wrong option.
std::string mistakes_of_turn(const std::string& turn, const std::string& wrong = kStillTwoLeaders) {
  const auto chapter = lab::parse_chapter("mine.md", R"md(# Mine
## Who may lead?
**Anybody.**
```raftarium
{ "raftarium": 8, "title": "T", "duration": "400ms", "cluster": { "dialect": "paper", "members": 3,
  "election_timeout": "10s", "heartbeat": "5s", "latency_min": "20ms", "latency_mean": "0s" },
  "actions": [{ "at": "20ms", "do": "timeout", "node": "S1" }, { "at": "200ms", "do": "isolate", "node": "S2" },
    { "at": "210ms", "do": "timeout", "node": "S2" }] }
```
```raftarium
{ "set": "wins_election=true", "harm": true,
  "steps": [{ "until": "leaders == 2", "say": "Two lead.", "check": "leaders == 2" }],
  "choice": { "label": "What now?", "options": [
    { "value": "Nothing", "verdict": "So.", "harm": true, )md" +
                                                         wrong + R"md( },
    { "value": "Count", "verdict": "So.", "set": "wins_election=paper",
      "adds": [{ "id": "win", "for": "Candidate", "say": "Win." }],
      "steps": [{ "until": "S2.role == candidate", "say": "S2 waits.", "check": "leaders == 1" }] }] },
  "turn": { "steps": [{ "until": "time >= 100ms", "say": "S1 leads.", "check": "leaders == 1" }], "task": "break it.",
    "stopped": { "steps": [{ "until": "any(role == candidate)", "say": "It waits.", "check": "leaders == 1" }] }, )md" +
                                                         turn + "} }\n```\n");
  return problems_of_first_answer(chapter);
}

}  // namespace

TEST_SUITE("the reader's turn") {
  TEST_CASE("in each round some line wins, most do not, and the repair stops every winning one") {
    EXPECT(rounds_with_turn().size() == 10);
    for (const lab::Answer* round : rounds_with_turn()) {
      std::size_t lines = 0;
      std::size_t winning = 0;
      REQUIRE(each_attack(*round, [&](const lab::Moves& moves, bool wins) {
                ++lines;
                winning += wins ? 1U : 0U;
                const std::string line = round->id + ": " + lab::labels_of(moves);
                if (wins) EXPECT_MESSAGE(against_repair(*round, moves).finish().holds, line);
                return true;
              }).ok());
      const std::string counts = base::text(round->id, ": ", winning, " of ", lines, " lines win");
      EXPECT_MESSAGE((winning > 0 && 2 * winning < lines), counts);
      if (std::getenv("RAFTARIUM_TRACE") != nullptr) std::printf("%s\n", counts.c_str());
    }
  }

  TEST_CASE("each line plays on the screen as in the search, in known words, and one that fails says why") {
    for (const lab::Answer* round : rounds_with_turn()) {
      const lab::Puzzle& puzzle = *round->run->puzzle;
      REQUIRE(each_attack(*round, [&](const lab::Moves& moves, bool wins) {
                const std::string line = round->id + ": " + lab::labels_of(moves);
                INFO(line);
                const Attack attack = play_attack(*round, moves).value();
                EXPECT(attack.wins == wins);
                EXPECT(puzzle.goals.front().reached.holds(
                           attack.run.at_step(attack.run.ends.size() - 1).world()) == wins);
                const auto is_given = [&](const lab::Advice& one) { return one.says == attack.failure; };
                EXPECT(std::ranges::any_of(puzzle.advice, is_given) == !wins);
                for (const lab::AnswerStep& step : attack.variant.steps) {
                  EXPECT((!puzzle.setup.hidden.terms || !step.says.contains("term")));
                  EXPECT((!puzzle.setup.hidden.votes || !step.says.contains("vote")));
                }
                if (std::getenv("RAFTARIUM_TRACE") == nullptr) return true;
                std::printf("%s%s\n   ", wins ? "WIN " : "", line.c_str());
                for (std::size_t i = puzzle.setup.steps.size(); i < attack.variant.steps.size(); ++i)
                  std::printf(" | %s", attack.variant.steps[i].says.c_str());
                std::printf("\n    => %s\n", attack.failure.c_str());
                return true;
              }).ok());
    }
  }

  TEST_CASE("the finished protocol withstands every winning line") {
    for (const lab::Answer* round : rounds_with_turn()) {
      lab::Answer finished = *round;
      for (lab::AnswerVariant& option : finished.run->variants) {
        if (option.adds.empty()) continue;
        option.changes = find_answer("invent-attack").answer->run->settings;
      }
      REQUIRE(each_attack(*round, [&](const lab::Moves& moves, bool wins) {
                if (wins)
                  EXPECT_MESSAGE(against_repair(finished, moves).finish().holds, round->id,
                                 lab::labels_of(moves));
                return true;
              }).ok());
    }
  }

  TEST_CASE("Raft itself never meets a round's goal, even with one move more") {
    for (const lab::Answer* round : rounds_with_turn()) {
      lab::Answer finished = *round;
      finished.run->settings = find_answer("invent-attack").answer->run->settings;
      lab::Puzzle longer = *round->run->puzzle;
      ++longer.par;
      for (lab::Allowance& one : longer.allowed) ++one.times;
      const Attack start = play_attack(*round, {}).value();
      const Board board = Board::set_up(longer, scenario_of_answer(finished, start.variant).value(),
                                        start.run.ends.back().time_us)
                              .finish();
      std::size_t lines = 0;
      const auto search = [&](this const auto& self, const Board& from) -> void {
        ++lines;
        EXPECT_MESSAGE(!from.has_won(), round->id, ": ", lab::labels_of(from.moves()));
        for (const lab::Move& move : from.possible_moves()) {
          Board next = from;
          next.make(move);
          self(next);
        }
      };
      search(board);
      EXPECT(lines > 4);
    }
  }

  TEST_CASE("no move of a solution is the only possible one, and no two have the same solution") {
    std::set<std::string> solutions;
    for (const lab::Answer* round : rounds_with_turn()) {
      CAPTURE(round->id);
      const lab::Moves& solution = round->run->puzzle->solution;
      EXPECT(solutions.insert(lab::to_link(solution)).second);
      // Round 1 has a single server, and once that is down, it can only be restarted.
      const std::size_t with_choice = round->id == "invent-copies" ? 1 : solution.size();
      for (lab::Moves made; made.size() < with_choice; made.push_back(solution[made.size()]))
        EXPECT(play_attack(*round, made)->next.size() > 1);
    }
  }

  TEST_CASE("the whole story takes at most a quarter of one chapter's budget") {
    EventBudget budget;
    for (const lab::Answer& round : invent_raft().answers) EXPECT(joined(check(round, budget)) == "");
    EXPECT(4 * budget.spent() < EventBudget::kMaxEvents);
  }

  TEST_CASE("a check ends with its budget, or when it is no longer wanted, and then fails") {
    const lab::Chapter heavy = all_must_vote(kSevenServers);
    EXPECT(
        joined(check(heavy, EventBudget(100'000)))
            .starts_with(
                "votes: the check ends here: expected at most 100,000 events in all; allow fewer moves"));
    int questions = 0;
    EXPECT(check(heavy, EventBudget(EventBudget::kMaxEvents, [&] { return ++questions < 3; })).size() == 1);
    EXPECT(questions == 3);
    // The steps end at once, but the check also plays the scenario to its end.
    const auto hour = lab::parse_chapter("hour.md", R"(# Long
## Why?
**So.**
```raftarium
{ "raftarium": 8, "title": "An hour", "duration": "3600s", "cluster": { "members": 15 } }
```
```raftarium
{ "steps": [{ "until": "leaders == 1", "say": "One leads.", "check": "leaders == 1" }] }
```
)");
    EXPECT(joined(check(*hour, EventBudget(100'000))).contains("the check ends here"));
  }

  TEST_CASE("large values count as many events, so their run is refused before it fills the memory") {
    const lab::Chapter big =
        all_must_vote({{R"({ "at": "500ms")", R"({ "at": "200ms", "do": "load", "key": "k",
        "count": 60, "clients": 4, "value_bytes": 1048576 }, { "at": "2500ms")"}});
    const auto run = run_of(big.answers.front(), 0);
    REQUIRE_FALSE(run.ok());
    EXPECT(run.error().message.starts_with("step 1 never ends within 200000 events"));
  }

  TEST_CASE("a line that is given up does not count as one that fails") {
    const lab::Chapter endless = all_must_vote({{R"("3s")", R"("3600s")"}});
    const lab::Moves harmless{*lab::parse_move("crash S2")};
    EXPECT(play_attack(endless.answers.front(), harmless)->failure ==
           "The run was stopped after 200,000 events.");
    EXPECT_FALSE(against_repair(endless.answers.front(), harmless).finish().holds);
    EXPECT(joined(check(endless)).contains("the run has more than 200,000 events"));
  }

  TEST_CASE("a move has a limited number of captions, which end with its last consequence") {
    const std::string captions =
        captions_of(all_must_vote(kSevenServers), "crash.S2-crash.S3-crash.S4-crash.S1");
    const std::string of_last = captions.substr(captions.find("S1 crashes."));
    EXPECT(std::ranges::count(of_last, '\n') == 12);
    EXPECT(of_last.contains("\nLater: "));
  }

  TEST_CASE("a snapshot deletes no entries, and a long log is not an empty one") {
    const auto with_writes = [](int writes, const std::string& setting) {
      std::string actions;
      for (int i = 0; i < writes; ++i)
        actions += base::text(R"({ "at": ")", 100 + i, R"(ms", "do": "put", "key": "x", "value": ")", i + 1,
                              R"(" }, )");
      return captions_of(all_must_vote({{R"("members": 3)", R"("members": 3)" + setting},
                                        {R"({ "at": "500ms")", actions + R"({ "at": "500ms")"},
                                        {R"({ "crash": 1 })", R"({ "put": 1 })"}}),
                         "put.S1");
    };
    for (const auto& [writes, setting] : {std::pair(2, R"(, "snapshot_entries": 3)"), {50, ""}, {70, ""}}) {
      const std::string captions = with_writes(writes, setting);
      EXPECT_MESSAGE(!captions.contains("delete"), captions);
      EXPECT_MESSAGE(captions.contains(base::text("S1 stores x = ", writes + 1)), captions);
    }
  }

  TEST_CASE("a turn's steps are checked like any others") {
    const std::string sentence = R"("say": ")" + std::string(145, 'a') + R"(", "point": ["S1[9]"])";
    for (const char* step : {R"("say": "S1 leads.")", R"("say": "It works.")"}) {
      const lab::Chapter chapter = all_must_vote({{step, sentence}});
      EXPECT(joined(check(chapter)).contains("step 1 points at entry 9"));
      EXPECT(joined(warnings_of(chapter)).contains("step 1: its sentence is 145 characters wide"));
    }
  }

  TEST_CASE("a file may use the words of the screen and of its messages, and the servers' names") {
    EXPECT(joined(check(all_must_vote())) == "");
    const sim::Names names({"fra", "ams", "iad"});
    for (const lab::MoveKind& kind : lab::kMoveKinds) {
      const lab::Move move{kind.action, raft::NodeId(1),
                           kind.action == sim::Command::Kind::Drop ? raft::NodeId(3) : raft::kNone};
      EXPECT(lab::parse_move(move.label()) == move);
      EXPECT(lab::parse_move(move.label(names), names) == move);
    }
    const std::pair<std::string, std::string> named{R"("members": 3)",
                                                    R"("members": ["fra", "ams", "iad"])"};
    EXPECT(
        joined(check(all_must_vote({named,
                                    {"crash S1", "Crash fra"},
                                    {"S1.role", "fra.role"},
                                    {R"("say": "S1 leads.")", R"("says": "fra leads.", "point": ["fra"])"},
                                    {R"("says": "One)", R"("say": "One)"},
                                    {R"("crash": 1)", R"("crash": 1, "reconnect": 1)"}}))) == "");
    EXPECT(
        joined(check(all_must_vote({named, {"crash S1", "isolate fra"}}))) ==
        "votes: turn: solution: move 1: expected one of Crash fra, Crash ams, Crash iad, got Isolate fra\n");
  }

  TEST_CASE("a solution that fails names the actions that the turn has left out") {
    const std::string problems = joined(check(
        all_must_vote({{R"("node": "S1" }] })",
                        R"("node": "S1" }, { "when": "max_term == 2", "do": "read", "key": "x" }] })"},
                       {"crash S1", "crash S2"}})));
    EXPECT_MESSAGE(
        problems.contains(

            R"(leaves out these actions of its scenario: actions[1] (crash), actions[2] (read, with "when"))"),
        problems);
  }

  TEST_CASE(
      "every pair of a link's parameters is refused, or is a position that its own link leads back to") {
    for (const lab::Answer* round : rounds_with_turn()) {
      const lab::Moves& solution = round->run->puzzle->solution;
      const std::vector<std::string> parts{"",
                                           "moves=",
                                           "moves=" + lab::to_link(solution),
                                           "moves=crash.S9",
                                           "challenge",
                                           "challenge=" + lab::to_challenge(solution),
                                           "position=2",
                                           "position=4",
                                           "position=5",
                                           "step=1",
                                           "step=3",
                                           "step=99",
                                           "without",
                                           "first=3",
                                           "first=1",
                                           "tried=2.3",
                                           "hint=1",
                                           "hint=9",
                                           "solver=reader",
                                           "solver=x"};
      std::size_t played = 0;
      for (std::size_t i = 0; i < parts.size(); ++i) {
        for (std::size_t j = 0; j <= i; ++j) {
          const auto open = [&](const std::string& query) -> base::Result<PlayedAnswer> {
            const auto position = position_in_link(*round, {query, {}});
            return position ? play_answer(*round, *position) : position.error();
          };
          const auto first = open(parts[i] + '&' + parts[j]);
          if (!first) continue;
          ++played;
          INFO(round->id, '&', parts[i], '&', parts[j]);
          const std::string link = to_link(*round, first->position);
          const auto again = open(link);
          REQUIRE(again.ok());
          EXPECT(to_link(*round, again->position) == link);
        }
      }
      EXPECT(played > 40);
    }
  }

  TEST_CASE("a turn that is no fair puzzle is reported") {
    const std::string goal =
        R"x("goal": { "when": "leaders == 2 and any(role == leader and minority and term > 1)", "says": "Two." })x";
    const std::string allowed = R"(, "allowed": { "isolate": 1, "timeout": 1 })";
    const std::string solution = R"(, "solution": ["isolate S2", "timeout S2"])";
    EXPECT(mistakes_of_turn(goal + allowed + solution) == "");
    const std::vector<std::pair<std::string, std::string>> cases{
        {goal + allowed + R"(, "solution": ["isolate S2", "timeout S3"])",
         "the solution does not reach the goal"},
        {goal + allowed + R"(, "solution": ["crash S2"])", "move 1: expected one of Time out S2"},
        {goal + allowed + R"(, "solution": ["melt S2"])", R"(got "melt S2")"},
        {goal + allowed, R"(expected a "solution")"},
        {goal + allowed + solution + R"(, "promise": 1)",
         "promise: expected one of the solution's 0 requests, got 1"},
        {goal + allowed + solution + R"(, "advice": [{ "if": "S9.term == 1", "says": "So." }])",
         "advice[0].if: "},
        {R"("goal": { "when": "leaders == 2 and not S7.minority", "says": "So." })" + allowed + solution,
         "goal.when: "},
        {R"("goal": { "when": "leaders == 1", "says": "So." })" + allowed + solution,
         "the goal holds before the first move"},
        {goal + R"(, "allowed": { "wipe": 1 })" + solution, "wipe"},
        {R"("goal": { "when": "S2.minority and S2.term > 1", "says": "So." })" + allowed + solution,
         "with the right option too"}};
    for (const auto& one : cases) {
      const std::string mistakes = mistakes_of_turn(one.first);
      EXPECT_MESSAGE(mistakes.contains(one.second), one.first, " gives: ", mistakes);
    }
  }

  TEST_CASE("a repair that opens another hole is reported, and so is a wrong option that is the repair") {
    const auto turn = [](const std::string& goal) {
      return R"("allowed": { "isolate": 1, "timeout": 1 }, "solution": ["isolate S2", "timeout S2"],
          "goal": { "says": "So.", "when": ")" +
             goal + R"(" })";
    };
    const std::string of_s2 = "leaders == 2 and S2.role == leader and S2.minority";
    EXPECT(mistakes_of_turn(turn(of_s2)) == "");
    const std::string other_hole =
        mistakes_of_turn(turn("(" + of_s2 + ") or (S3.role == candidate and S3.minority)"));
    EXPECT_MESSAGE(
        other_hole.contains("another sequence of moves reaches the goal: Isolate S3, Time out S3"),
        other_hole);
    const std::string same = mistakes_of_turn(turn(of_s2), R"("set": "wins_election=paper",
        "steps": [{ "until": "S2.role == candidate", "say": "It waits.", "check": "leaders == 1" }])");
    EXPECT_MESSAGE(same.contains("has the settings of the right option"), same);
  }

  TEST_CASE("a repair that only evades the goal's wording is reported") {
    lab::Answer round = *find_answer("invent-votes").answer;
    lab::Puzzle puzzle = *round.run->puzzle;
    puzzle.goals.front().reached = *lab::Predicate::parse("leaders == 2 and S3.vote == S5", 5);
    round.run->puzzle = std::make_shared<const lab::Puzzle>(std::move(puzzle));
    for (lab::AnswerVariant& option : round.run->variants) {
      if (!option.adds.empty()) option.changes = "may_vote=votedFor == none";
    }
    const Defence defence = against_repair(round, round.run->puzzle->solution).finish();
    EXPECT((defence.holds && defence.violation.contains("lead term 1")));
  }

  TEST_CASE("a link has the moves, and refuses anything else") {
    const lab::Moves moves{*lab::parse_move("heal S1"), *lab::parse_move("drop S1 S5")};
    EXPECT(lab::to_link(moves) == "heal.S1-drop.S1.S5");
    EXPECT(lab::moves_in_link(lab::to_link(moves)) == moves);
    EXPECT(lab::moves_in_challenge(lab::to_challenge(moves)) == moves);
    EXPECT_FALSE(lab::moves_in_challenge(lab::to_link(moves)).has_value());
    for (const char* text : {"heal", "heal.S0", "drop.S1", "crash.S1.S2", "-", "wipe.S1", "crash.S99"})
      EXPECT_FALSE(lab::moves_in_link(text).has_value());
  }
}

}  // namespace raftarium::classroom
