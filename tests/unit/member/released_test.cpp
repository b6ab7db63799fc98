// The folders that the library of release 11 wrote. Both clusters have the number 1001 and the founders 1 to 3.

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "programs.h"

namespace raftarium::member {

namespace {

void load_released(Programs& cluster, const std::string& name, Programs::Id id) {
  cluster.options.cluster = 1001;
  cluster.options.first_start = FirstStart::Unspecified;
  storage::MemoryDisk& disk = cluster.programs[id].disk;
  const std::string folder = RAFTARIUM_RELEASED "/eleventh/library/" + name + "/S" + std::to_string(id);
  for (const auto& file : std::filesystem::directory_iterator(folder)) {
    std::ifstream in(file.path(), std::ios::binary);
    const std::string bytes(std::istreambuf_iterator<char>(in), {});
    REQUIRE(storage::replace_file(disk, file.path().filename().string(), bytes).ok());
  }
}

TEST_CASE("two founders of release 11 still wait for the third") {
  Programs cluster;
  for (const Programs::Id id : {1U, 2U}) {
    load_released(cluster, "founding", id);
    cluster.start(id);
  }
  cluster.tick(30);
  EXPECT(mentions(cluster[1].problem(), "waits for member 3"));
  cluster.options.first_start = FirstStart::Found;
  cluster.start_new(3);
  cluster.tick(80);
  EXPECT(cluster.put(cluster.leader(), "x", "1"));
}

// Member 1 admitted voter 4 while it had an uncommitted entry, and died. Release 11 never elected a leader again.
TEST_CASE("a cluster that had stalled in release 11 goes on") {
  Programs cluster;
  for (const Programs::Id id : {2U, 3U, 4U}) {
    load_released(cluster, "stalled", id);
    cluster.start(id);
  }
  cluster.tick(80);
  EXPECT(cluster.get(4, "x") == "paid");
  EXPECT(cluster.put(cluster.leader(), "y", "2"));
}

TEST_CASE("a folder of release 11 does not start without its vote file") {
  Programs cluster;
  load_released(cluster, "stalled", 2);
  REQUIRE(cluster.programs[2].disk.remove(storage::kVoteFileName).ok());
  EXPECT(cluster.try_start(2, false).error().message.starts_with("member.vote: expected this file"));
}

TEST_CASE("after one start, a folder of release 11 needs both of its small files") {
  for (const bool syncs_beside : {false, true}) {
    Programs cluster;
    cluster.options.wal.syncs_beside = syncs_beside;
    load_released(cluster, "stalled", 4);
    for (int start = 0; start < 2; ++start) {
      cluster.start(4);
      EXPECT(cluster[4].storage().wal().sequence() == 2);
      cluster.stop(4);
    }
    for (const char* name : {kAdmissionFileName, storage::kVoteFileName}) {
      REQUIRE(cluster.programs[4].disk.remove(name).ok());
      EXPECT(mentions(cluster.try_start(4, false).error().message, "expected this file"));
    }
  }
}

}  // namespace

}  // namespace raftarium::member
