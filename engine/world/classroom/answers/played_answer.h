#pragma once
// PlayedAnswer: what a position in an answer stands for. The player, videos and the check of links all get their runs
// from here, so none of them can meet a position that the others have not allowed.
//
// Invariants: `position.variant` and `position.step` exist in `spec`, and `run` has an end for each step of that
// variant. There is an attack if the position has moves, and only a winning one leads on to an option.

#include <cstddef>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "classroom/answers/answer_moves.h"
#include "classroom/answers/answer_position.h"
#include "classroom/open_board/puzzle.h"

namespace raftarium::classroom {

struct PlayedAnswer {
  // One button of a round's question: an option, or all those that share their answer to the first question.
  struct Option {
    std::size_t variant;  // with which it begins
    bool asks_more;
    bool has_failed;
  };

  AnswerPosition position;
  // The answer's. In a puzzle, the attack takes the place of the failure, and the right option meets the same moves.
  std::shared_ptr<const lab::AnswerRunSpec> spec;
  AnswerRun run;                   // of the position's variant
  std::optional<Attack> attack{};  // of the position's moves; at a puzzle's opening, it has none yet
  std::string rule_effect{};       // of `position.on`: see effect_of_rule()

  // Goes to another position in the same run. REQUIRES: the invariants hold there.
  void move_to(AnswerPosition to);

  AnswerStop stop() const {
    return {position.variant, position.step.value_or(first_stop(*spec, position.variant).step)};
  }
  const lab::AnswerVariant& variant() const { return spec->variants[position.variant]; }
  bool is_at_opening() const {
    return spec->is_round() && position.variant == spec->usual && !position.step;
  }
  bool is_open_board() const { return attack && puzzle().is_open(); }
  std::vector<Option> options() const;

  // These REQUIRE an attack.
  const lab::Puzzle& puzzle() const { return *spec->puzzle; }
  std::size_t prepared_step() const { return puzzle().setup.steps.size() - 1; }  // before the first move
  std::size_t last_step() const { return attack->variant.steps.size() - 1; }
  const lab::BoardSwitch* switched_off() const;  // null if all rules are on
  lab::Moves moves_so_far() const;               // up to the position's step

  // Ends the program if an invariant is broken.
  void check_invariants() const;
};

// The error says that the run cannot be played, or which part of the position does not fit it.
// `earlier`: see play_attack_in_parts(). REQUIRES: the answer has a run, and the position's variant.
lab::Resumable<base::Result<PlayedAnswer>> play_answer_in_parts(const lab::Answer& answer,
                                                                AnswerPosition position,
                                                                const Attack* earlier = nullptr);
inline base::Result<PlayedAnswer> play_answer(const lab::Answer& answer, AnswerPosition position) {
  return play_answer_in_parts(answer, std::move(position)).finish();
}

// If the position cannot be played, it falls back on its moves, and then on the start.
struct NearestAnswer {
  base::Result<PlayedAnswer> played;  // the error is that of the start
  base::Status mistake;               // of the position that was asked for
};
lab::Resumable<NearestAnswer> play_nearest(const lab::Answer& answer, AnswerPosition position);

}  // namespace raftarium::classroom
