#pragma once
// Stamp: the time of a line, in any of the formats of programs and log collectors.

#include <cstdint>
#include <optional>
#include <string>

#include "logs/lines/scan.h"

namespace raftarium::logs {

using TimeUs = std::int64_t;  // since 1970, in UTC if the zone is known
inline constexpr TimeUs kSecondUs = 1'000'000;
inline constexpr TimeUs kQuarterUs =
    900 * kSecondUs;  // time zones and summer time differ by multiples of it
inline constexpr TimeUs kDayUs = 86'400 * kSecondUs;

inline std::int64_t floor_div(std::int64_t a, std::int64_t b) {
  return a >= 0 ? a / b : -((-a + b - 1) / b);
}

struct Stamp {
  TimeUs time_us = 0;
  std::int32_t precision_us = 1;  // the exact time is in [time_us, time_us + precision_us)
  bool has_zone = false;          // otherwise it is a local time
  bool has_year = true;           // syslog omits it; the time is then in kYearUnknown
  bool has_date = true;
  std::int16_t zone_minutes = 0;  // east of UTC; add it to time_us to get the time as the line has it
};
inline constexpr int kYearUnknown = 2000;  // a leap year, so that every date exists

// Takes a time at the current position:
//   2026-12-17T19:03:19.311Z   2026-12-17 19:04:15.476121   2016/05/02 00:59:57   2023/03/08 23:13:10.982 +00:00
//   Apr 29 16:39:38   17:07:59.527067   I0608 15:03:22.114363   1766012599.311
// The last form, seconds since 1970, is accepted only if `bare` says that nothing but a time can be there.
std::optional<Stamp> take_stamp(Scan& scan, bool bare = false);
bool begins_with_date(std::string_view text);

// A log without dates is kept near kNoDateUs, and one without a year near kNoYearUs. Both may pass a midnight or a New
// Year.
inline constexpr TimeUs kNoDateUs = 7305 * kDayUs;    // 1990-01-01
inline constexpr TimeUs kNoYearUs = 10'957 * kDayUs;  // 2000-01-01
inline bool is_date_known(TimeUs time_us) { return time_us >= kNoYearUs - 365 * kDayUs; }
inline bool is_year_known(TimeUs time_us) { return time_us >= kNoYearUs + 731 * kDayUs; }

// These move a time into the year or day of another one. They take the one before or after it instead, if both times
// are then less than a quarter of a year or day apart.
TimeUs in_year_of(TimeUs time_us, TimeUs other_us);
TimeUs on_day_of(TimeUs time_us, TimeUs other_us);

// "2026-12-17 19:03:19.311"
std::string date_and_time(TimeUs time_us);
std::string date(TimeUs time_us);         // "2026-12-17"
std::string time_of_day(TimeUs time_us);  // "19:03:19.311"

}  // namespace raftarium::logs
