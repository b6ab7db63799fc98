#pragma once
// Small operations on strings that many modules need.

#include <cstdint>
#include <string>
#include <string_view>

namespace raftarium::base {

// Removes spaces, tabs and line breaks from both ends. The result points into `text`.
inline std::string_view trimmed(std::string_view text) {
  const auto is_space = [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; };
  while (!text.empty() && is_space(text.front())) text.remove_prefix(1);
  while (!text.empty() && is_space(text.back())) text.remove_suffix(1);
  return text;
}
// Removes these characters instead.
std::string_view trimmed(std::string_view text, std::string_view characters);

inline constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";  // in UTF-8
std::string_view without_byte_order_mark(std::string_view text);

// "1 run", "2 runs". `many` is for other plurals: "2 entries".
std::string counted(std::uint64_t count, const char* one, const char* many = nullptr);

// `number` divided by 10^`decimals`: (1500, 3) is "1.500".
std::string fixed_decimal(std::int64_t number, int decimals);
// The same without trailing zeros: "1.5".
std::string exact_decimal(std::int64_t number, int decimals);

// "%2F"
std::string percent_escape(unsigned char byte);
// Replaces each `sign` that two hexadecimal digits follow by that byte. Any other `sign` stays.
std::string unescape_bytes(std::string_view text, char sign);

}  // namespace raftarium::base
