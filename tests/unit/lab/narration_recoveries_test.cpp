// How the story tells recoveries, and the reasons why nothing can happen.

#include "base/text.h"
#include "narration_facts.h"
#include "story_of.h"

namespace raftarium::lab {
namespace {

using Sentences = std::vector<std::string>;

// The story of a cluster in which S1 times out first. Checks every sentence against the facts.
std::vector<StoryLine> checked_story(int seed, const std::string& duration, const std::string& cluster,
                                     const std::string& actions) {
  const auto scenario = parse_scenario(
      "s.json",
      base::text(R"({"raftarium": 8, "title": "T", "seed": )", seed, R"(, "duration": ")", duration,
                 R"(", "cluster": {)", cluster,
                 R"(}, "actions": [{"at": "10ms", "do": "timeout", "node": "S1"}, )", actions, "]}"));
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  std::map<std::string, std::size_t> seen;
  const std::string wrong = facts::faults_of(*scenario, seen);
  EXPECT_MESSAGE(wrong.empty(), wrong);
  return story_of(*scenario);
}

// Expects these parts in this order.
void expect_in_order(const std::vector<StoryLine>& story, const Sentences& parts) {
  std::string all;
  for (const StoryLine& line : story) all += line.what + " " + line.why + "\n";
  std::size_t at = 0;
  for (const std::string& part : parts) {
    at = all.find(part, at);
    REQUIRE_MESSAGE(at != std::string::npos, part, "\n", all);
  }
}

TEST_CASE("a follower's torn write is told apart from the client's acknowledged write") {
  const auto story = checked_story(3, "1.2s", R"("members": 3)", R"(
    {"at": "0.4s", "do": "tear_write", "node": "S3"}, {"at": "0.5s", "do": "put", "key": "x", "value": "1"},
    {"at": "1s", "do": "restart", "node": "S3"})");
  expect_in_order(story,
                  {"S3 loses power in the middle of a write. Only a part of the record with entry 2 has",
                   "The client's write x=1 is acknowledged.", "S3 cuts the torn tail off its log.",
                   "S3 had not acknowledged anything in the torn record.",
                   "S1 sends S3 entry 2, which it lacks. It is committed already",
                   "S3 has caught up. It has every committed entry now, through index 2.\n"});
  EXPECT(told(story, "never acknowledged").empty());
  EXPECT(told(story, "If it was writing").empty());
}

TEST_CASE("a last record that was damaged before a power failure is not told as a write in progress") {
  for (int offset = 380; offset < 500; offset += 10) {
    const auto story = checked_story(3, "1s", R"("members": 3)",
                                     base::text(R"(
      {"at": "0.3s", "do": "put", "key": "x", "value": "1"},
      {"at": "0.8s", "do": "damage", "node": "S3", "file": "00000001.wal", "bit": 0, "offset": )",
                                                offset, R"(},
      {"at": "0.9s", "do": "crash", "node": "S3", "unsynced": "torn"})"));
    EXPECT(told(story, "S3 loses power. If it was writing").size() == 1);
  }
}

TEST_CASE("split votes are told at once, and not blamed on an isolated server") {
  const auto story = checked_story(3, "1.8s", R"("members": 3)", R"(
    {"at": "1s", "do": "isolate", "node": "S1"}, {"at": "1.01s", "do": "timeout", "node": "S2"},
    {"at": "1.01s", "do": "timeout", "node": "S3"})");
  EXPECT(told(story, " is split between S2 and S3.").size() == 3);
  const Sentences waits = told(story, " there has been no leader");
  REQUIRE(waits.size() == 1);
  CAPTURE(waits.front());
  EXPECT(waits
             .front(

                 )
             .contains("S2 started an election: it has only its own vote, and needs 2 of 3. S3 rejected"));
}

TEST_CASE("a leader that is blocked in a sync is named as the reason why a write waits") {
  const auto story = checked_story(1, "3s", R"("members": 3, "storage": "blocking")", R"(
    {"at": "0.4s", "do": "set_disk", "node": "S1", "sync_min": "2s"},
    {"at": "0.5s", "do": "put", "key": "x", "value": "1", "through": "S1"},
    {"at": "0.52s", "do": "isolate", "node": "S1"})");
  expect_in_order(
      story,
      {"S1 is blocked by a disk sync. Until the sync ends, it handles no message, and its timers stand still.",
       "S1 has not heard of it, and still acts as the leader of term 1.",
       "The client gets no reply from S1 to write x=1. S1 is blocked by a disk sync.",
       "the client has waited for write x=1. S2 leads term 2. S1 is waiting for its disk.",
       "S1 steps down as leader of term 1."});
}

TEST_CASE("a read that waits for the leader's first commit says so") {
  const auto story =
      checked_story(3, "0.5s", R"("members": 3, "latency_min": "10ms", "latency_mean": "0s")", R"(
    {"when": {"leader_elected": {}}, "do": "set_disk", "sync_min": "300ms"},
    {"when": {"leader_elected": {}}, "do": "read", "key": "x", "through": "S1"})");
  expect_in_order(
      story, {"S1 has committed nothing in its term, so the read waits for its first commit (§8).",
              "S1 commits its no-op entry at index 1.", "The client's read x (ReadIndex) finds no value."});
}

TEST_CASE("a follower's read says that it needs the leader's commit index") {
  const auto story = checked_story(3, "1s", R"("members": 3)",
                                   R"({"at": "0.5s", "do": "read", "key": "x", "through": "S2"})");
  expect_in_order(story,
                  {"A client asks S2 to read x (ReadIndex). S2 is not the leader, so it needs a leader's "
                   "commit index first."});
}

TEST_CASE("a delayed snapshot is told until it is ignored") {
  const auto story = checked_story(3, "2s", R"("members": 3, "ordered_links": false)", R"(
    {"at": "0.2s", "do": "crash", "node": "S3"}, {"at": "0.3s", "do": "put", "key": "x", "value": "1"},
    {"at": "0.5s", "do": "snapshot", "node": "S1"}, {"at": "0.6s", "do": "restart", "node": "S3"},
    {"when": {"message_sent": {"type": "MsgSnap", "nth": 1}}, "do": "delay", "delay": "1s"},
    {"at": "0.8s", "do": "put", "key": "x", "value": "2"}, {"at": "1s", "do": "snapshot", "node": "S2"},
    {"at": "1.1s", "do": "transfer", "from": "S1", "to": "S2"})");
  expect_in_order(
      story, {"S1 sends S3 a snapshot through index 2. S3 needs entry 2, which S1 has compacted away.",
              "S1's InstallSnapshot to S3 is delayed by 1 s.", "S3 installs a snapshot through index 3.",
              "S3 ignores a snapshot from S1. It was sent in an earlier term than 2.\n"});
}

TEST_CASE("only a server that has followed the leader before follows it again") {
  const auto healed = [](const std::string& node) {
    return checked_story(
        3, "3s", R"("members": 3)",
        R"({"at": "0.5s", "do": "isolate", "node": ")" + node + R"("}, {"at": "2s", "do": "heal_all"})");
  };
  expect_in_order(healed("S3"),
                  {"S3 follows S1 again. Its pre-votes have raised no term, so S1 stays the leader."});
  const auto deposed = healed("S1");
  EXPECT(told(deposed, "S1 follows S").size() == 1);
  EXPECT(told(deposed, " again. Its pre-votes").empty());
}

TEST_CASE("a lost majority is told at once, and so is the candidate's shortfall") {
  const auto story = checked_story(3, "2s", R"("members": 3)", R"(
    {"at": "0.5s", "do": "crash", "node": "S1"}, {"at": "0.5s", "do": "crash", "node": "S2"})");
  expect_in_order(story, {"S2 crashes.", "No server can reach a majority. Only 1 of 3 voters is running.",
                          "It cannot win: it reaches only 1 of 3 voters, and needs 2."});
  EXPECT(told(story, "No server can reach a majority.").size() == 1);
}

constexpr const char* kSteady = R"("members": 3, "latency_min": "10ms", "latency_mean": "0s")";

TEST_CASE("a late result says which request it answers") {
  const auto story_with = [](const std::string& more) {
    return checked_story(
        3, "1s",
        base::text(
            kSteady,
            R"(, "check_quorum": false, "pre_vote": false, "request_timeout": "3s", "election_timeout": "5s")"),
        R"({"at": "0.2s", "do": "put", "key": "x", "value": "1"},
        {"at": "0.4s", "do": "set_link", "to": "S1", "clogged": true},
        {"at": "0.4s", "do": "read", "key": "x", "through": "S1"}, )" +
            more + R"(, {"at": "0.85s", "do": "set_link", "to": "S1", "clogged": false})");
  };
  const std::string overtake = R"({"at": "0.45s", "do": "cut", "from": "S1", "to": "S2"},
    {"at": "0.45s", "do": "cut", "from": "S1", "to": "S3"}, {"at": "0.5s", "do": "timeout", "node": "S2"},
    {"at": "0.6s", "do": "put", "key": "x", "value": "2", "through": "S2"})";
  const std::string read = R"({"at": "0.8s", "do": "read", "key": "x", "through": "S1"})";
  for (const std::string& more : {overtake, base::text(overtake, ", ", read)})
    expect_in_order(story_with(more),
                    {"returns 1. That request was sent at 0.400 s, before write x=2 was acknowledged.",
                     "so the read is linearizable (ReadIndex)."});
  expect_in_order(story_with(read), {"returns 1. That request was sent at 0.400 s. A majority"});
  expect_in_order(story_with(R"({"at": "0.5s", "do": "put", "key": "y", "value": "1", "through": "S1"},
                                {"at": "0.6s", "do": "put", "key": "y", "value": "1", "through": "S1"})"),
                  {"has the reply after 360 ms. That request was sent at 0.500 s."});
  EXPECT(told(story_with(R"({"at": "0.8s", "do": "read", "key": "y", "through": "S1"})"), "That request")
             .empty());
}

TEST_CASE("a lease read says why the leader has no lease") {
  const auto story_with = [](const char* lease_reads, const std::string& action) {
    return checked_story(
        3, "1.4s",
        base::text(kSteady, R"(, "election_timeout": ["500ms", "560ms"], "lease_reads": )", lease_reads),
        R"({"at": "0.6s", "do": "isolate", "node": "S1"},
        {"at": "0.7s", "do": "read", "key": "x", "mode": "lease", "through": "S1"}, )" +
            action);
  };
  const auto read_at = [](const char* time, const char* mode) {
    return base::text(R"({"at": ")", time, R"(", "do": "read", "key": "y", "through": "S1", "mode": ")",
                      mode, "\"}");
  };
  for (const char* mode : {"lease", "linearizable"})
    expect_in_order(
        story_with("true", read_at("1.2s", mode)),
        {"While its lease lasts, S1 serves a linearizable read without asking the others.",
         "S1's lease has run out: no majority has renewed it. The read needs a majority instead. S1 "
         "reaches only 1 of 3 voters, and needs 2."});
  expect_in_order(story_with("true", R"({"at": "0.75s", "do": "transfer", "from": "S1", "to": "S2"}, )" +
                                         read_at("0.8s", "lease")),
                  {"S1 has no lease during a leadership transfer."});
  expect_in_order(story_with("false", read_at("0.8s", "serializable")),
                  {"S1 has no lease, and the setting lease_reads is off.",
                   "A local read is serializable, not linearizable."});
}

TEST_CASE("a follower's read says that it waits to learn of a commit") {
  const auto story_with = [](const std::string& cluster, const char* read_at) {
    return checked_story(
        3, "3s", cluster + R"(, "announce_commits": false, "heartbeat": "1s", "election_timeout": "5s")",
        base::text(R"({"at": "1.2s", "do": "put", "key": "x", "value": "1"}, {"at": ")", read_at,
                   R"(", "do": "read", "key": "x", "through": "S2"})"));
  };
  const std::string learner = R"("members": 2, "learners": ["S2"], "request_timeout": "2s")";
  const std::string waits = "The read waits until S2 learns that entry 2 is committed.";
  expect_in_order(story_with(learner, "1.4s"), {waits, "returns 1."});
  expect_in_order(story_with(R"("members": 2, "learners": ["S2"], "request_timeout": "200ms")", "1.4s"),
                  {waits, "The client gets no reply from S2 to read x (ReadIndex). " + waits});
  EXPECT(told(story_with(learner, "2.5s"), "The read waits").empty());
}

TEST_CASE("a reply that takes no time is not given a duration") {
  expect_in_order(checked_story(3, "1s", R"("members": 3, "latency_min": "0s", "latency_mean": "0s")",
                                R"({"at": "0.5s", "do": "put", "key": "x", "value": "1"})"),
                  {"S1 has applied it, and the client has the reply.\n"});
}

// S3 returns after S1 has compacted its log.
const std::string kNeedsSnapshot = R"(
    {"at": "0.3s", "do": "crash", "node": "S3"}, {"at": "0.4s", "do": "put", "key": "x", "value": "1"},
    {"at": "0.6s", "do": "snapshot", "node": "S1"}, {"at": "0.7s", "do": "restart", "node": "S3"}, )";

TEST_CASE(
    "a snapshot that cannot be written is not told as installed, and leaves the caption to the halt") {
  for (const std::string call :
       {R"(write", "fault": "error)", R"(write", "fault": "short_write)", R"(sync", "fault": "error)"}) {
    CAPTURE(call);
    const auto story = checked_story(
        3, "1s", kSteady,
        base::text(
            kNeedsSnapshot,
            R"({"when": {"snapshot_sent": {"to": "S3"}}, "do": "fail_disk", "node": "S3", "call": ")", call,
            R"("})"));
    expect_in_order(
        story,
        {"S3 receives a snapshot through index 2. It halts before the snapshot is synced.\nS3 halts: "});
    for (const StoryLine& line : story) EXPECT(line.topic != Topic::SnapshotInstalled);
  }
}

TEST_CASE("a snapshot that a crash catches before its sync is told as lost only if it is") {
  const auto story_with = [](const char* after, const char* unsynced) {
    return checked_story(
        3, "1.2s", R"("members": 3, "sync_min": "10ms")",
        base::text(kNeedsSnapshot,
                   R"({"when": {"message_delivered": {"type": "MsgSnap", "to": "S3"}}, "after": ")", after,
                   R"(", "do": "crash", "node": "S3", "unsynced": ")", unsynced,
                   R"("}, {"at": "1.2s", "do": "restart", "node": "S3"})"));
  };
  const std::string not_synced = "The snapshot through index 2 was not synced yet.";
  const std::string recovered =
      "It recovers term 1 and a snapshot through index 2. It remembers its vote for S1.\n";
  expect_in_order(
      story_with("5ms", "lost"),
      {not_synced, "a log through index 1. The snapshot through index 2 that it had received is lost."});
  expect_in_order(story_with("5ms", "kept"), {not_synced, recovered});
  expect_in_order(story_with("100ms", "lost"), {"only synced writes survive.\nS3 restarts. " + recovered});
}

TEST_CASE("a restart and a rejected vote tell the part that a snapshot plays") {
  const std::string compacts = R"({"at": "0.15s", "do": "isolate", "node": "S3"},
    {"at": "0.2s", "do": "put", "key": "x", "value": "1"}, {"at": "0.3s", "do": "snapshot", "node": "S2"}, )";
  expect_in_order(
      checked_story(3, "0.6s", kSteady, compacts + R"({"at": "0.4s", "do": "put", "key": "x", "value": "2"},
    {"at": "0.5s", "do": "crash", "node": "S2"}, {"at": "0.6s", "do": "restart", "node": "S2"})"),
      {"It recovers term 1, a snapshot through index 2 and a log through index 3."});
  expect_in_order(
      checked_story(3, "0.6s", base::text(kSteady, R"(, "check_quorum": false, "pre_vote": false)"),
                    compacts + R"({"at": "0.4s", "do": "crash", "node": "S1"},
    {"at": "0.4s", "do": "heal_all"}, {"at": "0.4s", "do": "timeout", "node": "S3"})"),
      {"S3's is shorter: 1 < 2. S2's last entry is in its snapshot"});
}

TEST_CASE("a snapshot of an earlier term explains why another one is sent twice") {
  const auto story = checked_story(
      3, "3s", base::text(kSteady, R"(, "snapshot_part_bytes": 1024, "election_timeout": "2s")"), R"(
    {"at": "0.1s", "do": "crash", "node": "S3"},
    {"at": "0.2s", "do": "load", "key": "k", "count": 1, "value_bytes": 9000},
    {"at": "0.4s", "do": "snapshot", "node": "S1"},
    {"at": "0.4s", "do": "set_link", "from": "S1", "to": "S3", "bytes_per_second": 10000},
    {"at": "0.5s", "do": "restart", "node": "S3"}, {"at": "0.8s", "do": "cut", "from": "S2", "to": "S3"},
    {"at": "0.8s", "do": "transfer", "from": "S1", "to": "S2"},
    {"at": "0.9s", "do": "transfer", "from": "S2", "to": "S1"})");
  const std::string another = "Another snapshot from S1 is still on its way to S3.";
  expect_in_order(story, {another, "S1 may take this for the end of its current transfer", another});
}

TEST_CASE("a failed restart says that it has cut off the torn tail that a halt left") {
  expect_in_order(
      checked_story(3, "2.1s", R"("members": 3)", R"(
    {"at": "0.9s", "do": "fail_disk", "node": "S3", "call": "write", "fault": "short_write"},
    {"at": "0.9s", "do": "set_disk", "node": "S3", "full": true}, {"at": "1s", "do": "put", "key": "x", "value": "2"},
    {"at": "2s", "do": "restart", "node": "S3"}, {"at": "2.1s", "do": "restart", "node": "S3"})"),
      {"S3 fails to restart. It cannot recover from its disk. It had already cut the torn tail off its log.",
       "S3 fails to restart. It cannot recover from its disk.\n"});
}

}  // namespace
}  // namespace raftarium::lab
