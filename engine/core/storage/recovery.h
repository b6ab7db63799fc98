#pragma once
// Reads a member's state from its log and snapshots without changing anything. Both DurableStorage::open() and the
// tools that check a disk use this, so a disk that the tools call sound always opens.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "storage/disk.h"
#include "storage/vote_file.h"
#include "storage/wal_reader.h"
#include "storage/wal_replay.h"

namespace raftarium::storage {

struct Recovered {
  std::shared_ptr<const raft::Snapshot> snapshot;  // the newest intact one that has its mark in the log
  WalReplay replay{nullptr};                       // the log after it
  WalEnd end;                                      // where that log ends
  std::vector<std::string> warnings;               // data that is damaged but not needed
  std::vector<Mark> unknown;                       // snapshots without a mark in the log, left by a crash
  std::optional<VoteRecord> votes;                 // what the vote file knows
  std::uint64_t lost_saves = 0;                    // had been durable, and are missing at the log's end
  std::uint16_t lost_files = 0;                    // those of SegmentHeader::needed_files that are missing
};

// `identity`: the member that the log must belong to; nullopt accepts any. `names`: the files on the disk, sorted.
// Fails if the log is damaged or does not reach back to the snapshot. The error gives file, offset, expected and got.
base::Result<Recovered> recover(Disk& disk, std::optional<Identity> identity,
                                const std::vector<std::string>& names);

// Checks that the file of this snapshot is intact and belongs to `identity`.
base::Status verify_snapshot(Disk& disk, const Mark& mark, const std::optional<Identity>& identity);

}  // namespace raftarium::storage
