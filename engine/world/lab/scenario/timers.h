#pragma once
// A member's timers as a file gives them, in time ("election_timeout": ["150ms", "155ms"], "heartbeat": "50ms").
// Private to lab/.

#include <optional>
#include <string>
#include <string_view>

#include "json/field_reader.h"
#include "sim/timers.h"

namespace raftarium::lab {

using sim::change_timers;
using sim::ElectionTimeout;
using sim::kElectionTimeoutField;
using sim::kHeartbeatField;
using sim::TimerChange;
using sim::Timers;

// Whether Timers replaces this row of sim::settings() in the files that we write.
bool is_timer_setting(std::string_view name);

// Reads one time, or a list of the shortest and the longest.
std::optional<ElectionTimeout> read_election_timeout(json::FieldReader& reader, const json::Json& value,
                                                     const std::string& path);

// Reads the timers of `object` into `config`, which already has the object's other settings. `inherited`: those of the
// cluster if `object` is about one member.
Timers read_timers(json::FieldReader& reader, const json::Json& object, const std::string& path,
                   const Timers& inherited, sim::WorldConfig& config);

// The least that a file must say so that read_timers() turns the timers of `usual` into those of `config`.
Timers timers_to_write(const sim::WorldConfig& config, const sim::WorldConfig& usual,
                       const Timers& inherited);

}  // namespace raftarium::lab
