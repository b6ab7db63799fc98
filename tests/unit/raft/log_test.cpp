// RaftLog and MemoryStorage, and the rules that read a log.

#include "raft/log.h"

#include <algorithm>

#include "cluster.h"
#include "support/test.h"

namespace raftarium::raft {

namespace {

Entries run(std::uint64_t first, const std::vector<std::uint64_t>& terms) {
  std::vector<Entry> entries;
  for (std::size_t i = 0; i < terms.size(); ++i) {
    entries.push_back({Term(terms[i]), Index(first + i), EntryType::Normal, {}});
  }
  return entries;
}

MemoryStorage stored(const std::vector<std::uint64_t>& terms) {
  MemoryStorage storage;
  storage.append(run(1, terms));
  return storage;
}

// S2, which gets AppendEntries from S1.
class LogOwner {
 public:
  explicit LogOwner(const std::vector<std::uint64_t>& terms)
      : storage_(stored(terms)), node_(RawNode::create(config(), storage_, &recorder_).value()) {}

  // Returns whether it has accepted the request.
  bool append(EntryId prev, Index commit, const Entries& entries) {
    node_.step({.type = MessageType::MsgApp,
                .from = NodeId(1),
                .term = Term(9),
                .log_term = prev.term,
                .index = prev.index,
                .commit = commit,
                .entries = entries});
    return !node_.core().messages_after_append().back().reject;
  }
  // Returns 0 if it has deleted nothing.
  Index truncated_from() const {
    for (const Event& event : recorder_.events) {
      if (event.kind == Event::Kind::LogTruncated) return event.entry.index;
    }
    return {};
  }
  RaftLog& log() { return node_.core().log(); }

 private:
  static Config config() {
    Config config = Config::recommended(NodeId(2));
    config.fixes = config.fixes.without("join_caught_up");  // its storage has no configuration
    return config;
  }
  MemoryStorage storage_;
  testing::Recorder recorder_;
  RawNode node_;
};

}  // namespace

TEST_CASE("§5.4.1: the later term wins, then the longer log") {
  const EntryId mine = LogOwner({1, 2, 2}).log().last_id();
  EXPECT(Rules::is_up_to_date({Term(3), Index(1)}, mine));
  EXPECT(Rules::is_up_to_date({Term(2), Index(3)}, mine));
  EXPECT(!Rules::is_up_to_date({Term(2), Index(2)}, mine));
  EXPECT(!Rules::is_up_to_date({Term(1), Index(9)}, mine));
}

TEST_CASE("§5.3: an append needs the entry before it") {
  LogOwner follower({1, 1});
  EXPECT(!follower.append({Term(1), Index(3)}, Index(), run(4, {1})));
  EXPECT(!follower.append({Term(2), Index(2)}, Index(), run(3, {2})));
  EXPECT(follower.append({Term(1), Index(2)}, Index(), run(3, {2})));
  EXPECT(follower.log().last_index() == Index(3));
}

TEST_CASE("§5.3: an outdated append truncates nothing if all its entries match") {
  LogOwner follower({1, 1, 1});
  REQUIRE(follower.append({}, Index(1), run(1, {1})));
  EXPECT(follower.truncated_from() == Index());
  EXPECT(follower.log().last_index() == Index(3));
}

TEST_CASE("§5.3: a conflict truncates from the first entry that differs") {
  LogOwner follower({1, 1, 1, 1});
  REQUIRE(follower.append({Term(1), Index(1)}, Index(), run(2, {1, 2})));
  EXPECT(follower.truncated_from() == Index(3));
  EXPECT(follower.log().last_id() == EntryId{Term(2), Index(3)});
}

TEST_CASE("the commit index never passes the last new entry") {
  LogOwner follower({1, 1, 1});
  follower.append({}, Index(9), run(1, {1, 1}));
  EXPECT(follower.log().committed() == Index(2));
}

TEST_CASE("entries that are overwritten during their write do not count as durable") {
  const MemoryStorage storage = stored({});
  RaftLog log(storage, kNoLimit);
  log.append(run(1, {1, 1}));
  log.tail().accept_in_progress();
  log.append(run(2, {2}));
  log.tail().stable_to({Term(1), Index(2)});
  EXPECT(log.tail().offset() == Index(1));
  log.tail().stable_to({Term(2), Index(2)});
  EXPECT(log.tail().offset() == Index(3));
}

TEST_CASE(
    "entries after a snapshot that is not durable yet can be overwritten, and the snapshot still matches") {
  LogOwner follower({1});
  RaftLog& log = follower.log();
  log.restore(std::make_shared<const Snapshot>(Snapshot{Index(5), Term(2), {}, {}}));
  REQUIRE(follower.append({Term(2), Index(5)}, Index(), run(6, {2, 2})));
  REQUIRE(follower.append({Term(2), Index(5)}, Index(), run(6, {3})));
  EXPECT(log.matches({Term(2), Index(5)}));
  EXPECT(follower.append({Term(2), Index(5)}, Index(), run(6, {3, 3})));
}

TEST_CASE("a conflict hint skips the terms that cannot match") {
  const MemoryStorage storage = stored({1, 2, 2, 5, 5});
  const RaftLog log(storage, kNoLimit);
  EXPECT(log.find_conflict_by_term(Index(5), Term(3)) == EntryId{Term(2), Index(3)});
  EXPECT(log.find_conflict_by_term(Index(5), Term(5)) == EntryId{Term(5), Index(5)});
  EXPECT(log.find_conflict_by_term(Index(5), Term(0)) == EntryId{});
}

TEST_CASE("storage: truncation, compaction and copies over many chunks") {
  MemoryStorage storage = stored(std::vector<std::uint64_t>(1000, 1));
  MemoryStorage copy = storage;
  storage.append(run(700, {2, 2}));
  EXPECT(storage.last_index() == Index(701));
  EXPECT(copy.last_index() == Index(1000));
  EXPECT(copy.term(Index(700)).term == Term(1));
  EXPECT(storage.compact(Index(600)) == StorageError::None);
  EXPECT(storage.first_index() == Index(601));
  EXPECT(storage.term(Index(600)).term == Term(1));
  EXPECT(storage.term(Index(599)).error == StorageError::Compacted);
  EXPECT(storage.term(Index(701)).term == Term(2));
  EXPECT(storage.entries(Index(601), Index(702), kNoLimit).entries.size() == 101);
  EXPECT(storage.entries(Index(601), Index(703), kNoLimit).error == StorageError::Unavailable);
  EXPECT(storage.compact(Index(701)) == StorageError::None);
  storage.append(run(702, {3}));
  EXPECT(storage.term(Index(702)).term == Term(3));
}

TEST_CASE("storage: compaction frees large payloads, also those in the middle of a chunk") {
  constexpr std::size_t kPayload = 16U << 10U;
  const std::vector<std::uint8_t> payload(kPayload, 'x');
  std::vector<base::BytesArena> blocks;
  MemoryStorage storage;
  for (std::uint64_t index = 1; index <= 700; ++index) {
    blocks.emplace_back(kPayload);
    const base::Bytes data = index % 10 == 0 ? base::Bytes("small") : blocks.back().append(payload);
    storage.push({Term(1 + index / 450), Index(index), EntryType::Normal, data});
  }
  const auto held = [&] {
    return std::count_if(blocks.begin(), blocks.end(), [](const auto& block) { return !block.unshared(); });
  };
  EXPECT(held() == 630);
  {
    const MemoryStorage copy = storage;
    REQUIRE(storage.compact(Index(400)) == StorageError::None);
    const auto rest = [](const MemoryStorage& of) {
      return of.entries(Index(401), Index(701), kNoLimit).entries;
    };
    EXPECT(rest(storage) == rest(copy));
    EXPECT(copy.entries(Index(399), Index(400), kNoLimit).entries.front().data.size() == kPayload);
  }
  EXPECT(held() == 270);
  REQUIRE(storage.compact(Index(690)) == StorageError::None);
  EXPECT(held() == 9);
}

TEST_CASE("the tail frees large payloads once they are durable and applied") {
  const std::vector<std::uint8_t> payload(16U << 10U, 'x');
  base::BytesArena block(3 * payload.size());
  Tail tail(Index(1));
  tail.append(run(1, {1}));
  tail.push({Term(1), Index(2), EntryType::Normal, block.append(payload)});
  std::vector<base::Bytes> proposed{block.append(payload), base::Bytes("small")};
  tail.push(Term(1), proposed);
  tail.append(std::vector<Entry>{{Term(1), Index(5), EntryType::Normal, block.append(payload)}});
  tail.append(run(6, {1}));
  EXPECT(tail.slice(Index(1), Index(7))[2].data.size() == payload.size());
  tail.accept_in_progress();
  tail.stable_in_progress();
  EXPECT(!block.unshared());
  tail.release_to(Index(6));
  EXPECT(block.unshared());
}

TEST_CASE("an entry counts as many bytes as in etcd's encoding") {
  const auto size = [](EntryType type, const std::string& data) {
    return Entry{Term(1), Index(300), type, raftarium::base::Bytes(data)}.size();
  };
  EXPECT(size(EntryType::Normal, "") == 5);
  EXPECT(size(EntryType::Normal, "abc") == 10);
  EXPECT(size(EntryType::ConfChangeV2, "abc") == 12);
  const Entries mixed(
      {{Term(1), Index(1), EntryType::Normal, {}}, {Term(1), Index(2), EntryType::ConfChange, {}}});
  EXPECT(mixed.total_size() == 4 + 6);
}

TEST_CASE("a varint takes one byte for every seven bits") {
  for (unsigned bits = 0; bits <= 64; ++bits) {
    const std::uint64_t widest = bits == 0 ? 0 : kNoLimit >> (64U - bits);
    EXPECT(varint_size(widest) == std::max(1U, (bits + 6) / 7));
  }
}

}  // namespace raftarium::raft
