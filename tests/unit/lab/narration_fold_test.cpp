// How repeated lines of the story are merged.

#include "lab/telling/narration_fold.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"
#include "lab/exports/export.h"
#include "story_of.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

StoryLine line_at(sim::TimeUs time_us, const std::string& what) {
  StoryLine made;
  made.time_us = time_us;
  made.what = what;
  return made;
}

TEST_CASE("repeated requests and refusals become two lines") {
  StoryFold fold;
  for (int i = 1; i <= 50; ++i) {
    fold.add(line_at(i * 1000, "S1 asks."));
    fold.add(line_at(i * 1000 + 500, "S2 refuses."));
  }
  REQUIRE(fold.lines().size() == 2);
  EXPECT(fold.lines()[0].time_us == 1000);
  EXPECT(how_often(fold.lines()[0]) == "50 times, until 0.050 s");
  EXPECT(fold.lines()[1].times == 50);
}

TEST_CASE("lines that differ only in numbers are shown in full three times") {
  StoryFold fold;
  for (int i = 1; i <= 10; ++i)
    fold.add(line_at(i * 1000, "S1 commits entry " + std::to_string(i * 7) + "."));
  fold.add(line_at(11'000, "S2 commits entry 7."));
  REQUIRE(fold.lines().size() == 4);
  EXPECT(fold.lines()[2].what == "S1 commits entry 21.");
  EXPECT(how_often(fold.lines()[2]) == "and 7 more like it, until 0.010 s");
  EXPECT(how_often(fold.lines()[3]).empty());
}

TEST_CASE("lines are not merged across a turning point, and settled problems are reported once") {
  StoryFold fold = StoryFold::live();
  std::vector<std::string> heard;
  const auto tell = [&](const StoryLine& l) { heard.push_back(l.what); };
  fold.add(line_at(1, "S1 asks."));
  StoryLine crash = line_at(2, "S2 crashes.");
  crash.turns = true;
  fold.add(crash);
  fold.add(line_at(3, "S1 asks."));
  EXPECT(fold.lines().size() == 3);
  fold.tell_settled(tell);
  EXPECT(heard == std::vector<std::string>{"S1 asks.", "S2 crashes."});
  for (int i = 0; i < 1000; ++i) {
    fold.add(line_at(4 + i, "line " + std::string(static_cast<std::size_t>(i), 'x')));
    fold.tell_settled(tell);
    EXPECT(fold.lines().size() <= StoryFold::kReach);
  }
  fold.tell_rest(tell);
  EXPECT(heard.size() == 1003);
}

StoryLine turn_at(sim::TimeUs time_us, const std::string& what) {
  StoryLine made = line_at(time_us, what);
  made.turns = true;
  return made;
}

std::uint64_t total_of(const StoryFold& fold) {
  std::uint64_t total = 0;
  for (const StoryLine& folded : fold.lines()) total += folded.times;
  return total;
}

TEST_CASE("the lines of many interleaved servers are merged, and each is counted") {
  StoryFold fold;
  for (int round = 1; round <= 20; ++round) {
    for (int from = 1; from <= 15; ++from) {
      for (int to = 1; to <= 15; ++to)
        fold.add(
            line_at(round, base::text("S", from, " does not vote for S", to, " in term ", round, ".")));
    }
  }
  EXPECT(fold.lines().size() == 15 * 15);
  EXPECT(total_of(fold) == 20 * 15 * 15);
}

TEST_CASE("turning points that repeat become a summary, until a new one comes") {
  StoryFold fold;
  StoryFold live = StoryFold::live();
  for (int i = 0; i < 1000; ++i) {
    for (StoryFold* each : {&fold, &live}) {
      each->add(turn_at(i * 1000, base::text("S", 1 + i % 3, " wins term ", i, ".")));
      each->add(line_at(i * 1000, base::text("S", 1 + i % 3, " commits entry ", i, ".")));
    }
  }
  EXPECT(live.lines().size() == 2000);
  const std::size_t in_full = 2 * (3 + StoryFold::kMaxFamiliarTurns);
  REQUIRE(fold.lines().size() == in_full + 1 + 6);
  EXPECT(fold.lines()[in_full].what == "From here on, the story repeats itself.");
  EXPECT(total_of(fold) == 2000 + 1);
  fold.add(turn_at(1'000'000, "S1 crashes."));
  fold.add(turn_at(1'001'000, "S2 wins term 1000."));
  EXPECT(fold.lines().size() == in_full + 1 + 6 + 2);
  EXPECT(fold.lines().back().what == "S2 wins term 1000.");
}

std::size_t bytes_of_story(const std::string& fields, ExportFormat format = ExportFormat::Story) {
  std::size_t bytes = 0;
  export_run(scenario_with(fields), {.format = format},
             [&](std::string_view piece) { bytes += piece.size(); });
  return bytes;
}

TEST_CASE("a thousand requests to five isolated servers make a story of a few KB") {
  const std::string fields = R"("seed": 1, "duration_ms": 9000, "actions": [
    {"at_ms": 450, "do": "partition", "groups": [["S1"], ["S2"], ["S3"], ["S4"], ["S5"]]},
    {"at_ms": 500, "do": "load", "key": "k", "count": 1000, "every_us": 1000, "keys": 10, "open": true}])";
  EXPECT(bytes_of_story(fields) < 10'000);
  EXPECT(bytes_of_story(fields, ExportFormat::Markdown) < 16'000);
}

TEST_CASE("the story of ever higher terms does not grow with the run") {
  const auto bytes = [](int duration_ms) {
    return bytes_of_story(base::text(R"("seed": 1, "duration_ms": )", duration_ms, R"(,
      "cluster": {"members": 3, "pre_vote": false},
      "actions": [{"at_ms": 450, "do": "partition", "groups": [["S1"], ["S2"], ["S3"]]}])"));
  };
  EXPECT(bytes(30'000) < bytes(3000) + 200);
}

}  // namespace
}  // namespace raftarium::lab
