#include "lab/scenario/cluster_editor.h"

#include <algorithm>

#include "base/duration.h"
#include "base/strings.h"
#include "base/text.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/scenario_parts.h"
#include "sim/quantities.h"

namespace raftarium::lab {

namespace {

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

std::vector<std::size_t> places_of(raft::NodeId server) {
  if (server != raft::kNone) return {static_cast<std::size_t>(server.value())};
  std::vector<std::size_t> all;
  for (std::size_t at = 0; at <= sim::kMaxMembers; ++at) all.push_back(at);
  return all;
}

}  // namespace

base::Status ClusterEditor::apply(std::span<const SettingChange> layer) {
  pending_.clear();
  sites_.reset();
  latency_us_.reset();
  // The size comes first, because other changes may name its servers, and the dialect, because they may depart from it.
  for (const bool is_first : {true, false}) {
    for (const SettingChange& one : layer) {
      const bool is_dialect = one.name == sim::kDialectField;
      if ((one.name == "members" || is_dialect) != is_first) continue;
      if (is_dialect && one.of_preset && rules_ == SettingRules::Former) continue;  // presets had none
      if (const auto status = change(*setting_named(one.name), base::trimmed(one.value), one.server);
          !status)
        return base::Error{one.name + ": " + status.error().message};
    }
  }
  if (auto status = settle_sites(); !status) return status;
  if (auto status = settle_latency(); !status) return status;
  for (const auto& [at, pending] : pending_) {
    if (at > cluster_.own.size()) break;
    if (auto status = settle_place(at, pending); !status)
      return at == 0 ? status
                     : base::Error{status.error().message + " on " + cluster_.names.of(raft::NodeId(at))};
  }
  has_tick_ = has_tick_ || pending_[0].timers.tick_us.has_value();
  return {};
}

base::Status ClusterEditor::change(const SettingInfo& info, std::string_view text, raft::NodeId server) {
  using Kind = SettingInfo::Kind;
  if (server != raft::kNone) {
    if (!info.per_server) return base::Error{"this setting is the same for all servers"};
    if (server.value() > cluster_.members)
      return not_as_expected(servers_of(cluster_).listed(), sim::name(server));
    if (cluster_.own.empty()) cluster_.own.assign(cluster_.members, inherited_from(cluster_));
  }
  if (info.kind == Kind::Sites) {
    if (!sites_) sites_ = choice_of(cluster_.sites);
    return choose_sites(info, text, rules_, *sites_);
  }
  if (info.kind == Kind::Rule) return change_rule(*changeable_rule_named(info.name), text, cluster_);
  if (info.kind == Kind::Logs) return set_logs(text, cluster_);
  if (info.kind == Kind::Words || info.kind == Kind::Servers) return set_list(info, text, cluster_);
  if (info.kind == Kind::TimeRange) {
    const auto timeout = election_timeout_in(info, text);
    if (!timeout) return timeout.error();
    for (const std::size_t at : places_of(server)) pending_[at].timers.election = *timeout;
    return {};
  }
  const auto number = number_setting_in(info, text);
  if (!number) return number.error();
  set_number(info, *number, server);
  return {};
}

void ClusterEditor::set_number(const SettingInfo& info, std::int64_t number, raft::NodeId server) {
  if (info.name == "members") return resize_cluster(static_cast<std::size_t>(number), cluster_);
  if (info.name == "latency") {
    latency_us_ = number;
    if (rules_ == SettingRules::Former) set_latency(number, cluster_);
    return;
  }
  if (info.name == "seed") {
    cluster_.seed = static_cast<std::uint64_t>(number);
    return;
  }
  for (const std::size_t at : places_of(server)) {
    if (info.name == "tick") {
      pending_[at].timers.tick_us = number;
    } else if (info.name == kHeartbeatField) {
      pending_[at].timers.heartbeat_us = number;
    } else if (at == 0 || (info.per_server && at <= cluster_.own.size())) {
      info.field->set(config_at(at), number);
      pending_[at].fields.insert(info.field->name);
    }
  }
}

base::Status ClusterEditor::settle_sites() {
  if (!sites_) return {};
  const bool is_former = rules_ == SettingRules::Former;
  if (const auto status = check_pairs_differ(*sites_); !status && !is_former)
    return base::Error{base::text(kRoundTripsField, ": ", status.error().message)};
  sites_->knows_other_names = !is_former;
  auto sites = sites_of(*sites_);
  if (!sites) return sites.error();
  const sim::Quantity& latency = sim::kLatencyQuantity;
  const std::set<std::string_view>& named = pending_[0].fields;
  if (!is_former && cluster_.sites.empty() && !sites->empty()) {
    // The earlier latency stood for the whole distance, which the round trips now describe.
    sim::WorldConfig usual;
    set_sites(*sites, usual);
    for (const sim::Quantity::Part& part : {latency.min, latency.jitter, latency.median, latency.p99}) {
      if (!named.contains(part.field)) cluster_.*part.place = usual.*part.place;
    }
    cluster_.sites = std::move(*sites);
  } else if (latency_us_ || named.contains(latency.min.field) || named.contains(latency.jitter.field) ||
             named.contains(latency.median.field)) {
    cluster_.sites = std::move(*sites);
  } else {
    set_sites(std::move(*sites), cluster_);
  }
  return {};
}

// "latency" is the sum of the minimum and the jitter. Beside one of them, it decides the other.
base::Status ClusterEditor::settle_latency() {
  if (!latency_us_ || rules_ == SettingRules::Former) return {};
  const sim::Quantity& latency = sim::kLatencyQuantity;
  std::set<std::string_view>& named = pending_[0].fields;
  const bool names_min = named.contains(latency.min.field);
  const bool names_jitter = named.contains(latency.jitter.field);
  if (named.contains(latency.median.field) && cluster_.latency_median_us > 0)
    return base::Error{"latency has no effect, because latency_median overrides it"};
  if (names_min && names_jitter && cluster_.latency_min_us + cluster_.latency_mean_us != *latency_us_)
    return base::Error{"latency has no effect, because latency_min and latency_mean override it"};
  if (names_min || names_jitter) {
    const sim::Quantity::Part& given = names_min ? latency.min : latency.jitter;
    if (cluster_.*given.place > *latency_us_) {
      return base::Error{base::text("latency: expected at least ", given.name(), ", ",
                                    base::format_duration(cluster_.*given.place), ", got ",
                                    base::format_duration(*latency_us_))};
    }
    cluster_.*(names_min ? latency.jitter : latency.min).place = *latency_us_ - cluster_.*given.place;
  } else {
    if (cluster_.latency_p99_us > 0) cluster_.latency_min_us = 0;  // links with a tail are not fixed
    set_latency(*latency_us_, cluster_);
  }
  named.insert({latency.min.field, latency.jitter.field});
  return {};
}

base::Status ClusterEditor::settle_place(std::size_t at, const Pending& pending) {
  sim::WorldConfig& config = config_at(at);
  if (rules_ == SettingRules::Current) {
    const sim::WorldConfig before = inherited_from(config);
    const auto is_named = [&](std::string_view field) { return pending.fields.contains(field); };
    if (auto status = sim::settle_quantities(is_named, config); !status) return status;
    for (const sim::Quantity& quantity : sim::kQuantities) {
      if (at > 0 || before.*quantity.p99.place == config.*quantity.p99.place) continue;
      warn(base::text(quantity.p99.name(), '=', base::format_duration(before.*quantity.p99.place),
                      " no longer applies, because the new time replaces the tail"));
    }
  }
  const TimerChange& timers = pending.timers;
  if (!timers.tick_us && !timers.election && !timers.heartbeat_us) return {};
  return rules_ == SettingRules::Current ? settle_timers(pending, config) : change_timers(timers, config);
}

base::Status ClusterEditor::settle_timers(const Pending& pending, sim::WorldConfig& config) {
  TimerChange timers = pending.timers;
  // A number of ticks would change its meaning if another tick were chosen.
  if (std::ranges::any_of(pending.fields, is_timer_setting)) {
    config.tick_us = timers.tick_us.value_or(config.tick_us);
    timers.tick_us = config.tick_us;
  }
  if (timers.tick_us) return change_timers(timers, config);
  if (sim::follow_heartbeat(timers, config)) return {};
  const bool ticked_by_heartbeat = sim::ticks_by_heartbeat(config);
  if (sim::WorldConfig kept = config;
      has_tick_ && change_timers({config.tick_us, timers.election, timers.heartbeat_us}, kept)) {
    config = std::move(kept);
  } else if (auto status = change_timers(timers, config); !status) {
    return status;
  }
  if (ticked_by_heartbeat && config.heartbeat_ticks > 1) {
    warn(base::text("the tick is ", base::format_duration(config.tick_us),
                    ", and not the heartbeat as in etcd, because ",
                    heartbeat_of(config) > sim::kMaxTickUs
                        ? "a tick is at most " + base::format_duration(sim::kMaxTickUs)
                        : "the election timeout is not a multiple of the heartbeat"));
  }
  return {};
}

void ClusterEditor::warn(std::string text) {
  if (!std::ranges::contains(warnings_, text)) warnings_.push_back(std::move(text));
}

base::Result<ResolvedCluster> ClusterEditor::finish() && {
  for (sim::WorldConfig& own : cluster_.own) own = with_shared_settings(own, cluster_);
  const auto is_inherited = [&](const sim::WorldConfig& own) {
    const auto all = sim::settings();
    return std::ranges::all_of(all, [&](const sim::Setting& field) {
      return !field.of_member || field.get(own) == field.get(cluster_);
    });
  };
  if (std::ranges::all_of(cluster_.own, is_inherited)) cluster_.own.clear();
  if (const auto status = sim::check(cluster_); !status) return base::Error{status.error().reason()};
  return ResolvedCluster{std::move(cluster_), std::move(warnings_)};
}

}  // namespace raftarium::lab
