#pragma once
// Playback: whether virtual time runs, and how fast.

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "lab/timeline/resumable.h"
#include "viz/actions/auto_speed.h"
#include "viz/actions/moves.h"

namespace raftarium::viz {

struct Speed {
  double factor;  // virtual seconds per real second
  std::string_view name;
};

inline constexpr std::array<Speed, 13> kSpeeds = {{{0.001, "1/1000×"},
                                                   {0.002, "1/500×"},
                                                   {0.005, "1/200×"},
                                                   {0.01, "1/100×"},
                                                   {0.02, "1/50×"},
                                                   {0.05, "1/20×"},
                                                   {0.1, "1/10×"},
                                                   {0.2, "1/5×"},
                                                   {0.5, "1/2×"},
                                                   {1, "1×"},
                                                   {2, "2×"},
                                                   {5, "5×"},
                                                   {10, "10×"}}};
inline constexpr int kUsualSpeed = 7;  // of the fixed ones
inline constexpr int kAutoSpeed = -1;

constexpr std::string_view speed_name(int speed) {
  return speed == kAutoSpeed ? "auto" : kSpeeds.at(static_cast<std::size_t>(speed)).name;
}

class Playback {
 public:
  bool playing() const { return playing_; }
  // While it plays, time stands still for each move that was made by hand, and the screen looks as it did then.
  bool shows_move() const { return move_left_s_ > 0; }
  bool is_live() const { return playing_ && !shows_move(); }
  void play() { playing_ = true; }
  void pause() {
    playing_ = false;
    owed_us_ = 0;
    auto_ = {};
    aim_.reset();
    move_left_s_ = 0;
  }
  void set_playing(bool playing) { playing ? play() : pause(); }
  int speed() const { return speed_; }
  void set_speed(int speed);  // an index in kSpeeds, or kAutoSpeed
  // Goes to a faster or slower fixed speed.
  void change_speed(int steps) { set_speed(std::max(0, fixed_speed() + steps)); }
  // Makes everything twice or half as fast for each step, automatic speed too. Returns a sentence about the result.
  std::string change_tempo(int steps);
  // Changes a fixed speed so that an election with this timeout lasts about as long as a usual one.
  void fit_to(std::int64_t election_timeout_us);
  // Increases the speed until `left_us` of virtual time take at most `most_s` real seconds.
  void hurry(std::int64_t left_us, double most_s);
  // Decreases it until they take at least `least_s`.
  void slow_down(std::int64_t left_us, double least_s);

  // Until the next pause, automatic speed hurries as much as it must to reach `stop_us` within `most_s` seconds,
  // or slows down to take `least_s`.
  void aim_at(const lab::Timeline& timeline, std::int64_t stop_us, double most_s, double least_s = 0);
  // Whether aim_at() would have to play a trial run.
  bool lacks_aim(std::int64_t stop_us) const {
    return speed_ == kAutoSpeed && !(aim_ && aim_->stop_us == stop_us);
  }
  // Plays that trial in a copy of the timeline.
  lab::Resumable<> aim_in_parts(lab::Timeline copy, std::int64_t stop_us, double most_s, double least_s);
  void drop_aim() { aim_.reset(); }

  // Slow motion: for the next two real seconds time runs at a tenth of its speed.
  void linger() { lingers_s_ = speed_ == kAutoSpeed ? 0 : kLingerS; }
  bool lingers() const { return lingers_s_ > 0; }
  // Virtual seconds per real second while time runs.
  double factor() const {
    if (speed_ == kAutoSpeed && auto_.factor() > 0) return auto_.factor();
    return kSpeeds[static_cast<std::size_t>(fixed_speed())].factor * (lingers() ? kLingerFactor : 1);
  }

  // Returns the virtual time that passes in `real_s` seconds. Fractions of a microsecond are kept for the next call. A
  // long gap, such as a tab in the background, counts as a quarter of a second.
  // Automatic speed needs the `timeline`, and hurries to `stop_us` if nothing happens before it.
  // Unless it has an aim, it waits for the `focus_timer`.
  std::int64_t advance(double real_s, const lab::Timeline* timeline = nullptr, std::int64_t stop_us = 0,
                       const FocusTimer* focus_timer = nullptr);
  // Lets `run_to` play up to `to_us`, but stops at the next move on the way, and shows it. Call it after each
  // advance(), even if no time has passed.
  void play_moves(lab::Timeline& timeline, std::int64_t to_us,
                  const std::function<void(std::int64_t)>& run_to);
  // Returns nullopt unless it is live.
  std::optional<PlayClock> clock() const {
    if (!is_live()) return std::nullopt;
    return PlayClock{played_s_, factor() * (aim_ ? aim_->haste : 1), speed_ == kAutoSpeed && !aim_};
  }

 private:
  int fixed_speed() const { return speed_ == kAutoSpeed ? kUsualSpeed : speed_; }

  static constexpr double kLingerS = 2;
  static constexpr double kLingerFactor = 0.1;

  bool playing_ = true;
  int speed_ = kAutoSpeed;
  AutoSpeed auto_;
  struct Aim {
    std::int64_t stop_us;
    double haste;  // at least 1
    double left_s;
  };
  std::optional<Aim> aim_;
  double lingers_s_ = 0;
  double owed_us_ = 0;
  double played_s_ = 0;
  int tempo_ = 0;  // as a power of two
  double move_left_s_ = 0;
  ReplayedMove last_move_;
};

}  // namespace raftarium::viz
