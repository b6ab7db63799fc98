#pragma once
// HtmlReader: splits HTML or XML into text and tags as its bytes arrive, in bounded memory. It builds no tree and
// refuses nothing, because its input may be any part of a page that somebody has saved or copied.

#include <cstddef>
#include <string>
#include <string_view>

namespace raftarium::formats {

// Replaces character references such as &quot; and &#34;. Control characters and the no-break space become a space.
// Unknown references stay unchanged.
std::string unescape_html(std::string_view text);

// A tag, a comment or a declaration.
struct HtmlTag {
  std::string name;          // in lower case, with its prefix: "p", "w:br"
  bool closes = false;       // it is an end tag
  std::string_view written;  // the start of everything between < and >
};

class HtmlSink {
 public:
  virtual ~HtmlSink() = default;
  // Visible text, with its character references replaced.
  virtual void text(std::string_view text) = 0;
  virtual void tag(const HtmlTag& tag) = 0;
  // The content of a script, a style or a title as written, including its end tag. tag() then reports that tag.
  virtual void hidden_text(std::string_view text) = 0;
  // For sinks that preserve line numbers.
  virtual void line_break_in_tag() {}
};

class HtmlReader {
 public:
  static constexpr std::size_t kNamesOnly = 16;  // enough bytes for a sink that reads no attributes

  // The sink must outlive the reader. `most_tag_bytes` limits HtmlTag::written, and thus the memory.
  HtmlReader(HtmlSink& sink, std::size_t most_tag_bytes) : sink_(sink), most_tag_bytes_(most_tag_bytes) {}

  void add(std::string_view bytes);
  // Call this after the last bytes. Reports an incomplete tag or character reference.
  void finish();

 private:
  void take(char c);
  void add_to_hidden(char c);
  void add_to_tag(char c);
  bool add_to_reference(char c);
  void end_tag();

  HtmlSink& sink_;
  std::size_t most_tag_bytes_;
  bool in_tag_ = false;
  std::string tag_;  // its start, after "<". In a hidden element, a possible end tag with its "<": "</scr"
  char quote_ = '\0';  // the open quote within a tag
  char last_ = '\0';   // the last two characters of the tag outside quotes
  char before_last_ = '\0';
  std::string hidden_;     // the name of the element whose content is being read, if that is invisible
  std::string reference_;  // the start of a character reference: "&quo"
};

}  // namespace raftarium::formats
