// A member stops at a command that it cannot decode, and applies it after its upgrade.

#include <cstdint>
#include <optional>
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

// The only voter of a cluster. A newer release has committed `letters`, and it now runs the older one.
struct OldProgram {
  using Old = BasicMember<Letters<false>>;
  using New = BasicMember<Letters<true>>;

  explicit OldProgram(const std::string& letters, const SnapshotPolicy& policy = {}) {
    New newer = New::start(config_of(kOne), disk, options_for({kOne})).value();
    newer.campaign();
    work(newer);
    for (const char letter : letters) newer.propose(letter);
    work(newer);
    disk.kill();
    member =
        Old::start(config_of(kOne), disk, for_restart(options_for({kOne}, {.snapshot = policy}))).value();
  }

  template <class AnyMember>
  static typename AnyMember::Output work(AnyMember& one) {
    typename AnyMember::Output output;
    for (one.pump(output); one.wants_sync(); one.pump(output)) one.sync_now();
    return output;
  }
  std::string text_after_upgrade() {
    member->crash();
    disk.kill();
    New upgraded = New::start(config_of(kOne), disk, for_restart(options_for({kOne}))).value();
    work(upgraded);
    return upgraded.machine().text;
  }

  storage::MemoryDisk disk;
  std::optional<Old> member;
};

TEST_CASE("a member stops at an unknown command, whatever its program does next") {
  for (const bool beside : {false, true}) {
    INFO("beside: ", beside);
    OldProgram program("aBcd", {.entries = 1, .keep_entries = 0, .in_proportion = false, .beside = beside});
    OldProgram::Old& member = *program.member;
    for (int start = 0; start < 2; ++start) {
      EXPECT(OldProgram::work(member).not_understood.size() == 1);
      EXPECT(
          member.failure()->message ==
          "member 1 cannot decode entry 4: expected a small letter; upgrade this member, and start it again");
      OldProgram::Old::Output output;
      EXPECT_FALSE(member.make_snapshot(output));
      EXPECT_FALSE(member.wants_snapshot());
      for (int tick = 0; tick < 50; ++tick) member.tick();
      member.submit('e');
      member.read(ReadMode::Serializable, {});
      output = OldProgram::work(member);
      EXPECT(output.finished.at(0).why == member.failure()->message);
      EXPECT(output.answers.at(0).refusal == raft::Refusal::Stopped);
      EXPECT(member.machine().text == "a");
      member.crash();
      program.disk.kill();
      REQUIRE(member.restart().ok());
    }
    EXPECT(program.text_after_upgrade() == "aBcd");
  }
}

TEST_CASE("neither forcing nor replacing the log loses an unknown command") {
  OldProgram program("aBcd");
  base::Status status;
  SUBCASE("replacing") { status = program.member->replace_log_by_snapshot(); }
  SUBCASE("forcing") { status = program.member->force_alone(); }
  SUBCASE("forcing with a snapshot") {
    program.member->set_incarnation(raft::epoch_at(Index(50)));
    status = program.member->force_alone();
  }
  REQUIRE_FALSE(status.ok());
  EXPECT(status.error().message.starts_with("member 1 cannot decode entry 4"));
  EXPECT(program.text_after_upgrade() == "aBcd");
}

TEST_CASE("a member does not propose a command that it could not decode itself") {
  OldProgram program("a");
  program.member->campaign();
  OldProgram::work(*program.member);
  program.member->submit('B');
  EXPECT(OldProgram::work(*program.member).finished.at(0).why ==
         "decode() does not accept what encode() gives: expected a small letter");
  EXPECT_FALSE(program.member->failure());
}

}  // namespace

}  // namespace raftarium::member
