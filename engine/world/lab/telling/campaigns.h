#pragma once
// Campaigns: the election rounds since the cluster last had a leader, from both sides. A candidate counts only the
// replies that reach it within its round, so what the voters did is recorded where they do it.

#include <cstdint>
#include <map>
#include <tuple>
#include <vector>

#include "sim/event.h"

namespace raftarium::lab {

// A value: two that have noted the same events are equal.
class Campaigns {
 public:
  // The votes that a candidate has counted in one round.
  struct Round {
    raft::NodeId candidate;
    bool pre_vote = false;
    std::vector<raft::NodeId> yes;
  };
  // A voter's reaction to a candidate's requests.
  struct Reaction {
    enum class Kind : std::uint8_t { None, Granted, Rejected, Ignored };
    Kind last = Kind::None;
    bool log_too_old = false;  // the reason of the last rejection
    int terms_adopted = 0;     // requests that raised the voter's term since its own last round
  };

  void note(const sim::Event& event);
  void clear() { *this = Campaigns(); }

  // Each candidate's last finished round, then the rounds that are still running.
  std::vector<Round> rounds() const;
  Reaction reaction(raft::NodeId voter, const Round& round) const;

 private:
  void note_core(const raft::Event& event);

  std::map<raft::NodeId, Round> running_;
  std::map<raft::NodeId, Round> finished_;
  // By voter, candidate, and whether the requests are for pre-votes.
  std::map<std::tuple<raft::NodeId, raft::NodeId, bool>, Reaction> reactions_;
};

}  // namespace raftarium::lab
