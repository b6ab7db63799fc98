#include "hunt/explore/explore.h"

#include <vector>

#include "base/duration.h"
#include "base/text.h"
#include "hunt/explore/cluster_space.h"
#include "hunt/explore/counterexample.h"
#include "hunt/explore/replay.h"

namespace raftarium::hunt {

namespace {

// From its beginning, a scenario's clients can be made to wait for as long as a schedule takes.
lab::Scenario with_patient_clients(lab::Scenario opening) {
  if (opening.duration_us > 0) return opening;
  const auto give_patience = [](sim::WorldConfig& cluster) {
    cluster.request_timeout_us = cluster.request_deadline_us = sim::kMaxLatencyUs;
  };
  give_patience(opening.cluster);
  for (sim::WorldConfig& own : opening.cluster.own) give_patience(own);
  return opening;
}

// A search tries every order of events, so distances and tails add no schedule. They are removed, because the replay
// of a counterexample needs exact times. A scenario that has begun would be another one without them.
base::Status remove_timing(lab::Scenario& opening, bool has_begun) {
  const char* found = opening.cluster.sites.empty() ? nullptr : "sites";
  bool has_priority = false;
  const auto remove = [&](sim::WorldConfig& cluster) {
    has_priority = has_priority || cluster.priority > 0;
    if (cluster.latency_tail().is_set() || cluster.sync_tail().is_set() || cluster.apply_tail().is_set())
      found = "a median or a 99th percentile";
    if (cluster.sync_tail().is_set())
      cluster.sync_min_us = cluster.sync_tail().median_us;  // it stays a slow disk
    cluster.sites = {};
    cluster.latency_median_us = cluster.sync_median_us = cluster.apply_median_us = 0;
    cluster.latency_p99_us = cluster.sync_p99_us = cluster.apply_p99_us = 0;
  };
  remove(opening.cluster);
  for (sim::WorldConfig& own : opening.cluster.own) remove(own);
  if (has_priority)
    return base::Error{
        "priority: expected 0, because the search does not try the leadership transfers that priorities cause"};
  if (found == nullptr || !has_begun) return {};
  return base::Error{base::text("a cluster with ", found,
                                " can be explored only from the start, got a start at ",
                                base::format_duration(opening.duration_us))};
}

// Long pauses are easy to watch, but the scenario's own clients may act in them.
void play_again(const lab::Scenario& opening, const Exploration& exploration,
                const std::vector<Transition>& transitions, Explored& result) {
  for (const sim::TimeUs pause_us : {50'000, 1000, 1}) {
    ReplayBuilder builder(opening, exploration.target, exploration.keeps_cuts);
    result.failure = builder.perform(transitions, pause_us);
    if (!result.failure) continue;
    result.scenario = builder.scenario();
    explain(*result.scenario, *result.failure,
            base::text("A search through all schedules found this after ", transitions.size(),
                       " moves, with ", describe(exploration.budgets),
                       ". Clocks are stopped, and each message is delivered explicitly."));
    result.setup = builder.setup();
    const sim::TimeUs begin_us = opening.duration_us > 0 ? opening.duration_us + 1 : 0;
    auto& moments = result.scenario->moments;
    if (!result.setup.empty() && begin_us <= result.scenario->duration_us)
      moments.insert(moments.begin(), {begin_us, std::nullopt, kSearchBegins, kHowSearchRuns});
    return;
  }
}

}  // namespace

std::string describe(const Budgets& budgets) {
  std::string all;
  for (const BudgetName& budget : kBudgetNames) {
    if (budgets.*budget.amount > 0)
      all += base::text(all.empty() ? "" : ", ", budget.name, " ", budgets.*budget.amount);
  }
  return all.empty() ? "deliveries only" : all;
}

base::Result<Explored> explore(const lab::Scenario& scenario, const Exploration& exploration,
                               base::FunctionRef<bool(const Searched&)> go_on) {
  const Target& target = exploration.target;
  if (target.goal && !target.goal->is_about_members()) {
    return base::Error{"goal: expected a predicate about the members' states, got \"" +
                       target.goal->text() +
                       "\": explored states have no time, requests, faults, violations, links or backlogs"};
  }
  for (const BudgetName& budget : kBudgetNames) {
    if (exploration.budgets.*budget.amount <= kMaxBudget) continue;
    return base::Error{base::text(budget.name, ": expected 0 to ", kMaxBudget, ", got ",
                                  exploration.budgets.*budget.amount)};
  }
  if (!target.goal && exploration.budgets.reads > 0 && reads_by_lease(scenario.cluster)) {
    return base::Error{
        "reads: expected 0 in a cluster with lease_reads, because a lease never expires while clocks are stopped"};
  }
  lab::Scenario opening =
      exploration.is_opening ? scenario : with_patient_clients(opening_of(scenario, target.from_us));
  if (auto status = remove_timing(opening, exploration.is_opening || target.from_us > 0); !status)
    return status.error();
  if (auto status = check_opening(opening, target); !status) return status.error();
  // Nothing may end the opening early.
  const ReplayBuilder frozen(opening, {.from_us = lab::kMaxDurationUs + 1}, exploration.keeps_cuts);
  ClusterSpace space(frozen.world(), exploration, frozen.had_slow_disks());
  Explored result{search(space, exploration.limits, go_on)};
  result.member_states = space.members().states();
  result.member_steps = space.members().steps();
  result.failed_steps = space.members().failed_steps();
  if (result.searched.end != Searched::End::Found) return result;
  play_again(opening, exploration, space.transitions_of(result.searched.moves), result);
  if (!result.scenario) result.unplayed = space.broken() ? sim::describe(*space.broken()) : "the goal";
  return result;
}

}  // namespace raftarium::hunt
