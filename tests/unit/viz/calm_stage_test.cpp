// The stage stays calm, with the default motion: nothing jumps, crosses or goes missing, and it acts where one points.

#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "lab/telling/counterexamples.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "text_faults.h"
#include "viz/drawing/sentences.h"
#include "viz/frame/find.h"
#include "viz/stage/stage.h"

namespace raftarium::viz {
namespace {

constexpr std::array<Vec2, 5> kCalmWindows{
    {{1280, 800}, {390, 664}, {844, 390}, {1366, 650}, {1920, 1080}}};

struct CalmScreen : Screen {
  void open(const std::string& scenario, const std::string& arrangement, std::int64_t time_us) {
    REQUIRE(
        (scenario.starts_with("{") ? app().open_text("calm.json", scenario) : app().open(scenario)).ok());
    app().set_nonstop();
    app().set_playing(false);
    app().look_as("stage=" + arrangement);
    app().workbench().timeline().seek_time(time_us);
    come_to_rest();
  }
  void come_to_rest() { draw(4, kLongPictureS); }
  void step() {
    app().steer(cmd::Step{Direction::Forward});
    come_to_rest();
  }
  void play() {
    app().workbench().playback().set_speed(kUsualSpeed);
    app().set_playing(true);
  }
  // Leaves time running.
  void play_until_entry_travels() {
    play();
    for (int i = 0; !has("cargo"); ++i) {
      REQUIRE(i < 1000);
      draw();
    }
    draw(2);
  }
  std::vector<Vec2> places_of(const std::string& kind) const {
    std::vector<Vec2> places;
    for (const std::string& name : regions()) {
      if (name.starts_with(kind)) places.push_back(region(name).center());
    }
    return places;
  }
  std::string crossings_in_next_picture() {
    std::vector<NotedLine> lines;
    note_lines(&lines);
    const std::vector<NotedText> texts = written();
    note_lines(nullptr);
    std::string faults;
    for (const std::string& fault : line_faults(texts, lines, app().regions())) faults += "\n    " + fault;
    return faults;
  }
};

std::string calm_scenario(int servers, const std::string& actions) {
  return R"({"raftarium": 8, "title": "T", "seed": 1, "duration": "9s", "cluster": {"members": )" +
         std::to_string(servers) +
         R"(, "latency_min": "20ms", "latency_mean": "10ms"}, )"
         R"("actions": [{"at": "20ms", "do": "timeout", "node": "S1"})" +
         actions + "]}";
}

std::string partition_for_a_while(const std::string& groups) {
  return R"(, {"at": "500ms", "do": "partition", "groups": )" + groups +
         R"(}, {"at": "700ms", "do": "heal_all"})";
}

// The size of the font in which the text's first glyph was rasterised. 0 if that glyph is clipped.
float drawn_size_of(const NotedText& text) {
  const ImVec2 corner = text.list->VtxBuffer[text.list->IdxBuffer[text.first_index]].uv;
  auto& fonts = ImGui::GetIO().Fonts->Builder->BakedPool;
  for (int i = 0; i < fonts.Size; ++i) {
    for (const ImFontGlyph& glyph : fonts[i].Glyphs) {
      if (glyph.Visible && glyph.U0 == corner.x && glyph.V0 == corner.y) return fonts[i].Size;
    }
  }
  return 0;
}

void expect_harm_shown(CalmScreen& screen) {
  const Frame& frame = screen.frame();
  // A phone has room for one statement at each harmed server, if need be in place of its role.
  const bool is_phone = std::min(ImGui::GetIO().DisplaySize.x, ImGui::GetIO().DisplaySize.y) < 400;
  for (const std::string_view dropped : screen.app().ui().kept<DroppedLabels>().names)
    EXPECT_MESSAGE((is_phone || (dropped != "harm" && dropped != "lost")), std::string(dropped),
                   " is dropped");
  for (const MemberView& member : frame.members) {
    const std::string id = std::to_string(member.id.value());
    const Harm& harm = member.harm;
    if (is_phone && (screen.has("harm." + id) || screen.has("lost." + id))) continue;
    // A note that several servers share may stand at one of them.
    const auto shows_it = [&](const MemberView& one) {
      return one.harm.note == harm.note && screen.has("harm." + std::to_string(one.id.value()));
    };
    if (!harm.note.empty())
      EXPECT_MESSAGE(std::ranges::any_of(frame.members, shows_it), "S", id, ": ", harm.note);
    if (!harm.value.empty()) EXPECT_MESSAGE(screen.has("values." + id), "S", id, ": ", harm.value);
    if (!harm.lost.empty())
      EXPECT_MESSAGE((screen.has("lost." + id) ||
                      screen.has("replaced." + id + "." + std::to_string(harm.lost.front().index.value()))),
                     "S", id, ": ", std::string(harm.how));
  }
}

}  // namespace

TEST_SUITE("calm stage") {
  TEST_CASE("no line runs through a text or a server, while time runs and after steps") {
    CalmScreen screen;
    for (const auto& [scenario, time_us] :
         {std::pair<std::string, std::int64_t>("split_brain", 2'400'000),
          {"figure_7", 200'000},
          {"joint_replacement", 1'900'000},
          {calm_scenario(
               9, partition_for_a_while(R"([["S1", "S4", "S7"], ["S2", "S3", "S5", "S6", "S8", "S9"]])")),
           480'000}}) {
      const std::string name = scenario.substr(0, 20);
      for (const std::string arrangement : {"ring", "rows"}) {
        for (const Vec2 size : test::some_of({kCalmWindows[0], kCalmWindows[1]})) {
          INFO(name, ", ", arrangement, ", ", size.x, " px");
          screen.resize(size);
          screen.open(scenario, arrangement, time_us);
          screen.play();
          for (int picture = 0; picture < 20; ++picture) {
            const std::vector<Vec2> seats = screen.places_of("member.");
            screen.draw(1, 0.08);
            if (screen.places_of("member.") != seats) continue;  // servers that swap seats pass each other
            EXPECT_MESSAGE(screen.crossings_in_next_picture() == "", "running at ", screen.frame().time_us);
          }
          for (int step = 0; step < 8; ++step) {
            screen.step();
            EXPECT_MESSAGE(screen.crossings_in_next_picture() == "", "event ", screen.frame().event);
          }
        }
      }
    }
  }

  TEST_CASE("harm and its caption are shown at every size") {
    CalmScreen screen;
    for (std::size_t bug = 0; bug < raft::kBugCount; bug += test::kOneIn) {
      screen.open(std::string(lab::counterexample_of(static_cast<raft::Bug>(bug))), "ring", 0);
      lab::Timeline& timeline = screen.app().workbench().timeline();
      timeline.seek_time(timeline.scenario().end_us());
      screen.draw();
      if (screen.frame().broken.empty()) continue;  // this bug only stops progress
      std::set<std::string> captions;
      for (const ViolationView& one : screen.frame().broken)
        captions.insert("Violated: " + one.property + " ");
      for (const Vec2 size : kCalmWindows) {
        for (const std::string arrangement : {"ring", "rows"}) {
          // The rows of a lower phone have no room for every note.
          ImGui::GetIO().DisplaySize = im(size.x == 390 && arrangement == "rows" ? Vec2{390, 844} : size);
          INFO(timeline.scenario().title, ", ", arrangement, ", ", size.x, " px");
          screen.app().look_as("stage=" + arrangement);
          screen.come_to_rest();
          EXPECT(captions.contains(screen.sentence_in("caption.what")));
          expect_harm_shown(screen);
        }
      }
    }
  }

  TEST_CASE("the caption of a step is whole, and in the same place, at every size") {
    CalmScreen screen;
    for (const Vec2 size : kCalmWindows) {
      screen.resize(size);
      screen.open(calm_scenario(5, R"(, {"at": "100ms", "do": "put", "key": "x", "value": "1"})"), "ring",
                  0);
      const Rect home = screen.region("panel.caption");
      EXPECT(home.y >= screen.region("stage").bottom());
      for (int step = 0; step < 25; ++step) {
        screen.step();
        INFO(size.x, " px, event ", screen.frame().event);
        const Caption caption = caption_for(screen.frame(), screen.frame().decision.get(), false);
        const std::string what = kept(caption.what);  // reading the screen draws another picture
        const std::string why = kept(caption.why);
        EXPECT(screen.sentence_in("caption.what") == what + " ");
        const std::string shown = why.empty() ? " " : screen.sentence_in("caption.why");
        // A phone on its side may have room for only one sentence.
        EXPECT_MESSAGE(
            (shown == why + " " || (size.y < 400 && shown == std::string(first_sentence(why)) + " ")),
            shown);
        EXPECT(screen.region("stage.decision") == home);
      }
    }
  }

  TEST_CASE("the caption of a repeated event says when its numbers were true") {
    Frame frame;
    frame.time_us = 26'000'000;
    lab::StoryLine& line = frame.story.emplace_back();
    line.what = "S3 starts an election for term 4.";
    line.why = "It timed out. (and 35 more like it, until 25.500 s)";
    line.last_us = 25'500'000;
    line.times = 36;
    line.varies = true;
    EXPECT(kept(caption_for(frame, nullptr, true).when) == "26.0 s ago");
  }

  TEST_CASE("in a partition, the servers glide apart, and back into their seats when it heals") {
    CalmScreen screen;
    for (const char* groups :
         {R"([["S1", "S2"], ["S3", "S4", "S5"]])", R"([["S5", "S1"], ["S2", "S3", "S4"]])",
          R"([["S1", "S3"], ["S2", "S4", "S5"]])"}) {
      for (const Vec2 size : {kCalmWindows[0], kCalmWindows[1]}) {
        INFO(std::string(groups), ", ", size.x, " px");
        screen.resize(size);
        screen.open(calm_scenario(5, partition_for_a_while(groups)), "ring", 490'000);
        const std::vector<Vec2> seats = screen.places_of("member.");
        const float small_step = length(seats[2] - seats[0]) / 4;
        std::vector<Vec2> before = seats;
        std::set<std::size_t> moved;
        for (const std::int64_t change_us : {500'000, 700'000}) {
          screen.app().workbench().timeline().seek_time(change_us - 2'000);
          screen.play();
          for (int picture = 0; picture < 25; ++picture) {
            screen.draw(1, 1.0 / 30);
            const std::vector<Vec2> now = screen.places_of("member.");
            for (std::size_t i = 0; i < now.size(); ++i) {
              EXPECT(length(now[i] - before[i]) < small_step);
              if (!(now[i] == seats[i])) moved.insert(i);
            }
            before = now;
          }
          REQUIRE(screen.has("cut.0") == (change_us == 500'000));
        }
        EXPECT(moved.size() >= 3);
        EXPECT(before == seats);
      }
    }
  }

  TEST_CASE("on a phone, Heal is as large as a finger") {
    CalmScreen screen;
    screen.resize(kCalmWindows[1]);
    screen.open(calm_scenario(5, partition_for_a_while(R"([["S1", "S2"], ["S3", "S4", "S5"]])")), "ring",
                600'000);
    EXPECT(screen.region("heal.0").h >= kTouchTarget);
  }

  TEST_CASE("on a laptop, every text of the stage and its caption has at least 13 px") {
    CalmScreen screen;
    for (const auto& [scenario, time_us] : {std::pair<std::string, std::int64_t>("split_brain", 2'891'000),
                                            {"figure_7", 300'000},
                                            {"joint_replacement", 2'000'000},
                                            {"lying_sync", 6'000'000},
                                            {"snapshot_catch_up", 5'000'000},
                                            {"fifty_clients", 500'000},
                                            {calm_scenario(15, ""), 60'000}}) {
      const std::string name = scenario.substr(0, 20);
      for (const std::string arrangement : {"ring", "rows"}) {
        INFO(name, ", ", arrangement);
        screen.open(scenario, arrangement, time_us);
        screen.step();
        screen.app().workbench().selection().select(raft::NodeId(1));
        screen.come_to_rest();
        const Rect area = bounds_of(screen.region("stage"), screen.region("panel.caption"));
        std::size_t measured = 0;
        for (const NotedText& text : screen.written()) {
          if (text.lines.empty() || !area.contains(text.at) ||
              !text.clip.contains(text.lines.front().min()))
            continue;
          EXPECT_MESSAGE(drawn_size_of(text) >= 13, text.text);
          ++measured;
        }
        EXPECT(measured > screen.frame().members.size());
      }
    }
  }

  TEST_CASE(
      "Pause keeps the caption and labels what is in flight, and a step then brings up its decision") {
    for (const std::string arrangement : {"ring", "rows"}) {
      CAPTURE(arrangement);
      CalmScreen screen;
      screen.open(calm_scenario(5, R"(, {"at": "500ms", "do": "put", "key": "x", "value": "1"})"),
                  arrangement, 505'000);
      screen.play_until_entry_travels();
      const auto picture = [&] {
        return std::pair(screen.words_in("panel.caption"), screen.places_of("member."));
      };
      screen.app().steer(cmd::TogglePlay{});
      const auto last = picture();
      screen.come_to_rest();
      REQUIRE(screen.view("playing") == "false");
      EXPECT(picture() == last);
      REQUIRE(screen.frame().waiting.messages > 0);
      for (const MessageView& view : screen.frame().messages) {
        const std::string stack =
            base::text("waiting.", view.message.from.value(), '.', view.message.to.value());
        if (!view.message.entries.empty()) EXPECT(screen.words_in(stack) == "x=1\n");
      }
      EXPECT_FALSE(screen.has("stage.decision"));
      screen.key(ImGuiKey_RightArrow);
      EXPECT(screen.has("stage.decision"));
    }
  }

  TEST_CASE("from seven servers on, a tally is a compact bar") {
    CalmScreen screen;
    for (const int servers : {6, 7, 9, 15}) {
      for (const std::string arrangement : {"ring", "rows"}) {
        INFO(servers, " servers, ", arrangement);
        screen.open(calm_scenario(servers, ""), arrangement, 21'000);
        REQUIRE(screen.has("votes.1"));
        const Rect tally = screen.region("votes.1");
        EXPECT((screen.words_in("votes.1").contains("S2")) == (servers == 6));
        if (servers > 6) EXPECT(tally.w * tally.h < 5000);
      }
    }
  }

  TEST_CASE("under load, a tally stays in its place") {
    CalmScreen screen;
    for (const std::string arrangement : {"ring", "rows"}) {
      CAPTURE(arrangement);
      screen.open(
          calm_scenario(5, R"(, {"at": "200ms", "do": "load", "key": "k", "clients": 5, "count": 200,
                                         "keys": 5, "reads_per_million": 500000})"),
          arrangement, 1'500'000);
      std::optional<Rect> first;
      int seen = 0;
      for (screen.play(); screen.frame().time_us < 2'000'000; screen.draw(1, 0.08)) {
        if (!screen.has("copies.1") && !screen.has("read.1")) continue;
        const Rect box = screen.region("callouts.1");
        if (!first) first = box;
        EXPECT_MESSAGE(overlap(box, *first), screen.frame().time_us);
        ++seen;
      }
      EXPECT(seen > 20);
    }
  }

  TEST_CASE("a click on a server offers its main actions there, and each of them acts") {
    CalmScreen screen;
    for (const std::string arrangement : {"ring", "rows"}) {
      for (const Vec2 size : {kCalmWindows[0], kCalmWindows[1]}) {
        INFO(arrangement, ", ", size.x, " px");
        screen.resize(size);
        screen.open(calm_scenario(5, ""), arrangement, 500'000);
        EXPECT(screen.places_of("offer.").empty());
        const auto choose = [&](const std::string& offer) {
          screen.click("member.3");
          const Rect server = screen.region("member.3");
          Rect all;
          for (const std::string& name : screen.regions()) {
            if (name.starts_with("offer.")) all = bounds_of(all, screen.region(name));
          }
          EXPECT_FALSE(overlap(all, server));
          EXPECT(distance_to(server.center(), all) < 2.5F * server.w);
          screen.click("offer." + offer);
          screen.come_to_rest();
          EXPECT(screen.places_of("offer.").size() == (offer == "crash" ? 1U : 0U));
          return screen.frame().members[2].process;
        };
        EXPECT(choose("crash") == Process::Crashed);
        EXPECT(choose("restart") == Process::Running);
        choose("more");
        screen.click("menu.pause");
        REQUIRE(screen.frame().members[2].process == Process::Paused);
        EXPECT(choose("resume") == Process::Running);
        choose("timeout");
        EXPECT(screen.frame().members[2].status.soft_state.role != raft::Role::Follower);
        choose("isolate");
        EXPECT(screen.frame().islands.back() == std::vector{raft::NodeId(3)});
        screen.click("member.3");
        EXPECT((screen.has("offer.crash") && !screen.has("offer.isolate")));
        screen.key(ImGuiKey_Escape);
        screen.click("member.2");
        EXPECT((screen.has("offer.crash") && screen.has("offer.isolate") && !screen.has("offer.restart")));
        screen.key(ImGuiKey_Escape);
        EXPECT(screen.places_of("offer.").empty());
      }
    }
  }

  TEST_CASE("a server's buttons stay as they opened, while messages pass and its role changes") {
    CalmScreen screen;
    for (const std::string arrangement : {"ring", "rows"}) {
      for (const Vec2 size : {kCalmWindows[0], kCalmWindows[1]}) {
        INFO(arrangement, ", ", size.x, " px");
        screen.resize(size);
        screen.open(calm_scenario(5, R"(, {"at": "510ms", "do": "transfer", "from": "S1", "to": "S3"},
            {"at": "620ms", "do": "put", "key": "x", "value": "1"}, {"at": "760ms", "do": "crash", "node": "S3"})"),
                    arrangement, 500'000);
        screen.click("member.3");
        const auto buttons = [&] {
          std::map<std::string, Rect> all;
          for (const std::string& name : screen.regions()) {
            if (name.starts_with("offer.")) all[name] = screen.region(name);
          }
          return all;
        };
        const auto opened = buttons();
        REQUIRE(opened.size() == (size == kCalmWindows[0] ? 7U : 6U));
        for (const auto& [name, box] : opened) {
          for (const Vec2 server : screen.places_of("member.")) EXPECT_FALSE(box.contains(server));
        }
        std::set<raft::Role> roles;
        for (screen.play(); screen.frame().members[2].process == Process::Running; screen.draw(1, 0.08)) {
          roles.insert(screen.frame().members[2].status.soft_state.role);
          REQUIRE(buttons() == opened);
          for (const char* label : {"cargo", "stage.leading", "callouts.3"}) {
            for (const auto& [name, box] : opened)
              EXPECT_FALSE((screen.has(label) && overlap(box, screen.region(label))));
          }
        }
        EXPECT(roles.contains(raft::Role::Leader));
        screen.draw();
        auto expected = opened;
        expected["offer.restart"] = opened.at("offer.crash");
        expected.erase("offer.crash");
        EXPECT(buttons() == expected);
        screen.quick_click("offer.restart");  // it was meant for Crash
        screen.come_to_rest();
        EXPECT(screen.frame().members[2].process == Process::Crashed);
        screen.click("offer.restart");
        screen.come_to_rest();
        EXPECT(screen.frame().members[2].process == Process::Running);
      }
    }
  }

  TEST_CASE("Restart takes the place of a pressed Crash, and a double click does not press it") {
    CalmScreen screen;
    for (const Vec2 size : {kCalmWindows[0], kCalmWindows[1]}) {
      screen.resize(size);
      screen.open(calm_scenario(5, ""), "ring", 500'000);
      screen.click("member.3");
      const Rect place = screen.region("offer.crash");
      screen.click("offer.crash");
      EXPECT(screen.region("offer.restart") == place);
      screen.quick_click("offer.restart");
      EXPECT(screen.frame().members[2].process == Process::Crashed);
      screen.click("offer.restart");
      EXPECT(screen.frame().members[2].process == Process::Running);
      EXPECT(screen.places_of("offer.").empty());
    }
  }

  TEST_CASE("in a low window, the client's line reaches a server whose log is in its way") {
    CalmScreen screen;
    screen.resize({1100, 650});
    screen.open(calm_scenario(5, R"(, {"at": "500ms", "do": "isolate", "node": "S1"},
        {"at": "500ms", "do": "put", "key": "x", "value": "1", "through": "S1"})"),
                "ring", 540'000);
    screen.app().workbench().selection().select_request(1);
    screen.come_to_rest();
    const Vec2 handle = screen.region("asked.1").center();
    EXPECT(screen.region("stage").contains(handle));
    for (const char* name : {"log.1.1", "client"}) EXPECT_FALSE(screen.region(name).contains(handle));
    EXPECT(screen.crossings_in_next_picture() == "");
  }

  TEST_CASE("in a partition, a server's Write goes to it, from its bar, its menu and its panel") {
    CalmScreen screen;
    screen.open(calm_scenario(5, R"(, {"at": "200ms", "do": "put", "key": "x", "value": "1"},
        {"at": "500ms", "do": "partition", "groups": [["S1", "S2"], ["S3", "S4", "S5"]]})"),
                "ring", 510'000);
    std::size_t requests = screen.frame().requests.size();
    for (const std::string way : {"offer", "menu", "act"}) {
      CAPTURE(way);
      screen.click("member.4", way == "menu" ? ImGuiMouseButton_Right : ImGuiMouseButton_Left);
      if (way == "act") screen.select_server(4);
      if (way == "act") screen.click("tab.member");
      screen.click(way + ".propose");
      REQUIRE(screen.frame().requests.size() == ++requests);
      EXPECT(screen.frame().requests.back().node == raft::NodeId(4));
    }
  }

  TEST_CASE("a click on a message stops time and offers to drop or deliver it") {
    CalmScreen screen;
    for (const std::string offer : {"offer.message.drop", "offer.message.deliver"}) {
      CAPTURE(offer);
      screen.open(calm_scenario(3, R"(, {"at": "500ms", "do": "put", "key": "x", "value": "1"})"), "ring",
                  505'000);
      screen.play_until_entry_travels();
      screen.app().workbench().playback().change_speed(-3);  // slow enough to hit it
      screen.draw();
      screen.quick_click("cargo");
      REQUIRE(screen.view("playing") == "false");
      const std::uint64_t id = std::stoull(screen.view("message"));
      const auto arrival_us = [&] {
        for (const MessageView& message : screen.frame().messages) {
          if (message.id == id && !message.doomed) return message.deliver_us;
        }
        return std::int64_t{-1};
      };
      REQUIRE(arrival_us() > 0);
      screen.come_to_rest();
      const raft::NodeId to = std::ranges::find(screen.frame().messages, id, &MessageView::id)->message.to;
      const Vec2 label = screen.region(base::text("message.", id)).center();
      EXPECT(length(screen.region(offer).center() - label) < 200);
      screen.move(label);
      screen.come_to_rest();
      EXPECT_FALSE(screen.tooltip().has_value());
      screen.click(offer);
      EXPECT(arrival_us() == -1);
      EXPECT((find_member(screen.frame(), to)->entries.size() ==
              screen.frame().members[0].entries.size()) == offer.ends_with("deliver"));
      EXPECT_FALSE(screen.has(offer));
    }
  }
}

}  // namespace raftarium::viz
