#pragma once
// Study: the experiment on the screen, with its results so far and the part of them that the user looks at. It draws
// nothing.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "measure/chart.h"
#include "viz/experiment/runner.h"

namespace raftarium::viz {

// One dot of the chart.
struct RunId {
  std::size_t row = 0;
  std::uint64_t run = 0;
  friend bool operator==(const RunId&, const RunId&) = default;
};

class Study {
 public:
  // Begins the runs. REQUIRES: the runner outlives this.
  Study(Runner& runner, measure::Plan plan);
  Study(const Study&) = delete;
  Study& operator=(const Study&) = delete;
  ~Study() { runner_.run(nullptr); }

  // Runs another experiment instead. The chosen row and metric stay if it has them too.
  void change(measure::Plan plan);
  // Keeps the runs that have ended.
  void cancel();
  void restart();
  // Takes the runner's batches. Call it once in each picture.
  void collect();

  const measure::Plan& plan() const { return *plan_; }
  const measure::Experiment& experiment() const { return plan_->experiment; }
  const measure::Results& results() const { return results_; }
  bool is_running() const { return is_running_; }

  // While a large experiment runs, the following lag behind results() a little.
  std::uint64_t shown_runs() const { return shown_runs_; }
  const measure::RowSummary& summary(std::size_t row) const { return summaries_[row]; }
  // Empty for a question without metrics.
  const measure::Chart& chart() const { return chart_; }
  std::string sentence() const { return sentence_of(*plan_, row_, summaries_[row_], metric_); }
  // With the details of this row. Empty if no run of any row has one.
  std::string violations(std::size_t row) const { return violations_of(*plan_, row, summaries_); }
  // Of the chosen row, followed by its caveats.
  const std::string& assumptions() const { return assumptions_[row_]; }
  // As Host::tabulate takes it.
  std::string table() const;

  // The row that the sentence is about.
  std::size_t row() const { return row_; }
  void choose_row(std::size_t row) { row_ = row; }
  std::size_t metric() const { return metric_; }
  void choose_metric(std::size_t metric);

  // Both REQUIRE: shown_runs() > 0.
  RunId median_run() const { return {row_, summaries_[row_][metric_].median_run}; }
  RunId highest_run() const;
  // Of the chosen row if it has one.
  std::optional<RunId> violating_run() const;
  // Plays the run again, unless it is one of the last two. The result is valid until the next call.
  const measure::RunDetail& detail(RunId id) const;

 private:
  struct Inspected {
    RunId id;
    measure::RunDetail detail;
  };
  void show(std::shared_ptr<const measure::Plan> plan);
  void summarize();

  Runner& runner_;
  std::shared_ptr<const measure::Plan> plan_;
  std::vector<std::string> assumptions_;  // by row
  measure::Results results_;
  bool is_running_ = false;
  std::uint64_t shown_runs_ = 0;
  std::vector<measure::RowSummary> summaries_;
  measure::Chart chart_;
  std::size_t row_ = 0;
  std::size_t metric_ = 0;
  mutable std::vector<Inspected> inspected_;  // a cache, the newest last
};

}  // namespace raftarium::viz
