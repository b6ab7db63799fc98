#pragma once
// ReportedEvent: an event that a server reports about itself. ObservedState: what its events have revealed so far.
// The names are those of assets/docs/operators/log_format.md.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "check/record/recording.h"

namespace raftarium::check {

struct ReportedEntry {
  std::uint64_t term = 0;
  std::string text{};
};

// 0 and empty texts mean that the field was not reported.
struct ReportedEvent {
  std::string event;
  std::uint64_t term = 0;
  bool has_term = false;
  NodeId peer;
  bool pre_vote = false;
  bool refused = false;  // "granted": false
  std::uint64_t index = 0;
  ReportedEntry entry;                 // at `index`
  std::vector<ReportedEntry> entries;  // the last one is at `index`
  std::string state;                   // of a snapshot

  bool is_start() const { return event == "started" || event == "restored"; }
  bool is_snapshot() const { return event == "snapshot_taken" || event == "snapshot_restored"; }
};
ReportedEvent read_reported_event(const Line& line, std::size_t servers);

// The state of one process. A restart begins with an empty state.
struct ObservedState {
  std::optional<raft::Role> role;
  std::uint64_t term = 0;
  NodeId vote;
  NodeId leader;
  std::vector<NodeId> voters;  // of its candidacy
  std::uint64_t commit = 0;
  std::uint64_t snapshot = 0;                  // the last index of its newest snapshot
  std::map<std::uint64_t, ReportedEntry> log;  // by index; entries that were not reported are missing

  void take(NodeId self, const ReportedEvent& reported);
  bool leads() const { return role == raft::Role::Leader; }
};

}  // namespace raftarium::check
