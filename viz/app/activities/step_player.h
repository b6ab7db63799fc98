#pragma once
// StepPlayer: plays a run from one stop to the next, for answers and lessons.
//
// Its card always describes the picture, because there is a single course of events. If the user acts otherwise or goes
// to another moment, they have taken over: a lesson makes a detour, and an answer gives way to taken_over.h.

#include <cstdint>
#include <optional>

#include "classroom/answers/answer_run.h"
#include "viz/app/activities/activity.h"

namespace raftarium::viz {

class StepPlayer : public Activity {
 public:
  using Activity::Activity;

  void end() override;
  void play(std::int64_t to_us) final;
  void next_moment() override { next(); }
  void previous_moment() override { back(); }
  void begin_picture(double real_s) override;
  void follow() override;
  bool waits_for_loader() const final { return true; }

 protected:
  enum class Phase : std::uint8_t {
    Ready,    // time stands still until the user presses the button, answers or acts
    Running,  // towards target()
    Stopped,  // with more to come
    Judged,   // at the goal of a question
    Detour,
    Over  // after the last step
  };

  Phase phase() const { return phase_; }
  const lab::Instant& since() const { return since_; }  // when the phase began
  void enter(Phase phase);
  // False if the user has gone to another moment or branch since the phase began.
  bool is_on_course() const;
  bool follows_path_at(const classroom::CourseItem& item) const;
  // Opens what follows in the course or on its first path. After the last item, opens the table of contents.
  void continue_course(const classroom::CourseItem& after) const;
  // Notices if the user has taken over.
  virtual void watch_user() = 0;

  virtual classroom::StepEnd target() const = 0;
  virtual double longest_step_s() const;
  virtual double shortest_step_s() const { return 0; }
  virtual void arrive() = 0;
  virtual void show_step() = 0;

 private:
  std::optional<lab::BranchId> branch_of_b() const;

  Phase phase_ = Phase::Ready;
  lab::BranchId branch_ = 0;
  std::optional<lab::BranchId> branch_of_b_;
  lab::Instant since_;
  bool was_playing_ = false;
};

}  // namespace raftarium::viz
