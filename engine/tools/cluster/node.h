#pragma once
// Node: the library's member with every decision that the real cluster adds: its settings, the first start
// (admission.h), sessions for forwarded writes, and forcing.
//
// It has no sockets, threads, clock, random device or file system. Server (server.h) provides those to a real process,
// and the simulation provides its own. So Node, Admission and Roster must not include Asio.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "cluster/admission.h"
#include "cluster/plan.h"
#include "member/member.h"
#include "storage/memory_disk.h"

namespace cluster {

namespace kv = raftarium::kv;

// Smallest client number for sessions that members create themselves.
inline constexpr std::uint64_t kOwnSessions = std::uint64_t{1} << 60U;
inline constexpr std::int64_t kTickUs = 50'000;
inline constexpr int kElectionTicks = 10;

// Refuses an initial member if the plan says that it has run, but DIR/S1.starts is missing. Only this
// protects a sole initial member, which has nobody to ask.
base::Status may_begin(const Plan& plan, std::uint64_t id, const Starts& starts);

class Node {
 public:
  struct Start {
    Plan plan;
    std::uint64_t id = 0;
    Starts starts{};
    std::uint64_t token = 0;                         // a random number, for the machine if it is new
    std::uint64_t run = 0;                           // another one, for this process
    std::function<std::int64_t()> now_us{};          // see member::Options::clock
    std::function<void(member::Options&)> adjust{};  // lets a simulation scale the sizes down
  };
  using Output = Admission::Output;

  // Continues with the data on `disk`, or starts a blank machine. `disk` must outlive the Node.
  static base::Result<std::unique_ptr<Node>> start(const Start& start, storage::Disk& disk);
  // Last resort after a majority is lost for good: makes this member the only one in its configuration. Then write
  // the plan with Plan::keep_only(), and with `forced` as its Plan::forced. REQUIRES: it does not run.
  static base::Status force_alone(const Start& start, std::uint64_t forced, storage::Disk& disk);

  // For syncs, snapshots and everything else that needs no decision. Until the machine is admitted, this is a member
  // without a leader whose log is in memory.
  member::Member& member() { return *member_; }
  const member::Member& member() const { return *member_; }
  // For introductions and for storing the roster.
  Admission& admission() { return *admission_; }
  const Admission& admission() const { return *admission_; }

  // Call every kTickUs. Returns false if there is no new work for pump().
  bool tick();
  void step(const raft::Message& message) {
    if (admission_->is_active()) member_->step(message);
  }
  void connected(raft::NodeId peer);
  void disconnected(raft::NodeId peer, const std::string& why);
  // Any member accepts writes and reads. Their results come from pump(), among those of its own reads.
  // Gives `command` a session if it has to be forwarded.
  member::Ticket write(kv::Command& command);
  member::Ticket read(member::ReadMode mode, const kv::Range& range);
  // Hands leadership over to a voter whose log is longer than `least`. Returns false if there is none.
  bool hand_over(raft::Index least);
  // REQUIRES: `output` is empty, except for what Member::finish_snapshot() has added.
  void pump(Output& output);

  // The members' addresses: those of the plan, if it has them, otherwise those of the configuration.
  const std::vector<raft::Address>& addresses() const { return addresses_; }
  bool is_long_without_leader() const;
  // Says why the member or its cluster cannot write. Empty if it can.
  std::string problem() const;
  // Why the process must end, or null.
  const base::Error* failure() const {
    return member_->failure() ? &*member_->failure() : admission_->failure();
  }

 private:
  Node(const Start& start, storage::Disk& disk) : start_(start), disk_(disk), last_session_(start.run) {}
  void know_addresses();

  // A forwarded write is recognized by its session alone.
  struct Session {
    std::uint64_t client = 0;
    std::uint64_t sequence = 0;
  };
  Session take_session();

  Start start_;
  storage::Disk& disk_;
  storage::MemoryDisk blank_disk_;  // so that a machine which is refused leaves no log behind
  std::optional<member::Member> member_;
  std::optional<Admission> admission_;
  // A write in a session that any earlier process has used would be refused. A random start prevents that.
  std::uint64_t last_session_;
  std::vector<Session> idle_;                         // sessions without a write in progress
  std::unordered_map<member::Ticket, Session> busy_;  // the others
  std::vector<raft::Address> configured_;             // by the member's configuration
  std::vector<raft::Address> addresses_;              // corrected by the plan
  std::map<raft::NodeId, std::string> unreached_;     // peers without a connection, and why
  int leaderless_ = 0;                                // ticks without a leader
};

}  // namespace cluster
