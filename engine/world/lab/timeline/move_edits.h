#pragma once
// Edits in the middle of a list of moves. The later moves keep their meaning as far as they can: notes stay behind
// their moves, and moves that name a request follow its new number.

#include <cstddef>
#include <span>
#include <vector>

#include "lab/timeline/timeline.h"

namespace raftarium::lab {

// The timeline's script without these actions, which are indexes in its MoveList::order.
Scenario without_actions(const Timeline& timeline, std::span<const std::size_t> actions);
// The timeline's script with one more action at the present position. REQUIRES: the world accepts the command.
Scenario with_action_here(const Timeline& timeline, const sim::Command& command, Press press);

// Call this for a `changed` script in which action `index` of `marks` has left its place. Notes there stay between the
// same other actions.
void close_gap(const ActionMarks& marks, std::size_t index, Scenario& changed);

}  // namespace raftarium::lab
