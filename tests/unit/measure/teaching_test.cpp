// What the built-in lessons and exercises say about their experiments is true.

#include "classroom/exercises/exercise.h"
#include "measure/result_files.h"
#include "measure/stability_figures.h"
#include "measured.h"
#include "support/seeds.h"

namespace raftarium::measure {
namespace {

// Some rows of a built-in experiment, with all of their runs.
Measured rows_of(const std::string& name, const std::vector<std::size_t>& rows) {
  Plan plan = valid_plan(name);
  const std::vector<Row> all = std::exchange(plan.rows, {});
  for (const std::size_t row : rows) plan.rows.push_back(all.at(row));
  plan.main_row = 0;
  return Measured(std::move(plan));
}

Plan plan_of_exercise(const classroom::Exercise& exercise) {
  return plan_of(open_experiment({exercise.name, exercise.experiment.json, exercise.scenario}).value())
      .value();
}

TEST_CASE("the lesson on timeouts has the figures of its charts" * doctest::skip(test::kSanitized)) {
  const Measured failovers = rows_of("three_sites", {0, 1});
  EXPECT((failovers.median(1) > 1'300'000 && failovers.median(1) < 1'400'000));
  EXPECT(failovers.of(1).percentiles.back().value().value > 3'000'000);
  EXPECT(failovers.median(0) < failovers.median(1) / 2);
  for (std::uint64_t run = 0; run < failovers.plan.runs; ++run) {
    const Sample& sample = failovers.results.at(1, run);
    EXPECT((sample.values[0] < 3'000'000 || sample.causes[0] == Cause::SplitVote));
  }

  const Measured hasty = rows_of("short_timeouts", {1});
  EXPECT(hasty.plan.rows[0].scenario.cluster.shortest_election_us() == 150'000);
  const std::int64_t per_hour =
      elections_per_hour(hasty.plan.rows[0], hasty.summaries[0]).value().value / 1000;
  EXPECT((per_hour >= 200 && per_hour < 1000));

  const Measured disks = rows_of("slow_disk", {0, 2});
  EXPECT(disks.of(0, 1).sum == 0);
  const Estimate rate = elections_per_hour(disks.plan.rows[1], disks.summaries[1]).value();
  EXPECT((rate.low < 60'000 && 60'000 < rate.high));
}

TEST_CASE("in the lesson on split votes, they are rare with a wide range, and endless without one" *
          doctest::skip(test::kSanitized)) {
  const Measured ends = rows_of("random_timeouts", {0, valid_plan("random_timeouts").rows.size() - 1});
  EXPECT(ends.plan.runs == 400);
  EXPECT(ends.runs_with(Cause::SplitVote, 0) < 40);
  EXPECT(ends.of(1).unfinished == 400);
}

TEST_CASE("figure_16 has the medians of the paper's curves") {
  // In ms, from 150-151 ms on. They end with the arrival of a heartbeat, 2.6 ms after our election.
  const std::vector<std::int64_t> published{1198, 287, 141, 146, 171, 30, 43, 67, 120};
  Experiment experiment = open_experiment({.text = "figure_16"}).value();
  experiment.runs = 60;
  const Measured all(plan_of(experiment).value());
  EXPECT(all.median(0) == kUnfinished);
  for (std::size_t row = 1; row <= published.size(); ++row) {
    const std::int64_t published_us = published[row - 1] * 1000;
    EXPECT_MESSAGE(std::abs(all.median(row) + 2600 - published_us) < published_us / 4, "row ", row, ": ",
                   all.median(row));
  }
}

TEST_CASE(
    "the winner of each exercise has the lowest value, and all students of a case get the same runs") {
  std::size_t measured = 0;
  for (const classroom::Exercise& exercise : classroom::exercises()) {
    if (exercise.experiment.json.empty()) continue;
    CAPTURE(exercise.name);
    ++measured;
    for (std::size_t number = 0; number < exercise.cases; number += test::sized(4, 2, 1)) {
      const classroom::Exercise one = classroom::case_of(exercise, number).value();
      const Measured all(plan_of_exercise(one));
      EXPECT(all.plan.rows.size() == one.answers.size());
      EXPECT(lowest_row(all.plan, all.results, one.experiment.lowest).value() + 1 == one.experiment.winner);
    }
    for (const char* student : {"ada", "ben"}) {
      const classroom::Exercise its_case =
          classroom::case_of(exercise, classroom::case_for(exercise, student)).value();
      EXPECT(play_runs(plan_of_exercise(classroom::exercise_for(exercise, student)), 0, 2) ==
             play_runs(plan_of_exercise(its_case), 0, 2));
    }
  }
  EXPECT(measured >= 3);
}

}  // namespace
}  // namespace raftarium::measure
