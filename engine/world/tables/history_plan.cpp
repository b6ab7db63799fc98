#include "tables/history_plan.h"

#include <algorithm>
#include <utility>

namespace raftarium::tables {

HistoryPlanner::HistoryPlanner(const Table& table) : table_(table), tree_(table) {
  for (std::size_t row = 0; row < tree_.servers(); ++row) final_[row] = tree_.log_of(row);
  open_.push_back({tree_.periods().size(), 0, final_});
}

std::optional<PlannedTerm> HistoryPlanner::undo(const Period& period, LogId base, LogId tip,
                                                ServerLogs& logs) const {
  PlannedTerm term{.term = period.first, .base = base, .tip = tip};
  bool has_leader = false;
  std::size_t votes = 0;
  for (std::size_t row = 0; row < tree_.servers(); ++row) {
    if (!tree_.reaches(row, period.last)) continue;
    if (!has_leader && logs[row] == tip) {
      has_leader = true;
      term.candidate = row;
      logs[row] = base;
    } else if (tree_.is_prefix(logs[row], tip)) {
      term.sent[row] = std::exchange(logs[row], 0);
    }
    votes += logs[row] <= base ? 1 : 0;
  }
  if (!has_leader || votes < tree_.majority()) return std::nullopt;
  return term;
}

bool HistoryPlanner::step() {
  if (plan_ || open_.empty() || seen_.size() >= kMaxPlanStates) return false;
  State state = std::move(open_.back());
  open_.pop_back();
  if (state.periods_left == 0) {
    finish(std::move(state.silent));
    return false;
  }
  if (!seen_.emplace(state.periods_left, state.terms_used, state.logs).second) return true;
  const std::size_t at = state.periods_left - 1;
  const Period& period = tree_.periods()[at];
  if (period.tip != 0 && !undo(period, period.base, period.tip, state.logs)) return true;
  open_.push_back({at, 0, state.logs, state.silent});
  if (period.tip != 0 || state.terms_used > period.last - period.first) return true;
  // A silent leader never hurts an earlier election, so these are tried first, the most up-to-date log before others.
  for (const LogId log : std::set<LogId>(state.logs.begin(), state.logs.end())) {
    ServerLogs before = state.logs;
    if (!undo(period, log, log, before) || before == state.logs) continue;
    open_.push_back({state.periods_left, state.terms_used + 1, before, state.silent});
    open_.back().silent.push_back({at, log});
  }
  return true;
}

std::optional<HistoryPlan> HistoryPlanner::plan_with(const std::vector<SilentLeader>& silent) const {
  HistoryPlan plan;
  ServerLogs logs = final_;
  const auto add = [&](const Period& period, LogId base, LogId tip) {
    const auto term = undo(period, base, tip, logs);
    if (term) plan.push_back(*term);
    return term.has_value();
  };
  for (std::size_t at = tree_.periods().size(); at-- > 0;) {
    const Period& period = tree_.periods()[at];
    if (period.tip != 0 && !add(period, period.base, period.tip)) return std::nullopt;
    for (const SilentLeader& leader : silent) {
      if (leader.period == at && !add(period, leader.log, leader.log)) return std::nullopt;
    }
  }
  std::ranges::reverse(plan);
  for (std::size_t i = 1; i < plan.size(); ++i) plan[i].term = std::max(plan[i].term, plan[i - 1].term + 1);
  return plan;
}

// Keeps only the silent leaders that the table needs.
void HistoryPlanner::finish(std::vector<SilentLeader> silent) {
  for (std::size_t i = 0; i < silent.size();) {
    std::vector<SilentLeader> fewer = silent;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
    const bool is_needed = !plan_with(fewer);
    if (!is_needed) silent = std::move(fewer);
    i = is_needed ? i + 1 : 0;
  }
  HistoryPlan plan = plan_with(silent).value();
  send_early(plan);
  add_voters(plan);
  add_failed_elections(plan);
  plan_ = std::move(plan);
}

// Followers that stay empty until the end make an odd story. Each gets its entries as early as the votes allow.
void HistoryPlanner::send_early(HistoryPlan& plan) const {
  ServerLogs logs{};
  std::vector<std::size_t> votes(plan.size());
  for (std::size_t at = 0; at < plan.size(); ++at) {
    for (std::size_t row = 0; row < tree_.servers(); ++row) {
      votes[at] += tree_.reaches(row, plan[at].term) && logs[row] <= plan[at].base ? 1 : 0;
      if (plan[at].sent[row] != 0) logs[row] = plan[at].sent[row];
    }
    logs[plan[at].candidate] = plan[at].tip;
  }
  for (std::size_t row = 0; row < tree_.servers(); ++row) {
    std::size_t due = 0;
    while (due < plan.size() && plan[due].sent[row] == 0) ++due;
    if (due == plan.size()) continue;
    const LogId wanted = plan[due].sent[row];
    LogId has = 0;
    for (std::size_t at = 0; at <= due; ++at) {
      LogId gets = tree_.common(wanted, plan[at].tip);
      for (std::size_t later = at + 1; later <= due; ++later) {
        const bool is_needed = votes[later] == tree_.majority() && has <= plan[later].base;
        while (is_needed && gets > plan[later].base) gets = tree_.parent(gets);
      }
      plan[at].sent[row] = gets > has ? gets : 0;
      for (std::size_t later = at + 1; later <= due; ++later)
        votes[later] -= has <= plan[later].base && gets > plan[later].base ? 1 : 0;
      has = std::max(has, gets);
    }
  }
}

void HistoryPlanner::add_voters(HistoryPlan& plan) const {
  ServerLogs logs{};
  for (PlannedTerm& term : plan) {
    for (std::size_t row = 0; row < tree_.servers(); ++row) {
      if (row != term.candidate && tree_.reaches(row, term.term) && logs[row] <= term.base)
        term.voters.push_back(row);
      if (term.sent[row] != 0) logs[row] = term.sent[row];
    }
    logs[term.candidate] = term.tip;
  }
}

// A current term that no leader has is the trace of an election without a winner.
void HistoryPlanner::add_failed_elections(HistoryPlan& plan) const {
  for (std::size_t row = 0; row < tree_.servers(); ++row) {
    const raft::Term term = table_.rows[row].term.value_or(raft::Term());
    const auto next = std::ranges::find_if(plan, [&](const PlannedTerm& one) { return one.term >= term; });
    if (term.is_zero() || (next != plan.end() && next->term == term)) continue;
    const LogId log = tree_.log_of(row);
    plan.insert(next, {term, row, tree_.servers() == 1, log, log});  // a lone server cannot lose
  }
}

}  // namespace raftarium::tables
