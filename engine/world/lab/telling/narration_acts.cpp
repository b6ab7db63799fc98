// Describes commands and their effects on the servers.

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "lab/telling/action_words.h"
#include "lab/telling/ground_truth.h"
#include "lab/telling/narration_parts.h"
#include "sim/fields.h"
#include "sim/kept_settings.h"
#include "sim/new_settings.h"
#include "sim/read_names.h"
#include "sim/torn_write.h"

namespace raftarium::lab {

namespace {

using base::text;

std::string sync_text(const sim::DiskSettings& disk) {
  if (disk.sync_min_us + disk.sync_mean_us == 0) return "A sync takes no time.";
  if (disk.sync_mean_us == 0) return text("A sync takes ", duration_text(disk.sync_min_us), ".");
  return text("A sync takes ", duration_text(disk.sync_min_us), " plus ", duration_text(disk.sync_mean_us),
              " of mean jitter.");
}

std::string latency_text(const sim::LinkSettings& link) {
  const std::string least = duration_text(link.latency_min_us);
  const std::string jitter = duration_text(link.latency_mean_us);
  if (link.latency_min_us == 0)
    return link.latency_mean_us == 0 ? "No latency." : text("Latency ", jitter, " on average.");
  return link.latency_mean_us == 0 ? text("Latency ", least, ".")
                                   : text("Latency ", least, " plus ", jitter, " of mean jitter.");
}

// Adding a voter as a learner demotes it.
std::string changes_text(const sim::World& world, const sim::Command& command) {
  const raft::ConfState present = world.member(command.node).status().conf_state;
  std::string list;
  for (const sim::Change& change : command.changes) {
    const bool demotes = change.kind == sim::Change::Kind::AddLearner && present.has_voter(change.node);
    list += text(list.empty() ? "" : ", ", demotes ? "demote" : sim::describe(change.kind), ' ',
                 world.name(change.node), demotes ? " to learner" : "");
  }
  return list;
}

// Explains why majorities before and after the change overlap.
std::string why_safe(const sim::Command& command) {
  const auto& changes = command.changes;
  if (changes.size() > 1 || command.transition != raft::ConfChangeTransition::Auto)
    return "In between, the configuration is joint: old and new voters each need a majority.";
  if (changes.front().kind == sim::Change::Kind::AddLearner)
    return "A learner receives every entry, but does not count towards a majority.";
  return "At most one voter is added or removed, so old and new majorities overlap.";
}

// Members that are in none of the groups form a side of their own.
std::vector<std::vector<raft::NodeId>> sides_of(const sim::World& world, const sim::Command& command) {
  std::vector<std::vector<raft::NodeId>> sides = command.groups;
  std::vector<raft::NodeId> others;
  for (const raft::NodeId node : world.members()) {
    if (std::none_of(sides.begin(), sides.end(),
                     [&](const auto& side) { return raft::contains(side, node); }))
      others.push_back(node);
  }
  if (!others.empty()) sides.push_back(std::move(others));
  return sides;
}

// The value of a field, for people.
std::string value_text(const sim::Field& field, const sim::Command& command) {
  if (field.type == sim::FieldType::Time) return duration_text(field.get(command));
  if (field.type == sim::FieldType::Chance)
    return percent_text(static_cast<std::uint64_t>(field.get(command)));
  return sim::value_of(field, command);
}

// A setting in the story's words. Its value stands between `before` and `after`.
struct SettingWords {
  std::string_view field;
  const char* before;
  const char* after;
  const char* if_zero = nullptr;  // if that reads differently
};

constexpr SettingWords kSettingWords[] = {
    {"latency_min_us", "the minimum latency is ", ""},
    {"latency_mean_us", "the mean jitter is ", ""},
    {"loss_per_million", "", " of the messages are lost at random", "no message is lost at random"},
    {"duplicate_per_million", "", " of the messages arrive twice", "no message arrives twice"},
    {"replay_per_million", "with ", " of the messages, an older one is delivered again",
     "no older message is delivered again"},
    {"clogged", "the links hold messages", "", "the links do not hold messages"},
    {"bytes_per_second", "a link carries ", " bytes a second",
     "a link carries any number of bytes a second"},
    {"sync_min_us", "a sync takes at least ", ""},
    {"sync_mean_us", "the mean sync jitter is ", ""},
    {"full", "the disks are full", "", "the disks are not full"},
    {"syncs_lie", "every fsync lies", "", "fsync does not always lie"},
    {"step_us", "each step takes ", ""},
    {"stall_per_million", "", " of the steps stall", "no step stalls"},
    {"stall_us", "a stall lasts ", ""},
};

std::string setting_text(const sim::Field& field, const sim::Command& command) {
  const std::string value = field.type == sim::FieldType::Truth ? "" : value_text(field, command);
  for (const SettingWords& words : kSettingWords) {
    if (words.field != field.name) continue;
    return field.get(command) == 0 && words.if_zero != nullptr ? words.if_zero
                                                               : text(words.before, value, words.after);
  }
  for (const sim::DiskChance& chance : sim::kDiskChances) {
    if (std::string_view(chance.field) == field.name) return text(value, " of the ", chance.many);
  }
  return text(field.name, " is ", value);
}

// "the least latency is 5 ms; no message arrives twice"
std::string changed_settings_text(const sim::Command& command) {
  std::string list;
  for (const sim::ActionField& has : sim::fields_of(command.kind)) {
    if (sim::is_setting(command.kind, *has.field) && !sim::keeps(command, has))
      list += text(list.empty() ? "" : "; ", setting_text(*has.field, command));
  }
  return list;
}

template <class Is>
bool is_any_link(const sim::World& world, const Is& is) {
  for (const raft::NodeId from : world.members()) {
    for (const raft::NodeId to : world.members()) {
      if (from != to && is(from, to)) return true;
    }
  }
  return false;
}

const char* about_way_back(const sim::World& world, const sim::Command& cut) {
  if (!world.network().connected(cut.peer, cut.node)) return "The other direction is cut too.";
  return delivers(world, cut.peer, cut.node)
             ? "The other direction still works."
             : "The other direction is not cut, but delivers nothing either.";
}

std::string loss_text(const sim::World& world, const sim::Command& set) {
  const bool is_cut = is_any_link(world, [&](raft::NodeId from, raft::NodeId to) {
    return (set.node == raft::kNone || set.node == from) && (set.peer == raft::kNone || set.peer == to) &&
           !world.network().connected(from, to);
  });
  const char* const cut = "A link that is cut stays cut.";
  if (set.link.loss_per_million == 0) return is_cut ? cut : "No message is lost.";
  return text(percent_text(set.link.loss_per_million), " of the messages are lost.", is_cut ? " " : "",
              is_cut ? cut : "");
}

// Uses the words in the action's row.
Told about_row(const sim::World& world, const sim::Command& command) {
  const sim::ActionRow& row = sim::row_of(command.kind);
  return {sim::in_words(row.what, command, value_text, world.config().names),
          sim::in_words(row.why, command, value_text, world.config().names)};
}

// Healing ends cuts and clogs, but not losses.
Told about_healing(const sim::World& world, const sim::Command& command) {
  Told told = about_row(world, command);
  const bool still_loses = is_any_link(world, [&](raft::NodeId from, raft::NodeId to) {
    return sim::heals(command, from, to) && !delivers(world, from, to);
  });
  if (!still_loses) return told;
  told.what = command.kind == sim::Command::Kind::HealAll
                  ? "The network is healed, but some links still lose every message."
                  : text("The link ", world.name(command.node), "→", world.name(command.peer),
                         " is healed, but still loses every message.");
  return told;
}

Told about_operator(const sim::World& world) {
  if (!world.is_operator_busy()) return {"The operator has nothing more to do.", ""};
  const std::string awaited = world.awaited_by_operator();
  return {"The operator looks at the cluster again.",
          awaited.empty() ? "" : text("It waits for ", awaited, '.')};
}

Told about_removal(const sim::World& world, raft::NodeId node) {
  Told told{text(world.name(node), " will leave the cluster."),
            node == world.leader() ? "It is the leader, so it transfers leadership first." : ""};
  const raft::ConfState planned = world.planned_configuration();
  if (!world.has_working_majority(planned)) {
    told.why += text(told.why.empty() ? "" : " ", "Warning: no majority of the remaining voters (",
                     names(world, planned.voters), ") is running and connected.");
  }
  return told;
}

// A last record that was damaged earlier looks torn too.
bool has_torn_a_record(const sim::World& world, raft::NodeId node) {
  using sim::Fault;
  for (const Fault fault : {Fault::Damaged, Fault::Zeroed, Fault::Misdirected}) {
    if (world.faults().of(fault) > 0) return false;
  }
  return sim::has_torn_tail(*world.disk(node));
}

Told about_crash(const sim::World& world, const sim::Command& command) {
  const std::string who = world.name(command.node);
  if (!command.settings.empty())
    return {text(who, " is shut down to apply its new settings."),
            "Its memory is lost; unsynced writes survive in the page cache."};
  if (command.unsynced == member::Unsynced::Torn)
    return {text(who, " loses power."),
            has_torn_a_record(world, command.node)
                ? "It was in the middle of a write, so the last record on its disk is torn."
                : "If it was writing to its disk, any part of that write may be lost."};
  if (command.unsynced == member::Unsynced::Kept)
    return {text(who, "'s process is killed."),
            "Its memory is lost; unsynced writes survive in the page cache."};
  return {text(who, " crashes."), "Its memory is lost; only synced writes survive."};
}

bool may_use_lease(const sim::World& world, const sim::Request& request) {
  return request.is_read() &&
         (request.mode == member::ReadMode::Lease || world.config().of(request.at).lease_reads);
}

// What the server that is asked will do with the request.
std::string prospect_of(const sim::World& world, const Memory& memory, const sim::Request& request) {
  if (std::string obstacle = obstacle_at(world, request.at, request); !obstacle.empty()) return obstacle;
  if (!request.is_linearizable())
    return "That server answers from its own state, and asks nobody. A local read is serializable, not linearizable.";
  const raft::RawNode& core = world.member(request.at).node();
  const std::string who = world.name(request.at);
  if (core.role() != raft::Role::Leader) {
    if (!request.is_read() || !world.config().uses(raft::DialectOption::ForwardRequests))
      return who + " is not the leader.";
    const std::string waits = why_follower_waits(world, request.at, raft::kMaxIndex);
    return text(who, " is not the leader, so it needs a leader's commit index first.",
                waits.empty() ? "" : " ", waits);
  }
  if (!request.is_read()) {
    return core.status().lead_transferee == raft::kNone
               ? "A leader appends each write to its log, and sends it to the followers."
               : "";
  }
  if (!follows_raft(world)) return "";
  if (core.term_of(core.commit()).term != core.term())
    return who + " has committed nothing in its term, so the read waits for its first commit (§8).";
  if (!may_use_lease(world, request))
    return "Before a leader answers a linearizable read, a majority must confirm that it still leads.";
  if (!core.has_lease()) return why_no_lease(world, memory, request.at, request);
  return text("While its lease lasts, ", who, " serves a linearizable read without asking the others.");
}

Told about_kind(const sim::World& world, const Memory& memory, const sim::Command& command) {
  using Kind = sim::Command::Kind;
  const std::string who = world.name(command.node);
  switch (command.kind) {
    case Kind::Put:
    case Kind::Delete:
    case Kind::Read:
    case Kind::Swap: {
      const sim::Request& request = world.requests().back();
      return {text("A client asks ", world.name(request.at), " to ", request_text(request), "."),
              prospect_of(world, memory, request)};
    }
    case Kind::Load:
      return {
          command.load.open
              ? text("Clients begin to send ", counted(command.load.count, "request", "requests"),
                     ", without waiting for replies.")
              : text(command.load.clients, command.load.clients == 1 ? " client begins" : " clients begin",
                     " to send ", counted(command.load.count, "request", "requests"),
                     ", each after the previous reply."),
          text(command.load.open ? "One every " : "A client pauses for ",
               duration_text(command.load.every_us),
               command.load.open ? " on average; " : " after each reply; ",
               percent_text(command.load.reads_per_million), " are reads (",
               sim::name_of_read(command.mode), ").")};
    case Kind::Nemesis:
      return {text("Random faults begin: ", counted(command.nemesis.strikes, "fault", "faults"),
                   " will be injected."),
              text("One fault every ", duration_text(command.nemesis.between_us),
                   " on average, undone after ", duration_text(command.nemesis.lasts_us),
                   " on average. A majority keeps running, so committed entries survive.")};
    case Kind::AddServer:
      return {text(who, " will join the cluster."),
              "It becomes a learner first, and a voter once it has caught up."};
    case Kind::RemoveServer:
      return about_removal(world, command.node);
    case Kind::Operate:
      return about_operator(world);
    case Kind::Configure:
      if (command.node == raft::kNone) {
        return {text("A rolling restart is requested, with new settings: ",
                     new_settings_in_words(command.settings), "."),
                "Followers go first, one at a time, and each catches up before the next one stops."};
      }
      return {text(who, " will restart with new settings: ", new_settings_in_words(command.settings), "."),
              "A server reads its settings when it starts."};
    case Kind::Crash: {
      Told told = about_crash(world, command);
      told.why += about_unsynced_snapshot(world, memory, command.node);
      return told;
    }
    case Kind::Restart:
      return about_restart(world, memory, command);
    case Kind::Cut:
      return {text("The link ", who, "→", world.name(command.peer), " is cut."),
              about_way_back(world, command)};
    case Kind::Heal:
    case Kind::HealAll:
      return about_healing(world, command);
    case Kind::Drop:
    case Kind::Delay:
    case Kind::Duplicate:
    case Kind::Deliver:
    case Kind::Retry:
    case Kind::Decide:
      return about_message_action(world, command);
    case Kind::Partition: {
      std::string sides;
      for (const auto& group : sides_of(world, command))
        sides += (sides.empty() ? "" : " | ") + names(world, group);
      return {text("The network is partitioned: ", sides, "."), "No messages pass between the groups."};
    }
    case Kind::Drift:
      if (command.drift_ppm == 0) return {text(who, "'s clock no longer drifts."), ""};
      if (command.drift_ppm <= -1'000'000)
        return {text(who, "'s clock stops."), "Its timers never expire."};
      return {
          text(who, "'s clock runs ", command.drift_ppm > 0 ? "fast" : "slow", ", by ",
               percent_text(static_cast<std::uint64_t>(std::max(command.drift_ppm, -command.drift_ppm))),
               "."),
          "Raft's safety does not depend on clocks; only lease reads do."};
    case Kind::SetDisk:
      return {command.node == raft::kNone ? std::string("The settings of every disk change.")
                                          : text(who, "'s disk settings change."),
              sync_text(command.disk)};
    case Kind::FailDisk:
      return {text("The next ", storage::describe(command.disk_op), " of ", who,
                   "'s disk will fail: ", storage::describe(command.disk_fault), "."),
              ""};
    case Kind::Damage:
      return about_damage(world, command);
    case Kind::Reconfigure:
      return {text(who, " is told to change the configuration: ", changes_text(world, command), "."),
              why_safe(command)};
    case Kind::SetProcess: {
      const std::string whose = command.node == raft::kNone ? "Every process" : text(who, "'s process");
      if (command.process.is_slow()) return {text(whose, " becomes slow."), ""};
      return {text(whose, " runs at full speed."), "Each step takes no time."};
    }
    case Kind::SetLink:
      return {command.node == raft::kNone
                  ? std::string("Every link changes.")
                  : text("The link ", who, "→", world.name(command.peer), " changes."),
              text(latency_text(command.link), " ", loss_text(world, command))};
    default:
      return about_row(world, command);
  }
}

}  // namespace

std::string shortfall_of_reach(const sim::World& world, raft::NodeId node) {
  if (world.process(node) != sim::ProcessState::Running || !follows_raft(world) ||
      reaches_majority(world, node))
    return "";
  const raft::ConfState& own = world.member(node).node().conf_state();
  if (!own.voters_outgoing.empty()) return "does not reach a majority of both the old and the new voters.";
  const auto reached = std::count_if(own.voters.begin(), own.voters.end(),
                                     [&](raft::NodeId voter) { return reaches(world, node, voter); });
  return text("reaches only ", reached, " of ", own.voters.size(), " voters, and needs ",
              own.voters.size() / 2 + 1, ".");
}

std::string obstacle_at(const sim::World& world, raft::NodeId node, const sim::Request& request) {
  const std::string who = world.name(node);
  if (world.process(node) != sim::ProcessState::Running)
    return who + (world.process(node) == sim::ProcessState::Paused ? " is paused." : " is down.");
  if (world.config().of(node).blocking_storage &&
      world.sync_ends_us(node).value_or(0) > world.now_us() + world.config().request_timeout_us / 2)
    return who + " is blocked by a disk sync.";
  if (!request.is_linearizable() || may_use_lease(world, request) ||
      world.member(node).node().role() != raft::Role::Leader)
    return "";
  const std::string shortfall = shortfall_of_reach(world, node);
  if (shortfall.empty()) return "";
  return text(who, request.is_read() ? " cannot confirm that it still leads: it " : " cannot commit: it ",
              shortfall);
}

std::string why_transfer(const sim::World& world, const sim::Event& event) {
  const std::string who = world.name(event.node);
  if (event.transfer_reason == sim::TransferReason::Removal) return who + " is about to be removed.";
  if (event.transfer_reason == sim::TransferReason::Restart)
    return who + " is next in the rolling restart.";
  return text(world.name(event.peer), " is preferred as leader: it has priority ",
              world.config().of(event.peer).priority, ", and ", who, " has priority ",
              world.config().of(event.node).priority, ".");
}

Told about_act(const sim::World& world, const Memory& memory, const sim::Command& command) {
  Told told = about_kind(world, memory, command);
  told.why = sim::with_fields(std::move(told.why), command, value_text, world.config().names);
  if (command.kind == sim::Command::Kind::SetLink &&
      (command.node == raft::kNone) != (command.peer == raft::kNone)) {
    told.what = command.peer == raft::kNone
                    ? text("Every link from ", world.name(command.node), " changes.")
                    : text("Every link to ", world.name(command.peer), " changes.");
  }
  // The world has filled in kept settings, unless they differ among the links, disks or processes.
  if (command.kept == 0) return told;
  if (command.kind == sim::Command::Kind::SetProcess) told.what = "Every process changes.";
  told.why = text("Only this changes: ", changed_settings_text(command), ".");
  return told;
}

}  // namespace raftarium::lab
