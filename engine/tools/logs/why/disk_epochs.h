#pragma once
// DiskEpochs: decides which lines may be compared. A member forgets nothing unless it loses its disk. So two lines
// contradict each other only if no member lost its data in between, and if it is certain who wrote them.
//
// In doubt, lines are not compared. A replaced disk, two clusters in one folder, two runs of a program in one file, or
// a clock that was set back must not look like a broken rule. Private to logs/.

#include <vector>

#include "logs/why/ranges.h"

namespace raftarium::logs {

class DiskEpochs {
 public:
  explicit DiskEpochs(const History& history);

  // Whether the event's member is certain, and its log would show a restart.
  bool is_sure(const Event& event) const;
  // Whether both events are from the same cluster, and no member lost its data in between, as far as the logs show.
  bool can_compare(const Event& a, const Event& b) const {
    return clusters_[a.self] == clusters_[b.self] && !any_between(beginnings_, a, b);
  }
  // Whether a member started between two events, with its old disk or an empty one.
  bool was_started(MemberId member, const Event& a, const Event& b) const {
    return any_between(starts_[member], a, b);
  }
  // The term that a process read from its disk, or 0 if there was none or it is unknown.
  std::uint64_t term_found(std::uint32_t process) const { return terms_found_[process]; }
  // The member's cluster, as a number. Members that had contact or know each other have the same one.
  std::uint32_t cluster(MemberId member) const { return clusters_[member]; }
  // Whether the logs mention no other member of its cluster.
  bool is_alone(MemberId member) const { return std::ranges::count(clusters_, clusters_[member]) < 2; }

 private:
  static bool any_between(const std::vector<TimeUs>& times, const Event& a, const Event& b);

  const History& history_;
  MemberList clusters_;                      // by member
  std::vector<std::uint64_t> terms_found_;   // by process
  MemberList doubtful_;                      // two of their processes overlap, or their clock went back
  std::vector<std::vector<TimeUs>> starts_;  // by member, in order
  std::vector<TimeUs> beginnings_;           // of all members whose disk may have been empty, in order
};

}  // namespace raftarium::logs
