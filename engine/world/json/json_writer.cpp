#include "json/json_writer.h"

#include <cmath>
#include <cstdio>

#include "base/encoding.h"

namespace raftarium::json {

namespace {

void append_quoted(std::string& out, std::string_view text) {
  out += '"';
  for (std::size_t at = 0; at < text.size();) {
    const char c = text[at];
    const auto byte = static_cast<unsigned char>(c);
    std::size_t bytes = 1;
    if (byte < 0x20) {
      out += "\\u" + base::hex(byte).substr(12);
    } else if (byte < 0x80) {
      if (c == '"' || c == '\\') out += '\\';
      out += c;
    } else if (const base::Character character = base::character_at(text, at); character.bytes > 0) {
      bytes = character.bytes;
      out += text.substr(at, bytes);
    } else {
      base::append_utf8(out, U'\uFFFD');
    }
    at += bytes;
  }
  out += '"';
}

}  // namespace

std::string quoted(std::string_view text) {
  std::string out;
  append_quoted(out, text);
  return out;
}

JsonWriter& JsonWriter::open(char bracket) {
  separate();
  out_ += bracket;
  fresh_ = true;
  return *this;
}

JsonWriter& JsonWriter::close(char bracket) {
  out_ += bracket;
  fresh_ = false;
  return *this;
}

JsonWriter& JsonWriter::key(std::string_view name) {
  value(name);
  out_ += ':';
  fresh_ = true;
  return *this;
}

JsonWriter& JsonWriter::value(std::string_view text) {
  separate();
  append_quoted(out_, text);
  return *this;
}

JsonWriter& JsonWriter::raw(std::string_view json) {
  separate();
  out_ += json;
  return *this;
}

JsonWriter& JsonWriter::fraction(double number) {
  if (!std::isfinite(number)) return raw("null");  // JSON has no "nan" or "inf"
  char buffer[32];
  std::snprintf(buffer, sizeof buffer, "%.6g", number);
  return raw(buffer);
}

void JsonWriter::separate() {
  if (!fresh_) out_ += ',';
  fresh_ = false;
}

}  // namespace raftarium::json
