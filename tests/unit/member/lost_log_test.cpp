// With default options, a member stops once it knows that it has lost a part of its log, or one of its files.

#include <algorithm>
#include <string>
#include <vector>

#include "programs.h"
#include "storage/wal_format.h"

namespace raftarium::member {

namespace {

storage::MemoryDisk back_up(Programs& cluster, Programs::Id id) {
  storage::MemoryDisk backup = cluster.programs[id].disk;
  backup.kill();
  return backup;
}

TEST_CASE("a restored backup stops at the first heartbeat that gives it away, and stays stopped") {
  Programs cluster(3);
  storage::MemoryDisk backup;
  Programs::Id restored = 2;
  Programs::Id other = 1;
  SUBCASE("its log is too short") { backup = back_up(cluster, 2); }
  for (const bool has_newer_term : {false, true}) {
    SUBCASE(has_newer_term ? "its log is long enough, but has other entries"
                           : "it has forgotten the term") {
      restored = 1;
      cluster.split({1});
      for (int i = 0; i < 5; ++i) cluster[1].submit({.key = "uncommitted"});
      cluster.tick(80);
      other = cluster.leader();
      cluster.loses = [](const raft::Message& message) {
        return message.type == raft::MessageType::MsgApp;
      };
      if (has_newer_term) cluster.tick(3);
      REQUIRE((cluster[1].node().term() == cluster[other].node().term()) == has_newer_term);
      backup = back_up(cluster, 1);
      cluster.heal();
      cluster.tick(3);
    }
  }
  const Programs::Id third = 6 - restored - other;
  cluster.stop(third);
  REQUIRE(cluster.put(other, "x", "paid"));
  cluster.stop(restored);
  cluster.programs[restored].disk = backup;
  cluster.start(restored);
  cluster.tick(1);
  EXPECT(mentions(cluster[restored].problem(), "has lost entries, as a restored backup would"));
  EXPECT(cluster[restored].failure());
  cluster.stop(other);
  cluster.programs[restored].disk.crash([] { return false; });
  cluster.stop(restored);
  EXPECT(mentions(cluster.try_start(restored, false).error().message, "had been durable"));
  cluster.start(third);
  cluster.start(other);
  cluster.tick(80);
  EXPECT(cluster.get(third, "x") == "paid");
}

TEST_CASE("a heartbeat for the earlier disk of an id does not stop the new one") {
  Programs cluster(3);
  REQUIRE(cluster.put(1, "x", "1"));
  raft::Message late;
  cluster.loses = [&](const raft::Message& message) {
    if (message.type == raft::MessageType::MsgHeartbeat && message.to == raft::NodeId(3)) late = message;
    return false;
  };
  cluster.tick(1);
  cluster.remove(3);
  cluster.start_new(3);
  cluster.loses = [&](const raft::Message& message) {
    return cluster[3].is_admitted() && message.to == raft::NodeId(3);
  };
  cluster.add(3);
  REQUIRE((cluster[3].is_admitted() && late.commit > cluster[3].node().last_index()));
  cluster[3].step(late);
  cluster.heal();
  cluster.tick(5);
  EXPECT(cluster.get(3, "x") == "1");
}

TEST_CASE("a member does not start without a file that it once had") {
  for (const bool needs_admission : {true, false}) {
    Programs cluster;
    cluster.options.wal.segment_bytes = 4096;
    cluster.options.needs_admission = needs_admission;
    cluster.found(1);
    while (cluster[1].storage().wal().sequence() < 3) REQUIRE(cluster.put(1, "x", "1"));
    REQUIRE(cluster.put(1, "x", "paid"));
    cluster.stop(1);
    storage::MemoryDisk& disk = cluster.programs[1].disk;
    const storage::MemoryDisk whole = disk;
    const std::vector<std::string> names = whole.names();
    REQUIRE(names.size() == (needs_admission ? 6 : 5));
    for (unsigned lost = 1; lost < 1U << names.size(); ++lost) {
      std::string listed;
      disk = whole;
      for (std::size_t at = 0; at < names.size(); ++at) {
        if ((lost >> at & 1U) == 0) continue;
        listed += " " + names[at];
        REQUIRE(disk.remove(names[at]).ok());
      }
      INFO("without", listed);
      const std::vector<std::string> left = disk.names();
      EXPECT_FALSE(cluster.try_start(1, false).ok());
      disk.kill();
      // Nor does a second first start take what is left, unless that is only the first snapshot.
      if (std::ranges::all_of(left, [](const auto& name) { return name.ends_with(".snap"); })) continue;
      EXPECT_FALSE(cluster.try_start(1, true).ok());
      EXPECT(disk.names() == left);
    }
    disk = whole;
    disk.set_contents(storage::kVoteFileName, {});
    EXPECT(cluster.try_start(1, false).error().message.starts_with("member.vote: expected this file"));
  }
}

TEST_CASE("a member that has lost a small file can still be forced alone") {
  for (const char* name : {storage::kVoteFileName, kAdmissionFileName}) {
    INFO(name);
    Programs cluster(3);
    REQUIRE(cluster.put(1, "x", "paid"));
    for (const Programs::Id id : {1U, 2U, 3U}) cluster.stop(id);
    storage::MemoryDisk& disk = cluster.programs[1].disk;
    REQUIRE(disk.remove(name).ok());
    REQUIRE(storage::DurableStorage::open(disk, {42, raft::NodeId(1)}, cluster.options.wal).ok());
    disk.kill();
    cluster.start(1);
    REQUIRE(cluster[1].force_alone().ok());
    cluster.stop(1);
    cluster.start(1);
    cluster.tick(80);
    EXPECT(cluster.get(1, "x") == "paid");
  }
}

}  // namespace

}  // namespace raftarium::member
