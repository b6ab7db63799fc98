#pragma once
// SubmissionActivity: a teacher looks at the work that a student has handed in. Each exercise and each turn is judged
// again, and played as the student solved it.

#include <optional>
#include <vector>

#include "classroom/open_board/puzzle.h"
#include "classroom/submissions/assigned_rounds.h"
#include "classroom/submissions/submission.h"
#include "viz/app/activities/free_play.h"

namespace raftarium::viz {

class SubmissionActivity : public FreePlay {
 public:
  // For each submission the student's variant of its exercise, or nullopt if that is unknown.
  using Exercises = std::vector<std::optional<classroom::Exercise>>;

  // `rounds`: those that are known. REQUIRES: the submission has work.
  SubmissionActivity(Workbench& bench, Exercises exercises, std::vector<classroom::AssignedRound> rounds,
                     classroom::Submission all)
      : FreePlay(bench),
        exercises_(std::move(exercises)),
        rounds_(std::move(rounds)),
        all_(std::move(all)) {}

  void begin() override;
  // The run becomes a session of its own, or a reload would open the submission again.
  void leave() override {
    navigator().leave_activity(true);
    bench().note_change();
  }
  void choose(std::size_t submission) override;
  void too_long(const std::string& refusal) override;
  void ask() override {}
  bool allows_edits() const override { return false; }
  bool shares_cluster() const override { return false; }

 private:
  lab::Resumable<> judge_all();
  const lab::Answer* round_of(const classroom::SubmittedTurn& turn) const;  // null if it is unknown
  void show();
  void add_turns(Card& card) const;

  Exercises exercises_;
  std::vector<classroom::AssignedRound> rounds_;
  classroom::Submission all_;
  std::vector<base::Result<classroom::Attack>>
      attacks_;                                   // of the first turns, as far as they have been played
  std::vector<classroom::Judgement> judgements_;  // of the first exercises, as far as they have been judged
  std::string unjudged_ = "Grading this exercise …";  // stands for the others
  std::size_t chosen_ = 0;                            // among the exercises, and then the turns
};

}  // namespace raftarium::viz
