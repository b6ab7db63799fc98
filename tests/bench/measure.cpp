// raftarium-bench-measure: what the runs of an experiment cost beyond their events, and what a second core gains.
//
// A run's cost includes making its world and its first election. Its events are counted by World::events(), as in
// `bench world`, whose two worlds are the baselines.

#include <chrono>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "base/check.h"
#include "bench/bench.h"
#include "bench/worlds.h"
#include "lab/scenario/given_settings.h"
#include "lab/timeline/replay_settings.h"
#include "lab/timeline/run.h"
#include "measure/runs.h"
#ifndef __EMSCRIPTEN__
#include "cli/measure_runs.h"
#endif

namespace raftarium::bench {
namespace {

struct Workload {
  const char* name;
  measure::Question question;
  std::uint64_t runs;
  lab::GivenSettings settings{};
};

measure::Plan plan_for(const Workload& workload) {
  measure::Experiment experiment{.question = workload.question, .runs = workload.runs};
  experiment.scenario = lab::with_given_settings(experiment.scenario, workload.settings).value().scenario;
  return measure::plan_of(experiment).value();
}

// Replays each run from its scenario, which goes on for one election timeout after the run has ended.
std::uint64_t events_in(const measure::Plan& plan, std::size_t metric) {
  std::uint64_t events = 0;
  for (std::uint64_t number = 0; number < plan.runs; ++number) {
    const auto scenario =
        std::make_shared<const lab::Scenario>(measure::inspect_run(plan, 0, number, metric).scenario);
    const lab::Journal journal = lab::journal_of(*scenario);
    lab::Run run(scenario);
    run.stop_telling();
    while (run.has_due(scenario->duration_us - scenario->cluster.shortest_election_us(), journal)) {
      run.step(journal);
      events += run.world().events().size();
    }
  }
  return events;
}

double runs_per_second(const measure::Plan& plan, double seconds) {
  const double began = cpu_seconds();
  for (std::uint64_t runs = plan.runs;; runs += plan.runs) {
    keep(measure::play_runs(plan, 0, plan.runs));
    if (const double spent = cpu_seconds() - began; spent >= seconds)
      return static_cast<double>(runs) / spent;
  }
}

void measure_runs(Report& report, const Options& options, const Workload& workload) {
  if (!report.wants(workload.name)) return;
  const measure::Plan plan = plan_for(workload);
  const std::uint64_t events =
      events_in(plan, 0) +
      (workload.question == measure::Question::Latency ? events_in(plan, measure::kLeaseRead) : 0);
  const double events_in_a_run = static_cast<double>(events) / static_cast<double>(plan.runs);
  const auto at_the_speed_of = [&](const sim::World& world) {
    return [&, world] { return events_in_a_run / events_per_second(world, options.seconds) * 1e6; };
  };
  // The ratios say how many times as fast a run is, so the goal is the inverse of its cost.
  report.compare(
      {workload.name, "us a run", lower()}, [&] { return 1e6 / runs_per_second(plan, options.seconds); },
      {{"its events in an idle world", at_least(1 / 1.3), at_the_speed_of(elected())},
       {"its events in a world under load", at_least(1 / 1.3), at_the_speed_of(under_load(elected()))},
       kWebAssembly});
}

#ifndef __EMSCRIPTEN__
// In wall time, so other work of the machine lowers the ratio.
void measure_cores(Report& report, const Workload& workload) {
  const std::string metric = "failovers on two cores, wall time";
  if (!report.wants(metric) || std::thread::hardware_concurrency() < 2) return;
  const measure::Plan plan = plan_for(workload);
  const auto rate_with = [&](std::size_t jobs) {
    const auto began = std::chrono::steady_clock::now();
    keep(cli::play_experiment(plan, cli::all_seeds(plan), jobs, [](std::uint64_t) { return true; }));
    const std::chrono::duration<double> spent = std::chrono::steady_clock::now() - began;
    return static_cast<double>(plan.runs) / spent.count();
  };
  report.compare({metric, "runs/s", higher()}, [&] { return rate_with(2); },
                 {{"one core", at_least(1.8), [&] { return rate_with(1); }}});
}
#endif

}  // namespace
}  // namespace raftarium::bench

int main(int argc, char** argv) {
  using namespace raftarium::bench;  // NOLINT(google-build-using-namespace): this is the whole program
  using raftarium::measure::Question;
  const auto options = parse_options(argc, argv);
  if (!options) return 2;
  Report report("measure", *options);
  const std::vector<Workload> workloads{
      {"failover, default cluster", Question::Failover, 200},
      {"failover, three of etcd", Question::Failover, 200, {"etcd", {"members=3", "latency=0.5ms"}}},
      {"latency, default cluster", Question::Latency, 200},
      {"stability, default cluster", Question::Stability, 2}};
  for (const Workload& workload : workloads) measure_runs(report, *options, workload);
#ifndef __EMSCRIPTEN__
  measure_cores(report, {"", Question::Failover, 4000});
#endif
  return report.finish();
}
