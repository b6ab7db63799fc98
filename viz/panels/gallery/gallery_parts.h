#pragma once
// The parts that the gallery and an assignment share. Private to viz/panels.

#include <cstddef>

#include "viz/panels/panels.h"

namespace raftarium::viz {

inline constexpr float kTileGap = 8;

// A tile shows a scenario, a task or a stored session: a picture, the title and one line.
struct TileState {
  std::size_t number = 0;   // shown in the badge of a task; 0: its icon
  bool is_current = false;  // it is open, or chosen for a new assignment
  bool is_chosen = false;   // for a new assignment
  bool is_done = false;
  bool is_late = false;     // see Chrome::late
  bool is_next = false;     // the first unfinished task of an assignment
  bool names_kind = false;  // says "Lesson" or "Exercise" if there is room
};
Words tile_name(const ScenarioInfo& info);  // of its region
float tile_height(const ScenarioInfo& info, const Ui& ui, float width);
Item draw_tile(const ScenarioInfo& info, const TileState& state, Ui& ui, const Rect& area);
// Fills a square of any size.
void draw_miniature(const Miniature& picture, Ui& ui, const Rect& area);

// Returns the task that was chosen, or null. REQUIRES: Chrome::set.
const ScenarioInfo* draw_assignment(const Chrome& chrome, Selection& selection, CommandSink& commands,
                                    Ui& ui, const Rect& area);

}  // namespace raftarium::viz
