#pragma once
// Caption: the one sentence that says what the picture shows, and its reason. Pure.

#include <cstdint>

#include "viz/drawing/words.h"
#include "viz/frame/frame.h"
#include "viz/frame/marks/decision.h"
#include "viz/frame/marks/focus.h"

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

// While time runs, or stands still as it ran, the caption is that of the frame's focus. Otherwise a violation comes
// first, and then `decision`, which may be null.
Caption caption_for(const Frame& frame, const DecisionMark* decision, bool runs);
// "40 ms ago"; empty for less than a millisecond.
Words time_ago(const Frame& frame, std::int64_t time_us);

// focus_words.cpp. REQUIRES: the frame is that of a simulation, at the focus or later.
Caption caption_of(const Focus& focus, const Frame& frame);
// Whether the frame still shows what the focus says, such as a candidate that has neither won nor given up.
bool is_current(const Focus& focus, const Frame& frame);
// Whether the caption of the focus is about this message. No other one gets a label.
bool names_message(const Focus& focus, const Frame& frame, const MessageView& view);

}  // namespace raftarium::viz
