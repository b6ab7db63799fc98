#include "sim/new_settings.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/check.h"
#include "base/duration.h"
#include "sim/quantities.h"
#include "sim/timers.h"

namespace raftarium::sim {

namespace {

constexpr std::size_t kMaxNewSettings = 40;
constexpr TimeUs kLongestTimerUs = 20'000'000'000;  // the most ticks of the longest kind

std::optional<std::int64_t> new_value(const Command& command, std::size_t field) {
  for (const NewSetting& change : command.settings) {
    if (change.field == field) return change.value;
  }
  return std::nullopt;
}

void set_new_value(Command& command, std::size_t field, std::int64_t value) {
  auto& all = command.settings;
  const auto at = std::ranges::find_if(all, [&](const NewSetting& one) { return one.field >= field; });
  if (at != all.end() && at->field == field) {
    at->value = value;
  } else {
    all.insert(at, {field, value});
  }
}

// A field reaches its value through plain functions, so each position needs its own.
template <std::size_t At>
Field unnamed_field() {
  Field field{"", "", FieldType::Number};
  field.get = [](const Command& command) { return new_value(command, At).value_or(0); };
  field.set = [](Command& command, std::int64_t value) { set_new_value(command, At, value); };
  field.says = [](const Command& command) { return new_value(command, At).has_value(); };
  return field;
}

template <std::size_t... At>
std::vector<Field> make_new_setting_fields(std::index_sequence<At...> /*all*/) {
  const std::array unnamed{unnamed_field<At>()...};
  std::vector<Field> fields;
  const auto add = [&](const char* name, FieldType type, std::int64_t least, std::int64_t most) -> Field& {
    Field& field = fields.emplace_back(unnamed.at(fields.size()));
    field.name = name;
    field.id = name;
    field.type = std::string_view(name).ends_with("_us") ? FieldType::Time : type;
    field.least = least;
    field.most = most;
    return field;
  };
  for (const char* timer : {kNewElectionTimeout, kNewElectionTimeoutMax, kNewHeartbeat})
    add(timer, FieldType::Time, kMinTickUs, kLongestTimerUs);
  for (const Setting& setting : settings()) {
    if (setting.of_member)
      add(setting.name, setting.type, setting.least, setting.most).words = setting.words;
  }
  return fields;
}

std::optional<std::int64_t> new_value(const Command& command, std::string_view name) {
  const Field& field = new_setting_field(name);
  return field.is_said(command) ? std::optional(field.get(command)) : std::nullopt;
}

// REQUIRES: `server` has the new numbers of ticks, but still its old tick.
base::Status apply_timers(const Command& configure, WorldConfig& server) {
  TimerChange change{.tick_us = new_value(configure, "tick_us"),
                     .heartbeat_us = new_value(configure, kNewHeartbeat)};
  const auto longest_us = new_value(configure, kNewElectionTimeoutMax);
  if (const auto shortest_us = new_value(configure, kNewElectionTimeout)) {
    change.election = ElectionTimeout{*shortest_us, longest_us.value_or(0)};
  } else if (longest_us) {
    change.election = ElectionTimeout{election_of(server).min_us, *longest_us};
  }
  if (change.election && longest_us && *longest_us < change.election->min_us) {
    return base::Error{"election_timeout: expected the shorter time first, got " +
                       base::format_duration(change.election->min_us) + " and " +
                       base::format_duration(*longest_us)};
  }
  const bool counts_election =
      new_value(configure, "election_ticks") || new_value(configure, "election_max_ticks");
  const bool counts_heartbeat = new_value(configure, "heartbeat_ticks").has_value();
  if ((counts_election && change.election) || (counts_heartbeat && change.heartbeat_us))
    return base::Error{"expected each timer as a time or in ticks, got both"};
  if (counts_election || counts_heartbeat) {
    server.tick_us = change.tick_us.value_or(server.tick_us);
    if (!change.election && !change.heartbeat_us) return {};
    change.tick_us = server.tick_us;
  }
  if (!change.tick_us && !change.election && !change.heartbeat_us) return {};
  if (server.has("one_value_per_quantity") && follow_heartbeat(change, server)) return {};
  return change_timers(change, server);
}

}  // namespace

std::span<const Field> new_setting_fields() {
  static const std::vector<Field> kAll =
      make_new_setting_fields(std::make_index_sequence<kMaxNewSettings>());
  return kAll;
}

const Field& new_setting_field(std::string_view name) {
  const auto all = new_setting_fields();
  const auto found = std::ranges::find(all, name, &Field::name);
  CHECK(found != all.end(), "a server has no setting ", name);
  return *found;
}

std::string describe(const std::vector<NewSetting>& changes) {
  const Command command{.settings = changes};
  std::string list;
  for (const NewSetting& change : changes) {
    const Field& field = new_setting_fields()[change.field];
    std::string_view setting = field.name;
    std::string value = value_of(field, command);
    if (field.type == FieldType::Truth) value = change.value != 0 ? "true" : "false";
    if (field.type == FieldType::Time) {
      setting.remove_suffix(std::string_view("_us").size());
      value = base::format_duration(change.value);
    }
    list.append(list.empty() ? "" : ", ").append(setting).append(" ").append(value);
  }
  return list;
}

bool names_setting(const Command& configure, std::string_view field) {
  return std::ranges::any_of(configure.settings, [&](const NewSetting& one) {
    return new_setting_fields()[one.field].name == field;
  });
}

base::Status apply_settings(const Command& configure, WorldConfig& server) {
  WorldConfig changed = server;
  changed.own.clear();
  for (const Setting& setting : settings()) {
    if (!setting.of_member || std::string_view(setting.name) == "tick_us") continue;
    if (const auto value = new_value(configure, setting.name)) setting.set(changed, *value);
  }
  if (changed.has("one_value_per_quantity")) {
    const auto is_named = [&](std::string_view field) { return names_setting(configure, field); };
    if (auto status = settle_quantities(is_named, changed); !status) return status;
  }
  if (auto status = apply_timers(configure, changed); !status) return status;
  if (const auto status = check(changed); !status) return base::Error{status.error().reason()};
  changed.own = std::move(server.own);
  server = std::move(changed);
  return {};
}

}  // namespace raftarium::sim
