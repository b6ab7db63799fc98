#pragma once
// The functions of BasicMember that make snapshots. Included by basic_member_inl.h.

#include <algorithm>
#include <string>
#include <utility>

#include "base/assertion.h"
#include "member/basic_member.h"
#include "storage/snapshot_file.h"

namespace raftarium::member {

template <StateMachine M>
bool BasicMember<M>::snapshot_due(raft::Index applied) const {
  const SnapshotPolicy& policy = options_.snapshot;
  if (policy.entries == 0 && policy.bytes == 0) return false;
  const raft::Snapshot& last = *storage_.snapshot().snapshot;
  const raft::Index since = std::max(last.index, snapshot_tried_);
  if (policy.beside && applied < since) return false;  // a leader's snapshot is being installed
  const std::uint64_t entries = applied - since;
  // Spread the snapshots of the members, so that they are not all slow at the same time.
  const auto in_turn = [&](std::uint64_t after) {
    return policy.beside ? after + after / 8 * (id().value() % 8) : after;
  };
  const std::uint64_t last_bytes = std::max<std::uint64_t>(last.stored_bytes, last.data.size());
  const std::uint64_t least = std::max(last_bytes / 4, std::min(last_bytes, policy.whole_to));
  if ((policy.beside || policy.in_proportion) && applied_bytes_ < in_turn(least)) return false;
  return (policy.entries > 0 && entries >= in_turn(policy.entries)) ||
         (policy.bytes > 0 && applied_bytes_ >= in_turn(policy.bytes));
}

template <StateMachine M>
base::Result<std::uint64_t> BasicMember<M>::SnapshotWork::write(storage::Disk& disk) const noexcept {
  if (auto status = storage::remove_unneeded(disk, needed); !status) return status.error();
  auto writer = storage::SnapshotWriter::begin(disk, snapshot, identity);
  if (!writer) return writer.error();
  if (auto status = no_throw("save()", [&] { return machine.save(*writer); }); !status)
    return status.error();
  if (auto status = writer->finish(); !status) return status.error();
  return writer->written();
}

template <StateMachine M>
typename BasicMember<M>::SnapshotWork BasicMember<M>::begin_snapshot() noexcept {
  RAFTARIUM_CHECK(wants_snapshot(), "no snapshot is due");
  snapshot_wanted_ = false;
  snapshot_begun_ = true;
  applied_bytes_ = 0;
  snapshot_tried_ = applied_;
  raft::Snapshot snapshot;
  snapshot.index = applied_;
  snapshot.term = node_->term_of(applied_).term;
  snapshot.conf_state = configuration();
  return {copy_machine(machine_), std::move(snapshot), identity(), storage_.needed()};
}

template <StateMachine M>
void BasicMember<M>::finish_snapshot(const SnapshotWork& work, const base::Result<std::uint64_t>& written,
                                     Output& output) {
  RAFTARIUM_CHECK(snapshot_begun_, "no snapshot was begun");
  snapshot_begun_ = false;
  if (failure_ || !keeps_disk()) return;
  // A leader may have sent a newer snapshot in the meantime, which may still wait for its sync.
  const bool is_newest = !received_ && work.snapshot.index > storage_.snapshot().snapshot->index;
  const base::Status status = !written    ? written.error()
                              : is_newest ? check_written(work.snapshot)
                                          : base::Status();
  if (is_newest && status) {
    raft::Snapshot snapshot = work.snapshot;
    snapshot.stored_bytes = *written;
    note_snapshot(work.snapshot.index, *written, storage_.adopt_snapshot(std::move(snapshot)), output);
    want_sync();  // old files are needed until the snapshot's mark is durable
  } else if (is_newest) {
    note_snapshot(work.snapshot.index, 0, status, output);
  }
  // Check for new members again, because they may still need a snapshot.
  joiner_waits_ = false;
  note_joiners(configuration());
}

template <StateMachine M>
bool BasicMember<M>::make_snapshot(Output& output) noexcept {
  joiner_waits_ = false;  // after a failure, retry_joiner_snapshot() sets it again
  return keeps_disk() && save_snapshot(node_->applied(), machine_, output);
}

template <StateMachine M>
base::Status BasicMember<M>::replace_log_by_snapshot() noexcept {
  Output output;
  settle(output);
  make_snapshot(output);
  settle(output);
  base::Status status;
  if (failure_) {
    status = *failure_;
  } else if (storage_.snapshot().snapshot->index < node_->commit()) {
    status = base::Error{output.refused_snapshots.empty() ? "committed entries still wait for the disk"
                                                          : output.refused_snapshots.back()};
  } else if (is_guarded() && options_.needs_admission && is_admitted() &&
             applied_ > options_.first->index && node_->conf_state() == raft::ConfState{.voters = {id()}}) {
    status = admission_.accept_any_first(*disk_);
  }
  crash();
  return status;
}

// Adds the machine's data. If that is too large to be held in memory, writes the snapshot's file instead.
template <StateMachine M>
base::Result<raft::Snapshot> BasicMember<M>::fill_snapshot(raft::Snapshot snapshot, const M& machine) {
  storage::HeldSnapshot held;
  if (no_throw("save()", [&] { return machine.save(held); }) && !held.overflowed()) {
    snapshot.data = base::Bytes(held.take());
    cache_machine(snapshot.data, machine);
    return snapshot;
  }
  const auto written = SnapshotWork{copy_machine(machine), snapshot, identity(), {}}.write(*disk_);
  if (!written) return written.error();
  snapshot.stored_bytes = *written;
  return snapshot;
}

template <StateMachine M>
bool BasicMember<M>::save_snapshot(raft::Index applied, const M& machine, Output& output) {
  if (failure_ || applied <= storage_.snapshot().snapshot->index) return false;
  // The configuration is already that of the leader's snapshot.
  if (received_ && config_.fixes.has("snapshot_fences_changes")) return false;
  // Reset the counters also if this fails, so that a full disk is not tried again at once.
  applied_bytes_ = 0;
  snapshot_tried_ = applied;
  auto snapshot = fill_snapshot({applied, storage_.term(applied).term, configuration()}, machine);
  const std::uint64_t bytes =
      snapshot ? std::max<std::uint64_t>(snapshot->stored_bytes, snapshot->data.size()) : 0;
  const base::Status status = !snapshot ? snapshot.error()
                              : snapshot->stored_bytes > 0
                                  ? storage_.adopt_snapshot(std::move(*snapshot))
                                  : storage_.create_snapshot(applied, snapshot->conf_state, snapshot->data);
  note_snapshot(applied, bytes, status, output);
  if (status) want_sync();  // with SnapshotPolicy::beside and syncs_beside, its mark is not durable yet
  return status.ok();
}

template <StateMachine M>
raft::Refusal BasicMember<M>::step_known_snapshot(const raft::Message& message) {
  const raft::Refusal refusal = node_->step(message);
  if (config_.dialect.has(raft::DialectOption::SkipKnownSnapshots)) return refusal;
  const raft::Snapshot& snapshot = *message.snapshot;
  const bool is_accepted = message.term == node_->term() && snapshot.index <= node_->commit() &&
                           node_->term_of(snapshot.index).term == snapshot.term;
  if (is_accepted && (offered_ == nullptr || offered_->index < snapshot.index)) offered_ = message.snapshot;
  return refusal;
}

// Figure 13, steps 5 and 6: the snapshot replaces the entries that it covers, and the later ones stay.
template <StateMachine M>
void BasicMember<M>::save_offered_snapshot(Output& output) {
  if (node_->applied() < offered_->index) return;
  const std::shared_ptr<const raft::Snapshot> snapshot = std::exchange(offered_, nullptr);
  if (received_ || snapshot->index <= storage_.snapshot().snapshot->index) return;
  if (options_.snapshot.beside) {
    snapshot_wanted_ = true;
  } else if (snapshot->stored_bytes > 0 || !restore(*snapshot)) {
    make_snapshot(output);  // the leader's file may be gone by now
  } else {
    note_snapshot(snapshot->index, snapshot->data.size(),
                  storage_.create_snapshot(snapshot->index, snapshot->conf_state, snapshot->data), output);
    note_joiners(configuration());  // it may be older than a member that this one has added since
  }
}

template <StateMachine M>
void BasicMember<M>::cache_machine(const base::Bytes& snapshot, const M& machine) {
  const std::uint64_t least = simulated_ ? simulated_->cache_from_bytes : 0;
  if (least > 0 && snapshot.size() >= least)
    cached_ = std::make_shared<const Cached>(Cached{snapshot, copy_machine(machine)});
}

// The first entry to keep in the log after a snapshot.
template <StateMachine M>
raft::Index BasicMember<M>::first_kept(raft::Index snapshot) const {
  const SnapshotPolicy& policy = options_.snapshot;
  const raft::Index first = storage_.first_index();
  std::uint64_t bytes = 0;
  raft::Index kept = snapshot + 1;
  while (kept > first && snapshot + 1 - kept < policy.keep_entries) {
    if (policy.keep_bytes > 0)
      bytes += storage_.entries(kept - 1, kept, raft::kNoLimit).entries.front().size();
    if (bytes > policy.keep_bytes) break;
    kept = kept - 1;
  }
  return kept;
}

template <StateMachine M>
void BasicMember<M>::note_snapshot(raft::Index index, std::uint64_t bytes, const base::Status& status,
                                   Output& output) {
  if (storage_.failed()) fail(*storage_.failure());
  if (!status) {
    if (!storage_.failed()) output.refused_snapshots.push_back(status.error().message);
    return;
  }
  raft::Index first = storage_.first_index();
  if (const raft::Index kept = first_kept(index); kept > first) {
    forgotten_to_ = kept - 1;
    first = kept;
    if (!options_.snapshot.beside) forget(~std::uint64_t{0});
  }
  output.compactions.push_back({{storage_.term(index).term, index}, bytes, first});
}

// Removes at most `at_most` entries, because freeing a long log at once would delay many writes.
template <StateMachine M>
void BasicMember<M>::forget(std::uint64_t at_most) {
  const raft::Index last_gone = storage_.first_index() - 1;
  if (forgotten_to_ <= last_gone) return;
  storage_.compact(forgotten_to_ - last_gone > at_most ? last_gone + at_most : forgotten_to_);
}

// A new member may need a snapshot, which must be from after it was added. If the log still reaches back to the first
// snapshot, none is needed.
template <StateMachine M>
void BasicMember<M>::note_joiners(const raft::ConfState& configuration) {
  const raft::Snapshot& newest = *storage_.snapshot().snapshot;
  if (newest.index == options_.first->index) return;
  for (const auto* ids : {&configuration.voters, &configuration.learners, &configuration.voters_outgoing}) {
    // A joiner that is being removed again still counts for the joint configuration's old majority.
    if (ids == &configuration.voters_outgoing && !config_.fixes.has("retry_joiner_snapshot")) return;
    for (const raft::NodeId id : *ids)
      joiner_waits_ = joiner_waits_ || !newest.conf_state.has(id) || newest.index < node_->added_at(id);
  }
}

// The leader sends a new member nothing until it has a snapshot that includes that member. So one failed sync would
// keep the member behind for good, although it counts for the majority. Retrying once per election timeout, and not
// with each entry, spares a disk that keeps failing.
template <StateMachine M>
bool BasicMember<M>::retry_joiner_snapshot() {
  if (options_.snapshot.beside) {
    if (!snapshot_begun_) note_joiners(configuration());  // make_snapshot() may have failed
    if (joiner_waits_) snapshot_wanted_ = true;
    return joiner_waits_ && wants_snapshot();
  }
  const bool has_failed = snapshot_tried_ > storage_.snapshot().snapshot->index;
  if (has_failed && !received_ && config_.fixes.has("retry_joiner_snapshot")) note_joiners(configuration());
  return owes_snapshot();
}

template <StateMachine M>
void BasicMember<M>::snapshot_if_due(Output& output) {
  if (options_.snapshot.beside) {
    if ((joiner_waits_ && applied_ > snapshot_tried_) || snapshot_due(node_->applied()))
      snapshot_wanted_ = true;
  } else if (owes_snapshot() || snapshot_due(node_->applied())) {
    make_snapshot(output);
  }
}

}  // namespace raftarium::member
