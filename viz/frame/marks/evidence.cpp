// What a decision rests on: the cells that were compared or changed, and the voters that were counted.

#include <algorithm>
#include <array>

#include "base/text.h"
#include "lab/telling/grounds.h"
#include "raft/inspection.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/marks/step.h"
#include "viz/frame/message_words.h"

namespace raftarium::viz {
namespace {

// A log may have changed since it sent a message, or since the step. Term 0 stands for no entry.
void mark_if_unchanged(const ReplayedStep& step, raft::NodeId server, raft::Index index, std::uint64_t term,
                       DecisionMark& mark) {
  const auto entry = entry_in(step.timeline.world(), server, index);
  if (!index.is_zero() && (entry ? entry->term.value() : 0) == term)
    mark.cells.push_back({server, index, index});
}

void add_comparison(const char* noun, std::uint64_t own, std::uint64_t theirs, bool is_ordered,
                    DecisionMark& mark) {
  if (mark.cells.size() != 2 || (is_ordered && !mark.mistake.empty())) return;  // another order has decided
  if (mark.cells.back().server < mark.server) std::swap(own, theirs);
  const auto side = [&](std::uint64_t value) {
    return value == 0 ? "no entry" : base::text(noun, ' ', value);
  };
  mark.comparison = side(own) + (!is_ordered ? " ≠ " : own < theirs ? " < " : " > ") + side(theirs);
}

// Logs that agree leave nothing in doubt, so they are not marked.
void add_compared_cells(const ReplayedStep& step, DecisionMark& mark) {
  const raft::Decision* vote = step.find(raft::Rule::Vote);
  if (vote == nullptr) vote = step.find(raft::Rule::PreVote);
  if (vote != nullptr) {
    const lab::Ballot ballot(*vote);
    mark.turns_on_vote = vote->rule == raft::Rule::Vote && !ballot.is_free;
    // If only its vote was spent, the logs did not decide.
    if ((!ballot.is_free && ballot.is_up_to_date) || ballot.candidate == ballot.voter) return;
    const raft::EntryId own = ballot.voter;
    const raft::EntryId theirs = ballot.candidate;
    mark_if_unchanged(step, mark.server, own.index, own.term.value(), mark);
    mark_if_unchanged(step, vote->peer, theirs.index, theirs.term.value(), mark);
    if (own.term != theirs.term)
      return add_comparison("term", own.term.value(), theirs.term.value(), true, mark);
    return add_comparison("index", own.index.value(), theirs.index.value(), true, mark);
  }
  const raft::Decision* check = step.find(raft::Rule::AppendConsistency);
  if (check == nullptr) return;
  const std::uint64_t own_term = check->values[2].number;
  const std::uint64_t prev_log_term = check->values[3].number;
  if (own_term == prev_log_term) return;
  mark_if_unchanged(step, mark.server, index_in(*check, 0), own_term, mark);
  mark_if_unchanged(step, check->peer, index_in(*check, 0), prev_log_term, mark);
  add_comparison("term", own_term, prev_log_term, false, mark);
}

// The entries that a rule is about, by their places among its values. The first rule that applies counts.
struct RuleCells {
  raft::Rule rule;
  std::size_t first;
  std::size_t last;
  bool only_if_taken = true;
};
constexpr std::array<RuleCells, 11> kRuleCells{{
    {raft::Rule::AppendNew, 0, 1},
    {raft::Rule::ClientWrite, 0, 0},
    {raft::Rule::NoOp, 0, 0},
    {raft::Rule::Commit, 0, 0, false},
    {raft::Rule::AppendCommit, 3, 3},
    {raft::Rule::HeartbeatCommit, 0, 0},
    {raft::Rule::AppendSucceeded, 1, 1},
    {raft::Rule::AppendFailed, 3, 3},
    {raft::Rule::ReadAfterCommit, 0, 0, false},
    {raft::Rule::ReadConfirm, 0, 0, false},
    {raft::Rule::Apply, 2, 2},
}};

void add_changed_cells(const ReplayedStep& step, DecisionMark& mark) {
  for (const RuleCells& row : kRuleCells) {
    const raft::Decision* decision = step.find(row.rule);
    if (decision == nullptr || (row.only_if_taken && !decision->taken)) continue;
    if (row.rule == raft::Rule::NoOp && step.find(raft::Rule::CountVotes) != nullptr)
      return;  // the votes count
    const raft::Index last = index_in(*decision, row.last);
    if (entry_in(step.timeline.world(), mark.server, last))
      mark.cells.push_back({mark.server, index_in(*decision, row.first), last});
    return;
  }
}

// A decision names only the new voters that it has counted. This tells the same for any voter.
bool was_in_favour(const ReplayedStep& step, const raft::Decision& count, const raft::Status& before,
                   raft::NodeId voter) {
  const raft::Message* reply =
      step.message != nullptr && step.message->from == voter && !step.message->reject ? step.message
                                                                                      : nullptr;
  const auto known = std::ranges::find(before.progress, voter, &raft::ProgressView::id);
  if (count.rule == raft::Rule::Commit) {
    return (reply != nullptr && reply->index >= index_in(count, 0)) ||
           step.after.member(count.node).node().match(voter) >= index_in(count, 0) ||
           (known != before.progress.end() && known->match >= index_in(count, 0));
  }
  if (voter == count.node || reply != nullptr) return true;
  if (count.rule == raft::Rule::CheckQuorum) return known != before.progress.end() && known->recent_active;
  if (count.rule != raft::Rule::ReadConfirm) return contains(before.votes_granted, voter);
  const auto round = raft::oldest_read_round(step.before.member(count.node).node());
  return round && contains(round->confirmed, voter);
}

struct CountingRule {
  raft::Rule rule;
  Counted counted;
  const char* title;
};
constexpr std::array<CountingRule, 5> kCountingRules{{
    {raft::Rule::CountVotes, Counted::Votes, "votes"},
    {raft::Rule::CountPreVotes, Counted::Votes, "pre-votes"},
    {raft::Rule::CheckQuorum, Counted::Heard, ""},
    {raft::Rule::ReadConfirm, Counted::Read, "confirm the leader"},
    {raft::Rule::Commit, Counted::Copies, "confirm "},
}};

const CountingRule* counting_rule(const raft::Decision& decision) {
  const auto row = std::ranges::find(kCountingRules, decision.rule, &CountingRule::rule);
  return row == kCountingRules.end() ? nullptr : &*row;
}

// What follows the count: "confirm entry 3".
std::string title_of_tally(const ReplayedStep& step, const raft::Decision& count,
                           const DecisionMark& mark) {
  const auto& [before, after] = *mark.change;
  std::string title = counting_rule(count)->title;
  if (count.rule == raft::Rule::Commit) {
    const auto entry = entry_in(step.after, mark.server, index_in(count, 0));
    if (!entry) return base::text(title, "entry ", index_in(count, 0));
    title += kept(name_of_entry(view_of_entry(*entry, step.after.config())));
  }
  if (count.rule == raft::Rule::CheckQuorum) {
    const sim::World& now = step.timeline.world();
    const bool has_stopped = std::ranges::any_of(count.counted, [&](raft::NodeId id) {
      return id != mark.server && contains(now.members(), id) &&
             (now.process(id) != sim::ProcessState::Running || !now.network().connected(id, mark.server));
    });
    title = title_of_check_quorum(before);
    if (has_stopped) title.insert(0, "had ");
  }
  const bool has_changed = after.conf_state.voters != before.conf_state.voters ||
                           after.conf_state.voters_outgoing != before.conf_state.voters_outgoing;
  // A joint tally names its halves itself.
  return has_changed && mark.tally.old_voters.none() ? "previous voters " + title : title;
}

// The first count that has succeeded, or else the last one.
void add_tally(const ReplayedStep& step, DecisionMark& mark) {
  const raft::Decision* count = nullptr;
  for (const raft::Decision& one : step.decisions) {
    if (counting_rule(one) != nullptr && (count == nullptr || !count->taken)) count = &one;
  }
  if (count == nullptr || !mark.change) return;
  // A new leader's first entry is not what the step is about.
  if (count->rule == raft::Rule::Commit && !count->taken && step.find(raft::Rule::NoOp) != nullptr) return;
  // A transfer times out on the same tick as CheckQuorum, whose replies would seem to be about it.
  if (count->rule == raft::Rule::CheckQuorum && mark.gist.rule == raft::Rule::AbortTransfer) return;
  // The copies of an earlier entry would seem to be those of the new one.
  const raft::Decision* write = step.find(raft::Rule::ClientWrite);
  if (write != nullptr && count->rule == raft::Rule::Commit && !count->taken &&
      index_in(*count, 0) != index_in(*write, 0))
    return;
  const raft::Status& before = mark.change->before;
  const raft::ConfState& configuration = before.conf_state;
  Tally tally = tally_of(configuration, [&](raft::NodeId id) {
    return contains(configuration.voters, id) ? contains(count->counted, id)
                                              : was_in_favour(step, *count, before, id);
  });
  // The configuration may have changed within the step.
  const bool is_joint = count != &step.decisions.back() && count[1].rule == raft::Rule::JointQuorum;
  if (tally.voters.count() != count->voters || tally.old_voters.any() != is_joint ||
      (is_joint && tally.share(tally.old_voters).have != count[1].values[0].number))
    return;
  const bool is_ballot = count->rule == raft::Rule::CountVotes || count->rule == raft::Rule::CountPreVotes;
  if (is_ballot && step.message != nullptr && count->values[0].number > 0) {
    tally.no = set_of(before.votes_rejected) & ~tally.yes;
    if (step.message->reject) tally.no |= set_of({step.message->from}) & ~tally.yes;
  }
  mark.tally = tally;
  mark.counted = counting_rule(*count)->counted;
  mark.tally_title = title_of_tally(step, *count, mark);
}

}  // namespace

void add_evidence(const ReplayedStep& step, DecisionMark& mark) {
  add_compared_cells(step, mark);
  if (!mark.has_restarted) add_changed_cells(step, mark);
  add_tally(step, mark);
}

}  // namespace raftarium::viz
