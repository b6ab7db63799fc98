#pragma once
// How the stage shows a round of Invent Raft: without what the reader has not invented yet.

#include "classroom/answers/stage_details.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

// Call it after mark_answer_step().
void hide_uninvented(const lab::HiddenParts& hidden, Frame& frame);

}  // namespace raftarium::viz
