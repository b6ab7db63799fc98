#pragma once
// Checks an answer against the engine: each step of its runs ends, and what the step claims holds.

#include <string>
#include <vector>

#include "classroom/answers/answer_run.h"
#include "classroom/catalog/event_budget.h"

namespace raftarium::classroom {

// Returns one line per problem: an unknown rule or subject of the Code tab, a step that never ends, a claim that is
// false, a scenario that fails its own expectations, harm that does not depend on the rule, an option that ends
// otherwise than its place in the choice says, an attack that is refused, or a turn that is no fair puzzle.
// If the budget runs out, the last line says so.
std::vector<std::string> check(const lab::Answer& answer, EventBudget& budget);

// Adds one line for each claim of the run's steps that is false, and for each thing that they point at in vain. Returns
// the run at its last step.
lab::Timeline check_steps(const lab::AnswerVariant& variant, const AnswerRun& run,
                          std::vector<std::string>& problems);
// A comparison with a server that does not exist is false, so under "not" it would pass.
void check_servers(const std::string& field, const lab::Predicate& predicate, const sim::World& world,
                   std::vector<std::string>& problems);
// The solution must win, most attacks must not, and the repair must stop each one. REQUIRES: the answer has a puzzle.
std::vector<std::string> check_puzzle(const lab::Answer& answer, EventBudget& budget);

// Says which of the round's settings the search cannot play, or returns "" if it can attack this protocol. Only the
// size, timing and network of the scenario itself may differ, because the search varies these.
// REQUIRES: answer.run is set.
std::string attack_refusal(const lab::Answer& answer);

}  // namespace raftarium::classroom
