#include "storage/snapshot_file.h"

#include <algorithm>
#include <utility>

#include "base/crc32c.h"
#include "base/limit.h"
#include "storage/snapshot_head.h"
#include "storage/snapshot_store.h"

namespace raftarium::storage {

namespace {

// Sync often, because a sync of the log would have to wait for all unwritten data of the snapshot.
constexpr std::uint64_t kSyncedAtATime = base::limit(1U << 20U, 1500);

Mark mark_of(const raft::Snapshot& snapshot) { return {snapshot.term, snapshot.index}; }

std::span<std::uint8_t> room_in(std::string& text) {
  return {reinterpret_cast<std::uint8_t*>(text.data()), text.size()};
}

struct TemporaryFile {
  File file;
  std::string name;
};

// A writer on another thread may take the free name between list() and create(). The directory has then changed.
base::Result<TemporaryFile> create_temporary(Disk& disk, const std::string& name) {
  auto names = disk.list();
  if (!names) return names.error();
  while (true) {
    std::string temporary = name + std::string(kTemporarySuffix);
    for (std::size_t number = 2; std::ranges::binary_search(*names, temporary); ++number)
      temporary = name + '.' + std::to_string(number) + std::string(kTemporarySuffix);
    const auto file = disk.create(temporary);
    if (file) return TemporaryFile{*file, std::move(temporary)};
    if (disk.is_full()) return file.error();
    auto now = disk.list();
    if (!now || *now == *names) return file.error();
    names = std::move(now);
  }
}

}  // namespace

base::Result<SnapshotWriter> SnapshotWriter::begin(Disk& disk, const raft::Snapshot& snapshot,
                                                   const Identity& identity) {
  if (auto status = check_members(snapshot.conf_state); !status) return status.error();
  auto created = create_temporary(disk, snapshot_name(mark_of(snapshot)));
  if (!created) return created.error();
  SnapshotWriter writer(disk, snapshot, identity, created->file, std::move(created->name));
  writer.end_ = kSnapshotHeaderBytes;
  if (auto status = writer.append(encode_configuration(snapshot.conf_state)); !status)
    return status.error();
  writer.data_at_ = writer.end_;
  return writer;
}

SnapshotWriter::~SnapshotWriter() {
  // If this fails, opening the member removes it.
  if (file_.close()) static_cast<void>(disk_->remove(temporary_));
}

base::Status SnapshotWriter::append(std::string_view bytes) {
  if (auto status = disk_->write(*file_, end_, bytes_of(bytes)); !status) return status;
  crc_ = base::crc32c(bytes_of(bytes), crc_);
  end_ += bytes.size();
  if (end_ - synced_ < kSyncedAtATime) return {};
  synced_ = end_;
  return disk_->sync(*file_);
}

base::Status SnapshotWriter::write(std::string_view part) {
  if (written_) written_ = append(part);
  return written_;
}

base::Status SnapshotWriter::finish() {
  if (!written_) return written_;
  const std::string head = encode_head(snapshot_, identity_, end_ - kSnapshotHeaderBytes, crc_);
  base::Status status = disk_->write(*file_, 0, bytes_of(head));
  if (status) status = disk_->sync(*file_);
  if (status) status = disk_->rename(temporary_, snapshot_name(mark_of(snapshot_)));
  if (!status) return status;
  file_.close();
  return disk_->sync_directory();
}

base::Status HeldSnapshot::write(std::string_view part) {
  overflowed_ = overflowed_ || part.size() > kMaxSnapshotBytes - bytes_.size();
  if (overflowed_) return base::Error{"the snapshot is too large to be held in memory"};
  bytes_ += part;
  return {};
}

base::Result<SnapshotFile> SnapshotFile::open(Disk& disk, const Mark& mark,
                                              const std::optional<Identity>& identity) {
  const auto file = disk.open(snapshot_name(mark), false);
  if (!file) return file.error();
  SnapshotFile found(disk, *file);
  const auto size = disk.size(*file);
  if (!size) return size.error();
  std::string begins(std::min<std::uint64_t>(*size, kSnapshotHeaderBytes), '\0');
  if (auto got = disk.read(*file, 0, room_in(begins)); !got) return got.error();
  const auto head = decode_head(begins, *size, mark, identity);
  if (!head) return head.error();
  std::string configuration(std::min<std::uint64_t>(head->conf_bytes, head->body_bytes), '\0');
  if (auto got = disk.read(*file, kSnapshotHeaderBytes, room_in(configuration)); !got) return got.error();
  auto snapshot = decode_configuration(configuration, *head, mark);
  if (!snapshot) return snapshot.error();
  found.snapshot_ = std::move(*snapshot);
  found.snapshot_.stored_bytes = head->body_bytes - configuration.size();
  found.at_ = kSnapshotHeaderBytes + configuration.size();
  found.end_ = *size;
  found.crc_ = base::crc32c(bytes_of(configuration));
  found.expected_crc_ = head->body_crc;
  return found;
}

base::Result<std::string_view> SnapshotFile::next() {
  part_.resize(std::min<std::uint64_t>(base::kPartBytes, end_ - at_));
  const auto got = disk_->read(*file_, at_, room_in(part_));
  if (!got) return got.error();
  part_.resize(*got);
  crc_ = base::crc32c(bytes_of(part_), crc_);
  at_ += part_.size();
  const bool last = at_ == end_ || part_.empty();
  if (last && crc_ != expected_crc_) return body_mismatch(mark_of(snapshot_), expected_crc_, crc_);
  return std::string_view(part_);
}

base::Status SnapshotFile::verify() {
  for (;;) {
    const auto part = next();
    if (!part) return part.error();
    if (part->empty()) return {};
  }
}

}  // namespace raftarium::storage
