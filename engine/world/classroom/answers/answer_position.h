#pragma once
// AnswerPosition: where a reader is in an answer or a round, and what they have done there. It is all the state that
// the player has, and a link expresses all of it, so a reload, the browser's Back and a return from the laboratory
// lead to the same card.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "base/result.h"
#include "classroom/answers/chapter.h"
#include "lab/scenario/link_parts.h"

namespace raftarium::classroom {

inline constexpr std::size_t kMaxMovesOnOpenBoard = 2000;

struct AnswerPosition {
  enum class Solver : std::uint8_t { Unknown, Reader, ShowMe };

  std::size_t variant = 0;  // "&without", "&position=3"
  // "&step=2", counted from 0. nullopt: a round's opening, the end of `moves`, or else the run plays from its start.
  std::optional<std::size_t> step{};

  // Only in a round with a puzzle.
  std::optional<lab::Moves>
      moves{};                 // "&moves=crash.S1"; nullopt: at the opening, or in the chapter's own steps
  lab::Moves friends_moves{};  // "&challenge=", encoded, so that they stay hidden until Show me
  Solver solver = Solver::Unknown;    // "&solver=reader" after a winning move by hand, or "&solver=shown"
  std::optional<std::size_t> hint{};  // "&hint=1", but counted from 0: the one on the card

  // Only in a round with a choice.
  std::optional<std::size_t> first{};  // "&first=2": the first question is answered as this variant does
  std::set<std::size_t> tried{};       // "&tried=2.4": variants that the reader has seen fail

  // Only on the open board. "&off=invent-disk": the index of the switch.
  std::optional<std::size_t> off{};
  std::optional<std::size_t> on{};  // "&on=invent-disk": the moves have won while this one was off

  friend bool operator==(const AnswerPosition&, const AnswerPosition&) = default;
};

// Whether the moves are possible, and whether their run has the step, shows only in play_answer().
base::Result<AnswerPosition> position_in_link(const lab::Answer& answer, const lab::LinkParts& link);
// What a link says after "answer=ID".
std::string to_link(const lab::Answer& answer, const AnswerPosition& position);

}  // namespace raftarium::classroom
