#pragma once
// Action marks: the actions of a branch as its timeline shows them, and as a scenario that can be changed and played
// again.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "lab/scenario/scenario.h"
#include "lab/timeline/action_report.h"
#include "lab/timeline/records.h"
#include "lab/timeline/run.h"
#include "lab/timeline/trace.h"

namespace raftarium::lab {

struct ActionMark {
  enum class State : std::uint8_t { Planned, Done, Failed };
  Action action;  // as in Timeline::script()
  std::optional<sim::TimeUs>
      time_us{};  // when it took place or is due; nullopt while it waits for its trigger
  State state = State::Planned;
  std::string why{};        // it failed
  raft::NodeId node{};      // the server that it hit, even if the action names a stand-in; may be kNone
  std::uint64_t event = 0;  // that it has made; 0 until it has been simulated
  std::shared_ptr<const ActionReport> report{};  // null unless it has taken place
  bool is_recorded = false;                      // it is an item of the journal
};

using ActionMarks = Records<ActionMark>;

// The same command, which names its message by sender, receiver and type if it can. REQUIRES: the world accepts it.
sim::Command with_named_message(sim::Command command, const sim::World& world);

// What became of the actions on one branch, as far as it has been simulated.
class ActionLog {
 public:
  // Call this before the world takes the step of an item of the journal.
  void before(const JournalItem& item, const sim::World& world);
  // Call this after each new step, with its lines. Returns whether it had an action.
  bool note(const sim::World& world, std::span<const StoryLine> story, const MessageTrace& messages);
  // For a branch that begins after `step` steps.
  ActionLog until(std::uint64_t step) const;

  // First the scenario's own actions, then those of the journal, except where the order within an instant
  // requires otherwise. `messages`: all that the branch has sent.
  ActionMarks marks(const Scenario& scenario, const Journal& journal,
                    const Records<TracedMessage>& messages);

 private:
  struct Result {
    std::uint64_t step = 0;
    sim::TimeUs time_us = 0;
    raft::NodeId node;
    std::string why;  // empty if it took place
    std::uint64_t event = 0;
    std::shared_ptr<const ActionReport> report{};
  };
  std::map<std::uint32_t, Result> results_;  // by the action's number in the scenario
  // What an item of the journal needs to become an action that is independent of steps.
  struct Context {
    raft::NodeId stand_in{};  // what its server was then, such as the leader; or kNone
    sim::Place place{};
    std::uint32_t precedes = 0;  // see World::first_action_due()
    std::uint64_t event = 0;
    std::shared_ptr<const sim::Command>
        named{};  // null unless it names its message in another way than the item
    std::shared_ptr<const ActionReport> report{};
  };
  std::map<std::uint64_t, Context> contexts_;  // by step
  // The last result of marks(), if all its items of the journal had been played. Further items are only appended.
  struct Settled {
    ActionMarks marks;
    std::size_t items = 0;
  };
  std::optional<Settled> settled_;
};

}  // namespace raftarium::lab
