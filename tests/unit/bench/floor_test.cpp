// Which figures of a benchmark are regressions. Nothing is timed here.

#include <string>

#include "bench/bench.h"
#include "bench/recorded.h"
#include "support/test.h"

namespace raftarium::bench {
namespace {

bool has_regressed(const std::string& metric, const char* unit, const Goal& goal, double value) {
  return Figure{metric, unit, goal, value}.has_regressed();
}

}  // namespace

TEST_CASE("a figure that meets its goal has not regressed, however good its recorded value is") {
  for (const auto& recorded : kRecorded) {
    const std::string metric(recorded.first);
    CAPTURE(metric);
    for (const double factor : {0.1, 1.0, 10.0}) {
      const double limit = recorded.second * factor;
      for (const Goal& goal : {at_least(limit), at_most(limit), count_at_most(limit)})
        EXPECT_FALSE(has_regressed(metric, "x", goal, limit));
    }
  }
}

TEST_CASE("a figure that is known to miss its goal regresses from its recorded value") {
  for (const auto& recorded : kRecorded) {
    const std::string metric(recorded.first);
    CAPTURE(metric);
    const double usual = recorded.second;
    EXPECT_FALSE(has_regressed(metric, "x", at_least(usual * 10), usual / 1.4));
    EXPECT(has_regressed(metric, "x", at_least(usual * 10), usual / 1.6));
    EXPECT_FALSE(has_regressed(metric, "x", at_most(usual / 10), usual * 1.4));
    EXPECT(has_regressed(metric, "x", at_most(usual / 10), usual * 1.6));
  }
}

TEST_CASE("other ratios, sizes and counts regress from their goals") {
  EXPECT_FALSE(has_regressed("a ratio", "x", at_least(20), 14));
  EXPECT(has_regressed("a ratio", "x", at_least(20), 13));
  EXPECT(has_regressed("memory", "MB", at_most(500), 800));
  EXPECT(has_regressed("allocations", "/step", at_most(0), 0.01));
  EXPECT(has_regressed("syncs", "", count_at_most(1), 1.1));
}

TEST_CASE("a time or a rate can miss its goal, but is never a regression") {
  for (const Figure& slow :
       {Figure{"reading", "s", at_most(20), 2000}, Figure{"a frame", "ms", at_most(2), 200},
        Figure{"random runs", "a minute", at_least(750), 7}}) {
    EXPECT_FALSE(slow.ok());
    EXPECT_FALSE(slow.has_regressed());
  }
}

}  // namespace raftarium::bench
