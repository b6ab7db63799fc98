// The corners of the guard against lost folders that random runs rarely reach.

#include "cluster/admission.h"

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cluster/node.h"
#include "storage/memory_disk.h"
#include "support/test.h"

namespace cluster {
namespace {

member::Member blank_member(raft::NodeId id, storage::Disk& disk) {
  raft::Snapshot first;
  first.index = raft::Index(1);
  first.term = raft::Term(1);
  first.conf_state.voters = {id};
  member::Options options;
  options.first = std::make_shared<const raft::Snapshot>(first);
  options.must_exist = options.needs_admission = false;
  auto started = member::Member::start(raft::Config::recommended(id), disk, options);
  return std::move(*started);
}

// The gate from member 1 to member 2, closed because member 2 has yet to store a new machine.
struct ClosedGate {
  ClosedGate() {
    admission.set_connected(peer, true);
    static_cast<void>(send({}));
    confirm();
    admission.hear({.sender = {raft::NodeId(3), 1, 33, true}});
  }
  // Returns what leaves the member.
  std::vector<raft::Message> send(std::vector<raft::Message> messages) {
    Admission::Output output;
    output.messages = std::move(messages);
    admission.pump({}, output);
    if (!output.calls.empty()) call = output.calls.back().number;
    return output.messages;
  }
  void confirm() { admission.hear_reply(call, Introduction{}); }
  void wait(int seconds) {
    for (std::int64_t us = 0; us < seconds * std::int64_t{1'000'000}; us += kTickUs) admission.tick();
  }

  raft::NodeId self{1};
  raft::NodeId peer{2};
  Plan plan;
  storage::MemoryDisk disk;
  member::Member member = blank_member(self, disk);
  Admission admission{plan, {.self = {self, 1, 11, true}}, false, member};
  std::uint64_t call = 0;
};

TEST_CASE_FIXTURE(ClosedGate,
                  "a leader whose disk hangs hears no more heartbeat replies after five seconds") {
  const raft::Message reply{.type = raft::MessageType::MsgHeartbeatResp, .to = peer, .from = self};
  wait(4);
  EXPECT(send({reply}).size() == 1);
  wait(1);
  EXPECT(send({reply}).empty());
}

TEST_CASE_FIXTURE(ClosedGate, "a forwarded write waits for a leader with a slow disk") {
  EXPECT(send({{.type = raft::MessageType::MsgProp, .to = peer, .from = self}}).empty());
  wait(4);
  confirm();
  const std::vector<raft::Message> sent = send({});
  REQUIRE(sent.size() == 1);
  EXPECT(sent.front().type == raft::MessageType::MsgProp);
}

Machine upgraded(std::uint64_t run, std::uint64_t batches, std::optional<raft::Epoch> incarnation) {
  return {raft::NodeId(1), 1, kOlderToken, true, run, batches, incarnation};
}

// As a peer receives it.
Roster roster_of(const std::vector<Machine>& machines) {
  Introduction introduction;
  for (const Machine& machine : machines) introduction.roster.merge(machine);
  return decode_introduction(encode(introduction)).value().roster;
}

TEST_CASE("an upgraded predecessor is refused, and does not stop its successor") {
  const Machine predecessor = upgraded(1, 900, raft::Epoch(0));
  const Machine successor = upgraded(2, 5, raft::Epoch(4));
  for (const Roster& roster : {roster_of({predecessor, successor}), roster_of({successor, predecessor})}) {
    EXPECT(roster.judge(predecessor, 900) == Standing::Rival);
    EXPECT(roster.judge(successor, 5) == Standing::Good);
  }
  EXPECT(roster_of({predecessor}).judge(successor, 5) == Standing::Good);
}

TEST_CASE("a record from release 6, which has no incarnation, still gives a backup away") {
  const Roster roster = roster_of({upgraded(1, 900, std::nullopt)});
  EXPECT(roster.judge(upgraded(2, 5, raft::Epoch(4)), 5) == Standing::RolledBack);
  EXPECT(roster.judge(upgraded(2, 900, raft::Epoch(4)), 900) == Standing::Good);
}

TEST_CASE("a log that has lost its end is still refused after forcing has failed at any point") {
  Node::Start start{.plan = {}, .id = 1, .token = 11, .run = 1};
  start.plan.cluster = start.plan.first = 1;
  start.plan.members.push_back({1, "raft", "http"});
  start.adjust = [](member::Options& options) {
    options.wal.syncs_beside = false;
    options.wal.segment_bytes = 1U << 16U;
  };
  storage::MemoryDisk disk;
  const auto win_a_term = [&] {
    const auto node = Node::start(start, disk);
    REQUIRE(node);
    for (int tick = 0; tick < 5 * kElectionTicks; ++tick) {
      Node::Output output;
      (*node)->tick();
      (*node)->pump(output);
    }
  };
  win_a_term();
  storage::MemoryDisk outdated = disk;
  win_a_term();
  win_a_term();
  outdated.set_contents(storage::kVoteFileName, disk.contents(storage::kVoteFileName));

  int failures = 0;
  for (;; ++failures) {
    storage::MemoryDisk failing = outdated;
    failing.fail_call(failing.calls() + static_cast<std::uint64_t>(failures), {storage::DiskFault::Error});
    const bool is_forced = static_cast<bool>(Node::force_alone(start, 7, failing));
    if (is_forced && failing.fired(storage::DiskFault::Error) == 0) break;
    INFO("call ", failures);
    REQUIRE_FALSE(Node::start(start, failing));
  }
  EXPECT(failures > 10);
}

}  // namespace
}  // namespace cluster
