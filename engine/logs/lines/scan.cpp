#include "logs/lines/scan.h"

#include <limits>
#include <utility>

namespace raftarium::logs {

bool begins_with(std::string_view text, std::string_view word) {
  if (text.size() < word.size()) return false;
  for (std::size_t i = 0; i < word.size(); ++i) {
    if (lower(text[i]) != word[i]) return false;
  }
  return true;
}

std::size_t find_word(std::string_view text, std::string_view word) {
  if (word.empty()) return 0;
  for (std::size_t i = 0; i + word.size() <= text.size(); ++i) {
    if (lower(text[i]) == word[0] && begins_with(text.substr(i), word)) return i;
  }
  return std::string_view::npos;
}

std::string_view trimmed(std::string_view text) {
  text.remove_prefix(past_blanks(text, 0));
  while (!text.empty() && past_blanks(text, text.size() - 1) == text.size()) text.remove_suffix(1);
  return text;
}

std::string lowered(std::string_view text) {
  std::string out;
  for (const char c : text) out += lower(c);
  return out;
}

bool is_among(std::string_view word, std::string_view words) {
  return !word.empty() && is_in(split(words, " "), lowered(word));
}

std::vector<std::string_view> split(std::string_view text, std::string_view mark) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at <= text.size(); at += parts.back().size() + mark.size())
    parts.push_back(text.substr(at, text.find(mark, at) - at));
  return parts;
}

void Scan::skip_blanks() {
  while (is_blank(next())) ++at_;
}

bool Scan::take(char c) {
  if (done() || text_[at_] != c) return false;
  ++at_;
  return true;
}

bool Scan::take(std::string_view word) {
  if (!begins_with(rest(), word)) return false;
  at_ += word.size();
  return true;
}

bool Scan::take_until(std::string_view word) {
  const std::size_t found = find_word(rest(), word);
  if (found == std::string_view::npos) return false;
  at_ += found + word.size();
  return true;
}

std::string_view Scan::take_word() {
  skip_blanks();
  const std::size_t from = at_;
  while (!done() && !is_blank(text_[at_])) ++at_;
  const std::string_view word = text_.substr(from, at_ - from);
  return word.substr(0, word.find_last_not_of(",.;:") + 1);
}

std::optional<std::int64_t> Scan::take_digits(std::size_t count) {
  if (text_.size() - at_ < count) return std::nullopt;
  std::int64_t value = 0;
  for (std::size_t i = 0; i < count; ++i) {
    if (!is_digit(text_[at_ + i])) return std::nullopt;
    value = value * 10 + (text_[at_ + i] - '0');
  }
  at_ += count;
  return value;
}

std::optional<std::uint64_t> Scan::take_number() {
  constexpr std::uint64_t kMost = std::numeric_limits<std::uint64_t>::max();
  std::uint64_t value = 0;
  std::size_t i = at_;
  for (; i < text_.size() && is_digit(text_[i]); ++i) {
    const auto digit = static_cast<std::uint64_t>(text_[i] - '0');
    if (value > (kMost - digit) / 10) return std::nullopt;
    value = value * 10 + digit;
  }
  if (i == at_) return std::nullopt;
  at_ = i;
  return value;
}

std::optional<std::uint64_t> number_in(std::string_view text) {
  Scan scan(text);
  const auto value = scan.take_number();
  return scan.done() ? value : std::nullopt;
}

std::optional<std::uint64_t> hex_in(std::string_view text) {
  if (text.empty() || text.size() > 16 || !all_of(text, is_hex_digit)) return std::nullopt;
  std::uint64_t number = 0;
  for (const char c : text) number = number * 16 + hex_value(c);
  return number;
}

std::optional<std::int64_t> duration_in(std::string_view text) {
  constexpr std::uint64_t kMostOfAUnit = 1'000'000;        // a century in hours
  using Unit = std::pair<std::string_view, std::int64_t>;  // with its microseconds; 0 for nanoseconds
  static constexpr Unit kUnits[] = {{"ms", 1000},      {"us", 1},           {"\xc2\xb5s", 1},
                                    {"\xce\xbcs", 1},  {"ns", 0},           {"s", 1'000'000},
                                    {"m", 60'000'000}, {"h", 3'600'000'000}};
  Scan scan(text);
  const bool negative = scan.take('-');
  std::int64_t total = 0;
  if (scan.done()) return std::nullopt;
  while (!scan.done()) {
    const auto whole = scan.take_number();
    if (!whole || *whole > kMostOfAUnit * 1000) return std::nullopt;
    std::int64_t part = 0;  // in millionths
    if (scan.take('.')) {
      std::int64_t worth = 100'000;
      while (is_digit(scan.next())) {
        part += worth * (scan.next() - '0');
        worth /= 10;
        scan.skip(1);
      }
    }
    const Unit* unit =
        first_of(kUnits, [&](const Unit& one) { return scan.rest().starts_with(one.first); });
    if (unit == nullptr || (*whole > kMostOfAUnit && unit->second > 1'000'000)) return std::nullopt;
    scan.skip(unit->first.size());
    const auto value = static_cast<std::int64_t>(*whole);
    total += unit->second == 0 ? value / 1000 : value * unit->second + part * unit->second / 1'000'000;
  }
  return negative ? -total : total;
}

}  // namespace raftarium::logs
