#pragma once
// TableDraft: the table that is being edited, with its cursor. Its edits become commands. Pure.

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "viz/actions/commands.h"

namespace raftarium::viz {

// Invariant: the table has a row, and no log ends in a hole.
class TableDraft {
 public:
  TableDraft() { show({}); }

  // Takes the document's table. That is no edit, and the cursor stays.
  void show(EditedTable table);
  // The table after each edit since the last call.
  std::vector<cmd::SetTable> take_edits();
  EditedTable edited() const { return {table_, inherits_terms_}; }
  const tables::Table& table() const { return table_; }
  std::uint64_t version() const { return version_; }  // changes with the table
  // The cursor. Column 0 is the server's current term; the others are indexes.
  std::size_t row() const { return row_; }
  std::size_t column() const { return column_; }

  void move_to(std::size_t row, std::size_t column);  // clamped
  void move_by(int rows, int columns);
  // A digit begins a term or continues the one just begun. A space or a comma goes to the next cell and a semicolon to
  // the next server, so "1 1 2; 1 1" can be typed as it is written. "_" makes a hole, and "?" toggles an unknown log.
  void type(char32_t character);
  void next_row();   // at index 1
  void erase();      // the cell under the cursor
  void backspace();  // the cell under the cursor, or the one before it if it is empty
  void add_server();
  void remove_server();  // the one under the cursor, unless it is the only one
  void toggle_crash();   // of the one under the cursor
  void replace(tables::Table table, bool inherits_terms = false);

 private:
  void begin_edit(bool continues = false);
  void put(std::uint64_t term);  // 0 empties the cell
  std::uint64_t term_here() const;

  tables::Table table_;
  bool inherits_terms_ = false;
  std::vector<cmd::SetTable> edits_;  // the last one lacks its table, which is still changing
  std::uint64_t version_ = 1;
  std::size_t row_ = 0;
  std::size_t column_ = 1;
  bool is_typing_ = false;   // the next digit continues the term under the cursor
  bool is_touched_ = false;  // something was typed here, so a space moves on
};

}  // namespace raftarium::viz
