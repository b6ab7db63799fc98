#include "logs/merge/groups.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "logs/lines/tables.h"
#include "logs/merge/members.h"
#include "logs/merge/sets.h"

namespace raftarium::logs {

namespace {

// A log that shows only a library belongs to the product that uses it, if there is exactly one.
void part_programs(Collection& found) {
  const auto product_of = [](const Process& process) {
    return process.product != 0 || is_generic(process.dialect) ? process.product
                                                               : product_named(name_of(process.dialect));
  };
  std::set<ProductId> seen;
  for (const Event& event : found.events) {
    if (!event.of_client) seen.insert(product_of(found.processes[event.process]));
  }
  seen.erase(0);
  const auto program_of = [&](const Process& process) {
    const ProductId own = product_of(process);
    ProductId best = own;
    for (const ProductId other : seen) {
      if (own == 0 || !is_built_on(other, own) || is_built_on(best, other)) continue;
      if (!is_built_on(other, best)) return own;
      best = other;
    }
    return best;
  };
  std::map<ProductId, bool> has_groups;
  for (const Process& process : found.processes) {
    if (seen.contains(program_of(process))) has_groups[program_of(process)] |= process.group != 0;
  }
  if (has_groups.size() < 2) return;
  for (Process& process : found.processes) {
    const ProductId program = program_of(process);
    if (process.group == 0 && seen.contains(program) && !has_groups[program])
      process.group = found.names.id(products()[program].name);
  }
}

Names::Id busiest_group(const Collection& found) {
  std::map<Names::Id, std::uint64_t> weights;
  for (const Event& event : found.events) {
    const bool tells = event.is(Kind::Leader, Kind::Candidate, Kind::TimedOut);
    weights[found.processes[event.process].group] += tells ? 100 : 1;
  }
  if (weights.size() > 1) weights.erase(0);  // the stores themselves
  return weights.empty() ? 0 : max_by(weights, [](const auto& group) { return group.second; }).first;
}

// Returns the names and addresses that belong to members of several clusters. Tools call the first member of every
// cluster "etcd-1". A cluster that was restored has a new id too, but it keeps its addresses and runs later.
std::set<Names::Id> shared_names(const Collection& found) {
  std::set<Names::Id> shared;
  std::map<Names::Id, const Process*> last_named;
  for (const Process& process : found.processes) {
    if (process.name == 0 || process.cluster == 0) continue;
    const Process* other = std::exchange(last_named[process.name], &process);
    if (other == nullptr || other->cluster == process.cluster) continue;
    const bool at_once = other->first_us < process.last_us && process.first_us < other->last_us;
    const bool apart = other->address != 0 && process.address != 0 && other->address != process.address;
    if (at_once || apart) shared.insert(process.name);
    if (at_once && !apart) shared.insert(process.address);
  }
  // The other members of such clusters have the same names too, even if only one of their logs is here.
  if (shared.empty()) return shared;
  const bool shares_addresses = any_of(found.processes, [&](const Process& one) {
    return one.address != 0 && shared.contains(one.address);
  });
  for (const AliasRecord& one : found.aliases)
    shared.insert({one.name, shares_addresses ? one.address : 0});
  return shared;
}

// Joins the processes of each cluster, by everything that connects them: members they mention, addresses, names, and
// common logs. A cluster restored from a snapshot has new ids, but everything else stays. Processes are numbered after
// the names, from `first` on.
Sets circles_of(const Collection& found, Names::Id first) {
  Sets circles(first + found.processes.size());
  const std::set<Names::Id> shared = shared_names(found);
  const auto unique = [&](Names::Id name) { return shared.contains(name) ? 0 : name; };
  const auto lives_at = [&](Names::Id who, Names::Id address) {
    if (address != 0 && !is_anywhere(found.names.text(address))) circles.join(who, unique(address));
  };
  for (const AliasRecord& one : found.aliases) {
    circles.join(one.id, unique(one.name));
    lives_at(one.id != 0 ? one.id : unique(one.name), one.address);
  }
  std::map<std::pair<std::uint32_t, Names::Id>, Names::Id> logs;  // by file and label
  for (std::size_t i = 0; i < found.processes.size(); ++i) {
    const Process& process = found.processes[i];
    const Names::Id self = first + static_cast<Names::Id>(i);
    for (const Names::Id name : {process.id, unique(process.name), process.cluster})
      circles.join(self, name);
    lives_at(self, process.address);
    circles.join(self, logs.try_emplace({process.first.file, process.label}, self).first->second);
  }
  for (const Event& event : found.events) {
    const Names::Id self = first + event.process;
    circles.join(self, event.peer_name);
    if (event.reason == Reason::OtherCluster) circles.join(self, event.detail);
    const Configuration& configuration = found.configuration(event);
    for (const auto* const members :
         {&configuration.voters, &configuration.outgoing, &configuration.learners}) {
      for (const Names::Id member : *members) circles.join(self, member);
    }
  }
  return circles;
}

}  // namespace

void part_clusters(Collection& found) {
  part_programs(found);
  const auto first = static_cast<Names::Id>(found.names.size());
  Sets circles = circles_of(found, first);
  const auto circle_of = [&](const Process& process) {
    return circles.of(first + static_cast<Names::Id>(&process - found.processes.data()));
  };

  // The clusters and their names. Only processes that report a cluster's id can belong to different ones.
  std::map<Names::Id, std::string> clusters;
  for (const Process& process : found.processes) {
    const bool has_one = process.cluster != 0 && products()[process.product].group_word.empty();
    if (process.dialect != Dialect::Etcd || !has_one) continue;
    const std::string& name = found.names.text(process.name != 0 ? process.name : process.cluster);
    std::string& called = clusters[circle_of(process)];
    if (called.empty() || name < called) called = name;
  }
  // If the cluster of one process is unknown, separate none.
  const auto is_unknown = [&](const Process& process) {
    return process.dialect == Dialect::Etcd && process.events > 0 && !clusters.contains(circle_of(process));
  };
  if (clusters.size() < 2 || any_of(found.processes, is_unknown)) return;
  // Clusters whose members have the same names are called by their ids.
  std::map<std::string, int> uses;
  for (const auto& [circle, name] : clusters) ++uses[name];
  for (const Process& process : found.processes) {
    const auto cluster = clusters.find(circle_of(process));
    if (cluster != clusters.end() && process.cluster != 0 && uses[cluster->second] > 1)
      cluster->second = found.names.text(process.cluster);
  }
  for (Process& process : found.processes) {
    if (clusters.contains(circle_of(process))) process.group = found.names.id(clusters[circle_of(process)]);
  }
}

std::vector<Names::Id> groups_in(const Collection& found) {
  std::set<Names::Id> groups;
  for (const Process& process : found.processes) groups.insert(process.group);
  groups.erase(0);
  return {groups.begin(), groups.end()};
}

std::optional<Names::Id> group_called(const Collection& found, std::string_view name) {
  if (name.empty()) return busiest_group(found);
  const std::vector<Names::Id> groups = groups_in(found);
  for (std::size_t i = 0; i < groups.size(); ++i) {
    if (found.names.text(groups[i]) == name || alias_of_group(i) == name) return groups[i];
  }
  for (const Process& process : found.processes) {
    bool is_called = name == name_of(process.dialect) || name == products()[process.product].name;
    for (const Names::Id id : {process.name, process.id, process.label, process.address, process.cluster})
      is_called = is_called || found.names.text(id) == name;
    if (is_called && (process.group != 0 || groups.empty())) return process.group;
  }
  return std::nullopt;
}

void adopt_hosts(Collection& found, Names::Id group) {
  auto& all = found.processes;
  const LogNames logs(found);
  std::map<std::uint32_t, std::vector<std::uint32_t>> guests;  // by host
  std::map<LogNames::Key, Names::Id> ids;  // in this group; kNobody if a log has only other groups
  for (std::uint32_t i = 0; i < all.size(); ++i) {
    if (all[i].host == kNobody) continue;
    Names::Id& id = ids.try_emplace(logs.key(all[i]), kNobody).first->second;
    if (all[i].group != group) continue;
    id = all[i].id;
    guests[all[i].host].push_back(i);
  }
  if (guests.empty()) return;
  for (std::uint32_t i = 0; i < all.size(); ++i) {
    Process& host = all[i];
    if (host.group != 0) continue;
    const auto known = ids.find(logs.key(host));
    const Names::Id id = known == ids.end() ? 0 : known->second;
    const auto own = guests.find(i);
    if (own == guests.end()) {
      // This run ended before it mentioned the group.
      if (id == kNobody || is_generic(host.dialect)) continue;
      host.group = group;
      if (id != 0) host.id = id;
    } else if (all[own->second.front()].id != all[own->second.back()].id) {
      guests.erase(own);  // several stores share this log
    } else {
      for (const std::uint32_t guest : own->second) all[guest].learn_from(host);
      Process& first = all[own->second.front()];
      first.begins = first.begins || host.begins;
      first.first_us = std::min(first.first_us, host.first_us);
      all[own->second.back()].last_us = std::max(all[own->second.back()].last_us, host.last_us);
    }
  }
  for (Event& event : found.events) {
    const auto own = guests.find(event.process);
    if (own == guests.end()) continue;
    const auto later =
        std::partition_point(own->second.begin() + 1, own->second.end(),
                             [&](std::uint32_t guest) { return all[guest].first_us <= event.time_us; });
    event.process = *std::prev(later);
  }
}

}  // namespace raftarium::logs
