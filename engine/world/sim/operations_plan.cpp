// Chooses the servers of operations, and checks whether an operation makes sense after those under way.

#include <algorithm>
#include <string>

#include "base/text.h"
#include "sim/first_follower.h"
#include "sim/new_settings.h"
#include "sim/quorum.h"
#include "sim/world.h"

namespace raftarium::sim {

using raft::NodeId;

raft::ConfState World::newest_configuration() const {
  raft::ConfState newest;
  std::optional<raft::Index> newest_at;
  for (const Replica& r : replicas_) {
    const member::Member& one = r.member();
    const auto snapshot = one.storage().snapshot().snapshot;
    const raft::Index at = one.running() ? one.node().applied() : snapshot->index;
    // Among equals the leader is right: a server that was wiped to join leaves itself out.
    if (newest_at && (at < *newest_at || (at == *newest_at && one.id() != leader()))) continue;
    newest_at = at;
    newest = one.running() ? one.node().conf_state() : snapshot->conf_state;
  }
  // After a forced new cluster, servers of the old one may have longer logs.
  const NodeId leads = leader();
  return leads != raft::kNone && reaches_quorum(leads) ? member(leads).node().conf_state() : newest;
}

raft::ConfState World::planned_configuration() const {
  raft::ConfState planned = newest_configuration();
  for (const OperatorTask& operation : operations_[kMembershipQueue]) {
    const NodeId node = operation.command.node;
    for (auto* nodes :
         {&planned.voters, &planned.voters_outgoing, &planned.learners, &planned.learners_next})
      std::erase(*nodes, node);
    if (operation.command.kind == Command::Kind::AddServer) planned.voters.push_back(node);
  }
  return planned;
}

NodeId World::server_to_add() const {
  const raft::ConfState now = newest_configuration();
  const raft::ConfState planned = planned_configuration();
  for (const NodeId node : members()) {
    if (!now.has(node) && !planned.has(node) && process(node) == ProcessState::Running) return node;
  }
  const bool can_grow = size() < kMaxMembers && disk(NodeId(1)) != nullptr;
  return can_grow ? NodeId(size() + 1) : raft::kNone;
}

NodeId World::follower() const {
  const NodeId leads = leader();
  const auto follows = [&](NodeId node) { return node != leads && process(node) == ProcessState::Running; };
  return first_follower(config_, newest_configuration(), planned_configuration(), follows);
}

World::Health World::health(NodeId node) const {
  if (process(node) == ProcessState::Crashed) return Health::Down;
  if (process(node) == ProcessState::Paused) return Health::Paused;
  const NodeId leads = leader();
  return leads == raft::kNone || network().delivers_both_ways(leads, node) ? Health::Working
                                                                           : Health::CutOffFromLeader;
}

bool World::has_working_majority(const raft::ConfState& configuration) const {
  const auto runs = [&](NodeId node) { return is_member(node) && process(node) == ProcessState::Running; };
  const std::vector<NodeId> all = members();
  return std::ranges::any_of(all, [&](NodeId voter) {
    const auto replies = [&](NodeId other) {
      return runs(other) && network().delivers_both_ways(voter, other);
    };
    return configuration.has_voter(voter) && runs(voter) && is_quorum(configuration, replies);
  });
}

NodeId World::server_to_remove(bool failed_first) const {
  const raft::ConfState planned = planned_configuration();
  NodeId last;
  for (const NodeId node : members()) {
    const bool is_last_voter = planned.voters.size() == 1 && planned.voters.front() == node;
    if (!planned.has(node) || node == leader() || is_last_voter) continue;
    if (last == raft::kNone || !failed_first || health(node) >= health(last)) last = node;
  }
  return last != raft::kNone || planned.voters.empty() ? last : planned.voters.front();
}

base::Status World::check_operation(const Command& command) const {
  const bool configures = command.kind == Command::Kind::Configure;
  if (operations_[configures ? kSettingsQueue : kMembershipQueue].size() >= kMaxOperations)
    return base::Error{base::text(kMaxOperations, " earlier changes are still waiting")};
  if (configures) return check_new_settings(command);
  if (command.kind == Command::Kind::AddServer) {
    if (command.node != raft::kNone) return {};
    if (size() < kMaxMembers)
      return base::Error{"no spare is running, and a cluster on real disks cannot grow"};
    return base::Error{
        base::text("no spare is running, and a cluster has at most ", kMaxMembers, " servers")};
  }
  if (command.node == raft::kNone) return base::Error{"there is no server to remove"};
  const raft::ConfState planned = planned_configuration();
  if (!planned.has(command.node)) {
    const bool is_leaving = newest_configuration().has(command.node);
    return base::Error{name(command.node) +
                       (is_leaving ? " is already being removed" : " is not in the configuration")};
  }
  if (planned.voters.size() == 1 && planned.voters.front() == command.node)
    return base::Error{name(command.node) + " is the last voter"};
  return {};
}

base::Status World::check_new_settings(const Command& command) const {
  if (command.settings.empty()) return base::Error{"expected at least one setting, got none"};
  if (disk(NodeId(1)) == nullptr) return base::Error{"servers on real disks keep their settings"};
  for (const NodeId node : members()) {
    if (command.node != raft::kNone && command.node != node) continue;
    WorldConfig planned = config_.of(node);
    for (const OperatorTask& earlier : operations_[kSettingsQueue]) {
      const bool concerns = earlier.command.node == raft::kNone || earlier.command.node == node;
      if (concerns && !contains(earlier.configured, node)) (void)apply_settings(earlier.command, planned);
    }
    if (const auto status = apply_settings(command, planned); !status)
      return base::Error{name(node) + ": " + status.error().message};
  }
  return {};
}

}  // namespace raftarium::sim
