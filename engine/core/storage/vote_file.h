#pragma once
// VoteFile: a small file beside the log that repeats the member's term and vote. A log that has lost its last sector
// looks like one that a crash has torn. Without this file, the member would then return to an older term and could vote
// twice in one term.
//
// It also knows which saves were durable in the log, so that their loss is noticed, and counts the member's starts.
// FORMAT.md describes the bytes.

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/result.h"
#include "raft/types.h"
#include "storage/disk.h"
#include "storage/wal_format.h"

namespace raftarium::storage {

inline constexpr const char* kVoteFileName = "member.vote";

struct VoteRecord {
  std::uint64_t number = 0;  // of this write to the file, from 1
  raft::Term term{};
  raft::NodeId vote{};
  std::uint64_t save = 0;       // this save and all before it were durable in the log
  std::uint64_t next_life = 0;  // all lives below have been used (DurableStorage::begin_life)
  friend bool operator==(const VoteRecord&, const VoteRecord&) = default;
};

inline constexpr std::uint32_t kVoteVersion = 1;
inline constexpr std::size_t kVoteRecordBytes = 72;
// The file has two copies, which are written in turn. They are so far apart that no disk has both in one sector.
inline constexpr std::size_t kVoteCopies = 2;
inline constexpr std::uint64_t kVoteCopyDistance = 4096;

std::array<std::uint8_t, kVoteRecordBytes> encode(const VoteRecord& record, const Identity& identity);
// `at`: offset of the copy, for messages. `identity`: the member that it must belong to. Returns nullopt if the copy is
// damaged, and an error if it is intact but from another member or a newer release.
base::Result<std::optional<VoteRecord>> decode_vote(std::span<const std::uint8_t> bytes, std::uint64_t at,
                                                    const Identity& identity);

// The file's contents. Both are empty if there is no file, as in a log of an older release.
struct FoundVotes {
  std::optional<VoteRecord> newest;
  std::vector<std::string> warnings;  // damaged copies
};

class VoteFile {
 public:
  // Reads the file without changing anything. `names`: the files on the disk, sorted.
  static base::Result<FoundVotes> read(Disk& disk, const std::vector<std::string>& names,
                                       const Identity& identity);
  // Replaces the file, if there is one. It is durable then.
  static base::Result<VoteFile> create(Disk& disk, const Identity& identity, const VoteRecord& first);
  // Continues a file whose newest copy is `newest`.
  static base::Result<VoteFile> open(Disk& disk, const Identity& identity, const VoteRecord& newest);

  void rebind(Disk& disk) { disk_ = &disk; }
  const VoteRecord& newest() const { return newest_; }
  // Replaces the older copy, and syncs it. Numbers the record itself.
  base::Status write(VoteRecord record);
  // Same without the sync, for which the caller uses file(). Must come before the next write.
  base::Status put_copy(VoteRecord record);
  // Notes a newer durable save in the older copy, without a sync. The newest synced copy stays as it is.
  base::Status note_durable(std::uint64_t save);
  File file() const { return file_; }

 private:
  VoteFile(Disk& disk, const Identity& identity, File file, const VoteRecord& newest)
      : disk_(&disk), identity_(identity), file_(file), newest_(newest) {}

  Disk* disk_;
  Identity identity_;
  File file_;
  VoteRecord newest_;
};

}  // namespace raftarium::storage
