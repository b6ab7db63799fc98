#include "formats/html.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <optional>
#include <utility>

#include "base/encoding.h"

namespace raftarium::formats {

namespace {

constexpr std::size_t kMaxReference = 9;  // bytes between & and ;
constexpr std::array<std::pair<std::string_view, char32_t>, 6> kNamedCharacters{
    {{"quot", U'"'}, {"amp", U'&'}, {"lt", U'<'}, {"gt", U'>'}, {"apos", U'\''}, {"nbsp", U' '}}};
constexpr std::array<std::string_view, 3> kHiddenElements{"script", "style", "title"};

char lower(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
bool is_letter(char c) { return lower(c) >= 'a' && lower(c) <= 'z'; }

// `name` is the part between & and ;.
std::optional<char32_t> referenced_character(std::string_view name) {
  for (const auto& [known, character] : kNamedCharacters) {
    if (name == known) return character;
  }
  if (name.size() < 2 || name[0] != '#') return std::nullopt;
  const bool is_hex = lower(name[1]) == 'x';
  const char* const end = name.data() + name.size();
  std::uint32_t code = 0;
  const auto read = std::from_chars(name.data() + (is_hex ? 2 : 1), end, code, is_hex ? 16 : 10);
  if (read.ec != std::errc() || read.ptr != end) return std::nullopt;
  if (code > 0x10'ffff || (code >= 0xd800 && code < 0xe000)) return std::nullopt;
  return code <= ' ' || code == 0xa0 ? U' ' : static_cast<char32_t>(code);
}

HtmlTag tag_of(std::string_view written) {
  HtmlTag tag{{}, written.starts_with('/'), written};
  if (tag.closes) written.remove_prefix(1);
  for (const char c : written.substr(0, written.find_first_of("/ \t\r\n"))) tag.name += lower(c);
  return tag;
}

}  // namespace

std::string unescape_html(std::string_view text) {
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::size_t size = text[at] == '&' ? text.substr(at + 1, kMaxReference + 1).find(';') : text.npos;
    const auto code = size != text.npos ? referenced_character(text.substr(at + 1, size)) : std::nullopt;
    if (code) {
      base::append_utf8(out, *code);
      at += size + 1;
    } else {
      out += text[at];
    }
  }
  return out;
}

void HtmlReader::add(std::string_view bytes) {
  for (const char c : bytes) take(c);
}

void HtmlReader::finish() {
  if (in_tag_) end_tag();
  sink_.text(std::exchange(reference_, {}));
}

void HtmlReader::take(char c) {
  if (in_tag_ && tag_.empty() && !is_letter(c) && c != '/' && c != '!' && c != '?') {  // "a < b"
    in_tag_ = false;
    sink_.text("<");
  }
  if (in_tag_) return add_to_tag(c);
  if (!hidden_.empty()) return add_to_hidden(c);
  if (!reference_.empty() && add_to_reference(c)) return;
  if (c == '<') {
    in_tag_ = true;
    last_ = before_last_ = '\0';
  } else if (c == '&') {
    reference_ = c;
  } else {
    sink_.text({&c, 1});
  }
}

// Scripts contain text that looks like tags: "i<n". Only the element's own end tag ends them.
void HtmlReader::add_to_hidden(char c) {
  sink_.hidden_text({&c, 1});
  if (c == '>' && tag_.starts_with("</")) {
    const HtmlTag tag = tag_of(std::string_view(tag_).substr(1));
    if (tag.name == hidden_) {
      hidden_.clear();
      sink_.tag(tag);
    }
  }
  if (c == '<' || c == '>') tag_.clear();
  if ((c == '<' || !tag_.empty()) && tag_.size() < kNamesOnly) tag_ += c;
}

void HtmlReader::add_to_tag(char c) {
  if (c == '\n') sink_.line_break_in_tag();
  if (quote_ != '\0') {
    if (c == quote_) quote_ = '\0';
  } else {
    const bool is_comment = tag_.starts_with("!--");
    if (c == '>' && (!is_comment || (last_ == '-' && before_last_ == '-'))) return end_tag();
    if (!is_comment && last_ == '=' && (c == '"' || c == '\'')) quote_ = c;
    before_last_ = std::exchange(last_, c);
  }
  if (tag_.size() < most_tag_bytes_) tag_ += c;
}

void HtmlReader::end_tag() {
  in_tag_ = false;
  const std::string written = std::exchange(tag_, {});
  const HtmlTag tag = tag_of(written);
  const bool has_content = !tag.closes && last_ != '/';  // XML writes an empty element as <title/>
  if (has_content && std::ranges::contains(kHiddenElements, tag.name)) hidden_ = tag.name;
  sink_.tag(tag);
}

// Returns false if the reference has ended without including `c`.
bool HtmlReader::add_to_reference(char c) {
  if (reference_.size() <= kMaxReference && (is_letter(c) || (c >= '0' && c <= '9') || c == '#')) {
    reference_ += c;
    return true;
  }
  if (c == ';') reference_ += c;
  sink_.text(unescape_html(std::exchange(reference_, {})));
  return c == ';';
}

}  // namespace raftarium::formats
