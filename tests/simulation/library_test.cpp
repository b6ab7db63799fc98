// Random runs of the library with every public option, and with its size limits scaled down.

#include <algorithm>
#include <cstdlib>
#include <set>
#include <string>
#include <type_traits>

#include "simulation/library_run.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::simulation {
namespace {

struct Anything {
  template <class T>
  operator T() const {  // NOLINT(google-explicit-constructor,hicpp-explicit-conversions)
    std::abort();       // never called, but clang needs a definition
  }
};

// The number of an aggregate's fields is the largest number of values that initialise it.
template <class T, class... Values>
constexpr std::size_t count_fields() {
  if constexpr (requires { T{Values()..., Anything()}; }) return count_fields<T, Values..., Anything>();
  return sizeof...(Values);
}

std::size_t count_options(std::string_view prefix) {
  return static_cast<std::size_t>(std::ranges::count_if(all_options(), [&](const Option& option) {
    return option.name.starts_with(prefix) &&
           option.name.find('.', prefix.size()) == std::string_view::npos;
  }));
}

TEST_CASE("every public option has a row in options.cpp") {
  EXPECT(count_options("config.") == count_fields<raft::Config>());
  EXPECT(count_options("options.") + 3 ==
         count_fields<member::Options>());  // `wal`, `snapshot` and `clock`
  EXPECT(count_options("options.clock.") + 1 == count_fields<member::Options::Clock>());  // `now_us`
  EXPECT(count_options("options.wal.") == count_fields<storage::WalOptions>());
  EXPECT(count_options("options.snapshot.") == count_fields<member::SnapshotPolicy>());
}

TEST_CASE("random runs of the library are safe, and make progress after their faults") {
  std::set<std::string_view> unvaried;
  for (const Option& option : all_options()) unvaried.insert(option.name);
  unvaried.erase("config.bugs");  // has its own test
  const Settings defaults;
  const LibraryRunOptions options{.on_start = [&](const Settings& settings) {
    for (const Option& option : all_options()) {
      if (unvaried.contains(option.name) && option.differs(settings, defaults)) unvaried.erase(option.name);
    }
  }};
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_LIBRARY_RUNS", {1, test::sized(200, 1500, 100'000)});
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    INFO("RAFTARIUM_LIBRARY_RUNS=", seed);
    EXPECT(play_library_run(seed, options) == "");
  }
  if (seeds.last - seeds.first < 1000) return;
  for (const std::string_view name : unvaried) FAIL("no run has changed ", name);
}

TEST_CASE("random runs of the library find deliberate bugs") {
  for (const raft::Bug bug :
       {raft::Bug::AckBeforeSync, raft::Bug::VoteNotPersisted, raft::Bug::LogNotCompared,
        raft::Bug::ReadWithoutQuorum, raft::Bug::CampaignBeforeSync}) {
    LibraryRunOptions options;
    options.bugs.insert(bug);
    std::uint64_t seed = 1;
    while (seed <= 1000 && play_library_run(seed, options).empty()) ++seed;
    EXPECT_MESSAGE(seed <= 1000, raft::describe(bug));
  }
}

}  // namespace
}  // namespace raftarium::simulation
