#include "viz/app/document/changed_settings.h"

#include <algorithm>
#include <utility>

#include "lab/scenario/settings.h"

namespace raftarium::viz {

// The links are slow enough for the labels of messages to be read. Their jitter lets replies arrive one by one, so that
// the majority is a moment of its own. The timeouts are spread so widely that few votes split, and with this seed the
// first one comes early.
lab::Scenario first_cluster() {
  return lab::parse_scenario("new_cluster.json",
                             R"({"raftarium": 8, "title": "Your cluster", "seed": 86, "duration": "10s",
"cluster": {"dialect": "paper", "latency_min": "50ms", "latency_mean": "15ms", "election_timeout": ["400ms", "2400ms"],
"heartbeat": "200ms", "request_timeout": "1s", "client_failover": true}})")
      .value();
}

const std::vector<std::string>& ChangedSettings::follow(
    const lab::Timeline& timeline, bool is_built_in, const std::shared_ptr<const sim::WorldConfig>& now) {
  if (now == nullptr || std::exchange(seen_, now) == now) return names_;
  const auto add = [&](const lab::SettingInfo& setting) {
    const auto is_same = [&](const std::string& name) {
      return name == setting.name ||
             (setting.kind == lab::SettingInfo::Kind::Rule &&
              lab::setting_named(name)->kind == setting.kind);  // the rules share a chip
    };
    if (std::ranges::none_of(names_, is_same)) names_.push_back(setting.name);
  };
  const sim::WorldConfig& start = timeline.scenario().cluster;
  for (const lab::SettingDifference& one : lab::setting_differences(start, timeline.original().cluster)) {
    if (!lab::is_replaced(*one.setting, start, one.server)) add(*one.setting);
  }
  static const sim::WorldConfig kFirst = first_cluster().cluster;
  for (const lab::SettingDifference& one : lab::setting_differences(*now, lab::default_of_dialect(*now))) {
    const lab::SettingInfo& setting = *one.setting;
    // The stage shows the servers and their logs. A built-in scenario tunes its cluster, and is about these at most.
    const bool is_notable =
        is_built_in ? setting.name == "pre_vote" || setting.name == "check_quorum" || setting.name == "bugs"
                    : setting.name != "seed" && setting.name != "members" &&
                          setting.kind != lab::SettingInfo::Kind::Logs;
    if (is_notable && !lab::is_replaced(setting, *now, one.server) &&
        lab::setting_text(*now, setting.name, one.server) != lab::setting_text(kFirst, setting.name))
      add(setting);
  }
  if (!is_built_in && lab::setting_text(*now, "dialect") != lab::setting_text(kFirst, "dialect"))
    add(*lab::setting_named("dialect"));
  return names_;
}

}  // namespace raftarium::viz
