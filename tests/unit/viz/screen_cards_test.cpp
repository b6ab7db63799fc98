// Cards of lessons and exercises: by keys, and on a phone in landscape, which has little room for them.

#include <algorithm>
#include <array>
#include <map>

#include "course.h"
#include "screen.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

constexpr Vec2 kLandscape{844, 390};

float height_of(const Screen& screen, const std::string& name) {
  return screen.has(name) ? screen.region(name).h : 0;
}

}  // namespace

TEST_SUITE("cards") {
  TEST_CASE("Enter goes on in a lesson, a click goes back, and all panels are there after it is left") {
    Screen screen;
    REQUIRE(screen.app().open_lesson("first_steps").ok());
    screen.draw(3);
    EXPECT(screen.view("playing") == "false");
    EXPECT_FALSE(screen.has("panel.story"));
    screen.key(ImGuiKey_Enter);
    screen.play_on();
    EXPECT(screen.view("card").contains("2 of 7"));
    screen.click("card.back");
    EXPECT(screen.view("card").contains("1 of 7"));
    screen.click("card.leave");
    EXPECT_FALSE(screen.app().is_led());
    EXPECT(screen.has("panel.story"));
  }

  TEST_CASE("a stop has a title of its own, and its sentence is written once") {
    for (const lab::Lesson& lesson : built_in_lessons()) {
      for (const lab::LessonStep& step : lesson.steps) {
        for (const auto& stop : step.stops)
          EXPECT_MESSAGE((!stop.title.empty() && stop.title != step.title), stop.says);
      }
    }
    Screen screen;
    const std::string text = R"~(# Mine

## Before

```raftarium
{ "open": "first_steps", "version": 8, "button": "Go", "until": "S1.leader == S2",
  "stops": [{ "when": "max_term == 1", "title": "Asking", "say": "Xylophone." },
    { "when": "leaders == 1", "say": "Yak." }] }
```

## After
)~";
    REQUIRE(screen.app().open_text("mine.md", text).ok());
    screen.draw(3);
    for (const auto& stop : {std::array{"Asking\n", "Xylophone"}, std::array{"At 0.", "Yak"}}) {
      screen.click("card.next");
      screen.play_on();
      const std::vector<NotedText> all = screen.written();
      EXPECT(std::ranges::count_if(
                 all, [&](const NotedText& one) { return one.text.starts_with(stop[1]); }) == 1);
      EXPECT(screen.words_in("stage.line").starts_with(stop[0]));
      for (const char* panel : {"panel.card", "panel.caption"})
        EXPECT(!screen.words_in(panel).contains("Before"));
    }
  }

  TEST_CASE("a lesson's card stands beside its buttons, and the way out says what it does") {
    Screen screen;
    REQUIRE(screen.app().open_lesson("replication").ok());
    screen.draw(3);
    EXPECT(screen.region("panel.card").bottom() == screen.region("panel.steps").bottom());
    EXPECT(screen.region("panel.card").x == screen.region("stage").right());
    EXPECT(screen.region("panel.card").x > screen.region("card.next").right());
    EXPECT(screen.has("course"));
    EXPECT(screen.words_in("card.leave") == "Exit lesson\n");
    screen.click("card.leave");
    EXPECT(screen.app().notice().starts_with("You left the lesson."));
  }

  TEST_CASE("the student flips a lesson's setting, and sees both runs until the next cluster") {
    std::map<std::string, std::string> kept;
    Host host;
    host.keep = [&](const std::string& name, const std::string& text) { kept[name] = text; };
    host.kept = [&](const std::string& name) { return kept[name]; };
    Screen student({1280, 800}, host);
    student.app().ui().set_reads(true);
    REQUIRE(student.app().open_lesson("prevote").ok());
    student.draw(3);
    for (int i = 0; i < 3; ++i) take_step(student);
    EXPECT(student.view("compares") == "false");
    EXPECT_FALSE(student.has("settings.check_quorum"));
    student.click("settings.pre_vote");
    student.play_on();
    student.draw();
    EXPECT(student.words_in("side.heading").contains("PreVote off"));
    EXPECT(student.words_in("b.side.heading").contains("PreVote on"));
    EXPECT(student.words_in("panel.card").contains("In B, only a question"));
    EXPECT_FALSE(overlap(student.region("panel.card").inset(1, 1), student.region("b.stage")));
    take_step(student);
    const std::string step = student.view("card");

    // Another change leaves the path. Resuming and a reload both bring the second run back.
    student.click("settings.pre_vote");
    EXPECT(student.words_in("card.next") == "Resume lesson\n");
    student.click("card.next");
    REQUIRE(student.app().resume(0));
    student.draw(3);
    EXPECT(student.view("card") == step);
    EXPECT(student.words_in("b.side.heading").contains("PreVote on"));

    take_step(student);  // heals both
    EXPECT(!student.words_in("b.stage").contains("minority"));
    take_step(student);
    EXPECT(student.view("compares") == "false");
    take_step(student);
    student.click("settings.check_quorum");
    EXPECT(student.words_in("b.side.heading").contains("CheckQuorum on"));
  }

  TEST_CASE("a crash at an automatic pause makes no branch, however long the pictures take") {
    for (const double frame_s : {1.0 / 30, Screen::kLongPictureS}) {
      Screen screen;
      REQUIRE(screen.app().open("first_steps").ok());
      screen.app().steer(cmd::ToggleSlowMotion{});
      for (screen.draw(); screen.view("playing") == "true";) screen.draw(1, frame_s);
      screen.click("member.2");
      screen.key(ImGuiKey_C);
      EXPECT(screen.frame().members[1].process == Process::Crashed);
      EXPECT(screen.frame().branches.size() == 1);
      EXPECT(!screen.app().notice().contains("branch"));
    }
  }

  TEST_CASE("the question about the present moment has a button") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      Screen screen(size);
      REQUIRE(screen.app().open("first_election").ok());
      screen.play_until(900'000);
      if (!screen.has("ask")) screen.click("more");
      if (size.x < kNarrowBelow) screen.click("more.try");
      screen.click(size.x < kNarrowBelow ? "try.ask" : "ask");
      EXPECT(screen.has("card.choice.0"));
    }
  }

  TEST_CASE("the gallery finds what people ask for") {
    for (const auto& found : {std::array{"two leaders", "lesson.split_brain", "scenario.partial_partition"},
                              std::array{"lost write", "lesson.safe_writes", "scenario.lying_sync"},
                              std::array{"etcd slow disk", "lesson.disks", "scenario.slow_disk_blocks"}}) {
      Screen screen;
      screen.draw(3);
      screen.click("gallery.field");
      screen.type(found[0]);
      EXPECT_MESSAGE((screen.has(found[1]) && screen.has(found[2])), std::string(found[0]));
      EXPECT_FALSE(screen.has("scenario.first_election"));
    }
  }

  TEST_CASE("on a sharp screen every font is drawn for its pixels") {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.app().seek(900'000);
    screen.app().fit({1280, 800}, {2560, 1600});
    screen.draw(3);
    for (ImFont* font : ImGui::GetIO().Fonts->Fonts) {
      if (font->LastBaked == nullptr) font->GetFontBaked(type::kBody);  // this picture has not used it
      EXPECT(font->LastBaked->RasterizerDensity == 2);
    }
  }

  TEST_CASE("a phone in landscape shows an answer, and that there are more") {
    Screen phone(kLandscape);
    REQUIRE(phone.app().open_exercise("longest_log").ok());
    phone.draw(3);
    EXPECT(height_of(phone, "card.choice.0") >= kTouchTarget);
    phone.click("card.more");
    phone.draw(30);
    EXPECT(height_of(phone, "card.choice.3") >= kTouchTarget);
    EXPECT_FALSE(phone.has("card.more"));
    // Short answers stand side by side.
    REQUIRE(phone.app().open_exercise("votes_in_figure_7").ok());
    phone.draw(3);
    EXPECT(height_of(phone, "card.choice.3") >= kTouchTarget);
    EXPECT_FALSE(phone.has("card.more"));
    phone.click("card.choice.3");
    EXPECT(phone.view("playing") == "true");
    for (int id = 1; id <= 7 && phone.has("stage.hint"); ++id)
      EXPECT_FALSE(overlap(phone.region("stage.hint"), phone.region("member." + std::to_string(id))));
  }

  TEST_CASE("a phone in landscape shows why an answer is wrong") {
    Screen phone(kLandscape);
    REQUIRE(phone.app().open_exercise("cut_too_much").ok());
    phone.draw(3);
    phone.click("card.choice.1");
    phone.play_on();
    phone.draw(60);
    EXPECT(height_of(phone, "card.verdict") >= 18);
    // It is whole, because the answers follow it.
    EXPECT(phone.region("card.verdict").bottom() < phone.region("card.choice.0").y);
  }
}

}  // namespace raftarium::viz
