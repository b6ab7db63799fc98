#pragma once
// The checks of BasicMember::start(), which do not depend on the state machine.

#include "base/result.h"
#include "member/basic_member.h"

namespace raftarium::member {

// Creates the log at a member's first start, and opens it at a later one. Refuses a disk that does not fit that.
base::Result<storage::DurableStorage> open_or_create_log(const raft::Config& config, storage::Disk& disk,
                                                         const Options& options);

}  // namespace raftarium::member
