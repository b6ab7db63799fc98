#pragma once
// Finds out whether a new machine has the id of an earlier one (raft::Config::incarnation).

#include <cstdint>
#include <string>

#include "cluster/plan.h"

namespace cluster {

// Returns the stored incarnation. Before a member's first start, asks the others instead, and blocks until their answer
// is certain: a member that has missed the predecessor's removal could be elected with the new machine's vote.
raft::Epoch find_incarnation(const Plan& plan, std::uint64_t id, const std::string& token);

}  // namespace cluster
