// Sessions are kept on the device and can be continued.

#include <map>

#include "screen.h"
#include "support/test.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

using Kept = std::map<std::string, std::string>;

// A visit on a device that keeps sessions.
struct Visit : Screen {
  explicit Visit(Kept& kept) : Screen({1280, 800}, host(kept)) {}
  static Host host(Kept& kept) {
    Host host;
    host.keep = [&kept](const std::string& name, const std::string& text) { kept[name] = text; };
    host.kept = [&kept](const std::string& name) { return kept[name]; };
    return host;
  }
  Process process(std::uint64_t node) const { return find_member(frame(), raft::NodeId(node))->process; }
  void crash(ImGuiKey number) {
    key(number);
    key(ImGuiKey_C);
  }
};

}  // namespace

TEST_SUITE("sessions") {
  TEST_CASE("all branches and the position survive a reload") {
    Kept kept;
    std::int64_t time_us = 0;
    {
      Visit visit(kept);
      EXPECT_FALSE(visit.app().resume(0));
      REQUIRE(visit.app().open("first_election").ok());
      visit.play_until(900'000);
      EXPECT(kept["session 1"].empty());  // there was nothing to keep
      visit.crash(ImGuiKey_1);
      visit.play_until(1'500'000);
      visit.app().seek(700'000);
      visit.crash(ImGuiKey_2);
      visit.play_until(1'200'000);
      REQUIRE(visit.frame().branches.size() == 2);
      time_us = visit.frame().time_us;
      visit.app().keep_session();
    }
    Visit visit(kept);
    REQUIRE(visit.app().resume(0));
    visit.draw(2);
    EXPECT(visit.frame().time_us == time_us);
    EXPECT(visit.frame().branches.size() == 2);
    EXPECT(visit.process(2) == Process::Crashed);
    EXPECT(visit.process(1) == Process::Running);
    EXPECT(visit.view("scenario") == "first_election");
    EXPECT(visit.view("playing") == "false");
    // It keeps its place, and there is no second copy.
    visit.crash(ImGuiKey_3);
    EXPECT(kept["session 2"].empty());
  }

  TEST_CASE("opening another scenario, a lesson or an exercise loses nothing") {
    Kept kept;
    Visit visit(kept);
    REQUIRE(visit.app().open("first_election").ok());
    visit.play_until(900'000);
    visit.crash(ImGuiKey_1);
    REQUIRE(visit.app().open_lesson("first_steps").ok());
    REQUIRE(visit.app().open_exercise("split_vote").ok());
    REQUIRE(visit.app().open("split_brain").ok());
    visit.play_until(500'000);
    visit.crash(ImGuiKey_2);
    visit.key(ImGuiKey_G);
    REQUIRE(visit.has("kept.1"));
    EXPECT_FALSE(visit.has("kept.2"));  // the second session is the open one
    EXPECT(visit.words_in("kept.1").contains("1 branch, left at 0.9 s"));
    visit.click("kept.1");
    EXPECT(visit.view("scenario") == "first_election");
    EXPECT(visit.process(1) == Process::Crashed);
    visit.key(ImGuiKey_G);
    EXPECT(visit.has("kept.2"));
  }

  TEST_CASE("a lesson continues at the step where it was left") {
    Kept kept;
    {
      Visit visit(kept);
      REQUIRE(visit.app().open_lesson("first_steps").ok());
      visit.draw(2);
      for (int i = 0; i < 3; ++i) {  // the second step has a stop
        visit.click("card.next");
        visit.play_on();
      }
      REQUIRE(visit.view("card").contains("3 of 7"));
    }
    Visit visit(kept);
    REQUIRE(visit.app().resume(0));
    visit.draw(2);
    EXPECT(visit.view("card").contains("3 of 7"));
    EXPECT(visit.app().is_led());
    visit.click("card.back");
    EXPECT(visit.view("card").contains("2 of 7"));
  }

  TEST_CASE("a finished lesson is at its end when it is opened again, but not for others") {
    Kept kept;
    Visit visit(kept);
    REQUIRE(visit.app().open_lesson("first_steps").ok());
    visit.draw(2);
    while (!visit.view("card").contains("7 of 7")) {
      if (!visit.has("card.next")) visit.click("card.choice.0");
      visit.play_on();
      if (!visit.view("card").contains("7 of 7")) visit.click("card.next");
      visit.play_on();
    }
    REQUIRE(visit.app().open_lesson("elections").ok());
    visit.key(ImGuiKey_G);
    EXPECT_FALSE(visit.has("kept.1"));
    visit.app().close();
    EXPECT_FALSE(visit.app().resume(0));
    REQUIRE(visit.app().resume(1));
    visit.draw(2);
    EXPECT(visit.view("card").contains("7 of 7"));
  }

  TEST_CASE("damaged sessions and those of a newer version are set aside with a message") {
    for (const char* session :
         {"rubbish", "5\tTitle\tline\n{\"session\":9}", "5\tTitle\tline\n{\"session\":1,"}) {
      INFO(session);
      Kept kept{{"session 4", session}};
      Visit visit(kept);
      EXPECT_FALSE(visit.app().resume(0));
      REQUIRE(visit.app().open("first_election").ok());
      EXPECT(visit.app().notice().contains("has been renamed to \"session 4 aside\""));
      EXPECT(kept["session 4"].empty());
      EXPECT(kept["session 4 aside"] == session);
    }
  }

  TEST_CASE("two windows do not overwrite each other") {
    Kept kept;
    Visit one(kept);
    REQUIRE(one.app().open("first_election").ok());
    one.play_until(400'000);
    one.crash(ImGuiKey_1);
    const std::string first = kept["session 1"];
    {
      Visit other(kept);
      REQUIRE(other.app().resume(1));
      other.draw(2);
      other.crash(ImGuiKey_2);
      EXPECT(kept["session 1"] != first);
    }
    const std::string others = kept["session 1"];
    one.take_over();
    one.draw(1);
    one.crash(ImGuiKey_3);
    EXPECT(kept["session 1"] == others);
    EXPECT_FALSE(kept["session 2"].empty());
  }
}

}  // namespace raftarium::viz
