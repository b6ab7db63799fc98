#include "classroom/lessons/lesson_check.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "base/writing_systems.h"
#include "classroom/catalog/former.h"
#include "classroom/catalog/own_tasks.h"
#include "lab/scenario/settings.h"

namespace raftarium::classroom {

namespace {

// Follows a lesson step by step in a world of its own.
class Follower {
 public:
  explicit Follower(const lab::Lesson& lesson) : lesson_(lesson) {}

  std::vector<std::string> follow() {
    for (const lab::LessonStep& step : lesson_.steps) {
      step_ = &step;
      if (!open() || !compare() || !act() || !reach()) break;  // the following steps depend on this one
    }
    return std::move(wrong_);
  }

  base::Result<PlayedStep> play_through(std::size_t last) {
    sim::TimeUs from_us = 0;
    for (std::size_t i = 0; i <= last; ++i) {
      step_ = &lesson_.steps[i];
      if (!open()) return base::Error{wrong_.back()};
      if (timeline_) from_us = timeline_->now_us();
      if (!act() || !reach()) return base::Error{wrong_.back()};
    }
    if (timeline_) return PlayedStep{timeline_->recording(false), from_us};
    fail("no scenario is open yet");
    return base::Error{wrong_.back()};
  }

 private:
  bool fail(const std::string& what) {
    wrong_.push_back(lesson_.name + ": \"" + step_->title + "\": " + what);
    return false;
  }

  bool open() {
    if (step_->scenario || !step_->opens.empty()) compared_.reset();
    if (step_->scenario) {
      timeline_.emplace(*step_->scenario);
    } else if (!step_->opens.empty()) {
      auto scenario = scenario_of(*step_);
      if (!scenario) return fail(scenario.error().message);
      timeline_.emplace(std::move(*scenario));
    }
    const bool needs =
        !step_->acts.empty() || step_->goal || !step_->answers.empty() || !step_->compares.empty();
    if (!timeline_ && needs) return fail("no scenario is open yet");
    if (step_->goal && step_->by_hand && step_->goal->holds(timeline_->world()))
      return fail("its goal is reached already: " + step_->goal->text());
    return true;
  }

  bool compare() {
    if (step_->compares.empty()) return true;
    auto scenario = compared_scenario(*timeline_, *step_);
    if (!scenario) return fail(scenario.error().message);
    compared_.emplace(std::move(*scenario));
    return true;
  }

  bool act() {
    if (compared_) compared_->run_until(timeline_->now_us());
    for (const sim::Command& command : step_->acts) {
      if (const auto done = timeline_->act(command); !done) return fail(done.error().message);
      if (!compared_) continue;
      if (const auto done = compared_->act(command); !done)
        return fail("in run B: " + done.error().message);
    }
    return true;
  }

  bool reach() {
    if (step_->goal) {
      const StepRun run = run_step(*timeline_, *step_, budget_).finish();
      if (!run.reached && budget_.is_spent())
        return fail(budget_.refusal() + ", but its goal is still not reached: " + step_->goal->text());
      if (!run.reached) return fail("its goal is never reached: " + step_->goal->text());
      if (run.stops.size() < step_->stops.size())
        fail("its stop does not come before the goal: " + step_->stops[run.stops.size()].when.text());
    }
    if (step_->answers.empty()) return true;
    const auto right = std::ranges::count_if(
        step_->answers, [&](const auto& answer) { return answer.holds.holds(timeline_->world()); });
    if (right != 1) fail("expected one right answer, got " + std::to_string(right));
    return true;
  }

  const lab::Lesson& lesson_;
  const lab::LessonStep* step_ = nullptr;
  std::optional<lab::Timeline> timeline_;
  std::optional<lab::Timeline> compared_;  // run B
  std::vector<std::string> wrong_;
  EventBudget budget_;
};

std::string text_of_card(std::string title, const std::vector<lab::Paragraph>& paragraphs) {
  for (const lab::Paragraph& paragraph : paragraphs) {
    for (const lab::Phrase& phrase : paragraph.phrases) title += phrase.text;
  }
  return title;
}

std::string text_of_step(const lab::LessonStep& step) {
  std::string text = text_of_card(step.title, step.text) + step.button + step.question;
  for (const std::string& hint : step.hints) text += hint;
  for (const lab::LessonStep::Answer& answer : step.answers) text += answer.says + answer.why;
  for (const lab::LessonStep::Stop& stop : step.stops) text += stop.title + stop.says;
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

lab::Resumable<StepRun> run_step(lab::Timeline& timeline, const lab::LessonStep& step, EventBudget& budget,
                                 sim::TimeUs patience_us) {
  StepRun run;
  lab::EventCounter events(timeline.world());
  const sim::TimeUs until_us = timeline.now_us() + patience_us;
  while (true) {
    run.end = timeline.instant();
    const std::size_t stop = run.stops.size();
    if (stop < step.stops.size() && step.stops[stop].when.holds(timeline.world()))
      run.stops.push_back(run.end);
    run.reached = !step.goal || step.goal->holds(timeline.world());
    if (run.reached || run.end.time_us >= until_us || budget.is_spent()) co_return std::move(run);
    const std::uint64_t steps = timeline.world().steps();
    timeline.run_until(std::clamp(timeline.world().next_due_us(), run.end.time_us, until_us));
    // A recording holds back the events that are due at its very end.
    if (timeline.world().steps() == steps && timeline.now_us() == run.end.time_us)
      timeline.run_until(run.end.time_us + 1);
    // A timeline also keeps the story, the messages and checkpoints.
    constexpr std::uint64_t kCostInTimeline = 4;
    const std::uint64_t count = events.count(timeline.world());
    budget.spend(kCostInTimeline * count);
    co_yield count;
  }
}

base::Result<lab::Scenario> compared_scenario(const lab::Timeline& timeline, const lab::LessonStep& step) {
  const sim::WorldConfig& cluster = timeline.scenario().cluster;
  const auto changes = lab::parse_setting_changes(step.compares, cluster);
  auto scenario = changes ? lab::with_settings(timeline.script(), *changes) : changes.error();
  if (scenario && lab::setting_differences(cluster, scenario->cluster).empty())
    return base::Error{"the cluster has this setting already: " + step.compares};
  return scenario;
}

std::vector<std::string> check(const lab::Lesson& lesson) { return Follower(lesson).follow(); }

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
  return Follower(lesson).play_through(step);
}

}  // namespace raftarium::classroom
