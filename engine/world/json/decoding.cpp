#include "json/decoding.h"

#include <utf8/unchecked.h>

#include <iterator>

namespace raftarium::json {

Encoding encoding_of(std::string_view bytes) {
  using std::string_view_literals::operator""sv;
  // The mark of UTF-32 begins like that of UTF-16.
  if (bytes.starts_with("\xff\xfe\0\0"sv) || bytes.starts_with("\0\0\xfe\xff"sv))
    return {4, bytes[0] == 0, true};
  if (bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff")) return {2, bytes[0] == '\xfe', true};
  const auto is_zero = [&](std::size_t i) { return i < bytes.size() && bytes[i] == 0; };
  if (is_zero(1) && is_zero(2) && is_zero(0) != is_zero(3)) return {4, is_zero(0)};
  if (is_zero(0) != is_zero(1)) return {2, is_zero(0)};
  return {1, false, utf8::starts_with_bom(bytes.begin(), bytes.end())};
}

// The library's checked functions throw, which the page cannot do.
Decoded decode(std::string_view bytes, Encoding encoding) {
  if (encoding.unit == 1) {
    const std::string text(bytes.begin(), utf8::find_invalid(bytes.begin(), bytes.end()));
    return {text, text.size()};
  }
  std::u32string units(bytes.size() / encoding.unit, 0);
  for (std::size_t at = 0; at < units.size() * encoding.unit; ++at) {
    const std::size_t byte =
        encoding.is_big_endian ? encoding.unit - 1 - at % encoding.unit : at % encoding.unit;
    units[at / encoding.unit] |= char32_t{static_cast<unsigned char>(bytes[at])} << 8 * byte;
  }
  std::size_t valid = 0;
  while (valid < units.size()) {
    const bool is_pair =
        encoding.unit == 2 && units[valid] >> 10U == 0x36 && units[valid + 1] >> 10U == 0x37;
    if (!is_pair && (units[valid] > 0x10ffff || units[valid] >> 11U == 0x1b)) break;  // a lone surrogate
    valid += is_pair ? 2 : 1;
  }
  Decoded decoded{{}, valid * encoding.unit};
  if (encoding.unit == 2) {
    utf8::unchecked::utf16to8(units.data(), units.data() + valid, std::back_inserter(decoded.text));
  } else {
    utf8::unchecked::utf32to8(units.data(), units.data() + valid, std::back_inserter(decoded.text));
  }
  return decoded;
}

}  // namespace raftarium::json
