#pragma once
// What the stage and the panels say about a disk, so that they agree.

#include "viz/drawing/words.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

// "x=7 is kept, x=8 is torn". Empty if no crash of the server is news, or if it caught no entry or snapshot.
Words outcome_in_words(const MemberView& member);

}  // namespace raftarium::viz
