#include "viz/drawing/geometry.h"

#include <algorithm>
#include <cmath>
#include <numbers>

#include "viz/drawing/words.h"

namespace raftarium::viz {

float length(Vec2 v) { return std::sqrt(v.x * v.x + v.y * v.y); }

Vec2 normalised(Vec2 v) {
  const float n = length(v);
  return n > 0 ? v * (1 / n) : Vec2{};
}

Rect Rect::cut_left(float width) {
  width = std::min(width, w);
  const Rect strip{x, y, width, h};
  x += width;
  w -= width;
  return strip;
}

Rect Rect::cut_right(float width) {
  width = std::min(width, w);
  w -= width;
  return {x + w, y, width, h};
}

Rect Rect::cut_top(float height) {
  height = std::min(height, h);
  const Rect strip{x, y, w, height};
  y += height;
  h -= height;
  return strip;
}

Rect Rect::cut_bottom(float height) {
  height = std::min(height, h);
  h -= height;
  return {x, y + h, w, height};
}

bool overlap(const Rect& a, const Rect& b) {
  return a.x < b.right() && b.x < a.right() && a.y < b.bottom() && b.y < a.bottom();
}

Rect common(const Rect& a, const Rect& b) {
  const float x = std::max(a.x, b.x);
  const float y = std::max(a.y, b.y);
  return {x, y, std::min(a.right(), b.right()) - x, std::min(a.bottom(), b.bottom()) - y};
}

namespace {

float cross_product(Vec2 a, Vec2 b) { return a.x * b.y - a.y * b.x; }

}  // namespace

float distance_to_segment(Vec2 p, Vec2 a, Vec2 b) {
  const Vec2 ab = b - a;
  const float square = dot_product(ab, ab);
  const float t = square > 0 ? std::clamp(dot_product(p - a, ab) / square, 0.0F, 1.0F) : 0;
  return length(p - mix(a, b, t));
}

float distance_to(Vec2 p, const Polyline& line) {
  float best = 1e9F;
  for (std::size_t i = 1; i < line.size(); ++i) {
    best = std::min(best, distance_to_segment(p, line[i - 1], line[i]));
  }
  return best;
}

bool segments_cross(Vec2 a, Vec2 b, Vec2 c, Vec2 d) {
  const float abc = cross_product(b - a, c - a);
  const float abd = cross_product(b - a, d - a);
  const float cda = cross_product(d - c, a - c);
  const float cdb = cross_product(d - c, b - c);
  // A start that touches counts, an end that touches does not, so that a corner on the line counts once.
  return (abc >= 0) != (abd >= 0) && (cda >= 0) != (cdb >= 0);
}

int crossings(const Polyline& line, Vec2 a, Vec2 b) {
  int count = 0;
  for (std::size_t i = 1; i < line.size(); ++i) count += segments_cross(line[i - 1], line[i], a, b);
  return count;
}

std::optional<float> first_crossing(const Polyline& line, Vec2 a, Vec2 b) {
  std::optional<float> first;
  for (std::size_t i = 1; i < line.size(); ++i) {
    const Vec2 c = line[i - 1];
    const Vec2 d = line[i];
    if (!segments_cross(a, b, c, d)) continue;
    const float along = cross_product(b - a, d - c);
    const float share = along == 0 ? 0 : cross_product(c - a, d - c) / along;
    if (!first || share < *first) first = share;
  }
  return first;
}

void spread(std::span<float> places, float from, float to, float gap) {
  if (places.empty()) return;
  const std::size_t last = places.size() - 1;
  if (last > 0) gap = std::min(gap, std::max(0.0F, to - from) / static_cast<float>(last));
  const auto gaps = [&](std::size_t count) { return static_cast<float>(count) * gap; };
  // One pass pushes places back, the other forward. The mean of both keeps the gaps.
  Passing<float> backward(places.begin(), places.end());
  for (std::size_t i = last + 1; i-- > 0;) {
    const float next = i == last ? to : backward[i + 1] - gap;
    backward[i] = std::max(std::min(backward[i], next), from + gaps(i));
  }
  float ahead = from - gap;
  for (std::size_t i = 0; i <= last; ++i) {
    ahead = std::min(std::max(places[i], ahead + gap), to - gaps(last - i));
    places[i] = (ahead + backward[i]) / 2;
  }
}

namespace {

constexpr int kCrowd = 10;  // from this number on, members are spaced evenly along the ring, not by angle

Vec2 on_unit_circle(float turn) {  // 0..1, clockwise from the top
  const float angle = (2 * turn - 0.5F) * std::numbers::pi_v<float>;
  return {std::cos(angle), std::sin(angle)};
}

// Points on the unit circle that have equal distances once it is stretched to `half_axes`.
std::vector<Vec2> evenly_along(Vec2 half_axes, int count) {
  constexpr int kPieces = 360;
  const auto point = [](int piece) { return on_unit_circle(static_cast<float>(piece) / kPieces); };
  std::vector<float> gone{0};
  for (int i = 0; i < kPieces; ++i) {
    const Vec2 step = point(i + 1) - point(i);
    gone.push_back(gone.back() + length({step.x * half_axes.x, step.y * half_axes.y}));
  }
  std::vector<Vec2> at;
  for (int i = 0; i < count; ++i) {
    const float wanted = gone.back() * static_cast<float>(i) / static_cast<float>(count);
    at.push_back(
        point(static_cast<int>(std::lower_bound(gone.begin(), gone.end(), wanted) - gone.begin())));
  }
  return at;
}

// Positions of members of radius r on a ring that fills `area`, unless that would make it too flat or too tall.
std::vector<Vec2> ring_in(int count, const Rect& area, float r) {
  if (count == 1) return {area.center()};
  const float edge = outer_radius(r) + 4;
  // Two rows of callouts fit above and below the ring if the area is high enough.
  const float for_callouts = std::clamp((area.h - 6.5F * r) * 0.25F, 0.0F, 44.0F);
  Vec2 half{std::max(0.0F, area.w / 2 - edge), std::max(0.0F, area.h / 2 - edge - for_callouts)};
  if (count == 2) {
    const bool across = half.x >= 1.5F * half.y;
    const Vec2 out = across ? Vec2{std::min(half.x, 4.5F * r), 0} : Vec2{0, std::min(half.y, 3.5F * r)};
    return {area.center() - out, area.center() + out};
  }
  const float in_a_row = 1.2F * r * static_cast<float>(count);
  half.x = std::min(half.x, std::max(half.y * (count <= 4 ? 1.8F : 2.0F), in_a_row));
  half.y = std::min(half.y, std::max(half.x * 1.3F, in_a_row * 0.8F));
  std::vector<Vec2> at;
  if (count >= kCrowd) at = evenly_along(half, count);
  for (int i = static_cast<int>(at.size()); i < count; ++i)
    at.push_back(on_unit_circle(static_cast<float>(i) / static_cast<float>(count)));
  // An odd number has no member at the bottom of the circle, so stretch it.
  Vec2 most{0, 0};
  for (const Vec2 p : at) most = {std::max(most.x, std::fabs(p.x)), std::max(most.y, p.y)};
  for (Vec2& p : at)
    p = area.center() + Vec2{p.x / most.x * half.x, (2 * (p.y + 1) / (most.y + 1) - 1) * half.y};
  return at;
}

// Smallest distance between the centres of two members.
float least_apart(const std::vector<Vec2>& at) {
  float least = 1e9F;
  for (std::size_t i = 0; i < at.size(); ++i) {
    for (std::size_t j = i + 1; j < at.size(); ++j) least = std::min(least, length(at[j] - at[i]));
  }
  return least;
}

}  // namespace

float member_radius(int count, const Rect& area) {
  constexpr float kMost = 96;
  const float share = std::sqrt(std::max(0.0F, area.w * area.h) / static_cast<float>(std::max(count, 4)));
  return member_radius(count, area, std::floor(std::clamp(share * 0.155F, kRadiusForRole, kMost)));
}

float member_radius(int count, const Rect& area, float most) {
  constexpr float kLeast = 7;
  float r = most;
  for (; r > kLeast; r -= std::ceil(r / 24)) {
    // Large members leave room for the labels of messages between them; small ones only must not touch.
    const float apart = r > kRadiusForRole ? 2.4F * r + 36 : r * (r > 24 ? 3.4F : r > 17 ? 2.6F : 2.2F);
    const bool fits = 2 * (outer_radius(r) + 4) <= std::min(area.w, area.h);
    if (fits && least_apart(ring_in(std::max(count, 1), area, r)) >= apart) break;
  }
  return r;
}

std::vector<Vec2> member_positions(int count, const Rect& area) {
  return member_positions(count, area, member_radius(count, area));
}

std::vector<Vec2> member_positions(int count, const Rect& area, float radius) {
  return count <= 0 ? std::vector<Vec2>() : ring_in(count, area, radius);
}

float distance_to(Vec2 p, const Rect& area) {
  return length({std::max({area.x - p.x, 0.0F, p.x - area.right()}),
                 std::max({area.y - p.y, 0.0F, p.y - area.bottom()})});
}

namespace {

Polyline extended(const Polyline& stroke, float reach) {
  if (stroke.size() < 2) return stroke;
  Polyline line = stroke;
  line.front() = line[0] + normalised(line[0] - line[1]) * reach;
  const std::size_t last = line.size() - 1;
  line.back() = line[last] + normalised(line[last] - line[last - 1]) * reach;
  return line;
}

// Index into a table with `count` columns.
std::size_t cell(int count, int row, int column) {
  return static_cast<std::size_t>(row) * static_cast<std::size_t>(count) + static_cast<std::size_t>(column);
}

std::vector<std::vector<int>> components(int count, const std::vector<bool>& joined) {
  std::vector<std::vector<int>> groups;
  std::vector<bool> seen(static_cast<std::size_t>(count), false);
  for (int first = 0; first < count; ++first) {
    if (seen[static_cast<std::size_t>(first)]) continue;
    std::vector<int> group{first};
    seen[static_cast<std::size_t>(first)] = true;
    for (std::size_t k = 0; k < group.size(); ++k) {
      for (int j = 0; j < count; ++j) {
        const bool reaches = joined[cell(count, group[k], j)];
        if (!reaches || seen[static_cast<std::size_t>(j)]) continue;
        seen[static_cast<std::size_t>(j)] = true;
        group.push_back(j);
      }
    }
    std::sort(group.begin(), group.end());
    groups.push_back(std::move(group));
  }
  return groups;
}

}  // namespace

Severed sever(const Polyline& stroke, const std::vector<Vec2>& at, const std::vector<bool>& open,
              float reach) {
  Severed result;
  const int count = static_cast<int>(at.size());
  const Polyline line = extended(stroke, reach);
  std::vector<bool> joined = open;
  for (int i = 0; i < count; ++i) {
    for (int j = i + 1; j < count; ++j) {
      const int crossed = crossings(line, at[static_cast<std::size_t>(i)], at[static_cast<std::size_t>(j)]);
      if (crossed % 2 == 0) continue;
      result.links.emplace_back(i, j);
      joined[cell(count, i, j)] = false;
      joined[cell(count, j, i)] = false;
    }
  }
  result.groups = components(count, joined);
  return result;
}

}  // namespace raftarium::viz
