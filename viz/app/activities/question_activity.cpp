#include "viz/app/activities/question_activity.h"

#include <utility>

#include "viz/drawing/text.h"

namespace raftarium::viz {

void QuestionActivity::begin() {
  asked_at_ = timeline().event_count();
  show();
}

void QuestionActivity::show() {
  Card card;
  card.title = text::kQuestion;
  card.text.push_back(lab::paragraph(question_.text));
  for (std::size_t i = 0; i < question_.choices.size(); ++i) {
    using Mark = Card::Choice::Mark;
    const Mark mark = !chosen_               ? Mark::None
                      : i == question_.right ? Mark::Right
                      : i == chosen_         ? Mark::Wrong
                                             : Mark::None;
    card.choices.push_back({mark, question_.choices[i]});
  }
  card.still = !chosen_;
  if (chosen_) {
    card.verdict = question_.because;
    card.is_good = *chosen_ == question_.right;
    card.button = text::kAnotherQuestion;
    card.hint = text::kShowMe;
  }
  card.leave = text::kEnough;
  bench().show(std::move(card));
}

void QuestionActivity::choose(std::size_t answer) {
  if (chosen_ || answer >= question_.choices.size()) return;
  chosen_ = answer;
  show();
}

// Plays the engine's own trial, on a branch of its own.
void QuestionActivity::hint() {
  const lab::Instant from = timeline().instant();
  classroom::play(timeline(), question_.shows);
  timeline().seek_event(from.event);
  bench().playback().play();
}

// An open question is about the moment at which it was asked, so it ends when time goes on.
void QuestionActivity::follow() {
  FreePlay::follow();
  if (!chosen_ && timeline().event_count() != asked_at_) leave();
}

}  // namespace raftarium::viz
