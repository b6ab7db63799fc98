// raftarium-bench-check: the processor time that `check` adds to a program's own. Five servers answer 200 requests in
// 10 virtual seconds.

#include <sys/resource.h>

#include <string>
#include <vector>

#include "base/check.h"
#include "bench/bench.h"
#include "check/run/run.h"

namespace raftarium::bench {
namespace {

double seconds_of_children() {
  rusage usage{};
  getrusage(RUSAGE_CHILDREN, &usage);
  const auto seconds = [](const timeval& time) {
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
  };
  return seconds(usage.ru_utime) + seconds(usage.ru_stime);
}

struct Cost {
  double ours_s = 0;
  double program_s = 0;
  double lines = 0;   // that the processes have read and printed, apart from standard error
  double inputs = 0;  // messages and lone ticks, each of which waits for a tick_ok
};

Cost cost_of(const std::vector<std::string>& words) {
  lab::Scenario scenario;
  scenario.duration_us = 10'000'000;
  sim::Command load{.kind = sim::Command::Kind::Load, .key = "1"};
  load.load = {.open = true, .count = 200, .every_us = 40'000, .keys = 4, .reads_per_million = 300'000};
  scenario.actions.push_back({load, 500'000, std::nullopt, std::nullopt});
  Cost cost{-cpu_seconds(), -seconds_of_children()};
  const check::Played played = check::play({{words}}, scenario);
  cost.ours_s += cpu_seconds();
  cost.program_s += seconds_of_children();
  CHECK(played.error.empty() && !played.recording.finding && played.outcomes.answered >= 200, played.error);
  for (const check::Line& line : played.recording.lines) {
    using Kind = check::Line::Kind;
    const bool is_input = line.kind == Kind::Tick ||
                          (line.kind == Kind::Arrived &&
                           check::server_named(played.recording.message(line.number).to) != raft::kNone);
    const bool is_output = line.kind == Kind::Reported ||
                           (line.kind == Kind::Sent && check::server_named(line.from) != raft::kNone);
    cost.inputs += is_input ? 1 : 0;
    cost.lines += is_output ? 1 : !is_input ? 0 : line.kind == Kind::Tick ? 2 : 3;
  }
  return cost;
}

}  // namespace
}  // namespace raftarium::bench

int main(int argc, char** argv) {
  using namespace raftarium::bench;  // NOLINT(google-build-using-namespace): this is the whole program
  const auto options = parse_options(argc, argv);
  if (!options) return 2;
  Report report("check", *options);
  const auto measure = [&](const Figure& figure, const std::vector<std::string>& words, auto value) {
    report.compare(figure, [&] { return value(cost_of(words)); }, {});
  };
  measure({"Python: our time, by the program's", "times", at_most(1)}, {"python3", RAFTARIUM_PAPER_RAFT},
          [](const Cost& cost) { return cost.ours_s / cost.program_s; });
  measure({"C++: our time for a message in or out", "us", at_most(20)}, {RAFTARIUM_ENGINE_NODE},
          [](const Cost& cost) { return cost.ours_s * 1e6 / cost.lines; });
  measure({"C++: our time for an input with all its output", "us", lower()}, {RAFTARIUM_ENGINE_NODE},
          [](const Cost& cost) { return cost.ours_s * 1e6 / cost.inputs; });
  return report.finish();
}
