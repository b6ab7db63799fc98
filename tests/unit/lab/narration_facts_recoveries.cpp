// Sentences about followers that return, and about the reasons why nothing can happen. Those that predict something are
// also held to the steps that follow (narration_forecasts.h).

#include <algorithm>

#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

using Process = sim::ProcessState;

// True if the member's log or snapshot has the entry that `leader` has at `index`.
bool shares_entry(const sim::World& world, NodeId node, NodeId leader, std::uint64_t index) {
  const raft::Status own = status(world, node);
  if (index < own.first_index.value()) return true;
  return index <= own.last_index.value() && term_at(world, node, index) == term_at(world, leader, index);
}

// The leader that the line's member follows in its term, or kNone if it has none or if that one does not lead.
NodeId followed(const Said& s) {
  const NodeId leader = status(s.after, s.line.node).soft_state.leader;
  const bool follows = leader != raft::kNone && leader != s.line.node &&
                       leads(s.after, leader, term(s.after, s.line.node).value());
  return follows ? leader : raft::kNone;
}

// True if the line's member has every entry that its leader knows to be committed.
bool has_leaders_commits(const Said& s) {
  const NodeId leader = followed(s);
  return leader != raft::kNone &&
         shares_entry(s.after, s.line.node, leader, status(s.after, leader).hard_state.commit.value());
}

// True if it also has the last entry that any member has ever known to be committed.
bool has_all_committed(const Said& s) {
  const raft::EntryId last = s.past.committed;
  return has_leaders_commits(s) && (last.index < status(s.after, s.line.node).first_index ||
                                    term_at(s.after, s.line.node, last.index.value()) == last.term);
}

bool has_no_conflict(const Said& s) {
  const NodeId leader = followed(s);
  if (leader == raft::kNone) return false;
  const std::uint64_t last =
      std::min(status(s.after, s.line.node).last_index, status(s.after, leader).last_index).value();
  return shares_entry(s.after, s.line.node, leader, last);
}

// True if an AppendEntries is in flight that ends with these entries, and the follower has none of them.
bool sends_missing(const Said& s, std::uint64_t first, std::uint64_t last) {
  const NodeId leader = s.who(0);
  const NodeId follower = s.who(1);
  const auto has_them = [&](const raft::Message& m) {
    const auto is_missing = [&](const raft::Entry& entry) {
      return entry.index >= status(s.after, follower).first_index &&
             term_at(s.after, follower, entry.index.value()) != entry.term;
    };
    return m.index.value() < first && m.index.value() + m.entries.size() == last &&
           std::ranges::all_of(

               m.entries,
               [&](const raft::Entry& entry) {
                 return is_missing(entry) == (entry.index.value() >= first);
               });
  };
  return role(s.after, leader) == raft::Role::Leader &&
         was_coming(s.after, raft::MessageType::MsgApp, leader, follower, has_them);
}

// The last entry that the line's headline sends.
std::uint64_t last_sent(const Said& s) {
  const std::string& what = s.line.what;
  return number_after(what.substr(0, what.find(',')), " ");
}

template <bool kIsOne>
bool are_committed(const Said& s) {
  return (s.line.what.contains(" entry ")) == kIsOne &&
         last_sent(s) <= status(s.after, s.line.node).hard_state.commit.value();
}

// The members that run, and exchange messages with `node`.
Nodes reached_by(const sim::World& world, NodeId node) {
  Nodes all = world.members();
  std::erase_if(all, [&](NodeId other) {
    return world.process(other) != Process::Running ||
           (other != node && !(passes(world, node, other) && passes(world, other, node)));
  });
  return all;
}

bool is_cut_off(const sim::World& world, NodeId node) {
  return !is_majority(status(world, node).conf_state, reached_by(world, node));
}

// True if the member reaches too few voters, and the sentence has their numbers unless the configuration is joint.
bool reaches_too_few(const Said& s) {
  const NodeId node = s.words.who.empty() ? s.line.node : s.who();
  const raft::ConfState own = status(s.after, node).conf_state;
  if (!is_cut_off(s.after, node) || s.words.n.empty() == own.voters_outgoing.empty()) return false;
  if (s.words.n.empty()) return true;
  Nodes reached = reached_by(s.after, node);
  std::erase_if(reached, [&](NodeId other) { return !own.has_voter(other); });
  return s.n(0) == reached.size() && s.n(1) == own.voters.size() && s.n(2) == own.voters.size() / 2 + 1;
}

bool leads_too_few(const Said& s) {
  return role(s.after, s.who()) == raft::Role::Leader && reaches_too_few(s);
}

bool nobody_reaches_majority(const Said& s) {
  const Nodes all = s.after.members();
  return std::ranges::all_of(all, [&](NodeId node) {
    return s.after.process(node) != Process::Running || is_cut_off(s.after, node);
  });
}

// By the configuration of a running member that has committed most.
bool are_few_running(const Said& s) {
  Nodes up = s.after.members();
  std::erase_if(up, [&](NodeId node) { return s.after.process(node) != Process::Running; });
  raft::Index most;
  for (const NodeId node : up) most = std::max(most, status(s.after, node).hard_state.commit);
  return 2 * s.n(0) <= s.n(1) && std::ranges::any_of(up, [&](NodeId node) {
           const raft::Status own = status(s.after, node);
           const auto count =
               std::ranges::count_if(up, [&](NodeId other) { return own.conf_state.has_voter(other); });
           return own.hard_state.commit == most && own.conf_state.voters.size() == s.n(1) &&
                  std::cmp_equal(count, s.n(0));
         });
}

bool is_candidate(const Said& s, NodeId node) {
  return role(s.after, node) == raft::Role::Candidate && term(s.after, node) == s.line.term;
}

bool has_newer_log(const sim::World& world, NodeId voter, NodeId candidate) {
  const raft::Status a = status(world, voter);
  const raft::Status b = status(world, candidate);
  return std::pair(a.last_term, a.last_index) > std::pair(b.last_term, b.last_index);
}

// True if the candidate has no majority even with every vote that it can still get.
bool has_too_few_left(const Said& s, NodeId candidate) {
  Nodes may_have = status(s.after, candidate).votes_granted;
  for (const NodeId voter : s.after.members()) {
    const raft::HardState state = status(s.after, voter).hard_state;
    const bool is_free =
        state.term < s.line.term || (state.term == s.line.term && state.vote == raft::kNone &&
                                     !has_newer_log(s.after, voter, candidate));
    if ((is_free && raft::contains(reached_by(s.after, candidate), voter)) ||
        (state.term == s.line.term && state.vote == candidate))
      may_have.push_back(voter);
  }
  return !is_majority(status(s.after, candidate).conf_state, may_have);
}

bool have_newer_logs(const Said& s) {
  const NodeId candidate = named(s.line, 0).front();
  const Nodes& voters = s.words.lists.front();
  return has_too_few_left(s, candidate) && std::ranges::all_of(voters, [&](NodeId voter) {
           return has_newer_log(s.after, voter, candidate);
         });
}

bool is_blocked(const sim::World& world, NodeId node) {
  return world.config().of(node).blocking_storage && world.sync_ends_us(node) > world.now_us();
}

bool has_followed(const Said& s) { return s.past.followed.contains({s.who(0), s.who(1)}); }

constexpr Sentence kRecoveries[] = {
    // Followers that return.
    {"{S} sends {S} entry {n}, which it lacks.",
     [](const Said& s) { return sends_missing(s, s.n(), s.n()); }},
    {"{S} sends {S} entries {n} and {n}, which it lacks.",
     [](const Said& s) { return s.n(0) + 1 == s.n(1) && sends_missing(s, s.n(0), s.n(1)); }},
    {"{S} sends {S} entries {n} to {n}, which it lacks.",
     [](const Said& s) { return s.n(0) + 1 < s.n(1) && sends_missing(s, s.n(0), s.n(1)); }},
    {"The leader sends everything after the last entry on which both logs agree.",
     [](const Said& s) {
       const NodeId follower = named(s.line, 1).front();
       return was_coming(s.after, raft::MessageType::MsgApp, s.line.node, follower,
                         [&](const raft::Message& m) {
                           return m.index.value() + m.entries.size() == last_sent(s) &&
                                  (m.index < status(s.after, follower).first_index ||
                                   term_at(s.after, follower, m.index.value()) == m.log_term);
                         });
     }},
    {"It is committed already, because a majority was enough.", are_committed<true>},
    {"They are committed already, because a majority was enough.", are_committed<false>},
    {"{S} follows {S} again.", [](const Said& s) { return followed(s) == s.who(1) && has_followed(s); }},
    {"{S} follows {S} now.", [](const Said& s) { return followed(s) == s.who(1); }},
    {"Its pre-votes have raised no term, so {S} stays the leader.",
     [](const Said& s) {
       return followed(s) == s.who() && s.past.pre_voted_in_vain.contains(s.line.node) &&
              !s.after.config().bugs.contains(raft::Bug::PreVoteRaisesTerm);
     }},
    {"It has missed no committed entry.", has_all_committed},
    {"{S}'s log is repaired.",
     [](const Said& s) { return has_no_conflict(s) && s.past.overwritten.contains(s.who()); }},
    {"It has every committed entry now, through index {n}.",
     [](const Said& s) {
       return has_all_committed(s) && s.n() > 0 && s.n() == s.past.committed.index.value();
     }},
    {"It has every entry that {S} knows to be committed, through index {n}.",
     [](const Said& s) {
       return has_leaders_commits(s) && followed(s) == s.who() && s.n() > 0 &&
              s.n() == status(s.after, s.who()).hard_state.commit.value();
     }},
    // Too few voters within reach.
    {"It cannot win: it reaches only {n} of {n} voters, and needs {n}.", reaches_too_few},
    {"It cannot win: it does not reach a majority of both the old and the new voters.", reaches_too_few},
    {"{S} cannot commit: it reaches only {n} of {n} voters, and needs {n}.", leads_too_few},
    {"{S} cannot commit: it does not reach a majority of both the old and the new voters.", leads_too_few},
    {"{S} cannot confirm that it still leads: it reaches only {n} of {n} voters, and needs {n}.",
     leads_too_few},
    {"{S} cannot confirm that it still leads: it does not reach a majority of both the old and the new voters.",
     leads_too_few},
    {"{S} reaches only {n} of {n} voters, and needs {n}.", leads_too_few},
    {"{S} does not reach a majority of both the old and the new voters.", leads_too_few},
    {"No server can reach a majority.", nobody_reaches_majority},
    {"Only {n} of {n} voters is running.", [](const Said& s) { return s.n() == 1 && are_few_running(s); }},
    {"Only {n} of {n} voters are running.", [](const Said& s) { return s.n() != 1 && are_few_running(s); }},
    {"Until a server reaches a majority, no new election can be won, and no new entry can commit.",
     [](const Said& s) { return !s.after.bends_rules() && !s.after.config().bugs.any(); }},
    // Elections without a winner.
    {"The vote in term {n} is split between {S&}.",
     [](const Said& s) {
       const Nodes& all = s.words.lists.front();
       return all.size() > 1 && s.n() == s.line.term.value() && !s.past.won_terms.contains(s.line.term) &&
              std::ranges::all_of(all, [&](NodeId node) { return is_candidate(s, node); });
     }},
    {"Each server has one vote per term, and too few are left for a majority.",
     [](const Said& s) {
       const Nodes all = named(s.line, 0);
       return std::ranges::all_of(all, [&](NodeId node) { return has_too_few_left(s, node); });
     }},
    {"The next timeout starts a new election.",
     [](const Said& s) { return !s.past.won_terms.contains(s.line.term); }},
    {"{S} cannot win term {n}.",
     [](const Said& s) { return s.n() == s.line.term.value() && is_candidate(s, s.who()); }},
    {"{S&} has a more up-to-date log, and too few other votes are left.",
     [](const Said& s) { return s.words.lists.front().size() == 1 && have_newer_logs(s); }},
    {"{S&} have a more up-to-date log, and too few other votes are left.",
     [](const Said& s) { return s.words.lists.front().size() > 1 && have_newer_logs(s); }},
    // Disks.
    {"{S} is blocked by a disk sync.", [](const Said& s) { return is_blocked(s.after, s.who()); }},
    {"Until the sync ends, it handles no message, and its timers stand still.",
     [](const Said& s) { return is_blocked(s.after, s.line.node); }},
};

}  // namespace

bool has_fetched_missing_entries(const Said& s) {
  return has_leaders_commits(s) && s.past.lagged.contains(s.line.node);
}

void note_recoveries(const sim::World& world, Past& past) {
  using Kind = raft::Event::Kind;
  for (const sim::Event& event : world.events()) {
    if (event.kind != sim::Event::Kind::Raft) continue;
    if (event.raft.kind == Kind::LogTruncated) past.overwritten.insert(event.node);
    if (event.raft.kind == Kind::BecamePreCandidate) past.pre_voted_in_vain.insert(event.node);
    if (event.raft.kind == Kind::BecameCandidate) past.pre_voted_in_vain.erase(event.node);
    if (event.raft.kind == Kind::BecameLeader) {
      past.won_terms.insert(event.raft.term);
      past.pre_voted_in_vain.clear();
    }
  }
  for (const NodeId node : world.members()) {
    if (!runs(world, node)) continue;
    const raft::Index commit = world.member(node).node().commit();
    if (commit > past.committed.index) past.committed = {term_at(world, node, commit.value()), commit};
  }
}

void note_followers(const sim::World& world, Past& past) {
  const NodeId leader = world.leader();
  for (const NodeId node : world.members()) {
    if (!runs(world, node)) continue;
    const raft::RawNode& core = world.member(node).node();
    past.followed.emplace(node, core.leader());
    const auto lacks = [&](raft::Index index, raft::Term of_term) {
      return index >= core.first_index() && core.term_of(index).term != of_term;
    };
    if (lacks(past.committed.index, past.committed.term)) past.lagged.insert(node);
    if (leader == raft::kNone) continue;
    const raft::Index commit = world.member(leader).node().commit();
    if (lacks(commit, term_at(world, leader, commit.value()))) past.lagged.insert(node);
  }
}

std::span<const Sentence> of_recoveries() { return kRecoveries; }

}  // namespace raftarium::lab::facts
