#include "hunt/random_runs/health.h"

#include <algorithm>
#include <cstdlib>
#include <string>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "sim/quorum.h"

namespace raftarium::hunt {

using base::text;
using raft::NodeId;
using Nodes = std::vector<NodeId>;

namespace {

bool is_running(const sim::World& world, NodeId node) {
  return world.process(node) == sim::ProcessState::Running;
}

// The time in which messages and syncs must fit, so that no follower misses its leader.
sim::TimeUs slack_us(const sim::World& world) {
  sim::TimeUs least = sim::kMaxLatencyUs;
  for (const NodeId node : world.members()) {
    const sim::WorldConfig& own = world.config().of(node);
    least = std::min(least, (own.election_ticks - own.heartbeat_ticks) * own.tick_us);
  }
  return least;
}

// The random parts of latencies and syncs are at most five times their mean (sim::exponential).
constexpr sim::TimeUs kMaxMeans = 5;

// A tail has no useful limit, so progress is not judged behind one.
sim::TimeUs longest_us(sim::TimeUs min_us, sim::TimeUs mean_us, const sim::Tail& tail) {
  if (!tail.is_set()) return min_us + kMaxMeans * mean_us;
  return tail.p99_us == tail.median_us ? tail.median_us : sim::kMaxTailUs;
}

bool is_healthy(const sim::World& world, NodeId node) {
  constexpr std::int64_t kMostDriftPpm = 100'000;
  if (!is_running(world, node) || world.process_settings(node).is_slow()) return false;
  const sim::DiskSettings& disk = world.disk_settings(node);
  const sim::DiskSettings faultless{.sync_min_us = disk.sync_min_us, .sync_mean_us = disk.sync_mean_us};
  return disk == faultless && world.disk(node)->next_faults().empty() &&
         !world.config().of(node).apply_tail().is_set() &&
         longest_us(disk.sync_min_us, disk.sync_mean_us, world.sync_tail(node)) <= slack_us(world) / 4 &&
         std::abs(world.drift_ppm(node)) <= kMostDriftPpm;
}

// Duplicates do no harm. Replays do, because an old heartbeat that comes again and again prevents elections.
bool is_healthy(sim::Link link, sim::TimeUs slack) {
  link.duplicate_per_million = 0;
  return link.has_only_latency() &&
         link.distance_us + longest_us(link.latency_min_us, link.latency_mean_us, link.tail) <=
             slack * 3 / 5;
}

// The largest group of healthy members with healthy links among them, as far as a greedy choice finds it.
Nodes healthy_core(const sim::World& world, const raft::ConfState& configuration) {
  const sim::TimeUs slack = slack_us(world);
  Nodes healthy = world.members();
  std::erase_if(healthy, [&](NodeId node) { return !configuration.has(node) || !is_healthy(world, node); });
  Nodes largest;
  for (const NodeId first : healthy) {
    Nodes group{first};
    for (const NodeId node : healthy) {
      const auto reaches = [&](NodeId other) {
        return is_healthy(world.network().link(node, other), slack) &&
               is_healthy(world.network().link(other, node), slack);
      };
      if (node != first && std::ranges::all_of(group, reaches)) group.push_back(node);
    }
    if (group.size() > largest.size()) largest = std::move(group);
  }
  std::ranges::sort(largest);
  return largest;
}

// Whether a member outside the core is unable to keep it from working. `is_led`: the whole core follows one leader.
bool is_harmless(const sim::World& world, NodeId outsider, const Nodes& core,
                 const raft::ConfState& configuration, bool is_led) {
  const auto is_blocked = [&](NodeId from, NodeId to) {
    return world.network().link(from, to).cut || world.network().link(from, to).clogged;
  };
  const auto for_core = [&](const auto& holds) { return std::ranges::all_of(core, holds); };
  if (!is_running(world, outsider) || for_core([&](NodeId to) { return is_blocked(outsider, to); }))
    return true;
  // From here on the core hears it. It must not hear the leader, or its answer could carry a later term.
  const bool is_deaf = for_core([&](NodeId from) { return is_blocked(from, outsider); });
  if (configuration.has(outsider) && !is_deaf) return false;
  const raft::RawNode& node = world.member(outsider).node();
  if (node.role() == raft::Role::Leader) return false;
  if (!node.conf_state().has_voter(outsider) || world.config().of(outsider).pre_vote) return true;
  return is_led && for_core([&](NodeId one) { return world.config().of(one).check_quorum; });
}

NodeId leader_within(const sim::World& world, const Nodes& core) {
  NodeId found;
  raft::Term term;
  for (const NodeId id : core) {
    const raft::RawNode& node = world.member(id).node();
    if (node.role() != raft::Role::Leader || node.term() < term) continue;
    found = id;
    term = node.term();
  }
  return found;
}

// The number of the part of a snapshot that is on its way to `node`, or 0.
std::uint64_t snapshot_part_for(const sim::World& world, NodeId node) {
  std::uint64_t part = 0;
  for (const auto& [id, flight] : world.flights()) {
    if (flight.message.type == raft::MessageType::MsgSnap && flight.message.to == node && flight.parts > 1)
      part = std::max<std::uint64_t>(part, flight.part);
  }
  return part;
}

std::string names_of(const sim::World& world, const Nodes& nodes) {
  std::vector<std::string> names;
  for (const NodeId node : nodes) names.push_back(world.name(node));
  return base::listed(names);
}

// `should`: a predicate that would hold now without the failure.
Failure no_progress(const sim::World& world, Reason::Kind kind, std::string why,
                    const std::string& should) {
  const sim::TimeUs now = world.now_us();
  return {{kind},
          now,
          std::move(why),
          lab::Expectation{lab::Expectation::Kind::At, lab::Predicate::parse(should).value(), now, now}};
}

}  // namespace

sim::TimeUs longest_timeout_us(const sim::WorldConfig& cluster) {
  sim::TimeUs longest = 0;
  for (NodeId node(1); node.value() <= cluster.members; ++node) {
    longest = std::max(longest, cluster.of(node).longest_election_us());
  }
  return longest;
}

sim::TimeUs held_up_until_us(const sim::World& world) {
  sim::TimeUs until_us = 0;
  for (const NodeId node : world.members())
    until_us = std::max(until_us, world.sync_ends_us(node).value_or(0));
  for (const auto& [id, flight] : world.flights()) {
    // Where messages overtake each other, only a snapshot is waited for.
    if (world.config().ordered_links || flight.message.type == raft::MessageType::MsgSnap)
      until_us = std::max(until_us, flight.deliver_us);
  }
  return until_us;
}

raft::ConfState newest_configuration(const sim::World& world) {
  const member::Member* furthest = nullptr;
  for (const NodeId node : world.members()) {
    const member::Member& member = world.member(node);
    if (member.running() && (furthest == nullptr || member.applied() > furthest->applied()))
      furthest = &member;
  }
  return furthest == nullptr ? raft::ConfState{} : furthest->node().conf_state();
}

bool may_be_replaced(const sim::World& world, NodeId node) {
  if (world.config().has("check_causes")) return world.checkers().is_outside(node);
  if (newest_configuration(world).has(node)) return false;
  for (const NodeId other : world.members()) {
    if (other == node) continue;
    if (!world.member(other).running() || world.network().link(other, node).replay_per_million > 0)
      return false;
    const raft::ConfState known = world.member(other).node().conf_state();
    if (known.has(node) && known.has(other)) return false;
  }
  return std::ranges::none_of(world.flights(), [&](const auto& item) {
    const raft::Message& message = item.second.message;
    return message.to == node && message.type == raft::MessageType::MsgVote;
  });
}

ProgressJudge::ProgressJudge(const sim::World& earlier, Nodes blank)
    : blank_(std::move(blank)),
      since_us_(earlier.now_us()),
      configuration_(newest_configuration(earlier)),
      core_(healthy_core(earlier, configuration_)),
      leader_(leader_within(earlier, core_)) {
  for (const NodeId node : earlier.members()) {
    before_.push_back(earlier.member(node).status());
    parts_.push_back(snapshot_part_for(earlier, node));
    const bool leads = before_.back().soft_state.role == raft::Role::Leader;
    if (leads && !contains(core_, node) && !is_harmless(earlier, node, core_, configuration_, false))
      outsider_led_ = true;
  }
  all_followed_ = leader_ != raft::kNone && std::ranges::all_of(core_, [&](NodeId node) {
                    return earlier.member(node).node().leader() == leader_;
                  });
}

// A configuration is in force only for members that know that it is committed. The others may need outsiders.
bool ProgressJudge::can_elect(const sim::World& later) const {
  return std::ranges::all_of(core_, [&](NodeId node) {
    // This member may count on a voter's predecessor.
    const auto counts = [&](NodeId voter) {
      return contains(core_, voter) && !contains(blank_, voter) &&
             raft::epoch_at(later.member(node).applied()) >= later.member(voter).config().incarnation;
    };
    const raft::ConfState known = later.member(node).node().conf_state();
    return known.has_voter(node) == configuration_.has_voter(node) && sim::is_quorum(known, counts);
  });
}

// Where any higher term resets the timer, a candidate whose log cannot win postpones the members that could. Without
// PreVote it may do so any number of times.
bool ProgressJudge::is_election_held_back(const sim::World& later) const {
  if (!later.config().uses(raft::DialectOption::TermResetsTimer)) return false;
  if (leader_within(later, core_) != raft::kNone) return false;
  const auto log_of = [&](NodeId node) {
    const raft::Status status = later.member(node).status();
    return std::pair(status.last_term, status.last_index);
  };
  return std::ranges::any_of(core_, [&](NodeId node) {
    const raft::Term before = before_[static_cast<std::size_t>(node.value() - 1)].hard_state.term;
    const auto would_grant = [&](NodeId voter) {
      return contains(core_, voter) && log_of(voter) <= log_of(node);
    };
    return configuration_.has_voter(node) && !later.config().of(node).pre_vote &&
           later.member(node).node().term() > before && !sim::is_quorum(configuration_, would_grant);
  });
}

bool ProgressJudge::applies(const sim::World& later) const {
  if (core_.empty() || newest_configuration(later) != configuration_) return false;
  if (healthy_core(later, configuration_) != core_) return false;
  if (leader_ == raft::kNone && (outsider_led_ || !can_elect(later) || is_election_held_back(later)))
    return false;
  const auto counts = [&](NodeId node) { return contains(core_, node) && !contains(blank_, node); };
  const Nodes all = later.members();
  return sim::is_quorum(configuration_, counts) && std::ranges::all_of(all, [&](NodeId node) {
           return contains(core_, node) || is_harmless(later, node, core_, configuration_, all_followed_);
         });
}

std::optional<Failure> ProgressJudge::judge(const sim::World& later, std::uint64_t elections) const {
  const std::string lately = text("for ", base::seconds(later.now_us() - since_us_));
  constexpr std::uint64_t kTooManyElections = 3;
  if (elections >= kTooManyElections) {
    return no_progress(
        later, Reason::Kind::Deposed,
        text("a healthy majority (", names_of(later, core_), ") has elected ", elections,
             " leaders one after the other"),
        text(sim::name(core_.front()), ".term < ", later.member(core_.front()).node().term()));
  }
  if (leader_ == raft::kNone) {
    if (elections > 0) return std::nullopt;
    std::string any_leads;
    for (const NodeId node : core_)
      any_leads += text(any_leads.empty() ? "" : " or ", sim::name(node), ".role == leader");
    return no_progress(later, Reason::Kind::NoLeader,
                       text("a healthy majority (", names_of(later, core_), ") has had no leader ", lately),
                       any_leads);
  }
  const std::string leader = sim::name(leader_);
  const raft::Status& before = before_[static_cast<std::size_t>(leader_.value() - 1)];
  const raft::RawNode& now = later.member(leader_).node();
  if (now.role() != raft::Role::Leader || now.term() != before.hard_state.term) {
    // A leader that has lost its vote is meant to step down.
    if (!all_followed_ || !contains(configuration_.voters, leader_)) return std::nullopt;
    return no_progress(later, Reason::Kind::Deposed,
                       text(later.name(leader_), " has lost leadership in term ", before.hard_state.term,
                            ", although a healthy majority (", names_of(later, core_), ") followed it"),
                       text(leader, ".role == leader and ", leader, ".term == ", before.hard_state.term));
  }
  if (auto failure = judge_followers(later)) return failure;
  const auto moved = [&](NodeId node) { return has_moved(later, node); };
  // Entries of earlier terms commit only together with one of this term (§5.4.2).
  const bool awaits_write = !later.config().no_op_entry && before.last_term != before.hard_state.term;
  if (now.commit() >= before.last_index || awaits_write || std::ranges::any_of(core_, moved))
    return std::nullopt;
  return no_progress(
      later, Reason::Kind::NoCommit,
      text(later.name(leader_), " leads a healthy majority, and has not committed its entry ",
           now.commit() + 1, " ", lately),
      text(leader, ".commit > ", now.commit()));
}

// A member that makes any progress is only slow.
bool ProgressJudge::has_moved(const sim::World& later, NodeId node) const {
  const auto at = static_cast<std::size_t>(node.value() - 1);
  const raft::Status now = later.member(node).status();
  const auto next_in = [&](const raft::Status& leader) {
    const auto peer =
        std::ranges::find_if(leader.progress, [&](const auto& one) { return one.id == node; });
    return peer == leader.progress.end() ? raft::Index() : peer->next;
  };
  const bool backs_up = !later.config().uses(raft::DialectOption::FastBacktracking) &&
                        next_in(later.member(leader_).status()) <
                            next_in(before_[static_cast<std::size_t>(leader_.value() - 1)]);
  return backs_up || now.applied != before_[at].applied || now.last_index != before_[at].last_index ||
         snapshot_part_for(later, node) > parts_[at];
}

std::optional<Failure> ProgressJudge::judge_followers(const sim::World& later) const {
  const raft::RawNode& leader = later.member(leader_).node();
  const raft::Index committed = before_[static_cast<std::size_t>(leader_.value() - 1)].hard_state.commit;
  for (const NodeId id : core_) {
    const raft::RawNode& node = later.member(id).node();
    if (has_moved(later, id) || node.applied() >= committed || contains(blank_, id)) continue;
    const std::string behind = text(later.name(id), " stays at entry ", node.applied(), " while ",
                                    later.name(leader_), " leads and has committed ", leader.commit());
    const std::string should = text(sim::name(id), ".applied > ", node.applied());
    const raft::Index match = leader.match(id).value_or(raft::Index());
    if (node.term() > leader.term()) {
      return no_progress(later, Reason::Kind::LaterTerm,
                         text(behind, ": it is in term ", node.term(), ", its leader in ", leader.term()),
                         should);
    }
    if (match > node.last_index()) {
      return no_progress(later, Reason::Kind::WrongMatch,
                         text(behind, ": the leader believes that it has entry ", match), should);
    }
    return no_progress(later, Reason::Kind::StaysBehind, behind, should);
  }
  return std::nullopt;
}

}  // namespace raftarium::hunt
