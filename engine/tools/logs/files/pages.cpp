// Extracts the visible text from web pages and from string literals, as their bytes arrive.

#include "base/encoding.h"
#include "json/json_cursor.h"
#include "logs/files/formats.h"
#include "logs/lines/as_written.h"
#include "logs/lines/fields.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMostTag = 12;     // bytes of its name
constexpr std::size_t kMostEscape = 10;  // "&#x1f600;"

// Builds lines of text. If a line of text has ended, the markup does not end it again.
class PageLines {
 public:
  void put(char c) {
    if (ends_ && c != '\n' && is_space(c)) return;
    if (ends_ && c != '\n') text_ += '\n';
    if (std::exchange(ends_, false) || c == '\n') is_empty_ = is_number_ = true;
    text_ += c;
    if (c == '\n') return;
    is_empty_ = false;
    is_number_ = is_number_ && is_digit(c);
  }
  void put(std::string_view text) {
    for (const char c : text) put(c);
  }
  void end_line() { ends_ = ends_ || !is_empty_; }
  // Separates elements on the same line, such as a line number and the line.
  void part() { put(!is_empty_ && is_number_ ? " " : ""); }
  std::string take() { return std::exchange(text_, {}); }

 private:
  std::string text_;
  bool is_empty_ = true;  // the current line
  bool is_number_ = true;
  bool ends_ = false;
};

// HTML that was saved or copied. Removes the tags and replaces the escapes.
class Page {
 public:
  // Whether a text that begins like this is HTML, or a part of it.
  static bool begin(std::string_view text) {
    const std::size_t at = past_blanks(text, 0);
    if (at + 1 >= text.size()) return false;
    if (text[at] == '<' && (is_letter(text[at + 1]) || text[at + 1] == '!')) return true;
    return contains(text, "<br>") || contains(text, "<br/>") || contains(text, "<br />") ||
           (contains(text, "&quot;") && !contains(text, "\""));
  }

  std::string operator()(std::string_view bytes) {
    for (const char c : bytes) add(c);
    return lines_.take();
  }

 private:
  void add(char c) {
    if (in_tag_) return add_to_tag(c);
    if (!skipped_.empty()) return skip(c);
    if (!escape_.empty() && add_to_escape(c)) return;
    if (c == '<') {
      in_tag_ = true;
      last_ = one_before_ = '\0';
    } else if (c == '&') {
      escape_ = c;
    } else {
      lines_.put(c);
    }
  }

  static std::string_view name_in(std::string_view tag) { return up_to(tag, "/ \t\r\n"); }

  // Scripts contain text that looks like tags: "i<n". Only the element's own end tag ends them.
  void skip(char c) {
    if (c == '\n') lines_.put(c);
    if (c == '>' && tag_.starts_with("</") && name_in(tag_.substr(2)) == skipped_) skipped_.clear();
    if (c == '<' || c == '>') tag_.clear();
    if ((c == '<' || !tag_.empty()) && tag_.size() < kMostTag) tag_ += lower(c);
  }

  void add_to_tag(char c) {
    if (tag_.empty() && !is_letter(c) && !is_one_of(c, '/', '!', '?')) {  // "a < b"
      in_tag_ = false;
      lines_.put('<');
      return add(c);
    }
    if (c == '\n') lines_.put(c);
    if (quote_ != '\0') {
      if (c == quote_) quote_ = '\0';
      return;
    }
    const bool remark = tag_.starts_with("!--");
    const bool value = last_ == '=' && (c == '"' || c == '\'');
    const bool ends = c == '>' && (!remark || (last_ == '-' && one_before_ == '-'));
    one_before_ = std::exchange(last_, c);
    if (ends) return end_tag(std::exchange(tag_, {}));
    if (value && !remark) {
      quote_ = c;
    } else if (tag_.size() < kMostTag) {
      tag_ += lower(c);
    }
  }

  void end_tag(std::string_view tag) {
    in_tag_ = false;
    const bool closes = tag[0] == '/';
    const std::string_view name = name_in(tag.substr(closes ? 1 : 0));
    if (!closes && is_among(name, "script style title")) {
      skipped_ = name;
    } else if (name.size() == 2 && name[0] == 'h' && is_digit(name[1])) {
      // A heading is marked as in Markdown, so that it is read as prose.
      lines_.end_line();
      lines_.put(closes ? "" : "# ");
    } else if (is_among(name, "br p div tr li pre table ul ol hr dt dd textarea section article body")) {
      lines_.end_line();
    } else if (closes && (name == "td" || name == "th")) {
      lines_.put(' ');
    } else {
      lines_.part();
    }
  }

  // Returns false if the escape has ended without including `c`.
  bool add_to_escape(char c) {
    if (escape_.size() < kMostEscape && (is_alnum(c) || c == '#')) {
      escape_ += c;
      return true;
    }
    const auto code = c == ';' ? html_character(escape_.substr(1)) : std::nullopt;
    if (code) base::append_utf8(escape_.erase(), *code);
    lines_.put(std::exchange(escape_, {}));
    return code.has_value();
  }

  PageLines lines_;
  bool in_tag_ = false;
  std::string tag_;    // the start of the tag: "/pre"
  char quote_ = '\0';  // the open quote within a tag
  char last_ = '\0';
  char one_before_ = '\0';
  std::string skipped_;  // the element whose content is invisible; tag_ may then be its end: "</scr"
  std::string escape_;   // the start of an escape: "&quo"
};

// Strings of JSON or Python, alone or in a list. Each may contain one line or many.
class Strings {
 public:
  static bool begin(std::string_view text) {
    const auto is_quote = [&](std::size_t at) {
      return at < text.size() && is_one_of(text[at], '"', '\'');
    };
    text.remove_prefix(past_blanks(text, 0));
    if (text.starts_with('[')) return is_quote(past_blanks(text, 1));
    if (text.starts_with('b')) return is_quote(1);
    // A string with at least one escape. In a table's cells, quotes are doubled instead.
    const std::string_view first = text.substr(0, json::end_of_quoted(text, 0));
    return text.starts_with('"') && (contains(first, "\\\"") || contains(first, "\\n"));
  }

  std::string operator()(std::string_view bytes) {
    for (const char c : bytes) add(c);
    return lines_.take();
  }

 private:
  void add(char c) {
    if (!escape_.empty() || (quote_ != '\0' && c == '\\')) return add_to_escape(c);
    if (quote_ != '\0') {
      if (c != quote_) return lines_.put(c);
      quote_ = '\0';
      return lines_.end_line();
    }
    plain_ = c != '\n' && (plain_ || (!is_space(c) && !is_one_of(c, '"', '\'', ',', '[', ']', 'b')));
    if (plain_ || c == '\n') return lines_.put(c);
    if (c == '"' || c == '\'') quote_ = c;
  }

  void add_to_escape(char c) {
    escape_ += c;
    const char kind = escape_[1];
    const std::size_t size = kind == 'u' ? 6 : kind == 'x' ? 4 : 2;
    if (escape_.size() < size) return;
    const std::uint64_t code = hex_in(std::exchange(escape_, {}).substr(2)).value_or(' ');
    if (kind == 'n') return lines_.end_line();
    std::string text(1, kind == 't' || kind == 'r' ? ' ' : kind);
    if (size == 4) text[0] = static_cast<char>(code);  // a byte of UTF-8
    if (size == 6) append_unit(text.erase(), code);
    lines_.put(text);
  }

  PageLines lines_;
  char quote_ = '\0';
  bool plain_ = false;  // the text between the strings is no list
  std::string escape_;  // the start of an escape: "\u00"
};

}  // namespace

Decoder make_decoder(std::string_view begin) {
  return Page::begin(begin) ? Decoder(Page()) : Strings::begin(begin) ? Decoder(Strings()) : Decoder();
}

}  // namespace raftarium::logs
