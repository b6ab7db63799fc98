#pragma once
// Rules: the rule of the algorithm behind an event, and where to read about it. Sections are those of the Raft paper
// (extended version), unless Ongaro's dissertation is named.

#include "sim/checkers.h"
#include "sim/event.h"

namespace raftarium::lab {

// Empty if no rule of Raft is behind the event.
const char* rule_behind(const sim::Event& event);
// The rule that a property expresses.
const char* rule_of(sim::Property property);

}  // namespace raftarium::lab
