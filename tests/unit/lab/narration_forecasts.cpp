#include "narration_forecasts.h"

#include <algorithm>

#include "base/text.h"

namespace raftarium::lab::facts {

namespace {

using RaftKind = raft::Event::Kind;

bool is(const sim::Event& event, RaftKind kind) {
  return event.kind == sim::Event::Kind::Raft && event.raft.kind == kind;
}

// A new configuration changes what a majority is.
bool changes_cluster(const sim::Event& event) {
  return (event.kind == sim::Event::Kind::Acted && !sim::is_of_clients(event.command->kind)) ||
         is(event, RaftKind::ConfigurationChanged) || is(event, RaftKind::SnapshotRestored);
}

bool answers(const sim::World& world, const sim::Event& event, std::uint64_t request, NodeId node) {
  return event.kind == sim::Event::Kind::RequestDone && event.request == request &&
         event.request_state == sim::RequestState::Committed &&
         world.requests()[request - 1].attempts == 1 && world.requests()[request - 1].answered_by == node;
}

}  // namespace

std::string Forecasts::check(const sim::World& world) {
  if (std::ranges::any_of(world.events(), changes_cluster)) open_.clear();
  std::string wrong;
  std::erase_if(open_, [&](const Forecast& forecast) {
    const bool is_refuted = std::ranges::any_of(
        world.events(), [&](const sim::Event& e) { return forecast.is_refuted_by(world, e); });
    if (is_refuted)
      wrong += base::text(" at ", world.now_us(), " us refutes the line of ", forecast.said, "\n");
    return is_refuted;
  });
  return wrong;
}

void Forecasts::hear(const sim::World& world, const StoryLine& line) {
  using sim::Event;
  using sim::World;
  const std::string said = line.what + " " + line.why;
  const auto says = [&](const char* part) { return said.contains(part); };
  const auto never = [&](std::function<bool(const World&, const Event&)> is_refuted_by) {
    open_.push_back({base::text(line.time_us, " us: ", said), std::move(is_refuted_by)});
  };
  const NodeId node = line.node;
  const raft::Term in_term = line.term;
  if (says("It cannot win: "))
    never([=](const World&, const Event& e) { return is(e, RaftKind::BecameLeader) && e.node == node; });
  if (says(" is split between "))
    never([=](const World&, const Event& e) {
      return is(e, RaftKind::BecameLeader) && e.raft.term == in_term;
    });
  if (says(" cannot win term ")) {
    never([=, loser = named(line, 0).front()](const World&, const Event& e) {
      return is(e, RaftKind::BecameLeader) && e.node == loser && e.raft.term == in_term;
    });
  }
  if (says("no new election can be won")) {
    // An election that has begun, or an entry that has been appended, may succeed with the replies in flight.
    std::map<NodeId, raft::Status> then;
    for (const NodeId member : world.members()) then.emplace(member, status(world, member));
    never([then](const World& now, const Event& e) {
      if (is(e, RaftKind::BecameLeader)) return e.raft.term > then.at(e.node).hard_state.term;
      return is(e, RaftKind::CommitAdvanced) && role(now, e.node) == raft::Role::Leader &&
             e.raft.entry.index > then.at(e.node).last_index;
    });
  }
  if (says("Until the sync ends, ")) {
    const sim::TimeUs ends_us = world.sync_ends_us(node).value_or(0);
    const auto ticks = status(world, node).election_elapsed_ticks;
    never([=](const World& now, const Event& e) {
      if (now.now_us() >= ends_us || !runs(now, node)) return false;
      return (e.node == node && (e.kind == Event::Kind::Delivered || e.kind == Event::Kind::Raft)) ||
             status(now, node).election_elapsed_ticks != ticks;
    });
  }
  if (!line.what.starts_with("A client asks ")) return;
  const std::uint64_t request = world.requests().size();
  if (says(" cannot commit: ") || says(" cannot confirm that it still leads: "))
    never([=](const World& now, const Event& e) { return answers(now, e, request, node); });
  if (says("the read waits for its first commit")) {
    never([=, led = term(world, node)](const World& now, const Event& e) {
      return answers(now, e, request, node) && leads(now, node, led.value()) &&
             term_at(now, node, status(now, node).hard_state.commit.value()) != led;
    });
  }
}

}  // namespace raftarium::lab::facts
