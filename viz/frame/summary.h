#pragma once
// Summary: a cluster or a member in a few words. Pure.

#include "viz/drawing/words.h"
#include "viz/frame/frame.h"
#include "viz/frame/quorum.h"

namespace raftarium::viz {

// "S5 has crashed. S2 leads. A client is waiting."
Words summary_of(const Frame& frame);

// The same at the end of a story, with what has become of its last requests: "S2 leads. Write x=1 is not
// acknowledged, and no log has it."
Words outcome_of(const Frame& frame);

// The first pairs of the store: "x = 1, y = 2". Empty if the store is.
Words values_in_words(const MemberView& member);

}  // namespace raftarium::viz
