#include "storage/durable_storage.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "storage/snapshot_store.h"
#include "storage/wal_format.h"
#include "storage/wal_reader.h"

namespace raftarium::storage {

namespace {

base::Status remove_old_snapshots(Disk& disk, raft::Index oldest) {
  const auto names = disk.list();
  if (!names) return names.error();
  for (const Mark& mark : list_snapshots(*names)) {
    if (mark.index >= oldest) continue;
    if (auto status = disk.remove(snapshot_name(mark)); !status) return status;
  }
  return {};
}

}  // namespace

Save save_of(const raft::Ready& ready) {
  return {ready.hard_state, ready.entries, ready.snapshot, ready.must_sync || ready.snapshot != nullptr};
}

Save save_of(const raft::Message& storage_append) {
  CHECK(storage_append.type == raft::MessageType::MsgStorageAppend, raft::describe(storage_append.type));
  Save save;
  save.hard_state = {storage_append.term, storage_append.vote, storage_append.commit};
  save.entries = storage_append.entries;
  save.snapshot = storage_append.snapshot;
  return save;
}

base::Status DurableStorage::check(const Save& save) const {
  for (const raft::Entry& entry : save.entries) {
    if (entry.data.size() > kMaxEntryBytes) {
      return base::Error{"entry " + std::to_string(entry.index.value()) + ": expected at most " +
                         std::to_string(kMaxEntryBytes) + " bytes, got " +
                         std::to_string(entry.data.size())};
    }
  }
  return {};
}

// Writes the complete file before the save that refers to it, so a crash in between leaves only a useless file. In
// the other order, the commit index could be durable without its snapshot (etcd 8935).
base::Status DurableStorage::install(const raft::Snapshot& snapshot) {
  // A follower that always catches up by snapshot never makes its own. After an error, the next call tries again.
  if (!leaves_unneeded_) static_cast<void>(remove_old_files());
  // A large snapshot already has its file.
  if (snapshot.stored_bytes > 0 && wal_.syncs_beside()) return {};
  base::Status status;
  if (snapshot.stored_bytes == 0) status = write_snapshot_file(*disk_, snapshot, identity_);
  if (status) status = disk_->sync_directory();
  if (!status) return wal_.refuse(status.error());
  return {};
}

base::Status DurableStorage::append(const Save& save) {
  if (failed()) return *failure();
  if (save.empty()) return {};
  if (auto status = check(save); !status) return status;
  WalSave record;
  record.hard_state = save.hard_state;
  record.entries = save.entries;
  raft::Index last = wal_.last_index();
  if (save.snapshot != nullptr) {
    if (auto status = install(*save.snapshot); !status) return status;
    record.install = Mark{save.snapshot->term, save.snapshot->index};
    last = save.snapshot->index;
  }
  if (!save.entries.empty()) {
    const raft::Index first = save.entries.front().index;
    CHECK(first <= last + 1, "entries from ", first, " leave a gap after ", last);
    if (first <= last) record.truncate = first;
  }
  if (auto status = write(record); !status) return status;
  pending_.push_back({wal_.last_save(), save});
  return take_in_durable();  // if this save began a new segment, the last one has been synced
}

base::Status DurableStorage::write(WalSave& record) {
  if (log_lacks_vote_ && record.hard_state.is_empty()) record.hard_state = hard_state();
  base::Status status = wal_.append(record);
  if (status) log_lacks_vote_ = false;
  if (status || failed()) return status;
  // It may have synced the full segment before it found no room for the next.
  if (auto taken = take_in_durable(); !taken) return taken;
  return status;
}

void DurableStorage::take_in(const Save& save) {
  if (save.snapshot != nullptr) memory_.apply_snapshot(save.snapshot);
  memory_.append(save.entries);
  if (!save.hard_state.is_empty()) memory_.set_hard_state(save.hard_state);
}

base::Status DurableStorage::take_in_durable() {
  std::size_t done = 0;
  while (done < pending_.size() && pending_[done].number <= wal_.durable_save())
    take_in(pending_[done++].save);
  pending_.erase(pending_.begin(), pending_.begin() + static_cast<std::ptrdiff_t>(done));
  return repeat_votes();
}

// Messages that depend on a new term or vote leave only after this.
base::Status DurableStorage::repeat_votes() {
  if (!votes_ || syncs_votes_) return {};
  const raft::HardState& state = hard_state();
  VoteRecord record = votes_->newest();
  const std::uint64_t durable = wal_.durable_save();
  if (record.term == state.term && record.vote == state.vote && record.save <= durable) {
    // Nothing depends on this write, and the next sync repeats it.
    if (noted_save_ && std::exchange(*noted_save_, durable) != durable)
      static_cast<void>(votes_->note_durable(durable));
    return {};
  }
  record.term = state.term;
  record.vote = state.vote;
  record.save = durable;
  if (auto status = votes_->write(record); !status) return wal_.close(status.error());
  return {};
}

// Has the ticket sync new votes, too. repeat_votes() would have to wait for the disk.
Wal::SyncTicket DurableStorage::begin_sync() {
  Wal::SyncTicket ticket = wal_.begin_sync();
  if (!votes_ || !wal_.syncs_beside()) return ticket;
  // Until an earlier ticket has synced its copy, the other copy is the only durable one.
  if (syncs_votes_) {
    ticket.votes = votes_->file();
    return ticket;
  }
  const auto last = std::find_if(pending_.rbegin(), pending_.rend(), [](const Pending& pending) {
    return !pending.save.hard_state.is_empty();
  });
  if (last == pending_.rend()) return ticket;
  VoteRecord record = votes_->newest();
  const raft::HardState& state = last->save.hard_state;
  if (record.term == state.term && record.vote == state.vote) return ticket;
  record.term = state.term;
  record.vote = state.vote;
  record.save = wal_.durable_save();
  if (!votes_->put_copy(record)) return ticket;  // repeat_votes() tries again, and reports the error
  syncs_votes_ = true;
  ticket.votes = votes_->file();
  return ticket;
}

base::Status DurableStorage::finish_sync(const Wal::SyncTicket& ticket, const base::Status& result) {
  if (auto status = wal_.finish_sync(ticket, result); !status) return status;
  if (ticket.votes) syncs_votes_ = false;
  if (leaves_unneeded_) wal_.leave_covered(wal_.needed_snapshot());
  return take_in_durable();
}

base::Status DurableStorage::save(const Save& save) {
  if (auto status = append(save); !status) return status;
  if (save.empty() || !save.must_sync) return {};
  const Wal::SyncTicket ticket = begin_sync();
  return finish_sync(ticket, ticket.run(*disk_));
}

bool DurableStorage::is_blank() const {
  const raft::Snapshot& start = *snapshot().snapshot;
  return hard_state().term.is_zero() && start.term.is_zero() && last_index() == start.index;
}

base::Status DurableStorage::create_snapshot(raft::Index index, const raft::ConfState& conf_state,
                                             base::Bytes data) {
  if (failed()) return *failure();
  CHECK(index > memory_.snapshot().snapshot->index && index <= last_index(), "snapshot at ", index);
  raft::Snapshot snapshot{index, memory_.term(index).term, conf_state, std::move(data)};
  // Nothing depends on the file until its mark is in the log, so a full disk costs only this snapshot.
  if (auto status = write_snapshot_file(*disk_, snapshot, identity_); !status) return status;
  // If the directory cannot be synced, the next segment would not be safe either, so close the log.
  if (auto status = disk_->sync_directory(); !status) return wal_.close(status.error());
  return mark(std::move(snapshot));
}

base::Status DurableStorage::adopt_snapshot(raft::Snapshot snapshot) {
  if (failed()) return *failure();
  CHECK(snapshot.index > memory_.snapshot().snapshot->index && snapshot.index <= last_index(),
        "snapshot at ", snapshot.index);
  if (!wal_.syncs_beside()) {
    if (auto status = disk_->sync_directory(); !status) return wal_.close(status.error());
  }
  return mark(std::move(snapshot));
}

base::Status DurableStorage::mark(raft::Snapshot snapshot) {
  WalSave record;
  record.snapshot = Mark{snapshot.term, snapshot.index};
  if (auto status = write(record); !status) {
    if (!failed())
      static_cast<void>(disk_->remove(snapshot_name(*record.snapshot)));  // the log needs the room
    return status;
  }
  const bool later = wal_.syncs_beside() && leaves_unneeded_;
  if (!later) {
    const Wal::SyncTicket ticket = begin_sync();
    if (auto status = finish_sync(ticket, ticket.run(*disk_)); !status) return status;
  }
  memory_.create_snapshot(std::move(snapshot));
  return leaves_unneeded_ ? base::Status() : remove_old_files();
}

base::Status DurableStorage::remove_old_files() {
  const raft::Index oldest = wal_.needed_snapshot();
  if (auto status = remove_old_snapshots(*disk_, oldest); !status) return status;
  return wal_.remove_covered(oldest);
}

base::Status remove_unneeded(Disk& disk, const Needed& needed) {
  if (auto status = remove_old_snapshots(disk, needed.snapshot); !status) return status;
  const auto names = disk.list();
  if (!names) return names.error();
  const auto sequences = list_segments(*names);
  if (!sequences) return sequences.error();
  for (const std::uint64_t sequence : *sequences) {
    if (sequence >= needed.segment) break;
    // Make the last removal durable first, even if an earlier call made it.
    if (auto status = disk.sync_directory(); !status) return status;
    if (auto status = disk.remove(segment_name(sequence)); !status) return status;
  }
  return {};
}

void DurableStorage::compact(raft::Index index) {
  CHECK(index <= memory_.snapshot().snapshot->index, "compaction at ", index, " beyond the snapshot");
  memory_.compact(index);
}

}  // namespace raftarium::storage
