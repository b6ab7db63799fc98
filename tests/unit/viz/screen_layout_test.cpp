// The layout follows the content: one side panel at a time, a large stage, and logs that show every server.

#include <imgui_internal.h>

#include "screen.h"
#include "support/test.h"
#include "viz/actions/link_view.h"

namespace raftarium::viz {
namespace {

void open_paused(Screen& screen, const std::string& name, std::int64_t time_us) {
  REQUIRE(screen.app().open(name).ok());
  screen.app().set_playing(false);
  screen.app().seek(time_us);
  while (screen.app().seeking()) screen.draw();
  screen.draw(3);
}

void open_servers(Screen& screen, int count) {
  const std::string text =
      R"({"raftarium": 8, "title": "Many", "seed": 3, "duration": "2s", "cluster": {"members": )" +
      std::to_string(count) + "}}";
  REQUIRE(screen.app().open_text("many.json", text).ok());
  screen.app().set_playing(false);
  screen.app().seek(1'000'000);
  screen.draw(3);
}

// With its caption.
float stage_share(const Screen& screen) {
  Rect stage = screen.region("stage");
  if (screen.has("panel.caption")) stage.h += screen.region("panel.caption").h;
  return stage.w * stage.h / (ImGui::GetIO().DisplaySize.x * ImGui::GetIO().DisplaySize.y);
}

void expect_all_rows(const Screen& screen, int servers) {
  const Rect dock = screen.region("panel.dock");
  const float height = screen.region("row.1").h;
  EXPECT(height >= 12);
  for (int id = 1; id <= servers; ++id) {
    const Rect row = screen.region("row." + std::to_string(id));
    EXPECT(row.h == doctest::Approx(height).epsilon(0.1));
    EXPECT(row.bottom() <= dock.bottom() + 0.5F);
  }
}

// The one side panel that is shown.
std::string side_panel(const Screen& screen) {
  std::string shown;
  for (const char* name : {"story", "inspector", "properties"}) {
    if (screen.has(std::string("panel.") + name)) shown += name;
  }
  return shown;
}

void open_address(Screen& screen, const std::string& address) {
  REQUIRE(screen.app().open_link(address).ok());
  screen.draw(3);
}

// The buttons of the card, the transport and the views that have the accent colour at both ends.
std::string blue_buttons(Screen& screen) {
  const auto is_blue_at = [&](const Rect& edge) {
    for (const ImDrawList* list : ImGui::GetDrawData()->CmdLists) {
      for (const ImDrawVert& vertex : list->VtxBuffer) {
        if (vertex.col == ink(screen.app().ui().theme().accent) && edge.contains(vec(vertex.pos)))
          return true;
      }
    }
    return false;
  };
  std::string names;
  for (const std::string& name : screen.regions()) {
    const Rect at = screen.region(name);
    if ((name.starts_with("card.") || name.starts_with("transport.") || name.starts_with("view.") ||
         name.starts_with("try.") || name == "stage.write") &&
        is_blue_at({at.x, at.y, 2, at.h}) && is_blue_at({at.right() - 2, at.y, 2, at.h}))
      names += name;
  }
  return names;
}

}  // namespace

TEST_SUITE("layout") {
  TEST_CASE("the side panel begins with the story, and a selection opens the inspector") {
    Screen screen;
    open_paused(screen, "first_election", 900'000);
    EXPECT(side_panel(screen) == "story");
    const Rect whole = screen.region("panel.story");
    EXPECT(whole.h > 580);
    screen.click("member.2");
    EXPECT(side_panel(screen) == "inspector");
    EXPECT(screen.region("panel.inspector") == whole);
    screen.click("tab.story");
    EXPECT(side_panel(screen) == "story");
    EXPECT(screen.view("selected") == "2");
    screen.click("story." + std::to_string(screen.frame().story.size() - 1));
    EXPECT(side_panel(screen) == "story");
    screen.key(ImGuiKey_3);
    EXPECT(side_panel(screen) == "inspector");
    screen.key(ImGuiKey_Escape);
    EXPECT(side_panel(screen) == "story");
  }

  TEST_CASE("the palette, screen readers and links reach both side panels, and leave the dock alone") {
    Screen screen;
    screen.app().ui().set_reads(true);
    open_paused(screen, "first_election", 900'000);
    screen.click("tab.clients");
    screen.type("/");
    screen.type("show inspector");
    screen.click("palette.tab.member");
    EXPECT(side_panel(screen) == "inspector");
    screen.use("Story");
    EXPECT(side_panel(screen) == "story");
    EXPECT(screen.view("tab") == "clients");
    for (const auto& link : {std::pair{"tab=member", "inspector"},
                             {"tab=story", "story"},
                             {"server=S2", "inspector"},
                             {"side=story&server=S2", "story"},
                             {"side=member", "inspector"}}) {
      screen.app().look_as(link.first);
      screen.draw(2);
      EXPECT_MESSAGE(side_panel(screen) == link.second, std::string(link.first));
    }
    for (const bool selects : {false, true}) {
      for (const Tab side : {Tab::Story, Tab::Member}) {
        Selection shared;
        if (selects) shared.select(raft::NodeId(2));
        shared.open(side);
        shared.open(Tab::Disk);
        Selection opened;
        EXPECT(look_as_linked(view_in_link(shared), screen.frame(), opened).ok());
        EXPECT(opened.side == side);
        EXPECT(opened.tab == Tab::Disk);
      }
    }
    Selection refused;
    EXPECT_FALSE(look_as_linked("side=disk", screen.frame(), refused).ok());
  }

  TEST_CASE("a violation takes the panel until something else is opened, or time goes back") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      CAPTURE(size.x);
      Screen screen(size);
      open_paused(screen, "lying_sync", 100'000);
      screen.click("tab.story");
      EXPECT(screen.words_in("safety") == "safe\n");
      screen.app().seek(6'000'000);
      screen.draw(3);
      EXPECT(side_panel(screen) == "properties");
      EXPECT(screen.words_in("properties").contains(screen.frame().broken.front().why));
      screen.click("tab.story");
      EXPECT(side_panel(screen) == "story");
      EXPECT(screen.words_in("safety") == "violated\n");
      screen.click("safety");
      EXPECT(side_panel(screen) == "properties");
      screen.app().seek(100'000);
      screen.draw(3);
      EXPECT(side_panel(screen) == "story");
    }
  }

  TEST_CASE("a card takes the height of its text, above the tabs") {
    Screen screen;
    open_paused(screen, "split_brain", 0);
    screen.app().steer(cmd::ToMoment{Direction::Forward});
    screen.draw(3);
    const Rect card = screen.region("panel.card");
    EXPECT(card.h - screen.region("card.text").h < 140);
    EXPECT(card.bottom() <= screen.region("tab.story").y);
    EXPECT(card.bottom() + 10 > screen.region("tab.story").y);
    REQUIRE(screen.app().open_exercise("second_leader").ok());
    screen.draw(3);
    EXPECT(screen.region("panel.card").h - screen.region("card.text").h < 160);
  }

  TEST_CASE("with the logs open, the stage has 45 % of a laptop's screen, and they show every server") {
    for (const int servers : {1, 3, 5, 7, 15}) {
      CAPTURE(servers);
      Screen screen;
      open_servers(screen, servers);
      screen.click("controls");
      EXPECT(stage_share(screen) >= 0.65F);
      screen.click("controls");
      EXPECT(stage_share(screen) >= 0.52F);
      screen.click("tab.logs");
      EXPECT(stage_share(screen) >= (servers <= 5 ? 0.45F : 0.33F));
      expect_all_rows(screen, servers);
      screen.resize({390, 664});
      expect_all_rows(screen, servers);
    }
  }

  TEST_CASE("a short window shows a turn's servers and a card's buttons") {
    for (const Vec2 size : {Vec2{600, 390}, {620, 400}, {500, 480}, {480, 300}, {640, 260}, {960, 350}}) {
      CAPTURE(size.x);
      Screen screen(size);
      const auto open = [&](const char* link) {
        REQUIRE(screen.app().open_link(link).ok());
        screen.app().fit(size, size);
        screen.draw(3);
      };
      const auto is_whole = [&](const char* name, float height) {
        return screen.has(name) && screen.region(name).h >= height &&
               screen.region(name).bottom() <= ImGui::GetIO().DisplaySize.y;
      };
      open("?answer=invent-commit&moves=");
      EXPECT(screen.region("stage").h >= (size.x < 900 ? 200 : 150));
      for (const char* name : {"member.1", "member.2", "member.3", "card.hint"})
        EXPECT_MESSAGE(is_whole(name, 1), std::string(name));
      open("?exercise=split_vote");
      EXPECT(is_whole("card.next", 30));
    }
  }

  TEST_CASE("on a phone, the servers of a turn have their roles") {
    Screen screen({390, 664});
    REQUIRE(screen.app().open_link("?answer=invent-commit&moves=").ok());
    screen.draw(3);
    EXPECT(screen.region("stage").h > screen.region("panel.card").h + 100);
    EXPECT(screen.words_in("stage").contains("follower"));
  }

  TEST_CASE("in presentation mode the stage has 65 % of the screen, with the logs and a caption") {
    for (const Vec2 size : {Vec2{1920, 1080}, Vec2{1280, 800}, Vec2{390, 844}}) {
      CAPTURE(size.x);
      Screen screen;
      screen.app().present();
      screen.app().fit(size, size);
      for (const int servers : {3, 5, 7, 15}) {
        CAPTURE(servers);
        open_servers(screen, servers);
        EXPECT(stage_share(screen) >= 0.65F);
        for (int id = 1; id <= servers && servers <= 7; ++id)
          EXPECT(screen.has("log." + std::to_string(id) + ".1"));
        const std::string leader = std::to_string(screen.frame().leaders.back().node.value());
        EXPECT(screen.words_in("caption.what").starts_with("S" + leader + " "));
      }
      if (size.x < kNarrowBelow) continue;
      open_paused(screen, "split_brain", 0);
      screen.key(ImGuiKey_PageDown);
      REQUIRE(screen.has("card.next"));
      EXPECT_FALSE(screen.has("card.more"));
      EXPECT(stage_share(screen) >= 0.65F);
      screen.click("more");
      screen.click("more.palette");
      screen.type("space-time");
      screen.click("palette.sequence");
      EXPECT(screen.has("sequence"));
    }
  }

  TEST_CASE("a dialog dims the panels, and a menu does not") {
    Screen screen;
    open_paused(screen, "first_election", 900'000);
    // Whether the layer under the pop-up is one translucent rectangle, as large as the window.
    const auto is_dimmed = [] {
      const ImVector<ImDrawList*>& lists = ImGui::GetDrawData()->CmdLists;
      const ImVector<ImDrawVert>& corners = lists[lists.Size - 2]->VtxBuffer;
      return corners.Size == 4 && corners[0].col == ink(0, 0.5F) && vec(corners[2].pos) == Vec2{1280, 800};
    };
    screen.click("safety");
    screen.move({0, 0});
    EXPECT(is_dimmed());
    screen.key(ImGuiKey_Escape);
    screen.click("member.2", ImGuiMouseButton_Right);
    screen.move({0, 0});
    REQUIRE(screen.has("menu.crash"));
    EXPECT_FALSE(is_dimmed());
  }

  TEST_CASE("the tour, answers and lessons have the stage, the text and the blue button in one place") {
    for (const Vec2 size : {Vec2{960, 600}, {1280, 800}, {1366, 650}}) {
      Screen reader(size);
      open_address(reader, "?answer=term");
      const Rect stage = reader.region("stage");
      const Rect text = reader.region("panel.answer");
      const Vec2 button = reader.region("card.next").min();
      for (const std::string address : {"?lesson=first_steps", "?lesson=split_brain"}) {
        CAPTURE(size.x);
        CAPTURE(address);
        open_address(reader, address);
        const Rect own = reader.region("stage");
        EXPECT((own.min() == stage.min() && own.w == stage.w));
        if (!reader.has("panel.timeline")) EXPECT(own.h == stage.h);
        EXPECT(reader.region("panel.caption").y == own.bottom());
        EXPECT((reader.region("panel.card").min() == text.min() &&
                reader.region("panel.card").max() == text.max()));
        EXPECT(reader.region("card.next").min() == button);
        EXPECT(blue_buttons(reader) == "card.next");
        EXPECT(reader.region("panel.top_bar").contains(reader.region("card.leave").center()));
        EXPECT_FALSE(reader.has("view.watch"));
      }
    }
  }

  TEST_CASE(
      "an exercise has its card under the stage like a round, and its blue button where an answer has it") {
    for (const Vec2 size : {Vec2{960, 600}, {1280, 800}, {1366, 650}}) {
      CAPTURE(size.x);
      Screen reader(size);
      open_address(reader, "?answer=term");
      const Vec2 corner = reader.region("stage").min();
      const Vec2 button = reader.region("card.next").min();
      open_address(reader, "?exercise=split_vote");
      EXPECT(reader.region("stage").min() == corner);
      EXPECT(reader.region("panel.caption").y == reader.region("stage").bottom());
      EXPECT(reader.region("panel.card").y == reader.region("panel.caption").bottom());
      EXPECT(reader.region("card.next").min() == button);
      EXPECT(blue_buttons(reader) == "card.next");
      EXPECT(reader.region("panel.top_bar").contains(reader.region("card.leave").center()));
      EXPECT_FALSE(reader.has("view.watch"));
    }
  }

  TEST_CASE("free play has one blue button, with a card and without") {
    Screen screen;
    screen.app().welcome();
    screen.draw(3);
    screen.click("card.leave");
    screen.app().seek(1'000'000);  // there is a leader to write to
    screen.draw(3);
    EXPECT(blue_buttons(screen) == "stage.write");
    open_paused(screen, "split_brain", 0);
    EXPECT(blue_buttons(screen) == "transport.play");
    screen.app().steer(cmd::ToMoment{Direction::Forward});
    screen.draw(3);
    EXPECT(blue_buttons(screen) == "card.next");
  }

  TEST_CASE("a stage that a dock has made low shows the rows, unless the user or a link has chosen") {
    const auto stage_after = [](Screen& screen, const char* button) {
      screen.click(button);
      return screen.view("stage");
    };
    {
      Screen screen({1366, 650});
      open_paused(screen, "first_election", 900'000);
      EXPECT(stage_after(screen, "tab.disk") == "rows");
      EXPECT(screen.region("panel.dock").h >= 170);
      EXPECT(stage_after(screen, "tab.logs") == "ring");
      EXPECT(screen.view("dock_open") == "true");
      EXPECT(stage_after(screen, "tab.disk") == "rows");
      EXPECT(stage_after(screen, "tab.disk") == "ring");
      screen.resize({1280, 800});
      EXPECT(stage_after(screen, "tab.disk") == "ring");
      screen.resize({1366, 650});
      EXPECT(screen.view("stage") == "rows");
      EXPECT(stage_after(screen, "stage.ring") == "ring");
      EXPECT(stage_after(screen, "tab.disk") == "ring");
      EXPECT(stage_after(screen, "tab.disk") == "ring");
    }
    Screen linked({1366, 650});
    open_address(linked, "?scenario=first_election&paused&tab=disk&stage=ring");
    EXPECT(linked.view("stage") == "ring");
  }

  TEST_CASE("a notice covers no log, in the ring and in the rows") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}}) {
      for (const std::string stage : {"ring", "rows"}) {
        CAPTURE(size.x);
        CAPTURE(stage);
        Screen screen(size);
        open_address(screen, "?scenario=split_brain&t=2800000&paused&nonstop&stage=" + stage);
        screen.finish_gliding();
        screen.app().say(
            "Replayed from the start with 6 servers. Add server and Remove server change the running cluster.",
            false);
        screen.draw(2);
        std::vector<std::string> cells = screen.regions();
        std::erase_if(cells, [](const std::string& name) { return !name.starts_with("log."); });
        REQUIRE(cells.size() >= 5);
        for (const std::string& name : cells)
          EXPECT_MESSAGE(!overlap(screen.region(name), screen.region("notice")), name);
      }
    }
  }

  TEST_CASE("the timeline does not round its end to a time before the clock") {
    Screen screen;
    open_paused(screen, "new_cluster", 710'000);
    EXPECT(screen.words_in("panel.timeline").contains("0.75 s"));
  }

  TEST_CASE("a link to an unknown scenario points to the gallery, and lists no names") {
    Screen screen;
    const base::Status opened = screen.app().open_link("?scenario=nothing");
    REQUIRE_FALSE(opened.ok());
    EXPECT(opened.error().message == "unknown scenario \"nothing\"; the gallery lists all scenarios");
  }

  TEST_CASE("an exercise has only the panels that its task needs") {
    Screen student;
    const auto parts = [&](const std::string& name) {
      open_address(student, "?exercise=" + name);
      std::string shown = student.has("panel.timeline") ? "timeline " : "";
      for (const std::string part : {"panel.settings", "branches", "tab.disk", "tab.story", "row.1"})
        shown += student.has(part) ? part + " " : "";
      return shown + "blue: " + blue_buttons(student);
    };
    EXPECT(parts("four_servers") == "blue: ");
    EXPECT(parts("longest_log") == "blue: ");
    EXPECT(parts("fastest_failover") == "blue: card.measure");
    EXPECT(parts("confirmed_and_gone") == "timeline tab.disk tab.story blue: transport.play");
    EXPECT(parts("split_vote") == "timeline blue: card.next");
    student.click("member.1");
    student.click("offer.timeout");
    student.click("transport.undo");
    EXPECT(student.view("can_undo") == "false");
    student.click("card.leave");
    for (const char* part : {"panel.settings", "branches", "tab.disk", "tab.story"})
      EXPECT(student.has(part));
  }

  TEST_CASE("every top bar leads to the course, and to an open assignment") {
    for (const Vec2 size : {Vec2{1280, 800}, {900, 600}, {390, 664}}) {
      for (const std::string address :
           {"?scenario=split_brain", "?scenario=split_brain&view=logs", "?answer=term",
            "?lesson=first_steps", "?lesson=split_brain", "?exercise=split_vote",
            "?exercise=play_elections", "?lesson=reads&set=reads+split_vote"}) {
        CAPTURE(size.x);
        CAPTURE(address);
        Screen reader(size);
        open_address(reader, address);
        if (address.contains("set=")) {
          reader.click("scenarios");
          EXPECT(reader.has("exercise.split_vote"));
          reader.key(ImGuiKey_Escape);
        }
        reader.click("course");
        EXPECT(reader.has("course.contents"));
      }
    }
  }
}

}  // namespace raftarium::viz
