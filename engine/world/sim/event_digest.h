#pragma once
// Adds events to a world's digest.

#include "base/hash.h"
#include "sim/event.h"

namespace raftarium::sim {

// Adds every field that an event of this kind has. That includes its text, so the words of commands, refusals,
// violations and storage errors must stay as they were released. Otherwise recordings and hand-ins are refused.
void add_event(base::Hasher& out, const Event& event);

}  // namespace raftarium::sim
