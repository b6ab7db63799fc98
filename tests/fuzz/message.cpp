#include "raft/message.h"

#include "base/check.h"
#include "fuzz/targets.h"
#include "member/machine.h"

namespace raftarium::fuzz {

void message(Input input) {
  const auto decoded = raft::decode_message(base::Bytes(input));
  if (!decoded) {
    CHECK(!decoded.error().message.empty(), "an error without a message");
    return;
  }
  const auto again = raft::decode_message(raft::encode(*decoded));
  CHECK(again.ok(), again.error().message);
  CHECK(raft::encode(*again) == raft::encode(*decoded), "another message: ", raft::describe(*decoded));
}

// Each message follows its length in one byte. Length 0 is a tick, and 255 a proposal.
void peer(Input input) {
  raft::Snapshot first;
  first.index = raft::Index(1);
  first.conf_state.voters = {raft::NodeId(1), raft::NodeId(2), raft::NodeId(3)};
  raft::Config config;
  config.id = raft::NodeId(1);
  config.election_ticks = 3;
  config.pre_vote = true;
  member::Options options;
  options.first = std::make_shared<const raft::Snapshot>(first);
  options.wal.segment_bytes = 4096;
  options.snapshot.entries = 4;
  auto machine = member::Machine::start(config, options);
  CHECK(machine.ok(), machine.error().message);
  member::Member& member = machine->member();
  const base::Bytes all(input);
  member::Output output;
  for (std::size_t at = 0; at < all.size();) {
    const std::size_t size = all.data()[at++];
    if (size == 0) {
      member.tick();
    } else if (size == 255) {
      member.propose({.key = "x", .value = "1"});
    } else {
      const std::size_t there = std::min(size, all.size() - at);
      if (const auto sent = raft::decode_message(all.sub(at, there))) member.step(*sent);
      at += there;
    }
    for (member.pump(output); member.wants_sync(); member.pump(output)) member.sync_now();
    if (!output.not_understood.empty()) break;  // a leader can commit any bytes
    CHECK(!member.failure(), member.failure()->message);
    output.clear();
  }
  member.crash();
  const auto restarted = machine->restart();
  CHECK(restarted.ok(), restarted.error().message);
}

}  // namespace raftarium::fuzz
