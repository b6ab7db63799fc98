#include "classroom/tasks/interpreter.h"

#include <algorithm>

#include "classroom/catalog/former.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rulebook.h"
#include "lab/timeline/decisions.h"

namespace raftarium::classroom {
namespace {

void play_instant(lab::Timeline& timeline, sim::TimeUs limit_us) {
  const sim::TimeUs now_us = timeline.now_us();
  const std::uint64_t steps = timeline.world().steps();
  timeline.run_until(std::clamp(timeline.world().next_due_us(), now_us, limit_us));
  // A recording holds back the events that are due at its very end.
  if (timeline.world().steps() == steps && timeline.now_us() == now_us) timeline.run_until(now_us + 1);
}

// Returns whether the event has the decision that `until` waits for, if it waits for one.
bool play_event(lab::Timeline& timeline, const lab::Until& until, lab::SheetRules& rules) {
  lab::DecisionLog log;
  timeline.step(&log);
  rules = {};
  bool has_decision = until.server == raft::kNone;
  for (const lab::TimedDecision& each : log.decisions) {
    const raft::Decision& decision = each.decision;
    const bool is_wanted =
        until.server == raft::kNone || (!decision.ruling && decision.node == until.server &&
                                        lab::rule_text(decision.rule).name == until.rule &&
                                        decision.taken == until.taken.value_or(decision.taken));
    if (is_wanted) rules.add(decision);
    has_decision = has_decision || is_wanted;
  }
  return has_decision;
}

}  // namespace

base::Status open_step(TaskRuns& runs, const lab::TaskStep& step) {
  if (!step.opens_scenario()) return {};
  auto scenario = step.scenario ? base::Result<lab::Scenario>(*step.scenario) : scenario_of(step);
  if (!scenario) return scenario.error();
  runs.open(step, std::move(*scenario));
  return {};
}

base::Result<lab::Scenario> compared_scenario(const lab::Timeline& timeline, const lab::TaskStep& step) {
  const sim::WorldConfig& cluster = timeline.scenario().cluster;
  const auto changes = lab::parse_setting_changes(step.compares, cluster);
  auto scenario = changes ? lab::with_settings(timeline.script(), *changes) : changes.error();
  if (scenario && lab::setting_differences(cluster, scenario->cluster).empty())
    return base::Error{"the cluster has this setting already: " + step.compares};
  return scenario;
}

lab::Resumable<base::Status> begin_step(TaskRuns& runs, const lab::TaskStep& step) {
  base::Status status;
  const auto note = [&](const base::Status& done, const char* where) {
    if (status && !done) status = base::Error{where + done.error().message};
  };
  if (!step.compares.empty()) {
    auto scenario = compared_scenario(*runs.first(), step);
    if (scenario) runs.open_second(std::move(*scenario));
    if (!scenario) status = scenario.error();
  }
  lab::Timeline& first = *runs.first();
  lab::Timeline* second = runs.second();
  if (second != nullptr) {
    co_await second->run_until_in_parts(first.now_us() - 1);
    second->seek_place(first.now_us(), first.place());
  }
  for (const sim::Command& command : step.acts) {
    note(first.act(command), "");
    if (second != nullptr) note(second->act(command), "in run B: ");
  }
  co_return status;
}

lab::Resumable<StepRun> run_until(lab::Timeline& timeline, const lab::Until& until,
                                  std::span<const lab::TaskStop> stops, RunLimit limit,
                                  lab::EventCounter& events) {
  const bool by_event = until.check == lab::Until::Check::EachEvent;
  StepRun run;
  for (bool may_end = !by_event;;) {
    run.end = timeline.instant();
    if (run.stops.size() < stops.size() && stops[run.stops.size()].when.holds(timeline.world()))
      run.stops.push_back(run.end);
    run.reached = may_end && (!until.holds || until.holds->holds(timeline.world()));
    if (run.reached || events.total() >= limit.events ||
        (by_event ? !timeline.run().has_due(limit.time_us, timeline.journal())
                  : run.end.time_us >= limit.time_us))
      co_return std::move(run);
    if (by_event) {
      may_end = play_event(timeline, until, run.rules);
    } else {
      play_instant(timeline, limit.time_us);
    }
    co_yield events.count(timeline.world());
  }
}

lab::Resumable<StepRun> run_step(lab::Timeline& timeline, const lab::TaskStep& step, EventBudget& budget,
                                 sim::TimeUs patience_us) {
  // A timeline also keeps the story, the messages and checkpoints.
  constexpr std::uint64_t kCostInTimeline = 4;
  lab::EventCounter events(timeline.world());
  const RunLimit limit{timeline.now_us() + patience_us,
                       (budget.left() + kCostInTimeline - 1) / kCostInTimeline};
  StepRun run = co_await run_until(timeline, step.until, step.stops, limit, events);
  budget.spend(kCostInTimeline * events.total());
  co_return std::move(run);
}

bool is_right(const lab::TaskChoice& choice, const TaskOutcome& outcome) {
  if (choice.right) return *choice.right;
  if (choice.bug) return outcome.bugs.contains(*choice.bug);
  return choice.row > 0 ? choice.row == outcome.winner : choice.holds->holds(*outcome.world);
}

}  // namespace raftarium::classroom
