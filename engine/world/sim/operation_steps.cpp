// Takes the steps of operations: looks at the cluster at short intervals, and gives the next command when it is ready.

#include <algorithm>
#include <string>
#include <utility>

#include "sim/new_settings.h"
#include "sim/world.h"

namespace raftarium::sim {

namespace {

using raft::NodeId;

constexpr TimeUs kOperatorLooksUs = 10'000;
constexpr TimeUs kRestartTakesUs = 50'000;

// Long enough for an election, or for a leader to give up a transfer.
TimeUs patience_us(const WorldConfig& cluster) {
  TimeUs longest_us = 0;
  for (NodeId node(1); node.value() <= cluster.members; ++node)
    longest_us = std::max(longest_us, cluster.of(node).longest_election_us());
  return 2 * longest_us;
}

Command single_change(NodeId leader, Change::Kind kind, NodeId node) {
  return {.kind = Command::Kind::Reconfigure, .node = leader, .changes = {{kind, node}}};
}

// Takes the value from `own` if `configure` names the setting, so that faults of disks and processes stay.
template <class Value>
void take_if_named(const Command& configure, const char* setting, Value own, Value& into) {
  if (new_setting_field(setting).is_said(configure)) into = own;
}

}  // namespace

void World::begin_operation(const Command& command, std::uint32_t action) {
  if (command.kind == Command::Kind::AddServer && !is_member(command.node)) grow();
  const std::size_t queue = command.kind == Command::Kind::Configure ? kSettingsQueue : kMembershipQueue;
  if (operations_[queue].empty()) push(now_us_, Due::Kind::Operate, queue);
  operations_[queue].push_back({.command = command, .action = action, .led_us = now_us_});
}

void World::give_up(const OperatorTask& operation, std::string why) {
  if (operation.action != 0) failed_operations_.push_back({operation.action, std::move(why)});
}

void World::on_operate(std::size_t queue) {
  std::vector<OperatorTask>& waiting = operations_[queue];
  OperatorTask& operation = waiting.front();
  const Command::Kind kind = operation.command.kind;
  const bool has_ended = kind == Command::Kind::AddServer      ? go_on_adding(operation)
                         : kind == Command::Kind::RemoveServer ? go_on_removing(operation)
                                                               : go_on_configuring(operation);
  const TimeUs wait_us = operation.is_stopped ? kRestartTakesUs : kOperatorLooksUs;
  if (has_ended) {
    waiting.erase(waiting.begin());
    if (waiting.empty()) return;
    waiting.front().led_us = now_us_;
  }
  push(now_us_ + wait_us, Due::Kind::Operate, queue);
}

NodeId World::ready_leader() const {
  const NodeId leads = leader();
  if (leads == raft::kNone) return leads;
  const raft::RawNode& node = member(leads).node();
  const raft::Status status = node.status();
  // A leader that has not demanded a no-op entry has inherited no change.
  const bool knows_its_log = node.applied() == node.last_index() ||
                             node.term_of(node.applied()).term == node.term() ||
                             (config_.has_no_op_on_demand() && status.last_term != node.term());
  const bool is_ready = knows_its_log && status.lead_transferee == raft::kNone &&
                        status.conf_state.voters_outgoing.empty() && status.conf_state.has_voter(leads) &&
                        status.conf_state == newest_configuration();
  return is_ready ? leads : raft::kNone;
}

void World::attempt(OperatorTask& operation, const Command& step, TransferReason reason) {
  const raft::Term term = member(step.node).node().term();
  if (const auto& last = operation.last_attempt; last && last->term == term) {
    const bool is_again = last->step.kind == step.kind && last->step.changes == step.changes;
    const bool may_be_pending =
        last->step.kind == Command::Kind::Reconfigure && member(step.node).node().applied() < last->last;
    if (is_again && (may_be_pending || now_us_ < last->time_us + patience_us(config_))) return;
  }
  execute(step, 0, reason);
  // Its disk may have stopped it.
  const member::Member& asked = member(step.node);
  operation.last_attempt = {step, term, asked.running() ? asked.node().last_index() : raft::Index(),
                            now_us_};
  ++operation.attempts;
}

std::vector<NodeId> World::possible_heirs(NodeId leader) const {
  std::vector<NodeId> heirs = member(leader).node().conf_state().voters;
  std::erase_if(heirs, [&](NodeId voter) {
    return voter == leader || !is_member(voter) || process(voter) != ProcessState::Running ||
           !network().connected(leader, voter) || !network().connected(voter, leader);
  });
  return heirs;
}

bool World::hand_leadership_on(OperatorTask& operation, NodeId from) {
  const raft::RawNode& node = member(from).node();
  std::vector<NodeId> heirs = possible_heirs(from);
  if (heirs.empty()) return false;
  // First those that stay, then those with the longest log. If one does not take over, the next gets its turn.
  const raft::ConfState planned = planned_configuration();
  const auto rank = [&](NodeId voter) {
    return std::pair(planned.has(voter), node.match(voter).value_or(raft::Index()));
  };
  std::ranges::stable_sort(heirs, [&](NodeId a, NodeId b) { return rank(b) < rank(a); });
  attempt(operation,
          {.kind = Command::Kind::Transfer, .node = from, .peer = heirs[operation.attempts % heirs.size()]},
          operation.command.kind == Command::Kind::RemoveServer ? TransferReason::Removal
                                                                : TransferReason::Restart);
  return true;
}

bool World::go_on_adding(OperatorTask& operation) {
  const NodeId leads = ready_leader();
  if (leads == raft::kNone) return false;
  const NodeId added = operation.command.node;
  const raft::RawNode& node = member(leads).node();
  const raft::ConfState now = node.conf_state();
  if (now.has_voter(added)) return true;
  if (!now.has(added)) {
    if (operation.round) {
      give_up(operation, name(added) + " was removed before it became a voter");
      return true;
    }
    attempt(operation, single_change(leads, Change::Kind::AddLearner, added));
    return false;
  }
  if (!operation.round) operation.round = {node.commit(), now_us_};
  const raft::Index match = node.match(added).value_or(raft::Index());
  if (match < operation.round->goal || process(added) != ProcessState::Running) {
    // A learner that does not catch up must not hold up its own removal.
    if (planned_configuration().has(added)) return false;
    give_up(operation, "the removal of " + name(added) + " was requested before it had caught up");
    return true;
  }
  const bool was_quick = now_us_ - operation.round->began_us <= config_.of(leads).longest_election_us();
  if (was_quick || match >= node.commit()) {
    attempt(operation, single_change(leads, Change::Kind::Promote, added));
  } else {
    operation.round = {node.commit(), now_us_};
  }
  return false;
}

bool World::go_on_removing(OperatorTask& operation) {
  const NodeId leads = ready_leader();
  if (leads == raft::kNone) return false;
  const NodeId removed = operation.command.node;
  const raft::ConfState now = member(leads).node().conf_state();
  if (!now.has(removed)) return true;
  if (removed != leads) {
    attempt(operation, single_change(leads, Change::Kind::Remove, removed));
  } else if (now.voters.size() > 1) {
    hand_leadership_on(operation, leads);
  } else {
    refuse(operation.command, base::Error::at("remove_server", name(removed) + " is the last voter"));
    give_up(operation, name(removed) + " is the last voter");
    return true;
  }
  return false;
}

bool World::go_on_configuring(OperatorTask& operation) {
  const Command& command = operation.command;
  const NodeId leads = leader();
  if (leads != raft::kNone) operation.led_us = now_us_;
  if (std::exchange(operation.is_stopped, false) &&
      process(operation.restarting) == ProcessState::Crashed) {
    execute({.kind = Command::Kind::Restart, .node = operation.restarting, .settings = command.settings},
            0);
    operation.led_us = now_us_;
    return command.node != raft::kNone;
  }
  // A cluster without a leader may need the new settings to elect one, so the wait for it is limited.
  const bool is_leaderless = now_us_ > operation.led_us + 2 * patience_us(config_);
  const bool is_rolling = command.node == raft::kNone;
  if (is_rolling && operation.restarting != raft::kNone && !is_leaderless && !is_back(operation))
    return false;
  operation.restarting = raft::kNone;
  operation.round.reset();

  NodeId next;
  for (const NodeId node : members()) {
    const bool is_left = (is_rolling || command.node == node) && !contains(operation.configured, node);
    if (is_left && (next == raft::kNone || next == leads)) next = node;
  }
  if (next == raft::kNone) {
    // Servers that are added later get these settings too, unless they fit only the servers' own.
    if (is_rolling) (void)apply_settings(command, config_);
    return true;
  }
  if (is_rolling) {
    if (leads == raft::kNone && !is_leaderless) return false;
    if (next == leads) {
      if (!operation.handover_us) operation.handover_us = now_us_;
      const bool is_early = now_us_ < *operation.handover_us + patience_us(config_);
      if (is_early && (ready_leader() != leads || hand_leadership_on(operation, leads))) return false;
    }
  }
  return !stop_for_settings(operation, next);
}

bool World::is_back(OperatorTask& operation) const {
  const NodeId node = operation.restarting;
  const NodeId leads = leader();
  if (leads == raft::kNone) return false;
  const raft::RawNode& leading = member(leads).node();
  if (node == leads || !leading.conf_state().has(node)) return true;
  if (!operation.round) operation.round = {leading.commit(), now_us_};
  if (process(node) != ProcessState::Running) return false;
  return member(node).node().leader() == leads && member(node).node().applied() >= operation.round->goal;
}

// Returns false if the server cannot take the settings. A server that is down gets them when it starts.
bool World::stop_for_settings(OperatorTask& operation, NodeId node) {
  const Command& command = operation.command;
  if (config_.own.empty()) config_.own = std::vector<WorldConfig>(config_.members, config_);
  WorldConfig& own = config_.own[static_cast<std::size_t>(node.value() - 1)];
  if (const auto status = apply_settings(command, own); !status) {
    refuse(command, base::Error::at("configure", name(node) + ": " + status.error().message));
    give_up(operation, name(node) + ": " + status.error().message);
    return false;
  }
  operation.configured.push_back(node);
  Replica& r = replica(node);
  r.has_new_settings = true;
  if (operation.action != 0) r.settings_actions.push_back({operation.action, command.node == raft::kNone});
  if (r.process != ProcessState::Crashed) {
    execute({.kind = Command::Kind::Crash,
             .node = node,
             .unsynced = member::Unsynced::Kept,
             .settings = command.settings},
            0);
    operation.restarting = node;
    operation.is_stopped = true;
  }
  set_drift(r, r.drift_ppm);
  take_if_named(command, "sync_min_us", own.sync_min_us, r.disk.sync_min_us);
  take_if_named(command, "sync_mean_us", own.sync_mean_us, r.disk.sync_mean_us);
  // A new tail also replaces what set_disk gave the disk.
  if (config_.has("one_value_per_quantity") &&
      (names_setting(command, "sync_median_us") || names_setting(command, "sync_p99_us"))) {
    r.disk.sync_min_us = own.sync_min_us;
    r.disk.sync_mean_us = own.sync_mean_us;
  }
  choose_sync_tail(r);
  watch_priorities(node);
  compare_lease_settings(node);
  ProcessSettings pace = r.pace;
  take_if_named(command, "step_us", own.step_us, pace.step_us);
  take_if_named(command, "stall_per_million", own.stall_per_million, pace.stall_per_million);
  take_if_named(command, "stall_us", own.stall_us, pace.stall_us);
  use_process(r, pace);
  return true;
}

}  // namespace raftarium::sim
