// The seats of the ring, and the walls of a partition.

#include "viz/stage/ring_layout.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <string>

#include "base/prng.h"
#include "support/seeds.h"
#include "support/test.h"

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

std::vector<int> groups_by_seat(const std::vector<int>& group) {
  const std::vector<std::size_t> seats = seats_in_partition(group);
  std::vector<int> seated(group.size(), -1);
  for (std::size_t i = 0; i < group.size(); ++i) seated.at(seats.at(i)) = group[i];
  return seated;
}

// Whether each group but `outer` sits side by side.
bool can_be_walled(const std::vector<int>& seated, int outer) {
  std::vector<int> arcs(seated.size());
  for (std::size_t i = 0; i < seated.size(); ++i) {
    if (seated[i] != outer && seated[i] != seated[(i + 1) % seated.size()])
      ++arcs.at(static_cast<std::size_t>(seated[i]));
  }
  return *std::ranges::max_element(arcs) <= 1;
}

std::size_t count_moved(const std::vector<int>& group) {
  const std::vector<std::size_t> seats = seats_in_partition(group);
  std::size_t moved = 0;
  for (std::size_t i = 0; i < seats.size(); ++i) moved += seats[i] != i ? 1U : 0U;
  return moved;
}

// Tries every order.
std::size_t fewest_moves(const std::vector<int>& group) {
  std::vector<int> seated = group;
  std::ranges::sort(seated);
  const int outer = outer_group(group);
  std::size_t fewest = group.size();
  do {
    const std::size_t moved = std::inner_product(seated.begin(), seated.end(), group.begin(),
                                                 std::size_t{0}, std::plus(), std::not_equal_to());
    if (moved < fewest && can_be_walled(seated, outer)) fewest = moved;
  } while (std::ranges::next_permutation(seated).found);
  return fewest;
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

  TEST_CASE(
      "servers that a wall can separate keep their seats, and of two groups as few as possible move") {
    EXPECT(count_moved({0, 0, 1, 1, 1}) == 0);
    EXPECT(count_moved({0, 1, 1, 1, 0}) == 0);
    EXPECT(count_moved({0, 1, 0, 2, 0}) == 0);
    EXPECT(count_moved({0, 1, 0, 1, 1}) == 2);
    base::Prng prng(7);
    for (int round = 0; round < 300; ++round) {
      const auto servers = static_cast<int>(prng.between(3, 7));
      const std::vector<int> group = random_groups(prng, servers, 2 + round % 2);
      INFO(groups_in_words(group));
      EXPECT(can_be_walled(groups_by_seat(group), outer_group(group)));
      const std::size_t fewest = fewest_moves(group);
      if (round % 2 == 0 || fewest == 0) EXPECT(count_moved(group) == fewest);
    }
  }

  TEST_CASE("each wall encloses exactly its group, and passes clear of all servers") {
    base::Prng prng(7);
    for (int round = 0; round < 200; ++round) {
      const Rect area = round % 2 == 0 ? kLaptopRing : kPhoneRing;
      const auto servers = static_cast<int>(prng.between(2, 15));
      const auto groups = static_cast<int>(round % 3 == 0 ? prng.between(2, servers) : 2);
      const std::vector<int> group = groups_by_seat(random_groups(prng, servers, groups));
      INFO(area.w, " px: ", groups_in_words(group));
      REQUIRE(!std::ranges::contains(group, -1));
      const RingLayout ring = lay_out_ring(room_with_buttons(area, group.size()));
      std::vector<Vec2> at;
      for (const Seat& seat : ring.seats) at.push_back(seat.at);
      const std::vector<Wall> walls = walls_in_ring(at, group, ring.radius, area);
      EXPECT(walls.size() == static_cast<std::size_t>(groups - 1));
      for (const Wall& wall : walls) {
        EXPECT(wall.group != outer_group(group));
        for (const Vec2 end : {wall.line.front(), wall.line.back()})
          EXPECT((area.inset(-1, -1).contains(end) && !area.inset(1, 1).contains(end)));
        for (std::size_t i = 0; i < at.size(); ++i) {
          EXPECT(encloses(wall.inside, at[i]) == (group[i] == wall.group));
          EXPECT(distance_to(at[i], wall.line) >= ring.radius);
          const bool is_across = (group[i] == wall.group) != (group[0] == wall.group);
          EXPECT((crossings(wall.line, at[0], at[i]) % 2 == 1) == is_across);
        }
      }
    }
  }
}

}  // namespace raftarium::viz
