#include "viz/stage/ring_layout.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <numeric>
#include <ranges>

#include "base/check.h"

namespace raftarium::viz {
namespace {

using Side = Seat::Side;

constexpr float kRingMargin = 8;     // px at the edges of the area
constexpr float kMinRingRadius = 7;  // px
constexpr float kHighPlate = 60;     // px

// Places on a ring that touches all four sides of the square from -1 to 1.
std::vector<Vec2> unit_ring(std::size_t count) {
  if (count <= 2) return count == 1 ? std::vector<Vec2>(1) : std::vector<Vec2>{{-1, 0}, {1, 0}};
  std::vector<Vec2> at;
  Vec2 reach;
  for (std::size_t i = 0; i < count; ++i) {
    const float angle = 2 * std::numbers::pi_v<float> * static_cast<float>(i) / static_cast<float>(count);
    at.push_back({std::sin(angle), -std::cos(angle)});
    reach = {std::max(reach.x, at.back().x), std::max(reach.y, at.back().y)};
  }
  for (Vec2& p : at) p = {p.x / reach.x, 2 * (p.y + 1) / (reach.y + 1) - 1};
  return at;
}

// `beside`: seats that are nearer than this to the ring's middle, in height, have their plates beside them.
std::vector<Seat> seats_in(const Rect& area, const std::vector<Vec2>& ring, float radius, Vec2 plate,
                           float beside) {
  std::vector<Seat> seats;
  const Rect in = area.inset(kRingMargin, kRingMargin);
  float half_width = in.w / 2;
  float top = in.y;
  float bottom = in.bottom();
  for (const Vec2 p : ring) {
    const bool is_beside =
        ring.size() > 2 && std::fabs(p.y) < beside && (beside > 1 || std::fabs(p.x) > 0.1F);
    seats.push_back({{},
                     is_beside     ? (p.x < -0.1F ? Side::Left : Side::Right)
                     : p.y < -0.1F ? Side::Above
                                   : Side::Below});
    const Rect own = plate_of(seats.back(), radius, plate);
    const float edge = outer_radius(radius);
    if (std::fabs(p.x) > 0.1F)
      half_width =
          std::min(half_width, (in.w / 2 - std::max({edge, -own.x, own.right()})) / std::fabs(p.x));
    top = std::max(top, in.y + std::max(edge, -own.y));
    bottom = std::min(bottom, in.bottom() - std::max(edge, own.bottom()));
  }
  // Neither flat nor tall, and with room for the tallies on both sides.
  const auto count = static_cast<float>(ring.size());
  const float half_height = std::max(0.0F, std::min((bottom - top) / 2, 1.5F * half_width));
  half_width = std::min(half_width, std::max({1.4F * half_height, 1.4F * radius * count, plate.x * 0.75F}));
  for (std::size_t i = 0; i < ring.size(); ++i)
    seats[i].at = {std::round(in.center().x + ring[i].x * half_width),
                   std::round((top + bottom) / 2 + ring[i].y * half_height)};
  return seats;
}

bool fits_room(const std::vector<Seat>& seats, float radius, const RingRoom& room) {
  // Large servers leave room for a message's label between them.
  const float apart = 2 * outer_radius(radius) + std::clamp(4 * (radius - 13), 0.0F, 60.0F);
  const auto touches = [&](const Seat& seat, const Rect& box) {
    return !box.empty() &&
           (distance_to(seat.at, box) < outer_radius(radius) + 1 ||
            (room.plate.y > 0 && overlap(plate_of(seat, radius, room.plate), box.inset(-4, -2))));
  };
  for (const Seat& seat : seats) {
    const Rect plate = plate_of(seat, radius, room.plate);
    if (!room.area.contains(plate.min()) || !room.area.contains(plate.max())) return false;
    if (touches(seat, room.buttons) || touches(seat, room.client)) return false;
    for (const Seat& other : seats) {
      if (&other != &seat && (length(other.at - seat.at) < apart || touches(other, plate))) return false;
    }
  }
  return true;
}

// Cuts the corners of a line.
Polyline rounded(const Polyline& line) {
  Polyline out{line.front()};
  for (std::size_t i = 1; i < line.size(); ++i) {
    const float cut = std::min(0.25F, 24 / std::max(1.0F, length(line[i] - line[i - 1])));
    out.push_back(mix(line[i - 1], line[i], cut));
    out.push_back(mix(line[i], line[i - 1], cut));
  }
  out.push_back(line.back());
  return out;
}

// The part of a polygon within `area` (Sutherland and Hodgman).
Polyline clipped_polygon(Polyline polygon, const Rect& area) {
  for (const auto& [normal, limit] : {std::pair(Vec2{1, 0}, area.right()),
                                      {Vec2{-1, 0}, -area.x},
                                      {Vec2{0, 1}, area.bottom()},
                                      {Vec2{0, -1}, -area.y}}) {
    Polyline kept_points;
    for (std::size_t i = 0; i < polygon.size(); ++i) {
      const Vec2 next = polygon[(i + 1) % polygon.size()];
      const float here = dot_product(polygon[i], normal) - limit;
      const float there = dot_product(next, normal) - limit;
      if (here <= 0) kept_points.push_back(polygon[i]);
      if (here * there < 0) kept_points.push_back(mix(polygon[i], next, here / (here - there)));
    }
    polygon = std::move(kept_points);
  }
  return polygon;
}

// It enters the ring between two neighbours, passes the group on the inside, and leaves between two others.
Wall wall_around(const std::vector<Vec2>& at, std::size_t first, std::size_t size, float radius,
                 const Rect& area) {
  const std::size_t count = at.size();
  const auto seat = [&](std::size_t offset) { return at[(first + count + offset - 1) % count]; };
  const Vec2 entry = mix(seat(0), seat(1), 0.5F);
  const Vec2 exit = mix(seat(size), seat(size + 1), 0.5F);
  const Vec2 out_of_entry = normalised(left_of(seat(1) - seat(0)));
  const Vec2 out_of_exit = normalised(left_of(seat(size + 1) - seat(size)));
  const Vec2 outwards = count == 2 ? normalised(seat(1) - seat(0)) : normalised(left_of(exit - entry));
  const float far = area.w + area.h;
  float bulge = 0;
  for (std::size_t i = 1; i <= size; ++i)
    bulge = std::max(bulge, outer_radius(radius) + 8 - dot_product(seat(i) - entry, outwards));
  Wall wall;
  wall.line = {entry + out_of_entry * far, entry, exit, exit + out_of_exit * far};
  if (count == 2) wall.line.erase(wall.line.begin() + 1);
  if (count > 2 && bulge > 0) {
    wall.line.insert(wall.line.begin() + 2, {mix(entry, exit, 0.25F) - outwards * bulge,
                                             mix(entry, exit, 0.75F) - outwards * bulge});
  }
  wall.line = rounded(rounded(wall.line));
  wall.inside = wall.line;
  wall.inside.insert(wall.inside.end(),
                     {wall.line.back() + outwards * far, wall.line.front() + outwards * far});
  wall.inside = clipped_polygon(std::move(wall.inside), area);
  std::erase_if(wall.line, [&](Vec2 point) { return !area.contains(point); });
  if (wall.line.empty()) return wall;  // the stage is zoomed in elsewhere
  for (const auto& [end, way] :
       {std::pair(wall.line.front(), out_of_entry), {wall.line.back(), out_of_exit}}) {
    const Vec2 edge =
        end + way * (far * part_within(end, end + way * far, area).value_or(std::pair(0.0F, 0.0F)).second);
    wall.line.insert(way == out_of_entry ? wall.line.begin() : wall.line.end(), edge);
  }
  return wall;
}

// How often a group begins, on the way around the ring.
std::size_t arcs_of(int wanted, const std::vector<int>& group) {
  std::size_t arcs = 0;
  for (std::size_t i = 0; i < group.size(); ++i)
    arcs += group[i] == wanted && group[(i + 1) % group.size()] != wanted ? 1U : 0U;
  return arcs;
}

}  // namespace

Rect plate_of(const Seat& seat, float radius, Vec2 size) {
  const float away = outer_radius(radius) + 3;
  const Vec2 corner = seat.side == Side::Below   ? Vec2{-size.x / 2, away}
                      : seat.side == Side::Above ? Vec2{-size.x / 2, -away - size.y}
                      : seat.side == Side::Left  ? Vec2{-away - size.x, -size.y / 2}
                                                 : Vec2{away, -size.y / 2};
  if (size.y == 0) return {seat.at.x, seat.at.y, 0, 0};
  return {std::round(seat.at.x + corner.x), std::round(seat.at.y + corner.y), size.x, size.y};
}

float max_server_radius(std::size_t servers, const Rect& area) {
  const float side = std::sqrt(std::max(0.0F, area.w * area.h));
  return std::floor(std::clamp(side * (servers <= 3 ? 0.06F : 0.05F), 25.0F, 80.0F));
}

RingLayout lay_out_ring(const RingRoom& room) {
  CHECK(room.servers > 0, "a ring needs a server");
  const std::vector<Vec2> ring = unit_ring(room.servers);
  Rect below_buttons = room.area;
  below_buttons.cut_top(std::max({room.area.y, room.buttons.bottom(), room.client.bottom()}) - room.area.y);
  // Beside the top seat, a high plate would seem to be its neighbour's, or lie in the way of the clients.
  const bool allows_all_beside = room.plate.y <= kHighPlate || room.area.w > 2.2F * room.area.h;
  const auto first = static_cast<int>(room.growth * max_server_radius(room.servers, room.area));
  for (int radius = first; static_cast<float>(radius) >= kMinRingRadius; radius -= 1 + radius / 16) {
    const auto r = static_cast<float>(radius);
    // Plates beside the ring's flanks, or else none beside it, or more and more in a low area.
    for (const float beside : {0.7F, 0.0F, 0.95F, 2.0F}) {
      if (beside > 1 && !allows_all_beside) continue;
      for (const Rect& area : {room.area, below_buttons}) {
        std::vector<Seat> seats = seats_in(area, ring, r, room.plate, beside);
        if (fits_room(seats, r, room)) return {r, std::move(seats)};
      }
    }
  }
  return {room.plate.y > 0 ? 0 : kMinRingRadius, seats_in(below_buttons, ring, kMinRingRadius, {}, 0)};
}

int outer_group(const std::vector<int>& group) {
  const auto size_of = [&](int one) { return std::ranges::count(group, one); };
  return *std::ranges::max_element(group | std::views::reverse,
                                   [&](int a, int b) { return size_of(a) < size_of(b); });
}

std::vector<std::size_t> seats_in_partition(const std::vector<int>& group) {
  auto seats = std::views::iota(0UZ, group.size()) | std::ranges::to<std::vector>();
  const int outer = outer_group(group);
  if (std::ranges::all_of(group, [&](int one) { return one == outer || arcs_of(one, group) == 1; }))
    return seats;
  std::vector<int> arcs = group;  // the group that each seat belongs to
  std::ranges::sort(arcs);
  std::vector<int> best;
  int most_staying = -1;
  for (std::size_t turn = 0; turn < group.size(); ++turn) {
    std::ranges::rotate(arcs, arcs.begin() + 1);
    const int staying =
        std::inner_product(arcs.begin(), arcs.end(), group.begin(), 0, std::plus(), std::equal_to());
    if (staying <= most_staying) continue;
    most_staying = staying;
    best = arcs;
  }
  std::vector<bool> is_taken(group.size());
  for (std::size_t i = 0; i < group.size(); ++i) is_taken[i] = best[i] == group[i];
  for (std::size_t i = 0; i < group.size(); ++i) {
    if (best[i] == group[i]) continue;
    seats[i] = 0;
    while (is_taken[seats[i]] || best[seats[i]] != group[i]) ++seats[i];
    is_taken[seats[i]] = true;
  }
  return seats;
}

std::vector<Wall> walls_in_ring(const std::vector<Vec2>& at, const std::vector<int>& group, float radius,
                                const Rect& area) {
  std::vector<Wall> walls;
  const int outer = outer_group(group);
  for (std::size_t first = 0; first < at.size(); ++first) {
    const int own = group[first];
    if (own == outer || group[(first + at.size() - 1) % at.size()] == own) continue;
    const auto size = static_cast<std::size_t>(std::ranges::count(group, own));
    walls.push_back(wall_around(at, first, size, radius, area));
    walls.back().group = own;
  }
  return walls;
}

}  // namespace raftarium::viz
