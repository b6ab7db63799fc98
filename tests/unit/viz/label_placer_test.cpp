// LabelPlacer: which label gets which place, and where lines can be seen.

#include "viz/stage/label_placer.h"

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

TEST_SUITE("placer") {
  TEST_CASE("a request gets its cheapest place that is free and inside, with that place's form") {
    LabelPlacer placer(kRoomBounds);
    placer.reserve({150, 60, 40, 40});
    placer.reserve({300, 100}, 30);
    const LabelPlacer::Handle handle = placer.request({"label",
                                                       Priority::Note,
                                                       {{{20, 20, 60, 20}, 9},
                                                        {kUpperPlace, 0},
                                                        {{250, 90, 30, 20}, 1},
                                                        {{380, 200, 60, 20}, 2},
                                                        {kLowerPlace, 5, 1}}});
    placer.place();
    EXPECT(placer.placed(handle).box == kLowerPlace);
    EXPECT(placer.placed(handle).form == 1);
    EXPECT(placer.dropped().empty());
    EXPECT_FALSE(placer.is_free(kLowerPlace));
  }

  TEST_CASE("harm comes first, equal requests keep their order, and what finds no place is reported") {
    LabelPlacer placer(kRoomBounds);
    const auto request = [&](const char* name, Priority priority) {
      return placer.request({name, priority, {{kUpperPlace, 0}, {kLowerPlace, 1}}});
    };
    const LabelPlacer::Handle message = request("message", Priority::Message);
    const LabelPlacer::Handle votes = request("votes", Priority::Count);
    request("copies", Priority::Count);
    const LabelPlacer::Handle harm = request("harm", Priority::Harm);
    placer.request({"nowhere", Priority::Harm});
    placer.place();
    EXPECT(placer.placed(harm).box == kUpperPlace);
    EXPECT(placer.placed(votes).box == kLowerPlace);
    EXPECT(placer.placed(message).box.empty());
    std::string dropped;
    for (const LabelRequest* one : placer.dropped()) dropped += std::string(one->name) + " ";
    EXPECT(dropped == "message copies nowhere ");
  }

  TEST_CASE("a label covers a line only if that costs less than another place, or if it labels the line") {
    const auto place_with = [](float cost_of_line, bool is_on_line) {
      LabelPlacer placer(kRoomBounds);
      placer.reserve(std::array{Vec2{0, 60}, Vec2{400, 60}}, cost_of_line);
      const LabelPlacer::Handle handle =
          placer.request({"label", Priority::Note, {{kUpperPlace, 0}, {kLowerPlace, 10}}, is_on_line});
      placer.place();
      return placer.placed(handle).box;
    };
    EXPECT(place_with(11, false) == kLowerPlace);
    EXPECT(place_with(9, false) == kUpperPlace);
    EXPECT(place_with(11, true) == kUpperPlace);
  }

  TEST_CASE("a label that had to move stays at its new place, until its anchor moves or it has been away") {
    LabelMemory memory;
    const auto place = [&](LabelKey key, const Rect& obstacle = {}, float grown = 0) {
      LabelPlacer placer(kRoomBounds, &memory);
      placer.reserve(obstacle);
      const LabelPlacer::Handle handle = placer.request(
          {"label", Priority::Note, {{kUpperPlace, 0}, {kLowerPlace.inset(-grown, 0), 50}}, false, key});
      placer.place();
      return placer.placed(handle).box.y;
    };
    const LabelKey key{"label", {1, 1}};
    for (const LabelKey other : {LabelKey{"label", {2, 1}}, LabelKey{"other", {1, 1}}, LabelKey{}}) {
      EXPECT(place(key) == kUpperPlace.y);
      EXPECT(place(key, kUpperPlace) == kLowerPlace.y);
      EXPECT(place(key) == kLowerPlace.y);
      EXPECT(place(key, {}, 20) == kLowerPlace.y);
      EXPECT(place(other) == kUpperPlace.y);
    }
    EXPECT(place({}, kUpperPlace) == kLowerPlace.y);
    EXPECT(place({}) == kUpperPlace.y);
  }

  TEST_CASE("a label leaves its last place for a better form or for harm, but not for a new equal") {
    const LabelKey key{"label", {}};
    const auto place_after = [&](Priority newcomer, std::size_t form_of_lower) {
      LabelMemory memory{{key, Priority::Count, kLowerPlace}};
      LabelPlacer placer(kRoomBounds, &memory);
      placer.request({"new", newcomer, {{kLowerPlace, 0}}, false, {"new", {}}});
      const LabelPlacer::Handle handle = placer.request(
          {"label", Priority::Count, {{kUpperPlace, 0}, {kLowerPlace, 50, form_of_lower}}, false, key});
      placer.place();
      return placer.placed(handle).box;
    };
    EXPECT(place_after(Priority::Count, 0) == kLowerPlace);
    EXPECT(place_after(Priority::Count, 1) == kUpperPlace);
    EXPECT(place_after(Priority::Harm, 0) == kUpperPlace);
  }

  TEST_CASE("a box is moved inside as little as needed") {
    const LabelPlacer placer(kRoomBounds);
    EXPECT(placer.inside(kUpperPlace) == kUpperPlace);
    const Rect moved = placer.inside({390, -30, 60, 20});
    EXPECT(placer.is_free(moved));
    EXPECT(length(moved.min() - Vec2{340, 0}) < 4);
  }

  TEST_CASE("a line passes behind boxes and discs, and stays whole around its corners") {
    LabelPlacer placer(kRoomBounds);
    placer.reserve(kUpperPlace);
    placer.reserve({300, 200}, 30);
    const std::array line{Vec2{10, 60}, Vec2{300, 60}, Vec2{300, 290}};
    EXPECT_FALSE(placer.is_clear(line));
    const auto parts = placer.visible_parts(line);
    REQUIRE(parts.size() == 3);
    EXPECT(parts[0].front() == line.front());
    EXPECT(parts[0].back().x == doctest::Approx(98));
    REQUIRE(parts[1].size() == 3);
    EXPECT(parts[1].front().x == doctest::Approx(162));
    EXPECT(parts[1].back().y == doctest::Approx(170));
    EXPECT(parts[2].front().y == doctest::Approx(230));
    EXPECT(parts[2].back() == line.back());
    EXPECT(placer.is_clear(std::array{Vec2{10, 10}, Vec2{390, 10}}));
    EXPECT(placer.visible_parts(std::array{Vec2{110, 60}, Vec2{150, 60}}).empty());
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
      LabelPlacer placer(kRoomBounds);
      for (const Rect& box : boxes) placer.reserve(box);
      placer.reserve(disc, 50);
      const std::array line{anywhere(), anywhere(), anywhere(), anywhere()};
      const auto parts = placer.visible_parts(line);
      for (std::size_t i = 1; i < line.size(); ++i) {
        for (int step = 0; step <= 20; ++step) {
          const Vec2 at = mix(line.at(i - 1), line.at(i), static_cast<float>(step) / 20);
          const float away =
              std::min({distance_to(at, boxes[0]), distance_to(at, boxes[1]), length(at - disc) - 49.5F});
          const bool is_seen = std::ranges::any_of(parts, [&](const Passing<Vec2>& part) {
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
