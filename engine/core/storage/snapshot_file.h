#pragma once
// Writes and reads a snapshot's file in parts. For state machines that are too large to be in memory twice, and for
// sending snapshots to other members. Writers and readers may run on other threads, each with its own Disk on the
// member's directory.
//
// If raft::Snapshot::stored_bytes is not 0, the snapshot's data is in such a file and not in memory.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/parts.h"
#include "base/result.h"
#include "raft/types.h"
#include "storage/disk.h"
#include "storage/wal_format.h"

namespace raftarium::storage {

// Closes its file when it is destroyed. REQUIRES: the disk outlives it.
class OwnedFile {
 public:
  OwnedFile(Disk& disk, File file) : disk_(&disk), file_(file) {}
  OwnedFile(OwnedFile&& other) noexcept
      : disk_(other.disk_), file_(std::exchange(other.file_, std::nullopt)) {}
  OwnedFile(const OwnedFile&) = delete;
  OwnedFile& operator=(const OwnedFile&) = delete;
  OwnedFile& operator=(OwnedFile&&) = delete;
  ~OwnedFile() { close(); }

  // Returns false if it was closed or moved before.
  bool close() {
    if (file_) disk_->close(*file_);
    return std::exchange(file_, std::nullopt).has_value();
  }
  File operator*() const { return *file_; }  // REQUIRES: it is open.

 private:
  Disk* disk_;
  std::optional<File> file_;
};

class SnapshotWriter : public base::PartSink {
 public:
  // `snapshot`: everything except the data. Several writers may write the same snapshot at once, because each uses
  // its own temporary file.
  static base::Result<SnapshotWriter> begin(Disk& disk, const raft::Snapshot& snapshot,
                                            const Identity& identity);
  SnapshotWriter(SnapshotWriter&&) noexcept = default;
  SnapshotWriter(const SnapshotWriter&) = delete;
  SnapshotWriter& operator=(const SnapshotWriter&) = delete;
  SnapshotWriter& operator=(SnapshotWriter&&) = delete;
  // Removes the file unless finish() succeeded, because a full disk needs the space for its log.
  ~SnapshotWriter() override;

  base::Status write(std::string_view part) override;
  // Makes the file durable under its final name. Fails if a write has failed. The snapshot takes effect once its mark
  // is in the log (DurableStorage::adopt_snapshot).
  base::Status finish();
  std::uint64_t written() const { return end_ - data_at_; }  // bytes of data

 private:
  SnapshotWriter(Disk& disk, const raft::Snapshot& snapshot, const Identity& identity, File file,
                 std::string temporary)
      : disk_(&disk),
        snapshot_(snapshot),
        identity_(identity),
        file_(disk, file),
        temporary_(std::move(temporary)) {}
  base::Status append(std::string_view bytes);

  Disk* disk_;
  raft::Snapshot snapshot_;
  Identity identity_;
  OwnedFile file_;
  std::string temporary_;  // name until finish()
  std::uint64_t data_at_ = 0;
  std::uint64_t end_ = 0;
  std::uint64_t synced_ = 0;  // synced up to here
  std::uint32_t crc_ = 0;
  base::Status written_;  // the first error of write()
};

// Collects a snapshot's data in memory. Fails if it is larger than kMaxSnapshotBytes; use a SnapshotWriter then.
class HeldSnapshot : public base::PartSink {
 public:
  base::Status write(std::string_view part) override;
  bool overflowed() const { return overflowed_; }  // a write has failed
  std::string take() { return std::move(bytes_); }

 private:
  std::string bytes_;
  bool overflowed_ = false;
};

class SnapshotFile : public base::PartSource {
 public:
  // `identity`: the member that it must belong to; nullopt accepts any.
  static base::Result<SnapshotFile> open(Disk& disk, const Mark& mark,
                                         const std::optional<Identity>& identity);

  // Everything except the data, which has stored_bytes bytes.
  const raft::Snapshot& snapshot() const { return snapshot_; }
  std::uint64_t size() const override { return snapshot_.stored_bytes; }
  // Returns the last part only if the checksum of all parts is correct.
  base::Result<std::string_view> next() override;
  // Reads the whole file and checks its checksum.
  base::Status verify();

 private:
  SnapshotFile(Disk& disk, File file) : disk_(&disk), file_(disk, file) {}

  Disk* disk_;
  OwnedFile file_;
  raft::Snapshot snapshot_;
  std::uint64_t at_ = 0;
  std::uint64_t end_ = 0;
  std::uint32_t crc_ = 0;
  std::uint32_t expected_crc_ = 0;
  std::string part_;
};

}  // namespace raftarium::storage
