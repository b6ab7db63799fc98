#pragma once
// Finds the separators of a text, and cuts it into rows and cells.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "tables/reading.h"

namespace raftarium::tables::reader {

struct TextRow {
  std::size_t line = 0;
  std::string source{};  // as the user wrote it
  std::string plain{};   // without markup, but with its indentation
  // Without outer blanks. A row that has only spaces between its entries is a single cell.
  std::vector<std::string> cells{};
  char separator = ' ';
  bool is_underlined = false;  // a border follows, as under the header of a Markdown table
  bool is_sorted = false;      // by sort_state_columns()

  bool is_blank() const;
};

// A sign that was left out, although it may say something about an entry.
struct DroppedSign {
  std::size_t line = 0;
  std::string text{};
  std::string source{};  // excerpt() of its row
};

// Text that is not part of the table, for check_discards().
struct Discard {
  enum class Place : unsigned char {
    Line,
    Header,          // its numbers, if any, count up
    Remark,          // in a server's row, before or after the log
    BetweenEntries,  // of a log
    InEntry,         // in the brackets or the cell of an entry, or as an item of the log's list
    Explained        // the user has dropped it, or it is computed from the logs
  };
  std::size_t line = 0;
  std::string text{};
  Place place = Place::Line;
};

// A cell of a column that is not part of the table, for check_discards().
struct IgnoredCell {
  std::size_t line = 0;
  std::string heading{};
  std::string text{};
  bool follows_log = false;  // so a number in it could be the next entry
};

// The rows, and what the stages have to report about them.
struct Sheet {
  std::vector<TextRow> rows{};
  bool is_one_line = false;                   // as in "1 1; 1", which has no titles or footers
  std::optional<std::size_t> state_header{};  // the rows below it are cut only at its separator
  std::string log_heading{};                  // of the columns with the logs, or else their title
  std::vector<DroppedSign> signs{};           // for report_signs()
  std::vector<Discard> discards{};
  std::vector<IgnoredCell> ignored_cells{};
  Reading report{};

  // Discards the text, and reports it.
  void ignore(std::size_t line, std::string_view text, const char* why,
              Discard::Place place = Discard::Place::Line);
  // Discards a column's cells from row `first` on, and reports its heading.
  void ignore_column(std::size_t first, std::size_t column, const std::string& heading, const char* why,
                     bool follows_log);
  void assume(const std::string& sentence);
  // `line 3 ("S2: 1 x")`, or "row 2" of a single line.
  std::string place(std::size_t row) const;
  base::Error error(std::size_t row, const std::string& message) const {
    return {place(row) + ": " + message};
  }
};

// Refuses text that is too long or is not UTF-8.
base::Result<Sheet> sheet_of(std::string_view text);

// Printable, and short enough for a message.
std::string excerpt(std::string_view text);
// `expected a term, got "x"`
std::string expected(const std::string& what, std::string_view got);

}  // namespace raftarium::tables::reader
