// Syncs that overlap, and disks that fill up and get room again.

#include <algorithm>
#include <string>

#include "members.h"
#include "storage/snapshot_store.h"

namespace raftarium::member {
namespace {

Machine leader_with(const storage::WalOptions& wal, const SnapshotPolicy& snapshot = {}) {
  Options options = options_for({kOne});
  options.wal = wal;
  options.snapshot = snapshot;
  auto machine = Machine::start(config_of(kOne), options);
  REQUIRE(machine.ok());
  machine->member().campaign();
  pump(machine->member());
  return std::move(*machine);
}

std::size_t count_files(const Machine& machine, std::string_view ending) {
  const std::vector<std::string> names = machine.simulated()->names();
  return static_cast<std::size_t>(
      std::ranges::count_if(names, [&](const std::string& name) { return name.ends_with(ending); }));
}

TEST_CASE(
    "a snapshot's sync acknowledges no entry in a segment that an unfinished ticket has yet to name") {
  Machine machine = leader_with({.segment_bytes = 1000, .syncs_beside = true});
  Member& member = machine.member();
  Output output;
  member.submit(put("x", std::string(2000, 'v')));
  member.pump(output);
  const storage::Wal::SyncTicket slow = member.begin_sync();
  REQUIRE(slow.segments.size() == 1);
  REQUIRE(member.make_snapshot(output));
  const Index durable = member.storage().last_index();
  REQUIRE(durable == member.node().last_index());
  SUBCASE("the ticket runs late") {
    member.finish_sync(slow, slow.run(machine.disk()));
    EXPECT_FALSE(member.failure().has_value());
  }
  SUBCASE("the power fails first") {}
  base::Prng unused(0);
  machine.crash(Unsynced::Lost, unused);
  REQUIRE(machine.restart().ok());
  EXPECT(member.storage().last_index() == durable);
}

TEST_CASE("a snapshot that does not fit leaves no file") {
  Machine machine = alone();
  Output output;
  machine.simulated()->fail_next(storage::DiskOp::Write, {storage::DiskFault::ShortWrite, 16});
  EXPECT_FALSE(machine.member().make_snapshot(output));
  EXPECT(count_files(machine, storage::kTemporarySuffix) == 0);
}

TEST_CASE("a snapshot whose mark does not fit leaves neither its file nor a wait for room") {
  Machine machine = leader_with({.segment_bytes = 1U << 16U, .waits_for_room = true},
                                {.entries = 1, .in_proportion = false, .beside = true});
  Member& member = machine.member();
  REQUIRE(member.wants_snapshot());
  const Member::SnapshotWork work = member.begin_snapshot();
  const auto written = work.write(machine.disk());
  Output output;
  machine.simulated()->set_full(true);
  member.finish_snapshot(work, written, output);
  EXPECT(output.refused_snapshots.size() == 1);
  EXPECT_FALSE(member.no_room().has_value());
  EXPECT(count_files(machine, ".snap") == 1);
}

TEST_CASE(
    "a follower with a full disk keeps one reply for all heartbeats, and catches up when there is room") {
  Trio trio({.wal = {.waits_for_room = true}});
  trio.elect(kOne);
  trio.machines[2].simulated()->set_full(true);
  trio[kOne].submit(put("x", "1"));
  const auto tick = [&](int ticks) {
    for (; ticks > 0; --ticks) {
      for (const NodeId id : {kOne, kTwo, kThree}) trio[id].tick();
      trio.outputs.clear();
      trio.settle();
    }
  };
  tick(200);
  REQUIRE(trio[kThree].no_room().has_value());
  trio.machines[2].simulated()->set_full(false);
  for (int i = 0; i < 9 && trio[kThree].no_room(); ++i) trio[kThree].tick();
  tick(1);
  std::size_t replies = 0;
  for (const Output& output : trio.outputs) {
    replies += static_cast<std::size_t>(std::ranges::count_if(

        output.messages,
        [](const raft::Message& m) { return m.from == kThree && m.type == MessageType::MsgAppResp; }));
  }
  EXPECT(replies <= 4);
  EXPECT(trio[kThree].store().find("x") != nullptr);
}

TEST_CASE("entries that were synced for a segment that then finds no room are durable for the core too") {
  Machine machine = leader_with({.segment_bytes = 1000, .waits_for_room = true});
  Member& member = machine.member();
  Output output;
  member.submit(put("x", "1"));
  member.pump(output);
  machine.simulated()->set_full(true);
  member.submit(put("y", std::string(2000, 'v')));
  member.pump(output);
  REQUIRE(member.no_room().has_value());
  REQUIRE(member.storage().wal().durable_save() == member.storage().wal().last_save());
  EXPECT(member.storage().last_index() == member.storage().wal().last_index());
}

// A snapshot of the store after `index` entries, from the leader of term 1.
raft::Message snapshot_from_one(std::uint64_t index) {
  kv::Store store;
  store.apply(index, put("x", std::to_string(index)));
  const raft::Snapshot snapshot{Index(index), Term(1), {{kOne, kTwo, kThree}}, store.snapshot()};
  return {.type = MessageType::MsgSnap,
          .to = kTwo,
          .from = kOne,
          .term = Term(1),
          .snapshot = std::make_shared<const raft::Snapshot>(snapshot)};
}

TEST_CASE("a follower keeps few of the snapshots that it receives, with or without room") {
  Machine machine = started(kTwo, {kOne, kTwo, kThree}, {.wal = {.waits_for_room = true}});
  Member& member = machine.member();
  bool is_full = false;
  SUBCASE("with room") {}
  SUBCASE("with a full disk") { is_full = true; }
  machine.simulated()->set_full(is_full);
  std::vector<std::weak_ptr<const raft::Snapshot>> received;
  for (std::uint64_t index = 10; index <= 100; index += 10) {
    const raft::Message message = snapshot_from_one(index);
    received.push_back(message.snapshot);
    member.step(message);
    pump(member);
  }
  EXPECT(std::ranges::count_if(received, [](const auto& one) { return !one.expired(); }) == 1);
  machine.simulated()->set_full(false);
  for (int tick = 0; tick < 10; ++tick) member.tick();
  pump(member);
  EXPECT(member.applied() == Index(100));
  EXPECT(count_files(machine, ".snap") == (is_full ? 2 : 3));
}

TEST_CASE(
    "an own snapshot that finishes while the leader's wait for their sync removes no file of theirs") {
  Machine machine = started(kTwo, {kOne, kTwo, kThree},
                            {.snapshot = {.entries = 1, .in_proportion = false, .beside = true}});
  Member& member = machine.member();
  member.step({.type = MessageType::MsgApp,
               .to = kTwo,
               .from = kOne,
               .term = Term(1),
               .index = Index(1),
               .commit = Index(2),
               .entries = std::vector<raft::Entry>{{Term(1), Index(2)}}});
  pump(member);
  const Member::SnapshotWork work = member.begin_snapshot();
  const auto written = work.write(machine.disk());
  Output output;
  for (const std::uint64_t index : {10U, 20U}) {
    member.step(snapshot_from_one(index));
    member.pump(output);
  }
  member.finish_snapshot(work, written, output);
  pump(member);
  EXPECT(member.storage().wal().marks() ==
         std::vector<storage::Mark>{{Term(1), Index(10)}, {Term(1), Index(20)}});
  EXPECT(member.applied() == Index(20));
}

TEST_CASE("forcing a sole voter takes back a change that its log has without the commit index") {
  Machine machine = alone();
  Member& member = machine.member();
  Output output;
  REQUIRE(member.propose_conf_change({.changes = {{raft::ConfChangeType::AddNode, kTwo}}}) ==
          raft::Refusal::None);
  member.pump(output);
  const storage::Wal::SyncTicket ticket = member.begin_sync();
  EXPECT_FALSE(member.force_alone().ok());
  member.finish_sync(ticket, ticket.run(machine.disk()));
  base::Prng unused(0);
  machine.crash(Unsynced::Lost, unused);
  REQUIRE(machine.restart_alone().ok());
  pump(member);
  member.campaign();
  pump(member);
  EXPECT(member.node().role() == Role::Leader);
  EXPECT(member.node().conf_state().voters == std::vector{kOne});
}

}  // namespace
}  // namespace raftarium::member
