#pragma once
// The release that made a recording or a session.
//
// A correction is a bug fix without a switch or a scenario version, because it changes only runs that hit the bug.
// Another release replays such a run differently, so the release says whether the engine can be the reason.

#include <cstddef>
#include <string>
#include <string_view>

#include "lab/scenario/scenario.h"

namespace raftarium::lab {

inline constexpr std::size_t kMaxRelease = 32;  // characters

// The version number of this build, such as "1.2.0".
const char* this_release();

// Links leave the release out, to stay short.
Scenario without_release(Scenario scenario);

// Whether a correction may be why the replay of a recording differs. `release` made it, and is empty if unknown.
bool may_be_corrected(std::string_view release);
// The same in sentences, to follow the message that a replay differs.
std::string explain_difference(std::string_view release);

}  // namespace raftarium::lab
