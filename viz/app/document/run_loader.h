#pragma once
// RunLoader: simulates what an activity needs before it can show a run, within one EventBudget. The first part is done
// at once, which is all that most runs take. Each further part is done in a frame of its own.

#include <cstdint>
#include <deque>
#include <functional>

#include "base/result.h"
#include "classroom/catalog/event_budget.h"
#include "lab/timeline/resumable.h"
#include "viz/screen/timeline_source.h"

namespace raftarium::viz {

class RunLoader {
 public:
  // Jobs are done in order. One that is added by a job comes directly after that.
  void add(lab::Resumable<> job);
  // Calls it when the jobs are done, or at once if there are none.
  void then(std::function<void()> call);
  // Does the next part. The error says that the budget is spent, and that all jobs were dropped.
  base::Status advance();
  // Has no effect within a job.
  void cancel();
  // Whether work is left for a later frame.
  bool is_busy() const { return !jobs_.empty() && !is_running_; }

  std::int64_t events_per_part() const { return events_per_part_; }
  // Tests make it small, so that every run has to be waited for.
  void set_events_per_part(std::int64_t events) { events_per_part_ = events; }

 private:
  std::deque<lab::Resumable<>> jobs_;
  std::deque<lab::Resumable<>> added_;  // by the job that is running
  std::int64_t events_per_part_ = kStepsPerFrame;
  bool is_running_ = false;
  classroom::EventBudget budget_;  // since it was last idle
};

}  // namespace raftarium::viz
