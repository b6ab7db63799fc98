#pragma once
// SegmentReader: reads the records of one segment. It reads large blocks, and the payloads of the records share them.

#include <cstdint>
#include <string>

#include "base/bytes.h"
#include "base/result.h"
#include "storage/disk.h"
#include "storage/wal_reader.h"

namespace raftarium::storage {

class SegmentReader {
 public:
  enum class Found : std::uint8_t {
    Record,
    End,      // zeros instead of a header, or the end of the file
    Damaged,  // a record was changed or is incomplete; see damage()
  };
  struct Damage {
    std::uint64_t offset = 0;
    std::string why;         // what is wrong, expected and got
    bool like_torn = false;  // looks like a lost sector or an interrupted write
  };

  // Opens segment number `sequence` for reading.
  static base::Result<SegmentReader> open(Disk& disk, std::uint64_t sequence);
  SegmentReader(const SegmentReader&) = delete;
  SegmentReader& operator=(const SegmentReader&) = delete;
  SegmentReader(SegmentReader&& other) noexcept;
  SegmentReader& operator=(SegmentReader&&) = delete;
  ~SegmentReader();

  base::Result<SegmentHeader> header();
  // Reads the record at offset(), and moves on if there is one.
  base::Result<Found> next(WalRecord& record);
  const Damage& damage() const { return damage_; }
  std::uint64_t offset() const { return offset_; }
  std::uint64_t file_bytes() const { return file_bytes_; }

  struct Rest {
    std::uint64_t end = 0;      // one past the last byte that is not zero
    std::uint64_t witness = 0;  // offset of a record that proves that `save` was durable; 0: none
  };
  // Searches the rest of the file from `from` on.
  base::Result<Rest> look_ahead(std::uint64_t from, std::uint64_t save);

 private:
  SegmentReader(Disk& disk, File file, std::uint64_t sequence, std::uint64_t file_bytes)
      : disk_(&disk), file_(file), sequence_(sequence), file_bytes_(file_bytes) {}
  // Fills all of `out`. Fails if the file has become shorter.
  base::Status read(std::uint64_t offset, std::span<std::uint8_t> out);
  // Allocates memory for at least `count` bytes of the file from `offset` on.
  base::BytesArena new_block(std::uint64_t offset, std::size_t count) const;
  // Makes room for `size` bytes in kept_, and returns its address.
  std::uint8_t* room_to_keep(std::size_t size);
  // Returns `count` contiguous bytes from `offset` on, or fewer at the end of the file.
  base::Result<std::span<const std::uint8_t>> at(std::uint64_t offset, std::size_t count);
  // If no record is in use, the next ones are read to the same memory, because it is in the processor's cache.
  void reuse_block();
  // Searches one piece of the file after the log, which begins at `start`. `first`: the piece begins at the end of
  // the log, where there is no valid record.
  void look_at(std::span<const std::uint8_t> piece, std::uint64_t start, bool first, std::uint64_t save,
               Rest& rest) const;
  void note_damaged_header(std::span<const std::uint8_t> bytes);
  void note_damaged_payload(const RecordHeader& header, std::span<const std::uint8_t> record);

  Disk* disk_;
  File file_;
  bool owns_ = true;
  std::uint64_t sequence_;
  std::uint64_t file_bytes_;
  std::uint64_t offset_ = kSegmentHeaderBytes;
  base::BytesArena kept_{0};  // payloads of entries
  base::BytesArena block_{0};
  std::uint64_t block_start_ = 0;  // offset of block_ in the file
  Damage damage_;
};

}  // namespace raftarium::storage
