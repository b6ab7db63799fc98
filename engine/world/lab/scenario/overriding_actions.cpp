#include "lab/scenario/overriding_actions.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/text.h"
#include "lab/scenario/scenario_words.h"
#include "sim/kept_settings.h"
#include "sim/new_settings.h"

namespace raftarium::lab {

namespace {

// A rolling restart takes time, and clients keep the cluster's latency.
bool leaves_no_effect(const Action& action, const SettingChange& set, const SettingChange& given) {
  const sim::Command& command = action.command;
  return action.at_us == 0 && !action.when && command.kind != sim::Command::Kind::Configure &&
         (command.node == raft::kNone || command.node == given.server) && command.peer == raft::kNone &&
         !given.name.starts_with("latency") && overrides(set, given);
}

}  // namespace

std::vector<SettingChange> settings_of_action(const Action& action) {
  const sim::Command& command = action.command;
  std::vector<SettingChange> all;
  const auto add = [&](std::string_view field, std::int64_t value) {
    const bool is_time = field.ends_with("_us");
    const std::string name = is_time ? name_with_unit(field) : std::string(field);
    if (action.skip.empty() && setting_named(name) != nullptr)
      all.push_back({name, base::text(value, is_time ? "us" : "")});
  };
  for (const sim::NewSetting& setting : command.settings)
    add(sim::new_setting_fields()[setting.field].name, setting.value);
  for (const sim::ActionField& has : sim::fields_of(command.kind)) {
    if (sim::is_setting(command.kind, *has.field) && !sim::keeps(command, has))
      add(has.field->name, has.field->get(command));
  }
  return all;
}

base::Result<std::vector<std::string>> check_against_actions(const Scenario& scenario,
                                                             std::span<const SettingChange> given) {
  std::vector<std::string> warnings;
  for (const SettingChange& change : given) {
    for (std::size_t i = 0; i < scenario.actions.size(); ++i) {
      const Action& action = scenario.actions[i];
      const raft::NodeId node = action.command.node;
      const bool names_server = node != raft::kNone && node.value() <= sim::kMaxMembers;
      if (names_server && change.server != raft::kNone && change.server != node) continue;
      const std::vector<SettingChange> all = settings_of_action(action);
      const auto set = std::ranges::find_if(
          all, [&](const SettingChange& one) { return overrides(one, change) || overrides(change, one); });
      if (set == all.end()) continue;
      const std::string what = describe(change, scenario.cluster);
      if (scenario.cluster.has("one_value_per_quantity") && leaves_no_effect(action, *set, change))
        return base::Error{base::text(what, " has no effect, because action ", i + 1, " sets ", set->name,
                                      " at the start")};
      const bool is_for_all = node == raft::kNone && action.command.peer == raft::kNone;
      warnings.push_back(base::text(
          "action ", i + 1, " sets ", set->name, action.when ? "" : " at " + base::seconds(action.at_us),
          ", and overrides ", what, is_for_all ? "" : " in part of the cluster", " from then on"));
      break;
    }
  }
  return warnings;
}

}  // namespace raftarium::lab
