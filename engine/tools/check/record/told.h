#pragma once
// Told: an event that a server tells about itself. Portrait: what its events have revealed so far. The names are those
// of assets/docs/operators/log_format.md.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "check/record/recording.h"

namespace raftarium::check {

struct ToldEntry {
  std::uint64_t term = 0;
  std::string text{};
};

// 0 and empty texts mean that the field was not told.
struct Told {
  std::string event;
  std::uint64_t term = 0;
  bool has_term = false;
  NodeId peer;
  bool pre_vote = false;
  bool refused = false;  // "granted": false
  std::uint64_t index = 0;
  ToldEntry entry;                 // at `index`
  std::vector<ToldEntry> entries;  // the last one is at `index`

  bool is_start() const { return event == "started" || event == "restored"; }
};
Told read_told(const Line& line, std::size_t servers);

// The state of one process. A restart begins with an empty portrait.
struct Portrait {
  std::optional<raft::Role> role;
  std::uint64_t term = 0;
  NodeId vote;
  NodeId leader;
  std::vector<NodeId> voters;  // of its candidacy
  std::uint64_t commit = 0;
  std::map<std::uint64_t, ToldEntry> log;  // by index; entries that were not told are missing

  void take(NodeId self, const Told& told);
  bool leads() const { return role == raft::Role::Leader; }
};

}  // namespace raftarium::check
