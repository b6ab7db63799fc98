#pragma once
// Shared by the parts of the timeline: its scale, the actions, the lanes of leaders, and the branches below them.

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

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

struct ActionTimes {
  std::shared_ptr<const std::vector<lab::ActionMark>> among;
  std::int64_t last_us = 0;
  std::vector<std::int64_t> moves_us{};  // in order
};
// A run may have thousands of actions, so they are read only when they have changed.
const ActionTimes& action_times(const Frame& frame, Ui& ui);

// A rounded length that includes all branches and actions, so that the scale rarely changes while time runs.
std::int64_t rounded_end(const Frame& frame, Ui& ui);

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
// The leaders of an instant with moves by hand stand above a bracket.
inline constexpr float kTwoLanes = 32;
struct DrawnLanes {
  float now_x;
  Rect bracket;  // the last one; may be empty
};
DrawnLanes draw_leader_lanes(const Frame& frame, const TimeScale& scale, const TimeHorizon& horizon, Ui& ui,
                             const Rect& area);
bool leaders_overlap(const Frame& frame, const TimeHorizon& horizon);

// A command in a few words: "write x=1", "partition", "crash S2".
Words command_label(const sim::Command& command, const sim::Names& names);
// The same with the server that a stand-in has hit: "crash the leader (S2)".
Words action_label(const lab::ActionMark& mark, const sim::Names& names);
// Whether the command harms the cluster. Those that may harm or repair it, such as setting a link, do not count.
bool is_fault(const sim::Command& command);

// Draws actions, faults and violations into `band`. `grip` is the timeline's item. Returns true while a press belongs
// to one of them, and not to the playhead.
bool draw_actions(const Frame& frame, const TimeScale& scale, const TimeHorizon& horizon, const Item& grip,
                  CommandSink& commands, Ui& ui, const Rect& band, const Rect& covered = {});

// The moves of the present instant. Empty unless there are several.
struct MoveStrip {
  Passing<const lab::ActionMark*> moves;
  Rect box;  // in the band of the actions, which it covers
  float words_width = 0;
};
MoveStrip move_strip(const Frame& frame, float playhead_x, const Ui& ui, const Rect& band);
// `grip`: the timeline's item, if the pointer is on the strip.
void draw_move_strip(const Frame& frame, const MoveStrip& strip, const Item& grip, CommandSink& commands,
                     Ui& ui);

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
