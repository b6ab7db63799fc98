#pragma once
// The worlds of `bench world`, whose speed is also the baseline of `bench measure`.

#include <cstdint>
#include <utility>

#include "base/check.h"
#include "bench/bench.h"
#include "sim/world.h"

namespace raftarium::bench {

inline constexpr sim::TimeUs kSecond = 1'000'000;

inline sim::World elected(const sim::WorldConfig& config = {}) {
  auto world = sim::World::create(config);
  CHECK(world.ok(), world.error().message);
  while (world->leader() == raft::kNone) world->step();
  world->run_until(world->now_us() + kSecond);
  return std::move(*world);
}

inline sim::Command load(std::uint32_t clients, std::uint32_t count, std::uint32_t keys,
                         std::uint32_t reads_per_million) {
  sim::Command command;
  command.kind = sim::Command::Kind::Load;
  command.key = "k";
  command.load = {.clients = clients, .count = count, .keys = keys, .reads_per_million = reads_per_million};
  return command;
}

inline void apply(sim::World& world, const sim::Command& command) {
  const auto status = world.apply(command);
  CHECK(status.ok(), status.error().message);
}

inline const Rival kWebAssembly{"WebAssembly", at_most(1.5)};

// Returns events per second of processor time, starting at `world`.
inline double events_per_second(const sim::World& world, double seconds) {
  sim::World copy = world;
  std::uint64_t events = 0;
  const double began = cpu_seconds();
  double spent = 0;
  while (spent < seconds) {
    for (int i = 0; i < 2000; ++i) {
      copy.step();
      events += copy.events().size();
    }
    spent = cpu_seconds() - began;
  }
  CHECK(copy.violations().empty(), copy.violations().front().why);
  return static_cast<double>(events) / spent;
}

inline sim::World under_load(sim::World world) {
  apply(world, load(100, 100'000, 100, 500'000));
  world.run_until(world.now_us() + kSecond);
  return world;
}

}  // namespace raftarium::bench
