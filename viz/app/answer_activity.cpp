#include "viz/app/answer_activity.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/text.h"
#include "viz/actions/step_look.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {

void AnswerActivity::begin() {
  had_rows_ = bench().selection().stage.rows;
  bench().playback().set_speed(kAutoSpeed);
  open_run();
  if (run_.ends.empty()) return arrive();
  if (card_.position.step) return skip_to(*card_.position.step);
  run_to(0, card_.position.variant != card_.answer->run->usual);
}

void AnswerActivity::end() {
  StepPlayer::end();
  bench().selection().stage.rows = had_rows_;
}

// Also takes back what the user has done.
void AnswerActivity::open_run() {
  const std::optional<lab::AnswerRunSpec>& spec = card_.answer->run;
  if (spec) run_ = classroom::run_of(*card_.answer, card_.position.variant).value();
  bench().load(spec ? card_.answer->id : kNewClusterName, spec ? run_.scenario : new_cluster(), !spec);
  bench().notices().dismiss();  // a run may have dangerous settings on purpose
  Selection& selection = bench().selection();
  selection.clear();
  selection.side = Tab::Answer;
  selection.dock.high = false;  // a phone begins with the run, not the text
  selection.guide.mode = Guidance::Mode::Answer;
  bench().sight() = Sight::nothing();
  if (spec) arrange_for_answer(*spec, selection);
}

void AnswerActivity::run_to(std::size_t step, bool plays_through) {
  classroom::seek_step_end(timeline(), step == 0 ? classroom::StepEnd{run_.from_us} : run_.ends[step - 1]);
  at_ = step;
  plays_through_ = plays_through;
  enter(Phase::Running);
}

void AnswerActivity::skip_to(std::size_t step) {
  if (run_.ends.empty()) return;
  if (phase() == Phase::Detour) open_run();
  at_ = std::min(step, run_.ends.size() - 1);
  plays_through_ = false;
  classroom::seek_step_end(timeline(), target());
  arrive();
}

void AnswerActivity::arrive() {
  const bool is_last = at_ + 1 >= run_.ends.size();
  if (is_last) work_.note_followed(item().key());
  if (!run_.ends.empty()) select_for_step(card_.variant().steps[at_], bench().selection());
  stopped_s_ = 0;
  enter(is_last ? Phase::Over : Phase::Stopped);
}

double AnswerActivity::longest_way_s() const { return longest_step_s(run_.ends.size()); }

std::string AnswerActivity::advice() const {
  const lab::AnswerRunSpec& spec = *card_.answer->run;
  if (plays_through_ && at_ + 1 < run_.ends.size()) return "The next step follows by itself.";
  if (spec.control.empty() || phase() != Phase::Over) return {};
  if (spec.has_slider) return "Move the slider to play the same run with another value.";
  return card_.position.variant == spec.usual ? "Now turn the switch off, and watch the same run again."
                                              : "Turn the switch on to compare.";
}

void AnswerActivity::show_step() {
  card_.position.step = at_;
  bench().selection().answer = std::make_shared<const AnswerCard>(card_);
  bench().source().invalidate();  // for trim()
  Card card;
  card.shape = Card::Shape::Step;
  card.part_of = card_.answer->question;
  card.button = text::kNext;
  if (phase() == Phase::Over) {
    const auto next = classroom::next_in_course(item(), follows_path_at(item()));
    card.button = !next ? "Course" : next->kind == item().kind ? "Next question" : "Start the lesson";
  }
  if (phase() == Phase::Detour) {
    card.title = "This run is now yours.";
    const bool has_script =
        std::any_of(run_.scenario.actions.begin(), run_.scenario.actions.end(),
                    [&](const lab::Action& action) { return action.at_us > since().time_us; });
    card.verdict =
        has_script ? "The steps no longer describe it, but their scripted faults and requests still happen."
                   : "The steps no longer describe it. Keep playing, or go back.";
    card.button = "Back to the steps";
  } else if (!run_.ends.empty()) {
    card.step = at_;
    card.steps = run_.ends.size();
    card.progress = base::text(at_ + 1, " of ", card.steps);
    card.title = card_.variant().steps[at_].says;
    card.verdict = advice();
    card.waits = phase() == Phase::Running;
    card.harms = card_.variant().harms && phase() == Phase::Over;
    card.hint = text::kOnceMore;
    if (at_ > 0) card.back = text::kCardBack;
  }
  bench().show(std::move(card));
}

void AnswerActivity::next() {
  watch_user();
  if (phase() == Phase::Over) return continue_course(item());
  phase() == Phase::Stopped ? run_to(at_ + 1, false) : skip_to(at_);
}

void AnswerActivity::back() { skip_to(phase() == Phase::Detour || at_ == 0 ? at_ : at_ - 1); }

void AnswerActivity::hint() {
  if (run_.ends.empty()) return;
  open_run();
  run_to(0, true);
}

// Plays from the first step that differs, or from an earlier one that the reader has not seen yet.
void AnswerActivity::choose(std::size_t variant) {
  const std::optional<lab::AnswerRunSpec>& spec = card_.answer->run;
  if (!spec || variant >= spec->variants.size() || variant == card_.position.variant) return;
  std::size_t first = phase() == Phase::Running ? at_ : at_ + 1;
  for (const std::size_t one : {card_.position.variant, variant}) {
    if (one != spec->usual) first = std::min(first, spec->variants[one].shared);
  }
  card_.position.variant = variant;
  open_run();
  run_to(std::min(first, run_.ends.size() - 1), true);
}

void AnswerActivity::acted(const sim::Command& /*command*/, bool /*on_new_branch*/) {
  if (run_.ends.empty() || phase() == Phase::Detour) return;
  bench().playback().play();  // so that the reader sees what follows
  enter(Phase::Detour);
}

void AnswerActivity::reverted() {
  if (phase() == Phase::Detour && timeline().journal().empty()) skip_to(at_);
}

void AnswerActivity::watch_user() {
  if (!run_.ends.empty() && phase() != Phase::Detour && !is_on_course()) enter(Phase::Detour);
}

void AnswerActivity::begin_picture(double real_s) {
  if (phase() == Phase::Over && bench().playback().playing()) {
    bench().playback().pause();
    hint();
  }
  StepPlayer::begin_picture(real_s);
  if (phase() != Phase::Stopped || !plays_through_) return;
  bench().wake();
  stopped_s_ += real_s;
  if (stopped_s_ >= kStepReadingS) run_to(at_ + 1, true);
}

void AnswerActivity::trim(Frame& frame) const {
  frame.scenario_description.clear();
  if (at_ < run_.ends.size() && (phase() == Phase::Stopped || phase() == Phase::Over))
    mark_answer_step(card_.variant().steps[at_], frame);
}

std::string AnswerActivity::position_in_link() const {
  const bool is_at_start =
      run_.ends.empty() || (at_ == 0 && card_.position.variant == card_.answer->run->usual);
  return is_at_start ? "" : classroom::to_link(*card_.answer, {card_.position.variant, at_});
}

}  // namespace raftarium::viz
