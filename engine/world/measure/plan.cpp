#include "measure/plan.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "json/field_reader.h"
#include "lab/scenario/nested.h"
#include "lab/scenario/overriding_actions.h"
#include "lab/scenario/rollout.h"
#include "lab/scenario/settings.h"
#include "lab/scenario/sites.h"
#include "lab/timeline/replay_settings.h"
#include "measure/fitting.h"
#include "measure/variants.h"

namespace raftarium::measure {

namespace {

constexpr std::uint64_t kMaxSamples = 10'000'000;  // 560 MB

void append_item(std::string& list, std::string_view item) {
  list.append(list.empty() ? "" : ", ").append(item);
}

void add_words(Row& row, std::string_view label, std::string_view detail, std::string_view phrase) {
  append_item(row.label, label);
  append_item(row.detail, detail);
  append_item(row.phrase, phrase);
}

// Describes one change that the row's scenario already has.
void add_words_of_change(const std::string& change, Row& row) {
  const sim::WorldConfig& cluster = row.scenario.cluster;
  const auto parsed = lab::parse_setting_change(change, cluster);
  if (!parsed) {  // a preset, or one of RunOptions
    const std::string name = option_name_in(change);
    const std::string value = change.substr(change.find('=') + 1);
    // "consul" would promise more than its timers.
    if (const auto preset = lab::preset_named(value); preset && *(*preset)->caveat != '\0') {
      row.scenario.warnings.emplace_back((*preset)->caveat);
      return add_words(row, (*preset)->label, name, (*preset)->label);
    }
    if (name == "via") return add_words(row, value, name, "requests to " + via_in_words(value));
    if (name == "writes_per_second")
      return add_words(row, value, "writes a second", value + " writes a second");
    return add_words(row, value, name, name + ' ' + value);
  }
  const std::string where = parsed->server == raft::kNone ? "" : " for " + cluster.names.of(parsed->server);
  add_words(row, lab::setting_text(cluster, parsed->name, parsed->server),
            lab::label_in_sentence(*lab::setting_named(parsed->name)) + where,
            lab::setting_phrase(cluster, parsed->name, parsed->server) + where);
}

base::Result<Row> row_of(const Experiment& experiment, const Variant& variant) {
  Row row{.note = variant.note, .changes = variant.changes, .options = experiment.options};
  std::string lines;
  for (const std::string& change : variant.changes) {
    if (change.contains('\n') || !change.contains('='))
      return base::Error{"expected NAME=VALUE on one line, such as pre_vote=false"};
    const auto is_option = take_run_option(experiment.question, change, row.options);
    if (!is_option) return is_option.error();
    if (!*is_option) lines += change + '\n';
  }
  const auto changes = lab::parse_setting_changes(lines, experiment.scenario.cluster);
  if (!changes) return changes.error();
  if (std::ranges::contains(*changes, "seed", &lab::SettingChange::name))
    return base::Error{"seed: every run has its own, and all variants use the same ones"};
  auto resolved = cluster_of_variant(experiment.scenario.cluster, *changes);
  if (!resolved) return resolved.error();
  row.scenario = lab::with_cluster(lab::script_of(experiment.scenario), std::move(resolved->cluster));
  row.scenario.warnings.append_range(resolved->warnings);
  if (plays_actions(experiment.question)) {
    const auto overridden = lab::check_against_actions(row.scenario, *changes);
    if (!overridden) return overridden.error();
    row.scenario.warnings.append_range(*overridden);
  }
  row.scenario.expectations.clear();
  row.scenario.moments.clear();
  for (const std::string& change : variant.changes) add_words_of_change(change, row);
  if (!variant.label.empty()) row.label = variant.label;
  if (!variant.label.empty() && variant.changes.size() != 1) {
    row.detail.clear();
    row.phrase = variant.label;
  }
  return row;
}

// One row for each site that may lead and each site of the clients. `moves_clients`: unless the cluster places them.
std::vector<Row> rows_by_site(Question question, const Row& row, bool moves_clients) {
  const sim::WorldConfig& cluster = row.scenario.cluster;
  const std::vector<std::size_t> sites = lab::occupied_sites(cluster);
  const bool is_latency = question == Question::Latency;
  if (sites.empty() || (!is_latency && row.options.fault != LeaderFault::Site)) return {row};
  const sim::Sites::Table& table = cluster.sites.table();
  const std::vector<std::size_t> of_clients =
      is_latency && moves_clients && !table.of_clients ? sites : std::vector{cluster.sites.of_clients()};
  std::vector<Row> rows;
  for (const std::size_t leading : sites) {
    for (const std::size_t asking : of_clients) {
      Row placed = row;
      placed.names_leader = true;
      std::erase_if(placed.first_leaders,
                    [&](raft::NodeId node) { return cluster.sites.of(node) != leading; });
      if (placed.first_leaders.empty()) continue;
      sim::Sites::Table moved = table;
      moved.of_clients = asking;
      placed.scenario.cluster.sites = sim::Sites(std::move(moved));
      const std::string_view leader = lab::site_label(table.names[leading]);
      const std::string_view client = lab::site_label(table.names[asking]);
      placed.detail = is_latency ? base::text("client in ", client) : "";
      if (!row.name.empty()) append_item(placed.detail, row.name);
      placed.label = base::text("Leader in ", leader);
      const std::string places =
          base::text("the leader in ", leader, is_latency ? base::text(" and the client in ", client) : "");
      append_item(placed.phrase, places);
      append_item(placed.name, places);
      rows.push_back(std::move(placed));
    }
  }
  return rows;
}

base::Status place_leaders_and_clients(Question question, std::vector<Row>& rows) {
  for (const bool moves_clients : {true, false}) {
    std::vector<Row> placed;
    for (const Row& row : rows) {
      for (Row& one : rows_by_site(question, row, moves_clients)) placed.push_back(std::move(one));
    }
    if (placed.size() > kMaxRows) continue;
    rows = std::move(placed);
    return {};
  }
  return base::Error{
      base::text("expected at most ", kMaxRows,
                 " combinations of a variant and the leader's site, got more; give one server a priority")};
}

base::Result<std::optional<lab::Trigger>> condition_of(const char* field, const std::string& text,
                                                       const lab::Scenario& scenario) {
  if (text.empty()) return std::optional<lab::Trigger>();
  const json::Words events = lab::trigger_names();
  const bool is_event = std::ranges::contains(events, text);
  if (!is_event && !text.starts_with('{')) {
    auto predicate = lab::Predicate::parse(text, lab::most_servers(scenario), scenario.cluster.names);
    if (predicate)
      return std::optional(
          lab::Trigger{.kind = lab::Trigger::Kind::Holds, .predicate = std::move(*predicate)});
    if (text.find_first_of(" (=<>") != std::string::npos)
      return base::Error{base::text(field, ": ", predicate.error().message)};
    const std::string hint = json::did_you_mean(text, events);
    return base::Error{base::text(field, ": expected a predicate or an event, got \"",
                                  base::printable(base::beginning(text, 60)), '"',
                                  hint.empty() ? "; the events are " + json::list(events) : hint)};
  }
  const auto json = json::JsonText::read(field, is_event ? "{\"" + text + "\": {}}" : text);
  if (!json) return json.error();
  json::FieldReader reader(*json);
  auto trigger = lab::read_nested_trigger(reader, json->root(), "", scenario);
  if (reader.complaints() > 0) return reader.error();
  return trigger;
}

base::Status read_conditions(Plan& plan) {
  const Experiment& experiment = plan.experiment;
  if (!plays_actions(experiment.question)) return {};
  // A server that only some variants have is a mistake in the others.
  const Row& smallest = *std::ranges::min_element(

      plan.rows,
      [](const Row& a, const Row& b) { return a.scenario.cluster.members < b.scenario.cluster.members; });
  const auto read = [&](const char* field, const std::string& text, bool is_needed,
                        std::optional<lab::Trigger>& into) -> base::Status {
    auto condition = condition_of(field, text, smallest.scenario);
    if (!condition) return condition.error();
    into = std::move(*condition);
    if (into || !is_needed) return {};
    return base::Error{base::text(
        field,
        ": expected an event such as leader_elected, or a predicate such as leaders == 1, got none")};
  };
  if (experiment.question == Question::Time) {
    const base::Status from = read("from", experiment.from, false, plan.from);
    return from ? read("until", experiment.until, true, plan.until) : from;
  }
  if (auto status = read("of", experiment.of, true, plan.of); !status) return status;
  if (experiment.question == Question::Count || plan.of->predicate) return {};
  return base::Error{"of: expected a predicate, because an event lasts no time; use the question count"};
}

void note_warnings(const Row& row, std::vector<std::string>& warnings) {
  std::vector<std::string> general = row.scenario.warnings;
  general.push_back(lab::preset_caveat(row.scenario.cluster));
  for (std::string& text : general) {
    if (!text.empty() && !std::ranges::contains(warnings, text)) warnings.push_back(std::move(text));
  }
  for (const lab::SettingWarning& warning : lab::setting_warnings(row.scenario.cluster)) {
    const auto is_same = [&](const std::string& known) { return known.ends_with(warning.text); };
    if (std::ranges::none_of(warnings, is_same))
      warnings.push_back((row.phrase.empty() ? warning.name : row.phrase) + ": " + warning.text);
  }
}

}  // namespace

std::vector<raft::NodeId> voters_of(const sim::WorldConfig& cluster) {
  std::vector<raft::NodeId> voters;
  for (raft::NodeId node(1); node.value() <= cluster.members; ++node) {
    if (!raft::contains(cluster.learners, node) && !raft::contains(cluster.spares, node))
      voters.push_back(node);
  }
  return voters;
}

base::Result<Plan> plan_of(Experiment experiment) {
  Plan plan{std::move(experiment)};
  const Experiment& given = plan.experiment;
  const std::uint64_t usual_runs = info_of(given.question).usual_runs;
  plan.runs = given.runs > 0 && usual_runs > 0 ? given.runs : usual_runs;
  plan.main_row = given.slider.empty() && !given.variants.empty() ? (given.variants.size() - 1) / 2 : 0;
  for (const Variant& variant : given.variants.empty() ? std::vector<Variant>(1) : given.variants) {
    auto row = row_of(given, variant);
    if (row && given.slider.empty() &&
        lab::setting_differences(given.scenario.cluster, row->scenario.cluster).empty() &&
        row->options == given.options)
      plan.main_row = plan.rows.size();
    const base::Status fits = row ? fit_to_question(given, *row) : row.error();
    if (!fits && given.variants.empty()) return fits.error();
    if (!fits) {
      return base::Error{base::text("variant ", plan.rows.size() + 1, " (",
                                    base::printable(base::beginning(json::list(variant.changes), 100)),
                                    "): ", fits.error().message)};
    }
    note_warnings(*row, plan.warnings);
    row->name = variant.label.empty() ? row->phrase : variant.label;
    plan.rows.push_back(std::move(*row));
  }
  if (given.question == Question::Latency || given.question == Question::Failover) {
    const std::size_t variants = plan.rows.size();
    if (auto status = place_leaders_and_clients(given.question, plan.rows); !status) return status.error();
    if (plan.rows.size() > variants) plan.main_row = 0;
  }
  for (Row& row : plan.rows) {
    if (row.label.empty()) row.label = lab::setting_phrase(row.scenario.cluster, "members");
    if (row.name.empty()) row.name = row.label;
    // Such a run is a hundred times as long. This many still give a 99th percentile.
    if (row.warm_up_us > 0 && given.runs == 0) plan.runs = 400;
  }
  if (plan.runs * plan.rows.size() > kMaxSamples)
    return base::Error{base::text("runs: expected at most ", kMaxSamples, " in all rows together, got ",
                                  plan.runs * plan.rows.size())};
  if (plan.seed_of(plan.runs) > static_cast<std::uint64_t>(kMaxSeed) + 1)
    return base::Error{
        base::text("seed: expected seeds up to ", kMaxSeed, ", got ", plan.seed_of(plan.runs - 1))};
  if (auto status = read_conditions(plan); !status) return status.error();
  return plan;
}

}  // namespace raftarium::measure
