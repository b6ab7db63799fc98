#pragma once
// Inspection: state that Status leaves out, for displays and debugging. Nothing here changes a member.

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "raft/raw_node.h"

namespace raftarium::raft {

// A ReadIndex round that still waits for a quorum (dissertation §6.4).
struct OpenReadRound {
  Index read_index;
  std::uint64_t number = 0;       // heartbeats and replies with at least this context confirm it
  std::vector<NodeId> confirmed;  // the members that have replied, and the leader
};
// Returns nullopt if no read is waiting for a quorum.
std::optional<OpenReadRound> oldest_read_round(const RawNode& node);
// The sender and the context of each forwarded read that waits for a quorum.
std::vector<std::pair<NodeId, std::uint64_t>> unconfirmed_forwarded_reads(const RawNode& node);

// Ticks until the leader's lease ends, unless a quorum renews it. Returns 0 if there is no lease.
int lease_ticks_left(const RawNode& node);
// Whether a leader may have a membership change that is not applied yet, or has lost its vote in one.
bool is_changing_members(const RawNode& node);

// For a caller that makes timeouts exact. tick() counts a whole tick however late in it the timer has started. So note
// how late that was, and delay the last tick by as much.
struct ElectionTimer {
  std::uint64_t starts = 0;  // grows whenever the timer starts, or a new leader's heartbeat timer does
  bool ends_with_next_tick = false;
};
ElectionTimer election_timer(const RawNode& node);

// Whether `voter` would ignore a request to vote for a successor of `leader`.
bool upholds_lease(const RawNode& voter, const RawNode& leader);

// Whether the member has accepted a leader's snapshot that is not durable yet.
bool is_installing_snapshot(const RawNode& node);

}  // namespace raftarium::raft
