#pragma once
// The loop of a random run: it chooses generators (generators.h), and calls them at random times.

#include <cstdint>

#include "hunt/random_runs/injector.h"
#include "hunt/random_runs/profile.h"

namespace raftarium::hunt {

struct FaultPlan {
  sim::TimeUs end_us = 0;          // REQUIRES: whole milliseconds
  unsigned areas = kAllAreas;      // the injector's abilities narrow the choice further
  std::uint32_t least_faults = 0;  // the pauses shrink so that this many fit
};

// Returns the number of faults that were injected. Some may still be in force; see FaultInjector::undo_all().
std::uint32_t run_faults(FaultInjector& injector, const FaultPlan& plan);

}  // namespace raftarium::hunt
