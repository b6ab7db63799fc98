// Figure 2's rules for all servers: every message is checked for its term, and then goes to its handler (§5.1).
//
// Messages have etcd's names: MsgVote is RequestVote, MsgApp is AppendEntries, MsgSnap is InstallSnapshot, and "Resp"
// marks a reply. ask() puts a question to a rule of rules.h. report() only tells observers, so you can skip it.

#include "raft/core.h"

#include "raft/reporter.h"

namespace raftarium::raft {

inline Refusal Core::handle(const Message& message) {
  // Beyond the paper: votes also tell which membership changes are committed.
  if (!message.commit_term.is_zero()) hear_committed(message);
  if (ask(&Rules::is_stale, message, term_)) return on_stale_term(message);
  // A higher term, in a request or a reply, makes a server a follower. With CheckQuorum,
  // a candidate's term may be ignored.
  if (ask(&Rules::steps_down, message, term_)) {
    if (sticks_with_leader(message)) return Refusal::LeaderLease;
    on_higher_term(message);
  }
  return dispatch(message);
}

Refusal Core::step(const Message& message) {
  report(&Reporter::received, message);
  const Refusal refusal = handle(message);
  report(&Reporter::sent);
  return refusal;
}

// Rule 1 of all three RPCs: reject a request of an older term. The reply carries
// currentTerm, so the sender steps down. A stale reply is dropped.
Refusal Core::on_stale_term(const Message& message) {
  if (message.type == MessageType::MsgStorageAppendResp) return on_storage_response(message);
  const bool replies = replies_to_stale(message);
  if (replies && kVoteRequests.contains(message.type)) {
    reply_to_vote(message, false);
  } else if (replies) {
    Message& reply = send(MessageType::MsgAppResp, message.from);
    reply.reject = true;
    // etcd's own reply only carries the term.
    if (uses(DialectOption::IgnoreStaleRequests) && !config_.fixes.has("answer_older_leaders"))
      reply.reject = false;
  }
  report(&Reporter::stale_message, message, replies);
  update_election_timer(message, {.from_current_leader = false});  // only a changed rule resets it
  return Refusal::None;
}

// The paper replies to every request. etcd's dialect saves the reply where other messages
// will tell the sender the term.
bool Core::replies_to_stale(const Message& message) const {
  const bool always = !uses(DialectOption::IgnoreStaleRequests);
  if (kVoteRequests.contains(message.type))
    return ask(&Rules::rejects_stale_candidate, message, !always && will_ask(message));
  if (!kLeaderRequests.contains(message.type)) return false;
  // With PreVote or a lease, no RequestVote would ever tell the old leader.
  const bool tells_leader =
      config_.fixes.has("answer_older_leaders") || config_.check_quorum || config_.pre_vote;
  return always || (tells_leader && message.type != MessageType::MsgSnap);
}

void Core::on_higher_term(const Message& message) {
  report(&Reporter::higher_term, message);
  keep_lease_promise(message);
  become_follower(message.term, kLeaderRequests.contains(message.type) ? message.from : kNone);
}

// `term` is higher than currentTerm, or equal if a candidate or leader merely gives up.
void Core::become_follower(Term term, NodeId leader) {
  const HardState before = hard_state();
  set_term(term);
  if (ask(&Rules::clears_vote, term, before.term)) vote_ = kNone;
  reset_role_state();
  // In the paper, a running election timer goes on. A leader has none, so it starts one.
  if (uses(DialectOption::TermResetsTimer) || role_ == Role::Leader || timer_starts_ == 0) start_timers();
  leader_ = leader;
  const Role old_role = std::exchange(role_, Role::Follower);
  report(&Reporter::became_follower, old_role, before);
}

void Core::set_term(Term term) {
  // The next leader may know of fewer commits, so a joiner waits for a new target.
  if (term != term_ && config_.fixes.has("incarnations")) join_at_ = Index();
  term_ = term;
}

// Forgets all that belongs to one role. For a new leader, this initialises each follower's
// nextIndex to the last index + 1, and its matchIndex to 0.
void Core::reset_role_state() {
  for (Progress& peer : tracker_.progress) {
    peer = {.id = peer.id,
            .match = peer.id == id() ? log_.last_index() : Index(),
            .next = log_.last_index() + 1,
            .added_at = peer.added_at,
            .stay = new_stay(),
            .is_learner = peer.is_learner,
            .inflights = tracker_.new_inflights()};
  }
  tracker_.reset_votes();
  read_only_.clear();
  leader_ = lead_transferee_ = kNone;
  pending_conf_index_ = farewell_ = Index();
  has_given_way_ = append_due_ = round_due_ = false;
  uncommitted_size_ = 0;
}

Refusal Core::dispatch(const Message& message) {
  switch (message.type) {
    case MessageType::MsgVote:
    case MessageType::MsgPreVote:
      return on_request_vote(message);
    case MessageType::MsgProp:
      return role_ == Role::Leader ? on_proposal(message) : forward_proposal(message);
    case MessageType::MsgReadIndex:
      return role_ == Role::Leader ? on_read_index(message) : forward_read(message);
    case MessageType::MsgHup:
      return start_election();
    case MessageType::MsgStorageAppendResp:
      return on_storage_response(message);
    case MessageType::MsgStorageApplyResp:
      if (!message.entries.empty())
        entries_applied(message.entries.back().index, message.context,
                        uncommitted_size_of(message.entries));
      return Refusal::None;
    default:
      if (role_ == Role::Follower) return step_follower(message);
      if (role_ != Role::Leader) return step_candidate(message);
      step_leader(message);
      return Refusal::None;
  }
}

Refusal Core::step_follower(const Message& message) {
  switch (message.type) {
    case MessageType::MsgApp:
    case MessageType::MsgHeartbeat:
    case MessageType::MsgSnap:
      return on_leader_request(message);
    case MessageType::MsgReadIndexResp:
      return on_read_index_reply(message);
    case MessageType::MsgTimeoutNow:
      return on_timeout_now(message);
    case MessageType::MsgTransferLeader:
      if (leader_ == kNone) return Refusal::NoLeader;
      send(message.type, leader_).from = message.from;
      return Refusal::None;
    case MessageType::MsgForgetLeader:
      // A leader with lease-based reads relies on this member refusing its vote to others.
      if (config_.wait_after_restart) return Refusal::LeaderLease;
      leader_ = kNone;
      return Refusal::None;
    default:
      return Refusal::None;
  }
}

// Any request of the current leader resets the election timer, even a rejected one.
Refusal Core::on_leader_request(const Message& request) {
  leader_ = request.from;
  leaders_epoch_ = std::max(leaders_epoch_, request.epoch);
  if (request.type == MessageType::MsgApp) {
    on_append_entries(request);
  } else if (request.type == MessageType::MsgHeartbeat) {
    on_heartbeat(request);
  } else {
    on_install_snapshot(request);
  }
  update_election_timer(request, {.from_current_leader = true});
  return Refusal::None;
}

Refusal Core::step_candidate(const Message& message) {
  // Another server has won the election of this term (§5.2).
  if (kLeaderRequests.contains(message.type)) {
    report(&Reporter::candidate_yields, message);
    become_follower(term_, message.from);
    return on_leader_request(message);
  }
  if (message.type == awaited_vote()) on_vote_reply(message);
  return Refusal::None;
}

void Core::step_leader(const Message& message) {
  if (message.type == MessageType::MsgBeat) return send_heartbeats();
  if (message.type == MessageType::MsgCheckQuorum) return check_quorum();
  if (message.type == MessageType::MsgForgetLeader) return;
  Progress* peer = tracker_.find(message.from);
  if (peer == nullptr) return ignore(message, Refusal::UnknownPeer);
  if (message.type == MessageType::MsgAppResp) return on_append_reply(message, *peer);
  if (message.type == MessageType::MsgHeartbeatResp) return on_heartbeat_reply(message, *peer);
  if (message.type == MessageType::MsgSnapStatus) return on_snapshot_status(message, *peer);
  if (message.type == MessageType::MsgTransferLeader) return on_transfer(*peer);
  // Entries sent optimistically may be lost, so go back to probing.
  if (message.type == MessageType::MsgUnreachable && peer->state == ProgressState::Replicate)
    peer->become_probe();
}

void Core::ignore(const Message& message, Refusal why) { report(&Reporter::ignored, message, why); }

}  // namespace raftarium::raft
