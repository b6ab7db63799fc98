#pragma once
// The mistakes that a wrong answer in "Be the server" consists of, and what each of them teaches. A mistake either can
// only cost time, or it is dangerous: a changed rule that makes it every time then has a counterexample.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "classroom/game/decision_point.h"

namespace raftarium::classroom {

enum class MistakeKind : std::uint8_t {
  // These can only cost time.
  MissesTerm,
  GivesUp,
  LeadsLate,
  KeepsCampaigning,
  RefusesVote,
  WastesVote,
  RejectsMatch,
  CommitsLate,
  RetriesSame,
  RetriesEarlier,
  // These are dangerous.
  AgreesInOldTerm,
  LowersTerm,
  LeadsNewTerm,
  CarriesVotesOver,
  CountsOldVote,
  LeadsEarly,
  VotesTwice,
  VotesForLongerLog,
  VotesForLogBehind,
  AcceptsOldLeader,
  AcceptsGap,
  AcceptsOtherTerm,
  KeepsConflict,
  KeepsTail,
  DeletesNeedlessly,
  CommitsUnconfirmed,
  CommitsBeforeLeader,
  CountsOldReply,
  CommitsOnMinority,
  CommitsOldTerm,
};
inline constexpr std::size_t kMistakeKinds = static_cast<std::size_t>(MistakeKind::CommitsOldTerm) + 1;

struct MistakeText {
  // Why the mistake can only cost time. For a dangerous one: what the servers do under the changed rule.
  const char* says;
  const char* rule = nullptr;  // name of a lab::ChangeableRule; null if the mistake can only cost time
  const char* expression = nullptr;
  // Why the simulated server cannot make this mistake; null if it can.
  const char* limit = nullptr;
  bool is_exact = true;  // false if no rule makes this very mistake, so `expression` makes the closest one
};
const MistakeText& text_of(MistakeKind kind);
bool is_dangerous(MistakeKind kind);

// The dangerous mistakes come first, and among them those that the simulated server can make. Empty if the choice is
// right. REQUIRES: is_complete().
std::vector<MistakeKind> mistakes_in(const DecisionPoint& point, const sim::Choice& choice);

// The paper's cluster, in which every server makes this mistake whenever it can. REQUIRES: is_dangerous().
sim::WorldConfig cluster_that_makes(MistakeKind kind);

// Sentences on the facts that keep the dangerous mistakes of `choice` from doing harm. They are read from the cluster
// just after the server has done as chosen. Empty if no such fact protects against the first mistake. They prove
// nothing about later faults, so search for harm first. REQUIRES: `point` is decision_point_of(world), and
// is_complete().
std::string what_saved(const sim::World& world, const DecisionPoint& point, const sim::Choice& choice);

}  // namespace raftarium::classroom
