#include "logs/lines/stamp.h"

#include <array>
#include <cstdlib>

#include "logs/lines/tables.h"

namespace raftarium::logs {

namespace {

// Converts dates to days since 1970 and back, by Howard Hinnant's "days from civil".
std::int64_t days_of(std::int64_t year, std::int64_t month, std::int64_t day) {
  year -= month <= 2 ? 1 : 0;
  const std::int64_t era = floor_div(year, 400);
  const std::int64_t year_of_era = year - era * 400;
  const std::int64_t day_of_year = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1;
  const std::int64_t day_of_era = year_of_era * 365 + year_of_era / 4 - year_of_era / 100 + day_of_year;
  return era * 146'097 + day_of_era - 719'468;
}

struct Day {
  std::int64_t year;
  std::int64_t month;
  std::int64_t day;
};
Day day_of(TimeUs time_us) {
  const std::int64_t days = floor_div(time_us, kDayUs) + 719'468;
  const std::int64_t era = floor_div(days, 146'097);
  const std::int64_t day_of_era = days - era * 146'097;
  const std::int64_t year_of_era =
      (day_of_era - day_of_era / 1460 + day_of_era / 36'524 - day_of_era / 146'096) / 365;
  const std::int64_t day_of_year = day_of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
  const std::int64_t shifted = (5 * day_of_year + 2) / 153;
  const std::int64_t month = shifted + (shifted < 10 ? 3 : -9);
  return {year_of_era + era * 400 + (month <= 2 ? 1 : 0), month, day_of_year - (153 * shifted + 2) / 5 + 1};
}

// Takes the part after a point or comma. Without one, the precision is a second.
void take_fraction(Scan& scan, Stamp& stamp) {
  stamp.precision_us = kSecondUs;
  if (!is_one_of(scan.next(), '.', ',') || scan.rest().size() < 2 || !is_digit(scan.rest()[1])) return;
  for (scan.skip(1); is_digit(scan.next()); scan.skip(1)) {
    if (stamp.precision_us == 1) continue;
    stamp.precision_us /= 10;
    stamp.time_us += static_cast<TimeUs>(stamp.precision_us) * (scan.next() - '0');
  }
}

// Takes "+08:00" or "+0800", and returns minutes.
std::optional<std::int64_t> take_offset(Scan& scan) {
  Scan ahead = scan;
  const bool west = ahead.next() == '-';
  const auto hours = ahead.take('+') || ahead.take('-') ? ahead.take_digits(2) : std::nullopt;
  if (!hours || *hours > 15) return std::nullopt;
  ahead.take(':');
  const std::int64_t minutes = *hours * 60 + ahead.take_digits(2).value_or(0);
  if (is_digit(ahead.next())) return std::nullopt;
  scan = ahead;
  return west ? -minutes : minutes;
}

// Takes the name of a zone. Returns its minutes, or nullopt if there is none or several zones have that name.
std::optional<std::int64_t> take_zone_name(Scan& scan) {
  const std::string_view rest = scan.rest().substr(scan.next() == ' ' ? 1 : 0);
  const std::size_t size = end_of_run(rest, 0, [](char c) { return c >= 'A' && c <= 'Z'; });
  if (size < 3 || (size < rest.size() && is_alnum(rest[size]))) return std::nullopt;
  const std::string_view zone = word_list("zones").meaning(rest.substr(0, size));
  if (!zone.empty()) scan.skip(scan.rest().size() - rest.size() + size);
  const std::optional<TimeUs> ahead_us = duration_in(zone);
  return ahead_us ? std::optional(*ahead_us / (60 * kSecondUs) + take_offset(scan).value_or(0))
                  : std::nullopt;
}

// Takes "Z", "+08:00", "CET" or "+0100 CET", possibly after a blank.
void take_zone(Scan& scan, Stamp& stamp) {
  std::optional<std::int64_t> minutes = 0;
  if (!scan.take('Z')) {
    Scan ahead = scan;
    ahead.take(' ');
    minutes = take_offset(ahead);
    if (minutes) scan = ahead;
    if (const auto named = take_zone_name(scan); !minutes) minutes = named;
  }
  if (!minutes) return;
  stamp.time_us -= *minutes * 60 * kSecondUs;
  stamp.zone_minutes = static_cast<std::int16_t>(*minutes);
  stamp.has_zone = true;
}

// Takes "19:03:19" with its fraction after a date, if both are valid.
std::optional<Stamp> take_clock_of(const Day& day, Scan& scan, Stamp stamp) {
  if (day.month < 1 || day.month > 12 || day.day < 1 || day.day > 31) return std::nullopt;
  const auto hour = scan.take_digits(2);
  const auto minute = hour && scan.take(':') ? scan.take_digits(2) : std::nullopt;
  const auto second = minute && scan.take(':') ? scan.take_digits(2) : std::nullopt;
  if (!second || *hour > 23 || *minute > 59 || *second > 60) return std::nullopt;
  stamp.time_us = days_of(day.year, day.month, day.day) * kDayUs;
  stamp.time_us += ((*hour * 60 + *minute) * 60 + *second) * kSecondUs;
  take_fraction(scan, stamp);
  Scan ahead = scan;
  const bool afternoon = ahead.take(" pm");
  if ((afternoon || ahead.take(" am")) && *hour <= 12 && (ahead.done() || is_blank(ahead.next()))) {
    stamp.time_us += ((afternoon ? 12 : 0) - (*hour == 12 ? 12 : 0)) * 3600 * kSecondUs;
    scan = ahead;
  }
  return stamp;
}

std::optional<Stamp> take_numbers(Scan& scan) {
  const auto year = scan.take_digits(4);
  const char between = scan.next();
  scan.skip(1);
  const auto month = scan.take_digits(2);
  const auto day = month && scan.take(between) ? scan.take_digits(2) : std::nullopt;
  if (!year || *year < 1970 || !day || !(scan.take('T') || scan.take(' ') || scan.take('_')))
    return std::nullopt;
  auto stamp = take_clock_of({*year, *month, *day}, scan, {});
  if (stamp) take_zone(scan, *stamp);
  return stamp;
}

// From syslog: "Apr 29 16:39:38", "Apr  9 16:39:38.123", "Apr 29 2026 16:39:38"; from Kibana: "Apr 29, 2026 @
// 16:39:38.123".
std::optional<Stamp> take_month_name(Scan& scan) {
  static constexpr std::array<std::string_view, 12> kMonths = {"jan", "feb", "mar", "apr", "may", "jun",
                                                               "jul", "aug", "sep", "oct", "nov", "dec"};
  std::int64_t month = 0;
  if (const auto* name = first_of(kMonths, [&](std::string_view one) { return scan.take(one); })) {
    month = name - kMonths.data() + 1;
  } else if (const auto number = scan.take_number(); number && *number <= 12 && scan.take("\xe6\x9c\x88")) {
    month = static_cast<std::int64_t>(*number);  // "7月" in a Chinese or Japanese locale
  }
  if (!scan.take(' ')) return std::nullopt;
  scan.skip_blanks();
  const auto day = scan.take_number();
  scan.take(',');
  if (!day || !scan.take(' ')) return std::nullopt;
  Scan ahead = scan;
  const std::int64_t year = ahead.take_digits(4).value_or(0);
  const bool has_year = year >= 1970 && ahead.take(' ');
  ahead.take("@ ");
  if (has_year) scan = ahead;
  return take_clock_of({has_year ? year : kYearUnknown, month, static_cast<std::int64_t>(*day)}, scan,
                       {.has_year = has_year});
}

// From glog: "I0608 15:03:22.114363". CockroachDB puts the year in front, and writes UTC: "I260608".
// Newer versions of glog write the whole year and the local time: "I20260608".
std::optional<Stamp> take_glog(Scan& scan) {
  scan.skip(1);
  const bool has_year = is_digit(scan.rest()[4]);
  const bool has_century = has_year && is_digit(scan.rest()[6]);
  if (has_century && scan.take_digits(2) != 20) return std::nullopt;
  const std::int64_t year = has_year ? 2000 + scan.take_digits(2).value_or(0) : kYearUnknown;
  const auto month = scan.take_digits(2);
  const auto day = month ? scan.take_digits(2) : std::nullopt;
  if (!day || !scan.take(' ')) return std::nullopt;
  return take_clock_of({year, *month, *day}, scan,
                       {.has_zone = has_year && !has_century, .has_year = has_year});
}

// From Apache and dmesg: "Fri Mar 01 10:00:01.123456 2024".
std::optional<Stamp> take_weekday_first(Scan& scan) {
  scan.skip(4);
  std::optional<Stamp> stamp = take_month_name(scan);
  const auto year = stamp && !stamp->has_year && scan.take(' ') ? scan.take_digits(4) : std::nullopt;
  if (!stamp || !year || *year < 1970) return std::nullopt;
  const Day day = day_of(stamp->time_us);
  stamp->time_us += (days_of(*year, day.month, day.day) - floor_div(stamp->time_us, kDayUs)) * kDayUs;
  stamp->has_year = true;
  return stamp;
}

std::optional<Stamp> take_time_alone(Scan& scan) {
  auto stamp = take_clock_of({kYearUnknown, 1, 1}, scan, {.has_year = false, .has_date = false});
  if (stamp) take_zone(scan, *stamp);
  return stamp;
}

// Seconds, milliseconds, microseconds or nanoseconds since 1970, depending on the number of digits.
std::optional<Stamp> take_since_1970(Scan& scan) {
  const std::size_t from = scan.at();
  const auto whole = scan.take_number();
  if (!whole) return std::nullopt;
  const std::size_t digits = scan.at() - from;
  const auto value = static_cast<TimeUs>(*whole & 0x7fff'ffff'ffff'ffffU);
  if (digits >= 15) return Stamp{.time_us = digits >= 18 ? value / 1000 : value, .has_zone = true};
  if (digits >= 12) return Stamp{.time_us = value * 1000, .precision_us = 1000, .has_zone = true};
  Stamp stamp{.time_us = value * kSecondUs, .has_zone = true};
  take_fraction(scan, stamp);
  return stamp;
}

// Chooses the form by the first characters. Unlike take_stamp(), it may move the scan even if it finds no time.
std::optional<Stamp> take_any_form(Scan& scan, bool bare) {
  const std::string_view rest = scan.rest();
  if (rest.size() < 8) return bare ? take_since_1970(scan) : std::nullopt;
  if (is_digit(rest[0])) {
    if (rest[2] == ':') return take_time_alone(scan);
    if (rest[4] == '-' || rest[4] == '/' || (rest[4] == '.' && rest[7] == '.')) return take_numbers(scan);
    return bare ? take_since_1970(scan) : take_month_name(scan);
  }
  if (is_digit(rest[1]))
    return is_one_of(rest[0], 'I', 'W', 'E', 'F', 'D') ? take_glog(scan) : std::nullopt;
  if (rest[3] != ' ') return std::nullopt;
  const bool has_weekday = is_one_of(rest.substr(0, 3), "Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");
  return has_weekday ? take_weekday_first(scan) : take_month_name(scan);
}

// `moved(step)` is a time in the period of the other one, or in one of its neighbours.
template <class Moved>
TimeUs in_period_of(TimeUs other_us, TimeUs period_us, const Moved& moved) {
  for (const std::int64_t step : {-1, 1}) {
    if (std::abs(moved(step) - other_us) < period_us / 4) return moved(step);
  }
  return moved(0);
}

std::string padded(std::int64_t value, std::size_t digits) {
  std::string text = std::to_string(value);
  return text.size() < digits ? std::string(digits - text.size(), '0') + text : text;
}

}  // namespace

std::optional<Stamp> take_stamp(Scan& scan, bool bare) {
  Scan ahead = scan;
  const std::optional<Stamp> stamp = take_any_form(ahead, bare);
  if (stamp) scan = ahead;
  return stamp;
}

bool begins_with_date(std::string_view text) {
  Scan scan(text);
  const std::optional<Stamp> stamp = take_any_form(scan, false);
  return stamp && stamp->has_date;
}

TimeUs in_year_of(TimeUs time_us, TimeUs other_us) {
  const Day day = day_of(time_us);
  return in_period_of(other_us, 365 * kDayUs, [&](std::int64_t step) {
    const std::int64_t days = days_of(day_of(other_us).year + step, day.month, day.day);
    return time_us + (days - floor_div(time_us, kDayUs)) * kDayUs;
  });
}

TimeUs on_day_of(TimeUs time_us, TimeUs other_us) {
  return in_period_of(other_us, kDayUs, [&](std::int64_t step) {
    return time_us + (floor_div(other_us, kDayUs) + step - floor_div(time_us, kDayUs)) * kDayUs;
  });
}

std::string date(TimeUs time_us) {
  const Day day = day_of(time_us);
  return padded(day.year, 4) + '-' + padded(day.month, 2) + '-' + padded(day.day, 2);
}

std::string time_of_day(TimeUs time_us) {
  const TimeUs ms = (time_us - floor_div(time_us, kDayUs) * kDayUs) / 1000;
  return padded(ms / 3'600'000, 2) + ':' + padded(ms / 60'000 % 60, 2) + ':' + padded(ms / 1000 % 60, 2) +
         '.' + padded(ms % 1000, 3);
}

std::string date_and_time(TimeUs time_us) { return date(time_us) + ' ' + time_of_day(time_us); }

}  // namespace raftarium::logs
