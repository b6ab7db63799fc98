#pragma once
// A scenario's expectations describe the run that its author wrote. After the user's actions, some may be false.

#include "lab/scenario/scenario.h"

namespace raftarium::lab {

// Plays the scenario, and removes the expectations that it fails. Those that `before` fails too are kept: the author of
// that file may have written them to show a bug.
Scenario without_failed_expectations(Scenario scenario, const Scenario* before = nullptr);

}  // namespace raftarium::lab
