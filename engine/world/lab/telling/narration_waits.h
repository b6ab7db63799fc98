#pragma once
// Waits: if the cluster makes no progress, explains with numbers what the members wait for: missing votes, an entry
// that no majority has, a request without an answer, or a member that has lost acknowledged entries.

#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "lab/telling/backlogs.h"
#include "lab/telling/campaigns.h"
#include "lab/telling/livelock.h"
#include "lab/telling/narration.h"
#include "lab/telling/recoveries.h"
#include "lab/telling/stalls.h"

namespace raftarium::lab {

// Observes a world after each of its steps, and while time passes. It is a value: copies that see the same steps say
// the same.
class Waits {
 public:
  // Notes the last step of `world`, and returns its lines, usually none: a recovery, a stall, a lost log, a stuck
  // request, a backlog or a livelock.
  std::vector<StoryLine> look(const sim::World& world, const Memory& memory);
  // Whether a wait will be told if nothing changes.
  bool is_pending() const { return due_us_ != kNever; }
  // Call this before the clock moves on to `time_us`. Appends the lines that are due before then. Each situation is
  // told once, after it has lasted for twice the longest election timeout. If some members have much shorter timeouts,
  // it is also told after twice theirs.
  void pass_time(const sim::World& world, const Memory& memory, sim::TimeUs time_us,
                 std::vector<StoryLine>& lines);

 private:
  static constexpr sim::TimeUs kNever = std::numeric_limits<sim::TimeUs>::max();

  // A situation that has not changed since `since_us`.
  struct Still {
    sim::TimeUs since_us = 0;
    sim::TimeUs untold_since_us = 0;  // since then, or since the first action after it was told
    int told = 0;                     // 1: after the short patience; 2: after the long one
    bool has_deposed_leader = false;  // at any time
    bool has_paused_leader = false;   // at any time
  };

  // A sync that is long enough to spoil an election round.
  struct SlowSync {
    sim::TimeUs seen_us = 0;  // it had begun by then
    sim::TimeUs ends_us = 0;
  };

  void plan(const sim::World& world);
  void note_syncs(const sim::World& world, std::vector<StoryLine>& lines);
  std::string slow_syncs_text(const sim::World& world, const std::vector<raft::NodeId>& voters) const;
  std::optional<StoryLine> about_request(const sim::World& world, const sim::Event& event);
  std::optional<StoryLine> about_lost_log(const sim::World& world, const sim::Event& event);
  StoryLine about_election(const sim::World& world, const Memory& memory) const;
  StoryLine about_commit(const sim::World& world) const;

  Backlogs backlogs_;
  Campaigns campaigns_;
  Livelock livelock_;
  Recoveries recoveries_;
  Stalls stalls_;
  raft::NodeId leader_;  // none if the only leaders are deposed
  raft::Term term_;
  raft::Index commit_;
  Still still_;               // for the three above, while there is something to wait for
  sim::TimeUs acted_us_ = 0;  // the last command from outside
  sim::TimeUs due_us_ = 0;    // when `still_` is told next; 0: not planned yet
  std::map<raft::NodeId, SlowSync> slow_syncs_;  // each member's last one
  std::set<std::string> request_reasons_;        // told since the last action, under this leader
  std::set<std::pair<raft::Term, raft::NodeId>>
      lost_logs_;  // told already, with the term of the leader that noticed
};

}  // namespace raftarium::lab
