#include "hunt/random_runs/simpler.h"

#include <algorithm>
#include <array>
#include <vector>

#include "sim/fields.h"

namespace raftarium::hunt {

namespace {

using sim::Command;

// Removes `gone` from the list, and gives the members after it their new numbers. Stand-ins stay.
void renumber(std::vector<raft::NodeId>& nodes, raft::NodeId gone) {
  std::erase(nodes, gone);
  for (raft::NodeId& node : nodes) {
    if (node > gone && node.value() <= sim::kMaxMembers) node = node - 1;
  }
}

// Returns false if the command makes no sense without that member.
bool renumber(Command& command, raft::NodeId gone) {
  std::vector<raft::NodeId> ends{command.node, command.peer};
  renumber(ends, gone);
  if (ends.size() < 2) return false;
  command.node = ends.front();
  command.peer = ends.back();
  for (auto& group : command.groups) {
    renumber(group, gone);
    if (group.empty()) return false;
  }
  std::erase_if(command.changes, [&](const sim::Change& change) { return change.node == gone; });
  for (sim::Change& change : command.changes) {
    std::vector<raft::NodeId> one{change.node};
    renumber(one, gone);
    change.node = one.front();
  }
  return command.kind != Command::Kind::Reconfigure || !command.changes.empty();
}

// A way that does not concern a command leaves it as it is.
constexpr std::array<void (*)(Command&), kWaysToSimplify> kSimplifications{
    [](Command& c) {
      if (c.kind == Command::Kind::Load)
        c = {.kind = Command::Kind::Put, .node = c.node, .key = c.key + "0", .value = "1"};
    },
    [](Command& c) { c.load.count -= c.load.count / 2; },
    [](Command& c) { c.load.keys = 1; },
    [](Command& c) { c.load.reads_per_million = 0; },
    [](Command& c) { c.load.clients -= c.load.clients / 2; },
    [](Command& c) { c.unsynced = member::Unsynced::Lost; },
    [](Command& c) { c.link.loss_per_million = 0; },
    [](Command& c) { c.link.duplicate_per_million = 0; },
    [](Command& c) { c.link.replay_per_million = 0; },
    [](Command& c) { c.transition = raft::ConfChangeTransition::Auto; },
    [](Command& c) {
      if (c.changes.size() > 1) c.changes.pop_back();
    },
    [](Command& c) {
      if (c.changes.size() > 1) c.changes.erase(c.changes.begin());
    },
};

}  // namespace

bool remove_member(lab::Scenario& scenario, raft::NodeId node) {
  sim::WorldConfig& cluster = scenario.cluster;
  if (node.value() > cluster.members || !cluster.own.empty() || !cluster.logs.empty()) return false;
  if (!cluster.names.empty() || !cluster.terms.empty()) return false;  // they would move to other members
  --cluster.members;
  renumber(cluster.learners, node);
  renumber(cluster.spares, node);
  std::vector<lab::Action> kept;
  for (lab::Action& action : scenario.actions) {
    if (renumber(action.command, node)) kept.push_back(std::move(action));
  }
  scenario.actions = std::move(kept);
  return sim::check(cluster).ok();
}

bool make_voter(lab::Scenario& scenario, raft::NodeId node) {
  const auto removed =
      std::erase(scenario.cluster.learners, node) + std::erase(scenario.cluster.spares, node);
  return removed > 0 && scenario.cluster.own.empty();
}

bool reset_setting(lab::Scenario& scenario, std::size_t which) {
  sim::WorldConfig& cluster = scenario.cluster;
  const sim::Setting& setting = sim::settings()[which];
  const std::int64_t usual = setting.get({.ordered_links = cluster.has("ordered_links")});
  if (setting.get(cluster) == usual || !cluster.own.empty()) return false;
  const std::size_t members = cluster.members;
  setting.set(cluster, usual);
  return cluster.members == members && sim::check(cluster).ok();
}

bool simplify(Command& command, std::size_t way) {
  const Command before = command;
  kSimplifications.at(way)(command);
  return command != before;
}

void move_earlier(lab::Scenario& scenario, std::size_t first, sim::TimeUs by_us) {
  for (std::size_t i = first; i < scenario.actions.size(); ++i) scenario.actions[i].at_us -= by_us;
  scenario.duration_us -= by_us;
}

}  // namespace raftarium::hunt
