#pragma once
// Escapes users' text for the places where it could be mistaken for markup, a formula or a command. Each function
// accepts any bytes, including control characters and invalid UTF-8.

#include <string>
#include <string_view>

namespace raftarium::base {

// Text or an attribute's value in SVG or other XML. XML has no way to write most control characters, so their Unicode
// pictures replace them.
std::string xml_text(std::string_view text);

// One cell of CSV (RFC 4180), quoted if needed. An apostrophe precedes text that spreadsheets take for a formula.
// Pictures replace control characters other than tabs and line breaks. Marks of the writing direction stay, because
// Arabic and Hebrew names contain them.
std::string csv_cell(std::string_view text, char separator, bool always_quoted);

// One word of a command that users can paste into a shell. It is always a single line: control characters are written
// as in $'a\x0ab'.
std::string shell_word(std::string_view word);
// The same for a path. "-x" becomes "./-x", so that it is not taken for an option.
std::string shell_path(std::string_view path);

}  // namespace raftarium::base
