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

TEST_CASE("the recommended configuration is valid, and it has every fix, as the plain one does") {
  const Config config = Config::recommended(id(2));
  EXPECT(config.id == id(2));
  EXPECT(config.fixes == Fixes::all());
  EXPECT(config.pre_vote);
  EXPECT(config.check_quorum);
  EXPECT(timeouts_drawn(config).size() == 10);
  EXPECT_FALSE(Config().pre_vote);
  EXPECT_FALSE(Config().check_quorum);
  EXPECT(Config().fixes == Fixes::all());
}

TEST_CASE("a fix is switched by assigning to fixes") {
  Config config;
  config.id = id(1);
  const auto answers_older_leader = [&] {
    MemoryStorage storage;
    storage.set_hard_state({.term = Term(5)});
    RawNode node = RawNode::create(config, storage).value();
    node.step({.type = MessageType::MsgHeartbeat, .to = id(1), .from = id(2), .term = Term(2)});
    return node.has_ready();
  };
  EXPECT(answers_older_leader());
  config.fixes = Fixes();
  EXPECT_FALSE(answers_older_leader());
  config.fixes = Fixes::all().without("answer_older_leaders");
  EXPECT_FALSE(answers_older_leader());
  config.fixes = Fixes::all().without("patient_probes");
  EXPECT(answers_older_leader());
}

TEST_CASE("a change that a snapshot has overtaken is not applied on top of it") {
  testing::Cluster cluster;
  Snapshot snapshot{.index = Index(9), .term = Term(1), .conf_state = {.voters = {id(1), id(2), id(3)}}};
  cluster[1].step({.type = MessageType::MsgSnap,
                   .to = id(1),
                   .from = id(2),
                   .term = Term(1),
                   .snapshot = std::make_shared<const Snapshot>(snapshot)});
  const ConfChange add{.changes = {{ConfChangeType::AddNode, id(4)}}};
  EXPECT(cluster[1].apply_conf_change(add) == snapshot.conf_state);
  cluster.pump(1);
  EXPECT(cluster[1].apply_conf_change(add, Index(2)) == snapshot.conf_state);
}

TEST_CASE("a joiner commits nothing before its leader's epoch, whatever votes and heartbeats say") {
  MemoryStorage storage;
  RawNode joiner = RawNode::create(Config::recommended(id(4)), storage).value();
  const auto append = [&](std::uint64_t term, std::uint64_t index, std::uint64_t commit) {
    const Entry entry{Term(term), Index(index), EntryType::ConfChangeV2};
    joiner.step({.type = MessageType::MsgApp,
                 .to = id(4),
                 .from = id(term),
                 .term = Term(term),
                 .log_term = joiner.term_of(Index(index - 1)).term,
                 .index = Index(index - 1),
                 .commit = Index(commit),
                 .entries = std::vector{entry},
                 .epoch = epoch_at(Index(2))});
  };
  append(1, 1, 3);
  joiner.step({.type = MessageType::MsgPreVote,
               .to = id(4),
               .from = id(3),
               .term = Term(2),
               .commit = Index(1),
               .commit_term = Term(1)});
  EXPECT(joiner.commit().is_zero());
  joiner.step({.type = MessageType::MsgHeartbeat,
               .to = id(4),
               .from = id(2),
               .term = Term(2),
               .commit = Index(1),
               .epoch = epoch_at(Index())});
  EXPECT(joiner.commit().is_zero());
  // The next leader knows of fewer commits than the first.
  append(2, 2, 2);
  EXPECT(joiner.commit() == Index(2));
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
