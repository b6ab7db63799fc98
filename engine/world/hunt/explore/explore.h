#pragma once
// Explore: tries every order of everything that can happen to the real members, from one moment of a scenario on.
//
// Clocks stand still. Timeouts, heartbeats, requests and faults happen at any point, as often as the budgets allow.
// Deliveries and syncs have no budget. The simulator replays each violation, and its checkers must confirm it.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "hunt/common/failure.h"
#include "hunt/explore/search.h"

namespace raftarium::hunt {

// How often each thing may happen in one schedule, up to kMaxBudget.
struct Budgets {
  std::uint32_t timeouts = 1;  // of elections
  std::uint32_t heartbeats = 0;
  std::uint32_t writes = 1;   // to the key x, through a leader
  std::uint32_t reads = 0;    // of x, linearizable, through a leader
  std::uint32_t crashes = 0;  // power failures; the member restarts at once
  std::uint32_t drops = 0;  // unordered links need none, except for snapshots: a message may stay in flight
  std::uint32_t duplicates = 0;
};
inline constexpr std::uint32_t kMaxBudget = 15;

struct BudgetName {
  const char* name;
  std::uint32_t Budgets::* amount;
  const char* about;
};
inline constexpr BudgetName kBudgetNames[] = {
    {"timeouts", &Budgets::timeouts, "Election timeouts"},
    {"heartbeats", &Budgets::heartbeats, "Rounds of heartbeats"},
    {"writes", &Budgets::writes, "Writes to the key x"},
    {"reads", &Budgets::reads, "Linearizable reads of x"},
    {"crashes", &Budgets::crashes, "Power failures with a restart"},
    {"drops", &Budgets::drops, "Lost messages"},
    {"duplicates", &Budgets::duplicates, "Duplicated messages"}};
std::string describe(const Budgets& budgets);  // "timeouts 2, writes 1"

struct Exploration {
  Target target{};  // from_us: the moment from which to explore; `only` is not used
  Budgets budgets{};
  SearchLimits limits{};
  // The scenario ends at target.from_us already. Its later actions are not explored, but a find must work beside them.
  bool is_opening = false;
  bool keeps_cuts = false;  // links that are cut at target.from_us stay cut; otherwise they are healed
};

// An action of a found scenario that is not a move. It makes the world behave as the search assumes.
struct SetupAction {
  enum class Kind : std::uint8_t {
    Freeze,     // stops a clock, holds messages back, or times a sync
    Heal,       // heals the cut links
    Resume,     // resumes a paused member
    Heartbeat,  // lets a leader's clock jump to its next heartbeat
  };
  Kind kind = Kind::Freeze;
  std::uint64_t event = 0;  // its moment
};

struct Explored {
  Searched searched;
  std::uint64_t member_states = 0;  // distinct ones
  std::uint64_t member_steps = 0;   // of real members; all others were looked up
  std::uint64_t failed_steps = 0;   // left out, because a disk failed or a member did not start again
  // After a find: a scenario with the fewest moves that leads there, and what a world says about it. There is none if
  // clients or a nemesis of the scenario get in its way; `unplayed` then describes the find.
  std::optional<lab::Scenario> scenario{};
  std::optional<Failure> failure{};
  std::string unplayed{};
  std::vector<SetupAction> setup{};  // of `scenario`, in order
};

// Refuses a goal that is about more than the members' states. `go_on`: as for search().
base::Result<Explored> explore(const lab::Scenario& scenario, const Exploration& exploration,
                               base::FunctionRef<bool(const Searched&)> go_on = {});

}  // namespace raftarium::hunt
