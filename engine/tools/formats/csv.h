#pragma once
// CsvReader: splits CSV (RFC 4180) into cells, as leniently as spreadsheets do. Spaces may precede a cell's opening
// quote, text may follow its closing quote, and a quote in the middle of a cell is text.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::formats {

inline constexpr std::string_view kCsvSeparators = ",;\t";

// The separator that divides most of the first lines into the same number of cells, outside quotes. Titles above the
// header and commas in names do not mislead it.
char guess_csv_separator(std::string_view text);

struct CsvCell {
  std::size_t at = 0;  // position in the text
  std::string text{};  // without its quotes
  bool ends_row = false;
  std::optional<std::size_t> unclosed_quote{};  // its position, if the text ends inside the quotes
};

class CsvReader {
 public:
  enum class Rows : std::uint8_t {
    Many,  // \n, \r\n or \r outside quotes ends a row
    One,   // the caller has found the row's end, so every line break is text
  };

  // `text` must outlive the reader.
  CsvReader(std::string_view text, char separator, Rows rows)
      : text_(text), separator_(separator), rows_(rows) {}

  // Returns nullopt after the last cell. An empty row, such as the one after a final line break, has one empty cell.
  std::optional<CsvCell> next();

 private:
  void read_quoted(CsvCell& cell);

  std::string_view text_;
  char separator_;
  Rows rows_;
  std::size_t at_ = 0;  // beyond the text's size after the last cell
};

}  // namespace raftarium::formats
