#include "viz/stage/side_layout.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <span>

namespace raftarium::viz {
namespace {

// In px.
constexpr float kLowPlate = 30;  // height of a plate
constexpr float kMinWidthWithNotes = 180;
constexpr float kMinHeightWithHeading = 150;
constexpr float kHeading = 20;
constexpr float kClientWidth = 150;

// A box's share of a row's width, or of the height. `lean`: how much more a large side gets, from 0 to 1.
float weight_of(std::size_t servers, float lean) { return 1 + lean * static_cast<float>(servers - 1); }

// Fills rows of `columns` boxes from the top.
std::vector<Rect> boxes_in_grid(const Rect& area, std::span<const std::size_t> sizes, std::size_t columns,
                                float gap, float lean) {
  std::vector<std::span<const std::size_t>> rows;
  float all_heights = 0;
  for (std::size_t first = 0; first < sizes.size(); first += columns) {
    rows.push_back(sizes.subspan(first, std::min(columns, sizes.size() - first)));
    all_heights += weight_of(std::ranges::max(rows.back()), lean);
  }
  std::vector<Rect> boxes;
  const float height = area.h - gap * static_cast<float>(rows.size() - 1);
  float y = area.y;
  for (const std::span<const std::size_t> row : rows) {
    const float own = std::floor(height * weight_of(std::ranges::max(row), lean) / all_heights);
    const float width = area.w - gap * static_cast<float>(row.size() - 1);
    float all_widths = 0;
    for (const std::size_t servers : row) all_widths += weight_of(servers, lean);
    float x = area.x;
    for (const std::size_t servers : row) {
      boxes.push_back({x, y, std::floor(width * weight_of(servers, lean) / all_widths), own});
      x = boxes.back().right() + gap;
    }
    y += own + gap;
  }
  return boxes;
}

std::optional<std::vector<Seat>> seats_in_boxes(const std::vector<Rect>& boxes,
                                                const std::vector<int>& side, Vec2 plate, float radius,
                                                bool allows_lines) {
  std::vector<Seat> seats(side.size());
  for (std::size_t box = 0; box < boxes.size(); ++box) {
    const auto servers = static_cast<std::size_t>(std::ranges::count(side, static_cast<int>(box)));
    // A tally beside a server needs width, and a high box keeps a line free for its count.
    if (plate.y > kLowPlate && boxes[box].w < kMinWidthWithNotes) return std::nullopt;
    Rect area = boxes[box];
    if (area.h >= kMinHeightWithHeading) area.cut_top(kHeading);
    const RingRoom room{
        .area = area, .plate = plate, .servers = servers, .spread = 0.4F, .may_be_flat = allows_lines};
    // Right below the clients, an arrow from them would be too short for its label.
    RingRoom aside = room;
    if (box == 0 && servers <= 2 && area.w > 2 * area.h)
      aside.area.cut_left(std::min(area.w * 0.3F, kClientWidth));
    std::vector<Seat> own = seats_in_ring(aside, radius);
    if (own.empty() && aside != room) own = seats_in_ring(room, radius);
    if (own.empty() && (allows_lines || servers == 2)) own = seats_in_line(room, radius);
    if (own.empty()) return std::nullopt;
    for (std::size_t i = 0, next = 0; i < side.size(); ++i) {
      if (side[i] == static_cast<int>(box)) seats[i] = own[next++];
    }
  }
  return seats;
}

}  // namespace

SiteLayout lay_out_sides(const RingRoom& room, const std::vector<int>& side, float gap) {
  constexpr float kMinRadius = 7;
  constexpr float kMinRadiusInRing = 17;  // below it, larger servers are worth arrows that bend
  std::vector<std::size_t> sizes(static_cast<std::size_t>(std::ranges::max(side)) + 1);
  for (const int one : side) ++sizes[static_cast<std::size_t>(one)];
  Rect area = room.area;
  area.cut_top(std::max({area.y, room.buttons.bottom(), room.client.bottom()}) - area.y);
  area = area.inset(area.w < 560 ? 4.0F : 12.0F, area.h < 300 ? 4.0F : 10.0F);
  // Boxes above each other come first, because the logs beside them split in that way.
  std::vector<std::vector<Rect>> grids;
  for (std::size_t columns = 1; columns <= sizes.size(); ++columns) {
    for (const float lean : {0.3F, 0.0F, 1.0F})
      grids.push_back(boxes_in_grid(area, sizes, columns, gap, lean));
  }
  const auto first = static_cast<int>(0.9F * room.growth * max_server_radius(room.servers, room.area));
  for (int step = first; static_cast<float>(step) >= kMinRadius; step -= 1 + step / 16) {
    const auto radius = static_cast<float>(step);
    for (const bool allows_lines : {false, true}) {
      if (allows_lines && radius > kMinRadiusInRing + 4) continue;
      for (const std::vector<Rect>& boxes : grids) {
        if (auto seats = seats_in_boxes(boxes, side, room.plate, radius, allows_lines))
          return {{radius, std::move(*seats)}, boxes, {}};
      }
    }
  }
  // The stage is tiny, so the servers may touch.
  const auto columns = static_cast<std::size_t>(std::ceil(std::sqrt(static_cast<float>(sizes.size()))));
  SiteLayout layout{
      {room.plate.y > 0 ? 0 : kMinRadius, {}}, boxes_in_grid(area, sizes, columns, gap, 1), {}};
  std::vector<float> seated(sizes.size());
  for (const int one : side) {
    const auto box = static_cast<std::size_t>(one);
    const Rect& in = layout.boxes[box];
    layout.ring.seats.push_back(
        {{in.x + in.w * (seated[box]++ + 0.5F) / static_cast<float>(sizes[box]), in.center().y}});
  }
  return layout;
}

std::vector<Border> borders_between(const std::vector<Rect>& boxes, float gap) {
  std::vector<Border> borders;
  for (std::size_t a = 0; a < boxes.size(); ++a) {
    for (std::size_t b = a + 1; b < boxes.size(); ++b) {
      const Rect beside = common(boxes[a].inset(-gap * 0.6F, 0), boxes[b].inset(-gap * 0.6F, 0));
      const Rect below = common(boxes[a].inset(0, -gap * 0.6F), boxes[b].inset(0, -gap * 0.6F));
      if (beside.empty() && below.empty()) continue;
      borders.push_back(
          {static_cast<int>(a), static_cast<int>(b),
           beside.empty() ? Polyline{{below.x, below.center().y}, {below.right(), below.center().y}}
                          : Polyline{{beside.center().x, beside.y}, {beside.center().x, beside.bottom()}}});
    }
  }
  return borders;
}

}  // namespace raftarium::viz
