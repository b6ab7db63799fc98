// raftarium-bench-world: the cost of a simulated cluster of five members with disks, network, clients and all
// checkers; of copying it; of seeking in its past; and of checking its clients' histories.
//
// Events are counted by World::events(). Under load, a hundred clients send the next request as soon as they have an
// answer; when idle, a leader only sends heartbeats. Canonical raft's own simulator has no clients, stores and disks,
// and its events are its steps.

#include <algorithm>
#include <cstring>
#include <memory>
#include <string>
#include <vector>

#include "base/check.h"
#include "base/prng.h"
#include "bench/bench.h"
#include "bench/heap.h"
#include "bench/worlds.h"
#include "lab/timeline/timeline.h"
#include "sim/linearizability.h"
#include "sim/world.h"

namespace raftarium::bench {
namespace {

double seconds_for(const sim::World& world, std::uint64_t steps, bool checking) {
  sim::World copy = world;
  if (!checking) copy.stop_checking();
  const double began = cpu_seconds();
  for (std::uint64_t i = 0; i < steps; ++i) copy.step();
  return cpu_seconds() - began;
}

// Runs the same steps of the same world with and without checkers in turn, so that other work of the machine affects
// both alike.
double cost_of_checkers(const sim::World& world, const Options& options) {
  std::uint64_t steps = 10'000;
  while (seconds_for(world, steps, false) < options.seconds) steps *= 2;
  return median(options.repeats, [&] {
    const double with = seconds_for(world, steps, true);
    return with / seconds_for(world, steps, false);
  });
}

void measure_speed(Report& report, const Options& options) {
  const auto measure = [&](const sim::World& world, const std::string& how, double canonical) {
    report.compare({"events " + how + ", all checkers", "million/s", higher()},
                   [&] { return events_per_second(world, options.seconds) / 1e6; },
                   {{"canonical raft", at_least(canonical)}, kWebAssembly});
    const std::string checked = "time with checkers, of that without, " + how;
    if (report.wants(checked)) {
      report.add({checked, "times", at_most(2), cost_of_checkers(world, options)});
    }
  };
  measure(elected(), "idle", 2);
  measure(under_load(elected()), "under load", 8);
}

// Returns the size of all entries of all members.
std::size_t log_bytes(const sim::World& world) {
  std::size_t bytes = 0;
  for (const raft::NodeId id : world.members()) {
    const raft::RawNode& node = world.member(id).node();
    bytes += node.entries(node.first_index(), node.last_index() + 1, raft::kNoLimit).entries.total_size();
  }
  return bytes;
}

void measure_copy(Report& report) {
  const std::string metric = "copy, 100,000 entries a member";
  const std::string memory = "memory of that copy";
  if (!report.wants(metric) && !report.wants(memory)) return;
  constexpr std::uint32_t kEntries = 100'000;
  sim::World world = elected();
  apply(world, load(1000, kEntries, 1000, 0));
  const auto last = [&] { return world.member(world.leader()).node().last_index().value(); };
  while (last() < kEntries) world.step();
  world.run_until(world.now_us() + kSecond);
  const auto copy = [&] {
    constexpr int kCopies = 100;
    std::vector<std::unique_ptr<sim::World>> copies;
    copies.reserve(kCopies);
    const double began = cpu_seconds();
    for (int i = 0; i < kCopies; ++i) copies.push_back(std::make_unique<sim::World>(world));
    return (cpu_seconds() - began) / kCopies * 1e6;
  };
  const std::vector<char> logs(log_bytes(world), 'x');
  std::vector<char> into(logs.size());
  const auto copy_bytes = [&] {
    constexpr int kCopies = 20;
    const double began = cpu_seconds();
    for (int i = 0; i < kCopies; ++i) {
      std::memcpy(into.data(), logs.data(), logs.size());
      keep(into[0]);
    }
    return (cpu_seconds() - began) / kCopies * 1e6;
  };
  report.compare({metric, "us", lower()}, copy,
                 {{"memcpy of the entries", at_least(20), copy_bytes}, kWebAssembly});
  std::unique_ptr<sim::World> kept;
  const auto bytes = heap::bytes_kept_by([&] { kept = std::make_unique<sim::World>(world); });
  report.add({memory, "KiB", at_most(64), static_cast<double>(bytes) / 1024});
}

void measure_search(Report& report) {
  const std::string metric = "search, 3,400 events of 50 clients on 10 keys";
  if (!report.wants(metric)) return;
  // Calls and returns of 50 clients.
  constexpr std::size_t kRequests = 1700;
  sim::WorldConfig config;
  config.loss_per_million = 50'000;
  sim::World begun = elected(config);
  apply(begun, load(50, kRequests, 10, 500'000));
  sim::World world = begun;
  const auto play = [&] {
    world = begun;
    const double began = cpu_seconds();
    while (world.requests().size() < kRequests || world.requests_in(sim::RequestState::Waiting) > 0)
      world.step();
    return (cpu_seconds() - began) * 1e3;
  };
  play();
  const std::vector<sim::Operation> history = sim::history_of(world.requests());
  const auto search = [&] {
    const double began = cpu_seconds();
    const auto verdict = sim::check_linearizability(history);
    CHECK(verdict.kind == sim::LinearizabilityVerdict::Kind::Holds, verdict.why);
    return (cpu_seconds() - began) * 1e3;
  };
  report.compare({metric, "ms", lower()}, search,
                 {{"playing what is searched", at_least(1), play}, kWebAssembly});
}

void measure_seek(Report& report) {
  const std::string metric = "seek in 100,000 events, median";
  if (!report.wants(metric)) return;
  constexpr std::uint64_t kEvents = 100'000;
  lab::Scenario scenario;
  scenario.duration_us = lab::kMaxDurationUs;
  lab::Action action;
  action.command = load(20, 100'000, 10, 500'000);
  action.at_us = kSecond;
  scenario.actions.push_back(std::move(action));
  lab::Timeline timeline(scenario);
  while (timeline.event_count() < kEvents) timeline.run_until(timeline.now_us() + kSecond);
  timeline.seek_event(kEvents);
  CHECK(timeline.event_count() == kEvents, timeline.event_count());
  base::Prng prng(1);
  const auto seek = [&] {
    std::vector<double> times(20);
    for (double& time : times) {
      const double began = cpu_seconds();
      timeline.seek_event(static_cast<std::uint64_t>(prng.between(0, static_cast<std::int64_t>(kEvents))));
      time = (cpu_seconds() - began) * 1e3;
    }
    std::nth_element(times.begin(), times.begin() + 10, times.end());
    return times[10];
  };
  // Plays to the middle, which is as far as an average seek.
  const auto play = [&] {
    lab::Timeline again(scenario);
    const double began = cpu_seconds();
    while (again.event_count() < kEvents / 2) again.run_until(again.now_us() + kSecond / 100);
    return (cpu_seconds() - began) * 1e3;
  };
  report.compare({metric, "ms", lower()}, seek,
                 {{"playing from the start", at_least(2), play}, kWebAssembly});
}

void measure_undo(Report& report) {
  const std::string metric = "Undo and Redo after 500,000 events";
  if (!report.wants(metric)) return;
  lab::Scenario scenario;
  scenario.duration_us = lab::kMaxDurationUs;
  scenario.actions.push_back({.command = load(20, 100'000, 10, 500'000), .at_us = kSecond});
  lab::Timeline timeline(scenario);
  while (timeline.event_count() < 500'000) timeline.run_until(timeline.now_us() + kSecond);
  const lab::TimelineState before = timeline.state();
  CHECK(timeline.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(1)}).ok(), "no crash");
  timeline.run_until(timeline.now_us() + 10 * kSecond);
  const lab::TimelineState after = timeline.state();
  const auto undo_and_redo = [&] {
    const double began = cpu_seconds();
    timeline.revert(before).finish();
    timeline.revert(after).finish();
    return (cpu_seconds() - began) * 1e3;
  };
  const auto play = [&] {
    const double began = cpu_seconds();
    lab::Timeline(scenario).revert(after).finish();
    return (cpu_seconds() - began) * 1e3;
  };
  report.compare({metric, "ms", lower()}, undo_and_redo,
                 {{"playing from the start", at_least(10), play}, kWebAssembly});
}

}  // namespace
}  // namespace raftarium::bench

int main(int argc, char** argv) {
  using namespace raftarium::bench;  // NOLINT(google-build-using-namespace): this is the whole program
  const auto options = parse_options(argc, argv);
  if (!options) return 2;
  Report report("world", *options);
  measure_speed(report, *options);
  measure_copy(report);
  measure_search(report);
  measure_seek(report);
  measure_undo(report);
  return report.finish();
}
