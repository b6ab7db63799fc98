#pragma once
// Waits: if the cluster makes no progress, explains with numbers what the members wait for: missing votes, an entry
// that no majority has, or a member that has lost acknowledged entries.

#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "lab/telling/campaigns.h"
#include "lab/telling/narration.h"

namespace raftarium::lab {

// Observes a world after each of its steps. It is a value: copies that see the same steps say the same.
class Waits {
 public:
  // Returns the lines for the last step of `world`, usually none. Each situation is told once, after it has lasted for
  // twice the longest election timeout. If some members have much shorter timeouts, it is also told after twice theirs.
  // A member that has lost its log is told at once.
  std::vector<StoryLine> look(const sim::World& world, const Memory& memory);

 private:
  // A situation that has not changed since `since_us`.
  struct Still {
    sim::TimeUs since_us = 0;
    sim::TimeUs untold_since_us = 0;  // since then, or since the first action after it was told
    int told = 0;                     // 1: after the short patience; 2: after the long one
    bool has_deposed_leader = false;  // at any time
  };

  bool is_due(const sim::World& world);
  std::optional<StoryLine> about_lost_log(const sim::World& world, const sim::Event& event);
  StoryLine about_election(const sim::World& world, const Memory& memory) const;
  StoryLine about_commit(const sim::World& world) const;

  Campaigns campaigns_;
  raft::NodeId leader_;  // none if the only leaders are deposed
  raft::Term term_;
  raft::Index commit_;
  Still still_;               // for the three above, while there is something to wait for
  sim::TimeUs acted_us_ = 0;  // the last command from outside
  std::set<std::pair<raft::Term, raft::NodeId>>
      lost_logs_;  // told already, with the term of the leader that noticed
};

}  // namespace raftarium::lab
