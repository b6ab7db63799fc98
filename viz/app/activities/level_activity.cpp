#include "viz/app/activities/level_activity.h"

#include <algorithm>

#include "base/text.h"
#include "viz/app/activities/decision_card.h"
#include "viz/app/activities/exercising.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

// Time runs slowly for so long before and after a decision, while its message or the reply is on its way.
constexpr sim::TimeUs kNearDecisionUs = 12'000;

}  // namespace

void LevelActivity::begin() {
  for (const lab::JournalItem& item : so_far_ ? lab::journal_of(*so_far_) : lab::Journal()) {
    if (!replay_decision(item.command.choice, own_.scenario.duration_us)) break;
  }
  GameActivity::begin();
}

void LevelActivity::end() {
  GameActivity::end();
  bench().playback().set_speed(kAutoSpeed);
}

bool LevelActivity::is_asked(const classroom::DecisionPoint& point) const {
  return played().size() < own_.decisions.size() && point.id == own_.decisions[played().size()].id;
}

bool LevelActivity::is_solved() const { return right_decisions(played()) == own_.decisions.size(); }

// After a mistake, this game can no longer solve the level.
bool LevelActivity::offers_new_game() const {
  return phase() == Phase::Asking && right_decisions(played()) < played().size() &&
         !bench().selection().presenting;
}

bool LevelActivity::may_answer() {
  const classroom::Work due = work_.next_attempt(own_);
  const std::size_t stored = due.recording ? lab::journal_of(*due.recording).size() : 0;
  if (std::pair(due.round, stored) <= std::pair(own_.round, played().size())) return true;
  navigator().repeat_exercise(own_, 0);
  bench().say(text::kAnsweredElsewhere, false);
  return false;
}

void LevelActivity::answered() {
  const auto missed = classroom::missed_rules(played());
  const auto seconds = static_cast<std::uint32_t>(seconds_);
  seconds_ -= seconds;
  work_.add({own_.name,
             own_.revision,
             {"", timeline().recording(false), "", own_.round},
             played().size() == 1 ? 1U : 0U,
             seconds,
             missed.empty() ? "" : missed.front()->name},
            is_solved());
}

void LevelActivity::go_on() {
  if (played().size() < own_.decisions.size()) return GameActivity::go_on();
  bench().playback().pause();
  bench().playback().set_speed(kAutoSpeed);
  timeline().run_until(own_.scenario.duration_us);
  enter(Phase::Over);
}

void LevelActivity::next() {
  if (phase() != Phase::Over) return GameActivity::next();
  if (is_solved()) {
    navigator().open_next_exercise(own_.name);
  } else {
    back();
  }
}

void LevelActivity::hint() {
  if (phase() == Phase::Over) return bench().open_popup("hand_in");
  if (offers_new_game()) {
    back();
  } else {
    GameActivity::hint();
  }
}

// In free play the student could watch the rest of the game.
void LevelActivity::leave() {
  if (has_secrets()) {
    navigator().close_cluster();
  } else {
    navigator().leave_activity(false);
  }
}

std::string LevelActivity::refusal(const sim::Command& /*command*/) const {
  return "In this exercise, you only make your own server's decisions.";
}

void LevelActivity::begin_picture(double real_s) {
  constexpr double kLongestGapS = 0.1;  // a longer gap between two pictures was not spent on the game
  constexpr double kBetweenS = 1.5;
  constexpr int kNearSpeed = kUsualSpeed - 3;
  seconds_ += std::min(real_s, kLongestGapS);
  GameActivity::begin_picture(real_s);
  if (phase() != Phase::Waiting || played().size() >= own_.decisions.size()) return;
  const sim::TimeUs from_us = played().empty() ? 0 : played().back().point.arrives_us + kNearDecisionUs;
  const sim::TimeUs to_us = own_.decisions[played().size()].arrives_us - kNearDecisionUs;
  bench().playback().set_speed(kNearSpeed);
  if (from_us <= timeline().now_us() && timeline().now_us() < to_us)
    bench().playback().hurry(to_us - from_us, kBetweenS);
}

void LevelActivity::play(std::int64_t to_us) {
  if (phase() == Phase::Waiting && played().size() < own_.decisions.size()) {
    const sim::TimeUs near_us = own_.decisions[played().size()].arrives_us - kNearDecisionUs;
    if (timeline().now_us() < near_us) to_us = std::min(to_us, near_us);
  }
  GameActivity::play(to_us);
}

void LevelActivity::trim(Frame& frame) const {
  GameActivity::trim(frame);
  frame.read_only = true;
}

void LevelActivity::complete(Card& card) const {
  using Mark = Card::Choice::Mark;
  const std::size_t done = played().size();
  for (const classroom::PlayedPoint& one : played())
    card.dots.push_back(one.choice == sim::Choice{}                                  ? Mark::None
                        : classroom::first_mistake(one.point, one.choice) == nullptr ? Mark::Right
                                                                                     : Mark::Wrong);
  if (phase() == Phase::Asking) card.dots.push_back(Mark::Chosen);
  card.dots.resize(own_.decisions.size(), Mark::None);
  card.part_of =
      base::text("Decision ", phase() == Phase::Judged ? done : done + 1, " of ", own_.decisions.size());
  card.leave = text::kLeaveExercise;
  card.is_uncounted = true;
  card.still = phase() != Phase::Over;
  if (phase() == Phase::Waiting && done == 0) {
    card.text.push_back(lab::paragraph(own_.task));
    card.text.push_back(lab::paragraph(base::text(
        "Time stops for ", own_.decisions.size(),
        " decisions, and your server handles all other messages by itself. The other servers are shown as you "
        "last heard from them. ",
        bench().chrome().is_done(own_.name) ? text::kOnlyPractice
                                            : "To solve the exercise, finish a game without a mistake.")));
  }
  if (offers_new_game()) card.hint = "New game";
  if (phase() != Phase::Over) return;
  card.part_of = is_solved() ? "Solved" : "Not solved yet";
  card.text.insert(
      card.text.begin(),
      lab::paragraph(is_solved() ? "You can now replay the game, and see what the other servers knew."
                                 : "To solve the exercise, finish a game without a mistake."));
  card.button = "New game";
  card.hint = text::kSubmit;
  if (is_solved()) offer_what_follows(own_, bench().chrome(), card);
}

}  // namespace raftarium::viz
