#pragma once
// What an exercise and the reader's turn in a round have in common: a state to reach, the allowed actions, and advice.

#include <algorithm>
#include <cstdint>
#include <span>
#include <string>

#include "lab/scenario/predicate.h"
#include "sim/command.h"

namespace raftarium::lab {

struct Goal {
  Predicate reached;
  std::string says;  // "Three servers have x = blue in their logs"
};

// How often an action may be done.
struct Allowance {
  sim::Command::Kind kind = sim::Command::Kind::Crash;
  std::uint32_t times = 0;
};

// For those who end in this state without reaching the goals.
struct Advice {
  Predicate holds;
  std::string says;
};

// The first that fits this state, or null.
inline const Advice* advice_for(std::span<const Advice> all, const sim::World& world) {
  const auto found = std::ranges::find_if(all, [&](const Advice& one) { return one.holds.holds(world); });
  return found == all.end() ? nullptr : &*found;
}

}  // namespace raftarium::lab
