#include "sim/network.h"

#include <algorithm>

#include "base/check.h"
#include "sim/kept_settings.h"

namespace raftarium::sim {

LinkSettings usual_link(const WorldConfig& cluster) {
  return {cluster.latency_min_us, cluster.latency_mean_us, cluster.loss_per_million,
          cluster.duplicate_per_million, cluster.replay_per_million};
}

bool heals(const Command& command, raft::NodeId from, raft::NodeId to) {
  if (command.kind == Command::Kind::HealAll) return true;
  return command.kind == Command::Kind::Heal && command.node == from && command.peer == to;
}

// Put a new draw at the end. The draws before it then keep their numbers, and old scenarios their digests.
LinkFaults draw_link_faults(const Link& link, Dice& dice, const LinkDraws& draws) {
  LinkFaults faults;
  faults.latency_us = link.distance_us +
                      (link.tail.is_set() ? draw(link.tail, dice.generator())
                                          : link.latency_min_us + dice.exponential(link.latency_mean_us));
  faults.is_dropped = dice.chance(link.cut && !draws.draws_loss_if_cut ? 0 : link.loss_per_million);
  faults.is_duplicated = dice.chance(draws.is_original ? link.duplicate_per_million : 0);
  if (dice.chance(draws.carried > 0 ? link.replay_per_million : 0))
    faults.replayed = dice.below(static_cast<std::uint32_t>(draws.carried));
  return faults;
}

Network::Network(const WorldConfig& cluster) : Network(cluster.members, Link{usual_link(cluster)}) {
  sites_ = cluster.sites;
  first_ = {usual_, false, 0, cluster.latency_tail()};
  set_distances_and_tails();
}

// A link has the cluster's tail unless an action has given it another latency.
void Network::set_distances_and_tails() {
  for (raft::NodeId from(1); from.value() <= members_; ++from) {
    for (raft::NodeId to(1); to.value() <= members_; ++to) {
      Link& one = link(from, to);
      const bool is_as_first =
          one.latency_min_us == first_.latency_min_us && one.latency_mean_us == first_.latency_mean_us;
      one.distance_us = sites_.distance_us(from, to);
      one.tail = is_as_first ? first_.tail : Tail();
    }
  }
}

void Network::change(const Command& command) {
  using Kind = Command::Kind;
  switch (command.kind) {
    case Kind::Isolate:
      return isolate(command.node);
    case Kind::Partition:
      return partition(command.groups);
    case Kind::HealAll:
      return heal_all();
    case Kind::SetLink:
      return set_links(command);
    case Kind::Cut:
      link(command.node, command.peer).cut = true;
      return;
    case Kind::Heal:
      link(command.node, command.peer).cut = false;
      link(command.node, command.peer).clogged = false;
      return;
    case Kind::Put:
    case Kind::Delete:
    case Kind::Read:
    case Kind::Swap:
    case Kind::Load:
    case Kind::Crash:
    case Kind::Restart:
    case Kind::Pause:
    case Kind::Resume:
    case Kind::Nemesis:
    case Kind::Timeout:
    case Kind::Transfer:
    case Kind::Drop:
    case Kind::Delay:
    case Kind::Duplicate:
    case Kind::Deliver:
    case Kind::Drift:
    case Kind::Jump:
    case Kind::Wipe:
    case Kind::SetDisk:
    case Kind::FailDisk:
    case Kind::Damage:
    case Kind::Snapshot:
    case Kind::Reconfigure:
    case Kind::LeaveJoint:
    case Kind::SetProcess:
    case Kind::AddServer:
    case Kind::RemoveServer:
    case Kind::Configure:
    case Kind::Decide:
    case Kind::TearWrite:
    case Kind::DropAll:
    case Kind::Heartbeat:
    case Kind::CheckQuorum:
    case Kind::FinishSync:
    case Kind::Retry:
    case Kind::AbortTransfer:
    case Kind::Operate:
      CHECK(false, describe(command.kind), " does not change links");
  }
}

void Network::grow() {
  const auto are_parted = [&](raft::NodeId a, raft::NodeId b) {
    return !connected(a, b) && !connected(b, a);
  };
  raft::NodeId neighbour;
  std::size_t most = 0;
  for (raft::NodeId node(1); node.value() <= members_; ++node) {
    std::size_t reached = 0;
    for (raft::NodeId other(1); other.value() <= members_; ++other)
      reached += are_parted(node, other) ? 0U : 1U;
    if (reached <= most) continue;
    most = reached;
    neighbour = node;
  }
  grow_by_link(links_, members_, Link{usual_});
  const raft::NodeId added(++members_);
  for (raft::NodeId other(1); other < added; ++other)
    link(added, other).cut = link(other, added).cut = are_parted(neighbour, other);
  set_distances_and_tails();
}

void Network::set_links(const Command& command) {
  if (command.node == raft::kNone && command.peer == raft::kNone) usual_ = settings_after(command, usual_);
  for (raft::NodeId from(1); from.value() <= members_; ++from) {
    for (raft::NodeId to(1); to.value() <= members_; ++to) {
      LinkSettings& settings = link(from, to);
      if (sets_link(command, from, to)) settings = settings_after(command, settings);
    }
  }
  set_distances_and_tails();
}

void Network::isolate(raft::NodeId node) {
  for (std::size_t i = 1; i <= members_; ++i) {
    const raft::NodeId other(i);
    if (other == node) continue;
    link(node, other).cut = true;
    link(other, node).cut = true;
  }
}

void Network::partition(const std::vector<std::vector<raft::NodeId>>& groups) {
  std::vector<std::size_t> group_of(members_ + 1, 0);
  for (std::size_t g = 0; g < groups.size(); ++g) {
    for (const raft::NodeId node : groups[g]) group_of[node.value()] = g + 1;
  }
  for (std::size_t a = 1; a <= members_; ++a) {
    for (std::size_t b = 1; b <= members_; ++b) {
      link(raft::NodeId(a), raft::NodeId(b)).cut = group_of[a] != group_of[b];
    }
  }
}

void Network::heal_all() {
  for (Link& link : links_) link.cut = link.clogged = false;
  usual_.clogged = false;
}

bool Network::carries_like(const Network& other) const {
  return std::equal(links_.begin(), links_.end(), other.links_.begin(), other.links_.end(),
                    [](const Link& a, const Link& b) { return a.cut == b.cut && a.clogged == b.clogged; });
}

}  // namespace raftarium::sim
