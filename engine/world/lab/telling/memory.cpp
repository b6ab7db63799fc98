#include "lab/telling/memory.h"

#include <algorithm>
#include <utility>

#include "sim/torn_write.h"

namespace raftarium::lab {

using RaftKind = raft::Event::Kind;

namespace {

// The last entry of a lost AppendEntries or of a snapshot that is sent. 0 for all other events.
raft::Index attempted_index(const sim::Event& event) {
  if (event.kind == sim::Event::Kind::Raft && event.raft.kind == RaftKind::SnapshotSent)
    return event.raft.entry.index;
  const bool is_lost_append =
      event.kind == sim::Event::Kind::Lost && event.message_type == raft::MessageType::MsgApp;
  return is_lost_append && event.message_entries > 0 ? event.message_index + event.message_entries
                                                     : raft::Index();
}

}  // namespace

void Memory::note_attempt(const sim::World& world, const sim::Event& event) {
  if (event.kind == sim::Event::Kind::Delivered)
    members_[event.node.value() - 1].attempts.erase(event.peer);
  if (event.kind == sim::Event::Kind::Acted && event.command->kind == sim::Command::Kind::Restart)
    members_[event.node.value() - 1].attempts.clear();
  const raft::Index last = attempted_index(event);
  if (last.is_zero()) return;
  Attempt& attempt = members_[event.peer.value() - 1].attempts[event.node];
  if (attempt.last != last) attempt = {last, world.moments()};
}

bool Memory::is_retry(const sim::World& world, const sim::Event& event) const {
  const raft::Index last = attempted_index(event);
  if (last.is_zero()) return false;
  const auto& attempts = of(event.peer).attempts;
  const auto first = attempts.find(event.node);
  return first != attempts.end() && first->second.last == last && first->second.moment != world.moments();
}

void Memory::note_rejection(const sim::World& world, const sim::Event& event) {
  const member::Member& member = world.member(event.node);
  const raft::EntryId asked = event.raft.entry;
  // After a pause, later messages of the same step may have repaired the log.
  const auto changes_log = [&](const sim::Event& later) {
    return &later > &event && later.kind == sim::Event::Kind::Raft && later.node == event.node &&
           (later.raft.kind == RaftKind::EntriesAppended || later.raft.kind == RaftKind::SnapshotRestored);
  };
  std::set<raft::Index>& matches = members_[event.node.value() - 1].rejected_matches;
  matches.erase(asked.index);
  if (!member.running()) return;
  const auto own = member.node().term_of(asked.index);
  if (own.error == raft::StorageError::None && own.term == asked.term &&
      std::ranges::none_of(world.events(), changes_log))
    matches.insert(asked.index);
}

void Memory::note_configuration(const raft::RawNode& core, Known& known) {
  // A member that joins leaves itself out, even if nobody has removed it.
  known.is_joining = known.is_joining && !core.conf_state().has(core.id());
  Cluster& cluster = clusters_[known.cluster];
  if (known.is_joining || core.applied() <= cluster.newest_index) return;
  const auto before =
      std::exchange(cluster.newest, std::make_shared<const raft::ConfState>(core.conf_state()));
  cluster.newest_index = core.applied();
  // A member belongs to the cluster that has added it last.
  for (std::size_t i = 1; before != nullptr && i <= members_.size(); ++i) {
    if (cluster.newest->has(raft::NodeId(i)) && !before->has(raft::NodeId(i)))
      members_[i - 1].cluster = known.cluster;
  }
}

void Memory::note_tail(const sim::World& world, const sim::Event& event) {
  Known& known = members_[event.node.value() - 1];
  const storage::MemoryDisk* disk = world.member(event.node).running() ? nullptr : world.disk(event.node);
  const bool was_torn = std::exchange(known.has_torn_tail, disk != nullptr && sim::has_torn_tail(*disk));
  // A failed restart is followed by a halt in the same step.
  if (event.kind == sim::Event::Kind::Acted)
    known.has_cut_tail_and_failed = was_torn && !known.has_torn_tail && disk != nullptr;
}

void Memory::note_snapshot(const sim::World& world, const sim::Event& event) {
  Known& known = members_[event.node.value() - 1];
  const member::Member& member = world.member(event.node);
  if (event.command->kind == sim::Command::Kind::Wipe) known.received_snapshot = raft::Index();
  if (event.command->kind != sim::Command::Kind::Restart || !member.running()) return;
  const raft::Index received = std::exchange(known.received_snapshot, raft::Index());
  known.lost_snapshot = received > member.storage().snapshot().snapshot->index ? received : raft::Index();
}

void Memory::note(const sim::World& world) {
  members_.resize(world.config().members);
  for (const sim::Mistake& mistake : world.mistakes()) {
    if (mistake.bug != raft::Bug::VoteKept) continue;
    members_[mistake.node.value() - 1].kept_vote = mistake.other;
    members_[mistake.node.value() - 1].kept_in = mistake.term;
  }
  for (const sim::Event& event : world.events()) {
    if (event.kind == sim::Event::Kind::Raft) note_core(world, event.raft);
    if (event.kind == sim::Event::Kind::Raft && event.raft.kind == RaftKind::AppendRejected)
      note_rejection(world, event);
    if (!world.config().uses(raft::DialectOption::SeparateHeartbeats)) note_attempt(world, event);
    if (event.kind == sim::Event::Kind::Acted && event.command->kind == sim::Command::Kind::Restart)
      members_[event.node.value() - 1].leads_in.reset();
    if (event.kind == sim::Event::Kind::Acted && event.command->kind == sim::Command::Kind::Wipe) {
      Known& wiped = members_[event.node.value() - 1];
      wiped.is_joining = event.command->joins;
      wiped.kept_vote = raft::kNone;
      wiped.forced_in = raft::Term();
    }
    if (event.kind == sim::Event::Kind::Acted && event.command->force_new_cluster &&
        world.member(event.node).running()) {
      Known& founder = members_[event.node.value() - 1];
      founder.forced_in = world.member(event.node).node().term();
      founder.cluster = clusters_.size();
      clusters_.push_back({event.node});
    }
  }
  raft::NodeId noted;
  for (const sim::Event& event : world.events()) {
    if (event.node == raft::kNone) continue;
    // Only these stop a member, or change the disk of one that has stopped.
    const bool may_stop =
        event.kind == sim::Event::Kind::Acted || event.kind == sim::Event::Kind::StorageFailed;
    if (event.node == noted && !may_stop) continue;
    if (may_stop) note_tail(world, event);
    if (event.kind == sim::Event::Kind::Acted) note_snapshot(world, event);
    noted = event.node;
    note_log(world.member(noted), may_stop, members_[noted.value() - 1]);
  }
}

void Memory::note_log(const member::Member& member, bool has_stopped, Known& known) {
  if (member.running()) {
    known.commit = member.node().commit();
    known.last = member.node().last_index();
    if (member.node().has_lease()) known.leased_in = member.node().term();
    return;
  }
  if (!has_stopped) return;
  const storage::DurableStorage& disk = member.storage();
  known.saved = {std::min(known.commit, disk.last_index()), {}};
  for (raft::Index at = known.saved.commit + 1; at <= disk.last_index(); ++at)
    known.saved.after.push_back(disk.term(at).term);
}

void Memory::note_core(const sim::World& world, const raft::Event& event) {
  Known& known = members_[event.node.value() - 1];
  switch (event.kind) {
    // A member that was paused may go through several of these in one step.
    case RaftKind::EntriesAppended:
      known.last = event.entry.index;
      return;
    case RaftKind::CommitAdvanced:
      known.commit = event.entry.index;
      return;
    case RaftKind::SnapshotRestored:
      known.discarded = {event.entry.index, known.commit + 1, known.last};
      known.commit = known.last = known.received_snapshot = event.entry.index;
      return;
    case RaftKind::BecameLeader:
      known.leads_in = event.term;
      return;
    case RaftKind::BecameFollower:
      known.leads_in.reset();
      return;
    case RaftKind::TransferAborted:
      if (!contains(known.gave_up, event.peer)) known.gave_up.push_back(event.peer);
      return;
    case RaftKind::TransferStarted:
      known.transferred_in = event.term;
      [[fallthrough]];
    case RaftKind::LeaderLeft:
      std::erase(known.gave_up, event.peer);
      return;
    case RaftKind::ConfigurationChanged:
      if (world.member(event.node).running()) note_configuration(world.member(event.node).node(), known);
      return;
    default:
      return;
  }
}

const Memory::Known& Memory::of(raft::NodeId node) const {
  static const Known kNothing;
  const bool known = !node.is_zero() && node.value() <= members_.size();
  return known ? members_[node.value() - 1] : kNothing;
}

bool Memory::is_removed_unawares(const sim::World& world, raft::NodeId node) const {
  const member::Member& member = world.member(node);
  return newest(node) != nullptr && !newest(node)->has(node) && member.running() &&
         member.node().conf_state().has(node);
}

}  // namespace raftarium::lab
