#pragma once
// Positions of everything on the stage, and what a line drawn across it separates. Pure: no ImGui, no frame.
// Units are the interface's own pixels (CSS pixels in the page); y grows downwards.

#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "viz/drawing/words.h"

namespace raftarium::viz {

struct Vec2 {
  float x = 0;
  float y = 0;
  friend constexpr Vec2 operator+(Vec2 a, Vec2 b) { return {a.x + b.x, a.y + b.y}; }
  friend constexpr Vec2 operator-(Vec2 a, Vec2 b) { return {a.x - b.x, a.y - b.y}; }
  friend constexpr Vec2 operator*(Vec2 a, float k) { return {a.x * k, a.y * k}; }
  friend constexpr bool operator==(Vec2 a, Vec2 b) { return a.x == b.x && a.y == b.y; }
};

constexpr float dot_product(Vec2 a, Vec2 b) { return a.x * b.x + a.y * b.y; }
float length(Vec2 v);
Vec2 normalised(Vec2 v);  // zero stays zero
constexpr Vec2 left_of(Vec2 v) { return {v.y, -v.x}; }
constexpr Vec2 mix(Vec2 a, Vec2 b, float t) { return a + (b - a) * t; }

struct Rect {
  float x = 0;
  float y = 0;
  float w = 0;
  float h = 0;

  friend constexpr bool operator==(const Rect& a, const Rect& b) {
    return a.x == b.x && a.y == b.y && a.w == b.w && a.h == b.h;
  }
  constexpr float right() const { return x + w; }
  constexpr float bottom() const { return y + h; }
  constexpr Vec2 min() const { return {x, y}; }
  constexpr Vec2 max() const { return {x + w, y + h}; }
  constexpr Vec2 center() const { return {x + w / 2, y + h / 2}; }
  constexpr bool empty() const { return w <= 0 || h <= 0; }
  constexpr bool contains(Vec2 p) const { return p.x >= x && p.x < right() && p.y >= y && p.y < bottom(); }
  constexpr Rect inset(float dx, float dy) const { return {x + dx, y + dy, w - 2 * dx, h - 2 * dy}; }
  constexpr Rect moved(Vec2 by) const { return {x + by.x, y + by.y, w, h}; }
  // Takes a strip off one side and returns it.
  Rect cut_left(float width);
  Rect cut_right(float width);
  Rect cut_top(float height);
  Rect cut_bottom(float height);
};
bool overlap(const Rect& a, const Rect& b);
// The intersection; empty if the rectangles do not overlap.
Rect common(const Rect& a, const Rect& b);

// The smallest rectangle around both. An empty one does not count.
Rect bounds_of(const Rect& a, const Rect& b);
constexpr Rect box_around(Vec2 center, Vec2 size) {
  return {center.x - size.x / 2, center.y - size.y / 2, size.x, size.y};
}
Vec2 nearest_in(const Rect& area, Vec2 p);
// The shares of the segment a-b at which it enters and leaves the area. Returns nullopt if it passes by.
std::optional<std::pair<float, float>> part_within(Vec2 a, Vec2 b, const Rect& area);
inline constexpr Vec2 kNowhere{-1e6F, -1e6F};

using Polyline = std::vector<Vec2>;

// A cubic Bézier curve.
struct Curve {
  Vec2 from;
  Vec2 after_from;
  Vec2 before_to;
  Vec2 to;

  // The parabola that heads for `corner` at first, and comes from it in the end.
  static Curve through(Vec2 from, Vec2 corner, Vec2 to) {
    return {from, mix(from, corner, 2.0F / 3), mix(to, corner, 2.0F / 3), to};
  }
  Curve reversed() const { return {to, before_to, after_from, from}; }
  Vec2 at(float share) const;
  // A smooth line between two shares. It has two points if the curve is straight.
  Passing<Vec2> points(float begin = 0, float end = 1) const;
};

float distance_to_segment(Vec2 p, Vec2 a, Vec2 b);
float distance_to(Vec2 p, std::span<const Vec2> line);
float distance_to(Vec2 p, const Rect& area);  // 0 inside
bool segments_cross(Vec2 a, Vec2 b, Vec2 c, Vec2 d);
int crossings(const Polyline& line, Vec2 a, Vec2 b);
// Position on the segment a-b, 0..1, at which it first meets the line. Returns nullopt if they do not meet.
std::optional<float> first_crossing(const Polyline& line, Vec2 a, Vec2 b);

// How far the largest shape of a member reaches: a leader's halo, or a candidate's corners.
constexpr float outer_radius(float radius) { return radius * 1.34F; }

// Result of a stroke across the stage. Members are named by their position in `at`.
struct Severed {
  std::vector<std::pair<int, int>> links;  // crossed by the stroke, first < second
  std::vector<std::vector<int>> groups;    // still connected members; one group: no partition
};
// A link counts as crossed if the stroke crosses it an odd number of times. `open[i * n + j]`: the link between i and
// j carried messages both ways before. The stroke is extended by `reach` at both ends.
Severed sever(const Polyline& stroke, const std::vector<Vec2>& at, const std::vector<bool>& open,
              float reach);

// The cut between two groups of members.
struct Border {
  int group_a = 0;
  int group_b = 0;
  Polyline line;
};

}  // namespace raftarium::viz
