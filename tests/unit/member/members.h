#pragma once
// Members without a simulated world: a single one, or three with instant delivery of messages.

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "member/machine.h"
#include "support/test.h"

namespace raftarium::member {

using raft::Index;
using raft::MessageType;
using raft::NodeId;
using raft::Role;
using raft::Term;

inline constexpr NodeId kOne{1};
inline constexpr NodeId kTwo{2};
inline constexpr NodeId kThree{3};

inline kv::Command put(const std::string& key, const std::string& value, std::uint64_t client = 0,
                       std::uint64_t sequence = 0) {
  return {kv::Command::Kind::Put, client, sequence, key, value};
}

inline raft::Config config_of(NodeId id) {
  raft::Config config;
  config.id = id;
  config.election_ticks = 10;
  config.heartbeat_ticks = 1;
  return config;
}

// Options with a first snapshot at index 1 and term 0, with these voters and data. They are for a first start,
// without admission. programs.h has members with all defaults.
inline Options options_for(const std::vector<NodeId>& voters, Options options = {},
                           const base::Bytes& data = {}) {
  raft::Snapshot snapshot;
  snapshot.index = Index(1);
  snapshot.conf_state.voters = voters;
  snapshot.data = data;
  options.first = std::make_shared<const raft::Snapshot>(std::move(snapshot));
  options.wal.segment_bytes = 1U << 16U;
  options.must_exist = options.needs_admission = false;
  return options;
}

// A made-up message as a peer of a member with options_for() would send it.
inline raft::Message marked(raft::Message message) {
  base::Hasher hasher;
  hasher.add(Options().cluster);
  message.cluster = hasher.digest();
  return message;
}

inline Options for_restart(Options options) {
  options.must_exist = true;
  return options;
}

// Starts a member on its own simulated disk.
inline Machine started(NodeId id, const std::vector<NodeId>& voters, const Options& options = {},
                       const MachineOptions& own = {}) {
  auto machine = Machine::start(config_of(id), options_for(voters, options), own);
  REQUIRE_MESSAGE(machine.ok(), machine.error().message);
  return std::move(*machine);
}

// Runs a member until it has nothing left to do. Syncs take no time.
inline void pump(Member& member, Output& output) {
  member.pump(output);
  while (member.wants_sync()) {
    member.sync_now();
    member.pump(output);
  }
}

inline Output pump(Member& member) {
  Output output;
  pump(member, output);
  return output;
}

// A cluster of one member, which leads.
inline Machine alone(const Options& options = {}, const MachineOptions& own = {}) {
  Machine machine = started(kOne, {kOne}, options, own);
  machine.member().campaign();
  pump(machine.member());
  REQUIRE(machine.member().node().role() == Role::Leader);
  return machine;
}

// Three members with instant delivery of messages. Keeps all outputs for the test.
struct Trio {
  explicit Trio(const Options& options = {}, const MachineOptions& own = {}) {
    for (const NodeId id : {kOne, kTwo, kThree}) {
      machines.push_back(started(id, {kOne, kTwo, kThree}, options, own));
    }
  }
  std::vector<Machine> machines;
  std::vector<Output> outputs;
  Member& operator[](NodeId id) { return machines[id.value() - 1].member(); }

  // Delivers messages between running members until none are left. Loses all messages from and to `down`.
  void settle(NodeId down = raft::kNone) {
    for (bool moved = true; moved;) {
      moved = false;
      for (Machine& machine : machines) {
        if (!machine.member().running()) continue;
        outputs.push_back(pump(machine.member()));
        const std::vector<raft::Message> messages = outputs.back().messages;
        for (const raft::Message& message : messages) {
          Member& to = (*this)[message.to];
          if (message.to == down || message.from == down || !to.running()) continue;
          to.step(message);
          moved = true;
        }
      }
    }
  }
  void elect(NodeId id, NodeId down = raft::kNone) {
    (*this)[id].campaign();
    settle(down);
    REQUIRE((*this)[id].node().role() == Role::Leader);
  }
};

inline raft::Message vote_request(NodeId from, NodeId to, Term term, raft::EntryId last) {
  raft::Message message{.type = MessageType::MsgVote, .to = to, .from = from, .term = term};
  message.log_term = last.term;
  message.index = last.index;
  return message;
}

inline const raft::Message* find(const Output& output, MessageType type) {
  const auto at = std::find_if(output.messages.begin(), output.messages.end(),
                               [&](const raft::Message& m) { return m.type == type; });
  return at == output.messages.end() ? nullptr : &*at;
}

inline std::string values(const Output& output) {
  std::string text;
  for (const Applied& applied : output.applied) text += kv::describe(applied.command) + ";";
  return text;
}

}  // namespace raftarium::member
