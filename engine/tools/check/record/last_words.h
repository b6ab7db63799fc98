#pragma once
// Last words: what a program wrote to standard error when it died, or when its main loop ended and its process did not.

#include "check/record/evidence.h"
#include "check/record/steps.h"

namespace raftarium::check {

// These lines, and their cause if a server has stopped replying. REQUIRES: the recording has a finding.
Evidence last_words_of(const Recording& recording, const Steps& steps);

}  // namespace raftarium::check
