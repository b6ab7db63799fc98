#include "lab/scenario/given_settings.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "lab/scenario/sites.h"

namespace raftarium::lab {

std::string preset_help() {
  std::vector<std::string> names;
  for (const Preset& preset : presets()) names.emplace_back(preset.name);
  return "Use the dialect, timers, PreVote, CheckQuorum and storage of " + base::listed(names, "or");
}

base::Result<std::vector<SettingChange>> changes_of(const GivenSettings& given,
                                                    const sim::WorldConfig& cluster) {
  std::vector<SettingChange> own;
  for (const std::string& assignment : given.assignments) {
    auto change = parse_setting_change(assignment, cluster);
    if (!change) return change.error();
    const auto is_same = [&](const SettingChange& one) {
      return one.name == change->name && one.server == change->server && one.name != kRoundTripsField;
    };
    if (std::ranges::any_of(own, is_same))
      return base::Error{change->name + ": expected one value, got two"};
    own.push_back(std::move(*change));
  }
  std::vector<SettingChange> changes;
  if (!given.preset.empty()) {
    const auto preset = preset_named(given.preset);
    if (!preset) return preset.error();
    changes = (*preset)->changes;
  }
  for (const bool is_for_all : {true, false}) {
    for (const SettingChange& change : own) {
      if ((change.server == raft::kNone) == is_for_all) changes.push_back(change);
    }
  }
  return changes;
}

}  // namespace raftarium::lab
