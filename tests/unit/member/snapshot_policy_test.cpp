#include <string>

#include "members.h"
#include "support/test.h"

namespace raftarium::member {

namespace {

Options every(std::uint64_t entries, std::uint64_t keep = 0) {
  return {.snapshot = {.entries = entries, .bytes = 0, .keep_entries = keep, .in_proportion = false},
          .request_timeout_ticks = 0};
}

}  // namespace

TEST_CASE("a member that nobody configured makes snapshots, so that its log and its files stay limited") {
  Machine machine = alone();
  Member& member = machine.member();
  const SnapshotPolicy policy;
  constexpr std::uint64_t kValueBytes = 1U << 19U;
  Output output;
  for (std::uint64_t i = 0; i < 3 * policy.bytes / kValueBytes; ++i) {
    member.propose(put("x", std::string(kValueBytes, 'v')));
    member.propose({.kind = kv::Command::Kind::Compact, .revision = static_cast<kv::Revision>(i + 1)});
    pump(member, output);
    output.clear();
  }
  const std::uint64_t entries = member.storage().last_index() + 1 - member.storage().first_index();
  EXPECT(member.storage().snapshot().snapshot->index > Index(1));
  EXPECT(entries / 2 * kValueBytes < policy.keep_bytes + policy.bytes);
  // A value fills a segment of its own, because these segments are small.
  EXPECT(member.storage().wal().segments() * kValueBytes < 3 * policy.bytes);
}

TEST_CASE("a member whose policy is switched off never makes a snapshot by itself") {
  Machine machine = alone(every(0));
  Member& member = machine.member();
  for (int i = 0; i < 2000; ++i) member.propose(put("x", std::to_string(i)));
  EXPECT(pump(member).compactions.empty());
  EXPECT(member.storage().first_index() == Index(2));
}

TEST_CASE("a large state is not written again after a few changes") {
  Options options = every(2);
  options.snapshot.in_proportion = true;
  Machine machine = alone(options);
  Member& member = machine.member();
  const auto compactions = [&](std::size_t bytes, int count) {
    Output output;
    for (int i = 0; i < count; ++i) {
      member.propose(put("x" + std::to_string(i), std::string(bytes, 'v')));
      pump(member, output);
    }
    return output.compactions.size();
  };
  compactions(100'000, 8);
  EXPECT(compactions(10, 20) == 0);
  EXPECT(compactions(100'000, 8) > 0);
}

TEST_CASE("the log keeps entries for those a little behind, but not more bytes than it is told") {
  Options options = every(10, 8);
  options.snapshot.keep_bytes = 3000;
  Machine machine = alone(options);
  Member& member = machine.member();
  Output output;
  for (int i = 0; i < 10; ++i) {
    member.propose(put("x", std::string(900, 'v')));
    pump(member, output);
  }
  REQUIRE(output.compactions.size() == 1);
  EXPECT(output.compactions[0].first_index == output.compactions[0].snapshot.index - 2);
}

TEST_CASE("a member makes a snapshot after a number of entries, and keeps only the last few") {
  Machine machine = alone(every(10, 3));
  Member& member = machine.member();
  Output output;
  for (int i = 0; i < 25; ++i) {
    member.propose(put("x", std::to_string(i), 7, static_cast<std::uint64_t>(i) + 1));
    pump(member, output);
  }
  // Snapshots at entries 11 and 21. Entry 1 is the configuration, and entry 2 is the leader's own.
  REQUIRE(output.compactions.size() == 2);
  EXPECT(output.compactions[0].snapshot.index == Index(11));
  EXPECT(output.compactions[0].snapshot.term == Term(1));
  EXPECT(output.compactions[0].first_index == Index(9));
  EXPECT(output.compactions[1].snapshot.index == Index(21));
  EXPECT(member.storage().first_index() == Index(19));
  EXPECT(member.storage().last_index() == Index(27));

  const base::Bytes before = member.store().snapshot();
  member.crash();
  REQUIRE(member.restart().ok());
  EXPECT(member.store().applied() == 21);
  pump(member);
  EXPECT(member.store().snapshot() == before);
}

TEST_CASE("a member makes a snapshot after a number of bytes") {
  Options options;
  options.snapshot.bytes = 10'000;
  Machine machine = alone(options);
  Member& member = machine.member();
  Output output;
  for (int i = 0; i < 30; ++i) {
    member.propose(put("x", std::string(1000, 'v')));
    pump(member, output);
  }
  // Each entry has a little more than 1000 bytes, so there is a snapshot after every ten of them.
  REQUIRE(output.compactions.size() == 3);
  EXPECT(output.compactions[1].snapshot.index == output.compactions[0].snapshot.index + 10);
}

TEST_CASE("after a snapshot, the log keeps no more bytes than the policy says") {
  Options options = every(10, 8);
  options.snapshot.keep_bytes = 3500;
  Machine machine = alone(options);
  Member& member = machine.member();
  Output output;
  for (int i = 0; i < 12; ++i) {
    member.propose(put("x", std::string(1000, 'v')));
    pump(member, output);
  }
  REQUIRE(output.compactions.size() == 1);
  EXPECT(output.compactions[0].first_index == output.compactions[0].snapshot.index - 2);
}

TEST_CASE("a snapshot can be requested, but only once for each entry") {
  Machine machine = alone(every(0));
  Member& member = machine.member();
  member.propose(put("x", "1"));
  Output output = pump(member);
  EXPECT(member.make_snapshot(output));
  EXPECT(member.storage().first_index() == Index(4));
  EXPECT(output.compactions.back().bytes == member.store().snapshot().size());
  EXPECT_FALSE(member.make_snapshot(output));
  EXPECT(output.compactions.size() == 1);
  member.propose(put("x", "2"));
  pump(member);
  EXPECT(member.store().find("x")->value == "2");
}

TEST_CASE("a member that was left behind catches up with a snapshot, including sessions and history") {
  Trio trio(every(10));
  trio.elect(kOne);
  trio[kThree].crash();
  for (int i = 1; i <= 55; ++i) {
    trio[kOne].submit(put("x", std::to_string(i), 7, static_cast<std::uint64_t>(i)));
    trio.settle();
  }
  REQUIRE(trio[kOne].storage().first_index() > trio[kThree].storage().last_index() + 1);
  REQUIRE(trio[kThree].restart().ok());
  for (int tick = 0; tick < 5; ++tick) {
    trio[kOne].tick();
    trio.settle();
  }
  EXPECT(trio[kThree].store().snapshot() == trio[kOne].store().snapshot());
  EXPECT(trio[kThree].store().range({.revision = 5}).found[0].value == "5");
  EXPECT(trio[kThree].storage().first_index() > Index(40));
}

TEST_CASE("snapshots contain the changed configuration") {
  Trio trio(every(5));
  trio.elect(kOne);
  raft::ConfChange change;
  change.changes = {{raft::ConfChangeType::RemoveNode, kThree}};
  EXPECT(trio[kOne].propose_conf_change(change) == raft::Refusal::None);
  EXPECT(trio[kOne].propose_conf_change(change) == raft::Refusal::ConfChangePending);
  trio.settle();
  EXPECT(trio[kOne].status().conf_state.voters == std::vector{kOne, kTwo});
  for (int i = 0; i < 10; ++i) {
    trio[kOne].propose(put("x", std::to_string(i)));
    trio.settle();
  }
  EXPECT(trio[kOne].storage().snapshot().snapshot->conf_state.voters == std::vector{kOne, kTwo});
  trio[kOne].crash();
  REQUIRE(trio[kOne].restart().ok());
  EXPECT(trio[kOne].status().conf_state.voters == std::vector{kOne, kTwo});
}

TEST_CASE("a simulated restart reuses the cached machine of a large snapshot, but not after a wipe") {
  const auto is_reused = [](std::uint64_t cache_from_bytes) {
    Machine machine = alone(every(0), {.cache_from_bytes = cache_from_bytes});
    Member& member = machine.member();
    member.propose(put("x", std::string(1000, 'v')));
    Output output = pump(member);
    REQUIRE(member.make_snapshot(output));
    const kv::Store saved = member.store();
    member.propose(put("y", "later"));
    pump(member);
    base::Prng prng(1);
    machine.crash(Unsynced::Lost, prng);
    REQUIRE(machine.restart().ok());
    EXPECT(member.store().snapshot().view() == saved.snapshot().view());
    const bool shares_memory = member.store().find("x") == saved.find("x");

    machine.crash(Unsynced::Lost, prng);
    REQUIRE(machine.wipe().ok());
    REQUIRE(machine.restart().ok());
    EXPECT(member.store().size() == 0);
    return shares_memory;
  };
  EXPECT(is_reused(1000));
  EXPECT(!is_reused(10'000));
  EXPECT(!is_reused(0));
}

}  // namespace raftarium::member
