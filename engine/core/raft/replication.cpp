// Log replication (§5.3): AppendEntries at its receiver, how a leader sends it, and what it does with the reply.

#include "raft/message.h"
#include "raft/reporter.h"

namespace raftarium::raft {

// AppendEntries, at its receiver. Its term has been checked (Core::handle).
void Core::on_append_entries(const Message& request) {
  // Beyond Figure 2: a request about compacted entries, and a server that is still joining.
  if (request.index < log_.committed() && skips_old_append(request)) return;
  const Index leader_commit = announced_commit(request);
  // 2. Reject unless the log has the entry at prevLogIndex, with prevLogTerm.
  if (!ask(&Rules::log_matches, log_, request)) return reject_append(request);
  const LogEnds before{log_.last_index(), log_.committed()};
  // 3. Delete a conflicting entry, and all that follow it.
  const Index conflict = ask(&Rules::first_conflict, log_, request);
  if (!conflict.is_zero()) log_.truncate_from(conflict);
  // 4. Append the entries that the log lacks.
  log_.append(ask(&Rules::new_entries, request, log_.last_index()));
  // 5. Follow the leader's commitIndex.
  log_.commit_to(ask(&Rules::follower_commit, request, leader_commit, log_.committed()));
  report(&Reporter::append_accepted, request, before, conflict);
  accept_append(request, last_new_index(request));
}

// An empty request that only announces a commit may ask for no reply (send_due).
void Core::accept_append(const Message& request, Index matched) {
  if (!request.entries.empty() || request.context != kNeedsNoAnswer) reply_to_append(request, matched);
}

void Core::reject_append(const Message& request) {
  const EntryId prev = prev_log_entry(request);
  EntryId hint;
  // etcd's hint skips entries that cannot match, because their term is newer than prevLogTerm (a variant of §5.3, end).
  if (uses(DialectOption::FastBacktracking))
    hint = log_.find_conflict_by_term(std::min(prev.index, log_.last_index()), prev.term);
  report(&Reporter::append_rejected, request, hint);
  Message& reply = reply_to_append(request, prev.index);
  reply.reject = true;
  reply.heartbeat = false;
  reply.log_term = hint.term;
  reply.reject_hint = hint.index;
}

// Messages are not calls, so a reply names the index that it is about. It means success,
// unless the caller sets `reject`.
Message& Core::reply_to_append(const Message& request, Index index) {
  Message& reply = send(MessageType::MsgAppResp, request.from);
  reply.index = index;
  if (config_.fixes.has("number_stays")) reply.context = request.context;  // see send_append()
  reply.round = request.round;
  reply.heartbeat = request.heartbeat;
  return reply;
}

// For a request that begins before commitIndex. Committed entries always match, so etcd
// drops it, and replies with commitIndex. The paper's dialect skips only compacted entries.
// Returns false if the request must be handled like any other.
bool Core::skips_old_append(const Message& request) {
  const Entries& entries = request.entries;
  const bool skips = uses(DialectOption::SkipCommitted);
  const Index known = skips ? log_.committed() : log_.first_index() - 1;
  if (request.index >= known) {
    // Only a leader that has broken a rule can contradict a committed entry, which may have been applied.
    const Index conflict = Rules().first_conflict(log_, request);
    if (!log_.matches(prev_log_entry(request)) || conflict.is_zero() || conflict > log_.committed())
      return false;
    ignore(request, Refusal::LogMismatch);
    return true;
  }
  report(&Reporter::append_outdated, request, known);
  if (skips || last_new_index(request) <= known) {
    accept_append(request, skips ? known : last_new_index(request));
    return true;
  }
  const auto covered = static_cast<std::size_t>(known - request.index);
  Message rest = request;
  rest.index = known;
  rest.log_term = entries[covered - 1].term;
  rest.entries = entries.sub(covered, entries.size() - covered);
  on_append_entries(rest);
  return true;
}

// The leader sends.

void Core::broadcast_append() {
  if (config_.batch_appends) {
    append_due_ = true;
    return;
  }
  for (Progress& peer : tracker_.progress) {
    if (peer.id != id()) maybe_send_append(peer, true);
  }
}

// Sends the entries from nextIndex on, or a snapshot if they are compacted.
bool Core::maybe_send_append(Progress& peer, bool send_if_empty) {
  if (peer.paused()) return false;
  const bool is_behind = log_.last_index() >= peer.next;
  if (!is_behind && !send_if_empty) return false;
  const auto prev = log_.term(peer.next - 1);
  if (prev.error != StorageError::None) return maybe_send_snapshot(peer);

  Storage::EntriesResult found;
  // With a full window, send only an empty request: it carries commitIndex, and its reply may free the window.
  if (is_behind && (peer.state != ProgressState::Replicate || !peer.inflights.full())) {
    found = log_.entries_from(peer.next, config_.max_size_per_msg);
    if (found.error != StorageError::None) return maybe_send_snapshot(peer);
    if (found.entries.size() > kMaxMessageEntries) found.entries = found.entries.sub(0, kMaxMessageEntries);
  }
  const std::size_t count = found.entries.size();
  if (count == 0 && !send_if_empty) return false;

  Message& request = send_append(peer, {prev.term, peer.next - 1});
  request.entries = std::move(found.entries);
  request.heartbeat = count == 0 && !uses(DialectOption::SeparateHeartbeats);
  report(&Reporter::entries_sent, request);
  // etcd advances nextIndex now, so that it sends each entry once. The paper waits for the reply.
  if (uses(DialectOption::Pipelining)) {
    peer.sent_entries(count, config_.max_inflight_bytes == 0 ? 0 : payload_bytes(request.entries));
  } else {
    peer.sent_without_advancing(count);
  }
  peer.sent_commit = log_.committed();
  return true;
}

Message& Core::send_append(const Progress& peer, EntryId prev) {
  Message& request = send(MessageType::MsgApp, peer.id);
  request.index = prev.index;         // prevLogIndex
  request.log_term = prev.term;       // prevLogTerm
  request.commit = log_.committed();  // leaderCommit
  // The reply repeats this stamp, by which the leader recognises an outdated one.
  if (config_.fixes.has("number_stays")) request.context = peer.stamp();
  return request;
}

// Sends entries until the peer has them all or its window is full. Without pipelining, each request begins at the same
// index, so it sends one, and only if the last one did not reach the end of the log.
void Core::send_more(Progress& peer) {
  if (!uses(DialectOption::Pipelining)) {
    if (peer.sent_through < log_.last_index()) maybe_send_append(peer, false);
    return;
  }
  while (peer.next <= log_.last_index() && maybe_send_append(peer, false)) {
  }
}

// With Config::batch_appends: sends all that has become due since the last Ready.
void Core::send_due() {
  if (round_due_) broadcast_heartbeat(read_only_.last());
  if (!std::exchange(append_due_, false)) return;
  for (Progress& peer : tracker_.progress) {
    if (peer.id == id() || !maybe_send_append(peer, true) || !uses(DialectOption::Pipelining)) continue;
    Message& sent = messages_.back();
    // No answer is needed to learn about lost entries: the answer to the next heartbeat leads to sending them again.
    const bool only_tells = sent.type == MessageType::MsgApp && sent.entries.empty();
    if (only_tells && peer.state == ProgressState::Replicate && !peer.paused())
      sent.context = kNeedsNoAnswer;
    send_more(peer);
  }
}

// The leader gets a reply.

void Core::on_append_reply(const Message& reply, Progress& peer) {
  const bool is_own = ask(&Rules::echoes_own_request, reply, term_);
  const Refusal refusal =
      ask(&Rules::check_reply, reply, is_own && is_of_earlier_stay(reply, peer), log_.last_index());
  if (refusal != Refusal::None) return ignore(reply, refusal);
  peer.recent_active = true;
  // The paper's heartbeat is an AppendEntries, so its reply also confirms reads.
  if (reply.round != 0 && is_own) note_heard(peer, reply.round);
  if (reply.heartbeat || reply.reject) peer.unanswered = 0;
  if (reply.reject) return on_append_rejected(reply, peer);
  on_append_succeeded(reply, peer);
}

// On success: update nextIndex and matchIndex, and see whether that commits entries.
void Core::on_append_succeeded(const Message& reply, Progress& peer) {
  const bool pipelines = uses(DialectOption::Pipelining);
  const bool is_news = !pipelines ? raise_indexes(reply, peer) : raise_pipelined(reply, peer);
  report(&Reporter::append_succeeded, reply, peer, is_news);
  if (!is_news) return;
  resume_flow(reply, peer);
  const bool has_committed = on_match_advanced(peer);
  follow_up(peer, has_committed);
}

// On a rejection: decrement nextIndex and retry.
void Core::on_append_rejected(const Message& rejection, Progress& peer) {
  const Index old_next = peer.next;
  const bool pipelines = uses(DialectOption::Pipelining);
  const bool is_news = !pipelines ? lower_next_index(rejection, peer) : lower_pipelined(rejection, peer);
  if (!is_news) return report(&Reporter::rejection_outdated, rejection, peer, old_next);
  const Index lowered = peer.next;
  if (!ask(&Rules::retries, rejection, old_next)) return;  // only a changed rule says no
  report(&Reporter::retry, rejection, peer, old_next, lowered);
  maybe_send_append(peer, true);
}

// The paper's version. Both functions return false if the reply is outdated.

// Figure 2: "If successful: update nextIndex and matchIndex for follower".
bool Core::raise_indexes(const Message& reply, Progress& peer) {
  const Index matched = ask(&Rules::match_index, reply);
  const bool confirms_guess = peer.end_probe_at(reply.index);
  // A late reply lowers nothing.
  if (matched <= peer.match && reply.index < peer.next && !confirms_guess) return false;
  peer.match = std::max(peer.match, matched);        // matchIndex
  peer.next = std::max(peer.next, reply.index + 1);  // nextIndex
  return true;
}

// Figure 2: "If AppendEntries fails because of log inconsistency: decrement nextIndex".
bool Core::lower_next_index(const Message& rejection, Progress& peer) {
  if (is_expected(rejection, peer)) return false;
  const Index next = ask(&Rules::next_index, rejection, log_, uses(DialectOption::FastBacktracking));
  if (!peer.awaits_reply_about(rejection.index)) return false;
  // nextIndex stays above matchIndex, unless the follower has lost its log.
  const Index lowest = rejection.index > peer.match ? peer.match + 1 : Index(1);
  peer.next = std::clamp(next, lowest, rejection.index);  // nextIndex
  peer.probe_from_next();
  return true;
}

// etcd's version. With pipelining, nextIndex has advanced when the entries were sent.

// Raises matchIndex. A reply that raises nothing is news only to a probe, whose guess it confirms.
bool Core::raise_pipelined(const Message& reply, Progress& peer) {
  const Index matched = ask(&Rules::match_index, reply);
  return peer.maybe_update(matched) || (peer.state == ProgressState::Probe && matched == peer.match);
}

// Lowers nextIndex, and stops streaming until a probe has found where the logs match.
bool Core::lower_pipelined(const Message& rejection, Progress& peer) {
  if (is_expected(rejection, peer)) return false;
  // It is late, or the follower has lost entries. Retrying at once would loop at the speed of the network.
  if (config_.fixes.has("patient_probes") && rejection.index <= peer.match) return false;
  const Index next = ask(&Rules::next_index, rejection, log_, uses(DialectOption::FastBacktracking));
  if (!peer.maybe_decrease(rejection.index, next - 1)) return false;
  if (peer.state == ProgressState::Replicate) {
    peer.become_probe();
    if (config_.fixes.has("number_setbacks")) ++peer.setbacks;
  }
  return true;
}

// Beyond Figure 2, in both dialects.

// Flow control. In etcd, a leader probes with one request at a time until the logs match,
// and then streams entries within a window.
void Core::resume_flow(const Message& reply, Progress& peer) {
  if (!uses(DialectOption::Pipelining)) {
    peer.unanswered = 0;
    peer.flow_paused = false;
  }
  if (peer.state == ProgressState::Replicate) {
    peer.inflights.free_to(ask(&Rules::acknowledged_through, reply, peer));
  } else if (peer.state == ProgressState::Probe) {
    if (uses(DialectOption::Pipelining) && !is_before_setback(reply, peer)) peer.become_replicate();
  } else if (peer.match + 1 >= log_.first_index()) {
    // The peer's log connects to ours again, whether or not the snapshot did it (etcd 10308).
    peer.become_probe();
    peer.become_replicate();
  }
}

// Does what has waited for this peer: more entries, a leadership transfer, or the leader's own exit.
void Core::follow_up(Progress& peer, bool has_committed) {
  // If a request to all peers is due, it will carry what this peer lacks.
  if (peer.id != id() && !append_due_) {
    if (!has_committed && config_.announce_commits && peer.can_bump_commit(log_.committed()))
      maybe_send_append(peer, true);
    send_more(peer);
  }
  if (peer.id == lead_transferee_ && peer.match == log_.last_index()) send_timeout_now(peer.id);
  if (is_leaving() && log_.committed() >= farewell_) leave();
}

// Whether the leader has reacted to this mismatch already, by probing or with a snapshot.
// The paper's heartbeats are rejected until that snapshot has arrived.
bool Core::is_expected(const Message& rejection, const Progress& peer) const {
  return is_before_setback(rejection, peer) ||
         (peer.state == ProgressState::Snapshot && !uses(DialectOption::SeparateHeartbeats));
}

// Whether the request was sent before the leader last went back to probing this member.
bool Core::is_before_setback(const Message& reply, const Progress& peer) const {
  return config_.fixes.has("number_setbacks") && reply.context > kNeedsNoAnswer &&
         reply.context != peer.stamp() && ask(&Rules::echoes_own_request, reply, term_);
}

}  // namespace raftarium::raft
