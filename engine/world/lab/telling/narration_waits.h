#pragma once
// Waits: if the cluster makes no progress, explains with numbers what the members wait for: missing votes, an entry
// that no majority has, or a member that has lost acknowledged entries.

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "lab/telling/narration.h"

namespace raftarium::lab {

// Observes a world after each of its steps. It is a value: copies that see the same steps say the same.
class Waits {
 public:
  // Returns the lines for the last step of `world`, usually none. Each situation is told once, after it has lasted for
  // twice the longest election timeout. A member that has lost its log is told at once.
  std::vector<StoryLine> look(const sim::World& world, const Memory& memory);

 private:
  // The answers to a candidate in one election round.
  struct Round {
    bool pre_vote = false;
    std::vector<raft::NodeId> yes;
    std::vector<raft::NodeId> no;
  };
  // A situation that has not changed since `since_us`.
  struct Still {
    sim::TimeUs since_us = 0;
    bool told = false;
  };

  void note(const sim::Event& event);
  std::optional<StoryLine> about_lost_log(const sim::World& world, const sim::Event& event);
  StoryLine about_election(const sim::World& world, const Memory& memory) const;
  StoryLine about_commit(const sim::World& world) const;

  std::map<raft::NodeId, Round> rounds_;       // still running
  std::map<raft::NodeId, Round> last_rounds_;  // failed
  raft::NodeId leader_;
  raft::Term term_;
  raft::Index commit_;
  Still still_;               // for the three above, while there is something to wait for
  sim::TimeUs acted_us_ = 0;  // the last command from outside
  std::set<std::pair<raft::Term, raft::NodeId>>
      lost_logs_;  // told already, with the term of the leader that noticed
};

}  // namespace raftarium::lab
