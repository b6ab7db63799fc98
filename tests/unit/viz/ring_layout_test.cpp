// The seats of the ring, and the sides of a partition.

#include "viz/stage/ring_layout.h"

#include <algorithm>
#include <string>

#include "base/prng.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/stage/side_layout.h"

namespace raftarium::viz {
namespace {

constexpr Rect kLaptopRing{0, 92, 920, 520};
constexpr Rect kPhoneRing{0, 56, 390, 350};

RingRoom room_with_buttons(const Rect& area, std::size_t servers, Vec2 plate = {}) {
  return {
      area, {area.x + 4, area.y + 6, 112, 30}, {area.right() - 120, area.y + 6, 116, 44}, plate, servers};
}

void expect_seats_apart(const RingRoom& room, const RingLayout& ring) {
  REQUIRE(ring.seats.size() == room.servers);
  const float reach = outer_radius(ring.radius);
  for (const Seat& seat : ring.seats) {
    const Rect plate = plate_of(seat, ring.radius, room.plate);
    EXPECT(room.area.inset(reach, reach).contains(seat.at));
    EXPECT((room.area.contains(plate.min()) && room.area.contains(plate.max())));
    std::vector<Rect> others{room.buttons, room.client};
    for (const Seat& other : ring.seats) {
      if (&other == &seat) continue;
      EXPECT(length(other.at - seat.at) >= 2 * ring.radius);
      others.push_back(plate_of(other, ring.radius, room.plate));
    }
    EXPECT(std::ranges::none_of(others, [&](const Rect& box) {
      return !box.empty() && (distance_to(seat.at, box) < reach || (!plate.empty() && overlap(plate, box)));
    }));
  }
}

std::vector<int> random_groups(base::Prng& prng, int servers, int groups) {
  std::vector<int> group;
  for (int i = 0; i < servers; ++i) {
    const int own = i < groups ? i : static_cast<int>(prng.between(0, groups - 1));
    group.insert(group.begin() + static_cast<std::ptrdiff_t>(prng.between(0, i)), own);
  }
  return group;
}

std::string groups_in_words(const std::vector<int>& group) {
  std::string words;
  for (const int one : group) words += std::to_string(one) + " ";
  return words;
}

}  // namespace

TEST_SUITE("ring layout") {
  TEST_CASE("1 to 15 servers and their plates stand inside, and clear of each other and of the buttons") {
    for (const Rect& area : {kLaptopRing, kPhoneRing, Rect{0, 0, 320, 238}, Rect{0, 0, 2560, 1300}}) {
      for (std::size_t servers = 1; servers <= 15; ++servers) {
        for (const Vec2 plate : {Vec2{}, Vec2{112, 18}, Vec2{200, 60}}) {
          INFO(servers, " servers, ", area.w, " px, plates of ", plate.x);
          const RingRoom room = room_with_buttons(area, servers, plate);
          const RingLayout ring = lay_out_ring(room);
          if (plate.y == 0 || (servers <= 5 && area.w >= kLaptopRing.w)) REQUIRE(ring.radius > 0);
          if (ring.radius > 0) expect_seats_apart(room, ring);
        }
      }
    }
  }

  TEST_CASE("servers never overlap, even on a low stage, and use its width") {
    for (int width = 312; width <= 892; width += 116 * static_cast<int>(test::kOneIn)) {
      for (int height = 115; height <= 330; height += 15) {
        for (std::size_t servers = 2; servers <= 15; ++servers) {
          INFO(servers, " servers in ", width, " x ", height);
          const RingRoom room{.area = {0, 0, static_cast<float>(width), static_cast<float>(height)},
                              .servers = servers};
          const RingLayout ring = lay_out_ring(room);
          expect_seats_apart(room, ring);
          if (servers == 3) EXPECT(length(ring.seats[1].at - ring.seats[0].at) >= 76);
        }
      }
    }
  }

  TEST_CASE("the first server stands on top, and the others follow clockwise") {
    const std::vector<Seat> seats = lay_out_ring({.area = kLaptopRing, .servers = 5}).seats;
    EXPECT(seats[0].at.x == doctest::Approx(kLaptopRing.center().x));
    for (std::size_t i = 1; i < 5; ++i) EXPECT(seats[0].at.y < seats[i].at.y);
    EXPECT(seats[1].at.x > seats[0].at.x);
    EXPECT(seats[4].at.x < seats[0].at.x);
  }

  TEST_CASE("servers grow with the stage") {
    const auto radius_of = [](std::size_t servers, const Rect& area) {
      return lay_out_ring(room_with_buttons(area, servers)).radius;
    };
    EXPECT(radius_of(5, kPhoneRing) >= 22);  // large enough to touch
    EXPECT(radius_of(5, kLaptopRing) >= 32);
    EXPECT(radius_of(5, {0, 0, 1920, 800}) >= 60);
    EXPECT(radius_of(15, kLaptopRing) >= 20);
  }

  TEST_CASE("each side of a partition has a box of its own, with its servers and their plates inside") {
    constexpr float kGap = 14;
    base::Prng prng(7);
    for (int round = 0; round < 400; ++round) {
      const Rect area = round % 2 == 0 ? kLaptopRing : kPhoneRing;
      const auto servers = static_cast<int>(prng.between(2, 15));
      const auto groups = static_cast<int>(round % 3 == 0 ? prng.between(2, servers) : 2);
      const std::vector<int> side = random_groups(prng, servers, groups);
      INFO(area.w, " px: ", groups_in_words(side));
      const RingRoom room = room_with_buttons(area, side.size(), round % 4 < 2 ? Vec2{} : Vec2{112, 18});
      const SiteLayout layout = lay_out_sides(room, side, kGap);
      if (room.plate.y == 0 || (servers <= 7 && area.w >= kLaptopRing.w)) REQUIRE(layout.ring.radius > 0);
      if (layout.ring.radius == 0) continue;
      REQUIRE(layout.boxes.size() == static_cast<std::size_t>(groups));
      expect_seats_apart(room, layout.ring);
      for (const Rect& box : layout.boxes) {
        EXPECT((common(box, area) == box && !overlap(box, room.client) && !overlap(box, room.buttons)));
        EXPECT(std::ranges::count_if(layout.boxes, [&](const Rect& other) {
                 return overlap(box.inset(1 - kGap, 1 - kGap), other);
               }) == 1);
      }
      const std::vector<Border> borders = borders_between(layout.boxes, kGap);
      EXPECT(borders.size() + 1 >= layout.boxes.size());
      for (std::size_t i = 0; i < side.size(); ++i) {
        const Seat& seat = layout.ring.seats[i];
        const Rect& box = layout.boxes[static_cast<std::size_t>(side[i])];
        EXPECT(box.inset(layout.ring.radius, layout.ring.radius).contains(seat.at));
        const Rect plate = plate_of(seat, layout.ring.radius, room.plate);
        EXPECT((box.contains(plate.min()) && box.contains(plate.max())));
        if (groups == 2)
          EXPECT((crossings(borders.front().line, layout.ring.seats[0].at, seat.at) == 1) ==
                 (side[i] != side[0]));
      }
    }
  }
}

}  // namespace raftarium::viz
