// What the outcomes of reporter.h share: how events, decisions and trace points are put together.

#include "raft/reporter.h"

#include <algorithm>

namespace raftarium::raft {

void Reporter::notify(const Message& message, Event event) {
  event.peer = message.from;
  event.message_type = message.type;
  event.seen_term = message.term;
  notify(std::move(event));
}

void Reporter::notify_vote(const Message& request, Refusal why) {
  notify(request, {.kind = why == Refusal::None ? Kind::VoteCast : Kind::VoteRefused,
                   .entry = last_log_entry(request),
                   .last = log().last_id(),
                   .granted = why == Refusal::None,
                   .refusal = why});
}

void Reporter::mistaken(Mistake mistake) {
  mistake.node = core_.id();
  mistake.term = term();
  core_.observer_->mistaken(mistake);
}

void Reporter::ruled(const Ruling& ruling, bool has_effect) {
  if (explains()) decide({.peer = ruling.peer, .ruling = ruling}, {}, {});
  if (ruling.differs() && has_effect) mistaken({.peer = ruling.peer, .ruling = ruling});
}

// Decisions.

void Reporter::decide(Decision decision, Conditions holds, Operands values) {
  CHECK(holds.size() <= Decision::kMaxConditions && values.size() <= Decision::kMaxValues,
        "a decision with ", holds.size(), " conditions and ", values.size(), " values");
  decision.node = core_.id();
  decision.term = term();
  std::ranges::copy(holds, decision.holds.begin());
  std::ranges::copy(values, decision.values.begin());
  core_.observer_->decided(decision);
}

void Reporter::decide(Rule rule, bool taken, NodeId peer, Conditions holds, Operands values) {
  if (explains()) decide({.rule = rule, .taken = taken, .peer = peer}, holds, values);
}

void Reporter::decide_consistency(const Message& request, bool accepted, Index last_before) {
  const EntryId prev = prev_log_entry(request);
  decide(Rule::AppendConsistency, accepted, request.from, {prev.index <= last_before, log().matches(prev)},
         {prev.index, last_before, log().term_or_zero(prev.index), prev.term, request.heartbeat});
}

void Reporter::decide_quorum(Rule rule, bool taken, Conditions holds, Operands values,
                             std::uint64_t bound) {
  if (!explains()) return;
  const auto is_in_favour = [&](const Progress& voter) {
    if (rule == Rule::Commit) return voter.match.value() >= bound;
    if (rule == Rule::ReadConfirm) return voter.id == core_.id() || voter.heard >= bound;
    return rule == Rule::CheckQuorum ? voter.recent_active : tracker().vote_of(voter.id).value_or(false);
  };
  const JointConfig& voters = tracker().config.voters;
  std::vector<NodeId> counted;
  std::size_t old = 0;
  for (const Progress& peer : tracker().progress) {
    if (is_in_favour(peer) && voters.incoming.contains(peer.id)) counted.push_back(peer.id);
    if (is_in_favour(peer) && voters.outgoing.contains(peer.id)) ++old;
  }
  decide({.rule = rule, .taken = taken, .counted = counted, .voters = voters.incoming.size()}, holds,
         values);
  if (!voters.joint()) return;
  const bool of_old = old >= majority_of(voters.outgoing.size());
  const bool of_new = counted.size() >= quorum_size();
  decide(Rule::JointQuorum, taken || (of_old && of_new), kNone, {of_old, of_new},
         {old, voters.outgoing.size(), counted.size(), voters.incoming.size()});
}

// Trace points.

TracePoint Reporter::with_state(TracePoint point) const {
  point.node = core_.id();
  point.role = core_.role_;
  point.state = core_.hard_state();
  point.last_index = last();
  point.configuration = tracker().config.conf_state();
  return point;
}

void Reporter::trace(TracePoint point) {
  if (traces()) core_.observer_->trace(with_state(std::move(point)));
}

// A vote request that is ignored because of a lease has no effect, nor has a reply of an earlier stay. They are not
// traced: they count as lost.
void Reporter::trace_received(const Message& message) {
  const Progress* peer = message.type == MessageType::MsgAppResp ? tracker().find(message.from) : nullptr;
  if (core_.is_held_off(message) || (peer != nullptr && core_.is_of_earlier_stay(message, *peer))) return;
  trace({.kind = Point::MessageReceived, .message = &message});
}

// A leader's reply to itself comes first, because it is created first.
void Reporter::trace_sent() {
  for (std::size_t& i = core_.traced_after_append_; i < core_.messages_after_append_.size(); ++i)
    trace({.kind = Point::MessageSent, .message = &core_.messages_after_append_[i]});
  for (std::size_t& i = core_.traced_messages_; i < core_.messages_.size(); ++i)
    trace({.kind = Point::MessageSent, .message = &core_.messages_[i]});
}

// The specification appends one entry at a time, and wants the state before each.
void Reporter::trace_entries(Index first) {
  TracePoint point = with_state({.kind = Point::EntryComing});
  for (const Entry& entry : log().entries_from(first, kNoLimit).entries) {
    point.last_index = entry.index - 1;
    if (entry.type == EntryType::Normal) core_.observer_->trace(point);
  }
}

void Reporter::configuration_changed(const TrackerConfig& before) {
  if (traces()) {
    TracePoint point = with_state({.kind = Point::ConfigurationComing});
    const ConfState next = std::exchange(point.configuration, before.conf_state());
    point.next = &next;
    core_.observer_->trace(point);
  }
  notify({.kind = Kind::ConfigurationChanged});
}

}  // namespace raftarium::raft
