#include "sim/torn_write.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "storage/wal_reader.h"

namespace raftarium::sim {
namespace {

struct LastEntries : storage::WalVisitor {
  std::string file;
  std::ptrdiff_t begin = 0;
  std::ptrdiff_t middle = 0;  // of its payload
  raft::Index first;
  std::uint32_t count = 0;

  base::Status segment(const storage::SegmentHeader& /*header*/) override { return {}; }
  base::Status save(const std::vector<storage::WalRecord>& records) override {
    for (const storage::WalRecord& record : records) {
      if (record.header.type != storage::RecordType::Entries) continue;
      file = storage::segment_name(record.sequence);
      begin = static_cast<std::ptrdiff_t>(record.offset);
      middle = begin + static_cast<std::ptrdiff_t>(storage::kRecordHeaderBytes + record.header.length / 2);
      const storage::EntriesReader entries(record.payload);
      first = entries.first();
      count = entries.count();
    }
    return {};
  }
};

}  // namespace

bool has_torn_tail(const storage::MemoryDisk& disk) {
  storage::MemoryDisk copy = disk.without_faults();
  LastEntries ignored;
  const auto segments = storage::list_segments(copy.names());
  if (!segments || segments->empty()) return false;
  const auto end = storage::read_wal(copy, *segments, std::nullopt, ignored);
  return end && end->torn;
}

void keep_half_of_last_entries(storage::MemoryDisk& written, storage::MemoryDisk& disk, Event& crash) {
  LastEntries last;
  const auto segments = storage::list_segments(written.names());
  if (!segments || !storage::read_wal(written, *segments, std::nullopt, last) || !disk.exists(last.file))
    return;
  const std::vector<std::uint8_t> bytes = written.contents(last.file);
  std::vector<std::uint8_t> kept = disk.contents(last.file);
  kept.resize(std::max(kept.size(), static_cast<std::size_t>(last.middle)));
  if (std::equal(bytes.begin() + last.begin, bytes.begin() + last.middle, kept.begin() + last.begin))
    return;
  std::copy_n(bytes.begin(), last.middle, kept.begin());
  disk.set_contents(last.file, kept);
  crash.message_index = last.first;
  crash.message_entries = last.count;
}

}  // namespace raftarium::sim
