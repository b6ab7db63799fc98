#pragma once
// PendingTriggers: the actions of a scenario whose triggers have not fired yet.
//
// Trying every trigger after every step would cost steps times triggers. So triggers are sorted into queues by the one
// quantity that they wait for, such as the number of finished requests, and a step tries only the head of each queue.
// A queue that waits for the value of a key sleeps until a client has named that key.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "lab/scenario/scenario.h"
#include "sim/world.h"

namespace raftarium::lab {

struct FiredTrigger {
  std::size_t action = 0;     // position in the scenario, from 0
  std::uint64_t message = 0;  // the message that fired the trigger, or 0
};

class PendingTriggers {
 public:
  // The scenario must outlive this object and its copies.
  explicit PendingTriggers(const Scenario& scenario);

  bool empty() const { return pending_ == 0; }
  // Call this after each step that has events. Returns the triggers that fire, in the order of the scenario.
  std::vector<FiredTrigger> pull(const sim::World& world);
  // How often the action's event must still happen; 0 once it has fired. REQUIRES: the action has a trigger.
  std::uint32_t left(std::size_t action) const;
  // How many queues and triggers pull() has tried so far.
  std::uint64_t tries() const { return tries_; }

 private:
  struct Index;  // never changes, so copies of a run share it
  struct Queue {
    std::vector<std::uint32_t> actions{};  // by limit; the first to be reached is last
    std::uint32_t matches = 0;             // events so far, if the queue counts them
    bool sleeps = false;
  };
  void wake_queues(const sim::World& world);
  void collect(std::size_t queue, const sim::World& world, std::vector<std::uint32_t>& due);
  void collect_reached(std::size_t queue, const Predicate::Reading& reading,
                       std::vector<std::uint32_t>& due) const;

  std::shared_ptr<const Index> index_;
  std::vector<Queue> queues_;
  std::vector<std::size_t> awake_;  // queues that neither sleep nor are empty
  std::size_t seen_requests_ = 0;
  std::vector<std::uint32_t> left_;  // by action
  std::size_t pending_ = 0;
  std::uint64_t tries_ = 0;
};

}  // namespace raftarium::lab
