// The fault generators work on any target, stay within its abilities, and do not disturb each other's draws.

#include "hunt/random_runs/injector.h"

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "hunt/random_runs/fault_loop.h"
#include "support/test.h"

namespace raftarium::hunt {
namespace {

// Accepts every command. S1 always leads.
class IdleTarget final : public FaultTarget {
 public:
  explicit IdleTarget(int version = sim::kNewestVersion) { cluster_.version = version; }

  const sim::WorldConfig& cluster() const override { return cluster_; }
  sim::TimeUs now_us() const override { return now_us_; }
  bool is_over() const override { return false; }
  raft::NodeId leader() const override { return raft::NodeId(1); }
  std::uint64_t requests() const override { return 0; }
  std::optional<std::uint64_t> newest_message() const override { return 1; }
  bool act(const sim::Command& command) override {
    kinds_.insert(command.kind);
    return true;
  }
  void run_before(sim::TimeUs time_us, Stop /*stop*/) override { now_us_ = time_us; }

  const std::set<sim::Command::Kind>& kinds() const { return kinds_; }

 private:
  sim::WorldConfig cluster_;
  sim::TimeUs now_us_ = 0;
  std::set<sim::Command::Kind> kinds_;
};

std::set<sim::Command::Kind> commands_with(unsigned abilities) {
  IdleTarget target;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    FaultInjector injector(target, {.abilities = abilities, .requests_per_timeout = 1}, seed);
    run_faults(injector, {.end_us = target.now_us() + 20'000'000});
  }
  return target.kinds();
}

}  // namespace

TEST_CASE("the generators use all abilities of a target, and no others") {
  using Kind = sim::Command::Kind;
  EXPECT(commands_with(kReads) == std::set{Kind::Read});
  EXPECT(commands_with(kWrites | kCrashes) == std::set{Kind::Put, Kind::Swap, Kind::Crash, Kind::Restart});
  EXPECT(commands_with(kTimers) == std::set{Kind::Timeout, Kind::Drift, Kind::Jump});
  EXPECT(commands_with(kLinks) == std::set{Kind::Isolate, Kind::Cut, Kind::Heal, Kind::Partition,
                                           Kind::HealAll, Kind::SetLink, Kind::Delay});
}

TEST_CASE("from version 7 on, the draws of one generator leave those of another alone") {
  const auto draw_of_cut = [](int version, bool after_crash) {
    IdleTarget target(version);
    FaultInjector injector(target, {}, 1);
    std::uint32_t drawn = 0;
    if (after_crash) injector.with_stream("crash", [&] { injector.below(1'000'000); });
    injector.with_stream("cut", [&] { drawn = injector.below(1'000'000); });
    return drawn;
  };
  EXPECT(draw_of_cut(7, true) == draw_of_cut(7, false));
  EXPECT(draw_of_cut(6, true) != draw_of_cut(6, false));
}

}  // namespace raftarium::hunt
