#include "viz/actions/playback.h"

#include <algorithm>
#include <cmath>

namespace raftarium::viz {

void Playback::set_speed(int speed) {
  speed_ = speed == kAutoSpeed ? speed : std::clamp(speed, 0, static_cast<int>(kSpeeds.size()) - 1);
}

void Playback::fit_to(std::int64_t election_timeout_us) {
  constexpr double kUsualTimeoutUs = 150'000;
  if (speed_ == kAutoSpeed) return;
  const double wanted =
      kSpeeds[kUsualSpeed].factor * static_cast<double>(election_timeout_us) / kUsualTimeoutUs;
  const auto nearest =
      std::min_element(kSpeeds.begin(), kSpeeds.end(), [&](const Speed& a, const Speed& b) {
        return std::abs(std::log(a.factor / wanted)) < std::abs(std::log(b.factor / wanted));
      });
  speed_ = static_cast<int>(nearest - kSpeeds.begin());
}

void Playback::hurry(std::int64_t left_us, double most_s) {
  const double needed = static_cast<double>(left_us) / 1e6 / most_s;
  speed_ = fixed_speed();
  while (speed_ + 1 < static_cast<int>(kSpeeds.size()) &&
         kSpeeds[static_cast<std::size_t>(speed_)].factor < needed)
    ++speed_;
}

void Playback::slow_down(std::int64_t left_us, double least_s) {
  const double allowed = static_cast<double>(left_us) / 1e6 / least_s;
  while (speed_ > 0 && kSpeeds[static_cast<std::size_t>(speed_)].factor > allowed) --speed_;
}

void Playback::aim_at(const lab::Timeline& timeline, std::int64_t stop_us, double most_s, double least_s) {
  if (lacks_aim(stop_us)) aim_in_parts(timeline.copy(), stop_us, most_s, least_s).finish();
}

lab::Resumable<> Playback::aim_in_parts(lab::Timeline copy, std::int64_t stop_us, double most_s,
                                        double least_s) {
  constexpr double kTrialFrameS = 0.1;
  constexpr int kMaxTrialFrames = 600;
  AutoSpeed trial;
  int frames = 0;
  for (; copy.now_us() < stop_us && frames < kMaxTrialFrames; ++frames) {
    const std::int64_t to_us = std::min<std::int64_t>(
        stop_us, copy.now_us() + std::llround(trial.advance(copy, kTrialFrameS, stop_us)));
    co_await copy.run_until_in_parts(to_us);
  }
  auto_ = {};
  const double trial_s = std::max(1, frames) * kTrialFrameS;
  aim_ = Aim{stop_us, trial_s / std::clamp(trial_s, least_s, most_s), most_s};
}

std::string Playback::change_tempo(int steps) {
  static constexpr std::array kTempos{"an eighth of the usual", "a quarter of the usual", "half the usual",
                                      "the usual", "twice the usual"};
  constexpr int kSlowest = -3;
  tempo_ = std::clamp(tempo_ + steps, kSlowest, 1);
  return std::string("The steps play at ") + kTempos.at(static_cast<std::size_t>(tempo_ - kSlowest)) +
         " speed.";
}

void Playback::play_moves(lab::Timeline& timeline, std::int64_t to_us,
                          const std::function<void(std::int64_t)>& run_to) {
  if (!is_live()) return;
  const std::optional<ReplayedMove> move = next_replayed_move(timeline, to_us);
  if (move) to_us = move->time_us - 1;
  if (to_us > timeline.now_us()) run_to(to_us);
  if (!move || !playing_ || timeline.now_us() < to_us) return;
  timeline.seek_event(move->event);
  move_left_s_ = seconds_to_show(*move, last_move_);
  last_move_ = *move;
  auto_ = {};
  owed_us_ = 0;
}

std::int64_t Playback::advance(double real_s, const lab::Timeline* timeline, std::int64_t stop_us,
                               const FocusTimer* focus_timer) {
  if (!playing_) return 0;
  const double passed_s = std::ldexp(std::clamp(real_s, 0.0, 0.25), tempo_);
  played_s_ += passed_s;
  move_left_s_ = std::max(0.0, move_left_s_ - passed_s);
  if (shows_move()) return 0;
  if (speed_ != kAutoSpeed || timeline == nullptr) {
    owed_us_ += passed_s * factor() * 1e6;
  } else if (aim_) {
    // The trial had frames of another length, so a little may be left at the end.
    aim_->left_s -= passed_s;
    owed_us_ += aim_->left_s > 0 ? auto_.advance(*timeline, passed_s * aim_->haste, aim_->stop_us)
                                 : static_cast<double>(aim_->stop_us - timeline->now_us());
  } else if (focus_timer != nullptr) {
    owed_us_ += auto_.advance(*timeline, passed_s, stop_us, *focus_timer, played_s_);
  } else {
    owed_us_ += auto_.advance(*timeline, passed_s, stop_us);
  }
  lingers_s_ = std::max(0.0, lingers_s_ - passed_s);
  const double whole = std::floor(owed_us_);
  owed_us_ -= whole;
  return static_cast<std::int64_t>(whole);
}

}  // namespace raftarium::viz
