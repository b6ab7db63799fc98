#pragma once
// DurableStorage: the state of a member that survives crashes, as raft::Storage. Log and snapshots are on a Disk, and
// the part that the core may read is also in memory.
//
// Synchronous use, for each Ready:      storage.save(save_of(ready))        then send, apply, advance
// Asynchronous, for each MsgStorageAppend:
//     storage.append(save_of(message))                     written, but neither durable nor visible to the core
//     ticket = storage.begin_sync()                        covers all appends so far
//     result = ticket.run(disk)                            on another thread, or later
//     storage.finish_sync(ticket, result)                  durable: step message.responses now
//
// Simulated worlds copy it: a copy needs rebind() to the copy of its disk. A real disk must have only one
// DurableStorage. After an error, every later write fails with the same error. The member must then stop taking part
// and report failure().

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "raft/raft.h"
#include "raft/storage.h"
#include "storage/disk.h"
#include "storage/vote_file.h"
#include "storage/wal.h"

namespace raftarium::storage {

// Changes that become durable together.
struct Save {
  raft::HardState hard_state{};                      // empty if unchanged
  raft::Entries entries{};                           // replace the log from the first entry's index on
  std::shared_ptr<const raft::Snapshot> snapshot{};  // from a leader, replaces the log; may be null
  bool must_sync = true;  // false if only the commit index moved, which may be lost
  bool empty() const { return hard_state.is_empty() && entries.empty() && snapshot == nullptr; }
};
Save save_of(const raft::Ready& ready);
Save save_of(const raft::Message& storage_append);  // a MsgStorageAppend

// The result of open().
struct OpenReport {
  std::optional<TornTail> torn;       // was cut off
  std::vector<std::string> warnings;  // problems that an operator should look into
  std::vector<std::string> removed;   // useless files that a crash had left behind
  Mark snapshot;                      // the state starts from this one
  std::uint64_t saves = 0;            // number of saves that were read
  // Number of saves that had been durable and are missing, so that acknowledged entries may be lost. No crash does
  // that. Without note_every_sync(), counts only saves up to the last start or change of term or vote.
  std::uint64_t lost_saves = 0;
  std::uint64_t records = 0;
};

// The oldest snapshot and segment that the member still needs.
struct Needed {
  raft::Index snapshot;
  std::uint64_t segment = 0;
  friend bool operator==(const Needed&, const Needed&) = default;
};

class DurableStorage : public raft::Storage {
 public:
  // Whether the disk has a member's log: then use open(), otherwise create().
  static base::Result<bool> exists(Disk& disk);
  // Whether term and vote are repeated outside the log (vote_file.h). Without that, a lost sector can take a vote.
  enum class VoteCopy : std::uint8_t { Keep, None };
  // Creates a member with only its first snapshot, which contains the configuration. With index 0 and term 0, the
  // log starts empty. `needed_files`: see require_present_files().
  static base::Result<DurableStorage> create(Disk& disk, const Identity& identity,
                                             const WalOptions& options,
                                             std::shared_ptr<const raft::Snapshot> first,
                                             VoteCopy votes = VoteCopy::Keep,
                                             std::uint16_t needed_files = 0);
  // With LostSaves::Refuse, it fails and changes nothing where it would report OpenReport::lost_saves or a lost file.
  enum class LostSaves : std::uint8_t { Report, Refuse };
  static base::Result<DurableStorage> open(Disk& disk, const Identity& identity, const WalOptions& options,
                                           LostSaves lost = LostSaves::Report,
                                           VoteCopy votes = VoteCopy::Keep);

  void rebind(Disk& disk) {
    disk_ = &disk;
    wal_.rebind(disk);
    if (votes_) votes_->rebind(disk);
  }

  InitialState initial_state() const override { return memory_.initial_state(); }
  raft::Index first_index() const override { return memory_.first_index(); }
  raft::Index last_index() const override { return memory_.last_index(); }
  TermResult term(raft::Index index) const override { return memory_.term(index); }
  EntriesResult entries(raft::Index low, raft::Index high, std::uint64_t max_size) const override {
    return memory_.entries(low, high, max_size);
  }
  SnapshotResult snapshot() const override { return memory_.snapshot(); }

  // Counts a start of the member, durably. Returns a number of at least `at_least` that no earlier start got, or
  // `at_least` without a vote file.
  base::Result<std::uint64_t> begin_life(std::uint64_t at_least = 0);

  // From now on, each sync is followed by a small write to the vote file, so that open() notices any lost save.
  void note_every_sync() { noted_save_ = wal_.durable_save(); }
  // Records which small files the folder has now, in a new segment if needed, so that open() notices their loss.
  base::Status require_present_files();
  // For a caller that has learned from elsewhere that the log was longer. Closes the log, and makes open() report that.
  void note_lost_saves();

  // Makes one write, and one sync if must_sync. If term or vote change, makes another write and sync, of the vote file.
  // An empty save does nothing.
  base::Status save(const Save& save);
  base::Status append(const Save& save);
  Wal::SyncTicket begin_sync();
  // REQUIRES: called once for each ticket.
  base::Status finish_sync(const Wal::SyncTicket& ticket, const base::Status& result);

  // Makes a snapshot of the state machine's bytes at `index` durable. Then removes older snapshots and segments that
  // the last two snapshots do not need. Entries in memory stay until compact(). If this fails and failed() is false,
  // nothing has changed. REQUIRES: snapshot index < index <= last_index(), and `index` is committed.
  base::Status create_snapshot(raft::Index index, const raft::ConfState& conf_state, base::Bytes data);
  // Same for a snapshot whose file a SnapshotWriter has finished, possibly on another thread. `snapshot` has no data,
  // but its stored_bytes. With WalOptions::syncs_beside, its mark is durable only after the next sync.
  base::Status adopt_snapshot(raft::Snapshot snapshot);
  // From now on, neither of them removes files, because removing large files takes long. Call remove_unneeded()
  // instead.
  void leave_unneeded() { leaves_unneeded_ = true; }
  base::Status remove_old_files();  // those older than needed()
  Needed needed() const { return {wal_.needed_snapshot(), wal_.first_sequence()}; }
  // Removes entries up to `index` from memory. REQUIRES: index <= the snapshot's index.
  void compact(raft::Index index);

  bool failed() const { return wal_.failed(); }
  // Why the last append() has to be repeated (WalOptions::waits_for_room).
  const std::optional<base::Error>& no_room() const { return wal_.no_room(); }
  const std::optional<base::Error>& failure() const { return wal_.failure(); }
  const Identity& identity() const { return identity_; }
  const OpenReport& report() const { return report_; }
  VoteCopy vote_copy() const { return votes_ ? VoteCopy::Keep : VoteCopy::None; }
  const Wal& wal() const { return wal_; }
  const raft::HardState& hard_state() const { return memory_.hard_state(); }
  // Whether the member is as new: in term 0, with no entries after its first snapshot.
  bool is_blank() const;

 private:
  struct Pending {
    std::uint64_t number = 0;  // number of the save in the log
    Save save;
  };
  DurableStorage(Disk& disk, const Identity& identity, Wal wal)
      : disk_(&disk), identity_(identity), wal_(std::move(wal)) {}
  base::Status check(const Save& save) const;
  base::Status install(const raft::Snapshot& snapshot);
  base::Status mark(raft::Snapshot snapshot);
  base::Status write(WalSave& record);
  void take_in(const Save& save);
  base::Status take_in_durable();
  base::Status repeat_votes();
  base::Status take_votes(const std::optional<VoteRecord>& known, bool keep);
  base::Status make_vote_file(std::uint64_t next_life);

  Disk* disk_;
  Identity identity_;
  Wal wal_;
  raft::MemoryStorage memory_;    // everything that is durable
  std::vector<Pending> pending_;  // written, but not durable yet
  std::optional<VoteFile> votes_;
  bool syncs_votes_ = false;     // a ticket has them
  bool log_lacks_vote_ = false;  // the disk was full when the vote file's newer term or vote was found
  std::optional<std::uint64_t> noted_save_;  // see note_every_sync()
  OpenReport report_;
  bool leaves_unneeded_ = false;
};

// Removes all older snapshots and segments. May run on any thread, but only one call at a time. Removes segments in
// order, like Wal::remove_covered(), so an interrupted call leaves no gap in the log. The next call removes the rest.
base::Status remove_unneeded(Disk& disk, const Needed& needed);

}  // namespace raftarium::storage
