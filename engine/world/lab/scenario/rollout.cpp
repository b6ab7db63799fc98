#include "lab/scenario/rollout.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "sim/kept_settings.h"
#include "sim/network.h"
#include "sim/new_settings.h"
#include "sim/quantities.h"
#include "sim/timers.h"

namespace raftarium::lab {

namespace {

// Whether the setting changes this field of set_link.
bool changes_link_field(const SettingInfo& info, std::string_view field) {
  if (info.name == "latency") return field.starts_with("latency_");
  return info.field != nullptr && field == info.field->name;
}

bool is_link_setting(const SettingInfo& info) {
  const auto& fields = sim::fields_of(sim::Command::Kind::SetLink);
  return std::ranges::any_of(
      fields, [&](const sim::ActionField& has) { return changes_link_field(info, has.field->name); });
}

base::Error fixed_at_start(const SettingInfo& info) {
  const bool is_membership = info.name == "members" || info.name == "learners" || info.name == "spares";
  return {info.name + (is_membership ? ": a running cluster changes by adding and removing servers"
                                     : ": a running cluster cannot change this; apply it from the start")};
}

sim::Command set_link_for(const std::vector<const SettingInfo*>& changed, const sim::WorldConfig& after) {
  sim::Command command{.kind = sim::Command::Kind::SetLink, .link = sim::usual_link(after)};
  if (!after.has("partial_settings")) return command;
  for (const sim::ActionField& has : sim::fields_of(command.kind)) {
    const auto changes_it = [&](const SettingInfo* info) {
      return changes_link_field(*info, has.field->name);
    };
    if (!sim::is_setting(command.kind, *has.field) || std::ranges::any_of(changed, changes_it)) continue;
    has.field->set(command, 0);
    sim::keep(command, has);
  }
  return command;
}

void add_new_setting(const SettingInfo& info, const sim::WorldConfig& server, sim::Command& configure) {
  const auto set = [&](const char* name, std::int64_t value) {
    sim::new_setting_field(name).set(configure, value);
  };
  if (info.field != nullptr) return set(info.field->name, info.field->get(server));
  if (info.name == sim::kHeartbeatField) return set(sim::kNewHeartbeat, sim::heartbeat_of(server));
  const sim::ElectionTimeout election = sim::election_of(server);
  set(sim::kNewElectionTimeout, election.min_us);
  if (election.max_us > 0) set(sim::kNewElectionTimeoutMax, election.max_us);
}

// A world of an earlier version changes only what the action names.
void add_implied_settings(const sim::WorldConfig& before, const sim::WorldConfig& after,
                          sim::Command& configure) {
  for (const sim::Setting& field : sim::settings()) {
    const bool is_implied = sim::kSyncQuantity.is_plain(field.name) ||
                            sim::kSyncQuantity.is_tail(field.name) ||
                            std::string_view(field.name) == "tick_us";
    if (is_implied && field.get(before) != field.get(after))
      sim::new_setting_field(field.name).set(configure, field.get(after));
  }
}

}  // namespace

base::Result<std::vector<sim::Command>> rollout_of(const sim::WorldConfig& now,
                                                   std::span<const SettingChange> changes) {
  std::vector<sim::Command> commands;
  if (changes.empty()) return commands;
  const raft::NodeId server = changes.front().server;
  for (const SettingChange& change : changes) {
    if (change.server != server)
      return base::Error{"expected changes of one server or of all, got a mixture"};
    const SettingInfo* info = setting_named(change.name);
    if (info != nullptr && !info->per_server && !is_link_setting(*info)) return fixed_at_start(*info);
  }
  const auto after = with_settings(now, changes);
  if (!after) return after.error();
  std::vector<const SettingInfo*> of_links;
  sim::Command configure{.kind = sim::Command::Kind::Configure, .node = server};
  for (const SettingChange& change : changes) {
    const SettingInfo& info = *setting_named(change.name);
    if (info.per_server) {
      add_new_setting(info, server == raft::kNone ? *after : after->of(server), configure);
    } else {
      of_links.push_back(&info);
    }
  }
  if (!now.has("one_value_per_quantity"))
    add_implied_settings(server == raft::kNone ? now : now.of(server),
                         server == raft::kNone ? *after : after->of(server), configure);
  if (!of_links.empty()) commands.push_back(set_link_for(of_links, *after));
  if (!configure.settings.empty()) commands.push_back(std::move(configure));
  return commands;
}

std::size_t most_servers(const Scenario& scenario) {
  const auto added = std::ranges::count_if(

      scenario.actions,
      [](const Action& action) { return action.command.kind == sim::Command::Kind::AddServer; });
  return std::min(sim::kMaxMembers, scenario.cluster.members + static_cast<std::size_t>(added));
}

}  // namespace raftarium::lab
