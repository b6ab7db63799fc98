// Separate random streams: a change to one part of a world leaves the draws of the other parts alone.

#include "sim/streams.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "support/test.h"
#include "worlds.h"

namespace raftarium::sim {

using namespace testing;  // NOLINT(google-build-using-namespace): helpers of these tests

namespace {

// The latencies of the first 20 messages from S1 to S2, with S1 as the leader.
std::vector<TimeUs> latencies_from_s1(World world) {
  apply(world, act(Kind::Timeout, kS1));
  std::map<std::uint64_t, TimeUs> by_message;
  while (by_message.size() < 20 && world.now_us() < 20 * kSecond) {
    for (const auto& [id, flight] : world.flights()) {
      if (flight.message.from == kS1 && flight.message.to == kS2)
        by_message[id] = flight.deliver_us - flight.sent_us;
    }
    world.step();
  }
  std::vector<TimeUs> latencies;
  latencies.reserve(by_message.size());
  for (const auto& [id, latency_us] : by_message) latencies.push_back(latency_us);
  REQUIRE(latencies.size() >= 20);
  latencies.resize(20);
  return latencies;
}

// When the nemesis that crashes or pauses members strikes, and with what.
std::vector<std::pair<TimeUs, Kind>> strikes_in(World world) {
  Command nemesis = act(Kind::Nemesis);
  nemesis.nemesis = {{NemesisFault::Drift, NemesisFault::Jump}, 12, 200'000, 50'000};
  apply(world, nemesis);
  std::vector<std::pair<TimeUs, Kind>> strikes;
  for (const Event& event : watch(world, 8 * kSecond)) {
    const bool struck = event.kind == Event::Kind::Acted &&
                        (event.command->kind == Kind::Drift || event.command->kind == Kind::Jump);
    if (struck) strikes.emplace_back(event.time_us, event.command->kind);
  }
  REQUIRE(strikes.size() >= 12);
  return strikes;
}

Command load_on(const char* key, std::uint32_t clients) {
  Command command = act(Kind::Load);
  command.key = key;
  command.load = {
      .clients = clients, .count = 60, .every_us = 5'000, .keys = 1000, .reads_per_million = 500'000};
  return command;
}

// The first requests of the first client of the load on "k".
std::vector<std::string> requests_of_first_client(World world, std::uint32_t clients) {
  apply(world, load_on("k", clients));
  run_for(world, 5 * kSecond);
  std::vector<std::string> asked;
  for (const Request& request : world.requests()) {
    if (request.key().starts_with('k') && request.client == 0)
      asked.push_back((request.is_read() ? "read " : "write ") + request.key());
  }
  REQUIRE(asked.size() >= 10);
  asked.resize(10);
  return asked;
}

}  // namespace

TEST_CASE("a link draws the same latencies whatever else changes") {
  const auto usual = latencies_from_s1(make());
  EXPECT(std::set(usual.begin(), usual.end()).size() > 10);
  EXPECT(latencies_from_s1(make({.members = 3})) == usual);
  EXPECT(latencies_from_s1(make({.pre_vote = false})) == usual);
  EXPECT(latencies_from_s1(make({.loss_per_million = 20'000})) == usual);
  EXPECT(latencies_from_s1(make({.sync_min_us = 100, .sync_mean_us = 500})) == usual);
  World busy = make();
  apply(busy, load_on("k", 2));
  apply(busy, act(Kind::Crash, kS5));
  EXPECT(latencies_from_s1(busy) == usual);

  EXPECT(latencies_from_s1(make({.seed = 2})) != usual);
  // Version 6 has one stream, so there the same change does move the draws.
  EXPECT(latencies_from_s1(make({.members = 3, .version = 6})) != latencies_from_s1(make({.version = 6})));
}

TEST_CASE("a member's timer and clock do not depend on the other members") {
  const World three = make({.members = 3});
  const World seven = make({.members = 7, .pre_vote = false, .latency_mean_us = 1});
  std::set<TimeUs> phases;
  for (const raft::NodeId node : three.members()) {
    EXPECT(three.next_tick_us(node) == seven.next_tick_us(node));
    EXPECT(three.member(node).status().randomized_election_timeout_ticks ==
           seven.member(node).status().randomized_election_timeout_ticks);
    phases.insert(three.next_tick_us(node));
  }
  EXPECT(phases.size() == 3);
}

TEST_CASE("a disk draws the same sync times whatever the network does") {
  const auto first_sync_us = [](WorldConfig config) {
    config.sync_mean_us = 50'000;
    config.pre_vote = false;
    World world = make(config);
    apply(world, act(Kind::Timeout, kS1));
    REQUIRE(run_until(world, [&] { return world.sync_ends_us(kS2).has_value(); }));
    return *world.sync_ends_us(kS2) - world.now_us();
  };
  for (std::uint64_t seed = 1; seed <= 5; ++seed)
    EXPECT(first_sync_us({.seed = seed}) ==
           first_sync_us({.seed = seed, .members = 3, .latency_mean_us = 0}));
}

TEST_CASE("a nemesis strikes at the same times with other settings, clients and nemeses") {
  const auto usual = strikes_in(make());
  EXPECT(strikes_in(make({.pre_vote = false, .loss_per_million = 50'000})) == usual);
  World busy = make();
  apply(busy, load_on("k", 2));
  Command other = act(Kind::Nemesis);
  other.nemesis = {{NemesisFault::Cut}, 5, 100'000, 50'000};
  apply(busy, other);
  EXPECT(strikes_in(busy) == usual);
}

TEST_CASE("a client sends the same requests with other clients, loads and settings") {
  const auto usual = requests_of_first_client(elected(), 1);
  EXPECT(requests_of_first_client(elected(), 3) == usual);
  World other = elected({.members = 3, .latency_mean_us = 100});
  apply(other, load_on("j", 2));
  EXPECT(requests_of_first_client(other, 1) == usual);
}

TEST_CASE("a draw does not depend on whether the draws before it were needed") {
  Randomness randomness(1, true);
  Stream one(StreamKind::Link, 1, 2);
  Stream other = one;
  for (int message = 0; message < 100; ++message) {
    Dice without_loss = randomness.next(one);
    Dice with_loss = randomness.next(other);
    EXPECT_FALSE(without_loss.chance(0));
    (void)with_loss.chance(500'000);
    EXPECT(without_loss.below(1000) == with_loss.below(1000));
  }
}

TEST_CASE("streams are uniform and independent of their neighbours and of neighbouring seeds") {
  constexpr int kDraws = 16'000;
  std::vector<int> cells(16);
  for (std::uint64_t i = 0; i < kDraws; ++i) {
    Randomness seed(i / 100, true);
    Randomness next_seed(i / 100 + 1, true);
    Stream link(StreamKind::Link, 1, i % 100);
    Stream same = link;
    Stream back(StreamKind::Link, 2, i % 100);
    Dice dice = seed.next(link);
    std::uint32_t cell = dice.below(2);
    cell = 2 * cell + dice.below(2);
    cell = 2 * cell + seed.next(back).below(2);
    ++cells[2 * cell + next_seed.next(same).below(2)];
  }
  // Each cell expects 1,000, with a standard deviation of 31.
  EXPECT(*std::ranges::min_element(cells) > 850);
  EXPECT(*std::ranges::max_element(cells) < 1150);
}

}  // namespace raftarium::sim
