#pragma once
// LeaseClock: ends a leader's lease by elapsed time.
//
// The core counts a lease in ticks. If the leader's ticks come late, as on a busy or paused machine, the followers'
// promise not to vote ends first, and a lease read can be stale. The same happens if a follower's ticks come early.
// A member with Options::clock guards against both with this class. With the core alone, note the time of each tick,
// leave out those that are early, and ask holds() before each lease read.
//
// Clocks do not run at the same speed either (dissertation §6.4.1). While chrony corrects a clock, it is up to 8.3 %
// fast or slow. So the leader relies on only 80 % of the time that its followers have promised.
//
// REQUIRES: the clock keeps running while the machine is suspended, like Linux's CLOCK_BOOTTIME.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/inspection.h"

namespace raftarium::member {

class LeaseClock {
 public:
  // `election_ticks`: as in raft::Config. Use one LeaseClock for each run of a member.
  LeaseClock(int election_ticks, std::int64_t tick_us)
      : tick_us_(tick_us), ticked_at_us_(static_cast<std::size_t>(election_ticks)) {}

  std::int64_t lease_us() const { return static_cast<std::int64_t>(ticked_at_us_.size() - 1) * tick_us_; }

  // Whether a tick at `now_us` could end this member's promise not to vote before lease_us() have passed.
  bool is_early(std::int64_t now_us) const {
    const std::size_t length = ticked_at_us_.size() - 1;
    return ticks_ >= length &&
           now_us - ticked_at_us_[(ticks_ - length) % ticked_at_us_.size()] < lease_us();
  }

  bool has_gone_back(std::int64_t now_us) const {
    return ticks_ > 0 && now_us < ticked_at_us_[(ticks_ - 1) % ticked_at_us_.size()];
  }

  // Call for each tick, with a time that was read before it.
  void tick(std::int64_t now_us) { ticked_at_us_[ticks_++ % ticked_at_us_.size()] = now_us; }

  // Whether `node` has a lease at `now_us`. Read that time after the request has arrived.
  bool holds(const raft::RawNode& node, std::int64_t now_us) const {
    // The change may leave a sole voter, which campaign() lets elect itself right after a restart.
    if (raft::is_changing_members(node) || has_gone_back(now_us)) return false;
    const int left = raft::lease_ticks_left(node);
    const int length = static_cast<int>(ticked_at_us_.size()) - 1;
    // The heartbeat that a quorum has confirmed was sent after the tick that is `age` ticks old.
    const auto age = static_cast<std::size_t>(length - left);
    if (left <= 0 || age >= ticks_) return false;
    return now_us - ticked_at_us_[(ticks_ - 1 - age) % ticked_at_us_.size()] <
           lease_us() * kTrustedPercent / 100;
  }

 private:
  static constexpr std::int64_t kTrustedPercent = 80;

  std::int64_t tick_us_;
  std::vector<std::int64_t> ticked_at_us_;  // the latest ticks, as a ring
  std::size_t ticks_ = 0;
};

}  // namespace raftarium::member
