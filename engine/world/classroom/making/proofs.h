#pragma once
// Proves that a goal cannot be reached, by the safety properties of Raft. A proof needs servers that follow the rules,
// and only faults that Raft tolerates, both before the start and among the student's moves.

#include <array>
#include <string>

#include "lab/scenario/scenario.h"
#include "lab/scenario/typed_goal.h"

namespace raftarium::classroom {

// What students may do in an exercise that a teacher has made of a moment.
inline constexpr auto kStudentMoves = [] {
  using enum sim::Command::Kind;
  return std::array{Put,         Read,       Retry,   Crash,   Restart,   Pause,   Resume,
                    Isolate,     Cut,        Heal,    HealAll, Partition, Timeout, Heartbeat,
                    CheckQuorum, FinishSync, Deliver, Drop,    DropAll,   Delay,   Duplicate};
}();

// One sentence, or an empty text if there is no proof. `world` is at the start of `setup`.
std::string why_impossible(const lab::TypedGoal& goal, const lab::Scenario& setup, const sim::World& world);

}  // namespace raftarium::classroom
