// Rectangles, lines, and the links that a stroke severs.

#include "viz/drawing/geometry.h"

#include "support/test.h"
#include "viz/stage/ring_layout.h"

namespace raftarium::viz {
namespace {

constexpr Rect kWideStage{0, 48, 856, 412};

std::vector<bool> all_open(std::size_t count) { return std::vector<bool>(count * count, true); }

std::vector<Vec2> five_in_ring() {
  std::vector<Vec2> at;
  for (const Seat& seat : lay_out_ring({.area = kWideStage, .servers = 5}).seats) at.push_back(seat.at);
  return at;
}

}  // namespace

TEST_SUITE("geometry") {
  TEST_CASE("a strip and the remaining rectangle add up to the whole") {
    Rect rest{10, 20, 100, 50};
    const Rect left = rest.cut_left(30);
    EXPECT(left.x == 10);
    EXPECT(left.w == 30);
    EXPECT(rest.x == 40);
    EXPECT(rest.w == 70);
    const Rect low = rest.cut_bottom(20);
    EXPECT(low.y == 50);
    EXPECT(rest.h == 30);
    const Rect too_much = rest.cut_top(1000);
    EXPECT(too_much.h == 30);
    EXPECT(rest.empty());
  }

  TEST_CASE("the part of a segment within a rectangle") {
    const Rect box{20, -5, 30, 10};
    const auto through = part_within({0, 0}, {100, 0}, box);
    REQUIRE(through.has_value());
    EXPECT(through->first == doctest::Approx(0.2));
    EXPECT(through->second == doctest::Approx(0.5));
    EXPECT(part_within({25, 0}, {30, 1}, box) == std::pair(0.0F, 1.0F));
    EXPECT_FALSE(part_within({0, 6}, {100, 6}, box).has_value());
    EXPECT_FALSE(part_within({0, 0}, {19, 0}, box).has_value());
  }

  TEST_CASE("segments cross or do not") {
    EXPECT(segments_cross({0, 0}, {10, 10}, {0, 10}, {10, 0}));
    EXPECT_FALSE(segments_cross({0, 0}, {10, 0}, {0, 5}, {10, 5}));
    EXPECT_FALSE(segments_cross({0, 0}, {4, 4}, {0, 10}, {10, 0}));
    // A corner of the line on the segment counts once, not twice.
    EXPECT(crossings({{5, -5}, {5, 0}, {5, 5}}, {0, 0}, {10, 0}) == 1);
    EXPECT(crossings({{2, -5}, {2, 5}, {8, 5}, {8, -5}}, {0, 0}, {10, 0}) == 2);
  }

  TEST_CASE("where a segment first meets a line") {
    const auto first = first_crossing({{8, -5}, {8, 5}, {2, 5}, {2, -5}}, {0, 0}, {10, 0});
    REQUIRE(first.has_value());
    EXPECT(*first == doctest::Approx(0.2));
    EXPECT_FALSE(first_crossing({{8, -5}, {8, -1}}, {0, 0}, {10, 0}).has_value());
  }

  TEST_CASE("a stroke across all links between two sides is a partition") {
    const std::vector<Vec2> at = five_in_ring();
    // A stroke below the upper three separates S1, S2, S5 from S3, S4.
    const float y = (at[1].y + at[2].y) / 2;
    const Severed severed = sever({{0, y}, {856, y}}, at, all_open(5), 10);
    CAPTURE(severed.groups.size());
    REQUIRE(severed.groups.size() == 2);
    EXPECT(severed.groups[0] == std::vector<int>{0, 1, 4});
    EXPECT(severed.groups[1] == std::vector<int>{2, 3});
    EXPECT(severed.links.size() == 6);
  }

  TEST_CASE("a short stroke cuts one link and makes no partition") {
    const std::vector<Vec2> at = five_in_ring();
    const Vec2 middle = mix(at[2], at[3], 0.5F);
    const Severed severed = sever({middle + Vec2{0, -8}, middle + Vec2{0, 8}}, at, all_open(5), 0);
    REQUIRE(severed.links.size() == 1);
    EXPECT(severed.links[0] == std::pair(2, 3));
    EXPECT(severed.groups.size() == 1);
  }

  TEST_CASE("crossing a link there and back leaves it") {
    const std::vector<Vec2> at{{0, 0}, {100, 0}};
    EXPECT(sever({{40, -20}, {40, 20}, {60, 20}, {60, -20}}, at, all_open(2), 0).links.empty());
    EXPECT(sever({{40, -20}, {40, 20}}, at, all_open(2), 0).groups.size() == 2);
  }

  TEST_CASE("earlier cuts count towards a partition") {
    const std::vector<Vec2> at{{0, 0}, {100, 0}, {50, 80}};
    std::vector<bool> open = all_open(3);
    open[0 * 3 + 1] = open[1 * 3 + 0] = false;
    // The stroke crosses only the link S1-S3. S1-S2 is already cut, so S1 is alone.
    const Severed severed = sever({{10, 50}, {40, 30}}, at, open, 0);
    REQUIRE(severed.links.size() == 1);
    EXPECT(severed.groups == std::vector<std::vector<int>>{{0}, {1, 2}});
  }
}

}  // namespace raftarium::viz
