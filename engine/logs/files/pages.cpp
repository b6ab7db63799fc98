#include "logs/files/pages.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/encoding.h"
#include "logs/lines/as_written.h"
#include "logs/lines/fields.h"
#include "logs/lines/scan.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMostTag = 12;     // bytes of its name
constexpr std::size_t kMostEscape = 10;  // "&#x1f600;"

}  // namespace

void PageLines::put(char c, std::string& out) {
  if (ends_ && (is_blank(c) || c == '\r')) return;
  if (ends_ && c != '\n') out += '\n';
  if (ends_ || c == '\n') size_ = 0;
  if (size_ == 0) is_number_ = true;
  ends_ = false;
  out += c;
  if (c == '\n') return;
  ++size_;
  is_number_ = is_number_ && is_digit(c);
}

bool Page::begin(std::string_view text) {
  const std::size_t at = past_blanks(text, 0);
  if (at + 1 >= text.size()) return false;
  if (text[at] == '<' && (is_letter(text[at + 1]) || text[at + 1] == '!')) return true;
  if (text.find("<br>") != kNone || text.find("<br/>") != kNone || text.find("<br />") != kNone)
    return true;
  return text.find("&quot;") != kNone && text.find('"') == kNone;
}

void Page::add(std::string_view bytes, std::string& out) {
  for (const char c : bytes) {
    if (in_tag_) {
      add_to_tag(c, out);
    } else if (!skipped_.empty()) {
      skip(c, out);
    } else if (!escape_.empty() && add_to_escape(c, out)) {
      continue;
    } else if (c == '<') {
      in_tag_ = true;
      tag_.clear();
      last_ = one_before_ = '\0';
    } else if (c == '&') {
      escape_ = c;
    } else {
      lines_.put(c, out);
    }
  }
}

// Scripts contain text that looks like tags: "i<n". Only the element's own end tag ends them.
void Page::skip(char c, std::string& out) {
  if (c == '\n') lines_.put(c, out);
  if (c == '<') tag_.clear();
  const bool may_end = c == '<' || !tag_.empty();
  if (c != '>') {
    if (may_end && tag_.size() < kMostTag) tag_ += lower(c);
    return;
  }
  const std::string_view tag = tag_;
  const std::string end = "</" + skipped_;
  const bool ends = tag.substr(0, end.size()) == end &&
                    (tag.size() == end.size() || tag.find_first_of("/ \t\r\n", end.size()) == end.size());
  tag_.clear();
  if (ends) skipped_.clear();
}

void Page::add_to_tag(char c, std::string& out) {
  if (tag_.empty() && !is_letter(c) && c != '/' && c != '!' && c != '?') {  // "a < b"
    in_tag_ = false;
    lines_.put('<', out);
    return add({&c, 1}, out);
  }
  if (c == '\n') lines_.put(c, out);
  const bool remark = tag_.substr(0, 3) == "!--";
  if (quote_ != '\0') {
    if (c == quote_) quote_ = '\0';
    return;
  }
  const bool value = last_ == '=' && (c == '"' || c == '\'');
  const bool ends = c == '>' && (!remark || (last_ == '-' && one_before_ == '-'));
  one_before_ = std::exchange(last_, c);
  if (value && !remark) {
    quote_ = c;
  } else if (ends) {
    end_tag(out);
  } else if (tag_.size() < kMostTag) {
    tag_ += lower(c);
  }
}

void Page::end_tag(std::string& out) {
  in_tag_ = false;
  const std::string tag = std::exchange(tag_, {});
  std::string_view name = tag;
  const bool closes = name[0] == '/';
  name = name.substr(closes ? 1 : 0);
  name = name.substr(0, name.find_first_of("/ \t\r\n"));
  if (!closes && is_among(name, "script style title")) {
    skipped_ = name;
  } else if (name.size() == 2 && name[0] == 'h' && is_digit(name[1])) {
    // A heading is marked as in Markdown, so that it is read as prose.
    lines_.end_line();
    for (const char c : std::string_view(closes ? "" : "# ")) lines_.put(c, out);
  } else if (is_among(name, "br p div tr li pre table ul ol hr dt dd textarea section article body")) {
    lines_.end_line();
  } else if (closes && (name == "td" || name == "th")) {
    lines_.put(' ', out);
  } else {
    lines_.part(out);
  }
}

// Returns false if the escape has ended without including `c`.
bool Page::add_to_escape(char c, std::string& out) {
  const bool goes_on = escape_.size() < kMostEscape && (is_letter(c) || is_digit(c) || c == '#');
  if (goes_on) {
    escape_ += c;
    return true;
  }
  const auto code = c == ';' ? html_character(std::string_view(escape_).substr(1)) : std::nullopt;
  std::string text = std::exchange(escape_, {});
  if (code) {
    text.clear();
    base::append_utf8(text, *code);
  }
  for (const char one : text) lines_.put(one, out);
  return code.has_value();
}

bool Strings::begin(std::string_view text) {
  const auto is_quote = [&](std::size_t at) {
    return at < text.size() && (text[at] == '"' || text[at] == '\'');
  };
  const std::size_t at = past_blanks(text, 0);
  if (at == text.size()) return false;
  if (text[at] == '[') return is_quote(past_blanks(text, at + 1));
  if (text[at] == 'b') return is_quote(at + 1);
  // A string with at least one escape. In a table's cells, quotes are doubled instead.
  if (text[at] != '"') return false;
  const std::string_view first = text.substr(at, std::min(end_of_quoted(text, at), text.size()) - at);
  return first.find("\\\"") != kNone || first.find("\\n") != kNone;
}

void Strings::add(std::string_view bytes, std::string& out) {
  for (const char c : bytes) {
    if (quote_ != '\0') {
      add_inside(c, out);
    } else if (c == '\n') {
      lines_.put(c, out);
      plain_ = false;
    } else if (plain_) {
      lines_.put(c, out);
    } else if (c == '"' || c == '\'') {
      quote_ = c;
    } else if (!is_blank(c) && c != '\r' && c != ',' && c != '[' && c != ']' && c != 'b') {
      plain_ = true;
      lines_.put(c, out);
    }
  }
}

void Strings::add_inside(char c, std::string& out) {
  if (escape_.empty()) {
    if (c == '\\') {
      escape_ = c;
    } else if (c == quote_) {
      quote_ = '\0';
      lines_.end_line();
    } else {
      lines_.put(c, out);
    }
    return;
  }
  escape_ += c;
  const char kind = escape_[1];
  const std::size_t size = kind == 'u' ? 6 : kind == 'x' ? 4 : 2;
  if (escape_.size() < size) return;
  std::string text(1, kind == 't' || kind == 'r' ? ' ' : kind);
  const std::uint64_t code = hex_in(std::string_view(escape_).substr(2)).value_or(' ');
  if (size == 4) text[0] = static_cast<char>(code);  // a byte of UTF-8
  if (size == 6) append_unit(text.erase(), code);
  escape_.clear();
  if (kind == 'n') return lines_.end_line();
  for (const char one : text) lines_.put(one, out);
}

}  // namespace raftarium::logs
