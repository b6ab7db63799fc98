// Results, and all that is made of them: sentences, charts and files.

#include "measure/results.h"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "base/prng.h"
#include "measure/chart.h"
#include "measure/result_files.h"
#include "measured.h"

namespace raftarium::measure {
namespace {

const std::string kTwoTimeouts = experiment_text(R"("question": "failover", "limit": "700ms", "variants": [
    {"set": ["election_timeout=500ms"]}, {"set": ["election_timeout=200ms"]}])");

nlohmann::json json_of(const Measured& measured) {
  return nlohmann::json::parse(to_json(measured.plan, measured.results));
}

TEST_CASE("batches of any size, in any order, give the same results") {
  const Measured whole(kTwoTimeouts, 40);
  base::Prng prng(9);
  for (int round = 0; round < 5; ++round) {
    std::vector<std::pair<std::uint64_t, std::uint64_t>> batches;
    for (std::uint64_t first = 0; first < 40; first += batches.back().second)
      batches.emplace_back(first, std::min<std::uint64_t>(1 + prng.below(9), 40 - first));
    Results results(whole.plan);
    while (!batches.empty()) {
      const auto next = batches.begin() + prng.below(static_cast<std::uint32_t>(batches.size()));
      results.add(next->first, play_runs(whole.plan, next->first, next->second));
      batches.erase(next);
      EXPECT(results.runs() == (batches.empty() ? 40 : batches.front().first));
    }
    EXPECT(results.samples() == whole.results.samples());
  }
}

TEST_CASE("packed samples come back unchanged, and damaged ones are refused") {
  const Measured all(kTwoTimeouts, 20);
  REQUIRE(all.of(0).unfinished > 0);
  const std::string text = packed(all.plan, all.results.samples());
  EXPECT(unpacked(all.plan, text) == all.results.samples());
  EXPECT(text.size() <= 40 * 12);
  EXPECT_FALSE(unpacked(all.plan, packed(all.plan, std::span(all.results.samples()).first(3))));
  EXPECT_FALSE(unpacked(all.plan, "!"));
  // An unknown cause, a value that is cut off, and one that is too long.
  for (const char* bytes : {"\x7f\x01", "\x02\x81", "\x02\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01"})
    EXPECT_FALSE(unpacked(all.plan, base::base64url(std::string_view(bytes))));
}

TEST_CASE("a percentile that the runs cannot support is in no sentence, figure or file") {
  struct Case {
    std::uint64_t runs;
    std::size_t supported;
  };
  for (const Case one : {Case{5, 0}, Case{35, 1}, Case{367, 2}, Case{368, 3}}) {
    CAPTURE(one.runs);
    const Measured all(experiment_text(R"("question": "failover")"), one.runs);
    const std::vector<Figure> figures = figures_of(all.plan, 0, all.summaries[0], 0);
    for (std::size_t i = 0; i < kPercentiles.size(); ++i) {
      EXPECT(json_of(all)["variants"][0].at(kPercentiles[i].key + std::string("_ms")).is_null() ==
             (i >= one.supported));
      EXPECT((figures[i].text == "–") == (i >= one.supported));
    }
    const auto says = [&](const char* part) { return all.sentence().contains(part); };
    EXPECT(says("too few for a median") == (one.supported == 0));
    EXPECT(says("90 % under") == (one.supported == 2));
    EXPECT(says("99 % under") == (one.supported == 3));
  }
}

TEST_CASE("the JSON has the figures of the runs in milliseconds, and no mean if a run did not finish") {
  const Measured all(experiment_text(R"("question": "failover", "limit": "3s", "variants": [
      {"set": ["members=2"]}, {"set": ["members=3"]}])"),
                     50);
  const nlohmann::json variants = json_of(all)["variants"];
  EXPECT(variants[0]["runs"] == 50);
  EXPECT(variants[0]["unfinished"] == 50);
  for (const char* key : {"mean_ms", "p50_ms", "max_ms"}) EXPECT(variants[0].at(key).is_null());
  std::vector<double> values_ms;
  values_ms.reserve(50);
  for (std::uint64_t run = 0; run < 50; ++run)
    values_ms.push_back(static_cast<double>(all.results.at(1, run).values[0]) / 1000);
  std::ranges::sort(values_ms);
  EXPECT(variants[1]["unfinished"] == 0);
  EXPECT(variants[1]["p50_ms"] == values_ms[24]);
  EXPECT(variants[1]["p90_ms"] == values_ms[44]);
  EXPECT(variants[1]["max_ms"] == values_ms[49]);
  EXPECT(variants[1]["write"]["p50_ms"] > variants[1]["p50_ms"]);
  EXPECT(lowest_row(all.plan, all.results, "write/p50_ms").value() == 1);
  expect_part(lowest_row(all.plan, all.results, "label").error().message, "expected the key of a number");
}

TEST_CASE("the CSV has a line for each run, and an unfinished run has no value") {
  const Measured all(kTwoTimeouts, 20);
  const std::string csv = to_csv(all.plan, all.results);
  EXPECT(csv.starts_with("variant,seed,election_ms,election_cause,write_ms,write_cause\n"));
  EXPECT(std::ranges::count(csv, '\n') == 41);
  expect_part(csv, ",,unfinished,,unfinished\n");
}

TEST_CASE("a label stays text in a spreadsheet and in a picture") {
  const Measured all(experiment_text(R"json("question": "failover", "variants": [
      {"label": "=SUM(1,2)"}, {"label": "<b>&\u001b", "note": "</svg>"}])json"),
                     6);
  const std::string csv = to_csv(all.plan, all.results);
  expect_part(csv, "\n\"'=SUM(1,2)\",1,");
  const std::string svg = to_svg(all.plan, all.results, 0, 1);
  expect_part(svg, "&lt;b&gt;&amp;");
  EXPECT(svg.find("</svg>") == svg.rfind("</svg>"));
  for (const std::string& text : {csv, svg, to_json(all.plan, all.results)}) EXPECT(!text.contains('\x1b'));
}

TEST_CASE("each run is a dot at its value, and unfinished runs are beyond the axis") {
  const Measured all(kTwoTimeouts, 60);
  const Chart chart = chart_of(all.plan, all.results, all.summaries, 0);
  EXPECT(chart.causes.back() == Cause::Unfinished);
  EXPECT_FALSE(chart.axis.is_logarithmic);
  for (std::size_t row = 0; row < 2; ++row) {
    REQUIRE(chart.dots[row].size() == 60);
    for (std::size_t run = 0; run < 60; ++run) {
      const Dot& dot = chart.dots[row][run];
      const std::int64_t value = all.results.at(row, run).values[0];
      EXPECT(dot.cause == all.results.at(row, run).causes[0]);
      EXPECT((value == kUnfinished ? dot.x > kAxisEnd : dot.x == value * kAxisEnd / chart.axis.to));
      EXPECT(std::abs(dot.y) <= kRowEdge);
    }
  }
}

TEST_CASE("rows that are far apart get a logarithmic axis") {
  const Measured all(
      experiment_text(R"("question": "failover", "variants": [{}, {"set": ["preset=tikv"]}])"), 10);
  const Axis axis = chart_of(all.plan, all.results, all.summaries, 0).axis;
  REQUIRE(axis.is_logarithmic);
  EXPECT(std::abs((axis.place_of(2'000'000) - axis.place_of(200'000)) -
                  (axis.place_of(10'000'000) - axis.place_of(1'000'000))) <= 2);
}

TEST_CASE("before the first run there is a sentence, a chart and a file") {
  for (const std::string& name : built_in_experiments()) {
    const Plan plan = valid_plan(name);
    const Results none(plan);
    expect_part(to_svg(plan, none, 0, 0), "no run has ended yet");
    EXPECT(nlohmann::json::parse(to_json(plan, none))["variants"][0]["runs"] == 0);
  }
}

}  // namespace
}  // namespace raftarium::measure
