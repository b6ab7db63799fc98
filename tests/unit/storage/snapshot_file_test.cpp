#include "storage/snapshot_file.h"

#include "history.h"
#include "storage/durable_storage.h"
#include "storage/memory_disk.h"
#include "storage/snapshot_store.h"
#include "support/test.h"

using namespace raftarium;                 // NOLINT(google-build-using-namespace)
using namespace raftarium::storage;        // NOLINT(google-build-using-namespace)
using namespace raftarium::storage::test;  // NOLINT(google-build-using-namespace)

namespace {

raft::Snapshot snapshot_at(std::uint64_t index) {
  raft::Snapshot snapshot;
  snapshot.index = raft::Index(index);
  snapshot.term = raft::Term(1);
  snapshot.conf_state.voters = {raft::NodeId(1), raft::NodeId(2)};
  snapshot.conf_state.addresses = {{raft::NodeId(1), "a:1"}};
  return snapshot;
}

void write(MemoryDisk& disk, const raft::Snapshot& snapshot, const std::vector<std::string>& parts) {
  auto writer = SnapshotWriter::begin(disk, snapshot, kIdentity);
  REQUIRE_MESSAGE(writer.ok(), writer.error().message);
  for (const std::string& part : parts) REQUIRE(writer->write(part).ok());
  REQUIRE(writer->finish().ok());
}

std::string read(SnapshotFile& file) {
  std::string all;
  for (;;) {
    const auto part = file.next();
    REQUIRE_MESSAGE(part.ok(), part.error().message);
    if (part->empty()) return all;
    all += *part;
  }
}

}  // namespace

TEST_CASE("a snapshot written in parts gives the same file as a single write") {
  MemoryDisk disk;
  raft::Snapshot snapshot = snapshot_at(9);
  write(disk, snapshot, {"one ", "and ", "two"});
  snapshot.data = base::Bytes(std::string_view("one and two"));
  const std::string name = snapshot_name({snapshot.term, snapshot.index});
  const auto contents = disk.contents(name);
  EXPECT(std::string(contents.begin(), contents.end()) == encode_snapshot(snapshot, kIdentity));
  auto file = SnapshotFile::open(disk, {snapshot.term, snapshot.index}, kIdentity);
  REQUIRE_MESSAGE(file.ok(), file.error().message);
  EXPECT(file->size() == 11);
  EXPECT(file->snapshot().conf_state == snapshot.conf_state);
  EXPECT(read(*file) == "one and two");
}

TEST_CASE("an unfinished snapshot gets no name, and a damaged one returns no last part") {
  MemoryDisk disk;
  const raft::Snapshot snapshot = snapshot_at(9);
  {
    auto writer = SnapshotWriter::begin(disk, snapshot, kIdentity);
    REQUIRE(writer.ok());
    REQUIRE(writer->write("half").ok());
  }
  EXPECT(disk.names().empty());
  write(disk, snapshot, {"whole"});
  const Mark mark{snapshot.term, snapshot.index};
  const auto file = disk.open(snapshot_name(mark), true);
  REQUIRE(file.ok());
  const auto size = disk.size(*file);
  const std::uint8_t wrong = 'x';
  REQUIRE(disk.write(*file, *size - 2, {&wrong, 1}).ok());
  auto damaged = SnapshotFile::open(disk, mark, kIdentity);
  REQUIRE(damaged.ok());
  EXPECT(damaged->verify().error().message.contains("checksum mismatch"));
  EXPECT_FALSE(SnapshotFile::open(disk, mark, Identity{8, raft::NodeId(2)}).ok());
}

TEST_CASE("a snapshot that does not fit on the disk leaves nothing behind") {
  MemoryDisk disk;
  for (const DiskOp op : {DiskOp::Write, DiskOp::Sync, DiskOp::Rename}) {
    CAPTURE(describe(op));
    {
      auto writer = SnapshotWriter::begin(disk, snapshot_at(9), kIdentity);
      REQUIRE(writer.ok());
      disk.fail_next(op, {DiskFault::NoSpace, 0});
      EXPECT_FALSE((writer->write("part").ok() && writer->finish().ok()));
    }
    EXPECT(disk.names().empty());
  }
}

TEST_CASE("a writer whose temporary name is taken at the last moment chooses another") {
  struct ContestedDisk : MemoryDisk {
    int rivals = 2;
    base::Result<File> create(const std::string& name) override {
      if (rivals-- > 0) close(MemoryDisk::create(name).value());
      return MemoryDisk::create(name);
    }
  } disk;
  const raft::Snapshot snapshot = snapshot_at(9);
  auto writer = SnapshotWriter::begin(disk, snapshot, kIdentity);
  REQUIRE_MESSAGE(writer.ok(), writer.error().message);
  REQUIRE((writer->write("whole").ok() && writer->finish().ok()));
  auto file = SnapshotFile::open(disk, {snapshot.term, snapshot.index}, kIdentity);
  REQUIRE(file.ok());
  EXPECT(read(*file) == "whole");
  EXPECT(disk.names().size() == 3);
}

TEST_CASE("the same snapshot may be received twice at once") {
  MemoryDisk disk;
  const raft::Snapshot snapshot = snapshot_at(9);
  auto first = SnapshotWriter::begin(disk, snapshot, kIdentity);
  REQUIRE(first.ok());
  REQUIRE(first->write("who").ok());
  auto second = SnapshotWriter::begin(disk, snapshot, kIdentity);
  REQUIRE(second.ok());
  REQUIRE(first->write("le").ok());
  REQUIRE(first->finish().ok());
  for (int time = 0; time < 2; ++time) {
    auto file = SnapshotFile::open(disk, {snapshot.term, snapshot.index}, kIdentity);
    REQUIRE_MESSAGE(file.ok(), file.error().message);
    EXPECT(read(*file) == "whole");
    if (time == 0) REQUIRE((second->write("whole").ok() && second->finish().ok()));
  }
  EXPECT(disk.names().size() == 1);
}

TEST_CASE("a snapshot that is too large for memory stays in its file, also after a restart") {
  MemoryDisk disk;
  auto storage =
      DurableStorage::create(disk, kIdentity, {}, std::make_shared<const raft::Snapshot>(snapshot_at(1)));
  REQUIRE(storage.ok());
  std::vector<raft::Entry> entries;
  for (std::uint64_t i = 2; i <= 5; ++i) entries.push_back({raft::Term(1), raft::Index(i)});
  REQUIRE(storage->save({{raft::Term(1), {}, raft::Index(5)}, raft::Entries(entries)}).ok());
  raft::Snapshot large = snapshot_at(4);
  const std::string part(base::kPartBytes, 'p');
  write(disk, large, std::vector<std::string>(66, part));
  large.stored_bytes = 66 * part.size();
  REQUIRE(storage->adopt_snapshot(large).ok());
  disk.kill();
  const auto opened = DurableStorage::open(disk, kIdentity, {});
  REQUIRE_MESSAGE(opened.ok(), opened.error().message);
  const raft::Snapshot& found = *opened->snapshot().snapshot;
  EXPECT(found.index == raft::Index(4));
  EXPECT(found.stored_bytes == large.stored_bytes);
  EXPECT(found.data.empty());
  EXPECT(opened->last_index() == raft::Index(5));
}

TEST_CASE("a state machine that ignores a failed write does not get a snapshot without that part") {
  MemoryDisk disk;
  auto writer = SnapshotWriter::begin(disk, snapshot_at(9), kIdentity);
  REQUIRE(writer.ok());
  REQUIRE(writer->write("one ").ok());
  disk.fail_next(DiskOp::Write, {DiskFault::NoSpace});
  REQUIRE_FALSE(writer->write("and ").ok());
  EXPECT_FALSE(writer->write("two").ok());
  EXPECT_FALSE(writer->finish().ok());

  HeldSnapshot held;
  REQUIRE(held.write("one ").ok());
  EXPECT_FALSE(held.write(std::string(kMaxSnapshotBytes, 'x')).ok());
  EXPECT_FALSE(held.write("two").ok());
  EXPECT(held.overflowed());
}
