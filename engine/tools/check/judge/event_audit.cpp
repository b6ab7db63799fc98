#include "check/judge/event_audit.h"

#include <algorithm>

#include "base/text.h"

namespace raftarium::check {

void EventAudit::take(std::size_t line, NodeId node, const ReportedEvent& reported,
                      const ObservedState& before) {
  if (demands_ == 0 || gap_ || reported.pre_vote || reported.refused) return;
  if (const std::string gap = gap_of(node, reported, before); !gap.empty())
    gap_ = Gap{server_name(node) + gap, {line}};
  if (reported.is_start() && reported.has_term) owe_start_.erase(node);
  if (reported.event == "cast_vote" && reported.peer != node)
    voters_[{reported.term, reported.peer}].insert(node);
  if (reported.event == "leader") has_leader_ = true;
  if (reported.event == "committed") highest_commit_ = std::max(highest_commit_, reported.index);
  const auto has_text = [](const ReportedEntry& entry) { return !entry.text.empty(); };
  has_entry_text_ =
      has_entry_text_ || has_text(reported.entry) || std::ranges::any_of(reported.entries, has_text);
}

std::string EventAudit::gap_of(NodeId node, const ReportedEvent& reported,
                               const ObservedState& before) const {
  const bool leads = reported.event == "leader";
  const bool commits = reported.event == "committed";
  if (!hides_log_ && demands(kDemandStarts) && (leads || commits) && owe_start_.contains(node))
    return " has not reported started with its term since its restart";
  if (leads && demands(kDemandVotes)) return gap_of_leader(node, reported, before);
  if (commits && demands(kDemandLog)) return gap_of_commit(reported, before);
  if (!hides_log_ && demands(kDemandSnapshots) && reported.is_snapshot() && reported.index > 0 &&
      (reported.entry.term == 0 || reported.state.empty()))
    return base::text(" reports ", reported.event, " without ",
                      reported.state.empty() ? "state" : "log_term");
  return {};
}

std::string EventAudit::gap_of_leader(NodeId node, const ReportedEvent& reported,
                                      const ObservedState& before) const {
  if (reported.term == 0) return " reports leader without its term";
  if (hides_log_ || (before.leads() && before.term == reported.term)) return {};
  const std::string leads = base::text(" leads term ", reported.term, ", but ");
  if (before.role != raft::Role::Candidate || before.term != reported.term)
    return leads + "has not reported candidate in that term";
  const auto cast = voters_.find({reported.term, node});
  if (2 * (1 + (cast == voters_.end() ? 0 : cast->second.size())) <= servers_)
    return leads + "no majority has reported cast_vote for it in that term";
  if (2 * before.voters.size() <= servers_) return leads + "has not reported got_vote for a majority";
  return {};
}

// Index 1 may be a placeholder that every server has from the beginning.
std::string EventAudit::gap_of_commit(const ReportedEvent& reported, const ObservedState& before) const {
  for (std::uint64_t index = std::max<std::uint64_t>(before.commit, 1); index++ < reported.index;) {
    if (hides_log_ && index < reported.index)
      return base::text(" commits entry ", reported.index, ", but has not reported entry ", index);
    const auto entry = before.log.find(index);
    if (!hides_log_ && (entry == before.log.end() || entry->second.term == 0)) {
      return base::text(" commits entry ", index, ", but has not reported it with its term in appended",
                        demands(kDemandStarts) ? " or started" : "",
                        demands(kDemandSnapshots) ? ", nor a snapshot_restored that covers it" : "");
    }
  }
  return {};
}

std::optional<EventAudit::Gap> EventAudit::first_gap() const {
  if (gap_) return gap_;
  if (demands(kDemandVotes) && !has_leader_) return Gap{"no server reports leader"};
  if (!demands(kDemandLog)) return std::nullopt;
  if (highest_commit_ <= commit_to_pass_)
    return Gap{"a write completes, but no server reports committed for it"};
  if (!has_entry_text_) return Gap{"no reported entry has its text in the field entry"};
  return std::nullopt;
}

}  // namespace raftarium::check
