#pragma once
// The short words for actions on the timeline and in the sequence diagram.

#include "lab/timeline/action_marks.h"
#include "viz/drawing/words.h"

namespace raftarium::viz {

// "write x=1", "partition", "crash S2"
Words command_label(const sim::Command& command, const sim::Names& names);
// The same with the server that a stand-in has hit: "crash the leader (S2)".
Words action_label(const lab::ActionMark& mark, const sim::Names& names);
// Whether the command harms the cluster. Those that may harm or repair it, such as setting a link, do not count.
bool is_fault(const sim::Command& command);

}  // namespace raftarium::viz
