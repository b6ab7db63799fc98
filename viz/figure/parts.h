#pragma once
// What figures and videos share: the logs below the stage, and the picture of an answer.

#include "classroom/answers/chapter.h"
#include "viz/frame/frame.h"
#include "viz/stage/stage.h"

namespace raftarium::viz {

// The height of the logs in px, if they share `room` with the stage.
float logs_share(const Frame& frame, float room);

// As the player has it during this step.
Selection answer_selection(const lab::AnswerRunSpec& run, std::size_t variant, const lab::AnswerStep& step);
// `reached`: the step at whose end the timeline stands, or null on the way there.
Frame answer_frame(const lab::Timeline& timeline, const Selection& selection,
                   const lab::AnswerStep* reached, Frame last);
// Returns the place for the answer's panel under the stage, which is empty if there is none.
Rect draw_answer_stage(const Frame&, Selection&, CommandSink&, Ui&, Rect area);

}  // namespace raftarium::viz
