#pragma once
// FaultInjector: injects faults into a running world. It watches the world, so it can strike the leader, or strike
// right after an election. It writes down what it does as actions, which play the same way without it.

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "base/prng.h"
#include "hunt/storms/trial.h"

namespace raftarium::hunt {

class FaultInjector {
 public:
  // REQUIRES: `trial` and `actions` outlive this.
  FaultInjector(Trial& trial, std::vector<lab::Action>& actions, std::uint64_t seed);

  const sim::World& world() const { return trial_.world(); }
  // A longest election timeout.
  sim::TimeUs timeout_us() const { return timeout_us_; }

  // Returns false, and writes nothing down, if the command makes no sense or would change nothing.
  bool act(const sim::Command& command);
  // Acts, and if that worked, carries out `undo` after a random while.
  bool act(const sim::Command& command, const sim::Command& undo);
  void act_later(const sim::Command& command);

  // Lets time pass, but not beyond the limit. Returns true if an event met `stop`; it is then just over.
  bool wait(sim::TimeUs time_us, Trial::Stop stop = {});
  void set_limit(sim::TimeUs limit_us) { limit_us_ = limit_us; }
  // Carries out everything that act_later() has planned.
  void undo_all();

  base::Prng& prng() { return prng_; }
  std::uint32_t below(std::size_t bound) { return prng_.below(static_cast<std::uint32_t>(bound)); }
  bool one_in(std::uint32_t many) { return below(many) == 0; }
  // A random time of whole milliseconds, at least one.
  sim::TimeUs about(sim::TimeUs mean_us);
  raft::NodeId any() { return raft::NodeId(1 + below(world().config().members)); }
  // Returns `node` itself only if there is no other member.
  raft::NodeId any_but(raft::NodeId node);

 private:
  Trial& trial_;
  std::vector<lab::Action>& actions_;
  base::Prng prng_;
  sim::TimeUs timeout_us_;
  sim::TimeUs lasts_us_;  // mean duration of a fault
  sim::TimeUs limit_us_ = 0;
  std::multimap<sim::TimeUs, sim::Command> later_;
};

// A fault, or a short series of them.
struct FaultGenerator {
  unsigned area;       // see profile.h
  bool breaks_leases;  // it stops or hastens a clock, so that lease reads may be stale by design
  bool (*strike)(FaultInjector&);  // returns whether it struck
};
std::span<const FaultGenerator> fault_generators();

// The cluster's own settings of links and disks.
sim::LinkSettings usual_link(const sim::WorldConfig& cluster);
sim::DiskSettings usual_disk(const sim::WorldConfig& cluster);

}  // namespace raftarium::hunt
