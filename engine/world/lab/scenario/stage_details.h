#pragma once
// StageDetails: the parts of the stage that an answer shows only if its "details" list them.

#include <array>
#include <cstdint>

namespace raftarium::lab {

enum class StageDetail : std::uint8_t {
  Client,
  Timers,
  Commits,
  CommitIndex,
  LastApplied,
  NextIndex,
  MatchIndex
};

// In the order of StageDetail.
inline constexpr std::array kStageDetailNames{"client",      "timers",    "commits",   "commitIndex",
                                              "lastApplied", "nextIndex", "matchIndex"};

struct StageDetails {
  std::uint64_t bits = 0;

  void add(StageDetail detail) { bits |= std::uint64_t{1} << static_cast<unsigned>(detail); }
  bool has(StageDetail detail) const { return ((bits >> static_cast<unsigned>(detail)) & 1U) != 0; }
  bool has_indexes() const {
    return has(StageDetail::CommitIndex) || has(StageDetail::NextIndex) || has(StageDetail::MatchIndex);
  }
};

}  // namespace raftarium::lab
