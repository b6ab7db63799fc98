#include "formats/quoted_printable.h"

#include <algorithm>
#include <cstddef>

#include "base/strings.h"

namespace raftarium::formats {

std::string decode_quoted_printable(std::string_view text) {
  // Lines are joined first, because some programs break them in the middle of an escape.
  std::string joined;
  while (!text.empty()) {
    const std::size_t feed = std::min(text.find('\n'), text.size());
    const std::size_t end = text.substr(0, feed).ends_with('\r') ? feed - 1 : feed;
    const EncodedLine line = encoded_line(text.substr(0, end));
    joined += line.text;
    if (!line.continues) joined += text.substr(end, feed + 1 - end);
    text.remove_prefix(std::min(feed + 1, text.size()));
  }
  return base::unescape_bytes(joined, '=');
}

EncodedLine encoded_line(std::string_view line) {
  line = line.substr(0, line.find_last_not_of(" \t") + 1);
  const bool continues = line.ends_with('=');
  if (continues) line.remove_suffix(1);
  return {line, continues};
}

}  // namespace raftarium::formats
