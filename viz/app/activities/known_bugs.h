#pragma once
// Known bugs: a scenario of an earlier version plays that version's engine, including bugs that are fixed now
// (sim/old_versions/known_bugs.h). The user must not take them for Raft's behaviour.

#include "base/result.h"
#include "viz/app/document/workbench.h"

namespace raftarium::viz {

// Names each bug that the world has hit, and offers the current engine. REQUIRES: it has hit one.
Card known_bugs_card(const sim::World& world);

// Plays the open scenario and the user's actions at the newest version up to the present moment, on a new branch.
// REQUIRES: a cluster is open.
base::Status use_current_engine(Workbench& bench);

}  // namespace raftarium::viz
