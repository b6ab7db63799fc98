#include "base/duration.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>

#include "base/encoding.h"
#include "base/strings.h"

namespace raftarium::base {

namespace {

struct Unit {
  std::string_view name;
  std::int64_t us;
};
// Keyboards produce both the micro sign and the Greek letter mu.
constexpr std::array kUnits{Unit{"us", 1},           Unit{"\xc2\xb5s", 1},    Unit{"\xce\xbcs", 1},
                            Unit{"ms", 1000},        Unit{"s", 1'000'000},    Unit{"m", 60'000'000},
                            Unit{"min", 60'000'000}, Unit{"h", 3'600'000'000}};
// The largest integer that every JSON reader keeps exactly.
constexpr std::int64_t kMaxUs = std::int64_t{1} << 53;
constexpr std::string_view kDecimalDigits = "0123456789";

// Removes the first `count` bytes from `text`, or all if it has fewer, and returns them.
std::string_view take(std::string_view& text, std::size_t count) {
  const std::string_view taken = text.substr(0, count);
  text.remove_prefix(taken.size());
  return taken;
}

// Removes `c` from the start of `text`. Returns false if it is not there.
bool skip(std::string_view& text, char c) {
  if (text.empty() || text.front() != c) return false;
  text.remove_prefix(1);
  return true;
}

// nullopt if the result is above kMaxUs.
std::optional<std::int64_t> whole_us(std::string_view digits, std::int64_t unit_us) {
  std::int64_t count = 0;
  for (const char digit : digits) {
    count = count * 10 + (digit - '0');
    if (count > kMaxUs / unit_us) return std::nullopt;
  }
  return count * unit_us;
}

// `digits` follow the decimal point. nullopt if the result is not a whole number of microseconds.
std::optional<std::int64_t> fraction_us(std::string_view digits, std::int64_t unit_us) {
  std::int64_t us = 0;
  for (std::size_t i = digits.size(); i-- > 0;) {
    us += (digits[i] - '0') * unit_us;
    if (us % 10 != 0) return std::nullopt;
    us /= 10;
  }
  return us;
}

}  // namespace

Result<std::int64_t> parse_duration(std::string_view text) {
  const auto expected = [text](const char* what) {
    return Error{std::string("expected ") + what + ", got \"" + printable(beginning(text, 40)) + "\""};
  };
  constexpr const char* kForm = R"(a time with a unit, such as "1.5s" or "150ms")";
  std::string_view rest = text;
  if (skip(rest, '-')) return expected("a time that is not negative");
  std::int64_t total_us = 0;
  std::int64_t previous_unit_us = kMaxUs;
  do {
    const std::string_view whole = take(rest, rest.find_first_not_of(kDecimalDigits));
    const std::string_view fraction =
        skip(rest, '.') ? take(rest, rest.find_first_not_of(kDecimalDigits)) : "";
    skip(rest, ' ');
    const std::string_view name = take(rest, rest.find_first_of("0123456789., "));
    if ((whole.empty() && fraction.empty()) || name.empty()) return expected(kForm);
    const auto unit = std::ranges::find(kUnits, name, &Unit::name);
    if (unit == kUnits.end()) return expected("one of the units us, ms, s, m and h");
    if (unit->us >= previous_unit_us) return expected(kForm);
    previous_unit_us = unit->us;
    const std::optional<std::int64_t> small = fraction_us(fraction, unit->us);
    if (!small) return expected("a whole number of microseconds");
    const std::optional<std::int64_t> large = whole_us(whole, unit->us);
    if (!large || total_us + *large + *small > kMaxUs) return expected("a time of at most 285 years");
    total_us += *large + *small;
  } while (!rest.empty());
  return total_us;
}

Result<std::int64_t> parse_link_time(std::string_view text, std::int64_t latest_us) {
  const bool is_number = !text.empty() && text.find_first_not_of(kDecimalDigits) == std::string_view::npos;
  if (is_number) {
    if (const auto time_us = whole_us(text, 1); time_us && *time_us <= latest_us) return *time_us;
  } else if (auto time_us = parse_duration(text)) {
    if (*time_us <= latest_us) return time_us;
  } else if (has_unit(text) && text.find_first_of(kDecimalDigits) != std::string_view::npos) {
    return time_us;  // its message is more precise
  }
  return Error{R"(expected a time in microseconds or with a unit, such as "1.5s", up to )" +
               format_duration(latest_us) + ", got \"" + printable(beginning(text, 40)) + "\""};
}

std::string format_duration(std::int64_t duration_us) {
  if (duration_us == 0 || duration_us / 1'000'000 != 0) return exact_decimal(duration_us, 6) + "s";
  return duration_us / 1000 != 0 ? exact_decimal(duration_us, 3) + "ms"
                                 : std::to_string(duration_us) + "us";
}

std::string duration_for_people(std::int64_t duration_us, bool in_seconds) {
  return in_seconds ? exact_decimal(duration_us, 6) + " s" : exact_decimal(duration_us, 3) + " ms";
}

bool has_unit(std::string_view text) {
  if (text.empty()) return false;
  const char last = text.back();
  return (last >= 'a' && last <= 'z') || (last >= 'A' && last <= 'Z');
}

}  // namespace raftarium::base
