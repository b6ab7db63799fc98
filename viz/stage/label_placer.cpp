#include "viz/stage/label_placer.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <tuple>
#include <utility>

#include "base/check.h"

namespace raftarium::viz {
namespace {

constexpr float kLabelMargin = 2;  // px between a label and its neighbours, or a line

float area_of(const Rect& box) { return box.empty() ? 0 : box.w * box.h; }

// A label's size changes with its text, so a candidate is at the last place if most of the smaller box is shared. The
// best match is the cheapest.
float cost_after(const Rect& last, const Candidate& candidate, std::span<const Candidate> all) {
  constexpr float kSamePlace = 0.7F;
  if (last.empty() || !overlap(last, candidate.box)) return candidate.cost;
  const float shared = area_of(common(last, candidate.box));
  const float before = area_of(last);
  const float now = area_of(candidate.box);
  if (shared < kSamePlace * std::min(before, now)) return candidate.cost;
  float cost = candidate.cost;
  for (const Candidate& other : all) {
    if (other.form == candidate.form) cost = std::min(cost, other.cost);
  }
  return cost - shared / std::max(before, now);
}

}  // namespace

void LabelPlacer::reserve(const Rect& box) {
  if (!box.empty()) boxes_.push_back(box.inset(-kLabelMargin, -kLabelMargin));
}

void LabelPlacer::keep_labels_off(const Rect& box) {
  if (!box.empty()) blank_boxes_.push_back(box.inset(-kLabelMargin, -kLabelMargin));
}

void LabelPlacer::reserve(std::span<const Vec2> line, float cost) {
  for (std::size_t i = 1; i < line.size(); ++i) segments_.push_back({line[i - 1], line[i], cost});
}

LabelPlacer::Handle LabelPlacer::request(LabelRequest request) {
  requests_.push_back(std::move(request));
  return requests_.size() - 1;
}

std::optional<Rect> LabelPlacer::last_place_of(const LabelRequest& request) const {
  if (memory_ == nullptr || request.key.kind.empty()) return Rect();
  const auto found = std::ranges::find(*memory_, request.key, &LastPlace::key);
  if (found == memory_->end()) return std::nullopt;
  return found->box;
}

Candidate LabelPlacer::choose(const LabelRequest& request, const Rect& last) const {
  Candidate chosen;
  float best = std::numeric_limits<float>::max();
  for (const Candidate& candidate : request.candidates) {
    float cost = cost_after(last, candidate, request.candidates);
    if (cost >= best || !is_free(candidate.box)) continue;
    if (!request.is_on_line) cost += cost_of_lines(candidate.box);
    if (cost >= best) continue;
    best = cost;
    chosen = candidate;
  }
  return chosen;
}

void LabelPlacer::place(Priority after, const std::function<void()>& reserves) {
  CHECK(placed_.empty(), "the requests have their places already");
  placed_.resize(requests_.size());
  Passing<std::optional<Rect>> last;
  last.reserve(requests_.size());
  for (const LabelRequest& request : requests_) last.push_back(last_place_of(request));
  Passing<Handle> order(requests_.size());
  std::iota(order.begin(), order.end(), Handle{0});  // NOLINT(modernize-use-ranges): libc++ 19
  const auto rank = [&](Handle handle) {
    return std::tuple(requests_[handle].priority, !last[handle].has_value(), handle);
  };
  std::ranges::sort(order, [&](Handle a, Handle b) { return rank(a) < rank(b); });
  if (memory_ != nullptr) memory_->clear();
  bool has_reserved = !reserves;
  for (const Handle handle : order) {
    const LabelRequest& request = requests_[handle];
    if (request.priority >= after && !std::exchange(has_reserved, true)) reserves();
    placed_[handle] = choose(request, last[handle].value_or(Rect()));
    reserve(placed_[handle].box);
    if (memory_ != nullptr) memory_->push_back({request.key, request.priority, placed_[handle].box});
  }
  if (!has_reserved) reserves();
}

Passing<const LabelRequest*> LabelPlacer::dropped() const {
  Passing<const LabelRequest*> all;
  for (std::size_t i = 0; i < placed_.size(); ++i) {
    if (placed_[i].box.empty()) all.push_back(&requests_[i]);
  }
  return all;
}

bool LabelPlacer::is_free(const Rect& box) const {
  const Rect in = bounds_.inset(kLabelMargin - 0.1F, kLabelMargin - 0.1F);
  if (box.x < in.x || box.y < in.y || box.right() > in.right() || box.bottom() > in.bottom()) return false;
  const auto touches = [&](const Disc& disc) { return distance_to(disc.center, box) < disc.radius; };
  const auto overlaps = [&](const Rect& other) { return overlap(other, box); };
  return std::ranges::none_of(boxes_, overlaps) && std::ranges::none_of(blank_boxes_, overlaps) &&
         std::ranges::none_of(discs_, touches);
}

bool LabelPlacer::shows(Vec2 point) const {
  return std::ranges::none_of(boxes_, [&](const Rect& box) { return box.contains(point); }) &&
         std::ranges::none_of(discs_,
                              [&](const Disc& disc) { return length(point - disc.center) < disc.radius; });
}

Rect LabelPlacer::inside(Rect box) const {
  const Rect in = bounds_.inset(kLabelMargin, kLabelMargin);
  box.x = std::max(in.x, std::min(box.x, in.right() - box.w));
  box.y = std::max(in.y, std::min(box.y, in.bottom() - box.h));
  return box;
}

float LabelPlacer::cost_of_lines(const Rect& box) const {
  float cost = 0;
  for (const Segment& segment : segments_) {
    if (segment.cost > cost && part_within(segment.from, segment.to, box)) cost = segment.cost;
  }
  return cost;
}

Passing<LabelPlacer::Interval> LabelPlacer::hidden_parts(Vec2 from, Vec2 to) const {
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
  std::ranges::sort(hidden);
  return hidden;
}

bool LabelPlacer::is_clear(std::span<const Vec2> line) const {
  for (std::size_t i = 1; i < line.size(); ++i) {
    if (!hidden_parts(line[i - 1], line[i]).empty()) return false;
  }
  return true;
}

Passing<Passing<Vec2>> LabelPlacer::visible_parts(std::span<const Vec2> line) const {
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
