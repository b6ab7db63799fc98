#pragma once
// ExerciseActivity: the user solves an exercise. Exercising is their progress in it; this class shows its card, lets
// time run and stores what they solved.

#include "viz/app/activities/exercising.h"
#include "viz/app/activities/free_play.h"
#include "viz/app/student/student_work.h"

namespace raftarium::viz {

class ExerciseActivity : public FreePlay {
 public:
  ExerciseActivity(Workbench& bench, StudentWork& work, const ImportedTasks& imported, Exercising progress)
      : FreePlay(bench), work_(work), imported_(imported), progress_(std::move(progress)) {}

  Task task() const override { return {Task::Kind::Exercise, own().name, own().title}; }
  void begin() override;
  void end() override;

  void next() override;
  void back() override { navigator().repeat_exercise(own(), own().round); }
  void leave() override { has_secrets() ? navigator().close_cluster() : navigator().leave_activity(false); }
  void hint() override;
  void choose(std::size_t answer) override;
  void write(const std::string& answer) override;
  void ask() override {}
  std::string experiment() const override { return own().experiment.json; }
  SettingsAccess settings() const override;

  void play(std::int64_t to_us) override;
  void moved() override;
  void acted(const sim::Command& command, bool on_new_branch) override;
  bool waits_for_answer() const override { return progress_.waits_for_answer(); }
  // Edit logs would answer the question about the table.
  bool has_secrets() const override { return own().states_answers() && !progress_.is_settled(); }
  std::string refusal(const sim::Command& command) const override;

  void begin_picture(double real_s) override;
  void follow() override;
  bool is_quiet() const override { return progress_.is_quiet(); }
  bool hides(const std::string& event) const override { return progress_.hides(event); }
  void trim(Frame& frame) const override;
  RuleAccess rule_access() const override {
    if (progress_.is_settled()) return RuleAccess::Live;
    return progress_.repairs() ? RuleAccess::None : RuleAccess::Text;  // the rule's text is the answer
  }

  bool shares_cluster() const override { return false; }
  bool is_over(bool /*leaving*/) const override { return progress_.solved(); }
  // Rounds go on from the stored work instead.
  void keep(lab::KeptSession& session) const override {
    session.exercise = own().has_rounds() ? "" : own().name;
  }
  void restore(const lab::KeptSession& session) override;
  void student_changed(bool is_another) override;
  void record_changed() override { show(); }
  // Restores the student's answer to an exercise that they have solved before.
  void show_solved();
  bool allows_edits() const override { return false; }
  bool lists_moves() const override { return own().is_by_hand(); }

 private:
  const classroom::Exercise& own() const { return progress_.exercise(); }
  void show();
  void arrange_logs();
  const char* invitation() const;
  void keep_submission();
  void recall_answer();
  // Returns true, and goes on to the round that is due, if another window has answered this one.
  bool is_overtaken();

  StudentWork& work_;
  const ImportedTasks& imported_;
  Exercising progress_;
  bool had_rows_ = false;  // the stage, before the exercise
  bool needs_id_ = !classroom::is_same_for_all(own());
};

}  // namespace raftarium::viz
