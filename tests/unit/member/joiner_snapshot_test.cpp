// What a change of the configuration needs from the disk is not forgotten if the disk fails.

#include <vector>

#include "members.h"
#include "support/test.h"

namespace raftarium::member {

namespace {

using Change = raft::ConfChangeType;

void tick_for_a_timeout(Member& member, Output& output) {
  for (int tick = 0; tick < config_of(kOne).election_ticks; ++tick) {
    if (member.tick() && !member.is_quiet()) pump(member, output);
  }
}

bool snapshot_has(const Member& member, NodeId node) {
  return member.storage().snapshot().snapshot->conf_state.has(node);
}

// Proposes the change, and fails the first sync after its entry and its commit index are durable.
void change_with_failing_snapshot(Machine& machine, const raft::ConfChange& change, Output& output) {
  Member& member = machine.member();
  REQUIRE(member.propose_conf_change(change) == raft::Refusal::None);
  for (int syncs = 0; syncs < 2; ++syncs) {
    member.pump(output);
    member.sync_now();
  }
  machine.simulated()->fail_next(storage::DiskOp::Sync, {storage::DiskFault::Error});
  pump(member, output);
  REQUIRE_FALSE(member.failure());
}

}  // namespace

TEST_CASE("the snapshot for a new member is tried once per election timeout until it is made") {
  for (const bool is_fixed : {true, false}) {
    CAPTURE(is_fixed);
    Machine machine = alone(
        {.fixes = is_fixed ? raft::Fixes::all() : raft::Fixes::all().without("retry_joiner_snapshot")});
    Member& member = machine.member();
    Output output;
    REQUIRE(member.make_snapshot(output));
    change_with_failing_snapshot(machine, {.changes = {{Change::AddLearnerNode, kTwo}}}, output);
    for (int i = 0; i < 5; ++i) {
      member.propose(put("x", "1"));
      pump(member, output);
    }
    EXPECT(output.refused_snapshots.size() == 1);

    machine.simulated()->set_full(true);
    tick_for_a_timeout(member, output);
    EXPECT(output.refused_snapshots.size() == (is_fixed ? 2U : 1U));
    EXPECT_FALSE(snapshot_has(member, kTwo));

    machine.simulated()->set_full(false);
    for (int i = 0; i < 3; ++i) tick_for_a_timeout(member, output);
    EXPECT(snapshot_has(member, kTwo) == is_fixed);
    EXPECT(output.compactions.size() == (is_fixed ? 2U : 1U));
  }
}

TEST_CASE("a failed snapshot that no new member needs is not repeated") {
  Machine machine = alone();
  Output output;
  machine.simulated()->fail_next(storage::DiskOp::Sync, {storage::DiskFault::Error});
  REQUIRE_FALSE(machine.member().make_snapshot(output));
  tick_for_a_timeout(machine.member(), output);
  EXPECT(output.compactions.empty());
}

TEST_CASE("a new member that is being removed again still gets its snapshot") {
  Trio trio({.snapshot = {.entries = 0, .bytes = 0, .beside = true}});
  const NodeId four(4);
  const auto settle = [&] {
    for (int round = 0; round < 6; ++round) {
      for (Machine& machine : trio.machines) {
        for (const raft::Message& message : pump(machine.member()).messages) {
          if (message.to != four) trio[message.to].step(message);
        }
      }
    }
  };
  trio.elect(kOne);
  Member& leader = trio[kOne];
  Output output;
  REQUIRE(leader.make_snapshot(output));
  REQUIRE(leader.propose_conf_change({.changes = {{Change::AddNode, four}}}) == raft::Refusal::None);
  settle();
  const auto work = leader.begin_snapshot();
  raft::ConfChange removal{.changes = {{Change::RemoveNode, four}}};
  removal.transition = raft::ConfChangeTransition::JointExplicit;
  REQUIRE(leader.propose_conf_change(removal) == raft::Refusal::None);
  settle();
  REQUIRE(raft::contains(leader.node().conf_state().voters_outgoing, four));
  leader.finish_snapshot(work, base::Error{"the disk is full"}, output);
  for (int attempt = 0; attempt < 3; ++attempt) {
    tick_for_a_timeout(leader, output);
    REQUIRE(leader.wants_snapshot());
    leader.finish_snapshot(leader.begin_snapshot(), base::Error{"the disk is full"}, output);
  }
}

TEST_CASE("a change that is committed on a full disk is synced and applied once there is room") {
  Options options;
  options.wal.waits_for_room = true;
  Machine machine = alone(options);
  Member& member = machine.member();
  Output output;
  REQUIRE(member.propose_conf_change({.changes = {{Change::AddLearnerNode, kTwo}}}) == raft::Refusal::None);
  member.pump(output);
  member.sync_now();
  machine.simulated()->set_full(true);
  pump(member, output);
  EXPECT(output.configurations.empty());
  REQUIRE(member.no_room());
  machine.simulated()->set_full(false);
  tick_for_a_timeout(member, output);
  REQUIRE(output.configurations.size() == 1);
  EXPECT(member.storage().hard_state().commit == output.configurations.front().index);
}

}  // namespace raftarium::member
