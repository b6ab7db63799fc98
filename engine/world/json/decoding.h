#pragma once
// Turns the bytes of a user's file into UTF-8, with the library UTF8-CPP.

#include <cstddef>
#include <string>
#include <string_view>

namespace raftarium::json {

struct Encoding {
  std::size_t unit = 1;  // bytes of a code unit: 1 for UTF-8, 2 for UTF-16, 4 for UTF-32
  bool is_big_endian = false;
  bool has_mark = false;  // the text begins with a byte order mark
};
// By the byte order mark, or else by the zeros of the first character, which must be ASCII (RFC 4627 §3).
Encoding encoding_of(std::string_view bytes);

struct Decoded {
  std::string text;       // UTF-8, with its byte order marks
  std::size_t bytes = 0;  // that it stands for; the next ones are invalid, or only a part of a character
};
Decoded decode(std::string_view bytes, Encoding encoding);

}  // namespace raftarium::json
