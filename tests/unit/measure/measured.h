#pragma once
// Small experiments for tests.

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "measure/answer.h"
#include "support/test.h"

namespace raftarium::measure {

// The arguments are JSON without the outer brackets. The cluster has three servers unless it says otherwise.
inline std::string experiment_text(const std::string& fields,
                                   const std::string& cluster = R"("members": 3)",
                                   const std::string& actions = "") {
  return R"({"experiment": 1, )" + fields +
         R"(, "scenario": {"raftarium": 8, "title": "T", "duration": "3s", "cluster": {)" + cluster +
         R"(}, "actions": [)" + actions + "]}}";
}

// `runs`: 0 for the experiment's own number.
inline base::Result<Plan> plan_in(const std::string& text, std::uint64_t runs = 0) {
  auto experiment = open_experiment({"e.json", text});
  if (!experiment) return experiment.error();
  if (runs > 0) experiment->runs = runs;
  return plan_of(std::move(*experiment));
}

inline Plan valid_plan(const std::string& text, std::uint64_t runs = 0) {
  auto plan = plan_in(text, runs);
  REQUIRE_MESSAGE(plan.ok(), plan.error().message);
  return std::move(*plan);
}

// An experiment with all of its runs.
struct Measured {
  Measured(const std::string& text, std::uint64_t runs) : Measured(valid_plan(text, runs)) {}
  explicit Measured(Plan its_plan) : plan(std::move(its_plan)), results(plan) {
    results.add(0, play_runs(plan, 0, plan.runs));
    summaries = summaries_of(plan, results);
  }

  const Summary& of(std::size_t row, std::size_t metric = 0) const { return summaries.at(row)[metric]; }
  std::int64_t median(std::size_t row, std::size_t metric = 0) const {
    return of(row, metric).percentiles.front().value().value;
  }
  std::uint64_t runs_with(Cause cause, std::size_t row, std::size_t metric = 0) const {
    return of(row, metric).causes.at(static_cast<std::size_t>(cause));
  }
  std::string sentence(std::size_t row = 0) const { return sentence_of(plan, row, summaries.at(row), 0); }

  Plan plan;
  Results results;
  std::vector<RowSummary> summaries;
};

inline void expect_part(const std::string& text, const std::string& part) {
  EXPECT_MESSAGE(text.contains(part), part, " is not in: ", text);
}

}  // namespace raftarium::measure
