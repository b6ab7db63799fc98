#pragma once
// Challenge: goals to reach with limited actions. Exercises, a round's turn and the open board are all judged by it.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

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

// For students who end in this state without reaching the goals.
struct Advice {
  Predicate holds;
  std::string says;
};

struct Challenge {
  static constexpr std::uint32_t kUnlimited = UINT32_MAX;

  std::vector<Goal> goals{};  // to be reached in this order
  // The only actions allowed. Empty: any action, any number of times, except operations and decisions.
  std::vector<Allowance> allowed{};
  std::uint32_t par = 0;             // number of actions that are enough; 0: not known
  std::vector<std::string> hints{};  // each says more than the one before
  std::vector<Advice> advice{};

  // How many goals are reached in this state, if `before` of them were reached earlier.
  std::size_t goals_reached(const sim::World& world, std::size_t before = 0) const;
  // How often the action may be done in all: 0 if never, or kUnlimited.
  std::uint32_t limit_of(sim::Command::Kind kind) const;
  // The first advice that fits this state, or else `otherwise`.
  std::string advice_for(const sim::World& world, std::string otherwise) const;
};

}  // namespace raftarium::lab
