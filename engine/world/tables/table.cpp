#include "tables/table.h"

#include <algorithm>

#include "base/text.h"

namespace raftarium::tables {

raft::EntryId Row::last() const {
  std::size_t size = log.size();
  while (size > 0 && log[size - 1].is_zero()) --size;
  return size == 0 ? raft::EntryId{} : raft::EntryId{log[size - 1], raft::Index(size)};
}

void Row::set_command(std::size_t at, std::string_view text) {
  commands.resize(std::max(commands.size(), at + 1));
  commands[at] = text;
  while (!commands.empty() && commands.back().empty()) commands.pop_back();
}

std::size_t Row::shared_with(const Row& other) const {
  const std::size_t most = std::min(log.size(), other.log.size());
  std::size_t shared = 0;
  while (shared < most && log[shared] == other.log[shared] && !log[shared].is_zero()) ++shared;
  for (std::size_t at = 0; at < std::min({shared, commands.size(), other.commands.size()}); ++at) {
    if (!commands[at].empty() && !other.commands[at].empty() && commands[at] != other.commands[at])
      return at;
  }
  return shared;
}

std::string Table::name(std::size_t row) const {
  return rows[row].name.empty() ? sim::name(raft::NodeId(row + 1)) : rows[row].name;
}

std::string Table::names(const std::vector<std::size_t>& some) const {
  std::vector<std::string> all;
  all.reserve(some.size());
  for (const std::size_t row : some) all.push_back(name(row));
  return base::listed(all);
}

raft::Term Table::highest_log_term() const {
  raft::Term highest;
  for (const Row& row : rows) {
    for (const raft::Term term : row.log) highest = std::max(highest, term);
  }
  return highest;
}

bool Table::is_well_formed() const {
  for (const Row& row : rows) {
    if (!std::ranges::is_sorted(row.log)) return false;
    for (const Row& other : rows) {
      // Compared with itself, a log fails at its first hole.
      for (std::size_t at = row.shared_with(other); at < std::min(row.log.size(), other.log.size()); ++at) {
        if (row.log[at] == other.log[at]) return false;
      }
    }
  }
  return true;
}

bool Table::has_conflicting_commands() const {
  for (const Row& row : rows) {
    for (const Row& other : rows) {
      const std::size_t at = row.shared_with(other);
      if (!row.command(at).empty() && !other.command(at).empty() && row.log[at] == other.log[at])
        return true;
    }
  }
  return false;
}

Table Table::restarted() const {
  Table table = *this;
  for (Row& row : table.rows) row.crashed = false;
  return table;
}

std::string to_text(const Table& table) {
  // A first row "1 2" would be read as a header if only the other rows had names.
  const bool has_names = std::ranges::any_of(table.rows, [](const Row& row) { return !row.name.empty(); });
  std::string text;
  for (std::size_t number = 0; number < table.rows.size(); ++number) {
    const Row& row = table.rows[number];
    if (number > 0) text += "; ";
    if (has_names) text += table.name(number) + ": ";
    if (row.log.empty()) text += row.unknown ? '?' : '-';
    for (std::size_t at = 0; at < row.log.size(); ++at) {
      if (at > 0) text += ' ';
      // A _ at the end would be read as padding.
      const bool is_gap = row.log[at].is_zero() && at + 1 < row.log.size();
      text += is_gap ? "_" : std::to_string(row.log[at].value());
      if (!row.command(at).empty()) text += base::text(':', row.command(at));
    }
    if (row.term) text += base::text(" @", *row.term);
    if (row.crashed) text += " (crashed)";
  }
  return text;
}

}  // namespace raftarium::tables
