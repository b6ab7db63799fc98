#include "lab/timeline/present_cluster.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sim/fields.h"
#include "sim/network.h"

namespace raftarium::lab {

namespace {

bool servers_agree(const sim::WorldConfig& a, const sim::WorldConfig& b) {
  const auto fields = sim::settings();
  return std::ranges::all_of(
      fields, [&](const sim::Setting& field) { return !field.of_member || field.get(a) == field.get(b); });
}

// Gives the cluster these servers' own settings. If they all agree, their settings become those of the cluster.
void set_own_settings(std::vector<sim::WorldConfig> own, sim::WorldConfig& cluster) {
  cluster.own.clear();
  if (own.empty()) return;
  const auto with_settings_of = [&](const sim::WorldConfig& server) {
    sim::WorldConfig merged = cluster;
    for (const sim::Setting& field : sim::settings()) {
      if (field.of_member) field.set(merged, field.get(server));
    }
    return merged;
  };
  if (std::ranges::all_of(own, [&](const auto& one) { return servers_agree(one, own.front()); })) {
    cluster = with_settings_of(own.front());
    return;
  }
  for (sim::WorldConfig& server : own) server = with_settings_of(server);
  cluster.own = std::move(own);
}

void take_link_settings(const sim::Network& network, sim::WorldConfig& cluster) {
  if (network.members() < 2) return;
  const sim::LinkSettings& first = network.link(raft::NodeId(1), raft::NodeId(2));
  const auto is_common = [&](auto field) {
    for (raft::NodeId from(1); from.value() <= network.members(); ++from) {
      for (raft::NodeId to(1); to.value() <= network.members(); ++to) {
        if (from != to && network.link(from, to).*field != first.*field) return false;
      }
    }
    return true;
  };
  using Settings = sim::LinkSettings;
  const Settings usual = sim::usual_link(cluster);
  if ((first.latency_min_us != usual.latency_min_us || first.latency_mean_us != usual.latency_mean_us) &&
      is_common(&Settings::latency_min_us) && is_common(&Settings::latency_mean_us)) {
    cluster.latency_min_us = first.latency_min_us;
    cluster.latency_mean_us = first.latency_mean_us;
    cluster.latency_median_us = cluster.latency_p99_us = 0;
  }
  if (is_common(&Settings::loss_per_million)) cluster.loss_per_million = first.loss_per_million;
  if (is_common(&Settings::duplicate_per_million))
    cluster.duplicate_per_million = first.duplicate_per_million;
  if (is_common(&Settings::replay_per_million)) cluster.replay_per_million = first.replay_per_million;
}

// Leaves out the sites that have neither a server nor the clients.
sim::Sites sites_of_servers(const sim::Sites& sites, const std::vector<raft::NodeId>& servers) {
  sim::Sites::Table table;
  std::vector<std::size_t> used;
  const auto number_of = [&](std::size_t site) {
    const auto at = static_cast<std::size_t>(std::ranges::find(used, site) - used.begin());
    if (at == used.size()) used.push_back(site);
    return at;
  };
  for (const raft::NodeId node : servers) table.of_servers.push_back(number_of(sites.of(node)));
  if (sites.table().of_clients) table.of_clients = number_of(sites.of_clients());
  for (const std::size_t from : used) {
    table.names.push_back(sites.table().names[from]);
    for (const std::size_t to : used) table.round_trips_us.push_back(sites.round_trip_us(from, to));
  }
  return sim::Sites(std::move(table));
}

// The values of `servers` in a list by server. An empty list stays empty.
template <class Value>
std::vector<Value> values_of_servers(const std::vector<Value>& all,
                                     const std::vector<raft::NodeId>& servers, const Value& missing) {
  std::vector<Value> values;
  if (all.empty()) return values;
  for (const raft::NodeId node : servers)
    values.push_back(node.value() <= all.size() ? all[static_cast<std::size_t>(node.value() - 1)]
                                                : missing);
  return values;
}

// Numbers `servers` from 1, and drops the others. Learners and spares are left to the caller.
void keep_servers(const std::vector<raft::NodeId>& servers, sim::WorldConfig& cluster) {
  cluster.members = servers.size();
  if (!cluster.sites.empty()) cluster.sites = sites_of_servers(cluster.sites, servers);
  if (!cluster.names.empty()) {
    std::vector<std::string> names;
    for (const raft::NodeId node : servers) {
      const bool is_given = cluster.names.of(node) != sim::name(node);
      names.push_back(is_given ? cluster.names.of(node) : sim::name(raft::NodeId(names.size() + 1)));
    }
    cluster.names = sim::Names(std::move(names));
  }
  cluster.logs = values_of_servers(cluster.logs, servers, {});
  if (!cluster.terms.empty())
    cluster.terms = values_of_servers(cluster.terms, servers, *std::ranges::max_element(cluster.terms));
  set_own_settings(values_of_servers(cluster.own, servers, cluster), cluster);
}

}  // namespace

sim::WorldConfig settings_now(const sim::World& world) {
  sim::WorldConfig now = world.config();
  take_link_settings(world.network(), now);
  set_own_settings(std::exchange(now.own, {}), now);
  return now;
}

sim::WorldConfig cluster_now(const Timeline& timeline) {
  sim::WorldConfig now = settings_now(timeline.world());
  const raft::ConfState planned = timeline.world().planned_configuration();
  if (planned.voters.empty()) return now;  // every server has lost its disk
  std::vector<raft::NodeId> servers;
  std::vector<raft::NodeId> learners;
  std::vector<raft::NodeId> spares;
  for (raft::NodeId node(1); node.value() <= now.members; ++node) {
    const raft::NodeId number(servers.size() + 1);
    if (raft::contains(planned.learners, node) || raft::contains(planned.learners_next, node)) {
      learners.push_back(number);
    } else if (!raft::contains(planned.voters, node)) {
      if (!raft::contains(timeline.scenario().cluster.spares, node)) continue;
      spares.push_back(number);
    }
    servers.push_back(node);
  }
  const auto is_same = [](const std::vector<raft::NodeId>& a, const std::vector<raft::NodeId>& b) {
    return std::ranges::is_permutation(a, b);
  };
  if (servers.size() == now.members && is_same(learners, now.learners) && is_same(spares, now.spares))
    return now;
  now.learners = std::move(learners);
  now.spares = std::move(spares);
  keep_servers(servers, now);
  return now;
}

bool is_same_cluster(const sim::WorldConfig& a, const sim::WorldConfig& b) {
  const auto fields = sim::settings();
  const auto agree = [&](const sim::Setting& field) { return field.get(a) == field.get(b); };
  const bool has_same_sites = a.sites.empty() || b.sites.empty()
                                  ? a.sites.empty() == b.sites.empty()
                                  : a.sites.table().names == b.sites.table().names &&
                                        a.sites.table().of_servers == b.sites.table().of_servers;
  return std::ranges::all_of(fields, agree) && a.learners == b.learners && a.spares == b.spares &&
         a.names == b.names && has_same_sites && std::ranges::equal(a.own, b.own, servers_agree);
}

}  // namespace raftarium::lab
