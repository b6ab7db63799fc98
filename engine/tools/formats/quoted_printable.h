#pragma once
// Decodes quoted-printable (RFC 2045 §6.7), in which mails carry long lines and characters beyond ASCII.

#include <string>
#include <string_view>

namespace raftarium::formats {

// A line that ends with "=" continues in the next one, so its line break is removed. Other line breaks and invalid
// escapes stay unchanged.
std::string decode_quoted_printable(std::string_view text);

// A line of quoted-printable text, still with its escapes.
struct EncodedLine {
  std::string_view text;   // without the blanks that servers may add at its end, and without a final "="
  bool continues = false;  // in the next line
};
// For readers that get a text line by line. `line` comes without its line break.
EncodedLine encoded_line(std::string_view line);

}  // namespace raftarium::formats
