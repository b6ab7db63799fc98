#include "logs/lines/scan.h"

#include <charconv>

namespace raftarium::logs {

bool begins_with(std::string_view text, std::string_view word) {
  const auto is_same = [](char a, char b) { return a == lower(b); };
  return text.size() >= word.size() && std::equal(word.begin(), word.end(), text.begin(), is_same);
}

std::size_t find_word(std::string_view text, std::string_view word) {
  if (word.empty()) return 0;
  for (std::size_t i = 0; i + word.size() <= text.size(); ++i) {
    if (lower(text[i]) == word[0] && begins_with(text.substr(i), word)) return i;
  }
  return kNone;
}

std::string lowered(std::string_view text) {
  std::string out(text);
  for (char& c : out) c = lower(c);
  return out;
}

bool is_among(std::string_view word, std::string_view words) {
  return !word.empty() && contains(split(words, " "), lowered(word));
}

std::vector<std::string_view> split(std::string_view text, std::string_view mark) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at <= text.size(); at += parts.back().size() + mark.size())
    parts.push_back(text.substr(at, text.find(mark, at) - at));
  return parts;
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
  if (found == kNone) return false;
  at_ += found + word.size();
  return true;
}

std::string_view Scan::take_word() {
  skip_blanks();
  const std::string_view word = rest().substr(0, end_of_run(rest(), 0, std::not_fn(is_blank)));
  at_ += word.size();
  return word.substr(0, word.find_last_not_of(",.;:") + 1);
}

std::optional<std::int64_t> Scan::take_digits(std::size_t count) {
  const std::string_view digits = rest().substr(0, count);
  if (digits.size() < count || !all_of(digits, is_digit)) return std::nullopt;
  std::int64_t value = 0;
  for (const char c : digits) value = value * 10 + (c - '0');
  at_ += count;
  return value;
}

std::optional<std::uint64_t> Scan::take_number() {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(text_.data() + at_, text_.data() + text_.size(), value);
  if (error != std::errc()) return std::nullopt;
  at_ = static_cast<std::size_t>(end - text_.data());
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
  std::from_chars(text.data(), text.data() + text.size(), number, 16);
  return number;
}

std::optional<std::int64_t> duration_in(std::string_view text) {
  constexpr std::uint64_t kMaxOfAUnit = kLongestDurationUs / 3'600'000'000;  // in hours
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
    if (!whole || *whole > kMaxOfAUnit * 1000) return std::nullopt;
    std::int64_t part = 0;  // in millionths
    const bool has_part = scan.take('.');
    for (std::int64_t worth = 100'000; has_part && is_digit(scan.next()); worth /= 10)
      part += worth * scan.take_digits(1).value_or(0);
    const Unit* unit =
        first_of(kUnits, [&](const Unit& one) { return scan.rest().starts_with(one.first); });
    if (unit == nullptr || (*whole > kMaxOfAUnit && unit->second > 1'000'000)) return std::nullopt;
    scan.skip(unit->first.size());
    const auto value = static_cast<std::int64_t>(*whole);
    total += unit->second == 0 ? value / 1000 : value * unit->second + part * unit->second / 1'000'000;
    if (total > kLongestDurationUs) return std::nullopt;
  }
  return negative ? -total : total;
}

}  // namespace raftarium::logs
