#pragma once
// Removals: records in the cluster's folder which members have left the configuration, so that they are not started
// again. Every member does this for itself and the others, because a removed member may never learn of its removal.
//
// DIR/S3.removed contains a log index by which the removal was committed. A member that lags behind that index still
// has S3 in its configuration, and leaves the file alone.

#include <cstdint>
#include <set>

#include "cluster/plan.h"
#include "raft/types.h"

namespace cluster {

class Removals {
 public:
  Removals(const Plan& plan, std::uint64_t self) : plan_(plan), self_(self) {}

  // Call at the start, after each configuration change, and regularly. Creates the files of members that have left
  // since the last call, and deletes those of members that were added again.
  void update(const raft::ConfState& configuration, raft::Index commit, raft::Index applied);
  // Call while no leader can be elected. After a power loss this member may have forgotten that a removal is
  // committed, and then needs the removed member's vote once more.
  void recall_voters(const raft::ConfState& configuration) const;

 private:
  const Plan& plan_;
  std::uint64_t self_;
  std::set<raft::NodeId>
      members_;  // of the last configuration, and those whose file could not be written yet
};

}  // namespace cluster
