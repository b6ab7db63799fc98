// What a card or a label talks about is on the screen, and nothing there suggests something untrue.

#include <algorithm>
#include <functional>
#include <memory>

#include "course.h"
#include "lab/telling/glossary.h"
#include "manual_runner.h"
#include "student.h"
#include "support/test.h"
#include "viz/actions/library.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

class LessonReader : public Screen {
 public:
  LessonReader(const std::string& lesson, Vec2 size) : Screen(size) {
    app().set_reduced_motion(true);
    app().ui().set_reads(true);
    REQUIRE(app().open_lesson(lesson).ok());
    draw(3);
  }

  // Takes steps until one has had a card with this title, and calls `look` at that card.
  void look_at(const std::string& title, const std::function<void()>& look) {
    for (bool has_seen = false; !has_seen;) {
      take_step(*this, [&] {
        if (has_seen || !view("card").contains("\"title\":\"" + title + "\"")) return;
        has_seen = true;
        look();
      });
    }
  }
  bool says(const std::string& region, const std::string& words) {
    std::string all = words_in(region);
    std::ranges::replace(all, '\n', ' ');
    return all.contains(words);
  }
};

void open_at_rest(Screen& screen, const std::string& scenario, std::int64_t time_us) {
  screen.app().set_reduced_motion(true);
  REQUIRE(screen.app().open(scenario).ok());
  screen.app().set_playing(false);
  screen.app().seek(time_us);
  while (screen.app().seeking()) screen.draw();
  screen.draw(3);
}

}  // namespace

TEST_SUITE("evidence") {
  TEST_CASE(
      "the tour explains an entry's number, and shows the overwritten entry without a false warning") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      CAPTURE(size.x);
      LessonReader student("first_steps", size);
      student.look_at("The write is committed", [&] {
        EXPECT(student.read(Area::Card).contains("The number on an entry is its term."));
      });
      student.look_at("x = 2 is overwritten", [&] {
        EXPECT(student.has("copies.1"));
        EXPECT_FALSE(student.has("old_term.1"));
        const std::string lost = student.words_in("replaced.3.2");
        EXPECT_MESSAGE(lost.starts_with("x=2\n"), lost);
      });
    }
  }

  TEST_CASE("Figure 7 explains the last match while S7 still has its own entries") {
    LessonReader student("figure_7", {1280, 800});
    student.look_at("Back at index 3", [&] {
      EXPECT(student.words_in("log.7.4") == "term 2\n");
      EXPECT(student.has("probe.7.4"));
    });
  }

  TEST_CASE("a lesson links \"apply\" to the glossary only where it is not about a rule") {
    const lab::Term* applied = lab::term_of("applied");
    std::size_t linked = 0;
    for (const lab::Lesson& lesson : built_in_lessons()) {
      for (const lab::LessonStep& step : lesson.steps) {
        for (const lab::Paragraph& paragraph : step.text) {
          std::string words;
          for (const lab::Phrase& phrase : paragraph.phrases) words += phrase.text;
          for (const lab::TermPlace& place : lab::terms_in(words)) {
            if (place.term != applied) continue;
            ++linked;
            const std::string rest = words.substr(place.at, words.find('.', place.at) - place.at);
            EXPECT_MESSAGE(!rest.contains(" rule"), lesson.name, ": ", rest);
          }
        }
      }
    }
    EXPECT(linked > 0);
  }

  TEST_CASE("a phone compares the logs that a lesson is about, and has room for a violation's sentence") {
    LessonReader student("why_each_rule", {390, 844});
    for (const char* title : {"The write is lost", "Different entries applied", "Overwritten"}) {
      CAPTURE(std::string(title));
      student.look_at(title, [&] {
        for (const char* name : {"log.3.2", "b.log.3.2", "member.3", "b.member.3"})
          EXPECT_MESSAGE(student.has(name), std::string(name));
        EXPECT_FALSE(student.says("side.heading", "…"));
      });
    }
  }

  TEST_CASE("Play stays in one place during a lesson, and the last card names the button that it has") {
    for (const char* name : {"elections", "why_each_rule"}) {
      CAPTURE(name);
      LessonReader student(name, {1280, 800});
      const Vec2 place = student.region("transport.play").center();
      while (!student.view("card").contains("Next lesson"))
        take_step(student, [&] { EXPECT(student.region("transport.play").center() == place); });
      if (name != std::string("why_each_rule")) continue;
      EXPECT(student.words_in("card.leave") == "Done\n");
      EXPECT(student.read(Area::Card).contains("Press Done"));
      student.click("card.leave");
      EXPECT(student.frame().cluster->changed_rules == nullptr);
      EXPECT(student.frame().branches.size() == 1);
    }
  }

  TEST_CASE("the client and the buttons for servers cover no server of a partition, nor its Heal button") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 664}, {844, 390}}) {
      for (const View view : {View::Watch, View::Measure}) {
        if (view == View::Measure && size.x < kNarrowBelow) continue;  // the chart has no stage beside it
        CAPTURE(size.x);
        Host host;
        host.runner = std::make_shared<ManualRunner>();
        Screen screen(size, host);
        open_at_rest(screen, "split_brain", 2'800'000);
        screen.app().steer(cmd::ShowView{view});
        screen.draw(3);
        REQUIRE(screen.app().view() == view);
        for (const char* name : {"client", "stage.add_server", "stage.remove_server"}) {
          for (const char* other : {"member.1", "member.2", "member.3", "member.4", "member.5", "heal.0"})
            EXPECT_MESSAGE(!overlap(screen.region(name), screen.region(other)), std::string(name), " and ",
                           std::string(other));
        }
      }
    }
  }

  TEST_CASE("a notice covers neither the button that heals a partition nor a server") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 664}, {844, 390}}) {
      CAPTURE(size.x);
      Screen screen(size);
      open_at_rest(screen, "split_brain", 2'800'000);
      for (const std::size_t length : {10U, 90U}) {
        screen.app().say(std::string(length, 'm'), false);
        screen.draw(2);
        EXPECT_FALSE(overlap(screen.region("notice"), screen.region("heal.0")));
        EXPECT(screen.region("notice").y > screen.region("stage").y);
      }
      screen.app().say("Link copied.", false);
      screen.draw(2);
      for (const char* server : {"member.1", "member.2", "member.3", "member.4", "member.5"})
        EXPECT_FALSE(overlap(screen.region("notice"), screen.region(server)));
    }
  }

  TEST_CASE("a notice that has room beside the button keeps off the edge of a server") {
    Screen screen({1280, 800});
    open_at_rest(screen, "split_brain", 2'800'000);
    screen.app().say("link: server: expected a server of this cluster, as S1, got \"S9\"", true);
    screen.draw(2);
    for (const char* server : {"member.2", "member.4", "member.5"})
      EXPECT(distance_to(screen.region(server).center(), screen.region("notice")) >
             screen.region(server).w / 1.2F + 2);  // the region is three fifths of the shape
  }

  TEST_CASE("a healthy leader never says that it has heard nobody") {
    Screen screen;
    REQUIRE(screen.app()
                .open_link("?scenario=first_election&v=8&t=1000000&paused&with=check_quorum%3Dtrue")
                .ok());
    screen.draw(3);
    const std::string row = "heard." + std::to_string(current_leader(screen.frame())->id.value());
    screen.app().workbench().selection().select(current_leader(screen.frame())->id);
    bool has_waited = false;
    for (std::int64_t time_us = 1'000'000; time_us < 2'000'000 && !has_waited; time_us += 2'000) {
      screen.app().seek(time_us);
      const std::vector<NotedText> texts = screen.written();
      const std::string words = screen.has(row) ? screen.words_in(row, texts) : "";
      EXPECT(!words.contains("nobody"));
      has_waited = words.contains("1 of 5 replied");
    }
    EXPECT(has_waited);
  }

  TEST_CASE("the gallery's captions are whole sentences") {
    for (const ScenarioInfo& info : library()) {
      if (info.kind == ScenarioInfo::Kind::Experiment) continue;  // named by its question
      EXPECT_MESSAGE((info.line.ends_with('.') || info.line.ends_with('?')), info.name, ": ", info.line);
    }
  }

  TEST_CASE("a game asks for an ID only in an assignment, and then has the button on a phone too") {
    for (const bool is_assigned : {false, true}) {
      CAPTURE(is_assigned);
      StudentDevice device;
      Screen phone({390, 664}, device.host());
      device.open(phone, is_assigned ? "?set=play_elections" : "?scenario=first_election&v=8");
      REQUIRE(phone.app().open_exercise("play_elections").ok());
      phone.key(ImGuiKey_Escape);
      REQUIRE(phone.has("panel.card"));
      EXPECT(phone.has("card.uncounted") == is_assigned);
      if (!is_assigned) continue;
      phone.click("card.other");
      EXPECT(phone.has("hand_in.nobody"));
    }
  }
}

}  // namespace raftarium::viz
