#pragma once
// What waits for the user while the clock is paused: messages that carry something, syncs, and clients' retries.

#include "viz/frame/frame.h"

namespace raftarium::viz {

// REQUIRES: the frame has the members, messages, requests and mechanisms of the timeline's present moment.
void add_waiting(const lab::Timeline& timeline, bool is_shown, Frame& frame);

// `kind` is Deliver or Drop.
sim::Command move_for(sim::Command::Kind kind, const MessageView& message);
sim::Command move_for(sim::Command::Kind kind, const sim::ClientMessage& message);

}  // namespace raftarium::viz
