// Explains why a sensible command would have no effect: its result exists already, or is impossible.

#include <algorithm>
#include <string>

#include "sim/world.h"

namespace raftarium::sim {

namespace {

using raft::NodeId;

std::string link_name(const Command& command) { return name(command.node) + "->" + name(command.peer); }

// Returns an empty text if the change would change something.
std::string why_same(const raft::ConfState& now, const Change& change) {
  const std::string who = name(change.node);
  switch (change.kind) {
    case Change::Kind::Add:
      return contains(now.voters, change.node) ? who + " votes already" : "";
    case Change::Kind::AddLearner:
      return contains(now.learners, change.node) ? who + " is a learner already" : "";
    case Change::Kind::Remove:
      return now.has(change.node) ? "" : who + " is not in the configuration";
    case Change::Kind::Promote:
      break;
  }
  return "";
}

}  // namespace

std::string World::in_vain(const Command& command) const {
  const auto resolved = resolve(command);
  return resolved.ok() ? why_in_vain(*resolved) : resolved.error().message;
}

std::string World::why_in_vain(const Command& resolved) const {
  using Kind = Command::Kind;
  std::string why;
  switch (resolved.kind) {
    case Kind::Put:
    case Kind::Delete:
    case Kind::Read:
    case Kind::Swap:
    case Kind::Load:
      if (resolved.node != raft::kNone && process(resolved.node) != ProcessState::Running) {
        const bool crashed = process(resolved.node) == ProcessState::Crashed;
        why = name(resolved.node) + (crashed ? " is crashed" : " is paused") + " and takes no request";
      }
      break;
    case Kind::Timeout: {
      const raft::ConfState now = member(resolved.node).status().conf_state;
      if (!now.has(resolved.node)) {
        why = name(resolved.node) + " is not in the configuration and does not stand for election";
      } else if (!now.has_voter(resolved.node)) {
        why = name(resolved.node) + " is a learner and does not stand for election";
      }
      break;
    }
    case Kind::Transfer: {
      const raft::Status leader = member(resolved.node).status();
      if (!leader.conf_state.has(resolved.peer)) {
        why = name(resolved.peer) + " is not in the configuration and cannot lead";
      } else if (!leader.conf_state.has_voter(resolved.peer)) {
        why = name(resolved.peer) + " is a learner and cannot lead";
      } else if (leader.lead_transferee == resolved.peer) {
        why = name(resolved.node) + " hands over to " + name(resolved.peer) + " already";
      }
      break;
    }
    case Kind::Reconfigure:
      why = why_no_change(resolved);
      break;
    case Kind::Isolate:
    case Kind::Cut:
    case Kind::Heal:
    case Kind::Partition:
    case Kind::HealAll:
      why = why_same_network(resolved);
      break;
    default:
      break;
  }
  return why.empty() ? why : std::string(describe(resolved.kind)) + ": " + why;
}

std::string World::why_no_change(const Command& resolved) const {
  // Entering a joint configuration on request is a change in itself.
  if (resolved.transition != raft::ConfChangeTransition::Auto) return "";
  const raft::ConfState now = member(resolved.node).status().conf_state;
  std::string all;
  for (const Change& change : resolved.changes) {
    const std::string why = why_same(now, change);
    if (why.empty()) return "";
    all += (all.empty() ? "" : ", ") + why;
  }
  return all;
}

std::string World::why_same_network(const Command& resolved) const {
  using Kind = Command::Kind;
  Network after = network();
  after.change(resolved);
  if (resolved.size > 0 || !after.carries_like(network()) || traffic_.ends_delay(*this, resolved))
    return "";
  switch (resolved.kind) {
    case Kind::Isolate:
      return name(resolved.node) + " is isolated already";
    case Kind::Cut:
      return link_name(resolved) + " is cut already";
    case Kind::Heal:
      return link_name(resolved) + " is whole";
    case Kind::Partition:
      return "the network is parted like this already";
    default:
      return "every link is whole";
  }
}

}  // namespace raftarium::sim
