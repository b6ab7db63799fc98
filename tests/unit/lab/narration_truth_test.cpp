// Stories in which one server's view differs from the world.

#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "base/text.h"
#include "lab/timeline/play.h"
#include "lab/timeline/timeline.h"
#include "narration_facts.h"
#include "story_of.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

Scenario reported(const std::string& name) {
  std::stringstream json;
  json << std::ifstream("tests/scenarios/reported/" + name + ".json").rdbuf();
  auto scenario = parse_scenario(name, json.str());
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  return std::move(*scenario);
}

// Three members, of which S1 is elected at once.
Scenario led_by_s1(const std::string& cluster, const std::string& actions) {
  return scenario_with(R"("seed": 1, "duration_ms": 4000, "cluster": {"members": 3)" + cluster +
                       R"(}, "actions": [{"at_ms": 0, "do": "timeout", "node": "S1"}, )" + actions + "]");
}

// The same in the newest version, which has all of today's actions.
Scenario newest_led_by_s1(const std::string& cluster, const std::string& actions) {
  auto scenario = parse_scenario(
      "s.json",
      base::text(R"({"raftarium": )", kScenarioVersion, R"(, "title": "T", "seed": 1, "duration": "4s", )",
                 R"("cluster": {"members": 3)", cluster,
                 R"(}, "actions": [{"at": "0s", "do": "timeout", "node": "S1"}, )", actions, "]}"));
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  return std::move(*scenario);
}

// Holds every sentence to the facts, and expects these parts.
void expect_story(const Scenario& scenario, const std::vector<std::string>& parts) {
  std::map<std::string, std::size_t> seen;
  const std::string wrong = facts::faults_of(scenario, seen);
  EXPECT_MESSAGE(wrong.empty(), wrong);
  std::string story;
  play(scenario, [&](const StoryLine& line) { story += line.what + " " + line.why + "\n"; });
  for (const std::string& part : parts) EXPECT_MESSAGE(story.contains(part), part, "\n", story);
}

TEST_CASE("a pre-vote for an earlier term is not told as a majority") {
  Scenario scenario = reported("stale_pre_vote");
  scenario.cluster.version = 7;
  expect_story(
      scenario,
      {"S1 starts an election for term 2. It cannot win: it reaches only 1 of 3 voters, and needs 2. "
       "It has counted a late pre-vote that S3 granted for the previous term, not for this one."});
}

TEST_CASE("a transfer that no action asks for has its reason") {
  expect_story(reported("transfer_undone_by_priority"),
               {"S1 is told to transfer leadership to S2. \n",
                "to S1. S1 is preferred as leader: it has priority 2, and S2 has priority 0.\n"});
  expect_story(newest_led_by_s1("", R"({"at": "1s", "do": "remove_server", "node": "S1"})"),
               {"S1 is about to be removed."});
  expect_story(newest_led_by_s1("", R"({"at": "1s", "do": "configure", "pre_vote": false})"),
               {"S1 is next in the rolling restart."});
}

TEST_CASE("a removal that loses the majority gets a warning, and no retry is told that never happens") {
  Scenario scenario = reported("removal_with_one_down");
  scenario.cluster.version = 7;
  expect_story(
      scenario,
      {"S3 will leave the cluster. Warning: no majority of the remaining voters (S1, S2) is running",
       "The client will retry write x=1 at S2 in 50 ms.",
       "The client has no time left to retry write x=1."});
}

TEST_CASE("a deposed leader's entries are not what the cluster waits for") {
  expect_story(
      reported("deposed_leader_hangs_in_sync"),
      {" there has been no leader except a deposed one. S2 started a pre-vote: it has only its own vote, "
       "and needs 2 of 3. "
       "S3 is down. S1 is waiting for its disk. S1 still acts as the leader of term 1, but S2 and S3 are in a "
       "later term.\n"});
}

TEST_CASE("lost replies are told apart from servers that cannot be reached") {
  expect_story(
      reported("only_replies_are_lost"),
      {"Entry 3 of term 1 is on the disks of S1, S2 and S3. S1 has only its own acknowledgement, and needs "
       "2 of 3. Replies from S2 and S3 do not reach S1.\n"});
  const std::string link = R"("do": "set_link", "latency_min_us": 1000, "latency_mean_us": 0, )";
  expect_story(led_by_s1(R"(, "check_quorum": false)", R"({"at_ms": 500, "from": "S1", "to": "S2", )" +
                                                           link + R"("loss_per_million": 1000000},
    {"at_ms": 500, "from": "S3", "to": "S1", )" + link + R"("loss_per_million": 0, "clogged": true},
    {"at_ms": 500, "do": "put", "key": "x", "value": "1"})"),
               {"is on the disks of S1 and S3.", "S1 cannot reach S2. Replies from S3 do not reach S1.\n"});
}

TEST_CASE("a leader that is down is not said to lead, and the digest stays") {
  const Scenario scenario = reported("term_led_twice");
  expect_story(scenario,
               {"election safety: S2 leads term 1, which S1 had led before.",
                "S2 answers request 2 (write x=new) as of entry 3, but S1 had applied another entry 3."});
  const Played played = play(scenario, {});
  EXPECT(played.digest == 0x4bc8cb1013886aefU);  // of the release that said "S1 and S2 both lead term 1"
  for (const sim::Violation& violation : played.violations) {
    if (violation.property == sim::Property::ElectionSafety) EXPECT(violation.times == 1);
  }
}

TEST_CASE("rejections that come too late are not told as silence") {
  expect_story(
      reported("rejections_come_too_late"),
      {"S1 and S2 rejected the request, because S3's log was out of date. S3's rising terms keep resetting the "
       "election timers of S1 and S2.\n"});
}

TEST_CASE("one long timer does not keep the story silent about a wait") {
  expect_story(
      reported("one_long_timer"),
      {"For more than 600 ms there has been no leader. S2 started a pre-vote: it has only its own vote, "
       "and needs 2 of 3. S3 "
       "ignored the request, ",
       "S1 is down. The election timeout of S3 is at least 5 s.\n"});
}

TEST_CASE("frequent actions do not keep the story silent about a wait") {
  std::string actions =
      R"({"at_ms": 500, "do": "crash", "node": "S1"}, {"at_ms": 500, "do": "crash", "node": "S2"})";
  for (int at_ms = 700; at_ms < 4000; at_ms += 200)
    actions +=
        base::text(R"(, {"at_ms": )", at_ms, R"(, "do": "drift", "node": "S3", "drift_ppm": )", at_ms, "}");
  expect_story(led_by_s1("", actions), {" there has been no leader. S3 started a pre-vote: "});
}

TEST_CASE("a wait is told although nothing happens any more") {
  const std::string crash = R"({"at": "1s", "do": "crash", "node": "S1"}, )";
  expect_story(
      newest_led_by_s1("", crash + R"({"at": "1s", "do": "drift", "node": "S2", "drift_ppm": -1000000},
    {"at": "1s", "do": "drift", "node": "S3", "drift_ppm": -1000000})"),
      {"For more than 600 ms there has been no leader. No voter is requesting votes. S1 is down. The "
       "clocks of S2 and S3 have stopped.\n"});
  expect_story(
      newest_led_by_s1(R"(, "learners": ["S3"])", crash + R"({"at": "1s", "do": "crash", "node": "S2"})"),
      {" there has been no leader. No voter is requesting votes. S1 and S2 are down.\n"});
  expect_story(newest_led_by_s1("", crash + R"({"at": "1s", "do": "pause", "node": "S2"},
    {"at": "1s", "do": "pause", "node": "S3"})"),
               {"S1 is down. S2 and S3 are paused.\n"});
  expect_story(newest_led_by_s1("", crash + R"({"at": "1s", "do": "crash", "node": "S2"},
    {"at": "1s", "do": "crash", "node": "S3"}, {"at": "3900ms", "do": "restart", "node": "S3"})"),
               {" there has been no leader. No server is running.\nS3 restarts"});
}

TEST_CASE(
    "a timeline shows a silent wait once, from its time on, and not after an action that came first") {
  Timeline timeline(newest_led_by_s1("", R"({"at": "1s", "do": "crash", "node": "S1"},
    {"at": "1s", "do": "crash", "node": "S2"}, {"at": "1s", "do": "crash", "node": "S3"},
    {"at": "3900ms", "do": "restart", "node": "S3"})"));
  const auto waits_at = [&](sim::TimeUs time_us) {
    timeline.seek_time(time_us);
    const auto story = timeline.story(1000);
    return told({story.begin(), story.end()}, "No server is running.").size();
  };
  EXPECT(waits_at(2'000'000) == 1);
  EXPECT(waits_at(1'500'000) == 0);
  EXPECT(waits_at(3'000'000) == 1);
  EXPECT(waits_at(1'500'000) == 0);
  REQUIRE(timeline.act({.kind = sim::Command::Kind::Restart, .node = raft::NodeId(1)}).ok());
  EXPECT(waits_at(4'000'000) == 0);
}

TEST_CASE("a request that is stuck under a leader has a reason") {
  expect_story(
      newest_led_by_s1(R"(, "check_quorum": false)", R"({"at": "1s", "do": "crash", "node": "S2"},
    {"at": "1s", "do": "crash", "node": "S3"}, {"at": "1100ms", "do": "read", "key": "x", "through": "S1"})"),
      {" the client has waited for read x (ReadIndex). S1 leads term 1. It must hear from a majority "
       "before the request is answered. S2 and S3 are down.\n"});
  expect_story(newest_led_by_s1("", R"({"at": "1s", "do": "set_process", "step_time": "900ms"},
    {"at": "1100ms", "do": "put", "key": "x", "value": "1"})"),
               {" the client has waited for write x=1. S1 leads term 1.", " slow and ha"});
  expect_story(newest_led_by_s1("", R"({"at": "1s", "do": "pause", "node": "S2"},
    {"at": "1100ms", "do": "put", "key": "x", "value": "1", "through": "S2"})"),
               {" the client has waited for write x=1. S1 leads term 1. S2 is paused.\n"});
}

TEST_CASE("a wiped server's view of the configuration is told as its own") {
  expect_story(
      newest_led_by_s1("", R"({"at": "1s", "do": "crash", "node": "S2"},
    {"at": "1100ms", "do": "wipe", "node": "S2", "joins": true}, {"at": "1200ms", "do": "restart", "node": "S2"})"),
      {"S2 believes that it is outside the configuration. The cluster still counts it as a voter.\n"});
}

TEST_CASE("a voter that is added as a learner is demoted") {
  expect_story(
      newest_led_by_s1("", R"({"at": "1s", "do": "reconfigure", "add_learners": ["S3"]},
    {"at": "1300ms", "do": "reconfigure", "remove": ["S3"]},
    {"at": "1600ms", "do": "reconfigure", "add_learners": ["S3"]})"),
      {"change the configuration: demote S3 to learner.", "change the configuration: add learner S3."});
}

TEST_CASE("a paused leader is told as a leader") {
  expect_story(
      newest_led_by_s1("", R"({"at": "1s", "do": "pause", "node": "S1"},
    {"at": "1s", "do": "crash", "node": "S2"}, {"at": "2s", "do": "resume", "node": "S1"})"),
      {" there has been no leader except a paused one.", "S1 was paused as the leader of term 1.\n",
       "S1 resumes. It does not know how long it was paused.\nS1 ignores S3's PreVote for term 2. It is "
       "the leader of term 1 itself.\n"});
}

TEST_CASE("the story does not promise what a bug switch breaks") {
  expect_story(
      newest_led_by_s1(R"(, "bugs": ["vote_kept"], "pre_vote": false, "check_quorum": false)",
                       R"({"at": "500ms", "do": "timeout", "node": "S2"})"),
      {"S1 rejects S2's RequestVote in term 2. It still holds its vote for itself from an earlier term.\n",
       "S3 rejects S2's RequestVote in term 2. It still holds its vote for S1 from an earlier term.\n"});
  expect_story(
      newest_led_by_s1(R"(, "bugs": ["pre_vote_raises_term"])", R"({"at": "1s", "do": "heal_all"})"),
      {"even a pre-vote can raise other servers' terms. It was forced to time out.\n"});
}

TEST_CASE("settings that change are told in words and units") {
  expect_story(
      newest_led_by_s1("",
                       R"({"at": "1s", "do": "set_link", "from": "S1", "to": "S2", "latency_min": "9ms"},
    {"at": "1s", "do": "set_link", "latency_mean": "1ms", "loss_per_million": 1000})"),
      {"Only this changes: the mean jitter is 1 ms; 0.1 % of the messages are lost "
       "at random.\n"});
}

TEST_CASE("a read that misses an acknowledged write is not called fresh") {
  expect_story(led_by_s1("", R"({"at_ms": 500, "do": "set_disk", "node": "S2", "syncs_lie": true},
    {"at_ms": 500, "do": "isolate", "node": "S3"}, {"at_ms": 510, "do": "put", "key": "x", "value": "1"},
    {"at_ms": 700, "do": "crash", "node": "S1"}, {"at_ms": 700, "do": "crash", "node": "S2"},
    {"at_ms": 800, "do": "restart", "node": "S2"}, {"at_ms": 800, "do": "heal_all"},
    {"at_ms": 2000, "do": "read", "key": "x", "through": "S2"})"),
               {"The result misses write x=1, which was acknowledged before the read began.\n",
                "but S1 had applied different entries, and those applied first at each index yield 1."});
}

TEST_CASE("after a sync that lied, the story names no log that never existed") {
  expect_story(newest_led_by_s1("", R"({"at": "500ms", "do": "set_disk", "node": "S2", "syncs_lie": true},
    {"at": "500ms", "do": "isolate", "node": "S3"}, {"at": "600ms", "do": "put", "key": "x", "value": "1"},
    {"at": "1s", "do": "crash", "node": "S2"}, {"at": "1s", "do": "partition", "groups": [["S1"], ["S2", "S3"]]},
    {"at": "1.1s", "do": "restart", "node": "S2"},
    {"at": "2.5s", "do": "put", "key": "y", "value": "1", "through": "S3"},
    {"at": "3s", "do": "read", "key": "x", "mode": "serializable", "through": "S3"})"),
               {"Its disk had reported the log as synced through index 2.",
                "as of entry 3: nothing; but S1 had applied different entries"});
}

TEST_CASE("a disk that was never written is not told as erased") {
  expect_story(newest_led_by_s1("", R"({"at": "1ms", "do": "crash", "node": "S2"},
    {"at": "1s", "do": "restart", "node": "S2"})"),
               {"S2 restarts. It had not persisted anything yet."});
}

TEST_CASE("a waiting client is told who cannot reach its server") {
  expect_story(
      newest_led_by_s1(R"(, "check_quorum": false)", R"({"at": "500ms", "do": "isolate", "node": "S1"},
    {"at": "2s", "do": "read", "key": "x", "through": "S1"})"),
      {"S2 leads term 2. S2 cannot reach S1."});
}

TEST_CASE("a lease read before the leader's first lease is confirmed by a majority") {
  for (const char* server : {"leader", "follower"}) {
    const std::string read =
        base::text(R"("do": "read", "mode": "lease", "through": ")", server, R"(", "key": )");
    expect_story(
        newest_led_by_s1(
            R"(, "lease_reads": true, "heartbeat": "100ms", "latency_min": "2ms", "latency_mean": "0s")",
            base::text(R"({"when": "leaders == 1", "after": "5ms", )", read, R"("x"}, {"at": "3s", )", read,
                       R"("y"})")),
        {"read x (lease) finds no value. A majority confirmed the leader",
         "read y (lease) finds no value. The leader relies on its lease"});
  }
}

TEST_CASE("a linearizable read says so if it was served from the lease") {
  expect_story(
      reported("linearizable_read_from_lease"),
      {"read x (ReadIndex) is served from the lease, and returns old. The leader relies on its lease",
       " The setting lease_reads replaces ReadIndex with the lease.\n"});
}

TEST_CASE("a write that is answered by its retry names the entry in which it took effect") {
  expect_story(
      reported("write_answered_by_its_retry"),
      {"write x=1 is acknowledged. It took effect as entry 2 of the log. Entry 3 is a retry that changed "
       "nothing; S1 has applied it"});
}

TEST_CASE("a rejection by a changed rule is not told as a late one") {
  const Scenario scenario = reported("matching_log_rejected");
  expect_story(scenario, {"S3 rejected an AppendEntries although its log matched. S1 cannot tell"});
  EXPECT(told(story_of(scenario), " late").empty());
}

TEST_CASE("slow syncs are named as a reason for having no leader, even if they have just ended") {
  expect_story(reported("blocked_followers"),
               {" Meanwhile S2 and S3 were blocked by disk syncs of at least 800 ms."});
}

TEST_CASE("a reply that waits for the store to apply earlier writes is explained once") {
  Scenario scenario = reported("slow_applying");
  for (const sim::TimeUs timeout_us : {8'000'000, 400'000}) {
    scenario.cluster.request_timeout_us = timeout_us;
    expect_story(scenario,
                 {"S2's reply to write x=1 has to wait for its store. S2 must first apply 17 committed "
                  "writes, which takes "});
    EXPECT(told(story_of(scenario), " has to wait for its store.").size() == 1);
  }
}

TEST_CASE("a forced restart names its own entries, and removes nobody from the old cluster") {
  Scenario scenario = reported("forced_beside_old_cluster");
  expect_story(
      scenario,
      {"It keeps all its entries, through index 2. The restart itself writes and commits entries 3 and 4 of "
       "term 2, to remove the other members.",
       " It belongs to the old cluster, not to the one that S3 was forced to start.\n"});
  EXPECT(told(story_of(scenario), "does not know that it was removed").empty());
}

TEST_CASE("the old cluster has its own configurations after a forced restart") {
  expect_story(newest_led_by_s1("", R"({"at": "500ms", "do": "isolate", "node": "S3"},
    {"at": "600ms", "do": "crash", "node": "S3"},
    {"at": "700ms", "do": "restart", "node": "S3", "force_new_cluster": true},
    {"at": "2s", "do": "reconfigure", "remove": ["S3"], "through": "S1"})"),
               {"The voters are S1, S2 now."});
}

TEST_CASE("a follower that stalls is told once when it falls behind, and once when it has caught up") {
  Scenario scenario = reported("stalled_follower");
  expect_story(scenario,
               {" S3 is waiting for its disk. S1 has stopped sending it entries, because the window of "
                "unacknowledged AppendEntries is full.\n",
                "S3 has caught up. It has acknowledged every committed entry, through index 31.\n"});
  for (const int window : {4, 256}) {
    scenario.cluster.max_inflight_msgs = window;
    const auto story = story_of(scenario);
    EXPECT(told(story, "S3 falls behind the leader.").size() == 1);
    EXPECT(told(story, " has stopped sending ").size() == (window == 4 ? 1U : 0U));
    EXPECT(told(story, " has caught up.").size() == 1);
  }
}

TEST_CASE("a server that knows no leader does not say that there is none") {
  expect_story(led_by_s1("", R"({"at_ms": 500, "do": "isolate", "node": "S3"},
    {"at_ms": 1500, "do": "put", "key": "x", "value": "1", "through": "S3"})"),
               {"S3 has rejected write x=1. It knew of no leader when the request arrived.\n"});
}

TEST_CASE("a link that loses everything is not said to work") {
  const std::string link = R"("do": "set_link", "latency_min_us": 1000, "latency_mean_us": 0, )";
  expect_story(
      led_by_s1("", R"({"at_ms": 500, "from": "S2", "to": "S3", )" + link + R"("loss_per_million": 1000000},
    {"at_ms": 600, "do": "cut", "from": "S3", "to": "S2"},
    {"at_ms": 700, "from": "S3", "to": "S2", )" +
                        link + R"("loss_per_million": 0},
    {"at_ms": 800, "do": "heal_all"})"),
      {"The other direction is not cut, but delivers nothing either.\n",
       "The link S3→S2 changes. Latency 1 ms. A link that is cut stays cut.\n",
       "The network is healed, but some links still lose every message."});
}

TEST_CASE("a commit that a candidate learns from a rejection is told, with the voters that result") {
  expect_story(
      reported("commit_from_rejection"),
      {"in which only S2 votes.",
       "S2 learns from S1's rejection of S2's PreVote that entry 2 is committed.",
       "The only voter is S2 now.", "It is the only voter, so it needs no other server's pre-vote."});
}

TEST_CASE("a write that is too large is not told as a full log") {
  expect_story(reported("write_exceeds_limit"), {"The request would have exceeded its limit"});
}

TEST_CASE("a swap that fails because of its own earlier attempt is told as such") {
  expect_story(reported("swap_fails_on_own_write"),
               {"the store may reject the retry.", "an earlier attempt took effect as entry 3."});
}

TEST_CASE("a leader steps down for the term of a message, which its sender may have left") {
  expect_story(reported("sender_in_later_term"), {"S1 steps down: a message from S3 has term 2."});
}

TEST_CASE("a local read is not told as the state of a store that is still applying") {
  expect_story(reported("local_read_before_apply"),
               {"S3 must first apply 1 committed write",
                "a local read also sees writes that are still being applied."});
}

TEST_CASE("an action on a message names its kind, its sender and its receiver") {
  expect_story(reported("timeout_now_is_lost"),
               {"S1's TimeoutNow to S2 is lost. It was dropped on purpose.\n"});
  expect_story(led_by_s1("", R"({"at_ms": 500, "do": "cut", "from": "S3", "to": "S1"},
    {"when": {"message_sent": {"type": "MsgPreVote", "to": "S2"}}, "do": "deliver"},
    {"when": {"message_sent": {"type": "MsgVoteResp", "from": "S3"}}, "do": "duplicate"},
    {"when": {"message_sent": {"type": "MsgHeartbeat", "to": "S2"}}, "do": "delay", "delay_us": 5000},
    {"when": {"message_sent": {"type": "MsgHeartbeatResp", "from": "S3", "nth": 30}}, "do": "deliver"})"),
               {"S1's PreVote to S2 is expedited. \n", "A copy of S3's vote for S1 is sent.",
                "S1's heartbeat to S2 is delayed by 5 ms.",
                "S3's reply to S1's heartbeat is expedited. It will still be lost.\n"});
}

TEST_CASE("the event of an action on a message, and the branch that it starts, name the message") {
  Timeline timeline(led_by_s1("", R"({"at_ms": 3000, "do": "heal_all"})"));
  timeline.run_until(500'000);
  timeline.seek_time(1000);
  REQUIRE(timeline.act({.kind = sim::Command::Kind::Drop, .message = 1}).ok());
  EXPECT(sim::describe(timeline.world().events().front()) == "drop message 1 (S1->S2 MsgPreVote)");
  EXPECT(timeline.branches().back().name == "drop S1's PreVote to S2");
}

}  // namespace
}  // namespace raftarium::lab
