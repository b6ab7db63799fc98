// Single faults of random runs. Each is one that Raft claims to survive. So no disk lies or rots here.
// No call has two arguments that draw random numbers, because compilers evaluate arguments in different orders.

#include "hunt/random_runs/generators.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>
#include <vector>

#include "hunt/random_runs/health.h"
#include "hunt/random_runs/profile.h"

namespace raftarium::hunt {

namespace {

using Act = sim::Command::Kind;
using Happened = raft::Event::Kind;
using raft::NodeId;

NodeId non_leader(FaultInjector& s) { return s.any_but(s.leader()); }

// Clients.

bool write_once(FaultInjector& s) {
  constexpr std::array kWrites{Act::Put, Act::Put, Act::Swap, Act::Delete};
  const NodeId through = s.victim();
  sim::Command command = s.request(kWrites.at(s.below(kWrites.size())), through);
  const kv::KeyValue* seen = s.world().member(command.node).store().find(command.key);
  if (command.kind == Act::Swap && seen != nullptr) command.expected = seen->value;
  return s.act(command);
}

bool read_everywhere(FaultInjector& s) {
  bool any = false;
  for (const NodeId node : s.members()) {
    const member::Member& member = s.world().member(node);
    const bool leads = member.running() && member.node().role() == raft::Role::Leader;
    if (leads || s.one_in(4)) any = s.act(s.request(Act::Read, node)) || any;
  }
  return any;
}

bool burst_through(FaultInjector& s, NodeId through) {
  sim::Command command{.kind = Act::Load, .node = through, .key = s.traits().key_prefix};
  command.load = {.clients = 2 + s.below(5), .count = 3 + s.below(12), .every_us = 5000, .keys = 3};
  return s.act(command);
}

bool burst(FaultInjector& s) { return burst_through(s, s.victim()); }

// Processes.

bool crash_member(FaultInjector& s, NodeId node) {
  return s.act({.kind = Act::Crash, .node = node, .unsynced = static_cast<member::Unsynced>(s.below(3))},
               {.kind = Act::Restart, .node = node});
}

bool crash(FaultInjector& s) { return crash_member(s, s.victim()); }

bool power_failure(FaultInjector& s) {
  bool any = false;
  for (const NodeId node : s.members()) any = crash_member(s, node) || any;
  return any;
}

bool time_out(FaultInjector& s) { return s.act({.kind = Act::Timeout, .node = non_leader(s)}); }

bool two_candidates(FaultInjector& s) {
  const bool first = time_out(s);
  return time_out(s) || first;
}

bool transfer(FaultInjector& s) {
  return s.act({.kind = Act::Transfer, .node = sim::kTheLeader, .peer = non_leader(s)});
}

// The network.

bool isolate_member(FaultInjector& s, NodeId node) {
  return s.act({.kind = Act::Isolate, .node = node}, {.kind = Act::HealAll});
}

bool isolate(FaultInjector& s) { return isolate_member(s, s.victim()); }

// Cuts off `node` with some others.
bool partition_around(FaultInjector& s, NodeId node) {
  std::vector<NodeId> group;
  for (const NodeId other : s.members()) {
    if (other == node || s.one_in(3)) group.push_back(other);
  }
  if (group.size() == s.cluster().members) return false;
  return s.act({.kind = Act::Partition, .groups = {group, {sim::kTheOthers}}}, {.kind = Act::HealAll});
}

bool partition(FaultInjector& s) { return partition_around(s, s.victim()); }

std::pair<NodeId, NodeId> any_link(FaultInjector& s) {
  const NodeId one = s.victim();
  const NodeId other = s.any_but(one);
  return s.one_in(2) ? std::pair(one, other) : std::pair(other, one);
}

bool cut(FaultInjector& s) {
  const auto [from, to] = any_link(s);
  return s.act({.kind = Act::Cut, .node = from, .peer = to}, {.kind = Act::Heal, .node = from, .peer = to});
}

bool clog(FaultInjector& s) {
  const auto [from, to] = any_link(s);
  return s.act(clogged(s, from, to), {.kind = Act::Heal, .node = from, .peer = to});
}

// One link, or all of them.
bool bad_links(FaultInjector& s) {
  sim::Command undo{.kind = Act::SetLink, .link = sim::usual_link(s.cluster())};
  if (s.one_in(2)) std::tie(undo.node, undo.peer) = any_link(s);
  sim::Command command = undo;
  command.link.latency_mean_us = std::min(s.about(s.timeout_us() / 4), sim::kMaxLatencyUs);
  if (s.one_in(2)) command.link.loss_per_million = 10'000 * s.below(31);
  const std::uint32_t repeat_percent = s.traits().max_repeat_percent;
  if (s.one_in(2)) command.link.duplicate_per_million = 10'000 * s.below(repeat_percent + 1);
  if (s.one_in(2)) command.link.replay_per_million = 10'000 * s.below(repeat_percent + 1);
  return s.act(command, undo);
}

bool delay(FaultInjector& s) {
  const auto message = s.target().newest_message();
  if (!message) return false;
  return s.act({.kind = Act::Delay,
                .message = *message,
                .delay_us = std::min(s.about(2 * s.timeout_us()), sim::kMaxJumpUs)});
}

// Waits for a decisive moment of some member, and hits that member at once.
bool ambush(FaultInjector& s) {
  constexpr std::array kMoments{Happened::BecameLeader,    Happened::BecameLeader,
                                Happened::VoteCast,        Happened::CommitAdvanced,
                                Happened::EntriesAppended, Happened::BecameCandidate};
  const Happened wanted = kMoments.at(s.below(kMoments.size()));
  NodeId node;
  const auto has_come = [&](const sim::Event& event) {
    const bool is_it = event.kind == sim::Event::Kind::Raft && event.raft.kind == wanted;
    if (is_it) node = event.node;
    return is_it;
  };
  if (!s.wait(3 * s.timeout_us(), has_come)) return false;
  if (s.one_in(2)) s.act(s.request(s.one_in(2) ? Act::Read : Act::Put, node));
  if (s.one_in(3) && s.can(kCrashes)) return crash_member(s, node);
  return s.one_in(2) ? isolate_member(s, node) : partition_around(s, node);
}

// The leader takes writes that only a minority gets, so that logs come to differ.
bool strand_writes(FaultInjector& s) {
  const NodeId leader = s.leader();
  return leader != raft::kNone && partition_around(s, leader) && burst_through(s, leader);
}

// Disks.

bool change_disk(FaultInjector& s, const sim::DiskSettings& disk) {
  const NodeId node = s.victim();
  return s.act({.kind = Act::SetDisk, .node = node, .disk = disk},
               {.kind = Act::SetDisk, .node = node, .disk = usual_disk(s.cluster().of(node))});
}

bool slow_disk(FaultInjector& s) {
  return change_disk(s, {.sync_min_us = std::min(s.about(s.timeout_us() / 3), sim::kMaxSyncUs)});
}

// A member stops after an error of its disk. The random run restarts it later.
bool failing_disk(FaultInjector& s) {
  constexpr std::array kErrors{
      &sim::DiskSettings::write_error_per_million, &sim::DiskSettings::sync_error_per_million,
      &sim::DiskSettings::read_error_per_million, &sim::DiskSettings::no_space_per_million,
      &sim::DiskSettings::short_write_per_million};
  sim::DiskSettings disk = usual_disk(s.cluster());
  const std::uint32_t per_million = 100'000 * (1 + s.below(10));
  disk.*kErrors.at(s.below(kErrors.size())) = per_million;
  if (!change_disk(s, disk)) return false;
  s.act_later({.kind = Act::Restart, .node = sim::kTheCrashed});
  return true;
}

bool snapshot(FaultInjector& s) { return s.act({.kind = Act::Snapshot, .node = s.victim()}); }

// Clocks.

bool pause(FaultInjector& s) {
  const NodeId node = s.victim();
  return s.act({.kind = Act::Pause, .node = node}, {.kind = Act::Resume, .node = node});
}

bool drift(FaultInjector& s) {
  const NodeId node = s.victim();
  const std::int64_t percent = s.one_in(2) ? s.prng().between(-100, -1) : s.prng().between(1, 300);
  return s.act({.kind = Act::Drift, .node = node, .drift_ppm = 10'000 * percent},
               {.kind = Act::Drift, .node = node});
}

bool jump(FaultInjector& s) {
  return s.act({.kind = Act::Jump,
                .node = s.victim(),
                .delay_us = std::min(s.about(s.timeout_us()), sim::kMaxJumpUs)});
}

bool slow_process(FaultInjector& s) {
  const sim::Command undo{.kind = Act::SetProcess, .node = s.victim()};
  sim::Command command = undo;
  command.process = {s.about(2000), 10'000, std::min(s.about(s.timeout_us()), sim::kMaxStepUs)};
  return s.act(command, undo);
}

// Members.

using ChangeKind = sim::Change::Kind;

bool propose_change(FaultInjector& s, ChangeKind step, NodeId node) {
  return s.act({.kind = Act::Reconfigure, .changes = {{step, node}}});
}

// One change, or two right after each other.
bool change_member(FaultInjector& s) {
  const bool first = s.act({.kind = Act::Reconfigure, .changes = {change_of(s, s.any())}});
  if (s.one_in(3)) s.act({.kind = Act::Reconfigure, .changes = {change_of(s, s.any())}});
  return first;
}

bool change_jointly(FaultInjector& s) {
  sim::Command command{.kind = Act::Reconfigure};
  for (const NodeId node : s.members()) {
    if (s.one_in(2)) command.changes.push_back(change_of(s, node));
  }
  // In the order in which a scenario's file has them.
  std::ranges::stable_sort(command.changes, {}, &sim::Change::kind);
  command.transition = static_cast<raft::ConfChangeTransition>(s.below(3));
  if (command.transition != raft::ConfChangeTransition::JointExplicit) return s.act(command);
  return s.act(command, {.kind = Act::LeaveJoint});
}

// A new machine takes the name of a member. The last messages of the old one may come late.
bool replace(FaultInjector& s) {
  const NodeId leader = s.leader();
  const NodeId node = non_leader(s);
  const bool is_late = leader != raft::kNone && s.one_in(2) && s.act(clogged(s, node, leader));
  if (is_late) s.act(s.request(Act::Put, leader));
  s.wait(s.about(s.timeout_us() / 2));
  const bool removed = propose_change(s, ChangeKind::Remove, node);
  s.wait(s.timeout_us());
  if (may_be_replaced(s.world(), node) && wipe_and_restart(s, node))
    propose_change(s, s.one_in(3) ? ChangeKind::AddLearner : ChangeKind::Add, node);
  if (is_late) s.act_later({.kind = Act::Heal, .node = node, .peer = leader});
  return removed;
}

// Removes a member that does not hear of it. One other member hears its vote requests before it is switched off.
bool retire(FaultInjector& s) {
  const NodeId node = non_leader(s);
  if (!s.act({.kind = Act::Isolate, .node = node})) return false;
  if (s.one_in(2)) propose_change(s, ChangeKind::AddLearner, non_leader(s));
  s.wait(s.timeout_us());
  propose_change(s, ChangeKind::Remove, node);
  s.wait(s.about(s.timeout_us()));
  s.act({.kind = Act::Heal, .node = node, .peer = s.any_but(node)});
  s.wait(s.about(s.timeout_us()));
  if (!s.one_in(3)) s.act({.kind = Act::Crash, .node = node});
  s.act_later({.kind = Act::HealAll});
  return true;
}

// Any change, while a disk fails at random.
bool change_on_failing_disk(FaultInjector& s) { return failing_disk(s) && change_member(s); }

// Fails each member's first write after it has committed the leader's last entry. If that is a membership change, the
// member is then syncing its commit index, and writes a snapshot next.
bool fail_after_commit(FaultInjector& s, NodeId leader) {
  if (!s.world().member(leader).running()) return true;
  const raft::Index entry = s.world().member(leader).node().last_index();
  s.act({.kind = Act::SetDisk, .disk = {.sync_min_us = 1000}},
        {.kind = Act::SetDisk, .disk = usual_disk(s.cluster())});
  std::vector<NodeId> struck;
  const auto commits = [&](const sim::Event& event) {
    const bool is_it = event.kind == sim::Event::Kind::Raft &&
                       event.raft.kind == Happened::CommitAdvanced && event.raft.entry.index >= entry &&
                       !contains(struck, event.node);
    if (is_it) struck.push_back(event.node);
    return is_it;
  };
  while (s.wait(s.timeout_us(), commits)) {
    s.act({.kind = Act::FailDisk, .node = struck.back(), .disk_op = storage::DiskOp::Write},
          {.kind = Act::Restart, .node = struck.back()});
  }
  return true;
}

constexpr FaultGenerator kGenerators[] = {
    {"write_once", kClients, kInternals, write_once},
    {"read_everywhere", kClients, kInternals, read_everywhere},
    {"burst", kClients, kInternals, burst},
    {"crash", kProcesses, kCrashes, crash},
    {"time_out", kProcesses, kTimers, time_out},
    {"two_candidates", kProcesses, kTimers, two_candidates},
    {"transfer", kProcesses, kInternals, transfer},
    {"isolate", kNetwork, kLinks, isolate},
    {"partition", kNetwork, kLinks, partition},
    {"cut", kNetwork, kLinks, cut},
    {"clog", kNetwork, kLinks, clog},
    {"bad_links", kNetwork, kLinks, bad_links},
    {"delay", kNetwork, kLinks, delay},
    {"ambush", kNetwork, kLinks, ambush},
    {"strand_writes", kNetwork, kLinks | kWrites, strand_writes},
    {"power_failure", kDisks, kCrashes, power_failure},
    {"slow_disk", kDisks, kSlowDisks, slow_disk},
    {"failing_disk", kDisks, kInternals, failing_disk},
    {"snapshot", kDisks, kInternals, snapshot},
    {"pause", kClocks, kPauses, pause},
    {"drift", kClocks, kTimers, drift},
    {"jump", kClocks, kTimers, jump},
    {"slow_process", kClocks, kInternals | kPauses, slow_process},
    {"change_member", kMembers, kInternals, change_member},
    {"change_jointly", kMembers, kInternals, change_jointly},
    {"replace", kMembers, kInternals, replace},
    {"retire", kMembers, kInternals, retire},
    {"join_on_failing_disk", kMembers, kInternals, join_on_failing_disk, 7},
    {"change_on_failing_disk", kMembers, kInternals, change_on_failing_disk, 7},
};

}  // namespace

std::span<const FaultGenerator> fault_generators() { return kGenerators; }

bool join_on_failing_disk(FaultInjector& s) {
  const NodeId leader = await_leader(s);
  if (leader == raft::kNone) return false;
  const auto until_changed = [&] {
    s.wait(s.timeout_us(), [&](const sim::Event& event) {
      return event.kind == sim::Event::Kind::Raft && event.node == leader &&
             event.raft.kind == Happened::ConfigurationChanged;
    });
  };
  const NodeId node = s.any_but(leader);
  if (newest_configuration(s.world()).has(node) && propose_change(s, ChangeKind::Remove, node))
    until_changed();
  if (s.act(s.request(Act::Put, leader))) s.wait(s.timeout_us() / 3);
  for (const NodeId one : s.members()) s.act({.kind = Act::Snapshot, .node = one});
  if (!propose_change(s, s.one_in(3) ? ChangeKind::AddLearner : ChangeKind::Add, node)) return false;
  if (s.cluster().has("sync_before_change") && !s.one_in(4)) return fail_after_commit(s, leader);
  const storage::DiskOp call = s.one_in(4) ? storage::DiskOp::Write : storage::DiskOp::Sync;
  const auto fail_next_call = [&](NodeId one) {
    s.act({.kind = Act::FailDisk, .node = one, .disk_op = call}, {.kind = Act::Restart, .node = one});
  };
  fail_next_call(leader);
  until_changed();
  // The followers have the entry now, and apply it when they learn that it is committed.
  const raft::ConfState now = newest_configuration(s.world());
  for (const NodeId one : now.voters) {
    if (one != leader && one != node) fail_next_call(one);
  }
  return true;
}

sim::Change change_of(FaultInjector& s, NodeId node) {
  const raft::ConfState now = newest_configuration(s.world());
  if (!now.has(node)) return {s.one_in(3) ? ChangeKind::AddLearner : ChangeKind::Add, node};
  if (!now.has_voter(node)) return {s.one_in(3) ? ChangeKind::Remove : ChangeKind::Add, node};
  return {s.one_in(3) ? ChangeKind::AddLearner : ChangeKind::Remove, node};
}

bool wipe_and_restart(FaultInjector& s, NodeId node) {
  s.act({.kind = Act::Crash, .node = node});
  return s.act({.kind = Act::Wipe, .node = node, .joins = true}) &&
         s.act({.kind = Act::Restart, .node = node});
}

sim::Command clogged(const FaultInjector& injector, NodeId from, NodeId to) {
  sim::Command command{
      .kind = Act::SetLink, .node = from, .peer = to, .link = sim::usual_link(injector.cluster())};
  command.link.clogged = true;
  return command;
}

}  // namespace raftarium::hunt
