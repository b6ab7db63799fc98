// For each bug switch: a small cluster and small budgets in which an exploration shows it.

#include <algorithm>

#include "base/check.h"
#include "base/text.h"
#include "hunt/bugs/bug_hunt.h"

namespace raftarium::hunt {

namespace {

using raft::Bug;
constexpr auto kReaches = BugSearch::Shows::Reaches;
constexpr auto kPrevents = BugSearch::Shows::Prevents;

constexpr const char* kTwo = R"("members": 2, "pre_vote": false, "check_quorum": false)";
constexpr const char* kThree = R"("members": 3, "pre_vote": false, "check_quorum": false)";
constexpr const char* kTwoSlowDisks =
    R"("members": 2, "pre_vote": false, "check_quorum": false, "sync_min_us": 1000)";
constexpr const char* kUnlike =
    R"("members": 2, "pre_vote": false, "check_quorum": false, "logs": {"S1": [1, 3], "S2": [1, 2]})";
constexpr const char* kLed = R"({"at_ms": 1, "do": "timeout", "node": "S1"})";

constexpr Budgets kOneElection{.timeouts = 1, .writes = 0};
constexpr Budgets kTwoElections{.timeouts = 2, .writes = 0};

constexpr BugSearch kSearches[] = {
    {Bug::OldTermCommits,
     R"("members": 3, "pre_vote": false, "check_quorum": false, "max_size_per_msg": 0, "logs": {"S1": [1], "S3": [2]})",
     "", 0, kTwoElections},
    {Bug::VoteNotPersisted, kTwo, "", 0, kOneElection},
    {Bug::VoteForgotten, kThree, "", 0, {.timeouts = 2, .writes = 0, .crashes = 1}},
    {Bug::SecondVote, kTwo, "", 0, kTwoElections},
    {Bug::LogNotCompared, kThree, "", 0, kTwoElections},
    {Bug::LateVotesCount, kThree, "", 0, {.timeouts = 3, .writes = 0}},
    {Bug::HalfIsEnough, kTwo, "", 0, kTwoElections},
    {Bug::AckBeforeSync, kTwoSlowDisks, "", 0, kOneElection},
    {Bug::StaleAppendTruncates, kTwo, kLed, 500, {.timeouts = 0, .writes = 2, .duplicates = 1}},
    {Bug::ReadBeforeCommit, kTwo, kLed, 500, {.timeouts = 1, .writes = 1, .reads = 1, .drops = 1}},
    {Bug::ReadWithoutQuorum, kThree, kLed, 500, {.timeouts = 1, .writes = 1, .reads = 1}},
    {Bug::JointUnion, R"("members": 3, "pre_vote": false, "check_quorum": false, "spares": ["S2", "S3"])",
     R"({"at_ms": 1, "do": "timeout", "node": "S1"},
        {"at_ms": 100, "do": "reconfigure", "add": ["S2", "S3"], "remove": ["S1"], "transition": "explicit"})",
     500, kOneElection},
    {Bug::ConfChangesInFlight,
     kThree,
     R"({"at_ms": 1, "do": "timeout", "node": "S1"},
        {"at_ms": 500, "do": "reconfigure", "remove": ["S2"]}, {"at_ms": 500, "do": "reconfigure", "remove": ["S3"]})",
     500,
     {.timeouts = 1, .writes = 1}},
    {Bug::AppliedIndexApart,
     R"("members": 2, "pre_vote": false, "check_quorum": false, "snapshot_entries": 2)",
     kLed,
     500,
     {.timeouts = 0, .writes = 2, .crashes = 1}},
    {Bug::VoteKept, kTwo, kLed, 500, kOneElection, kPrevents, "S2.role == leader"},
    {Bug::EqualLogRefused, kTwo, "", 0, kOneElection, kPrevents, "leaders == 1"},
    {Bug::OwnNotDurable, kTwoSlowDisks, "", 0, kOneElection},
    {Bug::ConflictKept,
     R"("members": 2, "pre_vote": false, "check_quorum": false, "logs": {"S1": [1, 1], "S2": [1, 2]})", "",
     0, kOneElection},
    {Bug::CommitNotClamped,
     R"("members": 3, "pre_vote": false, "check_quorum": false, "logs": {"S1": [2], "S2": [2], "S3": [1, 1]})",
     "",
     0,
     {.timeouts = 1, .heartbeats = 1, .writes = 0, .drops = 1}},
    {Bug::MatchFromHint,
     kUnlike,
     "",
     0,
     {.timeouts = 1, .heartbeats = 1, .writes = 0},
     kPrevents,
     "S2.last_term == 4"},
    {Bug::StaleAnswerCounts,
     R"("members": 3, "pre_vote": false, "check_quorum": false, "sync_min_us": 1000)",
     kLed,
     500,
     {.timeouts = 1, .writes = 1, .crashes = 1, .drops = 1}},
    {Bug::ProbeStaysPut,
     kUnlike,
     "",
     0,
     {.timeouts = 1, .heartbeats = 1, .writes = 0},
     kPrevents,
     "S2.last_term == 4"},
    {Bug::WindowNotFreed,
     R"("members": 2, "pre_vote": false, "check_quorum": false, "max_inflight_msgs": 1)",
     kLed,
     500,
     {.timeouts = 0, .heartbeats = 1, .writes = 2},
     kPrevents,
     "S2.last == 3"},
    {Bug::PreVoteRaisesTerm, R"("members": 2, "check_quorum": false)", "", 0, kOneElection, kReaches,
     "S1.term > S2.term and S2.role == pre_candidate"},
    {Bug::PreVoteNotTold, R"("members": 2, "check_quorum": false)",
     R"({"at_ms": 1, "do": "timeout", "node": "S2"}, {"at_ms": 200, "do": "timeout", "node": "S2"},
        {"when": {"message_sent": {"type": "MsgVote"}}, "do": "drop"},
        {"when": {"message_sent": {"type": "MsgVote", "nth": 2}}, "do": "drop"})",
     500, kOneElection, kPrevents, "S1.term == 2"},
    {Bug::VoteInsideLease, R"("members": 2, "pre_vote": false)", kLed, 500, kOneElection, kReaches,
     "S2.role == leader"},
    {Bug::NoOwnEntry,
     R"("members": 2, "pre_vote": false, "check_quorum": false, "logs": {"S1": [1]})",
     "",
     0,
     {.timeouts = 1, .heartbeats = 1, .writes = 0},
     kPrevents,
     "S1.commit >= 1"},
    {Bug::CampaignBeforeSync, kTwoSlowDisks, "", 0, kOneElection},
};
static_assert(std::size(kSearches) == raft::kBugCount);

}  // namespace

const BugSearch& search_for(Bug bug) {
  const BugSearch& row = kSearches[static_cast<std::size_t>(bug)];
  CHECK(row.bug == bug, "the searches are not in the order of the bugs");
  return row;
}

lab::Scenario scenario_of(const BugSearch& search, bool with_bug) {
  // No timer runs out in an opening.
  const std::string json =
      base::text(R"({"raftarium": )", sim::kNewestVersion,
                 R"(, "title": "T", "duration_ms": 1000, "actions": [)", search.actions,
                 R"(], "cluster": {"election_ticks": 200, "heartbeat_ticks": 100, )", search.cluster, "}}");
  lab::Scenario scenario =
      lab::parse_scenario(base::text(raft::describe(search.bug), ".json"), json).value();
  if (with_bug) scenario.cluster.bugs.insert(search.bug);
  return scenario;
}

}  // namespace raftarium::hunt
