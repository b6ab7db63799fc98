#pragma once
// How the stage shows the steps of an answer: in the player, on the chapters' pages, and in videos.

#include <algorithm>
#include <cstddef>
#include <span>

#include "classroom/answers/chapter.h"
#include "viz/actions/selection.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

inline constexpr double kLongestStepS =
    8;  // real time for one step's movement, if the reader sets the pace
inline constexpr double kStepReadingS = 3;  // the pause after a step of a video

// The real time for one step's movement in a video, so that five steps with their pauses stay within 30 s.
inline double longest_step_s(std::size_t steps) {
  return std::clamp((28 + kStepReadingS) / static_cast<double>(steps) - kStepReadingS, 3.0, 6.0);
}

// Chooses the arrangement and the panel under the stage, and hides the pointers that no step speaks of.
void arrange_for_answer(const lab::AnswerRunSpec& run, std::size_t variant, Selection& selection);
// The Disk tab shows the selected server, so this selects the step's.
void select_for_step(const lab::AnswerStep& step, Selection& selection);
// Marks what the step points at, and keeps the servers that its sentence names in front.
void mark_answer_step(const lab::AnswerStep& step, Frame& frame);
// Marks these in place of the last decision.
void mark_points(std::span<const lab::StepPoint> points, Frame& frame);

}  // namespace raftarium::viz
