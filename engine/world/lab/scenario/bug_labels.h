#pragma once
// The names of bug switches on the screen. Each says what servers do while the switch is on.

#include "raft/bugs.h"

namespace raftarium::lab {

constexpr const char* bug_label(raft::Bug bug) {
  using raft::Bug;
  switch (bug) {
    case Bug::AckBeforeSync:
      return "Reply before the sync has finished";
    case Bug::VoteNotPersisted:
      return "Do not write the vote to disk";
    case Bug::CampaignBeforeSync:
      return "Request votes before the sync has finished";
    case Bug::LogNotCompared:
      return "Do not compare the logs";
    case Bug::SecondVote:
      return "Vote for every candidate that asks";
    case Bug::EqualLogRefused:
      return "Reject an equally up-to-date log";
    case Bug::ConflictKept:
      return "Keep conflicting entries";
    case Bug::StaleAppendTruncates:
      return "Truncate even without a conflict";
    case Bug::CommitNotClamped:
      return "Commit beyond the last entry of the request";
    case Bug::AppliedIndexApart:
      return "Save lastApplied before the entry takes effect";
    case Bug::VoteKept:
      return "Keep votedFor in the new term";
    case Bug::VoteForgotten:
      return "Clear votedFor when stepping down";
    case Bug::LateVotesCount:
      return "Count votes of earlier terms";
    case Bug::StaleAnswerCounts:
      return "Count AppendEntries replies of earlier terms";
    case Bug::HalfIsEnough:
      return "Win with half of the votes";
    case Bug::NoOwnEntry:
      return "Append no entry on election";
    case Bug::WindowNotFreed:
      return "Never free the in-flight window";
    case Bug::ProbeStaysPut:
      return "Retry at the same index";
    case Bug::MatchFromHint:
      return "Take the hint for matchIndex";
    case Bug::OwnNotDurable:
      return "Count own entries before the sync";
    case Bug::OldTermCommits:
      return "Commit entries of earlier terms by counting";
    case Bug::PreVoteRaisesTerm:
      return "Adopt the term of a pre-vote";
    case Bug::PreVoteNotTold:
      return "Ignore a pre-vote of an earlier term";
    case Bug::VoteInsideLease:
      return "Vote although a leader is alive";
    case Bug::ReadBeforeCommit:
      return "Serve reads before the term's first commit";
    case Bug::ReadWithoutQuorum:
      return "Serve reads without confirming leadership";
    case Bug::ConfChangesInFlight:
      return "Accept several changes at once";
    case Bug::JointUnion:
      return "Count one majority of all voters";
  }
  return "";
}

}  // namespace raftarium::lab
