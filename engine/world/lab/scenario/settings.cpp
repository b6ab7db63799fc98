// Reads changes of settings, and applies them to a cluster.

#include "lab/scenario/settings.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <optional>
#include <utility>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "json/did_you_mean.h"
#include "json/field_reader.h"
#include "json/json_number.h"
#include "lab/scenario/scenario_parts.h"
#include "lab/scenario/sites.h"
#include "lab/scenario/timers.h"

namespace raftarium::lab {

namespace {

std::vector<std::string_view> parts_between(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t end = std::min(text.find(separator, at), text.size());
    parts.push_back(base::trimmed(text.substr(at, end - at)));
    at = end + 1;
  }
  return parts;
}

base::Error not_as_expected(const std::string& expected, std::string_view got) {
  return {"expected " + expected + ", got \"" + base::printable(std::string(base::beginning(got, 40))) +
          '"'};
}

// Reads "1.5" as 1.5 times 10^`zeros`. Returns nullopt if that is not an integer from 0 to 2^62.
std::optional<std::int64_t> scaled_integer(std::string_view text, int zeros) {
  text = base::trimmed(text);
  if (text.find_first_of("0123456789") == std::string_view::npos ||
      text.find_first_not_of("0123456789.") != std::string_view::npos || text.find('.') != text.rfind('.'))
    return std::nullopt;
  const auto part = json::integer_part(base::text(text, 'e', zeros));
  if (!part || part->has_fraction || part->magnitude > std::uint64_t{1} << 62U) return std::nullopt;
  return static_cast<std::int64_t>(part->magnitude);
}

std::optional<std::int64_t> bytes_in(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, unsigned>, 4> kUnits{
      {{"GiB", 30}, {"MiB", 20}, {"KiB", 10}, {"B", 0}}};
  for (const auto& [unit, bits] : kUnits) {
    if (!text.ends_with(unit)) continue;
    const auto count = scaled_integer(text.substr(0, text.size() - unit.size()), 0);
    return count && *count < std::int64_t{1} << 31 ? std::optional(*count << bits) : std::nullopt;
  }
  return scaled_integer(text, 0);
}

base::Result<std::int64_t> time_setting_in(const SettingInfo& info, std::string_view text) {
  auto time_us = text == "0" ? base::Result<std::int64_t>(0) : base::parse_duration(text);
  if (!time_us || (*time_us >= info.least && *time_us <= info.most)) return time_us;
  return not_as_expected(base::format_duration(info.least) + " to " + base::format_duration(info.most),
                         text);
}

// For settings that are a single number.
base::Result<std::int64_t> number_setting_in(const SettingInfo& info, std::string_view text) {
  using Kind = SettingInfo::Kind;
  if (info.kind == Kind::Time) return time_setting_in(info, text);
  if (info.kind == Kind::Switch) {
    if (text == "true" || text == "on") return std::int64_t{1};
    if (text == "false" || text == "off") return std::int64_t{0};
    return not_as_expected("true or false", text);
  }
  if (info.kind == Kind::Word) {
    const auto found = std::find(info.choices.begin(), info.choices.end(), text);
    if (found == info.choices.end()) return not_as_expected(base::listed(info.choices, "or"), text);
    return static_cast<std::int64_t>(found - info.choices.begin());
  }
  const bool is_percent = info.kind == Kind::Chance && text.ends_with('%');
  const auto number = is_percent                 ? scaled_integer(text.substr(0, text.size() - 1), 4)
                      : info.kind == Kind::Bytes ? bytes_in(text)
                                                 : scaled_integer(text, 0);
  if (number && *number >= info.least && *number <= info.most) return *number;
  return not_as_expected(info.kind == Kind::Chance
                             ? "0% to 100%, or an integer up to 1000000"
                             : base::text("an integer from ", info.least, " to ", info.most),
                         text);
}

// Also reads a range as setting_text() shows it: "150–300 ms".
base::Result<ElectionTimeout> election_timeout_in(const SettingInfo& info, std::string_view text) {
  for (const std::string_view dash : {"..", "–", "-"}) {
    const std::size_t at = text.find(dash, 1);
    if (at == std::string_view::npos) continue;
    std::string first(base::trimmed(text.substr(0, at)));
    const std::string_view second = base::trimmed(text.substr(at + dash.size()));
    if (!base::has_unit(first))
      first += second.substr(std::min(second.find_first_not_of("0123456789."), second.size()));
    const auto min_us = time_setting_in(info, first);
    const auto max_us = time_setting_in(info, second);
    if (!min_us || !max_us) return (min_us ? max_us : min_us).error();
    if (*min_us > *max_us) return not_as_expected("the shorter time first", text);
    return ElectionTimeout{*min_us, dash != ".." && *max_us == 2 * *min_us ? 0 : *max_us};
  }
  const auto min_us = time_setting_in(info, text);
  if (!min_us) return min_us.error();
  return ElectionTimeout{*min_us, 0};
}

std::vector<std::string_view> items_in(std::string_view text) {
  std::vector<std::string_view> items = parts_between(text, ',');
  std::erase_if(items, [](std::string_view item) { return item.empty() || item == "none"; });
  return items;
}

base::Status set_list(const SettingInfo& info, std::string_view text, sim::WorldConfig& cluster) {
  if (info.kind == SettingInfo::Kind::Words) {
    cluster.bugs = {};
    for (const std::string_view word : items_in(text)) {
      const auto found = std::find(info.choices.begin(), info.choices.end(), word);
      if (found == info.choices.end())
        return base::Error{not_as_expected("the name of a bug", word).message +
                           json::did_you_mean(word, info.choices)};
      cluster.bugs.insert(static_cast<raft::Bug>(found - info.choices.begin()));
    }
    return {};
  }
  std::vector<raft::NodeId>& nodes = info.name == "learners" ? cluster.learners : cluster.spares;
  nodes.clear();
  for (const std::string_view word : items_in(text)) {
    nodes.push_back(servers_of(cluster).find(word));
    if (nodes.back() == raft::kNone) return not_as_expected(servers_of(cluster).listed(), word);
  }
  return {};
}

base::Status set_logs(std::string_view text, sim::WorldConfig& cluster) {
  constexpr std::int64_t kMaxTerm = 1'000'000'000;
  cluster.logs.clear();
  cluster.terms.clear();  // they belonged to the former logs
  if (text.empty() || text == "none") return {};
  for (const std::string_view log : parts_between(text, ';')) {
    std::string terms(log);
    std::replace(terms.begin(), terms.end(), ',', ' ');
    cluster.logs.emplace_back();
    for (const std::string& word : base::words_in(terms)) {
      const auto term = scaled_integer(word, 0);
      if (!term || *term < 1 || *term > kMaxTerm)
        return not_as_expected(base::text("a term from 1 to ", kMaxTerm), word);
      cluster.logs.back().emplace_back(static_cast<std::uint64_t>(*term));
    }
  }
  while (!cluster.logs.empty() && cluster.logs.back().empty()) cluster.logs.pop_back();
  return {};
}

// Round trips are "a/b 20ms" or "a/b:20ms". A time alone is for all pairs that have none.
base::Status choose_sites(const SettingInfo& info, std::string_view text, SiteChoice& choice) {
  const std::vector<std::string_view> items = items_in(text);
  if (info.name == kSitesField) {
    if (items.empty()) choice = {};
    choice.of_servers = std::vector<std::string>(items.begin(), items.end());
    return {};
  }
  if (info.name == kClientSiteField) {
    choice.of_clients = items.empty() ? "" : text;
    return {};
  }
  for (const std::string_view item : items) {
    const std::size_t slash = item.find('/');
    const std::size_t end = slash == std::string_view::npos ? slash : item.find_first_of(" :=", slash);
    const auto time_us = time_setting_in(info, base::trimmed(item.substr(end + 1)));  // npos + 1 is 0
    if (!time_us) return time_us.error();
    if (end == std::string_view::npos) {
      choice.other_round_trips_us = *time_us;
    } else {
      choice.round_trips.push_back({std::string(item.substr(0, end)), *time_us});
    }
  }
  return {};
}

// The settings of a single server, before it has any of its own.
sim::WorldConfig inherited_from(sim::WorldConfig cluster) {
  cluster.own.clear();
  return cluster;
}

// A server starts from its own copy of the configuration, so that copy needs the cluster's size, seed, logs and bugs.
sim::WorldConfig with_shared_settings(const sim::WorldConfig& own, const sim::WorldConfig& cluster) {
  sim::WorldConfig merged = inherited_from(cluster);
  for (const sim::Setting& field : sim::settings()) {
    if (field.of_member) field.set(merged, field.get(own));
  }
  return merged;
}

void resize_cluster(std::size_t members, sim::WorldConfig& cluster) {
  cluster.members = members;
  for (auto* nodes : {&cluster.learners, &cluster.spares})
    std::erase_if(*nodes, [&](raft::NodeId node) { return node.value() > members; });
  if (cluster.logs.size() > members) cluster.logs.resize(members);
  if (cluster.terms.size() > members) cluster.terms.resize(members);
  if (!cluster.own.empty()) cluster.own.resize(members, inherited_from(cluster));
  if (cluster.names.empty()) return;
  std::vector<std::string> names;
  for (raft::NodeId node(1); node.value() <= members; ++node) names.push_back(cluster.names.of(node));
  cluster.names = sim::Names(std::move(names));
}

// Divides it as the defaults do, unless the links have no jitter.
void set_latency(sim::TimeUs latency_us, sim::WorldConfig& cluster) {
  const sim::WorldConfig& usual = default_cluster();
  const bool is_fixed = cluster.latency_mean_us == 0 && cluster.latency_min_us > 0;
  cluster.latency_mean_us =
      is_fixed ? 0 : latency_us * usual.latency_mean_us / (usual.latency_min_us + usual.latency_mean_us);
  cluster.latency_min_us = latency_us - cluster.latency_mean_us;
  cluster.latency_median_us = 0;
}

// Collects the changes. Timers come last, because they share the tick.
class ClusterEditor {
 public:
  explicit ClusterEditor(sim::WorldConfig cluster) : cluster_(std::move(cluster)) {}

  base::Status change(const SettingInfo& info, std::string_view text, raft::NodeId server) {
    using Kind = SettingInfo::Kind;
    if (server != raft::kNone) {
      if (!info.per_server) return base::Error{"this setting is the same for all servers"};
      if (server.value() > cluster_.members)
        return not_as_expected(servers_of(cluster_).listed(), sim::name(server));
      if (cluster_.own.empty()) cluster_.own.assign(cluster_.members, inherited_from(cluster_));
    }
    if (info.kind == Kind::Sites) {
      if (!sites_) sites_ = choice_of(cluster_.sites);
      return choose_sites(info, text, *sites_);
    }
    sets_latency_ = sets_latency_ || info.name == "latency" || info.name.starts_with("latency_m");
    if (info.kind == Kind::Logs) return set_logs(text, cluster_);
    if (info.kind == Kind::Words || info.kind == Kind::Servers) return set_list(info, text, cluster_);
    if (info.kind == Kind::TimeRange) {
      const auto timeout = election_timeout_in(info, text);
      if (!timeout) return timeout.error();
      for (const std::size_t at : places_of(server)) timers_[at].election = *timeout;
      return {};
    }
    const auto number = number_setting_in(info, text);
    if (!number) return number.error();
    set_number(info, *number, server);
    return {};
  }

  base::Result<sim::WorldConfig> finish() && {
    if (sites_) {
      auto sites = sites_of(*sites_);
      if (!sites) return sites.error();
      if (sets_latency_) cluster_.sites = *sites;
      set_sites(std::move(*sites), cluster_);
    }
    for (const auto& [at, timers] : timers_) {
      if (at > cluster_.own.size()) continue;
      if (auto status = change_timers(timers, config_at(at)); !status) return status.error();
    }
    for (sim::WorldConfig& own : cluster_.own) own = with_shared_settings(own, cluster_);
    const auto is_inherited = [&](const sim::WorldConfig& own) {
      const auto all = sim::settings();
      return std::all_of(all.begin(), all.end(), [&](const sim::Setting& field) {
        return !field.of_member || field.get(own) == field.get(cluster_);
      });
    };
    if (std::all_of(cluster_.own.begin(), cluster_.own.end(), is_inherited)) cluster_.own.clear();
    if (const auto status = sim::check(cluster_); !status) {
      constexpr std::string_view kWhere = "cluster: ";
      const std::string& why = status.error().message;
      return base::Error{why.starts_with(kWhere) ? why.substr(kWhere.size()) : why};
    }
    return std::move(cluster_);
  }

 private:
  // Place 0 is the cluster, and place N the own settings of server N, even of one that has none yet.
  static std::vector<std::size_t> places_of(raft::NodeId server) {
    if (server != raft::kNone) return {static_cast<std::size_t>(server.value())};
    std::vector<std::size_t> all;
    for (std::size_t at = 0; at <= sim::kMaxMembers; ++at) all.push_back(at);
    return all;
  }
  sim::WorldConfig& config_at(std::size_t at) { return at == 0 ? cluster_ : cluster_.own[at - 1]; }

  void set_number(const SettingInfo& info, std::int64_t number, raft::NodeId server) {
    if (info.name == "members") return resize_cluster(static_cast<std::size_t>(number), cluster_);
    if (info.name == "latency") return set_latency(number, cluster_);
    if (info.name == "seed") {
      cluster_.seed = static_cast<std::uint64_t>(number);
      return;
    }
    for (const std::size_t at : places_of(server)) {
      if (info.name == "tick") {
        timers_[at].tick_us = number;
      } else if (info.name == kHeartbeatField) {
        timers_[at].heartbeat_us = number;
      } else if (at <= cluster_.own.size()) {
        info.field->set(config_at(at), number);
      }
    }
  }

  sim::WorldConfig cluster_;
  std::map<std::size_t, TimerChange> timers_;  // by place
  std::optional<SiteChoice> sites_;
  bool sets_latency_ = false;
};

base::Error unknown_setting(std::string_view name) {
  json::Words known;
  for (const SettingInfo& info : setting_infos()) known.push_back(info.name);
  const std::string hint = json::did_you_mean(name, known);
  return {"unknown setting \"" + base::printable(std::string(base::beginning(name, 40))) + '"' +
          (hint.empty() ? "; known: " + json::list(known) : hint)};
}

}  // namespace

base::Result<SettingChange> parse_setting_change(std::string_view text, const sim::WorldConfig& cluster) {
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos) return not_as_expected("NAME=VALUE, such as pre_vote=false", text);
  std::string_view name = base::trimmed(text.substr(0, equals));
  raft::NodeId server;
  if (const std::size_t dot = name.rfind('.'); dot != std::string_view::npos) {
    // Another change may add servers.
    server = Servers{sim::kMaxMembers, cluster.names}.find(name.substr(0, dot));
    if (server == raft::kNone && name.substr(0, dot) != "cluster")
      return not_as_expected(servers_of(cluster).listed() + " before the dot", name.substr(0, dot));
    name.remove_prefix(dot + 1);
  }
  if (setting_named(name) == nullptr) return unknown_setting(name);
  return SettingChange{std::string(name), std::string(base::trimmed(text.substr(equals + 1))), server};
}

base::Result<std::vector<SettingChange>> parse_setting_changes(std::string_view lines,
                                                               const sim::WorldConfig& cluster) {
  constexpr std::string_view kPreset = "preset=";
  std::vector<SettingChange> changes;
  for (const std::string_view line : parts_between(lines, '\n')) {
    if (line.starts_with(kPreset)) {
      const auto preset = preset_named(line.substr(kPreset.size()));
      if (!preset) return preset.error();
      changes.insert(changes.end(), (*preset)->changes.begin(), (*preset)->changes.end());
    } else if (!line.empty()) {
      auto change = parse_setting_change(line, cluster);
      if (!change) return change.error();
      changes.push_back(std::move(*change));
    }
  }
  return changes;
}

base::Result<sim::WorldConfig> with_settings(const sim::WorldConfig& cluster,
                                             std::span<const SettingChange> changes) {
  ClusterEditor editor(cluster);
  // The size comes first, because other changes may name its servers.
  for (const bool is_size : {true, false}) {
    for (const SettingChange& change : changes) {
      if ((change.name == "members") != is_size) continue;
      const SettingInfo* info = setting_named(change.name);
      if (info == nullptr) return unknown_setting(change.name);
      if (const auto status = editor.change(*info, base::trimmed(change.value), change.server); !status)
        return base::Error{change.name + ": " + status.error().message};
    }
  }
  return std::move(editor).finish();
}

}  // namespace raftarium::lab
