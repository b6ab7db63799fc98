// Known mistakes in a leader's bookkeeping and in the order within a handler, each in a run that shows its effect.

#include <memory>
#include <string>
#include <vector>

#include "base/text.h"
#include "lab/telling/narration_fold.h"
#include "story_of.h"

namespace raftarium::lab {
namespace {

// Three servers, 10 ms apart. S1 times out at once.
struct StagedRun {
  const char* actions;
  const char* logs = R"("S1": [], "S2": [], "S3": [])";
  const char* duration = "1s";

  std::vector<StoryLine> under(const char* rule, const char* expression) const {
    const auto scenario = parse_scenario(
        "s.json",
        base::text(R"({"raftarium": 8, "title": "T", "duration": ")", duration,
                   R"(", "cluster": {"dialect": "paper", "members": 3, "latency_min": "10ms", )",
                   R"("latency_mean": "0s", "logs": {)", logs, R"(}, "rules": {")", rule, R"(": ")",
                   expression, R"("}}, "actions": [{"at": "0s", "do": "timeout", "node": "S1"}, )", actions,
                   "]}"));
    REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
    return story_of(*scenario);
  }
};

bool has_line(const std::vector<StoryLine>& story, const char* part) { return !told(story, part).empty(); }

TEST_CASE("match_index: the log's length or nextIndex counts an entry that no follower has") {
  // The heartbeat at 520 ms repeats entry 1. Entry 2 never leaves S1.
  const StagedRun run{R"({"at": "505ms", "do": "put", "key": "x", "value": "1", "through": "S1"},
      {"at": "522ms", "do": "put", "key": "x", "value": "2", "through": "S1"},
      {"at": "531ms", "do": "cut", "from": "S1", "to": "S2"}, {"at": "531ms", "do": "cut", "from": "S1", "to": "S3"})"};
  for (const char* wrong : {"myLastIndex", "nextIndex - 1 + entries", "999999"}) {
    const auto story = run.under("match_index", wrong);
    EXPECT_MESSAGE(
        has_line(story,
                 "S1 sets the matchIndex of S2 to 2 instead of 1, for a request that ends at entry 1"),
        wrong);
    EXPECT_MESSAGE(has_line(story, "without the entry 2 that S1 has already confirmed to a client"), wrong);
  }
  EXPECT(has_line(run.under("match_index", "nextIndex - 1 + entries"), "and repeats entry 1."));
  for (const char* safe : {"paper", "prevLogIndex", "nextIndex - 1", "0 - 5"})
    EXPECT_MESSAGE(!has_line(run.under("match_index", safe), "Violated"), safe);
}

TEST_CASE("match_index: nextIndex advances whatever the rule says") {
  const StagedRun run{R"({"at": "500ms", "do": "put", "key": "x", "value": "1", "through": "S1"})"};
  const auto story = run.under("match_index", "prevLogIndex");
  EXPECT(has_line(story,
                  "S1 sets the matchIndex of S2 to 0 instead of 1, for a request that ends at entry 1."));
  EXPECT(has_line(story, "write x=1 is acknowledged"));
}

TEST_CASE("continues_search: an entry of an older term hides all that follow it") {
  const StagedRun run{R"({"at": "500ms", "do": "put", "key": "x", "value": "1", "through": "S1"})",
                      R"("S1": [1, 1], "S2": [1, 1], "S3": [1, 1])", "800ms"};
  const auto story = run.under("continues_search", "entryTerm == currentTerm");
  // Before the write, the search misses nothing.
  EXPECT(told(story, "S1 stops its search for N in term 2 at entry 1 of term 1").size() == 2);
  EXPECT_FALSE(has_line(story, "S1 commits"));
  const auto harmless = run.under("continues_search", "copies > servers / 2");
  EXPECT(has_line(harmless, "S1 commits x=1 at index 3"));
  EXPECT_FALSE(has_line(harmless, "CHANGED RULE"));
}

TEST_CASE("keeps_leading: the old leader shares the term with its winner") {
  const StagedRun run{R"({"at": "500ms", "do": "timeout", "node": "S2"})"};
  const auto story = run.under("keeps_leading", "true");
  EXPECT(has_line(story, "S1 adopts term 2 from a RequestVote of S2, and keeps leading"));
  EXPECT(has_line(story, "S1 and S2 both lead term 2"));
  EXPECT_FALSE(has_line(story, "steps down"));
  EXPECT(has_line(run.under("keeps_leading", "isReply"), "S1 steps down"));
}

TEST_CASE("stops_after_rejection: a follower commits an entry that has failed the consistency check") {
  const StagedRun run{R"({"at": "0s", "do": "cut", "from": "S3", "to": "S1"},
      {"at": "100ms", "do": "put", "key": "x", "value": "1", "through": "S1"})",
                      R"("S1": [1, 2], "S2": [1, 2], "S3": [1, 1])"};
  const auto story = run.under("stops_after_rejection", "isStale");
  EXPECT(
      has_line(story, "S3 rejects an AppendEntries of S1 that fails at prevLogIndex 2, but still follows"));
  EXPECT(has_line(story, "Violated: state machine safety"));
  EXPECT_FALSE(has_line(run.under("stops_after_rejection", "not isStale"), "CHANGED RULE"));
}

TEST_CASE("stops_after_rejection: a deposed leader overwrites an acknowledged entry") {
  const StagedRun run{R"({"at": "500ms", "do": "cut", "from": "S2", "to": "S1"},
      {"at": "500ms", "do": "cut", "from": "S3", "to": "S1"}, {"at": "500ms", "do": "timeout", "node": "S2"},
      {"at": "580ms", "do": "put", "key": "x", "value": "1", "through": "S2"},
      {"at": "585ms", "do": "put", "key": "x", "value": "2", "through": "S1"})"};
  const auto story = run.under("stops_after_rejection", "not isStale");
  EXPECT(has_line(story, "S3 rejects an AppendEntries of S1 as stale, but still follows its entries and"));
  EXPECT(has_line(story, "S3's log is overwritten from index 1 on"));
  EXPECT_FALSE(has_line(story, "S2 truncates"));
  EXPECT_FALSE(has_line(run.under("stops_after_rejection", "isStale"), "truncates"));
}

TEST_CASE("starts_election: neither a timer nor the action ends a split vote") {
  const StagedRun run{
      R"({"at": "0s", "do": "timeout", "node": "S2"}, {"at": "0s", "do": "timeout", "node": "S3"},
      {"at": "50ms", "do": "timeout", "node": "S1"})"};
  const auto story = run.under("starts_election", "not isCandidate");
  EXPECT(told(story, "S1 is forced to time out").size() == 2);
  EXPECT(told(story, "S2 times out, but starts no new election: it is a candidate with votedFor = S2.")
             .size() >= 3);
  EXPECT_FALSE(has_line(story, "term 2"));
  EXPECT(has_line(run.under("starts_election", "paper"), "S1 wins term 2"));
}

TEST_CASE("an entry that would leave a gap is told with the index at which it lands") {
  const StagedRun run{R"({"at": "0s", "do": "cut", "from": "S3", "to": "S1"},
      {"at": "100ms", "do": "put", "key": "x", "value": "1", "through": "S1"})",
                      R"("S1": [1], "S2": [1], "S3": [])"};
  EXPECT(has_line(run.under("log_matches", "true"), ": entry 2 lands at index 1."));
  EXPECT(has_line(run.under("stops_after_rejection", "isStale"), ": entry 2 lands at index 1."));
}

TEST_CASE("steps_down: a voter that stays in its term grants and rejects in that term") {
  const StagedRun run{R"({"at": "50ms", "do": "timeout", "node": "S3"})",
                      R"("S1": [1], "S2": [1], "S3": [1])", "100ms"};
  const auto story = run.under("steps_down", "term > currentTerm and (isReply or not isVote)");
  EXPECT(has_line(story, "S2 stays in term 1, although a RequestVote from S1 has term 2."));
  EXPECT(has_line(story, "S2 grants S1 its vote, but in term 1. A candidate ignores"));
  EXPECT(has_line(story,
                  "S2 rejects S3's RequestVote in term 2. It is still in term 1, and has no vote left"));
  EXPECT_FALSE(has_line(story, "wins"));
}

// github.com/redpanda-data/redpanda/pull/30817
TEST_CASE("a livelock is told once, with its cause, and the rest is a summary") {
  const StagedRun run{
      R"({"at": "0s", "do": "crash", "node": "S2"})",
      R"("S1": [1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1], "S2": [1], "S3": [1])", "20s"};
  const auto story = run.under("resets_timer", "accepted or granted");
  EXPECT(told(story, "in a row have ended").size() == 1);
  EXPECT(has_line(story, "The repair of S3's log begins again in every term"));
  EXPECT(has_line(story, "In each of these terms, resets_timer departs from the paper"));
  StoryFold fold;
  for (const StoryLine& line : story) fold.add(line);
  EXPECT(told(story, "S1 wins").size() > 20);
  EXPECT(told(fold.lines(), "S1 wins").size() == 5);
  EXPECT_FALSE(has_line(run.under("resets_timer", "fromLeader"), "in a row have ended"));
}

}  // namespace
}  // namespace raftarium::lab
