// A member that skips a command makes that permanent only after its program has heard of it.

#include <cstdint>
#include <string>

#include "member/basic_member_inl.h"
#include "members.h"

namespace raftarium::member {

namespace {

// Collects letters. Only the new release knows capitals.
template <bool kIsNew>
struct Letters {
  using Command = char;
  using Outcome = Nothing;
  using Query = Nothing;
  using Reply = Nothing;

  static base::Bytes encode(char letter) { return base::Bytes(std::string(1, letter)); }
  static base::Result<char> decode(const base::Bytes& bytes) {
    if (!kIsNew && bytes.view()[0] < 'a') return base::Error{"expected a small letter"};
    return bytes.view()[0];
  }
  Nothing apply(std::uint64_t /*index*/, char letter) {
    text += letter;
    return {};
  }
  Nothing read(Nothing /*query*/) const { return {}; }
  base::Status save(base::PartSink& sink) const { return sink.write(text); }
  static base::Result<Letters> load(base::PartSource& source) {
    return Letters{std::string(source.next().value())};
  }

  std::string text;
};

// The only voter of a cluster, on the old release.
struct OldProgram {
  using Old = BasicMember<Letters<false>>;

  explicit OldProgram(const SnapshotPolicy& policy = {})
      : options(options_for({kOne}, {.snapshot = policy})),
        member(Old::start(config_of(kOne), disk, options).value()) {
    member.campaign();
    work();
  }

  // Does not look at the output.
  void work() {
    for (member.pump(output); member.wants_sync(); member.pump(output)) member.sync_now();
  }
  void commit(const std::string& letters) {
    for (const char letter : letters) member.propose(letter);
    work();
  }
  void write_snapshot_if_wanted() {
    if (!member.wants_snapshot()) return;
    const Old::SnapshotWork snapshot = member.begin_snapshot();
    member.finish_snapshot(snapshot, snapshot.write(disk), output);
  }
  void restart() {
    member.crash();
    disk.kill();
    REQUIRE(member.restart().ok());
  }
  Index snapshot_index() const { return member.storage().snapshot().snapshot->index; }

  std::string text_after_upgrade() {
    member.crash();
    disk.kill();
    auto upgraded = BasicMember<Letters<true>>::start(member.config(), disk, options).value();
    BasicOutput<Letters<true>> unread;
    for (upgraded.pump(unread); upgraded.wants_sync(); upgraded.pump(unread)) upgraded.sync_now();
    return upgraded.machine().text;
  }

  storage::MemoryDisk disk;
  Options options;
  Old member;
  Old::Output output;
};

constexpr SnapshotPolicy kEveryThird{.entries = 3, .keep_entries = 0, .in_proportion = false};
constexpr SnapshotPolicy kEveryThirdBeside{.entries = 3, .keep_entries = 0, .beside = true};

TEST_CASE("a program that ends at a skipped command has that command after its upgrade") {
  for (const SnapshotPolicy& policy : {kEveryThird, kEveryThirdBeside}) {
    INFO("beside: ", policy.beside);
    OldProgram program(policy);
    program.commit("aBcd");
    program.write_snapshot_if_wanted();
    program.member.tick();
    program.work();
    EXPECT(program.output.not_understood.size() == 1);
    EXPECT(program.output.compactions.empty());
    EXPECT(program.text_after_upgrade() == "aBcd");
  }
}

TEST_CASE("a command that is skipped again after a restart does not become permanent") {
  OldProgram program(kEveryThird);
  program.commit("aBcd");
  program.restart();
  program.output.clear();
  program.work();
  EXPECT(program.output.not_understood.size() == 1);
  EXPECT(program.text_after_upgrade() == "aBcd");
}

TEST_CASE("a requested snapshot waits until the program has heard of a skipped command") {
  OldProgram program;
  program.commit("aBc");
  OldProgram::Old::Output other;
  EXPECT_FALSE(program.member.make_snapshot(other));
  SUBCASE("the program ends") { EXPECT(program.text_after_upgrade() == "aBc"); }
  SUBCASE("the program goes on with a copy of the member") {
    OldProgram::Old copy = program.member;
    program.member = copy;
    program.member.pump(other);
    EXPECT(other.compactions.size() == 1);
    EXPECT(program.text_after_upgrade() == "ac");
  }
}

TEST_CASE("the snapshot for a new member waits until the program has heard of a skipped command") {
  OldProgram program({.keep_entries = 0});
  REQUIRE(program.member.make_snapshot(program.output));
  program.member.propose('B');
  program.member.propose_conf_change({.changes = {{raft::ConfChangeType::AddLearnerNode, kTwo}}});
  program.work();
  EXPECT(program.snapshot_index() == Index(2));
  program.output.clear();
  program.work();
  EXPECT(program.member.storage().snapshot().snapshot->conf_state.has(kTwo));
}

TEST_CASE("a program that goes on gets its snapshots, even if it skips a command each time") {
  for (const SnapshotPolicy& policy : {kEveryThird, kEveryThirdBeside}) {
    INFO("beside: ", policy.beside);
    OldProgram program(policy);
    for (int round = 0; round < 20; ++round) {
      program.member.propose('a');
      program.member.propose('B');
      for (bool has_synced = true; has_synced; program.output.clear()) {
        program.member.pump(program.output);
        program.write_snapshot_if_wanted();
        has_synced = program.member.wants_sync();
        if (has_synced) program.member.sync_now();
      }
      EXPECT(program.member.applied() - program.snapshot_index() <= 10);
    }
    program.restart();
    program.work();
    EXPECT(program.member.machine().text == std::string(20, 'a'));
  }
}

TEST_CASE("a program that never clears the report gets its snapshot after an election timeout") {
  OldProgram program(kEveryThird);
  program.commit("aBcd");
  for (int tick = 0; tick < program.member.config().election_ticks; ++tick) {
    program.commit("B");
    EXPECT(program.snapshot_index() == Index(1));
    EXPECT(program.member.tick());
  }
  EXPECT_FALSE(program.member.is_quiet());
  program.work();
  EXPECT(program.snapshot_index() == program.member.applied());
}

TEST_CASE("the log is not replaced by a snapshot that lacks a command of which nobody has heard") {
  OldProgram program;
  program.commit("aBc");
  program.restart();
  SUBCASE("unheard") {
    const base::Status status = program.member.replace_log_by_snapshot();
    REQUIRE_FALSE(status.ok());
    EXPECT(status.error().message.find("cannot decode entry 4") == 0);
    EXPECT(program.text_after_upgrade() == "aBc");
  }
  SUBCASE("heard") {
    program.work();
    EXPECT(program.member.replace_log_by_snapshot().ok());
    EXPECT(program.text_after_upgrade() == "ac");
  }
}

TEST_CASE("forcing a member alone keeps a command that it skips") {
  OldProgram program(kEveryThird);
  program.commit("aBcd");
  SUBCASE("in the log") {
    program.restart();
    EXPECT(program.member.force_alone().ok());
  }
  SUBCASE("by failing, if it needs a snapshot to skip its predecessor") {
    program.member.set_incarnation(raft::epoch_at(Index(50)));
    program.restart();
    EXPECT_FALSE(program.member.force_alone().ok());
  }
  EXPECT(program.text_after_upgrade() == "aBcd");
}

}  // namespace

}  // namespace raftarium::member
