#pragma once
// Grounds: why a server has decided as it has, as a reason with the values that it compared. words_of() is the one
// catalogue of these reasons. The stage, the story, the exports and the games only choose among its forms.

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "raft/decision.h"
#include "raft/raw_node.h"
#include "sim/world_config.h"

namespace raftarium::lab {

enum class Reason : std::uint8_t {
  // The message's term
  HigherTerm,
  StaleRequest,
  StaleReply,
  // The voter's own vote
  VoteFree,
  VotedForItself,
  VotedForAnother,
  VoteKept,   // by a bug, from an earlier term
  VoteSpent,  // it is not known on whom
  FollowsLeader,
  // A voter that ignores the request
  IsLeader,
  HeardFromLeader,
  MayHaveLeader,
  // The candidate's log, compared with the voter's (§5.4.1)
  LogEmpty,
  LogEarlierTerm,
  LogShorter,
  LogEqual,
  LogLonger,
  LogLaterTerm,
  // A candidate's count
  Majority,
  TooFewVotes,
  TooFewPreVotes,
  RivalHasWon,
  // The consistency check
  NothingToMatch,
  EntryMatches,
  EntryMissing,
  EntryOfOtherTerm,
  // A leader's count
  EnoughCopies,
  TooFewCopies,
  OldTermEntry,
  NoQuorum,
  NoQuorumSinceCheck,
  TransferTimedOut,
  TransferAbortedByHand,
};

struct Grounds {
  Reason reason{};
  raft::NodeId server{};  // that has decided
  raft::NodeId other{};   // the sender, or the server that has its vote or leads
  // What it has compared: the message's term or entry, and its own. A term alone has no index.
  raft::EntryId theirs{};
  raft::EntryId own{};
  std::size_t voters = 0;
};
// The most telling come first. Empty if the rulebook's caption has the rule's only reason.
std::vector<Grounds> grounds_of(const raft::Decision& decision);
Grounds compare_logs(raft::NodeId candidate, raft::EntryId its_last, raft::EntryId voters_last);

// The games address the player as the server.
enum class Person : std::uint8_t { Third, Second };

struct ReasonWords {
  std::string sentence;          // "It has already voted for S2."
  const char* explanation = "";  // why Raft has that rule; it has no values, and may be empty
  std::string tag{};             // stands at the server, if nothing else would show its decision
};
ReasonWords words_of(const Grounds& grounds, const sim::Names& names, Person person = Person::Third);
// Their sentences, and if `explains`, after each its explanation.
std::string sentences_of(std::span<const Grounds> all, const sim::Names& names, bool explains = false,
                         Person person = Person::Third);

// The shortest forms, for those who know only how the core has classified a refused vote. Both are empty if votes are
// never refused for this reason.
struct VoteRefusalWords {
  std::string label;   // on the reply
  std::string clause;  // "S2 has already voted in that term"
};
VoteRefusalWords words_of_vote_refusal(raft::Refusal reason, const std::string& voter,
                                       raft::Term term = {});

enum class Tense : bool { Present, Past };
// Explains any other refusal in a sentence.
std::string because(raft::Refusal refusal, Tense tense = Tense::Present);
// "the link is cut" becomes "The link is cut."
std::string as_sentence(std::string clause);

// The values of a decision by Rule::Vote or Rule::PreVote.
struct Ballot {
  explicit Ballot(const raft::Decision& vote)
      : is_free(vote.holds[0]),
        is_up_to_date(vote.holds[1]),
        voted_for(vote.values[0].number),
        candidate{raft::Term(vote.values[1].number), raft::Index(vote.values[3].number)},
        voter{raft::Term(vote.values[2].number), raft::Index(vote.values[4].number)} {}

  bool is_free;  // the vote, for this candidate
  bool is_up_to_date;
  raft::NodeId voted_for;   // before the request
  raft::EntryId candidate;  // its last entry
  raft::EntryId voter;
};

}  // namespace raftarium::lab
