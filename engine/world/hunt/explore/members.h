#pragma once
// Members: every distinct state of a member and every distinct message, each kept once under a number. A step of the
// real member::Machine is made once for each pair of state and input, and looked up afterwards.

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "hunt/explore/table.h"
#include "member/machine.h"
#include "sim/world.h"

namespace raftarium::hunt {

using MemberNumber = std::uint32_t;
using MessageNumber = std::uint32_t;

struct Input {
  enum class Kind : std::uint8_t {
    Message,  // `number`: its MessageNumber
    Timeout,
    Heartbeat,  // a leader's clock goes on to its next heartbeat
    Write,      // `number`: of the request in its world, from 1
    Read,
    Crash,  // and restart
    Restart,
    Sync,    // the sync under way ends
    Report,  // on a snapshot; `number`: twice its receiver, and one more if it arrived
  };
  Kind kind = Kind::Message;
  std::uint32_t number = 0;
};

// An entry, as far as rules compare it.
struct Mark {
  raft::Term term;
  std::uint64_t hash = 0;
  friend bool operator==(const Mark&, const Mark&) = default;
};
Mark mark_of(const raft::Entry& entry);

struct MemberState {
  member::Machine machine;
  std::optional<storage::Wal::SyncTicket> sync{};  // under way
  // Copied out for the search, which asks all the time.
  bool running = false;
  bool leads = false;
  bool may_stand = false;  // for election
  raft::Term term{};
  raft::Index first{};      // of `log`
  std::vector<Mark> log{};  // empty if it is not running

  const member::Member& member() const { return machine.member(); }
  // Returns null if the entry is not in the log.
  const Mark* entry(raft::Index index) const {
    return index < first || index - first >= log.size() ? nullptr
                                                        : &log[static_cast<std::size_t>(index - first)];
  }
};

// The effects of a step that rules remember.
struct News {
  std::optional<sim::Property> broken;  // a rule about this member alone
  bool elected = false;
  bool committed = false;  // as a leader
  std::vector<std::pair<raft::Term, raft::NodeId>> votes;
  std::vector<std::pair<raft::Index, Mark>> applied;
  std::vector<std::pair<raft::Index, std::uint32_t>> writes;  // applied: the entry and the request's number
  member::Ticket asked = 0;                                   // of the read that this step has begun
  // Reads that ended: answered as of this index, which is 0 for an empty log; nullopt if refused.
  std::vector<std::pair<member::Ticket, std::optional<raft::Index>>> reads;

  bool any() const { return broken || elected || !votes.empty() || !applied.empty() || !reads.empty(); }
};

struct Step {
  bool possible = true;  // false: the member refuses the input
  MemberNumber after = 0;
  std::vector<MessageNumber> sent{};
  News news{};
};

class Members {
 public:
  // `slow_disks`: a sync ends only with an input. `may_crash`: states differ if their disks do.
  Members(sim::Fixes fixes, bool slow_disks, bool may_crash)
      : fixes_(fixes), slow_disks_(slow_disks), may_crash_(may_crash) {}

  // REQUIRES: no sync is under way.
  MemberNumber add(const member::Machine& machine) { return add(MemberState{machine}); }
  MessageNumber add(const raft::Message& message);
  const MemberState& state(MemberNumber number) const { return states_[number]; }
  const raft::Message& message(MessageNumber number) const { return messages_[number]; }
  // Orders messages by their link.
  std::uint32_t link_of(MessageNumber number) const { return links_[number]; }

  // Returns null if this step has not been made yet.
  const Step* known_step(MemberNumber from, Input input) const {
    const Step* const* known = steps_by_key_.find(key_of(from, input));
    return known == nullptr ? nullptr : *known;
  }
  const Step& step(MemberNumber from, Input input);

  std::size_t states() const { return states_.size(); }
  // Steps that are left out because the member's disk failed, or did not let it start again.
  std::size_t failed_steps() const { return failed_steps_; }
  std::size_t steps() const { return steps_.size(); }
  std::uint64_t bytes() const;

 private:
  static std::uint64_t key_of(MemberNumber from, Input input) {
    base::Hasher hasher;
    hasher.add(std::uint64_t{from} << 32U | input.number, static_cast<std::uint64_t>(input.kind));
    return hasher.digest();
  }
  MemberNumber add(MemberState state);
  std::uint64_t fingerprint(const MemberState& state) const;
  // Returns false if the member refuses.
  bool feed(MemberState& state, Input input, News& news) const;
  void settle(MemberState& state, member::Output& output) const;

  sim::Fixes fixes_;
  bool slow_disks_;
  bool may_crash_;
  std::deque<MemberState> states_;
  std::deque<raft::Message> messages_;
  std::vector<std::uint32_t> links_;  // by message
  std::deque<Step> steps_;
  Table<MemberNumber> states_by_fingerprint_;
  Table<MessageNumber> messages_by_fingerprint_;
  Table<const Step*> steps_by_key_;
  std::uint64_t bytes_of_states_ = 0;
  std::size_t failed_steps_ = 0;
};

std::uint64_t fingerprint_of(const raft::Message& message);
// The ticks that a leader's clock needs until its next heartbeat.
int ticks_to_heartbeat(const member::Member& leader);
// The request that Input::Kind::Write or Read stands for.
sim::Command request_of(Input input, raft::NodeId through);

}  // namespace raftarium::hunt
