// The links from the screen into the manual. tests/web/manual_test.mjs checks that their pages exist.

#include "viz/panels/dialogs/manual_links.h"

#include <string>

#include "screen.h"
#include "support/test.h"
#include "unit/logs/cluster.h"
#include "viz/incident/incident.h"

namespace raftarium::viz {
namespace {

struct ManualReader {
  explicit ManualReader(Vec2 size = {1280, 800}, bool has_manual = true) : screen(size, host(has_manual)) {
    REQUIRE(screen.app().open("first_election").ok());
    screen.app().set_playing(false);
    screen.draw(3);
  }
  Host host(bool has_manual) {
    Host made;
    if (has_manual) made.open_manual = [this](const std::string& page) { opened = page; };
    return made;
  }
  std::string follow(const std::string& link) {
    opened.clear();
    screen.click(link);
    return opened;
  }
  std::string current_topic() {
    screen.key(ImGuiKey_F1);
    std::string page = follow("help.topic");
    screen.click("help.close");
    return page;
  }
  void show_incident() {
    screen.app().receive(make_incident(logs::account_of(logs::first_election("a"))));
    screen.draw(3);
  }

  std::string opened;
  Screen screen;
};

TEST_SUITE("manual") {
  TEST_CASE("the help dialog links to the manual at every size") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{800, 600}, Vec2{390, 664}, Vec2{360, 640}}) {
      ManualReader reader(size);
      reader.screen.key(ImGuiKey_F1);
      EXPECT(reader.follow("help.manual") == "index.html");
      EXPECT(reader.follow("help.glossary") == "students/glossary.html");
      EXPECT(reader.follow("help.topic") == "students/screen.html");
      const Rect last = reader.screen.region("help.topic");
      EXPECT_FALSE(overlap(last, reader.screen.region("help.close")));
      EXPECT(last.right() < size.x - 16);
    }
  }

  TEST_CASE("the help dialog offers the page about the current activity") {
    ManualReader reader;
    reader.screen.app().steer(cmd::ShowView{View::Compare});
    reader.screen.draw(3);
    EXPECT(reader.current_topic() == topic::kComparisons.page);
    reader.screen.click("view.logs");
    EXPECT(reader.current_topic() == topic::kTables.page);
    REQUIRE(reader.screen.app().open_lesson("elections").ok());
    reader.screen.draw(3);
    EXPECT(reader.current_topic() == topic::kLessons.page);
  }

  TEST_CASE("a view without a help dialog has a button for its own page") {
    ManualReader reader;
    reader.show_incident();
    EXPECT(reader.follow("manual") == topic::kIncidents.page);
  }

  TEST_CASE("without a manual there are no links") {
    ManualReader reader({1280, 800}, false);
    reader.screen.key(ImGuiKey_F1);
    EXPECT(reader.screen.has("help.close"));
    EXPECT_FALSE(reader.screen.has("help.manual"));
    reader.screen.click("help.close");
    reader.show_incident();
    EXPECT(reader.screen.has("incident.next"));
    EXPECT_FALSE(reader.screen.has("manual"));
  }
}

}  // namespace
}  // namespace raftarium::viz
