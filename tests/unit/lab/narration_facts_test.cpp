// Checks the whole story of many clusters, sentence by sentence.
//
// RAFTARIUM_STORMS=FIRST-LAST chooses the seeds of the random runs.

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "base/text.h"
#include "embedded/scenarios.h"
#include "narration_facts.h"
#include "random_scenario.h"
#include "support/seeds.h"
#include "support/skip.h"
#include "support/test.h"

namespace raftarium::lab::facts {
namespace {

using base::text;

Scenario scenario_of(const std::string& file, const std::string& json) {
  auto scenario = parse_scenario(file, json);
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  return std::move(*scenario);
}

void judge(const std::string& file, const std::string& json, std::map<std::string, std::size_t>& seen) {
  const std::string wrong = faults_of(scenario_of(file, json), seen);
  EXPECT_MESSAGE(wrong.empty(), wrong);
}

// Half of the random runs play the newest version, and the others an early one.
int version_for(std::uint64_t seed) { return seed % 2 == 0 ? kScenarioVersion : 0; }

TEST_CASE("the story of every built-in scenario is true") {
  std::map<std::string, std::size_t> seen;
  for (const embedded::File& file : test::some_of(embedded::scenarios::files()))
    judge(std::string(file.name), std::string(file.text()), seen);
  MESSAGE(seen.size(), " kinds of sentences");
}

TEST_CASE("the story of external scenarios is true") {
  const char* folder = std::getenv("RAFTARIUM_MORE_SCENARIOS");
  if (folder == nullptr) {
    test::skip("RAFTARIUM_MORE_SCENARIOS is not set; point it at a folder of scenarios");
    return;
  }
  std::map<std::string, std::size_t> seen;
  for (const auto& file : std::filesystem::directory_iterator(folder)) {
    if (file.path().extension() != ".json") continue;
    std::stringstream json;
    json << std::ifstream(file.path()).rdbuf();
    judge(file.path().string(), json.str(), seen);
  }
  EXPECT_FALSE(seen.empty());
}

TEST_CASE("the story of random storms is true") {
  std::map<std::string, std::size_t> seen;
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_STORMS", {1, test::last_seed(500)});
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    const std::string json = RandomRun(seed).json(version_for(seed));
    const std::string wrong = faults_of(scenario_of(text("storm ", seed), json), seen);
    EXPECT_MESSAGE(wrong.empty(), wrong, json);
  }
  MESSAGE(seen.size(), " kinds of sentences");
}

TEST_CASE("the story is true in storms with wiped candidates, removed candidates and failing disks") {
  std::map<std::string, std::size_t> seen;
  for (const std::uint64_t seed : {737U, 2191U, 2503U, 2822U, 3041U, 4534U, 5905U})
    judge(text("storm ", seed), RandomRun(seed).json(), seen);
}

TEST_CASE(
    "the story is true of late rejections, of lost logs, and of leaders that halt or win while they catch up") {
  std::map<std::string, std::size_t> seen;
  judge("storm 3157", RandomRun(3157).json(), seen);
  for (const std::uint64_t seed : {291U, 482U, 1096U, 6518U, 7006U, 8257U, 8949U, 9927U})
    judge(text("paper storm ", seed), RandomRun(seed).on_paper().json(kScenarioVersion), seen);
  for (const std::uint64_t seed : {618U, 2088U, 2392U, 2820U})
    judge(text("lopsided storm ", seed), RandomRun(seed, seed % 3 == 0).lopsided().json(kScenarioVersion),
          seen);
  for (const char* begin :
       {"A rejection from {S} arrived late", "One attempt of {S}", "It was still the leader"})
    EXPECT_MESSAGE(std::ranges::any_of(seen, [&](const auto& one) { return one.first.starts_with(begin); }),
                   begin);
}

TEST_CASE("the story of lopsided storms is true") {
  std::map<std::string, std::size_t> seen;
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_STORMS", {1, test::last_seed(150)});
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    const std::string json =
        RandomRun(seed, seed % 3 == 0).lopsided().json(seed % 2 == 0 ? kScenarioVersion : 6);
    const std::string wrong = faults_of(scenario_of(text("lopsided storm ", seed), json), seen);
    EXPECT_MESSAGE(wrong.empty(), wrong, json);
  }
  MESSAGE(seen.size(), " kinds of sentences");
}

TEST_CASE("the story of storms in the paper's dialect and in mixtures is true") {
  std::map<std::string, std::size_t> seen;
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_STORMS", {1, test::last_seed(150)});
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    const std::string json = RandomRun(seed).on_paper().json(kScenarioVersion);
    const std::string wrong = faults_of(scenario_of(text("paper storm ", seed), json), seen);
    EXPECT_MESSAGE(wrong.empty(), wrong, json);
  }
  MESSAGE(seen.size(), " kinds of sentences");
}

TEST_CASE("the story of harsh storms is true") {
  std::map<std::string, std::size_t> seen;
  for (std::uint64_t seed = 1; seed <= test::last_seed(100); ++seed) {
    const std::string json = RandomRun(seed, true).json(version_for(seed));
    const std::string wrong = faults_of(scenario_of(text("harsh storm ", seed), json), seen);
    EXPECT_MESSAGE(wrong.empty(), wrong, json);
  }
  MESSAGE(seen.size(), " kinds of sentences");
}

}  // namespace
}  // namespace raftarium::lab::facts
