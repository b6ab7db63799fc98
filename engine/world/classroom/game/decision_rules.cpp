// The rule behind each situation, and the lesson that teaches it.

#include <array>

#include "classroom/game/decision_point.h"

namespace raftarium::classroom {

namespace {

constexpr MissedRule kAdoptsTerm{"A higher term is always adopted", "elections"};
constexpr MissedRule kIgnoresOldTerm{"A message of an old term changes nothing", "elections"};
constexpr MissedRule kVotesOnce{"One vote per term", "why_each_rule"};
constexpr MissedRule kComparesLogs{"Up to date: the last term first, then the length", "figure_7"};
constexpr MissedRule kNeedsMajority{"A majority of one term's votes wins", "elections"};
constexpr MissedRule kFollowsWinner{"A candidate follows the leader of its term", "split_votes"};
constexpr MissedRule kChecksConsistency{"The consistency check needs index and term", "replication"};
constexpr MissedRule kDeletesOnConflict{"Only a conflict deletes entries", "figure_7"};
constexpr MissedRule kDeletesWhatFollows{"A conflict deletes that entry and all after it", "figure_7"};
constexpr MissedRule kCommitsWhatMatches{"A follower commits only what the leader has confirmed",
                                         "replication"};
constexpr MissedRule kStepsBack{"After a rejection, go back by one entry", "figure_7"};
constexpr MissedRule kCommitsOnMajority{"An entry needs a majority to commit", "replication"};
constexpr MissedRule kCommitsOwnTerm{"Only an entry of the current term commits by counting",
                                     "safe_writes"};

struct SituationRow {
  raft::Rule rule;
  const MissedRule* missed;
};

// In the order of Situation.
constexpr std::array<SituationRow, kSituationCount> kSituationRows{{
    {raft::Rule::HigherTerm, &kAdoptsTerm},
    {raft::Rule::VoteStaleTerm, &kIgnoresOldTerm},
    {raft::Rule::AppendStaleTerm, &kIgnoresOldTerm},
    {raft::Rule::StaleReply, &kIgnoresOldTerm},
    {raft::Rule::Vote, &kComparesLogs},
    {raft::Rule::Vote, &kVotesOnce},
    {raft::Rule::Vote, &kComparesLogs},
    {raft::Rule::Vote, &kComparesLogs},
    {raft::Rule::Vote, &kComparesLogs},
    {raft::Rule::CountVotes, &kNeedsMajority},
    {raft::Rule::CountVotes, &kNeedsMajority},
    {raft::Rule::CandidateYields, &kFollowsWinner},
    {raft::Rule::AppendConsistency, &kChecksConsistency},
    {raft::Rule::AppendConsistency, &kChecksConsistency},
    {raft::Rule::AppendConsistency, &kChecksConsistency},
    {raft::Rule::AppendConflict, &kDeletesWhatFollows},
    {raft::Rule::AppendConflict, &kDeletesOnConflict},
    {raft::Rule::AppendCommit, &kCommitsWhatMatches},
    {raft::Rule::AppendCommit, &kCommitsWhatMatches},
    {raft::Rule::AppendCommit, &kCommitsWhatMatches},
    {raft::Rule::AppendFailed, &kStepsBack},
    {raft::Rule::Commit, &kCommitsOnMajority},
    {raft::Rule::Commit, &kCommitsOnMajority},
    {raft::Rule::Commit, &kCommitsOwnTerm},
}};

}  // namespace

const MissedRule& missed_in(Situation situation) {
  return *kSituationRows.at(static_cast<std::size_t>(situation)).missed;
}

raft::Rule rule_of(Situation situation) {
  return kSituationRows.at(static_cast<std::size_t>(situation)).rule;
}

}  // namespace raftarium::classroom
