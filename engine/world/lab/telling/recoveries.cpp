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

bool lacks_committed_entry(const raft::RawNode& follower, const raft::RawNode& leader) {
  return !has_entry(follower, {leader.term_of(leader.commit()).term, leader.commit()});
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
  const auto first =
      std::find_if(message.entries.begin(), message.entries.end(), [&](const raft::Entry& one) {
        return !has_entry(follower, {one.term, one.index});
      });
  if (first == message.entries.end() || first->index > leader.commit()) return std::nullopt;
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
         std::any_of(world.events().begin(), world.events().end(), [&](const sim::Event& event) {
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
  const raft::Term term = leader == raft::kNone ? raft::Term() : world.member(leader).node().term();
  const auto absence_of = [&](NodeId node) -> Absence& {
    return absences_.try_emplace(node, Absence{term}).first->second;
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
  if (is(RaftKind::BecamePreCandidate) && absences_.contains(event.node))
    absence_of(event.node).has_pre_voted = true;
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
  const bool lags = lacks_committed_entry(world.member(follower).node(), core);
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
  const bool is_same_leader = absence.term == core.term();
  const std::string follows =
      text(who, " follows ", world.name(leader), is_same_leader ? " again." : " now.");
  if (std::exchange(absence.has_pre_voted, false) && is_same_leader) {
    tell(follows, text("Its pre-votes have raised no term, so ", world.name(leader), " stays the leader."),
         raft::Rule::PreVote);
    absence.has_left = false;
  }
  if (lags) return false;
  if (absence.has_lagged || (absence.is_overwritten && !core.commit().is_zero())) {
    tell(absence.is_overwritten ? text(who, "'s log is repaired.") : text(who, " has caught up."),
         text("It has every committed entry now, through index ", core.commit(), "."),
         raft::Rule::SendEntries);
  } else if (absence.has_left && !absence.is_overwritten) {
    tell(follows, "It has missed no committed entry.", raft::Rule::SendEntries);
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
