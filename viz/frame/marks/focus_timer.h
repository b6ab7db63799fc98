#pragma once
// FocusTimer: shows a run to somebody who watches it in real time. It gives each focus the time to be read, keeps lost
// entries in sight, and keeps colours from flashing. Automatic speed asks it how long to wait; at a fixed speed, an
// event waits for its caption instead, which then says how long ago it was.

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "viz/frame/frame.h"
#include "viz/frame/marks/focus.h"

namespace raftarium::viz {

// Lets the colours of a server, and those of the network, change at most three times a second. If they would change
// more often, the frame keeps the state that was shown last. Its messages and its clock go on.
class FlashGuard {
 public:
  // Returns false if it has put an earlier state into the frame.
  bool pass(double clock_s, Frame& frame);

 private:
  struct Watched {
    std::uint64_t colours = 0;                    // a hash
    std::array<double, 3> changed_s{-9, -9, -9};  // newest first
    double next_change_s() const;
  };
  struct Held {
    std::vector<MemberView> members;
    std::vector<LinkView> links;
    std::vector<std::vector<raft::NodeId>> islands;
    std::vector<RequestView> requests;
  };

  std::vector<Watched> watched_;  // the servers, then the network
  Held held_;                     // valid while any of them has to wait
};

// Invariants: while the run goes forward, the focus that is shown never returns to an older event.
class FocusTimer {
 public:
  // Sets the frame's focus and clock. `clock`: nullopt while paused. After a jump back, or to another branch, it starts
  // afresh. REQUIRES: the frame is that of the timeline's present moment.
  void direct(const lab::Timeline& timeline, const std::optional<PlayClock>& clock, Frame& frame);

  bool has_seen(const lab::Timeline& timeline) const {
    return shown_ != nullptr && branch_ == timeline.branch() && event_ == timeline.event_count();
  }
  const FocusPicker& picker() const { return picker_; }
  // Real seconds until another caption may appear.
  double unread_s(double clock_s) const { return read_s_ - clock_s; }
  // Whether automatic speed has to let time stand still.
  bool wants_stillness(double clock_s) const { return clock_s < still_until_s_ || !waiting_.empty(); }

 private:
  struct Loss {
    LogPast past;
    double fresh_until_s = 0;
  };

  void read_story(const lab::Timeline& timeline);
  void enqueue(const Focus& focus);
  bool may_show_next(bool waits) const;
  void show(Focus focus, const lab::Timeline& timeline, const Frame& frame);
  void replace_if_over(const lab::Timeline& timeline, const Frame& frame);
  void keep_losses(Frame& frame);

  lab::BranchId branch_ = 0;
  std::uint64_t event_ = 0;
  std::int64_t time_us_ = 0;
  double clock_s_ = 0;
  FocusPicker picker_;
  std::shared_ptr<const Focus> shown_;
  std::vector<Focus>
      waiting_;  // the most important focus since `shown_`, or the turning points of one instant
  // By the clock.
  double shown_s_ = 0;
  double read_s_ = 0;
  double still_until_s_ = 0;
  std::vector<Loss> losses_;  // of each server
  FlashGuard guard_;
};

}  // namespace raftarium::viz
