// Impatient students: double and triple clicks, taps and keys, at any moment of every lesson and exercise.

#include <algorithm>
#include <array>
#include <map>

#include <nlohmann/json.hpp>

#include "base/prng.h"
#include "classroom/catalog/library.h"
#include "classroom/lessons/lesson_check.h"
#include "classroom/tasks/interpreter.h"
#include "course.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

constexpr std::array<Vec2, 3> kImpatientSizes = {{{1280, 800}, {390, 664}, {844, 390}}};
constexpr double kAtOnceS = 1e-6;

// A step as the lesson itself plays it.
struct Course {
  std::uint64_t begins = 0;  // digests
  std::uint64_t ends = 0;
  std::int64_t begins_us = 0;
  classroom::StepRun run;
};

std::vector<Course> course_of(const lab::Lesson& lesson) {
  std::vector<Course> all;
  std::optional<lab::Timeline> timeline;
  for (const lab::LessonStep& step : lesson.steps) {
    open_step(step, timeline);
    Course one{timeline->digest(), 0, timeline->now_us(), {}};
    for (const sim::Command& command : step.acts) REQUIRE(timeline->act(command).ok());
    classroom::EventBudget budget;
    one.run = classroom::run_step(*timeline, step, budget).finish();
    one.ends = timeline->digest();
    all.push_back(one);
  }
  return all;
}

class Impatient : public Screen {
 public:
  Impatient(Vec2 size, std::uint64_t seed) : Screen(size), prng_(seed), touches_(size.x < kNarrowBelow) {}

  void do_anything() {
    static constexpr std::array kKeys = {
        ImGuiKey_Enter,      ImGuiKey_Enter, ImGuiKey_Space, ImGuiKey_LeftArrow,
        ImGuiKey_RightArrow, ImGuiKey_Home,  ImGuiKey_End,   ImGuiKey_U,
        ImGuiKey_1,          ImGuiKey_3,     ImGuiKey_C,     ImGuiKey_R,
        ImGuiKey_T,          ImGuiKey_P,     ImGuiKey_H,     ImGuiKey_K};
    const std::size_t what = any(10);
    const std::size_t times = 1 + any(3);
    if (what < 5) {
      click_often(
          any_region({"card.next", "card.hint", "card.choice.", what == 0 ? "card.back" : "card.next"}),
          times, true);
    } else if (what == 5) {
      click_often(any_region({"member.", "client", "act.", "transport.", "timeline"}), times, false);
    } else if (what == 6) {
      const ImGuiKey pressed = kKeys.at(any(kKeys.size()));
      for (std::size_t i = 0; i < times; ++i) quick_key(pressed);
    } else {
      draw(static_cast<int>(1 + any(16)), kLongPictureS);
    }
    if (view("popup") == "true") quick_key(ImGuiKey_Escape);
    draw(1, 0.5);  // the next click is not part of this one
  }

 private:
  std::size_t any(std::size_t count) {
    return static_cast<std::size_t>(prng_.below(static_cast<std::uint32_t>(count)));
  }

  std::string any_region(std::initializer_list<const char*> beginnings) {
    std::vector<std::string> fit;
    for (const std::string& name : regions()) {
      for (const char* beginning : beginnings) {
        if (name.starts_with(beginning)) fit.push_back(name);
      }
    }
    return fit.empty() ? "" : fit[any(fit.size())];
  }

  std::string state() const {
    // A level has events in its first microseconds, which pass even between these clicks.
    const bool runs_level = frame().player != raft::kNone && view("playing") == "true";
    return view("card") + view("popup") + view("playing") + view("selected") +
           std::to_string(runs_level ? 0 : frame().digest) + " " + std::to_string(frame().time_us / 1000);
  }

  // No virtual time passes meanwhile. `as_one`: further clicks must change nothing.
  void click_often(const std::string& name, std::size_t times, bool as_one) {
    if (name.empty()) return;
    ImGuiIO& io = ImGui::GetIO();
    const Vec2 at = region(name).center();
    io.AddMouseSourceEvent(touches_ ? ImGuiMouseSource_TouchScreen : ImGuiMouseSource_Mouse);
    io.AddMousePosEvent(at.x, at.y);
    draw(2, kAtOnceS);
    std::string after_one;
    for (std::size_t i = 0; i < times; ++i) {
      for (const bool down : {true, false}) {
        io.AddMouseButtonEvent(ImGuiMouseButton_Left, down);
        draw(down ? 1 : 3, kAtOnceS);
      }
      if (i == 0) after_one = state();
      if (as_one) EXPECT_MESSAGE(state() == after_one, "click ", i + 1, " on ", name);
    }
  }

  base::Prng prng_;
  bool touches_;
};

// Returns the index of the card's step.
std::size_t expect_card_tells_picture(Screen& student, const lab::Lesson& lesson,
                                      const std::vector<Course>& course) {
  const auto card = nlohmann::json::parse(student.view("card"));
  CAPTURE(card.dump());
  const std::size_t at = std::stoul(card["progress"].get<std::string>()) - 1;
  const std::string button = card["button"];
  const Frame& frame = student.frame();
  const bool runs = button == text::kTimeRuns || button == text::kContinue;
  EXPECT((button == text::kTimeRuns) == (runs && student.view("playing") == "true"));
  // These cards say that the cluster is the student's.
  if (button == text::kBackToLesson || at + 1 == course.size()) return at;
  if (lesson.steps[at].by_hand) {
    if (!runs) EXPECT(frame.time_us == course[at].begins_us);
  } else if (card["title"] != lesson.steps[at].title) {
    // A stop's card appears at its moment, and stays until the next one.
    const std::vector<lab::TaskStop>& stops = lesson.steps[at].stops;
    const auto stop =
        std::ranges::find_if(stops, [&](const auto& one) { return card["title"] == one.title; });
    REQUIRE(stop != stops.end());
    const std::vector<lab::Instant>& moments = course[at].run.stops;
    const auto moment = moments.begin() + (stop - stops.begin());
    EXPECT(frame.event >= moment->event);
    EXPECT(frame.event <= (moment + 1 == moments.end() ? course[at].run.end : moment[1]).event);
  } else if (runs) {
    EXPECT(frame.time_us >= course[at].begins_us);
    EXPECT(frame.time_us <= course[at].run.end.time_us);
  } else {
    EXPECT(frame.digest ==
           (card["verdict"].get<std::string>().empty() ? course[at].begins : course[at].ends));
  }
  return at;
}

// Every button of the card is where it was before. In a lesson, the hint takes the place of the main button.
void expect_buttons_stay(const Screen& student, std::map<std::string, Vec2>& places, bool in_lesson) {
  for (const std::string name : {"card.back", "card.next", "card.hint"}) {
    if (!student.has(name)) continue;
    const Vec2 at = student.region(name).min();
    const Vec2 first =
        places
            .emplace(in_lesson && name == "card.hint" && !student.has("card.next") ? "card.next" : name, at)
            .first->second;
    EXPECT_MESSAGE(length(at - first) < 0.5F, name, " has moved");
  }
}

}  // namespace

TEST_SUITE("impatient") {
  TEST_CASE(
      "whatever is pressed in a lesson, the card tells what the picture shows, and it can be finished") {
    const std::vector<lab::Lesson> lessons = built_in_lessons();
    const test::Seeds seeds = test::seeds_of("RAFTARIUM_IMPATIENT", {1, 3 * lessons.size() / test::kOneIn});
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
      const lab::Lesson& lesson = lessons[static_cast<std::size_t>(seed % lessons.size())];
      const std::vector<Course> course = course_of(lesson);
      const Vec2 size = kImpatientSizes.at(static_cast<std::size_t>(seed % 3));
      CAPTURE(lesson.name);
      CAPTURE(seed);
      Impatient student(size, seed);
      REQUIRE(student.app().open_lesson(lesson.name).ok());
      student.draw(3);
      std::map<std::string, Vec2> places;
      for (int i = 0; i < 60 && expect_card_tells_picture(student, lesson, course) + 1 < course.size();
           ++i) {
        expect_buttons_stay(student, places, true);
        student.do_anything();
        if (!is_step_of(student, lesson))
          REQUIRE(student.app().open_lesson(lesson.name).ok());  // Enter has opened the next lesson
        student.draw();
      }
      student.app().ui().set_reads(true);
      student.draw();
      for (std::size_t at = 0;
           (at = expect_card_tells_picture(student, lesson, course)) + 1 < course.size();)
        take_step(student);
      expect_buttons_stay(student, places, true);
    }
  }

  TEST_CASE("whatever is pressed in an exercise, its buttons stay, and it begins again as it was") {
    std::uint64_t seed = 0;
    for (const classroom::Exercise& exercise : classroom::exercises()) {
      if (++seed % test::kOneIn != 0) continue;
      CAPTURE(exercise.name);
      Impatient student(kImpatientSizes.at(static_cast<std::size_t>(seed % 3)), seed);
      REQUIRE(student.app().open_exercise(exercise.name).ok());
      student.draw(3);
      if (exercise.has_rounds()) {  // it never begins again, but pressing anything must not solve it
        for (int i = 0; i < 40; ++i) student.do_anything();
        EXPECT(!student.view("card").contains(text::kNextExercise));
        continue;
      }
      const std::string first = student.view("card");
      const std::uint64_t digest = student.frame().digest;
      std::map<std::string, Vec2> places;
      for (int i = 0; i < 25 && student.view("scenario") == exercise.name; ++i) {
        expect_buttons_stay(student, places, false);
        if (student.view("card").contains(text::kNextExercise)) break;
        student.do_anything();
      }
      if (student.view("scenario") != exercise.name) continue;  // it was solved, and Enter has gone on
      student.click("card.back");
      EXPECT(student.view("card") == first);
      EXPECT(student.frame().digest == digest);
    }
  }

  TEST_CASE("a button that waits for time says so and takes one press") {
    Screen student;
    REQUIRE(student.app().open_lesson("agreement").ok());
    student.draw(3);
    student.click("card.next");
    student.key(ImGuiKey_Space);
    EXPECT(student.words_in("card.next") == "Continue\n");
    student.key(ImGuiKey_Space);
    EXPECT(student.words_in("card.next") == "Running …\n");
    student.click("card.next");
    student.key(ImGuiKey_Enter);
    student.play_on();
    EXPECT(student.frame().requests.size() == 1);
  }

  TEST_CASE("Time out and Transfer have a place each, and no tooltip follows a click") {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.play_until(900'000);
    std::map<std::string, Vec2> places;
    screen.key(ImGuiKey_5);
    screen.key(ImGuiKey_C);
    for (const MemberView& member : std::vector(screen.frame().members)) {
      screen.select_server(member.id.value());
      for (const char* name : {"act.timeout", "act.transfer", "act.disk"}) {
        const Vec2 at = screen.region(name).min();
        EXPECT(places.emplace(name, at).first->second == at);
      }
    }
    screen.click("act.restart");
    screen.draw(60);
    EXPECT_FALSE(screen.tooltip());
    screen.move(screen.region("act.crash").center() + Vec2{5, 0});
    screen.draw(60);
    EXPECT(screen.tooltip());
  }
}

}  // namespace raftarium::viz
