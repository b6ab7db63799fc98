#pragma once
// The ring: a seat for each server, and the walls of a partition. A server's plate, with its words and the end of its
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
  float growth = 1;  // of the servers beyond max_server_radius(), as far as they fit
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

// In the following, `group[i]` is the group of server i. REQUIRES: groups are numbered from 0, and none is empty.
//
// The largest group has no wall of its own.
int outer_group(const std::vector<int>& group);
// The seat of each server: its own, unless a wall could not enclose its group there. With two groups, as few as
// possible move.
std::vector<std::size_t> seats_in_partition(const std::vector<int>& group);

struct Wall {
  int group = 0;
  Polyline line;    // from the edge of the area to its edge
  Polyline inside;  // the outline of the group's part of the area
};
// `at` and `group` are in the order of the seats.
std::vector<Wall> walls_in_ring(const std::vector<Vec2>& at, const std::vector<int>& group, float radius,
                                const Rect& area);

}  // namespace raftarium::viz
