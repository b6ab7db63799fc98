// A program that leaves the library's options alone is safe, whatever its operator and its clients get wrong.

#include <string>

#include "simulation/careless_run.h"
#include "simulation/dice.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::simulation {
namespace {

// Odd seeds make one mistake, in turn, and even seeds several.
Mistakes mistakes_of(std::uint64_t seed) {
  Dice dice(seed, 2);
  Mistakes mistakes;
  for (std::size_t i = 0; i < mistakes.size(); ++i)
    mistakes[i] = i == seed / 2 % mistakes.size() || (seed % 2 == 0 && dice.one_in(4));
  return mistakes;
}

TEST_CASE("a careless program may stall, but is never wrong") {
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_CARELESS_RUNS", {1, test::sized(48, 240, 50'000)});
  CarelessResult total;
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    const Mistakes mistakes = mistakes_of(seed);
    std::string names;
    for (std::size_t i = 0; i < mistakes.size(); ++i)
      names += mistakes[i] ? std::string("; ") + kMistakeNames.at(i) : "";
    INFO("RAFTARIUM_CARELESS_RUNS=", seed, names);
    const CarelessResult result = play_careless_run(seed, mistakes);
    EXPECT(result.failure == "");
    total.acknowledged_writes += result.acknowledged_writes;
    total.answered_reads += result.answered_reads;
    total.reads_at_replacements += result.reads_at_replacements;
  }
  // A library that refused everything would be safe too.
  const std::uint64_t runs = seeds.last - seeds.first + 1;
  if (runs < 48) return;
  EXPECT(total.acknowledged_writes > 20 * runs);
  EXPECT(total.answered_reads > 20 * runs);
  EXPECT(total.reads_at_replacements > runs / 4);
}

}  // namespace
}  // namespace raftarium::simulation
