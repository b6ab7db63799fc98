#pragma once
// Scan: reads a text from start to end. Each take_… function moves past what it finds, or returns false or nullopt and
// stays in place.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strings.h"
#include "logs/lines/lists.h"

namespace raftarium::logs {

using base::trimmed;

inline constexpr std::size_t kNone = std::string_view::npos;

inline bool is_digit(char c) { return c >= '0' && c <= '9'; }
inline bool is_hex_digit(char c) { return is_digit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F'); }
inline bool is_blank(char c) { return c == ' ' || c == '\t'; }
inline char lower(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
inline bool is_letter(char c) { return static_cast<unsigned char>((c | ' ') - 'a') < 26; }
inline bool is_alnum(char c) { return is_digit(c) || is_letter(c); }
inline bool is_space(char c) { return is_blank(c) || c == '\r' || c == '\n'; }

// Returns the position of the first character from `at` on that fails the test, or the size.
template <class Test>
std::size_t end_of_run(std::string_view text, std::size_t at, const Test& test) {
  while (at < text.size() && test(text[at])) ++at;
  return std::min(at, text.size());
}
inline std::size_t past_blanks(std::string_view text, std::size_t at) {
  return end_of_run(text, at, is_space);
}
// The text before the first of the marks, or all of it.
inline std::string_view up_to(std::string_view text, std::string_view marks) {
  return text.substr(0, marks.size() == 1 ? text.find(marks[0]) : text.find_first_of(marks));
}
// Splits at the first mark. The second part is empty if there is none.
inline std::pair<std::string_view, std::string_view> split_at(std::string_view text, char mark) {
  const std::size_t at = std::min(text.find(mark), text.size());
  return {text.substr(0, at), text.substr(std::min(at + 1, text.size()))};
}

// Whether `text` begins with `word`, ignoring case. REQUIRES: `word` is in lower case.
bool begins_with(std::string_view text, std::string_view word);
// Returns the position of `word` in `text`, ignoring case, or npos. REQUIRES: `word` is in lower case.
std::size_t find_word(std::string_view text, std::string_view word);
inline bool has_word(std::string_view text, std::string_view word) {
  return find_word(text, word) != kNone;
}
std::string lowered(std::string_view text);
// True for "Word", but not for "WORD" or "word".
inline bool is_capitalised(std::string_view text) {
  return text.size() > 1 && text[0] != lower(text[0]) && text[1] >= 'a' && text[1] <= 'z';
}
// Ignores case. REQUIRES: `words` are in lower case, with blanks between them.
bool is_among(std::string_view word, std::string_view words);
// The parts between the marks, including empty ones.
std::vector<std::string_view> split(std::string_view text, std::string_view mark);

class Scan {
 public:
  explicit Scan(std::string_view text) : text_(text) {}

  std::string_view rest() const { return text_.substr(at_); }
  std::size_t at() const { return at_; }
  bool done() const { return at_ >= text_.size(); }
  char next() const { return done() ? '\0' : text_[at_]; }
  void skip(std::size_t count) { at_ = count > text_.size() - at_ ? text_.size() : at_ + count; }
  void skip_blanks() { at_ = end_of_run(text_, at_, is_blank); }

  bool take(char c);
  bool take(std::string_view word);        // ignores case
  bool take_until(std::string_view word);  // moves past the word
  // Takes everything up to the next blank or the end, and drops a sentence's final punctuation.
  std::string_view take_word();
  // Takes exactly `count` digits.
  std::optional<std::int64_t> take_digits(std::size_t count);
  // Takes all digits. Returns nullopt if there are none, or if the number is too large.
  std::optional<std::uint64_t> take_number();

 private:
  std::string_view text_;
  std::size_t at_ = 0;
};

// Returns nullopt unless the whole text is a number.
std::optional<std::uint64_t> number_in(std::string_view text);
std::optional<std::uint64_t> hex_in(std::string_view text);  // of at most 64 bits
// A million hours, or about a century. Sums of such durations cannot overflow.
inline constexpr std::int64_t kLongestDurationUs = 3'600'000'000'000'000;
// Returns the microseconds of a duration as Go writes it: "1m23.456s", "101.5ms", "0s", "438.062µs".
std::optional<std::int64_t> duration_in(std::string_view text);

}  // namespace raftarium::logs
