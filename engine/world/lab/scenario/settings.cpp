// Reads changes of settings, and their values.

#include "lab/scenario/settings.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "json/did_you_mean.h"
#include "json/field_reader.h"
#include "json/json_number.h"
#include "lab/scenario/bug_labels.h"
#include "lab/scenario/scenario_parts.h"
#include "lab/scenario/setting_values.h"

namespace raftarium::lab {

namespace {

std::vector<std::string_view> parts_between(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t end = std::min(text.find(separator, at), text.size());
    parts.push_back(base::trimmed(text.substr(at, end - at)));
    at = end + 1;
  }
  return parts;
}

// Reads "1.5" as 1.5 times 10^`zeros`. Returns nullopt if that is not an integer from 0 to 2^62.
std::optional<std::int64_t> scaled_integer(std::string_view text, int zeros) {
  text = base::trimmed(text);
  if (text.find_first_of("0123456789") == std::string_view::npos ||
      text.find_first_not_of("0123456789.") != std::string_view::npos || text.find('.') != text.rfind('.'))
    return std::nullopt;
  const auto part = json::integer_part(base::text(text, 'e', zeros));
  if (!part || part->has_fraction || part->magnitude > std::uint64_t{1} << 62U) return std::nullopt;
  return static_cast<std::int64_t>(part->magnitude);
}

// "1MB" is 1 MiB, as in the settings of etcd and TiKV.
std::optional<std::int64_t> bytes_in(std::string_view text) {
  const std::size_t digits = std::min(text.find_first_not_of("0123456789. "), text.size());
  std::string unit = json::without_case(text.substr(digits));
  const std::size_t power =
      unit.empty() ? 0 : std::string_view("kmg").find(unit.front()) + 1;  // npos + 1 is 0
  if (power > 0) unit.erase(0, unit.substr(1) == "ib" ? 2 : 1);
  const auto thousandths = scaled_integer(text.substr(0, digits), 3);
  if (!thousandths || (!unit.empty() && unit != "b") ||
      *thousandths >= std::int64_t{1} << (62 - 10 * power))
    return std::nullopt;
  const std::int64_t scaled = *thousandths << (10 * power);
  return scaled % 1000 == 0 ? std::optional(scaled / 1000) : std::nullopt;
}

std::vector<std::string>::const_iterator choice_in(const SettingInfo& info, std::string_view text) {
  const std::string plain = json::without_case(text);
  return std::ranges::find_if(
      info.choices, [&](const std::string& choice) { return json::without_case(choice) == plain; });
}

base::Result<std::int64_t> time_setting_in(const SettingInfo& info, std::string_view text) {
  auto time_us = text == "0" || (text == "off" && is_tail_setting(info)) ? base::Result<std::int64_t>(0)
                                                                         : base::parse_duration(text);
  if (!time_us || (*time_us >= info.least && *time_us <= info.most)) return time_us;
  return not_as_expected(base::format_duration(info.least) + " to " + base::format_duration(info.most),
                         text);
}

std::vector<std::string_view> items_in(std::string_view text) {
  std::vector<std::string_view> items = parts_between(text, ',');
  std::erase_if(items, [](std::string_view item) { return item.empty() || item == "none"; });
  return items;
}

base::Status add_round_trip(const SettingInfo& info, std::string_view item, SettingRules rules,
                            SiteChoice& choice) {
  constexpr std::string_view kDefault = "default ";
  const std::size_t slash = item.find('/');
  const bool is_pair = slash != std::string_view::npos;
  const bool is_default = !is_pair && item.starts_with(kDefault);
  std::size_t time_at = is_default ? kDefault.size() : 0;
  if (is_pair) {
    // Both a name and a time may contain a space: "london/New York 70 ms".
    time_at = item.find_last_of(" :=", item.find_last_of("0123456789")) + 1;  // npos + 1 is 0
    if (time_at <= slash) return not_as_expected("a pair and a time, such as a/b 20ms", item);
  }
  const auto time_us = time_setting_in(info, base::trimmed(item.substr(time_at)));
  if (!time_us) return time_us.error();
  if (is_pair) {
    choice.round_trips.push_back({std::string(base::trimmed(item.substr(0, time_at), " :=")), *time_us});
    return {};
  }
  const bool is_former = rules == SettingRules::Former;
  auto& place = is_default || is_former ? choice.other_round_trips_us : choice.common_round_trip_us;
  if (place && !is_former) {
    return base::Error{
        base::text("expected one time for all pairs, or pairs such as a/b 2ms, a/c 30ms, got both ",
                   base::format_duration(*place), " and ", base::format_duration(*time_us))};
  }
  place = *time_us;
  return {};
}

}  // namespace

base::Error not_as_expected(const std::string& expected, std::string_view got) {
  return {"expected " + expected + ", got \"" + base::printable(std::string(base::beginning(got, 40))) +
          '"'};
}

base::Result<std::int64_t> number_setting_in(const SettingInfo& info, std::string_view text) {
  using Kind = SettingInfo::Kind;
  if (info.kind == Kind::Time) return time_setting_in(info, text);
  if (info.kind == Kind::Switch) {
    const std::string word = json::without_case(text);
    if (word == "true" || word == "on" || word == "yes" || text == "1") return std::int64_t{1};
    if (word == "false" || word == "off" || word == "no" || text == "0") return std::int64_t{0};
    return not_as_expected("true or false", text);
  }
  if (info.kind == Kind::Word) {
    const auto found = choice_in(info, text);
    if (found == info.choices.end()) return not_as_expected(base::listed(info.choices, "or"), text);
    return static_cast<std::int64_t>(found - info.choices.begin());
  }
  const bool is_percent = info.kind == Kind::Chance && text.ends_with('%');
  const auto number = is_percent                 ? scaled_integer(text.substr(0, text.size() - 1), 4)
                      : info.kind == Kind::Bytes ? bytes_in(text)
                                                 : scaled_integer(text, 0);
  if (number && *number >= info.least && *number <= info.most) return *number;
  return not_as_expected(info.kind == Kind::Chance
                             ? "0% to 100%, or an integer up to 1000000"
                             : base::text("an integer from ", info.least, " to ", info.most),
                         text);
}

base::Result<ElectionTimeout> election_timeout_in(const SettingInfo& info, std::string_view text) {
  for (const std::string_view dash : {"..", "–", "-"}) {
    const std::size_t at = text.find(dash, 1);
    if (at == std::string_view::npos) continue;
    std::string first(base::trimmed(text.substr(0, at)));
    const std::string_view second = base::trimmed(text.substr(at + dash.size()));
    if (!base::has_unit(first))
      first += second.substr(std::min(second.find_first_not_of("0123456789."), second.size()));
    const auto min_us = time_setting_in(info, first);
    const auto max_us = time_setting_in(info, second);
    if (!min_us || !max_us) return (min_us ? max_us : min_us).error();
    if (*min_us > *max_us) return not_as_expected("the shorter time first", text);
    return ElectionTimeout{*min_us, dash != ".." && *max_us == 2 * *min_us ? 0 : *max_us};
  }
  const auto min_us = time_setting_in(info, text);
  if (!min_us) return min_us.error();
  return ElectionTimeout{*min_us, 0};
}

base::Status set_list(const SettingInfo& info, std::string_view text, sim::WorldConfig& cluster) {
  if (info.kind == SettingInfo::Kind::Words) {
    cluster.bugs = {};
    for (const std::string_view word : items_in(text)) {
      auto found = choice_in(info, word);
      for (std::size_t i = 0; i < raft::kBugCount; ++i) {  // as setting_text() writes it
        if (word == base::text("“", bug_label(static_cast<raft::Bug>(i)), "”"))
          found = info.choices.begin() + static_cast<std::ptrdiff_t>(i);
      }
      if (found == info.choices.end())
        return base::Error{not_as_expected("the name of a bug", word).message +
                           json::did_you_mean(word, info.choices)};
      cluster.bugs.insert(static_cast<raft::Bug>(found - info.choices.begin()));
    }
    return {};
  }
  std::vector<raft::NodeId>& nodes = info.name == "learners" ? cluster.learners : cluster.spares;
  nodes.clear();
  for (const std::string_view word : items_in(text)) {
    nodes.push_back(servers_of(cluster).find(word));
    if (nodes.back() == raft::kNone) return not_as_expected(servers_of(cluster).listed(), word);
  }
  return {};
}

base::Status set_logs(std::string_view text, sim::WorldConfig& cluster) {
  constexpr std::int64_t kMaxTerm = 1'000'000'000;
  cluster.logs.clear();
  cluster.terms.clear();  // they belonged to the former logs
  if (text.empty() || text == "none") return {};
  for (const std::string_view log : parts_between(text, ';')) {
    std::string terms(log);
    std::ranges::replace(terms, ',', ' ');
    cluster.logs.emplace_back();
    for (const std::string& word : base::words_in(terms)) {
      const auto term = scaled_integer(word, 0);
      if (!term || *term < 1 || *term > kMaxTerm)
        return not_as_expected(base::text("a term from 1 to ", kMaxTerm), word);
      cluster.logs.back().emplace_back(static_cast<std::uint64_t>(*term));
    }
  }
  while (!cluster.logs.empty() && cluster.logs.back().empty()) cluster.logs.pop_back();
  return {};
}

base::Status choose_sites(const SettingInfo& info, std::string_view text, SettingRules rules,
                          SiteChoice& choice) {
  const std::vector<std::string_view> items = items_in(text);
  if (info.name == kSitesField) {
    if (items.empty()) choice = {};
    choice.of_servers = std::vector<std::string>(items.begin(), items.end());
    return {};
  }
  if (info.name == kClientSiteField) {
    choice.of_clients = items.empty() ? "" : text;
    return {};
  }
  if (rules == SettingRules::Current) {
    if (items.empty() && !choice.of_servers.empty()) return not_as_expected("times such as a/b 20ms", text);
    const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
    for (std::size_t at = 1; at + 1 < text.size(); ++at) {
      if (text[at] == ',' && is_digit(text[at - 1]) && is_digit(text[at + 1]))
        return not_as_expected("a decimal point, as in 0.5ms", text);
    }
  }
  for (const std::string_view item : items) {
    if (auto status = add_round_trip(info, item, rules, choice); !status) return status;
  }
  return {};
}

base::Error unknown_setting(std::string_view name) {
  json::Words known;
  for (const SettingInfo& info : setting_infos()) known.push_back(info.name);
  const std::string hint = json::did_you_mean(name, known);
  return {"unknown setting \"" + base::printable(std::string(base::beginning(name, 40))) + '"' +
          (hint.empty() ? "; known: " + json::list(known) : hint)};
}

base::Result<SettingChange> parse_setting_change(std::string_view text, const sim::WorldConfig& cluster) {
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos) return not_as_expected("NAME=VALUE, such as pre_vote=false", text);
  std::string_view name = base::trimmed(text.substr(0, equals));
  raft::NodeId server;
  if (const std::size_t dot = name.rfind('.'); dot != std::string_view::npos) {
    // Another change may add servers.
    server = Servers{sim::kMaxMembers, cluster.names}.find(name.substr(0, dot));
    if (server == raft::kNone && name.substr(0, dot) != "cluster")
      return not_as_expected(servers_of(cluster).listed() + " before the dot", name.substr(0, dot));
    name.remove_prefix(dot + 1);
  }
  const SettingInfo* info = setting_named(name);
  if (info == nullptr) {
    const std::string plain = json::without_case(name);
    for (const SettingInfo& known : setting_infos()) {
      if (json::without_case(known.name) == plain) info = &known;
    }
  }
  if (info == nullptr) return unknown_setting(name);
  return SettingChange{info->name, std::string(base::trimmed(text.substr(equals + 1))), server};
}

base::Result<std::vector<SettingChange>> parse_setting_changes(std::string_view lines,
                                                               const sim::WorldConfig& cluster) {
  constexpr std::string_view kPreset = "preset=";
  std::vector<SettingChange> changes;
  for (const std::string_view line : parts_between(lines, '\n')) {
    if (line.starts_with(kPreset)) {
      const auto preset = preset_named(base::trimmed(line.substr(kPreset.size())));
      if (!preset) return preset.error();
      changes.append_range((*preset)->changes);
    } else if (!line.empty()) {
      auto change = parse_setting_change(line, cluster);
      if (!change) return change.error();
      changes.push_back(std::move(*change));
    }
  }
  return changes;
}

}  // namespace raftarium::lab
