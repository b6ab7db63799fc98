// "Break this", with a host that searches when the test says so.

#include <string>
#include <vector>

#include "hunt/goals/goal_search.h"
#include "screen.h"
#include "support/test.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

struct Searching {
  explicit Searching(Vec2 size = {1280, 800}) : screen(size, host()) {
    REQUIRE(screen.app().open("first_election").ok());
    screen.app().set_playing(false);
    screen.app().seek(600'000);
    screen.draw(3);
    screen.click("more");
    screen.click("more.search");
  }
  Host host() {
    Host made;
    made.search = [this](const std::string& request) { requests.push_back(request); };
    return made;
  }
  void answer() {
    const hunt::GoalSearchLimits limits{.states = 500, .shortening_steps = 200'000};
    screen.app().searched(
        hunt::search_goal(requests.back(), [](const std::string&) { return true; }, limits), true);
    screen.draw(3);
  }
  bool says(const std::string& words) { return screen.words_in("card.text").contains(words); }

  std::vector<std::string> requests;
  Screen screen;
};

}  // namespace

TEST_CASE("Break this opens its find as a new branch, and stops there") {
  for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
    Searching one(size);
    if (size.x < kNarrowBelow) one.screen.click("card.more");
    one.screen.click("card.choice.1");
    REQUIRE(one.requests.size() == 1);
    one.screen.app().searched("Storm 7", false);
    one.screen.draw(2);
    EXPECT(one.says("7"));
    // The user looks around meanwhile.
    one.screen.app().seek(900'000);
    one.answer();
    EXPECT(one.screen.frame().branches.size() == 1);
    one.screen.click("card.next");
    EXPECT(one.screen.frame().branches.size() == 2);
    one.screen.play_on();
    const std::int64_t found_us = one.screen.frame().time_us;
    const auto& members = one.screen.frame().members;
    EXPECT(std::ranges::count_if(members, is_leader) == 2);
    one.screen.click("card.next");  // once more, on the same branch
    EXPECT(one.screen.frame().branches.size() == 2);
    one.screen.click("card.hint");
    EXPECT(one.screen.view("playing") == "false");
    EXPECT(one.screen.frame().time_us == found_us);
  }
}

TEST_CASE("Break this takes a written goal, and says what is wrong with it") {
  Searching one;
  one.screen.click("card.field");
  one.screen.type("x=5 is lost");
  one.screen.key(ImGuiKey_Enter);
  REQUIRE(one.requests.size() == 1);
  EXPECT(one.requests.front().starts_with("x=5 is lost\n{"));
  one.answer();
  EXPECT(one.says("holds"));
  one.screen.click("card.back");
  EXPECT(one.screen.has("card.field"));
  EXPECT(one.requests.size() == 1);
}

TEST_CASE("a search ends when it is cancelled or left, and when the cluster changes") {
  for (const std::string way : {"card.back", "card.leave", "act", "open"}) {
    CAPTURE(way);
    Searching one;
    one.screen.click("card.choice.0");
    if (way == "act") {
      one.screen.app().act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(1)});
    } else if (way == "open") {
      REQUIRE(one.screen.app().open("split_brain").ok());
    } else {
      one.screen.click(way);
    }
    one.screen.draw(3);
    REQUIRE(one.requests.size() == 2);
    EXPECT(one.requests.back().empty());
    one.screen.app().searched("belated", true);
    one.screen.draw(2);
    EXPECT(!(one.screen.has("card.text") && one.says("belated")));
  }
}

TEST_CASE("exercises and sets do not offer Break this") {
  for (const bool in_set : {false, true}) {
    Searching one;
    if (in_set) {
      REQUIRE(one.screen.app().open_link("?set=split_vote").ok());
      REQUIRE(one.screen.app().open("split_brain").ok());
    } else {
      REQUIRE(one.screen.app().open_exercise("split_vote").ok());
    }
    one.screen.draw(3);
    one.screen.app().steer(cmd::BreakThis{});
    one.screen.draw(3);
    EXPECT(!one.screen.has("card.field"));
    one.screen.click("more");
    EXPECT(one.screen.has("more.palette"));
    EXPECT(!one.screen.has("more.search"));
  }
}

}  // namespace raftarium::viz
