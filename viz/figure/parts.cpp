#include "viz/figure/parts.h"

#include <algorithm>

namespace raftarium::viz {

const lab::StoryLine* caption_of(const Frame& frame, double speed) {
  constexpr double kReadingUs = 1.5e6;  // of real time
  const std::int64_t since_us = frame.time_us - static_cast<std::int64_t>(kReadingUs * speed);
  for (auto line = frame.story.rbegin(); line != frame.story.rend() && line->time_us >= since_us; ++line) {
    if (line->turns) return &*line;
  }
  return frame.story.empty() ? nullptr : &frame.story.back();
}

float logs_height(const Frame& frame, float room) {
  constexpr float kHeading = 36;
  constexpr float kRow = 27;
  return std::min(kHeading + kRow * static_cast<float>(frame.members.size()), room * 0.45F);
}

}  // namespace raftarium::viz
