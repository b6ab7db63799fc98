#include "hunt/random_runs/injector.h"

#include <algorithm>
#include <utility>

#include "base/hash.h"
#include "hunt/random_runs/health.h"
#include "sim/streams.h"

namespace raftarium::hunt {

namespace {

constexpr sim::TimeUs kMillisecond = 1000;

// Covers the commands that generators use in passing. The row of a generator names everything else that it needs.
unsigned ability_for(sim::Command::Kind kind) {
  using Kind = sim::Command::Kind;
  switch (kind) {
    case Kind::Put:
    case Kind::Swap:
    case Kind::Load:
      return kWrites;
    case Kind::Read:
      return kReads;
    case Kind::Timeout:
      return kTimers;
    case Kind::Crash:
      return kCrashes;
    default:
      return 0;
  }
}

}  // namespace

FaultInjector::FaultInjector(FaultTarget& target, const FaultTarget::Traits& traits, std::uint64_t seed)
    : target_(target),
      traits_(traits),
      seed_(seed),
      main_stream_(seed, 102),
      timeout_us_(longest_timeout_us(target.cluster())),
      min_timeout_us_(target.cluster().shortest_election_us()),
      lasts_us_(timeout_us_ / 4 << below(5)) {}

std::vector<raft::NodeId> FaultInjector::members() const {
  std::vector<raft::NodeId> all;
  for (raft::NodeId node(1); node.value() <= cluster().members; ++node) all.push_back(node);
  return all;
}

bool FaultInjector::act(const sim::Command& command) {
  if (target_.is_over() || !can(ability_for(command.kind)) || !target_.act(command)) return false;
  if (!command.value.empty()) last_written_[command.key] = command.value;
  return true;
}

bool FaultInjector::act(const sim::Command& command, const sim::Command& undo) {
  const bool done = act(command);
  if (done) act_later(undo);
  return done;
}

void FaultInjector::act_later(const sim::Command& command) {
  if (postponed_ == nullptr) {
    later_.emplace(target_.now_us() / kMillisecond * kMillisecond + about(lasts_us_), command);
  } else if (!std::ranges::contains(*postponed_, command)) {
    postponed_->push_back(command);
  }
}

void FaultInjector::undo_all() {
  for (const auto& [time_us, command] : later_) act(command);
  later_.clear();
}

void FaultInjector::without_undoing(base::FunctionRef<void()> steps) {
  std::vector<sim::Command> postponed;
  std::vector<sim::Command>* const outer = std::exchange(postponed_, &postponed);
  steps();
  postponed_ = outer;
  for (const sim::Command& command : postponed) act_later(command);
}

sim::Command FaultInjector::request(sim::Command::Kind kind, raft::NodeId through,
                                    std::uint32_t key) const {
  sim::Command command{.kind = kind, .node = through, .key = traits_.key_prefix + std::to_string(key)};
  if (kind == sim::Command::Kind::Put || kind == sim::Command::Kind::Swap)
    command.value = std::to_string(target_.requests() + 1);
  return command;
}

bool FaultInjector::wait(sim::TimeUs time_us, FaultTarget::Stop stop) {
  const sim::TimeUs until_us =
      std::min(limit_us_, (target_.now_us() + time_us) / kMillisecond * kMillisecond);
  while (!target_.is_over() && target_.now_us() < until_us) {
    const sim::TimeUs next_us = later_.empty() ? until_us : std::min(until_us, later_.begin()->first);
    target_.run_before(next_us, stop);
    if (target_.now_us() < next_us) return !target_.is_over();
    while (!later_.empty() && later_.begin()->first <= next_us)
      act(later_.extract(later_.begin()).mapped());
  }
  return false;
}

void FaultInjector::serve_clients(sim::TimeUs time_us) {
  if (traits_.requests_per_timeout == 0) {
    wait(time_us);
    return;
  }
  const sim::TimeUs until_us =
      std::min(limit_us_, (target_.now_us() + time_us) / kMillisecond * kMillisecond);
  with_stream("clients", [&] {
    while (!target_.is_over() && target_.now_us() < until_us) {
      wait(std::min(about(min_timeout_us_ / traits_.requests_per_timeout), until_us - target_.now_us()));
      if (target_.now_us() < until_us) send_random_request();
    }
  });
}

// Two in five are reads, two are writes, and one is a compare-and-swap that expects the last value written.
void FaultInjector::send_random_request() {
  using Kind = sim::Command::Kind;
  const raft::NodeId through = one_in(4) ? any() : raft::kNone;
  const std::uint32_t key = any_key();
  const std::uint32_t what = below(5);
  const Kind write = what < 4 ? Kind::Put : Kind::Swap;
  sim::Command command = request(what < 2 && can(kReads) ? Kind::Read : write, through, key);
  if (command.kind == Kind::Swap)
    command.expected = last_written_.try_emplace(command.key, "0").first->second;
  act(command);
}

void FaultInjector::with_stream(std::string_view name, base::FunctionRef<void()> draws) {
  if (!cluster().has("separate_streams")) return draws();
  base::Hasher hasher;
  hasher.add(seed_);
  hasher.add(name);
  base::Prng& stream = streams_.try_emplace(std::string(name), hasher.digest()).first->second;
  base::Prng* const outer = std::exchange(prng_, &stream);
  draws();
  prng_ = outer;
}

sim::TimeUs FaultInjector::about(sim::TimeUs mean_us) {
  return (sim::exponential(*prng_, mean_us) / kMillisecond + 1) * kMillisecond;
}

raft::NodeId FaultInjector::any_but(raft::NodeId node) {
  raft::NodeId other = any();
  while (other == node && cluster().members > 1) other = any();
  return other;
}

raft::NodeId FaultInjector::victim() {
  if (focus_ != raft::kNone && !one_in(4)) return focus_;
  const raft::NodeId the_leader = leader();
  return the_leader != raft::kNone && one_in(2) ? the_leader : any();
}

sim::DiskSettings usual_disk(const sim::WorldConfig& cluster) {
  return {.sync_min_us = cluster.sync_min_us, .sync_mean_us = cluster.sync_mean_us};
}

}  // namespace raftarium::hunt
