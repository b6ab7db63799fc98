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
  EXPECT(waits.front().find(
             "S2 started an election: it has only its own vote, and needs 2 of 3. S3 rejected") !=
         std::string::npos);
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

}  // namespace
}  // namespace raftarium::lab
