#pragma once
// Servers: a row with the state and process of each server in a running cluster, and buttons to act on it. The timeline
// of their logs is below it.

#include <functional>
#include <memory>

#include "viz/desktop/local_cluster.h"
#include "viz/incident/incident.h"

namespace raftarium::viz {

// `news` is called from another thread when something has changed.
std::unique_ptr<StatusPanel> make_servers(LocalCluster cluster, std::function<void()> news);

}  // namespace raftarium::viz
