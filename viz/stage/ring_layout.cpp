#include "viz/stage/ring_layout.h"

#include <algorithm>
#include <cmath>
#include <numbers>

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
                           float beside, float spread = 0) {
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
  half_width =
      std::min(half_width,
               std::max({1.4F * half_height, 1.4F * radius * count, plate.x * 0.75F, spread * in.w / 2}));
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
    if (!room.area.inset(outer_radius(radius), outer_radius(radius)).contains(seat.at)) return false;
    if (!room.area.contains(plate.min()) || !room.area.contains(plate.max())) return false;
    if (touches(seat, room.buttons) || touches(seat, room.client)) return false;
    for (const Seat& other : seats) {
      if (&other != &seat && (length(other.at - seat.at) < apart || touches(other, plate))) return false;
    }
  }
  return true;
}

// Whether a server stands on the line between its neighbours. Rings of more than five are let off, for lack of room.
bool is_flat(const std::vector<Seat>& seats, float radius) {
  const std::size_t count = seats.size();
  for (std::size_t i = 0; count >= 3 && count <= 5 && i < count; ++i) {
    if (distance_to_segment(seats[(i + 1) % count].at, seats[i].at, seats[(i + 2) % count].at) <
        outer_radius(radius) + 6)
      return true;
  }
  return false;
}

Rect below_buttons_of(const RingRoom& room) {
  Rect below = room.area;
  below.cut_top(std::max({room.area.y, room.buttons.bottom(), room.client.bottom()}) - room.area.y);
  return below;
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

std::vector<Seat> seats_in_ring(const RingRoom& room, float radius) {
  const std::vector<Vec2> ring = unit_ring(room.servers);
  // Beside the top seat, a high plate would seem to be its neighbour's, or lie in the way of the clients.
  const bool allows_all_beside = room.plate.y <= kHighPlate || room.area.w > 2.2F * room.area.h;
  // Plates beside the ring's flanks, or else none beside it, or more and more in a low area.
  for (const float beside : {0.7F, 0.0F, 0.95F, 2.0F}) {
    if (beside > 1 && !allows_all_beside) continue;
    for (const Rect& area : {room.area, below_buttons_of(room)}) {
      std::vector<Seat> seats = seats_in(area, ring, radius, room.plate, beside, room.spread);
      if (fits_room(seats, radius, room) && (room.may_be_flat || !is_flat(seats, radius))) return seats;
    }
  }
  return {};
}

std::vector<Seat> seats_in_line(const RingRoom& room, float radius) {
  const Rect in = room.area.inset(kRingMargin / 2, kRingMargin / 2);
  const auto count = static_cast<float>(room.servers);
  const float edge = outer_radius(radius);
  const Vec2 size{std::max(2 * edge, room.plate.x), 2 * edge + (room.plate.y > 0 ? room.plate.y + 3 : 0)};
  if (size.x > in.w || size.y > in.h) return {};
  std::vector<Seat> row;
  std::vector<Seat> column;
  for (std::size_t i = 0; i < room.servers; ++i) {
    const float share = (static_cast<float>(i) + 0.5F) / count;
    row.push_back({{std::round(in.x + in.w * share), std::round(in.center().y - size.y / 2 + edge)}});
    // The first of two has its plate above it, so that no plate lies between them.
    const bool is_upper = room.servers == 2 && i == 0;
    const float middle = in.y + in.h * share;
    column.push_back(
        {{std::round(in.center().x), std::round(middle + (is_upper ? 1.0F : -1.0F) * (size.y / 2 - edge))},
         is_upper ? Side::Above : Side::Below});
  }
  if (fits_room(row, radius, room) && in.w / count >= 2 * edge) return row;
  if (fits_room(column, radius, room) && in.h / count >= size.y) return column;
  return {};
}

RingLayout lay_out_ring(const RingRoom& room) {
  CHECK(room.servers > 0, "a ring needs a server");
  const auto first = static_cast<int>(room.growth * max_server_radius(room.servers, room.area));
  for (int radius = first; static_cast<float>(radius) >= kMinRingRadius; radius -= 1 + radius / 16) {
    std::vector<Seat> seats = seats_in_ring(room, static_cast<float>(radius));
    if (!seats.empty()) return {static_cast<float>(radius), std::move(seats)};
  }
  return {room.plate.y > 0 ? 0 : kMinRingRadius,
          seats_in(below_buttons_of(room), unit_ring(room.servers), kMinRingRadius, {}, 0)};
}

}  // namespace raftarium::viz
