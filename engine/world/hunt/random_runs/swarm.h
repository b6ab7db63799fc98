#pragma once
// Swarm: random runs that assume nothing about where a bug is (Groce and others, "Swarm Testing", 2012). Each run
// draws which features and faults it has. Its timeouts, latencies, sync times and downtimes are independent of each
// other, so a disk may be slower than an election, and a restart faster than a message.

#include <cstdint>

#include "hunt/random_runs/injector.h"
#include "hunt/random_runs/profile.h"

namespace raftarium::hunt {

sim::WorldConfig swarm_cluster(const Profile& profile, std::uint64_t seed);
// Injects faults until `end_us`, and then makes links and disks fast enough for progress. Returns the number of faults.
// REQUIRES: injector.can(kInternals), and `end_us` is in whole milliseconds.
std::uint32_t run_swarm(FaultInjector& injector, sim::TimeUs end_us);

}  // namespace raftarium::hunt
