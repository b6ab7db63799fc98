// `raftarium compare`: plays two scenarios, or one with and without changed settings, and says how the runs differ.

#include <algorithm>
#include <array>
#include <ostream>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/escape.h"
#include "classroom/catalog/content_runs.h"
#include "classroom/catalog/former.h"
#include "cli/commands.h"
#include "cli/printable_stream.h"
#include "json/field_reader.h"
#include "json/given_file.h"
#include "lab/timeline/difference.h"
#include "lab/timeline/outcomes.h"
#include "lab/timeline/replay_settings.h"

namespace raftarium::cli {

namespace {

// Both timelines are at the same time.
struct ComparedRuns {
  lab::Timeline a;
  lab::Timeline b;
  std::optional<lab::FirstDifference> difference{};

  std::vector<lab::SettingDifference> settings() const {
    return lab::setting_differences(a.scenario().cluster, b.scenario().cluster);
  }
};

base::Result<ComparedRuns> play_both(const CompareRequest& request, std::ostream& err) {
  const bool is_one_file = request.files.size() == 1;
  if (request.files.size() > 2)
    return base::Error{"compare: expected one or two scenarios, got " +
                       std::to_string(request.files.size())};
  if (!is_one_file && request.files.front() == "-" && request.files.back() == "-")
    return base::Error{"compare: standard input can hold only one of the two scenarios"};
  const auto content = classroom::read_content(request.files.front());
  auto given = content ? classroom::runs_in(*content) : content.error();
  if (!given) return given.error();
  if (is_one_file && given->other_is_a) std::swap(given->shown, *given->other);
  auto a = with_settings_of_options(lab::with_linked_settings(given->shown, '?' + given->query), {}, err);
  if (!a) return a.error();
  const auto linked = is_one_file ? base::query_value('?' + given->query, "compare") : std::nullopt;
  if (is_one_file && !linked && !given->other && request.settings.empty())
    return base::Error{
        "compare: expected a second scenario, or --set or --preset, such as --set pre_vote=false"};
  const auto beside = [&](const std::string& name) { return classroom::scenario_beside(*a, name); };
  auto b = with_settings_of_options(linked ? lab::compared_in_link(lab::Timeline(*a), *linked, beside)
                                    : is_one_file ? given->other.value_or(*a)
                                                  : open_scenario(request.files.back(), err),
                                    request.settings, err);
  if (!b) return b.error();
  // Outcomes can be compared only over the same time.
  const sim::TimeUs end_us = is_one_file && !linked ? a->end_us() : std::max(a->end_us(), b->end_us());
  // A recording may end within an instant, whose other events would then count as differences.
  a->recording = b->recording = std::nullopt;
  ComparedRuns runs{lab::Timeline(std::move(*a)), lab::Timeline(std::move(*b))};
  runs.a.run_until(end_us);
  runs.b.run_until(end_us);
  lab::DifferenceSearch search(runs.a, runs.b);
  search.advance(end_us, raft::kNoLimit);
  runs.difference = search.found();
  return runs;
}

json::Json run_as_json(const std::string& file, const lab::Timeline& timeline) {
  const lab::Outcomes outcomes = lab::outcomes_of(timeline);
  json::Json figures = json::Json::object();
  for (const lab::OutcomeRow& row : lab::rows_of(outcomes)) figures[row.key] = row.value;
  figures["writes_given_up"] = outcomes.writes_given_up;
  if (outcomes.elections_won == 0) figures["leaderless_us"] = nullptr;
  return {{"file", file},
          {"title", timeline.scenario().title},
          {"version", timeline.scenario().cluster.version},
          {"digest", base::hex(timeline.digest())},
          {"outcomes", std::move(figures)}};
}

std::string comparison_json(const CompareRequest& request, const ComparedRuns& runs) {
  const sim::WorldConfig& a = runs.a.scenario().cluster;
  const sim::WorldConfig& b = runs.b.scenario().cluster;
  json::Json all{{"time_us", runs.a.now_us()},
                 {"a", run_as_json(request.files.front(), runs.a)},
                 {"b", run_as_json(request.files.back(), runs.b)},
                 {"settings", json::Json::array()},
                 {"first_difference", nullptr}};
  for (const lab::SettingDifference& one : runs.settings()) {
    const std::string& name = one.setting->name;
    json::Json setting{{"name", name},
                       {"a", lab::setting_value(a, name, one.server)},
                       {"b", lab::setting_value(b, name, one.server)}};
    if (one.server != raft::kNone) setting["server"] = a.names.of(one.server);
    all["settings"].push_back(std::move(setting));
  }
  if (runs.difference)
    all["first_difference"] = {{"time_us", runs.difference->time_us},
                               {"sentence", runs.difference->sentence}};
  return base::printable_json(json::dumped(all));
}

using ComparedRow = std::array<std::string, 3>;

void print_compared_rows(const std::vector<ComparedRow>& rows, std::ostream& out) {
  constexpr std::size_t kGap = 3;
  std::array<std::size_t, 2> widths{};
  for (const ComparedRow& row : rows) {
    for (std::size_t i = 0; i < widths.size(); ++i)
      widths.at(i) = std::max(widths.at(i), columns_of(row.at(i)));
  }
  for (const ComparedRow& row : rows) {
    for (std::size_t i = 0; i < widths.size(); ++i)
      out << row.at(i) << std::string(widths.at(i) + kGap - columns_of(row.at(i)), ' ');
    out << row.back() << '\n';
  }
}

void print_comparison(const CompareRequest& request, const ComparedRuns& runs, std::ostream& out) {
  const std::vector<lab::SettingDifference> settings = runs.settings();
  out << "A  " << base::printable(runs.a.scenario().title) << "  ("
      << json::given_name(request.files.front()) << ")\n";
  out << "B  " << base::printable(runs.b.scenario().title) << "  ("
      << json::given_name(request.files.back())
      << (request.settings.empty() ? "" : ", with the given settings") << ")\n\n";
  std::vector<ComparedRow> rows{{"After " + base::seconds(runs.a.now_us()), "A", "B"}};
  const int version_a = runs.a.scenario().cluster.version;
  const int version_b = runs.b.scenario().cluster.version;
  if (version_a != version_b)
    rows.push_back({"Scenario version", std::to_string(version_a), std::to_string(version_b)});
  for (const lab::SettingDifference& one : settings) {
    const std::string where = one.server == raft::kNone ? "" : " on " + runs.a.world().name(one.server);
    rows.push_back({std::string(one.setting->label) + where, one.a, one.b});
  }
  const std::vector<lab::OutcomeRow> in_a = lab::rows_of(lab::outcomes_of(runs.a));
  const std::vector<lab::OutcomeRow> in_b = lab::rows_of(lab::outcomes_of(runs.b));
  for (std::size_t i = 0; i < in_a.size(); ++i) rows.push_back({in_a[i].label, in_a[i].text, in_b[i].text});
  print_compared_rows(rows, out);
  out << (settings.empty() ? "\nThe settings are the same.\n" : "\n");
  if (version_a != version_b)
    out << "The scenario versions differ. Each plays by the rules of its release, which alone can change the run.\n";
  if (runs.difference) {
    out << "First difference: " << base::printable(runs.difference->sentence) << '\n';
  } else if (runs.a.digest() == runs.b.digest()) {
    out << "The runs are identical.\n";
  } else {
    out << "The runs have the same actions, elections, commits and replies, at the same times.\n";
  }
}

}  // namespace

int compare(const CompareRequest& request, std::ostream& out, std::ostream& err) {
  const auto runs = play_both(request, err);
  if (!runs) {
    err << runs.error().message << '\n';
    return 2;
  }
  if (request.json) {
    out << comparison_json(request, *runs) << '\n';
  } else {
    print_comparison(request, *runs, out);
  }
  return 0;
}

}  // namespace raftarium::cli
