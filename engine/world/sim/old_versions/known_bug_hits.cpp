// Notices when a world of an earlier version hits a known bug that violates no safety property.

#include <algorithm>
#include <vector>

#include "sim/world.h"

namespace raftarium::sim {

namespace {

bool names_a_follower(const Command& command) {
  return command.node == kAFollower || command.peer == kAFollower ||
         std::ranges::contains(command.changes, kAFollower, &Change::node) ||
         std::ranges::any_of(command.groups, [](const auto& group) { return contains(group, kAFollower); });
}

}  // namespace

void World::note_choices(const Command& asked, const Command& resolved) {
  if (names_a_follower(asked) && !planned_configuration().has(follower()))
    checkers_.hit(KnownBug::FollowerOutside, follower(), now_us_);
  const bool removes_by_default = asked.kind == Command::Kind::RemoveServer && asked.node == raft::kNone;
  if (removes_by_default && resolved.node != server_to_remove(true) &&
      health(resolved.node) == Health::Working)
    checkers_.hit(KnownBug::HealthyServerRemoved, resolved.node, now_us_);
}

// REQUIRES: the member has not handled `reply` yet.
void World::note_pre_vote(Replica& r, const raft::Message& reply) const {
  const raft::RawNode& node = r.member().node();
  if (reply.reject || node.role() != raft::Role::PreCandidate) return;
  if (reply.term > node.term()) std::erase(r.stale_pre_votes, reply.from);
  if (reply.term != node.term() || config_.has("pre_votes_expire")) return;
  // Only a voter's first reply counts.
  const raft::Status status = node.status();
  const bool has_replied =
      contains(status.votes_granted, reply.from) || contains(status.votes_rejected, reply.from);
  if (status.conf_state.has_voter(reply.from) && !has_replied) r.stale_pre_votes.push_back(reply.from);
}

void World::note_campaigns(Replica& r, const std::vector<raft::Event>& events) {
  for (const raft::Event& event : events) {
    if (event.kind == raft::Event::Kind::ElectionTimeout) return r.stale_pre_votes.clear();
    if (event.kind == raft::Event::Kind::BecameCandidate)
      checkers_.hit(KnownBug::StalePreVote, r.member().id(), now_us_);
  }
}

}  // namespace raftarium::sim
