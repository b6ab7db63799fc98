#include "lab/telling/grounds.h"

#include <array>
#include <utility>

#include "base/text.h"

namespace raftarium::lab {
namespace {

using base::text;

std::vector<Grounds> grounds_of_vote(const raft::Decision& vote) {
  const Ballot ballot(vote);
  const Grounds logs = compare_logs(vote.peer, ballot.candidate, ballot.voter);
  const bool is_first = vote.rule == raft::Rule::Vote && ballot.voted_for == raft::kNone;
  if (ballot.is_free && vote.taken && is_first) return {{Reason::VoteFree}, logs};
  if (ballot.is_free) return {logs};
  Grounds taken{Reason::FollowsLeader};
  if (ballot.voted_for != raft::kNone && ballot.voted_for != vote.peer) {
    taken = {ballot.voted_for == vote.node ? Reason::VotedForItself : Reason::VotedForAnother, vote.node,
             ballot.voted_for};
  }
  if (ballot.is_up_to_date) return {taken};
  return {taken, logs};
}

}  // namespace

Grounds compare_logs(raft::NodeId candidate, raft::EntryId its_last, raft::EntryId voters_last) {
  using enum Reason;
  const Reason reason = its_last.term > voters_last.term ? LogLaterTerm
                        : its_last.term < voters_last.term
                            ? (its_last.index.is_zero() ? LogEmpty : LogEarlierTerm)
                        : its_last.index > voters_last.index ? LogLonger
                        : its_last.index < voters_last.index ? LogShorter
                                                             : LogEqual;
  return {reason, {}, candidate, its_last, voters_last};
}

std::vector<Grounds> grounds_of(const raft::Decision& decision) {
  using raft::Rule;
  const auto term = [&](std::size_t value) { return raft::Term(decision.values.at(value).number); };
  const raft::Index index(decision.values[0].number);
  const auto with = [&](Reason reason, raft::EntryId theirs = {}, raft::EntryId own = {}) {
    return std::vector<Grounds>{{reason, decision.node, decision.peer, theirs, own, decision.voters}};
  };
  const auto of_terms_if_taken = [&](Reason reason) {
    return decision.taken ? with(reason, {term(0), {}}, {term(1), {}}) : std::vector<Grounds>();
  };
  switch (decision.rule) {
    case Rule::HigherTerm:
      return of_terms_if_taken(Reason::HigherTerm);
    case Rule::VoteStaleTerm:
    case Rule::PreVoteStaleTerm:
    case Rule::AppendStaleTerm:
    case Rule::SnapshotStaleTerm:
      return of_terms_if_taken(Reason::StaleRequest);
    case Rule::StaleReply:
      return of_terms_if_taken(Reason::StaleReply);
    case Rule::CandidateYields:
      return of_terms_if_taken(Reason::RivalHasWon);
    case Rule::Vote:
    case Rule::PreVote:
      return grounds_of_vote(decision);
    case Rule::LeaderStickiness: {
      if (!decision.taken) return {};
      const raft::NodeId leader(decision.values[0].number);
      const Reason reason = leader == decision.node ? Reason::IsLeader
                            : leader == raft::kNone ? Reason::MayHaveLeader
                                                    : Reason::HeardFromLeader;
      return {{reason, decision.node, leader, {}, {decision.term, {}}}};
    }
    case Rule::CountVotes:
      return with(decision.taken ? Reason::Majority : Reason::TooFewVotes);
    case Rule::CountPreVotes:
      return decision.taken ? std::vector<Grounds>() : with(Reason::TooFewPreVotes);
    case Rule::AppendConsistency:
      return with(!decision.holds[0] ? Reason::EntryMissing
                  : !decision.taken  ? Reason::EntryOfOtherTerm
                  : index.is_zero()  ? Reason::NothingToMatch
                                     : Reason::EntryMatches,
                  {term(3), index}, {term(2), index});
    case Rule::Commit:
      if (decision.taken && !(decision.holds[0] && decision.holds[1])) return {};  // a changed rule
      return with(decision.taken                            ? Reason::EnoughCopies
                  : decision.holds[1] && !decision.holds[0] ? Reason::OldTermEntry
                                                            : Reason::TooFewCopies,
                  {term(1), index}, {term(2), {}});
    case Rule::CheckQuorum:
      return decision.taken ? std::vector<Grounds>() : with(Reason::NoQuorum);
    case Rule::AbortTransfer:
      return with(Reason::TransferTimedOut);
    default:
      return {};
  }
}

// This switch has no default, so a reason without words does not compile.
ReasonWords words_of(const Grounds& grounds, const sim::Names& names, Person person) {
  constexpr const char* kOneVote = "A second vote in one term could elect a second leader.";
  constexpr const char* kTermFirst = "The last term counts first.";
  constexpr const char* kWaits = "A candidate waits for more replies, for a leader or for its timer.";
  const auto form = [&](const char* third, const char* second) {
    return person == Person::Third ? third : second;
  };
  const char* const it_has = form("It has", "You have");
  const char* const its = form("its", "your");
  const auto& [reason, server, other_id, theirs, own, voters] = grounds;
  const std::string other = other_id == raft::kNone ? "" : names.of(other_id);
  const auto older_term = [&] {
    return text("The message's term ", theirs.term, " is older than ",
                person == Person::Third ? names.of(server) + "'s" : "your", " own term ", own.term, '.');
  };
  const auto lengths = [&](const char* comparison, const char* sign) {
    return text("Both logs end in term ", own.term, ", and ", other, "'s is ", comparison, ": ",
                theirs.index, sign, own.index, '.');
  };
  const auto majority = [&] { return text(voters / 2 + 1, " of ", voters, " servers."); };
  const auto too_few = [&](const char* votes) {
    return text(it_has, " no majority: ", form("it needs", "you need"), " the ", votes, " of ", majority());
  };
  const auto log_is_behind = [&] { return text("refuses: ", other, "'s log is behind"); };
  switch (reason) {
    case Reason::HigherTerm:
      return {text("The message has term ", theirs.term, ", which is higher than ", its, " own term ",
                   own.term, '.'),
              "A server that sees a higher term adopts it, clears its vote and becomes a follower (§5.1)."};
    case Reason::StaleRequest:
      return {older_term(), "The rejection tells the sender about the newer term.",
              text("rejects: old term ", theirs.term)};
    case Reason::StaleReply:
      return {older_term(), "A reply from an earlier term says nothing about the current one."};
    case Reason::VoteFree:
      return {text(form("It", "You"), " had not yet voted in this term.")};
    case Reason::VotedForItself:
      return {text(it_has, " voted for ", form("itself.", "yourself.")), kOneVote,
              "refuses: voted for itself"};
    case Reason::VotedForAnother:
      return {text(it_has, " already voted for ", other, '.'), kOneVote, "refuses: voted for " + other};
    case Reason::VoteKept:
      return {text("It still holds its vote for ", other_id == server ? "itself" : other,
                   " from an earlier term.")};
    case Reason::VoteSpent:
      return {text("It has already voted in term ", own.term, ", or knows that term's leader.")};
    case Reason::FollowsLeader:
      return {text(form("It already follows ", "You already follow "), other.empty() ? "a leader" : other,
                   " in this term."),
              "", "refuses: knows a leader"};
    case Reason::IsLeader:
      return {text("It is the leader of term ", own.term, " itself."),
              "With CheckQuorum, a leader does not let such a request disrupt it."};
    case Reason::HeardFromLeader:
      return {text("It still follows ", other, ": its election timer has not expired.")};
    case Reason::MayHaveLeader:
      return {
          "It has just started or changed its term, and waits in case a leader's lease still relies on it."};
    case Reason::LogEmpty:
      return {text(other, "'s log is empty, and ", its, " own is not."), "", log_is_behind()};
    case Reason::LogEarlierTerm:
      return {text(other, "'s log ends in term ", theirs.term, ", and ", its, " own in term ", own.term,
                   ", which is later."),
              theirs.index > own.index ? kTermFirst : "", log_is_behind()};
    case Reason::LogShorter:
      return {lengths("shorter", " < "), "", log_is_behind()};
    case Reason::LogEqual:
      return {text(form("Their", "Your"), " logs are equally up to date.")};
    case Reason::LogLonger:
      return {lengths("longer", " > ")};
    case Reason::LogLaterTerm:
      return {text(other, "'s log ends in term ", theirs.term, ", which is later than ", its, " own."),
              theirs.index < own.index ? kTermFirst : ""};
    case Reason::Majority:
      return {text("A majority has voted for ", form("it.", "you."))};
    case Reason::TooFewVotes:
      return {too_few("votes"), kWaits};
    case Reason::TooFewPreVotes:
      return {too_few("pre-votes"), kWaits};
    case Reason::RivalHasWon:
      return {text(other, " has already won term ", theirs.term, '.'),
              "Only a leader sends AppendEntries."};
    case Reason::NothingToMatch:
      return {"At index 1, there is no previous entry to check."};
    case Reason::EntryMatches:
      return {text(form("Its", "Your"), " log matches ", other, "'s through entry ", own.index, '.'),
              "Two logs that have the same term at prevLogIndex are equal up to there."};
    case Reason::EntryMissing:
      return {text(it_has, " no entry at index ", own.index, ", where the leader's message continues."),
              "The leader will try again from an earlier index.", "rejects"};
    case Reason::EntryOfOtherTerm:
      return {text(form("Its", "Your"), " entry ", own.index, " must have term ", theirs.term, ", as on ",
                   other, ", but has term ", own.term, '.'),
              "The logs differ at prevLogIndex.", "rejects"};
    case Reason::EnoughCopies:
      return {"A majority has stored it, and it is of the current term.",
              "Committing an entry commits all entries before it."};
    case Reason::TooFewCopies:
      return {"A commit takes known copies on " + majority()};
    case Reason::OldTermEntry:
      return {text("The entry has enough copies, but is of term ", theirs.term,
                   ", and the current term is ", own.term, '.'),
              "Counting copies commits only an entry of the leader's own term, as Figure 8 explains.",
              "old term: no commit"};
    case Reason::NoQuorum:
      return {"It has not heard from a majority for an election timeout (CheckQuorum)."};
    case Reason::NoQuorumSinceCheck:
      return {"It has not heard from a majority since its last check (CheckQuorum)."};
    case Reason::TransferTimedOut:
      return {"The transfer did not complete within an election timeout.", "", "gives up the transfer"};
    case Reason::TransferAbortedByHand:
      return {"It was told to give up.", "", "gives up the transfer"};
  }
  std::unreachable();
}

std::string sentences_of(std::span<const Grounds> all, const sim::Names& names, bool explains,
                         Person person) {
  std::string said;
  for (const Grounds& grounds : all) {
    const ReasonWords words = words_of(grounds, names, person);
    said += said.empty() ? words.sentence : ' ' + words.sentence;
    if (explains && *words.explanation != '\0') said += text(' ', words.explanation);
  }
  return said;
}

VoteRefusalWords words_of_vote_refusal(raft::Refusal reason, const std::string& voter, raft::Term term) {
  using enum raft::Refusal;
  if (reason == LogBehind) return {"no: your log is behind", voter + "'s log is more up to date"};
  if (reason == VotedForAnother) return {"no: already voted", voter + " has already voted in that term"};
  if (reason == LeaderLease) return {"no", voter + " has just heard from a leader"};
  if (reason == StaleTerm) return {text("no: term is ", term), voter + "'s term is higher"};
  return {};
}

std::string because(raft::Refusal refusal, Tense tense) {
  struct Row {
    raft::Refusal refusal;
    const char* present;
    const char* past;
  };
  // The core words the first three as facts, but they are only its own view. Its wording of the others is part of old
  // digests.
  static constexpr std::array<Row, 6> kRows{
      {{raft::Refusal::NoLeader, "It knows of no leader.",
        "It knew of no leader when the request arrived."},
       {raft::Refusal::NotLeader, "It takes another server for the leader.",
        "It took another server for the leader when the request arrived."},
       {raft::Refusal::NotMember, "It is not in the configuration that it knows.",
        "It was not in the configuration that it knew."},
       {raft::Refusal::LeaderTransferring, "A leadership transfer is in progress.",
        "A leadership transfer was in progress."},
       {raft::Refusal::ConfChangePending, "The previous change has not taken effect yet.",
        "The previous change had not taken effect yet."},
       {raft::Refusal::UncommittedLimit,
        "The request would exceed its limit on the size of uncommitted entries.",
        "The request would have exceeded its limit on the size of uncommitted entries."}}};
  for (const Row& row : kRows) {
    if (row.refusal == refusal) return tense == Tense::Past ? row.past : row.present;
  }
  return as_sentence(raft::describe(refusal));
}

std::string as_sentence(std::string clause) {
  if (!clause.empty() && clause.front() >= 'a' && clause.front() <= 'z')
    clause.front() = static_cast<char>(clause.front() - 'a' + 'A');
  return clause.ends_with('.') ? clause : clause + '.';
}

}  // namespace raftarium::lab
