#include "tables/commits.h"

#include <algorithm>

#include "base/text.h"
#include "tables/contradictions.h"
#include "tables/log_tree.h"

namespace raftarium::tables {

namespace {

// Why the leader that created the entry cannot have committed it; empty if it can have.
std::string obstacle_to_commit(const Table& table, const LogTree& tree, LogId entry) {
  const raft::Term term = tree.entry(entry).term;
  std::size_t holders = 0;
  std::string rival;
  for (std::size_t row = 0; row < tree.servers(); ++row) {
    const raft::Term last = table.rows[row].last().term;
    if (table.rows[row].unknown ? tree.reaches(row, term) : tree.is_prefix(entry, tree.log_of(row))) {
      ++holders;
    } else if (last > term) {
      rival = base::text("was not in the log of the leader of term ", last, " (see ", table.name(row),
                         "), and no later entry can have committed it");
    }
  }
  return holders < tree.majority() ? "is not on a majority" : rival;
}

CommitLimit commit_limit_of(const Table& table, const LogTree& tree,
                            const std::vector<std::string>& obstacles, std::size_t row) {
  const LogId log = tree.log_of(row);
  if (log == 0) return {raft::Index(), "Its log is empty."};
  LogId known = 0;
  for (LogId entry = 1; entry < tree.size(); ++entry) {
    if (obstacles[entry].empty() && tree.reaches(row, tree.entry(entry).term))
      known = std::max(known, tree.common(entry, log));
  }
  const raft::Index highest = tree.entry(known).index;
  if (known == log) return {highest, "All its entries can be committed."};
  LogId next = log;
  while (tree.parent(next) != known) next = tree.parent(next);
  std::string obstacle = obstacles[next];
  for (LogId entry = next; entry < tree.size(); ++entry) {
    if (obstacles[entry].empty() && tree.is_prefix(next, entry))
      obstacle = "can be committed only in a term that " + table.name(row) + " has not reached";
  }
  return {highest,
          base::text("Its entry ", highest + 1, " of term ", tree.entry(next).term, ' ', obstacle, '.')};
}

}  // namespace

Commits highest_commits(const Table& table) {
  if (!contradictions(table).empty())
    return {.exact = false, .why = "These logs cannot occur, so they have no commit indexes."};
  const LogTree tree(table);
  std::vector<std::string> obstacles(tree.size());
  for (LogId entry = 1; entry < tree.size(); ++entry)
    obstacles[entry] = obstacle_to_commit(table, tree, entry);
  const auto unknown = static_cast<std::size_t>(std::ranges::count_if(table.rows, &Row::unknown));
  Commits commits{
      .exact = unknown == 0,
      .why =
          "A leader commits an entry of its own term once a majority has it, and with it all earlier ones (§5.4.2)."};
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    if (table.rows[row].unknown) {
      commits.servers.push_back({std::nullopt, "Its log is unknown."});
    } else if (unknown >= table.majority()) {
      commits.servers.push_back(
          {table.rows[row].last().index, "The unknown logs are a majority, and may have all its entries."});
    } else {
      commits.servers.push_back(commit_limit_of(table, tree, obstacles, row));
    }
  }
  return commits;
}

std::string describe(const Table& table, const Commits& commits) {
  std::string text;
  for (std::size_t row = 0; row < commits.servers.size(); ++row) {
    const std::optional<raft::Index>& highest = commits.servers[row].highest;
    text += base::text(row == 0 ? "" : ", ", table.name(row), ": ",
                       highest ? base::text(commits.exact ? "" : "at most ", *highest) : "unknown");
  }
  return text.empty() ? "None" : text;
}

}  // namespace raftarium::tables
