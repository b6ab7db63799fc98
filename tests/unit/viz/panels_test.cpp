// The panels of the dock and the story, beyond their first level.

#include <algorithm>
#include <cstdlib>

#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

using raft::NodeId;

struct Lab : Screen {
  explicit Lab(const std::string& scenario, std::int64_t time_us) {
    REQUIRE(app().open(scenario).ok());
    play_until(time_us);
  }
  double number(const std::string& field) const { return std::strtod(view(field).c_str(), nullptr); }
};

}  // namespace

TEST_SUITE("panels") {
  TEST_CASE("space and time spans four decades") {
    Lab lab("first_election", 700'000);
    lab.click("stage.sequence");
    const Rect plot = lab.region("sequence");
    lab.move({plot.x + plot.w / 2, plot.y + 2});
    for (int i = 0; i < 40; ++i) lab.wheel(1);
    const double least = lab.number("span_us");
    for (int i = 0; i < 60; ++i) lab.wheel(-1);
    const double most = lab.number("span_us");
    EXPECT(least >= 1'000);
    EXPECT(most >= 10'000 * least);
    EXPECT(lab.vertices() > 0);
  }

  TEST_CASE("a moment under the pointer highlights its causes and effects") {
    Lab lab("first_election", 700'000);
    lab.click("stage.sequence");
    const Rect plot = lab.region("sequence");
    EXPECT(lab.number("led_to") == 0);
    // At the right end of S1's line, many messages have led to the moment; at its beginning, none have.
    const Rect name = lab.region("line.1");
    lab.move({plot.x + plot.w * 0.9F, name.center().y});
    EXPECT(lab.number("led_to") > 10);
    EXPECT(lab.number("follow") < lab.number("led_to"));
    lab.move({plot.x + 1, name.center().y});
    EXPECT(lab.number("led_to") == 0);
    EXPECT(lab.number("follow") > 10);
    lab.move({5, 5});
    EXPECT(lab.number("follow") == 0);
  }

  TEST_CASE("the stores stand side by side") {
    Lab lab("first_election", 900'000);
    lab.key(ImGuiKey_P);
    lab.play_until(lab.frame().time_us + 200'000);
    lab.click("tab.clients");
    EXPECT(lab.has("point.1"));
    lab.click("clients.stores");
    REQUIRE(!lab.frame().members[0].store.empty());
    const std::string key = lab.frame().members[0].store[0].key;
    for (const char* member : {"1", "2", "3", "4", "5"})
      EXPECT(lab.has(std::string("store.") + member + "." + key));
    EXPECT_FALSE(lab.has("request.1"));
    lab.click("store.of.3");
    EXPECT(lab.view("selected") == "3");
    lab.click("clients.requests");
    EXPECT(lab.has("request.1"));
  }

  TEST_CASE("a stale read is marked, and has no point") {
    Lab lab("stale_read", 4'000'000);
    lab.click("tab.clients");
    bool stale = false;
    for (const RequestView& request : lab.frame().requests) {
      if (!request.stale) continue;
      stale = true;
      EXPECT(request.read);
      EXPECT(request.point_us == -1);
      EXPECT_FALSE(lab.has("point." + std::to_string(request.id)));
    }
    EXPECT(stale);
  }

  TEST_CASE("a clicked request is shown in the inspector, with buttons to its sending and its answer") {
    Lab lab("stale_read", 4'000'000);
    lab.click("tab.clients");
    const auto& requests = lab.frame().requests;
    const RequestView asked =
        *std::find_if(requests.begin(), requests.end(), [](const auto& r) { return r.stale; });
    EXPECT_FALSE(lab.has("request.asked"));
    lab.click("request." + std::to_string(asked.id));
    EXPECT(lab.view("request") == std::to_string(asked.id));
    EXPECT_FALSE(lab.has("act.crash"));
    lab.click("request.answered");
    EXPECT(lab.frame().time_us == asked.done_us);
    lab.click("request.asked");
    EXPECT(lab.frame().time_us == asked.sent_us);
    EXPECT(lab.frame().requests.back().open);
    EXPECT_FALSE(lab.has("request.answered"));
    lab.key(ImGuiKey_1);
    EXPECT(lab.has("act.crash"));
    EXPECT_FALSE(lab.has("request.asked"));
  }

  TEST_CASE("the log matrix shows each commit index, and what the leader knows of the others") {
    Lab lab("first_election", 1'300'000);
    NodeId leader;
    for (const MemberView& member : lab.frame().members) {
      if (is_leader(member)) leader = member.id;
    }
    REQUIRE(leader != raft::kNone);
    const std::string other = leader == NodeId(1) ? "2" : "1";
    lab.click("tab.logs");
    lab.click("row." + std::to_string(leader.value()));
    EXPECT(lab.has("match." + other));
    EXPECT(lab.has("next." + other));
    EXPECT(lab.words_in("commit." + other) == "1\n");
    EXPECT(lab.words_in("panel.dock").find(sim::name(leader) + "'s match · next\n") != std::string::npos);
    EXPECT(lab.words_in("panel.dock").find("1 · 2\n") != std::string::npos);
    EXPECT_FALSE(lab.has("match." + std::to_string(leader.value())));
    lab.click("row." + other);
    EXPECT(lab.has("match." + other));
  }

  TEST_CASE("the story has a second level, which names the rule and its section") {
    Lab lab("first_election", 700'000);
    bool election = false;
    for (const raftarium::lab::StoryLine& line : lab.frame().story) {
      if (line.what.find("wins term") != std::string::npos)
        election = std::string(line.rule).find("§5.2") != std::string::npos;
    }
    EXPECT(election);
    const std::string newest = "story." + std::to_string(lab.frame().story.size() - 1);
    const auto height = [&] { return lab.region(newest).h; };
    const float before = height();
    lab.click("story.rules");
    EXPECT(lab.view("rules") == "true");
    EXPECT(height() > before);
    lab.key(ImGuiKey_W);
    EXPECT(lab.view("rules") == "false");
    EXPECT(height() == before);
  }

  TEST_CASE("a selected message is highlighted in the story") {
    Lab lab("first_election", 100'000);
    // Step on to an event with a line in the story and a message that is sent in it.
    for (int i = 0; i < 400 && !lab.has("story.chosen"); ++i) {
      lab.key(ImGuiKey_RightArrow);
      if (lab.frame().story.empty() || lab.frame().story.back().event != lab.frame().event) continue;
      if (lab.frame().messages.empty()) continue;
      lab.click("message." + std::to_string(lab.frame().messages.back().id));
      lab.click("tab.story");
    }
    EXPECT(lab.has("story.chosen"));
  }

  TEST_CASE("the story goes back to its beginning, and only visible lines are drawn") {
    Lab lab("nemesis", 13'000'000);
    const std::size_t count = lab.frame().story.size();
    REQUIRE(count > 200);
    const std::string newest = "story." + std::to_string(count - 1);
    EXPECT(lab.has(newest));
    EXPECT_FALSE(lab.has("story.0"));
    lab.move(lab.region("panel.story").center());
    const int at_end = lab.vertices();
    for (int i = 0; i < 100 && !lab.has("story.0"); ++i) lab.wheel(40);
    REQUIRE(lab.has("story.0"));
    // The scenario's description is above the first line.
    REQUIRE(lab.has("story.about"));
    EXPECT(lab.region("story.about").bottom() <= lab.region("story.0").y + 1);
    EXPECT(lab.words_in("story.about").find(lab.frame().scenario_description.substr(0, 20)) !=
           std::string::npos);
    EXPECT_FALSE(lab.has(newest));
    // The dot of a line takes vertices even if it is out of sight. 200 lines would take more than this.
    EXPECT(std::abs(lab.vertices() - at_end) < 2'000);
    const std::vector<std::string> all = lab.regions();
    const auto lines = std::count_if(all.begin(), all.end(),
                                     [](const std::string& name) { return name.rfind("story.", 0) == 0; });
    EXPECT(lines < 20);
    // The lines are adjacent, and return to their places when the rules have been shown and hidden.
    const Rect second = lab.region("story.1");
    EXPECT(second.y == doctest::Approx(lab.region("story.0").bottom()).epsilon(0.001));
    lab.click("story.rules");
    lab.click("story.rules");
    EXPECT(lab.region("story.1").y == doctest::Approx(second.y));
    const std::uint64_t event = lab.frame().story.front().event;
    lab.click("story.0");
    EXPECT(lab.frame().event == event);
    EXPECT(lab.frame().story.size() < count);
  }

  TEST_CASE("a card of the gallery has room for all of its text") {
    for (const Vec2 size : {Vec2{390, 664}, Vec2{1280, 800}, Vec2{1920, 1080}}) {
      CAPTURE(size.x);
      Screen screen(size);
      REQUIRE(screen.app().open("first_election").ok());
      screen.draw(5);
      screen.click("scenarios");
      screen.draw(5);
      const Pen words{ImGui::GetIO().Fonts->Fonts[0], type::kSmall * 1.21F, 0};
      const Pen title{ImGui::GetIO().Fonts->Fonts[2], type::kBody * 1.21F, 0};
      std::size_t seen = 0;
      for (const ScenarioInfo& info : screen.app().scenarios()) {
        using Kind = ScenarioInfo::Kind;
        const char* kind = info.kind == Kind::Lesson     ? "lesson."
                           : info.kind == Kind::Exercise ? "exercise."
                                                         : "scenario.";
        const std::string name = kind + info.name;
        if (!screen.has(name)) continue;
        const auto whole = screen.app().regions().touchable().at(name);
        CAPTURE(name);
        const float room = whole.x - 92;  // without the picture
        EXPECT(whole.y >=
               8 + wrapped_height(title, room, info.title) + wrapped_height(words, room, info.line) + 8);
        ++seen;
      }
      EXPECT(seen >= 3);
    }
  }

  TEST_CASE("the gallery has every scenario in a group, twins side by side, and finds words") {
    Screen screen({1280, 800});
    REQUIRE(screen.app().open("first_election").ok());
    screen.draw(5);
    screen.click("scenarios");
    screen.draw(5);
    const std::vector<ScenarioInfo>& all = screen.app().scenarios();
    EXPECT(all.size() >= 50);  // all have a line of text; a test of the library names any that lacks one
    for (const ScenarioInfo& info : all) {
      CAPTURE(info.name);
      EXPECT_FALSE(info.group.empty());
      EXPECT_FALSE(info.line.empty());
      EXPECT_FALSE(info.description.empty());
    }
    screen.draw(static_cast<int>(all.size()));
    for (const ScenarioInfo& info : all)
      EXPECT(info.picture.members.empty() == (info.kind != ScenarioInfo::Kind::Scenario));
    screen.type("prevote");
    screen.draw(3);
    REQUIRE(screen.has("scenario.disruptive_returner"));
    EXPECT_FALSE(screen.has("scenario.first_steps"));
    const Rect wrong = screen.region("scenario.disruptive_returner");
    const Rect right = screen.region("scenario.returner_with_prevote");
    EXPECT(wrong.y == right.y);
    EXPECT(wrong.right() < right.x);
    // Down leads from the text field to the cards, and there the arrows move in their direction.
    screen.key(ImGuiKey_DownArrow);
    while (screen.view("focus") != "scenario.disruptive_returner") screen.key(ImGuiKey_DownArrow);
    screen.key(ImGuiKey_RightArrow);
    EXPECT(screen.view("focus") == "scenario.returner_with_prevote");
    screen.key(ImGuiKey_RightArrow);
    EXPECT(screen.view("focus") == "scenario.returner_with_prevote");
    screen.key(ImGuiKey_LeftArrow);
    EXPECT(screen.view("focus") == "scenario.disruptive_returner");
    screen.key(ImGuiKey_Enter);
    EXPECT(screen.view("popup") == "false");
    EXPECT(screen.view("scenario") == "disruptive_returner");
  }

  TEST_CASE("a long store has a row for each key, and long texts are cut to their lines") {
    Lab lab("fifty_clients", 2'500'000);  // a store with many keys
    lab.click("member.4");
    const std::vector<kv::KeyValue> store = lab.frame().members[3].store;
    REQUIRE(store.size() > 2);
    for (const std::size_t i : {0U, 1U, 2U})
      EXPECT(lab.words_in("value.key." + std::to_string(i)) == store[i].key + "\n" + store[i].value + "\n");

    const Pen pen{ImGui::GetIO().Fonts->Fonts[0], 14, 0};
    const std::string text = "one two three four five six seven eight nine ten";
    const float width = text_width(pen, "one two three four x");
    EXPECT(std::string_view(fitted_lines(pen, text, width, 4)).find("…") == std::string_view::npos);
    const Words two = fitted_lines(pen, text, width, 2);
    EXPECT(std::count(two.begin(), two.end(), '\n') == 1);
    EXPECT(std::string_view(two).substr(two.size() - 3) == "…");
    EXPECT(std::string_view(two).find("\n ") == std::string_view::npos);
    EXPECT(std::string_view(fitted_lines(pen, "one", width, 2)) == "one");

    const auto broken_after = [&](std::string_view fits, const std::string& rest) {
      return kept(fitted_lines(pen, std::string(fits) + rest, text_width(pen, fits) + 1, 9));
    };
    EXPECT(broken_after("S1 leads term", " 3.") == "S1 leads\nterm 3.");
    EXPECT(broken_after("It is lost (entry", " 12)") == "It is lost\n(entry 12)");
    EXPECT(broken_after("It waits for 150", " ms.") == "It waits for\n150 ms.");
    EXPECT(broken_after("S1 starts a term", " again") == "S1 starts a term\nagain");
    EXPECT(broken_after("See the midterm", " 3") == "See the midterm\n3");
  }

  TEST_CASE("a phone's tabs fill their row, fit a finger, and keep their labels apart") {
    for (const float width : {320.0F, 390.0F, 430.0F}) {
      CAPTURE(width);
      const float least_gap = width < 390 ? 8 : 14;
      Screen screen({width, 664});
      REQUIRE(screen.app().open_link("?paused&nonstop&scenario=split_brain").ok());
      screen.draw(3);
      const Rect row = screen.region("tab.logs");
      EXPECT(screen.region("tab.metrics").right() == doctest::Approx(width).epsilon(0.005));
      EXPECT(screen.region("tab.disk").w >= kTouchTarget - 0.01F);
      float end = -least_gap;
      int labels = 0;
      for (const NotedText& text : screen.written()) {
        if (text.at.y < row.y || text.at.y > row.bottom() || text.lines.empty()) continue;
        EXPECT(text.lines[0].x - end >= least_gap);
        end = text.lines[0].right();
        ++labels;
      }
      EXPECT(labels == (width < 352 ? 7 : width < 396 ? 8 : 9));
    }
  }

  TEST_CASE("the settings bar of a small phone cuts nothing off") {
    Screen screen({360, 800});
    REQUIRE(screen.app().open_link("?paused&nonstop&scenario=split_brain").ok());
    screen.draw(3);
    const std::string words = screen.words_in("panel.settings");
    EXPECT(words.find("CheckQuorum\n") != std::string::npos);
    EXPECT(words.find("250–500 ms\n") != std::string::npos);
  }

  TEST_CASE("the legend is a help page that names every sign, and the stage has none") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      Screen screen(size);
      REQUIRE(screen.app().open("split_brain").ok());
      screen.draw(3);
      EXPECT_FALSE(screen.has("legend.leader"));
      screen.key(ImGuiKey_K, ImGuiMod_Ctrl);
      screen.type("symbols on the stage");
      screen.key(ImGuiKey_Enter);
      screen.draw(5);
      std::vector<Rect> names;
      for (const char* name :
           {"leader", "candidate", "pre-candidate", "follower", "learner", "crashed", "paused",
            "election timer", "not committed", "committed", "committed, and its server knows",
            "committed, and lost", "request", "reply", "lost", "full disk", "slow clock", "slow process"}) {
        CAPTURE(std::string(name));
        REQUIRE(screen.has(std::string("legend.") + name));
        const Rect place = screen.region(std::string("legend.") + name);
        EXPECT(place.right() <= size.x);
        for (const Rect& other : names) EXPECT_FALSE(overlap(place.inset(1, 1), other));
        names.push_back(place);
      }
      screen.click("signs.close");
      screen.draw(30);
      EXPECT(screen.view("popup") == "false");
    }
  }

  TEST_CASE("the fonts contain common characters, and show a box for others") {
    const Screen screen;
    const auto& fonts = ImGui::GetIO().Fonts->Fonts;
    REQUIRE(fonts.Size == 4);
    for (int i = 0; i < 4; ++i) {
      CAPTURE(i);
      for (const int letter : {0x00E9, 0x010D, 0x0142, 0x03A9, 0x03CC, 0x0416, 0x044F, 0x0491, 0x25A1})
        EXPECT_MESSAGE(fonts[i]->IsGlyphInFont(static_cast<ImWchar>(letter)), letter);
      EXPECT_FALSE(fonts[i]->IsGlyphInFont(0x4E2D));
    }
    ImFontBaked* baked = fonts[0]->GetFontBaked(13);
    const float box = baked->GetCharAdvance(0x25A1);
    EXPECT(baked->GetCharAdvance(0x10D0) == box);
    EXPECT(baked->FindGlyph(0x4E2D)->X1 == baked->FindGlyph(0x25A1)->X1);
    EXPECT(box > baked->GetCharAdvance('?'));
  }
}

}  // namespace raftarium::viz
