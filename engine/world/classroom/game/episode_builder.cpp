#include "classroom/game/episode_builder.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/shuffle.h"

namespace raftarium::classroom {

EpisodeBuilder::EpisodeBuilder(const sim::WorldConfig& cluster, bool crashes, base::Prng& prng)
    : trial_(sim::World::create(cluster).value()),
      crashes_(crashes),
      prng_(prng),
      player_(1 + prng.below(static_cast<std::uint32_t>(cluster.members))) {}

lab::Scenario EpisodeBuilder::scenario() const {
  lab::Scenario scenario{.cluster = world().config(), .duration_us = world().now_us()};
  for (Demonstration::Act& done : trial_.demonstration().acts)
    scenario.actions.push_back({std::move(done.command), done.at_us});
  return scenario;
}

void EpisodeBuilder::order(const sim::Command& command) {
  if (world().check(command) && world().in_vain(command).empty()) trial_.act(command);
}

bool EpisodeBuilder::leads(Server server) const {
  return world().member(server).running() && world().member(server).node().role() == raft::Role::Leader;
}

void EpisodeBuilder::wait_ms(int time_ms) {
  trial_.run(sim::TimeUs{time_ms} * 1000, [](const sim::World& /*world*/) { return false; });
}

void EpisodeBuilder::connect(const Servers& group) {
  sim::Command partition = act(sim::Command::Kind::Partition);
  if (!group.empty()) partition.groups.push_back(group);
  for (const Server server : world().members()) {
    if (raft::contains(group, server)) {
      order(act(sim::Command::Kind::Restart, server));
    } else {
      partition.groups.push_back({server});
    }
  }
  order(partition.groups.size() == 1 ? act(sim::Command::Kind::HealAll) : partition);
}

void EpisodeBuilder::reboot(Server server) {
  order(act(sim::Command::Kind::Crash, server));
  wait_ms(7);
  order(act(sim::Command::Kind::Restart, server));
}

void EpisodeBuilder::lose(Server server) {
  if (crashes_) order(act(sim::Command::Kind::Crash, server));
}

void EpisodeBuilder::time_out(Server server) {
  if (leads(server)) reboot(server);
  order(act(sim::Command::Kind::Timeout, server));
}

void EpisodeBuilder::stand(Server server) {
  time_out(server);
  wait_ms(23);
}

void EpisodeBuilder::elect(Server candidate, Servers voters) {
  if (leads(candidate)) reboot(candidate);
  voters.push_back(candidate);
  connect(voters);
  for (int tries = 0; tries < 3 && !leads(candidate); ++tries) stand(candidate);
}

void EpisodeBuilder::write(Server leader, unsigned entries) {
  for (; entries > 0 && leads(leader); --entries) {
    const auto last = [&] { return world().member(leader).storage().last_index(); };
    const raft::Index before = last();
    order(put("x", std::to_string(world().requests().size() % 9 + 1), leader));
    for (int waited = 0; waited < 15 && last() == before; ++waited) wait_ms(1);
    wait_ms(2);
  }
}

std::uint64_t EpisodeBuilder::hold(Server from, Server to) {
  sim::Command delay = act(sim::Command::Kind::Delay);
  delay.delay_us = 5'000'000;
  for (const auto& [id, flight] : world().flights()) {
    if (flight.from() == from && flight.to() == to) delay.message = id;
  }
  order(delay);
  return delay.message;
}

void EpisodeBuilder::release(std::uint64_t message) {
  sim::Command deliver = act(sim::Command::Kind::Deliver);
  deliver.message = message;
  order(deliver);
  wait_ms(3);
}

EpisodeBuilder::Servers EpisodeBuilder::others() {
  Servers all = world().members();
  std::erase(all, player_);
  base::shuffle(all, prng_);
  if (const auto leader = std::ranges::find(all, world().leader()); leader != all.end())
    std::iter_swap(all.begin(), leader);
  return all;
}

void EpisodeBuilder::settle(bool player_leads) {
  const Servers all = world().members();
  const auto last_of = [&](Server server) {
    const raft::Status status = world().member(server).status();
    return std::pair(status.last_term, status.last_index);
  };
  const auto catch_up = [&] {
    const Server leader = world().leader();
    const auto is_behind = [&](Server one) { return last_of(one) != last_of(leader); };
    if (leader == raft::kNone) return;
    // Only an entry of its own term removes the followers' surplus, and commits what is left.
    const raft::Status own = world().member(leader).status();
    const bool has_surplus =
        std::ranges::any_of(all, [&](Server one) { return last_of(one).second > own.last_index; });
    if (own.last_term != own.hard_state.term &&
        (has_surplus || own.last_index.is_zero() || own.hard_state.commit < own.last_index))
      write(leader, 1);
    for (int waited = 0; waited < 20 && std::ranges::any_of(all, is_behind); ++waited) wait_ms(19);
    wait_ms(77);
  };
  connect(all);
  if (world().now_us() > 0) wait_ms(77);  // a leader of an old term steps down
  if (world().leader() == raft::kNone) {
    Servers candidates = others();
    candidates.insert(player_leads ? candidates.begin() : candidates.end(), player_);
    const auto is_older = [&](Server a, Server b) { return last_of(a) < last_of(b); };
    const Server newest = *std::ranges::max_element(candidates, is_older);
    std::erase(candidates, newest);
    elect(newest, candidates);
  }
  catch_up();
  if ((world().leader() == player_) == player_leads) return;
  Servers voters = all;
  const Server next = player_leads ? player_ : others().front();
  std::erase(voters, next);
  elect(next, voters);
  wait_ms(27);
}

EpisodeBuilder::Servers EpisodeBuilder::begin_as_follower() {
  settle(false);
  return others();
}

EpisodeBuilder::Servers EpisodeBuilder::begin_as_leader() {
  settle(true);
  return others();
}

}  // namespace raftarium::classroom
