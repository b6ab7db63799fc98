#pragma once
// StageDetails: the parts of the stage that an answer shows only if its "details", or a step's "point", list them.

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
  MatchIndex,
  Votes,
  Fields,
  Disks,
  Majorities,
  Previous,
  Roles,
  Progress,
  Uncommitted,
  Compaction
};

// In the order of StageDetail.
inline constexpr std::array kStageDetailNames{"client",      "timers",    "commits",     "commitIndex",
                                              "lastApplied", "nextIndex", "matchIndex",  "votes",
                                              "fields",      "disks",     "majorities",  "previous",
                                              "roles",       "progress",  "uncommitted", "compaction"};

struct StageDetails {
  std::uint64_t bits = 0;

  void add(StageDetail detail) { bits |= std::uint64_t{1} << static_cast<unsigned>(detail); }
  bool has(StageDetail detail) const { return ((bits >> static_cast<unsigned>(detail)) & 1U) != 0; }
};

// What the stage leaves out because the reader has not invented it yet.
struct HiddenParts {
  bool terms = false;
  bool timers = false;  // and heartbeats
  bool votes = false;
};

}  // namespace raftarium::lab
