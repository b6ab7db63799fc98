#include "base/encoding.h"

#include <algorithm>
#include <array>

#include "base/strings.h"

namespace raftarium::base {

namespace {

constexpr std::string_view kDigits = "0123456789abcdef";
constexpr std::string_view kBase64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

constexpr char32_t kReplacement = 0xfffd;

// Whether a character controls the terminal, the line or the writing direction instead of being shown.
bool steers(char32_t code) {
  const bool control = code < 0x20 || (code >= 0x7f && code < 0xa0);
  const bool line_end = code == 0x2028 || code == 0x2029;
  const bool direction = code == 0x061c || code == 0x200e || code == 0x200f ||
                         (code >= 0x202a && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
  return control || line_end || direction;
}
// Unicode never assigns these characters. XML does not allow U+FFFE and U+FFFF.
bool is_noncharacter(char32_t code) {
  return (code & 0xfffeU) == 0xfffe || (code >= 0xfdd0 && code <= 0xfdef);
}

}  // namespace

std::string seconds(std::int64_t time_us) { return fixed_decimal(time_us / 1000, 3) + " s"; }

std::string hex(std::uint64_t value) {
  std::string text(16, '0');
  for (std::size_t i = 16; i-- > 0; value >>= 4U) text[i] = kDigits[value & 0xfU];
  return text;
}

std::optional<std::uint64_t> parse_hex(std::string_view text) {
  if (text.size() != 16) return std::nullopt;
  std::uint64_t value = 0;
  for (const char c : text) {
    const std::size_t digit = kDigits.find(c);
    if (digit == std::string_view::npos) return std::nullopt;
    value = value << 4U | digit;
  }
  return value;
}

std::string base64url(std::string_view bytes) {
  std::string text;
  text.reserve((bytes.size() * 4 + 2) / 3);
  std::uint32_t bits = 0;
  unsigned held = 0;
  for (const char c : bytes) {
    bits = bits << 8U | static_cast<unsigned char>(c);
    for (held += 8; held >= 6;) {
      held -= 6;
      text += kBase64[bits >> held & 0x3fU];
    }
  }
  if (held > 0) text += kBase64[bits << (6 - held) & 0x3fU];
  return text;
}

std::size_t not_base64url(std::string_view text) { return text.find_first_not_of(kBase64); }

std::optional<std::string> parse_base64url(std::string_view text) {
  std::string bytes;
  bytes.reserve(text.size() * 3 / 4);
  std::uint32_t bits = 0;
  unsigned held = 0;
  for (const char c : text) {
    const std::size_t value = kBase64.find(c);
    if (value == std::string_view::npos) return std::nullopt;
    bits = bits << 6U | static_cast<std::uint32_t>(value);
    held += 6;
    if (held >= 8) {
      held -= 8;
      bytes += static_cast<char>(bits >> held & 0xffU);
    }
  }
  const bool whole = held < 6 && (bits & ((1U << held) - 1)) == 0;
  if (!whole) return std::nullopt;
  return bytes;
}

std::string query_encoded(std::string_view text) {
  std::string encoded;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (kBase64.find(c) != std::string_view::npos || c == '.') {
      encoded += c;
    } else if (c == ' ') {
      encoded += '+';
    } else {
      encoded += percent_escape(byte);
    }
  }
  return encoded;
}

std::string query_decoded(std::string_view text) {
  std::string spaced(text);
  std::replace(spaced.begin(), spaced.end(), '+', ' ');
  return unescape_bytes(spaced, '%');
}

std::optional<std::string> query_value(std::string_view link, std::string_view name) {
  link = link.substr(0, link.find('#'));
  for (std::size_t at = link.find('?'); at != link.npos; at = link.find('&', at + 1)) {
    const std::string_view part = link.substr(at + 1, link.find('&', at + 1) - at - 1);
    const std::size_t equals = std::min(part.find('='), part.size());
    if (part.substr(0, equals) == name)
      return query_decoded(part.substr(std::min(equals + 1, part.size())));
  }
  return std::nullopt;
}

Character character_at(std::string_view text, std::size_t offset) {
  if (offset >= text.size()) return {};
  const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(text[offset + i]); };
  const unsigned char first = byte(0);
  if (first < 0x80) return {first, 1};
  const std::size_t bytes = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
  if (first < 0xc2 || first > 0xf4 || text.size() - offset < bytes) return {};
  char32_t code = first & (0x7fU >> bytes);
  for (std::size_t i = 1; i < bytes; ++i) {
    if ((byte(i) & 0xc0U) != 0x80) return {};
    code = code << 6U | (byte(i) & 0x3fU);
  }
  constexpr std::array<char32_t, 5> kLeast{0, 0, 0x80, 0x800, 0x10000};
  const bool half = code >= 0xd800 && code < 0xe000;
  if (code < kLeast.at(bytes) || code > 0x10ffff || half) return {};
  return {code, bytes};
}

void append_utf8(std::string& text, char32_t code) {
  const auto add = [&](char32_t byte) { text += static_cast<char>(byte); };
  if (code < 0x80) return add(code);
  if (code < 0x800) {
    add(0xc0U | code >> 6U);
  } else {
    if (code < 0x10000) {
      add(0xe0U | code >> 12U);
    } else {
      add(0xf0U | code >> 18U);
      add(0x80U | (code >> 12U & 0x3fU));
    }
    add(0x80U | (code >> 6U & 0x3fU));
  }
  add(0x80U | (code & 0x3fU));
}

std::string printable(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  for (std::size_t at = 0; at < text.size();) {
    const Character c = character_at(text, at);
    if (c.bytes == 0 || is_noncharacter(c.code)) {
      append_utf8(out, kReplacement);
    } else if (steers(c.code)) {
      // Unicode has pictures for the characters below 32 and for 127.
      append_utf8(out, c.code < 0x20 ? 0x2400 + c.code : c.code == 0x7f ? char32_t{0x2421} : kReplacement);
    } else {
      out.append(text, at, c.bytes);
    }
    at += std::max<std::size_t>(1, c.bytes);
  }
  return out;
}

std::string printable_json(std::string json) {
  std::string out;
  std::size_t kept = 0;
  for (std::size_t at = 0; at < json.size();) {
    const Character c = character_at(json, at);
    // In valid JSON, characters below 0x20 are only white space between values.
    if (c.code >= 0x7f && steers(c.code)) {
      out.append(json, kept, at - kept) += "\\u" + hex(c.code).substr(12);
      kept = at + c.bytes;
    }
    at += std::max<std::size_t>(1, c.bytes);
  }
  if (kept == 0) return json;
  return out.append(json, kept);
}

std::string_view beginning(std::string_view text, std::size_t most_bytes) {
  if (text.size() <= most_bytes) return text;
  while (most_bytes > 0 && (static_cast<unsigned char>(text[most_bytes]) & 0xc0U) == 0x80) --most_bytes;
  return text.substr(0, most_bytes);
}

std::string grouped(std::uint64_t number) {
  std::string digits = std::to_string(number);
  for (std::size_t at = digits.size(); at > 3;) digits.insert(at -= 3, ",");
  return digits;
}

}  // namespace raftarium::base
