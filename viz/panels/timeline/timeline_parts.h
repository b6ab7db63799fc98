#pragma once
// Shared by the parts of the timeline: its scale, the actions, the lanes of leaders, and the branches below them.

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "viz/frame/action_labels.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

// Moves by hand take no time, so each of their columns (lab::MoveList) gets a width of its own, which begins at its
// tick.
struct TimeScale {
  float left = 0;
  float width = 1;  // without the columns
  std::int64_t end_us = 1;
  std::shared_ptr<const lab::MoveList> moves{};  // null unless columns have a width
  float column = 0;
  friend bool operator==(const TimeScale&, const TimeScale&) = default;

  // `event`: 0 or kNoLimit if it is not known, which is before or after the moves of that time.
  float x(std::int64_t us, std::uint64_t event = 0) const;
  float playhead(std::int64_t us, std::uint64_t event) const;  // in the middle of a column
  std::int64_t time(float at) const;
  Steering seek(float at) const;
};
// Its length includes all branches and actions. It is rounded, so that the scale rarely changes while time runs.
// `other`: a second run that has to fit, or null.
TimeScale scale_of(const Frame& frame, float left, float width, const Frame* other = nullptr);

// How much of the branch the timeline shows.
struct TimeHorizon {
  std::int64_t time_us = 0;
  std::uint64_t event = raft::kNoLimit;

  bool hides_future() const { return event != raft::kNoLimit; }
};
// As far as the branch has been simulated, or only up to the present if the future is the answer to a question.
TimeHorizon horizon_of(const Frame& frame, bool hides_future);

// Who led when, in the colours of the terms, with gaps in red. A leader that is elected while an older one still leads
// gets a second lane if `area` is kTwoLanes high. Otherwise it covers most of the older one.
inline constexpr float kTwoLanes = 32;
void draw_leader_lanes(const Frame& frame, const TimeScale& scale, const TimeHorizon& horizon, Ui& ui,
                       const Rect& area);
bool leaders_overlap(const Frame& frame, const TimeHorizon& horizon);

// Draws actions, faults and violations into `band`. `grip` is the timeline's item. Returns true while a press belongs
// to one of them, and not to the playhead.
bool draw_actions(const Frame& frame, const TimeScale& scale, const TimeHorizon& horizon, const Item& grip,
                  CommandSink& commands, Ui& ui, const Rect& band);

// The name of another branch, as near to its fork as the other names allow.
struct BranchChip {
  Words name;
  Rect place;
  std::optional<float> fork;  // x; nullopt for the chip that counts the branches without one
  bool hovered = false;
};
// Chips for as many branches as fit into `row`. A click switches to a branch. Make them before the timeline, which they
// lie on.
Passing<BranchChip> branch_chips(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui,
                                 const TimeScale& scale, Rect row);
void draw_branches(const Passing<BranchChip>& chips, Ui& ui, const Rect& lanes);

}  // namespace raftarium::viz
