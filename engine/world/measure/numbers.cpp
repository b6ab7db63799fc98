#include "measure/numbers.h"

namespace raftarium::measure {

namespace {

std::int64_t power_of_ten(int exponent) {
  std::int64_t power = 1;
  while (exponent-- > 0) power *= 10;
  return power;
}

}  // namespace

std::string rounded_decimal(std::int64_t number, int decimals) {
  if (number == 0) return "0";
  int dropped = 0;
  const auto rounded = [&] { return (number + power_of_ten(dropped) / 2) / power_of_ten(dropped); };
  while (dropped < decimals && rounded() >= 1000) ++dropped;
  return dropped == decimals ? grouped(static_cast<std::uint64_t>(rounded()))
                             : base::fixed_decimal(rounded(), decimals - dropped);
}

std::string value_text(std::int64_t value, Unit unit) {
  if (unit == Unit::Count) return grouped(static_cast<std::uint64_t>(value));
  if (unit == Unit::PerMillion) return rounded_decimal(value, 4) + " %";
  if (value >= 999'500 || value == 0) return rounded_decimal(value, 6) + " s";
  return rounded_decimal(value, 3) + " ms";
}

std::string interval_text(std::int64_t low, std::int64_t high, Unit unit) {
  std::string from = value_text(low, unit);
  const std::string to = value_text(high, unit);
  if (from == to) return from;
  const std::size_t blank = from.find(' ');
  if (blank != std::string::npos && (low == 0 || to.ends_with(from.substr(blank)))) from.erase(blank);
  return from + "–" + to;
}

std::vector<std::string> lines_of(const std::string& prose, std::size_t most_bytes) {
  std::vector<std::string> lines;
  for (const std::string& word : base::words_in(prose)) {
    const bool follows_number = !lines.empty() && lines.back().back() >= '0' && lines.back().back() <= '9';
    if (lines.empty() || (lines.back().size() + word.size() >= most_bytes && !follows_number)) {
      lines.push_back(word);
    } else {
      lines.back() += ' ' + word;
    }
  }
  return lines;
}

}  // namespace raftarium::measure
