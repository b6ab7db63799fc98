#include "classroom/lessons/lesson_check.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "base/writing_systems.h"
#include "classroom/catalog/own_tasks.h"
#include "classroom/tasks/interpreter.h"

namespace raftarium::classroom {

namespace {

base::Error problem_in(const lab::Lesson& lesson, const lab::LessonStep& step, const std::string& what) {
  return {lesson.name + ": \"" + step.title + "\": " + what};
}

// REQUIRES: the step's scenario is open. The error says why no later step can follow.
base::Result<StepRun> play_to_end(TaskRuns& runs, const lab::LessonStep& step, EventBudget& budget) {
  const std::optional<lab::Predicate>& goal = step.until.holds;
  if (runs.first() == nullptr) {
    if (step.acts.empty() && !goal && step.answers.empty() && step.compares.empty()) return StepRun();
    return base::Error{"no scenario is open yet"};
  }
  if (goal && step.by_hand && goal->holds(runs.first()->world()))
    return base::Error{"its goal is reached already: " + goal->text()};
  if (const base::Status begun = begin_step(runs, step).finish(); !begun) return begun.error();
  StepRun run = run_step(*runs.first(), step, budget).finish();
  if (run.reached) return run;
  return base::Error{(budget.is_spent() ? budget.refusal() + ", but its goal is still not reached: "
                                        : "its goal is never reached: ") +
                     goal->text()};
}

std::string text_of_card(std::string title, const std::vector<lab::Paragraph>& paragraphs) {
  for (const lab::Paragraph& paragraph : paragraphs) {
    for (const lab::Phrase& phrase : paragraph.phrases) title += phrase.text;
  }
  return title;
}

std::string text_of_step(const lab::LessonStep& step) {
  std::string text = text_of_card(step.title, step.text) + step.button + step.question;
  for (const std::string& hint : step.hints) text += hint;
  for (const lab::TaskChoice& answer : step.answers) text += answer.says + answer.why;
  for (const lab::TaskStop& stop : step.stops) text += stop.title + stop.says;
  if (step.scenario) text += lab::to_json(*step.scenario, false);
  return text;
}

// "Arabic, Thai"
std::string complex_scripts_in(std::string_view text) {
  std::string names;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::string_view script = base::complex_script(base::character_at(text, at).code);
    if (!names.contains(script)) names.append(names.empty() ? "" : ", ").append(script);
  }
  return names;
}

}  // namespace

std::vector<std::string> check(const lab::Lesson& lesson) {
  std::vector<std::string> problems;
  OwnRuns runs;
  EventBudget budget;
  for (const lab::LessonStep& step : lesson.steps) {
    const auto report = [&](const std::string& what) {
      problems.push_back(problem_in(lesson, step, what).message);
    };
    const base::Status opened = open_step(runs, step);
    const auto run = opened ? play_to_end(runs, step, budget) : opened.error();
    if (!run) {
      report(run.error().message);
      break;
    }
    if (run->stops.size() < step.stops.size())
      report("its stop does not come before the goal: " + step.stops[run->stops.size()].when.text());
    const auto right = std::ranges::count_if(
        step.answers, [&](const lab::TaskChoice& one) { return is_right(one, {&runs.first()->world()}); });
    if (!step.answers.empty() && right != 1)
      report("expected one right answer, got " + std::to_string(right));
  }
  return problems;
}

std::string script_warning(const std::string& name, const std::string& title, std::string_view text) {
  const std::string scripts = complex_scripts_in(text);
  if (scripts.empty()) return {};
  return name + ": \"" + title + "\": the screen cannot draw " + scripts +
         " correctly: it places characters one by one, from left to right";
}

std::vector<std::string> script_warnings(const lab::Lesson& lesson) {
  std::vector<std::string> warnings;
  const auto check_text = [&](const std::string& title, const std::string& text) {
    if (std::string warning = script_warning(lesson.name, title, text); !warning.empty())
      warnings.push_back(std::move(warning));
  };
  check_text(lesson.title, text_of_card(lesson.title, lesson.text));
  for (const lab::LessonStep& step : lesson.steps) check_text(step.title, text_of_step(step));
  return warnings;
}

std::string link_warning(const std::string& file, std::string_view markdown) {
  const auto task = read_own_task(file, markdown);
  if (!task || to_link({*task})) return {};
  return "this file is too long for a link, so no assignment can contain it; split it into files with a link each, or "
         "give your students the file";
}

base::Result<PlayedStep> play_step(const lab::Lesson& lesson, std::size_t step) {
  OwnRuns runs;
  EventBudget budget;
  sim::TimeUs from_us = 0;
  for (const lab::LessonStep& one : std::span(lesson.steps).first(step + 1)) {
    const base::Status opened = open_step(runs, one);
    if (runs.first() != nullptr) from_us = runs.first()->now_us();
    const auto run = opened ? play_to_end(runs, one, budget) : opened.error();
    if (!run) return problem_in(lesson, one, run.error().message);
  }
  if (runs.first() == nullptr) return problem_in(lesson, lesson.steps[step], "no scenario is open yet");
  return PlayedStep{runs.first()->recording(false), from_us};
}

}  // namespace raftarium::classroom
