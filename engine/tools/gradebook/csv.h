#pragma once
// Reads and writes CSV tables (RFC 4180) as LMSs and spreadsheets do.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace raftarium::gradebook {

using Row = std::vector<std::string>;

struct Table {
  Row header;
  std::vector<Row> rows;  // each as long as the header
  // The input's own format, kept for writing: some localized spreadsheets read only the separator that they write.
  char separator = ',';
  bool has_mark = false;          // byte order mark, which tells Excel that the file is Unicode
  bool was_windows_1252 = false;  // the input was no Unicode
  bool quotes_all = false;        // to_csv() puts every cell in quotes

  void erase_columns(std::size_t first, std::size_t count);
};

// Some other code pages cannot be told from Windows-1252.
inline constexpr const char* kCheckTheNames = "If a name looks wrong, save the roster as CSV UTF-8.";

// Accepts Unicode and Western European text in Windows-1252, and commas, semicolons or tabs, whichever divides most of
// the first lines. Skips empty rows and Markdown fences, and fills missing cells with empty text.
base::Result<Table> read_table(const std::string& file, std::string_view bytes);

// Windows-1252 as UTF-8. Excel's plain "CSV" and Notepad's "ANSI" are written in it. Returns nullopt if the bytes are
// Unicode, or no text at all.
std::optional<std::string> from_windows_1252(std::string_view bytes);

// Writes UTF-8, with each cell escaped by base::csv_cell().
std::string to_csv(const Table& table);

}  // namespace raftarium::gradebook
