#pragma once
// Next: describes what the members' timers will trigger, the next event, and actions of the scenario that could not
// be done.

#include <string>

#include "viz/drawing/words.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

// REQUIRES: `frame` has the members, links and configuration of `world`.
std::string next_in_words(const sim::World& world, const Frame& frame);

// "Action 6 of the scenario was not carried out (restart S1): S1 is not crashed."
Words undone_in_words(const lab::ActionOutcome& outcome);

// "In 3 ms: MsgApp from S1 to S2 arrives."; empty if the frame does not contain the next event.
Words ahead_in_words(const Frame& frame);

}  // namespace raftarium::viz
