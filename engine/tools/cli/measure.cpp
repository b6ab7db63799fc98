#include "cli/measure.h"

#include <algorithm>
#include <ostream>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "cli/commands.h"
#include "cli/hunting.h"
#include "cli/measure_plan.h"
#include "cli/measure_text.h"
#include "cli/shards.h"
#include "cli/stopwatch.h"
#include "json/did_you_mean.h"
#include "measure/chart.h"
#include "measure/result_files.h"
#include "output/extensions.h"
#include "output/files.h"

namespace raftarium::cli {

namespace {

bool is_format_name(const std::string& word) { return word == "svg" || word == "csv" || word == "json"; }

base::Status check_targets(const MeasureRequest& request) {
  if (std::ranges::count_if(request.out, is_format_name) + (request.options.json ? 1 : 0) > 1)
    return base::Error{"--out: expected one format on standard output, got several"};
  std::vector<std::string> inputs = request.merge;
  inputs.push_back(request.scenario);
  if (!measure::question_named(request.question)) inputs.push_back(request.question);
  for (const std::string& target : request.out) {
    if (is_format_name(target)) continue;
    const std::string got = ", got \"" + base::printable(target) + '"';
    if (output::extension_of(target).empty() || !is_format_name(output::extension_of(target).substr(1)))
      return base::Error{
          "--out: expected a name that ends in .svg, .csv or .json, or one of svg, csv and json" + got};
    const auto is_target = [&](const std::string& input) {
      return !input.empty() && is_same_file(input, target);
    };
    if (target == request.save || std::ranges::any_of(inputs, is_target))
      return base::Error{"--out: expected a file that this command does not read or save" + got};
  }
  if (request.save.empty() || request.scenario.empty() || !is_same_file(request.scenario, request.save))
    return {};
  return base::Error{"--save: expected another file than the scenario, got \"" +
                     base::printable(request.save) + '"'};
}

// Applies --row, and returns the metric of --metric.
base::Result<std::size_t> choose_view(const MeasureRequest& request, measure::Plan& plan) {
  if (request.row && *request.row > plan.rows.size())
    return base::Error{
        base::text("--row: expected a row from 1 to ", plan.rows.size(), ", got ", *request.row)};
  if (request.row) plan.main_row = *request.row - 1;
  if (request.metric.empty()) return std::size_t{0};
  std::vector<std::string> known;
  for (const measure::Metric& metric : plan.metrics()) known.emplace_back(metric.key);
  if (known.empty())
    return base::Error{"--metric has no effect on tolerance, which is exact and plays no runs"};
  const auto found = std::ranges::find(known, request.metric);
  if (found != known.end()) return static_cast<std::size_t>(found - known.begin());
  return base::Error{base::text("--metric: expected ", base::listed(known, "or"), ", got \"",
                                base::printable(request.metric), '"',
                                json::did_you_mean(request.metric, known))};
}

// Returns the exit code.
base::Result<int> report_results(const MeasureRequest& request, const Measured& measured,
                                 std::size_t metric, std::ostream& out, std::ostream& err) {
  const measure::Plan& plan = measured.plan;
  const bool as_shard = !request.shard.empty() || !measured.shards.missing_shards().empty();
  const auto in_format = [&](const std::string& format) {
    if (format == "svg") return measure::to_svg(plan, measured.results, metric, plan.main_row);
    return format == "csv" ? measure::to_csv(plan, measured.results, measured.seeds)
                           : to_json(measured, as_shard) + '\n';
  };
  const auto printed = std::ranges::find_if(request.out, is_format_name);
  if (request.options.json || printed != request.out.end()) {
    out << in_format(request.options.json ? "json" : *printed);
    if (measured.is_interrupted()) err << "measure: " << kInterruptedNote << '\n';
  } else {
    // `stability` has one table for its other metrics.
    print_results(measured, metric,
                  request.metric.empty() && plan.experiment.question != measure::Question::Stability, out);
  }
  const bool is_partial = measured.is_interrupted() || (!request.merge.empty() && as_shard);
  output::Files files({.make_folders = true});
  for (const std::string& target : request.out) {
    if (is_format_name(target)) continue;
    const std::string format = output::extension_of(target).substr(1);
    // Shards may be merged in steps, and their JSON says what it lacks.
    const bool is_merge_step = !request.merge.empty() && format == "json";
    const std::string name = is_partial && !is_merge_step ? partial_name(target) : target;
    if (name != target)
      err << "measure: runs are missing, so the results go to " << base::printable(name) << " instead of "
          << base::printable(target) << '\n';
    files.add(name) << in_format(format);
  }
  if (const base::Status written = files.commit(); !written) return written.error();
  return measured.results.has_violations() ? 1 : measured.is_interrupted() ? 3 : 0;
}

base::Result<int> merge_and_report(const MeasureRequest& request, std::ostream& out, std::ostream& err) {
  auto merged = merge_experiments(request.merge);
  if (!merged) return merged.error();
  const char* question = info_of(merged->plan.experiment.question).name;
  if (!request.question.empty() && request.question != question)
    return base::Error{base::text("--merge: expected no experiment, because the shards contain theirs (",
                                  question, "), got \"", base::printable(request.question), '"')};
  const auto metric = choose_view(request, merged->plan);
  const auto status = metric ? report_results(request, *merged, *metric, out, err) : metric.error();
  return status ? status_of_merge(merged->shards, *status, err) : status;
}

base::Result<int> print_run(const measure::Plan& plan, std::uint64_t seed, std::size_t metric,
                            std::ostream& out) {
  const hunt::Seeds seeds = all_seeds(plan);
  if (seed < seeds.first || seed > seeds.last)
    return base::Error{
        base::text("--inspect: expected a seed from ", seeds.first, " to ", seeds.last, ", got ", seed)};
  out << lab::to_json(measure::inspect_run(plan, plan.main_row, seed - seeds.first, metric).scenario, true);
  return 0;
}

Measured play_with_progress(const measure::Plan& plan, const hunt::Seeds& seeds, std::size_t jobs,
                            std::ostream& err) {
  ProgressLine progress(err);
  const Stopwatch watch;
  const std::uint64_t all = seeds.count() * plan.rows.size();
  return play_experiment(plan, seeds, jobs, [&](std::uint64_t begun) {
    if (begun > 0 && progress.is_due()) {
      const std::uint64_t left_ms = (all - begun) * static_cast<std::uint64_t>(watch.elapsed_ms()) / begun;
      progress.show(base::text(grouped(begun), " of ", grouped(all), " runs, about ",
                               grouped(left_ms / 1000 + 1), " s left"));
    }
    return !watch.is_over();
  });
}

base::Result<int> play_and_report(const MeasureRequest& request, std::ostream& out, std::ostream& err) {
  auto plan = read_experiment_plan(request, err);
  const auto metric = plan ? choose_view(request, *plan) : plan.error();
  const auto seeds = metric ? with_shard(all_seeds(*plan), request.shard) : metric.error();
  if (!seeds) return seeds.error();
  if (!request.save.empty()) {
    const base::Status saved =
        output::write_file(request.save, measure::to_json(plan->experiment, true), {.make_folders = true});
    if (!saved) return saved.error();
  }
  if (request.inspect) return print_run(*plan, *request.inspect, *metric, out);
  if (request.link) {
    const auto link = measure::to_link(plan->experiment);
    if (!link) return link.error();
    out << *link << '\n';
    return 0;
  }
  const Interruption interruption;
  const Measured measured = play_with_progress(*plan, *seeds, jobs_of(request.options), err);
  if (measured.is_interrupted() && measured.seeds.empty() && !request.options.json) {
    err << "measure: interrupted before the first seed had finished, so there are no results\n";
    return 3;
  }
  return report_results(request, measured, *metric, out, err);
}

}  // namespace

int measure_experiment(const MeasureRequest& request, std::ostream& out, std::ostream& err) {
  const base::Status fits = check_targets(request);
  const base::Result<int> status = !fits                   ? fits.error()
                                   : request.merge.empty() ? play_and_report(request, out, err)
                                                           : merge_and_report(request, out, err);
  if (status) return *status;
  err << "measure: " << status.error().message << '\n';
  return 2;
}

}  // namespace raftarium::cli
