#include "measure/result_files.h"

#include <optional>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/escape.h"
#include "base/text.h"
#include "measure/answer.h"
#include "measure/numbers.h"
#include "measure/stability_figures.h"
#include "measure/tolerance.h"

namespace raftarium::measure {

namespace {

// Times are in milliseconds, and shares from 0 to 1.
int decimals_of(Unit unit) { return unit == Unit::Microseconds ? 3 : unit == Unit::PerMillion ? 6 : 0; }
const char* suffix_of(Unit unit) { return unit == Unit::Microseconds ? "_ms" : ""; }

std::string json_number(std::int64_t value, int decimals) {
  return value == kUnfinished ? "null" : exact_decimal(value, decimals);
}

void write_estimate(json::JsonWriter& out, const std::string& key, const char* suffix,
                    const std::optional<Estimate>& estimate, int decimals) {
  out.key(key + suffix).raw(estimate ? json_number(estimate->value, decimals) : "null");
  out.key(key + "_interval" + suffix);
  if (!estimate) {
    out.raw("null");
    return;
  }
  out.open('[')
      .raw(json_number(estimate->low, decimals))
      .raw(json_number(estimate->high, decimals))
      .close(']');
}

void write_summary(json::JsonWriter& out, const Summary& summary, Unit unit) {
  const std::string suffix = suffix_of(unit);
  const int decimals = decimals_of(unit);
  const bool is_whole = summary.runs > 0 && summary.unfinished == 0;
  const int more = unit == Unit::Count ? 3 : 0;
  out.field("runs", summary.runs).field("unfinished", summary.unfinished);
  out.key("mean" + suffix)
      .raw(is_whole ? exact_decimal(
                          summary.sum * (more > 0 ? 1000 : 1) / static_cast<std::int64_t>(summary.runs),
                          decimals + more)
                    : "null");
  for (std::size_t i = 0; i < kPercentiles.size(); ++i)
    write_estimate(out, kPercentiles[i].key, suffix.c_str(), summary.percentiles[i], decimals);
  out.key("max" + suffix).raw(is_whole ? exact_decimal(summary.max, decimals) : "null");
  out.key("causes").open('{');
  for (std::size_t cause = 1; cause < kCauses; ++cause) {
    if (summary.causes[cause] > 0) out.field(info_of(static_cast<Cause>(cause)).key, summary.causes[cause]);
  }
  out.close('}');
}

void write_losses(json::JsonWriter& out, const sim::WorldConfig& cluster) {
  out.key("losses").open('[');
  for (const Loss& loss : losses_of(cluster)) {
    out.open('{').field("lost", loss.label).key("servers").open('[');
    for (const raft::NodeId node : loss.servers) out.value(cluster.names.of(node));
    out.close(']')
        .field("voters_left", loss.voters_left)
        .field("needed", loss.needed)
        .field("survives", loss.survives())
        .close('}');
  }
  out.close(']');
}

void write_violations(json::JsonWriter& out, const RowSummary& summary) {
  out.key("violations")
      .raw(summary.violations == 0 && summary.unchecked > 0 ? "null" : std::to_string(summary.violations));
  out.key("violated").open('{');
  for (std::size_t i = 0; i < sim::kPropertyCount; ++i) {
    if (summary.violated[i] > 0) out.field(describe(static_cast<sim::Property>(i)), summary.violated[i]);
  }
  out.close('}');
}

void write_writes(json::JsonWriter& out, const RowSummary& summary) {
  if (summary[2].finished() == 0) {
    out.key("writes").raw("null");
    return;
  }
  const std::optional<std::int64_t> failed = share_of_failed_writes(summary);
  out.key("writes")
      .open('{')
      .field("sent", sent_writes(summary))
      .field("acknowledged", summary.tally.acknowledged());
  out.field("failed", summary[2].sum).field("stalls", summary.tally.stalls);
  out.key("share_acknowledged").raw(failed ? exact_decimal(1'000'000 - *failed, 6) : "null");
  for (const PercentileInfo& percentile : kPercentiles)
    out.key(base::text(percentile.key, "_ms"))
        .raw(json_number(write_latency_us(summary, percentile).value_or(kUnfinished), 3));
  out.close('}');
}

std::string violated_properties(const Sample& sample) {
  std::string all;
  for (std::size_t i = 0; i < sim::kPropertyCount; ++i) {
    if (sample.violates(i))
      all.append(all.empty() ? "" : " + ").append(describe(static_cast<sim::Property>(i)));
  }
  return all;
}

void write_row(json::JsonWriter& out, const Plan& plan, std::size_t at, const RowSummary& summary) {
  const Row& row = plan.rows[at];
  out.open('{').field("label", row.name).key("set").open('[');
  for (const std::string& change : row.changes) out.value(change);
  const std::string violations = violations_of(plan, at, summary);
  out.close(']').field("answer",
                       violations + (violations.empty() ? "" : " ") + sentence_of(plan, at, summary, 0));
  write_violations(out, summary);
  out.field("assumptions", assumptions_of(plan, at)).field("caveats", caveats_of(plan, at));
  if (takes_field(plan.experiment.question, "of")) out.field("undone", summary.undone);
  if (!row.note.empty()) out.field("note", row.note);
  if (plan.metrics().empty()) write_losses(out, row.scenario.cluster);
  for (std::size_t metric = 0; metric < plan.metrics().size(); ++metric) {
    if (metric > 0) out.key(plan.metrics()[metric].key).open('{');
    write_summary(out, summary[metric], plan.metrics()[metric].unit);
    if (metric > 0) out.close('}');
  }
  if (plan.experiment.question == Question::Stability) {
    write_estimate(out, "elections_per_hour", "", elections_per_hour(row, summary), 3);
    write_estimate(out, "share_without_writes", "", share_without_writes(row, summary), 6);
    write_writes(out, summary);
  }
  out.close('}');
}

}  // namespace

std::string to_csv(const Plan& plan, const Results& results) { return to_csv(plan, results, {}); }

std::string to_csv(const Plan& plan, const Results& results, std::span<const std::uint64_t> seeds) {
  const auto cell = [](const std::string& text) { return base::csv_cell(text, ',', false); };
  base::TextBuilder out;
  out << (plan.metrics().empty() ? "variant,lost,voters_left,needed,survives" : "variant,seed");
  for (const Metric& metric : plan.metrics())
    out << ',' << metric.key << suffix_of(metric.unit) << ',' << metric.key << "_cause";
  const bool has_violations = results.has_violations();
  out << (has_violations ? ",violations\n" : "\n");
  for (std::size_t row = 0; row < plan.rows.size(); ++row) {
    const Row& its = plan.rows[row];
    const std::string variant = cell(its.name);
    for (const Loss& loss : plan.metrics().empty() ? losses_of(its.scenario.cluster) : std::vector<Loss>())
      out << variant << ',' << cell(loss.label) << ',' << loss.voters_left << ',' << loss.needed
          << (loss.survives() ? ",true\n" : ",false\n");
    for (std::uint64_t run = 0; run < results.runs(); ++run) {
      out << variant << ',' << (seeds.empty() ? plan.seed_of(run) : seeds[static_cast<std::size_t>(run)]);
      for (std::size_t metric = 0; metric < plan.metrics().size(); ++metric) {
        const std::int64_t value = results.at(row, run).values[metric];
        out << ','
            << (value == kUnfinished ? "" : exact_decimal(value, decimals_of(plan.metrics()[metric].unit)))
            << ',' << info_of(results.at(row, run).causes[metric]).key;
      }
      if (has_violations) out << ',' << violated_properties(results.at(row, run));
      out << '\n';
    }
  }
  return out.take();
}

void write_fields(const Plan& plan, const Results& results, json::JsonWriter& out) {
  const std::vector<RowSummary> summaries = summaries_of(plan, results);
  out.field("raftarium_measure", kResultsVersion).field("question", info_of(plan.experiment.question).name);
  out.field("answer", answer_of(plan, summaries, plan.main_row, 0)).key("warnings").open('[');
  for (const std::string& warning : plan.warnings) out.value(warning);
  out.close(']').key("variants").open('[');
  for (std::size_t row = 0; row < plan.rows.size(); ++row) write_row(out, plan, row, summaries[row]);
  out.close(']').key("experiment").raw(to_json(plan.experiment, false));
}

std::string to_json(const Plan& plan, const Results& results) {
  json::JsonWriter out;
  write_fields(plan, results, out.open('{'));
  return base::printable_json(out.close('}').take());
}

base::Result<std::size_t> lowest_row(const Plan& plan, const Results& results, const std::string& key) {
  const nlohmann::json all = nlohmann::json::parse(to_json(plan, results), nullptr, false)["variants"];
  std::size_t lowest = 0;
  nlohmann::json least;
  for (std::size_t row = 0; row < all.size(); ++row) {
    const nlohmann::json flat = all[row].flatten();
    const auto found = flat.find('/' + key);
    if (found == flat.end() || !(found->is_number() || found->is_null()))
      return base::Error{"expected the key of a number in the results, such as p90_ms, got \"" +
                         base::printable(key) + '"'};
    if (found->is_null() || (!least.is_null() && least <= *found)) continue;
    least = *found;
    lowest = row;
  }
  if (least.is_null())
    return base::Error{"no row has a value for " + key +
                       ", because there are too few runs or unfinished ones"};
  return lowest;
}

}  // namespace raftarium::measure
