#pragma once
// DecisionPoint: a message that a student handles in a server's place. The right answer is what the core does with it,
// on a copy of the world.
//
//   if (const auto point = decision_point_of(timeline.world(), player)) {   // before each step
//     ...                                                                   // show point->prompts, and get a choice
//     timeline.act(recorded(*point, choice));
//   }

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "raft/decision.h"
#include "sim/world.h"

namespace raftarium::classroom {

// Why an answer is the right one.
enum class Situation : std::uint8_t {
  HigherTerm,
  StaleVoteRequest,
  StaleAppend,
  StaleReply,
  VoteFree,
  VoteTaken,
  ShorterButNewer,
  LongerButOlder,
  LogBehind,
  Wins,
  TooFewVotes,
  Yields,
  Matches,
  Gap,
  OtherTerm,
  Conflict,
  NoConflict,
  CommitFollows,
  CommitBounded,
  CommitStays,
  StepBack,
  Commits,
  TooFewCopies,
  OldTerm,
};
inline constexpr std::size_t kSituationCount = static_cast<std::size_t>(Situation::OldTerm) + 1;

// What a student who errs in a situation has missed. Several situations share one.
struct MissedRule {
  const char* name;    // "The last term counts before the length"
  const char* lesson;  // a built-in one
};
const MissedRule& missed_in(Situation situation);
// The rule by which the core decides there.
raft::Rule rule_of(Situation situation);

// One question of a decision.
struct Prompt {
  struct Option {
    std::int64_t value = 0;
    std::string label;
  };
  std::int64_t sim::Choice::* field = nullptr;
  const char* label = "";  // "Your vote"
  std::vector<Option> options;
  // The rest means nothing if the right answer makes this question needless.
  Situation situation = Situation::HigherTerm;
  std::string instead{};  // "Raft would reject this request."
  std::string because{};
};

inline constexpr std::uint64_t kShownEntries = 10;  // of a log; they fit a phone

struct DecisionPoint {
  enum class Kind : std::uint8_t { VoteRequest, VoteReply, Append, AppendReply };
  Kind kind = Kind::VoteRequest;
  std::uint64_t id = 0;  // of the message in flight
  sim::TimeUs arrives_us = 0;
  raft::Message message{};
  raft::Status before{};  // of the player
  // The part of the player's log that matters.
  raft::Index first_shown{};
  std::vector<raft::Term> log{};
  raft::Index unconfirmed{};  // Append: the player's first entry that the request does not confirm
  raft::Index on_majority{};  // AppendReply: the last entry on a majority, if this reply counts
  std::vector<Prompt> prompts{};
  sim::Choice right{};
};

// Why nobody can play a server of this cluster, as a sentence. Empty if one can.
std::string why_unplayable(const sim::WorldConfig& cluster);

// The decision that the world's next step would take. Returns nullopt if no message reaches `player` in that step, if
// the message is routine, or if Figure 2 alone does not say what to do with it. REQUIRES: why_unplayable() is empty.
std::optional<DecisionPoint> decision_point_of(const sim::World& world, raft::NodeId player);
// True if nothing new is asked, as by a heartbeat that comes again.
bool repeats(const DecisionPoint& point, const DecisionPoint& earlier);

// False if earlier answers make the question needless: a server that rejects entries deletes none.
bool applies(const DecisionPoint& point, const Prompt& prompt, const sim::Choice& choice);
bool is_complete(const DecisionPoint& point, const sim::Choice& choice);
// The first question that is answered wrongly or not at all. Returns null if the choice is right.
const Prompt* first_mistake(const DecisionPoint& point, const sim::Choice& choice);
// The question that teaches most, to explain a right answer.
const Prompt& main_prompt(const DecisionPoint& point);

// The action that records a choice with its verdict. It has no effect.
sim::Command recorded(const DecisionPoint& point, const sim::Choice& choice);
// The action that makes the server do as chosen.
sim::Command enforced(const DecisionPoint& point, const sim::Choice& choice);
// What the server then does, in the fields of the decision's prompts. It never lowers its term or its commitIndex, so
// this may differ from `choice`. REQUIRES: `point` is decision_point_of(world).
sim::Choice outcome_of(const sim::World& world, const DecisionPoint& point, const sim::Choice& choice);

}  // namespace raftarium::classroom
