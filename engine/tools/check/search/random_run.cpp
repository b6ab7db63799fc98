#include "check/search/random_run.h"

#include <algorithm>
#include <iterator>
#include <optional>

#include "base/text.h"
#include "check/record/words.h"
#include "hunt/random_runs/fault_loop.h"

namespace raftarium::check {

namespace {

constexpr unsigned kRequests = hunt::kWrites | hunt::kReads;
constexpr unsigned kCrashesAndDisks = hunt::kCrashes | hunt::kSlowDisks;
constexpr unsigned kEverything = kRequests | kLinksAndPauses | hunt::kTimers | kCrashesAndDisks;
constexpr Profile kProfiles[] = {{"calm", kRequests},
                                 {"network", kRequests | kLinksAndPauses},
                                 {"clocks", kRequests | kLinksAndPauses | hunt::kTimers},
                                 {"disks", kRequests | kCrashesAndDisks},
                                 {"storm", kEverything},
                                 {"liveness", kEverything, true},
                                 {kLabProfile, kRequests | kLabFaults}};
constexpr TimeUs kRandomRunTimeouts = 40;
constexpr TimeUs kRandomRunTimeoutsInRealTime = 20;

class ProgramTarget final : public hunt::FaultTarget {
 public:
  explicit ProgramTarget(Run& run) : run_(run) {}

  const sim::WorldConfig& cluster() const override { return run_.cluster(); }
  TimeUs now_us() const override { return run_.now_us(); }
  bool is_over() const override { return run_.is_over(); }
  NodeId leader() const override { return run_.leader(); }
  std::uint64_t requests() const override { return run_.requests(); }
  std::optional<std::uint64_t> newest_message() const override { return run_.newest_message(); }

  bool act(const sim::Command& command) override { return run_.act(command).ok(); }
  void run_before(TimeUs time_us, Stop stop) override {
    if (!stop) return run_.run_before(time_us);
    run_.run_before(time_us, [&](const Line& line) {
      const std::optional<sim::Event> event = event_of(run_.recording(), line);
      return event && stop(*event);
    });
  }

 private:
  Run& run_;
};

hunt::FaultTarget::Traits traits_of(const RandomRunPlan& plan, std::uint64_t seed) {
  const unsigned abilities = plan.profile.abilities;
  // Programs for Maelstrom expect numbers as keys.
  hunt::FaultTarget::Traits traits{
      .abilities = abilities, .key_prefix = "1", .keys = 1 + base::Prng(seed, 7).below(3)};
  traits.requests_per_timeout = abilities == kRequests ? 4 : 1;
  // A program that replies to every copy of a message would be blamed for the flood that more copies cause.
  traits.max_repeat_percent = 15;
  if (!plan.real_time) return traits;
  traits.abilities &= ~unsigned{hunt::kTimers};
  traits.requests_per_timeout = 10;
  traits.max_repeat_percent = 0;
  return traits;
}

}  // namespace

std::span<const Profile> profiles() { return kProfiles; }

lab::Scenario cluster_of(const RandomRunPlan& plan, std::uint64_t seed) {
  constexpr std::size_t kSizes[] = {3, 5, 3, 4, 3, 5};
  base::Prng prng(seed, 6);
  lab::Scenario scenario;
  scenario.name = "storm";
  scenario.title = base::text("Profile ", plan.profile.name, ", seed ", seed);
  sim::WorldConfig& cluster = scenario.cluster;
  cluster.seed = seed;
  cluster.members = kSizes[prng.below(std::size(kSizes))];
  if (plan.servers != 0) cluster.members = plan.servers;
  const TimeUs timeout_us = 1000 * (plan.election_ms != 0 ? plan.election_ms : plan.real_time ? 1000 : 150);
  cluster.election_ticks = static_cast<int>(timeout_us / cluster.tick_us);
  cluster.heartbeat_ticks = cluster.election_ticks / 3;
  cluster.request_timeout_us = std::max(cluster.request_timeout_us, timeout_us);
  cluster.request_deadline_us = 4 * cluster.request_timeout_us;
  cluster.ordered_links = prng.below(2) == 0;
  cluster.latency_min_us = 1000 * prng.between(2, 6);
  cluster.latency_mean_us = 1000 * prng.between(0, 5);
  if ((plan.profile.abilities & hunt::kSlowDisks) != 0) cluster.sync_mean_us = 1000 * prng.between(0, 3);
  if (plan.profile.snapshots) cluster.snapshot_entries = prng.between(1, 8);
  return scenario;
}

Played play_random_run(const Setup& setup, const RandomRunPlan& wanted, std::uint64_t seed) {
  RandomRunPlan plan = wanted;
  if (plan.election_ms == 0) plan.election_ms = setup.program.election_ms;
  if (setup.program.has_lab_faults_only) plan.profile.abilities &= kRequests | kLabFaults;
  Run run(setup, cluster_of(plan, seed));
  ProgramTarget target(run);
  hunt::FaultTarget::Traits traits = traits_of(plan, seed);
  if (setup.program.has_lab_faults_only) traits.max_repeat_percent = 0;
  hunt::FaultInjector injector(target, traits, seed);
  const TimeUs timeouts = plan.real_time ? kRandomRunTimeoutsInRealTime : kRandomRunTimeouts;
  hunt::run_faults(injector, {.end_us = timeouts * run.timeout_us() / 1000 * 1000});
  if (!plan.profile.leaves_broken && injector.one_in(2)) injector.undo_all();
  run.run_before(run.now_us() + 1000);
  return run.finish();
}

}  // namespace raftarium::check
