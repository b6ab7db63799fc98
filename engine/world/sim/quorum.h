#pragma once
// Counts quorums independently of the core, which is being checked.

#include <algorithm>
#include <cstddef>
#include <vector>

#include "raft/types.h"

namespace raftarium::sim {

// True if the members for which `has` is true are a quorum; in a joint configuration, of each half (§6).
template <class Has>
bool is_quorum(const raft::ConfState& configuration, const Has& has) {
  const auto majority = [&](const std::vector<raft::NodeId>& voters) {
    const auto having = std::ranges::count_if(voters, has);
    return voters.empty() || 2 * static_cast<std::size_t>(having) > voters.size();
  };
  return majority(configuration.voters) && majority(configuration.voters_outgoing);
}

}  // namespace raftarium::sim
