#pragma once
// StepPoint: something that a step of an answer, or the solution of an exercise, marks on the stage.

#include <optional>
#include <string_view>

#include "lab/scenario/servers.h"

namespace raftarium::lab {

struct StepPoint {
  raft::NodeId server;
  raft::Index first{};  // 0: no entries
  raft::Index last{};
  bool is_value = false;
  raft::NodeId to{};  // marks the message that is on its way from `server` to this one
};

// Reads "S2", "S2[3]", "S2[3-5]", "S2.value" or "S2>S1". Returns nullopt for anything else.
std::optional<StepPoint> parse_step_point(std::string_view text, const Servers& servers);

}  // namespace raftarium::lab
