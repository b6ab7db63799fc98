// Sentences about a cluster that makes no progress.

#include <algorithm>

#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

using Process = sim::ProcessState;

const Nodes& nodes(const Said& s) { return s.words.lists.back(); }

bool all_are(const Said& s, Process process) {
  return std::all_of(nodes(s).begin(), nodes(s).end(),
                     [&](NodeId node) { return s.after.process(node) == process; });
}

// True if each named member is cut off from the line's member in at least one direction.
bool all_are_out_of_reach(const Said& s) {
  return std::all_of(nodes(s).begin(), nodes(s).end(), [&](NodeId node) {
    return !s.after.network().connected(node, s.line.node) ||
           !s.after.network().connected(s.line.node, node);
  });
}

std::uint64_t waiting(const sim::World& world) {
  return static_cast<std::uint64_t>(
      std::count_if(world.requests().begin(), world.requests().end(),
                    [](const sim::Request& r) { return r.state == sim::RequestState::Waiting; }));
}

const member::Member* most_committed(const sim::World& world) {
  const member::Member* best = nullptr;
  for (const NodeId node : world.members()) {
    const member::Member& member = world.member(node);
    if (member.running() && (best == nullptr || member.node().commit() > best->node().commit()))
      best = &member;
  }
  return best;
}

// Returns the configuration whose majorities the line counts.
raft::ConfState counted(const Said& s) {
  const NodeId leader = s.after.leader();
  if (leader == raft::kNone && s.line.node != raft::kNone) return status(s.after, s.line.node).conf_state;
  return leader != raft::kNone ? status(s.after, leader).conf_state
                               : most_committed(s.after)->status().conf_state;
}

bool are_known_to_have(const Said& s, const Nodes& have, std::uint64_t index) {
  const raft::Status leader = status(s.after, s.line.node);
  return std::all_of(have.begin(), have.end(), [&](NodeId node) {
    const auto* peer = progress(leader, node);
    return peer != nullptr && peer->match.value() >= index;
  });
}

// Returns the leader of this term, although there may be another one in a higher term.
NodeId leader_of(const sim::World& world, raft::Term in_term) {
  for (const NodeId node : world.members()) {
    if (runs(world, node) && role(world, node) == raft::Role::Leader && term(world, node) == in_term)
      return node;
  }
  return raft::kNone;
}

bool needs(const Said& s) {
  const raft::ConfState configuration = counted(s);
  return configuration.voters_outgoing.empty() &&
         s.n(s.words.n.size() - 1) == configuration.voters.size() &&
         s.n(s.words.n.size() - 2) == configuration.voters.size() / 2 + 1;
}

bool is_old_and_shared(const Said& s, std::uint64_t index, std::uint64_t of_term) {
  return term_at(s.after, s.line.node, index).value() == of_term &&
         of_term < term(s.after, s.line.node).value() && is_majority(counted(s), s.words.lists.front()) &&
         are_known_to_have(s, s.words.lists.front(), index);
}

bool lacks_votes(const Said& s) { return needs(s) && !is_majority(counted(s), nodes(s)); }

bool is_on_no_disk(const Said& s) {
  const raft::Status leader = status(s.after, s.line.node);
  return std::none_of(leader.progress.begin(), leader.progress.end(),
                      [&](const auto& peer) { return peer.match.value() >= s.n() && !peer.is_learner; });
}

// True if these are the voters by the newest change, and the member still counts others.
bool misses_newest(const Said& s) {
  const raft::ConfState& newest = s.past.newest;
  const raft::ConfState its = status(s.after, s.who()).conf_state;
  Nodes voters;
  for (const NodeId node : s.after.members()) {
    if (newest.has_voter(node)) voters.push_back(node);
  }
  return voters == nodes(s) &&
         (its.voters != newest.voters || its.voters_outgoing != newest.voters_outgoing);
}

constexpr Sentence kWaiting[] = {
    {"For more than {t} nobody has led.",
     [](const Said& s) {
       return s.after.leader() == raft::kNone && s.after.now_us() - s.past.led_us >= s.words.time.front();
     }},
    {"No server runs.", [](const Said& s) { return most_committed(s.after) == nullptr; }},
    {"No voter asks for votes.",
     [](const Said& s) {
       const raft::ConfState now = counted(s);
       const Nodes all = s.after.members();
       return std::none_of(all.begin(), all.end(), [&](NodeId node) {
         return role(s.after, node) == raft::Role::Candidate && s.after.process(node) == Process::Running &&
                now.has_voter(node);
       });
     }},
    {"{S} asked if it could win: {S&} said yes, {n of n is} needed.", lacks_votes},
    {"{S} stood for election: {S&} said yes, {n of n is} needed.", lacks_votes},
    {"{S} {*}: {S&} said yes, which is {n} of the {n} old voters, where {n is} needed, and {n} of the {n} new ones, "
     "where {n is}: the configuration is joint.",
     [](const Said& s) {
       const raft::ConfState now = counted(s);
       return now.voters_outgoing.size() == s.n(1) && now.voters.size() == s.n(4) &&
              !is_majority(now, nodes(s));
     }},
    {"{S} {*}: nobody said yes, {n of n is} needed.", [](const Said& s) { return needs(s); }},
    {"{S} {*}: nobody said yes, which is 0 of the {n} old voters, where {n is} needed, and 0 of the {n} new ones, "
     "where {n is}: the configuration is joint.",
     [](const Said& s) {
       const raft::ConfState now = counted(s);
       return now.voters_outgoing.size() == s.n(0) && s.n(1) == s.n(0) / 2 + 1 &&
              now.voters.size() == s.n(2) && s.n(3) == s.n(2) / 2 + 1;
     }},
    {"{S} does not know the newest configuration, in which {S&} vote.",
     [](const Said& s) { return nodes(s).size() > 1 && misses_newest(s); }},
    {"{S} does not know the newest configuration, in which {S&} votes.",
     [](const Said& s) { return nodes(s).size() == 1 && misses_newest(s); }},
    {"{S}'s own disk is still writing.",
     [](const Said& s) { return s.who() == s.line.node && s.after.sync_ends_us(s.who()).has_value(); }},
    {"{S&} said no.", [](const Said& s) { return all_are(s, Process::Running); }},
    {"{S&} is down.", [](const Said& s) { return nodes(s).size() == 1 && all_are(s, Process::Crashed); }},
    {"{S&} are down.", [](const Said& s) { return nodes(s).size() > 1 && all_are(s, Process::Crashed); }},
    {"{S&} is paused.", [](const Said& s) { return nodes(s).size() == 1 && all_are(s, Process::Paused); }},
    {"{S&} are paused.", [](const Said& s) { return nodes(s).size() > 1 && all_are(s, Process::Paused); }},
    {"{S&} cannot be reached.", all_are_out_of_reach},
    {"{S&} has not answered.",
     [](const Said& s) { return nodes(s).size() == 1 && all_are(s, Process::Running); }},
    {"{S&} have not answered.",
     [](const Said& s) { return nodes(s).size() > 1 && all_are(s, Process::Running); }},
    {"{S&} does not stand.",
     [](const Said& s) { return nodes(s).size() == 1 && all_are(s, Process::Running); }},
    {"{S&} do not stand.",
     [](const Said& s) { return nodes(s).size() > 1 && all_are(s, Process::Running); }},
    {"{n} request waits.", [](const Said& s) { return s.n() == 1 && waiting(s.after) == 1; }},
    {"{n} requests wait.", [](const Said& s) { return s.n() > 1 && waiting(s.after) == s.n(); }},
    // Commits.
    {"For more than {t} {S} has committed nothing, and it has {n} {*} to commit.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.who());
       return now.last_index - now.hard_state.commit == s.n() &&
              s.words.text.front() == (s.n() == 1 ? "entry" : "entries") &&
              s.after.now_us() - s.past.commit_us >= s.words.time.front();
     }},
    {"Entry {n} is known to be on {S&}, {n of n is} needed.",
     [](const Said& s) {
       return needs(s) && are_known_to_have(s, nodes(s), s.n()) && !is_majority(counted(s), nodes(s));
     }},
    {"Entry {n} is known to be on {S&}, which is {n} of the {n} old voters, where {n is} needed, and {n} of the {n} "
     "new ones, where {n is}: the configuration is joint.",
     [](const Said& s) {
       return are_known_to_have(s, nodes(s), s.n()) && !is_majority(counted(s), nodes(s));
     }},
    {"Nobody's disk has entry {n}, {*} needed.", is_on_no_disk},
    {"Nobody's disk has entry {n}, which is 0 of {*}: the configuration is joint.", is_on_no_disk},
    {"{S&} has not acknowledged it.",
     [](const Said& s) { return nodes(s).size() == 1 && all_are(s, Process::Running); }},
    {"{S&} have not acknowledged it.",
     [](const Said& s) { return nodes(s).size() > 1 && all_are(s, Process::Running); }},
    {"Entry {n} is on a majority, {S&}, but it is of term {n}: it is committed with the first entry of term {n}, and "
     "there is none.",
     [](const Said& s) {
       return is_old_and_shared(s, s.n(0), s.n(1)) &&
              status(s.after, s.line.node).last_term.value() < s.n(2);
     }},
    {"Entry {n} is on a majority, {S&}, but it is of term {n}: it is committed with the first entry of term {n}, "
     "entry {n}.",
     [](const Said& s) {
       return is_old_and_shared(s, s.n(0), s.n(1)) &&
              term_at(s.after, s.line.node, s.n(3)).value() == s.n(2) &&
              term_at(s.after, s.line.node, s.n(3) - 1).value() < s.n(2);
     }},
    {"That is on {S&}, {*} needed.", [](const Said& s) { return !is_majority(counted(s), nodes(s)); }},
    {"That is on nobody's disk, {*} needed.", [](const Said& s) { return runs(s.after, s.line.node); }},
    // A member that returned without entries that it had acknowledged.
    {"{S} has lost what it had confirmed: its log ends at entry {n}, not at {n}.",
     [](const Said& s) {
       const raft::Status leader = status(s.after, leader_of(s.after, s.line.term));
       const auto* peer = progress(leader, s.who());
       return status(s.after, s.who()).last_index.value() == s.n(0) && peer != nullptr &&
              peer->match.value() == s.n(1) && s.n(0) < s.n(1);
     }},
    {"{S} has lost what it had confirmed: its log is empty, but ended at entry {n}.",
     [](const Said& s) {
       const raft::Status leader = status(s.after, leader_of(s.after, s.line.term));
       const auto* peer = progress(leader, s.who());
       return status(s.after, s.who()).last_index.is_zero() && peer != nullptr &&
              peer->match.value() == s.n() && s.n() > 0;
     }},
    {"A leader does not send again what a server has confirmed, so {S} gets nothing from {S}.",
     [](const Said& s) { return s.who(1) == leader_of(s.after, s.line.term); }},
    {"Remove {S} from the configuration and add it again.",
     [](const Said& s) {
       return status(s.after, leader_of(s.after, s.line.term)).conf_state.has(s.who());
     }},
};

}  // namespace

std::span<const Sentence> of_waiting() { return kWaiting; }

}  // namespace raftarium::lab::facts
