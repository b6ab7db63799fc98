#include <algorithm>
#include <iomanip>
#include <optional>
#include <ostream>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/catalog/content.h"
#include "classroom/catalog/library.h"
#include "classroom/catalog/reading.h"
#include "classroom/exercises/exercise.h"
#include "classroom/exercises/fairness.h"
#include "classroom/lessons/lesson_check.h"
#include "cli/commands.h"
#include "cli/measure_runs.h"
#include "json/given_file.h"
#include "measure/result_files.h"

namespace raftarium::cli {

namespace {

base::Result<measure::Plan> plan_of_given(const measure::GivenExperiment& given) {
  auto experiment = measure::open_experiment(given);
  return experiment ? measure::plan_of(std::move(*experiment)) : experiment.error();
}

void check_experiments(const lab::Lesson& lesson, std::vector<std::string>& wrong) {
  for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
    const lab::LessonStep& step = lesson.steps[i];
    if (step.experiment.empty()) continue;
    measure::GivenExperiment given{.text = step.experiment};
    if (auto played = classroom::play_step(lesson, i)) given.scenario = std::move(played->session);
    if (const auto plan = plan_of_given(given); !plan)
      wrong.push_back(base::text(lesson.name, ": \"", step.title, "\": ", plan.error().message));
  }
}

// Returns the exit status.
int check_chapter(const std::string& file, const std::string& text, std::ostream& out, std::ostream& err) {
  auto chapter = lab::parse_chapter(file, text);
  if (!chapter) {
    err << chapter.error().message << '\n';
    return 2;
  }
  chapter->name = classroom::stem(file);  // as in its link
  const std::vector<std::string> wrong = classroom::check(*chapter);
  for (const std::string& what : classroom::warnings_of(*chapter))
    out << "  warning: " << base::printable(what) << '\n';
  for (const std::string& what : wrong) out << "  " << base::printable(what) << '\n';
  const auto runs = std::ranges::count_if(chapter->answers,
                                          [](const lab::Answer& answer) { return answer.run.has_value(); });
  out << (wrong.empty() ? "ok" : "FAILED") << ' ' << base::printable(chapter->name) << "  "
      << chapter->answers.size() << (chapter->answers.size() == 1 ? " question, " : " questions, ") << runs
      << " with steps: " << base::printable(chapter->title) << '\n';
  return wrong.empty() ? 0 : 1;
}

base::Status check_winner(const classroom::Exercise& exercise) {
  const classroom::ExerciseExperiment& stated = exercise.experiment;
  if (stated.json.empty()) return {};
  auto plan = plan_of_given({.text = stated.json, .scenario = exercise.scenario});
  if (!plan) return plan.error();
  for (const lab::TaskChoice& answer : exercise.answers) {
    if (answer.row > plan->rows.size())
      return base::Error{base::text("\"", answer.says, "\": expected a row from 1 to ", plan->rows.size(),
                                    ", got ", answer.row)};
  }
  const Measured measured = play_experiment(std::move(*plan));
  const auto lowest = measure::lowest_row(measured.plan, measured.results, stated.lowest);
  if (!lowest) return base::Error{"lowest: " + lowest.error().message};
  if (*lowest + 1 == stated.winner) return {};
  return base::Error{base::text("winner: expected ", *lowest + 1, " (", measured.plan.rows[*lowest].label,
                                "), which has the lowest ", stated.lowest, ", got ", stated.winner)};
}

void check_experiments(const classroom::Exercise& exercise, std::vector<std::string>& wrong) {
  for (std::size_t number = 0; number < exercise.cases; ++number) {
    const auto one = classroom::case_of(exercise, number);
    if (!one) continue;  // classroom::check() has reported it
    if (const base::Status status = check_winner(*one); !status)
      wrong.push_back(base::text(exercise.name, number > 0 ? base::text(", case ", number) : "", ": ",
                                 status.error().message));
  }
}

void print_fairness(const classroom::Exercise& exercise, const classroom::Fairness& fairness,
                    std::ostream& out) {
  if (exercise.level.empty()) {
    out << "  " << (exercise.has_rounds() ? "one case is " : "")
        << "solved by a neighbour's solution: " << fairness.neighbour_percent << " %, by "
        << (exercise.goals.empty() || !exercise.impossible.empty() ? "a guess: " : "random actions: ")
        << fairness.random_percent << " %";
    if (!fairness.shortcut.empty())
      out << ", by the best shortcut (" << fairness.shortcut << "): " << fairness.shortcut_percent << " %";
    out << '\n';
  }
  if (!fairness.retries) return;
  using classroom::Retries;
  out << "  of " << Retries::kStudents << " students, these solve it within " << Retries::kMaxAnswers
      << " answers:\n";
  if (fairness.retries->rules_always_do) out << "     all  Raft's rules\n";
  for (const Retries::Way& way : fairness.retries->ways)
    out << std::setw(8) << way.solved << "  " << (way.guesses ? "guess: " : "shortcut: ") << way.name
        << '\n';
}

}  // namespace

int check_lessons(const std::vector<std::string>& files, std::ostream& out, std::ostream& err) {
  int status = 0;
  for (const auto& [file, text] : classroom::read_task_files(files, classroom::ContentKind::Lesson)) {
    if (text && lab::is_chapter(*text)) {
      status = std::max(status, check_chapter(json::given_name(file), *text, out, err));
      continue;
    }
    const auto lesson = text ? lab::parse_lesson(json::given_name(file), *text) : text.error();
    if (!lesson) {
      err << lesson.error().message << '\n';
      status = 2;
      continue;
    }
    std::vector<std::string> wrong = classroom::check(*lesson);
    check_experiments(*lesson, wrong);
    for (const std::string& what : lesson->warnings) out << "  warning: " << base::printable(what) << '\n';
    for (const std::string& what : classroom::script_warnings(*lesson))
      out << "  warning: " << base::printable(what) << '\n';
    if (const std::string what = classroom::link_warning(file, *text); !what.empty())
      out << "  warning: " << what << '\n';
    for (const std::string& what : wrong) out << "  " << base::printable(what) << '\n';
    out << (wrong.empty() ? "ok" : "FAILED") << ' ' << lesson->name << "  " << lesson->steps.size()
        << " steps: " << base::printable(lesson->title) << '\n';
    if (!wrong.empty() && status == 0) status = 1;
  }
  return status;
}

int check_exercises(const std::vector<std::string>& files, std::size_t students, std::ostream& out,
                    std::ostream& err) {
  int status = 0;
  for (const auto& [file, text] : classroom::read_task_files(files, classroom::ContentKind::Exercise)) {
    const auto exercise = text ? classroom::read_exercise(json::given_name(file), *text) : text.error();
    if (!exercise) {
      err << exercise.error().message << '\n';
      status = 2;
      continue;
    }
    std::vector<std::string> wrong = classroom::check(*exercise, students);
    check_experiments(*exercise, wrong);
    std::optional<classroom::Fairness> fairness;
    if (wrong.empty() && students > 0) fairness = classroom::fairness_of(*exercise);
    if (fairness && fairness->retries) wrong = fairness->retries->complaints();
    for (const std::string& what : wrong) out << "  " << base::printable(what) << '\n';
    out << (wrong.empty() ? "ok" : "FAILED") << ' ' << exercise->name << "  " << describe(exercise->kind())
        << ": " << base::printable(exercise->title) << '\n';
    if (fairness) print_fairness(*exercise, *fairness, out);
    if (!wrong.empty() && status == 0) status = 1;
  }
  return status;
}

}  // namespace raftarium::cli
