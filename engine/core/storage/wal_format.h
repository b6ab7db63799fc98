#pragma once
// Encodes and decodes the write-ahead log as specified in FORMAT.md: names, segment headers, records. Does not access
// files. Encoding never fails, and any bytes can be decoded to a value or an error.

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/limit.h"
#include "base/result.h"
#include "raft/packed_entries.h"
#include "raft/types.h"
#include "storage/memory_file.h"

namespace raftarium::storage {

// The owner of a log. A member refuses to open a log with another identity.
struct Identity {
  std::uint64_t cluster = 0;
  raft::NodeId member{};
  friend bool operator==(const Identity&, const Identity&) = default;
};

std::string describe(const Identity& identity);  // "cluster 7 member 2"

inline constexpr std::uint32_t kWalVersion = 1;
inline constexpr const char* kAdmissionFileName = "member.admission";
// Bits for the small files that the folder must have beside its log. Without them, a folder that has lost these files
// would look like one of a release that did not write them.
inline constexpr std::uint16_t kNeedsVoteFile = 1;
inline constexpr std::uint16_t kNeedsAdmissionFile = 2;
inline constexpr std::size_t kSegmentHeaderBytes = 64;
inline constexpr std::size_t kRecordHeaderBytes = 40;
inline constexpr std::size_t kRecordAlignment = 8;
// Limits for writing and reading.
inline constexpr std::size_t kMaxEntryBytes = base::limit(2U << 20U, 1200);  // one entry's data
inline constexpr std::size_t kMaxRecordBytes = kMaxEntryBytes + 64;          // one record's payload

std::string segment_name(std::uint64_t sequence);  // "00000001.wal"
// Returns the number in a segment's name, or nullopt for other files.
std::optional<std::uint64_t> parse_segment_name(std::string_view name);

struct SegmentHeader {
  std::uint64_t sequence = 1;  // from 1, without gaps
  raft::Index first_index{1};  // index of the next entry when the segment was created
  Identity identity{};
  std::uint64_t first_save = 1;  // the number of the first save in it
  std::uint32_t chain = 0;       // the checksum of the last record before it
  std::uint16_t needed_files = 0;
  friend bool operator==(const SegmentHeader&, const SegmentHeader&) = default;
};
std::array<std::uint8_t, kSegmentHeaderBytes> encode(const SegmentHeader& header);
// The segment's first record contains this checksum as its `chain`.
std::uint32_t checksum(const SegmentHeader& header);
// `sequence`: the number in the file's name. Errors give offset, expected and got.
base::Result<SegmentHeader> decode_segment_header(std::span<const std::uint8_t> bytes,
                                                  std::uint64_t sequence);

enum class RecordType : std::uint8_t {
  Entries = 1,  // a run of entries that follow the last one
  HardState = 2,
  Snapshot = 3,  // a snapshot at or before the last entry is durable; the log stays
  Install = 4,   // a snapshot from a leader replaces the log
  Truncate = 5,  // entries from an index on are void
};
const char* describe(RecordType type);  // "entries"

struct RecordHeader {
  RecordType type = RecordType::HardState;
  bool last_of_save = false;
  std::uint32_t length = 0;  // of the payload
  std::uint32_t behind = 0;  // save - behind was the last save known to be durable
  std::uint64_t save = 0;    // the save that it belongs to, counted from 1 over the life of the log
  std::uint32_t blanks = 0;  // sectors inside the record with at most one set bit
  std::uint32_t chain = 0;   // the checksum of the record before it
  std::uint32_t payload_crc = 0;
  std::uint32_t crc = 0;  // checksum of place and header; through `chain`, it covers everything before
  std::uint64_t durable() const { return save - behind; }
  friend bool operator==(const RecordHeader&, const RecordHeader&) = default;
};
// Bytes of a record with a payload of this length, including header and padding.
constexpr std::uint64_t record_bytes(std::uint64_t length) {
  const std::uint64_t padded = kRecordHeaderBytes + length + 1;
  return (padded + kRecordAlignment - 1) / kRecordAlignment * kRecordAlignment;
}
// Decodes a header that was written at (sequence, offset). Returns nullopt if it is not valid there. REQUIRES: at
// least kRecordHeaderBytes.
std::optional<RecordHeader> decode_record_header(std::span<const std::uint8_t> bytes,
                                                 std::uint64_t sequence, std::uint64_t offset);
std::uint32_t record_checksum(std::span<const std::uint8_t> header, std::uint64_t sequence,
                              std::uint64_t offset);
// Whether the bytes begin and end with the two magic words of a header.
bool looks_like_header(std::span<const std::uint8_t> bytes);
// Whether payload and padding match the header. Also copies the payload to `copy`, unless that is null. REQUIRES:
// `record` is exactly one record; `copy` is aligned for crc32c_copy().
bool payload_matches(const RecordHeader& header, std::span<const std::uint8_t> record,
                     std::uint8_t* copy = nullptr);

// Counts sectors with at most `max_bits` (0 or 1) set bits. `bytes` is the part of the file from `from` on. Only
// sectors that lie completely in it count.
std::uint32_t count_blanks(std::span<const std::uint8_t> bytes, std::uint64_t from, unsigned max_bits);

// In Snapshot and Install records: the last entry that the snapshot covers.
using Mark = raft::EntryId;

// Encodes the records of one save. The result must be written at (sequence, offset).
class SaveEncoder {
 public:
  SaveEncoder() = default;
  // Copies start empty, because the buffer is only scratch memory.
  SaveEncoder(const SaveEncoder&) {}
  SaveEncoder& operator=(const SaveEncoder&) { return *this; }
  SaveEncoder(SaveEncoder&&) noexcept = default;
  SaveEncoder& operator=(SaveEncoder&&) noexcept = default;
  ~SaveEncoder() = default;

  // Begins a save. `chain` is the checksum of the record before it.
  void begin(std::uint64_t sequence, std::uint64_t offset, std::uint32_t chain, std::uint64_t save,
             std::uint32_t behind);
  void truncate(raft::Index first);
  void entries(const raft::Entries& entries);
  void hard_state(const raft::HardState& state);
  void snapshot(const Mark& mark, bool install);
  // Ends the save. REQUIRES: at least one record.
  void finish();

  std::span<const std::uint8_t> bytes() const { return {bytes_.data(), size_}; }
  std::uint32_t chain() const { return chain_; }  // checksum of the last record, after finish()
  std::uint64_t records() const { return records_; }

 private:
  void open_record(RecordType type);
  void close_record(bool last);
  std::uint8_t* grow(std::size_t count);

  std::vector<std::uint8_t> bytes_;
  std::size_t size_ = 0;     // used part of bytes_, which never shrinks
  std::size_t open_at_ = 0;  // start of the current record
  bool open_ = false;
  RecordHeader header_;
  std::uint64_t sequence_ = 0;
  std::uint64_t offset_ = 0;
  std::uint64_t records_ = 0;
  std::uint32_t chain_ = 0;
};

// Payloads. Any bytes can be decoded; `ok` is false if they are not valid.
raft::HardState decode_hard_state(std::span<const std::uint8_t> payload, bool& ok);
Mark decode_mark(std::span<const std::uint8_t> payload, bool& ok);
raft::Index decode_truncate(std::span<const std::uint8_t> payload, bool& ok);

// Reads the entries of an Entries record one after the other.
class EntriesReader {
 public:
  explicit EntriesReader(base::Bytes payload);
  // Whether all bytes so far were valid. If not, ignore all other results.
  bool ok() const { return ok_; }
  raft::Index first() const { return first_; }
  std::uint32_t count() const { return count_; }
  // Reads the next entry, which shares the payload's bytes. Returns false at the end or at invalid bytes.
  bool next(raft::Entry& entry);
  // Reads the next entries of one term, as many as there is room for. Stops earlier at another term, at the end or at
  // invalid bytes. Returns their number. The places refer to the given payload.
  std::size_t next(raft::Term& term, std::span<raft::EntryPlace> entries);
  // Skips `count` entries and sets `last_term` to the term of the last one. Returns false if the bytes are invalid or
  // if a term is lower than the one before.
  bool skip(std::uint64_t count, raft::Term& last_term);
  // After all entries were read: whether they filled the whole payload.
  bool complete() const { return ok_ && left_ == 0 && at_ == payload_.size(); }

 private:
  base::Bytes payload_;
  std::size_t at_ = 0;
  raft::Index first_{};
  raft::Index index_{};
  std::uint32_t count_ = 0;
  std::uint32_t left_ = 0;
  bool ok_ = true;
};

}  // namespace raftarium::storage
