// With default options, a member acknowledges only what its own disk has.

#include <optional>
#include <string>

#include "programs.h"
#include "storage/wal_format.h"

namespace raftarium::member {

namespace {

TEST_CASE("only a sync that has succeeded releases a write") {
  Programs cluster(1);
  Member& member = cluster[1];
  storage::MemoryDisk& disk = cluster.programs[1].disk;
  Output output;
  const auto begin_write = [&] {
    member.submit({.key = "x", .value = "1"});
    member.pump(output);
    return member.begin_sync();
  };
  const auto after_power_failure = [&] {
    disk.crash([] { return false; });
    cluster.stop(1);
    cluster.start(1);
    cluster.tick(30);
    return cluster.get(1, "x");
  };
  const storage::Wal::SyncTicket ticket = begin_write();
  SUBCASE("the program does not run the ticket") {
    member.finish_sync(ticket, {});
    EXPECT(after_power_failure() == "1");
  }
  SUBCASE("it runs the ticket on another disk") {
    storage::MemoryDisk other = disk;
    member.finish_sync(ticket, ticket.run(other));
    EXPECT(after_power_failure() == "1");
  }
  SUBCASE("it ignores an error, and tries again") {
    disk.fail_next(storage::DiskOp::Sync, {storage::DiskFault::Error});
    REQUIRE_FALSE(ticket.run(disk).ok());
    member.finish_sync(ticket, ticket.run(disk));
    EXPECT(member.failure());
    EXPECT(cluster.write(1, {.key = "y"}).refusal == raft::Refusal::Stopped);
    EXPECT(cluster.read(1, "x", ReadMode::Serializable).why == member.failure()->message);
  }
  SUBCASE("it finishes a ticket twice") {
    member.finish_sync(ticket, ticket.run(disk));
    member.pump(output);
    begin_write();
    member.finish_sync(ticket, {});
    member.pump(output);
    EXPECT(output.finished.size() == 1);
  }
}

TEST_CASE("a member that has lost the end of its log does not start") {
  for (const bool syncs_beside : {false, true}) {
    Programs cluster;
    cluster.options.wal = {.segment_bytes = 4096, .syncs_beside = syncs_beside};
    cluster.found(3);
    const storage::Wal& wal = cluster[2].storage().wal();
    while (wal.sequence() < 2) REQUIRE(cluster.put(1, "x", "old"));
    const std::uint64_t before_last = wal.offset();
    REQUIRE(cluster.put(1, "x", "new"));
    cluster.stop(2);
    storage::MemoryDisk& disk = cluster.programs[2].disk;
    const storage::MemoryDisk whole = disk;
    const std::string newest = storage::segment_name(2);
    const auto expect_refusal = [&] {
      const base::Status status = cluster.try_start(2, false);
      EXPECT((!status.ok() && mentions(status.error().message, "had been durable")));
      disk = whole;
    };
    REQUIRE(disk.remove(newest).ok());
    expect_refusal();
    REQUIRE(disk.truncate(disk.open(newest, true).value(), before_last).ok());
    expect_refusal();
    cluster.start(2);
  }
}

TEST_CASE("of two members on one disk, one stops") {
  Programs cluster(1);
  std::optional<Member> second;
  SUBCASE("a copy") { second = cluster[1]; }
  SUBCASE("a second start") {
    second = Member::start(cluster[1].config(), cluster.programs[1].disk, cluster.options).value();
    second->campaign();
  }
  Output output;
  for (second->pump(output); second->wants_sync(); second->pump(output)) second->sync_now();
  second->submit({.key = "x", .value = "second"});
  for (second->pump(output); second->wants_sync(); second->pump(output)) second->sync_now();
  REQUIRE(output.finished.at(0).end == RequestEnd::Committed);
  EXPECT_FALSE(cluster.put(1, "x", "first"));
  EXPECT(mentions(cluster[1].problem(), "another member has used its disk"));
  cluster.stop(1);
  cluster.start(1);
  cluster.tick(30);
  EXPECT(cluster.get(1, "x") == "second");
}

TEST_CASE("a member keeps its log if the snapshot was written to another disk") {
  Programs cluster;
  cluster.options.snapshot = {.entries = 2, .keep_entries = 0, .beside = true};
  cluster.found(1);
  while (!cluster[1].wants_snapshot()) REQUIRE(cluster.put(1, "x", "1"));
  const Member::SnapshotWork work = cluster[1].begin_snapshot();
  storage::MemoryDisk other;
  Output output;
  cluster[1].finish_snapshot(work, work.write(other), output);
  EXPECT(output.compactions.empty());
  EXPECT(mentions(output.refused_snapshots.at(0), "expected the snapshot in the member's folder"));
}

}  // namespace

}  // namespace raftarium::member
