// Room: which label gets which place, and where lines can be seen.

#include "viz/stage/room.h"

#include <algorithm>
#include <array>
#include <string>

#include "base/prng.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

constexpr Rect kRoomBounds{0, 0, 400, 300};
constexpr Rect kUpperPlace{100, 50, 60, 20};
constexpr Rect kLowerPlace{100, 150, 60, 20};

}  // namespace

TEST_SUITE("room") {
  TEST_CASE("a wish gets its cheapest place that is free and inside, with that place's form") {
    Room room(kRoomBounds);
    room.reserve({150, 60, 40, 40});
    room.reserve({300, 100}, 30);
    const Room::Ticket ticket = room.wish({"label",
                                           Priority::Note,
                                           {{{20, 20, 60, 20}, 9},
                                            {kUpperPlace, 0},
                                            {{250, 90, 30, 20}, 1},
                                            {{380, 200, 60, 20}, 2},
                                            {kLowerPlace, 5, 1}}});
    room.place();
    EXPECT(room.placed(ticket).box == kLowerPlace);
    EXPECT(room.placed(ticket).form == 1);
    EXPECT(room.dropped().empty());
    EXPECT_FALSE(room.is_free(kLowerPlace));
  }

  TEST_CASE("harm comes first, equal wishes keep their order, and what finds no place is reported") {
    Room room(kRoomBounds);
    const auto wish = [&](const char* name, Priority priority) {
      return room.wish({name, priority, {{kUpperPlace, 0}, {kLowerPlace, 1}}});
    };
    const Room::Ticket message = wish("message", Priority::Message);
    const Room::Ticket votes = wish("votes", Priority::Count);
    wish("copies", Priority::Count);
    const Room::Ticket harm = wish("harm", Priority::Harm);
    room.wish({"nowhere", Priority::Harm});
    room.place();
    EXPECT(room.placed(harm).box == kUpperPlace);
    EXPECT(room.placed(votes).box == kLowerPlace);
    EXPECT(room.placed(message).box.empty());
    std::string dropped;
    for (const Wish* one : room.dropped()) dropped += std::string(one->name) + " ";
    EXPECT(dropped == "message copies nowhere ");
  }

  TEST_CASE("a label covers a line only if that costs less than another place, or if it labels the line") {
    const auto place_with = [](float cost_of_line, bool is_on_line) {
      Room room(kRoomBounds);
      room.reserve(std::array{Vec2{0, 60}, Vec2{400, 60}}, cost_of_line);
      const Room::Ticket ticket =
          room.wish({"label", Priority::Note, {{kUpperPlace, 0}, {kLowerPlace, 10}}, is_on_line});
      room.place();
      return room.placed(ticket).box;
    };
    EXPECT(place_with(11, false) == kLowerPlace);
    EXPECT(place_with(9, false) == kUpperPlace);
    EXPECT(place_with(11, true) == kUpperPlace);
  }

  TEST_CASE("a box is moved inside as little as needed") {
    const Room room(kRoomBounds);
    EXPECT(room.inside(kUpperPlace) == kUpperPlace);
    const Rect moved = room.inside({390, -30, 60, 20});
    EXPECT(room.is_free(moved));
    EXPECT(length(moved.min() - Vec2{340, 0}) < 4);
  }

  TEST_CASE("a line passes behind boxes and discs, and stays whole around its corners") {
    Room room(kRoomBounds);
    room.reserve(kUpperPlace);
    room.reserve({300, 200}, 30);
    const std::array line{Vec2{10, 60}, Vec2{300, 60}, Vec2{300, 290}};
    EXPECT_FALSE(room.is_clear(line));
    const auto parts = room.visible_parts(line);
    REQUIRE(parts.size() == 3);
    EXPECT(parts[0].front() == line.front());
    EXPECT(parts[0].back().x == doctest::Approx(98));
    REQUIRE(parts[1].size() == 3);
    EXPECT(parts[1].front().x == doctest::Approx(162));
    EXPECT(parts[1].back().y == doctest::Approx(170));
    EXPECT(parts[2].front().y == doctest::Approx(230));
    EXPECT(parts[2].back() == line.back());
    EXPECT(room.is_clear(std::array{Vec2{10, 10}, Vec2{390, 10}}));
    EXPECT(room.visible_parts(std::array{Vec2{110, 60}, Vec2{150, 60}}).empty());
  }

  TEST_CASE("of random lines, exactly what lies outside all boxes and discs is visible") {
    base::Prng prng(7);
    const auto anywhere = [&] {
      return Vec2{static_cast<float>(prng.between(0, 400)), static_cast<float>(prng.between(0, 300))};
    };
    for (int round = 0; round < 200; ++round) {
      CAPTURE(round);
      const std::array boxes{box_around(anywhere(), {120, 60}), box_around(anywhere(), {60, 120})};
      const Vec2 disc = anywhere();
      Room room(kRoomBounds);
      for (const Rect& box : boxes) room.reserve(box);
      room.reserve(disc, 50);
      const std::array line{anywhere(), anywhere(), anywhere(), anywhere()};
      const auto parts = room.visible_parts(line);
      for (std::size_t i = 1; i < line.size(); ++i) {
        for (int step = 0; step <= 20; ++step) {
          const Vec2 at = mix(line.at(i - 1), line.at(i), static_cast<float>(step) / 20);
          const float away =
              std::min({distance_to(at, boxes[0]), distance_to(at, boxes[1]), length(at - disc) - 49.5F});
          const bool is_seen = std::any_of(parts.begin(), parts.end(), [&](const Passing<Vec2>& part) {
            return distance_to(at, Polyline(part.begin(), part.end())) < 0.1F;
          });
          // A box keeps a margin of a few px.
          if (away <= 0 || away > 3) EXPECT(is_seen == (away > 0));
        }
      }
    }
  }
}

}  // namespace raftarium::viz
