#include <algorithm>
#include <span>

#include "base/check.h"
#include "raft/storage.h"

namespace raftarium::raft {

namespace {

// A chunk may keep this many bytes of compacted entries. Copying it for fewer is not worth the time.
constexpr std::uint64_t kMaxCompactedBytes = 1U << 20U;

// Replaces the chunk by a copy whose entries before `first` are empty, if that frees enough memory.
void release_before(Index first, std::shared_ptr<PackedEntries>& chunk) {
  std::uint64_t bytes = 0;
  for (Index index = chunk->first(); index < first; ++index) bytes += chunk->entry_size(index);
  if (bytes <= kMaxCompactedBytes) return;
  auto lighter = std::make_shared<PackedEntries>(chunk->first());
  base::BytesArena payloads(chunk->small_total());
  for (Index index = chunk->first(); index < chunk->end(); ++index) {
    Entry entry = chunk->entry(index, payloads);
    if (index < first) entry.data = {};
    lighter->push(entry);
  }
  chunk = std::move(lighter);
}

}  // namespace

const char* describe(StorageError error) {
  switch (error) {
    case StorageError::None:
      return "ok";
    case StorageError::Compacted:
      return "requested index is unavailable due to compaction";
    case StorageError::Unavailable:
      return "requested entry at index is unavailable";
    case StorageError::SnapshotTemporarilyUnavailable:
      return "snapshot is temporarily unavailable";
  }
  return "unknown";
}

Storage::InitialState MemoryStorage::initial_state() const { return {hard_state_, snapshot_->conf_state}; }

Index MemoryStorage::first_index() const { return base_.index + 1; }
Index MemoryStorage::last_index() const { return last_; }

const PackedEntries& MemoryStorage::chunk_of(Index index) const {
  if (index >= last_chunk_->first()) return *last_chunk_;
  return *full_[(index - full_.front()->first()) / PackedEntries::kCapacity];
}

Storage::TermResult MemoryStorage::term(Index index) const {
  if (index < base_.index) return {Term(), StorageError::Compacted};
  if (index > last_) return {Term(), StorageError::Unavailable};
  return {index == base_.index ? base_.term : chunk_of(index).term(index)};
}

Storage::EntriesResult MemoryStorage::entries(Index low, Index high, std::uint64_t max_size) const {
  CHECK(low <= high, low, " > ", high);
  if (low <= base_.index) return {{}, StorageError::Compacted};
  if (high > last_ + 1) return {{}, StorageError::Unavailable};
  std::uint64_t size = 0;
  std::size_t small_bytes = 0;
  Index end = low;
  for (; end < high; ++end) {
    const PackedEntries& chunk = chunk_of(end);
    size += chunk.entry_size(end);
    if (end > low && size > max_size) break;
    small_bytes += chunk.small_bytes(end);
  }
  if (end == low) return {};
  base::BytesArena payloads(small_bytes);
  EntryArena found(end - low);
  for (Index index = low; index < end; ++index) found.push(chunk_of(index).entry(index, payloads));
  return {found.all()};
}

Storage::SnapshotResult MemoryStorage::snapshot() const { return {snapshot_}; }

PackedEntries& MemoryStorage::writable_chunk() {
  if (last_chunk_.use_count() > 1) last_chunk_ = std::make_shared<PackedEntries>(*last_chunk_);
  return *last_chunk_;
}

PackedEntries& MemoryStorage::begin_chunk() {
  if (last_chunk_ == nullptr || last_chunk_->full()) {
    const std::size_t like_the_last = last_chunk_ == nullptr ? 0 : last_chunk_->small_total();
    if (last_chunk_ != nullptr) full_.append(std::move(last_chunk_));
    last_chunk_ = std::make_shared<PackedEntries>(last_ + 1, like_the_last);
  }
  return writable_chunk();
}

void MemoryStorage::truncate_from(Index index) {
  std::size_t keep = full_.size();
  while (last_chunk_ != nullptr && last_chunk_->first() >= index) {
    last_chunk_ = keep > 0 ? full_[keep - 1] : nullptr;
    if (keep > 0) --keep;
  }
  full_.truncate(keep);
  if (last_chunk_ != nullptr && last_chunk_->end() > index) writable_chunk().truncate(index);
  last_ = index - 1;
}

void MemoryStorage::truncate(Index first) {
  CHECK(first > base_.index, "truncation from ", first, " of a log that starts after ", base_.index);
  if (first <= last_) truncate_from(first);
}

void MemoryStorage::append_several(const Entries& entries) {
  if (entries.empty() || entries.back().index <= base_.index) return;
  std::size_t from = 0;
  if (entries.front().index <= base_.index) from = base_.index + 1 - entries.front().index;
  const Index first = entries[from].index;
  CHECK(first <= last_ + 1, "entries from ", first, " leave a gap after ", last_);
  if (first <= last_) truncate_from(first);
  for (std::span<const Entry> rest(entries.begin() + from, entries.end()); !rest.empty();) {
    const std::size_t added = open_chunk().append(rest);
    rest = rest.subspan(added);
    last_ = last_ + added;
  }
}

void MemoryStorage::push(const Entry& entry) {
  open_chunk().push(entry);
  ++last_;
}

void MemoryStorage::append(Term term, const base::Bytes& block, std::span<const EntryPlace> entries) {
  while (!entries.empty()) {
    const std::size_t added = open_chunk().append(term, block, entries);
    entries = entries.subspan(added);
    last_ = last_ + added;
  }
}

StorageError MemoryStorage::apply_snapshot(std::shared_ptr<const Snapshot> snapshot) {
  // A snapshot at index 0 gives an empty log its first configuration.
  if (snapshot_->index >= snapshot->index && !last_.is_zero()) return StorageError::Compacted;
  snapshot_ = std::move(snapshot);
  base_ = {snapshot_->term, snapshot_->index};
  last_ = base_.index;
  full_.clear();
  last_chunk_ = nullptr;
  return StorageError::None;
}

StorageError MemoryStorage::create_snapshot(Index index, const ConfState& conf_state, base::Bytes data) {
  return create_snapshot({index, Term(), conf_state, std::move(data)});
}

StorageError MemoryStorage::create_snapshot(Snapshot snapshot) {
  if (snapshot.index <= snapshot_->index || snapshot.index < base_.index) return StorageError::Compacted;
  CHECK(snapshot.index <= last_, "snapshot at ", snapshot.index, " beyond the last index ", last_);
  snapshot.term = term(snapshot.index).term;
  snapshot_ = std::make_shared<const Snapshot>(std::move(snapshot));
  return StorageError::None;
}

StorageError MemoryStorage::compact(Index index) {
  if (index <= base_.index) return StorageError::Compacted;
  CHECK(index <= last_, "compaction at ", index, " beyond the last index ", last_);
  base_ = {term(index).term, index};
  // A new vector, because drop_prefix() would keep up to 63 removed chunks alive, with all their payloads.
  decltype(full_) kept;
  for (Chunk chunk : full_) {
    if (chunk->end() <= index + 1) continue;
    release_before(index + 1, chunk);
    kept.append(std::move(chunk));
  }
  full_ = std::move(kept);
  if (last_chunk_->end() <= index + 1) {
    last_chunk_ = nullptr;
  } else {
    release_before(index + 1, last_chunk_);
  }
  return StorageError::None;
}

}  // namespace raftarium::raft
