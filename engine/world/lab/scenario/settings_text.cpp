// Settings as texts: their values, how two clusters differ, and warnings.

#include <algorithm>
#include <array>
#include <utility>

#include "base/check.h"
#include "base/duration.h"
#include "base/strings.h"
#include "base/text.h"
#include "lab/scenario/bug_labels.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/regions.h"
#include "lab/scenario/setting_values.h"
#include "sim/quantities.h"

namespace raftarium::lab {

namespace {

std::string time_for_people(sim::TimeUs time_us) {
  return base::duration_for_people(time_us, time_us >= 1'000'000);
}

std::string bytes_for_people(std::int64_t bytes) {
  if (bytes > 0 && bytes % (1 << 20) == 0) return base::text(bytes >> 20, " MiB");
  if (bytes > 0 && bytes % (1 << 10) == 0) return base::text(bytes >> 10, " KiB");
  return base::text(bytes, " B");
}

std::string bugs_for_people(const raft::Bugs& bugs) {
  std::string list;
  for (std::size_t i = 0; i < raft::kBugCount; ++i) {
    const auto bug = static_cast<raft::Bug>(i);
    if (bugs.contains(bug)) list += base::text(list.empty() ? "“" : ", “", bug_label(bug), "”");
  }
  return list;
}

// Of a setting that is a single number.
std::int64_t number_of(const SettingInfo& info, const sim::WorldConfig& config) {
  // An earlier version keeps the values that a median replaces. They are not simulated, so they are not shown.
  for (const sim::Quantity& quantity : sim::kQuantities) {
    if (info.field != nullptr && quantity.is_plain(info.field->name) && config.*quantity.median.place > 0)
      return info.field->name == quantity.min.field ? config.*quantity.median.place : 0;
  }
  if (info.field != nullptr) return info.field->get(config);
  if (info.name == "seed") return static_cast<std::int64_t>(config.seed);
  if (info.name == "latency") return config.usual_latency_us();
  return config.heartbeat_ticks * config.tick_us;
}

std::string list_value_of(const SettingInfo& info, const sim::WorldConfig& cluster) {
  std::string list;
  const auto add = [&](const char* between, const std::string& item) {
    list += (list.empty() ? "" : between) + item;
  };
  if (info.kind == SettingInfo::Kind::Servers) {
    for (const raft::NodeId node : info.name == "learners" ? cluster.learners : cluster.spares)
      add(", ", cluster.names.of(node));
  } else if (info.kind == SettingInfo::Kind::Sites) {
    const SiteChoice choice = choice_of(cluster.sites);
    if (info.name == kClientSiteField) return choice.of_clients;
    if (info.name == kSitesField) {
      for (const std::string& site : choice.of_servers) add(", ", site);
    } else {
      for (const RoundTrip& trip : choice.round_trips)
        add(", ", trip.between + ' ' + base::format_duration(trip.time_us));
    }
  } else if (info.kind == SettingInfo::Kind::Words) {
    for (std::size_t i = 0; i < info.choices.size(); ++i) {
      if (cluster.bugs.contains(static_cast<raft::Bug>(i))) add(", ", info.choices[i]);
    }
  } else {
    for (const std::vector<raft::Term>& log : cluster.logs) {
      for (const raft::Term term : log) add(" ", std::to_string(term.value()));
      list += ';';
    }
    list.erase(list.find_last_not_of(';') + 1);
  }
  return list;
}

const SettingInfo& known_setting(std::string_view name) {
  const SettingInfo* info = setting_named(name);
  CHECK(info != nullptr, "no setting is called ", name);
  return *info;
}

const sim::WorldConfig& config_for(const SettingInfo& info, const sim::WorldConfig& cluster,
                                   raft::NodeId server) {
  return server == raft::kNone || !info.per_server ? cluster : cluster.of(server);
}

// "PreVote off", "7 servers", "latency 5 ms"
std::string describe_value(const SettingInfo& info, const sim::WorldConfig& cluster,
                           const std::string& text) {
  if (info.name == "members") return text + (text == "1" ? " server" : " servers");
  if (info.name == sim::kDialectField) return text == "paper" ? "the paper's dialect" : "etcd's dialect";
  if (info.kind == SettingInfo::Kind::Rule)
    return text == "paper" ? "the paper's " + info.name : info.name + " = " + text;
  if (info.name == "bugs") return text == "none" ? "no bugs" : "bug " + text;
  if (info.name == kClientSiteField) return base::text("client site ", site_label(text));
  if (info.name != kSitesField || cluster.sites.empty()) return label_in_sentence(info) + ' ' + text;
  std::string sites;
  for (const std::string& site : choice_of(cluster.sites).of_servers)
    sites.append(sites.empty() ? "" : ", ").append(site_label(site));
  return "sites " + sites;
}

sim::TimeUs vote_time_us(const sim::WorldConfig& cluster, raft::NodeId node) {
  return round_trip_to_majority_us(cluster, node) + cluster.of(node).usual_sync_us();
}

bool has_timely_majority(const sim::WorldConfig& cluster) {
  std::size_t timely = 0;
  for (raft::NodeId node(1); node.value() <= cluster.members; ++node)
    timely += cluster.of(node).shortest_election_us() > vote_time_us(cluster, node) ? 1U : 0U;
  return 2 * timely > cluster.members;
}

void warn_of_timers(const sim::WorldConfig& cluster, raft::NodeId node,
                    std::vector<SettingWarning>& warnings) {
  const sim::WorldConfig& server = cluster.of(node);
  const sim::TimeUs round_trip_us = round_trip_to_majority_us(cluster, node);
  const sim::TimeUs vote_us = vote_time_us(cluster, node);
  const sim::TimeUs timeout_us = server.shortest_election_us();
  const sim::TimeUs spread_us = server.longest_election_us() - server.tick_us - timeout_us;
  const sim::TimeUs heartbeat_us = server.heartbeat_ticks * server.tick_us;
  if (timeout_us <= vote_us && has_timely_majority(cluster)) {
    warnings.push_back(
        {kElectionTimeoutField, cluster.names.of(node) +
                                    " is unlikely to become or stay leader. Its election takes about " +
                                    time_for_people(vote_us) + ", and timers may expire sooner."});
  } else if (timeout_us <= vote_us) {
    warnings.push_back(
        {kElectionTimeoutField,
         "A vote takes about " + time_for_people(vote_us) +
             ", and timers may expire sooner. Elections will fail, and leaders will not last."});
  } else if (cluster.members > 1 && spread_us < round_trip_us / 2) {
    warnings.push_back({kElectionTimeoutField,
                        "Timeouts differ by less than the latency, so servers will often split the vote."});
  } else if (2 * heartbeat_us > timeout_us) {
    warnings.push_back({kHeartbeatField, "One late heartbeat is enough to start an election."});
  }
}

// Settings that wait for another one. They are not refused, because the screen changes one setting at a time.
void warn_of_idle_settings(const sim::WorldConfig& cluster, std::vector<SettingWarning>& warnings) {
  bool has_chance = false;
  bool has_time = false;
  bool stalls = false;
  bool has_one_priority = cluster.members > 1;
  for (raft::NodeId node(1); node.value() <= cluster.members; ++node) {
    const sim::WorldConfig& server = cluster.of(node);
    has_chance = has_chance || server.stall_per_million > 0;
    has_time = has_time || server.stall_us > 0;
    stalls = stalls || (server.stall_per_million > 0 && server.stall_us > 0);
    has_one_priority =
        has_one_priority && server.priority > 0 && server.priority == cluster.of(raft::NodeId(1)).priority;
  }
  if (has_chance && !stalls)
    warnings.push_back({"stall_per_million", "Stalls have no effect while the stall time is 0."});
  if (has_time && !stalls)
    warnings.push_back({"stall", "The stall time has no effect while the share of stalls is 0."});
  if (has_one_priority)
    warnings.push_back(
        {"priority", "A priority that all servers share has no effect. Set it for one server."});
}

// Settings and bugs that belong to an option which is off.
void warn_of_missing_options(const sim::WorldConfig& cluster, std::vector<SettingWarning>& warnings) {
  using raft::DialectOption;
  constexpr std::array<std::pair<raft::Bug, DialectOption>, 2> kNeeds{
      {{raft::Bug::MatchFromHint, DialectOption::FastBacktracking},
       {raft::Bug::WindowNotFreed, DialectOption::Pipelining}}};
  for (const auto& [bug, option] : kNeeds) {
    if (cluster.bugs.contains(bug) && !cluster.uses(option))
      warnings.push_back({"bugs", base::text("“", bug_label(bug), "” has no effect while “",
                                             raft::row_of(option).label, "” is off.")});
  }
  if (cluster.max_inflight_bytes > 0 && !cluster.uses(DialectOption::Pipelining))
    warnings.push_back(
        {"max_inflight_bytes", "The limit of bytes in flight has no effect without pipelining."});
}

}  // namespace

std::string setting_value(const sim::WorldConfig& cluster, std::string_view name, raft::NodeId server) {
  using Kind = SettingInfo::Kind;
  const SettingInfo& info = known_setting(name);
  const sim::WorldConfig& config = config_for(info, cluster, server);
  switch (info.kind) {
    case Kind::Switch:
      return number_of(info, config) != 0 ? "true" : "false";
    case Kind::Count:
    case Kind::Bytes:
    case Kind::Chance:
      return std::to_string(number_of(info, config));
    case Kind::Time:
      return base::format_duration(number_of(info, config));
    case Kind::TimeRange: {
      std::string least = base::format_duration(config.shortest_election_us());
      if (config.election_max_ticks == 0) return least;
      return least + ".." + base::format_duration(config.election_max_ticks * config.tick_us);
    }
    case Kind::Word:
      return info.choices.at(static_cast<std::size_t>(number_of(info, config)));
    case Kind::Rule:
      return std::string(expression_in_force(*changeable_rule_named(info.name), cluster));
    case Kind::Words:
    case Kind::Servers:
    case Kind::Logs:
    case Kind::Sites:
      break;
  }
  return list_value_of(info, cluster);
}

std::string setting_text(const sim::WorldConfig& cluster, std::string_view name, raft::NodeId server) {
  using Kind = SettingInfo::Kind;
  const SettingInfo& info = known_setting(name);
  const sim::WorldConfig& config = config_for(info, cluster, server);
  if (info.kind == Kind::Switch) return number_of(info, config) != 0 ? "on" : "off";
  if (info.kind == Kind::Rule && !is_changed(*changeable_rule_named(info.name), cluster)) return "paper";
  if (info.kind == Kind::Bytes) return bytes_for_people(number_of(info, config));
  if (info.kind == Kind::Chance) return base::exact_decimal(number_of(info, config), 4) + " %";
  if (is_tail_setting(info) && number_of(info, config) == 0) return "off";
  if (info.kind == Kind::Time) return time_for_people(number_of(info, config));
  if (info.kind == Kind::TimeRange) {
    const sim::TimeUs least_us = config.shortest_election_us();
    const sim::TimeUs most_us =
        config.election_max_ticks == 0 ? 2 * least_us : config.election_max_ticks * config.tick_us;
    if (least_us == most_us) return time_for_people(least_us);
    return base::exact_decimal(least_us, most_us >= 1'000'000 ? 6 : 3) + "–" + time_for_people(most_us);
  }
  const std::string value =
      info.kind == Kind::Words ? bugs_for_people(cluster.bugs) : setting_value(cluster, name, server);
  return value.empty() ? "none" : value;
}

std::string own_in_words(const sim::WorldConfig& cluster, raft::NodeId node) {
  std::string words;
  for (const SettingInfo& info : setting_infos()) {
    if (!info.per_server || is_replaced(info, cluster, node)) continue;
    const std::string own = setting_text(cluster, info.name, node);
    if (own != setting_text(cluster, info.name))
      words += (words.empty() ? "" : ", ") + describe_value(info, cluster, own);
  }
  return words;
}

const sim::WorldConfig& default_of_dialect(const sim::WorldConfig& cluster) {
  return cluster.base_dialect == sim::BaseDialect::Paper ? paper_cluster() : default_cluster();
}

bool goes_with_dialect(const SettingInfo& info) {
  return info.kind == SettingInfo::Kind::Switch &&
         info.field->get(default_cluster()) != info.field->get(paper_cluster());
}

std::vector<SettingDifference> setting_differences(const sim::WorldConfig& a, const sim::WorldConfig& b) {
  std::vector<SettingDifference> all;
  const auto has = [&](std::string_view name, raft::NodeId server) {
    return std::ranges::any_of(all, [&](const SettingDifference& one) {
      return one.setting->name == name && one.server == server;
    });
  };
  const auto compare = [&](const SettingInfo& info, raft::NodeId server) {
    if (info.name.starts_with("latency_m") && has("latency", server)) return;
    if (is_replaced(info, a, server) && is_replaced(info, b, server)) return;
    const auto is_implied = [&](const sim::WorldConfig& cluster) {
      return number_of(info, config_for(info, cluster, server)) ==
             number_of(info, default_of_dialect(cluster));
    };
    if (goes_with_dialect(info) && is_implied(a) && is_implied(b)) return;
    if (info.name == kRoundTripsField && has(kSitesField, server)) return;
    if (info.name == "tick" && (has(kElectionTimeoutField, server) || has(kHeartbeatField, server))) return;
    SettingDifference one{&info, server, setting_text(a, info.name, server),
                          setting_text(b, info.name, server)};
    const bool is_inherited =
        server != raft::kNone && one.a == setting_text(a, info.name) && one.b == setting_text(b, info.name);
    if (one.a != one.b && !is_inherited) all.push_back(std::move(one));
  };
  for (const SettingInfo& info : setting_infos()) {
    compare(info, raft::kNone);
    if (!info.per_server || (a.own.empty() && b.own.empty())) continue;
    for (raft::NodeId server(1); server.value() <= std::min(a.members, b.members); ++server)
      compare(info, server);
  }
  return all;
}

bool is_replaced(const SettingInfo& info, const sim::WorldConfig& cluster, raft::NodeId server) {
  return info.field != nullptr && sim::is_replaced(info.field->name, config_for(info, cluster, server));
}

std::string describe_differences(const sim::WorldConfig& cluster, const sim::WorldConfig& other) {
  std::string words;
  for (const SettingDifference& one : setting_differences(cluster, other)) {
    if (is_replaced(*one.setting, cluster, one.server)) continue;
    words += (words.empty() ? "" : ", ") + describe_value(*one.setting, cluster, one.a);
    if (one.server != raft::kNone) words += " on " + cluster.names.of(one.server);
  }
  return words;
}

std::string label_in_sentence(const SettingInfo& info) {
  std::string label(info.label);
  const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
  if (std::ranges::count_if(label, is_capital) == 1) label[0] = static_cast<char>(label[0] - 'A' + 'a');
  return label;
}

std::string setting_phrase(const sim::WorldConfig& cluster, std::string_view name, raft::NodeId server) {
  return describe_value(*setting_named(name), cluster, setting_text(cluster, name, server));
}

bool follows(const sim::WorldConfig& cluster, const Preset& preset) {
  return std::ranges::all_of(preset.changes, [&](const SettingChange& change) {
    return setting_value(cluster, change.name) == change.value;
  });
}

// Files do not store the preset. Its tick and heartbeat identify it, with its election timeout or its storage.
std::string preset_caveat(const sim::WorldConfig& cluster) {
  for (const Preset& preset : presets()) {
    const auto has = [&](std::string_view name) {
      return std::ranges::any_of(preset.changes, [&](const SettingChange& change) {
        return change.name == name && setting_value(cluster, name) == change.value;
      });
    };
    if (has("tick") && has(kHeartbeatField) && (has(kElectionTimeoutField) || has("storage")))
      return preset.caveat;
  }
  return {};
}

std::vector<SettingWarning> setting_warnings(const sim::WorldConfig& cluster) {
  std::vector<SettingWarning> warnings;
  for (raft::NodeId server(1); server.value() <= cluster.members && warnings.empty(); ++server)
    warn_of_timers(cluster, server, warnings);
  const std::size_t voters = cluster.members - cluster.learners.size() - cluster.spares.size();
  if (voters % 2 == 0) {
    warnings.push_back(
        {"members", base::text("A cluster of ", voters, " voters survives no more failures than one of ",
                               voters - 1, '.')});
  }
  if (cluster.request_timeout_us < 4 * cluster.usual_latency_us())
    warnings.push_back({"request_timeout", "Clients will retry before a reply can arrive."});
  for (std::string& text : site_warnings(cluster)) warnings.push_back({kSitesField, std::move(text)});
  warn_of_idle_settings(cluster, warnings);
  warn_of_missing_options(cluster, warnings);
  return warnings;
}

}  // namespace raftarium::lab
