// Snapshots that are too large to be held in memory, or to travel in a message.

#include <string>

#include "member/basic_member_inl.h"
#include "members.h"
#include "storage/snapshot_file.h"
#include "storage/snapshot_store.h"

namespace raftarium::member {

namespace {

// A text to which commands append. If not `careful`, it expects its snapshots in one part.
template <bool careful>
struct Text {
  using Command = std::string;
  using Outcome = std::uint64_t;  // the new size
  using Query = Nothing;
  using Reply = std::uint64_t;

  static base::Bytes encode(const std::string& more) { return base::Bytes(more); }
  static base::Result<std::string> decode(const base::Bytes& bytes) { return bytes.str(); }
  std::uint64_t apply(std::uint64_t, const std::string& more) { return (text += more).size(); }
  std::uint64_t read(Nothing) const { return text.size(); }
  base::Status save(base::PartSink& sink) const { return sink.write(text); }
  static base::Result<Text> load(base::PartSource& source) {
    Text loaded;
    while (true) {
      const auto part = source.next();
      if (!part) return part.error();
      loaded.text += *part;
      if (part->empty() || !careful) return loaded;
    }
  }
  std::string text;
};

template <class M>
BasicMember<M> start(NodeId id, storage::Disk& disk) {
  auto member = BasicMember<M>::start(config_of(id), disk, options_for({kOne}));
  REQUIRE_MESSAGE(member.ok(), member.error().message);
  return std::move(*member);
}

template <class M>
void work(BasicMember<M>& member, BasicOutput<M>& output) {
  for (member.pump(output); member.wants_sync(); member.pump(output)) member.sync_now();
}

// Elects the member and gives it so many bytes.
template <class M>
void fill(BasicMember<M>& member, std::size_t bytes) {
  member.campaign();
  BasicOutput<M> output;
  work(member, output);
  for (std::size_t done = 0; done < bytes; done += storage::kMaxEntryBytes) {
    member.propose(std::string(std::min(storage::kMaxEntryBytes, bytes - done), 'x'));
    work(member, output);
    output.clear();
  }
  REQUIRE(member.machine().text.size() == bytes);
}

void copy_file(storage::Disk& from, storage::Disk& to, const raft::Snapshot& snapshot) {
  auto file = storage::SnapshotFile::open(from, {snapshot.term, snapshot.index}, std::nullopt);
  REQUIRE(file.ok());
  auto writer = storage::SnapshotWriter::begin(to, snapshot, {0, kTwo});
  REQUIRE(writer.ok());
  for (auto part = file->next(); !part->empty(); part = file->next()) REQUIRE(writer->write(*part).ok());
  REQUIRE(writer->finish().ok());
}

}  // namespace

TEST_CASE("a learner joins a member whose state is above 64 MiB, and says what it lacks without the file") {
  using Large = Text<true>;
  constexpr std::size_t kBytes = storage::kMaxSnapshotBytes + 5'000'000;
  storage::MemoryDisk disk;
  storage::MemoryDisk other;
  BasicMember<Large> leader = start<Large>(kOne, disk);
  BasicMember<Large> learner = start<Large>(kTwo, other);
  fill(leader, kBytes);
  REQUIRE(leader.propose_conf_change({.changes = {{raft::ConfChangeType::AddLearnerNode, kTwo}}}) ==
          raft::Refusal::None);
  bool copies = false;
  BasicOutput<Large> told;
  const auto exchange = [&] {
    for (int tick = 0; tick < 5; ++tick) {
      leader.tick();
      for (bool moved = true; moved;) {
        BasicOutput<Large> sent;
        work(leader, sent);
        for (const raft::Message& message : sent.messages) {
          const bool in_file = message.snapshot != nullptr && message.snapshot->stored_bytes > 0;
          if (in_file && copies) copy_file(disk, other, *message.snapshot);
          const bool taken = learner.step(message) == raft::Refusal::None;
          if (message.snapshot != nullptr) leader.report_snapshot(kTwo, taken);
        }
        BasicOutput<Large> answers;
        work(learner, answers);
        for (const raft::Message& message : answers.messages) leader.step(message);
        moved = !sent.messages.empty() || !answers.messages.empty();
        for (std::string& why : answers.refused_snapshots) told.refused_snapshots.push_back(std::move(why));
      }
    }
  };
  exchange();
  REQUIRE_FALSE(told.refused_snapshots.empty());
  EXPECT_MESSAGE(told.refused_snapshots[0].contains("; its " + std::to_string(kBytes) +
                                                    " bytes do not travel in the message"),
                 told.refused_snapshots[0]);
  EXPECT(learner.machine().text.empty());
  copies = true;
  exchange();
  EXPECT(learner.machine().text.size() == kBytes);
  disk.kill();
  learner.crash();
  other.kill();
  REQUIRE(learner.restart().ok());
  EXPECT(learner.machine().text.size() == kBytes);
}

TEST_CASE("a snapshot just above 64 MiB is installed from a message, and then stays in its file") {
  using Large = Text<true>;
  constexpr std::size_t kBytes = storage::kMaxSnapshotBytes + 1;
  storage::MemoryDisk disk;
  BasicMember<Large> learner = start<Large>(kTwo, disk);
  const raft::Snapshot snapshot{Index(9), Term(1), {{kOne}, {kTwo}}, base::Bytes(std::string(kBytes, 'x'))};
  learner.step(marked({.type = MessageType::MsgSnap,
                       .to = kTwo,
                       .from = kOne,
                       .term = Term(1),
                       .snapshot = std::make_shared<const raft::Snapshot>(snapshot)}));
  BasicOutput<Large> output;
  work(learner, output);
  REQUIRE_FALSE(learner.failure().has_value());
  learner.crash();
  disk.kill();
  REQUIRE(learner.restart().ok());
  EXPECT(learner.machine().text.size() == kBytes);
  EXPECT(learner.storage().snapshot().snapshot->stored_bytes == kBytes);
}

TEST_CASE(
    "a machine that loads only a part of its snapshot is refused, and does not lose the rest unnoticed") {
  using Careless = Text<false>;
  storage::MemoryDisk disk;
  BasicMember<Careless> member = start<Careless>(kOne, disk);
  fill(member, storage::kMaxSnapshotBytes + 5'000'000);
  BasicOutput<Careless> output;
  member.make_snapshot(output);
  member.crash();
  disk.kill();
  const auto again = member.restart();
  REQUIRE_FALSE(again.ok());
  EXPECT(again.error().message ==
         "the state machine's load() must take the whole snapshot: expected 72108864 bytes, got 1048576");
}

}  // namespace raftarium::member
