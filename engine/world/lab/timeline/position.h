#pragma once
// Position: where a branch stands. Many events can share one instant, so a time alone does not tell.

#include <cstdint>

#include "raft/types.h"
#include "sim/command.h"

namespace raftarium::lab {

struct Position {
  sim::TimeUs time_us = 0;
  std::uint64_t event = raft::kNoLimit;  // the number of events so far; by default, all up to that time
  bool is_at_event = false;  // it was chosen for the last of them, which a picture therefore shows
  friend bool operator==(const Position&, const Position&) = default;
};

}  // namespace raftarium::lab
