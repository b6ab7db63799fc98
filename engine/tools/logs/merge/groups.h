#pragma once
// Groups: logs may contain several clusters, or many Raft groups such as TiKV's regions. A History covers one of them;
// a Survey covers all.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "logs/merge/collection.h"

namespace raftarium::logs {

// Elections, counted for a group or for a store.
struct Tally {
  std::uint64_t won = 0;
  std::uint64_t failed = 0;        // the candidate had to try again
  std::uint64_t replacements = 0;  // won after another leader, which did not hand over
  std::uint64_t step_downs = 0;    // of leaders that no majority answered
  std::uint64_t open = 0;          // without a winner when the logs end
  std::uint64_t troubles() const { return failed + replacements + step_downs + open; }
};

struct GroupView {
  Names::Id group = 0;
  Tally tally;
  TimeUs from_us = 0;  // of its trouble
  TimeUs until_us = 0;
};

// A store is a program that has a member in many groups.
struct StoreView {
  std::string name;
  std::uint64_t groups = 0;
  Tally tally;
  std::uint64_t starts = 0;
  std::uint64_t stops = 0;
  std::uint64_t failures = 0;
  std::uint64_t slow_syncs = 0;
  std::uint64_t warnings = 0;  // such as unreachable stores and stalled writes
};

struct Survey {
  std::size_t groups = 0;  // 0 unless a program has several
  std::size_t led = 0;     // groups that elected a leader
  ProductId product = 0;
  std::vector<StoreView> stores;    // by name
  std::vector<GroupView> troubled;  // the worst first
  bool has_trouble() const;
};
Survey survey_groups(const Collection& found);

// Makes each cluster a group. Each product has its own, such as Consul and Nomad. There are several etcd clusters if
// members report different ones and have nothing else in common. In doubt, all logs stay together, because a missing
// member could be the important one.
void part_clusters(Collection& found);

// All groups in the order in which they were read. Empty if the logs name none.
std::vector<Names::Id> groups_in(const Collection& found);
// The name of a group in anonymised output, by its position in groups_in().
inline std::string alias_of_group(std::size_t index) { return "group-" + std::to_string(index + 1); }

// Finds a group by its name, its alias, a member or a format. If `name` is empty, returns the one with the most
// events. Returns 0 if the logs name no groups, and nullopt if none matches.
std::optional<Names::Id> group_called(const Collection& found, std::string_view name);

// Gives the events of each store, such as its start and its failures, to its member in this group.
void adopt_hosts(Collection& found, Names::Id group);

}  // namespace raftarium::logs
