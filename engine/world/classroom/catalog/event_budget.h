#pragma once
// EventBudget: how much a teacher's chapter or lesson may make us simulate. A file of 2 KB can ask for billions of
// events, so all runs and searches of one check draw on one budget. Events, unlike seconds, give the same verdict on
// every machine.

#include <algorithm>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "base/encoding.h"
#include "lab/timeline/event_counter.h"

namespace raftarium::classroom {

class EventBudget {
 public:
  static constexpr std::uint64_t kMaxEvents = 2'000'000;

  // `is_wanted` is asked now and then. Once it returns false, nothing is left.
  explicit EventBudget(std::uint64_t events = kMaxEvents, std::function<bool()> is_wanted = {})
      : events_(events), left_(events), is_wanted_(std::move(is_wanted)) {}

  // Pays for work that is done, and returns whether more may follow.
  bool spend(std::uint64_t events) {
    constexpr std::uint64_t kEventsBetweenQuestions = 20'000;
    const std::uint64_t before = std::exchange(left_, left_ - std::min(left_, events));
    if (is_wanted_ && before / kEventsBetweenQuestions != left_ / kEventsBetweenQuestions && !is_wanted_())
      left_ = 0;
    return left_ > 0;
  }
  bool is_spent() const { return left_ == 0; }
  std::uint64_t left() const { return left_; }
  std::uint64_t spent() const { return events_ - left_; }
  std::string refusal() const { return "expected at most " + base::grouped(events_) + " events in all"; }

 private:
  std::uint64_t events_;
  std::uint64_t left_;
  std::function<bool()> is_wanted_;
};

}  // namespace raftarium::classroom
