#include "viz/stage/room.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>

#include "base/check.h"

namespace raftarium::viz {
namespace {

constexpr float kRoomMargin = 2;  // px between a label and its neighbours, or a line

}  // namespace

void Room::reserve(const Rect& box) {
  if (!box.empty()) boxes_.push_back(box.inset(-kRoomMargin, -kRoomMargin));
}

void Room::reserve(std::span<const Vec2> line, float cost) {
  for (std::size_t i = 1; i < line.size(); ++i) segments_.push_back({line[i - 1], line[i], cost});
}

Room::Ticket Room::wish(Wish wish) {
  wishes_.push_back(std::move(wish));
  return wishes_.size() - 1;
}

void Room::place() {
  CHECK(placed_.empty(), "the wishes have their places already");
  placed_.resize(wishes_.size());
  Passing<Ticket> order(wishes_.size());
  std::iota(order.begin(), order.end(), Ticket{0});
  std::sort(order.begin(), order.end(), [&](Ticket a, Ticket b) {
    return std::pair(wishes_[a].priority, a) < std::pair(wishes_[b].priority, b);
  });
  for (const Ticket ticket : order) {
    float best = std::numeric_limits<float>::max();
    for (const Candidate& candidate : wishes_[ticket].candidates) {
      if (candidate.cost >= best || !is_free(candidate.box)) continue;
      const float cost = candidate.cost + (wishes_[ticket].is_on_line ? 0 : cost_of_lines(candidate.box));
      if (cost >= best) continue;
      best = cost;
      placed_[ticket] = candidate;
    }
    reserve(placed_[ticket].box);
  }
}

Passing<const Wish*> Room::dropped() const {
  Passing<const Wish*> all;
  for (std::size_t i = 0; i < placed_.size(); ++i) {
    if (placed_[i].box.empty()) all.push_back(&wishes_[i]);
  }
  return all;
}

bool Room::is_free(const Rect& box) const {
  const Rect in = bounds_.inset(kRoomMargin - 0.1F, kRoomMargin - 0.1F);
  if (box.x < in.x || box.y < in.y || box.right() > in.right() || box.bottom() > in.bottom()) return false;
  const auto touches = [&](const Disc& disc) { return distance_to(disc.center, box) < disc.radius; };
  const auto overlaps = [&](const Rect& other) { return overlap(other, box); };
  return std::none_of(boxes_.begin(), boxes_.end(), overlaps) &&
         std::none_of(discs_.begin(), discs_.end(), touches);
}

Rect Room::inside(Rect box) const {
  const Rect in = bounds_.inset(kRoomMargin, kRoomMargin);
  box.x = std::max(in.x, std::min(box.x, in.right() - box.w));
  box.y = std::max(in.y, std::min(box.y, in.bottom() - box.h));
  return box;
}

float Room::cost_of_lines(const Rect& box) const {
  float cost = 0;
  for (const Segment& segment : segments_) {
    if (segment.cost > cost && part_within(segment.from, segment.to, box)) cost = segment.cost;
  }
  return cost;
}

Passing<Room::Interval> Room::hidden_parts(Vec2 from, Vec2 to) const {
  Passing<Interval> hidden;
  for (const Rect& box : boxes_) {
    if (const auto part = part_within(from, to, box)) hidden.push_back(*part);
  }
  const Vec2 way = to - from;
  const float square = dot_product(way, way);
  for (const Disc& disc : discs_) {
    const float nearest = dot_product(disc.center - from, way) / std::max(square, 1e-6F);
    const Vec2 off = from + way * nearest - disc.center;
    const float depth = disc.radius * disc.radius - dot_product(off, off);
    if (depth <= 0 || square == 0) continue;
    const float half = std::sqrt(depth / square);
    if (nearest + half > 0 && nearest - half < 1) hidden.emplace_back(nearest - half, nearest + half);
  }
  std::sort(hidden.begin(), hidden.end());
  return hidden;
}

bool Room::is_clear(std::span<const Vec2> line) const {
  for (std::size_t i = 1; i < line.size(); ++i) {
    if (!hidden_parts(line[i - 1], line[i]).empty()) return false;
  }
  return true;
}

Passing<Passing<Vec2>> Room::visible_parts(std::span<const Vec2> line) const {
  Passing<Passing<Vec2>> parts;
  bool goes_on = false;  // the last part reaches the end of the last segment
  for (std::size_t i = 1; i < line.size(); ++i) {
    Passing<Interval> hidden = hidden_parts(line[i - 1], line[i]);
    hidden.emplace_back(1, 1);
    float from = 0;
    for (const auto& [begin, end] : hidden) {
      if (begin > from) {
        if (!goes_on || from > 0) parts.emplace_back(1, mix(line[i - 1], line[i], from));
        parts.back().push_back(mix(line[i - 1], line[i], begin));
      }
      goes_on = begin == 1 && from < 1;
      from = std::max(from, end);
    }
  }
  return parts;
}

}  // namespace raftarium::viz
