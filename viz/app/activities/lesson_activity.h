#pragma once
// LessonActivity: the user follows a lesson. Its card explains a step, and time runs until the step's goal is reached.
// Every step begins where the lesson's own acts lead.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "classroom/lessons/lesson.h"
#include "classroom/tasks/interpreter.h"
#include "viz/app/activities/step_player.h"
#include "viz/app/student/student_work.h"

namespace raftarium::viz {

class LessonActivity : public StepPlayer, private classroom::TaskRuns {
 public:
  LessonActivity(Workbench& bench, StudentWork& work, lab::Lesson lesson)
      : StepPlayer(bench), work_(work), lesson_(std::move(lesson)) {}

  Task task() const override { return {Task::Kind::Lesson, lesson_.name, lesson_.title}; }
  void begin() override;
  void end() override;

  void next() override;
  void back() override;
  void leave() override;
  void hint() override;
  void choose(std::size_t answer) override;

  void will_act(const sim::Command& command) override;
  void acted(const sim::Command& /*command*/, bool /*on_new_branch*/) override { has_acted_ = true; }

  void follow() override;
  void trim(Frame& frame) const override;
  // The rules that a message in flight would meet could give away the answer to the step's question.
  RuleAccess rule_access() const override {
    return phase() == Phase::Ready && !now().answers.empty() ? RuleAccess::Text : RuleAccess::Live;
  }

  bool is_over(bool leaving) const override { return leaving && is_at_last_step(); }
  void keep(lab::KeptSession& session) const override;
  void restore(const lab::KeptSession& session) override;
  std::size_t step() const override { return skips_to_.value_or(at_); }
  void student_changed(bool is_another) override {
    if (is_another) skip_to(0);
  }
  void skip_to(std::size_t step) override;
  void too_long(const std::string& refusal) override;
  std::string experiment() const override { return now().experiment; }
  SettingsAccess settings() const override;
  bool takes_change(const std::string& changes) override;

 private:
  const lab::LessonStep& now() const { return lesson_.steps[at_]; }
  bool is_at_last_step() const { return at_ + 1 == lesson_.steps.size(); }
  // The next stop, or the goal.
  classroom::StepEnd target() const override;
  void arrive() override;

  // The step that began the comparison in which the present step takes place, or null.
  const lab::LessonStep* comparing_step() const;
  // Whether the user has to act or to change a setting, because no button does it.
  bool waits_for_user() const { return now().by_hand || (!now().compares.empty() && now().button.empty()); }

  lab::Timeline* first() override { return &timeline(); }
  lab::Timeline* second() override;
  void open(const lab::TaskStep& step, lab::Scenario scenario) override;
  void open_second(lab::Scenario scenario) override;

  void open_cluster() { bench().notices().report(classroom::open_step(*this, now())); }
  void begin_step();
  void arrange_screen();
  void show_step() override;
  void show_stop(Card& card) const;
  void show_answers(Card& card) const;
  void show_skipping();
  void run_step();
  // These are jobs for the loader.
  lab::Resumable<> play_steps_before(std::size_t step);
  lab::Resumable<> do_acts();
  lab::Resumable<bool> foresee(std::int64_t patience_us);
  lab::Resumable<> act_and_run();
  lab::Resumable<> follow_users_acts();
  void end_step();
  void watch_user() override;
  bool is_on_path() const;
  void open_next_lesson();

  StudentWork& work_;
  lab::Lesson lesson_;
  // The user's cluster when the lesson began, if the first step brings none.
  std::optional<lab::Scenario> own_;
  std::uint64_t own_event_ = 0;
  std::size_t at_ = 0;
  std::optional<std::size_t> skips_to_;  // while the steps before it are played

  // The rest is about the present step.
  // Acts of the user since the last picture: any, and any that the step does not ask for.
  bool has_acted_ = false;
  bool has_strayed_ = false;
  classroom::StepRun run_;
  std::size_t stops_ = 0;  // passed
  std::size_t hints_ = 0;
  std::optional<std::size_t> chosen_;  // answer
  // The right answer, as soon as the goal is reached. A number beyond the answers if none is right.
  std::optional<std::size_t> right_;
  bool shows_server_ = false;
};

}  // namespace raftarium::viz
