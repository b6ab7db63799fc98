// A scenario of an earlier version hits a bug that is fixed now.

#include <cstdint>
#include <fstream>
#include <string>

#include <nlohmann/json.hpp>

#include "screen.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

constexpr std::int64_t kAfterTheHarmUs = 2'500'000;

void seek_and_draw(Screen& screen, std::int64_t time_us) {
  screen.app().steer(cmd::SeekTime{time_us});
  screen.draw(4);
}

void open_leads_twice(Screen& screen, int version) {
  std::ifstream file("tests/scenarios/reported/leads_twice.json");
  nlohmann::json scenario = nlohmann::json::parse(file);
  scenario["raftarium"] = version;
  REQUIRE(screen.app().open_text("leads_twice.json", scenario.dump()).ok());
  seek_and_draw(screen, kAfterTheHarmUs);
}

}  // namespace

TEST_CASE("a card names the known bug, and its button replays everything with the current engine") {
  for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
    Screen screen(size);
    screen.app().ui().set_reads(true);
    open_leads_twice(screen, 8);
    EXPECT_FALSE(screen.has("panel.card"));
    const std::uint64_t digest = screen.frame().digest;

    open_leads_twice(screen, 7);
    EXPECT_FALSE(screen.frame().broken.empty());
    EXPECT(screen.read(Area::Card).contains("sends RequestVote before"));
    screen.use("Use the current engine");
    EXPECT(screen.frame().time_us == kAfterTheHarmUs);
    EXPECT(screen.frame().digest == digest);
    EXPECT(screen.frame().broken.empty());
    EXPECT_FALSE(screen.has("panel.card"));

    screen.app().steer(cmd::Undo{});
    screen.draw(4);
    EXPECT(screen.frame().cluster->version == 7);
    EXPECT(screen.has("panel.card"));
  }
}

TEST_CASE("the current engine also replays the user's actions, and a link to it opens the same run") {
  std::string link;
  Host host;
  host.share = [&link](const std::string& shared) { link = shared; };
  Screen screen({1280, 800}, host);
  open_leads_twice(screen, 7);
  screen.click("member.3");
  screen.key(ImGuiKey_C);
  REQUIRE(screen.frame().members[2].process == Process::Crashed);
  seek_and_draw(screen, kAfterTheHarmUs + 100'000);
  screen.click("card.next");
  EXPECT(screen.frame().cluster->version == lab::kScenarioVersion);
  EXPECT(screen.frame().members[2].process == Process::Crashed);
  const std::uint64_t digest = screen.frame().digest;
  screen.app().steer(cmd::Share{.is_moment = true});
  screen.draw(2);
  REQUIRE(screen.app().open_link(link).ok());
  screen.draw(2);
  EXPECT(screen.frame().digest == digest);
}

TEST_CASE("the card of a known bug is absent before the bug, and once it is closed") {
  Screen screen;
  open_leads_twice(screen, 7);
  seek_and_draw(screen, 5000);
  EXPECT_FALSE(screen.has("panel.card"));
  seek_and_draw(screen, kAfterTheHarmUs);
  screen.click("card.leave");
  EXPECT_FALSE(screen.has("panel.card"));
  EXPECT(screen.frame().cluster->version == 7);
  open_leads_twice(screen, 7);
  EXPECT(screen.has("panel.card"));
}

}  // namespace raftarium::viz
