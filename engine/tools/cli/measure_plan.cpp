#include "cli/measure_plan.h"

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <utility>

#include "base/duration.h"
#include "base/encoding.h"
#include "base/text.h"
#include "classroom/catalog/content_runs.h"
#include "cli/commands.h"
#include "cli/hunting.h"
#include "json/did_you_mean.h"
#include "lab/scenario/sites.h"
#include "lab/timeline/replay_settings.h"
#include "measure/variants.h"

namespace raftarium::cli {

namespace {

using measure::Experiment;

bool is_built_in(const std::string& name) {
  const std::vector<std::string> all = measure::built_in_experiments();
  return std::ranges::contains(all, name);
}

// Whether more than the runs differs, so that a description may have become false.
bool asks_otherwise(Experiment changed, const Experiment& original) {
  changed.runs = original.runs;
  changed.first_seed = original.first_seed;
  return to_json(changed, false) != to_json(original, false);
}

base::Result<Experiment> experiment_named(const std::string& word) {
  if (const auto question = measure::question_named(word)) return Experiment{.question = *question};
  const std::vector<std::string> built_in = measure::built_in_experiments();
  if (is_built_in(word)) return measure::open_experiment({.text = word});
  std::error_code error;
  if (word == "-" || word.find_first_of("./?#") != word.npos || std::filesystem::exists(word, error)) {
    const auto content = classroom::read_content(word);
    if (!content) return content.error();
    if (content->bytes.empty())
      return base::Error{content->name + ": expected an experiment, got an empty file"};
    if (const auto fits = content->expect(classroom::ContentKind::Experiment); !fits) return fits.error();
    return measure::open_experiment(
        {content->name, content->link.empty() ? content->bytes : content->link});
  }
  std::vector<std::string> known;
  for (const measure::QuestionInfo& info : measure::questions()) known.emplace_back(info.name);
  const std::string expected =
      base::text("expected a question (", base::listed(known, "or"), "), a built-in experiment (",
                 base::listed(built_in, "or"), "), a file or a link, got ");
  if (word.empty()) return base::Error{expected + "none"};
  known.append_range(built_in);
  return base::Error{base::text(expected, '"', base::printable(base::beginning(word, 60)), '"',
                                json::did_you_mean(word, known))};
}

base::Status refuse_idle_options(const MeasureRequest& request, const Experiment& experiment) {
  const measure::Question question = experiment.question;
  const std::pair<const char*, bool> fields[] = {
      {"fault", !request.fault.empty()}, {"behind", request.behind.has_value()},
      {"limit", !request.limit.empty()}, {"writes_per_second", request.writes_per_second.has_value()},
      {"from", !request.from.empty()},   {"until", !request.until.empty()},
      {"of", !request.of.empty()},       {"via", !request.via.empty()}};
  for (const auto& [field, is_given] : fields) {
    std::string option = field;
    std::ranges::replace(option, '_', '-');
    if (is_given && measure::is_run_option(field) && varies_option(experiment, field))
      return base::Error{base::text("--", option, " has no effect, because every variant overrides it")};
    if (!is_given || measure::takes_field(question, field)) continue;
    std::vector<std::string> takers;
    for (std::size_t i = 0; i < measure::questions().size(); ++i) {
      if (measure::takes_field(static_cast<measure::Question>(i), field))
        takers.emplace_back(measure::questions()[i].name);
    }
    return base::Error{base::text("--", option, " has no effect on ", info_of(question).name,
                                  "; it is for ", base::listed(takers))};
  }
  const bool speaks_of_runs = request.runs || request.first_seed || request.inspect ||
                              !request.seeds.empty() || !request.shard.empty();
  if (question != measure::Question::Tolerance || !speaks_of_runs) return {};
  return base::Error{
      "--runs, --seed, --seeds, --shard and --inspect have no effect on tolerance, which is exact and plays no runs"};
}

base::Status set_question_options(const MeasureRequest& request, Experiment& experiment) {
  if (!request.fault.empty()) {
    const base::Status set = set_run_option("fault", request.fault, experiment.options);
    if (!set) return base::Error{"--" + set.error().message};
  }
  if (!request.limit.empty()) {
    const auto limit_us = base::parse_duration(request.limit);
    if (!limit_us) return base::Error{"--limit: " + limit_us.error().message};
    if (*limit_us < measure::kMinLimitUs || *limit_us > measure::kMaxLimitUs)
      return base::Error{
          base::text("--limit: expected a time from ", base::format_duration(measure::kMinLimitUs), " to ",
                     base::format_duration(measure::kMaxLimitUs), ", got \"", request.limit, '"')};
    experiment.limit_us = *limit_us;
  }
  experiment.behind = request.behind.value_or(experiment.behind);
  if (request.writes_per_second) experiment.options.writes_per_second = request.writes_per_second;
  if (!request.via.empty()) experiment.options.via = request.via;
  if (!request.from.empty()) experiment.from = request.from;
  if (!request.until.empty()) experiment.until = request.until;
  if (!request.of.empty()) experiment.of = request.of;
  return {};
}

base::Status set_runs(const MeasureRequest& request, Experiment& experiment) {
  experiment.runs = request.runs.value_or(experiment.runs);
  experiment.first_seed = request.first_seed.value_or(experiment.first_seed);
  if (!request.seeds.empty()) {
    const auto range = read_seed_range(request.seeds);
    if (!range) return range.error();
    experiment.first_seed = range->first;
    experiment.runs = range->second - range->first + 1;
    if (experiment.runs > measure::kMaxRuns)
      return base::Error{
          base::text("--seeds: expected at most ", measure::kMaxRuns, " seeds, got ", experiment.runs)};
  }
  if (request.sweeps.empty()) return {};
  auto variants = measure::variants_of(request.sweeps);
  if (!variants) return base::Error{"--vary: " + variants.error().message};
  experiment.variants = std::move(*variants);
  experiment.slider.clear();
  return {};
}

// Adds what sites imply. A scenario or an experiment keeps its servers, because its actions and variants may name them.
void add_implied_settings(const MeasureRequest& request, const Experiment& experiment,
                          lab::GivenSettings& settings) {
  const auto sets = [&](const std::vector<std::string>& lines, std::string_view name) {
    return std::ranges::find_if(lines, [&](const std::string& line) {
      const auto change = lab::parse_setting_change(line, experiment.scenario.cluster);
      return change && change->name == name;
    });
  };
  std::vector<std::string>& all = settings.assignments;
  if (sets(all, lab::kSitesField) == all.end()) return;
  if (sets(all, lab::kRoundTripsField) == all.end()) {
    if (experiment.question == measure::Question::Tolerance && !request.sites.empty()) {
      all.emplace_back("round_trips=default 1ms");  // distances do not change what can be lost
    } else if (sets(request.sweeps, lab::kRoundTripsField) != request.sweeps.end() &&
               !lab::with_given_settings(experiment.scenario, settings)) {
      all.push_back(*sets(experiment.variants.front().changes, lab::kRoundTripsField));
    }
  }
  if (request.sites.empty() || sets(all, "members") != all.end() || !request.scenario.empty() ||
      !measure::question_named(request.question))
    return;
  std::string names = request.sites;
  std::erase(names, ' ');  // "Sao Paulo" is one site
  std::ranges::replace(names, ',', ' ');
  all.push_back(base::text("members=", base::words_in(names).size()));
}

base::Status set_cluster(const MeasureRequest& request, Experiment& experiment,
                         std::vector<std::string>& warnings) {
  const bool plays_actions = measure::plays_actions(experiment.question);
  if (!request.scenario.empty()) {
    auto scenario = classroom::open_scenario(request.scenario);
    if (!scenario) return scenario.error();
    for (std::string& warning : std::exchange(scenario->warnings, {}))
      warnings.push_back(std::move(warning));
    experiment.name = scenario->name;
    experiment.scenario = std::move(*scenario);
    if (!plays_actions && !experiment.scenario.actions.empty())
      warnings.push_back(
          base::text(info_of(experiment.question).name,
                     " uses only the scenario's cluster; time, count and share play its actions"));
  }
  const sim::WorldConfig before = experiment.scenario.cluster;
  lab::GivenSettings settings = request.settings;
  if (!request.sites.empty()) settings.assignments.push_back("sites=" + request.sites);
  const auto given = lab::changes_of(settings, before);
  if (!given) return given.error();
  if (std::ranges::contains(*given, "seed", &lab::SettingChange::name))
    return base::Error{"--set seed has no effect, because each run has its own seed; use --seed"};
  add_implied_settings(request, experiment, settings);
  auto changed = lab::with_given_settings(experiment.scenario, settings);
  if (!changed && !plays_actions) {  // actions that are not played override nothing
    experiment.scenario.actions.clear();
    changed = lab::with_given_settings(experiment.scenario, settings);
  }
  if (!changed) return changed.error();
  experiment.scenario = std::move(changed->scenario);
  // The plan warns of side effects, and of unwise settings variant by variant.
  if (plays_actions) warnings.append_range(changed->action_warnings);
  if (auto status = measure::keep_given_settings(before, *given, experiment); !status) return status;
  return request.sweeps.empty() ? base::Status() : measure::check_new_variants(experiment);
}

}  // namespace

base::Result<measure::Plan> read_experiment_plan(const MeasureRequest& request, std::ostream& err) {
  auto experiment = experiment_named(request.question);
  if (!experiment) return experiment.error();
  const Experiment original = *experiment;
  std::vector<std::string> warnings;
  base::Status status = set_runs(request, *experiment);
  if (status) status = refuse_idle_options(request, *experiment);
  if (status) status = set_question_options(request, *experiment);
  if (status) status = set_cluster(request, *experiment, warnings);
  if (!status) return status.error();
  if (is_built_in(request.question) && asks_otherwise(*experiment, original))
    experiment->description.clear();
  auto plan = measure::plan_of(std::move(*experiment));
  if (!plan) return plan;
  warnings.append_range(plan->warnings);
  for (const std::string& warning : warnings) err << "warning: " << base::printable(warning) << '\n';
  err.flush();
  return plan;
}

}  // namespace raftarium::cli
