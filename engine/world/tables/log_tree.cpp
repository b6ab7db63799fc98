#include "tables/log_tree.h"

#include <algorithm>
#include <map>

namespace raftarium::tables {
namespace {

// The order of §5.4.1.
bool is_less_up_to_date(raft::EntryId a, raft::EntryId b) { return !is_up_to_date(a, b); }

}  // namespace

LogTree::LogTree(const Table& table) : entries_(1) {
  constexpr raft::Term kOpen(raft::kNoLimit);
  for (const Row& row : table.rows) {
    for (std::size_t i = 0; i < row.log.size(); ++i) entries_.push_back({row.log[i], raft::Index(i + 1)});
  }
  std::ranges::sort(entries_, is_less_up_to_date);
  entries_.erase(std::ranges::unique(entries_).begin(), entries_.end());
  parents_.resize(size());

  std::map<raft::Term, Period> by_end{{kOpen, {}}};
  for (const Row& row : table.rows) {
    LogId log = 0;
    for (std::size_t i = 0; i < row.log.size(); ++i) {
      const raft::EntryId id{row.log[i], raft::Index(i + 1)};
      const auto next =
          static_cast<LogId>(std::ranges::lower_bound(entries_, id, is_less_up_to_date) - entries_.begin());
      parents_[next] = log;
      Period& period = by_end[id.term];
      if (entries_[log].term != id.term) period.base = log;
      period.tip = std::max(period.tip, next);
      by_end.try_emplace(id.term - 1);
      log = next;
    }
    logs_.push_back(log);
    terms_.push_back(row.term.value_or(kOpen));
    by_end.try_emplace(terms_.back());
  }
  raft::Term before;
  for (const auto& [end, period] : by_end) {
    if (!end.is_zero()) periods_.push_back({before + 1, end, period.base, period.tip});
    before = end;
  }
}

LogId LogTree::common(LogId a, LogId b) const {
  while (a != b) {
    LogId& later = a > b ? a : b;
    later = parents_[later];
  }
  return a;
}

}  // namespace raftarium::tables
