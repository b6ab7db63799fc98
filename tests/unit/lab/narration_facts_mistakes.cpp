// Checks of the sentences about decisions that bug switches have changed. They never read World::mistakes().

#include <algorithm>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

using raft::Bug;
using Sent = raft::MessageType;
using Logged = std::pair<std::uint64_t, std::uint64_t>;  // the term and index of an entry

// The bug must be switched on. If the member went through states that neither world shows, nothing else is known.
template <Bug kBug>
bool blamed(const Said& s, bool (*holds)(const Said&)) {
  if (!s.after.config().bugs.contains(kBug)) return false;
  const bool is_from_earlier_step = s.line.time_us < s.after.now_us();
  return ended(s, s.who()) || caught_up(s, s.who()) || is_from_earlier_step || holds(s);
}

// The second sentence of a line states the rule that this bug breaks.
template <Bug kBug>
bool is_rule_of(const Said& s) {
  return s.line.what.starts_with("BUG: ") && s.after.config().bugs.contains(kBug);
}

bool has_changed_rules(const Said& s) { return s.after.config().changed_rules != nullptr; }

// The message that the member has received in this step from the second member of the sentence, or null.
const raft::Message* received_by(const Said& s) {
  for (const sim::Event& event : s.after.events()) {
    if (event.kind == sim::Event::Kind::Delivered && event.node == s.who() && event.peer == s.who(1))
      return &s.before.flights().at(event.message_id).message;
  }
  return nullptr;
}

bool has_received(const Said& s, Sent type, const std::function<bool(const raft::Message&)>& is) {
  const raft::Message* message = received_by(s);
  return message != nullptr && message->type == type && is(*message);
}

bool was_asked_for_vote(const Said& s, const std::function<bool(const raft::Message&)>& is) {
  return has_received(s, Sent::MsgVote, is) || has_received(s, Sent::MsgPreVote, is);
}

bool has_sent_to_peer(const Said& s, Sent type) {
  return std::ranges::any_of(s.after.events(), [&](const sim::Event& event) {
    const bool leaves = event.kind == sim::Event::Kind::Sent || event.kind == sim::Event::Kind::Lost;
    return leaves && event.node == s.who() && event.peer == s.who(1) && event.message_type == type;
  });
}

Logged log_end_of(const sim::World& world, NodeId node) {
  return {status(world, node).last_term.value(), status(world, node).last_index.value()};
}
Logged log_end_in(const raft::Message& request) {
  return {request.log_term.value(), request.index.value()};
}

std::uint64_t commit_after(const Said& s) { return status(s.after, s.who()).hard_state.commit.value(); }
bool is_leader_now(const Said& s) { return role(s.after, s.who()) == raft::Role::Leader; }
bool is_or_was_joint(const Said& s) {
  return !status(s.before, s.who()).conf_state.voters_outgoing.empty() ||
         !status(s.after, s.who()).conf_state.voters_outgoing.empty();
}
bool is_syncing(const Said& s) { return s.after.sync_ends_us(s.who()).has_value(); }

bool grants_to_older_log(const Said& s, Logged theirs, Logged own) {
  return log_end_of(s.before, s.who()) == own && theirs < own &&
         was_asked_for_vote(
             s,
             [&](const raft::Message& request) {
               return theirs.second == 0 ? request.index.is_zero() : log_end_in(request) == theirs;
             });
}

// Whether the leader's progress of the second member is as `is` says.
bool has_progress(const Said& s, const std::function<bool(const raft::ProgressView&)>& is) {
  const raft::Status leader = status(s.after, s.who());
  const raft::ProgressView* peer = progress(leader, s.who(1));
  return peer != nullptr && is(*peer);
}

bool takes_half(const Said& s) {
  const raft::ConfState voters = status(s.before, s.who()).conf_state;
  return is_or_was_joint(s) || (voters.voters.size() == s.n(1) && 2 * s.n() == s.n(1));
}

bool is_inside_lease(const Said& s) {
  return s.before.config().of(s.who()).check_quorum &&
         was_asked_for_vote(
             s, [&](const raft::Message& request) { return request.term > term(s.before, s.who()); });
}

// `BUG_CHECK(Name, condition)`: a check of a sentence about Bug::Name. The condition may use `s`.
#define BUG_CHECK(name, ...)                                                                            \
  [](const Said& said) {                                                                                \
    return blamed<Bug::name>(said, []([[maybe_unused]] const Said& s) -> bool { return __VA_ARGS__; }); \
  }

const Sentence kMistakeSentences[] = {
    {"BUG: {S} commits entry {n} of the older term {n} by counting replicas.",
     BUG_CHECK(OldTermCommits, commit_after(s) >= s.n() && s.n(1) < term(s.after, s.who()).value() &&
                                   term_at(s.before, s.who(), s.n()).value() == s.n(1))},
    {"A leader counts replicas only for entries of its own term (§5.4.2).",
     is_rule_of<Bug::OldTermCommits>},
    {"BUG: {S} does not persist its vote for {S} in term {n}.",
     BUG_CHECK(VoteNotPersisted, term(s.after, s.who()).value() == s.n() &&
                                     s.after.member(s.who()).storage().hard_state().vote == raft::kNone)},
    {"A vote must survive a restart (§5.1).", is_rule_of<Bug::VoteNotPersisted>},
    {"BUG: {S} forgets its vote for {S} in term {n}.",
     BUG_CHECK(VoteForgotten, term(s.after, s.who()).value() == s.n() &&
                                  status(s.after, s.who()).hard_state.vote != s.who(1))},
    {"A vote holds for the whole term (§5.2).", is_rule_of<Bug::VoteForgotten>},
    {"BUG: {S} grants {S} its {*} in term {n}, although it has voted for {S}.",
     BUG_CHECK(SecondVote,
               s.who(1) != s.who(2) && status(s.before, s.who()).hard_state.vote == s.who(2) &&
                   was_asked_for_vote(s, [&](const raft::Message& m) { return m.term.value() == s.n(); }))},
    {"BUG: {S} grants {S} its {*} in term {n}, although it follows {S}.",
     BUG_CHECK(SecondVote, status(s.before, s.who()).soft_state.leader == s.who(2) &&
                               term(s.before, s.who()).value() == s.n())},
    {"A server votes for at most one candidate per term (§5.2).", is_rule_of<Bug::SecondVote>},
    {"BUG: {S} grants {S} its {*}, although the candidate's log is empty and its own ends at "
     "entry {n} of term {n}.",
     BUG_CHECK(LogNotCompared, grants_to_older_log(s, {0, 0}, {s.n(1), s.n()}))},
    {"BUG: {S} grants {S} its {*}, although the candidate's log ends at entry {n} of term {n} "
     "and its own ends at entry {n} of term {n}.",
     BUG_CHECK(LogNotCompared, grants_to_older_log(s, {s.n(1), s.n()}, {s.n(3), s.n(2)}))},
    {"A server must reject a candidate whose log is less up to date than its own (§5.4.1).",
     is_rule_of<Bug::LogNotCompared>},
    {"BUG: {S} counts {S}'s vote reply from term {n} in term {n}.",
     BUG_CHECK(LateVotesCount, s.n() < s.n(1) && term(s.before, s.who()).value() == s.n(1) &&
                                   role(s.before, s.who()) == raft::Role::Candidate)},
    {"A reply from an older term must be ignored (§5.1).", is_rule_of<Bug::LateVotesCount>},
    {"BUG: {S} treats {n} of {n} votes as a majority.",
     BUG_CHECK(HalfIsEnough, takes_half(s))},
    {"A candidate needs more than half of the voters (§5.2).", is_rule_of<Bug::HalfIsEnough>},
    {"BUG: {S} sends {S} its vote before the vote is durable.",
     BUG_CHECK(AckBeforeSync, is_syncing(s) && has_sent_to_peer(s, Sent::MsgVoteResp))},
    {"BUG: {S} sends {S} an acknowledgement of entry {n} before its sync has completed.",
     BUG_CHECK(AckBeforeSync, is_syncing(s) && has_sent_to_peer(s, Sent::MsgAppResp))},
    {"A reply must wait for the sync (§5.1).", is_rule_of<Bug::AckBeforeSync>},
    {"BUG: {S} truncates its log after index {n}, although {S}'s AppendEntries "
     "does not conflict "
     "with them.",
     BUG_CHECK(StaleAppendTruncates, log_end_of(s.before, s.who()).second > s.n() &&
                                         log_end_of(s.after, s.who()).second == s.n())},
    {"A follower truncates its log only at a conflict (§5.3).", is_rule_of<Bug::StaleAppendTruncates>},
    {"BUG: {S} accepts a read before it has committed an entry of term {n}.",
     BUG_CHECK(ReadBeforeCommit,
               is_leader_now(s) &&
                   term_at(s.before, s.who(), status(s.before, s.who()).hard_state.commit.value()).value() <
                       s.n())},
    {"Until then, a leader does not know which entries are committed (§8).",
     is_rule_of<Bug::ReadBeforeCommit>},
    {"BUG: {S} serves a read without confirming that it still leads.",
     BUG_CHECK(ReadWithoutQuorum, is_leader_now(s))},
    {"A leader must first hear from a majority, because it may have been replaced (§8).",
     is_rule_of<Bug::ReadWithoutQuorum>},
    {"BUG: {S} commits entry {n}, because it counts old and new voters together.",
     BUG_CHECK(JointUnion, is_or_was_joint(s) && commit_after(s) >= s.n())},
    {"BUG: {S} does not commit entry {n}, because it counts old and new voters together.",
     BUG_CHECK(JointUnion,
               is_or_was_joint(s) && status(s.before, s.who()).hard_state.commit.value() < s.n())},
    {"BUG: {S} wins its {*}, because it counts old and new voters together.",
     BUG_CHECK(JointUnion, is_or_was_joint(s) && role(s.after, s.who()) != raft::Role::Follower)},
    {"BUG: {S} misjudges its {*}, because it counts old and new voters together.",
     BUG_CHECK(JointUnion, is_or_was_joint(s) && role(s.before, s.who()) != raft::Role::Leader)},
    {"A joint configuration needs one majority of the old voters and one of the new voters (§6).",
     is_rule_of<Bug::JointUnion>},
    {"BUG: {S} accepts a configuration change as entry {n}, although {*}.",
     BUG_CHECK(ConfChangesInFlight, log_end_of(s.before, s.who()).second < s.n() &&
                                        log_end_of(s.after, s.who()).second >= s.n())},
    {"A leader must check each change, and accept one at a time (dissertation §4.1).",
     is_rule_of<Bug::ConfChangesInFlight>},
    {"BUG: {S} saves a snapshot of entry {n} without that entry's effect.",
     BUG_CHECK(AppliedIndexApart,
               s.after.member(s.who()).storage().snapshot().snapshot->index.value() >= s.n())},
    {"The applied index and the store must be saved together.", is_rule_of<Bug::AppliedIndexApart>},
    {"BUG: {S} keeps its old vote for {S} in term {n}.",
     BUG_CHECK(VoteKept, term(s.before, s.who()).value() < s.n() &&
                             status(s.before, s.who()).hard_state.vote == s.who(1))},
    {"Each new term begins without a vote (§5.2).", is_rule_of<Bug::VoteKept>},
    {"It believes that it has no vote left in term {n}.",
     [](const Said& s) {
       return (caught_up(s, s.line.node) || ended(s, s.line.node)) &&
              s.after.config().bugs.contains(raft::Bug::VoteKept);
     }},
    {"BUG: {S} denies {S} its {*}, although their logs are equally up to date.",
     BUG_CHECK(EqualLogRefused, was_asked_for_vote(s,
                                                   [&](const raft::Message& m) {
                                                     return log_end_in(m) == log_end_of(s.before, s.who());
                                                   }))},
    {"A log that is as up to date as the voter's is enough (§5.4.1).", is_rule_of<Bug::EqualLogRefused>},
    {"BUG: {S} commits entry {n} by counting its own copy, which is not durable yet.",
     BUG_CHECK(OwnNotDurable, is_syncing(s) && commit_after(s) >= s.n())},
    {"A leader's own copy counts only after its sync (dissertation §10.2.1).",
     is_rule_of<Bug::OwnNotDurable>},
    {"BUG: {S} keeps its entry {n} of term {n}, although {S} sends one of term {n}.",
     BUG_CHECK(ConflictKept, s.n(1) != s.n(2) && term_at(s.before, s.who(), s.n()).value() == s.n(1) &&
                                 received_by(s) != nullptr)},
    {"A follower must replace entries that conflict with the leader's (§5.3).",
     is_rule_of<Bug::ConflictKept>},
    {"BUG: {S} tells {S} to commit entry {n}, which {S} has not acknowledged.",
     BUG_CHECK(CommitNotClamped, has_sent_to_peer(s, Sent::MsgHeartbeat) && commit_after(s) >= s.n())},
    {"BUG: {S} commits entry {n}, which {S}'s AppendEntries does not cover.",
     BUG_CHECK(CommitNotClamped, commit_after(s) == s.n() && has_received(s, Sent::MsgApp,
                                                                          [&](const raft::Message& m) {
                                                                            return m.index.value() +
                                                                                       m.entries.size() <
                                                                                   s.n();
                                                                          }))},
    {"A follower may commit only entries that are known to match the leader's (§5.3).",
     is_rule_of<Bug::CommitNotClamped>},
    {"BUG: {S} concludes from a rejection that {S} has its log up to entry {n}.",
     BUG_CHECK(
         MatchFromHint,
         has_received(s, Sent::MsgAppResp, [](const raft::Message& m) { return m.reject; }) &&
             has_progress(s, [&](const raft::ProgressView& peer) { return peer.match.value() == s.n(); }))},
    {"Only a successful AppendEntries shows that logs match (§5.3).", is_rule_of<Bug::MatchFromHint>},
    {"BUG: {S} accepts an outdated reply that {S} sent in term {n}.",
     BUG_CHECK(StaleAnswerCounts, s.who() == s.who(1) || has_received(s, Sent::MsgAppResp,
                                                                      [&](const raft::Message& m) {
                                                                        return m.term.value() == s.n();
                                                                      }))},
    {"Such a reply is about entries that may have been replaced, and must be ignored (§5.1).",
     is_rule_of<Bug::StaleAnswerCounts>},
    {"BUG: {S} retries from index {n}, although {S} has rejected that.",
     BUG_CHECK(ProbeStaysPut, has_received(s, Sent::MsgAppResp,
                                           [&](const raft::Message& m) {
                                             return m.reject && m.index.value() + 1 == s.n();
                                           }))},
    {"After a rejection, a leader must decrement nextIndex (§5.3).", is_rule_of<Bug::ProbeStaysPut>},
    {"BUG: {S} keeps its in-flight window to {S} full after the acknowledgement of entry {n}.",
     BUG_CHECK(WindowNotFreed, !is_leader_now(s) || has_progress(s,
                                                                 [&](const raft::ProgressView& peer) {
                                                                   return peer.inflight_full &&
                                                                          peer.match.value() == s.n();
                                                                 }))},
    {"An acknowledged AppendEntries must make room for the next one.", is_rule_of<Bug::WindowNotFreed>},
    {"BUG: {S} moves to term {n} because of {S}'s PreVote.",
     BUG_CHECK(PreVoteRaisesTerm,
               term(s.before, s.who()).value() < s.n() && term(s.after, s.who()).value() == s.n() &&
                   has_received(s, Sent::MsgPreVote, [](const raft::Message&) { return true; }))},
    {"A PreVote request must not change its receiver's term (dissertation §9.6).",
     is_rule_of<Bug::PreVoteRaisesTerm>},
    {"BUG: {S} ignores {S}'s PreVote instead of replying with term {n}.",
     BUG_CHECK(PreVoteNotTold,
               !has_sent_to_peer(s, Sent::MsgPreVoteResp) &&
                   has_received(s, Sent::MsgPreVote,
                                [&](const raft::Message& m) { return m.term.value() < s.n(); }))},
    {"A pre-candidate with an older term must learn the newer one.", is_rule_of<Bug::PreVoteNotTold>},
    {"BUG: {S} considers {S}'s vote request, although it has just restarted or changed its term.",
     BUG_CHECK(VoteInsideLease,
               is_inside_lease(s) && status(s.before, s.who()).soft_state.leader == raft::kNone)},
    {"BUG: {S} considers {S}'s vote request, although it believes that {S} leads.",
     BUG_CHECK(VoteInsideLease,
               is_inside_lease(s) && status(s.before, s.who()).soft_state.leader == s.who(2))},
    {"While a leader's lease may last, vote requests must be ignored (dissertation §4.2.3).",
     is_rule_of<Bug::VoteInsideLease>},
    {"BUG: {S} becomes the leader of term {n} without appending a no-op entry.",
     BUG_CHECK(NoOwnEntry,
               term(s.after, s.who()).value() == s.n() && log_end_of(s.after, s.who()).first < s.n())},
    {"Entries of older terms commit only with an entry of the leader's own term (§5.4.2).",
     is_rule_of<Bug::NoOwnEntry>},
    {"BUG: {S} requests votes in term {n} before that term is on its disk.",
     BUG_CHECK(CampaignBeforeSync, is_syncing(s) && term(s.before, s.who()).value() < s.n() &&
                                       term(s.after, s.who()).value() >= s.n())},
    {"After a power failure, it could win the same term again (§5.1).",
     is_rule_of<Bug::CampaignBeforeSync>},
    // changed_rules_test.cpp checks what these say about the rule.
    {"CHANGED RULE: {*}.", has_changed_rules},
    {"The rule is now: {*}. The paper's: {*} ({*}).", has_changed_rules},
    {"A changed rule may be the cause. Compare this run with the paper's rules.", has_changed_rules},
};

#undef BUG_CHECK

}  // namespace

std::span<const Sentence> of_mistakes() { return kMistakeSentences; }

}  // namespace raftarium::lab::facts
