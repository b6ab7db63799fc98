// Explains why a sensible command would have no effect: its result exists already, or is impossible.

#include <algorithm>
#include <string>

#include "sim/old_versions/frozen_texts.h"
#include "sim/world.h"

namespace raftarium::sim {

namespace {

using raft::NodeId;

// Returns an empty text if the change would change something.
std::string why_same(const raft::ConfState& now, const Change& change, const Wording& wording) {
  const NodeId who = change.node;
  switch (change.kind) {
    case Change::Kind::Add:
      return contains(now.voters, change.node)
                 ? wording.say(frozen::kVotesAlready, "{0} is already a voter", who)
                 : "";
    case Change::Kind::AddLearner:
      return contains(now.learners, change.node)
                 ? wording.say(frozen::kLearnerAlready, "{0} is already a learner", who)
                 : "";
    case Change::Kind::Remove:
      return now.has(change.node)
                 ? ""
                 : wording.say(frozen::kNotInConfiguration, "{0} is not in the configuration", who);
    case Change::Kind::Promote:
      break;
  }
  return "";
}

}  // namespace

std::string World::in_vain(const Command& command) const {
  const auto resolved = resolve(command);
  // A command may name a server that is added only later.
  if (resolved.ok() && std::max(resolved->node, resolved->peer).value() > size()) {
    if (const auto status = check_resolved(*resolved); !status) return status.error().message;
  }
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
        why = crashed ? wording_.say(frozen::kCrashedTakesNoRequest,
                                     "{0} is crashed and cannot accept requests", resolved.node)
                      : wording_.say(frozen::kPausedTakesNoRequest,
                                     "{0} is paused and cannot accept requests", resolved.node);
      }
      break;
    case Kind::Timeout: {
      const raft::ConfState now = member(resolved.node).status().conf_state;
      if (!now.has(resolved.node)) {
        why = wording_.say(frozen::kOutsiderCannotCampaign,
                           "{0} is not in the configuration and cannot start an election", resolved.node);
      } else if (!now.has_voter(resolved.node)) {
        why = wording_.say(frozen::kLearnerCannotCampaign, "{0} is a learner and cannot start an election",
                           resolved.node);
      }
      break;
    }
    case Kind::Transfer: {
      const raft::Status leader = member(resolved.node).status();
      if (!leader.conf_state.has(resolved.peer)) {
        why = wording_.say(frozen::kOutsiderCannotLead, "{0} is not in the configuration and cannot lead",
                           resolved.peer);
      } else if (!leader.conf_state.has_voter(resolved.peer)) {
        why = wording_.say(frozen::kLearnerCannotLead, "{0} is a learner and cannot lead", resolved.peer);
      } else if (leader.lead_transferee == resolved.peer) {
        why = wording_.say(frozen::kTransfersAlready, "{0} is already transferring leadership to {1}",
                           resolved.node, resolved.peer);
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
  return why;
}

std::string World::why_no_change(const Command& resolved) const {
  // Entering a joint configuration on request is a change in itself.
  if (resolved.transition != raft::ConfChangeTransition::Auto) return "";
  const raft::ConfState now = member(resolved.node).status().conf_state;
  std::string all;
  for (const Change& change : resolved.changes) {
    const std::string why = why_same(now, change, wording_);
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
      return wording_.say(frozen::kIsolatedAlready, "{0} is already isolated", resolved.node);
    case Kind::Cut:
      return wording_.say(frozen::kCutAlready, "{0}->{1} is already cut", resolved.node, resolved.peer);
    case Kind::Heal:
      return wording_.say(frozen::kLinkIsUp, "{0}->{1} is already up", resolved.node, resolved.peer);
    case Kind::Partition:
      return wording_.say(frozen::kPartitionedAlready, "the network is already partitioned like this");
    default:
      return wording_.say(frozen::kAllLinksAreUp, "all links are already up");
  }
}

}  // namespace raftarium::sim
