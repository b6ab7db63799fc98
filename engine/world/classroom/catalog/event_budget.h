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
#include "sim/world.h"

namespace raftarium::classroom {

// Counts the events of one run. A value of a megabyte, or a message with a thousand entries, takes the time and the
// memory of many heartbeats, so their bytes count as events too.
class EventCounter {
 public:
  explicit EventCounter(const sim::World& world)
      : steps_(world.steps()), requests_(world.requests().size()) {
    for (const auto& [id, flight] : world.flights()) flight_ = id;
  }

  // Call it after each step or instant. Returns the events since the last call.
  std::uint64_t count(const sim::World& world) {
    constexpr std::size_t kBytesPerEvent = 256;
    constexpr std::size_t kBytesPerEntry = 64;  // not its sizeof, which differs in WebAssembly
    std::uint64_t moved = 0;
    for (auto at = world.flights().upper_bound(flight_); at != world.flights().end(); ++at) {
      flight_ = at->first;
      moved += at->second.message.entries.size() * kBytesPerEntry;
    }
    for (; requests_ < world.requests().size(); ++requests_)
      moved += world.requests()[requests_].command.value.size() * world.members().size();
    const std::uint64_t events = world.steps() - steps_ + moved / kBytesPerEvent;
    steps_ = world.steps();
    total_ += events;
    return events;
  }
  std::uint64_t total() const { return total_; }

 private:
  std::uint64_t steps_;
  std::size_t requests_;
  std::uint64_t flight_ = 0;  // id of the last message that was counted
  std::uint64_t total_ = 0;
};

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
  std::uint64_t spent() const { return events_ - left_; }
  std::string refusal() const { return "expected at most " + base::grouped(events_) + " events in all"; }

 private:
  std::uint64_t events_;
  std::uint64_t left_;
  std::function<bool()> is_wanted_;
};

}  // namespace raftarium::classroom
