#pragma once
// Small functions for words. Private to logs/.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "logs/lines/scan.h"

namespace raftarium::logs {

// True for "Word", but not for "WORD" or "word".
inline bool is_capitalised(std::string_view text) {
  return text.size() > 1 && text[0] != lower(text[0]) && text[1] >= 'a' && text[1] <= 'z';
}

// Returns the position of the next character that is neither a blank nor a line end, or the size.
inline std::size_t past_blanks(std::string_view text, std::size_t at) {
  return std::min(text.find_first_not_of(" \t\r\n", at), text.size());
}

inline std::string lowered(std::string_view text) {
  std::string out;
  for (const char c : text) out += lower(c);
  return out;
}

// Returns nullopt unless the whole text is a hexadecimal number of at most 64 bits.
inline std::optional<std::uint64_t> hex_in(std::string_view text) {
  if (text.empty() || text.size() > 16 || !std::all_of(text.begin(), text.end(), is_hex_digit))
    return std::nullopt;
  std::uint64_t number = 0;
  for (const char c : text) number = number * 16 + hex_value(c);
  return number;
}

// Ignores case. REQUIRES: `words` are in lower case, with blanks between them.
inline bool is_among(std::string_view word, std::string_view words) {
  for (Scan scan(words); !word.empty() && !scan.done();) {
    const std::string_view one = scan.take_word();
    if (one.size() == word.size() && begins_with(word, one)) return true;
  }
  return false;
}

}  // namespace raftarium::logs
