#include "lab/telling/recoveries.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/text.h"
#include "lab/telling/ground_truth.h"
#include "lab/telling/narration_parts.h"
#include "lab/telling/rules.h"

namespace raftarium::lab {
namespace {

using base::text;
using raft::NodeId;

// A snapshot covers only committed entries, so those count as equal.
bool has_entry(const raft::RawNode& core, raft::EntryId entry) {
  if (entry.index < core.first_index()) return true;
  return entry.index <= core.last_index() && core.term_of(entry.index).term == entry.term;
}

struct Committed {
  raft::EntryId last;
  bool is_complete =
      true;  // false if committed entries were lost, so that `last` is only the leader's view
};

// The last committed entry may lie beyond the leader's commit index: a new leader does not know all that its
// predecessor has committed.
Committed committed_at(const sim::World& world, const raft::RawNode& leader) {
  const auto entry_at = [](const raft::RawNode& core, raft::Index index) {
    return raft::EntryId{core.term_of(index).term, index};
  };
  raft::EntryId last = entry_at(leader, leader.commit());
  for (NodeId node(1); node.value() <= world.config().members; ++node) {
    const member::Member& member = world.member(node);
    if (member.running() && member.node().commit() > last.index)
      last = entry_at(member.node(), member.node().commit());
  }
  // The members that knew of an entry's commit may be down.
  while (const auto term = world.checkers().committed_term(last.index + 1)) last = {*term, last.index + 1};
  if (world.violations().empty() && has_entry(leader, last)) return {last};
  return {entry_at(leader, leader.commit()), false};
}

// Whether the member has been a follower in the leader's term. After a crash, only the leader can tell.
bool has_followed(const sim::World& world, NodeId node, NodeId leader) {
  const raft::Status status = world.member(leader).status();
  const member::Member& member = world.member(node);
  if (member.running() && member.node().leader() == leader &&
      member.node().term() == status.hard_state.term)
    return true;
  return std::ranges::any_of(status.progress, [&](const raft::ProgressView& peer) {
    return peer.id == node && (!peer.match.is_zero() || (peer.recent_active && !member.running()));
  });
}

StoryLine recovery_line(const sim::World& world, Topic topic, NodeId node, Told told, raft::Rule rule) {
  StoryLine line = line_now(world, node, world.member(node).node().term(), std::move(told.what),
                            std::move(told.why), cite(rule));
  line.topic = topic;
  return line;
}

// Returns nullopt unless the follower will accept the message, and gets a committed entry from it.
std::optional<StoryLine> about_catch_up(const sim::World& world, const raft::Message& message) {
  const raft::RawNode& leader = world.member(message.from).node();
  const raft::RawNode& follower = world.member(message.to).node();
  if (message.term != leader.term() || message.term < follower.term()) return std::nullopt;
  if (message.type == raft::MessageType::MsgSnap && message.snapshot != nullptr) {
    const raft::Index index = message.snapshot->index;
    StoryLine line = recovery_line(world, Topic::SnapshotSent, message.from,
                                   about_snapshot_sent(world, message.from, message.to, index),
                                   raft::Rule::SnapshotSend);
    line.index = index;
    return line;
  }
  if (message.type != raft::MessageType::MsgApp || !has_entry(follower, {message.log_term, message.index}))
    return std::nullopt;
  const auto first = std::ranges::find_if(
      message.entries, [&](const raft::Entry& one) { return !has_entry(follower, {one.term, one.index}); });
  if (first == message.entries.end() || first->index > committed_at(world, leader).last.index)
    return std::nullopt;
  const raft::Index last = message.entries.back().index;
  const bool is_one = first->index == last;
  Told told{text(world.name(message.from), " sends ", world.name(message.to), " ",
                 is_one ? text("entry ", last)
                        : text("entries ", first->index, first->index + 1 == last ? " and " : " to ", last),
                 ", which it lacks."),
            "The leader sends everything after the last entry on which both logs agree."};
  if (last <= leader.commit() && follows_raft(world))
    told.why = text(is_one ? "It is" : "They are", " committed already, because a majority was enough.");
  StoryLine line =
      recovery_line(world, Topic::CatchUp, message.from, std::move(told), raft::Rule::SendEntries);
  line.index = last;
  return line;
}

bool has_just_heard(const sim::World& world, NodeId follower, NodeId leader) {
  const raft::RawNode& core = world.member(follower).node();
  return core.leader() == leader && core.term() == world.member(leader).node().term() &&
         std::ranges::any_of(world.events(), [&](const sim::Event& event) {
           return event.kind == sim::Event::Kind::Delivered && event.node == follower &&
                  event.peer == leader;
         });
}

}  // namespace

void Recoveries::note(const sim::World& world, const Memory& memory, const sim::Event& event,
                      NodeId leader) {
  using Kind = sim::Event::Kind;
  using RaftKind = raft::Event::Kind;
  const auto is = [&](RaftKind kind) { return event.kind == Kind::Raft && event.raft.kind == kind; };
  const auto absence_of = [&](NodeId node) -> Absence& {
    const auto [at, is_new] = absences_.try_emplace(node);
    if (is_new && leader != raft::kNone && has_followed(world, node, leader))
      at->second.term = world.member(leader).node().term();
    return at->second;
  };
  if (event.kind == Kind::Acted || event.kind == Kind::StorageFailed || is(RaftKind::BecameLeader)) {
    for (NodeId node(1); node.value() <= world.config().members; ++node) {
      if (world.process(node) == sim::ProcessState::Running &&
          (leader == raft::kNone || node == leader || delivers(world, leader, node)))
        continue;
      absence_of(node).has_left = true;
      absence_of(node).is_catch_up_told = false;
    }
  }
  if (is(RaftKind::LogTruncated)) absence_of(event.node).is_overwritten = true;
  if ((is(RaftKind::BecamePreCandidate) || is(RaftKind::BecameCandidate)) && absences_.contains(event.node))
    absence_of(event.node).has_pre_voted = is(RaftKind::BecamePreCandidate);
  if (is(RaftKind::BecameLeader)) {
    for (auto& [node, absence] : absences_) {
      absence.has_pre_voted = false;
      if (reaches(world, event.raft.node, node))
        absence.has_left = false;  // it was the old leader that had left
    }
  }
  // Reordered messages are rejected too, but only a follower that has confirmed nothing is news.
  if (is(RaftKind::ProbeBack) && event.node == leader &&
      world.member(leader).node().match(event.raft.peer).value_or(raft::Index()).is_zero())
    absence_of(event.raft.peer);
  if (is(RaftKind::SnapshotSent) && event.node == leader && !memory.is_retry(world, event))
    absence_of(event.raft.peer).is_catch_up_told = reaches(world, leader, event.raft.peer);
}

bool Recoveries::follow(const sim::World& world, NodeId leader, NodeId follower, Absence& absence,
                        std::vector<StoryLine>& lines) {
  if (follower == leader) return true;
  if (world.process(follower) != sim::ProcessState::Running || !delivers(world, leader, follower))
    return false;
  const raft::RawNode& core = world.member(leader).node();
  const Committed committed = committed_at(world, core);
  const bool lags = !has_entry(world.member(follower).node(), committed.last);
  absence.has_lagged = absence.has_lagged || lags;
  for (auto at = world.flights().begin(); lags && !absence.is_catch_up_told && at != world.flights().end();
       ++at) {
    const sim::Flight& flight = at->second;
    if (flight.from() != leader || flight.to() != follower || flight.fate != sim::LossReason::None)
      continue;
    if (std::optional<StoryLine> line = about_catch_up(world, flight.message)) {
      line->peer = follower;
      lines.push_back(std::move(*line));
      absence.is_catch_up_told = true;
    }
  }
  if (!has_just_heard(world, follower, leader)) return false;
  const std::string who = world.name(follower);
  const auto tell = [&](std::string what, std::string why, raft::Rule rule) {
    lines.push_back(
        recovery_line(world, Topic::CaughtUp, follower, {std::move(what), std::move(why)}, rule));
  };
  const std::string follows =
      text(who, " follows ", world.name(leader), absence.term == core.term() ? " again." : " now.");
  if (std::exchange(absence.has_pre_voted, false) &&
      !world.config().bugs.contains(raft::Bug::PreVoteRaisesTerm)) {
    tell(follows, text("Its pre-votes have raised no term, so ", world.name(leader), " stays the leader."),
         raft::Rule::PreVote);
    absence.has_left = false;
  }
  if (lags) return false;
  if ((absence.has_lagged || absence.is_overwritten) && !committed.last.index.is_zero()) {
    tell(absence.is_overwritten ? text(who, "'s log is repaired.") : text(who, " has caught up."),
         text(committed.is_complete
                  ? "It has every committed entry now"
                  : "It has every entry that " + world.name(leader) + " knows to be committed",
              ", through index ", committed.last.index, "."),
         absence.is_overwritten ? raft::Rule::AppendConflict : raft::Rule::SendEntries);
  } else if (absence.has_left && !absence.is_overwritten) {
    tell(follows, committed.is_complete ? "It has missed no committed entry." : "",
         raft::Rule::SendEntries);
  }
  return true;
}

void Recoveries::look(const sim::World& world, const Memory& memory, NodeId leader,
                      std::vector<StoryLine>& lines) {
  for (const sim::Event& event : world.events()) note(world, memory, event, leader);
  for (auto at = absences_.begin(); leader != raft::kNone && at != absences_.end();)
    at = follow(world, leader, at->first, at->second, lines) ? absences_.erase(at) : std::next(at);
}

}  // namespace raftarium::lab
