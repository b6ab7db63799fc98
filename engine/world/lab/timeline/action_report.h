#pragma once
// ActionReport: what an action was, and what came of it, in the few words that a list of moves has room for.

#include <cstdint>
#include <span>
#include <string>

#include "lab/telling/narration.h"
#include "lab/timeline/trace.h"
#include "sim/world.h"

namespace raftarium::lab {

// How much an outcome matters, the least first.
enum class Impact : std::uint8_t {
  None,
  Routine,
  Decision,
  Progress,
  Election,
  Reply,
  Commit,
  Turn,
  Violation
};
Impact impact_of(Topic topic);

struct ActionReport {
  std::string label;      // "S1 → S2: x=1"
  std::string outcome{};  // "S2 appends entry 1."; may be empty
  Impact impact = Impact::None;
  sim::Place place{};            // directly after it
  std::uint64_t sent_event = 0;  // of the message between servers that it is about; 0: none
  std::uint64_t request = 0;     // that it has made; 0: none
  bool is_reply = false;         // its message is one
  raft::NodeId server{};         // at the other end of a client's message
  std::string client_message{};  // "write x=1", if it delivers or drops one
};

// REQUIRES: the last step of `world` has carried out `acted`, `story` has its lines, and `messages` has noted it.
ActionReport report_on(const sim::World& world, const sim::Event& acted, std::span<const StoryLine> story,
                       const MessageTrace& messages);
// The label of an action that has not taken place.
std::string label_of(const sim::Command& command, const sim::Names& names);
// "x=1", "vote?", "has entry 3"
std::string label_of(const TracedMessage& message, const sim::WorldConfig& cluster);

}  // namespace raftarium::lab
