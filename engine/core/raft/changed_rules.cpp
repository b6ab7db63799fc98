// ChangedRules: the rules as a RuleHook answers them, which is a learner's expression or a player's choice. It limits
// each answer to what a server can do (rule_hook.h). Some answers ask for more than any handler does, such as stepping
// down within a term, and those are carried out here.
//
// So these overrides are not pure, and depend on the order of the questions: is_stale() comes first for each message,
// and resets_timer() last for each request. A handler must keep that order.

#include <algorithm>

#include "raft/bug_switches.h"

namespace raftarium::raft {

class ChangedRules final : public BugSwitches {
 public:
  using BugSwitches::BugSwitches;

  // Terms, the vote and the election timer.

  // This is the first question about each message.
  bool is_stale(const Message& message, Term current_term) const override {
    const bool is_ruled = kOfFigure2.contains(message.type) && message.from != core_.id();
    const bool from_leader = kLeaderRequests.contains(message.type);
    const std::size_t replies = core_.messages_after_append_.size();
    arrival_ = {is_ruled, from_leader, core_.role_, message.from, current_term, core_.vote_, replies};
    if (!is_ruled) return BugSwitches::is_stale(message, current_term);
    if (!holds(Condition::IsStale, message.term < current_term, message.from,
               {message.term, current_term, is_response(message.type), kOfVotes.contains(message.type)}))
      return false;
    arrival_.is_ruled = !is_response(message.type);  // the hook has no more say about a stale reply
    return !counts_stale_reply(message);
  }

  bool steps_down(const Message& message, Term current_term) const override {
    const bool is_newer = BugSwitches::steps_down(message, current_term);
    if (!arrival_.is_ruled) return is_newer;
    const bool leads = core_.role_ == Role::Leader;
    // A candidate yields to the leader of its term by another rule.
    const bool can_step_down =
        is_newer || leads || (core_.role_ != Role::Follower && !arrival_.from_leader);
    if (can_step_down && holds(Condition::StepsDown, is_newer, message.from,
                               {message.term, current_term, is_response(message.type),
                                kOfVotes.contains(message.type), leads})) {
      if (is_newer) return !(leads && leads_on_in_term_of(message));
      core_.become_follower(current_term, kNone);
    }
    if (hook().answers(Condition::ClearsVote))
      core_.vote_ = hook_clears_vote(current_term, current_term) ? kNone : arrival_.vote;
    return false;
  }

  bool clears_vote(Term new_term, Term old_term) const override {
    if (arrival_.is_ruled && new_term > old_term && hook().answers(Condition::ClearsVote))
      return hook_clears_vote(new_term, old_term);
    return BugSwitches::clears_vote(new_term, old_term);
  }

  // This is the last question about each request.
  bool resets_timer(const Message& request, Contact contact) const override {
    const bool standard = BugSwitches::resets_timer(request, contact);
    if (!arrival_.is_ruled) return standard;
    const std::vector<Message>& replies = core_.messages_after_append_;
    const bool has_replied = replies.size() > arrival_.replies;
    const bool accepted = contact.from_current_leader && has_replied && !replies.back().reject;
    if (has_replied && request.type == MessageType::MsgApp) {
      if (accepted) note_size_in_reply(request);
      if (!accepted) go_on_after_rejection(request, !contact.from_current_leader);
    }
    if (arrival_.role == Role::Leader) return standard;
    const bool resets = holds(Condition::ResetsTimer, standard, request.from,
                              {contact.from_current_leader, accepted, kOfVotes.contains(request.type),
                               contact.vote_granted, core_.term_, arrival_.term});
    if (standard && !resets) core_.draw_election_timeout();  // so that later timeouts stay the same
    return resets;
  }

  // Elections.

  bool starts_election(Role role) const override {
    if (role == Role::Leader || !core_.promotable()) return Rules::starts_election(role);
    if (holds(Condition::StartsElection, true, kNone, {role != Role::Follower, core_.vote_, core_.id()}))
      return true;
    core_.report(&Reporter::candidacy, Refusal::None);  // the timeout is an event all the same
    core_.restart_election_timer();
    return false;
  }

  Ballot decide_vote(const Message& request, const Voter& voter) const override {
    const Ballot standard = BugSwitches::decide_vote(request, voter);
    const Ruling log = consult(Condition::UpToDate, standard.is_up_to_date, request.from,
                               {request.log_term, request.index, voter.last.term, voter.last.index,
                                core_.log_.committed(), voter.voted_for});
    Ballot ballot{standard.may_vote, log.answer != 0};
    if (request.type == MessageType::MsgVote) {  // a pre-vote spends no vote
      const Ruling vote =
          consult(Condition::MayVote, standard.may_vote, request.from, {voter.voted_for, request.from});
      ballot.may_vote = vote.answer != 0;
      tell(vote, ballot.granted() != standard.granted());
    }
    tell(log, ballot.granted() != standard.granted());
    return ballot;
  }

  VoteResult election_result(const Tracker& tracker) const override {
    if (!hook().answers(Condition::WinsElection)) return BugSwitches::election_result(tracker);
    return tell(consult_voters(Condition::WinsElection, {})) ? conclude(VoteResult::Won)
                                                             : VoteResult::Pending;
  }

  // AppendEntries.

  bool log_matches(const RaftLog& log, const Message& request) const override {
    const bool standard = BugSwitches::log_matches(log, request);
    return holds(Condition::LogMatches, standard, request.from,
                 {request.index, request.log_term, log.last_index(), log.term_or_zero(request.index),
                  request.entries.size()});
  }

  Index first_conflict(const RaftLog& log, const Message& request) const override {
    const Index last = log.last_index();
    const Index end = std::min(last_new_index(request), last);
    Index kept = std::max(request.index, log.committed());
    while (kept < end && log.matches(request.entries[kept - request.index].id())) ++kept;
    const bool conflicts = kept < end;
    const Index last_kept = std::max(kept, log.first_index());
    if (!conflicts && last <= last_kept) return {};
    if (!holds(Condition::Truncates, conflicts, request.from,
               {conflicts, request.entries.size(), last_new_index(request), last}))
      return {};
    if (conflicts) return note_deletion(kept + 1);
    note_deletion(last_kept + 1);
    // Storage truncates only by overwriting, so the last entry that stays is written again.
    const Entries again = log.slice(last_kept, last_kept + 1, kNoLimit).entries;
    core_.log_.tail().truncate_to(last_kept);
    core_.log_.tail().append(again);
    return {};
  }

  // Without the consistency check, entries can begin beyond the log. It has no gaps, so they move up.
  Entries new_entries(const Message& request, Index last_index) const override {
    if (request.index <= last_index) return Rules::new_entries(request, last_index);
    std::vector<Entry> moved(request.entries.begin(), request.entries.end());
    for (Entry& entry : moved) entry.index = ++last_index;
    return moved;
  }

  Index follower_commit(const Message& request, Index leader_commit, Index commit_index) const override {
    const Index mistaken = has(Bug::CommitNotClamped)
                               ? BugSwitches::follower_commit(request, leader_commit, commit_index)
                               : commit_index;
    if (leader_commit <= commit_index && !hook().answers_every_commit()) return mistaken;
    const Index last = core_.log_.last_index();
    const Index standard = std::min(leader_commit, last_new_index(request));
    const Ruling ruling = consult(Condition::FollowerCommit, standard, request.from,
                                  {leader_commit, last_new_index(request), last});
    return std::max(mistaken, tell_index(ruling, commit_index, last));
  }

  // The hook has no say about the leader's own copy, or about the reply to a snapshot.
  Index match_index(const Message& reply) const override {
    if (reply.reject_hint.is_zero() || !hook().answers(Condition::MatchIndex)) return reply.index;
    const Progress& peer = sender_of(reply);
    const std::uint64_t entries = std::min(reply.reject_hint - 1, reply.index).value();
    const Index last = core_.log_.last_index();
    const Ruling ruling = consult(Condition::MatchIndex, reply.index, peer.id,
                                  {reply.index - entries, entries, peer.next, last, peer.match});
    return tell_index(ruling, peer.match, std::max({peer.match, reply.index, last}));
  }

  // Retrying at once from the same nextIndex, or a higher one, would loop at the speed of the network.
  bool retries(const Message& rejection, Index old_next) const override {
    Progress& peer = sender_of(rejection);
    const Index last = core_.log_.last_index();
    const Ruling ruling = consult(Condition::NextIndex, peer.next, peer.id, {old_next, peer.match, last});
    peer.next = tell_index(ruling, Index(1), last + 1);
    return peer.next < old_next && BugSwitches::retries(rejection, old_next);
  }

  // Figure 2 looks for the highest N.
  Index leader_commit(const Tracker& tracker, const RaftLog& log, Term current_term) const override {
    const Index end = end_of_search(log);
    if (!hook().answers(Condition::MayCommit) && end == log.last_index())
      return BugSwitches::leader_commit(tracker, log, current_term);
    // The first entry that the paper's rule would commit, or else the last one tried.
    std::optional<Ruling> refused;
    for (Index n = end; n > log.committed(); n = next_to_try(log, n)) {
      const Ruling ruling = consult_voters(Condition::MayCommit, entry_at(n));
      if (ruling.answer != 0) {
        if (refused && refused->differs()) tell(*refused);
        tell(ruling, !refused || !refused->differs());
        return n;
      }
      if (!refused || !refused->differs()) refused = ruling;
    }
    if (refused) tell(*refused);
    return log.committed();
  }

  bool installs_snapshot(const RaftLog& log, const Snapshot& snapshot) const override {
    const bool installs =
        holds(Condition::InstallsSnapshot, Rules::installs_snapshot(log, snapshot), core_.leader_,
              {snapshot.index, snapshot.term, log.last_index(), log.term_or_zero(snapshot.index)});
    if (installs) note_deletion(snapshot.index + 1);
    return installs;
  }

 private:
  using Operands = Reporter::Operands;
  static constexpr MessageTypes kOfVotes{MessageType::MsgVote, MessageType::MsgVoteResp};
  static constexpr MessageTypes kOfFigure2{MessageType::MsgVote, MessageType::MsgVoteResp,
                                           MessageType::MsgApp, MessageType::MsgAppResp,
                                           MessageType::MsgSnap};

  const RuleHook& hook() const { return *core_.config_.hook; }

  bool hook_clears_vote(Term new_term, Term old_term) const {
    return arrival_.vote != kNone &&
           holds(Condition::ClearsVote, new_term > old_term, arrival_.from,
                 {new_term, old_term, arrival_.from_leader, arrival_.role == Role::Candidate});
  }

  // Returns whether the leader has adopted the message's higher term without stepping down.
  bool leads_on_in_term_of(const Message& message) const {
    if (core_.is_held_off(message) ||
        !holds(Condition::KeepsLeading, false, message.from,
               {message.term, arrival_.term, is_response(message.type), kOfVotes.contains(message.type)}))
      return false;
    core_.set_term(message.term);
    if (clears_vote(message.term, arrival_.term)) core_.vote_ = kNone;
    return true;
  }

  // The caller of an RPC still has its arguments when the reply arrives. Here the reply must carry them.
  void note_size_in_reply(const Message& request) const {
    if (hook().answers(Condition::MatchIndex))
      core_.messages_after_append_.back().reject_hint = Index(request.entries.size() + 1);
  }

  // The steps of AppendEntries that follow a "reply false". The reply stays a rejection.
  void go_on_after_rejection(const Message& request, bool was_stale) const {
    RaftLog& log = core_.log_;
    if (core_.role_ != Role::Follower || request.index + 1 < log.first_index()) return;
    const LogEnds before{log.last_index(), log.committed()};
    const auto stops = [&](bool for_term) {
      return consult(Condition::StopsAfterRejection, true, request.from,
                     {for_term, request.index, request.entries.size(), before.last});
    };
    Ruling ruling = stops(was_stale);
    // After step 1 comes the consistency check, which can fail too.
    if (was_stale && ruling.answer == 0 && !log_matches(log, request)) ruling = stops(false);
    if (ruling.answer != 0) {
      tell(ruling);
      return;
    }
    const Index leader_commit = core_.announced_commit(request);
    const Index conflict = first_conflict(log, request);
    if (!conflict.is_zero()) log.truncate_from(conflict);
    log.append(new_entries(request, log.last_index()));
    log.commit_to(follower_commit(request, leader_commit, before.commit));
    tell(ruling, !conflict.is_zero() || log.last_index() != before.last || log.committed() > before.commit);
    core_.report(&Reporter::log_updated, request, before, conflict);
  }

  // The last entry below `n` that has another term or more copies, or else commitIndex. Those between get the same
  // answers as `n`.
  Index next_to_try(const RaftLog& log, Index n) const {
    const Term term = log.term_or_zero(n);
    Index next = log.committed();
    for (const Progress& peer : core_.tracker_.progress) {
      if (peer.match < n) next = std::max(next, peer.match);
    }
    for (Index same = n; same - next > 1;) {
      const Index middle = next + (same - next) / 2;
      (log.term_or_zero(middle) == term ? same : next) = middle;
    }
    return next;
  }

  // The last entry that a search for N reaches, if it goes up from commitIndex.
  Index end_of_search(const RaftLog& log) const {
    if (!hook().answers(Condition::ContinuesSearch)) return log.last_index();
    std::optional<Ruling> deciding;  // the lowest stop, if there is one
    bool could_commit = false;       // an entry from `n` on
    bool misses_commit = false;
    for (Index n = log.last_index(); n > log.committed();) {
      if (!could_commit) {
        // The paper's answer counts too, or two changes that each prevent the commit would hide each other.
        const Ruling commit = consult_voters(Condition::MayCommit, entry_at(n));
        could_commit = commit.answer != 0 || commit.standard != 0;
      }
      n = next_to_try(log, n);
      const Ruling ruling = consult_voters(Condition::ContinuesSearch, entry_at(n + 1));
      if (!deciding || ruling.answer == 0) deciding = ruling;
      if (ruling.answer == 0) misses_commit = could_commit;
    }
    return !deciding || tell(*deciding, misses_commit) ? log.last_index() : deciding->index - 1;
  }

  // Puts a question to the hook, if it answers that condition.
  Ruling consult(Condition condition, Operand standard, NodeId peer, Operands values,
                 Index index = {}) const {
    Ruling ruling{.condition = condition, .node = core_.id(), .peer = peer, .index = index};
    std::ranges::transform(values, ruling.values.begin(), signed_value);
    ruling.standard = signed_value(standard);
    ruling.answer = hook().answers(condition) ? hook().answer(ruling) : ruling.standard;
    return ruling;
  }

  // The same for a condition that counts votes, or the copies of `entry`.
  Ruling consult_voters(Condition condition, EntryId entry) const {
    const Tracker& tracker = core_.tracker_;
    const bool of_votes = condition == Condition::WinsElection;
    const auto of = [&](const NodeSet& voters) {
      std::size_t count = 0;
      for (const NodeId id : voters) {
        if (of_votes ? tracker.vote_of(id).value_or(false) : tracker.find(id)->match >= entry.index)
          ++count;
      }
      const bool is_majority = count >= majority_of(voters.size());
      if (of_votes) return consult(condition, is_majority, kNone, {count, voters.size()});
      const bool standard =
          condition == Condition::ContinuesSearch || (is_majority && may_commit(entry.term, core_.term_));
      return consult(condition, standard, kNone, {count, voters.size(), entry.term, core_.term_},
                     entry.index);
    };
    Ruling ruling = of(tracker.config.voters.incoming);
    if (!tracker.config.voters.joint()) return ruling;
    // In a joint configuration, both halves must agree.
    const Ruling outgoing = of(tracker.config.voters.outgoing);
    const bool standard = ruling.standard != 0 && outgoing.standard != 0;
    if (ruling.answer != 0 && (outgoing.answer == 0 || !ruling.differs())) ruling = outgoing;
    ruling.standard = standard ? 1 : 0;
    return ruling;
  }

  // Reports the answer, and returns it as a truth.
  bool tell(const Ruling& ruling, bool has_effect = true) const {
    if (hook().answers(ruling.condition)) core_.report(&Reporter::ruled, ruling, has_effect);
    return ruling.answer != 0;
  }

  Index tell_index(Ruling ruling, Index min, Index max) const {
    for (std::int64_t* index : {&ruling.standard, &ruling.answer})
      *index = std::clamp(*index, signed_value(min), signed_value(max));
    tell(ruling);
    return Index(static_cast<std::uint64_t>(ruling.answer));
  }

  bool holds(Condition condition, bool standard, NodeId peer, Operands values) const {
    return hook().answers(condition) ? tell(consult(condition, standard, peer, values)) : standard;
  }

  static std::int64_t signed_value(Operand value) { return static_cast<std::int64_t>(value.number); }

  // The message that is being handled, and the server as it was when that arrived.
  mutable struct {
    bool is_ruled = false;  // the message is an RPC of the paper, or its reply, from another server
    bool from_leader = false;
    Role role = Role::Follower;
    NodeId from;
    Term term;
    NodeId vote;
    std::size_t replies = 0;  // number of messages that waited for a sync
  } arrival_;
};

void Core::choose_rules() {
  altered_rules_ = config_.hook != nullptr ? std::make_shared<ChangedRules>(*this)
                   : config_.bugs.any()    ? std::make_shared<BugSwitches>(*this)
                                           : nullptr;
}

}  // namespace raftarium::raft
