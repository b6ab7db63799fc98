#include "cli/printable_stream.h"

#include <algorithm>
#include <cerrno>

#include "base/encoding.h"

namespace raftarium::cli {

std::size_t columns_of(std::string_view text) {
  return static_cast<std::size_t>(
      std::ranges::count_if(text, [](char c) { return (static_cast<unsigned char>(c) & 0xc0U) != 0x80U; }));
}

PrintableStream::Buffer::int_type PrintableStream::Buffer::overflow(int_type c) {
  if (traits_type::eq_int_type(c, traits_type::eof())) return traits_type::not_eof(c);
  const char one = traits_type::to_char_type(c);
  return xsputn(&one, 1) == 1 ? c : traits_type::eof();
}

std::streamsize PrintableStream::Buffer::xsputn(const char* text, std::streamsize size) {
  for (std::streamsize i = 0; i < size; ++i) {
    const char c = text[i];
    if (c != '\n' && c != '\t') {
      line_ += c;
      continue;
    }
    // CSV lines end in CR LF (RFC 4180). There the CR is harmless and is kept.
    const bool two_signs = c == '\n' && !line_.empty() && line_.back() == '\r';
    if (two_signs) line_.pop_back();
    pass_on();
    if (two_signs) to_ << '\r';
    to_ << c;
  }
  return check_written() ? size : 0;
}

int PrintableStream::Buffer::sync() {
  pass_on();
  to_.flush();
  return check_written() ? 0 : -1;
}

bool PrintableStream::Buffer::check_written() {
  if (!to_ && write_error_ == 0) write_error_ = errno;
  return !to_.fail();
}

void PrintableStream::Buffer::pass_on() {
  if (!line_.empty()) to_ << base::printable(line_);
  line_.clear();
}

}  // namespace raftarium::cli
