#include "base/duration.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/prng.h"
#include "support/test.h"

namespace raftarium::base {
namespace {

TEST_CASE("durations are read exactly") {
  const std::vector<std::pair<std::string, std::int64_t>> cases{
      {"0s", 0},
      {"1us", 1},
      {"7\u00b5s", 7},
      {"7\u03bcs", 7},
      {"150ms", 150'000},
      {"2.8s", 2'800'000},
      {"1.5 s", 1'500'000},
      {".5ms", 500},
      {"4.35s", 4'350'000},
      {"0.000001000s", 1},
      {"0.00000005m", 3},
      {"2min", 120'000'000},
      {"1m30s", 90'000'000},
      {"1h", 3'600'000'000},
      {"9007199254740992us", std::int64_t{1} << 53}};
  for (const auto& one : cases) {
    const auto time_us = parse_duration(one.first);
    REQUIRE_MESSAGE(time_us.ok(), time_us.error().message);
    EXPECT_MESSAGE(*time_us == one.second, one.first);
  }
}

TEST_CASE("a wrong duration gets the reason") {
  const auto refused = [](const std::string& text, const char* reason) {
    const auto time_us = parse_duration(text);
    return !time_us && time_us.error().message.contains(reason);
  };
  for (const char* text :
       {"", "15", "1.5", "s", ".s", "1,5s", " 1s", "1s ", "1s1s", "1s1m", "1.2.3s", "+1s"})
    EXPECT_MESSAGE(refused(text, "a time with a unit"), text);
  for (const char* text : {"1S", "1d", "1ns", "1e3s", "1 second"})
    EXPECT_MESSAGE(refused(text, "one of the units"), text);
  EXPECT(refused("-1s", "not negative"));
  EXPECT(refused("1.0000001s", "whole number of microseconds"));
  EXPECT(refused("9007199254740993us", "at most"));
  EXPECT(refused(std::string(100, '9') + "h", "at most"));
  EXPECT(!parse_duration("\x1b[2J").error().message.contains('\x1b'));
}

TEST_CASE("durations are written exactly, in the largest unit that they reach") {
  EXPECT(format_duration(0) == "0s");
  EXPECT(format_duration(999) == "999us");
  EXPECT(format_duration(1500) == "1.5ms");
  EXPECT(format_duration(2'800'001) == "2.800001s");
  EXPECT(format_duration(3'600'000'000) == "3600s");
  EXPECT(format_duration(-20'000) == "-20ms");
  Prng prng(1);
  for (int i = 0; i < 1000; ++i) {
    const std::int64_t scale = prng.below(2) == 0 ? 1 : 1000;
    const std::int64_t time_us = scale * prng.below(5'000'000);
    EXPECT(*parse_duration(format_duration(time_us)) == time_us);
  }
}

TEST_CASE("a link's time has a unit or is in microseconds") {
  for (const char* text : {"2800000", "2.8s", "2800ms"})
    EXPECT(*parse_link_time(text, 2'800'000) == 2'800'000);
  EXPECT(*parse_link_time("0", 5) == 0);
  for (const std::string text : {"", "soon", "2.8", "-1", "6", "6us", "99999999999999999999"}) {
    EXPECT(parse_link_time(text, 5).error().message ==
           R"(expected a time in microseconds or with a unit, such as "1.5s", up to 5us, got ")" + text +
               '"');
  }
  EXPECT(parse_link_time("2sec", 5).error().message.contains("one of the units"));
}

}  // namespace
}  // namespace raftarium::base
