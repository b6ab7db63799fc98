#pragma once
// The cards of a game: what the player's server knows, what it is asked, and what Raft would have done.

#include <cstddef>
#include <optional>

#include "classroom/game/game.h"
#include "viz/actions/chrome.h"

namespace raftarium::viz {

// Between two decisions: the server's state and the end of its log.
Card state_card(const sim::World& world, raft::NodeId player);
// With the answers that are chosen so far.
Card decision_card(const classroom::DecisionPoint& point, const sim::Choice& choice,
                   const sim::Names& names);
// Marks the answers of a decision_card(), and explains them.
void add_verdict(const classroom::DecisionPoint& point, const sim::Choice& choice,
                 const sim::WorldConfig& cluster, Card& card);
// `choice` after a click on Card::choices[index].
sim::Choice with_answer(const classroom::DecisionPoint& point, sim::Choice choice, std::size_t index);

// Names the rules that were missed. Its choices lead to their lessons, in the order of classroom::missed_rules().
Card summary_card(const std::vector<classroom::PlayedPoint>& played);
std::size_t right_decisions(const std::vector<classroom::PlayedPoint>& played);

}  // namespace raftarium::viz
