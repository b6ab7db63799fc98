// How the story explains a cluster that makes no progress.

#include <algorithm>

#include "story_of.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

TEST_CASE("a member that returns without its log is reported at once, once, with a remedy") {
  const auto story = story_of(R"("seed": 33, "duration_ms": 9000, "cluster": {"members": 3}, "actions": [
    {"at_ms": 500, "do": "load", "key": "k", "count": 20, "every_us": 1000},
    {"at_ms": 2700, "do": "crash", "node": "follower"}, {"at_ms": 2750, "do": "wipe", "node": "crashed"},
    {"at_ms": 3200, "do": "restart", "node": "crashed"}, {"at_ms": 6000, "do": "put", "key": "x", "value": "1"}])");
  const auto lost =
      told(story, " has lost entries that it had acknowledged: its log ends at entry 1, not at 22.");
  REQUIRE(lost.size() == 1);
  EXPECT(lost.front().contains(" from the configuration and add it again."));
  EXPECT(told(story, " restarts with an empty disk.").size() == 1);
  // The leader's further failed attempts are not reported.
  const auto tries = std::ranges::count_if(story, [](const StoryLine& l) {
    return l.time_us > 3'200'000 && l.what.contains(" probes for the last index ");
  });
  EXPECT(tries == 0);
}

TEST_CASE("if no candidate can win, the votes are counted once") {
  const auto story = story_of(R"("seed": 1, "duration_ms": 6000, "actions": [
    {"at_ms": 1000, "do": "crash", "node": "S1"}, {"at_ms": 1000, "do": "crash", "node": "S2"},
    {"at_ms": 1000, "do": "crash", "node": "S3"}, {"at_ms": 1100, "do": "put", "key": "x", "value": "1"}])");
  const auto waits = told(story, " there has been no leader.");
  REQUIRE(waits.size() == 1);
  CAPTURE(waits.front());
  EXPECT(waits.front().contains(": it has only its own vote and that of S"));
  EXPECT(waits.front().ends_with(", and needs 3 of 5. S1, S2 and S3 are down. 1 request is waiting."));
}

TEST_CASE("an entry without a majority is explained by the members that have it and those that are away") {
  const auto story =
      story_of(R"("seed": 1, "duration_ms": 4000, "cluster": {"members": 3, "check_quorum": false},
    "actions": [{"at_ms": 50, "do": "timeout", "node": "S1"}, {"at_ms": 1000, "do": "crash", "node": "S2"},
    {"at_ms": 1000, "do": "pause", "node": "S3"},
    {"at_ms": 1100, "do": "put", "key": "x", "value": "1", "through": "S1"}])");
  const auto waits = told(story, " S1 has committed nothing, and it has 2 entries to commit.");
  REQUIRE(waits.size() == 1);
  CAPTURE(waits.front());
  EXPECT(waits.front().contains(
      "Entry 3 of term 1 is on the disk of S1. S1 has only its own acknowledgement, and needs 2 of 3. "
      "S2 is down. S3 is paused."));
}

TEST_CASE("a handover, a removal and a commit of an older term are each named correctly") {
  const auto handover = story_of(R"("seed": 1, "duration_ms": 2000, "cluster": {"members": 3}, "actions": [
    {"at_ms": 50, "do": "timeout", "node": "S1"}, {"at_ms": 1000, "do": "transfer", "from": "S1", "to": "S2"}])");
  const auto stood = told(handover, "S2 starts an election for term 2.");
  REQUIRE(stood.size() == 1);
  EXPECT(
      stood.front() ==
      "S2 starts an election for term 2. S1 sent it TimeoutNow to transfer leadership, so it does not wait for "
      "its timer. It skips the pre-vote too.");
  const auto removal = story_of(R"("seed": 1, "duration_ms": 2000, "cluster": {"members": 2}, "actions": [
    {"at_ms": 50, "do": "timeout", "node": "S1"}, {"at_ms": 1000, "do": "reconfigure", "remove": ["S1"]}])");
  EXPECT(told(removal, "S1 steps down as leader of term 1.").size() == 1);
  EXPECT(told(removal, "S1 is outside the configuration: S2 votes.").size() == 1);
  const auto older =
      story_of(R"("seed": 8, "duration_ms": 1000, "cluster": {"members": 3, "latency_mean_us": 0,
    "max_size_per_msg": 0, "max_inflight_msgs": 1, "bugs": ["old_term_commits"],
    "logs": {"S1": [1, 1, 1], "S2": [1], "S3": [1]}}, "actions": [{"at_ms": 20, "do": "timeout", "node": "S1"}])");
  const auto commits = told(older, " of term 1. It is known to be replicated on ");
  REQUIRE_FALSE(commits.empty());
  EXPECT(commits.front().contains("but its term is older than the leader's, 2"));
}

}  // namespace
}  // namespace raftarium::lab
