#include "classroom/making/move_search.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "base/function_ref.h"
#include "base/prng.h"
#include "classroom/quiz/trial.h"
#include "lab/timeline/action_marks.h"

namespace raftarium::classroom {
namespace {

using MoveKind = sim::Command::Kind;

// A command, or with Press::Round and Press::All one of those buttons.
struct PlannedMove {
  lab::Press press = lab::Press::Own;
  sim::Command command{};
};
using MovePlan = std::vector<PlannedMove>;

// What the stage shows as waiting, in its order. The heartbeats of the running clock are left out.
std::vector<sim::Command> waiting_in(const sim::World& world) {
  std::vector<sim::Command> all;
  for (const sim::ClientMessage& message : world.client_messages()) {
    sim::Command& deliver = all.emplace_back(act(MoveKind::Deliver));
    (message.is_reply ? deliver.reply : deliver.request) = message.request;
  }
  for (const auto& [id, flight] : world.flights()) {
    const raft::MessageType type = raft::apparent_type(flight.message);
    const bool is_routine =
        type == raft::MessageType::MsgHeartbeat || type == raft::MessageType::MsgHeartbeatResp;
    if (!world.is_held(flight) && (!is_routine || flight.sent_us == world.now_us()))
      all.push_back({.kind = MoveKind::Deliver, .message = id, .at_once = true});
  }
  if (!all.empty()) return all;
  for (const raft::NodeId node : world.members()) {
    if (world.sync_ends_us(node)) all.push_back(act(MoveKind::FinishSync, node));
  }
  return all;
}

// Makes moves on a copy of a world.
class MovePlayer {
 public:
  MovePlayer(const sim::World& from, bool records) : world_(from), records_(records) {}

  const sim::World& world() const { return world_; }
  std::uint64_t cost() const { return kCostOfCopy + commands_; }  // in events
  std::vector<lab::Action>& actions() { return actions_; }

  // Stops as soon as `is_done`, which is called after each command. Returns false if the move makes no sense.
  bool make(const PlannedMove& move, base::FunctionRef<bool()> is_done) {
    constexpr std::uint64_t kMaxDeliveries = 150;
    const std::uint64_t before = commands_;
    bool goes_on = true;
    const auto apply = [&](const sim::Command& command) {
      if (!goes_on || !world_.check(command)) return false;
      if (records_) {
        actions_.push_back({lab::with_named_message(command, world_), world_.now_us()});
        actions_.back().press = commands_ == before ? move.press : lab::Press::Same;
      }
      ++commands_;
      goes_on = world_.apply(command).ok() && !is_done() && commands_ - before < kMaxDeliveries;
      return true;
    };
    if (move.press == lab::Press::Own) return apply(move.command);
    if (move.press == lab::Press::Round) std::ranges::for_each(waiting_in(world_), apply);
    while (move.press == lab::Press::All && std::ranges::any_of(waiting_in(world_), apply)) continue;
    return commands_ > before;
  }

 private:
  static constexpr std::uint64_t kCostOfCopy = 20;

  sim::World world_;
  bool records_;
  std::uint64_t commands_ = 0;
  std::vector<lab::Action> actions_;
};

// The key that was used last, so that a read can miss a write.
std::string key_in_use(const sim::World& world) {
  return world.requests().empty() ? "x" : world.requests().back().key();
}

// Messages mostly get delivered after a move that sends some.
PlannedMove random_move(const sim::World& world, const PlannedMove& before, base::Prng& prng) {
  using enum MoveKind;
  static constexpr std::array kSending{Timeout, Put, Read, Heartbeat};
  static constexpr std::array kKinds{Timeout, Timeout,   Timeout, Timeout, Put,     Put,
                                     Read,    Heartbeat, Crash,   Crash,   Restart, Restart,
                                     Isolate, HealAll,   DropAll, Deliver, Drop};
  const bool has_sent =
      before.press == lab::Press::Round ||
      (before.press == lab::Press::Own && std::ranges::contains(kSending, before.command.kind));
  if (prng.below(10) < (has_sent ? 8U : 1U))
    return {prng.below(4) == 0 ? lab::Press::Round : lab::Press::All};
  const MoveKind kind = kKinds.at(prng.below(static_cast<std::uint32_t>(kKinds.size())));
  if (kind == HealAll || kind == DropAll) return {lab::Press::Own, act(kind)};
  if (kind == Deliver || kind == Drop) {
    const std::vector<sim::Command> waiting = waiting_in(world);
    if (waiting.empty()) return {lab::Press::All};
    sim::Command one = waiting[prng.below(static_cast<std::uint32_t>(waiting.size()))];
    if (kind == Drop && one.kind == Deliver)
      one = {.kind = Drop, .message = one.message, .request = one.request, .reply = one.reply};
    return {lab::Press::Own, lab::with_named_message(one, world)};
  }
  std::vector<raft::NodeId> servers = world.members();
  std::erase_if(servers, [&](raft::NodeId node) {
    if (world.process(node) != (kind == Restart ? sim::ProcessState::Crashed : sim::ProcessState::Running))
      return true;
    const bool needs_leader = kind == Put || kind == Read || kind == Heartbeat;
    return needs_leader && world.member(node).node().role() != raft::Role::Leader;
  });
  if (servers.empty()) return {lab::Press::All};
  sim::Command command = act(kind, servers[prng.below(static_cast<std::uint32_t>(servers.size()))]);
  if (kind == Put || kind == Read) command.key = key_in_use(world);
  if (kind == Put) command.value = std::to_string(world.requests().size() + 1);
  return {lab::Press::Own, std::move(command)};
}

// Returns the moves of `plan` that are made until the goal is reached, or nullopt if it is not.
std::optional<MovePlan> moves_to(const lab::Predicate& goal, const MovePlan& plan, MovePlayer& player) {
  MovePlan made;
  bool is_reached = false;
  for (const PlannedMove& move : plan) {
    if (player.make(move, [&] { return is_reached = goal.holds(player.world()); })) made.push_back(move);
    if (is_reached) return made;
  }
  return std::nullopt;
}

// Leaves out one move or two at a time, and makes the others in vain no more than once.
lab::Resumable<MovePlan> shrunk(const sim::World& from, const lab::Predicate& goal, MovePlan plan) {
  for (const std::ptrdiff_t count : {2, 1, 1}) {
    for (std::ptrdiff_t at = 0; at + count <= std::ssize(plan);) {
      MovePlan fewer = plan;
      fewer.erase(fewer.begin() + at, fewer.begin() + at + count);
      MovePlayer player(from, false);
      std::optional<MovePlan> made = moves_to(goal, fewer, player);
      if (made) plan = std::move(*made);
      if (!made) ++at;
      co_yield player.cost();
    }
  }
  co_return plan;
}

}  // namespace

std::uint32_t count_moves(const std::vector<lab::Action>& actions) {
  return static_cast<std::uint32_t>(std::ranges::count_if(
      actions, [](const lab::Action& action) { return action.press != lab::Press::Same; }));
}

std::uint32_t MoveSearch::percent_within(std::uint32_t moves) const {
  const auto count = std::ranges::count_if(lucky, [&](std::uint32_t needed) { return needed <= moves; });
  return tries == 0 ? 0 : (100 * static_cast<std::uint32_t>(count) + tries / 2) / tries;
}

lab::Resumable<std::vector<MoveSearch>> search_moves(lab::Run from, std::vector<lab::Predicate> goals,
                                                     SearchSize size) {
  constexpr std::size_t kAlwaysShrunk =
      6;  // successes; later ones only if they are nearly as short as the best
  from.stop_telling();
  std::vector<MoveSearch> results(goals.size(), {.tries = size.tries});
  base::Prng prng(size.tries);
  for (std::uint32_t attempt = 0; attempt < size.tries; ++attempt) {
    MovePlayer player(from.world(), false);
    MovePlan plan;
    std::vector<std::size_t> needed(goals.size());  // moves; 0: not reached
    const auto look = [&] {
      for (std::size_t i = 0; i < goals.size(); ++i) {
        if (needed[i] == 0 && goals[i].holds(player.world())) needed[i] = plan.size();
      }
      return !std::ranges::contains(needed, 0U);
    };
    for (std::uint32_t drawn = 0; drawn < 3 * size.moves && plan.size() < size.moves && !look(); ++drawn) {
      plan.push_back(
          random_move(player.world(), plan.empty() ? PlannedMove{lab::Press::Round} : plan.back(), prng));
      if (!player.make(plan.back(), look)) plan.pop_back();
    }
    co_yield player.cost();
    for (std::size_t i = 0; i < goals.size(); ++i) {
      MoveSearch& result = results[i];
      if (needed[i] == 0) continue;
      result.lucky.push_back(static_cast<std::uint32_t>(needed[i]));
      if (result.lucky.size() > kAlwaysShrunk && needed[i] > count_moves(*result.solution) + 1) continue;
      MovePlan found(plan.begin(), plan.begin() + static_cast<std::ptrdiff_t>(needed[i]));
      found = co_await shrunk(from.world(), goals[i], std::move(found));
      if (result.solution && count_moves(*result.solution) <= found.size()) continue;
      MovePlayer recorder(from.world(), true);
      moves_to(goals[i], found, recorder);
      result.solution = std::move(recorder.actions());
    }
  }
  co_return results;
}

}  // namespace raftarium::classroom
