#pragma once
// LogTree: the entries of a table as a tree, which Log Matching makes them, and its terms as a list of periods.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "tables/elections.h"
#include "tables/table.h"

namespace raftarium::tables {

// An entry, and the log that ends with it. 0 is the empty log. A higher number is a more up-to-date log (§5.4.1).
using LogId = std::size_t;

// A term of which the table has entries, or a run of terms of which it has none. No current term ends inside a run.
struct Period {
  raft::Term first{};
  raft::Term last{};
  LogId base = 0;  // the log with which the leader was elected
  LogId tip = 0;   // the term's last entry; 0 for a run without entries
};

class LogTree {
 public:
  // REQUIRES: the table is well formed, and each term begins at one index only.
  explicit LogTree(const Table& table);

  std::size_t size() const { return entries_.size(); }
  raft::EntryId entry(LogId log) const { return entries_[log]; }
  LogId parent(LogId log) const { return parents_[log]; }
  // The longest prefix that both have.
  LogId common(LogId a, LogId b) const;
  bool is_prefix(LogId prefix, LogId log) const { return common(prefix, log) == prefix; }

  std::size_t servers() const { return logs_.size(); }
  std::size_t majority() const { return servers() / 2 + 1; }
  // An unknown log counts as empty.
  LogId log_of(std::size_t row) const { return logs_[row]; }
  // Whether the row's current term allows it to have taken part in `term`.
  bool reaches(std::size_t row, raft::Term term) const { return terms_[row] >= term; }
  // In ascending order. The last one has no end.
  const std::vector<Period>& periods() const { return periods_; }

 private:
  std::vector<raft::EntryId> entries_;
  std::vector<LogId> parents_;
  std::vector<LogId> logs_;
  std::vector<raft::Term> terms_;
  std::vector<Period> periods_;
};

}  // namespace raftarium::tables
