#pragma once
// FaultInjector: the tools of a fault generator. It acts on a running target, undoes each fault after a random while,
// lets time pass, and makes the random choices. It watches the target, so a generator can hit the leader, or hit right
// after an election. The target records the actions, which then play the same way without the injector.

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/function_ref.h"
#include "base/prng.h"
#include "hunt/random_runs/fault_target.h"

namespace raftarium::hunt {

class FaultInjector {
 public:
  // REQUIRES: `target` outlives this.
  FaultInjector(FaultTarget& target, const FaultTarget::Traits& traits, std::uint64_t seed);
  FaultInjector(const FaultInjector&) = delete;
  FaultInjector& operator=(const FaultInjector&) = delete;

  const FaultTarget& target() const { return target_; }
  const FaultTarget::Traits& traits() const { return traits_; }
  bool can(unsigned abilities) const { return (traits_.abilities & abilities) == abilities; }
  // REQUIRES: can(kInternals).
  const sim::World& world() const { return *target_.world(); }
  const sim::WorldConfig& cluster() const { return target_.cluster(); }
  std::vector<raft::NodeId> members() const;
  raft::NodeId leader() const { return target_.leader(); }
  // The longest and the shortest election timeout.
  sim::TimeUs timeout_us() const { return timeout_us_; }
  sim::TimeUs min_timeout_us() const { return min_timeout_us_; }

  // Returns false, and records nothing, if the command is beyond the abilities or the target refuses it.
  bool act(const sim::Command& command);
  // Acts, and if that worked, executes `undo` after a random while.
  bool act(const sim::Command& command, const sim::Command& undo);
  void act_later(const sim::Command& command);
  // Executes everything that act_later() has planned.
  void undo_all();
  // Calls `steps`, and undoes none of their faults before they have returned.
  void without_undoing(base::FunctionRef<void()> steps);

  // A Put, Swap, Delete or Read of key number `key`. Values differ, so that a read shows which write it saw.
  sim::Command request(sim::Command::Kind kind, raft::NodeId through, std::uint32_t key = 0) const;
  std::uint32_t any_key() { return below(traits_.keys); }

  // Lets time pass, but not beyond the limit. Returns true if an event met `stop`; it is then just over.
  bool wait(sim::TimeUs time_us, FaultTarget::Stop stop = {});
  // Waits while clients work, see Traits::requests_per_timeout.
  void serve_clients(sim::TimeUs time_us);
  void set_limit(sim::TimeUs limit_us) { limit_us_ = limit_us; }

  // Calls `draws` with the random stream of this name, so that its choices leave all other choices alone. Without the
  // fix "separate_streams" there is only one stream.
  void with_stream(std::string_view name, base::FunctionRef<void()> draws);
  base::Prng& prng() { return *prng_; }
  std::uint32_t below(std::size_t bound) { return prng_->below(static_cast<std::uint32_t>(bound)); }
  bool one_in(std::uint32_t many) { return below(many) == 0; }
  // An exponentially distributed time of whole milliseconds, at least one.
  sim::TimeUs about(sim::TimeUs mean_us);
  raft::NodeId any() { return raft::NodeId(1 + below(cluster().members)); }
  // Returns `node` itself only if there is no other member.
  raft::NodeId any_but(raft::NodeId node);
  // The leader in half of all cases, because its faults matter most.
  raft::NodeId victim();
  // From now on, faults last `mean_us` on average, and the victim is usually `focus`, unless that is kNone.
  void aim(raft::NodeId focus, sim::TimeUs mean_us) {
    focus_ = focus;
    lasts_us_ = mean_us;
  }

 private:
  void send_random_request();

  FaultTarget& target_;
  FaultTarget::Traits traits_;
  std::uint64_t seed_;
  base::Prng main_stream_;
  std::map<std::string, base::Prng> streams_;  // by name
  base::Prng* prng_ = &main_stream_;
  sim::TimeUs timeout_us_;
  sim::TimeUs min_timeout_us_;
  sim::TimeUs lasts_us_;  // mean duration of a fault
  sim::TimeUs limit_us_ = 0;
  raft::NodeId focus_;
  std::multimap<sim::TimeUs, sim::Command> later_;
  std::vector<sim::Command>* postponed_ = nullptr;   // within without_undoing()
  std::map<std::string, std::string> last_written_;  // by key
};

// The cluster's own settings of disks.
sim::DiskSettings usual_disk(const sim::WorldConfig& cluster);

}  // namespace raftarium::hunt
