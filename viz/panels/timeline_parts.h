#pragma once
// Shared by the parts of the timeline: its scale, and the branches as lines below the rail.

#include <algorithm>
#include <cstdint>

#include "viz/panels/panels.h"

namespace raftarium::viz {

struct TimeScale {
  float left = 0;
  float width = 1;
  std::int64_t end_us = 1;
  friend bool operator==(const TimeScale&, const TimeScale&) = default;

  float x(std::int64_t us) const {
    return left + width * static_cast<float>(static_cast<double>(us) / static_cast<double>(end_us));
  }
  std::int64_t time(float at) const {
    const double share = std::clamp((at - left) / width, 0.0F, 1.0F);
    return static_cast<std::int64_t>(share * static_cast<double>(end_us));
  }
};

// A rounded length that includes all branches and actions, so that the scale rarely changes while time runs.
std::int64_t rounded_end(const Frame& frame);

// Draws a mark as on the rail, but without a time.
void draw_mark_sign(Ui& ui, lab::Mark::Kind kind, Vec2 at);

// An action in a few words: "write x=1", "partition", "crash S2", "crash whoever leads then (S2)".
Words action_label(const lab::ActionMark& mark, const sim::Names& names);

// Draws the frame's actions above the rail. `grip` is the timeline's item. Returns true while a press belongs to an
// action, and not to the playhead.
bool draw_actions(const Frame& frame, const TimeScale& scale, const Item& grip, CommandSink& commands,
                  Ui& ui, const Rect& area, float rail);

// The line of another branch, below the rail.
struct BranchLine {
  const lab::BranchView* branch;
  float from, bend, to, y;
  Item item;
};

// The other branches by importance: first the ancestors of the current one, nearest first, then the newest.
Passing<const lab::BranchView*> other_branches(const Frame& frame);
// Lines for as many of `others` as fit. A click on a line switches to its branch. Make them before the timeline,
// which they lie on.
Passing<BranchLine> branch_lines(const Frame& frame, const Passing<const lab::BranchView*>& others,
                                 CommandSink& commands, Ui& ui, const TimeScale& scale, const Rect& area,
                                 float rail);
void draw_branches(const Passing<BranchLine>& lines, Ui& ui, const Rect& area, float rail);
// The number of branches without a line, as "+3", ending at `right`. A click lists all branches.
void more_branches(std::size_t without_line, Selection& selection, Ui& ui, Vec2 right);

}  // namespace raftarium::viz
