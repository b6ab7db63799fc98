// throwing FUNCTION PHASE [KIND]: a state machine whose FUNCTION throws in PHASE, in a program that swallows all
// exceptions. Exits with 0 if nothing was thrown, and with 1 if the library has let the exception out.

#include <cstdint>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "member/basic_member_inl.h"
#include "storage/memory_disk.h"

namespace {

namespace base = raftarium::base;
namespace member = raftarium::member;
namespace raft = raftarium::raft;

std::vector<std::string> arguments;
std::string phase;

void enter(const std::string& function) {
  if (function != arguments[0] || phase != arguments[1]) return;
  if (arguments[2] == "literal") throw "a literal";
  if (arguments[2] == "number") throw 7;
  throw std::runtime_error("thrown by " + function);
}

struct Machine {
  using Command = std::string;
  using Outcome = int;
  using Query = member::Nothing;
  using Reply = int;

  Machine() { enter("constructor"); }
  Machine(const Machine& other) : last(other.last) { enter("copy"); }
  Machine& operator=(const Machine&) = default;

  static base::Bytes encode(const Command& command) { return enter("encode"), base::Bytes(command); }
  static base::Result<Command> decode(const base::Bytes& bytes) { return enter("decode"), bytes.str(); }
  static base::Status check(const Command& /*command*/) { return enter("check"), base::Status(); }
  static bool is_too_large(const Command& /*command*/) { return enter("is_too_large"), false; }
  static member::Session session_of(const Command& /*command*/) {
    return enter("session_of"), member::Session{1, 1};
  }
  std::optional<member::Last<Outcome>> last_of(std::uint64_t /*client*/) const {
    return enter("last_of"), std::nullopt;
  }
  Outcome apply(std::uint64_t index, const Command& /*command*/) { return enter("apply"), last = index, 0; }
  void skip_to(std::uint64_t index) { enter("skip_to"), last = index; }
  std::uint64_t applied() const { return enter("applied"), last; }
  Reply read(const Query& /*query*/) const { return enter("read"), 0; }
  base::Status save(base::PartSink& sink) const { return enter("save"), sink.write(std::to_string(last)); }
  static base::Result<Machine> load(base::PartSource& source) {
    enter("load");
    Machine machine;
    machine.last = std::stoull(std::string(source.next().value()));
    return machine;
  }

  std::uint64_t last = 0;
};
using Member = member::BasicMember<Machine>;

// Returns the member's messages.
std::vector<raft::Message> work(Member& one) {
  Member::Output output;
  for (one.pump(output); one.wants_sync(); one.pump(output)) one.sync_now();
  return output.messages;
}

void play() {
  const raft::NodeId first(1);
  const raft::NodeId second(2);
  member::Options options;
  options.first = std::make_shared<const raft::Snapshot>(raft::Snapshot{.conf_state = {.voters = {first}}});
  options.must_exist = false;
  options.needs_admission = false;  // so that the follower takes the messages below
  options.wal.segment_bytes = 1U << 16U;
  options.snapshot = {.entries = 1, .keep_entries = 0, .in_proportion = false, .beside = true};
  raftarium::storage::MemoryDisk disk;
  raftarium::storage::MemoryDisk other_disk;
  Member::Output output;

  phase = "start";
  Member one = Member::start(raft::Config::recommended(first), disk, options).value();
  one.campaign();
  work(one);
  phase = "submit";
  one.submit("x");
  phase = "pump";
  one.read(member::ReadMode::Linearizable, {});
  one.propose_conf_change({.changes = {{raft::ConfChangeType::AddLearnerNode, second}}});
  work(one);
  phase = "beside";
  const Member::SnapshotWork snapshot = one.begin_snapshot();
  one.finish_snapshot(snapshot, base::Error{snapshot.write(other_disk) ? "discarded" : "failed"}, output);
  phase = "snapshot";
  one.make_snapshot(output);
  phase = "";
  one.submit("y");
  work(one);
  one.crash();
  disk.kill();
  phase = "restart";
  one.restart().ok();
  one.campaign();
  work(one);

  // A follower with a forwarded write gets the snapshot.
  phase = "";
  raftarium::storage::MemoryDisk follower_disk;
  Member follower = Member::start(raft::Config::recommended(second), follower_disk, options).value();
  const raft::Term term = one.node().term();
  one.tick();
  output.clear();
  one.pump(output);
  const raft::Message heartbeat = output.messages.at(0);
  follower.step(heartbeat);
  follower.submit("z");
  phase = "step";
  one.step({.type = raft::MessageType::MsgProp,
            .to = first,
            .from = second,
            .entries = std::vector<raft::Entry>{{.data = base::Bytes("z")}},
            .cluster = heartbeat.cluster});
  follower.step({.type = raft::MessageType::MsgSnap,
                 .to = second,
                 .from = first,
                 .term = term,
                 .snapshot = one.storage().snapshot().snapshot,
                 .cluster = heartbeat.cluster});
  phase = "install";
  work(follower);
}

}  // namespace

int main(int argc, char** argv) try {
  arguments.assign(argv + 1, argv + argc);
  arguments.resize(3);
  play();
  return 0;
} catch (...) {
  return 1;
}
