// The reader's turns in Invent Raft: every line of moves is played. RAFTARIUM_TRACE=1 prints them with their captions.

#include "classroom/attack.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include "base/text.h"
#include "classroom/answer_check.h"
#include "classroom/answers.h"
#include "support/test.h"

namespace raftarium::classroom {
namespace {

std::vector<const lab::Answer*> rounds_with_turn() {
  std::vector<const lab::Answer*> rounds;
  for (const lab::Answer& answer : invent_raft().answers) {
    if (answer.run && answer.run->puzzle) rounds.push_back(&answer);
  }
  return rounds;
}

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
  if (!chapter) return chapter.error().message;
  std::string all;
  for (const std::string& problem : check(chapter->answers.front())) all += problem + '\n';
  return all;
}

}  // namespace

TEST_SUITE("the reader's turn") {
  TEST_CASE("in each round some line wins, most do not, and the repair stops every winning one") {
    EXPECT(rounds_with_turn().size() == 10);
    for (const lab::Answer* round : rounds_with_turn()) {
      std::size_t lines = 0;
      std::size_t winning = 0;
      REQUIRE(search_attacks(*round, [&](const lab::Moves& moves, bool wins) {
                ++lines;
                winning += wins ? 1U : 0U;
                const std::string line = round->id + ": " + lab::labels_of(moves);
                if (wins) EXPECT_MESSAGE(against_repair(*round, moves).holds, line);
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
      REQUIRE(search_attacks(*round, [&](const lab::Moves& moves, bool wins) {
                const std::string line = round->id + ": " + lab::labels_of(moves);
                INFO(line);
                const Attack attack = play_attack(*round, moves).value();
                EXPECT(attack.wins == wins);
                EXPECT(puzzle.goal.reached.holds(attack.run.at_step(attack.run.ends.size() - 1).world()) ==
                       wins);
                const auto is_given = [&](const lab::Advice& one) { return one.says == attack.failure; };
                EXPECT(std::any_of(puzzle.advice.begin(), puzzle.advice.end(), is_given) == !wins);
                for (const lab::AnswerStep& step : attack.variant.steps) {
                  EXPECT((!puzzle.setup.hidden.terms || step.says.find("term") == std::string::npos));
                  EXPECT((!puzzle.setup.hidden.votes || step.says.find("vote") == std::string::npos));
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

  TEST_CASE("the finished protocol withstands every winning line, and breaks without any one repair") {
    const std::string& finished = find_answer("invent-attack").answer->run->settings;
    for (const lab::Answer* round : rounds_with_turn()) {
      INFO(round->id);
      REQUIRE(search_attacks(*round, [&](const lab::Moves& moves, bool wins) {
                if (wins)
                  EXPECT_MESSAGE(against_settings(*round, moves, finished).holds, lab::labels_of(moves));
                return true;
              }).ok());
      const lab::Answer challenge = as_challenge(invent_raft(), *round).value();
      for (const std::string& problem : check_setup(challenge)) EXPECT_MESSAGE(problem.empty(), problem);
      bool is_broken = false;
      REQUIRE(search_attacks(challenge, [&](const lab::Moves&, bool wins) {
                return !(is_broken = wins);
              }).ok());
      EXPECT(is_broken);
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
      EXPECT_MESSAGE(mistakes.find(one.second) != mistakes.npos, one.first, " gives: ", mistakes);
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
        other_hole.find("another line reaches the goal: Isolate S3, Time out S3") != other_hole.npos,
        other_hole);
    const std::string same = mistakes_of_turn(turn(of_s2), R"("set": "wins_election=paper",
        "steps": [{ "until": "S2.role == candidate", "say": "It waits.", "check": "leaders == 1" }])");
    EXPECT_MESSAGE(same.find("has the settings of the right option") != same.npos, same);
  }

  TEST_CASE("a repair that only evades the goal's wording is reported") {
    lab::Answer round = *find_answer("invent-votes").answer;
    lab::Puzzle puzzle = *round.run->puzzle;
    puzzle.goal.reached = *lab::Predicate::parse("leaders == 2 and S3.vote == S5", 5);
    round.run->puzzle = std::make_shared<const lab::Puzzle>(std::move(puzzle));
    for (lab::AnswerVariant& option : round.run->variants) {
      if (!option.adds.empty()) option.changes = "may_vote=votedFor == none";
    }
    const Defence defence = against_repair(round, round.run->puzzle->solution);
    EXPECT((defence.holds && defence.violation.find("lead term 1") != std::string::npos));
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
