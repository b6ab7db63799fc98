#pragma once
// What the files about turns share. Private to classroom/.

#include <vector>

#include "classroom/game/turn.h"

namespace raftarium::classroom {

// What a server has done with a message.
struct Handling {
  raft::Status after;
  std::vector<raft::Decision> decisions;

  // The first decision by this rule, or null.
  const raft::Decision* by(raft::Rule rule) const;
};

// Adds the questions, and explains their right answers. REQUIRES: all other fields of the turn are set.
void add_prompts(Turn& turn, const Handling& handling, const sim::World& world);

}  // namespace raftarium::classroom
