#include "classroom/exercises/fairness.h"

#include <fstream>
#include <iterator>

#include "base/text.h"
#include "classroom/submissions/task_set.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::classroom {

namespace {

// The beginning of the exercise's row of figures.
std::string row_in_readme(const Exercise& exercise) {
  return base::text("| `", exercise.name, "` | ",
                    exercise.generator.empty() ? std::to_string(exercise.cases) : "generated", " | ");
}

const char* const kWhoLeads = R"({
  "exercise": 1, "title": "Lead", "misconception": "It is a guess.", "task": "A timer runs out.",
  "question": "Who leads?",
  "answers": [{"says": "S1", "if": "S1.role == leader", "why": "No."},
    {"says": "None", "if": "leaders == 0", "why": "No."}],
  "because": "Right.", "solution": {"answer": "S1"}, "cases": [CASES],
  "scenario": {"raftarium": 2, "title": "Lead", "duration_ms": 100, "cluster": {"members": 3, "latency_mean_us": 0},
    "actions": [{"at_ms": 1, "do": "timeout", "node": "S1"}]}
})";

base::Result<Exercise> with_cases(const std::string& cases) {
  std::string text = kWhoLeads;
  return read_exercise("lead.json", text.replace(text.find("CASES"), 5, cases));
}

}  // namespace

TEST_CASE("Other names do not stop a neighbour's solution, but other cases do") {
  const Fairness alike = fairness_of(with_cases("").value());
  EXPECT(alike.neighbour_percent == 100);
  EXPECT(alike.random_percent == 50);
  const Exercise two =
      with_cases(R"({"scenario": {"actions": []}, "solution": {"answer": "None"}})").value();
  EXPECT(check(two, 4).empty());
  EXPECT(fairness_of(two).neighbour_percent > 35);
  EXPECT(fairness_of(two).neighbour_percent < 65);
}

TEST_CASE("Mistakes in a case are found, even if no student of the check gets it") {
  EXPECT(with_cases(R"({"tusk": ""})")
             .error()
             .message.starts_with("lead.json:6:65: with cases[0]: tusk: unknown"));
  EXPECT(with_cases("{},\n"
                    R"({"scenario": {"cluster": {"members": 0}}})")
             .error()
             .message.starts_with("lead.json:7:38: with cases[1]: cluster.members: expected"));
  EXPECT(with_cases("5").error().message.contains("cases[0]: expected the fields that differ"));
  EXPECT(check(with_cases(R"({"scenario": {"actions": []}})").value(), 0) ==
         std::vector<std::string>{"lead for cases[0]: the solution does not solve it: No."});
}

TEST_CASE("A right answer with a wrong reason does not solve an exercise") {
  const Exercise& exercise = *find_exercise("four_servers");
  EXPECT(judge(exercise, {"No", std::nullopt, "It needs three servers"}).solved);
  for (const char* reason : {"It needs two servers", ""}) {
    const Judgement judgement = judge(exercise, {"No", std::nullopt, reason});
    EXPECT((!judgement.solved && judgement.lacks_reason));
  }
  EXPECT_FALSE(judge(exercise, {"Yes", std::nullopt, "It needs three servers"}).solved);
}

TEST_CASE("The README of the exercises has the measured figures") {
  std::ifstream file(RAFTARIUM_EXERCISES_README);
  const std::string page{std::istreambuf_iterator<char>(file), {}};
  const std::size_t warning = page.find("**Eight exercises are practice");
  REQUIRE(warning != std::string::npos);
  const std::string unfit = page.substr(warning, page.find("\n\n", warning) - warning);
  for (const Exercise& exercise : exercises()) {
    if (exercise.kind() == ExerciseKind::Level) continue;  // the next loop has their figures
    const std::string row = row_in_readme(exercise);
    EXPECT_MESSAGE(page.contains(row), row);
    const bool is_always_copied = page.contains(row + "100 %");
    EXPECT_MESSAGE(is_always_copied == (unfit.contains("`" + exercise.name + "`")), row);
    TaskSet assignment;
    assignment.toggle(exercise.name);
    EXPECT_MESSAGE(is_always_copied == assignment.is_practice(exercise.name), row);
  }
  for (std::size_t i = 0; i < exercises().size(); ++i) {
    const Exercise& exercise = exercises()[i];
    if (i % test::sized(14, 5, 1) != 0 && (!exercise.has_rounds() || test::is_brief())) continue;
    const Fairness fairness = fairness_of(exercise);
    if (fairness.retries) {
      std::array<std::uint32_t, 2> most{};
      for (const Retries::Way& way : fairness.retries->ways)
        most.at(way.guesses ? 0 : 1) = std::max(most.at(way.guesses ? 0 : 1), way.solved);
      const std::string solved = base::text("| `", exercise.name, "` | ", most[0], " | ", most[1], " |");
      EXPECT_MESSAGE(page.contains(solved), solved);
      EXPECT(fairness.retries->complaints().empty());
    }
    if (exercise.kind() == ExerciseKind::Level) continue;
    std::string row = base::text(row_in_readme(exercise), fairness.neighbour_percent, " % | ",
                                 fairness.random_percent, " % |");
    if (!fairness.shortcut.empty())
      row += base::text(" ", fairness.shortcut_percent, " %: ", fairness.shortcut);
    EXPECT_MESSAGE(page.contains(row), row);
  }
}

}  // namespace raftarium::classroom
