#pragma once
// Recoveries: tells how a follower's absence ends. The core reports no such event, because a leader treats a follower
// that has missed entries like any other.

#include <map>
#include <vector>

#include "lab/telling/narration.h"
#include "sim/world.h"

namespace raftarium::lab {

// A value: copies that see the same steps say the same.
class Recoveries {
 public:
  // Notes the last step of `world`, and appends its lines. `leader`: kNone if there is none, or only a deposed one.
  void look(const sim::World& world, const Memory& memory, raft::NodeId leader,
            std::vector<StoryLine>& lines);

 private:
  // Of a follower that was down, paused or cut off, or whose log differed from the leader's.
  struct Absence {
    raft::Term term;              // of the leader that it followed when it began, or else 0
    bool has_left = false;        // false if only its log differed
    bool has_lagged = false;      // it has lacked a committed entry since
    bool is_overwritten = false;  // its log
    bool has_pre_voted = false;   // in vain since the last election, and that is not told yet
    bool is_catch_up_told = false;
  };

  void note(const sim::World& world, const Memory& memory, const sim::Event& event, raft::NodeId leader);
  // Returns true if the absence has ended.
  static bool follow(const sim::World& world, raft::NodeId leader, raft::NodeId follower, Absence& absence,
                     std::vector<StoryLine>& lines);

  std::map<raft::NodeId, Absence> absences_;
};

}  // namespace raftarium::lab
