// Linearizable reads with ReadIndex (§8; dissertation §6.4). The leader notes its commitIndex, and confirms with a
// round of heartbeats that it still leads. The read may be answered once that index is applied.

#include "raft/reporter.h"

namespace raftarium::raft {

Refusal Core::on_read_index(const Message& request) {
  const PendingRead read{request.from, request.context};
  const bool may_read = ask(&Rules::may_read, commit_term(), term_);
  report(&Reporter::read_requested, read.from, may_read);
  if (may_read) {
    start_read(read);
    return Refusal::None;
  }
  read_only_.hold(read, config_.fixes.has("merge_held_reads"));
  if (!config_.no_op_entry && ask(&Rules::read_needs_no_op, log_.last_id().term, term_)) {
    report(&Reporter::no_op, true);
    append_no_op();
    broadcast_append();
  }
  return Refusal::None;
}

void Core::release_held_reads() {
  if (!read_only_.holds() || commit_term() != term_) return;
  for (const ReadOnly::Round& held : read_only_.take_held())
    start_read(held.read, !config_.fixes.has("merge_held_reads"));
  if (round_due_ && !config_.batch_appends) broadcast_heartbeat(read_only_.last());
}

void Core::start_read(const PendingRead& read, bool asks_now) {
  const bool lease = config_.read_only == ReadOnlyMode::LeaseBased && has_lease();
  if (ask(&Rules::reads_without_quorum, lease, is_sole_voter())) {
    report(&Reporter::read_without_quorum);
    return answer_read(read, log_.committed());
  }
  const std::uint64_t round = read_only_.open(read, log_.committed());
  round_due_ = true;
  if (asks_now && !config_.batch_appends) broadcast_heartbeat(round);
}

// Also if it is both halves of a joint configuration. The sole voter may be another member,
// if this leader has lost its vote.
bool Core::is_sole_voter() const {
  const JointConfig& voters = tracker_.config.voters;
  const auto is_itself = [this](const NodeSet& half) { return half.size() == 1 && half.contains(id()); };
  return is_itself(voters.incoming) && (!voters.joint() || is_itself(voters.outgoing));
}

// `peer` has replied to the heartbeat with this number.
void Core::note_heard(Progress& peer, std::uint64_t number) {
  if (number == 0 || number > read_only_.last()) return;  // no heartbeat had this number
  // A member that was replaced since has forgotten what its predecessor had promised.
  if (config_.fixes.has("number_stays") && number <= peer.heartbeat_before) return;
  peer.heard = std::max(peer.heard, number);
  if (!read_only_.empty()) answer_confirmed_reads();
}

// Number of the newest heartbeat that a quorum has answered.
std::uint64_t Core::heard_by_quorum() const {
  const auto heard = [this](NodeId voter) -> std::optional<Index> {
    const Progress* peer = tracker_.find(voter);
    if (voter == id()) return Index(read_only_.last());
    return peer == nullptr ? std::nullopt : std::optional(Index(peer->heard));
  };
  return tracker_.config.voters.committed(heard).value();
}

void Core::answer_confirmed_reads() {
  const std::uint64_t heard = heard_by_quorum();
  report(&Reporter::read_round_counted, heard);
  for (const ReadOnly::Round& round : read_only_.take_confirmed(heard))
    answer_read(round.read, round.read_index);
}

void Core::answer_read(const PendingRead& read, Index read_index) {
  if (read.from == kNone || read.from == id()) {
    read_states_.push_back({read_index, read.context});
    return report(&Reporter::read_ready, read_index);
  }
  Message& reply = send(MessageType::MsgReadIndexResp, read.from);
  reply.index = read_index;
  reply.context = read.context;
}

// Followers. In etcd's dialect they get the read index from the leader, and answer the read themselves.

Refusal Core::forward_read(const Message& request) {
  if (leader_ != kNone) return refer_to_leader(request, !uses(DialectOption::ForwardRequests));
  report(&Reporter::read_without_leader);
  return Refusal::NoLeader;
}

Refusal Core::on_read_index_reply(const Message& reply) {
  read_states_.push_back({reply.index, reply.context});
  report(&Reporter::follower_read, reply);
  return Refusal::None;
}

}  // namespace raftarium::raft
