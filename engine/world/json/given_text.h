#pragma once
// GivenText: decodes a text that a user provides: a file, the standard input, or something dropped or pasted. It may be
// in UTF-8, UTF-16 or UTF-32, with or without a byte order mark. If the text is Markdown, only the JSON between its
// fences is kept. The rest becomes blanks, so that mistakes are reported at the line and column where users see them.

#include <cstddef>
#include <string>
#include <string_view>

#include "base/result.h"

namespace raftarium::json {

// Counted from 1, as in an editor. Columns are characters; \n, \r\n and \r end a line.
struct Place {
  std::size_t line = 1;
  std::size_t column = 1;
};
std::string describe(Place place);  // "12:5"

// Whether the outermost object of a JSON text has this field, whatever precedes the object. This tells what kind of
// file the text is, even if it contains mistakes.
bool has_field(std::string_view json, std::string_view name);

class GivenText {
 public:
  // Refuses other encodings, binary formats, more than `most_bytes` bytes of UTF-8, and several fences that contain
  // scenarios. `file` is for messages.
  static base::Result<GivenText> decode(const std::string& file, std::string_view bytes,
                                        std::size_t most_bytes);
  // The same without looking for fences, for a text that is Markdown itself.
  static base::Result<GivenText> whole(const std::string& file, std::string_view bytes,
                                       std::size_t most_bytes);

  const std::string& text() const { return text_; }  // UTF-8
  Place place(std::size_t offset) const;             // `offset` is in text()

 private:
  std::string text_;
};

}  // namespace raftarium::json
