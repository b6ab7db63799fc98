// Sentences about a cluster that makes no progress.

#include <algorithm>
#include <cstdlib>

#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

using Process = sim::ProcessState;

const Nodes& nodes(const Said& s) { return s.words.lists.back(); }

bool all_are(const Said& s, Process process) {
  return std::all_of(nodes(s).begin(), nodes(s).end(),
                     [&](NodeId node) { return s.after.process(node) == process; });
}

template <class Is>
bool all_of_them(const Said& s, const Is& is) {
  return std::all_of(nodes(s).begin(), nodes(s).end(), is);
}

// The claim holds, and the verb agrees with the list before it.
template <bool (*holds)(const Said&)>
bool one(const Said& s) {
  return nodes(s).size() == 1 && holds(s);
}
template <bool (*holds)(const Said&)>
bool many(const Said& s) {
  return nodes(s).size() > 1 && holds(s);
}

bool are_down(const Said& s) { return all_are(s, Process::Crashed); }
bool are_paused(const Said& s) { return all_are(s, Process::Paused); }

bool are_out_of_reach(const Said& s) {
  return all_of_them(s, [&](NodeId node) { return !passes(s.after, s.line.node, node); });
}

bool are_unheard(const Said& s) {
  return s.who() == s.line.node && all_of_them(s, [&](NodeId node) {
           return passes(s.after, s.who(), node) && !passes(s.after, node, s.who());
         });
}

bool wait_for_disks(const Said& s) {
  return all_of_them(s, [&](NodeId node) { return s.after.sync_ends_us(node).has_value(); });
}

bool do_not_stand(const Said& s) {
  return all_are(s, Process::Running) && all_of_them(s, [&](NodeId node) {
           return role(s.after, node) != raft::Role::Candidate &&
                  role(s.after, node) != raft::Role::PreCandidate;
         });
}

// What has passed between a voter and the line's candidate, in requests of the kind that the line is about.
Exchange exchange_with(const Said& s, NodeId voter) {
  const bool pre_vote = s.line.why.find(" asked if it could win: ") != std::string::npos;
  const auto found = s.past.exchanges.find({voter, s.line.node, pre_vote});
  return found == s.past.exchanges.end() ? Exchange{} : found->second;
}

bool last_replied(const Said& s, bool rejected) {
  return all_of_them(s, [&](NodeId node) {
    const Exchange exchange = exchange_with(s, node);
    return exchange.replied_us.has_value() && exchange.rejected == rejected;
  });
}

bool have_not_answered(const Said& s) {
  return all_are(s, Process::Running) && all_of_them(s, [&](NodeId node) {
           const auto replied_us = exchange_with(s, node).replied_us;
           return !replied_us || *replied_us <= s.past.backed_us;
         });
}

bool have_ignored(const Said& s) {
  return all_of_them(s, [&](NodeId node) {
    const Exchange exchange = exchange_with(s, node);
    return exchange.asked_us && exchange.replied_us.value_or(0) <= *exchange.asked_us &&
           s.after.config().of(node).check_quorum;
  });
}

bool have_restarted_timers(const Said& s) {
  return s.who() == s.line.node && all_of_them(s, [&](NodeId node) {
           return s.past.raised.contains({node, s.who()}) && role(s.after, node) == raft::Role::Follower;
         });
}

bool are_in_later_terms(const Said& s, NodeId than) {
  return all_of_them(s, [&](NodeId node) { return term(s.after, node) > term(s.after, than); });
}
bool have_moved_on(const Said& s) { return are_in_later_terms(s, s.line.node); }

bool is_deposed(const Said& s) {
  return leads(s.after, s.who(), s.n()) && is_outnumbered(s.after, s.who()) &&
         are_in_later_terms(s, s.who());
}

// The entry whose copies the line counts: the one that it names last.
std::uint64_t awaited(const Said& s) {
  return std::strtoull(s.line.why.c_str() + s.line.why.rfind("Entry ") + 6, nullptr, 10);
}

// The members that have saved the awaited entry of the line's leader.
Nodes holders(const Said& s) {
  Nodes all = s.after.members();
  const raft::Term of_term = term_at(s.after, s.line.node, awaited(s));
  std::erase_if(all, [&](NodeId node) { return !has_saved(s.after, node, awaited(s), of_term); });
  return all;
}

bool names_awaited(const Said& s) {
  return s.n(0) == awaited(s) && term_at(s.after, s.line.node, s.n(0)).value() == s.n(1);
}
bool are_the_holders(const Said& s) { return names_awaited(s) && nodes(s) == holders(s); }

bool lack_it(const Said& s) {
  return all_of_them(s, [&](NodeId node) { return !raft::contains(holders(s), node); });
}

// The voters whose acknowledgement of the awaited entry the leader has counted.
Nodes acknowledgers(const Said& s) {
  const raft::Status leader = status(s.after, s.line.node);
  Nodes all = s.after.members();
  std::erase_if(all, [&](NodeId node) {
    return !leader.conf_state.has_voter(node) || progress(leader, node)->match.value() < awaited(s);
  });
  return all;
}

bool are_not_counted(const Said& s) {
  return all_of_them(s, [&](NodeId node) {
    return raft::contains(holders(s), node) && !raft::contains(acknowledgers(s), node);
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
  return s.line.node != raft::kNone ? status(s.after, s.line.node).conf_state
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

// True if the numbers of a joint configuration, which end the sentence, are those of `have`.
bool counts_both_halves(const Said& s, const Nodes& have) {
  const raft::ConfState now = counted(s);
  std::vector<std::uint64_t> numbers;
  for (const Nodes* half : {&now.voters_outgoing, &now.voters}) {
    const auto count =
        std::count_if(half->begin(), half->end(), [&](NodeId node) { return raft::contains(have, node); });
    numbers.insert(numbers.end(), {static_cast<std::uint64_t>(count), half->size(), half->size() / 2 + 1});
  }
  return numbers == s.words.n && !is_majority(now, have);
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
    {"For more than {t} nobody but a deposed leader has led.",
     [](const Said& s) {
       const NodeId leader = s.after.leader();
       return (leader == raft::kNone || is_outnumbered(s.after, leader)) &&
              s.after.now_us() - s.past.backed_us >= s.words.time.front();
     }},
    {"{S} still acts as the leader of term {n}, but {S&} is in a later term.", one<is_deposed>},
    {"{S} still acts as the leader of term {n}, but {S&} are in a later term.", many<is_deposed>},
    {"No server runs.", [](const Said& s) { return most_committed(s.after) == nullptr; }},
    {"No voter asks for votes.",
     [](const Said& s) {
       const raft::ConfState now = counted(s);
       const Nodes all = s.after.members();
       return std::none_of(all.begin(), all.end(), [&](NodeId node) {
         const bool asks = role(s.after, node) == raft::Role::Candidate ||
                           role(s.after, node) == raft::Role::PreCandidate;
         return asks && s.after.process(node) == Process::Running && now.has_voter(node);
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
    {"{S&} said no.", [](const Said& s) { return last_replied(s, true); }},
    {"{S&} said no, because {S}'s log was too old.",
     [](const Said& s) {
       return s.who() == s.line.node && last_replied(s, true) &&
              all_of_them(s, [&](NodeId node) { return exchange_with(s, node).had_newer_log; });
     }},
    {"{S&} also said yes, but not within that round.",
     [](const Said& s) { return last_replied(s, false); }},
    {"{S&} ignored the request, as a server does for an election timeout after it starts or hears from a leader.",
     have_ignored},
    {"The election timeout of {S} is at least {t}.",
     [](const Said& s) {
       const sim::WorldConfig& own = s.after.config().of(s.who());
       return own.election_ticks * own.tick_us == s.words.time.front();
     }},
    {"{S}'s ever higher terms restart the election timer of {S&}.", one<have_restarted_timers>},
    {"{S}'s ever higher terms restart the election timers of {S&}.", many<have_restarted_timers>},
    {"{S&} is down.", one<are_down>},
    {"{S&} are down.", many<are_down>},
    {"{S&} is paused.", one<are_paused>},
    {"{S&} are paused.", many<are_paused>},
    {"{S&} waits for its disk.", one<wait_for_disks>},
    {"{S&} wait for their disks.", many<wait_for_disks>},
    {"{S&} cannot be reached.", are_out_of_reach},
    {"The replies of {S&} do not reach {S}.", are_unheard},
    {"{S&} has not answered.", one<have_not_answered>},
    {"{S&} have not answered.", many<have_not_answered>},
    {"{S&} does not stand.", one<do_not_stand>},
    {"{S&} do not stand.", many<do_not_stand>},
    {"{n} request waits.", [](const Said& s) { return s.n() == 1 && waiting(s.after) == 1; }},
    {"{n} requests wait.", [](const Said& s) { return s.n() > 1 && waiting(s.after) == s.n(); }},
    // Commits.
    {"For more than {t} {S} has committed nothing, and it has {n} {*} to commit.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.who());
       return now.last_index - now.hard_state.commit == s.n() && !is_outnumbered(s.after, s.who()) &&
              s.words.text.front() == (s.n() == 1 ? "entry" : "entries") &&
              s.after.now_us() - s.past.commit_us >= s.words.time.front();
     }},
    {"Entry {n} of term {n} is on no disk.",
     [](const Said& s) { return names_awaited(s) && holders(s).empty(); }},
    {"Entry {n} of term {n} is on the disk of {S&}.", one<are_the_holders>},
    {"Entry {n} of term {n} is on the disks of {S&}.", many<are_the_holders>},
    {"{S} has acknowledgements from {S&}, {n of n is} needed.",
     [](const Said& s) { return lacks_votes(s) && nodes(s) == acknowledgers(s); }},
    {"{S} has acknowledgements from nobody, {n of n is} needed.",
     [](const Said& s) { return needs(s) && acknowledgers(s).empty(); }},
    {"{S} has acknowledgements from {S&}, which is {n} of the {n} old voters, where {n is} needed, and {n} of the "
     "{n} new ones, where {n is}: the configuration is joint.",
     [](const Said& s) { return nodes(s) == acknowledgers(s) && counts_both_halves(s, nodes(s)); }},
    {"{S} has acknowledgements from nobody, which is {n} of the {n} old voters, where {n is} needed, and {n} of the "
     "{n} new ones, where {n is}: the configuration is joint.",
     [](const Said& s) { return acknowledgers(s).empty() && counts_both_halves(s, {}); }},
    {"{S&} is in a later term.", one<have_moved_on>},
    {"{S&} are in a later term.", many<have_moved_on>},
    {"{S&} has not saved it.", one<lack_it>},
    {"{S&} have not saved it.", many<lack_it>},
    {"The acknowledgement of {S&} is missing.", one<are_not_counted>},
    {"The acknowledgements of {S&} are missing.", many<are_not_counted>},
    {"Entry {n} has been acknowledged by a majority, {S&}, but it is of term {n}: it is committed with the first "
     "entry of term {n}, and there is none.",
     [](const Said& s) {
       return is_old_and_shared(s, s.n(0), s.n(1)) &&
              status(s.after, s.line.node).last_term.value() < s.n(2);
     }},
    {"Entry {n} has been acknowledged by a majority, {S&}, but it is of term {n}: it is committed with the first "
     "entry of term {n}, entry {n}.",
     [](const Said& s) {
       return is_old_and_shared(s, s.n(0), s.n(1)) &&
              term_at(s.after, s.line.node, s.n(3)).value() == s.n(2) &&
              term_at(s.after, s.line.node, s.n(3) - 1).value() < s.n(2);
     }},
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
