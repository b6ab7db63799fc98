#include "logs/lines/stamp.h"

#include <array>

namespace raftarium::logs {

namespace {

constexpr TimeUs kSecond = 1'000'000;
constexpr TimeUs kDay = 86'400 * kSecond;

// Converts dates to days since 1970 and back, by Howard Hinnant's "days from civil".
std::int64_t days_of(std::int64_t year, std::int64_t month, std::int64_t day) {
  year -= month <= 2 ? 1 : 0;
  const std::int64_t era = (year >= 0 ? year : year - 399) / 400;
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
Day day_of(std::int64_t days) {
  days += 719'468;
  const std::int64_t era = (days >= 0 ? days : days - 146'096) / 146'097;
  const std::int64_t day_of_era = days - era * 146'097;
  const std::int64_t year_of_era =
      (day_of_era - day_of_era / 1460 + day_of_era / 36'524 - day_of_era / 146'096) / 365;
  const std::int64_t day_of_year = day_of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
  const std::int64_t shifted = (5 * day_of_year + 2) / 153;
  const std::int64_t month = shifted + (shifted < 10 ? 3 : -9);
  return {year_of_era + era * 400 + (month <= 2 ? 1 : 0), month, day_of_year - (153 * shifted + 2) / 5 + 1};
}

std::int64_t floor_div(std::int64_t a, std::int64_t b) { return a >= 0 ? a / b : -((-a + b - 1) / b); }

// Takes the part after a point or comma. Without one, the precision is a second.
void take_fraction(Scan& scan, Stamp& stamp) {
  stamp.precision_us = kSecond;
  if ((scan.next() != '.' && scan.next() != ',') || scan.rest().size() < 2 || !is_digit(scan.rest()[1]))
    return;
  scan.skip(1);
  while (is_digit(scan.next())) {
    if (stamp.precision_us > 1) {
      stamp.precision_us /= 10;
      stamp.time_us += static_cast<TimeUs>(stamp.precision_us) * (scan.next() - '0');
    }
    scan.skip(1);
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
  struct Zone {
    std::string_view name;
    std::optional<std::int64_t> hours;
  };
  static constexpr std::array<Zone, 29> kZones = {
      {{"UTC", 0},   {"GMT", 0},  {"WET", 0},  {"WEST", 1},  {"CET", 1},   {"CEST", 2},
       {"EET", 2},   {"EEST", 3}, {"MSK", 3},  {"SAST", 2},  {"WIB", 7},   {"HKT", 8},
       {"SGT", 8},   {"JST", 9},  {"KST", 9},  {"AEST", 10}, {"AEDT", 11}, {"NZST", 12},
       {"NZDT", 13}, {"EST", -5}, {"EDT", -4}, {"CDT", -5},  {"MST", -7},  {"MDT", -6},
       {"PST", -8},  {"PDT", -7}, {"CST", {}}, {"IST", {}},  {"BST", {}}}};
  const std::string_view rest = scan.rest().substr(scan.next() == ' ' ? 1 : 0);
  std::size_t size = 0;
  while (size < rest.size() && rest[size] >= 'A' && rest[size] <= 'Z') ++size;
  if (size < 3 || (size < rest.size() && (is_letter(rest[size]) || is_digit(rest[size]))))
    return std::nullopt;
  for (const Zone& zone : kZones) {
    if (zone.name != rest.substr(0, size)) continue;
    scan.skip(scan.rest().size() - rest.size() + size);
    return zone.hours ? std::optional(*zone.hours * 60 + take_offset(scan).value_or(0)) : std::nullopt;
  }
  return std::nullopt;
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
  stamp.time_us -= *minutes * 60 * kSecond;
  stamp.zone_minutes = static_cast<std::int16_t>(*minutes);
  stamp.has_zone = true;
}

// Takes "19:03:19" with its fraction and zone, and adds it to the stamp's day.
bool take_clock(Scan& scan, Stamp& stamp) {
  const auto hour = scan.take_digits(2);
  if (!hour || *hour > 23 || !scan.take(':')) return false;
  const auto minute = scan.take_digits(2);
  if (!minute || *minute > 59 || !scan.take(':')) return false;
  const auto second = scan.take_digits(2);
  if (!second || *second > 60) return false;
  stamp.time_us += ((*hour * 60 + *minute) * 60 + *second) * kSecond;
  take_fraction(scan, stamp);
  Scan ahead = scan;
  const bool afternoon = ahead.take(" pm");
  if ((afternoon || ahead.take(" am")) && *hour <= 12 && (ahead.done() || is_blank(ahead.next()))) {
    stamp.time_us += ((afternoon ? 12 : 0) - (*hour == 12 ? 12 : 0)) * 3600 * kSecond;
    scan = ahead;
  }
  return true;
}

bool is_date(std::int64_t month, std::int64_t day) {
  return month >= 1 && month <= 12 && day >= 1 && day <= 31;
}

std::optional<Stamp> take_numbers(Scan& scan) {
  Stamp stamp;
  Scan ahead = scan;
  const auto year = ahead.take_digits(4);
  const char between = ahead.next();
  if (!year || (between != '-' && between != '/')) return std::nullopt;
  ahead.skip(1);
  const auto month = ahead.take_digits(2);
  if (!month || !ahead.take(between)) return std::nullopt;
  const auto day = ahead.take_digits(2);
  if (!day || !is_date(*month, *day) || *year < 1970) return std::nullopt;
  if (!ahead.take('T') && !ahead.take(' ') && !ahead.take('_')) return std::nullopt;
  stamp.time_us = days_of(*year, *month, *day) * kDay;
  if (!take_clock(ahead, stamp)) return std::nullopt;
  take_zone(ahead, stamp);
  scan = ahead;
  return stamp;
}

// From syslog: "Apr 29 16:39:38", "Apr  9 16:39:38.123", "Apr 29 2026 16:39:38"; from Kibana: "Apr 29, 2026 @
// 16:39:38.123".
std::optional<Stamp> take_month_name(Scan& scan) {
  static constexpr std::array<std::string_view, 12> kMonths = {"jan", "feb", "mar", "apr", "may", "jun",
                                                               "jul", "aug", "sep", "oct", "nov", "dec"};
  Scan ahead = scan;
  std::int64_t month = 0;
  for (std::size_t i = 0; i < kMonths.size(); ++i) {
    if (begins_with(ahead.rest(), kMonths[i])) month = static_cast<std::int64_t>(i) + 1;
  }
  if (month > 0) {
    ahead.skip(3);
  } else if (const auto number = ahead.take_number();
             number && *number <= 12 && ahead.take("\xe6\x9c\x88")) {
    month = static_cast<std::int64_t>(*number);  // "7月" in a Chinese or Japanese locale
  }
  if (!ahead.take(' ')) return std::nullopt;
  ahead.skip_blanks();
  const auto day = ahead.take_number();
  ahead.take(',');
  if (!day || !is_date(month, static_cast<std::int64_t>(*day)) || !ahead.take(' ')) return std::nullopt;
  Stamp stamp;
  std::int64_t year = kYearUnknown;
  stamp.has_year = false;
  if (Scan with_year = ahead; const auto told = with_year.take_digits(4)) {
    if (with_year.take(' ') && *told >= 1970) {
      with_year.take("@ ");
      year = *told;
      stamp.has_year = true;
      ahead = with_year;
    }
  }
  stamp.time_us = days_of(year, month, static_cast<std::int64_t>(*day)) * kDay;
  if (!take_clock(ahead, stamp)) return std::nullopt;
  scan = ahead;
  return stamp;
}

// From glog: "I0608 15:03:22.114363". CockroachDB puts the year in front, and writes UTC: "I260608".
std::optional<Stamp> take_glog(Scan& scan) {
  Scan ahead = scan;
  ahead.skip(1);
  Stamp stamp;
  stamp.has_year = stamp.has_zone = is_digit(ahead.rest()[4]);
  const std::int64_t year = stamp.has_year ? 2000 + ahead.take_digits(2).value_or(0) : kYearUnknown;
  const auto month = ahead.take_digits(2);
  const auto day = month ? ahead.take_digits(2) : std::nullopt;
  if (!day || !is_date(*month, *day) || !ahead.take(' ')) return std::nullopt;
  stamp.time_us = days_of(year, *month, *day) * kDay;
  if (!take_clock(ahead, stamp)) return std::nullopt;
  scan = ahead;
  return stamp;
}

std::optional<Stamp> take_time_alone(Scan& scan) {
  Stamp stamp;
  stamp.has_date = false;
  stamp.has_year = false;
  stamp.time_us = days_of(kYearUnknown, 1, 1) * kDay;
  Scan ahead = scan;
  if (!take_clock(ahead, stamp)) return std::nullopt;
  take_zone(ahead, stamp);
  scan = ahead;
  return stamp;
}

// Seconds, milliseconds, microseconds or nanoseconds since 1970, depending on the number of digits.
std::optional<Stamp> take_since_1970(Scan& scan) {
  Scan ahead = scan;
  const auto whole = ahead.take_number();
  if (!whole) return std::nullopt;
  Stamp stamp;
  stamp.has_zone = true;
  const std::size_t digits = ahead.at() - scan.at();
  const auto value = static_cast<TimeUs>(*whole & 0x7fff'ffff'ffff'ffffU);
  if (digits >= 18) {
    stamp.time_us = value / 1000;
  } else if (digits >= 15) {
    stamp.time_us = value;
  } else if (digits >= 12) {
    stamp.time_us = value * 1000;
    stamp.precision_us = 1000;
  } else {
    stamp.time_us = value * kSecond;
    take_fraction(ahead, stamp);
  }
  scan = ahead;
  return stamp;
}

std::string padded(std::int64_t value, std::size_t digits) {
  std::string text = std::to_string(value);
  return text.size() < digits ? std::string(digits - text.size(), '0') + text : text;
}

}  // namespace

std::optional<Stamp> take_stamp(Scan& scan, bool bare) {
  const std::string_view rest = scan.rest();
  if (rest.size() < 8)
    return bare && !rest.empty() && is_digit(rest[0]) ? take_since_1970(scan) : std::nullopt;
  if (is_digit(rest[0])) {
    if (rest[2] == ':') return take_time_alone(scan);
    if (rest[4] == '-' || rest[4] == '/') return take_numbers(scan);
    return bare ? take_since_1970(scan) : take_month_name(scan);
  }
  if (is_digit(rest[1])) {
    const bool level =
        rest[0] == 'I' || rest[0] == 'W' || rest[0] == 'E' || rest[0] == 'F' || rest[0] == 'D';
    return level ? take_glog(scan) : std::nullopt;
  }
  return rest[3] == ' ' ? take_month_name(scan) : std::nullopt;
}

TimeUs in_year_of(TimeUs time_us, TimeUs other_us) {
  const Day day = day_of(floor_div(time_us, kDay));
  const Day other = day_of(floor_div(other_us, kDay));
  return days_of(other.year, day.month, day.day) * kDay + (time_us - floor_div(time_us, kDay) * kDay);
}

std::string date(TimeUs time_us) {
  const Day day = day_of(floor_div(time_us, kDay));
  return padded(day.year, 4) + '-' + padded(day.month, 2) + '-' + padded(day.day, 2);
}

std::string time_of_day(TimeUs time_us) {
  const TimeUs ms = (time_us - floor_div(time_us, kDay) * kDay) / 1000;
  return padded(ms / 3'600'000, 2) + ':' + padded(ms / 60'000 % 60, 2) + ':' + padded(ms / 1000 % 60, 2) +
         '.' + padded(ms % 1000, 3);
}

std::string date_and_time(TimeUs time_us) { return date(time_us) + ' ' + time_of_day(time_us); }

}  // namespace raftarium::logs
