#pragma once
// Turns moves of a search into the actions of a scenario.

#include <optional>
#include <vector>

#include "hunt/explore/cluster_space.h"
#include "hunt/random_runs/trial.h"

namespace raftarium::hunt {

// ReplayBuilder: a world in which nothing happens by itself, and the scenario that makes it so.
class ReplayBuilder {
 public:
  // Plays the opening (see opening_of()) and freezes its world: clocks stand still, and messages wait to be
  // delivered. Links are healed, unless `keeps_cuts`. Paused members resume, syncs that are under way end, and requests
  // reach their members.
  ReplayBuilder(lab::Scenario opening, const Target& target, bool keeps_cuts = false);

  const sim::World& world() const { return trial_.world(); }
  // Whether a sync of the scenario took time.
  bool had_slow_disks() const { return had_slow_disks_; }

  // Carries the transitions out, `pause_us` apart, and returns what the world's own checks find. Returns nullopt if
  // something else got in between.
  std::optional<Failure> perform(const std::vector<Transition>& transitions, sim::TimeUs pause_us);
  const lab::Scenario& scenario() const { return scenario_; }
  const std::vector<SetupAction>& setup() const { return setup_; }

 private:
  bool act(const sim::Command& command);
  bool set_up(const sim::Command& command, SetupAction::Kind kind = SetupAction::Kind::Freeze);
  void wait(sim::TimeUs time_us) { trial_.run_before(world().now_us() + time_us); }
  void freeze_network(bool keeps_cuts);
  void freeze_members();
  bool perform(const Transition& transition);
  bool move_message(const Transition& transition);
  bool give_input(const Transition& transition);
  // `times_us`: when each transition takes effect.
  void plan_syncs(const std::vector<Transition>& transitions, const std::vector<sim::TimeUs>& times_us,
                  std::size_t at);

  lab::Scenario scenario_;
  Trial trial_;
  std::vector<SetupAction> setup_;
  bool had_slow_disks_ = false;
};

}  // namespace raftarium::hunt
