#pragma once
// Goal search: the search behind "Break this". It continues from the end of a recorded session: first without any
// action, then with random runs, then through all short schedules. Only texts go in and out, so that it can run in a
// worker of the page.

#include <cstdint>
#include <string>
#include <string_view>

#include "base/function_ref.h"

namespace raftarium::hunt {

// The work after which a goal search gives up. Its answer depends on these, but not on the machine.
struct GoalSearchLimits {
  std::uint64_t random_runs = 600;
  std::uint64_t states = 300'000;  // distinct ones, of each exploration
  std::uint64_t shortening_steps = 6'000'000;
};

// `request`: a goal (goals.h) in its first line, then the recording as JSON. The scenario's later actions still happen.
// `go_on` gets a sentence on the progress now and then. If it returns false, the goal search ends soon.
//
// The answer is one of these:
// - A find, as a scenario in JSON. Its actions are those to add to the session, with their steps. It ends at the
//   find, and has a named moment for each action that matters.
// - Sentences that say what was searched in vain, or what is wrong with the request.
std::string search_goal(std::string_view request, base::FunctionRef<bool(const std::string&)> go_on,
                        const GoalSearchLimits& limits = {});

}  // namespace raftarium::hunt
