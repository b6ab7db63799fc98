#include "classroom/quiz/trial.h"

#include <algorithm>

namespace raftarium::classroom {

namespace {

using Kind = sim::Command::Kind;

constexpr int kMaxCampaigns = 12;
constexpr int kMaxTermsBehind = 500;

// Which servers do not run, and which links are cut.
std::vector<bool> faults_in(const sim::World& world) {
  std::vector<bool> faults;
  const std::vector<raft::NodeId> servers = world.members();
  for (const raft::NodeId from : servers) {
    for (const raft::NodeId to : servers)
      faults.push_back(from == to ? world.process(from) != sim::ProcessState::Running
                                  : world.network().link(from, to).cut);
  }
  return faults;
}
constexpr std::int64_t kStandsStill = -1'000'000;

}  // namespace

void play(sim::World& world, const Demonstration& demonstration) {
  const auto go_to = [&](std::uint64_t event, sim::TimeUs at_us) {
    while (world.moments() < event && world.next_due_us() <= at_us) world.step();
    if (world.now_us() < at_us) world.run_until(at_us);
  };
  for (const Demonstration::Act& done : demonstration.acts) {
    go_to(done.event, done.at_us);
    if (!world.apply(done.command)) return;
  }
  go_to(demonstration.end_event, demonstration.end_us);
}

void play(lab::Timeline& timeline, const Demonstration& demonstration) {
  const auto go_to = [&](std::uint64_t event, sim::TimeUs at_us) {
    while (timeline.event_count() < event && timeline.now_us() <= at_us) timeline.step_event();
    if (timeline.now_us() < at_us) timeline.run_until(at_us);
  };
  for (const Demonstration::Act& done : demonstration.acts) {
    go_to(done.event, done.at_us);
    if (!timeline.act(done.command)) return;
  }
  go_to(demonstration.end_event, demonstration.end_us);
}

bool Trial::act(const sim::Command& command) {
  if (!world_.check(command)) return false;
  acts_.push_back({world_.moments(), world_.now_us(), command});
  return world_.apply(command).ok();
}

void Trial::filter(const Carries& carries) {
  if (!carries) return;
  std::vector<std::uint64_t> unwanted;
  for (auto at = world_.flights().upper_bound(seen_); at != world_.flights().end(); ++at) {
    seen_ = at->first;
    if (at->second.fate == sim::LossReason::None && !carries(at->second)) unwanted.push_back(at->first);
  }
  for (const std::uint64_t message : unwanted) {
    sim::Command drop = classroom::act(Kind::Drop);
    drop.message = message;
    act(drop);
  }
}

bool Trial::run(sim::TimeUs most_us, const Done& done, const Carries& carries) {
  const sim::TimeUs end_us = world_.now_us() + most_us;
  sim::TimeUs last_event_us = world_.now_us();
  const std::vector<bool> faults = faults_in(world_);
  while (!done(world_)) {
    if (world_.next_due_us() > end_us) {
      // Stop after the last event, so that the time alone identifies this position.
      world_.run_until(last_event_us == end_us ? end_us + 1 : end_us);
      return false;
    }
    world_.step();
    if (world_.events().empty()) continue;
    last_event_us = world_.now_us();
    is_disturbed_ = is_disturbed_ || faults_in(world_) != faults;
    filter(carries);
  }
  return true;
}

bool Trial::deliver(std::uint64_t message) {
  sim::Command deliver = classroom::act(Kind::Deliver);
  deliver.message = message;
  if (!act(deliver)) return false;
  return run(0, [&](const sim::World& world) { return !world.flights().contains(message); });
}

void Trial::lose_messages() {
  seen_ = 0;
  filter([](const sim::Flight&) { return false; });
}

bool Trial::wins(raft::NodeId node) {
  const auto is_leader = [&](const sim::World& world) {
    return world.process(node) == sim::ProcessState::Running &&
           world.member(node).node().role() == raft::Role::Leader;
  };
  const auto others = [&](const auto& tell) {
    for (const raft::NodeId other : world_.members()) {
      if (other != node && world_.process(other) == sim::ProcessState::Running) tell(other);
    }
  };
  const Carries only_its_election = [&](const sim::Flight& flight) {
    const raft::MessageType type = flight.message.type;
    const bool asks = type == raft::MessageType::MsgPreVote || type == raft::MessageType::MsgVote;
    const bool answers =
        type == raft::MessageType::MsgPreVoteResp || type == raft::MessageType::MsgVoteResp;
    return (asks && flight.message.from == node) || (answers && flight.message.to == node);
  };
  if (is_leader(world_)) {  // perhaps in an old term: restart it as a follower
    sim::Command crash = classroom::act(Kind::Crash, node);
    crash.unsynced = member::Unsynced::Kept;
    if (!act(crash) || !act(classroom::act(Kind::Restart, node))) return false;
  }
  // A server that has just heard from a leader does not vote. Wait until all have forgotten it, then stop their
  // clocks.
  const sim::TimeUs tick_us = world_.config().tick_us;
  const sim::TimeUs forget_us = 2 * tick_us * (world_.config().election_ticks + 1);
  run(
      forget_us,
      [&](const sim::World& world) {
        bool free = true;
        others([&](raft::NodeId other) {
          const raft::RawNode& core = world.member(other).node();
          free = free && core.leader() == raft::kNone && core.role() != raft::Role::Leader;
        });
        return free || is_leader(world);
      },
      only_its_election);
  std::vector<raft::NodeId> waiting;
  others([&](raft::NodeId other) { waiting.push_back(other); });
  for (const raft::NodeId other : waiting) {
    sim::Command still = classroom::act(Kind::Drift, other);
    still.drift_ppm = kStandsStill;
    act(still);
  }
  // A random fault or a failing disk may stop the server at any step.
  const auto term = [&] {
    return world_.member(node).running() ? world_.member(node).node().term() : raft::Term();
  };
  raft::Term highest;
  for (const raft::NodeId other : waiting) highest = std::max(highest, world_.member(other).node().term());
  const sim::WorldConfig& config = world_.config();
  const int tries = config.loss_per_million > 0 ? kMaxCampaigns : 3;
  int behind = 0;
  for (int i = 0; i < tries && !is_leader(world_);) {
    const raft::Term before = term();
    if (!act(classroom::act(Kind::Timeout, node))) break;
    // Servers do not even answer requests of an old term, so move on to the next term at once.
    if (term() > before && term() < highest && ++behind < kMaxTermsBehind) continue;
    run(round_trip_us(world_), is_leader, only_its_election);
    if (before >= highest || ++behind >= kMaxTermsBehind) ++i;
  }
  return is_leader(world_);
}

Demonstration Trial::demonstration() const {
  return {acts_, world_.moments(), world_.now_us(), world_.digest(), is_disturbed_};
}

sim::Command act(Kind kind, raft::NodeId node, raft::NodeId peer) {
  sim::Command command;
  command.kind = kind;
  command.node = node;
  command.peer = peer;
  return command;
}

sim::Command put(const std::string& key, const std::string& value, raft::NodeId through) {
  sim::Command command = act(Kind::Put, through);
  command.key = key;
  command.value = value;
  return command;
}

sim::TimeUs round_trip_us(const sim::World& world) {
  const sim::WorldConfig& config = world.config();
  constexpr sim::TimeUs kRarely = 6;  // times the mean
  const sim::TimeUs link_us =
      std::max(config.latency_min_us + kRarely * config.latency_mean_us, config.latency_tail().p99_us);
  const sim::TimeUs disk_us =
      std::max(config.sync_min_us + kRarely * config.sync_mean_us, config.sync_tail().p99_us);
  sim::TimeUs sites_us = 0;
  if (!config.sites.empty()) {
    for (const sim::TimeUs one_us : config.sites.table().round_trips_us)
      sites_us = std::max(sites_us, one_us);
  }
  return sites_us + 2 * link_us + 2 * disk_us + config.tick_us;
}

}  // namespace raftarium::classroom
