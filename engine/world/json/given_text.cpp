#include "json/given_text.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "json/decoding.h"
#include "json/json_cursor.h"

namespace raftarium::json {

namespace {

using std::string_view_literals::operator""sv;

struct Signature {
  std::string_view begins;
  const char* format;  // with advice, if there is any
};
// What people provide where JSON is expected.
constexpr std::array<Signature, 8> kOtherFormats{
    {{"PK\x03\x04", "a ZIP archive or an office document; unpack it, or save the text as plain text"},
     {"\xd0\xcf\x11\xe0", "an office document; save the text as plain text"},
     {"\x1f\x8b", "a gzip file; unpack it first"},
     {"%PDF-", "a PDF document"},
     {"\x89PNG", "a PNG image"},
     {"\xff\xd8\xff", "a JPEG image"},
     {"GIF87a", "a GIF image"},
     {"GIF89a", "a GIF image"}}};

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

// `rest`: the bytes at which decode() has stopped.
std::string why_undecodable(std::string_view rest, Encoding encoding) {
  if (rest.size() < encoding.unit) return "the text ends in the middle of a character";
  std::string got;
  for (const char byte : rest.substr(0, encoding.unit))
    got.insert(encoding.is_big_endian ? got.size() : 0,
               base::hex(static_cast<unsigned char>(byte)).substr(14));
  if (encoding.unit > 1)
    return base::text("expected UTF-", 8 * encoding.unit, ", got 0x", got, ", which is no character");
  return "expected UTF-8, got the byte 0x" + got +
         "; save the file as UTF-8, not in a code page such as Windows-1252";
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
    const bool scenario = object && inside.contains("raftarium");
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
  const Encoding encoding = encoding_of(bytes);
  Decoded all = json::decode(bytes, encoding);
  // Some programs write two marks. File systems may append zeros after a crash.
  while (all.text.starts_with(base::kByteOrderMark)) all.text.erase(0, base::kByteOrderMark.size());
  all.text.resize(all.text.find_last_not_of('\0') + 1);
  if (all.bytes < bytes.size())
    return refuse(place_in(all.text, all.text.size()), why_undecodable(bytes.substr(all.bytes), encoding));
  if (all.text.size() > most_bytes) return too_long(all.text.size());
  GivenText given;
  given.text_ = std::move(all.text);
  return given;
}

base::Result<GivenText> GivenText::decode(const std::string& file, std::string_view bytes,
                                          std::size_t most_bytes) {
  for (const Signature& other : kOtherFormats) {
    if (bytes.starts_with(other.begins))
      return base::Error{base::printable(file) + ":1:1: expected JSON, got " + other.format};
  }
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
