#include "measure/runs.h"

#include <algorithm>

#include "base/text.h"
#include "measure/driver.h"
#include "measure/numbers.h"

namespace raftarium::measure {

namespace {

// By Cause.
constexpr std::array<CauseInfo, kCauses> kCauseInfos{{
    {"unfinished", "did not finish", 5},
    {"no_election", "no election", 3},
    {"one_election", "one election", 0},
    {"split_vote", "split vote", 1},
    {"repeated_election", "several elections", 2},
    {"network", "mostly network", 3},
    {"sync", "mostly sync", 1},
    {"majority", "mostly majority", 0},
    {"apply", "mostly apply", 2},
    {"retry", "retried", 4},
    {"leader_kept", "leader kept", 0},
    {"slow_disk", "slow disk", 1},
    {"stalled_process", "stalled process", 2},
    {"late_messages", "late or lost messages", 3},
    {"never", "never holds", 0},
    {"sometimes", "holds at times", 1},
    {"always", "always holds", 2},
    {"first_attempt", "first attempt", 0},
    {"violation", "violates safety", 5},
}};

Sample answer(const RunRequest& request) {
  switch (request.plan.experiment.question) {
    case Question::Failover:
      return run_failover(request);
    case Question::Latency:
      return run_latency(request);
    case Question::Stability:
      return run_stability(request);
    default:
      return run_own_question(request);
  }
}

}  // namespace

const CauseInfo& info_of(Cause cause) { return kCauseInfos.at(static_cast<std::size_t>(cause)); }

std::string describe(Obstacle obstacle, const Plan& plan) {
  constexpr std::array<const char*, kObstacles> kClauses{
      "",
      "the cluster never had a working leader",
      "the voters that are left are not a majority",
      "no election timer had run out yet",
      "no candidate got enough votes in time",
      "the client got no reply",
      " never happened, so timing never began",
      " did not happen before the scenario ended",
      "no server in that site could become or stay leader",
      "an action was left undone",
      "shards of an earlier release do not have this metric"};
  const char* clause = kClauses.at(static_cast<std::size_t>(obstacle));
  if (obstacle != Obstacle::NoBeginning && obstacle != Obstacle::NoEnd) return clause;
  return base::text("“", obstacle == Obstacle::NoEnd ? plan.experiment.until : plan.experiment.from, "”",
                    clause);
}

bool Sample::operator==(const Sample& other) const {
  return values == other.values && causes == other.causes && violated == other.violated &&
         is_checked == other.is_checked && obstacle == other.obstacle &&
         (tally && other.tally ? *tally == *other.tally : tally == other.tally);
}

Sample play_run(const Plan& plan, std::size_t row, std::uint64_t run) {
  return answer({plan, plan.rows[row], plan.seed_of(run)});
}

std::vector<Sample> play_runs(const Plan& plan, std::uint64_t first, std::uint64_t count) {
  std::vector<Sample> samples;
  for (std::uint64_t run = first; run < first + count; ++run) {
    for (std::size_t row = 0; row < plan.rows.size(); ++row) samples.push_back(play_run(plan, row, run));
  }
  return samples;
}

std::uint64_t runs_in_a_batch(const Plan& plan) {
  const Question question = plan.experiment.question;
  const bool has_load =
      std::ranges::any_of(plan.rows, [](const Row& row) { return row.writes_per_second() > 0; });
  const std::uint64_t samples = has_load || plays_actions(question) ? 2 : 40;
  return std::max<std::uint64_t>(1, samples / plan.rows.size());
}

RunDetail inspect_run(const Plan& plan, std::size_t row, std::uint64_t run, std::size_t metric) {
  RunDetail detail{.scenario = plan.rows[row].scenario};
  detail.scenario.cluster.seed = plan.seed_of(run);
  detail.sample = answer({plan, plan.rows[row], plan.seed_of(run), &detail, metric});
  const std::int64_t value = detail.sample.values.at(metric);
  detail.scenario.title =
      base::text("Run ", grouped(plan.seed_of(run)), ": ",
                 value == kUnfinished ? "unfinished" : value_text(value, plan.metrics()[metric].unit));
  if (detail.story.empty()) detail.story = "Unfinished: " + describe(detail.sample.obstacle, plan) + '.';
  detail.scenario.description = detail.story;
  return detail;
}

}  // namespace raftarium::measure
