#pragma once
// Adds the recent past of the logs to a frame. It comes from the timeline's history, so a seek shows it too.

#include "viz/frame/frame.h"

namespace raftarium::viz {

// Ghosts are shown this long, or for as long as their server is down.
inline constexpr std::int64_t kGhostUs = 3'000'000;
// New snapshots and rejected probes are pointed out this long.
inline constexpr std::int64_t kNewSnapshotUs = 600'000;
inline constexpr std::int64_t kRejectedProbeUs = 250'000;

// Sets MemberView::past. REQUIRES: the frame has its members with their entries.
void add_log_past(const lab::History& history, Frame& frame);
// Sets EntryView::is_retry, from this index on. REQUIRES: the same.
void mark_retries(const lab::Timeline& timeline, raft::Index from, Frame& frame);

}  // namespace raftarium::viz
