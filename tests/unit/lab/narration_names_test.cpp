// Names replace S1, S2, ... in everything that a run tells, and change nothing else.

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "lab/exports/export.h"
#include "lab/telling/leases.h"
#include "lab/timeline/play.h"
#include "random_scenario.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::lab::facts {
namespace {

// Some differ only in digits, which the story's folding must not take for numbers.
constexpr std::array kNames{"etcd-0",   "etcd-1",  "etcd-2", "münchen", "node1.example.org",
                            "10.0.0.6", "10.0.0.7"};

Scenario with_names(Scenario scenario) {
  scenario.cluster.names = sim::Names(std::vector<std::string>(kNames.begin(), kNames.end()));
  return parse_scenario("named.json", to_json(scenario, false)).value();
}

std::string without_names(std::string text) {
  for (std::size_t i = 0; i < kNames.size(); ++i) {
    const std::string_view name = kNames.at(i);
    std::string changed;
    std::size_t from = 0;
    for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name, from)) {
      changed += text.substr(from, at - from) + "S" + std::to_string(i + 1);
      from = at + name.size();
    }
    text.replace(0, from, changed);
  }
  return text;
}

// The text around the first S-number, or an empty text.
std::string numbered_server_in(const std::string& text) {
  for (std::size_t at = text.find('S'); at != std::string::npos; at = text.find('S', at + 1)) {
    if (text[at + 1] >= '0' && text[at + 1] <= '9') return text.substr(at < 80 ? 0 : at - 80, 160);
  }
  return {};
}

std::string exported(const Scenario& scenario, ExportFormat format) {
  std::string text;
  export_run(scenario, {format}, [&](std::string_view piece) { text += piece; });
  return text;
}

std::string report_of(const Played& played) {
  std::string text;
  for (const Verdict& verdict : played.verdicts) text += verdict.why + '\n';
  for (const auto* outcomes : {&played.undone, &played.refused}) {
    for (const ActionOutcome& outcome : *outcomes) text += outcome.what + ": " + outcome.why + '\n';
  }
  for (const sim::Violation& violation : played.violations)
    text += violation.why + '\n' + violation.earlier.what + '\n' + violation.later.what + '\n';
  for (const auto& steps : played.causes) {
    for (const CausalStep& step : steps) text += step.what + '\n';
  }
  return text;
}

TEST_CASE("random runs with names have the same digest and story, and no S1") {
  std::size_t violations = 0;
  std::size_t undone = 0;
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_STORMS", {1, 2 * raft::kBugCount});
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    CAPTURE(seed);
    Scenario plain =
        parse_scenario("plain.json", RandomRun(seed, seed % 3 == 0).json(kScenarioVersion)).value();
    if (seed % 2 == 0) plain.cluster.bugs.insert(static_cast<raft::Bug>(seed / 2 % raft::kBugCount));
    plain = parse_scenario("plain.json", to_json(plain, false)).value();
    const Scenario named = with_names(plain);
    const Played without = play(plain, {});
    const Played with = play(named, {});
    EXPECT(with.digest == without.digest);
    EXPECT(with.events == without.events);
    violations += with.violations.size();
    undone += with.undone.size();

    const std::string told = exported(named, ExportFormat::Story) + report_of(with) + warning_about(named);
    EXPECT(numbered_server_in(told) == "");
    EXPECT(without_names(told) ==
           exported(plain, ExportFormat::Story) + report_of(without) + warning_about(plain));
    EXPECT(numbered_server_in(to_json(named, false)) == "");
    const std::array formats{ExportFormat::Markdown, ExportFormat::Events, ExportFormat::ShiViz,
                             ExportFormat::Svg};
    EXPECT(numbered_server_in(
               exported(named, formats.at(static_cast<std::size_t>(seed % formats.size())))) == "");
  }
  EXPECT(violations > 0);
  EXPECT(undone > 0);
}

}  // namespace
}  // namespace raftarium::lab::facts
