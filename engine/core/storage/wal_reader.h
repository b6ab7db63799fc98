#pragma once
// Reads a write-ahead log from its first segment to its end, and distinguishes a torn tail from damage. Changes
// nothing on the disk. Wal::resume() cuts a torn tail; tools only report it.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/result.h"
#include "storage/disk.h"
#include "storage/wal_format.h"

namespace raftarium::storage {

// Advice for a damaged log. Repairing it, or restoring a backup, could break promises that the member has made.
// Without a majority elsewhere, the damaged files may be the only copy of some writes.
inline constexpr const char* kNoWayBack =
    "keep these files; start the other members if they are stopped; if they have a majority, replace the member, "
    "because an older copy of its files is not safe";

struct WalRecord {
  std::uint64_t sequence = 0;  // of the segment
  std::uint64_t offset = 0;    // in the segment
  RecordHeader header;
  base::Bytes payload;  // shares the block that it was read into, which is reused if no payload is in use
  base::Bytes kept{};   // Entries only: a copy to keep, which does not hold the whole block in memory
};

// Gets the contents of a log while it is read.
class WalVisitor {
 public:
  WalVisitor() = default;
  WalVisitor(const WalVisitor&) = default;
  WalVisitor& operator=(const WalVisitor&) = default;
  virtual ~WalVisitor() = default;
  virtual base::Status segment(const SegmentHeader& header) = 0;
  // Called for each complete save. An error stops reading.
  virtual base::Status save(const std::vector<WalRecord>& records) = 0;
};

// Remains of saves that were never durable, left by a crash: bytes [from, to) of the last segment.
struct TornTail {
  std::uint64_t sequence = 0;
  std::uint64_t from = 0;
  std::uint64_t to = 0;  // after the last byte that is not zero
  std::string why;
};
std::string describe(const TornTail& tail);  // "cut 118 torn bytes at 00000001.wal+640 (…)"

// The end of the log, where a writer can continue.
struct WalEnd {
  std::uint64_t sequence = 0;    // of the last segment
  std::uint64_t offset = 0;      // after the last complete save
  std::uint64_t durable = 0;     // start of the segment's saves that are not known to have been durable
  std::uint64_t file_bytes = 0;  // size of the segment's file
  std::uint64_t next_save = 1;
  std::uint32_t chain = 0;
  std::optional<TornTail> torn;
  std::uint16_t needed_files = 0;  // according to the last segment
};

// Returns the numbers of the segments in `names`, in order. Fails if one is missing in between.
base::Result<std::vector<std::uint64_t>> list_segments(const std::vector<std::string>& names);

// Reads segments `sequences` in order. `identity`: the member that the log must belong to, if known. Errors give
// file, offset, expected and got. An I/O error is never taken for the end of the log.
base::Result<WalEnd> read_wal(Disk& disk, const std::vector<std::uint64_t>& sequences,
                              const std::optional<Identity>& identity, WalVisitor& visitor);

}  // namespace raftarium::storage
