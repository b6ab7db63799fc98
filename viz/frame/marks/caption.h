#pragma once
// Caption: the one sentence that says what the picture shows, and its reason. Pure.

#include <cstdint>

#include "viz/drawing/words.h"
#include "viz/frame/frame.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {

struct Caption {
  Words what;
  Words why{};
  enum class Tone : std::uint8_t { Normal, Harm, Pending } tone = Tone::Normal;  // Pending: not reached yet
  Words when{};               // "40 ms ago"; empty if it tells of the present
  const char* citation = "";  // as in lab::StoryLine::rule
};

// The decision that the stage marks, or null. A link does not draw attention to a step that has changed nothing.
const DecisionMark* decision_to_mark(const Frame& frame);

// Tells of `decision`, or of the story's latest line if that is null. `speed`: virtual seconds per real second, so
// that a turning point stays until it can have been read; 0 while paused.
Caption caption_for(const Frame& frame, const DecisionMark* decision, double speed);

}  // namespace raftarium::viz
