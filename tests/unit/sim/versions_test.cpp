// What differs between the versions of a world: log numbering, and the fixes that its members have.

#include <memory>
#include <set>

#include "support/test.h"
#include "worlds.h"

namespace raftarium::sim {

using namespace testing;  // NOLINT(google-build-using-namespace): helpers of these tests

TEST_CASE("no fix waits for a version that does not exist, and members have the fixes of their world") {
  EXPECT(Fixes::of_version(kNewestVersion) == Fixes::all());
  for (int version = 1; version <= kNewestVersion; ++version) {
    const World world = make({.members = 1, .version = version});
    EXPECT(world.member(kS1).config().fixes == raft::Fixes::of_version(version));
    EXPECT(world.member(kS1).config().fixes.has("number_stays") == (version >= 3));
    EXPECT(world.member(kS1).config().fixes.has("join_caught_up") == (version >= 4));
  }
}

TEST_CASE("every fix of a world has a name of its own") {
  std::set<std::string_view> names;
  for (const raft::FixRow& row : kFixes) EXPECT(names.insert(row.name).second);
}

TEST_CASE("a new cluster has an empty log and commit index 0, and its first entry has index 1") {
  World world = make(3);
  for (const raft::NodeId node : world.members()) {
    const raft::Status status = world.member(node).status();
    EXPECT(status.first_index == raft::Index(1));
    EXPECT(status.last_index == raft::Index(0));
    EXPECT(status.hard_state.commit == raft::Index(0));
    EXPECT(status.conf_state.voters.size() == 3);
  }
  world = elected(3);
  EXPECT(world.member(kS1).node().commit() == raft::Index(1));
  apply(world, put("x", "1"));
  run_for(world, kSecond);
  EXPECT(world.requests()[0].index == raft::Index(2));
  EXPECT(elected({.members = 3, .version = 6}).member(kS1).node().commit() == raft::Index(2));
}

TEST_CASE("given logs begin at index 1") {
  const World world = make({.members = 2, .logs = {{raft::Term(1), raft::Term(3)}}});
  EXPECT(world.member(kS1).node().term_of(raft::Index(1)).term == raft::Term(1));
  EXPECT(world.member(kS1).node().last_index() == raft::Index(2));
  EXPECT(world.member(kS2).node().last_index() == raft::Index(0));
}

TEST_CASE("a member with an empty log restarts with its configuration, also after its log has grown") {
  World world = make({.members = 3, .wal_segment_bytes = 4096});
  const auto restart_s1 = [&] {
    apply(world, act(Kind::Crash, kS1));
    apply(world, act(Kind::Restart, kS1));
    REQUIRE(world.process(kS1) == ProcessState::Running);
    EXPECT(world.member(kS1).status().conf_state.voters.size() == 3);
    EXPECT(world.member(kS1).storage().report().warnings.empty());
  };
  restart_s1();
  for (int i = 0; i < 10; ++i) apply(world, put("x", std::string(1000, 'v')));
  run_for(world, 3 * kSecond);
  REQUIRE(world.disk(kS1)->exists("00000002.wal"));
  restart_s1();
  EXPECT(world.member(kS1).status().first_index == raft::Index(1));
  EXPECT(violations(world).empty());
}

TEST_CASE("a local read of an empty log is answered") {
  World world = make(3);
  Command read = act(Kind::Read, kS2);
  read.key = "x";
  read.mode = member::ReadMode::Serializable;
  apply(world, read);
  run_for(world, 50'000);
  const Request& request = world.requests()[0];
  EXPECT(request.state == RequestState::Committed);
  EXPECT(request.index == raft::Index(0));
  EXPECT_FALSE(request.found);
}

TEST_CASE("members time out within the range of the election timeout") {
  std::set<TimeUs> seen_ms;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    World world = make(
        {.seed = seed, .members = 1, .tick_us = 1000, .election_ticks = 150, .election_max_ticks = 155});
    REQUIRE(run_until(world, [&] { return world.leader() == kS1; }));
    seen_ms.insert((world.now_us() + 999) / 1000);
  }
  EXPECT(seen_ms == std::set<TimeUs>{150, 151, 152, 153, 154, 155});
  EXPECT(check({.election_max_ticks = 14}).error().message ==
         "cluster: election_max_ticks: expected 0, or at least election_ticks, got 14");
}

}  // namespace raftarium::sim
