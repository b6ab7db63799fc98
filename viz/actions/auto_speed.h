#pragma once
// AutoSpeed: a speed that follows the events. It looks ahead to the next step that tells something, and takes three
// phases to get there, together under three seconds:
//
// 1. What the last step has sent travels for a second.
// 2. Idle time passes, however long it is. The race of the election timers gets longer, so that it can be seen.
// 3. The message that causes the next step takes a second to cross.
//
// If the cluster stays busy without a turning point, all phases get quicker.
//
// These phases say how fast time may go. With a FocusTimer, it also waits: no caption comes before the last one is
// read, no term follows another within a second, and the replies that a tally counts arrive one by one.

#include <cstdint>
#include <optional>
#include <tuple>
#include <utility>

#include "lab/timeline/run.h"
#include "lab/timeline/timeline.h"
#include "viz/frame/marks/focus_timer.h"

namespace raftarium::viz {

class AutoSpeed {
 public:
  // Returns the virtual microseconds that pass in `real_s` seconds. `stop_us`: the caller stops there; 0: nowhere.
  double advance(const lab::Timeline& timeline, double real_s, std::int64_t stop_us);
  // The same, but it waits for the focus_timer. `clock_s`: as in PlayClock.
  double advance(const lab::Timeline& timeline, double real_s, std::int64_t stop_us,
                 const FocusTimer& focus_timer, double clock_s);
  // Virtual seconds per real second in the last call.
  double factor() const { return factor_; }

 private:
  struct Target {
    std::int64_t time_us = 0;
    std::int64_t crossing_us = 0;  // of the message that arrives then; 0: none does
    double idle_s = 0.7;           // real seconds for the idle time before it
  };
  // A step that time must neither pass within a picture, nor reach too early.
  struct Cue {
    std::int64_t time_us = 0;
    bool changes_caption = false;
    bool starts_election = false;
    bool is_counted = false;  // a reply
  };
  // Plays a copy of the run, and picks its focus as the focus_timer will.
  struct Scout {
    lab::Run run;
    FocusPicker picker;
    std::uint64_t serial;  // of the focus_timer's focus when it set out
    std::optional<Cue> cue{};
  };

  void follow(const lab::Timeline& timeline);
  // Takes a limited number of steps.
  void find_cue(const lab::Timeline& timeline, std::int64_t until_us);
  // Takes a limited number of steps, so it may need several calls to set `target_`.
  void look_ahead(const lab::Timeline& timeline, std::int64_t stop_us);
  double haste(const lab::Timeline& timeline, double real_s);

  std::tuple<const lab::Scenario*, lab::BranchId, std::size_t> played_;  // with the size of its journal
  std::int64_t now_us_ = 0;
  std::optional<lab::Run> ahead_;
  std::optional<Target> target_;
  std::int64_t quiet_until_us_ = 0;  // nothing tells until then, so routine steps are the targets
  double waited_s_ = 0;              // for the target
  double busy_s_ = 0;                // since the last caption of a single event
  double factor_ = 0;
  std::optional<Scout> scout_;
  // By the clock, the earliest time for the next one.
  double next_election_s_ = 0;
  double next_reply_s_ = 0;
  raft::Term election_term_;  // of the last election
};

}  // namespace raftarium::viz
