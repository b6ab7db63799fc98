#pragma once
// HandInActivity: a teacher looks at the work that a student has handed in. Each exercise is judged again, and played
// as the student solved it.

#include <optional>
#include <vector>

#include "classroom/hand_in.h"
#include "viz/app/free_play.h"

namespace raftarium::viz {

class HandInActivity : public FreePlay {
 public:
  // For each submission the student's variant of its exercise, or nullopt if that is unknown.
  using Exercises = std::vector<std::optional<classroom::Exercise>>;

  // REQUIRES: the hand-in has submissions.
  HandInActivity(Workbench& bench, Exercises exercises, classroom::HandIn all)
      : FreePlay(bench), exercises_(std::move(exercises)), all_(std::move(all)) {}

  void begin() override;
  void leave() override { navigator().leave_activity(false); }
  void choose(std::size_t submission) override;
  void ask() override {}
  bool allows_edits() const override { return false; }
  bool shares_cluster() const override { return false; }

 private:
  Exercises exercises_;
  classroom::HandIn all_;
};

}  // namespace raftarium::viz
