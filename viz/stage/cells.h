#pragma once
// The small parts of a server's state. They look the same in the ring, in the rows and in the Logs tab.

#include <initializer_list>
#include <span>

#include "viz/drawing/ui.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {

inline constexpr float kCellCorner = 5;

// A cell has three looks. Dashed: not committed. A solid outline with a tint: committed. Filled: its server knows that.
// `size`: of its type; 0: no text, for a cell that is partly out of view.
void draw_cell(Ui& ui, const EntryView& entry, const Rect& cell, float size);
inline EntryView without_term(EntryView entry) {
  entry.shows_term = false;
  return entry;
}
// An entry that its log has lost, struck out. It is red if it was committed.
void draw_lost_cell(Ui& ui, const EntryView& entry, const Rect& cell, float size);
// The place of a committed entry that a log should have.
void draw_missing_cell(Ui& ui, const EntryView& entry, const Rect& cell, float size);
// Only the text, the term and the mark of a retry.
void write_cell(Ui& ui, const EntryView& entry, const Rect& cell, float size, Rgb color);

// The first of the texts that fits; empty if none does.
Words first_that_fits(const Pen& pen, std::initializer_list<Words> texts, float width);
// An animation's progress, 0..1, with a slow start and a slow end.
constexpr float eased(float share) { return share * share * (3 - 2 * share); }

// A stack of cells, without words.
void draw_snapshot_shape(Ui& ui, const Rect& block);
// The server's snapshot that replaces the log through `index`, with its state. It is dashed until it is synced.
void draw_snapshot_block(Ui& ui, const MemberView& member, raft::Index index, const Rect& block, float size,
                         bool is_synced = true);

// Only a simulation knows the values in a state machine, and a player knows only their own.
inline bool knows_values(const Frame& frame, const MemberView& member) {
  return frame.cluster != nullptr && member.known.last_index;
}
// "x=2 y=5", or "y=5 …" if only the one that was written last fits. REQUIRES: there is a value.
Words newest_values(const std::vector<kv::KeyValue>& store, const Pen& pen, float width);

// The frame around something that a decision or a violation is about, `out` px away from it.
void draw_spotlight(Ui& ui, const Rect& around, Rgb color, float out);
void draw_cell_mark(Ui& ui, const CellMark& mark, const Rect& cells, float out);
inline std::span<const CellMark> marks_of(const DecisionMark* decision) {
  return decision != nullptr ? std::span(decision->cells) : std::span<const CellMark>();
}
// Null unless the decision has changed this server.
inline const DecisionMark::Change* change_of(const DecisionMark* decision, raft::NodeId server) {
  return decision != nullptr && decision->server == server && decision->change ? &*decision->change
                                                                               : nullptr;
}

// Mixes everything that is drawn during its lifetime with the ground. `strength`: 1 changes nothing.
class Faded {
 public:
  Faded(Ui& ui, float strength) : ui_(ui), first_(ui.list()->VtxBuffer.Size), strength_(strength) {}
  Faded(const Faded&) = delete;
  Faded& operator=(const Faded&) = delete;
  ~Faded();

 private:
  Ui& ui_;
  int first_;
  float strength_;
};
// Moves everything that is drawn during its lifetime down by `by` px.
class Lowered {
 public:
  Lowered(Ui& ui, float by) : ui_(ui), first_(ui.list()->VtxBuffer.Size), by_(by) {}
  Lowered(const Lowered&) = delete;
  Lowered& operator=(const Lowered&) = delete;
  ~Lowered();

 private:
  Ui& ui_;
  int first_;
  float by_;
};
// 0..1 while a server that has restarted refills its memory from its disk.
float refill_of(Ui& ui, const MemberView& member);
inline constexpr float kSteppedBack = 0.62F;

}  // namespace raftarium::viz
