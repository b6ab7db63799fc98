#pragma once
// What free play suggests under the stage: two faults to try, and five mechanisms to see. Pure.

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/command.h"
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

// The part of a built-in scenario that shows a mechanism.
struct Mechanism {
  const char* control;  // its name (controls.h)
  const char* command;  // in the palette
  const char* label;
  const char* point;
  const char* scenario;
  std::int64_t from_us;
  std::int64_t shown_us;  // by then it has made its point
};
inline constexpr std::array<Mechanism, 5> kMechanisms{{
    {"see.torn_write", "See a torn write", "A torn write",
     "The power fails while a server writes to its write-ahead log (WAL).", "torn_write", 1'790'000,
     3'240'000},
    {"see.snapshot", "See a snapshot being sent", "A snapshot",
     "A server was down while the others replaced their oldest entries with a snapshot.",
     "snapshot_catch_up", 4'990'000, 5'270'000},
    {"see.pre_vote", "See PreVote", "PreVote",
     "With PreVote, a server that was cut off returns without disturbing the leader.",
     "returner_with_prevote", 4'300'000, 5'060'000},
    {"see.check_quorum", "See CheckQuorum", "CheckQuorum",
     "With CheckQuorum, a leader that hears from no majority steps down.", "leader_checks_quorum", 990'000,
     1'180'000},
    {"see.read_index", "See ReadIndex", "ReadIndex",
     "With ReadIndex, a leader answers a read only after a majority has confirmed that it still leads.",
     "read_index_slow_clock", 2'090'000, 4'050'000},
}};
// The first one after the suggested faults, and then each after the one before. Null if none is due.
const Mechanism* next_mechanism(const Frame& frame, std::string_view scenario);

}  // namespace raftarium::viz
