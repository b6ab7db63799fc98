// Sentences about the snapshots that members receive, lose and rely on.

#include <algorithm>

#include "base/text.h"
#include "lab/telling/ground_truth.h"
#include "lab/telling/narration_parts.h"

namespace raftarium::lab {

namespace {

using base::text;

// Not told as an overwritten log: the snapshot replaces all of it.
std::string about_discarded(const Memory::Discarded& discarded, raft::Index snapshot) {
  if (discarded.snapshot != snapshot || discarded.last < discarded.first) return "";
  const bool one = discarded.first == discarded.last;
  return text(" It discards ", one ? "entry " : "entries ", discarded.first,
              one ? std::string() : text(" to ", discarded.last),
              " of its own log, which it did not know to be committed.");
}

raft::Index synced_snapshot(const sim::World& world, raft::NodeId node) {
  return world.member(node).storage().snapshot().snapshot->index;
}

// Counts the snapshots of `min_term` or later that are in flight and will arrive.
auto count_transfers(const sim::World& world, raft::NodeId from, raft::NodeId to, raft::Term min_term) {
  return std::ranges::count_if(world.flights(), [&](const auto& flight) {
    const raft::Message& message = flight.second.message;
    return message.type == raft::MessageType::MsgSnap && message.from == from && message.to == to &&
           message.term >= min_term && flight.second.fate == sim::LossReason::None;
  });
}

}  // namespace

Told about_snapshot_restored(const sim::World& world, const Memory& memory, const raft::Event& event) {
  const std::string who = world.name(event.node);
  const raft::Index index = event.entry.index;
  if (has_just_halted(world, event.node) && synced_snapshot(world, event.node) < index)
    return {text(who, " receives a snapshot through index ", index, "."),
            "It halts before the snapshot is synced."};
  return {text(who, " installs a snapshot through index ", index, "."),
          text("The snapshot has the result of all those entries, so it replaces them.",
               about_discarded(memory.discarded(event.node), index))};
}

Told about_old_snapshot(const sim::World& world, const raft::Event& event) {
  const std::string sender = world.name(event.peer);
  Told told{text(world.name(event.node), " ignores a snapshot from ", sender, "."),
            text("It was sent in an earlier term than ", event.term, ".")};
  if (leads_term(world, event.peer, event.term) &&
      count_transfers(world, event.peer, event.node, event.term) > 0) {
    told.why += text(" ", sender,
                     " may take this for the end of its current transfer, and send the snapshot again.",
                     " As in etcd, the transport's report of a finished transfer names no term.");
  }
  return told;
}

std::string about_other_transfer(const sim::World& world, raft::NodeId leader, raft::NodeId peer) {
  if (count_transfers(world, leader, peer, raft::Term()) < 2) return "";
  return text(" Another snapshot from ", world.name(leader), " is still on its way to ", world.name(peer),
              ".");
}

std::string about_compacted_end(const sim::World& world, raft::NodeId node, raft::EntryId last) {
  const member::Member& member = world.member(node);
  if (!member.running() || last.term.is_zero() || member.node().last_index() != last.index ||
      member.node().first_index() <= last.index)
    return "";
  return text(" ", world.name(node),
              "'s last entry is in its snapshot, which keeps that entry's index and term.");
}

std::string about_unsynced_snapshot(const sim::World& world, const Memory& memory, raft::NodeId node) {
  const raft::Index received = memory.received_snapshot(node);
  if (received <= synced_snapshot(world, node)) return "";
  return text(" The snapshot through index ", received, " was not synced yet.");
}

}  // namespace raftarium::lab
