#pragma once
// Attack: a line of moves in the reader's turn of a round (lab::Puzzle), played from the prepared position.
//
// Time stands still between the moves. After each one it runs for the puzzle's `wait`, and after the last one to the
// end of the scenario. It stops as soon as the goal is reached.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "base/function_ref.h"
#include "classroom/answer_run.h"

namespace raftarium::classroom {

struct Attack {
  lab::Moves moves;
  // The steps of the puzzle's setup, and then one for each consequence of the moves.
  lab::AnswerVariant variant;
  AnswerRun run;
  std::vector<std::size_t> first_steps{};  // of each move
  lab::Moves next{};                       // that are possible now; empty if the attack is over
  bool wins = false;
  std::string failure{};  // why it has failed; empty unless it is over without winning
};

// REQUIRES for all functions here: the answer's run has a puzzle.
//
// The error says that the setup cannot be played, or that a move is not possible.
base::Result<Attack> play_attack(const lab::Answer& answer, const lab::Moves& moves);

// Plays every line to its end, until `visit` returns false. A line that wins early is not continued.
base::Status search_attacks(const lab::Answer& answer,
                            base::FunctionRef<bool(const lab::Moves&, bool wins)> visit);

// The same moves against another protocol. Those that have become impossible are left out.
struct Defence {
  lab::AnswerVariant variant;  // of `answer`, for run_of()
  bool holds = false;          // the goal is not reached
  sim::TimeUs end_us = 0;      // of the last consequence
  std::string
      unconfirmed{};        // the promised write, as "x = 7", if the client is never told that it is saved
  std::string violation{};  // of safety, in a sentence; the goal need not cover it
};
// Against the round's right option. Its steps are the puzzle's `stopped`. REQUIRES: play_attack() takes the moves.
Defence against_repair(const lab::Answer& answer, const lab::Moves& moves);
// Against the protocol that these settings make. It has no steps.
Defence against_settings(const lab::Answer& answer, const lab::Moves& moves, const std::string& settings);

// The request that the puzzle's `promise` names, or null if there is none yet.
const sim::Request* promised_write(const lab::Puzzle& puzzle, const sim::World& world);

// The round as a challenge: with the protocol that the chapter attacks at its end, but without this round's repair.
// Returns nullopt if the round has no puzzle, or no attack follows it.
std::optional<lab::Answer> as_challenge(const lab::Chapter& chapter, const lab::Answer& round);

// One line for each claim of the steps before the first move that is false.
std::vector<std::string> check_setup(const lab::Answer& answer);
// The same, and: the solution must win, most lines must not, and the repair must stop each winning one.
std::vector<std::string> check_puzzle(const lab::Answer& answer);

}  // namespace raftarium::classroom
