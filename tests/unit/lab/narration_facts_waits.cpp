// Sentences about a cluster that makes no progress.

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <string>

#include "narration_facts.h"

namespace raftarium::lab::facts {

namespace {

using Process = sim::ProcessState;

const Nodes& nodes(const Said& s) { return s.words.lists.back(); }

bool all_are(const Said& s, Process process) {
  return std::ranges::all_of(nodes(s), [&](NodeId node) { return s.after.process(node) == process; });
}

template <class Is>
bool all_of_them(const Said& s, const Is& is) {
  return std::ranges::all_of(nodes(s), is);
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
  return s.who() == s.line.node &&
         all_of_them(s, [&](NodeId node) { return !passes(s.after, s.line.node, node); });
}

bool are_unheard(const Said& s) {
  return s.who() == s.line.node && all_of_them(s, [&](NodeId node) {
           return passes(s.after, s.who(), node) && !passes(s.after, node, s.who());
         });
}

bool wait_for_disks(const Said& s) {
  return all_of_them(s, [&](NodeId node) { return s.after.sync_ends_us(node).has_value(); });
}

// True if each has had a sync of that length, which ended after the last leader was gone.
template <bool kBlocking>
bool had_slow_syncs(const Said& s) {
  return all_of_them(s, [&](NodeId node) {
    if (!s.past.syncs.contains(node) || s.after.config().of(node).blocking_storage != kBlocking)
      return false;
    const auto& syncs = s.past.syncs.at(node);
    return std::any_of(syncs.upper_bound(s.past.backed_us), syncs.end(),
                       [&](const auto& sync) { return sync.first - sync.second >= s.words.time.front(); });
  });
}

bool are_slow(const Said& s) {
  return all_of_them(s, [&](NodeId node) {
    return s.after.process_settings(node).is_slow() && s.after.backlog(node) > 1;
  });
}

bool have_stopped_clocks(const Said& s) {
  return all_of_them(s, [&](NodeId node) { return s.after.drift_ppm(node) <= -1'000'000; });
}

// True if the sum of this setting over both directions between the line's member and each listed one is above `limit`.
template <class Setting>
bool links_exceed(const Said& s, Setting setting, std::int64_t limit) {
  const sim::Network& network = s.after.network();
  return s.who() == s.line.node && all_of_them(s, [&](NodeId node) {
           return static_cast<std::int64_t>(network.link(s.who(), node).*setting) +
                      static_cast<std::int64_t>(network.link(node, s.who()).*setting) >
                  limit;
         });
}

// The request that has timed out in this step, or null.
const sim::Request* timed_out(const Said& s) {
  for (const sim::Event& event : s.after.events()) {
    if (event.kind == sim::Event::Kind::RequestTimedOut) return &s.after.requests()[event.request - 1];
  }
  return nullptr;
}

// True if the line claims that this long has passed since `time_us`, and it has.
bool has_passed(const Said& s, sim::TimeUs time_us) {
  return s.line.time_us - time_us > s.words.time.front();
}

bool has_paused_leader_led(const Said& s) { return s.past.paused_us && !has_passed(s, *s.past.paused_us); }

bool has_no_running_leader_led(const Said& s) {
  return s.after.leader() == raft::kNone && has_passed(s, s.past.led_us);
}

bool has_no_backed_leader_led(const Said& s) {
  const NodeId leader = s.after.leader();
  return (leader == raft::kNone || is_outnumbered(s.after, leader)) && has_passed(s, s.past.backed_us);
}

bool do_not_stand(const Said& s) {
  return all_are(s, Process::Running) && all_of_them(s, [&](NodeId node) {
           return role(s.after, node) != raft::Role::Candidate &&
                  role(s.after, node) != raft::Role::PreCandidate;
         });
}

// What has passed between a voter and the line's candidate, in requests of the kind that the line is about.
Exchange exchange_with(const Said& s, NodeId voter) {
  const bool pre_vote = s.line.why.contains(" started a pre-vote: ");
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
      std::ranges::count(world.requests(), sim::RequestState::Waiting, &sim::Request::state));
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
  return std::ranges::all_of(have, [&](NodeId node) {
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

// Reads "only its own vote and that of S5" as the members that it names, in order. Returns nothing if it is misworded.
std::optional<Nodes> givers(const Said& s, const std::string& noun) {
  const std::string& words = s.words.text.back();
  Nodes named;
  for (std::size_t at = words.find('S'); at != std::string::npos; at = words.find('S', at + 1))
    named.emplace_back(std::strtoull(words.c_str() + at + 1, nullptr, 10));
  const std::string lead = words.substr(0, words.find(" S"));
  const std::string own = "only its own " + noun;
  if (raft::contains(named, s.line.node)) return std::nullopt;
  if (lead ==
      (named.empty() ? "no " + noun + "s" : "only the " + noun + (named.size() == 1 ? " of" : "s of")))
    return named;
  if (lead != own + (named.empty() ? "" : named.size() == 1 ? " and that of" : " and those of"))
    return std::nullopt;
  named.insert(std::ranges::lower_bound(named, s.line.node), s.line.node);
  return named;
}

// True if the sentence's numbers are those of the configuration, in which `have` is no majority.
bool falls_short(const Said& s, const Nodes& have) {
  const raft::ConfState now = counted(s);
  if (is_majority(now, have) || s.who() != s.line.node) return false;
  if (s.words.n.size() == 2) return needs(s);
  std::vector<std::uint64_t> numbers;
  for (const Nodes* half : {&now.voters_outgoing, &now.voters}) {
    const auto count =
        std::ranges::count_if(*half, [&](NodeId node) { return raft::contains(have, node); });
    numbers.insert(numbers.end(), {half->size() / 2 + 1, half->size(), static_cast<std::uint64_t>(count)});
  }
  return numbers == s.words.n;
}

bool lacks_votes(const Said& s) {
  const auto have = givers(s, "vote");
  return have && falls_short(s, *have) && std::ranges::all_of(*have, [&](NodeId node) {
           return node == s.line.node || exchange_with(s, node).replied_us.has_value();
         });
}

bool lacks_acknowledgements(const Said& s) {
  return givers(s, "acknowledgement") == acknowledgers(s) && falls_short(s, acknowledgers(s));
}

// True if these are the voters by the newest change, and the member still counts others.
bool misses_newest(const Said& s) {
  const raft::ConfState& newest = s.lineage().newest;
  const raft::ConfState its = status(s.after, s.who()).conf_state;
  Nodes voters;
  for (const NodeId node : s.after.members()) {
    if (newest.has_voter(node)) voters.push_back(node);
  }
  return voters == nodes(s) &&
         (its.voters != newest.voters || its.voters_outgoing != newest.voters_outgoing);
}

constexpr Sentence kWaiting[] = {
    {"For more than {t} there has been no leader.",
     [](const Said& s) { return has_no_running_leader_led(s) && !has_paused_leader_led(s); }},
    {"For more than {t} there has been no leader except a deposed one.",
     [](const Said& s) { return has_no_backed_leader_led(s) && !has_paused_leader_led(s); }},
    {"For more than {t} there has been no leader except a paused one.",
     [](const Said& s) { return has_no_running_leader_led(s) && s.past.paused_us > s.past.backed_us - 1; }},
    {"For more than {t} there has been no leader except a paused or deposed one.",
     [](const Said& s) { return has_no_backed_leader_led(s) && s.past.paused_us > s.past.backed_us - 1; }},
    {"{S} was paused as the leader of term {n}.",
     [](const Said& s) {
       return leads(s.after, s.who(), s.n()) && s.after.process(s.who()) == Process::Paused;
     }},
    {"{S} still acts as the leader of term {n}, but {S&} is in a later term.", one<is_deposed>},
    {"{S} still acts as the leader of term {n}, but {S&} are in a later term.", many<is_deposed>},
    {"No server is running.", [](const Said& s) { return most_committed(s.after) == nullptr; }},
    {"No voter is requesting votes.",
     [](const Said& s) {
       const raft::ConfState now = counted(s);
       const Nodes all = s.after.members();
       return std::ranges::none_of(all, [&](NodeId node) {
         const bool asks = role(s.after, node) == raft::Role::Candidate ||
                           role(s.after, node) == raft::Role::PreCandidate;
         return asks && s.after.process(node) == Process::Running && now.has_voter(node);
       });
     }},
    {"{S} started a pre-vote: it has {*}, and needs {n} of {n}.", lacks_votes},
    {"{S} started an election: it has {*}, and needs {n} of {n}.", lacks_votes},
    {"{S} {*}: it has {*}, and needs {n} of the {n} old voters (it has {n}) and {n} of the {n} new ones (it has {n}): "
     "the configuration is joint.",
     lacks_votes},
    {"{S} does not know the latest configuration, in which {S&} vote.",
     [](const Said& s) { return nodes(s).size() > 1 && misses_newest(s); }},
    {"{S} does not know the latest configuration, in which only {S&} votes.",
     [](const Said& s) { return nodes(s).size() == 1 && misses_newest(s); }},
    {"{S}'s own disk is still writing.",
     [](const Said& s) { return s.who() == s.line.node && s.after.sync_ends_us(s.who()).has_value(); }},
    {"{S&} rejected the request.", [](const Said& s) { return last_replied(s, true); }},
    {"{S&} rejected the request, because {S}'s log was out of date.",
     [](const Said& s) {
       return s.who() == s.line.node && last_replied(s, true) &&
              all_of_them(s, [&](NodeId node) { return exchange_with(s, node).had_newer_log; });
     }},
    {"{S&} also granted a vote, but not within that round.",
     [](const Said& s) { return last_replied(s, false); }},
    {"{S&} ignored the request, as a server does for an election timeout after it starts or hears from a leader.",
     have_ignored},
    {"The election timeout of {S} is at least {t}.",
     [](const Said& s) {
       const sim::WorldConfig& own = s.after.config().of(s.who());
       return own.election_ticks * own.tick_us == s.words.time.front();
     }},
    {"{S}'s rising terms keep resetting the election timer of {S&}.", one<have_restarted_timers>},
    {"{S}'s rising terms keep resetting the election timers of {S&}.", many<have_restarted_timers>},
    {"{S&} is down.", one<are_down>},
    {"{S&} are down.", many<are_down>},
    {"{S&} is paused.", one<are_paused>},
    {"{S&} are paused.", many<are_paused>},
    {"{S&} is waiting for its disk.", one<wait_for_disks>},
    {"{S&} are waiting for their disks.", many<wait_for_disks>},
    {"Meanwhile {S&} was blocked by a disk sync of at least {t}.", one<had_slow_syncs<true>>},
    {"Meanwhile {S&} were blocked by disk syncs of at least {t}.", many<had_slow_syncs<true>>},
    {"Meanwhile {S&} had to wait for a disk sync of at least {t}.", one<had_slow_syncs<false>>},
    {"Meanwhile {S&} had to wait for disk syncs of at least {t}.", many<had_slow_syncs<false>>},
    {"{S&} is slow and has a backlog.", one<are_slow>},
    {"{S&} are slow and have backlogs.", many<are_slow>},
    {"The clock of {S&} has stopped.", one<have_stopped_clocks>},
    {"The clocks of {S&} have stopped.", many<have_stopped_clocks>},
    {"A round trip from {S} to {S&} takes longer than the client waits.",
     [](const Said& s) {
       return links_exceed(s, &sim::Link::latency_min_us, s.after.config().request_timeout_us);
     }},
    {"Messages between {S} and {S&} get lost.",
     [](const Said& s) { return links_exceed(s, &sim::Link::loss_per_million, 0); }},
    {"{S} cannot reach {S&}.", are_out_of_reach},
    {"Replies from {S&} do not reach {S}.", are_unheard},
    {"Its RequestVote waits for the sync.",
     [](const Said& s) {
       const auto is_request = [&](const auto& flight) {
         const raft::Message& message = flight.second.message;
         return message.type == raft::MessageType::MsgVote && message.from == s.line.node &&
                message.term == term(s.after, s.line.node) && !s.before.flights().contains(flight.first);
       };
       // With group commit, the sync begins only after the queued work.
       const bool is_grouped =
           s.after.config().of(s.line.node).blocking_storage && s.after.backlog(s.line.node) > 0;
       return (s.after.sync_ends_us(s.line.node).has_value() || is_grouped) &&
              std::ranges::none_of(s.after.flights(), is_request);
     }},
    {"The RequestVote to {S&} waits for the disk of {S}.",
     [](const Said& s) { return s.who() == s.line.node && s.after.sync_ends_us(s.who()).has_value(); }},
    {"{S&} has not replied.", one<have_not_answered>},
    {"{S&} have not replied.", many<have_not_answered>},
    {"{S&} does not start an election.", one<do_not_stand>},
    {"{S&} do not start an election.", many<do_not_stand>},
    {"{n} request is waiting.", [](const Said& s) { return s.n() == 1 && waiting(s.after) == 1; }},
    {"{n} requests are waiting.", [](const Said& s) { return s.n() > 1 && waiting(s.after) == s.n(); }},
    // Requests.
    {"For more than {t} the client has waited for {*}.",
     [](const Said& s) {
       const sim::Request* request = timed_out(s);
       return request != nullptr && request->state != sim::RequestState::Committed &&
              has_passed(s, request->sent_us) &&
              request_words(*request).substr(0, 30) == s.words.text.front().substr(0, 30);
     }},
    {"{S} leads term {n}.",
     [](const Said& s) { return leads(s.after, s.who(), s.n()) && !is_outnumbered(s.after, s.who()); }},
    {"It must hear from a majority before the request is answered.",
     [](const Said& s) {
       return timed_out(s) != nullptr && timed_out(s)->is_linearizable() && !timed_out(s)->has_answer();
     }},
    // Commits.
    {"For more than {t} {S} has committed nothing, and it has {n} {*} to commit.",
     [](const Said& s) {
       const raft::Status now = status(s.after, s.who());
       return now.last_index - now.hard_state.commit == s.n() && !is_outnumbered(s.after, s.who()) &&
              s.words.text.front() == (s.n() == 1 ? "entry" : "entries") && has_passed(s, s.past.commit_us);
     }},
    {"Entry {n} of term {n} is on no disk.",
     [](const Said& s) { return names_awaited(s) && holders(s).empty(); }},
    {"Entry {n} of term {n} is on the disk of {S&}.", one<are_the_holders>},
    {"Entry {n} of term {n} is on the disks of {S&}.", many<are_the_holders>},
    {"{S} has {*}, and needs {n} of {n}.", lacks_acknowledgements},
    {"{S} has {*}, and needs {n} of the {n} old voters (it has {n}) and {n} of the {n} new ones (it has {n}): the "
     "configuration is joint.",
     lacks_acknowledgements},
    {"{S&} is in a later term.", one<have_moved_on>},
    {"{S&} are in a later term.", many<have_moved_on>},
    {"{S&} has not persisted it.", one<lack_it>},
    {"{S&} have not persisted it.", many<lack_it>},
    {"The acknowledgement of {S&} is missing.", one<are_not_counted>},
    {"The acknowledgements of {S&} are missing.", many<are_not_counted>},
    {"Entry {n} has been acknowledged by a majority, {S&}, but it is from term {n}: it commits only "
     "together with the first entry of term {n}, and there is none.",
     [](const Said& s) {
       return is_old_and_shared(s, s.n(0), s.n(1)) &&
              status(s.after, s.line.node).last_term.value() < s.n(2);
     }},
    {"Entry {n} has been acknowledged by a majority, {S&}, but it is from term {n}: it commits only "
     "together with the first entry of term {n}, entry {n}.",
     [](const Said& s) {
       return is_old_and_shared(s, s.n(0), s.n(1)) &&
              term_at(s.after, s.line.node, s.n(3)).value() == s.n(2) &&
              term_at(s.after, s.line.node, s.n(3) - 1).value() < s.n(2);
     }},
    // A member that returned without entries that it had acknowledged.
    {"{S} has lost entries that it had acknowledged: its log ends at entry {n}, not at {n}.",
     [](const Said& s) {
       const raft::Status leader = status(s.after, leader_of(s.after, s.line.term));
       const auto* peer = progress(leader, s.who());
       return status(s.after, s.who()).last_index.value() == s.n(0) && peer != nullptr &&
              peer->match.value() == s.n(1) && s.n(0) < s.n(1);
     }},
    {"{S} has lost entries that it had acknowledged: its log is empty, but ended at entry {n}.",
     [](const Said& s) {
       const raft::Status leader = status(s.after, leader_of(s.after, s.line.term));
       const auto* peer = progress(leader, s.who());
       return status(s.after, s.who()).last_index.is_zero() && peer != nullptr &&
              peer->match.value() == s.n() && s.n() > 0;
     }},
    {"A leader never resends acknowledged entries, so {S} gets nothing from {S}.",
     [](const Said& s) { return s.who(1) == leader_of(s.after, s.line.term); }},
    {"Remove {S} from the configuration and add it again.",
     [](const Said& s) {
       return status(s.after, leader_of(s.after, s.line.term)).conf_state.has(s.who());
     }},
};

}  // namespace

std::span<const Sentence> of_waiting() { return kWaiting; }

}  // namespace raftarium::lab::facts
