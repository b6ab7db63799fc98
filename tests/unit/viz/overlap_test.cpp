// No text or control overlaps another or is clipped, no line runs through a text or a server, and pointing at a
// shortened text shows all of it: in every built-in scenario, lesson and exercise at five sizes and in both
// arrangements of the stage, and in every view and dialog at three sizes.
// RAFTARIUM_OVERLAP=NAME,NAME checks only the scenarios, lessons and exercises with these names.

#include <array>
#include <cstdlib>
#include <deque>
#include <functional>
#include <optional>
#include <set>

#include "base/prng.h"
#include "base/text.h"
#include "classroom/catalog/library.h"
#include "course.h"
#include "manual_runner.h"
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
constexpr std::array<OverlapWindow, 5> kOverlapWindows = {
    {{"390x664", {390, 664}},
     {"844x390", {844, 390}},
     {"1920x1080 in presentation mode", {1920, 1080}, true},
     {"1366x650", {1366, 650}},
     {"1280x800", {1280, 800}}}};

// The built-in things of one kind that this run checks.
std::vector<std::string> names_to_check(ScenarioInfo::Kind kind) {
  const char* only = std::getenv("RAFTARIUM_OVERLAP");
  std::vector<std::string> names;
  std::size_t count = 0;
  for (const ScenarioInfo& info : library()) {
    if (info.kind != kind) continue;
    if (only != nullptr ? ("," + std::string(only) + ",").contains("," + info.name + ",")
                        : count++ % test::kOneIn == 0)
      names.push_back(info.name);
  }
  EXPECT((only != nullptr || !names.empty()));
  return names;
}

class Proofreader : public Screen {
 public:
  explicit Proofreader(Vec2 size = {1280, 800}, Host host = {}) : Screen(size, std::move(host)) {
    app().set_reduced_motion(true);  // so that a new size needs no time to settle
    app().ui().set_reads(true);
  }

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
      if (!link.empty()) {
        app().workbench().selection().close_dock();
        app().look_as(link);
      }
      draw(2, kInstantS);  // a list knows its length one picture later, and scrolls in the next
      check_picture(what + ", " + window.name + (link.empty() ? link : ", " + link));
      if (view("tab") != "logs" || link.starts_with("tab=") || !has("stage")) continue;
      bool& rows = app().workbench().selection().stage.rows;
      rows = true;
      draw(2, kInstantS);
      check_picture(what + ", " + window.name + ", as rows");
      rows = false;
      if (&window == &kOverlapWindows.back()) draw(2, kInstantS);
    }
  }

  // Checks the present picture at its own size.
  void check_picture(const std::string& what) {
    std::vector<NotedLine> lines;
    note_lines(&lines);
    const std::vector<NotedText> texts = written();
    note_lines(nullptr);
    std::string faults;
    for (const std::string& fault : line_faults(texts, lines, app().regions())) faults += "\n    " + fault;
    for (const std::string& fault : text_faults(texts)) faults += "\n    " + fault;
    for (const std::string& fault : control_faults(app().ui())) faults += "\n    " + fault;
    for (const NotedText& text : texts) {
      if (!text.whole.empty() && !can_read_in_full(text))
        faults += "\n    pointing does not show \"" + text.whole + "\"";
    }
    EXPECT_MESSAGE(faults.empty(), what, " at ", frame().time_us, " us:", faults);
  }

  void go_to(std::int64_t time_us) {
    app().seek(time_us);
    while (app().seeking()) draw();
  }

 private:
  static constexpr double kInstantS = 1e-6;
  // Tries each text once. One that is scrolled away, or behind a pop-up, is not there to be read.
  bool can_read_in_full(const NotedText& text) {
    const Rect seen = text.lines.empty() ? Rect{} : common(text.lines.front(), text.clip);
    if (seen.empty() || (app().ui().popup_is_open() && !is_floating(text.list)) ||
        !pointed_at_.insert(text.whole).second)
      return true;
    ImGui::GetIO().AddMousePosEvent(seen.center().x, seen.center().y);
    draw(2, kInstantS);
    const std::vector<NotedText> texts = written();
    ImGui::GetIO().AddMousePosEvent(-FLT_MAX, -FLT_MAX);
    draw(2, kInstantS);
    return std::ranges::any_of(texts, [&](const NotedText& one) { return one.text.contains(text.whole); });
  }

  bool presents_ = false;
  std::set<std::string> pointed_at_;
};

// Finds the views and dialogs by pressing every button, and then those that this brings up.
class Explorer {
 public:
  explicit Explorer(Vec2 size) : size_(size), screen_(std::in_place, size, host()) {}

  // Checks what up to `depth` presses lead to. Returns the kinds of all buttons that it has seen.
  std::set<std::string> explore(std::size_t depth) {
    std::set<std::string> seen;
    for (std::deque<Way> ways(1); !ways.empty(); ways.pop_front()) {
      const Way& way = ways.front();
      screen_->check_picture(go(way));
      const Listing& all = screen_->app().ui().listing();
      for (std::size_t i = 0; i < all.size(); ++i) {
        if (all[i].role != Listed::Role::Button || all[i].disabled) continue;
        if (!seen.insert(kind_of(all[i].id)).second || way.size() >= depth) continue;
        ways.push_back(way);
        ways.back().push_back(all[i].id);
      }
    }
    return seen;
  }

  // The dialogs that come up by themselves, or that only a command of the palette opens.
  void check_other_dialogs() {
    App& app = screen_->app();
    const auto check = [&](const std::string& dialog) {
      screen_->draw(4);
      REQUIRE_MESSAGE(app.ui().popup_is_open(), dialog);
      screen_->check_picture(width_ + ", " + dialog);
    };
    go({});
    app.steer(cmd::ShowView{View::Compare});
    app.steer(cmd::ShowDifferences{});
    check("the differences of two runs");
    go({});
    app.say(
        "The file has two mistakes.\nsplit_brain.json:14: unknown action\nsplit_brain.json:15: no such server",
        true);
    check("a report");
    go({});
    REQUIRE(app.open_link("?exercise=safe_entries").ok());
    app.steer(cmd::SwitchStudent{});
    check("the question for the student's ID");
  }

 private:
  using Way = std::vector<std::string>;  // names of buttons

  // One button stands for its like: the lines of the story, the tiles of the gallery, the rules.
  static std::string kind_of(std::string id) {
    for (const char* prefix : {"scenario.", "lesson.", "exercise.", "kept.", "group.", "rule.", "palette.",
                               "code.topic.", "inspector.code.", "sites.", "setting.bugs."}) {
      if (id.starts_with(prefix)) return prefix;
    }
    std::erase_if(id, [](char c) { return c >= '0' && c <= '9'; });
    return id;
  }

  Host host() const {
    Host made;
    made.runner = runner_;
    made.share = made.embed = made.copy = made.search =
        made.open_manual = [](const std::string& /*text*/) {};
    made.save = [](const std::string& name, const std::string& /*text*/) {
      return base::Result<std::string>(name);
    };
    return made;
  }

  void start_over() {
    App& app = screen_->app();
    app.close();
    REQUIRE(app.open("split_brain").ok());
    app.set_playing(false);
    app.look_as("tab=logs&stage=ring");
    screen_->go_to(2'800'000);
    screen_->draw();
    if (screen_->view("presenting") == "true") screen_->key(ImGuiKey_Q);
    if (screen_->view("dock_high") == "true") screen_->key(ImGuiKey_O);
    screen_->draw();
  }

  // Returns the way in words. A new screen rasterises its fonts again, which takes longer than all the rest. So the
  // old one is used, unless a panel has kept a state from an earlier way that hides a button.
  std::string go(const Way& way) {
    std::string words = width_;
    for (const std::string& button : way) words += ", " + button;
    if (try_way(way)) return words;
    screen_.emplace(size_, host());
    REQUIRE_MESSAGE(try_way(way), words);
    return words;
  }

  bool try_way(const Way& way) {
    constexpr std::uint64_t kRuns = 2;
    start_over();
    for (const std::string& button : way) {
      if (!is_listed(button)) return false;
      screen_->app().ui().press(button);
      screen_->draw(2);
      screen_->app().set_playing(false);
      if (runner_->plan != nullptr && runner_->played == 0) runner_->play(kRuns);
      screen_->draw(2);
    }
    return true;
  }

  bool is_listed(const std::string& button) {
    const Listing& all = screen_->app().ui().listing();
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (all[i].id == button) return true;
    }
    return false;
  }

  Vec2 size_;
  std::string width_ = std::to_string(std::lround(size_.x)) + " px wide";
  std::shared_ptr<ManualRunner> runner_ = std::make_shared<ManualRunner>();
  std::optional<Proofreader> screen_;
};

// The faults of a picture that `paint` draws into a window of 400 x 300 px.
std::vector<std::string> faults_of(const std::function<void(Ui&, const Pen&)>& paint) {
  Screen screen({400, 300});
  screen.draw();
  Ui& ui = screen.app().ui();
  std::vector<NotedText> texts;
  std::vector<NotedLine> lines;
  for (int picture = 0; picture < 3; ++picture) {
    texts.clear();
    lines.clear();
    note_lines(&lines);
    note_writing(&texts);
    ImGui::NewFrame();
    ui.begin(dark_theme(), false, true, 0);
    begin_whole_window();
    paint(ui, ui.regular(type::kBody, dark_theme().text));
    ImGui::End();
    ui.end();
    ImGui::Render();
    note_writing(nullptr);
    note_lines(nullptr);
  }
  std::vector<std::string> faults = text_faults(texts);
  for (std::string& fault : line_faults(texts, lines, ui.regions())) faults.push_back(std::move(fault));
  for (std::string& fault : control_faults(ui)) faults.push_back(std::move(fault));
  return faults;
}

void expect_one_fault(const std::vector<std::string>& faults, std::initializer_list<const char*> words) {
  REQUIRE(faults.size() == 1);
  for (const char* word : words) EXPECT_MESSAGE(faults.front().contains(word), faults.front());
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
    expect_one_fault(
        faults_of([](Ui& ui, const Pen& pen) { draw_text(ui.list(), pen, {370, 50}, "heartbeat"); }),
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

  TEST_CASE("planted lines through a text or a server are found, and lines that pass them are not") {
    const auto line_at = [](float y, float end) {
      return faults_of([=](Ui& ui, const Pen& pen) {
        ui.region("stage", {0, 0, 400, 300});
        ui.region("member.1", box_around({200, 150}, {36, 36}));
        draw_text(ui.list(), pen, {50, 50}, "heartbeat");
        dashed(ui.list(), {{10, y}, {end, y}}, ink(0), 1, 4, 3);
      });
    };
    expect_one_fault(line_at(50, 390), {"runs through", "\"heartbeat\""});
    expect_one_fault(line_at(160, 390), {"runs through member.1"});
    EXPECT(line_at(62, 390).empty());
    EXPECT(line_at(160, 165).empty());
  }

  TEST_CASE("planted controls that overlap are found, and so is a text that is shortened by hand") {
    const auto second_at = [](float x) {
      return faults_of([=](Ui& ui, const Pen& /*pen*/) {
        ui.item("first", {10, 10, 80, 30});
        ui.item("second", {x, 10, 80, 30});
      });
    };
    expect_one_fault(second_at(85), {"second overlaps first"});
    EXPECT(second_at(90).empty());
    expect_one_fault(
        faults_of([](Ui& ui, const Pen& pen) { draw_text(ui.list(), pen, {50, 50}, "heartb…"); }),
        {"cannot be read in full"});
    EXPECT(faults_of([](Ui& ui, const Pen& pen) {
             draw_text(ui.list(), pen, {50, 50}, fitted(pen, "heartbeat", 40));
           }).empty());
  }

  TEST_CASE("the welcome page and the first play") {
    Proofreader visitor;
    visitor.app().welcome();
    visitor.check("the welcome page");
    for (const char* button : {"card.leave", "client", "try.split", "try.crash"}) {
      visitor.click(button);
      visitor.play_until(visitor.frame().time_us + 700'000);
      visitor.move({-FLT_MAX, -FLT_MAX});
      visitor.check(std::string("the first play, after ") + button);
    }
  }

  TEST_CASE("views and dialogs" * doctest::skip(std::getenv("RAFTARIUM_OVERLAP") != nullptr)) {
    for (const Vec2 size : test::some_of({Vec2{390, 664}, {1366, 650}, {1280, 800}})) {
      Explorer explorer(size);
      explorer.check_other_dialogs();
      const std::set<std::string> seen = explorer.explore(test::sized(2, 2, 6));
      for (const char* button :
           {"help.close", "scenario.", "palette.", "experiment.question", "table.figure_"})
        EXPECT_MESSAGE(seen.contains(button), std::string(button));
    }
  }

  TEST_CASE("scenarios, at their named moments and at other times") {
    // The first view is checked at every time, and the others take turns.
    static constexpr std::array kViews = {"side=story",     "tab=logs", "tab=member",  "tab=story",
                                          "tab=space_time", "tab=disk", "tab=clients", "tab=metrics",
                                          "tab=rules",      "tab=code"};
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
      // By default each scenario takes every second time, and its name decides which.
      const std::size_t stride = test::sized(2, 2, 1);
      for (std::size_t view = name.size() % stride; view < kViews.size(); view += stride) {
        // 89 is a prime, so that these times fall between the round times of actions and heartbeats.
        screen.go_to(scenario.duration_us * static_cast<std::int64_t>(view + 1) * 10 / 89);
        screen.check("scenario " + name, kViews[0]);
        if (view > 0)
          screen.check("scenario " + name, kViews.at(1 + (view + name.size()) % (kViews.size() - 1)));
      }
    }
  }

  TEST_CASE("random moments of up to seven servers, in random partitions" *
            doctest::skip(std::getenv("RAFTARIUM_OVERLAP") != nullptr)) {
    const test::Seeds seeds = test::seeds_of("RAFTARIUM_MOMENTS", {1, test::sized(2, 12, 100)});
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
      base::Prng prng(seed);
      const auto servers = static_cast<int>(prng.between(2, 7));
      std::array<std::string, 3> sides{R"("S1")"};
      for (int id = 2; id <= servers; ++id) {
        std::string& side =
            sides.at(static_cast<std::size_t>(id == 2 ? 1 : prng.between(0, seed % 4 == 0 ? 2 : 1)));
        side += base::text(side.empty() ? "" : ",", "\"S", id, '"');
      }
      Proofreader reader;
      const std::string scenario =
          base::text(R"({"raftarium": 8, "title": "Sides", "duration": "3s", "seed": )", seed,
                     R"(, "cluster": {"members": )", servers,
                     R"(}, "actions": [{"at": "450ms", "do": "put", "key": "x", "value": "1"},
          {"at": "600ms", "do": "partition", "groups": [[)",
                     sides[0], "],[", sides[1], sides[2].empty() ? "" : "],[", sides[2], R"(]]},
          {"at": "620ms", "do": "put", "key": "x", "value": "2"}, {"at": "1600ms", "do": "heal_all"}]})");
      REQUIRE(reader.app().open_text("sides.json", scenario).ok());
      reader.app().set_playing(false);
      reader.go_to(static_cast<std::int64_t>(prng.between(400'000, 2'000'000)));
      reader.check(base::text("seed ", seed));
    }
  }

  TEST_CASE("lessons, at each card of each step") {
    const std::vector<std::string> names = names_to_check(ScenarioInfo::Kind::Lesson);
    Proofreader student;
    for (const lab::Lesson& lesson : built_in_lessons()) {
      if (!std::ranges::contains(names, lesson.name)) continue;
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
