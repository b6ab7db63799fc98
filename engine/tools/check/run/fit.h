#pragma once
// Fit: refuses, by name, the parts of a scenario that make no sense for a foreign program.

#include "base/result.h"
#include "lab/scenario/scenario.h"

namespace raftarium::check {

// Leaves time for the ending within the hour that a scenario can have.
inline constexpr sim::TimeUs kMaxRunUs = 40 * 60'000'000LL;

base::Status check_fit(const sim::Command& command, bool real_time);
// The error has a line for each part, up to 20.
base::Status check_fit(const lab::Scenario& scenario, bool real_time);

}  // namespace raftarium::check
