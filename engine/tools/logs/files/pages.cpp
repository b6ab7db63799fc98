// Extracts the visible text from web pages and from string literals, as their bytes arrive.

#include "formats/html.h"
#include "json/json_cursor.h"
#include "logs/files/formats.h"
#include "logs/lines/fields.h"

namespace raftarium::logs {

namespace {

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

// HTML that was saved or copied. Keeps its visible text, and its line breaks for the line numbers.
class Page : private formats::HtmlSink {
 public:
  // Whether a text that begins like this is HTML, or a part of it.
  static bool begin(std::string_view text) {
    const std::size_t at = past_blanks(text, 0);
    if (at + 1 >= text.size()) return false;
    if (text[at] == '<' && (is_letter(text[at + 1]) || text[at + 1] == '!')) return true;
    return text.contains("<br>") || text.contains("<br/>") || text.contains("<br />") ||
           (text.contains("&quot;") && !text.contains("\""));
  }

  std::string operator()(std::string_view bytes) {
    reader_.add(bytes);
    return lines_.take();
  }

 private:
  void text(std::string_view text) override { lines_.put(text); }
  void hidden_text(std::string_view text) override {
    for (const char c : text) {
      if (c == '\n') lines_.put(c);
    }
  }
  void line_break_in_tag() override { lines_.put('\n'); }
  void tag(const formats::HtmlTag& tag) override {
    const std::string& name = tag.name;
    if (name.size() == 2 && name[0] == 'h' && is_digit(name[1])) {
      // A heading is marked as in Markdown, so that it is read as prose.
      lines_.end_line();
      lines_.put(tag.closes ? "" : "# ");
    } else if (is_among(name, "br p div tr li pre table ul ol hr dt dd textarea section article body")) {
      lines_.end_line();
    } else if (tag.closes && (name == "td" || name == "th")) {
      lines_.put(' ');
    } else if (!is_among(name, "script style title")) {
      lines_.part();
    }
  }

  PageLines lines_;
  formats::HtmlReader reader_{*this, formats::HtmlReader::kNamesOnly};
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
    return text.starts_with('"') && (first.contains("\\\"") || first.contains("\\n"));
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
  // A Page is not copied into the function, because its reader refers to it.
  if (Page::begin(begin))
    return [page = std::make_shared<Page>()](std::string_view bytes) { return (*page)(bytes); };
  return Strings::begin(begin) ? Decoder(Strings()) : Decoder();
}

}  // namespace raftarium::logs
