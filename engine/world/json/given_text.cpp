#include "json/given_text.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "json/json_cursor.h"
#include "json/other_formats.h"

namespace raftarium::json {

namespace {

using std::string_view_literals::operator""sv;

// The size of a code unit in bytes, and its byte order.
struct Encoding {
  std::size_t unit = 1;
  bool big_endian = false;
  std::size_t mark = 0;  // bytes of the byte order mark
  const char* name = "UTF-8";
};

// JSON and Markdown begin with an ASCII character, so without a mark the position of the zeros tells the encoding (RFC
// 4627 §3). Longer marks come first, because UTF-32's begins like UTF-16's.
Encoding encoding_of(std::string_view bytes) {
  static constexpr std::array<std::pair<std::string_view, Encoding>, 5> kMarks{
      {{"\xff\xfe\0\0"sv, {4, false, 4, "UTF-32"}},
       {"\0\0\xfe\xff"sv, {4, true, 4, "UTF-32"}},
       {"\xff\xfe"sv, {2, false, 2, "UTF-16"}},
       {"\xfe\xff"sv, {2, true, 2, "UTF-16"}},
       {"\xef\xbb\xbf"sv, {1, false, 3, "UTF-8"}}}};
  for (const auto& [mark, encoding] : kMarks) {
    if (bytes.substr(0, mark.size()) == mark) return encoding;
  }
  const auto zero = [&](std::size_t i) { return i < bytes.size() && bytes[i] == '\0'; };
  if (zero(0) && zero(1) && zero(2) && !zero(3)) return {4, true, 0, "UTF-32"};
  if (!zero(0) && zero(1) && zero(2) && zero(3)) return {4, false, 0, "UTF-32"};
  if (zero(0) && !zero(1)) return {2, true, 0, "UTF-16"};
  if (!zero(0) && zero(1)) return {2, false, 0, "UTF-16"};
  return {};
}

Place place_in(std::string_view text, std::size_t offset) {
  Place place;
  for (std::size_t at = 0; at < std::min(offset, text.size()); ++at) {
    const char c = text[at];
    if (c == '\n' || (c == '\r' && (at + 1 == text.size() || text[at + 1] != '\n'))) {
      ++place.line;
      place.column = 1;
    } else if ((static_cast<unsigned char>(c) & 0xc0U) != 0x80 && c != '\r') {
      ++place.column;  // a character's first byte
    }
  }
  return place;
}

// UTF-16 or UTF-32 as UTF-8, up to the first invalid character, which `complaint` describes.
struct Decoded {
  std::string text;
  std::string complaint;
};

Decoded decoded_units(std::string_view bytes, const Encoding& encoding) {
  Decoded out;
  const auto unit = [&](std::size_t at) {
    char32_t value = 0;
    for (std::size_t i = 0; i < encoding.unit; ++i) {
      const std::size_t byte = encoding.big_endian ? i : encoding.unit - 1 - i;
      value = value << 8U | static_cast<unsigned char>(bytes[at + byte]);
    }
    return value;
  };
  const auto is_half = [](char32_t code, char32_t first) { return code >= first && code < first + 0x400; };
  for (std::size_t at = encoding.mark; at < bytes.size(); at += encoding.unit) {
    if (bytes.size() - at < encoding.unit) {
      out.complaint = "the text ends in the middle of a character";
      return out;
    }
    char32_t code = unit(at);
    if (encoding.unit == 2 && is_half(code, 0xd800) && bytes.size() - at >= 4 &&
        is_half(unit(at + 2), 0xdc00)) {
      code = 0x10000 + ((code - 0xd800) << 10U) + (unit(at + 2) - 0xdc00);
      at += 2;
    }
    if (code > 0x10ffff || is_half(code, 0xd800) || is_half(code, 0xdc00)) {
      out.complaint = std::string("expected ") + encoding.name + ", got 0x" +
                      base::hex(code).substr(encoding.unit == 2 ? 12 : 8) + ", which is no character";
      return out;
    }
    base::append_utf8(out.text, code);
  }
  return out;
}

Decoded decoded(std::string_view bytes) {
  const Encoding encoding = encoding_of(bytes);
  if (encoding.unit > 1) return decoded_units(bytes, encoding);
  bytes.remove_prefix(encoding.mark);
  for (std::size_t at = 0; at < bytes.size();) {
    const std::size_t length = base::character_at(bytes, at).bytes;
    if (length == 0) {
      const auto byte = static_cast<unsigned char>(bytes[at]);
      return {std::string(bytes.substr(0, at)),
              "expected UTF-8, got the byte 0x" + base::hex(byte).substr(14) +
                  "; save the file as UTF-8, not in a code page such as Windows-1252"};
    }
    at += length;
  }
  return {std::string(bytes), {}};
}

// A fenced block of Markdown (CommonMark §4.5), which may be inside a quotation. Some chats put the text on the same
// line as the fences.
struct Fenced {
  std::size_t begin = 0;
  std::size_t end = 0;
};

constexpr std::string_view kSpaces = " \t\r\n";
constexpr std::string_view kMargin = " \t>";

std::size_t end_of_line(std::string_view text, std::size_t from) {
  return std::min(text.find_first_of("\r\n", from), text.size());
}

// Returns where the text begins after a fence whose marks end at `at`.
std::size_t behind_fence(std::string_view text, std::size_t at) {
  const std::size_t end = end_of_line(text, at);
  const std::string_view info = text.substr(at, end - at);
  const std::size_t brace = info.find('{');
  // Pandoc writes the language as ```{.json}.
  const bool begins_here = brace != std::string_view::npos && info.substr(brace, 2) != "{." &&
                           info.substr(0, brace).find_first_of("\"'") == std::string_view::npos;
  return begins_here ? at + brace : end;
}

std::optional<Fenced> next_fenced(std::string_view text, std::size_t from) {
  while (from < text.size()) {
    const std::size_t end = end_of_line(text, from);
    const std::size_t start = std::min(text.find_first_not_of(kMargin, from), end);
    const char sign = start < end ? text[start] : '\0';
    const std::size_t behind = std::min(text.find_first_not_of(sign, start), text.size());
    if ((sign != '`' && sign != '~') || behind - start < 3) {
      from = end + 1;
      continue;
    }
    const std::string fence(behind - start, sign);
    const std::size_t begin = behind_fence(text, behind);
    for (std::size_t line = begin; line < text.size();) {
      const std::size_t stop = end_of_line(text, line);
      const std::size_t last = text.substr(0, stop).find_last_not_of(" \t");
      const bool closes = last != std::string_view::npos && last + 1 >= line + fence.size() &&
                          text.substr(last + 1 - fence.size(), fence.size()) == fence;
      if (closes) return Fenced{begin, text.substr(0, last + 1).find_last_not_of(sign) + 1};
      line = stop + 1;
    }
    return Fenced{begin, text.size()};  // as in Markdown, a fence that is never closed goes to the end
  }
  return std::nullopt;
}

// Replaces everything except line ends by blanks.
void blank(std::string& text, std::size_t from, std::size_t to) {
  for (std::size_t i = from; i < to; ++i) {
    if (text[i] != '\n' && text[i] != '\r') text[i] = ' ';
  }
}

// Blanks everything outside the fence that contains a scenario. If there is a second such fence, returns its position.
std::optional<std::size_t> keep_fenced(std::string& text) {
  const std::size_t first = text.find_first_not_of(kSpaces);
  if (first == std::string::npos || text[first] == '{' || text[first] == '[') return std::nullopt;
  std::optional<Fenced> kept;
  bool kept_is_scenario = false;
  for (auto found = next_fenced(text, 0); found;) {
    const std::string_view inside = std::string_view(text).substr(found->begin, found->end - found->begin);
    const std::size_t begin = inside.find_first_not_of(" \t\r\n>");
    const bool object = begin != std::string_view::npos && inside[begin] == '{';
    const bool scenario = object && inside.find("raftarium") != std::string_view::npos;
    if (scenario && kept_is_scenario) return found->begin + begin;
    if (scenario || (object && !kept)) {
      kept = found;
      kept_is_scenario = scenario;
    }
    const std::size_t behind = end_of_line(text, found->end) + 1;
    found = next_fenced(text, behind);
  }
  if (!kept) return std::nullopt;
  blank(text, 0, kept->begin);
  blank(text, kept->end, text.size());
  // Blanks the signs of a quotation. No line of JSON begins with one.
  for (std::size_t line = kept->begin; line < kept->end; line = end_of_line(text, line) + 1) {
    const std::size_t start = std::min(text.find_first_not_of(kMargin, line), kept->end);
    blank(text, line, start);
  }
  return std::nullopt;
}

// The length of the typographic double quote at `at`, or 0.
std::size_t typographic_quote_at(std::string_view text, std::size_t at) {
  for (const std::string_view quote : {"“"sv, "”"sv, "„"sv, "«"sv, "»"sv}) {
    if (text.substr(at).starts_with(quote)) return quote.size();
  }
  return 0;
}

bool is_colon_next(std::string_view text, std::size_t at) {
  const std::size_t next = text.find_first_not_of(kSpaces, at);
  return next != text.npos && text[next] == ':';
}

// Whether the field's name begins at `at`, as a word processor writes it.
bool is_typographic_field(std::string_view text, std::size_t at, std::string_view name) {
  const std::size_t opening = typographic_quote_at(text, at);
  if (opening == 0 || !text.substr(at + opening).starts_with(name)) return false;
  const std::size_t end = at + opening + name.size();
  const std::size_t closing = typographic_quote_at(text, end);
  return closing > 0 && is_colon_next(text, end + closing);
}

}  // namespace

std::string describe(Place place) {
  return std::to_string(place.line) + ":" + std::to_string(place.column);
}

base::Result<GivenText> GivenText::whole(const std::string& file, std::string_view bytes,
                                         std::size_t most_bytes) {
  const auto refuse = [&](Place place, const std::string& what) {
    return base::Error{base::printable(file) + ":" + describe(place) + ": " + what};
  };
  const auto too_long = [&](std::size_t got) {
    return refuse({},
                  "expected at most " + std::to_string(most_bytes) + " bytes, got " + std::to_string(got));
  };
  if (bytes.size() > 4 * (most_bytes + 1)) return too_long(bytes.size());  // too long in every encoding
  Decoded all = decoded(bytes);
  // Some programs write two marks. File systems may append zeros after a crash.
  while (all.text.starts_with(base::kByteOrderMark)) all.text.erase(0, base::kByteOrderMark.size());
  all.text.resize(all.text.find_last_not_of('\0') + 1);
  if (!all.complaint.empty()) return refuse(place_in(all.text, all.text.size()), all.complaint);
  if (all.text.size() > most_bytes) return too_long(all.text.size());
  GivenText given;
  given.text_ = std::move(all.text);
  return given;
}

base::Result<GivenText> GivenText::decode(const std::string& file, std::string_view bytes,
                                          std::size_t most_bytes) {
  if (const auto other = binary_format(bytes))
    return base::Error{base::printable(file) + ":1:1: " + other->error};
  auto given = whole(file, bytes, most_bytes);
  if (!given) return given;
  const std::string seen = given->text_;
  if (const auto second = keep_fenced(given->text_)) {
    return base::Error{base::printable(file) + ":" + describe(place_in(seen, *second)) +
                       ": a second JSON object begins here, expected one"};
  }
  return given;
}

Place GivenText::place(std::size_t offset) const { return place_in(text_, offset); }

bool has_field(std::string_view json, std::string_view name) {
  int depth = 0;
  for (std::size_t at = 0; at < json.size(); ++at) {
    const char c = json[at];
    if (c == '{' || c == '[') ++depth;
    if (c == '}' || c == ']') --depth;
    if (depth == 1 && static_cast<unsigned char>(c) > 0x7f && is_typographic_field(json, at, name))
      return true;
    if (c != '"') continue;
    const std::size_t begin = at + 1;
    const std::size_t end = end_of_quoted(json, at);
    if (end == json.npos) break;
    at = end - 1;
    if (depth == 1 && json.substr(begin, at - begin) == name && is_colon_next(json, end)) return true;
  }
  return false;
}

}  // namespace raftarium::json
