#pragma once
// The shapes of the stage, independent of a frame: for the stage and its legend.

#include <optional>
#include <string_view>

#include "raft/raw_node.h"
#include "sim/world.h"
#include "viz/drawing/ui.h"

namespace raftarium::viz {

struct ServerShape {
  std::optional<raft::Role> role;  // nullopt: unknown
  sim::ProcessState process = sim::ProcessState::Running;
  bool learner = false;
  bool outside = false;  // not a member of the cluster
};
inline constexpr float kDiamond = 11;  // px that a candidate's corners stick out
bool has_corners(const ServerShape& shape);
void draw_server_shape(Ui& ui, const ServerShape& shape, Vec2 at, float r, Rgb color);

// The texts inside a server. Small servers have no room for the role, which their shape shows too.
struct ServerWords {
  std::string_view role;
  std::string_view name;  // long names are drawn smaller
  std::string_view term;
  Rgb role_color = 0;
  Rgb term_color = 0;
  bool leads = false;
  bool in_full = false;  // writes "term" instead of "t"
};
// `plain_r`: radius without zoom.
void draw_server_words(Ui& ui, const ServerShape& shape, const ServerWords& words, Vec2 at, float r,
                       float plain_r);

// A line from the edge of one server to the edge of another, moved to the right of its direction.
struct Lane {
  Vec2 from;
  Vec2 to;
};
Lane lane_between(Vec2 from, Vec2 to, float radius, float offset);
inline constexpr float kLaneOffset = 4;   // px between a link's middle and each direction
inline constexpr float kMessageLane = 7;  // px between a link's middle and its messages

enum class LinkLook : unsigned char { Idle, Leads, Parted };
void draw_link_line(Ui& ui, const Lane& lane, LinkLook look);
// A direction that is cut: an arrow that ends at a cross. mark_on() returns the cross's position.
void draw_stopped_arrow(Ui& ui, const Lane& lane);
Vec2 mark_on(const Lane& lane);
void draw_cut_line(Ui& ui, const Polyline& line, bool hot);

// The shape of a message.
void draw_message_shape(Ui& ui, const raft::Message& message, Vec2 at, Rgb color, bool lost);

}  // namespace raftarium::viz
