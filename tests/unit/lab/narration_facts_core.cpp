// Sentences about elections, logs and configurations.

#include <algorithm>

#include "base/text.h"
#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

using Kind = sim::Command::Kind;
using Type = raft::MessageType;

// Returns the members that may have said yes to the candidate: those counted before the step, and those whose answer
// was arriving.
Nodes answered(const Said& s, Type type, NodeId candidate) {
  const raft::Status was = status(s.before, candidate);
  Nodes yes = was.soft_state.role == raft::Role::Follower ? Nodes() : was.votes_granted;
  for (const NodeId node : s.after.members()) {
    const bool says_yes = was_coming(s.before, type, node, candidate,
                                     [](const raft::Message& message) { return !message.reject; });
    if (says_yes && !raft::contains(yes, node)) yes.push_back(node);
  }
  if (!raft::contains(yes, candidate)) yes.push_back(candidate);
  return yes;
}

// Returns the ticks of this step: more than one if the clock is made to jump.
std::int64_t jumped_ticks(const Said& s, NodeId node) {
  for (const sim::Event& event : s.after.events()) {
    if (event.kind == sim::Event::Kind::Acted && event.command->kind == Kind::Jump && event.node == node)
      return event.command->delay_us / s.before.tick_period_us(node);
  }
  return 1;
}

bool is_only_voter(const Said& s) {
  const raft::ConfState now = status(s.after, s.line.node).conf_state;
  return now.voters == Nodes{s.line.node} && now.voters_outgoing.empty();
}

bool timer_ran_out(const Said& s) {
  const raft::Status was = status(s.before, s.line.node);
  return was.election_elapsed_ticks + jumped_ticks(s, s.line.node) >= was.randomized_election_timeout_ticks;
}

// True if the candidate's request says that its log ends with this entry.
bool asked_with(const Said& s, NodeId candidate, NodeId voter, std::uint64_t index, std::uint64_t at_term) {
  const auto is = [&](const raft::Message& m) {
    return m.index.value() == index && m.log_term.value() == at_term;
  };
  return was_coming(s.before, Type::MsgVote, candidate, voter, is) ||
         was_coming(s.before, Type::MsgPreVote, candidate, voter, is);
}

bool has_led(const Said& s, NodeId node, std::uint64_t in_term) {
  return term(s.after, node).value() >= in_term ||
         (s.past.terms.contains(node) && s.past.terms.at(node) >= in_term);
}

// True if the change leaves no voters. Changes that another member has forwarded are not visible here.
bool leaves_nobody(const Said& s) {
  Nodes voters = status(s.before, s.line.node).conf_state.voters;
  for (const sim::Event& event : s.after.events()) {
    if (event.kind != sim::Event::Kind::Acted || event.command->kind != Kind::Reconfigure) continue;
    for (const sim::Change& change : event.command->changes) {
      const bool leaves =
          change.kind == sim::Change::Kind::Remove || change.kind == sim::Change::Kind::AddLearner;
      if (leaves) std::erase(voters, change.node);
    }
  }
  return voters.empty();
}

bool was_passed_on(const Said& s) {
  const Nodes all = s.before.members();
  return std::ranges::any_of(
      all, [&](NodeId from) { return was_coming(s.before, Type::MsgProp, from, s.line.node); });
}

// A machine that joins under an old name may apply committed changes to another configuration than the others did.
// True if one of the changes that it applied in this step takes its last voter.
bool has_replayed(const Said& s) {
  const raft::Status was = status(s.before, s.line.node);
  const raft::Index applied = status(s.after, s.line.node).applied;
  if (applied <= was.applied) return false;
  Nodes voters = was.conf_state.voters;
  const auto read = s.after.member(s.line.node).node().entries(was.applied + 1, applied + 1, UINT64_MAX);
  for (const raft::Entry& entry : read.entries) {
    if (entry.type == raft::EntryType::Normal) continue;
    const auto change = raft::decode_conf_change(entry.data, entry.type);
    for (const auto& [type, node] : change->changes) {
      if (type != raft::ConfChangeType::UpdateNode) std::erase(voters, node);
      if (type == raft::ConfChangeType::AddNode) voters.push_back(node);
    }
    if (voters.empty()) return true;
  }
  return false;
}

// After a pause a member may append an entry and overwrite it in one step.
bool appended_and_lost(const Said& s, NodeId node, std::uint64_t index) {
  bool appended = false;
  for (const sim::Event& event : s.after.events()) {
    if (event.kind != sim::Event::Kind::Raft || event.node != node) continue;
    const raft::Event& e = event.raft;
    if (e.kind == raft::Event::Kind::EntriesAppended && e.entry.index.value() >= index) appended = true;
    if (e.kind == raft::Event::Kind::LogTruncated && e.entry.index.value() == index) return appended;
  }
  return false;
}

bool has_lost_its_vote(const sim::World& world, NodeId node) {
  return !status(world, node).conf_state.has_voter(node);
}

// True if the line's member follows the member that is named first, and is not about to take over from it.
bool leads_without_handover(const Said& s) {
  const raft::Status leader = status(s.before, s.who());
  return leader.soft_state.role == raft::Role::Leader &&
         leader.hard_state.term == term(s.before, s.line.node) && leader.lead_transferee != s.line.node;
}

// True if the member had exactly these entries that it did not know to be committed.
bool had_uncommitted(const Said& s, std::uint64_t first, std::uint64_t last) {
  const raft::Status was = status(s.before, s.line.node);
  return caught_up(s, s.line.node) ||
         (was.hard_state.commit.value() + 1 == first && was.last_index.value() == last);
}

// True if a request of the candidate, which is named first, describes a log for which `holds` is true. That also
// gets the end of the voter's log. Unless the line says otherwise, the candidate's log is unchanged.
template <class Holds>
bool compares_logs(const Said& s, const Holds& holds) {
  const raft::Status now = status(s.after, s.who());
  const auto is = [&](const raft::Message& m) {
    const bool is_same = now.last_index == m.index && (m.index.is_zero() || now.last_term == m.log_term);
    const auto with = [&](const sim::World& world) {
      const raft::Status own = status(world, s.line.node);
      return holds(raft::EntryId{m.log_term, m.index},
                   std::optional(raft::EntryId{own.last_term, own.last_index}));
    };
    const bool is_unknown = caught_up(s, s.line.node) || ended(s, s.line.node);
    return is_same != s.line.why.contains("has changed since") &&
           (with(s.before) || with(s.after) ||
            (is_unknown && holds(raft::EntryId{m.log_term, m.index}, std::optional<raft::EntryId>())));
  };
  return was_coming(s.before, Type::MsgVote, s.who(), s.line.node, is) ||
         was_coming(s.before, Type::MsgPreVote, s.who(), s.line.node, is);
}

template <Type kRequest, Type kReply>
bool is_left_unanswered(const Said& s) {
  const auto is_reply = [&](const sim::Event& e) {
    return e.kind == sim::Event::Kind::Sent && e.message_type == kReply && e.node == s.who() &&
           e.peer == s.who(1);
  };
  // A step that works off a backlog may answer other requests.
  const auto& events = s.after.events();
  const bool has_backlog = caught_up(s, s.who()) || s.before.sync_ends_us(s.who()).has_value();
  return (has_backlog || std::ranges::none_of(events, is_reply)) &&
         was_coming(s.before, kRequest, s.who(1), s.who(0),
                    [&](const raft::Message& m) { return m.term.value() == s.n(); });
}

// True if no member has applied a later configuration than the line's member.
bool has_newest(const Said& s) {
  return !runs(s.after, s.line.node) || status(s.after, s.line.node).applied >= s.lineage().newest_at ||
         status(s.after, s.line.node).conf_state == s.lineage().newest;
}

// True if the line's member has the cluster's configuration, not just a view of its own.
bool shares_newest(const Said& s) {
  return has_newest(s) && (s.lineage().newest.voters.empty() || !runs(s.after, s.line.node) ||
                           status(s.after, s.line.node).conf_state == s.lineage().newest);
}

// True if the cluster's configuration has the line's member.
bool is_counted(const Said& s) {
  return s.lineage().newest.voters.empty() ? !raft::contains(s.after.config().spares, s.line.node)
                                           : s.lineage().newest.has(s.line.node);
}

bool is_counted_as_voter(const Said& s) {
  return is_counted(s) &&
         (s.lineage().newest.voters.empty() ? !raft::contains(s.after.config().learners, s.line.node)
                                            : s.lineage().newest.has_voter(s.line.node));
}

// True if the line's member has voted for the candidate, and did so in this term.
bool voted_in(const Said& s, NodeId candidate, std::uint64_t in_term) {
  const raft::HardState now = status(s.after, s.line.node).hard_state;
  return now.vote == candidate && now.term.value() == in_term &&
         s.past.could_vote.contains({s.line.node, candidate, in_term});
}

bool holds_old_vote(const Said& s, NodeId candidate) {
  const raft::HardState now = status(s.after, s.line.node).hard_state;
  const auto first = s.past.could_vote.lower_bound({s.line.node, candidate, 0});
  return s.after.config().bugs.contains(raft::Bug::VoteKept) && now.vote == candidate &&
         first != s.past.could_vote.lower_bound({s.line.node, candidate, now.term.value()});
}

bool can_raise_terms(const Said& s) { return s.after.config().bugs.contains(raft::Bug::PreVoteRaisesTerm); }

// True if the new leader's log ended at this entry. In the same step it appends one, unless a bug switch prevents it.
bool won_with(const Said& s, std::uint64_t index) {
  if (!runs(s.after, s.line.node) || caught_up(s, s.line.node)) return true;
  return term_at(s.after, s.line.node, index + 1) == s.line.term ||
         ((s.after.config().bugs.contains(raft::Bug::NoOwnEntry) || !s.after.config().no_op_entry) &&
          status(s.after, s.line.node).last_index.value() == index);
}

bool overwrites_uncommitted(const Said& s) {
  const std::uint64_t from = number_after(s.line.what, "from index ");
  return status(s.before, s.line.node).hard_state.commit.value() < from && s.line.term.value() == s.n();
}

constexpr Sentence kCore[] = {
    // Elections.
    {"{S} starts a pre-vote for term {n}.",
     [](const Said& s) {
       return term(s.before, s.who()).value() + 1 == s.n() && term(s.after, s.who()).value() + 1 >= s.n();
     }},
    {"It has not heard from a leader in time.", timer_ran_out},
    {"It was forced to time out.",
     [](const Said& s) { return acted(s.after, Kind::Timeout, s.line.node); }},
    {"A pre-vote only asks, and starts no new term.",
     [](const Said& s) { return s.after.config().of(s.line.node).pre_vote && !can_raise_terms(s); }},
    {"With this bug switch, even a pre-vote can raise other servers' terms.",
     [](const Said& s) { return s.after.config().of(s.line.node).pre_vote && can_raise_terms(s); }},
    {"{S} starts an election for term {n}.",
     [](const Said& s) {
       return term(s.before, s.who()).value() < s.n() &&
              (term(s.after, s.who()).value() >= s.n() || ended(s, s.who()));
     }},
    {"A majority granted its pre-vote.",
     [](const Said& s) {
       Nodes yes = answered(s, Type::MsgPreVoteResp, s.line.node);
       std::erase_if(yes, [&](NodeId voter) {
         return voter != s.line.node && !has_pre_voted(s, voter, s.line.term.value());
       });
       return role(s.before, s.line.node) != raft::Role::Leader && !is_only_voter(s) &&
              is_majority(status(s.before, s.line.node).conf_state, yes);
     }},
    {"It is the only voter, so it needs no other server's pre-vote.", is_only_voter},
    {"It has counted enough pre-votes.",
     [](const Said& s) {
       return s.after.config().bugs.any() && s.after.config().of(s.line.node).pre_vote;
     }},
    {"It votes for itself.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.line.node);
       return now.hard_state.vote == s.line.node || now.hard_state.term > s.line.term ||
              ended(s, s.line.node);
     }},
    {"Its election timer expired.",
     [](const Said& s) { return timer_ran_out(s) && !s.after.config().of(s.line.node).pre_vote; }},
    {"{S} sent it TimeoutNow to transfer leadership, so it does not wait for its timer.",
     [](const Said& s) {
       return was_coming(s.before, Type::MsgTimeoutNow, s.who(), s.line.node) && !leads_without_handover(s);
     }},
    {"It skips the pre-vote too.",
     [](const Said& s) {
       return s.after.config().of(s.line.node).pre_vote && term(s.before, s.line.node) < s.line.term;
     }},
    {"{S} sent it TimeoutNow, but aborted the leadership transfer before the message arrived.",
     [](const Said& s) {
       return was_coming(s.before, Type::MsgTimeoutNow, s.who(), s.line.node) &&
              status(s.before, s.who()).lead_transferee != s.line.node;
     }},
    {"It does not know that it was removed.",
     [](const Said& s) {
       const raft::ConfState& newest = s.lineage().newest;
       return !newest.voters.empty() && !newest.has(s.line.node) &&
              status(s.before, s.line.node).conf_state.has(s.line.node);
     }},
    {"It belongs to the old cluster, not to the one that {S} was forced to start.",
     [](const Said& s) {
       const Lineage& forced = s.past.lineages.back();
       return forced.founder == s.who() && &s.lineage() != &forced && !forced.newest.has(s.line.node);
     }},
    {"{S} wins term {n} with votes from {Ss}.",
     [](const Said& s) {
       const Nodes& voters = s.words.lists.front();
       const Nodes yes = answered(s, Type::MsgVoteResp, s.who());
       return voters.size() > 1 && s.n() == s.line.term.value() &&
              role(s.before, s.who()) != raft::Role::Leader &&
              std::ranges::all_of(voters, [&](NodeId node) { return raft::contains(yes, node); });
     }},
    {"{S} wins term {n} with the vote from {S}.",
     [](const Said& s) {
       return role(s.before, s.who()) != raft::Role::Leader && s.n() == s.line.term.value();
     }},
    {"That is {n} of {*}.",
     [](const Said& s) {
       return std::to_string(s.n()) + " of " + s.words.text.front() ==
              share(status(s.after, s.line.node).conf_state, named(s.line, 1));
     }},
    {"{S} has not heard of it, and still acts as the leader of term {n}.",
     [](const Said& s) { return leads(s.after, s.who(), s.n()) && s.n() < s.line.term.value(); }},
    {"The winner's log ended at entry {n} of term {n} at the election.",
     [](const Said& s) {
       return term_at(s.before, s.line.node, s.n(0)).value() == s.n(1) && won_with(s, s.n(0));
     }},
    {"The winner's log was empty at the election.",
     [](const Said& s) { return status(s.before, s.line.node).last_index.is_zero() && won_with(s, 0); }},
    // Refused votes.
    {"{S} ignores {S}'s PreVote for term {n}.", is_left_unanswered<Type::MsgPreVote, Type::MsgPreVoteResp>},
    {"{S} ignores {S}'s RequestVote in term {n}.", is_left_unanswered<Type::MsgVote, Type::MsgVoteResp>},
    {"{S} rejects {S}'s PreVote for term {n}.",
     [](const Said& s) {
       return was_coming(s.before, Type::MsgPreVote, s.who(1), s.who(0),
                         [&](const raft::Message& m) { return m.term.value() == s.n(); });
     }},
    {"{S} rejects {S}'s RequestVote in term {n}.",
     [](const Said& s) {
       const raft::HardState now = status(s.after, s.who()).hard_state;
       return (now.term.value() != s.n() || now.vote != s.who(1)) &&
              was_coming(s.before, Type::MsgVote, s.who(1), s.who(0),
                         [&](const raft::Message& m) { return m.term.value() == s.n(); });
     }},
    {"{S}'s log is empty, and its own is not.",
     [](const Said& s) {
       return compares_logs(s, [](auto theirs, auto own) {
         return theirs.index.is_zero() && (!own || !own->index.is_zero());
       });
     }},
    {"{S}'s log ends in term {n}, and its own in term {n}, which is later.",
     [](const Said& s) {
       return s.n(0) < s.n(1) && compares_logs(
                                     s,
                                     [&](auto theirs, auto own) {
                                       return theirs.term.value() == s.n(0) &&
                                              (!own || own->term.value() == s.n(1));
                                     });
     }},
    {"Both logs end in term {n}, and {S}'s is shorter: {n} < {n}.",
     [](const Said& s) {
       return s.n(1) < s.n(2) &&
              compares_logs(
                  s,
                  [&](auto theirs, auto own) {
                    return theirs == raft::EntryId{raft::Term(s.n(0)), raft::Index(s.n(1))} &&
                           (!own || *own == raft::EntryId{theirs.term, raft::Index(s.n(2))});
                  });
     }},
    {"The last term counts first.", [](const Said& s) { return s.line.why.contains("which is later."); }},
    {"That is what the request says, but {S}'s log has changed since.",
     [](const Said& s) { return compares_logs(s, [](auto, auto) { return true; }); }},
    {"It considers {S}'s log out of date, although the request shows that it is as up to date as its own.",
     [](const Said& s) {
       const raft::Status own = status(s.before, s.line.node);
       return asked_with(s, s.who(), s.line.node, own.last_index.value(), own.last_term.value()) ||
              caught_up(s, s.line.node);
     }},
    {"It is the leader of term {n} itself.",
     [](const Said& s) {
       return role(s.after, s.line.node) == raft::Role::Leader &&
              term(s.after, s.line.node).value() == s.n();
     }},
    {"It already follows {S} in this term.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.line.node);
       return now.soft_state.leader == s.who() && now.hard_state.term == s.line.term;
     }},
    {"It has voted for itself.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.line.node);
       return now.soft_state.role == raft::Role::Candidate
                  ? now.hard_state.vote == s.line.node && now.hard_state.term == s.line.term
                  : voted_in(s, s.line.node, s.line.term.value());
     }},
    {"A second vote in one term could elect a second leader.",
     [](const Said& s) { return status(s.after, s.line.node).hard_state.vote != raft::kNone; }},
    {"It voted for itself in term {n} when it was forced to start a new cluster.",
     [](const Said& s) {
       const raft::HardState now = status(s.after, s.line.node).hard_state;
       return now.vote == s.line.node && now.term.value() == s.n() &&
              s.past.forced.contains({s.line.node, s.n()});
     }},
    {"It still holds its vote for itself from an earlier term.",
     [](const Said& s) { return holds_old_vote(s, s.line.node); }},
    {"It still holds its vote for {S} from an earlier term.",
     [](const Said& s) { return holds_old_vote(s, s.who()); }},
    {"It has already voted in term {n}, or knows that term's leader.",
     [](const Said& s) {
       return caught_up(s, s.line.node) && term(s.after, s.line.node).value() >= s.n();
     }},
    {"It ignores such requests for an election timeout after it starts or hears from a leader.",
     [](const Said& s) {
       return (caught_up(s, s.line.node) || ended(s, s.line.node)) &&
              !leads(s.before, s.line.node, s.line.term.value());
     }},
    {"It was still the leader of term {n} at the time.",
     [](const Said& s) {
       const auto wins = [&](const sim::Event& e) {
         return e.kind == sim::Event::Kind::Raft && e.node == s.line.node &&
                e.raft.kind == raft::Event::Kind::BecameLeader && e.raft.term.value() == s.n();
       };
       return (leads(s.before, s.line.node, s.n()) || std::ranges::any_of(s.after.events(), wins)) &&
              !leads(s.after, s.line.node, s.n());
     }},
    {"It has already voted for {S}.",
     [](const Said& s) { return voted_in(s, s.who(), s.line.term.value()); }},
    {"It still follows {S}: its election timer has not expired.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.line.node);
       return s.who() != raft::kNone && now.soft_state.leader == s.who() &&
              now.election_elapsed_ticks < now.randomized_election_timeout_ticks;
     }},
    {"It has just started or changed its term, and waits in case a leader's lease still relies on it.",
     [](const Said& s) {
       return status(s.after, s.line.node).soft_state.leader == raft::kNone &&
              s.after.config().of(s.line.node).check_quorum;
     }},
    {"The message's term {n} is older than {S}'s own term {n}.",
     [](const Said& s) {
       return s.who() == s.line.node && s.n(0) < s.n(1) &&
              s.line.what.ends_with(base::text(" term ", s.n(0), '.')) &&
              term(s.before, s.line.node).value() <= s.n(1) && term(s.after, s.line.node).value() >= s.n(1);
     }},
    // Leaders that step down.
    {"{S} steps down as leader of term {n}.",
     [](const Said& s) {
       const raft::Status was = status(s.before, s.who());
       const raft::Status now = status(s.after, s.who());
       return was.soft_state.role == raft::Role::Leader && was.hard_state.term.value() == s.n() &&
              (now.soft_state.role != raft::Role::Leader || now.hard_state.term.value() > s.n());
     }},
    {"It has not heard from a majority for an election timeout (CheckQuorum).",
     [](const Said& s) {
       const raft::Status was = status(s.before, s.line.node);
       Nodes active;
       for (const auto& peer : was.progress) {
         if (peer.recent_active || peer.id == s.line.node) active.push_back(peer.id);
       }
       return !is_majority(was.conf_state, active) || jumped_ticks(s, s.line.node) > 1;
     }},
    {"It is no longer a voter, and has not heard from a majority for an election timeout.",
     [](const Said& s) {
       return !s.after.config().of(s.line.node).check_quorum && has_lost_its_vote(s.before, s.line.node);
     }},
    {"{S} remains leader for now, but is no longer a voter.",
     [](const Said& s) {
       return role(s.before, s.who()) == raft::Role::Leader &&
              (has_lost_its_vote(s.after, s.who()) || ended(s, s.who()));
     }},
    {"It steps down once {S} has entry {n} and so knows that the change is committed.",
     [](const Said& s) {
       return ended(s, s.line.node) || (status(s.after, s.line.node).conf_state.voters == s.words.who &&
                                        term_at(s.after, s.line.node, s.n()) == s.line.term);
     }},
    {"It steps down once {n} of {Ss} have entry {n} and so know that the change is committed.",
     [](const Said& s) {
       const Nodes& voters = s.words.lists.front();
       return voters.size() > 1 && s.n(0) == voters.size() / 2 + 1 &&
              (ended(s, s.line.node) || (status(s.after, s.line.node).conf_state.voters == voters &&
                                         term_at(s.after, s.line.node, s.n(1)) == s.line.term));
     }},
    {"It is a learner now.",
     [](const Said& s) {
       return ended(s, s.line.node) ||
              raft::contains(status(s.after, s.line.node).conf_state.learners, s.line.node);
     }},
    {"It has been removed.",
     [](const Said& s) {
       // A member whose disk fails in the same step has no configuration afterwards.
       return !status(runs(s.after, s.line.node) ? s.after : s.before, s.line.node)
                   .conf_state.has(s.line.node);
     }},
    {"{S} is told to start an election immediately (TimeoutNow).",
     [](const Said& s) {
       return was_coming(s.after, Type::MsgTimeoutNow, s.line.node, s.who()) ||
              !s.after.network().connected(s.line.node, s.who());
     }},
    {"A server that sees a higher term adopts it, clears its vote and becomes a follower (§5.1).",
     [](const Said& s) { return term(s.before, s.line.node) == s.line.term; }},
    // Logs.
    {"{S}'s log is overwritten from index {n} on.",
     [](const Said& s) {
       const raft::Term was = term_at(s.before, s.who(), s.n());
       return appended_and_lost(s, s.who(), s.n()) ||
              (was.value() > 0 && (was != term_at(s.after, s.who(), s.n()) || ended(s, s.who())));
     }},
    {"It did not know any of those entries to be committed, and {S}, which leads term {n}, has "
     "conflicting entries there (§5.3).",
     [](const Said& s) { return overwrites_uncommitted(s) && leads(s.after, s.who(), s.n()); }},
    {"It did not know any of those entries to be committed, and {S}, which led term {n}, had conflicting "
     "entries there (§5.3).",
     [](const Said& s) {
       return overwrites_uncommitted(s) && has_led(s, s.who(), s.n()) && !leads(s.after, s.who(), s.n());
     }},
    // Configurations.
    {"The voters are {Ss} now.",
     [](const Said& s) {
       return status(s.after, s.line.node).conf_state.voters == s.words.lists.front() &&
              s.words.lists.front().size() > 1 && shares_newest(s);
     }},
    {"The only voter is {S} now.",
     [](const Said& s) {
       return status(s.after, s.line.node).conf_state.voters == s.words.who && shares_newest(s);
     }},
    {"{S} replays an earlier configuration.", [](const Said& s) { return !has_newest(s); }},
    {"{S} ends up with a different configuration from the cluster's.",
     [](const Said& s) { return has_newest(s) && !shares_newest(s); }},
    {"{S} believes that it is outside the configuration.",
     [](const Said& s) { return !status(s.after, s.who()).conf_state.has(s.who()) && is_counted(s); }},
    {"The cluster still counts it as a voter.", is_counted_as_voter},
    {"The cluster still counts it as a learner.",
     [](const Said& s) { return is_counted(s) && !is_counted_as_voter(s); }},
    {"The latest configuration has the {*} {S&}.",
     [](const Said& s) {
       Nodes voters = s.after.members();
       std::erase_if(voters, [&](NodeId node) { return !s.lineage().newest.has_voter(node); });
       return voters == s.words.lists.front() &&
              s.words.text.front() == (voters.size() == 1 ? "voter" : "voters");
     }},
    {"The change is committed and applied on {S}.",
     [](const Said& s) { return status(s.before, s.who()).applied < status(s.after, s.who()).applied; }},
    {"Learners: {Ss}.",
     [](const Said& s) {
       return status(s.after, s.line.node).conf_state.learners == s.words.lists.front();
     }},
    {"Learner: {S}.",
     [](const Said& s) { return status(s.after, s.line.node).conf_state.learners == s.words.who; }},
    {"The configuration is joint: old voters {Ss}; new voters {Ss}.",
     [](const Said& s) {
       const raft::ConfState now = status(s.after, s.line.node).conf_state;
       return now.voters_outgoing == s.words.lists[0] && now.voters == s.words.lists[1] && shares_newest(s);
     }},
    {"During joint consensus, elections and commits need a majority of both (§6).",
     [](const Said& s) { return !status(s.after, s.line.node).conf_state.voters_outgoing.empty(); }},
    {"{S} is outside the configuration: {Ss} vote.",
     [](const Said& s) {
       const raft::ConfState now = status(s.after, s.who()).conf_state;
       return !now.has(s.who()) && now.voters == s.words.lists.front() && now.voters.size() > 1 &&
              shares_newest(s) && (!is_counted(s) || ended(s, s.who()));
     }},
    {"It appends a no-op, which tells the others that its removal is committed.",
     [](const Said& s) {
       const raft::Status before = status(s.before, s.line.node);
       const raft::Status now = status(s.after, s.line.node);
       return before.conf_state.has(s.line.node) && !now.conf_state.has(s.line.node) &&
              now.last_index > before.last_index;
     }},
    {"{S} is outside the configuration: {S} votes.",
     [](const Said& s) {
       const raft::ConfState now = status(s.after, s.who()).conf_state;
       return !now.has(s.who()) && now.voters == Nodes{s.who(1)} && shares_newest(s) &&
              (!is_counted(s) || ended(s, s.who()));
     }},
    {"{S} rejects a configuration change.", [](const Said& s) { return runs(s.after, s.who()); }},
    {"No voter would be left.",
     [](const Said& s) { return leaves_nobody(s) || was_passed_on(s) || has_replayed(s); }},
    {"The previous change has not taken effect yet.",
     [](const Said& s) {
       const raft::Status was = status(s.before, s.line.node);
       return was.applied < was.last_index;
     }},
    {"The configuration has changed since this change was proposed.",
     [](const Said& s) {
       return caught_up(s, s.line.node) ||
              std::ranges::any_of(s.after.events(), [&](const sim::Event& event) {
                return event.kind == sim::Event::Kind::Delivered &&
                       event.message_type == raft::MessageType::MsgProp &&
                       s.before.flights().at(event.message_id).message.epoch <
                           s.before.member(s.line.node).node().epoch();
              });
     }},
    {"The joint configuration must be left first.",
     [](const Said& s) { return !status(s.before, s.line.node).conf_state.voters_outgoing.empty(); }},
    {"There is no joint configuration to leave.",
     [](const Said& s) { return status(s.before, s.line.node).conf_state.voters_outgoing.empty(); }},
    {"The configuration change cannot be read or applied.",
     [](const Said& s) {
       return status(s.before, s.line.node).conf_state == status(s.after, s.line.node).conf_state;
     }},
    // Snapshots and handovers.
    {"{S} ignores a snapshot from {S}.",
     [](const Said& s) {
       return was_coming(s.before, Type::MsgSnap, s.who(1), s.who(0), [&](const raft::Message& m) {
         const raft::Index first = status(s.after, s.who()).first_index;
         // A step that works off a backlog may install another snapshot of the same entries.
         return first != m.snapshot->index + 1 || first == status(s.before, s.who()).first_index ||
                caught_up(s, s.who()) || s.before.backlog(s.who()) > 0;
       });
     }},
    {"It was sent in an earlier term than {n}.",
     [](const Said& s) {
       return (term(s.after, s.line.node).value() >= s.n() || ended(s, s.line.node)) &&
              was_coming(s.before, Type::MsgSnap, named(s.line, 1).front(), s.line.node,
                         [&](const raft::Message& m) { return m.term.value() < s.n(); });
     }},
    {"The snapshot has the result of all those entries, so it replaces them.",
     [](const Said& s) {
       return ended(s, s.line.node) ||
              status(s.after, s.line.node).first_index.value() > number_after(s.line.what, "index ");
     }},
    {"{S} installs a snapshot through index {n}.",
     [](const Said& s) {
       return status(s.before, s.who()).hard_state.commit.value() < s.n() &&
              (ended(s, s.who()) ? s.after.member(s.who()).storage().first_index().value() > s.n()
                                 : status(s.after, s.who()).hard_state.commit.value() >= s.n());
     }},
    {"It discards entries {n} to {n} of its own log, which it did not know to be committed.",
     [](const Said& s) { return s.n(0) < s.n(1) && had_uncommitted(s, s.n(0), s.n(1)); }},
    {"It discards entry {n} of its own log, which it did not know to be committed.",
     [](const Said& s) { return had_uncommitted(s, s.n(), s.n()); }},
    {"{S} starts transferring leadership to {S}.",
     [](const Said& s) {
       return role(s.before, s.who()) == raft::Role::Leader &&
              status(s.after, s.who()).lead_transferee == s.who(1);
     }},
    {"It accepts no writes during the transfer.",
     [](const Said& s) { return status(s.after, s.line.node).lead_transferee != raft::kNone; }},
    {"{S} gets TimeoutNow as soon as it has acknowledged the whole log.",
     [](const Said& s) { return status(s.after, s.line.node).lead_transferee == s.who(); }},
    {"{S} aborts the leadership transfer to {S}.",
     [](const Said& s) {
       return status(s.before, s.who()).lead_transferee == s.who(1) &&
              status(s.after, s.who()).lead_transferee != s.who(1);
     }},
    {"The transfer did not complete within an election timeout.",
     [](const Said& s) {
       const raft::Status was = status(s.before, s.line.node);
       return was.election_elapsed_ticks + jumped_ticks(s, s.line.node) >=
              s.after.config().of(s.line.node).election_ticks;
     }},
    {"But {S} may still get the TimeoutNow, which is in flight.",
     [](const Said& s) { return was_coming(s.after, Type::MsgTimeoutNow, s.line.node, s.who()); }},
    {"It transfers leadership to {S} instead.",
     [](const Said& s) { return status(s.after, s.line.node).lead_transferee == s.who(); }},
    {"That server is no longer a voter.",
     [](const Said& s) {
       return !raft::contains(status(s.after, s.line.node).conf_state.voters, named(s.line, 1).front());
     }},
};

}  // namespace

std::uint64_t number_after(const std::string& in, const std::string& word) {
  const std::size_t at = in.rfind(word);
  return at == std::string::npos ? 0 : std::strtoull(in.c_str() + at + word.size(), nullptr, 10);
}

Nodes named(const StoryLine& line, std::size_t from) {
  Nodes nodes;
  for (std::size_t at = line.what.find('S'); at != std::string::npos; at = line.what.find('S', at + 1))
    nodes.emplace_back(std::strtoull(line.what.c_str() + at + 1, nullptr, 10));
  nodes.erase(nodes.begin(), nodes.begin() + static_cast<std::ptrdiff_t>(std::min(from, nodes.size())));
  return nodes;
}

std::span<const Sentence> of_the_core() { return kCore; }

}  // namespace raftarium::lab::facts
