#include "hunt/whatif/moves.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "hunt/whatif/hazards.h"
#include "lab/scenario/changeable_rules.h"

namespace raftarium::hunt {

namespace {

using Act = sim::Command::Kind;
using raft::Condition;
using raft::NodeId;

constexpr sim::TimeUs kHopUs = kScriptLatencyUs + 1000;
constexpr sim::TimeUs kRoundTripUs = kScriptLatencyUs + kHopUs;

bool changes_any(const sim::WorldConfig& cluster, std::initializer_list<Condition> conditions) {
  return cluster.changed_rules != nullptr && std::ranges::any_of(conditions, [&](Condition one) {
           return cluster.changed_rules->answers(one);
         });
}

bool is_leader(const sim::World& world, NodeId node) {
  return world.member(node).running() && world.member(node).node().role() == raft::Role::Leader;
}

std::vector<const sim::Flight*> held_messages(const sim::World& world) {
  std::vector<const sim::Flight*> held;
  for (const auto& item : world.flights()) {
    if (Script::is_held(item.second)) held.push_back(&item.second);
  }
  return held;
}

void cut_off(Script& script, std::vector<NodeId> group) {
  std::vector<NodeId> rest = script.world().members();
  for (const NodeId node : group) {
    std::erase(rest, node);
    if (!script.world().member(node).running()) script.act({.kind = Act::Restart, .node = node});
  }
  std::ranges::sort(group);
  if (rest.empty()) {
    script.act({.kind = Act::HealAll});
  } else {
    script.act({.kind = Act::Partition, .groups = {std::min(group, rest), std::max(group, rest)}});
  }
}

void crash_and_restart(Script& script, NodeId node, sim::TimeUs downtime_us = 1000) {
  script.act({.kind = Act::Crash, .node = node});
  script.wait(downtime_us);
  script.act({.kind = Act::Restart, .node = node});
}

}  // namespace

RandomMoves::RandomMoves(const sim::WorldConfig& cluster, std::uint32_t scale, base::Prng& prng,
                         lab::SearchCoverage* coverage)
    : prng_(prng),
      coverage_(coverage),
      scale_(scale),
      servers_(cluster.members),
      votes_needed_(lab::quorum_for(Condition::WinsElection, cluster, servers_)),
      copies_needed_(lab::quorum_for(Condition::MayCommit, cluster, servers_)),
      has_timers_(cluster.longest_election_us() < 1'000'000),
      favours_restarts_(changes_any(
          cluster, {Condition::TermAfterRestart, Condition::KeepsVote, Condition::LogAfterRestart})),
      favours_late_messages_(
          changes_any(cluster, {Condition::IsStale, Condition::StepsDown, Condition::Truncates,
                                Condition::InstallsSnapshot, Condition::MatchIndex})),
      favours_rivals_(
          changes_any(cluster, {Condition::MayVote, Condition::ClearsVote, Condition::KeepsVote,
                                Condition::WinsElection, Condition::IsStale, Condition::StartsElection})),
      favours_snapshots_(changes_any(cluster, {Condition::InstallsSnapshot})) {
  constexpr std::uint32_t kLargestConstant = 300;
  for (const lab::ChangeableRule* rule : lab::changed_rules(cluster)) {
    const std::string_view text = lab::expression_in_force(*rule, cluster);
    const char* const end = text.data() + text.size();
    for (const char* at = text.data(); at < end;) {
      std::uint32_t number = 0;
      at = std::max(at + 1, std::from_chars(at, end, number).ptr);
      if (number > 2 && number <= kLargestConstant) constants_.push_back(number);
    }
    favours_terms_ = favours_terms_ || (!constants_.empty() && text.contains("Term"));
  }
}

void RandomMoves::play(Script& script) {
  const sim::World& world = script.world();
  const Survey survey(world);
  const Survey::Server leader = world.leader() == raft::kNone ? nullptr : survey.find(world.leader());
  const bool has_written = leader != nullptr && Survey::last_of(leader).term == leader->term();
  const bool can_compact = std::ranges::any_of(
      survey.servers(), [](Survey::Server one) { return one->applied() >= one->first_index(); });
  using Move = void (RandomMoves::*)(Script&);
  const std::array<std::pair<Move, std::size_t>, 8> weights{
      {{&RandomMoves::elect, leader == nullptr || has_written ? 40 : 10},
       {&RandomMoves::replicate, leader == nullptr ? 0
                                 : has_written     ? 30
                                                   : 60},
       {&RandomMoves::release, held_messages(world).empty() ? 0
                               : has_written                ? 30
                                                            : 15},
       {&RandomMoves::campaign, favours_rivals_ ? 15 : 3},
       {&RandomMoves::lose_elections, favours_terms_ ? 8 : 1},
       {&RandomMoves::restart, favours_restarts_ ? 30 : 3},
       {&RandomMoves::snapshot, !can_compact         ? 0
                                : favours_snapshots_ ? 40
                                                     : 4},
       {&RandomMoves::idle, has_timers_ ? 6 : 2}}};
  std::size_t total = 0;
  for (const auto& one : weights) total += one.second;
  std::size_t at = 0;
  for (std::size_t left = below(total); left >= weights.at(at).second; ++at) left -= weights.at(at).second;
  stops_at_departure_ = one_in(3);
  (this->*weights.at(at).first)(script);
  script.end_hold();
  if (coverage_ != nullptr) note_coverage(world);
}

void RandomMoves::commit_beyond_constant(Script& script) {
  if (constants_.empty()) return;
  const NodeId leader(1);
  const std::uint32_t entries = constants_[below(constants_.size())] + 1;
  script.act({.kind = Act::Timeout, .node = leader});
  script.wait(kRoundTripUs);
  script.write(leader, entries);
  script.wait(2 * kScriptHeartbeatUs);
}

// Prefers a server that can win, above all if it lacks a committed entry or a late reply is on its way to it.
NodeId RandomMoves::choose_candidate(const sim::World& world) {
  const Survey survey(world);
  const std::vector<const sim::Flight*> held = held_messages(world);
  NodeId chosen = any_server();
  std::size_t total = 1;
  for (const Survey::Server server : survey.servers()) {
    if (server->id() == world.leader() || survey.possible_votes(server) < votes_needed_) continue;
    const bool awaits_reply = std::ranges::any_of(held, [&](const sim::Flight* flight) {
      return flight->to() == server->id() && raft::is_response(flight->message.type);
    });
    const std::size_t weight = survey.lacks_committed(server)            ? 200
                               : awaits_reply                            ? 16
                               : server->last_index() > server->commit() ? 8
                                                                         : 4;
    total += weight;
    if (below(total) < weight) chosen = server->id();
  }
  return chosen;
}

void RandomMoves::elect(Script& script) {
  const sim::World& world = script.world();
  const NodeId candidate = choose_candidate(world);
  // A former leader must lose its role before it can stand again.
  const bool hears_of_successor = is_leader(world, candidate) && candidate != world.leader() && !one_in(4);
  if (!world.member(candidate).running() || (is_leader(world, candidate) && !hears_of_successor))
    crash_and_restart(script, candidate);
  const Survey survey(world);
  if (survey.find(candidate) == nullptr) return;
  Servers voters = world.members();
  if (!one_in(6)) {
    std::erase_if(voters, [&](NodeId id) {
      return survey.find(id) != nullptr &&
             !survey.finds_up_to_date(survey.find(id), survey.find(candidate));
    });
  }
  const Servers group = group_around(candidate, voters, one_in(4) ? 1 + below(servers_) : votes_needed_);
  cut_off(script, group);
  if (hears_of_successor)
    script.wait(kScriptHeartbeatUs + kRoundTripUs, [&] { return !is_leader(world, candidate); });
  // A server that has missed some terms needs more than one election.
  for (int tries = 0; tries < 2 && !is_leader(world, candidate); ++tries) {
    script.act({.kind = Act::Timeout, .node = candidate});
    script.wait(kRoundTripUs);
  }
}

// An election that later moves may overtake.
void RandomMoves::campaign(Script& script) {
  const NodeId candidate = any_server();
  const Servers group = group_around(candidate, script.world().members(), 1 + below(servers_));
  if (!one_in(4)) cut_off(script, group);
  maybe_hold(script, group);
  script.act({.kind = Act::Timeout, .node = group.front()});
  if (one_in(3)) script.act({.kind = Act::Timeout, .node = any_server()});
  wait(script, std::array{sim::TimeUs{1000}, kHopUs, kRoundTripUs}.at(below(3)));
}

void RandomMoves::lose_elections(Script& script) {
  const NodeId node = any_server();
  cut_off(script, {node});
  if (has_timers_) return idle(script);
  for (std::uint32_t left = amount(); left > 0 && script.act({.kind = Act::Timeout, .node = node}); --left)
    script.wait(1000);
  script.wait(kHopUs);
  if (one_in(2)) return;
  script.act({.kind = Act::HealAll});
  script.act({.kind = Act::Timeout, .node = node});
  wait(script, kRoundTripUs);
}

// A leader, perhaps a deposed one, takes some writes and reaches some servers for a while.
void RandomMoves::replicate(Script& script) {
  const sim::World& world = script.world();
  const NodeId drawn = any_server();
  const NodeId leader = is_leader(world, drawn) ? drawn : world.leader();
  const std::size_t size =
      std::array<std::size_t, 5>{1, 2, copies_needed_, copies_needed_, 1 + below(servers_)}.at(below(5));
  // Half of the time, it reaches those whose logs differ from its own.
  Servers followers = world.members();
  const Survey survey(world);
  const auto is_level = [&](NodeId id) {
    const Survey::Server server = survey.find(id);
    return server != nullptr && Survey::last_of(server) == Survey::last_of(survey.find(leader));
  };
  std::erase_if(followers, is_level);
  if (followers.size() + 1 < size || one_in(2)) followers = world.members();
  const Servers group = group_around(leader, followers, size);
  cut_off(script, group);
  const bool writes = size == 1 || !one_in(3);
  if (writes) script.write(leader, one_in(3) ? 1 : amount());
  if (one_in(20)) script.act({.kind = Act::Read, .node = leader, .key = "x"});
  if (size == 1) return wait(script, kHopUs);
  if (one_in(3)) {
    wait(script, kScriptLatencyUs * static_cast<sim::TimeUs>(below(5)));
    maybe_hold(script, group);
    return wait(script, kHopUs + kScriptLatencyUs * static_cast<sim::TimeUs>(below(5)));
  }
  maybe_hold(script, group);
  // Until nothing more is under way, which may be after a long repair.
  const auto is_quiet = [&] {
    return std::ranges::none_of(world.flights(), [&](const auto& item) {
      const sim::Flight& flight = item.second;
      return flight.fate == sim::LossReason::None && !Script::is_held(flight) &&
             (flight.from() == leader || flight.to() == leader);
    });
  };
  const sim::TimeUs earliest_us =
      world.now_us() + (writes && !one_in(4) ? kHopUs : kHopUs + kScriptHeartbeatUs);
  const auto entries = static_cast<sim::TimeUs>(world.requests().size());
  wait(script, 2 * kScriptHeartbeatUs + (entries + 2) * kRoundTripUs,
       [&] { return world.now_us() >= earliest_us && is_quiet(); });
}

void RandomMoves::release(Script& script) {
  const sim::World& world = script.world();
  const std::vector<const sim::Flight*> held = held_messages(world);
  const sim::Flight flight = *held[below(held.size())];
  if (!world.network().connected(flight.from(), flight.to()))
    script.act({.kind = Act::Heal, .node = flight.from(), .peer = flight.to()});
  if (flight.message.type == raft::MessageType::MsgVoteResp && one_in(2))
    script.act({.kind = Act::Timeout, .node = flight.to()});
  const member::Member& receiver = world.member(flight.to());
  if (coverage_ != nullptr && receiver.running() && receiver.node().term() > flight.message.term)
    coverage_->stalest_message =
        std::max(coverage_->stalest_message, receiver.node().term() - flight.message.term);
  wait(script, script.release(flight));
}

void RandomMoves::restart(Script& script) {
  const NodeId node = any_server();
  crash_and_restart(script, node, one_in(6) ? kScriptHeartbeatUs * amount() : 1000);
}

void RandomMoves::snapshot(Script& script) {
  const NodeId leader = script.world().leader();
  const NodeId node = leader == raft::kNone || one_in(3) ? any_server() : leader;
  if (!script.act({.kind = Act::Snapshot, .node = node}) || one_in(2)) return;
  // A follower forgets its commitIndex, so that it takes a snapshot of entries that it has.
  for (const NodeId other : script.world().members()) {
    if (other != node && script.world().network().connected(node, other)) crash_and_restart(script, other);
  }
  wait(script, kScriptHeartbeatUs + kHopUs);
}

void RandomMoves::idle(Script& script) {
  wait(script, (has_timers_ && favours_terms_ ? script.world().config().longest_election_us()
                                              : kScriptHeartbeatUs) *
                   amount());
}

RandomMoves::Servers RandomMoves::group_around(NodeId first, Servers others, std::size_t size) {
  std::erase(others, first);
  Servers group{first};
  while (group.size() < size && !others.empty()) {
    group.push_back(others[below(others.size())]);
    std::erase(others, group.back());
  }
  return group;
}

// With timers, links keep their order, so a held message would block its link for good.
void RandomMoves::maybe_hold(Script& script, const Servers& group) {
  if (has_timers_ || group.size() < 2 ||
      !one_in(favours_late_messages_ && held_messages(script.world()).empty() ? 2 : 12))
    return;
  const NodeId other = group[1 + below(group.size() - 1)];
  one_in(2) ? script.hold(group.front(), other) : script.hold(other, group.front());
}

void RandomMoves::wait(Script& script, sim::TimeUs time_us, base::FunctionRef<bool()> is_done) const {
  const std::size_t before = script.departures();
  script.wait(time_us, [&] {
    return (stops_at_departure_ && script.departures() > before) || (is_done && is_done());
  });
}

std::uint32_t RandomMoves::amount() {
  if (!constants_.empty() && scale_ > 2 && one_in(2)) {
    const std::uint32_t constant = constants_[below(constants_.size())];
    return constant + prng_.below(4);
  }
  std::uint32_t magnitudes = 1;
  while (scale_ >> magnitudes > 0) ++magnitudes;
  const std::uint32_t most = scale_ >> prng_.below(magnitudes);
  return most - prng_.below((most + 1) / 2);
}

void RandomMoves::note_coverage(const sim::World& world) {
  const Survey survey(world);
  std::uint64_t shortest = raft::kNoLimit;
  for (const Survey::Server server : survey.servers())
    shortest = std::min(shortest, server->last_index().value());
  for (const Survey::Server server : survey.servers()) {
    coverage_->longest_log = std::max(coverage_->longest_log, server->last_index().value());
    coverage_->longest_lag = std::max(coverage_->longest_lag, server->last_index().value() - shortest);
    coverage_->highest_term = std::max(coverage_->highest_term, server->term().value());
  }
}

}  // namespace raftarium::hunt
