#include "tables/contradictions.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "tables/contradictions_votes.h"

namespace raftarium::tables {

namespace {

Cell cell_at(std::size_t row, std::size_t position) { return {row, raft::Index(position + 1)}; }

// Reports the first flaw of each kind in one row.
void examine_row(const Table& table, std::size_t row, std::vector<Contradiction>& found) {
  const Row& server = table.rows[row];
  const std::vector<raft::Term>& log = server.log;
  const auto hole = static_cast<std::size_t>(std::ranges::find(log, raft::Term()) - log.begin());
  if (hole < log.size()) {
    found.push_back(
        {"Logs have no holes (§5.3)",
         base::text(table.name(row), " has a hole or term 0 at index ", hole + 1,
                    ". A server accepts an entry only if it has the one before, and the first leader has "
                    "term 1 at least."),
         {cell_at(row, hole)}});
  }
  if (log.empty()) return;
  std::size_t highest = 0;
  for (std::size_t i = 1; i < log.size(); ++i) {
    if (log[i].is_zero()) continue;
    if (log[i] < log[highest]) {
      found.push_back({"Terms never decrease (§5.1, §5.3)",
                       base::text(table.name(row), " has term ", log[i], " at index ", i + 1,
                                  ", after term ", log[highest], ". The leader of term ", log[i],
                                  " cannot have had an entry of a later term in its log."),
                       {cell_at(row, highest), cell_at(row, i)}});
      break;
    }
    highest = i;
  }
  if (server.term && *server.term < log[highest]) {
    found.push_back(
        {"A server adopts higher terms (§5.1)",
         base::text(table.name(row), " has an entry of term ", log[highest], ", but its current term is ",
                    *server.term, ". A server adopts a leader's term before it accepts its entries."),
         {cell_at(row, highest), {row, raft::Index()}}});
  }
}

// Beyond the prefix that two logs share, no term may occur in both.
// REQUIRES: neither has a hole or a decreasing term.
std::optional<Contradiction> examine_pair(const Table& table, std::size_t a, std::size_t b) {
  const std::vector<raft::Term>& one = table.rows[a].log;
  const std::vector<raft::Term>& other = table.rows[b].log;
  const std::size_t fork = table.rows[a].shared_with(table.rows[b]);
  for (std::size_t i = fork; i < std::min(one.size(), other.size()); ++i) {
    if (one[i] != other[i]) continue;
    if (i == fork) {
      return Contradiction{
          "Log Matching (§5.3)",
          base::text(table.names({a, b}), " both have term ", one[i], " at index ", i + 1,
                     ", but with different commands: ", table.rows[a].command(i), " and ",
                     table.rows[b].command(i), ". A leader creates only one entry for an index."),
          {cell_at(a, i), cell_at(b, i)}};
    }
    return Contradiction{
        "Log Matching (§5.3)",
        base::text(table.names({a, b}), " both have term ", one[i], " at index ", i + 1,
                   ", so their logs must be equal up to there. They differ at index ", fork + 1, "."),
        {cell_at(a, i), cell_at(b, i), cell_at(a, fork), cell_at(b, fork)}};
  }
  for (std::size_t i = fork; i < one.size(); ++i) {
    for (std::size_t j = fork; j < other.size(); ++j) {
      if (one[i] != other[j]) continue;
      return Contradiction{"Election Safety (§5.2)",
                           base::text("Term ", one[i], " begins at index ", i + 1, " on ", table.name(a),
                                      ", but at index ", j + 1, " on ", table.name(b),
                                      ". A term has only one leader, which never overwrites its own log."),
                           {cell_at(a, i), cell_at(b, j)}};
    }
  }
  return std::nullopt;
}

}  // namespace

std::vector<Contradiction> contradictions(const Table& table) {
  std::vector<Contradiction> found;
  std::vector<std::size_t> sound;
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    const std::size_t before = found.size();
    examine_row(table, row, found);
    for (std::size_t i = 0; i < sound.size() && found.size() == before; ++i) {
      if (auto flaw = examine_pair(table, sound[i], row)) found.push_back(std::move(*flaw));
    }
    if (found.size() == before) sound.push_back(row);
  }
  if (!found.empty()) return found;
  if (auto flaw = impossible_election(table)) found.push_back(std::move(*flaw));
  return found;
}

}  // namespace raftarium::tables
