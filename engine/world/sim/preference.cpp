// A preferred leader. Like an operator's tool, this watches the cluster from outside and asks the leader to transfer
// leadership to a voter of higher priority. The consensus core knows nothing of priorities.

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/world.h"

namespace raftarium::sim {

using raft::NodeId;

void World::watch_priorities(NodeId node) {
  if (config_.of(node).priority == 0 || std::exchange(watches_priorities_, true)) return;
  push(now_us_ + config_.shortest_election_us(), Due::Kind::Prefer, 0);
}

NodeId World::preferred_heir(NodeId leader, raft::Index needed) const {
  NodeId heir = leader;
  for (const NodeId voter : possible_heirs(leader)) {
    if (config_.has("prefer_under_load") && health(voter) != Health::Working) continue;
    const bool has_caught_up = member(leader).node().match(voter).value_or(raft::Index()) >= needed;
    if (has_caught_up && config_.of(voter).priority > config_.of(heir).priority && reaches_quorum(voter))
      heir = voter;
  }
  return heir;
}

// The leader accepts no writes during a transfer, so the heir must be reachable and nearly up to date. Under load, a
// voter outside the nearest majority never has all committed entries, so those of an election timeout ago are enough.
void World::on_prefer() {
  push(now_us_ + config_.shortest_election_us(), Due::Kind::Prefer, 0);
  const std::optional<raft::Index> earlier = std::exchange(commit_at_last_prefer_, std::nullopt);
  const NodeId leads = ready_leader();
  // An operation may have moved leadership away on purpose.
  if (leads == raft::kNone || is_operator_busy()) return;
  const raft::Index commit = member(leads).node().commit();
  commit_at_last_prefer_ = commit;
  const NodeId best = preferred_heir(leads, std::min(commit, earlier.value_or(commit)));
  const NodeId heir = config_.has("prefer_under_load") ? best : preferred_heir(leads, commit);
  if (config_.of(heir).priority < config_.of(best).priority && health(best) == Health::Working)
    checkers_.hit(KnownBug::PriorityIgnored, best, now_us_);
  if (heir != leads)
    execute({.kind = Command::Kind::Transfer, .node = leads, .peer = heir}, 0, TransferReason::Priority);
}

}  // namespace raftarium::sim
