#include <string>
#include <vector>

#include "member/lease_clock.h"
#include "members.h"
#include "support/test.h"

namespace raftarium::member {

namespace {

const Options kTimeout{.snapshot = {}, .request_timeout_ticks = 30};

// All writes that ended on the members of `trio` since the last call.
std::vector<Finished> finished(Trio& trio) {
  std::vector<Finished> all;
  for (const Output& output : trio.outputs) {
    all.insert(all.end(), output.finished.begin(), output.finished.end());
  }
  trio.outputs.clear();
  return all;
}

std::vector<Answer> answers(Trio& trio) {
  std::vector<Answer> all;
  for (const Output& output : trio.outputs) {
    all.insert(all.end(), output.answers.begin(), output.answers.end());
  }
  trio.outputs.clear();
  return all;
}

std::string value(const Answer& answer) {
  if (answer.end != RequestEnd::Committed) return describe(answer.end);
  return answer.result.found.empty() ? "none" : answer.result.found[0].value;
}

constexpr auto kLinearizable = ReadMode::Linearizable;

// Returns for how long after its last confirmed heartbeat a leader trusts its lease. A tick should take 50.
std::int64_t lease_length(std::int64_t tick_length) {
  Trio trio;
  for (Machine& machine : trio.machines) {
    const auto config = raft::Config::recommended(machine.member().id());
    machine = Machine::start(config, options_for({kOne, kTwo, kThree})).value();
  }
  trio.elect(kOne);
  Member& leader = trio[kOne];
  LeaseClock clock(leader.config().election_ticks, 50);
  for (std::int64_t now = -30 * tick_length;; ++now) {
    if (now % tick_length == 0) {
      clock.tick(now);
      leader.tick();
      trio.settle(now > 0 ? kOne : raft::kNone);
    }
    if (now >= 0 && !clock.holds(leader.node(), now)) return now;
  }
}

TEST_CASE("a lease ends by elapsed time, however late the ticks are") {
  for (const std::int64_t tick_length : {50, 58, 200, 1000}) {
    CAPTURE(tick_length);
    EXPECT(lease_length(tick_length) == 9 * 40);
  }
}

TEST_CASE("a lease ends before the followers' promise, even if chrony slews both clocks") {
  // A slow leader's microsecond takes 1 / 0.917 of a real one, and a fast follower's 1 / 1.083.
  EXPECT(lease_length(50) * 1083 < LeaseClock(10, 50).lease_us() * 917);
}

}  // namespace

TEST_CASE("a write at the leader ends as committed, with its entry and outcome") {
  Trio trio;
  trio.elect(kOne);
  const Ticket first = trio[kOne].submit(put("x", "1"));
  const Ticket second = trio[kOne].submit(put("x", "1"));
  EXPECT(first != second);
  trio.settle();
  const auto ended = finished(trio);
  REQUIRE(ended.size() == 2);
  EXPECT(ended[0].ticket == first);
  EXPECT(ended[0].end == RequestEnd::Committed);
  EXPECT(ended[0].outcome == kv::Outcome{.revision = 1});
  EXPECT(ended[1].ticket == second);
  EXPECT(ended[1].outcome == kv::Outcome{.revision = 2});
  EXPECT(ended[1].entry.index == ended[0].entry.index + 1);
}

TEST_CASE("a follower's write ends when the follower applies it, if it has a session") {
  Trio trio;
  trio.elect(kOne);
  const Ticket ticket = trio[kTwo].submit(put("x", "1", 7, 1));
  trio.settle();
  trio[kOne].tick();  // a heartbeat announces the commit index
  trio.settle();
  auto ended = finished(trio);
  REQUIRE(ended.size() == 1);
  EXPECT(ended[0].ticket == ticket);
  EXPECT(ended[0].end == RequestEnd::Committed);
  EXPECT(ended[0].outcome == kv::Outcome{.revision = 1});

  // Without a session, the follower could not recognise the write.
  trio[kTwo].submit(put("x", "2"));
  trio.settle();
  ended = finished(trio);
  REQUIRE(ended.size() == 1);
  EXPECT(ended[0].end == RequestEnd::Refused);
  EXPECT(ended[0].refusal == raft::Refusal::NeedsSession);
  EXPECT(trio[kOne].store().find("x")->value == "1");
}

TEST_CASE("a repeated write of a session ends twice with the same outcome") {
  Trio trio;
  trio.elect(kOne);
  trio[kOne].submit(put("x", "1", 7, 1));
  trio[kOne].submit(put("x", "1", 7, 1));
  trio.settle();
  const auto ended = finished(trio);
  REQUIRE(ended.size() == 2);
  EXPECT(ended[0].outcome == ended[1].outcome);
  EXPECT(trio[kOne].store().revision() == 1);
}

TEST_CASE("a rejected write ends as refused, with the reason") {
  Trio trio;
  for (const std::uint64_t client : {0, 7}) {
    trio[kOne].submit(put("x", "1", client, 1));
    trio.settle();
    const auto ended = finished(trio);
    REQUIRE(ended.size() == 1);
    EXPECT(ended[0].end == RequestEnd::Refused);
    EXPECT(ended[0].refusal == raft::Refusal::NoLeader);
  }
  trio.elect(kOne);
  trio[kOne].transfer_leadership(kTwo);
  trio[kOne].submit(put("x", "1"));
  trio.settle();
  const auto ended = finished(trio);
  REQUIRE(ended.size() == 1);
  EXPECT(ended[0].refusal == raft::Refusal::LeaderTransferring);
}

TEST_CASE("a command that the store refuses is committed, and its outcome has the reason") {
  Machine machine = alone();
  Member& member = machine.member();
  const Ticket ticket = member.submit({.kind = kv::Command::Kind::Compact, .revision = 5});
  const Output output = pump(member);
  REQUIRE(output.finished.size() == 1);
  EXPECT(output.finished[0].ticket == ticket);
  EXPECT(output.finished[0].end == RequestEnd::Committed);
  EXPECT(output.finished[0].outcome.refusal == kv::Refusal::FutureRevision);
}

TEST_CASE("a write whose entry was overwritten is dropped") {
  for (const std::uint64_t client : {0, 7}) {
    Trio trio;
    trio.elect(kOne);
    const Ticket lost = trio[kOne].submit(put("x", "lost", client, 1));
    pump(trio[kOne]);  // appended only here
    trio.elect(kTwo, kOne);
    trio[kTwo].submit(put("x", "kept"));
    trio.settle(kOne);
    finished(trio);
    trio[kTwo].tick();
    trio.settle();
    trio[kTwo].tick();
    trio.settle();
    const auto ended = finished(trio);
    REQUIRE(ended.size() == 1);
    EXPECT(ended[0].ticket == lost);
    EXPECT(ended[0].end == RequestEnd::Dropped);
    EXPECT(trio[kOne].store().find("x")->value == "kept");
  }
}

TEST_CASE("with propose_again, a write is proposed to the next leader if its leader failed") {
  for (const bool again : {true, false}) {
    for (const NodeId next : {kTwo, kThree}) {
      Trio trio({.propose_again = again});
      trio.elect(kOne);
      const Ticket lost = trio[kTwo].submit(put("x", "1", 7, 1));
      trio.settle(kOne);  // the leader never receives it
      trio.elect(next, kOne);
      trio[next].tick();
      trio.settle(kOne);
      const auto ended = finished(trio);
      REQUIRE(ended.size() == (again ? 1 : 0));
      if (!again) continue;
      EXPECT(ended[0].ticket == lost);
      EXPECT(ended[0].end == RequestEnd::Committed);
    }
  }
}

TEST_CASE("a write that was lost with its connection is proposed again on the next one, and applied once") {
  Trio trio({.propose_again = true});
  trio.elect(kOne);
  trio[kTwo].submit(put("x", "1", 7, 1));
  trio.settle(kOne);
  trio[kTwo].report_reconnected(kThree);  // does not lead
  trio.settle();
  EXPECT(finished(trio).empty());
  trio[kTwo].report_reconnected(kOne);
  trio[kTwo].report_reconnected(kOne);
  trio.settle();
  trio[kOne].tick();
  trio.settle();
  const auto ended = finished(trio);
  REQUIRE(ended.size() == 1);
  EXPECT(ended[0].end == RequestEnd::Committed);
  EXPECT(trio[kOne].store().revision() == 1);
}

TEST_CASE("a write that a failed leader had replicated takes effect only once") {
  Trio trio({.propose_again = true});
  trio.elect(kOne);
  trio[kTwo].submit(put("x", "1", 7, 1));
  for (const raft::Message& message : pump(trio[kTwo]).messages) trio[kOne].step(message);
  for (const raft::Message& message : pump(trio[kOne]).messages) trio[message.to].step(message);
  trio.elect(kThree, kOne);
  trio[kThree].tick();
  trio.settle(kOne);
  EXPECT(finished(trio).size() == 1);
  std::size_t copies = 0;
  for (const raft::Entry& entry :
       trio[kThree].storage().entries(Index(2), trio[kThree].applied() + 1, ~0ULL).entries)
    copies += entry.data.empty() ? 0 : 1;
  EXPECT(copies == 2);
  EXPECT(trio[kThree].store().revision() == 1);
}

TEST_CASE("a write that reaches no quorum times out") {
  Trio trio(kTimeout);
  trio.elect(kOne);
  trio[kTwo].crash();
  trio[kThree].crash();
  const Ticket ticket = trio[kOne].submit(put("x", "1"));
  for (int tick = 1; tick < 30; ++tick) trio[kOne].tick();
  trio.settle();
  EXPECT(finished(trio).empty());
  trio[kOne].tick();
  trio.settle();
  const auto ended = finished(trio);
  REQUIRE(ended.size() == 1);
  EXPECT(ended[0].ticket == ticket);
  EXPECT(ended[0].end == RequestEnd::TimedOut);
}

TEST_CASE("after a snapshot, a write ends with its session's outcome or as unknown") {
  Trio trio;
  trio.elect(kOne);
  const Ticket told = trio[kOne].submit(put("x", "1", 7, 1));
  const Ticket untold = trio[kOne].submit(put("x", "2"));
  pump(trio[kOne]);  // entries 3 and 4

  kv::Store store;
  store.apply(3, put("x", "1", 7, 1));
  store.skip_to(20);
  raft::Snapshot snapshot;
  snapshot.index = Index(20);
  snapshot.term = Term(2);
  snapshot.conf_state.voters = {kOne, kTwo, kThree};
  snapshot.data = store.snapshot();
  raft::Message message{.type = MessageType::MsgSnap, .to = kOne, .from = kTwo, .term = Term(2)};
  message.snapshot = std::make_shared<const raft::Snapshot>(snapshot);
  trio[kOne].step(message);
  const Output output = pump(trio[kOne]);
  REQUIRE(output.finished.size() == 2);
  EXPECT(output.finished[0].ticket == told);
  EXPECT(output.finished[0].end == RequestEnd::Committed);
  EXPECT(output.finished[0].outcome == kv::Outcome{.revision = 1});
  EXPECT(output.finished[1].ticket == untold);
  EXPECT(output.finished[1].end == RequestEnd::Unknown);
}

TEST_CASE("a linearizable read sees what was acknowledged before, at any member") {
  Trio trio;
  trio.elect(kOne);
  for (const NodeId id : {kOne, kTwo, kThree}) {
    trio[kOne].submit(put("x", "at " + std::to_string(id.value())));
    trio.settle();
    // Followers do not know the new commit index yet.
    trio.outputs.clear();
    const Ticket ticket = trio[id].read(kLinearizable, {.from = "x"});
    EXPECT(pump(trio[id]).answers.empty());
    trio[id].read(kLinearizable, {.from = "x"});  // its read index is requested again below
    trio.settle();
    trio[kOne].tick();
    trio.settle();
    const auto got = answers(trio);
    REQUIRE(got.size() >= 1);
    for (const Answer& answer : got) {
      EXPECT(answer.ticket >= ticket);
      EXPECT(value(answer) == "at " + std::to_string(id.value()));
      EXPECT(answer.applied >= answer.read_index);
    }
  }
}

TEST_CASE("an isolated leader answers only serializable reads, which may be outdated") {
  Trio trio(kTimeout);
  trio.elect(kOne);
  trio[kOne].submit(put("x", "old"));
  trio.settle();
  trio.elect(kTwo, kOne);
  trio[kTwo].submit(put("x", "new"));
  trio.settle(kOne);
  trio.outputs.clear();
  REQUIRE(trio[kOne].node().role() == Role::Leader);  // it does not know about the new leader yet

  trio[kOne].read(kLinearizable, {.from = "x"});
  trio[kOne].read(ReadMode::Serializable, {.from = "x"});
  trio.settle(kOne);
  auto got = answers(trio);
  REQUIRE(got.size() == 1);
  EXPECT(got[0].mode == ReadMode::Serializable);
  EXPECT(value(got[0]) == "old");
  EXPECT(got[0].read_index.is_zero());

  // Once it is reconnected, the read is answered by the new leader, including writes made in the meantime.
  for (int round = 0; round < 12; ++round) {
    trio[kOne].tick();
    trio[kTwo].tick();
    trio.settle();
  }
  got = answers(trio);
  REQUIRE(got.size() == 1);
  EXPECT(got[0].mode == kLinearizable);
  EXPECT(value(got[0]) == "new");
}

TEST_CASE("an unconfirmed read times out") {
  Trio trio(kTimeout);
  trio.elect(kOne);
  trio[kTwo].crash();
  trio[kThree].crash();
  const Ticket ticket = trio[kOne].read(kLinearizable, {.from = "x"});
  for (int tick = 0; tick < 30; ++tick) trio[kOne].tick();
  trio.settle();
  const auto got = answers(trio);
  REQUIRE(got.size() == 1);
  EXPECT(got[0].ticket == ticket);
  EXPECT(got[0].end == RequestEnd::TimedOut);
}

TEST_CASE("a lost request for a read index is repeated") {
  Trio trio;
  trio.elect(kOne);
  trio[kOne].submit(put("x", "1"));
  trio.settle();
  trio.outputs.clear();
  trio[kTwo].read(kLinearizable, {.from = "x"});
  trio.settle(kOne);  // lost on its way to S1
  EXPECT(answers(trio).empty());
  for (int tick = 0; tick < 10; ++tick) {
    trio[kOne].tick();
    trio[kTwo].tick();
    trio.settle();
  }
  const auto got = answers(trio);
  REQUIRE(got.size() == 1);
  EXPECT(value(got[0]) == "1");
}

TEST_CASE("one question repeats all waiting reads, and a slow answer still counts") {
  Requests requests(1, 0, true);
  std::vector<std::uint64_t> asked;
  const auto ask = [&] {
    requests.ask_reads([&](ReadMode, std::uint64_t context) {
      asked.push_back(context);
      return raft::Index();
    });
  };
  const auto answered_by = [&](std::uint64_t context) {
    requests.answered(context, raft::Index(1));
    requests.read_from(StoreMachine(), raft::Index(1));
    std::vector<Finished> writes;
    std::vector<Answer> reads;
    requests.take(writes, reads);
    return reads.size();
  };
  for (int i = 0; i < 10; ++i) requests.wait_for_read(kLinearizable, {.from = "x"});
  ask();
  requests.ask_again();
  ask();
  requests.wait_for_read(kLinearizable, {.from = "x"});
  ask();
  REQUIRE(asked.size() == 12);
  EXPECT(answered_by(asked[11] + 1) == 0);  // never asked
  EXPECT(answered_by(asked[1]) == 2);
  EXPECT(answered_by(asked[10]) == 8);  // the last read began after this question
  EXPECT(answered_by(asked[11]) == 1);
}

TEST_CASE("without a leader a linearizable read is refused, a serializable one is not") {
  Trio trio;
  for (const ReadMode mode : {kLinearizable, ReadMode::Lease}) {
    trio[kOne].read(mode, {.from = "x"});
    trio.settle();
    const auto got = answers(trio);
    REQUIRE(got.size() == 1);
    EXPECT(got[0].end == RequestEnd::Refused);
    EXPECT(got[0].refusal == raft::Refusal::NoLeader);
  }
  trio[kOne].read(ReadMode::Serializable, {.from = "x"});
  trio.settle();
  const auto got = answers(trio);
  REQUIRE(got.size() == 1);
  EXPECT(value(got[0]) == "none");
}

TEST_CASE("a lease read is answered at once if there is a lease") {
  raft::Config config = config_of(kOne);
  for (const bool check_quorum : {true, false}) {
    config.check_quorum = config.wait_after_restart = check_quorum;
    Trio trio;
    auto leader = Machine::start(config, options_for({kOne, kTwo, kThree}));
    REQUIRE(leader.ok());
    trio.machines[0] = std::move(*leader);
    trio.elect(kOne);
    trio[kOne].submit(put("x", "1"));
    trio[kOne].tick();
    trio.settle();
    trio.outputs.clear();
    trio[kOne].read(ReadMode::Lease, {.from = "x"});
    const Output output = pump(trio[kOne]);
    EXPECT(output.answers.size() == (check_quorum ? 1 : 0));
    EXPECT(output.messages.empty() == check_quorum);  // otherwise it needs a round of heartbeats
    if (check_quorum) EXPECT(value(output.answers[0]) == "1");
  }
}

TEST_CASE("an expired lease gives no stale answers, even if the leader does not know its successor") {
  raft::Config config = config_of(kOne);
  config.check_quorum = true;
  Trio trio;
  for (const NodeId id : {kOne, kTwo, kThree}) {
    config.id = id;
    auto machine = Machine::start(config, options_for({kOne, kTwo, kThree}));
    REQUIRE(machine.ok());
    trio.machines[id.value() - 1] = std::move(*machine);
  }
  trio.elect(kOne);
  const auto tick = [&](NodeId down) {
    for (Machine& machine : trio.machines) machine.member().tick();
    trio.settle(down);
  };
  for (int ticks = 0; ticks < 11; ++ticks) tick(raft::kNone);
  for (int ticks = 0; ticks < 10; ++ticks) tick(kOne);
  trio.elect(kTwo, kOne);
  trio[kTwo].submit(put("x", "new"));
  trio.settle(kOne);
  REQUIRE(trio[kOne].node().role() == Role::Leader);
  trio.outputs.clear();
  trio[kOne].read(ReadMode::Lease, {.from = "x"});
  trio.settle(kOne);
  EXPECT(answers(trio).empty());
}

TEST_CASE("a new leader answers no read before it has committed in its term") {
  const auto carry = [](Member& from, Member& to) {
    for (const raft::Message& message : pump(from).messages) {
      if (message.to == to.id()) to.step(message);
    }
  };
  for (const ReadMode mode : {kLinearizable, ReadMode::Lease}) {
    Trio trio;
    trio.elect(kOne);
    Member& next = trio[kThree];
    trio[kOne].submit(put("x", "1"));
    carry(trio[kOne], next);
    carry(next, trio[kOne]);
    REQUIRE(pump(trio[kOne]).finished.size() == 1);  // acknowledged, but S3 does not know it yet
    next.campaign();
    carry(next, trio[kTwo]);
    carry(trio[kTwo], next);
    REQUIRE(next.node().role() == Role::Leader);
    next.read(mode, {.from = "x"});
    EXPECT(pump(next).answers.empty());
    EXPECT(next.store().find("x") == nullptr);
    for (int tick = 0; tick < 10; ++tick) {  // the requests above were lost
      next.tick();
      trio.settle(kOne);
    }
    const auto got = answers(trio);
    REQUIRE(got.size() == 1);
    EXPECT(value(got[0]) == "1");
  }
}

TEST_CASE("a crash drops all requests, and late answers to them are ignored") {
  Trio trio;
  trio.elect(kOne);
  trio[kOne].submit(put("x", "1"));
  trio.settle();
  trio[kTwo].read(kLinearizable, {.from = "x"});
  const Output question = pump(trio[kTwo]);
  REQUIRE(find(question, MessageType::MsgReadIndex) != nullptr);
  trio[kTwo].crash();
  REQUIRE(trio[kTwo].restart().ok());
  trio.settle();
  trio[kOne].tick();
  trio.settle();
  trio.outputs.clear();
  // After a restart, reads use other contexts.
  trio[kTwo].read(kLinearizable, {.from = "x"});
  const Output again = pump(trio[kTwo]);
  REQUIRE(find(again, MessageType::MsgReadIndex) != nullptr);
  EXPECT(find(again, MessageType::MsgReadIndex)->context !=
         find(question, MessageType::MsgReadIndex)->context);
  raft::Message late{.type = MessageType::MsgReadIndexResp, .to = kTwo, .from = kOne, .term = Term(1)};
  late.index = Index(1);
  late.context = find(question, MessageType::MsgReadIndex)->context;
  trio[kTwo].step(late);
  EXPECT(pump(trio[kTwo]).answers.empty());
}

TEST_CASE("a new process takes no late answer to a read of the one before it, without any setting") {
  Trio trio;
  trio.elect(kOne);
  trio[kThree].read(kLinearizable, {.from = "x"});
  const Output question = pump(trio[kThree]);
  REQUIRE(find(question, MessageType::MsgReadIndex) != nullptr);
  trio[kThree].crash();
  storage::MemoryDisk& disk = *trio.machines[2].simulated();
  disk.kill();
  auto again = Member::start(config_of(kThree), disk, for_restart(options_for({kOne, kTwo, kThree})));
  REQUIRE(again.ok());
  trio[kOne].tick();
  for (const raft::Message& message : pump(trio[kOne]).messages) {
    if (message.to == kThree) again->step(marked(message));
  }
  again->read(kLinearizable, {.from = "x"});
  REQUIRE(find(pump(*again), MessageType::MsgReadIndex) != nullptr);
  raft::Message late{.type = MessageType::MsgReadIndexResp, .to = kThree, .from = kOne, .term = Term(1)};
  late.index = Index(1);
  late.context = find(question, MessageType::MsgReadIndex)->context;
  again->step(marked(late));
  EXPECT(pump(*again).answers.empty());
}

TEST_CASE("requests end by themselves where nobody answers, without any setting") {
  Trio trio;
  trio.elect(kOne);
  trio[kTwo].crash();
  trio[kThree].crash();
  trio[kOne].submit(put("x", "1"));
  trio[kOne].read(kLinearizable, {.from = "x"});
  Output output;
  for (int tick = 0; tick < 100; ++tick) {
    trio[kOne].tick();
    pump(trio[kOne], output);
  }
  REQUIRE(output.finished.size() == 1);
  EXPECT(output.finished[0].end == RequestEnd::TimedOut);
  REQUIRE(output.answers.size() == 1);
  EXPECT(output.answers[0].end == RequestEnd::TimedOut);
}

TEST_CASE("request results are described in words") {
  EXPECT(std::string(describe(RequestEnd::Committed)) == "committed");
  EXPECT(std::string(describe(RequestEnd::Refused)) == "refused");
  EXPECT(std::string(describe(RequestEnd::Dropped)) == "dropped");
  EXPECT(std::string(describe(RequestEnd::TimedOut)) == "timed out");
  EXPECT(std::string(describe(RequestEnd::Unknown)) == "unknown");
  EXPECT(std::string(describe(ReadMode::Lease)) == "lease");
}

}  // namespace raftarium::member
