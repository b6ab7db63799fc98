// The election timer and the leader's timers (§5.2). They count calls of tick().

#include <limits>

#include "raft/reporter.h"

namespace raftarium::raft {

bool Core::tick() {
  if (vote_holdoff_ticks_ > 0) --vote_holdoff_ticks_;
  if (!(role_ == Role::Leader ? tick_heartbeat() : tick_election())) return false;
  report(&Reporter::sent);
  return true;
}

// When its election timeout elapses, a follower starts an election, and a candidate a new one.
bool Core::tick_election() {
  // The timer starts when the requests leave. Otherwise two syncs in a row would have to fit into one timeout.
  if (role_ == Role::Candidate && waits_for_sync(MessageType::MsgVote) && !tracker_.vote_of(id()))
    return false;
  // A learner never resets this counter by campaigning, so it must not overflow.
  if (election_elapsed_ < std::numeric_limits<int>::max()) ++election_elapsed_;
  if (election_elapsed_ < randomized_election_timeout_ || !promotable()) return false;
  report(&Reporter::timed_out);
  election_elapsed_ = 0;
  start_election();
  return true;
}

// A leader repeats its heartbeats, so that no follower times out.
bool Core::tick_heartbeat() {
  read_only_.tick();
  ++heartbeat_elapsed_;
  ++election_elapsed_;
  if (election_elapsed_ < config_.election_ticks && heartbeat_elapsed_ < config_.heartbeat_ticks)
    return false;
  if (election_elapsed_ >= config_.election_ticks) {
    election_elapsed_ = 0;
    // A leader that lost its vote must not lead forever without the voters, so it checks the quorum in any case.
    if (config_.check_quorum || is_leaving()) check_quorum();
    // A transfer that takes longer than an election timeout has failed (dissertation §3.10).
    if (role_ == Role::Leader && lead_transferee_ != kNone) abort_transfer();
  }
  if (role_ == Role::Leader && heartbeat_elapsed_ >= config_.heartbeat_ticks) {
    heartbeat_elapsed_ = 0;
    send_heartbeats();
  }
  return true;
}

void Core::send_heartbeats_early() {
  heartbeat_elapsed_ = 0;
  step({.type = MessageType::MsgBeat, .from = id()});
}

void Core::check_quorum_early() {
  election_elapsed_ = 0;
  step({.type = MessageType::MsgCheckQuorum, .from = id()});
}

void Core::abort_transfer_early() {
  if (lead_transferee_ != kNone) abort_transfer();
}

// As if an election timeout had passed in silence. It breaks a leader's lease.
void Core::let_leader_contact_lapse() {
  if (role_ == Role::Follower) leader_ = kNone;
  vote_holdoff_ticks_ = 0;
}

void Core::update_election_timer(const Message& request, Contact contact) {
  if (ask(&Rules::resets_timer, request, contact)) restart_election_timer();
}

void Core::restart_election_timer() {
  election_elapsed_ = 0;
  ++timer_starts_;
  // etcd keeps the timeout that it drew for this term and role.
  if (!uses(DialectOption::TermResetsTimer)) randomized_election_timeout_ = draw_election_timeout();
}

// For a new term or role.
void Core::start_timers() {
  election_elapsed_ = heartbeat_elapsed_ = 0;
  ++timer_starts_;
  randomized_election_timeout_ = draw_election_timeout();
}

// With equal timeouts, servers would campaign together and split the vote in every term (§5.2).
int Core::draw_election_timeout() {
  const int shortest = config_.election_ticks;
  const int choices = config_.election_max_ticks > 0 ? config_.election_max_ticks - shortest + 1 : shortest;
  return shortest + static_cast<int>(prng_.below(static_cast<std::uint32_t>(choices)));
}

}  // namespace raftarium::raft
