// Leader election (§5.2, §5.4.1), and PreVote (dissertation §9.6). timers.cpp decides when an election starts.

#include "raft/reporter.h"

namespace raftarium::raft {

// RequestVote, at its receiver. Its term has been checked (Core::handle).
Refusal Core::on_request_vote(const Message& request) {
  if (sticks_with_leader(request)) {
    update_election_timer(request, {.vote_granted = false});  // only a changed rule resets it
    return Refusal::LeaderLease;
  }
  // 2. Grant the vote if it is still free, and if the candidate's log is up to date.
  const Voter voter = as_voter();
  const Ballot ballot = ask(&Rules::decide_vote, request, voter);
  const bool is_binding = ballot.granted() && request.type != MessageType::MsgPreVote;
  if (is_binding) vote_ = request.from;
  report(&Reporter::vote, request, voter, ballot);
  reply_to_vote(request, ballot.granted());
  update_election_timer(request, {.vote_granted = is_binding});
  return Refusal::None;
}

// etcd grants no vote in a term that has a leader. That saves a disk write.
Voter Core::as_voter() const {
  const EntryId last = is_below_floor() ? vote_floor_ : log_.last_id();
  return {term_, vote_, last, leader_ != kNone && uses(DialectOption::LeaderBlocksVotes)};
}

void Core::reply_to_vote(const Message& request, bool granted) {
  const bool is_pre_vote = request.type == MessageType::MsgPreVote;
  Message& reply = send(is_pre_vote ? MessageType::MsgPreVoteResp : MessageType::MsgVoteResp, request.from);
  // A pre-vote is granted in the term that was asked about. The sender would ignore a lower one.
  if (is_pre_vote && granted) reply.term = request.term;
  reply.reject = !granted;
  reply.epoch = request.epoch;
  tell_committed(reply);
}

// Candidates.

// With PreVote, a server first asks whether it could win. One that was cut off then returns
// with its old term, and does not depose a healthy leader.
Refusal Core::start_election() {
  if (!ask(&Rules::starts_election, role_)) return Refusal::None;
  return try_campaign(config_.pre_vote ? CampaignType::PreElection : CampaignType::Election);
}

Refusal Core::try_campaign(CampaignType type) {
  const Refusal refusal = check_candidacy();
  report(&Reporter::candidacy, refusal);
  if (refusal == Refusal::None) campaign(type);
  return refusal;
}

// Becomes a candidate, and sends RequestVote to all other voters.
void Core::campaign(CampaignType type) {
  CHECK(role_ != Role::Leader, "a leader does not start an election");
  const bool is_pre_vote = type == CampaignType::PreElection;
  if (is_pre_vote) {
    become_pre_candidate();
  } else {
    become_candidate();
  }
  const Term term = is_pre_vote ? term_ + 1 : term_;
  for (const NodeId voter : tracker_.config.voters.ids()) {
    if (voter == id()) {
      // Its own vote counts once it is durable, so it arrives as a reply like any other.
      send(awaited_vote(), voter).term = term;
      continue;
    }
    Message& request = send(is_pre_vote ? MessageType::MsgPreVote : MessageType::MsgVote, voter);
    request.term = term;
    request.index = log_.last_index();       // lastLogIndex
    request.log_term = log_.last_id().term;  // lastLogTerm
    request.context = static_cast<std::uint64_t>(type);
    tell_committed(request);
  }
}

// A new term, a vote for itself, and a new election timeout.
void Core::become_candidate() {
  set_term(term_ + 1);
  vote_ = id();
  start_timers();
  role_ = Role::Candidate;
  reset_role_state();
  report(&Reporter::became_candidate);
}

// Changes neither term nor vote: a pre-vote must leave no trace.
void Core::become_pre_candidate() {
  const Role old_role = std::exchange(role_, Role::PreCandidate);
  tracker_.reset_votes();
  leader_ = kNone;
  // etcd draws a new timeout only with a new term or as a new follower.
  if (!uses(DialectOption::TermResetsTimer)) start_timers();
  report(&Reporter::became_pre_candidate, old_role);
}

// With the votes of a majority, a candidate becomes the leader.
void Core::on_vote_reply(const Message& reply) {
  if (is_expired_pre_vote(reply)) return report(&Reporter::pre_vote_expired, reply);
  record_vote(reply.from, !reply.reject);
  const VoteResult result = ask(&Rules::election_result, tracker_);
  report(&Reporter::votes_counted, reply, result);
  if (result == VoteResult::Won && role_ == Role::PreCandidate) return campaign(CampaignType::Election);
  if (result == VoteResult::Won) return become_leader();
  // The paper's loser waits for its timeout. etcd's gives up, which leaves the others more time.
  if (result == VoteResult::Lost && uses(DialectOption::CandidateConcedes)) {
    become_follower(term_, kNone);
    restart_election_timer();
  }
}

// A granted pre-vote carries the term that was asked for, so one with the current term
// replies to an earlier election. etcd counts it, and a server that nobody hears any more can
// then raise its term once more.
bool Core::is_expired_pre_vote(const Message& reply) const {
  return role_ == Role::PreCandidate && !reply.reject && reply.term == term_ &&
         config_.fixes.has("pre_votes_expire");
}

void Core::record_vote(NodeId voter, bool granted) {
  // In the paper, a rejection may reply to the request of an earlier term, and the vote may still follow.
  if (granted && !(uses(DialectOption::CandidateConcedes) && uses(DialectOption::IgnoreStaleRequests)))
    tracker_.forget_vote(voter);
  if (voter == id() && role_ == Role::Candidate && waits_for_sync(MessageType::MsgVote))
    ++timer_starts_;  // see tick_election()
  tracker_.record_vote(voter, granted);
}

void Core::become_leader() {
  const std::vector<NodeId> voters = tracker_.voted(true);
  role_ = Role::Leader;
  reset_role_state();
  start_timers();
  leader_ = id();
  Progress* self = tracker_.find(id());
  CHECK(self != nullptr, "the leader ", id(), " is not in its configuration");
  self->become_replicate();
  self->recent_active = true;
  report(&Reporter::became_leader, voters);
  // If an unapplied entry may be a membership change, accept no new one until all are applied.
  const bool inherits_change = !config_.no_op_entry && has_unfinished_change();
  if (config_.no_op_entry || inherits_change) pending_conf_index_ = log_.last_index();
  const bool appends = ask(&Rules::starts_with_no_op, config_.no_op_entry, inherits_change);
  report(&Reporter::no_op, appends);
  if (appends) append_no_op();
  // The first AppendEntries tells the others who has won. tick_heartbeat() repeats that.
  broadcast_append();
}

}  // namespace raftarium::raft
