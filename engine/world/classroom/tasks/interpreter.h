#pragma once
// Plays the steps of step.h without a screen. The screen, the checkers, the grader and videos all call these
// functions, so they cannot disagree about where a step ends or which answer is right.
//
//   OwnRuns runs;
//   open_step(runs, step);                       // the starting position
//   begin_step(runs, step).finish();             // the comparison and the actions
//   run_step(*runs.first(), step, budget).finish();
//   is_right(step.answers[0], {&runs.first()->world()});

#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "classroom/catalog/event_budget.h"
#include "classroom/tasks/step.h"
#include "lab/scenario/sheet_rules.h"
#include "lab/timeline/resumable.h"
#include "lab/timeline/timeline.h"

namespace raftarium::classroom {

inline constexpr sim::TimeUs kStepPatienceUs = 60'000'000;  // virtual time limit for one step

// Owns the runs of a task. The screen has them in its workbench.
class TaskRuns {
 public:
  virtual ~TaskRuns() = default;
  virtual lab::Timeline* first() = 0;   // null until a scenario is open
  virtual lab::Timeline* second() = 0;  // null unless two runs are compared
  // Replaces both runs.
  virtual void open(const lab::TaskStep& step, lab::Scenario scenario) = 0;
  virtual void open_second(lab::Scenario scenario) = 0;
};

class OwnRuns final : public TaskRuns {
 public:
  lab::Timeline* first() override { return first_ ? &*first_ : nullptr; }
  lab::Timeline* second() override { return second_ ? &*second_ : nullptr; }
  void open(const lab::TaskStep& /*step*/, lab::Scenario scenario) override {
    first_.emplace(std::move(scenario));
    second_.reset();
  }
  void open_second(lab::Scenario scenario) override { second_.emplace(std::move(scenario)); }

 private:
  std::optional<lab::Timeline> first_;
  std::optional<lab::Timeline> second_;
};

// Opens the step's scenario, if it has one.
base::Status open_step(TaskRuns& runs, const lab::TaskStep& step);
// Opens the step's second run, and does all of its actions that are possible. The error is the first failure.
// REQUIRES: a scenario is open.
lab::Resumable<base::Status> begin_step(TaskRuns& runs, const lab::TaskStep& step);
// The scenario of that second run: everything so far, with the step's change of a setting.
base::Result<lab::Scenario> compared_scenario(const lab::Timeline& timeline, const lab::TaskStep& step);

struct StepRun {
  std::vector<lab::Instant> stops;  // those that came
  lab::Instant end;
  bool reached = false;
  lab::SheetRules rules;  // that have acted in the last event, if each event was checked
};
struct RunLimit {
  sim::TimeUs time_us;
  std::uint64_t events;  // of EventCounter::total()
};
lab::Resumable<StepRun> run_until(lab::Timeline& timeline, const lab::Until& until,
                                  std::span<const lab::TaskStop> stops, RunLimit limit,
                                  lab::EventCounter& events);
// Lets the step's time run, for at most `patience_us`, or until the budget is spent. REQUIRES: the step has begun.
lab::Resumable<StepRun> run_step(lab::Timeline& timeline, const lab::TaskStep& step, EventBudget& budget,
                                 sim::TimeUs patience_us = kStepPatienceUs);

// What decides which answers to a question are right.
struct TaskOutcome {
  const sim::World* world = nullptr;  // where time has stopped; may be null if no answer has a predicate
  raft::Bugs bugs{};
  std::size_t winner = 0;  // the row that wins the question's experiment
};
bool is_right(const lab::TaskChoice& choice, const TaskOutcome& outcome);

}  // namespace raftarium::classroom
