// No text overlaps or is clipped in any built-in scenario, lesson or exercise, at four sizes.
// RAFTARIUM_OVERLAP=NAME,NAME checks only the scenarios, lessons and exercises with these names.

#include <array>
#include <cstdlib>
#include <functional>

#include "classroom/library.h"
#include "course.h"
#include "support/seeds.h"
#include "support/test.h"
#include "text_faults.h"
#include "viz/actions/library.h"
#include "viz/screen/full_screen_view.h"

namespace raftarium::viz {
namespace {

struct OverlapWindow {
  const char* name;
  Vec2 size;
  bool presents = false;
};
constexpr std::array<OverlapWindow, 4> kOverlapWindows = {
    {{"390x844", {390, 844}},
     {"844x390", {844, 390}},
     {"1920x1080 in presentation mode", {1920, 1080}, true},
     {"1280x800", {1280, 800}}}};

// The built-in things of one kind that this run checks.
std::vector<std::string> names_to_check(ScenarioInfo::Kind kind) {
  const char* only = std::getenv("RAFTARIUM_OVERLAP");
  std::vector<std::string> names;
  std::size_t count = 0;
  for (const ScenarioInfo& info : library()) {
    if (info.kind != kind) continue;
    if (only != nullptr ? ("," + std::string(only) + ",").find("," + info.name + ",") != std::string::npos
                        : count++ % test::kOneIn == 0)
      names.push_back(info.name);
  }
  EXPECT((only != nullptr || !names.empty()));
  return names;
}

class Proofreader : public Screen {
 public:
  Proofreader() { app().set_reduced_motion(true); }  // so that a new size needs no time to settle

  // Checks the present moment at every size. `link`: the view, as in a link.
  void check(const std::string& what, const std::string& link = "") {
    for (const OverlapWindow& window : kOverlapWindows) {
      if (window.presents != presents_) {
        ImGui::GetIO().AddKeyEvent(ImGuiKey_Q, true);
        ImGui::GetIO().AddKeyEvent(ImGuiKey_Q, false);
        presents_ = window.presents;
        draw(1, kInstantS);
      }
      REQUIRE(app().fit(window.size, window.size) == doctest::Approx(window.presents ? 1.8 : 1));
      if (!link.empty()) app().look_as(link);
      draw(2, kInstantS);  // a list knows its length one picture later, and scrolls in the next
      std::string faults;
      for (const std::string& fault : text_faults(written())) faults += "\n    " + fault;
      EXPECT_MESSAGE(faults.empty(), what, " at ", frame().time_us, " us, ", std::string(window.name),
                     link.empty() ? link : ", " + link, ":", faults);
    }
  }

  void go_to(std::int64_t time_us) {
    app().seek(time_us);
    while (app().seeking()) draw();
  }

 private:
  static constexpr double kInstantS = 1e-6;
  bool presents_ = false;
};

// The faults of a picture that `paint` draws into a window of 400 x 300 px.
std::vector<std::string> faults_of(const std::function<void(Ui&, const Pen&)>& paint) {
  Screen screen({400, 300});
  screen.draw();
  Ui& ui = screen.app().ui();
  std::vector<NotedText> texts;
  for (int picture = 0; picture < 3; ++picture) {
    texts.clear();
    note_writing(&texts);
    ImGui::NewFrame();
    ui.begin(dark_theme(), false, true, 0);
    begin_whole_window();
    paint(ui, ui.regular(type::kBody, dark_theme().text));
    ImGui::End();
    ui.end();
    ImGui::Render();
    note_writing(nullptr);
  }
  return text_faults(texts);
}

void expect_one_fault(const std::vector<std::string>& faults, std::initializer_list<const char*> words) {
  REQUIRE(faults.size() == 1);
  for (const char* word : words)
    EXPECT_MESSAGE(faults.front().find(word) != std::string::npos, faults.front());
}

}  // namespace

TEST_SUITE("overlap") {
  TEST_CASE("planted overlaps are found, and texts that only touch are not") {
    const auto second_at = [](Vec2 at, float ground = 0) {
      return faults_of([=](Ui& ui, const Pen& pen) {
        draw_text(ui.list(), pen, {50, 50}, "heartbeat");
        fill(ui.list(), {20, 20, 200, 60}, ink(0, ground));
        draw_text(ui.list(), pen, at, "append x=8");
      });
    };
    expect_one_fault(second_at({100, 50}), {"\"heartbeat\"", "overlaps", "\"append x=8\""});
    expect_one_fault(second_at({50, 56}), {"overlaps"});
    expect_one_fault(second_at({100, 50}, 0.4F), {"overlaps"});  // it shows through
    EXPECT(second_at({100, 50}, 1).empty());
    EXPECT(second_at({50, 64}).empty());
    EXPECT(second_at({114, 50}).empty());
    const auto beside_wrapped = [](Vec2 at) {
      return faults_of([=](Ui& ui, const Pen& pen) {
        draw_wrapped(ui.list(), pen, {10, 10}, 200, "a long first line of text\nend");
        draw_text(ui.list(), pen, at, "label");
      });
    };
    expect_one_fault(beside_wrapped({20, 34}), {"overlaps"});
    EXPECT(beside_wrapped({80, 34}).empty());
  }

  TEST_CASE("planted cuts are found, unless scrolling shows the rest") {
    expect_one_fault(faults_of([](Ui& ui, const Pen& pen) {
                       draw_text(ui.list(), pen, {370, 50}, "heartbeat");
                     }),
                     {"\"heartbeat\"", "clipped"});
    const auto in_list = [](Vec2 at, float length) {
      return faults_of([=](Ui& ui, const Pen& pen) {
        ImGui::BeginChild("list", {200, 100});
        draw_text(ui.list(), pen, at, "heartbeat");
        ImGui::Dummy({1, length});
        ImGui::EndChild();
      });
    };
    expect_one_fault(in_list({10, 100}, 50), {"clipped"});
    EXPECT(in_list({10, 100}, 300).empty());
    expect_one_fault(in_list({170, 50}, 300), {"clipped"});
    expect_one_fault(in_list({10, 320}, 300), {"clipped"});
  }

  TEST_CASE("a shape that hides part of a text is found, but a pop-up may hide it") {
    expect_one_fault(faults_of([](Ui& ui, const Pen& pen) {
                       draw_text(ui.list(), pen, {50, 50}, "heartbeat");
                       polygon(ui.list(), hexagon({120, 50}, 30), ink(0), 0, 0);
                     }),
                     {"\"heartbeat\"", "hidden"});
    bool asked = false;
    EXPECT(faults_of([&](Ui& ui, const Pen& pen) {
             draw_text(ui.list(), pen, {50, 50}, "heartbeat");
             if (!ui.open_popup("menu", !std::exchange(asked, true), {80, 30}, {100, 100})) return;
             draw_text(ui.list(), pen, {90, 50}, "Crash");
             ui.close_popup();
           }).empty());
  }

  TEST_CASE("scenarios, at their named moments and at other times") {
    // The first view is checked at every time, and the others take turns.
    static constexpr std::array kViews = {"tab=logs&side=story", "tab=member", "tab=story",
                                          "tab=space_time",      "tab=disk",   "tab=clients",
                                          "tab=metrics",         "tab=rules"};
    Proofreader screen;
    for (const std::string& name : names_to_check(ScenarioInfo::Kind::Scenario)) {
      REQUIRE(screen.app().open(name).ok());
      screen.app().set_playing(false);
      screen.check("scenario " + name, kViews[0]);
      const lab::Scenario scenario = screen.app().session().scenario;
      for (std::size_t moment = 0; moment < scenario.moments.size(); ++moment) {
        screen.app().steer(cmd::ToMoment{Direction::Forward});
        screen.draw();
        screen.check("scenario " + name + ", moment " + std::to_string(moment + 1));
      }
      for (std::size_t view = 0; view < kViews.size(); ++view) {
        // 71 is a prime, so that these times fall between the round times of actions and heartbeats.
        screen.go_to(scenario.duration_us * static_cast<std::int64_t>(view + 1) * 10 / 71);
        screen.check("scenario " + name, kViews[0]);
        if (view > 0)
          screen.check("scenario " + name, kViews.at(1 + (view + name.size()) % (kViews.size() - 1)));
      }
    }
  }

  TEST_CASE("lessons, at each card of each step") {
    const std::vector<std::string> names = names_to_check(ScenarioInfo::Kind::Lesson);
    Proofreader student;
    student.app().ui().set_reads(true);
    for (const lab::Lesson& lesson : built_in_lessons()) {
      if (std::find(names.begin(), names.end(), lesson.name) == names.end()) continue;
      REQUIRE(student.app().open_lesson(lesson.name).ok());
      student.draw();
      for (std::size_t step = 1; step <= lesson.steps.size(); ++step) {
        const auto check = [&] {
          student.check("lesson " + lesson.name + ", step " + std::to_string(step));
        };
        if (step == lesson.steps.size()) check();
        if (step < lesson.steps.size()) take_step(student, check);
      }
    }
  }

  TEST_CASE("exercises, as they begin") {
    Proofreader student;
    for (const std::string& name : names_to_check(ScenarioInfo::Kind::Exercise)) {
      REQUIRE(student.app().open_exercise(name).ok());
      student.check("exercise " + name);
    }
  }
}

}  // namespace raftarium::viz
