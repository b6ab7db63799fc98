#pragma once
// EventJudge: gives the events that servers report to the judge of logs (logs/why/facts.h). It adds what a log file
// cannot show: every restart, whether the disk survived it, and the entries behind a commit index.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "check/record/reported_event.h"

namespace raftarium::check {

// Whether assets/docs/operators/log_format.md has this event, or the protocol adds it.
bool is_known_event(const std::string& event);

class EventJudge {
 public:
  explicit EventJudge(std::size_t servers) : servers_(servers) {}

  // `line` is the index in the recording. `before` is the server's observed state before this event.
  void take(std::size_t line, NodeId node, const ReportedEvent& reported, const ObservedState& before);
  void restarted(std::size_t line, NodeId node);
  void wiped(NodeId node);

  // The first broken rule. Its cost grows with size(), so call it when that has grown by a share.
  std::optional<Finding> judge() const;
  std::size_t size() const { return sayings_.size(); }

 private:
  struct Saying {
    std::size_t line = 0;
    NodeId node{};
    std::string event{};
    std::uint64_t term = 0;
    NodeId peer{};
    std::uint64_t index = 0;
    std::uint64_t log_term = 0;
    std::uint64_t content = 0;   // a digest of the entry's text; 0: unknown
    bool found_nothing = false;  // started: in term 0, which the judge would take for a new disk
  };
  struct Known {
    std::uint64_t highest_term = 0;
    bool wiped = false;
    std::optional<std::size_t> start;        // the saying of a restart whose term is not reported yet
    std::optional<std::size_t> candidacy{};  // the saying of this process's last candidate event
  };

  void take_commit(Saying saying, const ReportedEvent& reported, const ObservedState& before);
  void count_own_vote(const Saying& cast);
  static std::string log_line(const Saying& saying, std::size_t number);

  std::vector<Known> servers_;
  std::vector<Saying> sayings_;
};

}  // namespace raftarium::check
