#pragma once
// TimeLimit: a limit of real time that is fair on a slow or shared core. It counts the seconds of a whole core of
// ordinary speed: with half a core, a limit of 10 s lasts 20 s. It is never shorter than stated, and never more than
// about kMaxSlowdown times as long.
//
// The speed is measured, because no file tells the combined effect of quotas, other jobs and other containers.

#include <cstdint>

namespace raftarium::check {

inline constexpr std::int64_t kMaxSlowdown = 30;

// The real clock and core, unless a test replaces them.
struct Meter {
  std::int64_t (*now_us)();
  std::int64_t (*speed)();  // in thousandths of a whole, ordinary core
};
Meter real_meter();

class TimeLimit {
 public:
  // Starts now. 0: no limit.
  explicit TimeLimit(std::int64_t seconds, Meter meter = real_meter());

  // Takes 0.2 s to measure the speed after each tenth of the limit, but never within the first second.
  bool is_over();

 private:
  Meter meter_;
  std::int64_t limit_us_;
  std::int64_t counted_until_us_;  // by the real clock
  std::int64_t used_us_ = 0;
};

}  // namespace raftarium::check
