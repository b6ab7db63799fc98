#pragma once
// Known bugs: bugs of earlier releases. An old scenario replays with them, so a run that hits one must say that
// the engine of that time is at fault, and not Raft.

#include <cstdint>

#include "raft/types.h"
#include "sim/command.h"
#include "sim/fixes.h"

namespace raftarium::sim {

enum class KnownBug : std::uint8_t {
  CampaignBeforeSync,
  ChangeBeforeSync,
  MistakenIdentity,
  BrokenLease,
  ExpiredSession,
  RepeatedChange,
  StalePreVote,
  FollowerOutside,
  HealthyServerRemoved,
  PriorityIgnored,
  NoGroupCommit,
};
const char* describe(KnownBug bug);  // "campaign_before_sync"
const char* explain(KnownBug bug);   // "a candidate sends RequestVote before its term is on disk"
bool breaks_safety(KnownBug bug);
bool is_fixed(KnownBug bug, Fixes fixes);

// The first time that a run has hit a bug.
struct KnownBugHit {
  KnownBug bug;
  TimeUs time_us;
  raft::NodeId node;
};

}  // namespace raftarium::sim
