#pragma once
// LevelActivity: a game of "Be the server" that is an exercise. Each answer is stored at once, and a game that was left
// goes on from there, so no decision can be taken twice.

#include <optional>
#include <utility>

#include "viz/app/activities/game_activity.h"
#include "viz/app/student/student_work.h"

namespace raftarium::viz {

class LevelActivity : public GameActivity {
 public:
  // `own`: the student's variant, whose scenario is open. `so_far`: an unfinished game of it.
  LevelActivity(Workbench& bench, const Host& host, StudentWork& work, classroom::Exercise own,
                std::optional<lab::Scenario> so_far)
      : GameActivity(bench, host, own.player),
        work_(work),
        own_(std::move(own)),
        so_far_(std::move(so_far)) {}

  Task task() const override { return {Task::Kind::Exercise, own_.name, own_.title}; }
  void begin() override;
  void end() override;

  void next() override;
  void back() override { navigator().repeat_exercise(own_, own_.round + 1); }
  void leave() override;
  void hint() override;

  void play(std::int64_t to_us) override;
  bool allows_moves() const override { return !is_veiled(); }
  bool has_secrets() const override { return phase() != Phase::Over; }
  std::string refusal(const sim::Command& command) const override;
  void begin_picture(double real_s) override;

  void trim(Frame& frame) const override;

  bool shares_cluster() const override { return false; }
  void student_changed(bool /*is_another*/) override { navigator().begin_exercise(own_, true); }

 private:
  bool is_asked(const classroom::DecisionPoint& point) const override;
  bool may_answer() override;
  void answered() override;
  void go_on() override;
  void complete(Card& card) const override;
  bool is_solved() const;
  bool offers_new_game() const;

  StudentWork& work_;
  classroom::Exercise own_;
  std::optional<lab::Scenario> so_far_;
  double seconds_ = 0;  // since the last answer
};

}  // namespace raftarium::viz
