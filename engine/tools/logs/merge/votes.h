#pragma once
// Votes: which member asked which for its vote, and when the answer was given and received.

#include <vector>

#include "logs/merge/history.h"

namespace raftarium::logs {

// A vote whose request and answer the logs both mention.
struct Vote {
  const Event* asked;     // by the candidate, whose peer is the voter
  const Event* answered;  // by the voter, or as the candidate received it
};

// The answers as the voters gave them, for pictures. At most a few thousand.
std::vector<Vote> find_votes(const History& history);

// The usual time from a vote's request to its answer, within a minute of `time_us`. 0 if unknown.
TimeUs round_trip_us(const History& history, TimeUs time_us);

}  // namespace raftarium::logs
