// The table of mistakes, and which of them an answer makes.

#include "classroom/game/mistakes.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/check.h"
#include "base/sort.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/settings.h"

namespace raftarium::classroom {

namespace {

constexpr const char* kCountsOldVotes = "term < currentTerm and not (isReply and isVote)";

// In the order of MistakeKind. Each of the first ten acts like a lost, late or repeated message, or like a restart, and
// Raft's safety depends on none of those (§2).
constexpr std::array<MistakeText, kMistakeKinds> kMistakeTexts{{
    {"You agree to nothing, so it is as if the message were lost. You have to learn the new term from a later "
     "message."},
    {"Stepping down is always safe, as a restart is. The cluster may need another election."},
    {"The term has no leader until you count your votes again, or a new election has to begin."},
    {"You cannot win, because a majority has voted for the leader. Your next election may depose it."},
    {"Rejecting a vote request is always safe. The candidate needs another voter, or another election."},
    {"Your reply carries your own term, in which this vote is allowed. Another candidate may have needed it."},
    {"The leader counts no copy on your server, and has to send its request again."},
    {"The entries stay in your log, and you only apply them later."},
    {"The same request is rejected again, so the follower catches up later."},
    {"The follower skips the entries that it already has, so sending them was wasted work."},

    {"answer requests of a higher term without adopting it", "steps_down",
     "term > currentTerm and isReply"},
    {"go back to an earlier term when they restart", "term_after_restart", "currentTerm - 1",
     "never lowers its term", false},
    {"adopt a higher term, but keep leading", "keeps_leading", "true",
     "always steps down when it adopts a term"},
    {"count votes of an earlier term", "is_stale", kCountsOldVotes,
     "always steps down when it adopts a term", false},
    {"count votes of an earlier term", "is_stale", kCountsOldVotes},
    {"become the leader without a majority", "wins_election", "votes >= servers / 2"},
    {"vote more than once in a term", "may_vote", "true"},
    {"vote for a longer log, even if it ends in an older term", "up_to_date",
     "lastLogIndex > myLastIndex or lastLogTerm > myLastTerm or "
     "(lastLogTerm == myLastTerm and lastLogIndex == myLastIndex)"},
    {"vote for a log that is behind their own", "up_to_date",
     "lastLogTerm >= myLastTerm or lastLogIndex <= myLastIndex"},
    {"accept AppendEntries of an old term", "is_stale", "term < currentTerm and (isReply or isVote)"},
    {"accept AppendEntries without having an entry at prevLogIndex", "log_matches",
     "prevLogIndex > myLastIndex or myPrevTerm == prevLogTerm"},
    {"accept AppendEntries with a wrong prevLogTerm", "log_matches", "prevLogIndex <= myLastIndex"},
    {"keep entries that conflict with the leader's", "truncates", "false"},
    {"keep a conflicting tail if it reaches beyond the request", "truncates",
     "conflict and lastNewIndex >= myLastIndex", "deletes a conflicting tail only as a whole", false},
    {"delete entries without a conflict", "truncates", "true"},
    {"commit entries that the request does not confirm", "follower_commit", "leaderCommit"},
    {"commit entries before the leader does", "follower_commit", "lastNewIndex"},
    {"count AppendEntries replies of an earlier term", "is_stale",
     "term < currentTerm and not (isReply and not isVote)"},
    {"commit an entry before a majority has confirmed it", "may_commit",
     "copies >= servers / 2 and entryTerm == currentTerm"},
    {"commit an entry of an earlier term by counting its copies", "may_commit", "copies > servers / 2"},
}};

// Names the mistake in the answer to one question.
class MistakeFinder {
 public:
  MistakeFinder(const DecisionPoint& point, const sim::Choice& choice)
      : point_(point),
        choice_(choice),
        message_(point.message),
        state_(point.before.hard_state),
        is_stale_(message_.term < state_.term) {}

  // REQUIRES: the answer to `prompt` is wrong.
  MistakeKind in(const Prompt& prompt) const {
    if (prompt.field == &sim::Choice::term) return in_term();
    if (prompt.field == &sim::Choice::role) return in_role();
    if (prompt.field == &sim::Choice::deletes) return in_deletion();
    if (prompt.field == &sim::Choice::commit) return in_commit();
    if (prompt.field == &sim::Choice::next)
      return choice_.next > point_.right.next ? Kind::RetriesSame : Kind::RetriesEarlier;
    return point_.kind == DecisionPoint::Kind::VoteRequest ? in_vote() : in_reply();
  }

 private:
  using Kind = MistakeKind;
  using Role = raft::Role;

  Kind in_term() const {
    if (is_stale_) return Kind::LowersTerm;
    return choice_.accepts == 1 ? Kind::AgreesInOldTerm : Kind::MissesTerm;
  }

  Kind in_role() const {
    const auto role = static_cast<Role>(choice_.role);
    if (role == Role::Follower) return Kind::GivesUp;
    if (message_.term > state_.term && choice_.term == point_.right.term)
      return role == Role::Leader ? Kind::LeadsNewTerm : Kind::CarriesVotesOver;
    if (role != point_.before.soft_state.role)
      return is_stale_ && !message_.reject ? Kind::CountsOldVote : Kind::LeadsEarly;
    if (message_.term > state_.term) return in_term();
    return point_.kind == DecisionPoint::Kind::VoteReply ? Kind::LeadsLate : Kind::KeepsCampaigning;
  }

  // A reply carries currentTerm, so granting a stale request casts a vote in the present term.
  Kind in_vote() const {
    if (choice_.accepts == 0) return Kind::RefusesVote;
    if (message_.term <= state_.term && state_.vote != raft::kNone && state_.vote != message_.from)
      return Kind::VotesTwice;
    const raft::Status& mine = point_.before;
    if (std::pair(message_.log_term, message_.index) >= std::pair(mine.last_term, mine.last_index))
      return Kind::WastesVote;
    return message_.index > mine.last_index ? Kind::VotesForLongerLog : Kind::VotesForLogBehind;
  }

  Kind in_reply() const {
    if (choice_.accepts == 0) return Kind::RejectsMatch;
    if (is_stale_) return Kind::AcceptsOldLeader;
    return message_.index > point_.before.last_index ? Kind::AcceptsGap : Kind::AcceptsOtherTerm;
  }

  Kind in_deletion() const {
    if (point_.right.deletes == 0) return Kind::DeletesNeedlessly;
    return choice_.deletes == 0 ? Kind::KeepsConflict : Kind::KeepsTail;
  }

  Kind in_commit() const {
    if (choice_.commit < point_.right.commit) return Kind::CommitsLate;
    const raft::Index chosen(static_cast<std::uint64_t>(choice_.commit));
    if (point_.kind == DecisionPoint::Kind::Append)
      return chosen > message_.commit ? Kind::CommitsBeforeLeader : Kind::CommitsUnconfirmed;
    if (is_stale_ && chosen <= message_.index) return Kind::CountsOldReply;
    return chosen > point_.on_majority ? Kind::CommitsOnMinority : Kind::CommitsOldTerm;
  }

  const DecisionPoint& point_;
  const sim::Choice& choice_;
  const raft::Message& message_;
  raft::HardState state_;
  bool is_stale_;
};

}  // namespace

const MistakeText& text_of(MistakeKind kind) { return kMistakeTexts.at(static_cast<std::size_t>(kind)); }

bool is_dangerous(MistakeKind kind) { return text_of(kind).rule != nullptr; }

std::vector<MistakeKind> mistakes_in(const DecisionPoint& point, const sim::Choice& choice) {
  std::vector<MistakeKind> mistakes;
  for (const Prompt& prompt : point.prompts) {
    if (!applies(point, prompt, choice) || choice.*prompt.field == point.right.*prompt.field) continue;
    // A question that only a wrong answer raises is part of that mistake. But a leader that should have stepped down
    // does more than miss a term if it commits.
    const bool commits = point.kind == DecisionPoint::Kind::AppendReply &&
                         prompt.field == &sim::Choice::commit &&
                         std::cmp_greater(choice.commit, point.before.hard_state.commit.value());
    if (applies(point, prompt, point.right) || commits)
      mistakes.push_back(MistakeFinder(point, choice).in(prompt));
  }
  mistakes.erase(std::ranges::unique(mistakes).begin(), mistakes.end());
  const auto rank = [](MistakeKind kind) {
    return std::pair(!is_dangerous(kind), text_of(kind).limit != nullptr);
  };
  base::sort_stably(mistakes, [&](MistakeKind a, MistakeKind b) { return rank(a) < rank(b); });
  return mistakes;
}

sim::WorldConfig cluster_that_makes(MistakeKind kind) {
  const MistakeText& mistake = text_of(kind);
  const lab::ChangeableRule* rule = lab::changeable_rule_named(mistake.rule);
  sim::WorldConfig cluster = lab::paper_cluster();
  const bool is_changed = rule != nullptr && lab::change_rule(*rule, mistake.expression, cluster).ok();
  CHECK(is_changed, "not a rule: ", mistake.rule, " = ", mistake.expression);
  return cluster;
}

}  // namespace raftarium::classroom
