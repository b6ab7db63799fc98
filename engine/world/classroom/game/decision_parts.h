#pragma once
// What the files about decisions share. Private to classroom/.

#include <vector>

#include "classroom/game/decision_point.h"

namespace raftarium::classroom {

// What a server has done with a message.
struct Handling {
  raft::Status after;
  std::vector<raft::Decision> decisions;

  // The first decision by this rule, or null.
  const raft::Decision* by(raft::Rule rule) const;
};

// Adds the questions, and explains their right answers. REQUIRES: all other fields of the decision are set.
void add_prompts(DecisionPoint& point, const Handling& handling, const sim::World& world);

}  // namespace raftarium::classroom
