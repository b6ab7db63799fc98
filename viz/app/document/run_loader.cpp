#include "viz/app/document/run_loader.h"

#include <utility>

namespace raftarium::viz {
namespace {

lab::Resumable<> job_that_calls(std::function<void()> call) {
  call();
  co_return;
}

}  // namespace

void RunLoader::add(lab::Resumable<> job) {
  (is_running_ ? added_ : jobs_).push_back(std::move(job));
  if (is_running_ || jobs_.size() > 1) return;
  budget_ = classroom::EventBudget();
  static_cast<void>(advance());  // the budget is new
}

void RunLoader::then(std::function<void()> call) {
  jobs_.empty() ? call() : add(job_that_calls(std::move(call)));
}

base::Status RunLoader::advance() {
  if (budget_.is_spent()) {
    cancel();
    return base::Error{budget_.refusal()};
  }
  std::int64_t left = events_per_part_;
  is_running_ = true;
  while (!jobs_.empty() && jobs_.front().advance(left)) {
    jobs_.pop_front();
    for (; !added_.empty(); added_.pop_back()) jobs_.push_front(std::move(added_.back()));
  }
  is_running_ = false;
  budget_.spend(static_cast<std::uint64_t>(events_per_part_ - left));
  return {};
}

void RunLoader::cancel() {
  if (is_running_) return;
  jobs_.clear();
  added_.clear();
}

}  // namespace raftarium::viz
