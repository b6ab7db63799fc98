#pragma once
// MoveList: the actions of a branch in the order in which they take place, as numbered moves with notes between them.
// A move is what one press has done, or one action of the scenario.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "lab/timeline/action_marks.h"
#include "lab/timeline/moments.h"
#include "lab/timeline/position.h"

namespace raftarium::lab {

// "An action" below is an index in `order`.
struct MoveList {
  struct Move {
    std::size_t first = 0;  // its actions
    std::size_t count = 0;
    int number = 0;        // from 1; 0 before the start
    std::size_t gist = 0;  // the last one of its actions that matter most
    std::size_t last() const { return first + count - 1; }
  };
  struct Note {
    std::size_t moment = 0;              // in the scenario's moments
    std::size_t after = 0;               // the number of actions before it
    std::optional<Position> position{};  // nullopt while it waits for its trigger
  };
  // Moves by hand take no time, so pictures with an axis of time give them columns. A move has one, or one for each
  // round of messages that it delivers.
  struct Column {
    sim::TimeUs time_us = 0;
    std::uint64_t first_event = 0;
    std::uint64_t last_event = 0;
    std::size_t move = 0;
  };

  MoveList(std::shared_ptr<const Scenario> played, std::shared_ptr<const ActionMarks> all,
           std::span<const MomentPlace> places);

  const ActionMark& action(std::size_t at) const { return (*marks)[order[at]]; }
  // The number of actions that have taken place by this event.
  std::size_t made_by(std::uint64_t event) const;
  // REQUIRES: the action exists.
  const Move& move_of(std::size_t at) const;
  // The number of the last move that has begun by this event, or 0.
  int number_at(std::uint64_t event) const;
  int last_number() const { return moves.empty() ? 0 : moves.back().number; }
  // The number of columns that have begun by this event.
  std::size_t columns_by(std::uint64_t event) const;
  // The number of columns before this time.
  std::size_t columns_before(sim::TimeUs time_us) const;
  bool has_column_at(sim::TimeUs time_us) const {
    return columns_before(time_us + 1) > columns_before(time_us);
  }
  // The column whose action has made this event, or null.
  const Column* column_at(std::uint64_t event) const;
  // REQUIRES of both: the action has a time.
  Position before(std::size_t at) const;
  Position after(std::size_t at) const;
  // Directly after the move with this number; for 0, where the first one is about to be made. Nullopt if there is no
  // such move, or if it waits for a trigger.
  std::optional<Position> after_move(int number) const;
  // The first note that stands at this position, or null.
  const Note* note_at(const Position& position) const;
  // Whether this list only has more actions at its end. Then all moves of `earlier` but its last are the same.
  bool extends(const MoveList& earlier) const;

  // "S1 → S2: x=1", "Round: 3 replies"
  std::string label_of(const Move& move) const;
  std::string outcome_of(const Move& move) const;

  std::shared_ptr<const Scenario> scenario;
  std::shared_ptr<const ActionMarks> marks;
  std::vector<std::uint32_t> order;  // indexes in `marks`
  std::vector<Move> moves;
  std::vector<Note> notes;  // in order
  std::optional<Note> start;
  std::vector<Column> columns;
  std::size_t misfits = 0;  // actions that have failed, or are skipped
  bool has_moves = false;   // see sim::is_move()
  std::size_t placed_moments = 0;

 private:
  void sort_actions();
  Note place_note(std::size_t moment, const MomentPlace& place) const;
  void group_actions();
  void add_columns();

  std::vector<std::uint64_t>
      events_;  // of each action; for one without an event, that of its neighbour or kNoLimit
};

}  // namespace raftarium::lab
