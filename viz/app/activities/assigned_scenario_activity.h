#pragma once
// AssignedScenarioActivity: a teacher's scenario in an assignment. It plays, pauses at its named moments, and is done
// when it has reached its end.

#include <utility>

#include "classroom/lessons/lesson.h"
#include "viz/app/activities/free_play.h"
#include "viz/app/student/student_work.h"

namespace raftarium::viz {

class AssignedScenarioActivity : public FreePlay {
 public:
  // REQUIRES: classroom::assigned_scenario(lesson) is open.
  AssignedScenarioActivity(Workbench& bench, StudentWork& work, lab::Lesson lesson)
      : FreePlay(bench), work_(work), lesson_(std::move(lesson)) {}

  Task task() const override { return {Task::Kind::Lesson, lesson_.name, lesson_.title}; }
  void begin() override;
  void next() override;
  void leave() override { navigator().leave_activity(true); }
  void ask() override {}
  void play(std::int64_t to_us) override;
  void follow() override;
  bool allows_edits() const override { return false; }
  bool is_over(bool /*leaving*/) const override { return has_ended_; }
  void keep(lab::KeptSession& session) const override;

 private:
  void show();

  StudentWork& work_;
  lab::Lesson lesson_;
  bool has_ended_ = false;
  std::uint64_t card_ = 0;   // id of its own last card
  bool card_plays_ = false;  // that card was made while time ran
};

}  // namespace raftarium::viz
