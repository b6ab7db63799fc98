#pragma once
// Simpler scenarios that may fail in the same way. Each function makes one candidate, and returns false if it cannot.
// Private to the shortening.

#include <cstddef>

#include "lab/scenario/scenario.h"

namespace raftarium::hunt {

// Removes a member and every action that names it. Later members move up.
bool remove_member(lab::Scenario& scenario, raft::NodeId node);
// Makes a learner or a spare an ordinary voter.
bool make_voter(lab::Scenario& scenario, raft::NodeId node);
// Gives setting number `which` of sim::settings() its default.
bool reset_setting(lab::Scenario& scenario, std::size_t which);
// Simplifies a command in the way with this number, below kWaysToSimplify.
bool simplify(sim::Command& command, std::size_t way);
inline constexpr std::size_t kWaysToSimplify = 12;
// Moves action number `first`, from 0, and all after it earlier by `by_us`.
void move_earlier(lab::Scenario& scenario, std::size_t first, sim::TimeUs by_us);

}  // namespace raftarium::hunt
