#pragma once
// RunLoader: simulates what is needed before a run can be shown. The first part is done at once, which is all that most
// runs take. Each further part is done in a frame of its own.

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <vector>

#include "base/function_ref.h"
#include "base/result.h"
#include "classroom/catalog/event_budget.h"
#include "lab/timeline/resumable.h"
#include "viz/screen/timeline_source.h"

namespace raftarium::viz {

// How much may be simulated in one frame.
struct FrameBudget {
  std::function<double()> now_s;  // Host::now_s
  // Counts only without a clock. Tests make it small, so that every run has to be waited for.
  std::int64_t events = kStepsPerFrame;

  // `advance` is like Resumable::advance(). `is_first`: rather take longer than let the user see a wait. Returns the
  // events that it has taken.
  std::uint64_t spend(base::FunctionRef<bool(std::int64_t& left)> advance, bool is_first) const;
};

class RunLoader {
 public:
  // Jobs that follow each other have `max_events` together. REQUIRES: `frame` outlives this.
  RunLoader(const FrameBudget& frame, std::uint64_t max_events) : frame_(frame), max_events_(max_events) {}

  // Jobs are done in order. One that is added by a job comes directly after that.
  void add(lab::Resumable<> job);
  // Calls it when the jobs are done, or at once if there are none. If they are dropped, dropped() says `otherwise`.
  // A call is no job, so it may add jobs. It may also cancel the loader or end its owner: see advance().
  void then(std::function<void()> call, const char* otherwise = "");
  // Does the next part. The error says that the budget is spent, and that all jobs were dropped. After a call
  // that has cancelled or destroyed this loader, the remaining calls go to `successor`, or are dropped without one.
  base::Status advance(const std::function<RunLoader&()>& successor = {});
  // Drops the jobs and the calls. A job that is running goes on only until it pauses.
  void cancel();
  const char* dropped() const { return otherwise_; }
  // Whether work is left for a later frame.
  bool is_busy() const { return !jobs_.empty() && !is_running_; }

 private:
  bool advance_jobs(std::int64_t& left);

  const FrameBudget& frame_;
  std::uint64_t max_events_;
  std::deque<lab::Resumable<>> jobs_;
  std::deque<lab::Resumable<>> added_;  // by the job that is running
  std::vector<std::function<void()>> calls_;
  std::shared_ptr<bool> uncancelled_ = std::make_shared<bool>();  // advance() sees it expire during a call
  const char* otherwise_ = "";
  bool is_running_ = false;
  bool is_cancelled_ = false;      // while a job is running
  classroom::EventBudget budget_;  // since it was last idle
};

}  // namespace raftarium::viz
