#include "base/strings.h"

#include <algorithm>
#include <charconv>

namespace raftarium::base {

std::string_view trimmed(std::string_view text, std::string_view characters) {
  text.remove_prefix(std::min(text.find_first_not_of(characters), text.size()));
  return text.substr(0, text.find_last_not_of(characters) + 1);
}

std::string_view without_byte_order_mark(std::string_view text) {
  return text.substr(text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0);
}

std::string counted(std::uint64_t count, const char* one, const char* many) {
  const std::string number = std::to_string(count) + ' ';
  if (count == 1) return number + one;
  return many != nullptr ? number + many : number + one + 's';
}

std::string fixed_decimal(std::int64_t number, int decimals) {
  const auto bits = static_cast<std::uint64_t>(number);
  const auto places = static_cast<std::size_t>(decimals);
  std::string digits = std::to_string(number < 0 ? 0 - bits : bits);
  if (digits.size() <= places) digits.insert(0, places + 1 - digits.size(), '0');
  if (places > 0) digits.insert(digits.size() - places, 1, '.');
  return number < 0 ? '-' + digits : digits;
}

std::string exact_decimal(std::int64_t number, int decimals) {
  for (; decimals > 0 && number % 10 == 0; --decimals) number /= 10;
  return fixed_decimal(number, decimals);
}

std::string percent_escape(unsigned char byte) {
  constexpr std::string_view kUpperHex = "0123456789ABCDEF";
  return {'%', kUpperHex[byte / 16U], kUpperHex[byte % 16U]};
}

std::string unescape_bytes(std::string_view text, char sign) {
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    unsigned byte = 0;
    const char* const digits = text.data() + at + 1;
    const bool is_escape = text[at] == sign && at + 2 < text.size() &&
                           std::from_chars(digits, digits + 2, byte, 16).ptr == digits + 2;
    out += is_escape ? static_cast<char>(byte) : text[at];
    if (is_escape) at += 2;
  }
  return out;
}

}  // namespace raftarium::base
