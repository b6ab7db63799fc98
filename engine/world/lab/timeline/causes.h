#pragma once
// Causes: explains a violation by the shortest chain of events that connects its two facts through a common cause:
// messages sent and received, and changes of state, across members.
//
// An event is caused by what started its moment at the member (a message or a command), or else by the last change of
// state there. An arrival is also caused by its sending. The chain is found by playing the run again, so runs without
// violations cost nothing, and memory is bounded by kMaxCausalEvents.

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "lab/timeline/run.h"

namespace raftarium::lab {

// Older events are not searched.
inline constexpr std::size_t kMaxCausalEvents = 500'000;
// Longer chains are cut to their most important steps; the others are counted.
inline constexpr std::size_t kMaxCausalSteps = 16;

struct CausalStep {
  std::uint64_t event = 0;  // number of the moment, to seek to
  sim::TimeUs time_us = 0;
  raft::NodeId node;         // where it happened; kNone: in the world
  std::string what;          // "S2->S1 delivered MsgVoteResp"
  std::size_t left_out = 0;  // steps of the chain between the previous one and this one
};

// Returns the steps for each violation in order of time, including both facts. If the facts have no common cause, the
// chains to each of them are returned. Empty if a violation does not occur along `journal`. Plays everything twice,
// from `start`, which is the beginning, to the last violation.
std::vector<std::vector<CausalStep>> causes_of(const std::vector<sim::Violation>& violations,
                                               const Run& start, const Journal& journal);

}  // namespace raftarium::lab
