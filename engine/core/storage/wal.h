#pragma once
// Wal: the writer of the write-ahead log. Each save takes one write, and one sync makes it durable. FORMAT.md
// describes the bytes, and wal_reader.h reads them back.
//
// After a failed write or sync, the log stays closed: every later call returns the first error and changes nothing.
// So it never reports success for data that may be lost (cockroach 37102), and no other entry can take the place of
// one that failed (canonical 320). Everything before the error stays readable. WalOptions::waits_for_room makes an
// exception for full disks.

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "base/result.h"
#include "raft/types.h"
#include "storage/disk.h"
#include "storage/wal_format.h"
#include "storage/wal_replay.h"

namespace raftarium::storage {

struct WalOptions {
  std::uint64_t segment_bytes = 64U << 20U;  // preallocated; a larger save makes a segment longer
  // Leaves the syncs of new segments and of the vote file to Wal::SyncTicket::run(), so that the thread which writes
  // does not wait for the disk.
  bool syncs_beside = false;
  // If a write fails only because the disk is full, the log stays open, and the same save can be tried again. A failed
  // sync closes it all the same.
  bool waits_for_room = false;
};

// A segment that still has a temporary name.
struct NewSegment {
  std::uint64_t sequence = 0;
  File before{};  // the segment that it follows
  File file{};
};

// Changes that become durable together or not at all.
struct WalSave {
  std::optional<Mark> install;          // a snapshot from a leader replaces the log
  std::optional<raft::Index> truncate;  // entries from this index on are removed
  raft::Entries entries{};              // appended after the remaining entries
  raft::HardState hard_state{};         // empty if unchanged
  std::optional<Mark> snapshot;         // a snapshot made by this member is durable
};

class Wal {
 public:
  // Creates a log that starts after an installed snapshot. REQUIRES: there is no segment yet.
  static base::Result<Wal> create(Disk& disk, const Identity& identity, const WalOptions& options,
                                  const Mark& first, const raft::HardState& hard_state,
                                  std::uint16_t needed_files = 0);
  // Continues at the end that a reader has found. Cuts a torn tail, then syncs, because some of the data may have
  // been only in the cache. `marks`: the usable snapshots, oldest first.
  static base::Result<Wal> resume(Disk& disk, const WalOptions& options, const WalEnd& end,
                                  const WalReplay& replay, const std::vector<Mark>& marks);

  // Call after copying a Wal together with its disk.
  void rebind(Disk& disk) { disk_ = &disk; }

  // Writes a save, which is not durable yet. Begins a new segment first if this one is full.
  base::Status append(const WalSave& save);
  // The file to sync, and the last save that this makes durable. The caller calls run(disk) on any thread and passes
  // the result to finish_sync(), once for each ticket. The files stay open until then. Without
  // WalOptions::syncs_beside, disk.sync(ticket.file) does the same. With it, finish_sync() then has to run the ticket,
  // and waits for the disk.
  struct SyncTicket {
    File file{};
    std::uint64_t save = 0;              // this save and all before it
    std::vector<NewSegment> segments{};  // whose names are not durable yet, oldest first
    std::optional<File> votes{};         // the vote file, if term or vote have changed
    // The result of run(), for all copies of the ticket. If null, finish_sync() relies on its caller.
    using Receipt = std::optional<base::Status>;
    std::shared_ptr<Receipt> receipt{};
    const Disk* own_disk = nullptr;  // if set, a run on another disk leaves no receipt
    base::Status run(Disk& disk) const;
  };
  // Tickets may overlap, and run in any order, because each one does all that is not durable yet.
  SyncTicket begin_sync() {
    ++syncing_;
    return {file_,
            next_save_ - 1,
            unnamed_,
            {},
            options_.syncs_beside ? std::make_shared<SyncTicket::Receipt>() : nullptr};
  }
  base::Status finish_sync(const SyncTicket& ticket, const base::Status& result);
  // Syncs in one call.
  base::Status sync();

  // For SegmentHeader::needed_files, from the next segment on.
  void set_needed_files(std::uint16_t files) { needed_files_ = files; }
  // Begins the next segment.
  base::Status cut();

  // Removes segments whose entries are all covered by a durable snapshot at `covered`. Starts with the oldest, and
  // makes each removal durable before the next. After an error the log is still valid, and the next call removes the
  // rest.
  base::Status remove_covered(raft::Index covered);
  // Same, but leaves the files on the disk for remove_unneeded().
  void leave_covered(raft::Index covered);

  // Why the last save was not written, if only room was missing.
  const std::optional<base::Error>& no_room() const { return no_room_; }
  // Call if that save will not be repeated.
  void stop_waiting() { no_room_.reset(); }
  // Closes the log after a failed write, unless only room was missing.
  base::Status refuse(const base::Error& why);
  // Closes the log, as a failed write does.
  base::Status close(const base::Error& why);
  bool failed() const { return failure_.has_value(); }
  bool syncs_beside() const { return options_.syncs_beside; }
  // Whether a segment waits for a ticket to give it its name. Opening the log drops such a segment.
  bool has_unnamed_segment() const { return !unnamed_.empty(); }
  const std::optional<base::Error>& failure() const { return failure_; }

  std::uint64_t durable_save() const { return durable_save_; }
  std::uint64_t last_save() const { return next_save_ - 1; }
  raft::Index last_index() const { return last_; }  // written, possibly not durable
  // The last two snapshots that are durable according to the log, oldest first. May be only one.
  const std::vector<Mark>& marks() const { return marks_; }
  // The snapshot to recover from if the newest one is damaged. Changes only once its successor's mark is durable.
  raft::Index needed_snapshot() const { return needed_snapshot_; }
  std::uint64_t segments() const { return segments_.size(); }
  std::uint64_t first_sequence() const { return segments_.front().sequence; }
  std::uint64_t sequence() const { return segments_.back().sequence; }
  std::uint64_t offset() const { return offset_; }  // where the next save will be written

 private:
  Wal(Disk& disk, const Identity& identity, const WalOptions& options)
      : disk_(&disk), identity_(identity), options_(options) {}
  base::Status write(const WalSave& save);
  void encode(const WalSave& save);
  void note(const WalSave& save);
  bool begins_covered(raft::Index covered) const {
    return segments_.size() > 1 && segments_[1].first_index <= covered + 1 &&
           segments_[1].sequence <= last_named_;
  }
  base::Status write_segment(std::uint64_t sequence, const std::optional<Mark>& install);
  void note_durable(std::uint64_t save);
  void close_retired();

  Disk* disk_;
  Identity identity_;
  WalOptions options_;
  SaveEncoder encoder_;
  File file_{};
  std::vector<File> retired_;        // files of full segments that a ticket may still refer to
  std::uint64_t syncing_ = 0;        // unfinished tickets
  std::vector<NewSegment> unnamed_;  // until a ticket with them is finished
  std::uint64_t last_named_ = 0;     // the last segment with its final name
  std::vector<WalReplay::Segment> segments_;
  std::uint64_t offset_ = 0;
  std::uint64_t head_end_ = 0;  // end of the records that every new segment begins with
  std::uint32_t chain_ = 0;
  std::uint16_t needed_files_ = 0;
  std::uint64_t next_save_ = 1;
  std::uint64_t durable_save_ = 0;
  raft::Index last_{0};
  raft::HardState hard_state_{};
  std::vector<Mark> marks_;
  struct MarkedSave {
    std::uint64_t save = 0;
    raft::Index needed_snapshot{};  // once the save is durable
  };
  std::vector<MarkedSave> marked_;  // saves with marks that are not durable yet
  raft::Index needed_snapshot_;
  bool removal_pending_ = false;  // a file was removed, but the directory not yet synced
  std::optional<base::Error> no_room_;
  std::optional<base::Error> failure_;
};

}  // namespace raftarium::storage
