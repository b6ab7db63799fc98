// Carries out commands: resolves stand-ins, refuses what makes no sense, and executes the rest.

#include <algorithm>
#include <string>
#include <utility>

#include "base/text.h"
#include "sim/event_digest.h"
#include "sim/kept_settings.h"
#include "sim/old_versions/frozen_texts.h"
#include "sim/torn_write.h"
#include "sim/world.h"

namespace raftarium::sim {

namespace {

using raft::NodeId;

bool is_leading(const Replica& r) {
  return r.member().running() && r.member().node().role() == raft::Role::Leader;
}

}  // namespace

void World::schedule(TimeUs time_us, const Command& command, std::uint32_t action) {
  scheduled_.emplace(next_scheduled_, Scheduled{command, action, steps_ == 0 ? time_us : -1});
  idle_us_ = 0;
  push(std::max(time_us, now_us_), Due::Kind::Command, next_scheduled_);
  ++next_scheduled_;
}

void World::on_scheduled(std::uint64_t number) {
  const auto at = scheduled_.find(number);
  const Command command = at->second.command;
  const std::uint32_t action = at->second.action;
  const auto resolved = resolve(command);
  if (!resolved && command.node == kTheCrashed && !resolve({.kind = command.kind, .node = kTheCrashed})) {
    // Refuse rather than wait: "crashed" means a server that is down now, not one that crashes later.
    scheduled_.erase(at);
    return refuse(command, base::Error::at(describe(command.kind), resolved.error().message), action);
  }
  if (!resolved) {
    // There is no leader to stand in for, so the command waits for one.
    push(now_us_ + config_.tick_us, Due::Kind::Command, number);
    return;
  }
  scheduled_.erase(at);
  note_choices(command, *resolved);
  if (auto status = check_resolved(*resolved); !status) {
    return refuse(*resolved, base::Error::at(describe(command.kind), status.error().message), action);
  }
  execute(*resolved, action);
}

void World::refuse(const Command& command, const base::Error& why, std::uint32_t action, NodeId by) {
  Event& event = tell(Event::Kind::ActRefused, by);
  event.command = std::make_shared<const Command>(command);
  event.text = why.message;
  event.reason_at = why.reason_at;
  event.action = action;
}

base::Result<Command> World::resolve(const Command& command) const {
  const NodeId the_leader = leader();
  NodeId the_crashed;
  for (const Replica& r : replicas_) {
    if (r.process == ProcessState::Crashed && the_crashed == raft::kNone) the_crashed = r.member().id();
  }
  std::string missing;
  const auto stand_for = [&](NodeId& node) {
    if (node == kTheLeader) {
      if (the_leader == raft::kNone) missing = wording_.say(frozen::kNoLeader, "there is no leader");
      node = the_leader;
    } else if (node == kAFollower) {
      node = follower();
      // A follower is a member other than the leader, so there must be a leader.
      if (the_leader == raft::kNone)
        missing = wording_.say(frozen::kNoLeader, "there is no leader");
      else if (node == raft::kNone)
        missing = wording_.say(frozen::kNoFollower, "there is no running follower");
    } else if (node == kTheCrashed) {
      if (the_crashed == raft::kNone)
        missing = wording_.say(frozen::kNobodyCrashed, "no member is crashed");
      node = the_crashed;
    }
  };
  Command resolved = command;
  const bool for_the_leader =
      command.kind == Command::Kind::Reconfigure || command.kind == Command::Kind::LeaveJoint;
  if (for_the_leader && resolved.node == raft::kNone) resolved.node = kTheLeader;
  for (Change& change : resolved.changes) stand_for(change.node);
  std::vector<bool> named(replicas_.size() + 1, false);
  stand_for(resolved.node);
  stand_for(resolved.peer);
  for (auto& group : resolved.groups) {
    for (NodeId& node : group) {
      stand_for(node);
      if (is_member(node)) named[node.value()] = true;
    }
  }
  if (command.kind == Command::Kind::AddServer) resolved.node = server_to_add();
  if (command.message_type != raft::MessageType::MsgHup) number_message(resolved);
  if (command.kind == Command::Kind::RemoveServer && command.node == raft::kNone)
    resolved.node = server_to_remove(config_.has("remove_failed_first"));
  if (!missing.empty()) return base::Error{missing};
  for (auto& group : resolved.groups) {
    const auto others = std::find(group.begin(), group.end(), kTheOthers);
    if (others == group.end()) continue;
    group.erase(others);
    for (const NodeId node : members()) {
      if (!named[node.value()]) group.push_back(node);
      named[node.value()] = true;
    }
  }
  return resolved;
}

base::Status World::apply(const Command& command, std::uint32_t action) {
  const auto resolved = resolve(command);
  if (!resolved || !check_resolved(*resolved)) return check(command);
  begin_step();
  idle_us_ = 0;
  if (tracks_places_) places_.note_action(now_us_);
  note_choices(command, *resolved);
  execute(*resolved, action);
  end_step();
  return {};
}

void World::execute(const Command& asked, std::uint32_t action, TransferReason reason) {
  using Kind = Command::Kind;
  const bool at_random = asked.kind == Kind::Partition && asked.size > 0;
  const Command command = at_random ? with_random_group(asked) : with_kept_values(asked);
  Event& event = tell(Event::Kind::Acted,
                      command.kind == Kind::Deliver ? receiver_of(command) : command.node, command.peer);
  event.command = std::make_shared<const Command>(command);
  event.text = describe(command, config_.names);
  if (const auto flight = flights().find(command.message); flight != flights().end()) {
    const raft::Message& message = flight->second.message;
    event.text += base::text(" (", name(message.from), "->", name(message.to), " ",
                             raft::describe(message.type), ")");
  }
  event.action = action;
  event.transfer_reason = reason;
  if (!is_of_clients(command.kind)) {  // requests may wait for a member
    if (const std::string why = why_in_vain(command); !why.empty())
      return refuse(command, base::Error::at(describe(command.kind), why));
  }
  switch (command.kind) {
    case Kind::Put:
    case Kind::Delete:
    case Kind::Read:
    case Kind::Swap:
      clients_.open(*this, command);
      break;
    case Kind::Nemesis:
      begin_nemesis(command.nemesis);
      break;
    case Kind::Load:
      clients_.begin_load(*this, command);
      break;
    case Kind::Crash:
      if (command.settings.empty()) faults_.add(Fault::Crashed);
      if (command.unsynced == member::Unsynced::Torn) faults_.add(Fault::TornCrash);
      stop(replica(command.node), command.unsynced);
      break;
    case Kind::Restart:
      restart(replica(command.node), command.force_new_cluster);
      break;
    case Kind::Pause:
      faults_.add(Fault::Paused);
      checkers_.clocks_disagree();
      replica(command.node).process = ProcessState::Paused;
      break;
    case Kind::Resume:
      resume(replica(command.node));
      break;
    case Kind::Timeout:
      // A timer that runs out early is like a clock that jumps, but only a lease that has begun can notice it.
      if (std::any_of(replicas_.begin(), replicas_.end(), is_leading)) checkers_.clocks_disagree();
      replica(command.node).machine.time_out();
      pump(replica(command.node));
      break;
    case Kind::Transfer:
      replica(command.node).member().transfer_leadership(command.peer);
      pump(replica(command.node));
      break;
    case Kind::Isolate:
    case Kind::Cut:
    case Kind::Heal:
    case Kind::Partition:
    case Kind::HealAll:
    case Kind::SetLink:
      traffic_.change_network(*this, command);
      break;
    case Kind::Drop:
    case Kind::Delay:
    case Kind::Duplicate:
    case Kind::Deliver:
      if (is_move(command)) return make_move(command);
      traffic_.act(*this, command);
      break;
    case Kind::DropAll:
    case Kind::Heartbeat:
    case Kind::CheckQuorum:
    case Kind::FinishSync:
    case Kind::Retry:
    case Kind::AbortTransfer:
    case Kind::Operate:
      make_move(command);
      break;
    case Kind::Drift: {
      faults_.add(Fault::ClockDrift);
      checkers_.clocks_disagree();
      Replica& r = replica(command.node);
      set_drift(r, command.drift_ppm);
      ++r.life;  // invalidates the tick that was scheduled at the old rate
      if (r.process == ProcessState::Running) start_clock(r);
      break;
    }
    case Kind::Jump:
      jump(replica(command.node), command.delay_us);
      break;
    case Kind::Wipe:
      wipe(replica(command.node), command.joins);
      break;
    case Kind::SetDisk:
      for (Replica& r : replicas_) {
        if (command.node == raft::kNone || command.node == r.member().id())
          use_disk(r, settings_after(command, r.disk));
      }
      break;
    case Kind::FailDisk:
      fail_disk(replica(command.node), command);
      break;
    case Kind::TearWrite:
      replica(command.node).tears_next_write = true;
      break;
    case Kind::Damage:
      damage(command);
      break;
    case Kind::Snapshot:
      make_snapshot(replica(command.node));
      break;
    case Kind::Reconfigure:
    case Kind::LeaveJoint:
      reconfigure(replica(command.node), command);
      break;
    case Kind::SetProcess:
      for (Replica& r : replicas_) {
        if (command.node == raft::kNone || command.node == r.member().id())
          use_process(r, settings_after(command, r.pace));
      }
      break;
    case Kind::AddServer:
    case Kind::RemoveServer:
    case Kind::Configure:
      begin_operation(command, action);
      break;
    case Kind::Decide:
      note_choice(command);
      break;
  }
}

// Returns the command with random groups: `size` members, all equally likely, against the others.
Command World::with_random_group(const Command& command) {
  Command chosen = command;
  Stream stream(StreamKind::Partition, static_cast<std::uint64_t>(now_us_));
  Dice dice = random(stream);
  chosen.groups = draw_partition(members(), command.size, dice);
  chosen.size = 0;
  return chosen;
}

// Fills in the settings that the command keeps, so that its event can state the result. If they differ among its links,
// disks or processes, the command stays as it is.
Command World::with_kept_values(const Command& command) const {
  Command full = command;
  full.kept = 0;
  if (command.kept == 0 || !config_.has("partial_settings")) return full;
  std::size_t targets = 0;
  bool differ = false;
  const auto take = [&](auto& into, const auto& now) {
    const auto after = settings_after(command, now);
    differ = (targets++ > 0 && after != into) || differ;
    into = after;
  };
  for (const Replica& r : replicas_) {
    const NodeId node = r.member().id();
    if (command.node != raft::kNone && command.node != node) continue;
    if (command.kind == Command::Kind::SetDisk) take(full.disk, r.disk);
    if (command.kind == Command::Kind::SetProcess) take(full.process, r.pace);
    if (command.kind != Command::Kind::SetLink) continue;
    for (const NodeId to : members()) {
      if (sets_link(command, node, to)) take(full.link, network().link(node, to));
    }
  }
  return differ ? command : full;
}

void World::damage(const Command& command) {
  checkers_.note_other_cause();
  storage::MemoryDisk& disk = *replica(command.node).machine.simulated();
  if (command.zeroed) {
    faults_.add(Fault::Zeroed);
    disk.zero_sector(command.file, command.offset / storage::kSectorBytes);
  } else {
    faults_.add(Fault::Damaged);
    disk.flip_bit(command.file, command.offset, command.bit);
  }
}

void World::fail_disk(Replica& r, const Command& command) {
  // A short write leaves less than a record; a misdirected one misses by a sector.
  const bool is_short = command.disk_fault == storage::DiskFault::ShortWrite;
  r.machine.simulated()->fail_next(command.disk_op,
                                   {command.disk_fault, is_short ? 16 : storage::kSectorBytes});
}

void World::make_snapshot(Replica& r) {
  member::Output output;
  r.member().make_snapshot(output);
  pump(r, output);
}

// Refusals of the core are reported as they are.
void World::reconfigure(Replica& r, const Command& command) {
  raft::ConfChange change;
  change.transition = command.transition;
  for (const Change& single : command.changes) {
    raft::ConfChangeType type = raft::ConfChangeType::AddNode;
    if (single.kind == Change::Kind::AddLearner) type = raft::ConfChangeType::AddLearnerNode;
    if (single.kind == Change::Kind::Remove) type = raft::ConfChangeType::RemoveNode;
    change.changes.push_back({type, single.node});
  }
  const raft::Refusal refusal = r.member().propose_conf_change(change);
  if (refusal == raft::Refusal::None) checkers_.change_proposed(change);
  pump(r);
  const bool told = refusal == raft::Refusal::None || refusal == raft::Refusal::ConfChangePending ||
                    refusal == raft::Refusal::MustLeaveJointFirst || refusal == raft::Refusal::NotInJoint ||
                    refusal == raft::Refusal::NoVoterLeft;
  if (told) return;
  const NodeId by = r.member().id();
  refuse(command, {wording_.say(frozen::kCoreRefuses, "{0} rejects it: {1}", by, raft::describe(refusal))},
         0, by);
}

// All ticks in the skipped time happen at once.
void World::jump(Replica& r, TimeUs by_us) {
  faults_.add(Fault::ClockJump);
  checkers_.clocks_disagree();
  if (r.stands_still()) return;
  for (TimeUs ticks = by_us / r.tick_period_us; ticks > 0; --ticks) r.member().tick();
  ++r.life;
  schedule_tick(r, std::max<TimeUs>(1, r.tick_period_us - by_us % r.tick_period_us));
  pump(r);
}

// REQUIRES: with Torn, the last event is that of the crash.
void World::stop(Replica& r, member::Unsynced unsynced) {
  if (unsynced == member::Unsynced::Torn && r.sync && r.sync->is_torn) {
    storage::MemoryDisk written = r.machine.simulated()->without_faults();
    r.machine.crash(member::Unsynced::Lost, random(r.streams.crash).generator());
    keep_half_of_last_entries(written, *r.machine.simulated(), events_.back());
  } else {
    r.machine.crash(unsynced, random(r.streams.crash).generator());
  }
  r.tears_next_write = false;
  r.process = ProcessState::Crashed;
  if (checking_) checkers_.stopped(r.member());
  r.stopped_by.clear();
  r.sync.reset();
  clients_.forget_work(r.member().id(), now_us_);
  // Work that had arrived but was not finished is lost with the process.
  drop_turns(r);
  const std::vector<std::uint64_t> held = std::move(r.held);
  r.held.clear();
  for (const std::uint64_t id : held) hand_over(id);
  if (!config_.has("streams_end")) return;
  traffic_.end_streams(*this, r.member().id(), raft::kNone);
  traffic_.end_streams(*this, raft::kNone, r.member().id());
}

// The member becomes a new machine with the old name, without its votes and entries. `joins`: it waits to be added.
// While the cluster still relies on its predecessor, it takes no part at all.
void World::wipe(Replica& r, bool joins) {
  faults_.add(Fault::Wiped);
  const bool awaits_removal = joins && r.is_relied_on && config_.has("incarnations");
  const raft::Epoch incarnation = awaits_removal ? raft::kAwaitsRemoval
                                  : joins        ? r.next_incarnation
                                                 : raft::Epoch();
  if (auto status = r.machine.wipe(joins, incarnation); !status) {
    tell(Event::Kind::StorageFailed, r.member().id()).text = status.error().message;
    return;
  }
  use_disk(r, r.disk);
  r.was_wiped_to_join = joins;
  r.stopped_by.clear();
  if (checking_) {
    checkers_.wiped(
        r.member().id(), now_us_, moment(), [this](NodeId node) { return durable_log(node); }, joins,
        awaits_removal);
  }
}

// What an operator does with raft::RawNode::incarnation_for().
void World::follow_identities(NodeId applied_by, const member::Configured& configured) {
  const bool is_newest = configured.index > configured_at_;
  configured_at_ = std::max(configured_at_, configured.index);
  for (Replica& r : replicas_) {
    const NodeId id = r.member().id();
    r.next_incarnation = std::max(r.next_incarnation, member(applied_by).node().incarnation_for(id));
    if (!is_newest) continue;
    r.is_member = configured.configuration.has(id);
    r.is_relied_on = r.is_member && (r.is_relied_on || r.process != ProcessState::Crashed);
    if (!r.is_member && r.member().config().incarnation == raft::kAwaitsRemoval)
      r.member().set_incarnation(r.next_incarnation);
  }
}

void World::restart(Replica& r, bool alone) {
  const auto start = [&]() -> base::Status {
    if (r.has_new_settings) {
      if (auto status = take_new_settings(r); !status || !alone) return status;
      base::Prng unused(0);
      r.machine.crash(member::Unsynced::Kept, unused);
    }
    return alone ? r.machine.restart_alone() : r.machine.restart();
  };
  if (auto status = start(); !status) {
    faults_.add(Fault::StorageFailed);
    r.stopped_by = status.error().message;
    tell(Event::Kind::StorageFailed, r.member().id()).text = r.stopped_by;
    return;
  }
  r.stopped_by.clear();
  if (alone) {
    // The new cluster's log may be shorter than the old one's.
    for (Replica& other : replicas_) other.next_incarnation = raft::Epoch();
    configured_at_ = raft::Index();
    // A replacement's new configuration comes from a snapshot, so no applied change will report it.
    if (r.member().node().conf_state().voters == std::vector{r.member().id()})
      follow_identities(r.member().id(), {r.member().applied(), r.member().node().conf_state()});
    checkers_.forced_alone();
  }
  r.is_relied_on = r.is_member;
  if (checking_) {
    checkers_.restarted(r.member(), now_us_, moment(), [this](NodeId node) { return durable_log(node); });
  }
  r.process = ProcessState::Running;
  ++r.start;
  r.timer_starts = 0;
  ++r.life;
  tell_recovery(r);
  // A restarted clock has a new phase.
  if (!r.stands_still()) schedule_tick(r, random(r.streams.clock).between(1, r.tick_period_us));
  pump(r);
}

// Reports problems that were found when the disk was opened.
void World::tell_recovery(const Replica& r) {
  const storage::OpenReport& report = r.member().storage().report();
  std::string text;
  if (report.torn) text = storage::describe(*report.torn);
  for (const std::string& warning : report.warnings) text += (text.empty() ? "" : "; ") + warning;
  if (text.empty()) return;
  Event& event = tell(Event::Kind::Recovered, r.member().id());
  event.text = std::move(text);
  event.detail = digest_of_recovery(report);
}

void World::resume(Replica& r) {
  r.process = ProcessState::Running;
  ++r.life;
  start_clock(r);
  const std::vector<std::uint64_t> held = std::move(r.held);
  r.held.clear();
  go_on_with_turns(r);
  // A sync may have ended during the pause.
  if (r.sync && r.sync->ends_us <= now_us_) {
    push(now_us_, Due::Kind::Sync, r.member().id().value(), r.start);
  }
  // Handling one of them can stop the process, if its disk fails.
  for (const std::uint64_t id : held) {
    if (r.takes_turns) {
      wait_turn(r, Due{.time_us = now_us_, .subject = id, .kind = Due::Kind::Delivery});
    } else {
      hand_over(id);
    }
  }
}

}  // namespace raftarium::sim
