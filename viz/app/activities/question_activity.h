#pragma once
// QuestionActivity: the user answers a question about the present moment of the cluster.

#include "classroom/quiz/questions.h"
#include "viz/app/activities/free_play.h"

namespace raftarium::viz {

class QuestionActivity : public FreePlay {
 public:
  QuestionActivity(Workbench& bench, classroom::Question question)
      : FreePlay(bench), question_(std::move(question)) {}

  void begin() override;
  void next() override { navigator().ask_question(); }
  void leave() override { navigator().leave_activity(false); }
  void hint() override;
  void choose(std::size_t answer) override;
  void follow() override;
  bool allows_edits() const override { return false; }
  RuleAccess rule_access() const override { return chosen_ ? RuleAccess::Live : RuleAccess::Text; }

 private:
  void show();

  classroom::Question question_;
  std::uint64_t asked_at_ = 0;  // event
  std::optional<std::size_t> chosen_;
};

}  // namespace raftarium::viz
