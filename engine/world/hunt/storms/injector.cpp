#include "hunt/storms/injector.h"

#include <algorithm>

#include "hunt/storms/health.h"
#include "sim/network.h"

namespace raftarium::hunt {

namespace {

constexpr sim::TimeUs kMillisecond = 1000;

}  // namespace

FaultInjector::FaultInjector(Trial& trial, std::vector<lab::Action>& actions, std::uint64_t seed)
    : trial_(trial),
      actions_(actions),
      prng_(seed, 102),
      timeout_us_(longest_timeout_us(trial.world().config())),
      lasts_us_(timeout_us_ / 4 << below(5)) {}

bool FaultInjector::act(const sim::Command& command) {
  if (trial_.is_over() || actions_.size() >= lab::kMaxActions) return false;
  if (!world().check(command) || !world().in_vain(command).empty() || !trial_.act(command)) return false;
  actions_.push_back({command, world().now_us(), std::nullopt, std::nullopt});
  return true;
}

bool FaultInjector::act(const sim::Command& command, const sim::Command& undo) {
  const bool done = act(command);
  if (done) act_later(undo);
  return done;
}

void FaultInjector::act_later(const sim::Command& command) {
  later_.emplace(world().now_us() / kMillisecond * kMillisecond + about(lasts_us_), command);
}

bool FaultInjector::wait(sim::TimeUs time_us, Trial::Stop stop) {
  const sim::TimeUs until_us =
      std::min(limit_us_, (world().now_us() + time_us) / kMillisecond * kMillisecond);
  while (!trial_.is_over() && world().now_us() < until_us) {
    const sim::TimeUs next_us = later_.empty() ? until_us : std::min(until_us, later_.begin()->first);
    trial_.run_before(next_us, stop);
    if (world().now_us() < next_us) return !trial_.is_over();
    while (!later_.empty() && later_.begin()->first <= next_us)
      act(later_.extract(later_.begin()).mapped());
  }
  return false;
}

void FaultInjector::undo_all() {
  for (const auto& [time_us, command] : later_) act(command);
  later_.clear();
}

sim::TimeUs FaultInjector::about(sim::TimeUs mean_us) {
  return (sim::exponential(prng_, mean_us) / kMillisecond + 1) * kMillisecond;
}

raft::NodeId FaultInjector::any_but(raft::NodeId node) {
  raft::NodeId other = any();
  while (other == node && world().config().members > 1) other = any();
  return other;
}

sim::LinkSettings usual_link(const sim::WorldConfig& cluster) {
  return {cluster.latency_min_us, cluster.latency_mean_us, cluster.loss_per_million,
          cluster.duplicate_per_million, cluster.replay_per_million};
}

sim::DiskSettings usual_disk(const sim::WorldConfig& cluster) {
  return {.sync_min_us = cluster.sync_min_us, .sync_mean_us = cluster.sync_mean_us};
}

}  // namespace raftarium::hunt
