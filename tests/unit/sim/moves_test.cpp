// Moves by hand: the network, timers and disks while no time passes.

#include <algorithm>
#include <string>
#include <vector>

#include "sim/world.h"
#include "support/test.h"
#include "worlds.h"

namespace raftarium::sim::testing {

namespace {

using raft::NodeId;

Command delivery_of(std::uint64_t message) {
  return {.kind = Kind::Deliver, .message = message, .at_once = true};
}

Command on_client_message(Kind kind, const ClientMessage& message) {
  return {.kind = kind,
          .request = message.is_reply ? 0 : message.request,
          .reply = message.is_reply ? message.request : 0};
}

void deliver_between_servers(World& world) {
  while (true) {
    const auto next =
        std::ranges::find_if(world.flights(), [&](const auto& one) { return !world.is_held(one.second); });
    if (next == world.flights().end()) return;
    apply(world, delivery_of(next->first));
  }
}

WorldConfig cluster_in(BaseDialect dialect) {
  WorldConfig config;
  config.members = 3;
  use_dialect(dialect, config);
  return config;
}

// In the paper's dialect a new leader commits nothing, which elected() waits for.
World with_leader(const WorldConfig& config) {
  World world = make(config);
  run_for(world, 2 * kSecond);
  REQUIRE(world.leader() != raft::kNone);
  return world;
}

// Delivers the newest request and all that follows from it, but not its reply.
void serve_newest_request(World& world) {
  apply(world, on_client_message(Kind::Deliver, {world.requests().size(), false}));
  deliver_between_servers(world);
}

Command random_move(const World& world, base::Prng& prng) {
  static const std::vector kOnServers{
      Kind::Timeout,    Kind::Heartbeat, Kind::CheckQuorum, Kind::FinishSync,
      Kind::FinishSync, Kind::Restart,   Kind::Restart,     Kind::Resume,
      Kind::Resume,     Kind::HealAll,   Kind::HealAll,     Kind::Crash,
      Kind::Pause,      Kind::Isolate,   Kind::DropAll,     Kind::AbortTransfer};
  const auto below = [&](std::size_t count) { return prng.below(static_cast<std::uint32_t>(count)); };
  const NodeId node(1 + below(world.members().size()));
  const Kind on_message = below(12) == 0 ? Kind::Drop : Kind::Deliver;
  const std::vector<ClientMessage> of_clients = world.client_messages();
  const std::uint32_t choice = below(40);
  if (choice < 24 && !world.flights().empty()) {
    Command command = delivery_of(std::next(world.flights().begin(), below(world.flights().size()))->first);
    command.kind = below(20) == 0 ? Kind::Duplicate : on_message;
    command.at_once = command.kind == Kind::Deliver;
    return command;
  }
  if (choice < 30 && !of_clients.empty())
    return on_client_message(on_message, of_clients[below(of_clients.size())]);
  if (choice == 30) return put("x", std::to_string(world.steps()), node);
  if (choice == 31) return {.kind = Kind::Read, .node = node, .key = "x"};
  if (choice == 32) return {.kind = Kind::Retry, .request = 1 + below(world.requests().size() + 1)};
  if (choice == 33 && below(3) == 0)
    return {.kind = Kind::Transfer, .node = node, .peer = NodeId(1 + below(world.members().size()))};
  return act(kOnServers[below(kOnServers.size())], node);
}

TEST_SUITE("moves") {
  TEST_CASE("a write whose reply is lost is retried by hand and applied once, while no time passes") {
    for (const BaseDialect dialect : {BaseDialect::Paper, BaseDialect::Etcd}) {
      World world = with_leader(cluster_in(dialect));
      const TimeUs paused_us = world.now_us();
      const Command retry{.kind = Kind::Retry, .request = 1};
      apply(world, put("x", "1", world.leader()));
      EXPECT(refusal(world, retry) == "retry: request 1 or its reply is still in flight");
      serve_newest_request(world);
      REQUIRE(world.client_messages() == std::vector<ClientMessage>{{1, true}});
      apply(world, on_client_message(Kind::Drop, {1, true}));
      EXPECT(refusal(world, on_client_message(Kind::Deliver, {1, true})) ==
             "deliver: the reply to request 1 is not in flight");
      apply(world, retry);
      serve_newest_request(world);
      apply(world, on_client_message(Kind::Deliver, {1, true}));
      EXPECT(world.requests()[0].state == RequestState::Committed);
      EXPECT(world.requests()[0].effect_index() + 1 == world.requests()[0].index);
      EXPECT(world.member(world.leader()).store().range("", "", 1).at(0).version == 1);
      EXPECT(world.now_us() == paused_us);
    }
  }

  TEST_CASE("a client whose request or reply is dropped retries by itself once time runs") {
    for (const bool is_reply : {false, true}) {
      World world = elected(3);
      apply(world, put("x", "1", world.leader()));
      if (is_reply) serve_newest_request(world);
      apply(world, act(Kind::DropAll));
      EXPECT(refusal(world, act(Kind::DropAll)) == "drop_all: no message is in flight");
      run_for(world, 5 * kSecond);
      EXPECT(world.requests()[0].state == RequestState::Committed);
      EXPECT(world.requests()[0].attempts == 2);
    }
  }

  TEST_CASE("followers keep to a leader that they can hear, and give up one that is down or cut off") {
    for (const Kind fault : {Kind::Heartbeat, Kind::Crash, Kind::Pause, Kind::Isolate}) {
      World world = with_leader(cluster_in(BaseDialect::Etcd));
      const NodeId leader = world.leader();
      const NodeId rival = follower(world);
      apply(world, act(fault, leader));
      apply(world, act(Kind::DropAll));
      apply(world, act(Kind::Timeout, rival));
      deliver_between_servers(world);
      EXPECT(world.leader() == (fault == Kind::Heartbeat ? leader : rival));
    }
  }

  TEST_CASE("a leader steps down at the first check by hand that finds no majority") {
    World world = with_leader(cluster_in(BaseDialect::Etcd));
    const NodeId leader = world.leader();
    EXPECT(refusal(world, act(Kind::CheckQuorum, follower(world))).ends_with("is not a leader"));
    apply(world, act(Kind::Heartbeat, leader));
    deliver_between_servers(world);
    apply(world, act(Kind::CheckQuorum, leader));
    EXPECT(world.leader() == leader);
    apply(world, act(Kind::CheckQuorum, leader));
    EXPECT(world.leader() == raft::kNone);
  }

  TEST_CASE("a follower replies when its sync is finished by hand") {
    for (const bool blocks : {false, true}) {
      WorldConfig config = cluster_in(BaseDialect::Paper);
      config.sync_min_us = 5000;
      config.blocking_storage = blocks;
      World world = with_leader(config);
      const NodeId slow = follower(world);
      EXPECT(refusal(world, act(Kind::FinishSync, slow)).ends_with("disk is not syncing"));
      apply(world, put("x", "1", world.leader()));
      serve_newest_request(world);
      EXPECT(world.member(slow).storage().last_index() < world.member(slow).node().last_index());
      apply(world, act(Kind::FinishSync, slow));
      EXPECT(world.member(slow).storage().last_index() == world.member(slow).node().last_index());
      EXPECT(world.flights().rbegin()->second.message.type == raft::MessageType::MsgAppResp);
    }
  }

  TEST_CASE("no sequence of moves breaks a safety property, or keeps the cluster from recovering") {
    std::size_t committed = 0;
    for (std::uint64_t seed = 1; seed <= 120; ++seed) {
      CAPTURE(seed);
      WorldConfig config = cluster_in(seed % 2 == 0 ? BaseDialect::Paper : BaseDialect::Etcd);
      config.seed = seed;
      config.members = seed % 4 == 0 ? 5 : 3;
      config.sync_min_us = seed % 3 == 0 ? 2000 : 0;
      config.blocking_storage = seed % 9 == 0;
      config.snapshot_entries = seed % 5 == 0 ? 3 : 0;
      config.snapshot_keep_entries = 0;
      config.lease_reads = config.check_quorum && seed % 7 == 0;
      World world = with_leader(config);
      base::Prng prng(seed);
      for (int moves = 0; moves < 1500; ++moves) {
        const Command move = random_move(world, prng);
        if (config.lease_reads && move.kind == Kind::Pause) continue;  // a pause may break a lease
        if (world.check(move)) apply(world, move);
        if (prng.below(100) == 0) run_for(world, prng.below(50'000));
      }
      committed += world.requests_in(RequestState::Committed);
      for (const NodeId node : world.members()) {
        for (const Kind cure : {Kind::Restart, Kind::Resume, Kind::HealAll})
          (void)refusal(world, act(cure, node));
      }
      run_for(world, 15 * kSecond);
      EXPECT(violations(world) == "");
      EXPECT(world.requests_in(RequestState::Waiting) == 0);
      EXPECT(stores_equal(world));
    }
    EXPECT(committed > 300);
  }
}

}  // namespace
}  // namespace raftarium::sim::testing
