// The listing: lessons and exercises by roles and names alone, and by the keyboard alone.

#include "asker.h"
#include "course.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::viz {
namespace {

using ListedRole = Listed::Role;

struct Listener : Screen {
  explicit Listener(Vec2 size = {1280, 800}, Host host = {}) : Screen(size, std::move(host)) {
    app().ui().set_reads(true);
  }
  bool hears(Area area, const std::string& words) { return read(area).contains(words); }
  void act(const std::string& server, const std::string& what) {
    use(server + ":");
    use(what);
  }
  void expect_all_named() {
    const Listing& all = app().ui().listing();
    for (std::size_t i = 0; i < all.size(); ++i) {
      const bool is_used =
          all[i].role == ListedRole::Field || (all[i].role == ListedRole::Button && all[i].stop);
      if (is_used) EXPECT_MESSAGE(!(all[i].name + all[i].more).empty(), all[i].id, " has no name");
    }
  }
};

}  // namespace

TEST_SUITE("listing") {
  TEST_CASE("every lesson can be taken by roles and names") {
    std::size_t at = 0;
    for (const lab::Lesson& lesson : built_in_lessons()) {
      if (at++ % test::kOneIn != 0) continue;
      Listener student(at % 2 == 0 ? Vec2{390, 664} : Vec2{1280, 800});
      REQUIRE(student.app().open_lesson(lesson.name).ok());
      student.draw(3);
      for (const lab::LessonStep& step : lesson.steps) {
        REQUIRE(student.element(ListedRole::Heading, lesson.title + ": " + step.title) != nullptr);
        EXPECT(student.hears(Area::Card, step.question));
        student.expect_all_named();
        if (&step != &lesson.steps.back()) take_step(student);
      }
      EXPECT(student.element(ListedRole::Button,
                             lesson.name == "first_steps" ? "Invent Raft" : "Next lesson") != nullptr);
    }
  }

  TEST_CASE(
      "servers, requests, messages and links are in words, and a step by hand can be done with them") {
    Listener student;
    REQUIRE(student.app().open_lesson("split_brain").ok());
    student.draw(3);
    take_step(student);
    EXPECT(student.hears(Area::Stage, "S1: leader, term 1, voted for S1, x = 1. Log: "));
    EXPECT(student.hears(Area::Stage, "Log: 1: x=1, term 1."));
    EXPECT(student.hears(Area::Stage, "Request write x=1: committed at 1"));
    student.use("The network");
    student.use("Partition into groups");
    student.use("Apply");
    EXPECT(student.hears(Area::Card, "A minority and a majority, 3 of 6"));
    EXPECT(student.hears(Area::Stage, "Link S1 to S3, cut"));
    take_step(student);
    EXPECT(student.hears(Area::Stage, "Message S"));
  }

  TEST_CASE("a new cluster's log is empty, unless its scenario is older than version 7") {
    Listener student;
    const auto open = [&](const std::string& version) {
      const std::string scenario =
          R"({"title": "New", "duration_ms": 1000, "cluster": {"members": 3}, "raftarium": )" + version +
          "}";
      REQUIRE(student.app().open_text("new.json", scenario).ok());
      student.app().set_playing(false);
      student.draw(3);
      student.click("member.1");
    };
    open("7");
    student.click("tab.logs");
    EXPECT(student.hears(Area::Stage, "Its log is empty."));
    EXPECT(student.words_in("panel.dock").contains("No entries yet"));
    EXPECT(student.words_in("panel.inspector").contains("last index\n0\n"));
    EXPECT_FALSE(student.has("snapshot.1"));
    EXPECT_FALSE(student.has("applied.1"));
    open("6");
    EXPECT(student.hears(Area::Stage, "Log: snapshot to 1. It knows entries up to 1 as committed."));
    EXPECT(student.words_in("panel.inspector").contains("compacted through 1\n"));
    EXPECT(student.has("snapshot.1"));
  }

  TEST_CASE("three exercises are solved and handed in by roles and names") {
    std::string saved;
    Host host;
    host.save = [&](const std::string& name, const std::string& text) {
      saved = text;
      return base::Result<std::string>(name);
    };
    Listener student({1280, 800}, host);
    REQUIRE(student.app().open_link("?set=longest_log+split_vote+returning_server").ok());
    student.draw(3);
    student.use("The longest log");
    EXPECT(student.hears(Area::Popup, "Enter your student ID"));
    student.fill_in("Student ID", "ada");
    student.use("Use this ID");
    for (const char* answer : {"Both other servers", "Only S", "Neither"}) {
      if (student.element(ListedRole::Button, "Next item") != nullptr) break;
      student.use(answer);
      student.play_on();
      student.draw();
    }
    EXPECT(student.hears(Area::Card, " (right)\n"));
    EXPECT(student.hears(Area::Card, "Right. A server rejects a candidate"));
    student.use("Submit");
    student.use("Save file");
    const auto submission = classroom::read_submission("saved", saved);
    REQUIRE(submission.ok());
    EXPECT(submission->student == "ada");

    Listener anybody;
    REQUIRE(anybody.app().open_exercise("split_vote").ok());
    anybody.draw(3);
    EXPECT(anybody.hears(Area::Card, "Goal: "));
    anybody.act("S1", "Time out");
    anybody.act("S2", "Time out");
    for (const char* link : {"Link S1 to S4", "Link S2 to S3"}) {
      anybody.use(link);
      anybody.use("Cut");
    }
    anybody.use("Play time");
    anybody.play_on();
    anybody.draw();
    EXPECT(anybody.hears(Area::Card, "Next exercise"));

    REQUIRE(anybody.app().open_exercise("returning_server").ok());
    anybody.play_until(800'000);
    anybody.act("S3", "Isolate");
    while (!anybody.hears(Area::Card, "Reached: ")) anybody.play_until(anybody.frame().time_us + 100'000);
    anybody.use("The network");
    anybody.use("Heal all links");
    anybody.use("Play time");
    anybody.play_on();
    anybody.draw();
    EXPECT(anybody.hears(Area::Card, "Next exercise"));
  }

  TEST_CASE("every Tab stop and every field has a name, in every tab and pop-up") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      Listener screen(size);
      REQUIRE(screen.app().open("split_brain").ok());
      screen.play_until(1'200'000);
      for (const char* tab : {"Disk\n", "Clients", "Metrics"}) {
        EXPECT(screen.hears(Area::Dock, tab));
      }
      for (const DockTab& tab : kDockTabs) {
        if (!screen.has(std::string("tab.") + tab.name)) continue;
        screen.click(std::string("tab.") + tab.name);
        screen.expect_all_named();
      }
      screen.app().look_as("stage=sequence");
      screen.draw(3);
      screen.expect_all_named();
      EXPECT(screen.hears(Area::Stage, "S1: "));
      for (const char* button : {"scenarios", "branches", "help", "more.palette"}) {
        CAPTURE(button);
        screen.use("More");
        screen.expect_all_named();
        const bool is_in_menu = !screen.has(button) || std::string_view(button).starts_with("more.");
        if (!is_in_menu) screen.key(ImGuiKey_Escape);
        screen.click(screen.has(button) ? button : std::string("more.") + button);
        screen.draw(3);
        screen.expect_all_named();
        EXPECT(screen.read(Area::Stage).empty());
        screen.use("Back to the cluster");
        EXPECT(screen.view("popup") == "false");
      }
    }
  }

  TEST_CASE("the focus on a server is the focus in the stage's list, and the other way round") {
    Listener screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.play_until(900'000);
    screen.app().ui().focus_on(screen.element(ListedRole::Button, "S4:")->id);
    screen.draw(2);
    EXPECT(screen.view("focus") == "stage.members");
    EXPECT(screen.view("selected") == "4");
    screen.key(ImGuiKey_DownArrow);
    EXPECT(screen.element(ListedRole::Button, "S5:")->current);
    EXPECT_FALSE(screen.element(ListedRole::Button, "S4:")->current);
  }

  TEST_CASE("a round lists no callout that its stage leaves out") {
    Asker student("?answer=invent-commit&moves=");
    student.push("card.show");
    for (int frames = 0; student.card().puzzle; ++frames) {
      REQUIRE(frames < 400);
      REQUIRE(!student.read(Area::Stage).contains("changed rule"));
      student.draw(1, 0.25);
    }
    EXPECT(student.read(Area::Stage).contains("S1: "));
  }

  TEST_CASE("a round has a heading, and its card keeps the focus from the opening to the repair") {
    Asker student("?answer=invent-better-log");
    const auto enter = [&](const std::string& next_focus) {
      student.key(ImGuiKey_Enter);
      for (int frames = 0; frames < 200 && student.view("focus") != next_focus; ++frames)
        student.draw(1, 0.25);
      REQUIRE(student.view("focus") == next_focus);
    };
    const auto down_to = [&](const std::string& stop) {
      for (int presses = 0; presses < 8 && student.view("focus") != stop; ++presses)
        student.key(ImGuiKey_DownArrow);
      REQUIRE(student.view("focus") == stop);
    };
    EXPECT(student.element(ListedRole::Heading, student.card().title) != nullptr);
    student.key(ImGuiKey_Tab);
    for (int presses = 0; presses < 9 && !student.card().puzzle; ++presses) {
      REQUIRE(student.view("focus") == "card.next");
      student.key(ImGuiKey_Enter);
      student.watch_step();
      student.draw(3);
    }
    REQUIRE(student.view("focus") == "card.move");
    EXPECT(student.read(Area::Card).contains("Move 1 of 2 is next."));
    enter("card.move");
    down_to("card.move.heal.S1");
    enter("card.move");
    enter("card.move");
    down_to("card.move.timeout.S1");
    enter("card.choice.0");
    down_to("card.choice.1");
    student.key(ImGuiKey_UpArrow);
    enter("card.next");
    student.key(ImGuiKey_Escape);
    student.draw(3);
    EXPECT(student.view("focus").empty());
  }

  TEST_CASE("with the keyboard alone, the way on is at most one Tab away in every step") {
    Screen student;
    REQUIRE(student.app().open_lesson("elections").ok());
    student.draw(3);
    for (int i = 0; !student.view("card").contains("8 of 8"); ++i) {
      REQUIRE(i < 20);
      const std::string wanted = student.has("card.next")   ? "card.next"
                                 : student.has("card.hint") ? "card.hint"
                                                            : "card.choice.0";
      if (student.view("focus") != wanted) student.key(ImGuiKey_Tab);
      REQUIRE(student.view("focus") == wanted);
      student.key(ImGuiKey_Enter);
      student.play_on();
      student.draw(2);
    }
  }
}

}  // namespace raftarium::viz
