#pragma once
// FreePlay: the user plays with a scenario. Time stops at breakpoints, and cards explain the scenario's named moments.
// Another card names the known bugs that a scenario of an earlier version hits.

#include "viz/app/activities/activity.h"

namespace raftarium::viz {

class FreePlay : public Activity {
 public:
  using Activity::Activity;

  void next() override;
  void leave() override;
  void ask() override { navigator().ask_question(); }
  void greet(const std::string& summary) override;
  void hint() override;
  void play(std::int64_t to_us) override;
  void replayed_move(const lab::Instant& before) override;
  void next_moment() override;
  void previous_moment() override;
  void begin_picture(double real_s) override;
  void follow() override;
  bool allows_edits() const override { return true; }
  SettingsAccess settings() const override {
    return {allows_edits() ? SettingsAccess::Kind::All : SettingsAccess::Kind::Locked};
  }

 protected:
  void stop_at(const lab::MomentPlace& moment);
  void follow_stop();
  bool is_at_stop() const { return stop_.has_value(); }

 private:
  bool stops_at_moments() const { return (bench().chrome().breakpoints & kStopAtMoment) != 0; }
  // Both return true if time has stopped or slowed down.
  bool run_to_pause(std::int64_t to_us, std::uint32_t breakpoints, bool slow_motion);
  bool stop_at_mark(const lab::Mark& mark, std::uint32_t breakpoints);
  void run_up_to_next_moment();
  void follow_known_bugs();
  bool has_known_bug_to_name() const;
  bool shows_known_bugs() const;

  // The named moment at which time stopped last, and its card.
  struct Stop {
    lab::Instant at;
    std::uint64_t card = 0;
    std::uint64_t serial = 0;  // Workbench::serial()
  };
  std::optional<Stop> stop_;
  // A built-in scenario shows its title for a while, and then runs up to its first named moment. After each card, it
  // plays at its own pace for a while, and then runs up to the next.
  std::uint64_t introduced_ = 0;        // Workbench::serial() of the last cluster
  std::optional<double> hurries_in_s_;  // nullopt once it hurries, or the user has taken over
  bool shows_title_ = false;
  std::optional<std::int64_t> run_up_us_;  // the time of that moment, while the playback aims at it
  std::uint64_t known_bugs_card_ = 0;      // id of the last card that named known bugs; 0: none
  std::size_t named_bugs_ = 0;             // number of bugs on that card
  std::size_t dismissed_bugs_ = 0;         // number of bugs on the card that the user has closed
};

}  // namespace raftarium::viz
