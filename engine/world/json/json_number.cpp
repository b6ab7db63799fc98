#include "json/json_number.h"

#include <algorithm>
#include <limits>

namespace raftarium::json {

std::optional<IntegerPart> integer_part(std::string_view number) {
  constexpr std::int64_t kBeyondAnyText = std::int64_t{1} << 40;
  IntegerPart part;
  part.is_negative = number.starts_with('-');
  if (part.is_negative) number.remove_prefix(1);
  const std::string_view digits = number.substr(0, number.find_first_of("eE"));
  const std::string_view written_exponent = number.substr(digits.size());
  std::int64_t exponent = 0;
  for (const char c : written_exponent) {
    if (c >= '0' && c <= '9') exponent = std::min(exponent * 10 + (c - '0'), kBeyondAnyText);
  }
  if (written_exponent.contains('-')) exponent = -exponent;

  const auto append = [&](std::uint64_t digit) {
    if (part.magnitude > (std::numeric_limits<std::uint64_t>::max() - digit) / 10) return false;
    part.magnitude = part.magnitude * 10 + digit;
    return true;
  };
  std::int64_t before_point =
      static_cast<std::int64_t>(std::min(digits.find('.'), digits.size())) + exponent;
  for (const char c : digits) {
    if (c == '.') continue;
    if (before_point-- <= 0) {
      part.has_fraction = part.has_fraction || c != '0';
    } else if (!append(static_cast<std::uint64_t>(c - '0'))) {
      return std::nullopt;
    }
  }
  for (; before_point > 0 && part.magnitude != 0; --before_point) {
    if (!append(0)) return std::nullopt;
  }
  return part;
}

}  // namespace raftarium::json
