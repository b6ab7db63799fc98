// The limits of real time of `check` and `grade --programs`, on a clock and a core that the test controls.
#include "check/run/time_limit.h"

#include <cstdint>

#include "support/test.h"

namespace {

std::int64_t fake_now_us = 0;

// Returns the whole seconds after which a limit of 10 s is over.
std::int64_t ten_seconds_last(std::int64_t (*speed)()) {
  fake_now_us = 0;
  raftarium::check::TimeLimit limit(10, {[] { return fake_now_us; }, speed});
  while (!limit.is_over()) fake_now_us += 100'000;
  return fake_now_us / 1'000'000;
}

}  // namespace

TEST_CASE("a limit of real time grows as the share of a core shrinks") {
  EXPECT(ten_seconds_last([] { return std::int64_t{1000}; }) == 10);
  EXPECT(ten_seconds_last([] { return std::int64_t{500}; }) == 20);
  EXPECT(ten_seconds_last([] { return std::int64_t{100}; }) == 100);
}

TEST_CASE("a fast core does not shorten a limit of real time, and a starved one does not lift it") {
  EXPECT(ten_seconds_last([] { return std::int64_t{3000}; }) == 10);
  EXPECT(ten_seconds_last([] { return std::int64_t{0}; }) == 304);
}

TEST_CASE("each part of a limit of real time counts at its own speed") {
  EXPECT(ten_seconds_last([] { return std::int64_t{fake_now_us <= 8'000'000 ? 250 : 1000}; }) == 16);
}
