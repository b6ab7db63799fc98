#pragma once
// Run: a world together with the scenario's remaining actions, as one value. It can be copied like a world, and equal
// runs stay equal as long as they receive the same commands.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "lab/scenario/scenario.h"
#include "lab/telling/narration_waits.h"
#include "lab/timeline/action_tracker.h"
#include "lab/timeline/moments.h"
#include "lab/timeline/pending_triggers.h"
#include "sim/world.h"

namespace raftarium::lab {

// An action that takes effect after `step` steps, at time_us.
struct JournalItem {
  std::uint64_t step = 0;
  sim::TimeUs time_us = 0;
  sim::Command command;
  std::uint32_t action = 0;  // its number in the scenario, from 1; 0 if done by hand
  Press press = Press::Own;
  friend bool operator==(const JournalItem& a, const JournalItem& b) {
    return a.step == b.step && a.time_us == b.time_us && a.command == b.command;
  }
};
using Journal = std::vector<JournalItem>;  // by step; within a step in their order

class Run {
 public:
  // The world at its start. Timed actions are in its schedule, triggered ones wait, and those of a recording are in
  // journal_of(). REQUIRES: parse_scenario() returned the scenario.
  explicit Run(const std::shared_ptr<const Scenario>& scenario);
  // The same with members on real disks. The error says why one of them cannot start.
  static base::Result<Run> on_disks(std::shared_ptr<const Scenario> scenario, const sim::RealDisks& disks);

  const sim::World& world() const { return world_; }
  // The lines of the last step.
  std::vector<StoryLine> story() const;
  // If the cluster makes no progress, these say what it waits for: between the last two moments, and since the last
  // one. Such lines come due with time, and belong to the moment before them.
  const std::vector<StoryLine>& story_before_moment() const { return before_moment_; }
  const std::vector<StoryLine>& story_since_moment() const { return since_moment_; }
  // Tells story_before_moment(), story() and the named moments, in the order of time. Call it after each moment.
  void tell_step(MomentTeller& teller, const MomentTeller::Tell& tell) const;
  // Tells what is left when the run ends.
  void tell_end(MomentTeller& teller, const MomentTeller::Tell& tell) const;
  // The item that the next step takes, or null.
  const JournalItem* due(const Journal& journal) const;
  // When the next step along `journal` takes place.
  sim::TimeUs next_due_us(const Journal& journal) const;
  // Whether there is a step to take until `time_us`. A session may have been recorded between two events of the same
  // time. At the end of a recording, only those events count that had happened.
  bool has_due(sim::TimeUs time_us, const Journal& journal) const;
  // The place within the present instant, or nullopt at its end. Unless an action comes next, it is behind all actions
  // there, however many another run has.
  std::optional<sim::Place> place(const Journal& journal) const;
  // Whether further steps of the present instant lead towards `place`.
  bool is_before(const sim::Place& place, const Journal& journal) const;
  // Takes one step: an action of the journal that is due, or the world's next event.
  void step(const Journal& journal);
  // The same if no action of a journal is left, and quicker.
  void step() {
    if (telling_ && waits_.is_pending()) pass_time(world_.next_due_us());
    world_.step();
    if (tracking_ || !triggers_.empty()) look();
  }
  // Takes all steps until `time_us`, and sets the clock to it.
  void run_until(sim::TimeUs time_us, const Journal& journal);
  // Executes a command now. A command that makes no sense is refused and changes nothing.
  base::Status act(const sim::Command& command);
  // For searches: from now on the run only plays its actions. story(), refused(), undone() and moments() are not kept
  // up to date.
  void stop_telling() {
    only_track_actions();
    tracking_ = false;
  }
  // The same, except that refused() and undone() stay up to date.
  void only_track_actions();
  // See World::set_tracer().
  void set_tracer(raft::Observer* tracer) { world_.set_tracer(tracer); }
  // Actions so far that Raft's rules refused.
  const std::vector<ActionOutcome>& refused() const { return tracker_.refused(); }
  // Actions that would not have taken place if the run ended now.
  std::vector<ActionOutcome> undone() const { return tracker_.undone(world_, triggers_); }
  // When the run reaches the scenario's named moments.
  const Moments& moments() const { return moments_; }
  void set_moments(Moments moments) { moments_ = std::move(moments); }  // from Moments::edited()
  bool is_by_hand() const { return is_by_hand_; }                       // the last step
  Instant instant() const { return {world_.now_us(), world_.moments()}; }
  // REQUIRES: nothing is due before that time.
  void advance_to(sim::TimeUs time_us) {
    pass_time(time_us);
    world_.advance_to(time_us);
  }

 private:
  Run(std::shared_ptr<const Scenario> scenario, sim::World world);
  // Call this after each step and each command.
  void look(bool is_by_hand = false);
  // Call this before the clock moves on.
  void pass_time(sim::TimeUs time_us);
  void pull_triggers();
  void schedule(sim::TimeUs time_us, const sim::Command& command, std::uint32_t number);

  std::shared_ptr<const Scenario> scenario_;
  sim::World world_;
  PendingTriggers triggers_;
  ActionTracker tracker_;
  Moments moments_;
  Memory memory_;
  Waits waits_;
  std::vector<StoryLine> waited_;  // waiting lines of the last step
  std::vector<StoryLine> before_moment_;
  std::vector<StoryLine> since_moment_;
  bool is_by_hand_ = false;  // the last step is a command of the journal
  bool telling_ = true;
  bool tracking_ = true;
};

// Says that the action's place did not come, without a full stop. REQUIRES: it has one.
std::string displacement_of(const Action& action, const sim::Names& names);

// Returns the actions of a recording.
Journal journal_of(const Scenario& scenario);

}  // namespace raftarium::lab
