#include "base/escape.h"

#include <algorithm>
#include <array>

#include "base/encoding.h"

namespace raftarium::base {

namespace {

bool is_formula(std::string_view cell) {
  // A lone "-" is Moodle's "no grade".
  if (cell.empty() || cell == "-" || !std::string_view("=+-@\t\r\n").contains(cell[0])) return false;
  const bool has_sign = cell[0] == '-' || cell[0] == '+';
  return !has_sign || cell.size() == 1 || cell.find_first_not_of("0123456789.,", 1) != cell.npos;
}

std::string ansi_c_quoted(std::string_view word) {
  std::string out = "$'";
  for (const char c : word) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_plain = byte >= 0x20 && byte < 0x7f && c != '\'' && c != '\\';
    out += is_plain ? std::string(1, c) : "\\x" + hex(byte).substr(14);
  }
  return out + '\'';
}

}  // namespace

std::string xml_text(std::string_view text) {
  constexpr std::string_view kSpecial = "<>&\"";
  constexpr std::array kEntities{"&lt;", "&gt;", "&amp;", "&quot;"};
  std::string out;
  for (const char c : printable(text)) {
    const std::size_t special = kSpecial.find(c);
    if (special == kSpecial.npos) {
      out += c;
    } else {
      out += kEntities[special];
    }
  }
  return out;
}

std::string csv_cell(std::string_view text, char separator, bool always_quoted) {
  std::string cell = is_formula(text) ? "'" : "";
  for (std::size_t at = 0; at < text.size();) {
    const Character c = character_at(text, at);
    const std::string_view bytes = text.substr(at, std::max<std::size_t>(c.bytes, 1));
    const bool stays = c.code >= 0xa0 || c.code == '\t' || c.code == '\n' || c.code == '\r';
    cell += stays ? std::string(bytes) : c.code == '"' ? "\"\"" : printable(bytes);
    at += bytes.size();
  }
  const bool needs_quotes = cell.find_first_of(",;\"\n\r\t") != cell.npos || cell.contains(separator);
  return always_quoted || needs_quotes ? '"' + cell + '"' : cell;
}

std::string shell_word(std::string_view word) {
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+=./:,@%";
  if (!word.empty() && word.find_first_not_of(kPlain) == word.npos) return std::string(word);
  if (printable(word) != word) return ansi_c_quoted(word);
  std::string out = "'";
  for (const char c : word) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + '\'';
}

std::string shell_path(std::string_view path) {
  return shell_word((path.size() > 1 && path[0] == '-' ? "./" : "") + std::string(path));
}

}  // namespace raftarium::base
