// The table of fixes, the recommended configuration, and the range of the election timeout.

#include "raft/fixes.h"

#include <memory>
#include <set>

#include "cluster.h"
#include "support/test.h"

namespace raftarium::raft {

using testing::id;

namespace {

// The election timeouts that a lone follower draws with many seeds.
std::set<int> timeouts_drawn(Config config) {
  std::set<int> drawn;
  for (config.seed = 0; config.seed < 300; ++config.seed) {
    MemoryStorage storage;
    const auto node = RawNode::create(config, storage);
    REQUIRE(node.ok());
    drawn.insert(node->status().randomized_election_timeout_ticks);
  }
  return drawn;
}

}  // namespace

TEST_CASE("a version has its own fixes and those of all earlier versions") {
  std::set<std::string_view> names;
  for (const FixRow& row : kFixes) {
    EXPECT(names.insert(row.name).second);
    EXPECT(Fixes::of_version(row.since) != Fixes::of_version(row.since - 1));
    EXPECT((Fixes::of_version(row.since) & Fixes::of_version(row.since - 1)) ==
           Fixes::of_version(row.since - 1));
  }
  EXPECT(Fixes::of_version(0) == Fixes());
  EXPECT(Fixes::of_version(1000) == Fixes::all());
  EXPECT_FALSE(Fixes::of_version(3).has("number_setbacks"));
  EXPECT(Fixes::of_version(4).has("number_setbacks"));
  EXPECT_FALSE(Fixes::all().without("patient_probes").has("patient_probes"));
  EXPECT(Fixes::all().without("patient_probes").has("number_stays"));
}

TEST_CASE("the recommended configuration is valid and has every fix, and the plain one has none") {
  const auto flags = [](const Config& c) {
    return std::multiset<bool>{c.see_successors_through,
                               c.answer_older_leaders,
                               c.number_stays,
                               c.patient_probes,
                               c.number_setbacks,
                               c.join_caught_up,
                               c.merge_held_reads,
                               c.pre_vote,
                               c.check_quorum};
  };
  const Config config = Config::recommended(id(2));
  EXPECT(config.id == id(2));
  EXPECT(config.fixes == Fixes::all());
  EXPECT(flags(config).count(false) == 0);
  EXPECT(timeouts_drawn(config).size() == 10);
  EXPECT(flags(Config()).count(true) == 0);
  EXPECT(Config().fixes == Fixes());
}

TEST_CASE("the election timeout is drawn from its whole range, and from nothing else") {
  Config config;
  config.id = id(1);
  config.election_ticks = 3;
  EXPECT(timeouts_drawn(config) == std::set{3, 4, 5});
  config.election_max_ticks = 3;
  EXPECT(timeouts_drawn(config) == std::set{3});
  config.election_max_ticks = 8;
  EXPECT(timeouts_drawn(config) == std::set{3, 4, 5, 6, 7, 8});
}

TEST_CASE("a snapshot at index 0 configures an empty storage, and no other") {
  Snapshot first;
  first.conf_state.voters = {id(1)};
  const auto snapshot = std::make_shared<const Snapshot>(first);
  MemoryStorage storage;
  EXPECT(storage.apply_snapshot(snapshot) == StorageError::None);
  EXPECT(storage.initial_state().conf_state == first.conf_state);
  storage.append(Entries(std::vector<Entry>{{.term = Term(1), .index = Index(1)}}));
  EXPECT(storage.apply_snapshot(snapshot) == StorageError::Compacted);
  EXPECT(storage.last_index() == Index(1));
}

}  // namespace raftarium::raft
