#include "lab/scenario/timers.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/check.h"
#include "base/duration.h"
#include "base/text.h"
#include "lab/scenario/scenario.h"
#include "sim/fields.h"

namespace raftarium::lab {

namespace {

using base::format_duration;
using base::text;
using sim::TimeUs;

constexpr std::array<TimeUs, 4> kTicksUs{10'000, 5000, 2000, 1000};
// With fewer different timeouts, members would often draw the same one and split the vote.
constexpr TimeUs kMinSteps = 10;
// Above anything that the table of settings allows, so that its limits decide.
constexpr TimeUs kMaxTimerUs = 24 * kMaxDurationUs;

struct Mistake {
  const char* field;
  std::string what;
};

ElectionTimeout election_of(const sim::WorldConfig& config) {
  return {config.election_ticks * config.tick_us, config.election_max_ticks * config.tick_us};
}

TimeUs heartbeat_of(const sim::WorldConfig& config) { return config.heartbeat_ticks * config.tick_us; }

bool have_same_timers(const sim::WorldConfig& a, const sim::WorldConfig& b) {
  return a.tick_us == b.tick_us && election_of(a) == election_of(b) && heartbeat_of(a) == heartbeat_of(b);
}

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
std::string set_ticks(std::string_view name, TimeUs time_us, bool has_tick, sim::WorldConfig& config) {
  const auto all = sim::settings();
  const auto setting =
      std::find_if(all.begin(), all.end(), [&](const sim::Setting& known) { return known.name == name; });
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

std::vector<Mistake> to_ticks(Timers timers, sim::WorldConfig& config) {
  const char* const to_blame = timers.election ? kElectionTimeoutField : kHeartbeatField;
  if (!timers.election && !timers.heartbeat_us) return {};
  if (!timers.has_tick) {
    // A timer that is not given keeps its length when the tick changes.
    if (!timers.election) timers.election = election_of(config);
    if (!timers.heartbeat_us) timers.heartbeat_us = heartbeat_of(config);
    config.tick_us = choose_tick(*timers.election, *timers.heartbeat_us);
  }
  std::vector<Mistake> mistakes;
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

Timers merged(Timers own, const Timers& inherited) {
  own.has_tick = own.has_tick || inherited.has_tick;
  if (!own.election) own.election = inherited.election;
  if (!own.heartbeat_us) own.heartbeat_us = inherited.heartbeat_us;
  return own;
}

std::optional<ElectionTimeout> read_election_timeout(json::FieldReader& reader, const json::Json& value,
                                                     const std::string& path) {
  if (!value.is_array()) {
    const auto min_us = reader.duration(value, path, sim::kMinTickUs, kMaxTimerUs);
    if (!min_us) return std::nullopt;
    return ElectionTimeout{*min_us, 0};
  }
  if (value.size() != 2) {
    reader.complain(path, text(R"(expected two times, such as ["150ms", "300ms"], got )", value.size()));
    return std::nullopt;
  }
  const auto min_us =
      reader.duration(value[0], json::FieldReader::item(path, 0), sim::kMinTickUs, kMaxTimerUs);
  const auto max_us =
      reader.duration(value[1], json::FieldReader::item(path, 1), sim::kMinTickUs, kMaxTimerUs);
  if (!min_us || !max_us) return std::nullopt;
  if (*min_us <= *max_us) return ElectionTimeout{*min_us, *max_us};
  reader.complain(path, text("expected the shorter time first, got ", format_duration(*min_us), " and ",
                             format_duration(*max_us)));
  return std::nullopt;
}

}  // namespace

bool is_timer_setting(std::string_view name) {
  return name == "tick_us" || name == "election_ticks" || name == "election_max_ticks" ||
         name == "heartbeat_ticks";
}

Timers read_timers(json::FieldReader& reader, const json::Json& object, const std::string& path,
                   const Timers& inherited, sim::WorldConfig& config) {
  const std::size_t before = reader.complaints();
  Timers own{.has_tick = object.contains("tick") || object.contains("tick_us")};
  if (const auto found = object.find(kElectionTimeoutField); found != object.end())
    own.election =
        read_election_timeout(reader, *found, json::FieldReader::join(path, kElectionTimeoutField));
  if (const auto found = object.find(kHeartbeatField); found != object.end()) {
    own.heartbeat_us = reader.duration(*found, json::FieldReader::join(path, kHeartbeatField),
                                       sim::kMinTickUs, kMaxTimerUs);
  }
  const auto counts = [&](const char* in_time, const char* in_ticks) {
    if (object.contains(in_time) && object.contains(in_ticks))
      reader.complain(path, text("expected one of \"", in_time, "\" and \"", in_ticks, "\", got both"));
    return object.contains(in_ticks);
  };
  const bool counts_min = counts(kElectionTimeoutField, "election_ticks");
  const bool counts_max = counts(kElectionTimeoutField, "election_max_ticks");
  const bool counts_heartbeat = counts(kHeartbeatField, "heartbeat_ticks");

  Timers all = merged(own, inherited);
  // A number of ticks overrides the cluster's time, and would change its meaning if another tick were chosen.
  if (counts_min && !counts_max && inherited.election) config.election_max_ticks = 0;
  if (counts_min || counts_max) all.election.reset();
  if (counts_heartbeat) all.heartbeat_us.reset();
  all.has_tick = all.has_tick || counts_min || counts_max || counts_heartbeat;
  const bool changes = own.has_tick || own.election || own.heartbeat_us;
  if (!changes || reader.complaints() > before) return own;
  for (const Mistake& mistake : to_ticks(all, config)) {
    if (object.contains(mistake.field)) {
      reader.complain(json::FieldReader::join(path, mistake.field), mistake.what);
    } else {
      reader.complain(path, text(mistake.field, ": ", mistake.what));
    }
  }
  return own;
}

base::Status change_timers(const TimerChange& change, sim::WorldConfig& config) {
  const ElectionTimeout election = change.election.value_or(election_of(config));
  const TimeUs heartbeat_us = change.heartbeat_us.value_or(heartbeat_of(config));
  sim::WorldConfig kept = config;
  if (!change.tick_us && config.tick_us > kTicksUs.front() &&
      to_ticks({true, election, heartbeat_us}, kept).empty()) {
    config = std::move(kept);
    return {};
  }
  config.tick_us = change.tick_us.value_or(config.tick_us);
  const std::vector<Mistake> mistakes =
      to_ticks({change.tick_us.has_value(), election, heartbeat_us}, config);
  if (mistakes.empty()) return {};
  return base::Error{text(mistakes.front().field, ": ", mistakes.front().what)};
}

Timers timers_to_write(const sim::WorldConfig& config, const sim::WorldConfig& usual,
                       const Timers& inherited) {
  if (have_same_timers(config, usual)) return {};
  Timers least;
  if (election_of(config) != election_of(usual)) least.election = election_of(config);
  if (heartbeat_of(config) != heartbeat_of(usual)) least.heartbeat_us = heartbeat_of(config);
  sim::WorldConfig read = usual;
  if ((least.election || least.heartbeat_us) && to_ticks(merged(least, inherited), read).empty() &&
      have_same_timers(read, config)) {
    return least;
  }
  return {true, election_of(config), heartbeat_of(config)};
}

}  // namespace raftarium::lab
