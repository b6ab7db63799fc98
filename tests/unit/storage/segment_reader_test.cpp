// Segments that are longer than one read. The records must be the same whether or not the caller keeps them.

#include "storage/segment_reader.h"

#include <algorithm>
#include <string>
#include <vector>

#include "history.h"
#include "storage/wal.h"
#include "support/test.h"

using namespace raftarium;                 // NOLINT(google-build-using-namespace)
using namespace raftarium::storage;        // NOLINT(google-build-using-namespace)
using namespace raftarium::storage::test;  // NOLINT(google-build-using-namespace)

namespace {

constexpr WalOptions kLong{1'300'000};  // not a multiple of any read size

MemoryDisk long_segment() {
  MemoryDisk disk;
  DurableStorage storage = create(disk, kLong);
  for (std::uint64_t i = 2; i < 5'500; i += 50) {
    Save save;
    save.entries = run(i, 50, 1, 200);
    save.hard_state = hard_state(1, 1, i);
    REQUIRE(storage.save(save).ok());
  }
  disk.kill();
  return disk;
}

struct Reading {
  std::vector<std::uint64_t> offsets;  // offsets of the records
  std::vector<std::string> payloads;
  SegmentReader::Found end = SegmentReader::Found::Record;
  std::uint64_t stopped_at = 0;
  std::string why;
  friend bool operator==(const Reading&, const Reading&) = default;
};

Reading read_segment(MemoryDisk disk, bool keeps) {
  auto reader = SegmentReader::open(disk, 1);
  REQUIRE(reader.ok());
  REQUIRE(reader->header().ok());
  Reading read;
  std::vector<WalRecord> kept;
  while (read.end == SegmentReader::Found::Record) {
    WalRecord record;
    const auto found = reader->next(record);
    REQUIRE(found.ok());
    read.end = *found;
    if (*found != SegmentReader::Found::Record) break;
    REQUIRE(record.kept == (record.header.type == RecordType::Entries ? record.payload : base::Bytes()));
    read.offsets.push_back(record.offset);
    if (keeps) {
      kept.push_back(record);
    } else {
      read.payloads.push_back(record.payload.str());
    }
  }
  for (const WalRecord& record : kept) read.payloads.push_back(record.payload.str());
  read.stopped_at = reader->offset();
  read.why = reader->damage().why;
  return read;
}

}  // namespace

TEST_CASE("a long segment gives the same records whether they are kept or not") {
  const MemoryDisk disk = long_segment();
  const Reading all = read_segment(disk, true);
  EXPECT(all.end == SegmentReader::Found::End);
  EXPECT(all.offsets.size() > 200);
  EXPECT(all.stopped_at > 1'150'000);
  EXPECT(read_segment(disk, false) == all);
}

TEST_CASE("damage far inside a long segment is reported with its offset, after all records before it") {
  const MemoryDisk disk = long_segment();
  const Reading all = read_segment(disk, true);
  for (std::size_t number = 5; number < all.offsets.size(); number += 23) {
    CAPTURE(number);
    MemoryDisk damaged = disk;
    damaged.flip_bit("00000001.wal", all.offsets[number] + kRecordHeaderBytes + 3, 4);
    const Reading some = read_segment(damaged, false);
    EXPECT(some.end == SegmentReader::Found::Damaged);
    EXPECT(some.stopped_at == all.offsets[number]);
    EXPECT(some.why.starts_with("checksum mismatch in a record: expected "));
    EXPECT(std::equal(some.payloads.begin(), some.payloads.end(), all.payloads.begin()));
    EXPECT(some.payloads.size() == number);
    EXPECT(read_segment(damaged, true) == some);
  }
}

TEST_CASE("a decreasing term is reported with its entry") {
  for (const std::uint64_t bad : {3U, 257U, 258U, 700U}) {
    CAPTURE(bad);
    MemoryDisk disk;
    auto wal = Wal::create(disk, kIdentity, kLong, {raft::Term(1), raft::Index(1)}, hard_state(5, 1, 1));
    REQUIRE(wal.ok());
    std::vector<raft::Entry> entries;
    for (std::uint64_t i = 2; i < 1000; ++i) entries.push_back(entry(i, i == bad ? 4 : 5));
    WalSave save;
    save.entries = entries;
    REQUIRE(wal->append(save).ok());
    WalReplay replay(snapshot(1, 1));
    const auto end = read_wal(disk, {1}, kIdentity, replay);
    REQUIRE_FALSE(end.ok());
    EXPECT_MESSAGE(
        end.error().message.ends_with("expected entry " + std::to_string(bad) + " of a term from 5, got 4"),
        end.error().message);
  }
}
