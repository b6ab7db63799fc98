// Schedules with honest disks and perfect clocks that lose a write or return a stale value without a fix.

#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "member/basic_member_inl.h"
#include "members.h"
#include "raft/message.h"

namespace raftarium::member {

namespace {

using raft::Fixes;
using raft::Message;
using Change = raft::ConfChangeType;

// Holds one text, which the command "-" clears.
struct Register {
  using Command = std::string;
  using Outcome = Nothing;
  using Query = Nothing;
  using Reply = std::string;

  static base::Bytes encode(const Command& command) { return base::Bytes(command); }
  static base::Result<Command> decode(const base::Bytes& bytes) { return bytes.str(); }
  Nothing apply(std::uint64_t, const Command& command) {
    value = command == "-" ? "" : command;
    return {};
  }
  Reply read(Nothing) const { return value; }
  base::Status save(base::PartSink& sink) const { return sink.write(value); }
  static base::Result<Register> load(base::PartSource& source) {
    return Register{std::string(source.next().value())};
  }

  std::string value = "initial";
};

bool touches(const Message& message, NodeId node) { return message.from == node || message.to == node; }

// Three members whose messages are encoded and arrive at once, unless a test holds them.
class Registers {
 public:
  struct Server {
    storage::MemoryDisk disk;
    std::optional<BasicMember<Register>> member;
    BasicOutput<Register> seen;
    bool stalled = false;  // no sync ends
  };

  explicit Registers(Fixes fixes = Fixes::all(), const raft::Config& config = {})
      : config_(config), options_(options_for({kOne, kTwo, kThree})) {
    options_.fixes = fixes;
    options_.snapshot.keep_entries = 0;
    options_.clock = {[this] { return now_us_; }, 1};
    for (const NodeId id : {kOne, kTwo, kThree}) replace(id);
  }

  Server& server(NodeId id) { return servers_.at(id.value() - 1); }
  BasicMember<Register>& operator[](NodeId id) { return *server(id).member; }
  bool leads(NodeId id) { return (*this)[id].node().role() == Role::Leader; }

  void replace(NodeId id, raft::Epoch incarnation = {}) {
    raft::Config config = config_;
    config.id = id;
    config.incarnation = incarnation;
    server(id).disk.wipe();
    server(id).member = BasicMember<Register>::start(config, server(id).disk, options_).value();
  }
  void power_cycle(NodeId id) {
    (*this)[id].crash();
    server(id).disk.crash([] { return false; });
    server(id).stalled = false;
    REQUIRE((*this)[id].restart().ok());
  }
  void isolate(NodeId id) {
    holds = [id](const Message& message) { return touches(message, id); };
  }
  void heal() { isolate(raft::kNone); }

  void settle() {
    for (bool moved = true; moved;) {
      moved = false;
      for (Server& one : servers_) moved = work(one) || moved;
    }
  }
  void tick(int ticks) {
    for (int i = 0; i < ticks; ++i) {
      ++now_us_;
      for (Server& one : servers_) one.member->tick();
      settle();
    }
  }
  void campaign(NodeId id) {
    (*this)[id].campaign();
    settle();
  }
  void write(NodeId id, const std::string& value) {
    (*this)[id].submit(value);
    settle();
  }
  void change(NodeId through, Change type, NodeId node) {
    REQUIRE((*this)[through].propose_conf_change({.changes = {{type, node}}}) == raft::Refusal::None);
    settle();
  }
  void deliver(const Message& message) {
    (*this)[message.to].step(marked(message));
    settle();
  }
  std::string read(NodeId id, ReadMode mode = ReadMode::Linearizable) {
    server(id).seen.answers.clear();
    (*this)[id].read(mode, {});
    settle();
    return answer(id);
  }
  std::string answer(NodeId id) {
    const auto& answers = server(id).seen.answers;
    return answers.empty() ? "(waits)" : answers.front().result;
  }

  std::function<bool(const Message&)> holds = [](const Message&) { return false; };
  std::vector<Message> held;

 private:
  bool work(Server& one) {
    for (one.member->pump(one.seen); !one.stalled && one.member->wants_sync(); one.member->pump(one.seen))
      one.member->sync_now();
    const std::vector<Message> messages = std::exchange(one.seen.messages, {});
    for (const Message& message : messages) {
      if (holds(message)) {
        held.push_back(message);
      } else {
        (*this)[message.to].step(raft::decode_message(raft::encode(message)).value());
      }
    }
    return !messages.empty();
  }

  raft::Config config_;
  Options options_;
  std::int64_t now_us_ = 0;
  std::array<Server, 3> servers_;
};

// S1 leads and has a lease that rests on S2 alone. After `forget`, S3 tries to take over. Returns S1's lease read.
std::string lease_read_after(Registers& cluster, const std::function<void()>& forget) {
  cluster.isolate(kThree);
  cluster.tick(25);
  REQUIRE(cluster.leads(kOne));
  cluster.isolate(kOne);
  forget();
  for (int attempt = 0; attempt < 2; ++attempt) cluster.campaign(kThree);
  cluster.write(kThree, "new");
  return cluster.read(kOne, ReadMode::Lease) +
         (cluster[kThree].machine().value == "new" ? " after new" : "");
}

}  // namespace

TEST_CASE("a candidate that loses power does not lead the same term again") {
  const auto reads = [](Fixes fixes) {
    Registers cluster(fixes);
    cluster.server(kOne).stalled = true;
    cluster.holds = [](const Message& m) { return m.to == kThree && m.type == MessageType::MsgApp; };
    cluster.campaign(kOne);
    cluster.write(kOne, "old");
    cluster.power_cycle(kOne);
    cluster.isolate(kTwo);
    cluster.campaign(kOne);
    cluster.heal();
    cluster.write(kOne, "new");
    cluster.tick(5);
    return cluster.read(kTwo);
  };
  EXPECT(reads(Fixes::all()) == "new");
  EXPECT(reads(Fixes::all().without("sync_before_campaign")) == "old");
}

TEST_CASE("without no-op entries, an empty snapshot of entry 1 is loaded") {
  raft::Config config;
  config.no_op_entry = false;
  config.id = kOne;
  storage::MemoryDisk disk;
  Options options = options_for({kOne});
  options.first = std::make_shared<const raft::Snapshot>(raft::Snapshot{.conf_state = {.voters = {kOne}}});
  auto member = BasicMember<Register>::start(config, disk, options).value();
  BasicOutput<Register> output;
  member.campaign();
  for (member.pump(output); member.wants_sync(); member.pump(output)) member.sync_now();
  member.submit("-");
  REQUIRE(member.replace_log_by_snapshot().ok());
  disk.kill();
  REQUIRE(member.restart().ok());
  EXPECT(member.applied() == raft::Index(1));
  EXPECT(member.machine().value == "");
}

TEST_CASE("a candidate's timer starts when its vote requests leave") {
  Registers cluster;
  cluster.server(kOne).stalled = true;
  cluster.campaign(kOne);
  for (int i = 0; i < 100; ++i) cluster[kOne].tick();
  cluster.server(kOne).stalled = false;
  cluster.settle();
  EXPECT(cluster.leads(kOne));
  EXPECT(cluster[kOne].node().term() == Term(1));
}

TEST_CASE("a membership change is reported only once a power failure cannot undo it") {
  Registers cluster;
  cluster.campaign(kOne);
  cluster.holds = [](const Message& m) { return !m.entries.empty() && m.entries.back().index == Index(4); };
  cluster.change(kOne, Change::RemoveNode, kThree);  // entry 3 is the leader's probe
  cluster.server(kOne).stalled = true;
  cluster.heal();
  cluster.tick(1);
  REQUIRE(cluster[kOne].node().commit() == Index(4));
  EXPECT(cluster.server(kOne).seen.configurations.empty());
  const auto ticket = cluster[kOne].begin_sync();
  EXPECT_FALSE(cluster[kOne].force_alone().ok());
  cluster[kOne].finish_sync(ticket, ticket.run(cluster.server(kOne).disk));
  cluster.settle();
  EXPECT(cluster.server(kOne).seen.configurations.size() == 1);
  cluster.power_cycle(kOne);
  cluster.settle();
  EXPECT_FALSE(cluster[kOne].node().conf_state().has(kThree));
}

TEST_CASE("a late copy of a forwarded removal does not remove the member again") {
  const auto stays = [](Fixes fixes) {
    Registers cluster(fixes);
    cluster.campaign(kOne);
    cluster.holds = [](const Message& m) { return m.type == MessageType::MsgProp; };
    cluster.change(kTwo, Change::RemoveNode, kThree);
    const Message removal = raft::decode_message(raft::encode(cluster.held.at(0))).value();
    cluster.deliver(removal);
    REQUIRE_FALSE(cluster[kOne].node().conf_state().has(kThree));
    cluster.change(kOne, Change::AddNode, kThree);
    cluster.deliver(removal);
    return cluster[kOne].node().conf_state().has(kThree);
  };
  EXPECT(stays(Fixes::all()));
  EXPECT_FALSE(stays(Fixes::all().without("change_once")));
}

TEST_CASE("a new machine neither votes nor campaigns in its predecessor's place") {
  for (const NodeId candidate : {kTwo, kThree}) {
    const auto second_leader = [&](Fixes fixes) {
      raft::Config config;
      config.disable_conf_change_validation = true;  // or the leader would not remove S3 while S2 is silent
      Registers cluster(fixes, config);
      cluster.isolate(kTwo);
      cluster.campaign(kOne);
      cluster.change(kOne, Change::RemoveNode, kThree);
      cluster.replace(kThree, cluster[kOne].node().incarnation_for(kThree));
      cluster.isolate(kOne);
      cluster.campaign(candidate);
      return cluster.leads(candidate);
    };
    EXPECT_FALSE(second_leader(Fixes::all()));
    EXPECT(second_leader(Fixes::all().without("incarnations")));
  }
}

TEST_CASE("a new machine takes no reply to its predecessor's read, even without an incarnation") {
  const auto reads = [](Fixes fixes) {
    Registers cluster(fixes);
    cluster.campaign(kOne);
    cluster.write(kOne, "old");
    cluster.holds = [](const Message& m) { return m.type == MessageType::MsgReadIndexResp; };
    REQUIRE(cluster.read(kThree) == "(waits)");
    const Message late = cluster.held.at(0);
    cluster.change(kOne, Change::RemoveNode, kThree);
    cluster.replace(kThree);
    cluster.change(kOne, Change::AddNode, kThree);
    cluster.isolate(kThree);
    cluster.write(kOne, "new");
    cluster.read(kThree);
    cluster.deliver(late);
    cluster.heal();
    cluster.tick(12);
    return cluster.answer(kThree);
  };
  EXPECT(reads(Fixes::all()) == "new");
  EXPECT(reads(Fixes::all().without("reads_carry_epoch")) == "old");
}

TEST_CASE("without wait_after_restart, a lease read asks a quorum") {
  const auto reads = [](Fixes fixes) {
    raft::Config config = raft::Config::recommended();
    config.wait_after_restart = false;
    Registers cluster(fixes, config);
    cluster.campaign(kOne);
    return lease_read_after(cluster, [&] { cluster.power_cycle(kTwo); });
  };
  EXPECT(reads(Fixes::all()) == "(waits) after new");
  EXPECT(reads(Fixes::all().without("lease_needs_wait")) == "initial after new");
}

TEST_CASE("a late rejection with a higher term does not release a follower from the lease") {
  const auto reads = [](Fixes fixes) {
    Registers cluster(fixes, raft::Config::recommended());
    cluster.campaign(kOne);
    return lease_read_after(cluster, [&] {
      cluster.deliver({.type = MessageType::MsgPreVoteResp,
                       .reject = true,
                       .to = kTwo,
                       .from = kThree,
                       .term = Term(2)});
      const raft::Refusal refusal = cluster[kTwo].step(marked(vote_request(kThree, kTwo, Term(2), {})));
      EXPECT((refusal == raft::Refusal::LeaderLease) == (fixes == Fixes::all()));
    });
  };
  EXPECT(reads(Fixes::all()) == "initial");
  EXPECT(reads(Fixes::all().without("keep_lease_promise")) == "initial after new");
}

TEST_CASE("no lease rests on a follower that would restart in term 0") {
  const auto has_lease = [](Fixes fixes) {
    Registers cluster(fixes, raft::Config::recommended());
    cluster.server(kTwo).stalled = true;
    cluster.campaign(kOne);
    cluster.isolate(kThree);
    cluster.tick(2);
    REQUIRE(cluster.leads(kOne));
    return cluster[kOne].node().has_lease();
  };
  EXPECT_FALSE(has_lease(Fixes::all()));
  EXPECT(has_lease(Fixes::all().without("sync_before_heartbeat_reply")));
}

TEST_CASE("a state of no bytes is loaded, from the disk and from the leader") {
  Registers cluster;
  cluster.isolate(kThree);
  cluster.campaign(kOne);
  cluster.write(kOne, "-");
  for (const NodeId id : {kOne, kTwo}) REQUIRE(cluster[id].make_snapshot(cluster.server(id).seen));
  cluster.power_cycle(kTwo);
  cluster.heal();
  cluster.tick(3);
  for (const NodeId id : {kOne, kTwo, kThree}) EXPECT(cluster.read(id).empty());
}

TEST_CASE("a member makes no snapshot while it installs the leader's") {
  Registers cluster;
  cluster.campaign(kOne);
  cluster.isolate(kThree);
  cluster.change(kOne, Change::AddLearnerNode, kTwo);
  REQUIRE(cluster[kOne].make_snapshot(cluster.server(kOne).seen));
  cluster.holds = [](const Message& m) { return m.type == MessageType::MsgSnap; };
  cluster.tick(3);
  REQUIRE(cluster.held.back().type == MessageType::MsgSnap);
  cluster[kThree].step(cluster.held.back());
  EXPECT_FALSE(cluster[kThree].make_snapshot(cluster.server(kThree).seen));
}

TEST_CASE("a command of no bytes is refused at once") {
  Registers cluster;
  cluster.campaign(kOne);
  cluster.write(kOne, "");
  const auto& finished = cluster.server(kOne).seen.finished.at(0);
  EXPECT(finished.end == RequestEnd::Refused);
  EXPECT(finished.why.starts_with("expected a command of at least one byte"));
}

TEST_CASE("a member without a first snapshot does not start, on a new disk or an old one") {
  Machine machine = alone();
  storage::MemoryDisk empty;
  for (storage::MemoryDisk* disk : {&empty, machine.simulated()}) {
    const auto member = Member::start(config_of(kOne), *disk, {});
    REQUIRE_FALSE(member.ok());
    EXPECT(member.error().message.starts_with("member 1: Options::first: expected"));
  }
}

TEST_CASE("many waiting reads are all answered, in order") {
  constexpr std::size_t kReads = 20'000;
  Registers cluster(Fixes::all(), raft::Config::recommended());
  cluster.campaign(kOne);
  for (std::size_t i = 0; i < kReads; ++i) cluster[kOne].read(ReadMode::Linearizable, {});
  cluster.settle();
  const auto& answers = cluster.server(kOne).seen.answers;
  EXPECT(answers.size() == kReads);
  EXPECT(std::ranges::is_sorted(answers, [](const auto& a, const auto& b) { return a.ticket < b.ticket; }));
}

}  // namespace raftarium::member
