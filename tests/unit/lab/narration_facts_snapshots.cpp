// Sentences about the snapshots that members receive, lose and rely on.

#include <algorithm>

#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

using Type = raft::MessageType;

std::uint64_t synced_snapshot(const sim::World& world, NodeId node) {
  return world.member(node).storage().snapshot().snapshot->index.value();
}

bool halts(const Said& s) { return ended(s, s.line.node) && !s.after.stopped_by(s.line.node).empty(); }

// True if the line's member had the sentence's snapshot in memory, and does not have it on disk.
bool lacks_former_snapshot(const Said& s) {
  const auto former = s.past.compacted.find(s.line.node);
  return former != s.past.compacted.end() && former->second.value() == s.n() &&
         synced_snapshot(s.after, s.line.node) < s.n();
}

// True if the member has the sentence's term and snapshot, and its log ends at `last`.
bool recovers(const Said& s, std::uint64_t last) {
  const raft::Status now = status(s.after, s.line.node);
  return now.hard_state.term.value() == s.n(0) && synced_snapshot(s.after, s.line.node) == s.n(1) &&
         now.last_index.value() == last;
}

bool has_two_transfers(const Said& s) {
  const auto& flights = s.after.flights();
  return std::ranges::count_if(flights, [&](const auto& flight) {
           const raft::Message& m = flight.second.message;
           return m.type == Type::MsgSnap && m.from == s.who(0) && m.to == s.who(1);
         }) > 1;
}

bool has_current_transfer(const Said& s) {
  return role(s.after, s.who()) == raft::Role::Leader &&
         was_coming(s.after, Type::MsgSnap, s.who(), s.line.node,
                    [&](const raft::Message& m) { return m.term == term(s.after, s.who()); });
}

constexpr Sentence kSnapshots[] = {
    {"{S} receives a snapshot through index {n}.",
     [](const Said& s) { return status(s.before, s.who()).hard_state.commit.value() < s.n(); }},
    {"It halts before the snapshot is synced.",
     [](const Said& s) {
       return halts(s) && synced_snapshot(s.after, s.line.node) < number_after(s.line.what, "index ");
     }},
    {"It halts at once, so its disk may not have this change.", halts},
    {"The snapshot through index {n} was not synced yet.", lacks_former_snapshot},
    {"The snapshot through index {n} that it had received is lost.", lacks_former_snapshot},
    {"It recovers term {n} and a snapshot through index {n}.",
     [](const Said& s) { return recovers(s, s.n(1)); }},
    {"It recovers term {n}, a snapshot through index {n} and a log through index {n}.",
     [](const Said& s) { return s.n(1) < s.n(2) && recovers(s, s.n(2)); }},
    {"{S}'s last entry is in its snapshot, which keeps that entry's index and term.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.who());
       return now.first_index > now.last_index && !now.last_term.is_zero();
     }},
    {"Another snapshot from {S} is still on its way to {S}.", has_two_transfers},
    {"{S} may take this for the end of its current transfer, and send the snapshot again. As in etcd, the "
     "transport's report of a finished transfer names no term.",
     has_current_transfer},
};

}  // namespace

std::span<const Sentence> of_snapshots() { return kSnapshots; }

}  // namespace raftarium::lab::facts
