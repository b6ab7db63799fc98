// Heartbeats (§5.2). The paper's is an AppendEntries. etcd's is a message of its own, which stays small, and whose
// reply promises nothing about the log.

#include "raft/reporter.h"

namespace raftarium::raft {

// Heartbeats are numbered only if a lease or waiting reads need to know which ones were answered.
void Core::send_heartbeats() {
  broadcast_heartbeat(config_.check_quorum || !read_only_.empty() ? read_only_.last() : 0);
}

void Core::broadcast_heartbeat(std::uint64_t round) {
  report(&Reporter::heartbeats_sent);
  round_due_ = false;
  for (Progress& peer : tracker_.progress) {
    if (peer.id == id()) continue;
    if (!uses(DialectOption::SeparateHeartbeats)) {
      send_append_as_heartbeat(peer, round);
      continue;
    }
    Message& heartbeat = send(MessageType::MsgHeartbeat, peer.id);
    heartbeat.commit = peer.sent_commit = ask(&Rules::heartbeat_commit, peer, log_.committed());
    // A joiner must know how far it has to catch up.
    if (config_.fixes.has("join_caught_up") && heartbeat.commit < log_.committed())
      heartbeat.reject_hint = log_.committed();
    heartbeat.context = round;
  }
}

// Figure 2's heartbeat: an empty AppendEntries. If the follower lacks entries, it carries
// them, and is the retry of whatever was lost (§5.3).
void Core::send_append_as_heartbeat(Progress& peer, std::uint64_t round) {
  peer.flow_paused = peer.unanswered == peer.inflights.capacity();
  if (!maybe_send_append(peer, true)) {
    // The window is full until the peer replies, or it waits for a snapshot. Its timer must not run out meanwhile.
    const Index prev = std::min(std::max(peer.next, log_.first_index()) - 1, log_.last_index());
    send_append(peer, {log_.term_or_zero(prev), prev}).heartbeat = true;
  }
  if (messages_.back().type == MessageType::MsgApp) messages_.back().round = round;
}

// etcd's heartbeat, at its receiver.
void Core::on_heartbeat(const Message& heartbeat) {
  // It announces only entries that this member has acknowledged. So some were lost (etcd 20269).
  if (heartbeat.commit > log_.last_index()) return ignore(heartbeat, Refusal::CommitBeyondLog);
  const Index commit = announced_commit(heartbeat);
  const Index before = log_.committed();
  log_.commit_to(commit);
  report(&Reporter::heartbeat, heartbeat, commit, before);
  send(MessageType::MsgHeartbeatResp, heartbeat.from).context = heartbeat.context;
}

void Core::on_heartbeat_reply(const Message& reply, Progress& peer) {
  peer.recent_active = true;
  peer.flow_paused = false;
  // The last probe or its reply may have been lost, so probe again.
  const bool is_behind = peer.match < log_.last_index() || peer.state == ProgressState::Probe;
  report(&Reporter::heartbeat_reply, peer, is_behind);
  if (is_behind) maybe_send_append(peer, true);
  note_heard(peer, reply.context);
}

}  // namespace raftarium::raft
