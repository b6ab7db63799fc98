#pragma once
// Leases that a cluster's own settings make unsafe, even if all clocks are right.

#include <optional>
#include <string>
#include <vector>

#include "lab/scenario/scenario.h"

namespace raftarium::lab {

// Whether the member has a lease when it leads. If not, it serves a read in the mode `lease` by ReadIndex.
bool may_hold_lease(const sim::WorldConfig& cluster, raft::NodeId node);

// A leader with a lease answers reads without asking the others. That is safe only if no voter helps to elect another
// leader before the lease ends.
struct UnsafeLease {
  raft::NodeId leader;
  sim::TimeUs lease_us = 0;          // how long it can last
  std::vector<raft::NodeId> voters;  // those that may vote for another leader earlier
  sim::TimeUs patience_us = 0;       // after so long; 0: at any time, because their check_quorum is off
};
// Returns nullopt if `leader`'s lease is safe among `voters`.
std::optional<UnsafeLease> unsafe_lease(const sim::WorldConfig& cluster, raft::NodeId leader,
                                        const std::vector<raft::NodeId>& voters);
// "lasts up to 990 ms, and S2 and S3 may vote for another leader after 140 ms"
std::string describe(const UnsafeLease& lease, const sim::Names& names = {});

// Warns of a scenario that reads by an unsafe lease. Returns an empty text for all others.
std::string warning_about(const Scenario& scenario);

}  // namespace raftarium::lab
