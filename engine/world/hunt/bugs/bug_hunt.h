#pragma once
// Measures the checkers and the searches with the bug switches of raft/bugs.h. There are three ways to find each.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/function_ref.h"
#include "hunt/explore/explore.h"
#include "hunt/random_runs/profile.h"
#include "raft/bugs.h"

namespace raftarium::hunt {

std::optional<raft::Bug> bug_named(std::string_view name);

// By direction: the bug's scenario in assets/bugs.
lab::Scenario directed_scenario(raft::Bug bug);

struct ByDirection {
  std::string rule;          // the gravest violated property, "progress" for an unmet expectation, or empty
  std::uint64_t events = 0;  // until then
  bool passes_without = false;
  bool is_found() const { return !rule.empty() && passes_without; }
};
ByDirection find_by_direction(raft::Bug bug);

// By seeds: random runs of all profiles in turn, which know nothing of the bug.
struct BySeeds {
  std::uint64_t random_runs = 0;  // played
  std::optional<Failure> failure{};
  const Profile* profile = nullptr;  // of the random run that failed
  std::uint64_t seed = 0;
};
// `go_on` is asked after each random run, with their number so far.
BySeeds find_by_seeds(raft::Bug bug, std::size_t jobs, base::FunctionRef<bool(std::uint64_t)> go_on);

// By exploration, in a small cluster with small budgets.
struct BugSearch {
  enum class Shows : std::uint8_t {
    Violation,
    Reaches,   // the goal can be reached only with the bug
    Prevents,  // only without it
  };
  raft::Bug bug;
  const char* cluster;  // fields of a scenario's cluster
  const char* actions;  // of its opening
  sim::TimeUs from_ms;
  Budgets budgets;
  Shows shows = Shows::Violation;
  const char* goal = nullptr;
};
const BugSearch& search_for(raft::Bug bug);
// The scenario that is explored.
lab::Scenario scenario_of(const BugSearch& search, bool with_bug);

struct ByExploration {
  bool is_found = false;
  std::size_t members = 0;
  std::uint64_t states = 0;  // distinct ones, with the bug
  std::string shown;         // "one vote after 9 moves", "never leaders == 1"
};
ByExploration find_by_exploration(raft::Bug bug, const SearchLimits& limits);

}  // namespace raftarium::hunt
