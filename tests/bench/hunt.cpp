// raftarium-bench-hunt: what `fuzz` costs beyond its worlds, and an explored state beyond a look-up. On one core.

#include <sstream>
#include <vector>

#include "base/check.h"
#include "base/hash.h"
#include "bench/bench.h"
#include "cli/hunts.h"
#include "hunt/explore/explore.h"
#include "hunt/explore/table.h"
#include "hunt/random_runs/random_run.h"

namespace raftarium::bench {
namespace {

// The rival is a bare world with all checkers, as in `bench world`, that gets the same actions.
void measure_random_runs(Report& report, const std::string& metric, const char* profile, std::uint64_t runs,
                         double goal) {
  if (!report.wants(metric)) return;
  const hunt::RandomRunPlan plan{hunt::profile_named(profile)};
  std::vector<hunt::RandomRun> random_runs(runs);
  for (std::uint64_t i = 0; i < runs; ++i) random_runs[i] = hunt::play_random_run(plan, i + 1);
  cli::FuzzRequest request;
  request.profile = profile;
  request.options.jobs = 1;
  request.seeds = "1.." + std::to_string(runs);
  const auto command = [&] {
    std::ostringstream out;
    const double began = cpu_seconds();
    const int status = cli::fuzz(request, out, out);
    CHECK(status == 0, out.str());
    return static_cast<double>(runs) * 60 / (cpu_seconds() - began);
  };
  const auto bare = [&] {
    const double began = cpu_seconds();
    for (const hunt::RandomRun& random_run : random_runs) {
      sim::World world = sim::World::create(random_run.scenario.cluster).value();
      for (const lab::Action& action : random_run.scenario.actions)
        world.schedule(action.at_us, action.command);
      world.run_until(random_run.scenario.duration_us - 1);
      CHECK(world.digest() == random_run.digest, "the world has played something else");
    }
    return static_cast<double>(runs) * 60 / (cpu_seconds() - began);
  };
  report.compare({metric, "a minute", at_least(goal)}, command,
                 {{"their bare worlds", at_least(1 / 1.3), bare}});
}

void measure_exploration(Report& report) {
  const std::string metric = "explored states, generated";
  if (!report.wants(metric)) return;
  lab::Scenario scenario;
  scenario.cluster = {.members = 3, .pre_vote = false, .check_quorum = false, .ordered_links = true};
  hunt::Searched searched;
  const auto explore = [&] {
    const double began = cpu_seconds();
    searched = hunt::explore(scenario, {.budgets = {.timeouts = 2, .writes = 2}}).value().searched;
    CHECK(searched.end == hunt::Searched::End::Finished, "the search has not finished");
    return static_cast<double>(searched.generated) / (cpu_seconds() - began) / 1e6;
  };
  explore();
  const auto key = [](std::uint64_t number) {
    base::Hasher hasher;
    hasher.add(number);
    return hasher.digest();
  };
  hunt::Table<> table;
  for (std::uint64_t i = 0; i < searched.distinct; ++i) table.add(key(i));
  const auto look_up = [&] {
    const double began = cpu_seconds();
    for (std::uint64_t i = 0; i < searched.generated; ++i) keep(table.find(key(i)));
    return static_cast<double>(searched.generated) / (cpu_seconds() - began) / 1e6;
  };
  report.compare({metric, "million/s", at_least(0.1)}, explore,
                 {{"look-ups in a table of that size", at_least(0.1), look_up}});
}

}  // namespace
}  // namespace raftarium::bench

int main(int argc, char** argv) {
  using namespace raftarium::bench;  // NOLINT(google-build-using-namespace): this is the whole program
  const auto options = parse_options(argc, argv);
  if (!options) return 2;
  Report report("hunt", *options);
  measure_random_runs(report, "swarm runs", "swarm", 500, 3000);
  measure_random_runs(report, "storms", "storm", 100, 750);
  measure_exploration(report);
  return report.finish();
}
