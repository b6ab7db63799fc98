#pragma once
// The present cluster: the settings and servers that a run has reached, as opposed to those that it began with.

#include "lab/timeline/timeline.h"
#include "sim/world.h"

namespace raftarium::lab {

// The world's settings, with those that were rolled out to servers or given to every link. Servers keep their numbers,
// even removed ones.
sim::WorldConfig settings_now(const sim::World& world);

// The cluster at the timeline's position, as one that a new scenario can begin with: settings_now(), and the servers
// of the configuration once all requested changes have ended. Servers after a removed one get lower numbers, and keep
// their sites, given names and own settings. Faults such as crashes and cuts are not part of it.
sim::WorldConfig cluster_now(const Timeline& timeline);

// Whether two clusters have the same settings, servers and sites. It ignores what no action can change, such as rules
// and round trips. Much faster than setting_differences().
bool is_same_cluster(const sim::WorldConfig& a, const sim::WorldConfig& b);

}  // namespace raftarium::lab
