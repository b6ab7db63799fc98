#pragma once
// Axis: maps the times of an account to positions from left to right. Long silences are shortened.

#include <cstdint>
#include <utility>
#include <vector>

#include "logs/tell/account.h"

namespace raftarium::logs {

class Axis {
 public:
  explicit Axis(const Account& account);
  // Returns a position from 0 to `width`.
  std::int64_t place(TimeUs time_us, std::int64_t width) const { return folded(time_us) * width / length_; }
  // The time from the start to `time_us`, without the removed parts of silences.
  TimeUs folded(TimeUs time_us) const;
  // The inverse of folded().
  TimeUs unfolded(TimeUs folded_us) const;
  TimeUs length_us() const { return length_; }
  // The shortened silences, with their start and end.
  const std::vector<std::pair<TimeUs, TimeUs>>& folds() const { return folds_; }

 private:
  std::vector<std::pair<TimeUs, TimeUs>> knots_;  // a time and its position
  std::vector<std::pair<TimeUs, TimeUs>> folds_;
  TimeUs length_ = 1;
};

}  // namespace raftarium::logs
