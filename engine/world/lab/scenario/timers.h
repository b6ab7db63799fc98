#pragma once
// A member's timers as a file gives them, in time ("election_timeout": ["150ms", "155ms"], "heartbeat": "50ms"), and
// their conversion to and from the ticks of sim::WorldConfig. Nothing is ever rounded. Private to lab/.

#include <optional>
#include <string>
#include <string_view>

#include "json/field_reader.h"
#include "sim/world_config.h"

namespace raftarium::lab {

inline constexpr const char* kElectionTimeoutField = "election_timeout";
inline constexpr const char* kHeartbeatField = "heartbeat";

struct ElectionTimeout {
  sim::TimeUs min_us = 0;
  sim::TimeUs max_us = 0;  // inclusive; 0: from once to twice min_us, as in etcd
  friend bool operator==(const ElectionTimeout&, const ElectionTimeout&) = default;
};

// What the cluster, or one member's entry in "own", says about its timers in time.
struct Timers {
  bool has_tick = false;  // false: the tick is chosen to fit the other two
  std::optional<ElectionTimeout> election{};
  std::optional<sim::TimeUs> heartbeat_us{};
};

// Whether Timers replaces this row of sim::settings() in the files that we write.
bool is_timer_setting(std::string_view name);

// Reads the timers of `object` into `config`, which already has the object's other settings. `inherited`: those of the
// cluster if `object` is about one member.
Timers read_timers(json::FieldReader& reader, const json::Json& object, const std::string& path,
                   const Timers& inherited, sim::WorldConfig& config);

// Timers that are left out keep their length. The tick is chosen anew, unless it is given or a long one still fits.
struct TimerChange {
  std::optional<sim::TimeUs> tick_us{};
  std::optional<ElectionTimeout> election{};
  std::optional<sim::TimeUs> heartbeat_us{};
};
// The error names the timer, and what was expected and found.
base::Status change_timers(const TimerChange& change, sim::WorldConfig& config);

// The least that a file must say so that read_timers() turns the timers of `usual` into those of `config`.
Timers timers_to_write(const sim::WorldConfig& config, const sim::WorldConfig& usual,
                       const Timers& inherited);

}  // namespace raftarium::lab
