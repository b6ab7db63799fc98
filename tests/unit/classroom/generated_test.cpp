// Exercises that generate each student's logs, and the format of questions about a table.

#include <algorithm>
#include <array>
#include <memory>
#include <set>

#include "base/crc32c.h"
#include "base/hash.h"
#include "base/text.h"
#include "classroom/catalog/former.h"
#include "classroom/exercises/fairness.h"
#include "classroom/exercises/generated_case.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::classroom {

namespace {

constexpr std::array kGeneratedNames{"possible_leaders", "safe_entries", "deleted_entries"};

Exercise generated_for(const char* name, std::size_t student) {
  return exercise_for(*find_exercise(name), base::text("id", student));
}

bool holds_at_end(const lab::Scenario& scenario, const std::string& text) {
  lab::Run run(std::make_shared<const lab::Scenario>(scenario));
  run.run_until(scenario.end_us(), {});
  std::vector<lab::PredicateMistake> mistakes;
  const auto predicate =
      lab::Predicate::read(text, scenario.cluster.members, mistakes, scenario.cluster.names);
  REQUIRE(predicate.has_value());
  return predicate->holds(run.world());
}

std::string complaint_about_table(const std::string& fields) {
  const auto read =
      read_exercise("t.json", R"({"exercise": 1, "title": "T", "misconception": "M", "task": "T",
    "question": "Q", "scenario": {"raftarium": 8, "title": "T", "duration": "1s", "cluster": {"members": 2}},
    "solution": {"answer": "A"}, )" +
                                  fields + "}");
  return read ? "" : read.error().message;
}

}  // namespace

TEST_CASE(
    "A neighbour's answer, a guess and a shortcut each solve a generated exercise less than once in five") {
  for (std::size_t i = 0; i < kGeneratedNames.size(); i += test::sized(3, 1, 1)) {
    CAPTURE(kGeneratedNames.at(i));
    const Fairness fairness = fairness_of(*find_exercise(kGeneratedNames.at(i)));
    EXPECT(fairness.neighbour_percent < 20);
    EXPECT(fairness.random_percent < 20);
    EXPECT_FALSE(fairness.shortcut.empty());
    EXPECT_MESSAGE(fairness.shortcut_percent < 20, fairness.shortcut);
  }
}

TEST_CASE("Generated tables differ between students, fit a phone, and never change") {
  base::Hasher all;
  for (const char* name : kGeneratedNames) {
    std::set<std::vector<std::vector<raft::Term>>> tables;
    for (std::size_t student = 0; student < 30; ++student) {
      const Exercise own = generated_for(name, student);
      tables.insert(own.scenario.cluster.logs);
      for (const std::vector<raft::Term>& log : own.scenario.cluster.logs) {
        EXPECT(log.size() <= 11);
        for (const raft::Term term : log) all.add(base::text(term, " "));
        all.add(std::string(";"));
      }
      all.add(own.samples.front().answer);
      EXPECT_FALSE(judge(own, {own.samples.at(1).answer, std::nullopt}).solved);
    }
    EXPECT(tables.size() == 30);
  }
  // Submissions are graded against these tables, so a released generator must keep this digest.
  EXPECT(all.digest() == 2789058970605919535U);
}

TEST_CASE("The engine elects exactly the servers that the generated answer names") {
  for (std::size_t student = 0; student < test::sized(3, 20, 200); ++student) {
    const Exercise own = generated_for("possible_leaders", student);
    EXPECT(holds_at_end(own.scenario, "leaders == 1"));
    lab::Scenario election = own.scenario;
    election.actions.resize(1);
    EXPECT(holds_at_end(election, "leaders == 0"));
    for (const lab::TaskChoice& answer : own.answers) {
      election.actions.front().command.node = raft::NodeId(answer.place + 1);
      EXPECT(holds_at_end(election, answer.says + ".role == leader") == is_right(own, answer));
    }
  }
}

TEST_CASE("Followers in the engine delete as many entries as the generated answer says") {
  for (std::size_t student = 0; student < test::sized(3, 20, 200); ++student) {
    const Exercise own = generated_for("deleted_entries", student);
    const auto& logs = own.scenario.cluster.logs;
    const std::vector<raft::Term>& leader = logs.at(own.scenario.actions.front().command.node.value() - 1);
    std::string repaired = base::text("last == ", leader.size() + 1);
    for (std::size_t i = 0; i < leader.size(); ++i)
      repaired += base::text(" and term_at(", i + 1, ") == ", leader[i]);
    EXPECT(holds_at_end(own.scenario, "all(" + repaired + ")"));
    std::size_t deleted = 0;
    for (const std::vector<raft::Term>& log : logs) {
      for (std::size_t i = 0; i < log.size(); ++i)
        deleted += i >= leader.size() || log[i] != leader[i] ? 1 : 0;
    }
    EXPECT(own.samples.front().answer == std::to_string(deleted));
  }
}

TEST_CASE("The engine overwrites the majority's entry after the generated safe index") {
  for (std::size_t student = 0; student < test::sized(3, 20, 200); ++student) {
    const Exercise own = generated_for("safe_entries", student);
    const std::size_t safe = std::stoul(own.samples.front().answer);
    std::multiset<raft::Term> next;
    for (const std::vector<raft::Term>& log : own.scenario.cluster.logs) {
      if (log.size() > safe) next.insert(log[safe]);
    }
    const auto stored = std::ranges::find_if(next, [&](raft::Term term) { return next.count(term) >= 3; });
    REQUIRE(stored != next.end());
    EXPECT(holds_at_end(own.scenario, base::text("not any(term_at(", safe + 1, ") == ", *stored, ")")));
  }
}

TEST_CASE("Only in the paper's dialect does a generated scenario need a write to replace entries") {
  for (const char* name : {"safe_entries", "deleted_entries"}) {
    CAPTURE(name);
    const Exercise now = generated_for(name, 0);
    const Exercise then = exercise_for(former_versions(name).back(), "id0");
    EXPECT(then.scenario.actions.size() == 1);
    EXPECT(now.scenario.actions.back().command.kind == sim::Command::Kind::Put);
    EXPECT(now.scenario.cluster.logs == then.scenario.cluster.logs);
    EXPECT(now.samples.front().answer == then.samples.front().answer);
  }
}

TEST_CASE("With several right answers, only all of them count") {
  const Exercise own = generated_for("possible_leaders", 0);
  const AnswerSet right = chosen_in(own, own.samples.front().answer);
  for (AnswerSet chosen = 1; chosen < 32; ++chosen) {
    const Judgement judgement = judge(own, {answer_of(own, chosen), std::nullopt});
    EXPECT(judgement.reached == (chosen == right ? 1 : 0));
    if (chosen != right) EXPECT(judgement.says.contains((chosen & ~right) != 0 ? "cannot be" : "can be"));
  }
  EXPECT(judge(own, {"", std::nullopt}).says == "Choose an answer.");
  for (const char* edited : {"S1, S9", "S1, S1", "S1,S2"})
    EXPECT_FALSE(judge(own, {edited, std::nullopt}).refused.empty());
}

TEST_CASE("Mistakes in a table, in stated answers and in a generator's name are reported") {
  const std::string first = R"("answers": [{"says": "A", "right": true, "why": "W"}, )";
  const std::string stated = first + R"({"says": "B", "right": false, "why": "W"}])";
  const auto says = [](const std::string& fields, const char* part) {
    return complaint_about_table(fields).contains(part);
  };
  EXPECT(complaint_about_table(stated + R"(, "table": [{"log": [2, 0, 1], "term": 3}, {}])").empty());
  EXPECT(says(stated + R"(, "table": [{}])", "a row for each server"));
  EXPECT(says(stated + R"(, "table": [{"log": [1, "_"]}, {}])", "table[0].log[1]: expected a term"));
  EXPECT(says(first + R"({"says": "B", "if": "leaders == 0", "why": "W"}])", "in all answers or in none"));
  EXPECT(
      says(first + R"({"says": "B, C", "right": false, "why": "W"}], "several": true)", "without a comma"));
  EXPECT(says(R"("generator": "who_win")", "who_wins"));
}

// Grading generates a student's case again, so another case would change old grades.
TEST_CASE("Each seed generates the case that it did in the fourth release") {
  constexpr std::array kReleased{0xd8582f0eU, 0xa477d872U, 0xbe064703U};
  for (std::size_t i = 0; i < kReleased.size(); ++i) {
    std::string cases;
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
      auto one = with_generated_case({{"generator", kGenerators.at(i)}}, seed);
      for (const char* only_for_screen : {"point", "indexes"}) one.erase(only_for_screen);
      cases += one.dump();
    }
    EXPECT(base::crc32c(std::vector<std::uint8_t>(cases.begin(), cases.end())) == kReleased.at(i));
  }
}

}  // namespace raftarium::classroom
