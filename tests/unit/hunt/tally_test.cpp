// Results of shards add up to the result of one run, and damaged ones are refused.

#include "hunt/random_runs/tally.h"

#include "hunt/random_runs/fuzz.h"
#include "hunts.h"

namespace raftarium::hunt {
namespace {

Tally tally_of(const Seeds& seeds, std::size_t jobs = 1) {
  RandomRunPlan plan{profile_named("liveness")};
  plan.bugs.insert(raft::Bug::VoteNotPersisted);
  Tally tally = empty_tally("test", seeds);
  play_random_runs(plan, seeds, jobs, [&](std::uint64_t seed, const RandomRun& random_run) {
    tally.add(seed, random_run);
    return true;
  });
  return tally;
}

}  // namespace

TEST_CASE("shards in any order add up to one run on several threads") {
  Tally joined = tally_of({5, 15, 3, 3});
  EXPECT(joined.missing_shards() == std::vector<std::uint64_t>{1, 2});
  for (const std::uint64_t shard : {1U, 2U}) {
    const auto read = read_tally("shard.json", to_json(tally_of({5, 15, 3, shard})));
    REQUIRE_MESSAGE(read.ok(), read.error().message);
    REQUIRE(joined.join(*read).ok());
  }
  Tally whole = tally_of({5, 15}, 3);
  EXPECT(whole.random_runs == 11);
  REQUIRE(whole.findings.size() == 1);
  whole.of_shards = 3;
  whole.shards = {1, 2, 3};
  EXPECT(to_json(joined) == to_json(whole));
}

TEST_CASE("a shard beyond the seeds is empty, and foreign or repeated shards are refused") {
  EXPECT(Seeds{1, 2, 4, 3}.count() == 0);
  Tally first = empty_tally("a", {1, 9, 2, 1});
  EXPECT(first.join(first).error().message == "expected each shard once, got shard 1/2 again");
  EXPECT(first.join(empty_tally("b", {1, 9, 2, 2}))
             .error()
             .message.starts_with("expected a shard of the same search"));
  EXPECT_FALSE(first.join(empty_tally("a", {1, 10, 2, 2})).ok());
}

TEST_CASE("a shard from before version 7 joins only with shards that play its version") {
  const auto released = [](const std::string& what) {
    std::string json = to_json(empty_tally(what, {1, 9, 2, 1}));
    const std::size_t key = json.find("\"default_version\"");
    json.erase(key, json.find(',', key) + 1 - key);
    return read_tally("old.json", json).value();
  };
  EXPECT_FALSE(released("profile storm").join(empty_tally("profile storm", {1, 9, 2, 2})).ok());
  EXPECT(released("profile storm").join(empty_tally("profile storm, as version 6", {1, 9, 2, 2})).ok());
  EXPECT(released("profile calm, goal leaders == 2").what ==
         "profile calm, as version 6, goal leaders == 2");
  for (const char* what : {"profile calm, as version 3", "profile calm, scenario a.json (0a1b2c)"})
    EXPECT(released(what).what == what);
}

TEST_CASE("a damaged result is read or refused with its place") {
  const std::string whole = to_json(tally_of({1, 2}));
  EXPECT(read_tally("s.json", "{}")
             .error()
             .message.contains("expected the output of `raftarium fuzz --json`"));
  base::Prng prng(1);
  std::size_t refused = 0;
  for (int i = 0; i < 500; ++i) {
    constexpr std::string_view kBytes = "0-9.e\"[]{},:x\xff";
    std::string damaged = whole;
    // One draw in each statement, because compilers evaluate arguments in different orders.
    const std::uint32_t at = prng.below(static_cast<std::uint32_t>(whole.size()));
    const std::uint32_t removed = prng.below(12);
    const std::uint32_t inserted = prng.below(3);
    damaged.replace(at, removed, inserted, kBytes[prng.below(kBytes.size())]);
    const auto read = read_tally("s.json", damaged);
    refused += read.ok() ? 0 : 1;
    EXPECT((read.ok() || read.error().message.starts_with("s.json")));
  }
  EXPECT(refused > 250);
}

}  // namespace raftarium::hunt
