#include "viz/app/activities/taken_over.h"

namespace raftarium::viz {

void TakenOver::begin() {
  Selection& selection = bench().selection();
  selection.guide.is_taken_over = true;
  selection.guide.taken_question = step_->answer->question;
  selection.answer.reset();
  selection.close_side();
  selection.tab = Tab::Logs;
  // Its title may name a fault that will not happen now.
  timeline().annotate(step_->answer->question, "", {});
}

void TakenOver::end() { bench().selection().guide.is_taken_over = false; }

void TakenOver::back() {
  bench().selection().answer = step_;
  bench().steer(cmd::WatchAnswer{});
}

void TakenOver::will_act(const sim::Command& /*command*/) { bench().cancel_script(); }

}  // namespace raftarium::viz
