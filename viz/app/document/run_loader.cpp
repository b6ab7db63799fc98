#include "viz/app/document/run_loader.h"

#include <utility>

namespace raftarium::viz {

std::uint64_t FrameBudget::spend(base::FunctionRef<bool(std::int64_t&)> advance, bool is_first) const {
  constexpr std::int64_t kFirstSlice = 5000;
  constexpr std::int64_t kSlice = 500;
  const double until_s = now_s ? now_s() + (is_first ? 0.035 : 0.02) : 0;
  std::int64_t spent = 0;
  for (std::int64_t slice = !now_s ? events : is_first ? kFirstSlice : kSlice;; slice = kSlice) {
    std::int64_t left = slice;
    const bool is_done = advance(left);
    spent += slice - left;
    if (is_done || !now_s || now_s() >= until_s) return static_cast<std::uint64_t>(spent);
  }
}

void RunLoader::add(lab::Resumable<> job) {
  (is_running_ ? added_ : jobs_).push_back(std::move(job));
  if (is_running_ || jobs_.size() > 1) return;
  budget_ = classroom::EventBudget(max_events_);
  otherwise_ = "";
  static_cast<void>(advance());  // the budget is new
}

void RunLoader::then(std::function<void()> call, const char* otherwise) {
  if (!is_busy()) return call();
  if (*otherwise != 0) otherwise_ = otherwise;
  calls_.push_back(std::move(call));
}

base::Status RunLoader::advance(const std::function<RunLoader&()>& successor) {
  if (budget_.is_spent()) {
    cancel();
    return base::Error{budget_.refusal()};
  }
  is_running_ = true;
  budget_.spend(frame_.spend([&](std::int64_t& left) { return advance_jobs(left); }, budget_.spent() == 0));
  is_running_ = false;
  if (std::exchange(is_cancelled_, false)) cancel();
  if (is_busy()) return {};
  const std::weak_ptr<bool> uncancelled = uncancelled_;
  for (std::function<void()>& call : std::exchange(calls_, {})) {
    if (uncancelled.expired() && !successor) break;
    (uncancelled.expired() ? successor() : *this).then(std::move(call));
  }
  return {};
}

bool RunLoader::advance_jobs(std::int64_t& left) {
  while (!jobs_.empty() && !is_cancelled_ && jobs_.front().advance(left)) {
    jobs_.pop_front();
    for (; !added_.empty(); added_.pop_back()) jobs_.push_front(std::move(added_.back()));
  }
  return jobs_.empty() || is_cancelled_;
}

void RunLoader::cancel() {
  is_cancelled_ = is_running_;
  if (is_running_) return;
  jobs_.clear();
  added_.clear();
  calls_.clear();
  uncancelled_ = std::make_shared<bool>();
}

}  // namespace raftarium::viz
