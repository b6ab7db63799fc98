#pragma once
// Rollout: changes a running cluster from now on, with the actions add_server, remove_server and configure.

#include <cstddef>
#include <span>
#include <vector>

#include "base/result.h"
#include "lab/scenario/settings.h"
#include "sim/command.h"

namespace raftarium::lab {

// The actions that apply the changes from now on. All changes name the same server, or none. Settings of links become a
// set_link; others that no running server can take (size, seed, logs, bugs) are refused with the reason.
base::Result<std::vector<sim::Command>> rollout_of(const sim::WorldConfig& now,
                                                   std::span<const SettingChange> changes);

// The number of servers that a scenario may name: those of its cluster, and one for each add_server.
std::size_t most_servers(const Scenario& scenario);

}  // namespace raftarium::lab
