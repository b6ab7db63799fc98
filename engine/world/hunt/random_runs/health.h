#pragma once
// Health: when Raft owes progress. It does once a majority is healthy and the other members cannot disturb it.
//
// Everything is read from the world, and nothing from the scenario. So a scenario that loses its `heal_all` while it
// is shortened does not look like a fault.

#include <cstdint>
#include <optional>
#include <vector>

#include "hunt/common/failure.h"
#include "sim/world.h"

namespace raftarium::hunt {

// The longest time that a member waits for a leader. Random runs and their judges measure all times in it.
sim::TimeUs longest_timeout_us(const sim::WorldConfig& cluster);

// A run must end with 20 election timeouts without a fault. Progress is judged in the last five of them. Most clusters
// recover within three, but votes can split several times in a row.
inline constexpr sim::TimeUs kCalmTimeouts = 20;
inline constexpr sim::TimeUs kJudgedTimeouts = 5;

// A repair does not end what is under way: a sync of a minute goes on after its disk is fast again, and so does a
// message that holds up its link. Returns when the last such sync or message ends, or 0 if there is none.
sim::TimeUs held_up_until_us(const sim::World& world);
// Progress is judged only if that was at least this many election timeouts before the end.
inline constexpr sim::TimeUs kUnhinderedTimeouts = 10;

// The configuration of the running member that has applied the most. Empty if no member runs.
raft::ConfState newest_configuration(const sim::World& world);

// Whether a new machine may take the name of `node`: it has been removed. Older versions also need that no member still
// counts on its vote, or is about to get it.
bool may_be_replaced(const sim::World& world, raft::NodeId node);

// Compares two moments of a calm world.
class ProgressJudge {
 public:
  // `blank`: members that lost their disks while others counted on them. They may stay behind.
  ProgressJudge(const sim::World& earlier, std::vector<raft::NodeId> blank);

  // Whether `later` owes progress at all.
  bool applies(const sim::World& later) const;
  // `elections`: how many were won between the two moments. REQUIRES: applies(later).
  std::optional<Failure> judge(const sim::World& later, std::uint64_t elections) const;

 private:
  bool can_elect(const sim::World& later) const;
  bool is_election_held_back(const sim::World& later) const;
  bool has_moved(const sim::World& later, raft::NodeId node) const;
  std::optional<Failure> judge_followers(const sim::World& later) const;

  std::vector<raft::NodeId> blank_;
  sim::TimeUs since_us_;
  raft::ConfState configuration_;
  std::vector<raft::NodeId> core_;    // the healthy members
  std::vector<raft::Status> before_;  // by member
  std::vector<std::uint64_t> parts_;  // by member: how far a snapshot to it had come
  raft::NodeId leader_;               // within the core; none if it had none
  bool all_followed_ = false;
  // A removed leader holds off elections until its followers know of the change.
  bool outsider_led_ = false;
};

}  // namespace raftarium::hunt
