#include "lab/telling/ground_truth.h"

#include "sim/quorum.h"

namespace raftarium::lab {

bool leads_term(const sim::World& world, raft::NodeId node, raft::Term term) {
  const member::Member& member = world.member(node);
  return member.running() && member.node().role() == raft::Role::Leader && member.node().term() == term;
}

std::vector<raft::NodeId> members_after(const sim::World& world, raft::Term term) {
  std::vector<raft::NodeId> later;
  for (std::size_t i = 1; i <= world.config().members; ++i) {
    const member::Member& member = world.member(raft::NodeId(i));
    const raft::Term own = member.running() ? member.node().term() : member.storage().hard_state().term;
    if (own > term) later.emplace_back(i);
  }
  return later;
}

bool is_deposed(const sim::World& world, raft::NodeId leader) {
  const raft::RawNode& core = world.member(leader).node();
  const std::vector<raft::NodeId> later = members_after(world, core.term());
  return !later.empty() && !sim::is_quorum(core.conf_state(), [&](raft::NodeId voter) {
    return !raft::contains(later, voter);
  });
}

bool has_on_disk(const sim::World& world, raft::NodeId node, raft::EntryId entry) {
  const storage::DurableStorage& disk = world.member(node).storage();
  if (disk.snapshot().snapshot->index >= entry.index) return true;
  const auto found = disk.term(entry.index);
  return found.error == raft::StorageError::None && found.term == entry.term;
}

bool is_blocked_on_disk(const sim::World& world, raft::NodeId node) {
  return world.config().of(node).blocking_storage && world.sync_ends_us(node).has_value();
}

bool holds_vote_request(const sim::World& world, raft::NodeId candidate) {
  const member::Member& member = world.member(candidate);
  if (!member.running()) return false;
  bool holds = false;
  member.visit_held_replies([&](const raft::Message& message) {
    holds = holds || (message.type == raft::MessageType::MsgVote && message.term == member.node().term());
  });
  return holds;
}

bool delivers(const sim::World& world, raft::NodeId from, raft::NodeId to) {
  return world.network().delivers(from, to);
}

bool reaches(const sim::World& world, raft::NodeId from, raft::NodeId to) {
  return to.value() <= world.config().members && world.process(to) == sim::ProcessState::Running &&
         (from == to || (delivers(world, from, to) && delivers(world, to, from)));
}

bool reaches_majority(const sim::World& world, raft::NodeId node) {
  return sim::is_quorum(world.member(node).node().conf_state(),
                        [&](raft::NodeId voter) { return reaches(world, node, voter); });
}

bool follows_raft(const sim::World& world) { return !world.bends_rules() && !world.config().bugs.any(); }

}  // namespace raftarium::lab
