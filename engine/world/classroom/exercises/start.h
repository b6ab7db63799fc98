#pragma once
// Where a student begins: at the start of the exercise's scenario if that has one, and otherwise at time 0.

#include "lab/timeline/timeline.h"

namespace raftarium::classroom {

// The branch up to the position, as a scenario that starts there. It has no texts but its title.
lab::Scenario starting_here(const lab::Timeline& timeline);

// REQUIRES: the timeline has not passed the start.
lab::Resumable<> go_to_start(lab::Timeline& timeline);

// Whether the setup is over if the world's clock goes on to `time_us`.
bool has_started(const lab::Scenario& scenario, const sim::World& world, sim::TimeUs time_us);

}  // namespace raftarium::classroom
