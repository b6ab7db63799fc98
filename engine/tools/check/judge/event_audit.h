#pragma once
// EventAudit: finds events that a stage demands and the program has left out. A rule without its events cannot be
// broken, so a program that reports less would otherwise earn more points.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "check/record/reported_event.h"

namespace raftarium::check {

enum Demand : std::uint8_t {
  kDemandVotes = 1U << 0U,      // candidate, cast_vote, got_vote and leader
  kDemandLog = 1U << 1U,        // appended and committed
  kDemandStarts = 1U << 2U,     // started, after a restart
  kDemandSnapshots = 1U << 3U,  // snapshot_taken and snapshot_restored, with all their fields
};

class EventAudit {
 public:
  struct Gap {
    std::string why{};
    std::vector<std::size_t> facts{};
  };

  // `demands` are bits of Demand. With `hides_log`, leader and one committed for each entry are enough.
  EventAudit(std::size_t servers, unsigned demands, bool hides_log)
      : servers_(servers), demands_(demands), hides_log_(hides_log) {}

  // `line` is the index in the recording. `before` is the server's observed state before this event.
  void take(std::size_t line, NodeId node, const ReportedEvent& reported, const ObservedState& before);
  void restarted(NodeId node) { owe_start_.insert(node); }
  // A write is about to complete, so some server must report a higher commit index than any so far.
  void expect_commit() { commit_to_pass_ = highest_commit_; }

  // Call this at the end of a run. Returns nullopt if nothing is missing.
  std::optional<Gap> first_gap() const;

 private:
  bool demands(Demand demand) const { return (demands_ & demand) != 0; }
  // These complete a sentence that begins with the server's name. They return an empty text if nothing is missing.
  std::string gap_of(NodeId node, const ReportedEvent& reported, const ObservedState& before) const;
  std::string gap_of_leader(NodeId node, const ReportedEvent& reported, const ObservedState& before) const;
  std::string gap_of_commit(const ReportedEvent& reported, const ObservedState& before) const;

  std::size_t servers_;
  unsigned demands_;
  bool hides_log_;
  std::optional<Gap> gap_;
  std::map<std::pair<std::uint64_t, NodeId>, std::set<NodeId>> voters_;  // by term and candidate
  std::set<NodeId> owe_start_;
  bool has_leader_ = false;
  bool has_entry_text_ = false;
  std::uint64_t highest_commit_ = 0;
  std::uint64_t commit_to_pass_ = 0;
};

}  // namespace raftarium::check
