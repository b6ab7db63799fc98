// A program that leaves the library's options alone makes progress, if its operator follows the guide.

#include "simulation/operator_run.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::simulation {
namespace {

TEST_CASE("an ordinary operator's cluster takes writes whenever a majority runs") {
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_OPERATOR_RUNS", {1, test::sized(40, 200, 50'000)});
  OperatorResult total;
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    INFO("RAFTARIUM_OPERATOR_RUNS=", seed);
    const OperatorResult result = play_operator_run(seed);
    EXPECT(result.failure == "");
    total.checks_with_losses += result.checks_with_losses;
    total.changes_of_voters += result.changes_of_voters;
    total.refused_changes += result.refused_changes;
    total.reused_ids += result.reused_ids;
  }
  // A library that refused every change would make progress too.
  const std::uint64_t runs = seeds.last - seeds.first + 1;
  if (runs < 40) return;
  EXPECT(total.checks_with_losses > runs);
  EXPECT(total.changes_of_voters > 3 * runs);
  EXPECT(total.refused_changes > runs / 10);
  EXPECT(total.reused_ids > runs);
}

}  // namespace
}  // namespace raftarium::simulation
