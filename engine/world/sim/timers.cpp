#include "sim/timers.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>
#include <utility>

#include "base/check.h"
#include "base/duration.h"
#include "base/text.h"
#include "sim/fields.h"

namespace raftarium::sim {

namespace {

using base::format_duration;
using base::text;

constexpr std::array<TimeUs, 4> kTicksUs{10'000, 5000, 2000, 1000};
// With fewer different timeouts, members would often draw the same one and split the vote.
constexpr TimeUs kMinSteps = 10;

TimeUs choose_tick(const ElectionTimeout& election, TimeUs heartbeat_us) {
  const TimeUs width_us = election.max_us == 0 ? election.min_us : election.max_us - election.min_us;
  for (const TimeUs tick_us : kTicksUs) {
    const bool divides =
        heartbeat_us % tick_us == 0 && election.min_us % tick_us == 0 && election.max_us % tick_us == 0;
    if (divides && (width_us == 0 || width_us / tick_us >= kMinSteps)) return tick_us;
  }
  return kTicksUs.back();
}

// Sets the setting `name`, which counts ticks, to `time_us`. Returns what prevents that, or an empty text.
std::string set_ticks(std::string_view name, TimeUs time_us, bool has_tick, WorldConfig& config) {
  const auto all = settings();
  const auto setting = std::ranges::find(all, name, &Setting::name);
  CHECK(setting != all.end(), "no setting counts these ticks");
  const TimeUs tick_us = config.tick_us;
  const std::int64_t ticks = time_us / tick_us;
  const std::string tick = format_duration(tick_us);
  const std::string got = ", got " + format_duration(time_us);
  if (time_us % tick_us != 0) {
    const std::string above = format_duration((ticks + 1) * tick_us);
    return text("expected a multiple of ", has_tick ? "the tick, " : "the shortest tick, ", tick, got,
                ticks == 0 ? "; the nearest is " + above
                           : text("; the nearest are ", format_duration(ticks * tick_us), " and ", above));
  }
  if (ticks < setting->least) return text("expected at least ", setting->least, " ticks of ", tick, got);
  if (ticks > setting->most)
    return text("expected at most ", setting->most, " ticks of ", tick, got, "; set a longer \"tick\"");
  setting->set(config, ticks);
  return {};
}

}  // namespace

ElectionTimeout election_of(const WorldConfig& config) {
  return {config.election_ticks * config.tick_us, config.election_max_ticks * config.tick_us};
}

TimeUs heartbeat_of(const WorldConfig& config) { return config.heartbeat_ticks * config.tick_us; }

std::vector<TimerMistake> to_ticks(Timers timers, WorldConfig& config) {
  const char* const to_blame = timers.election ? kElectionTimeoutField : kHeartbeatField;
  if (!timers.election && !timers.heartbeat_us) return {};
  if (!timers.has_tick) {
    // A timer that is not given keeps its length when the tick changes.
    if (!timers.election) timers.election = election_of(config);
    if (!timers.heartbeat_us) timers.heartbeat_us = heartbeat_of(config);
    config.tick_us = choose_tick(*timers.election, *timers.heartbeat_us);
  }
  std::vector<TimerMistake> mistakes;
  const auto set = [&](const char* field, std::string_view setting, TimeUs time_us) {
    std::string what = set_ticks(setting, time_us, timers.has_tick, config);
    if (!what.empty()) mistakes.push_back({field, std::move(what)});
  };
  if (timers.heartbeat_us) set(kHeartbeatField, "heartbeat_ticks", *timers.heartbeat_us);
  if (timers.election) {
    set(kElectionTimeoutField, "election_ticks", timers.election->min_us);
    config.election_max_ticks = 0;
    if (timers.election->max_us > 0)
      set(kElectionTimeoutField, "election_max_ticks", timers.election->max_us);
  }
  if (mistakes.empty() && config.election_ticks <= config.heartbeat_ticks) {
    mistakes.push_back(
        {to_blame, text("expected a heartbeat that is shorter than the election timeout, got ",
                        format_duration(heartbeat_of(config)), " and ",
                        format_duration(election_of(config).min_us))});
  }
  return mistakes;
}

base::Status change_timers(const TimerChange& change, WorldConfig& config) {
  const ElectionTimeout election = change.election.value_or(election_of(config));
  const TimeUs heartbeat_us = change.heartbeat_us.value_or(heartbeat_of(config));
  WorldConfig kept = config;
  if (!change.tick_us && config.tick_us > kTicksUs.front() &&
      to_ticks({true, election, heartbeat_us}, kept).empty()) {
    config = std::move(kept);
    return {};
  }
  config.tick_us = change.tick_us.value_or(config.tick_us);
  const std::vector<TimerMistake> mistakes =
      to_ticks({change.tick_us.has_value(), election, heartbeat_us}, config);
  if (mistakes.empty()) return {};
  return base::Error{text(mistakes.front().field, ": ", mistakes.front().what)};
}

bool ticks_by_heartbeat(const WorldConfig& config) {
  return config.heartbeat_ticks == 1 && (config.blocking_storage || config.tick_us > kTicksUs.front());
}

bool follow_heartbeat(const TimerChange& change, WorldConfig& config) {
  if (change.tick_us || !change.heartbeat_us || *change.heartbeat_us > kMaxTickUs ||
      !ticks_by_heartbeat(config))
    return false;
  WorldConfig changed = config;
  if (!change_timers({change.heartbeat_us, change.election, change.heartbeat_us}, changed)) return false;
  config = std::move(changed);
  return true;
}

}  // namespace raftarium::sim
