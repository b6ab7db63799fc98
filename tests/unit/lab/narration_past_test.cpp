// Sentences that depend on earlier steps or on settings: what is lost, who was not told, which lease is unsafe.

#include <algorithm>
#include <ranges>

#include "lab/telling/leases.h"
#include "narration_facts.h"
#include "story_of.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

using Lines = std::vector<std::string>;

// Also holds every sentence of the story to the facts.
std::vector<StoryLine> true_story_of(const std::string& fields) {
  std::map<std::string, std::size_t> seen;
  const std::string wrong = facts::faults_of(scenario_with(fields), seen);
  EXPECT_MESSAGE(wrong.empty(), wrong);
  return story_of(fields);
}

// Position of the last byte that is not 0.
std::uint64_t last_written(const std::vector<std::uint8_t>& bytes) {
  const auto last =
      std::ranges::find_if(bytes | std::views::reverse, [](std::uint8_t byte) { return byte != 0; });
  return static_cast<std::uint64_t>(bytes.rend() - last) - 1;
}

TEST_CASE("saved entries that a damaged disk has lost are told, with the acknowledged writes among them") {
  const auto scenario = std::make_shared<const Scenario>(scenario_with(R"("seed": 1, "duration_ms": 6000,
    "cluster": {"members": 3}, "actions": [{"at_ms": 10, "do": "timeout", "node": "S1"},
    {"at_ms": 500, "do": "load", "key": "a", "count": 6}, {"at_ms": 1200, "do": "isolate", "node": "S3"},
    {"at_ms": 1210, "do": "load", "key": "x", "count": 3},
    {"at_ms": 2000, "do": "crash", "node": "S2", "unsynced": "kept"}])"));
  Run run(scenario);
  run.run_until(2'100'000, {});
  const raft::NodeId node(2);
  const raft::Index saved = run.world().member(node).storage().last_index();
  sim::Command damage{.kind = sim::Command::Kind::Damage, .node = node, .file = "00000001.wal"};
  damage.zeroed = true;
  damage.offset = last_written(run.world().disk(node)->contents(damage.file));
  REQUIRE(run.act(damage).ok());
  REQUIRE(run.act({.kind = sim::Command::Kind::Restart, .node = node}).ok());
  REQUIRE(run.world().member(node).running());
  const raft::Index last = run.world().member(node).node().last_index();
  REQUIRE(last < saved);
  const auto writes = std::ranges::count_if(

      run.world().requests(),
      [&](const sim::Request& r) { return r.state == sim::RequestState::Committed && r.index > last; });
  const std::vector<StoryLine> story = run.story();
  const Lines restart = told(story, "S2 restarts.");
  REQUIRE(restart.size() == 1);
  CAPTURE(restart.front());
  EXPECT(
      restart.front().contains(base::text(" Its disk had reported the log as synced through index ", saved,
                                          ". ", writes, " of the lost entries are acknowledged writes.")));
  EXPECT(told(story, "had not acknowledged").empty());
}

TEST_CASE("a torn write names its entries, and the server that had not acknowledged them") {
  const auto story =
      true_story_of(R"("seed": 3, "duration_ms": 1500, "cluster": {"members": 3}, "actions": [
    {"at_ms": 10, "do": "timeout", "node": "S1"}, {"at_ms": 400, "do": "tear_write", "node": "S3"},
    {"at_ms": 500, "do": "put", "key": "x", "value": "1"}, {"at_ms": 800, "do": "put", "key": "x", "value": "2"},
    {"at_ms": 1000, "do": "restart", "node": "S3"}, {"at_ms": 1000, "do": "tear_write", "node": "S3"}])");
  const Lines crashes = told(story, "S3 loses power in the middle of a write.");
  REQUIRE(crashes.size() == 2);
  EXPECT(crashes[0].contains("Only a part of the record with entry 3 has"));
  EXPECT(crashes[1].contains("Only a part of the record with entries 3 to 4 has"));
  EXPECT(told(story, "S3 had not acknowledged anything in the torn record.").size() == 1);
}

TEST_CASE("a handover that was given up may still happen, and the story says so") {
  const auto story = true_story_of(R"("seed": 1, "duration_ms": 6000,
    "cluster": {"members": 3, "election_ticks": 50}, "actions": [{"at_ms": 10, "do": "timeout", "node": "S1"},
    {"at_ms": 1500, "do": "transfer", "from": "S1", "to": "S2"},
    {"when": {"message_sent": {"type": "MsgTimeoutNow", "from": "S1", "to": "S2"}}, "do": "delay",
     "delay_us": 900000}])");
  EXPECT(told(story, "S1 aborts the leadership transfer to S2.") ==
         Lines{"S1 aborts the leadership transfer to S2. The transfer did not complete within an election "
               "timeout. But S2 may still get the TimeoutNow, which is in flight."});
  EXPECT(
      told(story, "S2 starts an election for term 2.") ==
      Lines{"S2 starts an election for term 2. S1 sent it TimeoutNow, but aborted the leadership transfer "
            "before the message arrived."});
}

const char* const kUnsafeLease = R"("seed": 1, "duration_ms": 4000,
    "cluster": {"members": 3, "lease_reads": true, "own": {"S1": {"election_ticks": 100}}}, "actions": [
    {"at_ms": 10, "do": "timeout", "node": "S1"}, {"at_ms": 500, "do": "put", "key": "x", "value": "old"},
    {"at_ms": 1000, "do": "isolate", "node": "S1"},
    {"at_ms": 1500, "do": "put", "key": "x", "value": "new", "through": "S2"},
    {"at_ms": 1800, "do": "read", "key": "x", "mode": "lease", "through": "S1"}])";

TEST_CASE("a stale read is explained by different election timeouts, not by clocks") {
  const Lines read =
      told(true_story_of(kUnsafeLease), "Stale read: the client's read x (lease) returns old.");
  REQUIRE(read.size() == 1);
  CAPTURE(read.front());
  EXPECT(read.front().contains(
      "That lease is not safe: it lasts up to 990 ms, and S2 and S3 may vote for another "
      "leader after 140 ms."));
  EXPECT(!read.front().contains("clock"));
}

TEST_CASE("a scenario that reads by an unsafe lease causes a warning, others do not") {
  const auto warning = [](const std::string& cluster, const std::string& mode = "lease") {
    return warning_about(scenario_with(
        R"("duration_ms": 1000, "cluster": )" + cluster +
        R"(, "actions": [{"at_ms": 10, "do": "read", "key": "x", "mode": ")" + mode + "\"}]"));
  };
  const std::string patient = R"("own": {"S1": {"election_ticks": 100}})";
  const std::string expected =
      "Lease reads are not safe here: the lease of S1 lasts up to 990 ms, and S2 and S3 may vote for another "
      "leader after 140 ms. Give all members the same election timeout.";
  EXPECT(warning_about(scenario_with(kUnsafeLease)) == expected);
  EXPECT(warning(R"({"members": 3, )" + patient + "}") == expected);
  EXPECT(warning(R"({"members": 3, )" + patient + "}", "linearizable").empty());
  EXPECT(warning(R"({"members": 3, "lease_reads": true})").empty());
  EXPECT(warning(R"({"members": 3, "lease_reads": true, "storage": "blocking"})")
             .ends_with("can last too long."));
  EXPECT(warning(R"({"members": 3, "own": {"S1": {"lease_reads": true}}})")
             .ends_with("lease_reads for all members."));
  EXPECT(warning_about(scenario_with(R"("duration_ms": 1000, "cluster": {"lease_reads": true},
      "actions": [{"at_ms": 10, "do": "configure", "election_timeout": "1s"}])"))
             .ends_with("after a restart."));
  // Learners do not vote.
  EXPECT(warning(R"({"members": 3, "learners": ["S2", "S3"], )" + patient + "}").empty());
  EXPECT(warning(R"({"members": 3, "own": {"S2": {"check_quorum": false}}})") ==
         "Lease reads are not safe here: the lease of S1 lasts up to 140 ms, and S2 may vote for another "
         "leader at any time. Turn on check_quorum for all members.");
}

TEST_CASE("a forced new cluster names the acknowledged write that it loses") {
  const std::string fields = R"("seed": 1, "duration_ms": 9000, "cluster": {"members": 3}, "actions": [
    {"at_ms": 10, "do": "timeout", "node": "S1"}, {"at_ms": 500, "do": "put", "key": "x", "value": "1"},
    {"at_ms": 1000, "do": "put", "key": "x", "value": "2"}, {"at_ms": 6000, "do": "crash", "node": "S1"},
    {"at_ms": 6000, "do": "crash", "node": "S2"}, {"at_ms": 6000, "do": "crash", "node": "S3"},
    {"at_ms": 6500, "do": "restart", "node": "S1", "force_new_cluster": true}])";
  EXPECT(
      told(true_story_of(fields), " as a new single-server cluster.") ==
      Lines{
          "S1 restarts as a new single-server cluster. It is the only voter now. It keeps its log "
          "through index 3, the last that it knew to be committed. The restart itself writes and commits entries "
          "4 and 5 of term 2, to remove the other members. 1 acknowledged write is lost: write x=2."});
}

TEST_CASE("a member that does not know of its removal is told apart") {
  const auto story = true_story_of(R"("seed": 1, "duration_ms": 4000,
    "cluster": {"members": 4, "pre_vote": false, "check_quorum": false}, "actions": [
    {"at_ms": 10, "do": "timeout", "node": "S1"}, {"at_ms": 500, "do": "crash", "node": "S4"},
    {"at_ms": 1000, "do": "reconfigure", "remove": ["S4"]}, {"at_ms": 2000, "do": "restart", "node": "S4"}])");
  const Lines stands = told(story, "S4 starts an election for term 2.");
  REQUIRE(stands.size() == 1);
  EXPECT(stands.front() ==
         "S4 starts an election for term 2. Its election timer expired. It votes for itself. "
         "It does not know that it was removed.");
  for (const std::string& line : told(story, "does not know that it was removed"))
    EXPECT(line.find("S4 ") == 0);
}

TEST_CASE("a snapshot that replaces a member's own entries says which") {
  const auto story = true_story_of(R"("seed": 1, "duration_ms": 4400,
    "cluster": {"members": 5, "check_quorum": false, "request_timeout_us": 3000000}, "actions": [
    {"at_ms": 10, "do": "timeout", "node": "S1"},
    {"at_ms": 500, "do": "load", "key": "a", "count": 10, "every_us": 5000},
    {"at_ms": 1500, "do": "partition", "groups": [["S1", "S5"], ["S2", "S3", "S4"]]},
    {"at_ms": 1600, "do": "load", "key": "old", "count": 12, "clients": 12, "through": "S1"},
    {"at_ms": 2400, "do": "load", "key": "new", "count": 40, "clients": 4, "through": "S2"},
    {"at_ms": 3000, "do": "snapshot", "node": "S2"}, {"at_ms": 3000, "do": "snapshot", "node": "S3"},
    {"at_ms": 3000, "do": "snapshot", "node": "S4"}, {"at_ms": 3500, "do": "heal_all"}])");
  const Lines restored = told(story, "S5 installs a snapshot through index ");
  REQUIRE(restored.size() == 1);
  CAPTURE(restored.front());
  EXPECT(
      restored
          .front(

              )
          .contains("It discards entries 13 to 24 of its own log, which it did not know to be committed."));
}

TEST_CASE(
    "a candidate that counts too few voters is explained by the configuration that it does not know") {
  const auto story = true_story_of(R"("seed": 1, "duration_ms": 3900,
    "cluster": {"members": 3, "learners": ["S1"]}, "actions": [
    {"at_ms": 10, "do": "timeout", "node": "S2"}, {"at_ms": 900, "do": "isolate", "node": "S1"},
    {"at_ms": 1000, "do": "reconfigure", "promote": ["S1"]},
    {"when": {"configuration_changed": {"node": "S2"}}, "do": "isolate", "node": "S2"},
    {"when": {"configuration_changed": {"node": "S2"}}, "do": "crash", "node": "S2"},
    {"at_ms": 1500, "do": "heal_all"}])");
  const Lines waits = told(story, " there has been no leader.");
  REQUIRE(waits.size() == 1);
  CAPTURE(waits.front());
  EXPECT(waits.front().contains(
      "it has only its own vote, and needs 2 of 2. S3 does not know the latest configuration, in which S1, "
      "S2 and S3 vote. S2 is down."));
}

}  // namespace
}  // namespace raftarium::lab
