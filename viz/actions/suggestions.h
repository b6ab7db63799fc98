#pragma once
// What free play suggests under the stage: two faults to try, and five mechanisms to see. Pure.

#include <array>
#include <cstdint>

#include "sim/command.h"
#include "viz/actions/chrome.h"
#include "viz/drawing/words.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

// A fault, or the action that undoes it.
struct SuggestedFault {
  Words label;
  const char* widest;    // of its labels, so that the button keeps its size
  const char* obstacle;  // why it is not possible now; null if it is
  sim::Command (*command)(const Frame&);
};

struct Suggestions {
  std::array<SuggestedFault, 2> faults;  // of a process, and of the network
  enum class Next : std::uint8_t { Process, Network, Write, Mechanism, None } next;  // the best thing to do
};
Suggestions suggestions_for(const Frame& frame);

// An answer that shows why a mechanism exists: first its run without the mechanism, and then with it.
struct Mechanism {
  const char* control;  // its name (controls.h)
  const char* command;  // in the palette
  const char* label;
  const char* question;
  const char* answer;  // its id
  const char* name;    // after "without" and "with"
};
inline constexpr std::array<Mechanism, 5> kMechanisms{{
    {"see.torn_write", "See a torn write", "A torn write",
     "What if the power fails in the middle of a write?", "wal", "a sync to disk before each reply"},
    {"see.snapshot", "See why there are snapshots", "Snapshots", "Why do servers take snapshots?",
     "install-snapshot", "snapshots"},
    {"see.pre_vote", "See PreVote", "PreVote", "What does PreVote prevent?", "pre-vote", "PreVote"},
    {"see.check_quorum", "See CheckQuorum", "CheckQuorum", "What does CheckQuorum prevent?", "check-quorum",
     "CheckQuorum"},
    {"see.read_index", "See ReadIndex", "ReadIndex", "What does ReadIndex prevent?", "leader-read",
     "ReadIndex"},
}};
// The first one that the user has not seen, once they have tried the suggested faults. Null if none is due.
const Mechanism* next_mechanism(const Frame& frame, const Chrome& chrome);

}  // namespace raftarium::viz
