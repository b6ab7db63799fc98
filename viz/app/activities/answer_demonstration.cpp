// An answer that plays by itself: first the harm without a mechanism, and then the same fault with it.

#include "base/text.h"
#include "viz/app/activities/answer_activity.h"

namespace raftarium::viz {

classroom::NextMove AnswerActivity::next_in_demonstration() const {
  using Kind = classroom::NextMove::Kind;
  const lab::AnswerVariant& variant = played_->variant();
  if (step() + 1 < variant.steps.size()) return {Kind::Play, {stop().variant, step() + 1}, "Next"};
  if (stop().variant == spec().usual) return {Kind::Finish};
  return {Kind::Play, {spec().usual, variant.shared}, "Now with it"};
}

const Mechanism* AnswerActivity::next_mechanism() const {
  const Mechanism* shown = card_.demonstration->mechanism;
  return shown == &kMechanisms.back() ? nullptr : shown + 1;
}

void AnswerActivity::describe_demonstration(Card& card) const {
  const char* name = card_.demonstration->mechanism->name;
  if (stop().variant == spec().usual) card.verdict = base::text("Now the same fault with ", name, '.');
  if (stop().variant == classroom::variant_without_rule(spec()))
    card.verdict = base::text("First, without ", name, '.');
  if (card.finishes)
    card.button = next_mechanism() != nullptr ? base::text("Next: ", next_mechanism()->label)
                                              : "Back to your cluster";
}

// The sentence was there while the step played. The harm stays longer.
void AnswerActivity::begin_reading() {
  constexpr double kLettersPerS = 36;
  constexpr double kHarmS = 1.5;
  const lab::AnswerVariant& variant = played_->variant();
  unread_s_ = static_cast<double>(variant.steps[step()].says.size()) / kLettersPerS +
              (step() + 1 == variant.steps.size() ? kHarmS : 0);
}

// Time stands still while a sentence is read, so Play means "pause" there, and "go on" the second time.
void AnswerActivity::play_demonstration(double real_s) {
  Playback& playback = bench().playback();
  const bool was_paused = card_.demonstration->is_paused;
  bool& is_paused = card_.demonstration->is_paused;
  if (phase() != Phase::Stopped) {
    is_paused = !playback.playing();
  } else if (playback.playing()) {
    playback.pause();
    is_paused = !is_paused;
  }
  if (is_paused != was_paused) show_step();
  if (is_paused || phase() != Phase::Stopped) return;
  bench().wake();
  unread_s_ -= real_s;
  if (unread_s_ <= 0) next();
}

}  // namespace raftarium::viz
