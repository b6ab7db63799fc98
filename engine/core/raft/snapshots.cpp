// InstallSnapshot (§7, Figure 13). The member makes snapshots and compacts the log (member/member_snapshots_inl.h).

#include "raft/reporter.h"

namespace raftarium::raft {

// InstallSnapshot, at its receiver. Its term has been checked, and the snapshot is complete.
void Core::on_install_snapshot(const Message& request) {
  if (request.snapshot == nullptr) return ignore(request, Refusal::LogMismatch);
  if (request.snapshot->index > kMaxIndex) return ignore(request, Refusal::IndexBeyondReason);
  restore(request.snapshot);
  reply_to_append(request, log_.committed());
}

void Core::restore(const std::shared_ptr<const Snapshot>& snapshot) {
  const Index commit = log_.committed();
  if (snapshot->index <= commit) return report(&Reporter::snapshot_covered, *snapshot, commit);
  if (!snapshot->conf_state.has(id())) return report(&Reporter::snapshot_checked, *snapshot, false);
  // 6. If the log has the snapshot's last entry, keep the entries that follow it. As in
  // etcd, the earlier ones stay too, until the member compacts them.
  if (!ask(&Rules::installs_snapshot, log_, *snapshot)) {
    if (log_.matches({snapshot->term, snapshot->index})) log_.commit_to(snapshot->index);
    return report(&Reporter::snapshot_covered, *snapshot, commit);
  }
  const Tracker empty(config_.max_inflight_msgs, config_.max_inflight_bytes);
  auto configured = restore_configuration(empty, snapshot->index, snapshot->conf_state);
  if (!configured) return report(&Reporter::change_refused, Refusal::BadConfChange);
  // 7. Discard the log. 8. Load the configuration; the next Ready resets the state machine.
  log_.restore(snapshot);
  switch_to(std::move(*configured), snapshot->index);
  report(&Reporter::snapshot_checked, *snapshot, true);
}

void Core::snapshot_durable(const Snapshot& snapshot) {
  log_.tail().stable_snapshot_to(snapshot.index);
  applied_to(snapshot.index, 0);
}

// For a follower whose next entry the leader has compacted.
bool Core::maybe_send_snapshot(Progress& peer) {
  // The peer seems to be down. A separate heartbeat will show when it is back.
  if (!peer.recent_active && uses(DialectOption::SeparateHeartbeats)) return false;
  const auto found = log_.snapshot();
  if (found.error != StorageError::None) return false;
  // Nothing is compacted, so the peer has acknowledged entries beyond this log. No snapshot can help with that.
  if (found.snapshot->is_empty() && log_.first_index() == Index(1)) return false;
  CHECK(!found.snapshot->is_empty(), "the log is compacted but there is no snapshot");
  // The peer would reject a snapshot whose configuration does not include it. A newer snapshot will.
  if (!found.snapshot->conf_state.has(peer.id)) return false;
  // An older snapshot includes a former member with this id. The peer would campaign in its place.
  if (found.snapshot->index < peer.added_at) return false;
  report(&Reporter::snapshot_sent, peer, *found.snapshot);
  peer.become_snapshot(found.snapshot->index);
  Message& request = send(MessageType::MsgSnap, peer.id);
  if (config_.fixes.has("number_stays")) request.context = peer.stamp();
  request.snapshot = found.snapshot;
  return true;
}

void Core::on_snapshot_status(const Message& message, Progress& peer) {
  if (peer.state != ProgressState::Snapshot) return;
  if (message.reject) peer.pending_snapshot = Index();
  peer.become_probe();
  // Give the peer time to install the snapshot. Continue when it answers this or the next heartbeat.
  peer.flow_paused = true;
}

}  // namespace raftarium::raft
