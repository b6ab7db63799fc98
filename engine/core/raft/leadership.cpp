// How a leader keeps or gives up its role: CheckQuorum, leases and transfer (dissertation §6.2, §6.4.1, §3.10).

#include "raft/reporter.h"

namespace raftarium::raft {

// A leader that has heard no quorum for an election timeout steps down. Otherwise one that
// can send but not receive would prevent elections for ever, and commit nothing.
void Core::check_quorum() {
  const bool is_active = tracker_.quorum_active();
  report(&Reporter::quorum_checked, is_active);
  if (!is_active) become_follower(term_, kNone);
  for (Progress& peer : tracker_.progress) {
    if (peer.id != id()) peer.recent_active = false;
  }
}

// With CheckQuorum, a server may ignore a RequestVote, including its term.
bool Core::sticks_with_leader(const Message& message) {
  if (!ask(&Rules::ignores_candidate, message, leader_may_be_alive(message))) return false;
  report(&Reporter::candidate_ignored, message);
  return true;
}

bool Core::leader_may_be_alive(const Message& request) const {
  if (!kVoteRequests.contains(request.type) || !config_.check_quorum) return false;
  if (request.term > term_) return hears_leader() || vote_holdoff_ticks_ > 0;
  return request.term == term_ && vote_holdoff_ticks_ > 0 && config_.fixes.has("keep_lease_promise");
}

// A sole voter need not wait after a restart, because no lease counts while its leader leaves (is_changing_members).
bool Core::guards_lease() const {
  if (!config_.wait_after_restart || role_ != Role::Follower) return false;
  return hears_leader() || (vote_holdoff_ticks_ > 0 && !is_sole_voter());
}

// Any message can bring a higher term, such as a late rejection of a pre-vote. The leader knows nothing of it, and
// still relies on this member.
void Core::keep_lease_promise(const Message& message) {
  if (!config_.wait_after_restart || !config_.fixes.has("keep_lease_promise")) return;
  if (role_ != Role::Follower || !hears_leader() || Rules::is_transfer(message)) return;
  vote_holdoff_ticks_ = std::max(vote_holdoff_ticks_, config_.election_ticks - election_elapsed_);
}

// Whether no other member can lead, provided that all clocks run at the same speed: a quorum has heard from this
// leader less than an election timeout ago, and refuses its votes to others (dissertation §6.4.1). The time counts
// from sending the heartbeat, not from its answer. It is one tick shorter, because members do not tick at the same
// moment (etcd-io/raft 166). A member that received MsgTimeoutNow gets votes in spite of the lease, however late that
// message arrives, so there is no lease after sending one (etcd-io/raft 99).
bool Core::has_lease() const {
  if (role_ != Role::Leader || !config_.check_quorum) return false;
  if (!config_.wait_after_restart && config_.fixes.has("lease_needs_wait")) return false;
  if (lead_transferee_ != kNone || has_given_way_) return false;
  if (!ask(&Rules::knows_commit, commit_term(), term_)) return false;
  return read_only_.is_recent(heard_by_quorum(), config_.election_ticks - 1);
}

int Core::lease_ticks_left() const {
  if (!has_lease()) return 0;
  return config_.election_ticks - 1 - static_cast<int>(read_only_.ticks_since(heard_by_quorum()));
}

// Leadership transfer: the leader brings its successor's log up to date, and lets it time out.

void Core::on_transfer(Progress& successor) {
  if (successor.is_learner || successor.id == lead_transferee_) return;
  if (lead_transferee_ != kNone) abort_transfer();
  if (successor.id == id()) return;
  report(&Reporter::transfer_started, successor);
  // The transfer has one election timeout to succeed.
  election_elapsed_ = 0;
  lead_transferee_ = successor.id;
  if (successor.match == log_.last_index()) return send_timeout_now(successor.id);
  maybe_send_append(successor, true);
}

void Core::abort_transfer() {
  report(&Reporter::transfer_aborted);
  lead_transferee_ = kNone;
  leave_joint_if_due();
}

void Core::send_timeout_now(NodeId to) {
  has_given_way_ = true;
  send(MessageType::MsgTimeoutNow, to);
}

// The leader asked for this election, so it needs no pre-vote and ignores the lease.
Refusal Core::on_timeout_now(const Message& request) {
  report(&Reporter::timeout_now, request.from);
  return try_campaign(CampaignType::Transfer);
}

}  // namespace raftarium::raft
