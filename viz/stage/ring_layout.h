#pragma once
// The ring: a seat for each server. A server's plate, with its words and the end of its
// log, lies on the outside of the ring, where no message passes. Pure.

#include <cstdint>
#include <vector>

#include "viz/drawing/geometry.h"

namespace raftarium::viz {

struct Seat {
  Vec2 at;
  enum class Side : std::uint8_t { Below, Above, Left, Right } side = Side::Below;  // of its plate
};

struct RingRoom {
  Rect area;
  Rect buttons{};  // these two lie at its top, and stay free
  Rect client{};
  Vec2 plate{};
  std::size_t servers = 0;
  float growth = 1;         // of the servers beyond max_server_radius(), as far as they fit
  float spread = 0;         // share of the width that the ring takes at least, if it can
  bool may_be_flat = true;  // so that the line between two servers passes through a third
  friend bool operator==(const RingRoom&, const RingRoom&) = default;
};

struct RingLayout {
  float radius = 0;         // 0 if the plates do not fit
  std::vector<Seat> seats;  // clockwise from the top
};

Rect plate_of(const Seat& seat, float radius, Vec2 size);
// The largest radius that suits an area.
float max_server_radius(std::size_t servers, const Rect& area);
// Without plates, there always is a layout. REQUIRES: there is a server.
RingLayout lay_out_ring(const RingRoom& room);

// Seats for servers of this size. Empty if they or their plates do not fit.
std::vector<Seat> seats_in_ring(const RingRoom& room, float radius);
// The same side by side, or else above each other.
std::vector<Seat> seats_in_line(const RingRoom& room, float radius);

}  // namespace raftarium::viz
