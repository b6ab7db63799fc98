#pragma once
// The rows of the list of moves: moves, the stretches of running clock between them, and notes. It has no layout.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "viz/actions/panel_states.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

struct MoveRow {
  enum class Kind : std::uint8_t {
    Setup,   // everything before the start
    Start,   // the line at which a replay starts
    Clock,   // a stretch of running clock
    Line,    // of the story, in an unfolded stretch
    Move,    // `index` is in MoveList::moves
    Action,  // in an unfolded move; `index` is in MoveList::order
    Note,    // `index` is in MoveList::notes
    NewNote,
  };
  Kind kind = Kind::Move;
  std::size_t index = 0;
  std::optional<lab::Position> position{};  // at its end; nullopt while that is not known
  lab::Position from{};                     // of a stretch
  std::string words{};                      // of a line, and the outcome of a move with several actions
  bool is_unfolded = false;
};

// `end_us`: how far the branch has been simulated. `first`: none, or the first rows up to that of a folded
// move with a position. REQUIRES: the frame has moves.
std::vector<MoveRow> rows_of_moves(const Frame& frame, const MovesView& view, std::int64_t end_us,
                                   std::vector<MoveRow> first = {});
// What MovesView::unfolded has for the row.
std::int64_t fold_key(const MoveRow& row);
// The line that matters most between two positions; empty if none does.
std::string outcome_between(const Frame& frame, const lab::Position& from, const lab::Position& to);

}  // namespace raftarium::viz
