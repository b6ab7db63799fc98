// No call has two arguments that draw random numbers, because compilers evaluate arguments in different orders.

#include "hunt/random_runs/swarm.h"

#include <algorithm>
#include <array>
#include <bit>
#include <vector>

#include "hunt/random_runs/generators.h"
#include "hunt/random_runs/health.h"

namespace raftarium::hunt {

namespace {

using Act = sim::Command::Kind;
using raft::NodeId;

constexpr std::uint64_t kMaxSwarmRequests = 150;  // many short runs find more than a few busy ones

// A number from `low` to `high`, with the same chance for each power of two. REQUIRES: 0 < low <= high.
std::int64_t log_uniform(base::Prng& prng, std::int64_t low, std::int64_t high) {
  const auto doublings = static_cast<std::uint32_t>(std::bit_width(static_cast<std::uint64_t>(high / low)));
  const std::int64_t from = low << prng.below(doublings);
  return prng.between(from, std::min(2 * from - 1, high));
}

sim::TimeUs any_latency_us(base::Prng& prng) { return log_uniform(prng, 50, 200'000); }
sim::TimeUs any_sync_us(base::Prng& prng) { return log_uniform(prng, 50, 1'000'000); }
// The length of a downtime, a fault or a message's delay.
sim::TimeUs any_duration_us(FaultInjector& s) {
  const sim::TimeUs max_us = std::min(16 * s.timeout_us(), sim::kMaxJumpUs);
  return log_uniform(s.prng(), s.one_in(2) ? 1000 : std::max<sim::TimeUs>(max_us / 63, 1000), max_us);
}

// Faults and requests beyond those of generators.cpp.

// Prefers a server that has something to lose, and may restart it before its messages have arrived.
bool crash_unsynced(FaultInjector& s) {
  NodeId node = s.victim();
  for (int tries = 0; tries < 3 && !s.world().sync_ends_us(node); ++tries) node = s.any();
  const auto unsynced = s.one_in(4) ? member::Unsynced::Torn : member::Unsynced::Lost;
  return s.act({.kind = Act::Crash, .node = node, .unsynced = unsynced},
               {.kind = Act::Restart, .node = node});
}

bool reboot(FaultInjector& s) {
  const NodeId node = s.victim();
  return s.act({.kind = Act::Crash, .node = node}) && s.act({.kind = Act::Restart, .node = node});
}

bool redraw_disk(FaultInjector& s) {
  const NodeId node = s.victim();
  return s.act({.kind = Act::SetDisk, .node = node, .disk = {.sync_min_us = any_sync_us(s.prng())}});
}

bool redraw_link(FaultInjector& s) {
  sim::Command command{.kind = Act::SetLink, .peer = s.victim(), .link = sim::usual_link(s.cluster())};
  command.node = s.any_but(command.peer);
  command.link.latency_min_us = any_latency_us(s.prng());
  return s.act(command);
}

// The newest message, or a copy of it, may arrive after restarts, elections and membership changes.
bool late_message(FaultInjector& s) {
  if (const auto message = s.target().newest_message(); message && s.one_in(2))
    s.act({.kind = Act::Duplicate, .message = *message});
  const auto message = s.target().newest_message();
  return message && s.act({.kind = Act::Delay, .message = *message, .delay_us = any_duration_us(s)});
}

// The same for everything that one server sends or receives for a moment.
bool latency_spike(FaultInjector& s) {
  sim::Command undo{.kind = Act::SetLink, .link = sim::usual_link(s.cluster())};
  const NodeId node = s.victim();
  (s.one_in(2) ? undo.node : undo.peer) = node;
  sim::Command spike = undo;
  spike.link.latency_mean_us = any_duration_us(s);
  if (!s.act(spike)) return false;
  s.wait(s.about(s.min_timeout_us()));
  return s.act(undo);
}

// Two servers lose each other, and both still reach the rest.
bool cut_pair(FaultInjector& s) {
  const NodeId one = s.victim();
  const NodeId other = s.any_but(one);
  s.act({.kind = Act::Cut, .node = other, .peer = one}, {.kind = Act::Heal, .node = other, .peer = one});
  return s.act({.kind = Act::Cut, .node = one, .peer = other},
               {.kind = Act::Heal, .node = one, .peer = other});
}

bool forward_change(FaultInjector& s) {
  const NodeId through = s.any();
  return s.act({.kind = Act::Reconfigure, .node = through, .changes = {change_of(s, s.victim())}});
}

// Takes the next step: replaces and adds a server that has been removed, or else removes one.
bool replace_machine(FaultInjector& s) {
  for (const NodeId node : s.members()) {
    if (may_be_replaced(s.world(), node) && wipe_and_restart(s, node)) {
      s.act_later({.kind = Act::Reconfigure, .changes = {{sim::Change::Kind::Add, node}}});
      return true;
    }
  }
  return s.act({.kind = Act::Reconfigure, .changes = {{sim::Change::Kind::Remove, s.victim()}}});
}

// A client that keeps to one server. It reads by lease only if no clock can be at fault.
bool local_client(FaultInjector& s) {
  sim::Command command{.kind = Act::Load, .node = s.victim(), .key = s.traits().key_prefix};
  if (!s.can(kTimers) && s.one_in(2)) command.mode = member::ReadMode::Lease;
  command.load = {.open = true, .count = 1 + s.below(8), .reads_per_million = 750'000};
  command.load.every_us = any_duration_us(s) / 8;
  return s.act(command);
}

constexpr std::array<FaultGenerator, 10> kSwarmGenerators{{
    {"crash_unsynced", kProcesses, kCrashes, crash_unsynced},
    {"reboot", kProcesses, kCrashes, reboot},
    {"redraw_disk", kDisks, kSlowDisks, redraw_disk},
    {"redraw_link", kNetwork, kLinks, redraw_link},
    {"late_message", kNetwork, kLinks, late_message},
    {"latency_spike", kNetwork, kLinks, latency_spike},
    {"cut_pair", kNetwork, kLinks, cut_pair},
    {"forward_change", kMembers, kInternals, forward_change},
    {"replace_machine", kMembers, kInternals, replace_machine},
    {"local_client", kClients, kInternals, local_client},
}};

// A generator is in the result once for each unit of its weight.
std::vector<const FaultGenerator*> draw_generators(FaultInjector& s) {
  const unsigned areas = s.below(kAllAreas + 1) | (s.one_in(2) ? kNetwork | kProcesses : 0U) | kClients;
  std::vector<const FaultGenerator*> chosen;
  const auto consider = [&](std::span<const FaultGenerator> generators, std::uint32_t percent) {
    for (const FaultGenerator& generator : generators) {
      if ((generator.area & areas) != 0 && s.can(generator.needs) && s.below(100) < percent)
        chosen.insert(chosen.end(), std::size_t{1} << s.below(4), &generator);
    }
  };
  consider(kSwarmGenerators, 70);
  consider(fault_generators(), 30);
  if (s.cluster().members > 1 && s.one_in(8)) consider(fault_sequences(), 50);
  return chosen;
}

// Waits for a step of a random kind, but at most `time_us`. All kinds are equally likely, so the rare ones get their
// share of the faults. Returns a server that the step concerns, or kNone.
NodeId await_step(FaultInjector& s, sim::TimeUs time_us) {
  std::uint64_t kinds = 0;  // as bits: the core's events, and from 32 on the types of messages
  for (int i = 0; i < 8; ++i) kinds |= std::uint64_t{1} << s.below(64);
  const bool of_receiver = s.one_in(2);
  NodeId node;
  s.wait(time_us, [&](const sim::Event& event) {
    const bool is_sent = event.kind == sim::Event::Kind::Sent;
    if (!is_sent && event.kind != sim::Event::Kind::Raft) return false;
    const unsigned kind =
        is_sent ? 32 + static_cast<unsigned>(event.message_type) : static_cast<unsigned>(event.raft.kind);
    if ((kinds >> kind & 1U) == 0) return false;
    node = is_sent && of_receiver ? event.peer : event.node;
    return true;
  });
  return node;
}

}  // namespace

sim::WorldConfig swarm_cluster(const Profile& profile, std::uint64_t seed) {
  base::Prng prng(seed, 103);
  const auto one_in = [&](std::uint32_t many) { return prng.below(many) == 0; };
  // Three servers show most bugs soonest.
  Profile sized = profile;
  if (one_in(2)) sized.least_members = sized.most_members = 3;
  sim::WorldConfig cluster = random_cluster(sized, seed);
  cluster.lease_reads = cluster.check_quorum && one_in(2);
  if (cluster.lease_reads) cluster.blocking_storage = false;  // it stalls the clock

  cluster.tick_us = 1000 * log_uniform(prng, 2, 127);
  cluster.election_ticks = static_cast<int>(prng.between(6, 20));
  cluster.heartbeat_ticks = static_cast<int>(prng.between(1, cluster.election_ticks / 2));
  cluster.latency_min_us = any_latency_us(prng);
  cluster.latency_mean_us = one_in(2) ? 0 : any_latency_us(prng);
  cluster.sync_min_us = one_in(4) ? 0 : any_sync_us(prng);
  cluster.sync_mean_us = one_in(3) ? any_sync_us(prng) : 0;
  cluster.request_timeout_us = log_uniform(prng, 50'000, 3'000'000);
  return cluster;
}

std::uint32_t run_swarm(FaultInjector& injector, sim::TimeUs end_us) {
  const std::vector<const FaultGenerator*> chosen = draw_generators(injector);
  const sim::TimeUs pause_us =
      log_uniform(injector.prng(), injector.timeout_us() / 15, injector.timeout_us());
  const auto goes_on = [&] { return !injector.target().is_over() && injector.target().now_us() < end_us; };
  injector.set_limit(end_us);
  std::uint32_t injected = 0;
  while (goes_on()) {
    NodeId focus;
    if (injector.one_in(3)) {
      injector.wait(injector.about(pause_us));
    } else {
      focus = await_step(injector, injector.about(2 * pause_us));
    }
    // Sometimes several faults strike at once.
    for (bool again = !chosen.empty(); again && goes_on(); again = injector.one_in(3)) {
      const FaultGenerator& generator = *chosen[injector.below(chosen.size())];
      if (generator.area == kClients && injector.target().requests() > kMaxSwarmRequests) continue;
      injector.aim(focus, any_duration_us(injector) / 4);
      if (generator.inject(injector) && generator.area != kClients) ++injected;
    }
  }
  injector.undo_all();
  const sim::TimeUs fast_us = injector.min_timeout_us() / 40;
  injector.act({.kind = Act::SetLink, .link = {.latency_min_us = fast_us, .latency_mean_us = fast_us}});
  injector.act({.kind = Act::SetDisk, .disk = {.sync_min_us = fast_us}});
  return injected;
}

}  // namespace raftarium::hunt
