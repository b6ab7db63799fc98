#include "hunt/whatif/hazards.h"

#include <algorithm>
#include <tuple>

namespace raftarium::hunt {

namespace {

using Server = Survey::Server;

// From the least to the most promising. A state is known by its last one.
enum class Hazard : std::uint8_t {
  None,
  Uncommitted,  // a log has entries that its server does not know to be committed
  Lagging,      // a server lacks a committed entry
  Compacted,    // or entries that another one has compacted
  LateMessage,
  Conflict,        // two logs have different entries at one index
  LongerButOlder,  // the longer of those ends in the older term
  LateEntries,
  LateAck,  // a late reply confirms an entry that is not committed
  LateVote,
  ConflictWithCommitted,  // a log conflicts with a committed entry
  OlderOnMajority,        // the older of two conflicting entries is on a majority, as in Figure 8
  LateLongAck,            // a late reply confirms several entries that are on a minority
  OutdatedRequest,        // a late request ends before its receiver's log
  LateAckOfLaggard,       // the leader may compact entries that it does not know the sender to have
  LeaderWithoutVotes,     // the leader's term could be won again
  UntrueAck,              // a late reply confirms an entry that its receiver has lost
  UntrueAckToLeader,
  CommittedOnMinority,
  UntrueAckCounts,   // it would count for an entry of the leader's term that its sender lacks
  UntrueMatch,       // a leader counts a copy that does not exist
  ElectableWithout,  // a server could win although it lacks a committed entry
};

template <class Number>
std::int64_t as_value(Number number) {
  return static_cast<std::int64_t>(number.value());
}

struct WorstHazard {
  void note(Hazard hazard, bool holds = true) { worst = holds ? std::max(worst, hazard) : worst; }
  Hazard worst = Hazard::None;
};

template <class Test>
bool holds_for_majority(const Survey& survey, const Test& test) {
  const std::vector<Server>& all = survey.servers();
  return 2 * static_cast<std::size_t>(std::ranges::count_if(all, test)) > all.size();
}

void note_logs(const Survey& survey, Server one, WorstHazard& seen) {
  const raft::EntryId last = Survey::last_of(one);
  seen.note(Hazard::Uncommitted, last.index > one->commit());
  if (survey.lacks_committed(one)) {
    seen.note(Hazard::Lagging);
    seen.note(Hazard::ElectableWithout, 2 * survey.possible_votes(one) > survey.servers().size());
  }
  for (const Server other : survey.servers()) {
    seen.note(Hazard::Compacted, !Survey::has(one, Survey::entry_of(other, other->first_index() - 1)));
    if (last.term >= Survey::last_of(other).term || Survey::has(other, last)) continue;
    seen.note(Hazard::Conflict);
    seen.note(Hazard::ConflictWithCommitted, survey.lacks_committed(one));
    seen.note(Hazard::LongerButOlder, last.index > other->last_index());
    seen.note(Hazard::OlderOnMajority,
              holds_for_majority(survey, [&](Server any) { return Survey::has(any, last); }));
  }
}

void note_leader(const Survey& survey, Server leader, WorstHazard& seen) {
  for (const Server other : survey.servers()) {
    const raft::Index match = leader->match(other->id()).value_or(raft::Index());
    const raft::EntryId entry = Survey::entry_of(leader, match);
    seen.note(Hazard::UntrueMatch,
              match > leader->commit() && entry.term == leader->term() && !Survey::has(other, entry));
  }
  seen.note(Hazard::LeaderWithoutVotes, !holds_for_majority(survey, [&](Server voter) {
              return voter->term() > leader->term() ||
                     (voter->term() == leader->term() && voter->hard_state().vote == leader->id());
            }));
}

void note_late(const Survey& survey, const raft::Message& message, WorstHazard& seen) {
  const Server from = survey.find(message.from);
  const Server to = survey.find(message.to);
  if (from == nullptr || to == nullptr) return;
  seen.note(Hazard::LateMessage);
  if (message.reject || survey.finds_stale(to, message)) return;
  seen.note(Hazard::LateVote, message.type == raft::MessageType::MsgVoteResp);
  if (!message.entries.empty() || message.snapshot != nullptr) {
    const raft::Index end =
        message.snapshot != nullptr ? message.snapshot->index : message.index + message.entries.size();
    seen.note(end < to->last_index() ? Hazard::OutdatedRequest : Hazard::LateEntries);
  }
  if (message.type != raft::MessageType::MsgAppResp || message.index <= survey.committed()) return;
  const raft::EntryId entry = Survey::entry_of(to, message.index);
  const bool leads = to->role() == raft::Role::Leader;
  seen.note(Hazard::LateAck);
  seen.note(Hazard::LateLongAck,
            message.index > survey.committed() + 1 &&
                !holds_for_majority(survey, [&](Server any) { return Survey::has(any, entry); }));
  if (leads && to->term() == message.term && to->match(message.from) < to->commit()) {
    for (const auto& peer : to->status().progress)
      seen.note(Hazard::LateAckOfLaggard, peer.id == message.from && peer.next <= to->commit());
  }
  seen.note(leads ? Hazard::UntrueAckToLeader : Hazard::UntrueAck, message.index > to->last_index());
  seen.note(Hazard::UntrueAckCounts, leads && entry.term == to->term() && !Survey::has(from, entry));
}

}  // namespace

Survey::Survey(const sim::World& world) : world_(world) {
  servers_.reserve(world.config().members);
  for (raft::NodeId id(1); id.value() <= world.config().members; ++id) {
    if (!world.member(id).running()) continue;
    servers_.push_back(&world.member(id).node());
    committed_.index = std::max(committed_.index, servers_.back()->applied());
  }
  while (world.checkers().committed_term(committed_.index + 1)) ++committed_.index;
  committed_.term = world.checkers().committed_term(committed_.index).value_or(raft::Term());
}

Server Survey::find(raft::NodeId id) const {
  return world_.member(id).running() ? &world_.member(id).node() : nullptr;
}

bool Survey::has(Server server, raft::EntryId entry) {
  if (entry.index > server->last_index()) return false;
  const raft::Term own = server->term_of(entry.index).term;
  return own == entry.term || own.is_zero() || entry.term.is_zero();
}

bool Survey::finds_up_to_date(Server voter, Server candidate) const {
  const raft::EntryId its = last_of(candidate);
  const raft::EntryId own = last_of(voter);
  const bool standard = std::tie(its.term, its.index) >= std::tie(own.term, own.index);
  return voter == candidate || holds(raft::Condition::UpToDate, standard,
                                     {as_value(its.term), as_value(its.index), as_value(own.term),
                                      as_value(own.index), as_value(voter->commit())});
}

bool Survey::finds_stale(Server receiver, const raft::Message& message) const {
  const bool is_vote =
      message.type == raft::MessageType::MsgVote || message.type == raft::MessageType::MsgVoteResp;
  // A changed rule that refuses it now may accept it some terms later.
  const auto is_stale_in = [&](raft::Term term) {
    return holds(
        raft::Condition::IsStale, message.term < term,
        {as_value(message.term), as_value(term), raft::is_response(message.type) ? 1 : 0, is_vote ? 1 : 0});
  };
  return is_stale_in(receiver->term()) && is_stale_in(receiver->term() + 1000);
}

bool Survey::holds(raft::Condition condition, bool standard, const raft::Ruling::Values& values) const {
  const auto& rules = world_.config().changed_rules;
  return rules != nullptr && rules->answers(condition)
             ? rules->answer({.condition = condition, .values = values}) != 0
             : standard;
}

std::size_t Survey::possible_votes(Server candidate) const {
  return static_cast<std::size_t>(
      std::ranges::count_if(servers_, [&](Server voter) { return finds_up_to_date(voter, candidate); }));
}

Hazards hazards_of(const Script& script) {
  const sim::World& world = script.world();
  const Survey survey(world);
  WorstHazard seen;
  raft::Index longest;
  for (const Server server : survey.servers()) {
    note_logs(survey, server, seen);
    longest = std::max(longest, server->last_index());
  }
  const Server leader = world.leader() == raft::kNone ? nullptr : survey.find(world.leader());
  if (leader != nullptr) note_leader(survey, leader, seen);
  seen.note(Hazard::CommittedOnMinority,
            !holds_for_majority(survey, [&](Server server) { return !survey.lacks_committed(server); }));
  for (const auto& item : world.flights()) {
    if (Script::is_held(item.second)) note_late(survey, item.second.message, seen);
  }
  const auto rank = static_cast<std::uint32_t>(seen.worst);
  Hazards hazards{rank, rank / 2 + (script.departures() > 0 ? 2 : 0), seen.worst >= Hazard::Conflict};
  // These tell states apart, so that short ways do not crowd out the others.
  const sim::WorldConfig& config = world.config();
  for (const bool trait :
       {script.departures() > 0, leader != nullptr && Survey::last_of(leader).term == leader->term(),
        longest.value() > 5})
    hazards.kind = 2 * hazards.kind + (trait ? 1 : 0);
  for (const bool is_usual : {leader == nullptr || leader->term().value() <= 5,
                              config.max_size_per_msg > 0 && config.max_inflight_msgs > 1}) {
    hazards.kind = 2 * hazards.kind + (is_usual ? 1 : 0);
    hazards.level += is_usual ? 2 : 0;
  }
  return hazards;
}

}  // namespace raftarium::hunt
