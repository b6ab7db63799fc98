#include "measure/statistics.h"

#include <algorithm>

#include "base/prng.h"
#include "measure/numbers.h"
#include "measured.h"

namespace raftarium::measure {
namespace {

std::vector<std::int64_t> one_to(std::size_t last) {
  std::vector<std::int64_t> values(last);
  std::ranges::generate(values, [next = 0] mutable { return ++next; });
  return values;
}

TEST_CASE("a percentile is the value of the nearest rank") {
  EXPECT(percentile_of(one_to(1000), kPercentiles[0])->value == 500);
  EXPECT(percentile_of(one_to(1001), kPercentiles[0])->value == 501);
  EXPECT(percentile_of(one_to(1000), kPercentiles[1])->value == 900);
  EXPECT(percentile_of(one_to(1000), kPercentiles[2])->value == 990);
}

TEST_CASE(
    "a percentile needs so many runs that all of them are below it in at most 2.5 % of the experiments") {
  for (const PercentileInfo& percentile : kPercentiles) {
    std::size_t runs = 0;
    for (std::int64_t chance = 1'000'000'000'000; chance > 25'000'000'000; ++runs)
      chance = chance * percentile.percent / 100;
    EXPECT(percentile_of(one_to(runs), percentile).has_value());
    EXPECT_FALSE(percentile_of(one_to(runs - 1), percentile).has_value());
  }
}

TEST_CASE("about 95 % of the intervals of a percentile contain the true one") {
  base::Prng prng(3);
  std::array<int, kPercentiles.size()> hits{};
  for (int experiment = 0; experiment < 1000; ++experiment) {
    std::vector<std::int64_t> values(400);
    for (std::int64_t& value : values) value = prng.below(1'000'000);
    std::ranges::sort(values);
    for (std::size_t i = 0; i < kPercentiles.size(); ++i) {
      const Estimate estimate = percentile_of(values, kPercentiles[i]).value();
      const std::int64_t truth = kPercentiles[i].percent * 10'000;
      hits[i] += estimate.low <= truth && truth <= estimate.high ? 1 : 0;
    }
  }
  for (const int count : hits) EXPECT_MESSAGE((count >= 935 && count <= 990), count);
}

TEST_CASE("a chance has Wilson's interval, and no event the rule of three") {
  // 10 of 100: from 5.52 % to 17.44 %.
  const Estimate tenth = chance_of(10, 100);
  EXPECT(tenth.value == 100'000);
  EXPECT(tenth.low / 100 == 552);
  EXPECT(tenth.high / 100 == 1743);
  EXPECT(chance_of(0, 1000).high == 3000);
  EXPECT(chance_of(0, 2).high == 1'000'000);
  EXPECT(chance_of(50, 50).high == 1'000'000);
  EXPECT(thousandths_of_events({.runs = 5}).high == 3000);
}

TEST_CASE("events that come in bursts have a wider interval") {
  const auto events_of = [](std::int64_t every) {
    std::vector<Sample> samples(100);
    for (std::int64_t run = 0; run < 100; ++run)
      samples[static_cast<std::size_t>(run)].values[0] = run % every == 0 ? every : 0;
    Results results(valid_plan(""));
    results.add(0, samples);
    return thousandths_of_events(summary_of(results, 0, 0));
  };
  const Estimate even = events_of(1);  // a Poisson count of 100: from 82 to 122
  EXPECT(even.value == 100'000);
  EXPECT(even.low / 1000 == 82);
  EXPECT(even.high / 1000 == 121);
  EXPECT(events_of(20).value == 100'000);
  EXPECT(events_of(20).high > 180'000);
}

TEST_CASE("a square root is rounded down") {
  EXPECT(square_root(0) == 0);
  EXPECT(square_root(99) == 9);
  EXPECT(square_root(100) == 10);
  EXPECT(square_root(kUnfinished) == 3'037'000'499);
}

TEST_CASE("numbers have three digits for people, and all digits for programs") {
  EXPECT(exact_decimal(1500, 3) == "1.5");
  EXPECT(exact_decimal(100'000, 3) == "100");
  EXPECT(exact_decimal(100, 0) == "100");
  EXPECT(exact_decimal(7, 6) == "0.000007");
  EXPECT(value_text(1'365'000, Unit::Microseconds) == "1.37 s");
  EXPECT(value_text(999'499, Unit::Microseconds) == "999 ms");
  EXPECT(value_text(999'500, Unit::Microseconds) == "1.00 s");
  EXPECT(value_text(2500, Unit::PerMillion) == "0.250 %");
  EXPECT(value_text(12'345, Unit::Count) == "12,345");
  EXPECT(interval_text(1'350'000, 1'400'000, Unit::Microseconds) == "1.35–1.40 s");
  EXPECT(interval_text(980'000, 1'020'000, Unit::Microseconds) == "980 ms–1.02 s");
}

}  // namespace
}  // namespace raftarium::measure
