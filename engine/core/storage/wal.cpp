#include "storage/wal.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/check.h"
#include "storage/snapshot_store.h"

namespace raftarium::storage {

namespace {

constexpr std::size_t kMarksKept = 2;

// After a failed sync, pages in the cache look correct and clean although they are not on the disk. Another sync
// would not write them, so write them again to make them dirty.
base::Status rewrite(Disk& disk, File file, std::uint64_t from, std::uint64_t to) {
  std::vector<std::uint8_t> bytes(static_cast<std::size_t>(to - from));
  if (bytes.empty()) return {};
  const auto got = disk.read(file, from, bytes);
  if (!got) return got.error();
  if (*got < bytes.size()) return base::Error{"wal: the last segment became shorter while it was read"};
  return disk.write(file, from, bytes);
}

// Another ticket may have done it already, and a snapshot may even have replaced the segment since.
base::Status give_final_name(Disk& disk, std::uint64_t sequence) {
  const std::string name = segment_name(sequence);
  base::Status renamed = disk.rename(name + std::string(kTemporarySuffix), name);
  if (renamed) return renamed;
  const auto names = disk.list();
  const auto is_it_or_later = [sequence](const std::string& other) {
    return parse_segment_name(other) >= sequence;
  };
  return names && std::any_of(names->begin(), names->end(), is_it_or_later) ? base::Status() : renamed;
}

}  // namespace

base::Result<Wal> Wal::create(Disk& disk, const Identity& identity, const WalOptions& options,
                              const Mark& first, const raft::HardState& hard_state,
                              std::uint16_t needed_files) {
  Wal wal(disk, identity, options);
  wal.needed_files_ = needed_files;
  wal.hard_state_ = hard_state;
  if (auto status = wal.write_segment(1, first); !status) return status.error();
  wal.last_ = first.index;
  wal.marks_.push_back(first);
  wal.needed_snapshot_ = first.index;
  return wal;
}

base::Result<Wal> Wal::resume(Disk& disk, const WalOptions& options, const WalEnd& end,
                              const WalReplay& replay, const std::vector<Mark>& marks) {
  Wal wal(disk, replay.identity(), options);
  const auto file = disk.open(segment_name(end.sequence), true);
  if (!file) return file.error();
  base::Status status;
  if (end.torn) {
    // Fill the rest of the file with zeros, so that no part of the torn save can be mistaken for a later one.
    status = disk.truncate(*file, end.offset);
    if (status) {
      status = disk.preallocate(*file, std::max(options.segment_bytes, end.offset));
      if (options.waits_for_room && disk.is_full()) status = {};  // the segment then grows with each write
    }
  }
  if (status) status = rewrite(disk, *file, end.durable, end.offset);
  if (status) status = disk.sync(*file);
  if (!status) {
    disk.close(*file);
    return status.error();
  }
  wal.file_ = *file;
  wal.segments_ = replay.segments();
  wal.offset_ = end.offset;
  wal.head_end_ = kSegmentHeaderBytes;
  wal.chain_ = end.chain;
  wal.needed_files_ = end.needed_files;
  wal.next_save_ = end.next_save;
  wal.durable_save_ = end.next_save - 1;
  wal.last_ = replay.last_index();
  wal.hard_state_ = replay.hard_state();
  wal.marks_ = marks;
  wal.needed_snapshot_ = marks.front().index;
  wal.last_named_ = end.sequence;
  return wal;
}

base::Status Wal::close(const base::Error& why) {
  if (!failure_) failure_ = why;
  return *failure_;
}

base::Status Wal::refuse(const base::Error& why) {
  if (failure_ || !options_.waits_for_room || !disk_->is_full()) return close(why);
  no_room_ = why;
  return why;
}

void Wal::encode(const WalSave& save) {
  encoder_.begin(segments_.back().sequence, offset_, chain_, next_save_,
                 static_cast<std::uint32_t>(next_save_ - durable_save_));
  if (save.install) encoder_.snapshot(*save.install, true);
  if (save.truncate) encoder_.truncate(*save.truncate);
  encoder_.entries(save.entries);
  if (!save.hard_state.is_empty()) encoder_.hard_state(save.hard_state);
  if (save.snapshot) encoder_.snapshot(*save.snapshot, false);
  encoder_.finish();
}

void Wal::note(const WalSave& save) {
  if (save.install) last_ = save.install->index;
  if (save.truncate) last_ = *save.truncate - 1;
  if (!save.entries.empty()) last_ = save.entries.back().index;
  if (!save.hard_state.is_empty()) hard_state_ = save.hard_state;
  for (const auto& mark : {save.install, save.snapshot}) {
    if (!mark) continue;
    marks_.push_back(*mark);
    if (marks_.size() > kMarksKept) marks_.erase(marks_.begin());
    marked_.push_back({last_save(), marks_.front().index});
  }
}

base::Status Wal::append(const WalSave& save) {
  if (!save.snapshot) return write(save);
  // Nobody repeats the mark of a snapshot, so it neither begins nor ends a wait for room.
  std::optional<base::Error> waiting = no_room_;
  base::Status status = write(save);
  no_room_ = std::move(waiting);
  return status;
}

base::Status Wal::write(const WalSave& save) {
  if (failure_) return *failure_;
  encode(save);
  if (offset_ > head_end_ && offset_ + encoder_.bytes().size() > options_.segment_bytes) {
    if (auto status = cut(); !status) return refuse(status.error());
    encode(save);
  }
  if (auto status = disk_->write(file_, offset_, encoder_.bytes()); !status) {
    const base::Status refused = refuse(status.error());
    // Remove what was written of the save, because a shorter one may take its place.
    if (!failure_) status = disk_->truncate(file_, offset_);
    return status ? refused : close(status.error());
  }
  no_room_.reset();
  offset_ += encoder_.bytes().size();
  chain_ = encoder_.chain();
  ++next_save_;
  note(save);
  return {};
}

void Wal::close_retired() {
  if (syncing_ > 0 || !unnamed_.empty()) return;
  for (const File file : retired_) disk_->close(file);
  retired_.clear();
}

// Readers take a segment for complete once the next one has its name. So the older one must be durable first, and also
// the beginning of the new one.
base::Status Wal::SyncTicket::run(Disk& disk) const {
  base::Status status;
  for (const NewSegment& segment : segments) {
    if (status) status = disk.sync(segment.before);
    if (status) status = disk.sync(segment.file);
    if (status) status = give_final_name(disk, segment.sequence);
    if (status) status = disk.sync_directory();
  }
  if (segments.empty()) status = disk.sync(file);
  if (status && votes) status = disk.sync(*votes);
  if (own_disk != nullptr && own_disk != &disk) return status;
  // A second sync proves nothing after a failed one.
  if (receipt && receipt->value_or(base::Status())) *receipt = status;
  return status;
}

void Wal::note_durable(std::uint64_t save) {
  durable_save_ = std::max(durable_save_, save);
  while (!marked_.empty() && marked_.front().save <= durable_save_) {
    needed_snapshot_ = marked_.front().needed_snapshot;
    marked_.erase(marked_.begin());
  }
}

base::Status Wal::finish_sync(const SyncTicket& ticket, const base::Status& result) {
  CHECK(syncing_ > 0, "a ticket is finished twice");
  if (result && !failure_ && ticket.receipt) {
    const base::Status actual = *ticket.receipt ? **ticket.receipt : ticket.run(*disk_);
    if (!actual) return finish_sync(ticket, actual);
  }
  --syncing_;
  if (result && !ticket.segments.empty()) {
    last_named_ = std::max(last_named_, ticket.segments.back().sequence);
    std::erase_if(unnamed_, [this](const NewSegment& segment) { return segment.sequence <= last_named_; });
  }
  close_retired();
  if (failure_) return *failure_;
  if (!result) return close(result.error());
  note_durable(ticket.save);
  return {};
}

base::Status Wal::sync() {
  if (failure_) return *failure_;
  const SyncTicket ticket = begin_sync();
  return finish_sync(ticket, ticket.run(*disk_));
}

// A segment gets its final name only once its header and first save are durable. No other save in it counts as durable
// before the name is.
base::Status Wal::write_segment(std::uint64_t sequence, const std::optional<Mark>& install) {
  SegmentHeader header;
  header.sequence = sequence;
  header.first_index = last_ + 1;
  header.identity = identity_;
  header.first_save = next_save_;
  header.chain = chain_;
  header.needed_files = needed_files_;
  // The first save repeats the state that would be lost when older segments are removed.
  encoder_.begin(sequence, kSegmentHeaderBytes, checksum(header), next_save_,
                 static_cast<std::uint32_t>(next_save_ - durable_save_));
  if (install) encoder_.snapshot(*install, true);
  for (const Mark& mark : marks_) encoder_.snapshot(mark, false);
  encoder_.hard_state(hard_state_);
  encoder_.finish();
  const auto header_bytes = storage::encode(header);
  std::vector<std::uint8_t> bytes(header_bytes.begin(), header_bytes.end());
  bytes.insert(bytes.end(), encoder_.bytes().begin(), encoder_.bytes().end());

  const std::string name = segment_name(sequence);
  const std::string temporary = name + std::string(kTemporarySuffix);
  const auto file = disk_->create(temporary);
  if (!file) return file.error();
  base::Status status = disk_->preallocate(*file, options_.segment_bytes);
  if (status) status = disk_->write(*file, 0, bytes);
  const bool later = options_.syncs_beside && !segments_.empty();
  if (status && !later) status = disk_->sync(*file);
  if (status && !later) status = disk_->rename(temporary, name);
  if (status && !later) status = disk_->sync_directory();
  if (!status) {
    disk_->close(*file);
    if (disk_->is_full()) static_cast<void>(disk_->remove(temporary));  // the next attempt creates it again
    return status;
  }
  if (later) unnamed_.push_back({sequence, file_, *file});
  if (!segments_.empty()) retired_.push_back(file_);
  close_retired();
  file_ = *file;
  segments_.push_back({sequence, header.first_index});
  offset_ = head_end_ = bytes.size();
  chain_ = encoder_.chain();
  ++next_save_;
  if (later) return {};
  last_named_ = sequence;
  note_durable(last_save());
  return {};
}

base::Status Wal::cut() {
  // This segment must be durable before the next one has its name, because readers take it for complete then.
  if (!options_.syncs_beside && durable_save_ + 1 < next_save_) {
    if (auto status = sync(); !status) return status;
  }
  return write_segment(segments_.back().sequence + 1, std::nullopt);
}

base::Status Wal::remove_covered(raft::Index covered) {
  if (failure_) return *failure_;
  if (removal_pending_) {
    if (auto status = disk_->sync_directory(); !status) return status;
    removal_pending_ = false;
  }
  while (begins_covered(covered)) {
    if (auto status = disk_->remove(segment_name(segments_.front().sequence)); !status) return status;
    segments_.erase(segments_.begin());
    removal_pending_ = true;
    if (auto status = disk_->sync_directory(); !status) return status;
    removal_pending_ = false;
  }
  return {};
}

void Wal::leave_covered(raft::Index covered) {
  while (begins_covered(covered)) segments_.erase(segments_.begin());
}

}  // namespace raftarium::storage
