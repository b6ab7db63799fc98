// A member never forgets its term and vote, even if its disk loses a sector that had been durable.

#include <algorithm>

#include "storage/vote_file.h"

#include "history.h"
#include "storage/recovery.h"
#include "support/test.h"

using namespace raftarium;                 // NOLINT(google-build-using-namespace)
using namespace raftarium::storage;        // NOLINT(google-build-using-namespace)
using namespace raftarium::storage::test;  // NOLINT(google-build-using-namespace)

namespace {

constexpr WalOptions kFirstRelease{.segment_bytes = 4096};

Save vote_for(std::uint64_t candidate, std::uint64_t term) {
  Save save;
  save.hard_state = hard_state(term, candidate, 1);
  return save;
}

// Three elections in one sector of the log.
MemoryDisk after_elections() {
  MemoryDisk disk;
  DurableStorage storage = create(disk);
  for (std::uint64_t term = 2; term <= 4; ++term) REQUIRE(storage.save(vote_for(3, term)).ok());
  disk.kill();
  return disk;
}

std::vector<std::uint8_t> changed_copies(const MemoryDisk& disk, const VoteRecord& record,
                                         const Identity& identity) {
  auto file = disk.contents(kVoteFileName);
  const auto bytes = encode(record, identity);
  for (std::size_t copy = 0; copy < kVoteCopies; ++copy) {
    std::ranges::copy(bytes, file.begin() + static_cast<std::ptrdiff_t>(copy * kVoteCopyDistance));
  }
  return file;
}

}  // namespace

TEST_CASE("term and vote survive the loss of any one sector, and lost saves are reported") {
  std::size_t opened = 0;
  std::size_t lost = 0;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    MemoryDisk disk;
    DurableStorage storage = create(disk);
    for (const Step& step : make_history(30, seed, 100)) REQUIRE(perform(step, storage).ok());
    Save election = vote_for(3, storage.hard_state().term.value() + 1);
    election.hard_state.commit = storage.hard_state().commit;
    REQUIRE(storage.save(election).ok());
    disk.kill();
    for (const std::string& name : {segment_name(storage.wal().sequence()), std::string(kVoteFileName)}) {
      for (std::uint64_t sector = 0; sector * kSectorBytes < disk.size_of(name); ++sector) {
        CAPTURE(seed);
        CAPTURE(name);
        CAPTURE(sector);
        MemoryDisk damaged = disk;
        damaged.zero_sector(name, sector);
        const bool changed = damaged.contents(name) != disk.contents(name);
        const auto again = open(damaged);
        if (!again) continue;  // refused, so the member does not vote at all
        ++opened;
        REQUIRE(again->hard_state().term == election.hard_state.term);
        REQUIRE(again->hard_state().vote == election.hard_state.vote);
        const bool is_shorter = changed && name != kVoteFileName;
        REQUIRE((again->report().lost_saves > 0) == is_shorter);
        REQUIRE(again->report().warnings.empty() != changed);
        lost += is_shorter ? 1 : 0;
        // The log has them again, also for a release that does not know the other file.
        damaged.kill();
        REQUIRE(damaged.remove(kVoteFileName).ok());
        REQUIRE(open(damaged)->hard_state().term == election.hard_state.term);
      }
    }
  }
  MESSAGE(opened, " logs opened with a sector of zeros, ", lost, " of them had lost saves");
  EXPECT(lost > 5);
}

TEST_CASE("a log that lost what had been durable says so, to tools as well, and once") {
  MemoryDisk disk;
  std::ptrdiff_t first_end = 0;
  {
    DurableStorage storage = create(disk);
    first_end = static_cast<std::ptrdiff_t>(storage.wal().offset());
    for (std::uint64_t term = 2; term <= 4; ++term) REQUIRE(storage.save(vote_for(3, term)).ok());
    disk.kill();
  }
  auto log = disk.contents("00000001.wal");
  std::fill(log.begin() + first_end, log.end(), std::uint8_t{0});
  disk.set_contents("00000001.wal", log);
  const auto found = recover(disk, std::nullopt, disk.names());
  REQUIRE(found.ok());
  REQUIRE(found->warnings.size() == 1);
  EXPECT(
      found->warnings[0] ==
      "the log ends with save 1, but save 4 had been durable: entries that this member acknowledged may be "
      "lost, so keep its files, start the other members if they are stopped, and replace it if they have a "
      "majority; it keeps its term and vote");
  const auto storage = open(disk);
  REQUIRE(storage.ok());
  EXPECT(storage->report().lost_saves == 3);
  EXPECT(storage->report().warnings == found->warnings);
  EXPECT(storage->hard_state() == hard_state(4, 3, 1));
  disk.kill();
  EXPECT(open(disk)->report().warnings.empty());
}

TEST_CASE("a directory of the first release opens whole, and the first release opens what this one wrote") {
  MemoryDisk disk;
  DurableStorage first = create(disk, kFirstRelease, DurableStorage::VoteCopy::None);
  REQUIRE(first.save(vote_for(3, 2)).ok());
  disk.kill();
  EXPECT_FALSE(disk.exists(kVoteFileName));
  for (std::uint64_t term = 3; term < 9; term += 2) {
    auto now = open(disk);
    REQUIRE(now.ok());
    EXPECT(now->report().warnings.empty());
    EXPECT(now->hard_state() == hard_state(term - 1, 3, 1));
    REQUIRE(now->save(vote_for(1, term)).ok());
    disk.kill();
    auto before = open(disk, kFirstRelease, DurableStorage::VoteCopy::None);  // ignores the other file
    REQUIRE(before.ok());
    EXPECT(before->hard_state() == hard_state(term, 1, 1));
    REQUIRE(before->save(vote_for(3, term + 1)).ok());
    disk.kill();
  }
}

TEST_CASE("two damaged copies cost a warning, for the log has term and vote too") {
  MemoryDisk disk = after_elections();
  disk.flip_bit(kVoteFileName, 40, 0);
  disk.flip_bit(kVoteFileName, kVoteCopyDistance, 0);
  const auto storage = open(disk);
  REQUIRE(storage.ok());
  EXPECT(storage->hard_state() == hard_state(4, 3, 1));
  REQUIRE(storage->report().warnings.size() == 2);
  EXPECT(storage->report().warnings[1] == "member.vote+4096: this copy of term and vote is damaged");
  disk.kill();
  EXPECT(open(disk)->report().warnings.empty());
}

TEST_CASE("the vote of another member is refused") {
  MemoryDisk disk = after_elections();
  disk.set_contents(kVoteFileName, changed_copies(disk, {1, raft::Term(9)}, {7, raft::NodeId(3)}));
  const auto other = open(disk);
  REQUIRE_FALSE(other.ok());
  EXPECT(other.error().message ==
         "member.vote+24: the vote belongs to another member: expected cluster 7 member 2, got cluster 7 "
         "member 3");
}

TEST_CASE("no new member is created where a log was lost") {
  MemoryDisk disk = after_elections();
  for (const std::string& name : disk.names()) {
    if (name != kVoteFileName) REQUIRE(disk.remove(name).ok());
  }
  EXPECT_FALSE(*DurableStorage::exists(disk));
  const auto again = DurableStorage::create(disk, kIdentity, kSmall, snapshot(1, 1));
  REQUIRE_FALSE(again.ok());
  EXPECT(again.error().message == "a member has been here already: expected no member.vote");
}

TEST_CASE("no two starts of a member have the same number, whatever one sector forgets") {
  MemoryDisk disk;
  std::uint64_t last = *create(disk).begin_life();
  EXPECT(last == 0);
  for (std::uint64_t sector = 0; sector < 20; ++sector) {
    disk.crash([] { return false; });
    if (sector * kSectorBytes < disk.size_of(kVoteFileName)) disk.zero_sector(kVoteFileName, sector);
    auto storage = open(disk);
    REQUIRE(storage.ok());
    const std::uint64_t asked = sector == 5 ? 1000 : 0;  // a caller that counts by itself
    const auto life = storage->begin_life(asked);
    REQUIRE(life.ok());
    EXPECT(*life > last);
    EXPECT(*life >= asked);
    last = *life;
  }
  EXPECT(last == 1014);
}
