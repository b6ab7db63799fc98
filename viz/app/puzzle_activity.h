#pragma once
// PuzzleActivity: a round in which the reader causes the failure. Their moves, with the consequences, take the place of
// the round's steps. The right option then meets the same moves.
//
// As a challenge, it has the finished protocol without the round's repair, and no choice.

#include <optional>
#include <string>

#include "classroom/attack.h"
#include "viz/app/round_activity.h"

namespace raftarium::viz {

class PuzzleActivity : public RoundActivity {
 public:
  // `played`: the card's answer, or its challenge. REQUIRES: classroom::play_attack() takes it without moves.
  PuzzleActivity(Workbench& bench, StudentWork& work, const Host& host, const AnswerCard& card,
                 lab::Answer played);

  void begin() override;
  void next() override;  // at the reader's turn, it shows the solution
  void back() override;  // and this takes back a move
  void hint() override;
  bool takes_command(const sim::Command& command) override;
  void begin_picture(double real_s) override;
  void follow() override;
  std::size_t step() const override { return is_challenge_ ? 0 : RoundActivity::step(); }
  std::string position_in_link() const override;

 private:
  Card make_card() const override;
  void arrive() override;
  void show_step() override;
  void play_on() override;
  bool plays_by_itself() const override;
  classroom::AnswerRun run_of_variant(std::size_t variant) const override;

  const lab::Puzzle& puzzle() const { return *played_.run->puzzle; }
  std::size_t position_step() const { return puzzle().setup.steps.size() - 1; }
  bool is_in_turn() const;  // at the position, or after it
  bool waits_for_move() const;
  bool has_won() const;
  std::size_t moves_seen() const;
  std::optional<lab::Move> move_of(const sim::Command& command) const;
  // Returns false, and says why, if a move is not possible.
  bool set_moves(const lab::Moves& moves);
  void stand_at_end();
  void show_solution();
  void describe_turn(Card& card) const;

  lab::Answer played_;
  bool is_challenge_;
  lab::Moves dare_;  // the attack of whoever has shared the challenge
  classroom::Attack attack_;
  std::optional<std::size_t> hint_;  // the one that is shown
  std::size_t hints_seen_ = 0;
  bool is_shown_ = false;           // the reader has not found the attack
  std::size_t searched_lines_ = 0;  // 0 unless the search has found it
};

}  // namespace raftarium::viz
