#pragma once
// VoteGrounds: why a server has granted or refused a vote or a pre-vote, as one value for all who put it into words.

#include <cstdint>

#include "raft/decision.h"

namespace raftarium::lab {

struct VoteGrounds {
  // The candidate's log, compared with the voter's (§5.4.1).
  enum class Log : std::uint8_t { Empty, EarlierTerm, Shorter, Equal, Longer, LaterTerm };

  // REQUIRES: the rule is Vote or PreVote.
  explicit VoteGrounds(const raft::Decision& vote)
      : is_free(vote.holds[0]),
        is_up_to_date(vote.holds[1]),
        voted_for(vote.values[0].number),
        candidate{raft::Term(vote.values[1].number), raft::Index(vote.values[3].number)},
        voter{raft::Term(vote.values[2].number), raft::Index(vote.values[4].number)} {}

  Log log() const {
    if (candidate.term > voter.term) return Log::LaterTerm;
    if (candidate.term < voter.term) return candidate.index.is_zero() ? Log::Empty : Log::EarlierTerm;
    if (candidate.index == voter.index) return Log::Equal;
    return candidate.index > voter.index ? Log::Longer : Log::Shorter;
  }

  bool is_free;  // the vote, for this candidate
  bool is_up_to_date;
  raft::NodeId voted_for;   // before the request
  raft::EntryId candidate;  // its last entry
  raft::EntryId voter;
};

}  // namespace raftarium::lab
