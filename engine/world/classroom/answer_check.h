#pragma once
// Checks an answer against the engine: each step of its runs ends, and what the step claims holds.

#include <string>
#include <vector>

#include "lab/scenario/chapter.h"

namespace raftarium::classroom {

// Returns one line per problem: an unknown rule or subject of the Code tab, a step that never ends, a claim that is
// false, a scenario that fails its own expectations, harm that does not depend on the rule, an option that ends
// otherwise than its place in the choice says, an attack that is refused, or a turn that is no fair puzzle.
std::vector<std::string> check(const lab::Answer& answer);

// Says which of the round's settings the search cannot play, or returns "" if it can attack this protocol. Only the
// size, timing and network of the scenario itself may differ, because the search varies these.
// REQUIRES: answer.run is set.
std::string attack_refusal(const lab::Answer& answer);

}  // namespace raftarium::classroom
