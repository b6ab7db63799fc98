// The dock's tabs, the command palette and breakpoints.

#include <algorithm>

#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

using raft::NodeId;

struct Dock : Screen {
  explicit Dock(Vec2 size = {1280, 800}) : Screen(size) {
    REQUIRE(app().open("first_election").ok());
    play_until(700'000);
  }
};

}  // namespace

TEST_SUITE("dock") {
  TEST_CASE("the dock starts closed; a tab opens it, and the open tab closes it") {
    Dock dock;
    const float whole = dock.region("stage").h;
    const float suggestions = dock.region("panel.suggestions").h;
    for (const char* tab : {"tab.logs", "tab.clients"}) {
      EXPECT(dock.view("dock_open") == "false");
      EXPECT_FALSE(dock.has("panel.dock"));
      EXPECT(dock.region("stage").h == whole);
      dock.click(tab);
      EXPECT(dock.view("dock_open") == "true");
      EXPECT(dock.region("stage").h + dock.region("panel.dock").h == doctest::Approx(whole + suggestions));
      dock.click(tab);
    }
    EXPECT(dock.view("dock_open") == "false");
  }

  TEST_CASE("narrow, the open tab enlarges the dock first, and then closes it") {
    Dock dock({390, 664});
    EXPECT(dock.view("dock_open") == "false");
    dock.click("tab.logs");
    const float usual = dock.region("panel.dock").h;
    dock.click("tab.logs");
    EXPECT(dock.region("panel.dock").h > usual);
    dock.click("tab.logs");
    EXPECT(dock.view("dock_open") == "false");
  }

  TEST_CASE("a link opens the dock only if it names a tab") {
    for (const std::string tab : {"", "&tab=logs", "&tab=metrics"}) {
      CAPTURE(tab);
      Screen screen;
      REQUIRE(screen.app().open_link("?scenario=first_election&t=700000&paused" + tab).ok());
      screen.draw(3);
      EXPECT(screen.has("panel.dock") == !tab.empty());
      EXPECT(screen.has("metric.heartbeats") == (tab == "&tab=metrics"));
    }
  }

  TEST_CASE("each tab shows its panel") {
    Dock dock;
    dock.click("stage.sequence");
    EXPECT(dock.view("stage") == "sequence");
    EXPECT(dock.has("sequence"));
    EXPECT(dock.has("line.5"));
    dock.click("stage.ring");
    dock.click("tab.metrics");
    EXPECT(dock.has("metric.heartbeats"));
    EXPECT_FALSE(dock.has("sequence"));
    EXPECT(dock.frame().disk_work.size() > 1);
    EXPECT(dock.frame().disk_work.back().syncs > 0);
    dock.key(ImGuiKey_P);
    dock.click("tab.clients");
    EXPECT(dock.has("request.1"));
    dock.click("tab.logs");
    dock.play_until(900'000);
    EXPECT(dock.has("log.1.1"));
    dock.click("tab.metrics");
    dock.play_until(dock.frame().time_us + 200'000);
    EXPECT(std::any_of(dock.frame().trace.begin(), dock.frame().trace.end(),
                       [](const lab::TracedMessage& message) { return message.bytes > 0; }));
  }

  TEST_CASE(
      "sequence diagram: the wheel zooms around the pointer, a drag moves, a click goes to the moment") {
    Dock dock;
    dock.click("stage.sequence");
    const Rect plot = dock.region("sequence");
    // Between two members' lines, half a second before the present.
    const Vec2 at{plot.x + plot.w * 0.06F, plot.y + 2};
    const std::int64_t before = dock.frame().time_us;
    dock.click_at(at);
    const std::int64_t there = dock.frame().time_us;
    EXPECT(there < before);
    dock.drag({{plot.x + plot.w * 0.5F, plot.y + 2}, {plot.x + plot.w * 0.7F, plot.y + 2}});
    EXPECT(dock.frame().time_us == there);  // dragging the diagram does not change the time
    EXPECT(dock.frame().branches.size() == 1);
    dock.move(at);
    dock.wheel(4);
    dock.wheel(-8);
    EXPECT(dock.frame().time_us == there);
    dock.click("line.3");
    EXPECT(dock.view("selected") == "3");
  }

  TEST_CASE(
      "a log of many thousand entries can be scrolled end to end, and frames contain only its visible part" *
      doctest::skip(test::kSanitized)) {
    Screen screen;
    REQUIRE(
        screen.app()
            .open_text("long.json", R"({"raftarium": 1, "title": "Long", "seed": 3, "duration_ms": 60000,
                    "cluster": {"members": 3}, "actions": [{"at_ms": 1000, "do": "load", "open": true, "key": "k",
                    "every_us": 50, "count": 20000, "keys": 50}]})")
            .ok());
    screen.app().set_playing(false);
    screen.app().workbench().selection().open(Tab::Logs);
    screen.app().seek(4'000'000);
    while (screen.app().seeking()) screen.draw();
    screen.draw(3);
    const std::uint64_t last = screen.frame().members[0].status.last_index.value();
    REQUIRE(last > 10'000);
    // Index of the first visible entry of S1.
    const auto first_in_sight = [&] {
      std::uint64_t first = ~std::uint64_t{0};
      for (const std::string& name : screen.regions()) {
        if (name.rfind("log.1.", 0) == 0)
          first = std::min<std::uint64_t>(first, std::stoull(name.substr(6)));
      }
      return first;
    };
    screen.move(screen.region("panel.dock").center());
    const auto wheel_left = [&](float steps) {
      ImGui::GetIO().AddMouseWheelEvent(steps, 0);
      screen.draw(4);
      EXPECT(screen.frame().members[0].entries.size() < 200);
    };
    constexpr float kFar = 1e6F;
    EXPECT(first_in_sight() > last - 30);
    wheel_left(kFar);
    EXPECT(first_in_sight() < 30);
    wheel_left(-static_cast<float>(last) / 3);
    EXPECT(first_in_sight() > last / 8);
    EXPECT(first_in_sight() < last / 8 * 7);
    wheel_left(-kFar);
    EXPECT(first_in_sight() > last - 30);
  }

  TEST_CASE("sequence diagram: the stage's keys with Shift zoom over four decades, and move") {
    Dock dock;
    const auto number = [&](const char* field) { return std::stod(dock.view(field)); };
    dock.key(ImGuiKey_PageUp, ImGuiMod_Shift);
    EXPECT(number("span_us") == 1'000'000);  // the diagram is not shown
    dock.click("stage.sequence");
    dock.key(ImGuiKey_PageUp, ImGuiMod_Shift);
    EXPECT(number("span_us") < 1'000'000);
    EXPECT(number("zoom") == 1);
    for (int i = 0; i < 30; ++i) dock.key(ImGuiKey_PageDown, ImGuiMod_Shift);
    EXPECT(number("span_us") == SequenceView::kMostSpanUs);
    for (int i = 0; i < 40; ++i) dock.key(ImGuiKey_PageUp, ImGuiMod_Shift);
    EXPECT(number("span_us") == SequenceView::kLeastSpanUs);
    const auto now = static_cast<double>(dock.frame().time_us);
    EXPECT(number("from_us") < now);
    EXPECT(number("from_us") + number("span_us") > now);
    const double from = number("from_us");
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Ctrl, true);
    dock.key(ImGuiKey_LeftArrow, ImGuiMod_Shift);
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Ctrl, false);
    EXPECT(number("from_us") == doctest::Approx(from - SequenceView::kLeastSpanUs / 10));
    EXPECT(dock.view("pan") == "[0,0]");  // the stage does not move
    EXPECT(static_cast<double>(dock.frame().time_us) == now);
  }

  TEST_CASE("a request leads to its member and its entry") {
    Dock dock;
    dock.key(ImGuiKey_Escape);
    dock.key(ImGuiKey_P);
    dock.play_until(dock.frame().time_us + 200'000);
    dock.click("tab.clients");
    dock.click("request.1");
    EXPECT(dock.view("selected") == std::to_string(dock.frame().requests[0].node.value()));
  }

  TEST_CASE("the palette opens with its key, narrows down by typing, performs with Enter") {
    Dock dock;
    dock.key(ImGuiKey_2);
    const auto event = dock.frame().event;
    dock.key(ImGuiKey_K, ImGuiMod_Ctrl);
    dock.draw(3);
    EXPECT(dock.view("popup") == "true");
    REQUIRE(dock.has("palette.crash"));
    EXPECT(dock.frame().event == event);  // K alone would have gone to the next commit
    dock.type("crash s2");
    EXPECT(dock.has("palette.crash"));
    EXPECT_FALSE(dock.has("palette.undo"));
    dock.key(ImGuiKey_Enter);
    EXPECT(dock.view("popup") == "false");
    EXPECT(find_member(dock.frame(), NodeId(2))->process == Process::Crashed);
  }

  TEST_CASE("the palette closes with Escape and does nothing") {
    Dock dock;
    const std::uint64_t digest = dock.frame().digest;
    dock.type("/");
    EXPECT(dock.view("popup") == "true");
    dock.key(ImGuiKey_DownArrow);
    dock.key(ImGuiKey_Escape);
    dock.draw(3);
    EXPECT(dock.view("popup") == "false");
    EXPECT(dock.frame().digest == digest);
  }

  TEST_CASE("a line of the palette can be clicked") {
    Dock dock;
    dock.type("/");
    dock.type("metrics");
    dock.click("palette.tab.metrics");
    EXPECT(dock.view("tab") == "metrics");
  }

  TEST_CASE("a breakpoint stops the clock at the very event") {
    Screen screen;
    REQUIRE(screen.app().open("leader_crash").ok());
    screen.app().set_playing(false);
    screen.draw(2);
    screen.type("/");
    screen.type("stop crashes");
    screen.key(ImGuiKey_Enter);
    EXPECT(screen.view("breakpoints") == "8");
    screen.app().set_playing(true);
    screen.play_on();
    EXPECT(screen.view("playing") == "false");
    EXPECT(screen.frame().time_us == 1'500'000);
    EXPECT(screen.view("notice").find("Paused") == 0);
    const auto crashed = [](const MemberView& m) { return m.process == Process::Crashed; };
    EXPECT(std::count_if(screen.frame().members.begin(), screen.frame().members.end(), crashed) == 1);
    screen.app().set_playing(true);
    screen.draw(3, 0.05);
    EXPECT(screen.frame().time_us > 1'500'000);  // and time goes on from there
  }

  TEST_CASE("a breakpoint on a second leader waits for one") {
    Screen screen;
    // Without CheckQuorum, the old leader does not notice that it is alone.
    REQUIRE(screen.app()
                .open_text("two.json", R"({
      "raftarium": 1, "title": "Two", "description": "", "seed": 7, "duration_ms": 4000,
      "cluster": { "members": 5, "check_quorum": false },
      "actions": [ { "at_ms": 1000, "do": "partition", "groups": [["leader"], ["others"]] } ]
    })")
                .ok());
    screen.app().set_playing(false);
    screen.draw(2);
    screen.type("/");
    screen.type("stop second");
    screen.key(ImGuiKey_Enter);
    screen.app().set_playing(true);
    for (int i = 0; i < 4000 && screen.view("playing") == "true" && screen.frame().time_us < 6'000'000;
         ++i) {
      screen.draw(1, 0.05);
    }
    EXPECT(screen.view("playing") == "false");
    const auto& members = screen.frame().members;
    EXPECT(std::count_if(members.begin(), members.end(), is_leader) == 2);
    EXPECT(screen.frame().time_us > 1'000'000);
  }

  TEST_CASE("narrow, every tab is there and shows its panel") {
    Dock dock({390, 664});
    for (const char* tab : {"logs", "member", "story", "moves", "clients", "metrics"}) {
      dock.click(std::string("tab.") + tab);
      EXPECT(dock.view("tab") == tab);
    }
  }

  TEST_CASE("narrow, a name beside the logs chooses its server, however low the rows are") {
    for (const char* scenario : {"first_election", "split_brain"}) {
      for (const Vec2 size : {Vec2{360, 560}, {360, 640}, {390, 664}, {600, 600}}) {
        CAPTURE(scenario);
        CAPTURE(size.y);
        Screen screen(size);
        REQUIRE(screen.app().open(scenario).ok());
        screen.app().set_playing(false);
        screen.draw(3);
        screen.click("tab.logs");
        for (const MemberView& member : std::vector(screen.frame().members)) {
          const std::string id = std::to_string(member.id.value());
          const std::string name = "row." + id;
          if (!screen.has(name)) continue;  // in a list that scrolls
          screen.click(name);
          EXPECT(screen.view("selected") == id);
          EXPECT(screen.view("tab") == "logs");
          EXPECT(screen.app().regions().touchable().at(name).y >= kTouchTarget);
        }
        EXPECT(screen.has("row.3"));
      }
    }
  }

  TEST_CASE("figure 8: marked entries differ from another member's, and committed ones are never marked") {
    Screen screen;
    REQUIRE(screen.app().open("figure_8_overwritten").ok());
    screen.app().set_playing(false);
    screen.app().workbench().selection().open(Tab::Logs);
    std::size_t seen = 0;
    for (std::int64_t at = 0; at < 4'000'000; at += 50'000) {
      screen.app().seek(at);
      screen.draw(2);
      for (const MemberView& member : screen.frame().members) {
        for (const EntryView& entry : member.entries) {
          const std::string place =
              std::to_string(member.id.value()) + "." + std::to_string(entry.index.value());
          if (!screen.has("conflict." + place)) continue;
          CAPTURE(place);
          EXPECT_FALSE(entry.committed);
          EXPECT(std::any_of(
              screen.frame().members.begin(), screen.frame().members.end(), [&](const MemberView& other) {
                return std::any_of(other.entries.begin(), other.entries.end(), [&](const EntryView& there) {
                  return there.index == entry.index && there.term != entry.term;
                });
              }));
          ++seen;
        }
      }
    }
    EXPECT(seen > 0);
  }

  TEST_CASE(
      "an entry that is picked in one member's log is lit in every log that has it, and a request picks it too") {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.play_until(700'000);
    screen.click("tab.logs");
    screen.key(ImGuiKey_P);
    screen.play_until(screen.frame().time_us + 400'000);
    const raft::Index last = screen.frame().members[0].status.last_index;
    const std::string entry = "." + std::to_string(last.value());
    screen.click("log.1" + entry);
    EXPECT(screen.view("entry") == std::to_string(last.value()));
    screen.move({1, 1});
    for (const MemberView& member : screen.frame().members)
      EXPECT(screen.has("lit." + std::to_string(member.id.value()) + entry));
    screen.click("log.2" + entry);  // a second click deselects it
    EXPECT(screen.view("entry") == "0");
    EXPECT_FALSE(screen.has("lit.1" + entry));
    screen.click("tab.clients");
    const RequestView& newest = screen.frame().requests.back();
    REQUIRE(newest.index == last);
    screen.click("request." + std::to_string(newest.id));
    EXPECT(screen.view("entry") == std::to_string(last.value()));
    screen.click("tab.logs");
    EXPECT(screen.has("lit.3" + entry));
  }
}

}  // namespace raftarium::viz
