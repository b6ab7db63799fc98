#include "gradebook/grade_cells.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "base/strings.h"
#include "gradebook/ids.h"

namespace raftarium::gradebook {

namespace {

// Canvas's cells for a student who is excused, or was not given the assignment.
constexpr std::array kExcusedCells{"ex", "n/a"};
// Moodle's and Blackboard's cells for a student without a grade.
constexpr std::array kUngradedCells{"", "-", "needs grading", "in progress"};

// Whether hundredths_in() reads all of `text`, and can read it in only one way. "1,000" may be 1 or 1000.
bool is_plain_number(std::string_view text) {
  constexpr std::size_t kMaxWholeDigits = 7;
  const std::size_t point = std::min(text.find_first_of(".,"), text.size());
  const std::string_view decimals = text.substr(std::min(point + 1, text.size()));
  const auto has_only_digits = [](std::string_view part) {
    return part.find_first_not_of("0123456789") == part.npos;
  };
  return point <= kMaxWholeDigits && point + decimals.size() > 0 && decimals.size() != 3 &&
         has_only_digits(text.substr(0, point)) && has_only_digits(decimals);
}

}  // namespace

std::uint64_t hundredths_in(std::string_view text) {
  constexpr int kMaxDigits = 9;
  std::size_t at = text.find_first_of("0123456789");
  if (at == text.npos) return 0;
  text.remove_prefix(at == 1 && (text[0] == '.' || text[0] == ',') ? 0 : at);
  const std::string_view number = text.substr(0, text.find_first_not_of("0123456789.,"));
  text.remove_prefix(number.size());
  // Only the last sign before a digit is the decimal sign.
  const std::size_t point = number.find_last_of(".,", number.find_last_not_of(".,"));
  std::string digits;
  int wanted = 2;  // digits of the result
  for (at = 0; at < number.size(); ++at) {
    if (number[at] == '.' || number[at] == ',') continue;
    digits += number[at];
    wanted += at < point ? 1 : 0;
  }
  std::int16_t exponent = 0;
  if (text.size() > 1 && (text[0] == 'e' || text[0] == 'E'))
    std::from_chars(text.data() + (text[1] == '+' ? 2 : 1), text.data() + text.size(), exponent);
  wanted += exponent;
  if (wanted <= 0 || wanted > kMaxDigits) return 0;
  digits.resize(static_cast<std::size_t>(wanted), '0');
  std::uint64_t value = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), value);
  return value;
}

CellChange change_of(const std::string& cell, std::uint64_t hundredths) {
  const std::string_view text = base::trimmed(cell);
  if (is_plain_number(text)) {
    const std::uint64_t earlier = hundredths_in(text);
    if (earlier == hundredths) return CellChange::None;
    return earlier < hundredths ? CellChange::Raises : CellChange::Lowers;
  }
  const auto is_cell = [&](const char* word) { return plain_id(cell) == plain_id(word); };
  if (std::ranges::any_of(kExcusedCells, is_cell)) return CellChange::Excused;
  return std::ranges::any_of(kUngradedCells, is_cell) ? CellChange::Fills : CellChange::Lowers;
}

}  // namespace raftarium::gradebook
