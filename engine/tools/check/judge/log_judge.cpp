#include "check/judge/log_judge.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"

namespace raftarium::check {

namespace {

// An entry whose term is not reported may be any entry.
constexpr std::uint64_t kAnyTerm = std::numeric_limits<std::uint64_t>::max();

// The last of `facts` is the event that breaks the rule.
Finding broken_at(Rule rule, std::string why, std::vector<std::size_t> facts, std::uint64_t index) {
  const std::size_t lines = facts.back() + 1;
  return {rule, std::move(why), lines, std::move(facts), index};
}

// 0 if it is unknown.
std::uint64_t committed_term(const ReportedEvent& reported, const ObservedState& before) {
  const auto entry = before.log.find(reported.index);
  return reported.entry.term == 0 && entry != before.log.end() ? entry->second.term : reported.entry.term;
}

}  // namespace

std::optional<Finding> LogJudge::take(std::size_t line, NodeId node, const ReportedEvent& reported,
                                      const ObservedState& before) {
  const Step step{line, node, reported, before};
  std::optional<Finding> finding = judge_indexes(step);
  if (!finding && reported.event == "appended") finding = judge_append(step);
  if (!finding && reported.event == "committed") finding = judge_commit(step);
  if (!finding && reported.is_snapshot()) finding = judge_snapshot(step);
  remember(step);
  return finding;
}

// Many programs keep a placeholder of term 0 at index 0. It is not an entry.
std::optional<Finding> LogJudge::judge_indexes(const Step& step) {
  const ReportedEvent& reported = step.reported;
  if (reported.event != "appended" && reported.event != "committed" && !reported.is_start())
    return std::nullopt;
  const std::vector<ReportedEntry>& entries = reported.entries;
  const bool overflows = entries.size() > reported.index &&
                         entries[entries.size() - static_cast<std::size_t>(reported.index) - 1].term > 0;
  const bool is_entry =
      reported.entry.term > 0 || (reported.event == "committed" && !reported.entry.text.empty());
  if (!overflows && !(reported.index == 0 && is_entry)) return std::nullopt;
  return broken_at(Rule::IndexesFromOne,
                   base::text(server_name(step.node), " reports an entry at index 0 in ", reported.event,
                              ", but indexes start at 1"),
                   {step.line}, 0);
}

std::optional<Finding> LogJudge::judge_append(const Step& step) const {
  const ReportedEvent& reported = step.reported;
  const ObservedState& before = step.before;
  const auto broken = [&](const std::string& what, std::uint64_t index) {
    return broken_at(
        Rule::CommittedEntriesStay,
        base::text(server_name(step.node), what, ", although its commit index is ", before.commit),
        {servers_[step.node.value() - 1].commit_line, step.line}, index);
  };
  if (reported.index < before.commit)
    return broken(base::text(" cuts its log back to index ", reported.index), reported.index + 1);
  const std::size_t count = std::max<std::size_t>(reported.entries.size(), 1);
  for (std::size_t back = count; back-- > 0;) {
    if (back >= reported.index || reported.index - back > before.commit) continue;
    const auto old = before.log.find(reported.index - back);
    const std::uint64_t term =
        reported.entries.empty() ? reported.entry.term : reported.entries[count - 1 - back].term;
    if (old != before.log.end() && old->second.term != 0 && term != 0 && term != old->second.term)
      return broken(base::text(" replaces entry ", old->first), old->first);
  }
  return std::nullopt;
}

std::optional<Finding> LogJudge::judge_commit(const Step& step) const {
  const std::uint64_t index = step.reported.index;
  if (const Mark& restored = servers_[step.node.value() - 1].restored; index < restored.index) {
    return broken_at(Rule::SnapshotsForward,
                     base::text(server_name(step.node), " commits entry ", index,
                                " after it has restored a snapshot up to entry ", restored.index),
                     {restored.line, step.line}, index);
  }
  if (const std::uint64_t last = step.before.commit; hides_log_ && index != last + 1) {
    std::vector<std::size_t> facts{step.line};
    if (last > 0) facts.insert(facts.begin(), servers_[step.node.value() - 1].commit_line);
    return broken_at(Rule::AppliedInOrder,
                     base::text(server_name(step.node), " applies entry ", index,
                                ", but its state machine needs entry ", last + 1, " next"),
                     std::move(facts), index);
  }
  // If only leaders report their appends, nothing is known about the majority.
  if (!step.before.leads() || index <= highest_commit_ || !followers_tell_appends_) return std::nullopt;
  const std::uint64_t term = committed_term(step.reported, step.before);
  std::vector<std::string> holders;
  for (NodeId node(1); node.value() <= servers_.size(); ++node) {
    // A batch may be reported by its last entry alone, so an entry of a later term counts too.
    const auto& held = servers_[node.value() - 1].held;
    const auto reaches = [&](const auto& of_term) { return of_term.second >= index; };
    if (node == step.node || std::any_of(held.lower_bound(term), held.end(), reaches))
      holders.push_back(server_name(node));
  }
  if (2 * holders.size() > servers_.size()) return std::nullopt;
  return broken_at(Rule::MajorityCommits,
                   base::text(server_name(step.node), " commits entry ", index, ", but of the ",
                              servers_.size(), " servers only ", base::listed(holders),
                              holders.size() == 1 ? " has" : " have", " appended it"),
                   {step.line}, index);
}

std::optional<Finding> LogJudge::judge_snapshot(const Step& step) const {
  const ReportedEvent& reported = step.reported;
  const std::uint64_t index = reported.index;
  const std::uint64_t commit = step.before.commit;
  const bool is_taken = reported.event == "snapshot_taken";
  const std::string does = base::text(server_name(step.node), is_taken ? " takes" : " restores",
                                      " a snapshot up to entry ", index);
  if (is_taken && index > commit) {
    return broken_at(Rule::SnapshotOfCommitted, base::text(does, ", but its commit index is ", commit),
                     {step.line}, index);
  }
  if (!is_taken && index < commit) {
    return broken_at(Rule::SnapshotsForward, base::text(does, ", although its commit index is ", commit),
                     {servers_[step.node.value() - 1].commit_line, step.line}, index);
  }
  if (const auto first = commits_.find(index);
      first != commits_.end() && reported.entry.term != 0 && reported.entry.term != first->second.term) {
    return broken_at(
        Rule::SnapshotsAgree,
        base::text(does, " of term ", reported.entry.term, ", but ", server_name(first->second.node),
                   " has committed that entry with term ", first->second.term),
        {first->second.line, step.line}, index);
  }
  const auto first = snapshots_.find(index);
  if (first == snapshots_.end() || reported.state.empty() || reported.state == first->second.state)
    return std::nullopt;
  return broken_at(Rule::SnapshotsAgree,
                   base::text(does, " whose state differs from that in the earlier one of ",
                              server_name(first->second.node)),
                   {first->second.line, step.line}, index);
}

void LogJudge::remember(const Step& step) {
  const ReportedEvent& reported = step.reported;
  Known& known = servers_[step.node.value() - 1];
  const bool restores = reported.event == "snapshot_restored";
  if (reported.event == "appended" || reported.is_start() || restores) {
    const std::uint64_t term =
        reported.entries.empty() ? reported.entry.term : reported.entries.back().term;
    std::uint64_t& held = known.held[term == 0 ? kAnyTerm : term];
    held = std::max(held, reported.index);
  }
  if (reported.event == "appended" && !step.before.leads()) followers_tell_appends_ = true;
  if (restores) known.restored = {reported.index, step.line};
  if ((reported.event == "committed" || restores) && reported.index > step.before.commit) {
    known.commit_line = step.line;
    highest_commit_ = std::max(highest_commit_, reported.index);
  }
  if (reported.event == "committed") {
    if (const std::uint64_t term = committed_term(reported, step.before); term != 0)
      commits_.try_emplace(reported.index, Witness{step.node, step.line, term});
  }
  if (reported.is_snapshot() && !reported.state.empty())
    snapshots_.try_emplace(reported.index, Witness{step.node, step.line, 0, reported.state});
}

}  // namespace raftarium::check
