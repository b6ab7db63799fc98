#include "measure/answer.h"

#include <algorithm>

#include "base/duration.h"
#include "base/text.h"
#include "measure/numbers.h"
#include "measure/stability_figures.h"
#include "measure/tolerance.h"

namespace raftarium::measure {

namespace {

using base::text;

std::string with_interval(const Figure& figure) {
  return figure.interval.empty() || figure.interval == figure.text
             ? figure.text
             : text(figure.text, " (", figure.interval, ')');
}

// "3 of 30 runs", "all 30 runs", "none of 30 runs", "the only run"
std::string some_runs(std::uint64_t some, std::uint64_t all) {
  if (all == 1) return some == 0 ? "no run" : "the only run";
  return text(some == 0     ? "none of"
              : some == all ? "all"
                            : grouped(some) + " of",
              ' ', grouped(all), " runs");
}

// By the rule of three, which says nothing about so few runs.
std::string in_no_run(std::uint64_t runs) {
  return text("in ", some_runs(0, runs),
              runs <= 3 ? ""
                        : ", so its probability is likely below " +
                              value_text(chance_of(0, runs).high, Unit::PerMillion));
}

// The most frequent reason for unfinished runs.
std::string because(const Plan& plan, const Summary& summary) {
  const auto most =
      static_cast<std::size_t>(std::ranges::max_element(summary.obstacles) - summary.obstacles.begin());
  const std::string reason = describe(static_cast<Obstacle>(most), plan);
  if (reason.empty()) return "";
  return (summary.obstacles[most] == summary.unfinished ? ", because " : ", most often because ") + reason;
}

std::string about_unfinished(const Plan& plan, const Row& row, const Summary& summary) {
  const auto runs_with = [&](Obstacle obstacle) {
    return summary.obstacles[static_cast<std::size_t>(obstacle)];
  };
  const std::string runs = some_runs(summary.unfinished, summary.runs);
  const bool is_hopeless =
      runs_with(Obstacle::NoLeader) + runs_with(Obstacle::NoMajority) + runs_with(Obstacle::OtherLeader) ==
      summary.unfinished;
  const std::string within =
      is_hopeless || plays_actions(plan.experiment.question) ? "" : " within " + time_text(row.limit_us);
  return text(summary.finished() == 0 ? some_runs(0, summary.runs) + " finished" : runs + " did not finish",
              within, because(plan, summary));
}

// "under 1.37 s (1.35–1.40 s)"
std::string time_taken(const Estimate& estimate, const Row& row) {
  if (estimate.value == 0) return "no time";
  if (estimate.high == kUnfinished) return "under " + time_text(estimate.value) + " (a rough figure)";
  if (estimate.low == estimate.high) return "at most " + time_text(estimate.value);
  return "under " + with_interval(figure_of("", estimate, row, Unit::Microseconds));
}

std::string about_times(const Row& row, const Summary& summary, const Metric& metric) {
  const auto& median = summary.percentiles.front();
  if (!median)
    return text(summary.runs, summary.runs == 1 ? " run is" : " runs are", " too few for a median",
                summary.unfinished > 0 ? "" : "; the longest took " + time_text(summary.max));
  if (median->value == kUnfinished) return "there is no median";
  if (summary.min == summary.max)
    return text("all ", metric.things, " take ", summary.max == 0 ? "no time" : time_text(summary.max));
  std::string half = text("half of all ", metric.things, " take ", time_taken(*median, row));
  for (std::size_t i = kPercentiles.size() - 1; i > 0; --i) {
    if (summary.percentiles[i] && summary.percentiles[i]->value != kUnfinished)
      return text(half, ", and ", kPercentiles[i].label, ' ', time_taken(*summary.percentiles[i], row));
  }
  return half;
}

std::string about_elections(const Row& row, const RowSummary& summary) {
  const Summary& elections = summary[1];
  const std::optional<Estimate> rate = elections_per_hour(row, summary);
  if (elections.sum == 0) {
    const sim::TimeUs all_us = static_cast<std::int64_t>(elections.finished()) * row.limit_us;
    const std::int64_t seconds = all_us / 1'000'000;
    const std::string span = seconds >= 3600  ? rounded_decimal(seconds * 1000 / 3600, 3) + " h"
                             : seconds >= 120 ? text(seconds / 60, " min")
                                              : base::duration_for_people(all_us, seconds > 0);
    return text("no leader was replaced in ", span, ", so there are ", figure_of_events("", rate).text,
                " elections an hour");
  }
  if (rate)
    return text("a healthy leader is replaced ", with_interval(figure_of_events("", rate)),
                " times an hour");
  const std::string runs = some_runs(elections.nonzero, elections.finished());
  std::vector<std::string> unfit;
  for (const raft::NodeId node : unfit_leaders(row, summary))
    unfit.push_back(row.scenario.cluster.names.of(node));
  if (unfit.empty())
    return text("the leader was replaced in ", runs, ", mostly near the start, so there is no steady rate");
  return text("leadership moves away from ", base::listed(unfit), " once and then stays (in ", runs,
              "), so there is no rate");
}

// What clients see.
std::string about_writes(const Row& row, const RowSummary& summary) {
  std::vector<std::string> parts;
  if (summary[0].sum > 0 && share_without_writes(row, summary))
    parts.push_back(
        with_interval(figure_of("", share_without_writes(row, summary), row, Unit::PerMillion)) +
        (row.scenario.cluster.has("stalls_count") ? " of the time is without writes"
                                                  : " of the time is between leaders"));
  if (summary.tally.stalls > 0 && summary[3].unfinished == 0)
    parts.push_back("the longest stall is " + time_text(summary[3].max));
  const std::optional<std::int64_t> failed = share_of_failed_writes(summary);
  if (failed)
    parts.push_back(failed == 0 ? "no write fails"
                                : value_text(*failed, Unit::PerMillion) + " of writes fail");
  for (std::size_t i = kPercentiles.size(); i-- > 0;) {
    const auto time_us = write_latency_us(summary, kPercentiles[i]);
    if (!time_us) continue;
    parts.push_back(text(kPercentiles[i].percent, failed == 0 ? " % take " : " % of the rest take ",
                         time_us == 0 ? "no time" : "at most " + time_text(*time_us)));
    break;
  }
  return base::listed(parts);
}

std::string about_stability(const Row& row, const RowSummary& summary) {
  const std::string elections = about_elections(row, summary);
  const std::string writes = about_writes(row, summary);
  // A leader that lasts is no good news if clients suffer.
  const bool suffers_quietly = summary[1].sum == 0 && (summary[2].sum > 0 || summary.tally.stalls > 0);
  return suffers_quietly ? writes + "; " + elections : text(elections, writes.empty() ? "" : "; ", writes);
}

std::string about_count(const Plan& plan, const Summary& summary) {
  const std::string what = text("“", plan.experiment.of, "” happens ");
  const auto times = [](std::int64_t count) {
    return count == 1 ? "once" : value_text(count, Unit::Count) + " times";
  };
  if (summary.sum == 0) return what + in_no_run(summary.runs);
  if (summary.min == summary.max)
    return text(what, times(summary.max), " in ", summary.runs == 1 ? "the only run" : "every run");
  std::string mean = text(what, with_interval(events_per_run("", summary)), " times a run on average");
  for (std::size_t i = kPercentiles.size() - 1; i > 0; --i) {
    if (summary.percentiles[i] && summary.percentiles[i]->value > 0)
      return text(mean, ", and at most ", times(summary.percentiles[i]->value), " in ",
                  kPercentiles[i].label, " of the runs");
  }
  return mean;
}

std::string about_share(const Plan& plan, const Row& row, const Summary& summary) {
  const std::uint64_t never = summary.causes[static_cast<std::size_t>(Cause::NeverHolds)];
  const std::string what = text("“", plan.experiment.of, "” holds ");
  if (never == summary.finished()) return what + in_no_run(never);
  return text(what, "for ", with_interval(figure_of("", mean_of(summary), row, Unit::PerMillion)),
              " of the time, and at some point in ",
              some_runs(summary.finished() - never, summary.finished()));
}

std::string clause_of(const Plan& plan, const Row& row, const RowSummary& summary, std::size_t metric) {
  const Question question = plan.experiment.question;
  if (question == Question::Tolerance) {
    std::string words = tolerance_in_words(row.scenario.cluster);
    words.front() = static_cast<char>(words.front() - 'A' + 'a');
    words.pop_back();
    return words;
  }
  const Summary& runs = summary[question == Question::Stability ? 0 : metric];
  if (runs.runs == 0) return "no run has ended yet";
  if (runs.finished() == 0) return about_unfinished(plan, row, runs);
  std::string clause = question == Question::Stability ? about_stability(row, summary)
                       : question == Question::Count   ? about_count(plan, runs)
                       : question == Question::Share   ? about_share(plan, row, runs)
                                                       : about_times(row, runs, plan.metrics()[metric]);
  if (runs.unfinished > 0) clause += "; " + about_unfinished(plan, row, runs);
  if (question == Question::Failover && metric == 0 && summary[1].finished() == 0)
    clause += "; but no write succeeded afterwards" + because(plan, summary[1]);
  if (summary.undone > 0)
    clause +=
        text("; but in ", some_runs(summary.undone, runs.runs), ' ', describe(Obstacle::Undone, plan));
  if (summary.unchecked > 0)
    clause += "; an earlier release played " + some_runs(summary.unchecked, runs.runs) +
              ", without safety checks";
  return clause;
}

}  // namespace

std::string sentence_of(const Plan& plan, std::size_t row, const RowSummary& summary, std::size_t metric) {
  std::string clause = clause_of(plan, plan.rows[row], summary, metric);
  if (!plan.rows[row].phrase.empty()) return text("With ", plan.rows[row].phrase, ", ", clause, '.');
  if (clause.front() >= 'a' && clause.front() <= 'z')
    clause.front() = static_cast<char>(clause.front() - 'a' + 'A');
  return clause + '.';
}

std::string violations_of(const Plan& plan, std::size_t row, const RowSummary& summary) {
  if (summary.violations == 0) return "";
  // Properties are in the order of their gravity, and later violations often follow from the first.
  const auto occurs = [](std::uint64_t runs) { return runs > 0; };
  const auto gravest =
      static_cast<std::size_t>(std::ranges::find_if(summary.violated, occurs) - summary.violated.begin());
  const std::uint64_t others = summary.violations - summary.violated[gravest];
  const std::string& phrase = plan.rows[row].phrase;
  return text("Unsafe", phrase.empty() ? "" : " with ", phrase, ": ",
              some_runs(summary.violated[gravest], summary[0].runs),
              summary.violated[gravest] == 1 ? " fails" : " fail", " the check “",
              describe(static_cast<sim::Property>(gravest)), "”",
              others == 0
                  ? ""
                  : text(", and ", grouped(others), others == 1 ? " more fails" : " more fail", " another"),
              '.');
}

std::string violations_of(const Plan& plan, std::size_t row, const std::vector<RowSummary>& summaries) {
  std::uint64_t unsafe = 0;
  for (std::size_t other = 0; other < summaries.size(); ++other) {
    if (summaries[other].violations > 0) ++unsafe;
    if (summaries[row].violations == 0) row = other;
  }
  return violations_of(plan, row, summaries[row]) +
         (unsafe > 1
              ? text(' ', base::counted(unsafe - 1, "other row is", "other rows are"), " unsafe too.")
              : "");
}

std::string answer_of(const Plan& plan, const std::vector<RowSummary>& summaries, std::size_t row,
                      std::size_t metric) {
  const std::string violations = violations_of(plan, row, summaries);
  const auto sentence = [&](std::size_t of) { return sentence_of(plan, of, summaries[of], metric); };
  const bool compares_rules = plan.rows.size() == 2 &&
                              plan.rows[0].scenario.cluster.changed_rules == nullptr &&
                              plan.rows[1].scenario.cluster.changed_rules != nullptr;
  return text(violations, violations.empty() ? "" : " ", sentence(row),
              compares_rules ? ' ' + sentence(1 - row) : "");
}

}  // namespace raftarium::measure
