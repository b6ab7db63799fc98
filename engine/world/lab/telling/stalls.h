#pragma once
// Stalls: tells at once why nothing can happen: no majority is left, or an election cannot be won. Waits
// (narration_waits.h) tells of all other waits, once they have lasted.

#include <vector>

#include "lab/telling/narration.h"
#include "sim/world.h"

namespace raftarium::lab {

// A value: copies that see the same steps say the same.
class Stalls {
 public:
  // Notes the last step of `world`, and appends its lines.
  void look(const sim::World& world, std::vector<StoryLine>& lines);

 private:
  bool lacks_majority_ = false;
  raft::Term undecided_;  // the last term that was told to have no winner
};

}  // namespace raftarium::lab
