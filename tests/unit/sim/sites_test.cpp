// What makes a world realistic: sites, tails, a preferred leader, apply times and the size of values.

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "support/test.h"
#include "worlds.h"

namespace raftarium::sim::testing {
namespace {

constexpr TimeUs kMs = 1000;

// Three servers with a fixed latency of 1 ms, and timers that leave the test alone for a second.
WorldConfig calm_three() {
  return {.members = 3, .election_ticks = 100, .latency_min_us = kMs, .latency_mean_us = 0};
}

// The round trips are 10 ms from a to b, 80 ms from a to c, and 60 ms from b to c.
WorldConfig at_three_sites(std::optional<std::size_t> of_clients = std::nullopt) {
  WorldConfig config = calm_three();
  config.sites = Sites({{"a", "b", "c"},
                        {0, 1, 2},
                        of_clients,
                        {0, 10 * kMs, 80 * kMs, 10 * kMs, 0, 60 * kMs, 80 * kMs, 60 * kMs, 0}});
  return config;
}

World led_by(raft::NodeId leader, const WorldConfig& config) {
  World world = make(config);
  apply(world, act(Kind::Timeout, leader));
  run_for(world, 600 * kMs);
  REQUIRE(world.leader() == leader);
  return world;
}

TimeUs latency_of(World& world, const Command& request) {
  apply(world, request);
  REQUIRE(run_until(world, [&] { return world.requests_in(RequestState::Waiting) == 0; }));
  REQUIRE(world.requests().back().state == RequestState::Committed);
  return world.requests().back().done_us - world.requests().back().sent_us;
}

// Of the messages that are sent and delivered within `time_us`, sorted.
std::vector<TimeUs> flight_times(World& world, raft::NodeId from, raft::NodeId to, TimeUs time_us) {
  std::map<std::uint64_t, TimeUs> sent_us;
  std::vector<TimeUs> times_us;
  for (const Event& event : watch(world, time_us)) {
    if (event.kind == Event::Kind::Sent && event.node == from && event.peer == to)
      sent_us[event.message_id] = event.time_us;
    if (event.kind == Event::Kind::Delivered && sent_us.contains(event.message_id))
      times_us.push_back(event.time_us - sent_us[event.message_id]);
  }
  REQUIRE_FALSE(times_us.empty());
  std::ranges::sort(times_us);
  return times_us;
}

void expect_tail(std::vector<TimeUs> times_us, const Tail& tail, std::int64_t within_percent) {
  std::ranges::sort(times_us);
  const TimeUs median_us = times_us[times_us.size() / 2];
  const TimeUs p99_us = times_us[times_us.size() * 99 / 100];
  INFO("median ", median_us, ", 99th percentile ", p99_us, " of ", times_us.size());
  EXPECT(std::abs(median_us - tail.median_us) * 100 <= tail.median_us * within_percent);
  EXPECT(std::abs(p99_us - tail.p99_us) * 100 <= tail.p99_us * within_percent);
}

WorldConfig with_priorities(const std::vector<int>& priorities) {
  WorldConfig config{.members = priorities.size()};
  std::vector<WorldConfig> own(priorities.size(), config);
  for (std::size_t i = 0; i < own.size(); ++i) own[i].priority = priorities[i];
  config.own = std::move(own);
  return config;
}

TEST_SUITE("sites") {
  TEST_CASE("a message takes half of the round trip between its sites longer") {
    World world = led_by(kS1, at_three_sites());
    for (const auto& [to, time_us] : {std::pair(kS2, 6 * kMs), std::pair(kS3, 41 * kMs)}) {
      EXPECT(flight_times(world, kS1, to, kSecond).front() == time_us);
      EXPECT(flight_times(world, to, kS1, kSecond).back() == time_us);
    }
  }

  TEST_CASE("a write takes the round trip to the leader, and the leader's to the nearest majority") {
    World near = led_by(kS1, at_three_sites());
    EXPECT(latency_of(near, put("x", "1", kS1)) == (2 + 12) * kMs);
    World far = led_by(kS3, at_three_sites());
    EXPECT(latency_of(far, put("x", "1", kS3)) == (82 + 62) * kMs);
    World beside_the_leader = led_by(kS3, at_three_sites(2));
    EXPECT(latency_of(beside_the_leader, put("x", "1", kS3)) == (2 + 62) * kMs);
  }

  TEST_CASE("a link keeps its distance when its latency is set") {
    World world = led_by(kS1, at_three_sites());
    apply(world, {.kind = Kind::SetLink, .link = {.latency_min_us = 7 * kMs}});
    EXPECT(flight_times(world, kS1, kS3, kSecond).back() == 47 * kMs);
  }

  TEST_CASE("a new server is at the next site in turn") {
    World world = led_by(kS3, at_three_sites());
    apply(world, act(Kind::AddServer));
    run_for(world, 3 * kSecond);
    EXPECT(flight_times(world, kS3, kS4, kSecond).front() == 41 * kMs);
  }
}

TEST_SUITE("tails") {
  TEST_CASE("draws have the median and the 99th percentile that were asked for") {
    for (const Tail tail : {Tail{200, 300}, Tail{2 * kMs, 10 * kMs}, Tail{5 * kMs, 500 * kMs}}) {
      base::Prng prng(7);
      std::vector<TimeUs> times_us(200'000);
      for (TimeUs& time_us : times_us) time_us = draw(tail, prng);
      expect_tail(times_us, tail, 4);
    }
  }

  TEST_CASE("the widest tail stays between a microsecond and a minute") {
    base::Prng prng(7);
    std::vector<TimeUs> times_us(10'000);
    for (TimeUs& time_us : times_us) time_us = draw({1, kMaxTailUs}, prng);
    EXPECT(*std::ranges::min_element(times_us) == 1);
    EXPECT(*std::ranges::max_element(times_us) == kMaxTailUs);
  }

  TEST_CASE("the logarithm is exact for powers of two, and close between them") {
    for (int power = 0; power < 62; ++power)
      EXPECT(scaled_log2(std::int64_t{1} << power) == power * kLogUnit);
    EXPECT(scaled_log2(3) == 103'872);     // 1.5849625 * 65536 = 103872.1
    EXPECT(scaled_log2(1000) == 653'117);  // 9.9657843 * 65536 = 653117.6
  }

  TEST_CASE("messages have the cluster's tail, until their link gets another latency") {
    WorldConfig config = calm_three();
    config.heartbeat_ticks = 1;
    config.latency_median_us = 2 * kMs;
    config.latency_p99_us = 8 * kMs;
    World world = led_by(kS1, config);
    expect_tail(flight_times(world, kS1, kS2, 60 * kSecond), config.latency_tail(), 10);
    apply(world, {.kind = Kind::SetLink, .node = kS1, .peer = kS2, .link = {.latency_min_us = 3 * kMs}});
    expect_tail(flight_times(world, kS1, kS2, kSecond), {3 * kMs, 3 * kMs}, 0);
    EXPECT(flight_times(world, kS1, kS3, kSecond).front() < 2 * kMs);
  }

  TEST_CASE("syncs and applied writes have their tails") {
    const Tail tail{2 * kMs, 8 * kMs};
    for (const auto& [median, p99] :
         {std::pair(&WorldConfig::sync_median_us, &WorldConfig::sync_p99_us),
          std::pair(&WorldConfig::apply_median_us, &WorldConfig::apply_p99_us)}) {
      WorldConfig config{.members = 1, .latency_min_us = 0, .latency_mean_us = 0};
      config.*median = tail.median_us;
      config.*p99 = tail.p99_us;
      World world = led_by(kS1, config);
      std::vector<TimeUs> times_us(4000);
      for (TimeUs& time_us : times_us) time_us = latency_of(world, put("x", "1"));
      expect_tail(times_us, tail, 10);
    }
  }

  TEST_CASE("a disk loses its tail when it gets another sync time") {
    WorldConfig config{.members = 1, .latency_min_us = 0, .latency_mean_us = 0};
    config.sync_median_us = 2 * kMs;
    World world = led_by(kS1, config);
    EXPECT(latency_of(world, put("x", "1")) == 2 * kMs);
    apply(world, {.kind = Kind::SetDisk, .disk = {.sync_min_us = 30 * kMs}});
    EXPECT(latency_of(world, put("x", "2")) == 30 * kMs);
  }

  TEST_CASE("a 99th percentile needs a median that is not above it") {
    WorldConfig config;
    config.apply_p99_us = kMs;
    EXPECT(World::create(config).error().message.ends_with("apply_p99: needs apply_median"));
    config.apply_median_us = 2 * kMs;
    EXPECT(World::create(config).error().message.ends_with(
        "apply_p99: expected at least the median, 2ms, got 1ms"));
  }
}

TEST_SUITE("apply time") {
  TEST_CASE("writes are applied one after the other, and only linearizable reads wait for them") {
    WorldConfig config = calm_three();
    config.apply_median_us = 50 * kMs;
    World world = led_by(kS1, config);
    for (const char* value : {"1", "2", "3"}) apply(world, put("x", value, kS1));
    run_for(world, 10 * kMs);
    for (const auto mode : {member::ReadMode::Serializable, member::ReadMode::Linearizable})
      apply(world, {.kind = Kind::Read, .node = kS1, .key = "x", .mode = mode});
    run_for(world, kSecond);
    std::vector<TimeUs> done_ms;
    done_ms.reserve(world.requests().size());
    for (std::size_t i = 0; i < world.requests().size(); ++i)
      done_ms.push_back((world.requests()[i].done_us - world.requests()[0].sent_us) / kMs);
    EXPECT(done_ms == std::vector<TimeUs>{54, 104, 154, 12, 154});
    EXPECT(violations(world) == "");
  }

  TEST_CASE("a reply that has not left is lost in a crash, and the retry gets one") {
    WorldConfig config = calm_three();
    config.apply_median_us = 50 * kMs;
    World world = led_by(kS1, config);
    apply(world, put("x", "1"));
    run_for(world, 20 * kMs);
    apply(world, act(Kind::Crash, kS1));
    run_for(world, 200 * kMs);
    EXPECT(world.requests().back().state == RequestState::Waiting);
    REQUIRE(run_until(world, [&] { return world.requests().back().state == RequestState::Committed; }));
    EXPECT(world.requests().back().answered_by != kS1);
    EXPECT(violations(world) == "");
  }

  TEST_CASE("with all tails, sites and priorities, crashes violate nothing") {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      CAPTURE(seed);
      WorldConfig config{.seed = seed, .members = 3};
      config.sites = at_three_sites().sites;
      config.latency_median_us = config.sync_median_us = config.apply_median_us = 3 * kMs;
      config.latency_p99_us = config.sync_p99_us = config.apply_p99_us = 60 * kMs;
      config.own = std::vector(3, config);
      config.own[1].priority = 1;
      World world = make(config);
      apply(world, {.kind = Kind::Load,
                    .key = "k",
                    .load = {.clients = 4, .count = 400, .reads_per_million = 400'000}});
      base::Prng prng(seed);
      for (int round = 0; round < 20; ++round) {
        run_for(world, 500 * kMs);
        crash_or_restart(world, prng);
      }
      EXPECT(world.requests_in(RequestState::Committed) > 0);
      EXPECT(violations(world) == "");
    }
  }
}

TEST_SUITE("priorities") {
  TEST_CASE("leadership moves to the highest priority that runs, and stays there") {
    for (std::uint64_t seed = 1; seed <= 5; ++seed) {
      WorldConfig config = with_priorities({0, 1, 0, 2, 0});
      config.seed = seed;
      World world = make(config);
      const auto expect_lasting_leader = [&](raft::NodeId wanted) {
        run_for(world, 3 * kSecond);
        const raft::Term before = term(world, wanted);
        run_for(world, 2 * kSecond);
        EXPECT(world.leader() == wanted);
        EXPECT(term(world, wanted) == before);
      };
      expect_lasting_leader(kS4);
      apply(world, act(Kind::Crash, kS4));
      expect_lasting_leader(kS2);
      apply(world, act(Kind::Restart, kS4));
      expect_lasting_leader(kS4);
      EXPECT(violations(world) == "");
    }
  }

  TEST_CASE("leadership does not move to an equal, a learner or a server that is cut off") {
    WorldConfig config = with_priorities({1, 1, 5, 9, 0});
    config.learners = {kS4};
    for (WorldConfig& own : config.own) own.learners = config.learners;
    World world = make(config);
    apply(world, act(Kind::Isolate, kS3));
    apply(world, act(Kind::Timeout, kS2));
    const auto is_transfer = [](const Event& event) {
      return event.kind == Event::Kind::Acted && event.command->kind == Kind::Transfer;
    };
    EXPECT(count(watch(world, 3 * kSecond), is_transfer) == 0);
    EXPECT(world.leader() == kS2);
  }
}

TEST_CASE("the values of a load have the size that it asks for, and still differ") {
  World world = elected(3);
  apply(world, {.kind = Kind::Load, .key = "k", .load = {.count = 2, .value_bytes = 6}});
  run_for(world, kSecond);
  EXPECT(world.requests()[0].written() == "1.....");
  EXPECT(value(world, kS1, "k0") == "2.....");
  EXPECT(refusal(world, {.kind = Kind::Load, .key = "k", .load = {.count = 100'000, .value_bytes = 4096}})
             .ends_with("count times value_bytes: expected at most 268435456, got 409600000"));
}

}  // namespace
}  // namespace raftarium::sim::testing
