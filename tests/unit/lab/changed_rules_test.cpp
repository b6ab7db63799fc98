// Formulas, and clusters whose rules they change.

#include <memory>
#include <set>
#include <string>

#include "lab/scenario/settings.h"
#include "lab/timeline/decisions.h"
#include "lab/timeline/play.h"
#include "random_rules.h"
#include "random_scenario.h"
#include "story_of.h"
#include "support/seeds.h"

namespace raftarium::lab {
namespace {

const ChangeableRule& rule_called(const char* name) { return *changeable_rule_named(name); }

std::int64_t commit_by(const std::string& expression) {
  std::vector<PredicateMistake> mistakes;
  const auto formula = read_formula(rule_called("follower_commit"), expression, mistakes);
  REQUIRE_MESSAGE(formula, error_of(mistakes).message);
  return formula->value(std::array<std::int64_t, 3>{7, 5, 9});
}

std::string mistake_of(const char* rule, const std::string& expression) {
  sim::WorldConfig cluster = paper_cluster();
  const base::Status changed = change_rule(rule_called(rule), expression, cluster);
  EXPECT((cluster.changed_rules == nullptr) == !changed.ok());
  return changed ? "" : changed.error().message;
}

// Odd seeds have the paper's dialect without options.
Scenario paper_storm(std::uint64_t number) {
  auto scenario =
      parse_scenario("storm", facts::RandomRun(2 * number + 1).on_paper().json(kScenarioVersion));
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  scenario->duration_us = 4'000'000;
  return std::move(*scenario);
}

TEST_CASE("formulas: arithmetic has the usual precedence, on integers, and never fails") {
  EXPECT(commit_by("leaderCommit + lastNewIndex * 2 - 1") == 16);
  EXPECT(commit_by("myLastIndex-leaderCommit-1") == 1);
  EXPECT(commit_by("(leaderCommit + 2) / 2 % 3") == 1);
  EXPECT(commit_by("max(1,min(leaderCommit, lastNewIndex, 6), 2)") == 5);
  EXPECT(commit_by("leaderCommit / 0 + leaderCommit % 0") == 0);
  EXPECT(commit_by("999999999999999 * 999999999999999 * 999999999999999") == 1'000'000'000'000'000'000);
  EXPECT(commit_by("(0 - 999999999999999 * 999999999999999) / (0 - 1)") == 1'000'000'000'000'000'000);
}

TEST_CASE("formulas: a conditional binds last, and groups to the right") {
  EXPECT(commit_by("leaderCommit == 7 or false ? 1 : 2 + 3") == 1);
  EXPECT(commit_by("false ? 1 : lastNewIndex > 5 ? 2 : 3") == 3);
  EXPECT(commit_by("min(true?8:1, 9) + (false ? 1 : 2)") == 10);
  EXPECT(mistake_of("may_vote", "votedFor == none ? true : votedFor == candidateId") == "");
  EXPECT(mistake_of("next_index", "true ? 1") == "column 9: expected \":\", got the end");
  EXPECT(mistake_of("next_index", "true ?") == "column 7: expected an expression, got the end");
  EXPECT(mistake_of("next_index", "1 ? 2 : 3") == "column 3: \"?\" needs a condition before it");
  EXPECT(mistake_of("next_index", "true ? 2 : false").ends_with("two numbers or two conditions"));
}

TEST_CASE("formulas: predicates have the same arithmetic") {
  const sim::World world = sim::World::create({.members = 3}).value();
  for (const char* text : {"count(term == 0)*2 == 6", "max(S1.term+1,2) - 1 == 1", "min(1,leaders) == 0"})
    EXPECT_MESSAGE(Predicate::parse(text).value().holds(world), text);
  EXPECT_FALSE(Predicate::parse("leader.term + 1 > 0").value().holds(world));
  EXPECT(Predicate::parse("S1.role + 1 > 0").error().message ==
         "column 9: \"+\" needs numbers, got a word");
}

TEST_CASE("formulas: they are read as programs and exams write them") {
  for (const char* text :
       {"votedFor = null || votedFor = candidateId", "!(votedFor ≠ none && votedFor != candidateId)",
        "votedFor == nil\n  OR candidateId ≥ votedFor", "True"})
    EXPECT(mistake_of("may_vote", text) == "");
}

TEST_CASE("formulas: a mistake has its column, and the names that exist") {
  EXPECT(mistake_of("wins_election", "votes > server / 2") ==
         "column 9: expected votes or servers, got \"server\" (did you mean \"servers\"?)");
  EXPECT(mistake_of("wins_election", "votes") == "column 1: expected a condition, got a number");
  EXPECT(mistake_of("follower_commit", "leaderCommit > 1") ==
         "column 1: expected a number, got a condition");
  EXPECT(
      mistake_of("wins_election", "votes > servers * 0.5").starts_with("column 20: expected an integer"));
  EXPECT(mistake_of("wins_election", "votes >") == "column 8: expected an expression, got the end");
  EXPECT(mistake_of("wins_election", "leaders == 1").starts_with("column 1: expected votes or servers"));
  EXPECT(mistake_of("wins_election", "min(votes) > 1").starts_with("column 10: expected a comma"));
  EXPECT(mistake_of("may_vote", "votedFor == -1").contains("or none for no server"));
  EXPECT(mistake_of("may_vote", std::string(400, '(')).contains("nested deeper"));
  EXPECT(mistake_of("may_vote", std::string(2000, '1')).contains("at most 1000 bytes"));
}

TEST_CASE("changed rules: the table agrees with the core, and each tempting change differs") {
  REQUIRE(changeable_rules().size() == raft::kConditionCount);
  for (const ChangeableRule& rule : changeable_rules()) {
    EXPECT(&changeable_rule(rule.condition) == &rule);
    for (const TemptingChange& one : rule.tempting) {
      std::vector<PredicateMistake> mistakes;
      const auto formula = read_formula(rule, one.expression, mistakes);
      REQUIRE_MESSAGE(formula, one.expression);
      EXPECT(formula->text() == one.expression);
      EXPECT_MESSAGE(disagreement(rule, *formula), one.expression);
    }
  }
}

TEST_CASE("changed rules: votedFor and matchIndex count in a comparison with the paper's rule") {
  const auto differs = [](const char* name, const std::string& expression) {
    std::vector<PredicateMistake> mistakes;
    const auto formula = read_formula(rule_called(name), expression, mistakes);
    REQUIRE_MESSAGE(formula, expression);
    return disagreement(rule_called(name), *formula).has_value();
  };
  EXPECT(differs("up_to_date", std::string("votedFor != none or ") + rule_called("up_to_date").standard));
  EXPECT(differs("match_index", "matchIndex + entries"));
  EXPECT_FALSE(differs("match_index", "max(matchIndex, prevLogIndex + entries)"));
}

TEST_CASE("changed rules: they are a setting, in files too, and need the paper's dialect") {
  const std::array longest{SettingChange{"up_to_date", " lastLogIndex  >= myLastIndex"}};
  const Scenario scenario =
      *with_settings(Scenario{.title = "T", .cluster = paper_cluster(), .duration_us = 1000}, longest);
  const std::string json = to_json(scenario, false);
  EXPECT(json.contains(R"("rules":{"up_to_date":"lastLogIndex >= myLastIndex"})"));
  const sim::WorldConfig read = parse_scenario("s.json", json).value().cluster;
  EXPECT(describe_differences(read, paper_cluster()) == "up_to_date = lastLogIndex >= myLastIndex");
  for (const char* restoring : {"", "paper", rule_called("up_to_date").standard})
    EXPECT(with_settings(read, std::array{SettingChange{"up_to_date", restoring}})->changed_rules ==
           nullptr);
  EXPECT(with_settings(default_cluster(), longest)
             .error()
             .message.starts_with("changed rules need the paper's"));
  EXPECT_FALSE(with_settings(read, std::array{SettingChange{"pipelining", "on"}}).ok());
  EXPECT_FALSE(with_settings(read, std::array{SettingChange{"bugs", "second_vote"}}).ok());
  std::string misspelled = json;
  misspelled.replace(json.find("myLastIndex"), 2, "");
  EXPECT(parse_scenario("s.json", misspelled).error().message.contains("cluster.rules.up_to_date"));
}

TEST_CASE("changed rules: the story tells the decision, and does not give the paper's reason for it") {
  const auto story = story_of(R"("duration_ms": 100, "cluster": {"members": 5, "dialect": "paper",
      "rules": {"wins_election": "votes >= 2"}}, "actions": [{"at_ms": 1, "do": "timeout", "node": "S1"}])");
  EXPECT(told(story, "CHANGED RULE") ==
         std::vector<std::string>{"CHANGED RULE: S1 wins with 2 of 5 votes. The rule is now: votes >= 2. "
                                  "The paper's: votes > servers / 2 (§5.2)."});
  EXPECT(told(story, "S1 wins term").size() == 1);
  EXPECT(told(story, "majority").empty());
}

TEST_CASE("changed rules: a disk fault during a restart erases nothing that the rule keeps") {
  for (const char* fault : {R"("syncs_lie": true)", R"("write_error_per_million": 300000)"}) {
    const std::string json = R"({"raftarium": 8, "title": "Restarts", "duration": "100ms",
      "cluster": {"dialect": "paper", "members": 3, "election_timeout": "10s", "logs": {"S1": [1, 1]},
                  "rules": {"term_after_restart": "currentTerm + 1"}},
      "actions": [{"at": "10ms", "do": "crash", "node": "S1"},
        {"at": "20ms", "do": "set_disk", "node": "S1", )" +
                             std::string(fault) + R"(}, {"at": "30ms", "do": "restart", "node": "S1"},
        {"at": "40ms", "do": "crash", "node": "S1"}, {"at": "50ms", "do": "set_disk", "node": "S1"},
        {"at": "60ms", "do": "restart", "node": "S1"}],
      "expect": [{"that": "S1.process == running and S1.last == 2 and S1.term > 1", "at": "90ms"}]})";
    auto scenario = parse_scenario("restarts", json);
    REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
      scenario->cluster.seed = seed;
      EXPECT_MESSAGE(play(*scenario, {}).verdicts.at(0).met, std::string(fault), ", seed ", seed);
    }
  }
}

TEST_CASE("changed rules: typing the paper's rules back in changes no event") {
  std::set<raft::Condition> asked;
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_STORMS", {1, test::last_seed(100)});
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    Scenario typed = paper_storm(seed);
    Run usual(std::make_shared<const Scenario>(typed));
    type_paper_rules(typed.cluster);
    Run run(std::make_shared<const Scenario>(typed));
    usual.stop_telling();
    run.stop_telling();
    usual.run_until(typed.duration_us, {});
    if (!usual.world().violations().empty()) continue;  // a wiped disk; changed rules have fewer checks
    std::size_t departures = 0;
    while (run.has_due(typed.duration_us, {})) {
      DecisionLog log;
      log.observe_step(run, run.world(), [&] { run.step({}); });
      for (const TimedDecision& one : log.decisions) {
        if (one.decision.ruling) asked.insert(one.decision.ruling->condition);
        departures += one.decision.ruling && one.decision.ruling->differs() ? 1U : 0U;
      }
    }
    EXPECT_MESSAGE(run.world().digest() == usual.world().digest(), "seed ", seed);
    EXPECT_MESSAGE(departures == 0, "seed ", seed);
  }
  if (seeds.last - seeds.first >= 99) EXPECT(asked.size() == raft::kConditionCount);
}

TEST_CASE("changed rules: random expressions in random storms neither crash nor hang") {
  constexpr std::uint64_t kMostSteps = 300'000;
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_STORMS", {1, test::last_seed(200)});
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    base::Prng prng(seed);
    Scenario scenario = paper_storm(seed);
    const std::string changes = change_rules_at_random(scenario.cluster, prng);
    INFO("seed ", seed, ": ", changes);
    Run run(std::make_shared<const Scenario>(scenario));
    while (run.has_due(scenario.duration_us, {}) && run.world().steps() < kMostSteps) {
      run.step({});
      for (const StoryLine& line : run.story()) REQUIRE_FALSE(line.what.empty());
    }
    EXPECT(run.world().steps() < kMostSteps);
    for (const sim::Violation& violation : run.world().violations())
      EXPECT(sim::does_harm(violation.property));
  }
}

}  // namespace
}  // namespace raftarium::lab
