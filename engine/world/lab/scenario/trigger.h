#pragma once
// Trigger: starts an action of a scenario when something happens or a predicate becomes true, instead of at a fixed
// time.

#include <cstdint>
#include <optional>
#include <string>

#include "lab/scenario/predicate.h"
#include "sim/world.h"

namespace raftarium::lab {

struct Trigger {
  enum class Kind : std::uint8_t {
    LeaderElected,     // node, term
    CandidateStood,    // node, term
    SteppedDown,       // node, term: a leader that steps down
    Committed,         // node, index: its commit index reaches index
    LogTruncated,      // node
    SnapshotSent,      // node, peer
    SnapshotRestored,  // node
    MessageSent,       // node: sender, peer: receiver, type
    MessageDelivered,
    MessageLost,
    RequestDone,    // index: the request's number
    Crashed,        // node
    Restarted,      // node
    SnapshotMade,   // node, index: the snapshot's last entry, at least
    StorageFailed,  // node
    Violated,
    ConfigurationChanged,  // node: where the configuration has come into force
    ChangeRefused,         // node: the member that refuses a change of the configuration
    Holds,                 // the predicate, after any event
  };
  Kind kind = Kind::LeaderElected;
  raft::NodeId node{};  // kNone: any member
  raft::NodeId peer{};
  raft::Term term{};  // zero: any term
  raft::Index index{};
  std::optional<raft::MessageType> message_type{};
  std::uint32_t nth = 1;                 // the nth time that it happens
  std::optional<Predicate> predicate{};  // for Holds only

  // Whether `event`, the newest in `world`, is the expected one. Not for Holds.
  bool matches(const sim::Event& event) const;
  // The number of a matching event that is compared with `term` or `index`.
  std::uint64_t number_of(const sim::Event& event) const;
  // Whether any number from `index` on matches, rather than that one alone.
  bool is_threshold() const { return kind == Kind::Committed || kind == Kind::SnapshotMade; }

  // Call this after each step of `world`. `left` counts how often the event must still happen. At the last one, it
  // becomes 0, and the number of the message involved is returned, or 0 if there is none. REQUIRES: left > 0.
  std::optional<std::uint64_t> pull(const sim::World& world, std::uint32_t& left) const;
  // Explains why the trigger had not fired when the run ended.
  std::string why_not(std::uint32_t left) const;
};

}  // namespace raftarium::lab
