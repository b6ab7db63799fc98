#pragma once
// Ground truth: what is so in the world, whatever a server believes. A sentence about another server's role, disk or
// links must ask these functions, because the state of the server that it is about may be out of date. Private to lab/.

#include <vector>

#include "sim/world.h"

namespace raftarium::lab {

// True if the member's process exists and is the leader of `term`.
bool leads_term(const sim::World& world, raft::NodeId node, raft::Term term);
// The members whose term, in memory or else on disk, is later than `term`.
std::vector<raft::NodeId> members_after(const sim::World& world, raft::Term term);
// True if so many voters are in a later term that `leader` can never get a majority again. REQUIRES: it runs.
bool is_deposed(const sim::World& world, raft::NodeId leader);

// True if the member has saved the entry, or a snapshot that covers it.
bool has_on_disk(const sim::World& world, raft::NodeId node, raft::EntryId entry);
// True if the member handles nothing until its disk has finished a sync.
bool is_blocked_on_disk(const sim::World& world, raft::NodeId node);
// True if the candidate's RequestVote of its current term still waits for its disk.
bool holds_vote_request(const sim::World& world, raft::NodeId candidate);

// False if no message gets through: the link is cut, clogged, or loses everything.
bool delivers(const sim::World& world, raft::NodeId from, raft::NodeId to);
// True if `to` runs, and messages get through in both directions.
bool reaches(const sim::World& world, raft::NodeId from, raft::NodeId to);
// By the member's own configuration. REQUIRES: its process exists.
bool reaches_majority(const sim::World& world, raft::NodeId node);
// False if changed rules, bug switches or a player's decisions can defy what follows from Raft's rules.
bool follows_raft(const sim::World& world);

}  // namespace raftarium::lab
