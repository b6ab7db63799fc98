#pragma once
// The interface through which the core reads durable state, and an implementation in memory.

#include <memory>
#include <span>

#include "base/persistent_vector.h"
#include "raft/packed_entries.h"
#include "raft/types.h"

namespace raftarium::raft {

enum class StorageError : std::uint8_t {
  None,
  Compacted,    // older than first_index(): only a snapshot has it
  Unavailable,  // newer than last_index()
  SnapshotTemporarilyUnavailable,
};
const char* describe(StorageError error);

// Durable storage, as the core reads it. Everything that it returns must survive a crash. Invariant: entries cover
// [first_index(), last_index()] without a gap; the term of first_index() - 1 is known, and snapshot() is at least as
// new.
class Storage {
 public:
  Storage() = default;
  Storage(const Storage&) = default;
  Storage& operator=(const Storage&) = default;
  virtual ~Storage() = default;

  struct InitialState {
    HardState hard_state;
    ConfState conf_state;  // as of Config::applied: changes up to there are not handed out again
  };
  virtual InitialState initial_state() const = 0;
  virtual Index first_index() const = 0;
  virtual Index last_index() const = 0;

  struct TermResult {
    Term term;
    StorageError error = StorageError::None;
  };
  // Valid for [first_index() - 1, last_index()].
  virtual TermResult term(Index index) const = 0;

  struct EntriesResult {
    Entries entries;
    StorageError error = StorageError::None;
  };
  // Entries in [low, high), at most `max_size` bytes of them but at least one entry.
  virtual EntriesResult entries(Index low, Index high, std::uint64_t max_size) const = 0;

  struct SnapshotResult {
    std::shared_ptr<const Snapshot> snapshot;
    StorageError error = StorageError::None;
  };
  virtual SnapshotResult snapshot() const = 0;
};

// Cheap to copy: copies share their entries until one of them writes. Small payloads are copied in; large ones stay
// shared with the caller.
class MemoryStorage : public Storage {
 public:
  InitialState initial_state() const override;
  Index first_index() const override;
  Index last_index() const override;
  TermResult term(Index index) const override;
  EntriesResult entries(Index low, Index high, std::uint64_t max_size) const override;
  SnapshotResult snapshot() const override;

  void set_hard_state(const HardState& state) { hard_state_ = state; }
  const HardState& hard_state() const { return hard_state_; }

  // Appends, replacing whatever the log had from entries.front().index on. Entries at or before the
  // snapshot are dropped. REQUIRES: no gap after last_index().
  void append(const Entries& entries) {
    if (entries.size() == 1 && entries.front().index == last_ + 1) return push(entries.front());
    append_several(entries);
  }
  // Appends one entry. REQUIRES: its index is last_index() + 1.
  void push(const Entry& entry);
  // Appends entries of `term` whose payloads lie in `block`. Large payloads keep sharing it.
  void append(Term term, const base::Bytes& block, std::span<const EntryPlace> entries);

  // Removes the entries from `first` on, which must not be committed (§5.3). REQUIRES: first >= first_index().
  void truncate(Index first);

  // Replaces everything with the snapshot. Returns Compacted if the present snapshot is at least as new. An
  // empty storage also takes a snapshot at index 0, for its configuration.
  StorageError apply_snapshot(std::shared_ptr<const Snapshot> snapshot);

  // Makes a snapshot at `index` from the state machine's bytes. The log keeps its entries until compact(). Returns
  // Compacted if the present snapshot is at least as new. REQUIRES: index <= last_index().
  StorageError create_snapshot(Index index, const ConfState& conf_state, base::Bytes data);
  // Same for a finished snapshot. Only its term is filled in, from the log.
  StorageError create_snapshot(Snapshot snapshot);

  // Removes entries up to and including `index`. Returns Compacted if they are already gone. REQUIRES: index <=
  // last_index().
  StorageError compact(Index index);

 private:
  void append_several(const Entries& entries);
  using Chunk = std::shared_ptr<PackedEntries>;
  const PackedEntries& chunk_of(Index index) const;
  // Returns the chunk that takes the next entry.
  PackedEntries& open_chunk() {
    const bool open = last_chunk_.use_count() == 1 && !last_chunk_->full();
    return open ? *last_chunk_ : begin_chunk();
  }
  PackedEntries& begin_chunk();
  PackedEntries& writable_chunk();
  void truncate_from(Index index);

  HardState hard_state_;
  std::shared_ptr<const Snapshot> snapshot_ = std::make_shared<const Snapshot>();
  EntryId base_;   // the entry just before the first one kept
  Index last_{0};  // == base_.index when empty
  // Invariants: last_chunk_ is null exactly when there are no entries; all chunks in full_ are full.
  base::PersistentVector<Chunk, 64> full_;
  Chunk last_chunk_;
};

}  // namespace raftarium::raft
