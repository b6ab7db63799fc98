#include "check/run/time_limit.h"

#include <algorithm>

#include "check/run/process.h"

namespace raftarium::check {

namespace {

constexpr std::int64_t kSecondUs = 1'000'000;
constexpr std::int64_t kProbeUs = 200'000;  // two periods of a cgroup's CPU quota
// A step is a chain of six instructions that no compiler can shorten, so this is a core of 2.1 GHz.
constexpr std::int64_t kOrdinaryStepsPerUs = 350;

// The microseconds that a whole, ordinary core needs for the work that this thread now does in a millisecond.
std::int64_t measure_speed() {
  constexpr int kStepsPerRound = 20'000;
  const std::int64_t began_us = real_now_us();
  volatile auto kept = static_cast<std::uint64_t>(began_us);
  std::int64_t steps = 0;
  std::int64_t taken_us = 0;
  while (taken_us < kProbeUs) {
    std::uint64_t state = kept;
    for (int i = 0; i < kStepsPerRound; ++i) {
      state ^= state << 13U;
      state ^= state >> 7U;
      state ^= state << 17U;
    }
    kept = state;
    steps += kStepsPerRound;
    taken_us = real_now_us() - began_us;
  }
  return steps * 1000 / kOrdinaryStepsPerUs / taken_us;
}

}  // namespace

Meter real_meter() { return {real_now_us, measure_speed}; }

TimeLimit::TimeLimit(std::int64_t seconds, Meter meter)
    : meter_(meter), limit_us_(seconds * kSecondUs), counted_until_us_(meter.now_us()) {}

bool TimeLimit::is_over() {
  if (limit_us_ == 0) return false;
  // The load changes as other jobs begin and end, so each part counts at its own speed.
  if (used_us_ < limit_us_ && meter_.now_us() - counted_until_us_ >= std::max(kSecondUs, limit_us_ / 10)) {
    const std::int64_t speed = std::clamp<std::int64_t>(meter_.speed(), 1000 / kMaxSlowdown, 1000);
    const std::int64_t now_us = meter_.now_us();
    used_us_ += (now_us - counted_until_us_) * speed / 1000;
    counted_until_us_ = now_us;
  }
  return used_us_ >= limit_us_;
}

}  // namespace raftarium::check
