#include "json/json_cursor.h"

#include <charconv>
#include <cstdint>
#include <optional>

#include "base/encoding.h"

namespace raftarium::json {

namespace {

constexpr std::size_t kNotFound = std::string_view::npos;
constexpr std::size_t kUnitBytes = 6;  // "\u00e9"

// The UTF-16 code unit of an escape "\uXXXX" at the start of `text`.
std::optional<char32_t> code_unit(std::string_view text) {
  if (text.size() < kUnitBytes || !text.starts_with("\\u")) return std::nullopt;
  std::uint32_t code = 0;
  const char* const end = text.data() + kUnitBytes;
  if (std::from_chars(text.data() + 2, end, code, 16).ptr != end) return std::nullopt;
  return static_cast<char32_t>(code);
}

// Completes the character that begins with the code unit `first`. Removes the second half of a pair from `rest`.
char32_t take_character(char32_t first, std::string_view& rest) {
  if (first < 0xD800 || first > 0xDFFF) return first;
  const char32_t second = code_unit(rest).value_or(0);
  if (first > 0xDBFF || second < 0xDC00 || second > 0xDFFF) return U'\uFFFD';
  rest.remove_prefix(kUnitBytes);
  return 0x10000 + ((first - 0xD800) << 10U) + (second - 0xDC00);
}

}  // namespace

std::size_t end_of_quoted(std::string_view text, std::size_t at) {
  for (std::size_t quote = text.find('"', at + 1); quote != kNotFound; quote = text.find('"', quote + 1)) {
    std::size_t plain = quote;  // the start of the backslashes before it
    while (plain > at + 1 && text[plain - 1] == '\\') --plain;
    if ((quote - plain) % 2 == 0) return quote + 1;
  }
  return kNotFound;
}

std::size_t end_of_nested(std::string_view text, std::size_t at) {
  for (std::size_t depth = 0; at < text.size(); at = text[at] == '"' ? end_of_quoted(text, at) : at + 1) {
    if (text[at] == '[' || text[at] == '{') ++depth;
    if ((text[at] == ']' || text[at] == '}') && --depth == 0) return at + 1;
  }
  return kNotFound;
}

std::string unescaped(std::string_view raw) {
  constexpr std::string_view kLetters = "bfnrt";
  constexpr std::string_view kControls = "\b\f\n\r\t";
  std::string text;
  text.reserve(raw.size());
  for (std::size_t at = raw.find('\\'); at != kNotFound && at + 1 < raw.size(); at = raw.find('\\')) {
    text += raw.substr(0, at);
    raw.remove_prefix(at);
    if (const auto unit = code_unit(raw)) {
      raw.remove_prefix(kUnitBytes);
      base::append_utf8(text, take_character(*unit, raw));
    } else {
      const std::size_t control = kLetters.find(raw[1]);
      text += control == kNotFound ? raw[1] : kControls[control];
      raw.remove_prefix(2);
    }
  }
  text += raw;
  return text;
}

}  // namespace raftarium::json
