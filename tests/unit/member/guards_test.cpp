// With default options, sessions and leases are safe from the program's mistakes.

#include <cstdint>
#include <string>

#include "programs.h"

namespace raftarium::member {

namespace {

kv::Command session_put(std::uint64_t client, std::uint64_t sequence, const std::string& key) {
  return {.client = client, .sequence = sequence, .key = key, .value = "1"};
}

TEST_CASE("a session needs a sequence number, and a forwarded write needs a session") {
  Programs cluster(3);
  for (const Programs::Id id : {1U, 2U}) {
    const Finished refused = cluster.write(id, session_put(7, 0, "a"));
    EXPECT(refused.end == RequestEnd::Refused);
    EXPECT(refused.why.starts_with("kv::Command::sequence: expected a number from 1"));
  }
  EXPECT(cluster[2].propose({.key = "a"}) == raft::Refusal::NeedsSession);
  EXPECT(cluster.get(1, "a") == "(none)");
}

TEST_CASE("a session's fields cannot make a retry count as a new write") {
  Programs cluster(3);
  EXPECT(
      cluster.write(1, session_put(0, 1, "a")).why.starts_with("kv::Command::client: expected a number"));
  kv::Command by_clock = session_put(7, 1, "a");
  by_clock.since = 1'800'000'000;
  EXPECT(cluster.write(1, by_clock).why.starts_with("kv::Command::since: expected a member's applied()"));
  REQUIRE(cluster.write(2, by_clock).end == RequestEnd::Committed);
  for (std::uint64_t client = 100; client <= kv::kMaxSessions + 100; ++client)
    cluster[1].propose(session_put(client, 1, "z"));
  EXPECT(cluster.write(2, by_clock).refusal == raft::Refusal::SessionExpired);
}

TEST_CASE("a session acknowledges a repetition, but no other command with its number") {
  Programs cluster(3);
  REQUIRE(cluster.write(2, session_put(7, 1, "a")).end == RequestEnd::Committed);
  kv::Command again = session_put(7, 1, "a");
  again.since = 2;
  const Finished repeated = cluster.write(3, again);
  EXPECT((repeated.end == RequestEnd::Committed && repeated.outcome.repeated));
  const Finished other = cluster.write(3, session_put(7, 1, "b"));
  EXPECT((other.end == RequestEnd::Refused && other.refusal == raft::Refusal::SequenceInUse));
  // Both wait at one member when the first is applied.
  const Ticket first = cluster[2].submit(session_put(7, 2, "c"));
  EXPECT(cluster.write(2, session_put(7, 2, "d")).end == RequestEnd::Refused);
  EXPECT(cluster.programs[2].output.finished.at(1).ticket == first);
  EXPECT(cluster.programs[2].output.finished.at(1).end == RequestEnd::Committed);
  const Finished passed = cluster.write(1, session_put(7, 1, "e"));
  EXPECT((passed.end == RequestEnd::Unknown && passed.refusal == raft::Refusal::SequencePassed));
  EXPECT(cluster[1].store().size() == 2);
}

TEST_CASE("after a snapshot, a repetition is acknowledged only if the store shows its effect") {
  Programs cluster(1);
  const kv::Command removal{.kind = kv::Command::Kind::Delete, .client = 8, .sequence = 1, .key = "z"};
  const kv::Command swap{.kind = kv::Command::Kind::Transaction,
                         .client = 9,
                         .sequence = 1,
                         .compares = {{.key = "a", .value = "1"}},
                         .then = {{.key = "a", .value = "2"}}};
  for (const kv::Command& command : {session_put(7, 1, "a"), removal, swap}) cluster.write(1, command);
  REQUIRE(cluster[1].make_snapshot(cluster.programs[1].output));
  cluster.stop(1);
  cluster.start(1);
  cluster[1].campaign();
  cluster.settle();
  for (const kv::Command& command : {session_put(7, 1, "b"), removal, session_put(8, 1, "z")}) {
    const Finished unknown = cluster.write(1, command);
    EXPECT((unknown.end == RequestEnd::Unknown && unknown.refusal == raft::Refusal::SessionUnverified));
  }
  for (const kv::Command& command : {session_put(7, 1, "a"), swap})
    EXPECT(cluster.write(1, command).end == RequestEnd::Committed);
  EXPECT(cluster.get(1, "a") == "2");
}

TEST_CASE("a snapshot does not acknowledge a waiting write by its sequence number") {
  Programs cluster;
  cluster.options.snapshot = {.entries = 2, .keep_entries = 0, .in_proportion = false};
  cluster.found(3);
  cluster.split({3});
  const Ticket lost = cluster[3].submit(session_put(7, 1, "lost"));
  cluster.write(1, session_put(7, 1, "stored"));
  for (int i = 0; i < 4; ++i) cluster.put(1, "x", "1");
  cluster.heal();
  cluster.tick(3);
  REQUIRE(cluster.programs[3].output.finished.at(0).ticket == lost);
  EXPECT(cluster.programs[3].output.finished[0].end == RequestEnd::Unknown);
}

TEST_CASE("a first write with a correct `since` commits through a follower that lags behind") {
  for (const std::uint64_t lag : {1U, 50U, 10'020U}) {
    INFO(lag, " entries behind");
    Programs cluster(3);
    const std::uint64_t clients = kv::kMaxSessions + 20;
    for (std::uint64_t client = 1; client <= clients; ++client) {
      if (client == clients - lag + 1) {
        cluster.settle();
        cluster.split({2});
      }
      REQUIRE(cluster[1].propose(session_put(client, 1, "z")) == raft::Refusal::None);
    }
    cluster.settle();
    cluster.heal();
    kv::Command command = session_put(20'000, 1, "first");
    command.since = cluster[1].applied().value();
    REQUIRE(cluster[2].node().last_index() + lag == cluster[1].applied());
    EXPECT(cluster.write(2, command).end == RequestEnd::Committed);
  }
}

TEST_CASE("a retry without `since` is not applied again after its session has expired") {
  Programs cluster(1);
  cluster.write(1, session_put(1, 1, "y"));
  cluster.put(1, "y", "newer");
  for (std::uint64_t client = 2; client <= kv::kMaxSessions + 1; ++client)
    cluster[1].propose(session_put(client, 1, "z"));
  const Finished again = cluster.write(1, session_put(1, 1, "y"));
  EXPECT((again.end == RequestEnd::Unknown && mentions(again.why, "`since`")));
  EXPECT(cluster.get(1, "y") == "newer");
  kv::Command dated = session_put(20'000, 1, "y");
  dated.since = cluster[1].applied().value();
  EXPECT(cluster.write(1, dated).end == RequestEnd::Committed);
}

TEST_CASE("a ticket does not repeat after restart()") {
  Programs cluster(1);
  const Ticket before = cluster[1].submit({.key = "lost"});
  cluster[1].crash();
  cluster.programs[1].disk.kill();
  REQUIRE(cluster[1].restart().ok());
  EXPECT(cluster[1].submit({.key = "x"}) > before);
}

void use_clocks(Programs& cluster) {
  cluster.options.clock = {[&cluster] { return cluster.now_us; }, Programs::kTickUs};
}

TEST_CASE("a lease read is not stale after a pause, with or without a clock") {
  for (const int variant : {0, 1, 2}) {
    INFO("variant ", variant);
    Programs cluster;
    if (variant == 1) use_clocks(cluster);
    if (variant == 2)
      cluster.adjust = [](raft::Config& config, Options&) {
        config.read_only = raft::ReadOnlyMode::LeaseBased;
      };
    cluster.found(3);
    cluster.put(1, "x", "old");
    cluster.tick(30);
    EXPECT(cluster[1].lease_holds() == (variant == 1));
    EXPECT((cluster.read(1, "x", ReadMode::Lease).context == 0) == (variant == 1));
    cluster.paused = {1};
    cluster.tick(40);
    REQUIRE(cluster.put(cluster.leader(), "x", "new"));
    cluster.paused = {};
    EXPECT(cluster.get(1, "x", variant == 2 ? ReadMode::Linearizable : ReadMode::Lease) != "old");
  }
}

TEST_CASE("no lease rests on a follower with other settings") {
  for (const int variant : {0, 1, 2}) {
    Programs cluster;
    use_clocks(cluster);
    cluster.adjust = [variant](raft::Config& config, Options& options) {
      if (config.id != raft::NodeId(2)) return;
      if (variant == 0) options.clock = {};
      if (variant == 1) config.wait_after_restart = false;
      if (variant == 2) config.election_ticks = 5;
    };
    cluster.found(3);
    cluster.tick(30);
    EXPECT(cluster[1].node().has_lease());
    EXPECT_FALSE(cluster[1].lease_holds());
  }
}

TEST_CASE("a member says what is wrong with its clock") {
  Programs cluster;
  use_clocks(cluster);
  cluster.found(3);
  cluster.tick(20);
  SUBCASE("it goes back") {
    REQUIRE(cluster[1].lease_holds());
    cluster.now_us -= 3 * Programs::kTickUs;
    EXPECT_FALSE(cluster[1].lease_holds());
    cluster.tick(1);
    EXPECT(mentions(cluster[1].problem(), "Options::clock has gone back"));
  }
  SUBCASE("it counts milliseconds") {
    cluster.options.clock.now_us = [&cluster] { return cluster.now_us / 1000; };
    cluster.stop(1);
    cluster.start(1);
    cluster.split({1});
    cluster.tick(40);
    EXPECT(mentions(cluster[1].problem(), "faster than Options::clock allows"));
  }
}

TEST_CASE("a follower keeps its promise to a lease, whatever its program calls") {
  Programs cluster;
  use_clocks(cluster);
  cluster.found(3);
  cluster.loses = [](const raft::Message& message) {
    return message.from.value() + message.to.value() == 4;
  };
  cluster.tick(40);
  cluster.split({1});
  SUBCASE("campaign()") { EXPECT(cluster[2].campaign() == raft::Refusal::LeaderLease); }
  SUBCASE("campaign() after a restart") {
    cluster.stop(2);
    cluster.start(2);
    EXPECT(cluster[2].campaign() == raft::Refusal::LeaderLease);
  }
  SUBCASE("many ticks at once") {
    for (int tick = 0; tick < 100; ++tick) cluster[2].tick();
  }
  cluster[3].campaign();
  cluster.settle();
  EXPECT(cluster[1].lease_holds());
  EXPECT(cluster.leader() == 1);
  cluster.tick(60);
  EXPECT(cluster.leader() != 1);
}

}  // namespace

}  // namespace raftarium::member
