// raftarium-bench-growth: what ten times the input costs. Each scenario is read and played with its story, as `run`
// does, at a size and at ten times that size. Linear growth gives 10, quadratic growth 100.

#include <array>
#include <cstddef>
#include <sstream>
#include <string>

#include "base/check.h"
#include "base/text.h"
#include "bench/bench.h"
#include "lab/telling/narration_fold.h"
#include "lab/timeline/play.h"

namespace raftarium::bench {
namespace {

std::string scenario_with(int duration_ms, const std::string& cluster, const std::string& actions) {
  return base::text(R"({"raftarium": 8, "title": "Growth", "seed": 1, "duration_ms": )", duration_ms,
                    R"(, "cluster": {)", cluster, R"(}, "actions": [)", actions, "]}");
}

// Each write waits for the one before it. `when` has a # in place of that one's number.
std::string chained_writes(int count, const std::string& when) {
  std::string actions = R"({"at_ms": 600, "do": "put", "key": "k1", "value": "v"})";
  for (int i = 1; i < count; ++i) {
    const std::string trigger = std::string(when).replace(when.find('#'), 1, std::to_string(i));
    actions +=
        base::text(R"(, {"when": )", trigger, R"(, "do": "put", "value": "v", "key": "k)", i + 1, "\"}");
  }
  return scenario_with(1000 + count * 200, "", actions);
}

// The servers crash and restart in turn, under a steady load.
std::string restarts(int count) {
  std::string actions = base::text(
      R"({"at_ms": 500, "do": "load", "key": "k", "keys": 10, "clients": 50, "every_us": 5000000, "count": )",
      count * 3, "}");
  for (int i = 0; i < count; ++i) {
    actions += base::text(R"(, {"at_ms": )", 500 + 300 * i, R"(, "do": ")",
                          i % 2 == 0 ? "crash" : "restart", R"(", "node": "S)", i / 2 % 5 + 1, "\"}");
  }
  return scenario_with(2000 + 300 * count, R"("snapshot_entries": 100)", actions);
}

std::string requests_without_a_leader(int count) {
  return scenario_with(
      8000 + count, "",
      base::text(R"({"at_ms": 450, "do": "partition", "groups": [["S1"], ["S2"], ["S3"], ["S4"], ["S5"]]},
                    {"at_ms": 500, "do": "load", "key": "k", "keys": 10, "clients": 50, "every_us": 1000,
                     "open": true, "count": )",
                 count, "}"));
}

struct Case {
  const char* name;
  int size;
  std::string (*scenario)(int size);
};

constexpr std::array<Case, 8> kCases{{
    {"writes that wait for a request", 1000,
     [](int size) { return chained_writes(size, R"({"request_done": {"request": #}})"); }},
    {"writes that wait for the nth event", 1000,
     [](int size) { return chained_writes(size, R"({"request_done": {"nth": #}})"); }},
    {"writes that wait for a count", 1000,
     [](int size) { return chained_writes(size, R"("leaders == 1 and requests(committed) >= #")"); }},
    {"writes that wait for a state", 1000,
     [](int size) { return chained_writes(size, R"("request(#) == committed")"); }},
    {"writes that wait for any server", 1000,
     [](int size) { return chained_writes(size, R"x("any(role == leader and commit > #)")x"); }},
    {"writes that wait for a key", 1000,
     [](int size) { return chained_writes(size, R"("S1.value(\"k#\") == \"v\"")"); }},
    {"crashes and restarts", 100, restarts},
    {"requests without a leader", 1000, requests_without_a_leader},
}};

struct Cost {
  double seconds = 0;
  double story_bytes = 0;
};

Cost cost_of(const std::string& json) {
  const double began = cpu_seconds();
  const auto scenario = lab::parse_scenario("growth.json", json);
  CHECK(scenario.ok(), scenario.error().message);
  lab::StoryFold fold;
  const lab::Played played = lab::play(*scenario, [&](const lab::StoryLine& line) { fold.add(line); });
  CHECK(played.undone.empty(), played.undone.front().why);
  Cost cost{cpu_seconds() - began};
  for (const lab::StoryLine& line : fold.lines()) cost.story_bytes += static_cast<double>(line.what.size());
  return cost;
}

void measure(const Case& one, Report& report, int repeats) {
  const std::string metric = base::text(one.name, ", ", one.size * 10, " against ", one.size);
  if (!report.wants(metric)) return;
  const std::string small = one.scenario(one.size);
  const std::string large = one.scenario(one.size * 10);
  double story_ratio = 0;
  const double time_ratio = median(repeats, [&] {
    const Cost of_small = cost_of(small);
    const Cost of_large = cost_of(large);
    story_ratio = of_large.story_bytes / of_small.story_bytes;
    return of_large.seconds / of_small.seconds;
  });
  report.add({metric + ": time", "times", at_most(15), time_ratio});
  report.add({metric + ": story", "times", at_most(15), story_ratio});
}

}  // namespace
}  // namespace raftarium::bench

int main(int argc, char** argv) {
  namespace bench = raftarium::bench;
  const auto options = bench::parse_options(argc, argv);
  if (!options) return 2;
  bench::Report report("growth", *options);
  for (const bench::Case& one : bench::kCases) bench::measure(one, report, options->repeats);
  return report.finish();
}
