#pragma once
// Plays a puzzle (lab::Puzzle), which readers and chapters know as the reader's turn in a round. An attack is a
// sequence of moves from its prepared position.
//
// Time stands still between the moves. After each one it runs for the puzzle's `wait`, and after the last one to the
// end of the scenario. It stops as soon as the goal is reached. On the open board it runs until all messages have
// arrived.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/function_ref.h"
#include "classroom/answers/answer_run.h"
#include "classroom/catalog/event_budget.h"

namespace raftarium::classroom {

class Board;

struct Attack {
  lab::Moves moves;
  // The steps of the puzzle's setup, and then one for each consequence of the moves.
  lab::AnswerVariant variant;
  AnswerRun run;
  std::vector<std::size_t> first_steps{};  // of each move
  lab::Moves next{};                       // that are possible now; empty if the attack is over
  bool wins = false;
  bool is_too_long = false;              // it was given up after lab::kMaxAnswerWorldSteps events
  std::string failure{};                 // why it has failed; empty unless it is over without winning
  std::shared_ptr<const Board> board{};  // after the last move
  std::optional<std::size_t> off{};      // the switch

  // Whether those moves are these, and then more, under the same rules.
  bool leads_to(const lab::Moves& more, std::optional<std::size_t> with_off) const;
};

// REQUIRES for all functions here: the answer's run has a puzzle.
//
// The error says that the setup cannot be played, or that a move is not possible. The open board passes over such a
// move, and ends with the one that wins. `off`: the index of one of its switches. `earlier` may be null. If it leads to
// `moves`, only the new ones are played.
lab::Resumable<base::Result<Attack>> play_attack_in_parts(const lab::Answer& answer, lab::Moves moves,
                                                          std::optional<std::size_t> off,
                                                          const Attack* earlier = nullptr);
inline base::Result<Attack> play_attack(const lab::Answer& answer, const lab::Moves& moves,
                                        std::optional<std::size_t> off = {}) {
  return play_attack_in_parts(answer, moves, off).finish();
}

// On the open board: the first move that goes differently with the rule on, and what becomes of the write that the
// attack has harmed without it. It may be empty.
std::string effect_of_rule(const Attack& broken, const Attack& whole);

// Plays every attack to its end, until `visit` returns false. One that wins early is not continued. The error says that
// the budget has run out, or that an attack is too long to be judged.
enum class Rules : std::uint8_t { Broken, Repaired };
base::Status search_attacks(const lab::Answer& answer, Rules rules, EventBudget& budget,
                            base::FunctionRef<bool(const lab::Moves&, bool wins)> visit);

// The same moves against the repaired protocol. Those that have become impossible are left out.
struct Defence {
  lab::AnswerVariant variant;  // of `answer`, for run_in_parts()
  bool holds = false;          // the run has ended without reaching the goal
  std::string violation{};     // of safety, in a sentence; the goal need not cover it
  std::uint64_t events = 0;    // that were simulated to find out
  bool is_too_long = false;
};
// Against the round's right option, with the puzzle's steps `stopped`. REQUIRES: play_attack() takes the moves.
lab::Resumable<Defence> against_repair(const lab::Answer& answer, const lab::Moves& moves);

// Lists the scenario's actions that a puzzle leaves out: those after its position, and those that wait for a trigger.
std::string left_out_actions(const lab::Answer& answer, sim::TimeUs position_us);

// The request that the puzzle's `promise` names, or null if there is none yet.
const sim::Request* promised_write(const lab::Puzzle& puzzle, const sim::World& world);

}  // namespace raftarium::classroom
