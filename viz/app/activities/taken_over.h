#pragma once
// TakenOver: free play on the run of an answer, after the reader has acted in its player or gone to another moment. The
// first action cancels the rest of the script, and one press returns to the step.

#include <memory>
#include <utility>

#include "viz/actions/answer_card.h"
#include "viz/app/activities/free_play.h"

namespace raftarium::viz {

class TakenOver : public FreePlay {
 public:
  // `step`: the answer, and where the reader has left it.
  TakenOver(Workbench& bench, std::shared_ptr<const AnswerCard> step)
      : FreePlay(bench), step_(std::move(step)) {}

  void begin() override;
  void end() override;
  void back() override;
  void next_moment() override { back(); }  // a presenter's remote
  void previous_moment() override { back(); }
  void will_act(const sim::Command& command) override;
  bool is_disposable() const override { return true; }

 private:
  std::shared_ptr<const AnswerCard> step_;
};

}  // namespace raftarium::viz
