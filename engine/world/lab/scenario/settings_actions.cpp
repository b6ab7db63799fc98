// Fits a scenario's actions, expectations and moments to a cluster of another size.

#include <algorithm>
#include <utility>

#include "lab/scenario/rollout.h"
#include "lab/scenario/settings.h"

namespace raftarium::lab {

namespace {

// Part of the file format: in a saved scenario, only these words tell such a "skip" from one that a person wrote.
constexpr std::string_view kNoSuchServer = "this cluster has no ";

bool is_missing_from(const sim::WorldConfig& cluster, raft::NodeId node) {
  return node.value() > cluster.members && node.value() <= sim::kMaxMembers;
}

bool fits_cluster(const Predicate& predicate, const sim::WorldConfig& cluster) {
  return Predicate::parse(predicate.text(), cluster.members, cluster.names).ok();
}

// Returns why the trigger cannot fire in this cluster, or an empty text.
std::string misfit_of(const std::optional<Trigger>& when, const sim::WorldConfig& cluster) {
  if (!when) return {};
  if (when->predicate && !fits_cluster(*when->predicate, cluster))
    return std::string(kNoSuchServer) + "server of that name in: " + when->predicate->text();
  for (const raft::NodeId node : {when->node, when->peer}) {
    if (is_missing_from(cluster, node)) return std::string(kNoSuchServer) + sim::name(node);
  }
  return {};
}

std::string misfit_of(const Action& action, const sim::WorldConfig& cluster) {
  std::vector<raft::NodeId> nodes{action.command.node, action.command.peer};
  for (const sim::Change& change : action.command.changes) nodes.push_back(change.node);
  for (const auto& group : action.command.groups) nodes.append_range(group);
  for (const raft::NodeId node : nodes) {
    if (is_missing_from(cluster, node)) return std::string(kNoSuchServer) + sim::name(node);
  }
  // "leader", "others" and a side's size name no server, but a file may not have more of them than servers.
  std::size_t needed = action.command.groups.size();
  for (const auto& group : action.command.groups) needed = std::max(needed, group.size());
  if (action.command.kind == sim::Command::Kind::Partition)
    needed = std::max<std::size_t>(needed, action.command.size + 1);
  if (needed > cluster.members) return std::string(kNoSuchServer) + sim::name(raft::NodeId(needed));
  return misfit_of(action.when, cluster);
}

// New servers join the largest side of a partition. Missing ones leave theirs, unless nobody would be left there.
void resize_partition(std::vector<std::vector<raft::NodeId>>& groups, std::size_t members_before,
                      const sim::WorldConfig& cluster) {
  std::size_t named = 0;
  bool has_others = false;
  for (const auto& group : groups) {
    named += group.size();
    has_others = has_others || std::ranges::contains(group, sim::kTheOthers);
  }
  if (!has_others && named == members_before && groups.size() > 1) {
    groups.erase(
        std::ranges::max_element(groups, [](const auto& a, const auto& b) { return a.size() < b.size(); }));
    groups.push_back({sim::kTheOthers});
  }
  const auto is_missing = [&](raft::NodeId node) { return is_missing_from(cluster, node); };
  for (auto& group : groups) {
    if (!std::ranges::all_of(group, is_missing)) std::erase_if(group, is_missing);
  }
}

void resize_scenario(Scenario& scenario, std::size_t members_before) {
  sim::WorldConfig cluster = scenario.cluster;
  cluster.members = most_servers(scenario);
  for (Action& action : scenario.actions) {
    if (!action.skip.empty() && !action.skip.starts_with(kNoSuchServer)) continue;
    resize_partition(action.command.groups, members_before, cluster);
    action.skip = misfit_of(action, cluster);
    // A file could not hold the name of a server that is gone.
    const std::optional<Trigger>& when = action.when;
    if (when && when->predicate &&
        !Predicate::parse(when->predicate->text(), sim::kMaxMembers, cluster.names)) {
      action.skip = "it waited for a server that is gone";
      action.when.reset();
      action.at_us = 0;
    }
  }
  std::erase_if(scenario.expectations,
                [&](const Expectation& one) { return !fits_cluster(one.predicate, cluster); });
  std::erase_if(scenario.moments,
                [&](const NamedMoment& one) { return !misfit_of(one.when, cluster).empty(); });
}

}  // namespace

base::Result<Scenario> with_settings(const Scenario& scenario, std::span<const SettingChange> changes) {
  auto cluster = with_settings(scenario.cluster, changes);
  if (!cluster) return cluster.error();
  return with_cluster(scenario, std::move(*cluster));
}

Scenario with_cluster(const Scenario& scenario, sim::WorldConfig cluster) {
  Scenario changed = scenario;
  changed.cluster = std::move(cluster);
  changed.recording.reset();
  for (Action& action : changed.actions) action.step.reset();
  if (changed.cluster.members != scenario.cluster.members)
    resize_scenario(changed, scenario.cluster.members);
  return changed;
}

}  // namespace raftarium::lab
