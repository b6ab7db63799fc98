#pragma once
// FreePlay: the user plays with a scenario. Time stops at breakpoints, and cards explain the scenario's named moments.

#include "viz/app/activity.h"

namespace raftarium::viz {

class FreePlay : public Activity {
 public:
  using Activity::Activity;

  void next() override { bench().playback().play(); }
  void ask() override { navigator().ask_question(); }
  void greet(const std::string& summary) override;
  void hint() override;
  void play(std::int64_t to_us) override;
  void next_moment() override;
  void previous_moment() override;
  void follow() override;

 private:
  void slow_down_between(std::uint64_t before, std::uint64_t after);
  bool stop_between(std::uint64_t before, std::uint64_t after);
  void stop_at(const lab::MomentPlace& moment);

  // The named moment at which time stopped last, and its card.
  struct Stop {
    lab::Instant at;
    std::uint64_t card = 0;
  };
  std::optional<Stop> stop_;
};

}  // namespace raftarium::viz
