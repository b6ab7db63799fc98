// A picture that equals the one before allocates nothing on the heap, except in Dear ImGui, which has its own
// allocation functions.

#include "bench/heap.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

std::uint64_t allocations_of_a_picture(Screen& screen) {
  screen.draw(90);  // until all animations have ended
  const std::uint64_t before = bench::heap::allocations();
  screen.draw(10);
  return bench::heap::allocations() - before;
}

}  // namespace

TEST_SUITE("allocations") {
  TEST_CASE("drawing the same picture again allocates nothing, for every tab and list" *
            doctest::skip(test::kSanitized)) {
    for (const char* scenario : {"first_election", "split_brain", "fifty_clients"}) {
      for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
        CAPTURE(std::string(scenario));
        CAPTURE(size.x);
        Screen screen(size);
        REQUIRE(screen.app().open(scenario).ok());
        screen.play_until(2'600'000);
        for (const char* tab : {"tab.logs", "tab.moves", "tab.disk", "tab.clients", "tab.metrics"}) {
          if (!screen.has(tab)) continue;  // a run without actions has no list of moves
          CAPTURE(std::string(tab));
          screen.click(tab);
          screen.move({1, 1});
          EXPECT(allocations_of_a_picture(screen) == 0);
        }
        screen.app().look_as("stage=sequence");
        screen.move({1, 1});
        EXPECT(allocations_of_a_picture(screen) == 0);
        screen.app().look_as("stage=ring");
        screen.draw(3);
        screen.click("tab.clients");
        screen.click("clients.stores");
        screen.move({1, 1});
        EXPECT(allocations_of_a_picture(screen) == 0);
        if (!screen.has("tab.member")) continue;
        for (const char* tab : {"tab.member", "tab.story"}) {
          CAPTURE(std::string(tab));
          screen.click(tab);
          screen.move({1, 1});
          EXPECT(allocations_of_a_picture(screen) == 0);
        }
      }
    }
  }
}

}  // namespace raftarium::viz
