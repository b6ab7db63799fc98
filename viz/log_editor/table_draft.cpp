#include "viz/log_editor/table_draft.h"

#include <algorithm>
#include <utility>

namespace raftarium::viz {
namespace {

void drop_last_holes(tables::Row& row) {
  while (!row.log.empty() && row.log.back().is_zero()) row.log.pop_back();
}

std::size_t moved_by(std::size_t from, int steps) {
  return static_cast<std::size_t>(std::max(0, static_cast<int>(from) + steps));
}

}  // namespace

void TableDraft::show(EditedTable table) {
  if (!table_.rows.empty() && table == edited()) return;
  const std::size_t row = row_;
  const std::size_t column = column_;
  replace(std::move(table.table), table.inherits_terms);
  edits_.clear();
  move_to(row, column);
}

std::vector<cmd::SetTable> TableDraft::take_edits() {
  if (!edits_.empty()) edits_.back().table = edited();
  return std::exchange(edits_, {});
}

void TableDraft::move_to(std::size_t row, std::size_t column) {
  row_ = std::min(row, table_.rows.size() - 1);
  column_ = std::min(column, tables::kMaxEntries);
  is_typing_ = is_touched_ = false;
}

void TableDraft::move_by(int rows, int columns) {
  move_to(moved_by(row_, rows), moved_by(column_, columns));
}

void TableDraft::type(char32_t character) {
  if (character >= '0' && character <= '9') {
    const std::uint64_t before = is_typing_ ? term_here() : 0;
    begin_edit(is_typing_);
    put(before * 10 + (character - '0'));
    is_typing_ = before == 0;  // a term has at most two digits
    is_touched_ = true;
  } else if (character == '_') {
    erase();
    is_touched_ = true;
  } else if (character == '?') {
    begin_edit();
    tables::Row& row = table_.rows[row_];
    row.unknown = !row.unknown;
    row.log.clear();
    row.commands.clear();
    move_to(row_, 1);
  } else if (character == ';') {
    if (row_ + 1 == table_.rows.size()) return add_server();
    next_row();
  } else if ((character == ' ' || character == ',') && is_touched_) {
    move_by(0, 1);
  }
}

void TableDraft::next_row() { move_to(row_ + 1, 1); }

void TableDraft::erase() {
  is_typing_ = false;
  if (term_here() == 0) return;
  begin_edit();
  put(0);
}

void TableDraft::backspace() {
  if (term_here() == 0 && column_ > 1) move_by(0, -1);
  erase();
}

void TableDraft::add_server() {
  if (table_.rows.size() == tables::kMaxServers) return;
  begin_edit();
  table_.rows.emplace_back();
  move_to(table_.rows.size() - 1, 1);
}

void TableDraft::remove_server() {
  if (table_.rows.size() == 1) return;
  begin_edit();
  table_.rows.erase(table_.rows.begin() + static_cast<std::ptrdiff_t>(row_));
  move_by(0, 0);
}

void TableDraft::toggle_crash() {
  begin_edit();
  table_.rows[row_].crashed = !table_.rows[row_].crashed;
}

void TableDraft::replace(tables::Table table, bool inherits_terms) {
  begin_edit();
  table_ = std::move(table);
  inherits_terms_ = inherits_terms;
  if (table_.rows.empty()) table_.rows.emplace_back();
  for (tables::Row& row : table_.rows) drop_last_holes(row);
  move_to(0, 1);
}

void TableDraft::begin_edit(bool continues) {
  if (!edits_.empty()) edits_.back().table = edited();
  edits_.push_back({{}, continues});
  ++version_;
}

void TableDraft::put(std::uint64_t term) {
  tables::Row& row = table_.rows[row_];
  if (column_ == 0) {
    row.term = term == 0 ? std::nullopt : std::optional(raft::Term(term));
    inherits_terms_ = false;
    return;
  }
  // Those of other servers too, because some of them have voted for the leader of this entry.
  for (tables::Row& any : table_.rows) {
    if (inherits_terms_ && any.term && any.term->value() < term) any.term.reset();
  }
  row.unknown = false;
  row.log.resize(std::max(row.log.size(), column_));
  row.log[column_ - 1] = raft::Term(term);
  row.set_command(column_ - 1, "");
  drop_last_holes(row);
}

std::uint64_t TableDraft::term_here() const {
  const tables::Row& row = table_.rows[row_];
  if (column_ == 0) return row.term.value_or(raft::Term()).value();
  return column_ <= row.log.size() ? row.log[column_ - 1].value() : 0;
}

}  // namespace raftarium::viz
