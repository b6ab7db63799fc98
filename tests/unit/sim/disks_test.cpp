// Members with slow, full, failing, lying or torn disks: which data may be lost, and which must not.

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "storage/memory_file.h"
#include "support/test.h"
#include "worlds.h"

namespace raftarium::sim {

namespace {

using namespace testing;  // NOLINT(google-build-using-namespace): helpers of these tests

Command set_disk(raft::NodeId node, const DiskSettings& disk) {
  return {.kind = Kind::SetDisk, .node = node, .disk = disk};
}

Command fail_disk(raft::NodeId node, storage::DiskOp op, storage::DiskFault fault) {
  return {.kind = Kind::FailDisk, .node = node, .disk_op = op, .disk_fault = fault};
}

Command crash(raft::NodeId node, member::Unsynced unsynced) {
  return {.kind = Kind::Crash, .node = node, .unsynced = unsynced};
}

const Event* find(const std::vector<Event>& events, Event::Kind kind) {
  const auto at =
      std::find_if(events.begin(), events.end(), [&](const Event& event) { return event.kind == kind; });
  return at == events.end() ? nullptr : &*at;
}

bool acknowledged(const World& world, std::size_t request) {
  return world.requests()[request].state == RequestState::Committed;
}

}  // namespace

TEST_CASE("an acknowledgement waits for the disks of a quorum, not of all members") {
  WorldConfig config;
  config.members = 3;
  config.latency_min_us = 1'000;
  config.latency_mean_us = 0;
  World world = elected(config);
  const raft::NodeId leader = world.leader();
  const auto latency_of_put = [&] {
    apply(world, put("x", "1", leader));
    const std::size_t request = world.requests().size() - 1;
    REQUIRE(run_until(world, [&] { return acknowledged(world, request); }));
    return world.requests()[request].done_us - world.requests()[request].sent_us;
  };
  const TimeUs quick_us = latency_of_put();
  EXPECT(quick_us < 20'000);
  // One slow follower delays nobody.
  apply(world, set_disk(follower(world, 0), {.sync_min_us = 300'000}));
  EXPECT(latency_of_put() == quick_us);
  // With two slow disks of three, every quorum contains a slow one.
  apply(world, set_disk(follower(world, 1), {.sync_min_us = 200'000}));
  EXPECT(latency_of_put() >= 200'000);
  // A slow leader counts its own entry late, but two followers are a quorum.
  apply(world, set_disk(raft::kNone, {}));
  run_for(world, kSecond);
  apply(world, set_disk(leader, {.sync_min_us = 300'000}));
  REQUIRE(world.leader() == leader);
  apply(world, put("x", "2", leader));
  const std::size_t request = world.requests().size() - 1;
  REQUIRE(run_until(world, [&] {
    return world.member(leader).node().commit() > world.member(leader).storage().last_index();
  }));
  // Committed, but the member may still forget it and has not applied it.
  EXPECT_FALSE(acknowledged(world, request));
  REQUIRE(run_until(world, [&] { return acknowledged(world, request); }));
  EXPECT(violations(world).empty());
}

TEST_CASE("a disk that takes a second for a sync delays acknowledgements, not heartbeats") {
  WorldConfig config;
  config.members = 3;
  World world = elected(config);
  const raft::NodeId leader = world.leader();
  const raft::Term term = world.member(leader).node().term();
  apply(world, set_disk(raft::kNone, {.sync_min_us = kSecond}));
  apply(world, put("x", "1"));
  run_for(world, 700'000);
  EXPECT(world.sync_ends_us(leader).has_value());
  EXPECT(world.leader() == leader);
  EXPECT_FALSE(acknowledged(world, 0));
  run_for(world, 5 * kSecond);
  EXPECT(world.leader() == leader);
  EXPECT(world.member(leader).node().term() == term);
  EXPECT(value(world, leader, "x") == "1");
  EXPECT(violations(world).empty());
}

TEST_CASE("a world can be copied during a sync") {
  WorldConfig config;
  config.members = 3;
  config.sync_min_us = 50'000;
  World world = elected(config);
  apply(world, put("x", "1"));
  REQUIRE(run_until(world, [&] { return world.sync_ends_us(world.leader()).has_value(); }));
  World copy = world;
  World other = world;
  apply(other, act(Kind::Crash, other.leader()));
  run_for(other, 2 * kSecond);
  run_for(world, 2 * kSecond);
  run_for(copy, 2 * kSecond);
  EXPECT(world.digest() == copy.digest());
  EXPECT(other.digest() != copy.digest());
  EXPECT(value(world, kS1, "x") == "1");
  EXPECT(violations(world).empty());
  EXPECT(violations(other).empty());
}

TEST_CASE("after a crash, unsynced data is lost, torn, or kept by the page cache") {
  for (const auto unsynced : {member::Unsynced::Lost, member::Unsynced::Torn, member::Unsynced::Kept}) {
    CAPTURE(member::describe(unsynced));
    WorldConfig config;
    config.members = 1;
    World world = elected(config);
    const raft::Index last = world.member(kS1).node().last_index();
    apply(world, set_disk(kS1, {.sync_min_us = kSecond}));
    apply(world, put("x", std::string(3000, 'v')));
    run_for(world, 100'000);
    REQUIRE(world.member(kS1).node().last_index() == last + 1);
    EXPECT(world.member(kS1).storage().last_index() == last);
    apply(world, crash(kS1, unsynced));
    apply(world, act(Kind::Restart, kS1));
    const raft::Index found = world.member(kS1).storage().last_index();
    if (unsynced == member::Unsynced::Lost) EXPECT(found == last);
    if (unsynced == member::Unsynced::Kept) EXPECT(found == last + 1);
    if (unsynced == member::Unsynced::Torn) {
      EXPECT(found == last);
      const Event* recovered = find(world.events(), Event::Kind::Recovered);
      REQUIRE(recovered != nullptr);
      EXPECT_MESSAGE(recovered->text.find("torn bytes at 00000001.wal") != std::string::npos,
                     recovered->text);
      EXPECT(world.faults().of(Fault::TornCrash) == 1);
    }
    EXPECT(violations(world).empty());
  }
}

TEST_CASE("a member whose disk fails stops with the reason; the others continue") {
  struct Case {
    storage::DiskOp op;
    storage::DiskFault fault;
    const char* reason;
  };
  for (const Case& c :
       {Case{storage::DiskOp::Sync, storage::DiskFault::Error, "sync 00000001.wal: Input/output error"},
        Case{storage::DiskOp::Write, storage::DiskFault::Error, "write 00000001.wal: Input/output error"},
        Case{storage::DiskOp::Write, storage::DiskFault::NoSpace,
             "write 00000001.wal: No space left on device"},
        Case{storage::DiskOp::Write, storage::DiskFault::ShortWrite, "No space left on device"}}) {
    CAPTURE(std::string(c.reason));
    World world = elected(3);
    const raft::NodeId broken = world.leader();
    apply(world, put("x", "1"));
    run_for(world, kSecond);
    apply(world, fail_disk(broken, c.op, c.fault));
    apply(world, put("x", "2"));
    const std::vector<Event> events = watch(world, 4 * kSecond);
    const Event* failed = find(events, Event::Kind::StorageFailed);
    REQUIRE(failed != nullptr);
    EXPECT(failed->node == broken);
    EXPECT_MESSAGE(failed->text.find(c.reason) != std::string::npos, failed->text);
    EXPECT(world.process(broken) == ProcessState::Crashed);
    EXPECT(world.stopped_by(broken) == failed->text);
    EXPECT(world.faults().of(Fault::StorageFailed) == 1);
    EXPECT(world.leader() != broken);
    EXPECT(value(world, world.leader(), "x") == "2");
    // With a working disk the member takes part again.
    apply(world, act(Kind::Restart, broken));
    run_for(world, 2 * kSecond);
    EXPECT(world.stopped_by(broken).empty());
    EXPECT(stores_equal(world));
    EXPECT(violations(world).empty());
    apply(world, act(Kind::Crash, broken));
    EXPECT(world.stopped_by(broken).empty());  // this time the disk was not the reason
  }
}

TEST_CASE("if the disk fails after a pause, the remaining held messages are lost") {
  World world = elected(3);
  const raft::NodeId broken = follower(world);
  apply(world, act(Kind::Pause, broken));
  apply(world, fail_disk(broken, storage::DiskOp::Write, storage::DiskFault::Error));
  for (int i = 0; i < 5; ++i) apply(world, put("x", std::to_string(i)));
  run_for(world, kSecond);
  apply(world, act(Kind::Resume, broken));
  EXPECT(find(world.events(), Event::Kind::StorageFailed) != nullptr);
  EXPECT(world.process(broken) == ProcessState::Crashed);
  EXPECT(std::any_of(world.events().begin(), world.events().end(),
                     [](const Event& event) { return event.loss == LossReason::ReceiverDown; }));
  apply(world, act(Kind::Restart, broken));
  run_for(world, kSecond);
  EXPECT(stores_equal(world));
  EXPECT(violations(world).empty());
}

TEST_CASE("tear_write always tears the next entry, and the restart cuts it off without losing a write") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    World world = elected(3, seed);
    run_for(world, kSecond);
    const raft::NodeId torn = seed % 2 == 0 ? world.leader() : follower(world);
    const raft::Index last = world.member(torn).node().last_index();
    apply(world, act(Kind::TearWrite, torn));
    run_for(world, kSecond);
    EXPECT(world.process(torn) == ProcessState::Running);
    apply(world, put("x", std::string(seed * seed * 3, 'v'), world.leader()));
    run_for(world, kSecond);
    REQUIRE(world.process(torn) == ProcessState::Crashed);
    EXPECT(refusal(world, act(Kind::TearWrite, torn)).find("is crashed") != std::string::npos);
    apply(world, act(Kind::Restart, torn));
    EXPECT(world.member(torn).storage().report().torn.has_value());
    EXPECT(world.member(torn).node().last_index() == last);
    run_for(world, 3 * kSecond);
    EXPECT(world.process(torn) == ProcessState::Running);
    EXPECT(stores_equal(world));
    EXPECT(violations(world).empty());
  }
}

TEST_CASE("tear_write tears an entry that replaces another one, and is not a slow sync") {
  World world = elected(3);
  run_for(world, kSecond);
  const raft::NodeId deposed = world.leader();
  apply(world, act(Kind::Isolate, deposed));
  for (const char* key : {"a", "b", "c"}) apply(world, put(key, "old", deposed));
  run_for(world, 10 * kSecond);
  REQUIRE(world.leader() != deposed);
  REQUIRE(world.member(deposed).node().last_index() >= world.member(world.leader()).node().last_index());
  apply(world, act(Kind::TearWrite, deposed));
  apply(world, {.kind = Kind::HealAll});
  run_for(world, kSecond);
  REQUIRE(world.process(deposed) == ProcessState::Crashed);
  EXPECT(world.faults().of(Fault::SlowSync) == 0);
  apply(world, act(Kind::Restart, deposed));
  EXPECT(world.member(deposed).storage().report().torn.has_value());
  run_for(world, 3 * kSecond);
  EXPECT(stores_equal(world));
  EXPECT(violations(world).empty());
}

TEST_CASE("a full disk stops a member until there is space, and loses no acknowledged write") {
  World world = elected(3);
  const raft::NodeId node = follower(world);
  apply(world, set_disk(node, {.full = true}));
  apply(world, put("x", "1"));
  run_for(world, kSecond);
  EXPECT(world.process(node) == ProcessState::Crashed);
  EXPECT(world.faults().of(Fault::DiskFull) > 0);
  apply(world, put("x", "2"));
  run_for(world, kSecond);
  EXPECT(acknowledged(world, 1));
  // A disk that is still full can be read but not written.
  apply(world, act(Kind::Restart, node));
  run_for(world, kSecond);
  EXPECT(world.process(node) == ProcessState::Crashed);
  apply(world, set_disk(node, {}));
  apply(world, act(Kind::Restart, node));
  run_for(world, kSecond);
  EXPECT(value(world, node, "x") == "2");
  EXPECT(violations(world).empty());
}

TEST_CASE("a flipped bit in durable data prevents a start, and the error says where") {
  World world = elected(3);
  const raft::NodeId node = follower(world);
  for (int i = 0; i < 20; ++i) {
    apply(world, put("k" + std::to_string(i), std::string(300, 'v')));
    run_for(world, 200'000);
  }
  apply(world, act(Kind::Crash, node));
  apply(world, {.kind = Kind::Damage, .node = node, .file = "00000001.wal", .offset = 2000, .bit = 3});
  EXPECT(world.faults().of(Fault::Damaged) == 1);
  apply(world, act(Kind::Restart, node));
  EXPECT(world.process(node) == ProcessState::Crashed);
  const Event* failed = find(world.events(), Event::Kind::StorageFailed);
  REQUIRE(failed != nullptr);
  EXPECT_MESSAGE(failed->text.find("00000001.wal+") != std::string::npos, failed->text);
  EXPECT(world.stopped_by(node) == failed->text);
  // After a disk was replaced, the others send the log once there is a new leader.
  apply(world, act(Kind::Wipe, node));
  apply(world, act(Kind::Restart, node));
  EXPECT(world.process(node) == ProcessState::Running);
  EXPECT(
      refusal(world, {.kind = Kind::Damage, .node = node, .file = "7.wal"}) ==
      "damage: S" + std::to_string(node.value()) +
          " has no file \"7.wal\"; it has 00000000000000000000-00000000000000000000.snap, 00000001.wal, member.vote");
  EXPECT(violations(world).empty());
}

TEST_CASE(
    "a member whose log loses its last sector keeps its term and vote, except in worlds of earlier versions") {
  for (const int version : {2, 3}) {
    CAPTURE(version);
    WorldConfig config;
    config.members = 3;
    config.version = version;
    World world = elected(config);
    const raft::NodeId node = follower(world);
    apply(world, put("x", std::string(500, 'v')));
    run_for(world, kSecond);
    // Hand leadership over until all records of the last election are in the last sector.
    std::uint64_t end = 0;
    for (int election = 0; election < 3 || (end - 1) % storage::kSectorBytes < storage::kSectorBytes / 2;
         ++election) {
      REQUIRE(election < 20);
      const raft::NodeId leader = world.leader();
      const auto other = [&](raft::NodeId one) { return one != leader && one != node; };
      const auto members = world.members();
      apply(world, act(Kind::Transfer, leader, *std::find_if(members.begin(), members.end(), other)));
      run_for(world, kSecond);
      end = world.member(node).storage().wal().offset();
    }
    const raft::HardState before = world.member(node).storage().hard_state();
    REQUIRE(world.disk(node)->exists("member.vote") == (version == 3));
    apply(world, crash(node, member::Unsynced::Kept));
    apply(world,
          {.kind = Kind::Damage, .node = node, .file = "00000001.wal", .offset = end - 1, .zeroed = true});
    apply(world, act(Kind::Restart, node));
    REQUIRE(world.process(node) == ProcessState::Running);
    const storage::DurableStorage& after = world.member(node).storage();
    EXPECT((after.hard_state().term == before.term) == (version == 3));
    EXPECT((after.report().lost_saves > 0) == (version == 3));
  }
}

TEST_CASE("lying disks lose acknowledged writes, and the checkers report it") {
  World world = elected(3);
  apply(world, put("x", "1"));
  run_for(world, kSecond);
  apply(world, set_disk(raft::kNone, {.syncs_lie = true}));
  apply(world, put("x", "2"));
  run_for(world, kSecond);
  REQUIRE(acknowledged(world, 1));
  for (const raft::NodeId node : world.members()) apply(world, act(Kind::Crash, node));
  for (const raft::NodeId node : world.members()) apply(world, act(Kind::Restart, node));
  run_for(world, 5 * kSecond);
  EXPECT(world.faults().of(Fault::LyingSync) > 0);
  EXPECT(value(world, world.leader(), "x") == "1");
  EXPECT_MESSAGE(violations(world).find("leader completeness") != std::string::npos, violations(world));
}

TEST_CASE("a member that is far behind gets a snapshot in parts; a lost part is sent again") {
  for (const bool lose_one : {false, true}) {
    CAPTURE(lose_one);
    WorldConfig config;
    config.members = 3;
    config.snapshot_entries = 10;
    config.snapshot_part_bytes = 500;
    World world = elected(config);
    const raft::NodeId node = follower(world);
    apply(world, act(Kind::Crash, node));
    for (int i = 0; i < 40; ++i) {
      apply(world, put("k" + std::to_string(i), std::string(100, 'v')));
      run_for(world, 100'000);
    }
    EXPECT(world.member(world.leader()).storage().first_index() > raft::Index(30));
    apply(world, act(Kind::Restart, node));
    bool to_lose = lose_one;
    std::size_t parts = 0;
    std::size_t streams = 0;
    REQUIRE(run_until(world, [&] {
      for (const Event& event : world.events()) {
        if (event.kind != Event::Kind::SnapshotPart) continue;
        ++parts;
        if (event.part == 1) ++streams;
        if (to_lose && event.part == 3) {
          for (const auto& [id, flight] : world.flights()) {
            if (flight.part != 4) continue;
            apply(world, {.kind = Kind::Drop, .message = id});
            to_lose = false;
            break;
          }
        }
      }
      return stores_equal(world);
    }));
    EXPECT(parts >= 8);
    EXPECT(streams == (lose_one ? 2 : 1));
    EXPECT_FALSE(to_lose);
    EXPECT(world.member(node).storage().first_index() > raft::Index(30));
    EXPECT(violations(world).empty());
  }
}

TEST_CASE("a snapshot's stream ends with its connection, and its sender begins again") {
  enum class End { SenderCrashes, ReceiverCrashes, ReceiverIsRemoved };
  for (const End end : {End::SenderCrashes, End::ReceiverCrashes, End::ReceiverIsRemoved}) {
    CAPTURE(static_cast<int>(end));
    WorldConfig config;
    config.members = 3;
    config.snapshot_entries = 10;
    config.snapshot_part_bytes = 100;
    World world = elected(config);
    const raft::NodeId leader = world.leader();
    const raft::NodeId node = follower(world);
    apply(world, act(Kind::Crash, node));
    for (int i = 0; i < 40; ++i) {
      apply(world, put("k" + std::to_string(i), std::string(100, 'v')));
      run_for(world, 100'000);
    }
    apply(world, act(Kind::Restart, node));
    const auto part = [&world] {
      const Event* event = find(world.events(), Event::Kind::SnapshotPart);
      return event == nullptr ? 0 : event->part;
    };
    REQUIRE(run_until(world, [&] { return part() == 5; }));
    if (end == End::ReceiverIsRemoved) {
      Command removes = act(Kind::Reconfigure);
      removes.changes = {{Change::Kind::Remove, node}};
      apply(world, removes);
      REQUIRE(run_until(world, [&] { return !world.member(leader).status().conf_state.has(node); }));
    } else {
      const raft::NodeId crashed = end == End::SenderCrashes ? leader : node;
      apply(world, act(Kind::Crash, crashed));
      apply(world, act(Kind::Restart, crashed));
    }
    // No part of the old stream arrives any more.
    std::uint64_t next = 0;
    const bool again = run_until(world, [&] { return (next = part()) != 0; });
    EXPECT(again == (end != End::ReceiverIsRemoved));
    EXPECT(next == (again ? 1 : 0));
    EXPECT(world.faults().of(Fault::StreamEnded) == 1);
    EXPECT(violations(world).empty());
  }
}

TEST_CASE("a snapshot can be requested once for each entry") {
  World world = elected(1);
  apply(world, put("x", "1"));
  run_for(world, kSecond);
  apply(world, act(Kind::Snapshot, kS1));
  REQUIRE(find(world.events(), Event::Kind::SnapshotMade) != nullptr);
  EXPECT(world.member(kS1).storage().first_index() == world.member(kS1).node().applied() + 1);
  EXPECT(refusal(world, act(Kind::Snapshot, kS1)) ==
         "snapshot: S1 has applied nothing since its last snapshot");
}

TEST_CASE("a leader that blocks on its disk sends no heartbeats and loses its term; others do not") {
  for (const bool blocking : {false, true}) {
    CAPTURE(blocking);
    WorldConfig config{.seed = 3, .members = 3};
    config.blocking_storage = blocking;
    World world = elected(config);
    const raft::NodeId leader = world.leader();
    const raft::Term before = world.member(leader).node().term();
    Command slow = act(Kind::SetDisk, leader);
    slow.disk.sync_min_us = 400'000;
    apply(world, slow);
    apply(world, put("x", "1", leader));
    const bool deposed = run_until(
        world, [&] { return world.leader() != raft::kNone && world.leader() != leader; }, kSecond);
    EXPECT(deposed == blocking);
    // Work that arrived during the sync is done afterwards, in order.
    EXPECT(run_until(
        world, [&] { return world.leader() != raft::kNone && value(world, world.leader(), "x") == "1"; }));
    EXPECT((world.member(world.leader()).node().term() > before) == blocking);
    EXPECT(violations(world).empty());
  }
}

TEST_CASE("members with blocking storage continue after every pause, crash and slow sync") {
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    CAPTURE(seed);
    WorldConfig config{.seed = seed, .members = 3};
    config.blocking_storage = true;
    config.sync_min_us = 5'000;
    config.sync_mean_us = 20'000;
    if (seed % 3 == 0) config.step_us = 2'000;
    World world = make(config);
    base::Prng prng(seed, 9);
    for (int i = 0; i < 40; ++i) {
      const raft::NodeId node(static_cast<std::uint64_t>(prng.between(1, 3)));
      switch (prng.below(5)) {
        case 0:
          crash_or_restart(world, prng);
          break;
        case 1:
          (void)refusal(world, act(Kind::Pause, node));
          break;
        case 2:
        case 3:
          (void)refusal(world, act(Kind::Resume, node));
          break;
        default:
          (void)refusal(world, put("k", std::to_string(i)));
          break;
      }
      run_for(world, prng.between(1'000, 150'000));
    }
    for (const raft::NodeId node : world.members()) {
      (void)refusal(world, act(Kind::Resume, node));
      (void)refusal(world, act(Kind::Restart, node));
    }
    REQUIRE(run_until(world, [&] { return world.leader() != raft::kNone; }));
    apply(world, put("last", "1"));
    EXPECT(run_until(world, [&] {
      return world.leader() != raft::kNone && value(world, world.leader(), "last") == "1";
    }));
    for (const raft::NodeId node : world.members()) EXPECT(world.backlog(node) < 50);
    EXPECT(violations(world).empty());
  }
}

TEST_CASE(
    "power failures at random moments, torn writes, slow and failing disks: nothing acknowledged is lost") {
  std::size_t writes = 0;
  std::uint64_t torn = 0;
  std::uint64_t failed = 0;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    CAPTURE(seed);
    WorldConfig config;
    config.members = 3;
    config.seed = seed;
    config.sync_min_us = 2'000;
    config.sync_mean_us = 10'000;
    config.snapshot_entries = 15;
    config.snapshot_keep_entries = 5;
    config.wal_segment_bytes = 4096;
    World world = make(config);
    base::Prng prng(seed, 77);
    for (int round = 0; round < 40; ++round) {
      apply(world, put("k" + std::to_string(prng.below(5)), std::to_string(round) + std::string(200, 'v')));
      run_for(world, prng.between(1'000, 400'000));
      const raft::NodeId node(prng.between(1, 3));
      if (world.process(node) == ProcessState::Crashed) {
        apply(world, act(Kind::Restart, node));
      } else if (prng.below(3) == 0) {
        apply(world, crash(node, prng.below(2) == 0 ? member::Unsynced::Torn : member::Unsynced::Lost));
      } else if (prng.below(6) == 0) {
        apply(world, fail_disk(node, storage::DiskOp::Write, storage::DiskFault::ShortWrite));
      }
    }
    // Restart twice, because a disk may still have a scheduled failure.
    for (int again = 0; again < 2; ++again) {
      for (const raft::NodeId node : world.members()) {
        if (world.process(node) == ProcessState::Crashed) apply(world, act(Kind::Restart, node));
        REQUIRE(world.process(node) == ProcessState::Running);
      }
      run_for(world, 10 * kSecond);
    }
    REQUIRE_MESSAGE(violations(world).empty(), violations(world));
    // The store has the last acknowledged write of each key, or a later one whose client got no answer.
    REQUIRE(world.leader() != raft::kNone);
    const kv::Store& store = world.member(world.leader()).store();
    for (const Request& request : world.requests()) {
      if (request.state != RequestState::Committed) continue;
      ++writes;
      const kv::KeyValue* found = store.find(request.command.key);
      REQUIRE(found != nullptr);
      const auto writer =
          std::find_if(world.requests().begin(), world.requests().end(), [&](const Request& other) {
            return other.command.value == found->value && other.command.key == found->key;
          });
      REQUIRE(writer != world.requests().end());
      // The write itself, a later one, or one whose client got no answer.
      EXPECT((writer->revision >= request.revision || writer->state != RequestState::Committed));
    }
    EXPECT(stores_equal(world));
    torn += world.faults().of(Fault::TornCrash);
    failed += world.faults().of(Fault::StorageFailed);
  }
  MESSAGE(writes, " acknowledged writes, ", torn, " torn crashes, ", failed, " failed disks");
  EXPECT(writes > 300);
  EXPECT(torn > 50);
  EXPECT(failed > 10);
}

}  // namespace raftarium::sim
