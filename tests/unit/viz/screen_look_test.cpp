// Everything can be read and touched: names are complete, and nothing is covered.

#include <algorithm>

#include "lab/telling/rules.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/drawing/layout.h"
#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr Vec2 kLookDesk{1280, 800};
constexpr Vec2 kLookPhone{390, 664};
constexpr Vec2 kLookTallPhone{390, 844};

// Pauses at the scenario's first open request.
void play_until_asked(Screen& screen) {
  for (std::int64_t at = 500'000; at < 4'000'000; at += 2'000) {
    screen.app().seek(at);
    for (const RequestView& request : screen.frame().requests) {
      if (request.open && request.node != raft::kNone) return screen.draw(3);
    }
  }
  REQUIRE_MESSAGE(false, "nobody has asked");
}

std::string marked(const Screen& screen) {
  for (const std::string& name : screen.regions()) {
    if (name.rfind("asked.", 0) == 0) return name;
  }
  return "";
}

}  // namespace

TEST_SUITE("look") {
  TEST_CASE("a tooltip covers neither its button nor the neighbours, nor a line that is being read") {
    Screen screen;
    REQUIRE(screen.app().open("split_brain").ok());
    screen.play_until(3'000'000);
    const auto explained = [&](const std::string& name) {
      screen.move(screen.region(name).center());
      screen.draw(60);
      const auto words = screen.tooltip();
      REQUIRE_MESSAGE(words.has_value(), name);
      return *words;
    };
    screen.click("tab.member");
    for (const char* name : {"act.crash", "act.propose", "act.members"}) {
      const Rect words = explained(name);
      for (const std::string& other : screen.regions()) {
        CAPTURE(other);
        if (other.rfind("act.", 0) == 0) EXPECT_FALSE(overlap(words, screen.region(other)));
      }
    }
    screen.click("tab.story");
    std::string line;
    for (const std::string& name : screen.regions()) {
      if (name.rfind("story.", 0) == 0 && name != "story.rules") line = name;
      if (!line.empty() && screen.region("panel.story").contains(screen.region(line).center())) break;
    }
    EXPECT_FALSE(overlap(explained(line), screen.region("panel.story")));
    const Rect bar = screen.region("panel.top_bar");
    EXPECT_FALSE(overlap(explained("transport.play"), bar.inset(0, 10)));
  }

  TEST_CASE("safety checks that hold take a small mark; the pointer explains it, and a click lists them") {
    for (const Vec2 size : {kLookDesk, Vec2{1024, 768}, Vec2{1920, 1080}}) {
      CAPTURE(size.x);
      Screen screen(size);
      REQUIRE(screen.app().open("first_election").ok());
      screen.app().set_playing(false);  // the card of a moment would move the mark
      screen.draw(5);
      const Rect box = screen.region("safety");
      EXPECT(box.h <= 40);
      EXPECT_FALSE(screen.has("properties.words"));
      screen.move(box.center());
      screen.draw(60);
      EXPECT(screen.tooltip().has_value());
    }
    for (const Vec2 size : {kLookDesk, Vec2{960, 600}, kLookPhone}) {
      CAPTURE(size.x);
      Screen screen(size);
      REQUIRE(screen.app().open("first_election").ok());
      screen.draw(5);
      if (screen.has("tab.story")) screen.click("tab.story");
      screen.click("safety");
      screen.draw(5);
      REQUIRE(screen.has("property.election safety"));
      for (int i = 0; i < 30 && !screen.has("property.acknowledged write"); ++i) {
        screen.move(Vec2{size.x / 2, size.y / 2});
        screen.wheel(-2);
      }
      EXPECT(screen.has("property.acknowledged write"));
      screen.key(ImGuiKey_Escape);
      screen.draw(30);
      EXPECT(screen.view("popup") == "false");
    }
  }

  TEST_CASE("violations are listed first, lost writes before others, with their times and number") {
    Screen screen(kLookDesk);
    REQUIRE(screen.app().open("lying_sync").ok());
    screen.app().seek(6'000'000);
    screen.draw(3);
    const std::vector<ViolationView>& broken = screen.frame().broken;
    REQUIRE(broken.size() > 1);
    const auto is_lost_write = [](const ViolationView& one) {
      return one.property == "acknowledged write";
    };
    EXPECT(std::is_partitioned(broken.begin(), broken.end(), is_lost_write));
    EXPECT(is_lost_write(broken.front()));
    EXPECT(screen.words_in("panel.properties").find("Violated: acknowledged write") != std::string::npos);
    screen.click("properties.explain");
    screen.draw(5);
    const std::string words = screen.words_in("violation.0");
    EXPECT(words.find(broken.front().why) != std::string::npos);
    EXPECT(words.find(broken.front().times == 1 ? "at " : " times, from ") != std::string::npos);
    screen.click("violation.0");
    screen.draw(5);
    EXPECT(screen.frame().event == broken.front().event);
  }

  TEST_CASE("the list of properties leads to the event that broke one") {
    Screen screen(kLookDesk);
    REQUIRE(screen.app().open("lying_sync").ok());
    screen.app().seek(6'000'000);
    screen.draw(3);
    screen.click("properties.explain");
    screen.draw(5);
    screen.click("property.leader completeness");
    screen.draw(5);
    const auto& properties = screen.frame().properties;
    const auto broken = std::find_if(properties.begin(), properties.end(),
                                     [](const PropertyView& p) { return p.name == "leader completeness"; });
    REQUIRE(broken != properties.end());
    EXPECT_FALSE(broken->holds);
    EXPECT(screen.frame().event == broken->event);
    EXPECT(screen.view("popup") == "false");
    // The rule in the story is that of the property.
    const auto& story = screen.frame().story;
    const auto told = std::find_if(story.begin(), story.end(), [](const lab::StoryLine& line) {
      return line.what.find("Violated: leader completeness") == 0;
    });
    REQUIRE(told != story.end());
    EXPECT(told->rule == std::string(broken->says));
    EXPECT(broken->says == std::string(lab::rule_of(sim::Property::LeaderCompleteness)));
    screen.click("properties.story");
    EXPECT(screen.has("story.violated"));  // highlighted
    screen.app().seek(500'000);
    screen.draw(3);
    EXPECT_FALSE(screen.has("story.violated"));
  }

  TEST_CASE("the panel under the stage is opened, enlarged, shrunk and closed") {
    Screen screen(kLookDesk);
    REQUIRE(screen.app().open("split_brain").ok());
    screen.app().seek(2'000'000);
    screen.draw(3);
    EXPECT_FALSE(screen.has("panel.dock"));
    screen.click("tab.logs");
    const float low = screen.region("panel.dock").h;
    screen.key(ImGuiKey_O);
    EXPECT(screen.region("panel.dock").h > 1.7F * low);
    EXPECT(screen.view("dock_high") == "true");
    screen.app().set_playing(false);
    screen.finish_gliding();
    for (int i = 1; i <= 5; ++i)
      EXPECT(overlap(screen.region("member." + std::to_string(i)), screen.region("stage")));
    screen.click("tab.room");
    EXPECT(screen.region("panel.dock").h == low);
    screen.resize({390, 664});
    screen.click("tab.story");  // the logs take only the height that they need
    const float phone = screen.region("panel.dock").h;
    screen.click("tab.disk");
    EXPECT(screen.region("panel.dock").h == phone);
    screen.click("tab.disk");  // a tap on the open tab enlarges it
    EXPECT(screen.region("panel.dock").h > 1.3F * phone);
    screen.click("tab.disk");  // and another one closes it
    EXPECT_FALSE(screen.has("panel.dock"));
  }

  TEST_CASE("the selected message is marked in the diagram, too") {
    Screen screen(kLookDesk);
    REQUIRE(screen.app().open("first_election").ok());
    screen.play_until(700'000);
    screen.click("stage.sequence");
    EXPECT_FALSE(screen.has("sequence.chosen"));
    screen.key(ImGuiKey_N);
    screen.draw(3);
    REQUIRE(screen.view("message") != "0");
    REQUIRE(screen.has("sequence.chosen"));
    EXPECT(overlap(screen.region("sequence.chosen"), screen.region("sequence")));
  }

  TEST_CASE("a waiting request is marked on the stage, and a click shows it in full") {
    for (const Vec2 size : {kLookDesk, kLookPhone}) {
      CAPTURE(size.x);
      Screen screen(size);
      REQUIRE(screen.app().open("split_brain").ok());
      play_until_asked(screen);
      const std::string name = marked(screen);
      REQUIRE(name != "");
      const Rect mark = screen.region(name);
      const float reach = size.x < kNarrowBelow ? kTouchTarget / 2 : 8;
      const Rect client = screen.region("client");
      EXPECT_FALSE(overlap(client, mark));
      EXPECT_FALSE(client.inset(-reach, -reach).contains(mark.center()));
      if (size.x < kNarrowBelow) {
        const Vec2 touch = screen.app().regions().touchable().at(name);
        EXPECT(touch.x >= kTouchTarget);
        EXPECT(touch.y >= kTouchTarget);
      }
      screen.click(name);
      screen.draw(3);
      const std::string chosen = screen.view("request");
      if (size.x < kNarrowBelow) screen.scroll_to("request.asked", "panel.dock");
      EXPECT(screen.has("request.asked"));  // the inspector's sheet about a request
      EXPECT("asked." + screen.view("selected") == name);
      const auto& requests = screen.frame().requests;
      EXPECT(std::any_of(requests.begin(), requests.end(), [&](const RequestView& request) {
        return std::to_string(request.id) == chosen && request.open;
      }));
    }
  }

  TEST_CASE("clicks go through all requests that wait for one member, and wrap around") {
    Screen screen(kLookDesk);
    REQUIRE(screen.app().open("slow_disk").ok());
    screen.app().seek(2'000'000);
    screen.draw(3);
    if (screen.view("playing") == "true") screen.key(ImGuiKey_Space);
    const auto& requests = screen.frame().requests;
    const auto waiting = std::count_if(requests.begin(), requests.end(),
                                       [](const RequestView& request) { return request.open; });
    REQUIRE(waiting > 2);
    std::vector<std::string> seen;
    for (int i = 0; i < waiting; ++i) {
      screen.click("asked.1");
      seen.push_back(screen.view("request"));
    }
    screen.click("asked.1");
    EXPECT(screen.view("request") == seen.front());
    std::sort(seen.begin(), seen.end());
    EXPECT(std::unique(seen.begin(), seen.end()) == seen.end());
  }

  TEST_CASE("of two waiting requests, the clients' box ends with the one of the decision") {
    Screen screen(kLookDesk);
    REQUIRE(screen.app().open("split_brain").ok());
    screen.draw(3);
    if (screen.view("playing") == "true") screen.key(ImGuiKey_Space);
    const auto box = [&] {
      screen.draw(3);
      return screen.words_in("client");
    };
    screen.app().seek(2'890'100);  // just after S1 has rejected the older write
    EXPECT(box() == "2 clients wait\ny=1, x=5\n");
    screen.app().seek(3'004'900);
    EXPECT(box() == "2 clients wait\nx=5, y=1\n");
    screen.app().steer(cmd::Step{Direction::Forward, true});  // S1 gets the older write again
    EXPECT(box() == "2 clients wait\ny=1, x=5\n");
    EXPECT(screen.frame().time_us == 3'005'000);
  }

  // The walls around a lone server can leave no room for these rows, which mechanisms_test.cpp demands even on a phone.
  TEST_CASE(
      "callouts cover no member, client or callout; only a mechanism's may cross a wall, on a tether") {
    constexpr std::array kMechanisms{"check_quorum.", "ignores.",   "stale.",
                                     "read.",         "read_note.", "read_apply."};
    std::size_t seen = 0;
    for (const char* scenario : {"split_brain", "leader_checks_quorum", "leader_without_quorum",
                                 "lease_read_slow_clock", "nemesis"}) {
      for (const Vec2 size : test::some_of({kLookPhone, kLookDesk, Vec2{960, 600}, Vec2{844, 390}})) {
        INFO(std::string(scenario), ", ", size.x, " px");
        Screen screen(size);
        REQUIRE(screen.app().open(scenario).ok());
        screen.app().set_playing(false);
        for (std::int64_t at = 1'000'000; at <= 6'000'000; at += 250'000) {
          screen.app().seek(at);
          screen.draw(4, Screen::kLongPictureS);  // servers may glide
          CAPTURE(at);
          std::vector<Rect> others{screen.region("client")};
          for (const MemberView& member : screen.frame().members)
            others.push_back(screen.region("member." + std::to_string(member.id.value())));
          for (const MemberView& member : screen.frame().members) {
            const std::string id = std::to_string(member.id.value());
            if (!screen.has("callouts." + id)) continue;
            const Rect box = screen.region("callouts." + id);
            for (const Rect& other : others) EXPECT_FALSE(overlap(box, other));
            others.push_back(box);
            ++seen;
            const auto has_row = [&](const char* row) { return screen.has(row + id); };
            for (const Border& cut : screen.app().ui().kept<StageKept>().cuts) {
              if (crossings(cut.line, box.center(), screen.region("member." + id).center()) % 2 == 0)
                continue;
              EXPECT_MESSAGE(std::any_of(kMechanisms.begin(), kMechanisms.end(), has_row), "S", id);
              EXPECT_MESSAGE(has_row("tether."), "S", id);
            }
          }
        }
      }
    }
    EXPECT(seen > 50);
  }

  TEST_CASE("the badge of a disk stands clear of the words in its member") {
    for (const Vec2 size : {kLookPhone, kLookDesk}) {
      CAPTURE(size.x);
      Screen screen(size);
      REQUIRE(screen.app().open("lying_sync").ok());
      screen.app().seek(6'000'000);
      screen.draw(3);
      const Rect badge = screen.region("badge.disk.2");
      const Vec2 member = screen.region("member.2").center();
      EXPECT(badge.x - 2 > member.x + 12);  // half the width of "S2"
    }
  }

  TEST_CASE("metrics have two columns on a phone, and fill the width from the beginning") {
    Screen screen(kLookPhone);
    REQUIRE(screen.app().open("fifty_clients").ok());
    screen.app().seek(2'000'000);
    screen.draw(3);
    screen.click("tab.metrics");
    screen.draw(3);
    const Rect first = screen.region("metric.write latency");
    const Rect second = screen.region("metric.commits");
    EXPECT(first.y == second.y);
    EXPECT(first.right() < second.x);
    screen.scroll_to("metric.RequestVote", "panel.dock");
    EXPECT(screen.has("metric.RequestVote"));  // the sixth metric
  }

  TEST_CASE("the value of a metric does not lie on its name") {
    Screen screen({940, 600});
    REQUIRE(screen.app().open("fifty_clients").ok());
    screen.app().seek(2'000'000);
    screen.draw(3);
    screen.click("tab.metrics");
    screen.draw(3);
    EXPECT(screen.region("metric.write latency").h >= 84);  // below the name
  }

  TEST_CASE("metrics distinguish missing data from zero") {
    Screen screen(kLookDesk);
    REQUIRE(screen.app().open("fifty_clients").ok());
    screen.app().seek(2'000'000);
    screen.draw(3);
    screen.click("tab.metrics");
    screen.draw(3);
    const Frame& frame = screen.frame();
    REQUIRE(frame.trace_from_us > 1'000'000);
    EXPECT(frame.trace.front().sent_us == frame.trace_from_us);
    EXPECT(screen.has("unknown.RequestVote"));
    EXPECT(screen.has("unknown.write latency"));
    EXPECT_FALSE(screen.has("unknown.commits"));
    screen.app().seek(300'000);
    screen.draw(3);
    EXPECT_FALSE(screen.has("unknown.RequestVote"));
  }

  TEST_CASE("lines break at spaces, and within words only if these are longer than a line") {
    const Screen screen;
    const Pen pen{ImGui::GetIO().Fonts->Fonts[0], 15, 0xFFFFFFFF};
    const std::string text =
        "One bit flips in 00000001.wal, as in \"The sync that lied\", and nobody notices.";
    for (float width = 90; width < 500; width += 7) {
      CAPTURE(width);
      std::string lines = kept(fitted_lines(pen, text, width, 20));
      std::size_t count = 1;
      for (char& c : lines) {
        count += c == '\n' ? 1 : 0;
        if (c == '\n') c = ' ';
      }
      EXPECT(lines == text);  // breaks only at spaces, and leaves nothing out
      EXPECT(wrapped_height(pen, width, text) == doctest::Approx(static_cast<float>(count) * pen.size));
    }
    EXPECT(kept(fitted_lines(pen, "€€€€", text_width(pen, "€€") + 1, 9)) == "€€\n€€");
    EXPECT(wrapped_height(pen, 1, "€€€") == doctest::Approx(3 * pen.size));
    EXPECT(wrapped_height(pen, 500, "one\n\nthree") == doctest::Approx(3 * pen.size));
  }

  TEST_CASE("the label of a joint configuration covers no member or client") {
    for (const Vec2 size : {kLookTallPhone, kLookDesk, Vec2{960, 600}}) {
      CAPTURE(size.x);
      Screen screen(size);
      REQUIRE(screen.app().open("joint_replacement").ok());
      screen.app().seek(2'000'000);
      screen.draw(3);
      // The leader's tally names both halves too, and takes the label's place.
      const std::string name = screen.has("joint.label") ? "joint.label" : "callouts.2";
      const std::string words = screen.words_in(name);
      EXPECT((words.find("old") != std::string::npos && words.find("new") != std::string::npos));
      const Rect label = screen.region(name);
      EXPECT_FALSE(overlap(label, screen.region("client")));
      for (int id = 1; id <= 4; ++id) {
        CAPTURE(id);
        EXPECT_FALSE(overlap(label, screen.region("member." + std::to_string(id))));
      }
    }
  }

  TEST_CASE("the cells of short logs have room for their words, those of long logs for their term") {
    Screen screen(kLookDesk);
    REQUIRE(screen.app().open("split_brain").ok());
    screen.app().seek(2'000'000);
    screen.draw(3);
    screen.click("tab.logs");
    EXPECT(screen.words_in("log.1.2").ends_with("\nterm 1\n"));
    REQUIRE(screen.app().open("fifty_clients").ok());
    screen.app().seek(2'000'000);
    screen.draw(3);
    screen.app().workbench().selection().open(Tab::Logs);
    screen.draw(3);
    const MemberView leader = *current_leader(screen.frame());
    const std::string cell =
        "log." + std::to_string(leader.id.value()) + "." + std::to_string(leader.status.last_index.value());
    EXPECT(screen.words_in(cell) == std::to_string(leader.status.last_term.value()) + "\n");
  }

  TEST_CASE("a long description of disk faults takes a second line") {
    Screen screen(kLookDesk);
    REQUIRE(screen.app().open("first_election").ok());
    screen.app().seek(400'000);
    screen.draw(3);
    screen.click("tab.disk");
    screen.draw(3);
    const float before = screen.region("disk.summary").h;
    screen.click("act.disk.damage");
    screen.draw(3);
    EXPECT(screen.region("disk.summary").h > before + 10);
  }

  TEST_CASE("requests and their results do not overlap") {
    for (const Vec2 size : {kLookPhone, kLookDesk, Vec2{960, 600}}) {
      CAPTURE(size.x);
      Screen screen(size);
      REQUIRE(screen.app().open("stale_read").ok());
      screen.app().seek(4'000'000);
      screen.draw(3);
      screen.click("tab.clients");
      screen.draw(3);
      for (const char* id : {"3", "4"}) {
        const Rect what = screen.region(std::string("request.what.") + id);
        const Rect state = screen.region(std::string("request.state.") + id);
        EXPECT(what.w > 80);  // all of "read x (local)"
        EXPECT_FALSE(overlap(what, state));
      }
    }
  }

  TEST_CASE("servers are not hidden behind the clients, for any number of servers") {
    for (const Vec2 size : test::some_of({kLookPhone, Vec2{360, 640}, Vec2{430, 932}, kLookDesk})) {
      for (int members = 3; members <= 15; ++members) {
        CAPTURE(size.x);
        CAPTURE(members);
        Screen screen(size);
        const std::string scenario =
            R"({"raftarium": 1, "title": "Many", "seed": 3, "duration_ms": 2000, "cluster": {"members": )" +
            std::to_string(members) + "}}";
        REQUIRE(screen.app().open_text("many.json", scenario).ok());
        screen.app().seek(1'000'000);
        screen.draw(3);
        for (int id = 1; id <= members; ++id)
          EXPECT_FALSE(overlap(screen.region("member." + std::to_string(id)).inset(-4, -4),
                               screen.region("client")));
      }
    }
  }

  TEST_CASE("a story begins with the scenario's description, and then follows the newest line") {
    for (const Vec2 size : {kLookDesk, Vec2{1280, 600}}) {
      CAPTURE(size.y);
      Screen screen(size);
      REQUIRE(screen.app().open("first_election").ok());
      screen.draw(5);
      const Rect panel = screen.region("panel.story");
      const auto is_told = [&] {
        return screen.has("story.about") &&
               screen.region("story.about").y >= screen.region("story.rules").bottom();
      };
      EXPECT(is_told());
      screen.app().seek(1'500'000);
      screen.draw(5);
      EXPECT_FALSE(is_told());
      EXPECT(screen.region("story.timers").bottom() <= panel.bottom());
      screen.app().seek(0);
      screen.draw(5);
      EXPECT(is_told());
    }
  }

  TEST_CASE("after leaving the lesson, the story shows the scenario's description, and then the write") {
    Screen screen(kLookDesk);
    REQUIRE(screen.app().open_lesson("first_steps").ok());
    screen.draw(3);
    screen.click("card.leave");
    EXPECT(screen.has("story.about"));
    screen.click("client");
    const std::string next = screen.words_in("story.next");
    CAPTURE(next);
    EXPECT(next.find("S1 rejects a client's request. It knows of no") != std::string::npos);
  }

  TEST_CASE("the gallery lists its groups beside the cards if all of them fit") {
    for (const Vec2 size : {Vec2{844, 390}, Vec2{1280, 420}, kLookDesk}) {
      CAPTURE(size.y);
      Screen screen(size);
      screen.draw(3);
      std::vector<Rect> groups;
      for (const std::string& name : screen.regions()) {
        if (name.rfind("group.", 0) == 0) groups.push_back(screen.region(name));
      }
      EXPECT(groups.empty() == (size.y < 500));
      for (std::size_t i = 0; i < groups.size(); ++i) {
        EXPECT(groups[i].h >= 30);
        for (std::size_t j = 0; j < i; ++j) EXPECT_FALSE(overlap(groups[i], groups[j]));
      }
    }
  }

  TEST_CASE("marks of requests keep apart, and clear of members") {
    for (const Vec2 size : {kLookDesk, Vec2{960, 600}, Vec2{1920, 1080}}) {
      CAPTURE(size.x);
      Screen screen(size);
      REQUIRE(screen.app().open("fifty_clients").ok());
      screen.app().seek(2'000'000);
      screen.draw(3);
      std::vector<Rect> marks;
      for (const std::string& name : screen.regions()) {
        if (name.rfind("asked.", 0) == 0) marks.push_back(screen.region(name));
      }
      REQUIRE(marks.size() >= 2);
      for (std::size_t i = 0; i < marks.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j) EXPECT_FALSE(overlap(marks[i], marks[j]));
        for (int id = 1; id <= 5; ++id) {
          const Rect member = screen.region("member." + std::to_string(id));
          EXPECT(length(marks[i].center() - member.center()) >
                 member.w / 1.2F + 18);  // its radius and the selection ring
        }
      }
    }
  }
}

}  // namespace raftarium::viz
