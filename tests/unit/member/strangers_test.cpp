// A member reports input that it cannot use, and keeps running.

#include <set>

#include "members.h"

namespace raftarium::member {

namespace {

// Bytes that no store can decode, like a command of a newer release.
const base::Bytes kUnread(std::string_view("\xffwhat?"));

raft::Message proposal(const base::Bytes& data) {
  raft::Entry entry;
  entry.data = data;
  return {
      .type = MessageType::MsgProp, .to = kOne, .from = kTwo, .entries = std::vector<raft::Entry>{entry}};
}

raft::Refusal update(Member& member, const std::vector<raft::Address>& addresses) {
  raft::ConfChange change;
  change.changes = {{raft::ConfChangeType::UpdateNode, addresses.front().node}};
  change.context = raft::address_context(addresses);
  return member.propose_conf_change(change);
}

}  // namespace

TEST_CASE("an invalid command is refused when it is proposed, whatever its source") {
  Machine machine = alone();
  Member& member = machine.member();
  const kv::Command nameless = put("", "1");
  EXPECT(member.propose(nameless) == raft::Refusal::NotUnderstood);
  const Ticket ticket = member.submit(nameless);
  const Index last = member.node().last_index();
  EXPECT(member.step(proposal(kUnread)) == raft::Refusal::NotUnderstood);
  EXPECT(member.step(proposal(base::Bytes(std::string(3U << 20U, 'x')))) == raft::Refusal::Malformed);
  const Output output = pump(member);
  REQUIRE(output.finished.size() == 1);
  EXPECT(output.finished[0].ticket == ticket);
  EXPECT(output.finished[0].refusal == raft::Refusal::NotUnderstood);
  EXPECT(output.finished[0].why == "expected a key of 1 to 4096 bytes, got 0");
  EXPECT(output.events.back().refusal == raft::Refusal::Malformed);
  EXPECT(member.node().last_index() == last);
}

TEST_CASE("a command with too many bytes is refused as too large, with the limit and the size") {
  const std::string large(kv::kMaxValueBytes + 1, 'x');
  const std::string half(kv::kMaxValueBytes, 'x');
  kv::Command many{.kind = kv::Command::Kind::Transaction};
  many.then = {{.key = "x", .value = half}, {.key = "y", .value = half}};
  const std::vector<std::pair<kv::Command, std::string>> commands{
      {put("x", large), "expected a value of at most 1048576 bytes, got 1048577"},
      {put(std::string(kv::kMaxKeyBytes + 1, 'x'), "1"), "expected a key of 1 to 4096 bytes, got 4097"},
      {many, "expected a transaction of at most 1572864 bytes, got "},
  };
  Machine machine = alone();
  Member& member = machine.member();
  for (const auto& [command, why] : commands) {
    EXPECT(member.propose(command) == raft::Refusal::TooLarge);
    member.submit(command);
    const Output output = pump(member);
    REQUIRE(output.finished.size() == 1);
    EXPECT(output.finished[0].refusal == raft::Refusal::TooLarge);
    EXPECT_MESSAGE(output.finished[0].why.find("the command is too large: " + why) == 0,
                   output.finished[0].why);
  }
  member.submit(put("x", half));
  EXPECT(pump(member).finished[0].end == RequestEnd::Committed);
}

TEST_CASE("a member stops at an unreadable command or change in the log") {
  for (const auto type : {raft::EntryType::Normal, raft::EntryType::ConfChangeV2}) {
    Trio trio({}, {.first_entries = {{Term(1), Index(2), type, kUnread}}, .first_term = Term(1)});
    trio.elect(kOne);
    std::size_t told = 0;
    for (const Output& output : trio.outputs) {
      EXPECT(output.committed.empty());
      for (const NotUnderstood& entry : output.not_understood) {
        ++told;
        EXPECT(entry.id == raft::EntryId{Term(1), Index(2)});
        EXPECT(entry.why.contains("expected"));
      }
    }
    EXPECT(told > 0);
    EXPECT(trio[kOne].failure()->message.starts_with("member 1 cannot decode entry 2: "));
    for (const NodeId id : {kOne, kTwo, kThree}) EXPECT(trio[id].store().applied() == 1);
  }
}

TEST_CASE("a snapshot with an unreadable store is refused without changing the member") {
  Machine machine = started(kOne, {kOne, kTwo});
  raft::Snapshot snapshot;
  snapshot.index = Index(9);
  snapshot.term = Term(2);
  snapshot.conf_state.voters = {kOne, kTwo};
  snapshot.data = kUnread;
  raft::Message message{.type = MessageType::MsgSnap, .to = kOne, .from = kTwo, .term = Term(2)};
  message.snapshot = std::make_shared<const raft::Snapshot>(snapshot);
  EXPECT(machine.member().step(message) == raft::Refusal::NotUnderstood);
  snapshot.data = {};
  snapshot.stored_bytes = 7;  // in a file that did not arrive
  message.snapshot = std::make_shared<const raft::Snapshot>(snapshot);
  EXPECT(machine.member().step(message) == raft::Refusal::SnapshotNotHere);
  const std::vector<std::string> refused = pump(machine.member()).refused_snapshots;
  REQUIRE(refused.size() == 2);
  EXPECT(refused[0].find(
             "the snapshot of entry 9 from member 2 is not taken: store snapshot+0: expected") == 0);
  EXPECT(refused[1].contains("; its 7 bytes do not travel in the message, so copy its file before step()"));
  EXPECT(machine.member().node().commit() == Index(1));
  EXPECT(machine.member().node().term() == Term(0));
}

TEST_CASE("a member with must_exist does not start on an empty disk") {
  Options options = options_for({kOne});
  options.must_exist = true;
  storage::MemoryDisk disk;
  const auto refused = Member::start(config_of(kOne), disk, options);
  REQUIRE_FALSE(refused.ok());
  EXPECT(refused.error().message.find("member 1: expected its log, got an empty disk") == 0);

  options.must_exist = false;
  REQUIRE(Member::start(config_of(kOne), disk, options).ok());
  disk.kill();
  options.must_exist = true;
  EXPECT(Member::start(config_of(kOne), disk, options).ok());
}

TEST_CASE("a member with must_exist does not start on a log that has lost its end, and changes nothing") {
  Options options = options_for({kOne});
  storage::MemoryDisk disk;
  std::vector<std::uint8_t> early_log;
  {
    auto member = Member::start(config_of(kOne), disk, options);
    REQUIRE(member.ok());
    early_log = disk.contents("00000001.wal");
    member->campaign();
    Output output;
    for (member->pump(output); member->wants_sync(); member->pump(output)) member->sync_now();
    disk.kill();
  }
  options.must_exist = true;
  Member stopped = Member::start(config_of(kOne), disk, options).value();
  stopped.crash();
  disk.kill();
  disk.set_contents("00000001.wal", early_log);
  REQUIRE_FALSE(stopped.restart().ok());
  disk.kill();
  for (int start = 0; start < 2; ++start) {
    const auto refused = Member::start(config_of(kOne), disk, options);
    REQUIRE_FALSE(refused.ok());
    EXPECT(refused.error().message.contains("may be lost, so keep its files"));
    disk.kill();
  }
  options.must_exist = false;
  EXPECT_FALSE(Member::start(config_of(kOne), disk, options).ok());
  // The way to force such a member alone.
  EXPECT(storage::DurableStorage::open(disk, {0, kOne}, options.wal)->report().lost_saves > 0);
  EXPECT(Member::start(config_of(kOne), disk, for_restart(options)).ok());
}

TEST_CASE("addresses are replicated with the configuration, and are part of snapshots") {
  Options options;
  options.snapshot.entries = 5;
  options.snapshot.keep_entries = 0;
  Trio trio(options);
  trio.elect(kOne);
  trio[kThree].crash();
  REQUIRE(update(trio[kOne], {{kTwo, "b:1"}, {kOne, "a:1"}, {NodeId(9), "nobody:1"}}) ==
          raft::Refusal::None);
  trio.settle();
  REQUIRE(update(trio[kOne], {{kTwo, "b:2"}}) == raft::Refusal::None);
  trio.settle();
  const std::vector<raft::Address> expected{{kOne, "a:1"}, {kTwo, "b:2"}};
  EXPECT(trio[kOne].addresses() == expected);
  EXPECT(trio[kTwo].addresses() == expected);
  for (int i = 0; i < 20; ++i) {
    trio[kOne].propose(put("x", std::to_string(i)));
    trio.settle();
  }
  REQUIRE(trio[kThree].restart().ok());
  REQUIRE(trio[kOne].storage().first_index() > trio[kThree].storage().last_index() + 1);
  for (int tick = 0; tick < 5; ++tick) {
    trio[kOne].tick();
    trio.settle();
  }
  EXPECT(trio[kThree].addresses() == expected);
  trio[kThree].crash();
  REQUIRE(trio[kThree].restart().ok());
  EXPECT(trio[kThree].addresses() == expected);
}

TEST_CASE("the contexts of reads differ between all lives of 32 bits") {
  std::set<std::uint64_t> contexts;
  const std::vector<std::uint32_t> lives{
      0, 1, 256, 1U << 24U, 256U << 16U | 1U, 3U << 30U, ~std::uint32_t{0}};
  for (const std::uint32_t life : lives) {
    Requests requests(life);
    for (int i = 0; i < 3; ++i) requests.wait_for_read(ReadMode::Linearizable, {});
    requests.ask_reads([&](ReadMode, std::uint64_t context) {
      contexts.insert(context);
      return Index();
    });
  }
  EXPECT(contexts.size() == 3 * lives.size());
}

}  // namespace raftarium::member
