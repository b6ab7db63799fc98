#pragma once
// The copy that --force-new-cluster keeps, because forcing rewrites a log that may have the only copy of some writes.

#include <cstdint>
#include <string>

#include "cluster/plan.h"

namespace cluster {

// Copies the plan and this member's files to DIR/before-force-1, or to the next free number, and makes the copy
// durable. Returns that folder, which works as --data.
base::Result<std::string> back_up(const Plan& plan, std::uint64_t id);

}  // namespace cluster
