// A slow process does one thing at a time. Arriving work queues up, and the other members are not affected.

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "sim/world.h"
#include "support/test.h"
#include "worlds.h"

namespace raftarium::sim {

namespace {

using namespace testing;  // NOLINT(google-build-using-namespace): helpers of these tests
using raft::NodeId;

constexpr TimeUs kStep = 12'000;

Command set_process(NodeId node, const ProcessSettings& settings) {
  return {.kind = Kind::SetProcess, .node = node, .process = settings};
}

Command slow(NodeId node, TimeUs step_us = kStep) { return set_process(node, {.step_us = step_us}); }

bool delivered_to(const Event& event, NodeId node) {
  return event.kind == Event::Kind::Delivered && event.node == node;
}

// The messages in flight that reach `node` by `by_us`, in order of arrival.
std::vector<std::uint64_t> to_arrive(const World& world, NodeId node, TimeUs by_us) {
  std::vector<std::pair<TimeUs, std::uint64_t>> flights;
  for (const auto& [id, flight] : world.flights()) {
    if (flight.message.to == node && flight.deliver_us <= by_us)
      flights.emplace_back(flight.deliver_us, id);
  }
  std::sort(flights.begin(), flights.end());
  std::vector<std::uint64_t> ids;
  for (const auto& [time_us, id] : flights) ids.push_back(id);
  return ids;
}

std::vector<std::uint64_t> arrivals(const std::vector<Event>& events, NodeId node) {
  std::vector<std::uint64_t> ids;
  for (const Event& event : events) {
    if (delivered_to(event, node)) ids.push_back(event.message_id);
  }
  return ids;
}

// A slow leader with many answers in flight, and a backlog of at least `backlog`.
World busy_leader(std::size_t backlog = 4) {
  WorldConfig config;
  config.election_ticks = 100;  // its heartbeats are late, and must not cost it the lead
  World world = elected(config);
  apply(world, slow(world.leader()));
  for (int i = 0; i < 8; ++i) apply(world, put("x", std::to_string(i)));
  REQUIRE(run_until(world, [&] { return world.backlog(world.leader()) >= backlog; }));
  return world;
}

}  // namespace

TEST_CASE("a slow process does one thing at a time, in order of arrival") {
  World world = busy_leader();
  const NodeId leader = world.leader();
  const std::vector<std::uint64_t> waiting = to_arrive(world, leader, world.now_us());
  REQUIRE(waiting.size() > 1);
  const auto events = watch(world, kSecond);
  const auto handled = arrivals(events, leader);
  REQUIRE(handled.size() > waiting.size());
  EXPECT(std::equal(waiting.begin(), waiting.end(), handled.begin()));
  TimeUs last_us = 0;
  for (const Event& event : events) {
    if (!delivered_to(event, leader)) continue;
    EXPECT_MESSAGE(event.time_us - last_us >= kStep, "at ", event.time_us, " after ", last_us);
    last_us = event.time_us;
  }
  EXPECT(world.leader() == leader);
  EXPECT(world.faults().of(Fault::Slowed) > handled.size());  // also ticks and requests
  EXPECT(violations(world).empty());
}

TEST_CASE("a step takes effect at its end") {
  World world = elected(std::size_t{3});
  const NodeId node = follower(world);
  apply(world, slow(node, 5'000));
  // The message finds the process idle.
  const auto first = [&] { return to_arrive(world, node, world.now_us()); };
  REQUIRE(run_until(world, [&] {
    const auto arrived = first();
    return world.backlog(node) == 1 && arrived.size() == 1 &&
           world.flights().at(arrived.front()).deliver_us == world.now_us();
  }));
  const TimeUs arrived_us = world.now_us();
  REQUIRE(run_until(world, [&] { return first().empty(); }));
  EXPECT(world.now_us() == arrived_us + 5'000);
  const auto& events = world.events();
  EXPECT(std::any_of(events.begin(), events.end(), [&](const Event& e) { return delivered_to(e, node); }));
}

TEST_CASE("only the given process is slow") {
  World one = elected(std::size_t{3});
  World other = elected(std::size_t{3});
  apply(one, set_process(raft::kNone, {}));
  run_for(one, kSecond);
  run_for(other, kSecond);
  EXPECT(one.moments() == other.moments() + 1);
  EXPECT(one.faults().of(Fault::Slowed) == 0);
  apply(one, slow(raft::kNone));
  for (const NodeId node : one.members()) EXPECT(one.process_settings(node).step_us == kStep);
  apply(one, slow(kS2, 0));
  EXPECT(one.process_settings(kS1).is_slow());
  EXPECT_FALSE(one.process_settings(kS2).is_slow());
}

TEST_CASE("a process that is fast again handles its backlog at once, in order") {
  World world = busy_leader();
  const NodeId leader = world.leader();
  std::vector<std::uint64_t> waiting = to_arrive(world, leader, world.now_us());
  apply(world, slow(leader, 0));
  // Messages that arrive at the same moment are handled after it.
  Command deliver = act(Kind::Deliver);
  for (const auto& [id, flight] : world.flights()) {
    const bool on_its_way = flight.message.to == leader && flight.deliver_us > world.now_us();
    if (on_its_way && flight.fate == LossReason::None) deliver.message = id;
  }
  REQUIRE(deliver.message > 0);
  apply(world, deliver);
  waiting.push_back(deliver.message);
  const TimeUs then_us = world.now_us();
  const auto events = watch(world, 0);
  EXPECT(arrivals(events, leader) == waiting);
  EXPECT(world.backlog(leader) == 0);
  EXPECT(world.now_us() == then_us);
  // From now on nothing queues up.
  while (world.now_us() < then_us + kSecond) {
    world.step();
    EXPECT(world.backlog(leader) == 0);
  }
}

TEST_CASE("a slow process loses its backlog in a crash, and is still slow after a restart") {
  World world = busy_leader();
  const NodeId leader = world.leader();
  const std::size_t waiting = to_arrive(world, leader, world.now_us()).size();
  apply(world, act(Kind::Crash, leader));
  EXPECT(count(world.events(), [](const Event& event) {
           return event.kind == Event::Kind::Lost && event.loss == LossReason::ReceiverDown;
         }) == waiting);
  EXPECT(world.backlog(leader) == 0);
  apply(world, act(Kind::Restart, leader));
  const TimeUs started_us = world.now_us();
  REQUIRE(run_until(world, [&] {
    const auto& events = world.events();
    return std::any_of(events.begin(), events.end(),
                       [&](const Event& e) { return delivered_to(e, leader); });
  }));
  EXPECT(world.now_us() >= started_us + kStep);
  EXPECT(world.process_settings(leader).step_us == kStep);
  run_for(world, 5 * kSecond);
  EXPECT(violations(world).empty());
  apply(world, slow(leader, 0));
  run_for(world, 5 * kSecond);
  EXPECT(stores_equal(world));
}

TEST_CASE("a step that a crash interrupted is not continued after the restart") {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    World world = elected(std::size_t{3}, seed);
    const NodeId node = follower(world);
    apply(world, slow(node, 3'000));
    REQUIRE(run_until(world, [&] { return world.backlog(node) > 0; }));
    apply(world, act(Kind::Isolate, node));
    apply(world, act(Kind::Crash, node));
    apply(world, act(Kind::Restart, node));
    run_for(world, kSecond);
    EXPECT(world.process(node) == ProcessState::Running);
  }
}

TEST_CASE("resetting a clock while its tick is queued does not add ticks") {
  World world = elected(std::size_t{3});
  const NodeId node = follower(world);
  apply(world, act(Kind::Isolate, node));
  run_for(world, kSecond);
  apply(world, slow(node, 4'000));
  for (int i = 0; i < 10; ++i) {
    REQUIRE(run_until(world, [&] { return world.backlog(node) == 1; }));
    apply(world, act(Kind::Drift, node));
  }
  run_for(world, 100'000);
  std::size_t ticks = 0;
  TimeUs last_us = world.next_tick_us(node);
  const TimeUs end_us = world.now_us() + kSecond;
  while (world.now_us() < end_us) {
    world.step();
    if (world.next_tick_us(node) == last_us) continue;
    last_us = world.next_tick_us(node);
    ++ticks;
  }
  EXPECT_MESSAGE(ticks <= 101, ticks);
}

TEST_CASE("a slow process keeps its backlog during a pause, and continues in order") {
  World world = busy_leader();
  const NodeId leader = world.leader();
  apply(world, act(Kind::Pause, leader));
  const auto meanwhile = watch(world, 60'000);
  EXPECT(arrivals(meanwhile, leader).empty());
  const std::vector<std::uint64_t> waiting = to_arrive(world, leader, world.now_us());
  apply(world, act(Kind::Resume, leader));
  EXPECT(arrivals(world.events(), leader).empty());  // its speed has not changed
  EXPECT(world.backlog(leader) >= waiting.size());
  const auto handled = arrivals(watch(world, 2 * kSecond), leader);
  REQUIRE(handled.size() >= waiting.size());
  EXPECT(std::equal(waiting.begin(), waiting.end(), handled.begin()));
}

TEST_CASE("the clock of an overloaded process runs slow but keeps its phase") {
  World world = elected(std::size_t{3});
  const NodeId node = follower(world);
  const TimeUs tick_us = world.config().tick_us;
  EXPECT(world.tick_period_us(node) == tick_us);
  apply(world, act(Kind::Isolate, node));
  run_for(world, 100'000);
  apply(world, slow(node, 3 * tick_us + 5'000));
  EXPECT(world.tick_period_us(node) == 4 * tick_us);
  const TimeUs phase_us = world.next_tick_us(node) % tick_us;
  std::vector<TimeUs> ticks{world.next_tick_us(node)};
  while (ticks.size() < 8) {
    world.step();
    if (world.next_tick_us(node) != ticks.back()) ticks.push_back(world.next_tick_us(node));
  }
  for (std::size_t i = 1; i < ticks.size(); ++i) {
    EXPECT(ticks[i] % tick_us == phase_us);
    EXPECT(ticks[i] - ticks[i - 1] == 4 * tick_us);
  }
}

TEST_CASE("a request waits for its turn, and has no effect if its client has given up") {
  WorldConfig config;
  config.members = 1;
  config.request_timeout_us = 100'000;
  config.request_deadline_us = 100'000;
  World world = elected(config);
  apply(world, set_process(kS1, {.step_us = 30'000}));
  const raft::Index before = world.member(kS1).node().last_index();
  for (int i = 0; i < 20; ++i) apply(world, put("x", std::to_string(i)));
  run_for(world, 5 * kSecond);
  std::uint64_t committed = 0;
  for (std::size_t i = 0; i < world.requests().size(); ++i) {
    committed += world.requests()[i].state == RequestState::Committed ? 1 : 0;
  }
  EXPECT(committed >= 1);
  EXPECT(committed <= 3);  // 30 ms each, in 100 ms
  EXPECT(world.member(kS1).node().last_index().value() <= before.value() + 4);
  EXPECT(world.backlog(kS1) <= 1);
}

TEST_CASE("the end of a sync waits for its turn, and ends only that sync") {
  World world = elected(std::size_t{3});
  const NodeId node = follower(world);
  apply(world, {.kind = Kind::SetDisk, .node = node, .disk = {.sync_min_us = 30'000}});
  apply(world, slow(node));
  for (int i = 0; i < 5; ++i) apply(world, put("x", std::to_string(i), world.leader()));
  REQUIRE(run_until(world, [&] { return world.sync_ends_us(node).has_value(); }));
  const TimeUs ends_us = *world.sync_ends_us(node);
  run_for(world, ends_us + kStep - 1 - world.now_us());
  EXPECT(world.sync_ends_us(node) == ends_us);  // the sync has ended, but the process does not know it yet
  SUBCASE("") {}
  SUBCASE("with a pause in between") {
    apply(world, act(Kind::Pause, node));
    run_for(world, 50'000);
    apply(world, act(Kind::Resume, node));
  }
  TimeUs last_us = ends_us;
  const TimeUs end_us = world.now_us() + kSecond;
  while (world.now_us() < end_us) {
    world.step();
    const TimeUs now_ends_us = world.sync_ends_us(node).value_or(last_us);
    // The next sync starts only after the previous one has ended.
    if (now_ends_us != last_us) EXPECT(world.now_us() >= last_us);
    last_us = now_ends_us;
  }
  EXPECT(value(world, node, "x") == "4");
  EXPECT(violations(world).empty());
}

TEST_CASE("pauses of a slow process never end a sync early") {
  std::size_t ended = 0;
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    CAPTURE(seed);
    World world = elected(std::size_t{3}, seed);
    const NodeId node = world.leader();
    apply(world, slow(node, 3'000));
    apply(world, {.kind = Kind::SetDisk, .node = node, .disk = {.sync_min_us = 7'000}});
    apply(world, {.kind = Kind::Load,
                  .key = "x",
                  .load = {.clients = 10, .open = true, .count = 2'000, .every_us = 8'000}});
    base::Prng prng(seed);
    std::optional<TimeUs> ends_us;
    for (int i = 0; i < 20'000; ++i) {
      const bool paused = world.process(node) == ProcessState::Paused;
      if (prng.below(paused ? 10 : 60) == 0) apply(world, act(paused ? Kind::Resume : Kind::Pause, node));
      world.step();
      const auto now_ends_us = world.sync_ends_us(node);
      if (now_ends_us == ends_us) continue;
      if (ends_us) {
        ++ended;
        EXPECT_MESSAGE(*ends_us <= world.now_us(), *ends_us, " at ", world.now_us());
      }
      ends_us = now_ends_us;
    }
  }
  EXPECT_MESSAGE(ended > 100, ended);
}

TEST_CASE("random stalls have the given frequency and length") {
  std::uint64_t all = 0;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    World world = elected(std::size_t{3}, seed);
    const NodeId node = follower(world);
    apply(world, set_process(node, {.stall_per_million = 100'000, .stall_us = 40'000}));
    const TimeUs began_us = world.now_us();
    std::size_t longest = 0;
    while (world.now_us() < began_us + 10 * kSecond) {
      world.step();
      longest = std::max(longest, world.backlog(node));
    }
    EXPECT(longest > 1);
    all += world.faults().of(Fault::Slowed);
    EXPECT(violations(world).empty());
  }
  // About 120 steps per second, or fewer with the stalls of every tenth step.
  EXPECT_MESSAGE(all > 600, all);
  EXPECT_MESSAGE(all < 1200, all);
}

TEST_CASE("a world with a slow process and its copy stay equal") {
  World world = busy_leader();
  apply(world, set_process(kS2, {.step_us = 1'000, .stall_per_million = 50'000, .stall_us = 30'000}));
  World copy = world;
  run_for(world, 3 * kSecond);
  run_for(copy, 3 * kSecond);
  EXPECT(world.digest() == copy.digest());
  EXPECT(world.faults().of(Fault::Slowed) == copy.faults().of(Fault::Slowed));
}

TEST_CASE("a message queued at a slow process can only be duplicated") {
  World world = busy_leader();
  const std::vector<std::uint64_t> waiting = to_arrive(world, world.leader(), world.now_us());
  const std::string it = "message " + std::to_string(waiting.front());
  for (const auto& [kind, word] : {std::pair{Kind::Drop, "drop"}, std::pair{Kind::Delay, "delay"},
                                   std::pair{Kind::Deliver, "deliver"}}) {
    Command command = act(kind);
    command.message = waiting.front();
    EXPECT(refusal(world, command) ==
           word + (": " + it) + " has arrived and waits for " + name(world.leader()));
  }
  Command twice = act(Kind::Duplicate);
  twice.message = waiting.front();
  EXPECT(refusal(world, twice).empty());
}

TEST_CASE("the backlog of a slow process is limited") {
  WorldConfig config;
  config.members = 3;
  config.max_messages_in_flight = 50;
  config.request_timeout_us = 60'000'000;
  config.request_deadline_us = 60'000'000;
  World world = elected(config);
  apply(world, slow(raft::kNone, kSecond));
  Command load = act(Kind::Load);
  load.key = "k";
  load.load = {.open = true, .count = 5'000, .every_us = 1'000};
  apply(world, load);
  std::size_t most = 0;
  while (world.now_us() < 8 * kSecond) {
    world.step();
    for (const NodeId node : world.members()) most = std::max(most, world.backlog(node));
  }
  // Requests, messages in the network, and one tick.
  EXPECT_MESSAGE(most >= 50, most);
  EXPECT_MESSAGE(most <= 50 + 50 + 1, most);
}

TEST_CASE("a process whose settings make no sense is refused") {
  World world = make(3);
  const std::string step = "set_process: step_us: expected 0 to 60000000, got ";
  EXPECT(refusal(world, slow(kS1, -1)) == step + "-1");
  EXPECT(refusal(world, slow(kS1, 60'000'001)) == step + "60000001");
  EXPECT(refusal(world, slow(kS4)) == "set_process: expected a member from S1 to S3, got S4");
  EXPECT(refusal(world, set_process(kS1, {.stall_us = -5})) ==
         "set_process: stall_us: expected 0 to 60000000, got -5");
  EXPECT(refusal(world, set_process(kS1, {.stall_per_million = 1'000'001})) ==
         "set_process: stall_per_million: expected 0 to 1000000, got 1000001");
  EXPECT(describe(set_process(raft::kNone, {5'000, 3, 7})) ==
         "set_process all step 5000 us, stalls of 7 us 3 per million");
}

TEST_CASE("a member may be slow from the beginning") {
  WorldConfig config;
  config.members = 3;
  config.step_us = 1'000;
  config.own.assign(3, config);
  config.own[1].step_us = 0;
  config.own[2].stall_per_million = 5;
  config.own[2].stall_us = 6;
  const World world = make(config);
  EXPECT(world.process_settings(kS1) == ProcessSettings{1'000, 0, 0});
  EXPECT_FALSE(world.process_settings(kS2).is_slow());
  EXPECT(world.process_settings(kS3) == ProcessSettings{1'000, 5, 6});
}

}  // namespace raftarium::sim
