#pragma once
// Checks an answer against the engine: each step of its runs ends, and what the step claims holds.

#include <string>
#include <vector>

#include "lab/scenario/chapter.h"

namespace raftarium::classroom {

// Returns one line per problem: an unknown rule or subject of the Code tab, a step that never ends, a claim that is
// false, a scenario that fails its own expectations, harm that does not depend on the rule, or an option that ends
// otherwise than its place in the choice says.
std::vector<std::string> check(const lab::Answer& answer);

}  // namespace raftarium::classroom
