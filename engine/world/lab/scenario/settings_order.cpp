// The order in which changes of settings apply, and which change overrides which.

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "lab/scenario/cluster_editor.h"
#include "sim/quantities.h"

namespace raftarium::lab {

namespace {

// The same for all spellings of a setting.
std::string_view key_of_change(const SettingChange& change) {
  if (change.name == "election_ticks") return kElectionTimeoutField;
  if (change.name == "heartbeat_ticks") return kHeartbeatField;
  const SettingInfo& info = *setting_named(change.name);
  return info.field != nullptr ? std::string_view(info.field->name) : std::string_view(info.name);
}

// Round trips add up, pair by pair.
bool sets_same_value(const SettingChange& later, const SettingChange& earlier) {
  if (later.name == kElectionTimeoutField && earlier.name == "election_max_ticks") return true;
  return key_of_change(later) == key_of_change(earlier) && later.name != kRoundTripsField;
}

bool switches_off(const SettingChange& change) {
  if (change.name == kSitesField) return change.value.empty() || change.value == "none";
  const auto number = number_setting_in(*setting_named(change.name), base::trimmed(change.value));
  return number && *number == 0;
}

base::Status check_layer(std::span<const SettingChange> layer, const sim::WorldConfig& cluster) {
  for (const SettingChange& one : layer) {
    for (const SettingChange& other : layer) {
      const bool loses_sites = other.name == kSitesField && switches_off(other) &&
                               setting_named(one.name)->kind == SettingInfo::Kind::Sites &&
                               !one.value.empty() && one.value != "none";
      if (one == other || one.server != other.server || !(loses_sites || sets_same_value(other, one)))
        continue;
      if (one.of_preset) return base::Error{"preset: expected one value, got two"};
      return base::Error{describe(one, cluster) + " has no effect, because " + describe(other, cluster) +
                         " overrides it"};
    }
  }
  return {};
}

base::Status check_reaches_a_server(const SettingChange& change, std::span<const SettingChange> of_servers,
                                    const sim::WorldConfig& cluster) {
  std::vector<std::string> overriding;
  for (raft::NodeId server(1); server.value() <= cluster.members; ++server) {
    const auto found = std::ranges::find_if(of_servers, [&](const SettingChange& own) {
      return own.server == server && overrides(own, change);
    });
    if (found == of_servers.end()) return {};
    overriding.push_back(describe(*found, cluster));
  }
  return base::Error{describe(change, cluster) +
                     " has no effect, because every server overrides it: " + base::listed(overriding)};
}

void warn_of_lost_own_values(const sim::WorldConfig& before, std::span<const SettingChange> changes,
                             ResolvedCluster& resolved) {
  std::vector<std::string> lost;
  for (const SettingChange& own : own_changes(before)) {
    const auto names_server = [&](const SettingChange& one) {
      return one.server == own.server && overrides(one, own);
    };
    if (own.server.value() <= resolved.cluster.members && std::ranges::none_of(changes, names_server) &&
        setting_value(resolved.cluster, own.name, own.server) != own.value)
      lost.push_back(describe(own, before));
  }
  if (!lost.empty())
    resolved.warnings.push_back("the settings for all servers replace the scenario's " +
                                base::listed(lost));
}

}  // namespace

std::string describe(const SettingChange& change, const sim::WorldConfig& cluster) {
  return base::text(change.server == raft::kNone ? "" : cluster.names.of(change.server) + '.', change.name,
                    '=', base::printable(base::beginning(change.value, 60)));
}

bool overrides(const SettingChange& later, const SettingChange& earlier) {
  if (sets_same_value(later, earlier)) return true;
  const std::string_view is = key_of_change(later);
  const std::string_view was = key_of_change(earlier);
  if (is == "latency") return was.starts_with("latency");
  if (was == "latency") return is == sim::kLatencyQuantity.median.field && !switches_off(later);
  return std::ranges::any_of(sim::kQuantities, [&](const sim::Quantity& quantity) {
    if (is == quantity.median.field) return quantity.is_plain(was) && !switches_off(later);
    // Beside a new jitter, the median lives on as the minimum.
    return is == quantity.min.field ? quantity.is_tail(was)
                                    : is == quantity.jitter.field && was == quantity.p99.field;
  });
}

std::vector<SettingChange> own_changes(const sim::WorldConfig& cluster) {
  std::vector<SettingChange> changes;
  if (cluster.own.empty()) return changes;
  sim::WorldConfig uniform = cluster;
  uniform.own.clear();
  for (const SettingDifference& one : setting_differences(cluster, uniform)) {
    const std::string& name = one.setting->name;
    if (!is_replaced(*one.setting, cluster, one.server))
      changes.push_back({name, setting_value(cluster, name, one.server), one.server});
  }
  return changes;
}

base::Result<ResolvedCluster> resolve_settings(const sim::WorldConfig& cluster,
                                               std::span<const SettingChange> changes, SettingRules rules) {
  std::vector<SettingChange> of_preset;
  std::vector<SettingChange> of_cluster;
  std::vector<SettingChange> of_servers;
  for (const SettingChange& change : changes) {
    if (setting_named(change.name) == nullptr) return unknown_setting(change.name);
    (change.of_preset               ? of_preset
     : change.server == raft::kNone ? of_cluster
                                    : of_servers)
        .push_back(change);
  }
  ClusterEditor editor(cluster, rules);
  if (rules == SettingRules::Former) {
    if (const auto status = editor.apply(changes); !status) return status.error();
    return std::move(editor).finish();
  }
  // Links come from others, and each change is compared with all others.
  constexpr std::size_t kMaxChanges = 500;
  if (changes.size() > kMaxChanges)
    return base::Error{base::text("expected at most ", kMaxChanges, " settings, got ", changes.size())};
  for (const std::vector<SettingChange>* layer : {&of_preset, &of_cluster, &of_servers}) {
    if (const auto status = check_layer(*layer, cluster); !status) return status.error();
    if (const auto status = editor.apply(*layer); !status) return status.error();
  }
  auto resolved = std::move(editor).finish();
  if (!resolved) return resolved;
  for (const SettingChange& change : of_cluster) {
    if (const auto status = check_reaches_a_server(change, of_servers, resolved->cluster); !status)
      return status.error();
  }
  warn_of_lost_own_values(cluster, changes, *resolved);
  return resolved;
}

base::Result<ResolvedCluster> as_stored(base::Result<ResolvedCluster> current,
                                        base::Result<ResolvedCluster> former) {
  if (!former || (current && current->cluster.has("one_value_per_quantity"))) return current;
  if (!current) {
    former->warnings.push_back(current.error().message +
                               "; the settings are read as earlier versions read them");
  } else if (const std::string then = describe_differences(former->cluster, current->cluster);
             !then.empty()) {
    former->warnings.push_back(base::text(
        "with a scenario of version ", former->cluster.version, " these settings give ", then, "; version ",
        kScenarioVersion, " gives ", describe_differences(current->cluster, former->cluster)));
  }
  return former;
}

base::Result<sim::WorldConfig> with_settings(const sim::WorldConfig& cluster,
                                             std::span<const SettingChange> changes) {
  auto resolved = resolve_settings(cluster, changes);
  if (!resolved) return resolved.error();
  return std::move(resolved->cluster);
}

}  // namespace raftarium::lab
