#include "viz/experiment/study.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"

namespace raftarium::viz {

Study::Study(Runner& runner, measure::Plan plan)
    : runner_(runner), plan_(std::make_shared<const measure::Plan>(std::move(plan))), results_(*plan_) {
  row_ = plan_->main_row;
  show(plan_);
}

void Study::change(measure::Plan plan) { show(std::make_shared<const measure::Plan>(std::move(plan))); }

void Study::show(std::shared_ptr<const measure::Plan> plan) {
  if (plan->experiment.question != experiment().question) metric_ = 0;
  const auto has_same_label = [](const measure::Row& a, const measure::Row& b) {
    return a.label == b.label;
  };
  if (!std::ranges::equal(plan->rows, plan_->rows, has_same_label)) row_ = plan->main_row;
  // A changed rule may slow down replication as well as elections, and the time until a commit has both.
  const auto changes_rules = [](const measure::Plan& one) {
    return std::ranges::any_of(
        one.rows, [](const measure::Row& row) { return row.scenario.cluster.changed_rules != nullptr; });
  };
  if (plan->experiment.question == measure::Question::Failover && changes_rules(*plan) &&
      (plan == plan_ || !changes_rules(*plan_)))
    metric_ = 1;
  plan_ = std::move(plan);
  assumptions_.clear();
  for (std::size_t row = 0; row < plan_->rows.size(); ++row) {
    const std::string caveats = caveats_of(*plan_, row);
    assumptions_.push_back(assumptions_of(*plan_, row) + (caveats.empty() ? "" : " ") + caveats);
  }
  restart();
}

void Study::restart() {
  results_ = measure::Results(*plan_);
  inspected_.clear();
  is_running_ = plan_->runs > 0;
  runner_.run(is_running_ ? plan_ : nullptr);
  summarize();
}

void Study::cancel() {
  collect();
  runner_.run(nullptr);
  is_running_ = false;
  summarize();
}

void Study::collect() {
  if (!is_running_) return;
  for (RunBatch& batch : runner_.take()) results_.add(batch.first, std::move(batch.samples));
  is_running_ = results_.runs() < plan_->runs;
  if (!is_running_) runner_.run(nullptr);
  // A summary sorts all runs, so it waits until there are 5 % more.
  if (!is_running_ || results_.runs() > shown_runs_ + shown_runs_ / 20) summarize();
}

void Study::summarize() {
  shown_runs_ = results_.runs();
  summaries_ = summaries_of(*plan_, results_);
  chart_ = plan_->metrics().empty() ? measure::Chart() : chart_of(*plan_, results_, summaries_, metric_);
}

void Study::choose_metric(std::size_t metric) {
  metric_ = metric;
  inspected_.clear();
  summarize();
}

RunId Study::highest_run() const {
  const auto value = [&](std::uint64_t run) { return results_.at(row_, run).values[metric_]; };
  std::uint64_t highest = 0;
  for (std::uint64_t run = 1; run < shown_runs_; ++run) {
    if (value(run) > value(highest)) highest = run;
  }
  return {row_, highest};
}

std::optional<RunId> Study::violating_run() const {
  for (std::size_t i = 0; i < summaries_.size(); ++i) {
    const std::size_t row = (row_ + i) % summaries_.size();
    if (summaries_[row].violations > 0) return RunId{row, summaries_[row].first_violating_run};
  }
  return std::nullopt;
}

const measure::RunDetail& Study::detail(RunId id) const {
  for (const Inspected& one : inspected_) {
    if (one.id == id) return one.detail;
  }
  if (inspected_.size() > 1) inspected_.erase(inspected_.begin());
  inspected_.push_back({id, inspect_run(*plan_, id.row, id.run, metric_)});
  return inspected_.back().detail;
}

std::string Study::table() const {
  if (shown_runs_ == 0) return "";
  std::string lines = plan_->metrics()[metric_].label;
  for (std::size_t row = 0; row < plan_->rows.size(); ++row) {
    const std::vector<measure::Figure> figures = figures_of(*plan_, row, summaries_[row], metric_);
    for (std::size_t i = 0; row == 0 && i < figures.size(); ++i) (lines += '\t') += figures[i].heading;
    const measure::Row& its = plan_->rows[row];
    lines += '\n' + base::printable(its.name);
    if (const std::uint64_t unsafe = summaries_[row].violations; unsafe > 0)
      lines += " (unsafe in " + base::counted(unsafe, "run") + ')';
    for (const measure::Figure& figure : figures)
      lines += '\t' + figure.text + (figure.interval.empty() ? "" : " (" + figure.interval + ')');
  }
  return lines;
}

}  // namespace raftarium::viz
