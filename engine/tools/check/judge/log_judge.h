#pragma once
// LogJudge: the rules about logs and snapshots that need a server's whole state, which a log file does not show.
// It judges each event as it comes.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "check/record/reported_event.h"

namespace raftarium::check {

class LogJudge {
 public:
  // With `hides_log`, each committed event stands for one applied entry.
  LogJudge(std::size_t servers, bool hides_log) : servers_(servers), hides_log_(hides_log) {}

  // `line` is the index in the recording. `before` is the server's observed state before this event.
  // Returns the rule that the event breaks, or nullopt.
  std::optional<Finding> take(std::size_t line, NodeId node, const ReportedEvent& reported,
                              const ObservedState& before);
  void restarted(NodeId node) { servers_[node.value() - 1].restored = {}; }

 private:
  struct Mark {
    std::uint64_t index = 0;
    std::size_t line = 0;
  };
  struct Known {
    // By term, the highest index that the server has ever held. An acknowledgement outlives a crash of its sender.
    std::map<std::uint64_t, std::uint64_t> held;
    std::size_t commit_line = 0;  // where its commit index last grew
    Mark restored;
  };
  struct Witness {
    NodeId node{};
    std::size_t line = 0;
    std::uint64_t term = 0;
    std::string state{};
  };
  struct Step {
    std::size_t line;
    NodeId node;
    const ReportedEvent& reported;
    const ObservedState& before;
  };

  static std::optional<Finding> judge_indexes(const Step& step);
  std::optional<Finding> judge_append(const Step& step) const;
  std::optional<Finding> judge_commit(const Step& step) const;
  std::optional<Finding> judge_snapshot(const Step& step) const;
  void remember(const Step& step);

  std::vector<Known> servers_;
  bool hides_log_;
  bool followers_tell_appends_ = false;
  std::uint64_t highest_commit_ = 0;
  std::map<std::uint64_t, Witness> commits_;    // by index, the first with a term
  std::map<std::uint64_t, Witness> snapshots_;  // by index, the first with a state
};

}  // namespace raftarium::check
