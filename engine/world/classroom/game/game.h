#pragma once
// A game is a recording whose actions include a student's decisions. Replaying it shows which of them were right.

#include <string>
#include <vector>

#include "base/function_ref.h"
#include "classroom/exercises/exercise.h"
#include "classroom/game/decision_point.h"
#include "lab/timeline/timeline.h"

namespace raftarium::classroom {

struct PlayedPoint {
  DecisionPoint point;
  sim::Choice choice;
};

// The rules that the wrong answers have missed, each once, in the order of the game.
std::vector<const MissedRule*> missed_rules(const std::vector<PlayedPoint>& decisions);

// REQUIRES: the recording has the scenario of `level`, a student's variant.
Judgement judge_game(const Exercise& level, const lab::Scenario& recording);
// Plays the level with one choice for each decision, as far as there are any.
lab::Scenario play_game(const Exercise& level, const std::vector<sim::Choice>& choices);

// Runs until the next step would be one of the player's decisions for which `is_asked` is true, and returns that.
// Returns nullopt at `until_us`, or after `most_steps`.
std::optional<DecisionPoint> run_to_decision(lab::Timeline& timeline, raft::NodeId player,
                                             sim::TimeUs until_us, std::uint64_t most_steps,
                                             base::FunctionRef<bool(const DecisionPoint&)> is_asked);

// The run so far with timed actions, in which the server does as chosen, for lab::kConsequenceRequest. Returns
// nullopt if timed actions do not lead to the same decision.
// REQUIRES: the timeline is at the decision, before or after the action that records its answer.
std::optional<lab::Scenario> with_choice_enforced(const lab::Timeline& timeline, const DecisionPoint& point,
                                                  const sim::Choice& choice);

}  // namespace raftarium::classroom
