#include "sim/nemesis.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/hash.h"
#include "sim/old_versions/frozen_texts.h"
#include "sim/world.h"

namespace raftarium::sim {

using raft::NodeId;

namespace {

constexpr std::array kFaultWords{"crash", "pause", "partition", "cut", "clog", "delay", "drift", "jump"};
constexpr std::int64_t kMostDriftPpm = 200'000;

std::uint32_t index_below(std::size_t count, Dice& dice) {
  return dice.below(static_cast<std::uint32_t>(std::max<std::size_t>(count, 1)));
}

// Draws the servers that a fault hits.
class Targets {
 public:
  Targets(const NemesisView& view, Dice& dice, Nemeses::Policy policy)
      : view_(view), dice_(dice), members_(view.cluster.members) {
    if (policy != Nemeses::Policy::AsFirstCheck) return;
    const NodeId node(1 + index_below(members_, dice));
    fixed_ = {node, NodeId((node.value() + index_below(members_ - 1, dice)) % members_ + 1)};
  }

  NodeId member() { return fixed_ ? fixed_->first : NodeId(1 + index_below(members_, dice_)); }
  // The rest return nullopt if there is no target.
  std::optional<NodeId> running() {
    if (fixed_) return fixed_->first;
    if (view_.running.empty()) return std::nullopt;
    return view_.running[index_below(view_.running.size(), dice_)];
  }
  // A running server without which a majority still runs.
  std::optional<NodeId> dispensable() {
    if (view_.running.size() <= members_ / 2 + 1) return std::nullopt;
    if (fixed_ && !contains(view_.running, fixed_->first)) return std::nullopt;
    return running();
  }
  std::optional<std::pair<NodeId, NodeId>> link() {
    if (fixed_ || members_ < 2) return fixed_;
    const NodeId from = member();
    const NodeId other(1 + index_below(members_ - 1, dice_));
    return std::pair(from, other < from ? other : other + 1);
  }
  std::optional<std::uint32_t> group_size() {
    if (!fixed_ && members_ < 2) return std::nullopt;
    return 1 + index_below(members_ - 1, dice_);
  }
  TimeUs longest_jump_us(NodeId node) const {
    if (fixed_) return view_.cluster.shortest_election_us();
    return std::min(view_.cluster.of(node).shortest_election_us(), kMaxJumpUs);
  }

 private:
  const NemesisView& view_;
  Dice& dice_;
  std::size_t members_;
  // Policy::AsFirstCheck draws one link beforehand, whether or not it suits the fault.
  std::optional<std::pair<NodeId, NodeId>> fixed_;
};

// Fills in the commands of `strike`, unless the fault finds no target.
void draw_commands(NemesisFault fault, const NemesisView& view, Targets& targets, Dice& dice,
                   Strike& strike) {
  using Kind = Command::Kind;
  const auto does = [&](const Command& command, const Command& undo) {
    strike.fault = command;
    strike.undo = undo;
  };
  switch (fault) {
    case NemesisFault::Crash:
      if (const auto node = targets.dispensable()) {
        const auto unsynced = static_cast<member::Unsynced>(dice.below(3));
        does({.kind = Kind::Crash, .node = *node, .unsynced = unsynced},
             {.kind = Kind::Restart, .node = *node});
      }
      break;
    case NemesisFault::Pause:
      if (const auto node = targets.dispensable())
        does({.kind = Kind::Pause, .node = *node}, {.kind = Kind::Resume, .node = *node});
      break;
    case NemesisFault::Partition:
      if (const auto size = targets.group_size())
        does({.kind = Kind::Partition, .size = *size}, {.kind = Kind::HealAll});
      break;
    case NemesisFault::Cut:
    case NemesisFault::Clog:
      if (const auto link = targets.link()) {
        const auto [from, to] = *link;
        Command command{.kind = Kind::Cut, .node = from, .peer = to};
        if (fault == NemesisFault::Clog) {
          command.kind = Kind::SetLink;
          command.link = static_cast<const LinkSettings&>(view.links.link(from, to));
          command.link.clogged = true;
        }
        does(command, {.kind = Kind::Heal, .node = from, .peer = to});
      }
      break;
    case NemesisFault::Delay:
      if (!view.messages.empty()) {
        const std::uint64_t message = view.messages[index_below(view.messages.size(), dice)];
        strike.fault = Command{.kind = Kind::Delay, .message = message, .delay_us = strike.lasts_us};
      }
      break;
    case NemesisFault::Drift: {
      const NodeId node = targets.member();
      const std::int64_t drift_ppm = dice.between(-kMostDriftPpm, kMostDriftPpm);
      does({.kind = Kind::Drift, .node = node, .drift_ppm = drift_ppm},
           {.kind = Kind::Drift, .node = node});
      break;
    }
    case NemesisFault::Jump:
      if (const auto node = targets.running()) {
        const TimeUs by_us = dice.between(1, targets.longest_jump_us(*node));
        strike.fault = Command{.kind = Kind::Jump, .node = *node, .delay_us = by_us};
      }
      break;
  }
}

}  // namespace

const char* describe(NemesisFault fault) { return kFaultWords.at(static_cast<std::size_t>(fault)); }

TimeUs Nemeses::begin(const Nemesis& nemesis, DiceOf dice_of) {
  // The stream does not depend on nemeses with other faults, so removing one of those changes nothing here.
  base::Hasher faults;
  for (const NemesisFault fault : nemesis.faults) faults.add(static_cast<std::uint64_t>(fault));
  const auto alike = std::count_if(nemeses_.begin(), nemeses_.end(), [&](const State& other) {
    return other.nemesis.faults == nemesis.faults;
  });
  nemeses_.push_back({nemesis, {StreamKind::Nemesis, faults.digest(), static_cast<std::uint64_t>(alike)}});
  return 1 + dice_of(nemeses_.back().stream).exponential(nemesis.between_us);
}

Strike Nemeses::strike(std::size_t number, const NemesisView& view, DiceOf dice_of) {
  Nemesis& nemesis = nemeses_[number].nemesis;
  Strike strike;
  if (nemesis.strikes == 0 || nemesis.faults.empty()) return strike;
  --nemesis.strikes;
  Dice dice = dice_of(nemeses_[number].stream);
  const bool goes_on = nemesis.strikes > 0 || policy_ == Policy::AsFirstCheck;
  const TimeUs pause_us = dice.exponential(goes_on ? nemesis.between_us : 0);
  if (goes_on) strike.next_after_us = 1 + pause_us;
  const NemesisFault fault = nemesis.faults[index_below(nemesis.faults.size(), dice)];
  strike.lasts_us = 1 + dice.exponential(nemesis.lasts_us);
  Targets targets(view, dice, policy_);
  draw_commands(fault, view, targets, dice, strike);
  return strike;
}

std::uint64_t Nemeses::strikes_to_come() const {
  std::uint64_t all = 0;
  for (const State& state : nemeses_) all += state.nemesis.strikes;
  return all;
}

std::vector<std::vector<NodeId>> draw_partition(std::vector<NodeId> members, std::uint32_t size,
                                                Dice& dice) {
  std::vector<NodeId> group;
  for (std::uint32_t i = 0; i < size; ++i) {
    const auto at = members.begin() + static_cast<std::ptrdiff_t>(index_below(members.size(), dice));
    group.push_back(*at);
    members.erase(at);
  }
  std::sort(group.begin(), group.end());
  return {std::move(group), std::move(members)};
}

// The nemeses of a world.

base::Status World::check_nemesis(const Nemesis& nemesis) const {
  if (nemesis.faults.empty())
    return base::Error{wording_.say(frozen::kNoFault, "expected at least one fault, got none")};
  const std::uint64_t all = nemesis.strikes + nemeses_.strikes_to_come();
  if (all <= kMaxStrikes) return {};
  return base::Error{wording_.say(frozen::kTooManyStrikes, "expected at most {0} pending faults, got {1}",
                                  kMaxStrikes, all)};
}

void World::begin_nemesis(const Nemesis& nemesis) {
  const TimeUs pause_us = nemeses_.begin(nemesis, [this](Stream& stream) { return random(stream); });
  push(now_us_ + pause_us, Due::Kind::Strike, nemeses_.size() - 1);
}

void World::on_strike(std::uint64_t number) {
  NemesisView view{config_, network()};
  for (const Replica& r : replicas_) {
    if (r.process == ProcessState::Running) view.running.push_back(r.member().id());
  }
  for (const auto& [id, flight] : flights()) view.messages.push_back(id);
  const Strike strike = nemeses_.strike(static_cast<std::size_t>(number), view,
                                        [this](Stream& stream) { return random(stream); });
  if (strike.next_after_us) push(now_us_ + *strike.next_after_us, Due::Kind::Strike, number);
  if (strike.fault) schedule(now_us_, *strike.fault);
  if (strike.undo) schedule(now_us_ + strike.lasts_us, *strike.undo);
}

}  // namespace raftarium::sim
