// Exercises that repair a rule, and the equivalence of expressions.

#include "classroom/exercises/repair.h"

#include <memory>

#include "base/text.h"
#include "support/test.h"

namespace raftarium::classroom {

namespace {

lab::Formula formula_for(const lab::ChangeableRule& rule, const std::string& expression) {
  std::vector<lab::PredicateMistake> mistakes;
  const auto formula = lab::read_formula(rule, expression, mistakes);
  REQUIRE_MESSAGE(formula.has_value(), expression);
  return *formula;
}

bool is_equivalent(const char* name, const std::string& expression) {
  const lab::ChangeableRule& rule = *lab::changeable_rule_named(name);
  return !lab::disagreement(rule, formula_for(rule, expression));
}

std::string says_to(const char* exercise, const std::string& expression) {
  return judge(*find_exercise(exercise), {expression, std::nullopt}).says;
}

// The first problem of the exercise with `what` replaced, or an empty text.
std::string problem_of_repair(const std::string& what, const std::string& instead) {
  std::string text = R"({
    "exercise": 1, "title": "T", "misconception": "M", "task": "T", "repair": "wins_election",
    "solution": {"answer": "2 * votes > servers"},
    "wrong": [{"answer": "votes == servers", "hears": "does not win with 2 of 3 votes"}],
    "scenario": {"raftarium": 8, "title": "T", "duration": "100ms",
      "cluster": {"members": 4, "dialect": "paper", "rules": {"wins_election": "votes >= 2"}},
      "actions": [{"at": "10ms", "do": "timeout", "node": "S1"}]}})";
  const auto exercise = read_exercise("t.json", text.replace(text.find(what), what.size(), instead));
  if (!exercise) return exercise.error().message;
  const std::vector<std::string> all = check(*exercise, 1);
  return all.empty() ? "" : all.front();
}

}  // namespace

TEST_CASE("Other forms of a rule are equivalent to it") {
  for (const auto& one : std::vector<std::pair<const char*, const char*>>{
           {"wins_election", "2 * votes > servers"},
           {"wins_election", "votes >= servers / 2 + 1"},
           {"wins_election", "votes > servers - votes"},
           {"may_vote", "not (votedFor != none and votedFor != candidateId)"},
           {"may_commit", "!(2 * copies <= servers || entryTerm < currentTerm)"},
           {"log_matches", "myPrevTerm == prevLogTerm"},
           {"log_matches",
            "prevLogIndex == 0 or (myLastIndex >= prevLogIndex and prevLogTerm = myPrevTerm)"},
           {"up_to_date",
            "not (myLastTerm > lastLogTerm or (myLastTerm == lastLogTerm and myLastIndex > lastLogIndex))"},
           {"up_to_date",
            "lastLogTerm > myLastTerm or lastLogTerm >= myLastTerm and lastLogIndex >= myLastIndex"},
           {"follower_commit", "leaderCommit + lastNewIndex - max(leaderCommit, lastNewIndex)"}})
    EXPECT_MESSAGE(is_equivalent(one.first, one.second), std::string(one.second));
}

TEST_CASE("Near misses are not equivalent") {
  EXPECT_FALSE(is_equivalent("wins_election", "votes >= (servers + 1) / 2"));
  EXPECT_FALSE(is_equivalent("wins_election", "votes > servers / 2 or votes > 9"));
  EXPECT_FALSE(is_equivalent("may_commit", "copies >= 3 and entryTerm == currentTerm"));
  EXPECT_FALSE(is_equivalent("log_matches", "prevLogIndex < myLastIndex and myPrevTerm == prevLogTerm"));
  EXPECT_FALSE(
      is_equivalent("up_to_date", "1000 * lastLogTerm + lastLogIndex >= 1000 * myLastTerm + myLastIndex"));
}

TEST_CASE("A clause that holds only for unusual values is not equivalent") {
  const std::string paper = lab::changeable_rule_named("up_to_date")->standard;
  for (const char* clause :
       {"lastLogIndex == myLastIndex + 17", "lastLogIndex == myLastIndex + 9 + 8 + 7",
        "lastLogIndex == 13 * 29", "lastLogIndex / 13 == 77", "lastLogIndex % 1000 == 777",
        "lastLogIndex * lastLogIndex == 1369", "commitIndex == 2 * 2 * 2 * 2", "myLastIndex > 3000000000",
        "myLastTerm > 20 and myLastTerm < 22",
        "lastLogIndex == myLastIndex + 17 and myLastTerm == lastLogTerm + 23",
        "lastLogIndex == 31 and myLastIndex == 37 and commitIndex == 29"})
    EXPECT_MESSAGE(!is_equivalent("up_to_date", paper + " or " + clause), std::string(clause));
  EXPECT(is_equivalent("wins_election", "34 * votes + 5 > 17 * servers + 5"));
}

TEST_CASE("Each rule is equivalent to itself, and to none of its tempting changes") {
  for (const lab::ChangeableRule& rule : lab::changeable_rules()) {
    EXPECT_MESSAGE(is_equivalent(rule.name, rule.standard), std::string(rule.name));
    for (const lab::TemptingChange& change : rule.tempting) {
      const auto ruling = lab::disagreement(rule, formula_for(rule, change.expression));
      REQUIRE_MESSAGE(ruling.has_value(), base::text(rule.name, " = ", change.expression));
      EXPECT((ruling->node != raft::kNone && ruling->peer != raft::kNone));
    }
  }
}

TEST_CASE("A wrong repair gets values and their effect, and a syntax error its column") {
  EXPECT(says_to("repair_may_commit", "copies > servers / 2") ==
         "Not yet. Suppose copies = 2, servers = 3, entryTerm = 1 and currentTerm = 2. With your rule, S1 "
         "commits entry 1 of term 1 in term 2, with 2 of 3 copies.");
  EXPECT(says_to("repair_may_commit", "copies > n")
             .starts_with("Column 10: expected copies, servers, entryTerm or currentTerm"));
  const Exercise& exercise = *find_exercise("repair_may_commit");
  for (const std::string& typed :
       {std::string(), std::string("paper"), std::string("copies"), std::string(999, '(')}) {
    EXPECT_MESSAGE(!syntax_error(exercise, typed).empty(), typed);
    EXPECT_FALSE(judge(exercise, {typed, std::nullopt}).solved);
  }
}

TEST_CASE("Each student sees the broken rule do harm, but not the paper's expression") {
  std::size_t repairs = 0;
  for (const Exercise& exercise : exercises()) {
    if (exercise.kind() != ExerciseKind::Repair) continue;
    CAPTURE(exercise.name);
    ++repairs;
    for (int student = 0; student < 20; ++student) {
      Exercise own = exercise_for(exercise, std::to_string(student));
      for (const bool is_broken : {true, false}) {
        lab::Run run(std::make_shared<const lab::Scenario>(own.scenario));
        run.run_until(own.scenario.end_us(), {});
        EXPECT(run.world().violations().empty() != is_broken);
        EXPECT(run.world().mistakes().empty());
        own.scenario.cluster = lab::with_paper_rules(own.scenario.cluster);
      }
    }
    std::string shown = exercise.task;
    for (const std::string& hint : exercise.hints) shown += hint;
    for (const Sample& sample : exercise.samples)
      shown += judge(exercise, {sample.answer, std::nullopt}).says;
    EXPECT(!shown.contains(rule_to_repair(exercise).standard));
  }
  EXPECT(repairs == 3);
}

TEST_CASE("Unusable repair exercises are found") {
  const auto finds = [](const char* what, const char* instead, const char* problem) {
    const std::string found = problem_of_repair(what, instead);
    EXPECT_MESSAGE(found.contains(problem), found);
  };
  EXPECT(problem_of_repair("", "") == "");
  finds("wins_election", "win_election", "did you mean \"wins_election\"");
  finds("wins_election", "may_vote", "expected a rule that the cluster changes");
  finds("\"repair\"", R"("goals": [], "repair")", "beside it");
  finds("2 * votes > servers", "2 * votes >= servers", "the solution does not solve it");
  finds("votes == servers", "votes > servers - votes", "wrong[0] solves it");
  finds("votes >= 2", "2 * votes > servers", "is equivalent to the paper's");
  finds("votes >= 2", "votes >= 3", "the run is the same");
}

}  // namespace raftarium::classroom
