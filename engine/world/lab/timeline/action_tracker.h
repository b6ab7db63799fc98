#pragma once
// ActionTracker: tracks whether each action of a scenario takes place. If one does not, the scenario proves nothing, so
// whoever plays it is told.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "lab/scenario/scenario.h"
#include "sim/world.h"

namespace raftarium::lab {

struct ActionOutcome {
  std::size_t action = 0;  // its number in the file, from 1
  std::string what;        // "crash the leader"
  std::string why;         // the reason why it did not take place, or was refused
};

// An action whose trigger has not fired yet.
struct WaitingAction {
  std::size_t action = 0;  // its position in the scenario, from 0
  std::uint32_t left = 0;  // how often the event must still happen
};

class ActionTracker {
 public:
  // Follows the run of a scenario, which must outlive this object.
  explicit ActionTracker(const Scenario& scenario);

  // Call this after each step of the run.
  void look(const sim::World& world, const std::vector<WaitingAction>& waiting);
  // Returns the actions that did not take place by the end: their trigger never fired, they were due later, or they
  // made no sense at their time, such as the restart of a running member.
  std::vector<ActionOutcome> undone(const sim::World& world,
                                    const std::vector<WaitingAction>& waiting) const;
  // Actions that took place, but that the member refused by the rules of Raft. This is a valid outcome.
  const std::vector<ActionOutcome>& refused() const { return refused_; }

 private:
  enum class State : std::uint8_t { Open, Triggered, Done, Senseless };
  // A planned disk fault that may not have happened yet.
  struct DiskFault {
    std::size_t action = 0;  // from 1
    raft::NodeId node;
    storage::DiskOp call{};
  };
  ActionOutcome outcome(std::size_t action, std::string why) const;
  void plan(std::size_t action, const sim::Command& command);
  // Returns an empty text if it has happened.
  std::string why_unused(const sim::World& world, std::size_t action) const;

  const Scenario* scenario_;
  std::vector<State> actions_;
  std::size_t waiting_ = 0;  // actions that wait for their triggers
  std::vector<ActionOutcome> refused_;
  std::vector<ActionOutcome> senseless_;
  std::vector<DiskFault> disk_faults_;  // the last for each disk and call
};

}  // namespace raftarium::lab
