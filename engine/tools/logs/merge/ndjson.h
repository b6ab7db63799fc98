#pragma once
// Writes events of any logs in the format for all programs: one JSON object per line, in order and by one clock.
// assets/docs/operators/log_format.md describes the format.

#include <string>

#include "logs/merge/history.h"

namespace raftarium::logs {

// "2026-03-01T10:00:00.250Z", with microseconds if they are not 0.
std::string iso_time(TimeUs time_us);

// The result has no line end.
std::string to_ndjson(const History& history, const Event& event);

}  // namespace raftarium::logs
