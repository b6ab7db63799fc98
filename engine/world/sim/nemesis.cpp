// Random faults: the fault, the member and the time are drawn from the world's seed.

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "sim/frozen_texts.h"
#include "sim/world.h"

namespace raftarium::sim {

using raft::NodeId;

namespace {

constexpr std::array kFaultWords{"crash", "pause", "partition", "cut", "clog", "delay", "drift", "jump"};
constexpr std::int64_t kMostDriftPpm = 200'000;

// REQUIRES: !nodes.empty().
NodeId one_of(const std::vector<NodeId>& nodes, Dice& dice) {
  return nodes[dice.below(static_cast<std::uint32_t>(nodes.size()))];
}

}  // namespace

const char* describe(NemesisFault fault) { return kFaultWords.at(static_cast<std::size_t>(fault)); }

base::Status World::check_nemesis(const Nemesis& nemesis) const {
  if (nemesis.faults.empty())
    return base::Error{wording_.say(frozen::kNoFault, "expected at least one fault, got none")};
  std::uint64_t all = nemesis.strikes;
  for (const NemesisState& state : nemeses_) all += state.nemesis.strikes - state.struck;
  if (all <= kMaxStrikes) return {};
  return base::Error{wording_.say(frozen::kTooManyStrikes, "expected at most {0} strikes to come, got {1}",
                                  kMaxStrikes, all)};
}

void World::begin_nemesis(const Nemesis& nemesis) {
  // The stream does not depend on nemeses with other faults, so removing one of those changes nothing here.
  base::Hasher faults;
  for (const NemesisFault fault : nemesis.faults) faults.add(static_cast<std::uint64_t>(fault));
  const auto alike = std::count_if(nemeses_.begin(), nemeses_.end(), [&](const NemesisState& other) {
    return other.nemesis.faults == nemesis.faults;
  });
  nemeses_.push_back(
      {nemesis, 0, {StreamKind::Nemesis, faults.digest(), static_cast<std::uint64_t>(alike)}});
  push(now_us_ + 1 + random(nemeses_.back().stream).exponential(nemesis.between_us), Due::Kind::Strike,
       nemeses_.size() - 1);
}

void World::on_strike(std::uint64_t number) {
  NemesisState& state = nemeses_[number];
  const Nemesis nemesis = state.nemesis;
  ++state.struck;
  Dice dice = random(state.stream);
  const bool is_last = state.struck == nemesis.strikes;
  const TimeUs pause_us = dice.exponential(is_last ? 0 : nemesis.between_us);
  if (!is_last) push(now_us_ + 1 + pause_us, Due::Kind::Strike, number);
  const auto which = dice.below(static_cast<std::uint32_t>(nemesis.faults.size()));
  strike(nemesis.faults[which], now_us_ + 1 + dice.exponential(nemesis.lasts_us), dice);
}

// Returns a random running member, or nullopt if at most `more` members run.
std::optional<NodeId> World::any_running(std::size_t more, Dice& dice) {
  std::vector<NodeId> running;
  for (const Replica& r : replicas_) {
    if (r.process == ProcessState::Running) running.push_back(r.member().id());
  }
  if (running.size() <= more) return std::nullopt;
  return one_of(running, dice);
}

// Causes a fault now and undoes it at `until_us`. Does nothing if no member may be struck.
void World::strike(NemesisFault fault, TimeUs until_us, Dice& dice) {
  using Kind = Command::Kind;
  const std::size_t majority = replicas_.size() / 2 + 1;
  const auto does = [&](const Command& command, const Command& undoes) {
    schedule(now_us_, command);
    schedule(until_us, undoes);
  };
  switch (fault) {
    case NemesisFault::Crash:
      if (const auto node = any_running(majority, dice)) {
        const auto unsynced = static_cast<member::Unsynced>(dice.below(3));
        does({.kind = Kind::Crash, .node = *node, .unsynced = unsynced},
             {.kind = Kind::Restart, .node = *node});
      }
      break;
    case NemesisFault::Pause:
      if (const auto node = any_running(majority, dice)) {
        does({.kind = Kind::Pause, .node = *node}, {.kind = Kind::Resume, .node = *node});
      }
      break;
    case NemesisFault::Partition:
      if (replicas_.size() > 1) {
        const std::uint32_t size = dice.below(static_cast<std::uint32_t>(replicas_.size()) - 1) + 1;
        does({.kind = Kind::Partition, .size = size}, {.kind = Kind::HealAll});
      }
      break;
    case NemesisFault::Cut:
    case NemesisFault::Clog: {
      if (replicas_.size() < 2) break;
      const NodeId from = one_of(members(), dice);
      std::vector<NodeId> others = members();
      others.erase(std::find(others.begin(), others.end(), from));
      const NodeId to = one_of(others, dice);
      Command command{.kind = Kind::Cut, .node = from, .peer = to};
      if (fault == NemesisFault::Clog) {
        command.kind = Kind::SetLink;
        command.link = static_cast<const LinkSettings&>(network().link(from, to));
        command.link.clogged = true;
      }
      does(command, {.kind = Kind::Heal, .node = from, .peer = to});
      break;
    }
    case NemesisFault::Delay:
      if (!flights().empty()) {
        const std::uint32_t which = dice.below(static_cast<std::uint32_t>(flights().size()));
        const auto at = std::next(flights().begin(), static_cast<std::ptrdiff_t>(which));
        schedule(now_us_, {.kind = Kind::Delay, .message = at->first, .delay_us = until_us - now_us_});
      }
      break;
    case NemesisFault::Drift: {
      const NodeId node = one_of(members(), dice);
      const std::int64_t drift_ppm = dice.between(-kMostDriftPpm, kMostDriftPpm);
      does({.kind = Kind::Drift, .node = node, .drift_ppm = drift_ppm},
           {.kind = Kind::Drift, .node = node});
      break;
    }
    case NemesisFault::Jump:
      if (const auto node = any_running(0, dice)) {
        const TimeUs timeout_us = config_.of(*node).shortest_election_us();
        const TimeUs by_us = dice.between(1, std::min(timeout_us, kMaxJumpUs));
        schedule(now_us_, {.kind = Kind::Jump, .node = *node, .delay_us = by_us});
      }
      break;
  }
}

}  // namespace raftarium::sim
