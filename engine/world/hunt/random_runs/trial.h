#pragma once
// Trial: plays a scenario without telling its story, and stops at the first failure that the target wants.

#include <cstdint>
#include <optional>
#include <vector>

#include "base/function_ref.h"
#include "hunt/common/failure.h"
#include "hunt/random_runs/coverage.h"
#include "lab/timeline/run.h"

namespace raftarium::hunt {

class Trial {
 public:
  // Raft promises no safety after a member has lost its disk while others counted on it.
  enum class Excuses : std::uint8_t { LostDisks, None };
  // REQUIRES: the scenario is valid, and the actions of a recording come before target.from_us.
  Trial(const lab::Scenario& scenario, Target target, Excuses excuses = Excuses::LostDisks);

  const sim::World& world() const { return run_.world(); }
  void set_tracer(raft::Observer* tracer) { run_.set_tracer(tracer); }
  const std::optional<Failure>& failure() const { return failure_; }
  // True after a failure, and after so many steps that the run is given up.
  bool is_over() const { return failure_ || world().steps() >= last_step_; }

  // Plays everything that is due before `time_us`. Returns earlier, just after the first event for which `stop` is
  // true. Either way, act() then has the same effect as an action that the scenario has for now.
  using Stop = base::FunctionRef<bool(const sim::Event&)>;
  void run_before(sim::TimeUs time_us, Stop stop = {});
  base::Status act(const sim::Command& command);
  // Plays to the end. Judges progress and the clients' histories there.
  void finish(sim::TimeUs end_us);

  // Numbers of the scenario's actions that have had an effect, from 1.
  const std::vector<std::uint32_t>& effective() const { return effective_; }
  Coverage coverage() const;

 private:
  static constexpr std::uint64_t kMostSteps = 3'000'000;  // after the opening
  static constexpr sim::TimeUs kUsualTimeouts = 3;        // until a cluster has recovered from a fault

  void look();
  void note(const sim::Event& event);
  void note_act(const sim::Event& event);
  void note_violations();
  void note_full_network();
  void judge_progress(sim::TimeUs end_us);
  void judge_histories();
  void fail(Failure failure);

  lab::Run run_;
  lab::Journal journal_;
  Target target_;
  Excuses excuses_;
  sim::TimeUs timeout_us_;
  std::uint64_t last_step_ = kMostSteps;
  std::optional<Failure> failure_;
  Census census_;
  std::vector<std::uint32_t> effective_;
  std::size_t violations_seen_ = 0;
  bool was_full_ = false;  // the network
  sim::TimeUs last_fault_us_ = 0;
  sim::TimeUs held_up_us_ = 0;  // when the effects of faults end, see held_up_until_us()
  sim::TimeUs last_election_us_ = 0;
  std::uint64_t elections_ = 0;  // that were won
  bool judged_ = false;          // progress
  bool searched_ = false;        // the clients' histories, to the end
  // Members that lost their disks while others counted on them.
  std::vector<raft::NodeId> blank_;
  std::vector<raft::NodeId> wiped_;           // and not started since
  std::optional<std::uint64_t> replaced_in_;  // the last step in which one of those started
};

}  // namespace raftarium::hunt
