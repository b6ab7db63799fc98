#include "viz/drawing/geometry.h"

#include <algorithm>
#include <cmath>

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

float distance_to(Vec2 p, std::span<const Vec2> line) {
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

Rect bounds_of(const Rect& a, const Rect& b) {
  if (a.empty() || b.empty()) return a.empty() ? b : a;
  const Vec2 min{std::min(a.x, b.x), std::min(a.y, b.y)};
  return {min.x, min.y, std::max(a.right(), b.right()) - min.x, std::max(a.bottom(), b.bottom()) - min.y};
}

Vec2 nearest_in(const Rect& area, Vec2 p) {
  return {std::max(area.x, std::min(p.x, area.right())), std::max(area.y, std::min(p.y, area.bottom()))};
}

std::optional<std::pair<float, float>> part_within(Vec2 a, Vec2 b, const Rect& area) {
  if (std::max(a.x, b.x) <= area.x || std::min(a.x, b.x) >= area.right() || std::max(a.y, b.y) <= area.y ||
      std::min(a.y, b.y) >= area.bottom())
    return std::nullopt;
  std::pair<float, float> part{0, 1};
  const auto narrow = [&](float at, float step, float low, float high) {
    if (step == 0) return;
    part = {std::max(part.first, ((step > 0 ? low : high) - at) / step),
            std::min(part.second, ((step > 0 ? high : low) - at) / step)};
  };
  narrow(a.x, b.x - a.x, area.x, area.right());
  narrow(a.y, b.y - a.y, area.y, area.bottom());
  return part.first < part.second ? std::optional(part) : std::nullopt;
}

Vec2 Curve::at(float share) const {
  const Vec2 middle = mix(after_from, before_to, share);
  return mix(mix(mix(from, after_from, share), middle, share),
             mix(middle, mix(before_to, to, share), share), share);
}

Passing<Vec2> Curve::points(float begin, float end) const {
  constexpr int kPieces = 28;
  const bool is_straight =
      distance_to_segment(after_from, from, to) + distance_to_segment(before_to, from, to) < 0.5F;
  const int pieces = is_straight ? 1 : kPieces;
  Passing<Vec2> all;
  all.reserve(static_cast<std::size_t>(pieces) + 1);
  for (int i = 0; i <= pieces && begin < end; ++i)
    all.push_back(at(begin + (end - begin) * static_cast<float>(i) / static_cast<float>(pieces)));
  return all;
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
