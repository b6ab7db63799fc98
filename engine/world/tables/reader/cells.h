#pragma once
// Reads one row as if it were a server: its label, entries, current term and remarks.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tables/reader/label.h"
#include "tables/reader/lines.h"

namespace raftarium::tables::reader {

inline constexpr const char* kEntryForms =
    "a term such as 2, _ for a hole, - for an empty log or ? for an unknown one";
inline constexpr const char* kOnlyVoters = "only the logs of voters";
// Why a column is ignored.
inline constexpr const char* kOtherColumn = "a column that is not part of the logs";
inline constexpr const char* kAllButCrashes = "all of this column but the crashes";

enum class Column : unsigned char { Entries, OneEntry, Term, Other };

// What only the whole table tells about its rows.
struct Style {
  std::vector<std::string> numbered{};  // "Follower", if rows begin with "Follower 1" and "Follower 2"
  char entry_bracket = 0;               // that encloses each entry, as in "(1,1) (2,1)"
  bool spells_terms = false;            // "term 1" is an entry, not the current term
  bool has_term_parentheses = false;    // so is "(term 1)", as in "(term 1) (term 1)"
  char spelled_list_bracket = 0;        // that encloses a whole log, as in "[term 1, term 1]"
  bool has_label_column = false;
  bool has_number_labels = false;
  bool begins_with_entry = false;  // the "1:" of "1: A, 2: B" is a term, not a server
  std::vector<Column> columns{};   // empty without a header
  Texts headings{};                // of the columns; empty for sorted rows
};

struct TextEntry {
  std::string text{};  // empty for an empty cell
  std::optional<std::uint64_t> term{};
  std::optional<std::uint64_t> index{};
  std::vector<std::string> fields{};  // of a pair, as long as their order is unknown
  std::string command{};
  // A command that only stands beside its term may be a remark, "2 (stale)", or a mistyped term, "2 x".
  enum class Bond : unsigned char { Certain, Beside, BareWord } bond = Bond::Certain;
  bool has_enclosed_command = false;  // see Remark::is_enclosed
  std::size_t run = 0;                // equal for entries of the same cell or list

  bool is_gap() const { return !term && fields.empty(); }
};

struct Remark {
  std::string text{};
  std::size_t position = 0;  // the number of entries before it
  bool is_enclosed = false;  // like an entry: by brackets, by commas in a list, or by a cell under an index
};

struct ParsedRow {
  Label label{};
  std::vector<TextEntry> entries{};  // without gaps at the end
  std::optional<std::uint64_t> term{};
  bool has_log = false;  // also if it is said to be empty or unknown
  bool unknown = false;
  bool crashed = false;
  std::vector<Remark> remarks{};
  Texts assumptions{};
  Texts signs{};          // that were left out
  std::string padding{};  // the gaps after the last entry, such as "- -"
  std::string refusal{};  // why the row cannot be used if it is a server, although it was understood
  std::string error{};    // empty if all of the row was understood

  bool is_log() const { return has_log && error.empty(); }
  // 0 for a gap or a pair.
  std::vector<std::uint64_t> terms() const;
  // Has words among its numbers, but not one for each.
  bool is_prose() const;
};

// False for "?", "~2" or a check mark, which say something about the term beside them.
bool can_be_command(std::string_view text);
// "learner", "non-voting", "voter=false"
bool tells_non_voter(std::string_view text);
// Whether this is a heading such as "Crashed" or "Alive?".
bool asks_about_crash(std::string_view heading);
// Whether a cell beside the log says that its server has crashed: "down", or "no" under "Alive". Refuses a cell that
// cannot be ignored, such as a snapshot's index.
base::Result<bool> cell_says_crashed(const std::string& heading, const std::string& cell);
// Without the fields that come from a header.
Style style_of(const std::vector<TextRow>& rows);
ParsedRow parse_row(const TextRow& row, const Style& style);
std::vector<ParsedRow> parse_rows(const std::vector<TextRow>& rows, const Style& style);
// "x=3 y=1" has two. Empty if the row has anything else.
std::vector<std::string> assignments_in(const TextRow& row);

}  // namespace raftarium::tables::reader
