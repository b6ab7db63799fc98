#include "viz/app/activities/assigned_scenario_activity.h"

#include <algorithm>

#include "viz/drawing/text.h"

namespace raftarium::viz {

void AssignedScenarioActivity::begin() {
  bench().playback().pause();
  bench().seek(0);
  show();
}

void AssignedScenarioActivity::show() {
  Card card;
  card.title = lesson_.title;
  card.text = lesson_.steps.front().text;
  card.leave = text::kLeaveLesson;
  card_plays_ = bench().playback().playing();
  if (has_ended_) {
    card.text.push_back(
        lab::paragraph("You have watched the whole scenario. Rewind, or try something else."));
    card.button = bench().chrome().set ? text::kNextTask : "Explore";
  } else {
    card.busy = card_plays_;
    card.button = card.busy ? text::kTimeRuns : timeline().now_us() == 0 ? "Play" : text::kContinue;
  }
  bench().show(std::move(card));
  card_ = bench().chrome().card->id;
}

void AssignedScenarioActivity::next() {
  if (!has_ended_ || !bench().chrome().card || bench().chrome().card->id != card_) return FreePlay::next();
  if (!bench().chrome().set || !navigator().open_next_task(lesson_.name)) leave();
}

void AssignedScenarioActivity::play(std::int64_t to_us) {
  const std::int64_t end_us = std::max(timeline().scenario().end_us(), timeline().now_us());
  FreePlay::play(has_ended_ ? to_us : std::min(to_us, end_us));
}

// The card of a moment takes the place of its own for a while.
void AssignedScenarioActivity::follow() {
  FreePlay::follow();
  const std::optional<Card>& card = bench().chrome().card;
  const bool is_at_moment = card && card->id != card_;
  if (!has_ended_ && timeline().now_us() >= timeline().scenario().end_us() &&
      (!is_at_moment || bench().playback().playing())) {
    has_ended_ = true;
    work_.note_followed(lesson_.name);
    bench().playback().pause();
    return show();
  }
  if (!card || (!is_at_moment && card_plays_ != bench().playback().playing())) show();
}

void AssignedScenarioActivity::keep(lab::KeptSession& session) const {
  session.lesson.name = lesson_.name;
  session.lesson.begins.assign(1, {0, 0});
}

}  // namespace raftarium::viz
