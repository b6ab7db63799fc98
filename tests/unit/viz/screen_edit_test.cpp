// Making a scenario on the screen: actions, moments and texts are edited, saved and handed to students.

#include <string>
#include <utility>

#include "classroom/catalog/library.h"
#include "classroom/catalog/own_tasks.h"
#include "lab/timeline/play.h"
#include "screen.h"
#include "support/test.h"
#include "viz/actions/acts.h"
#include "viz/actions/script_forms.h"
#include "viz/frame/action_labels.h"

namespace raftarium::viz {
namespace {

constexpr const char* kDraft = R"({"raftarium": 8, "title": "Draft", "duration_ms": 2000,
  "cluster": {"members": 3},
  "actions": [{"at_ms": 600, "do": "put", "key": "x", "value": "1"},
              {"at_ms": 1200, "do": "crash", "node": "leader"},
              {"at_ms": 1900, "do": "heal_all", "skip": "nothing is cut"}]})";

struct EditorHost {
  std::string file;
  std::string text;
  std::string link;

  Host host() {
    Host made;
    made.save = [this](const std::string& name, const std::string& saved) {
      file = name;
      text = saved;
      return base::Result<std::string>(name);
    };
    made.share = [this](const std::string& shared) { link = shared; };
    return made;
  }
};

struct Editing : EditorHost, Screen {
  explicit Editing(Vec2 size = {1280, 800}) : Screen(size, host()) {
    REQUIRE(app().open_text("draft.json", kDraft).ok());
    app().set_playing(false);
    go_to(1'000'000);
  }
  void go_to(std::int64_t time_us) {
    app().seek(time_us);
    while (app().seeking()) draw();
    draw(2);
  }
  void command(const std::string& words, const std::string& name) {
    type("/");
    type(words);
    click("palette." + name);
    draw(3);
  }
  void press_on(const std::string& name) {
    click(name);
    draw(3);
  }
  void enter(const std::string& field, const std::string& words) {
    REQUIRE(has("form." + field));
    app().ui().write("form." + field, words);
    draw(3);
  }
  const lab::ActionMark& action(std::size_t index) const { return (*frame().actions)[index]; }
  std::string label(std::size_t index) const { return kept(action_label(action(index), frame().names)); }
  lab::Scenario saved() {
    command("save scenario file", "edit.save");
    auto scenario = lab::parse_scenario(file, text);
    REQUIRE(scenario.ok());
    return std::move(*scenario);
  }
};

}  // namespace

TEST_SUITE("editing") {
  TEST_CASE("the timeline names past and future actions, the leader that was hit, and why one is skipped") {
    Editing editing;
    const std::string words = editing.words_in("panel.timeline");
    for (const char* label : {"write x=1", "crash the leader", "heal all: nothing is cut"})
      EXPECT_MESSAGE(words.contains(label), words);
    editing.go_to(1'300'000);
    EXPECT(editing.label(1) == "crash the leader (" + sim::name(editing.action(1).node) + ")");
  }

  TEST_CASE("a drag moves an action and not the playhead, and Undo moves it back") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      CAPTURE(size.x);
      Editing editing(size);
      const Vec2 from = editing.region("timeline.action.0").center();
      editing.drag({from, from + Vec2{15, 0}, from + Vec2{30, 0}});
      editing.draw(3);
      EXPECT(editing.action(0).action.at_us > 600'000);
      EXPECT(editing.frame().time_us == 1'000'000);
      EXPECT(editing.frame().branches.size() == 1);
      editing.key(ImGuiKey_U);
      EXPECT(editing.action(0).action.at_us == 600'000);
    }
  }

  TEST_CASE("a saved scenario keeps only the expectations that still hold, and says so") {
    constexpr const char* kCalm =
        R"({"raftarium": 8, "title": "Calm", "duration": "2s", "cluster": {"members": 3},
      "actions": [{"at": "900ms", "do": "put", "key": "x", "value": "1"}],
      "expect": [{"eventually": "leaders == 1"}, {"never": "S1.process == crashed"},
                 {"always": "count(process == running) == 3"}, {"that": "request(1) == committed", "at": "2s"}]})";
    struct Case {
      std::vector<sim::Command> acts;
      const char* settings;
      std::size_t kept;
      const char* notice;
    };
    const auto crash = [](unsigned server) {
      return about(sim::Command::Kind::Crash, raft::NodeId(server));
    };
    for (const Case& one : std::vector<Case>{
             {{}, "", 4, "calm.json"},
             {{about(sim::Command::Kind::Snapshot, raft::NodeId(1))}, "", 4, "calm.json"},
             {{crash(2)}, "", 3, "calm.json. It leaves out 1 expectation that no longer applies"},
             {{crash(1)}, "", 2, "calm.json. It leaves out 2 expectations that no longer apply"},
             {{}, "members=5", 0, "calm.json. It leaves out 4 expectations that no longer apply"}}) {
      CAPTURE(one.kept);
      Editing editing;
      REQUIRE(editing.app().open_text("calm.json", kCalm).ok());
      editing.app().set_playing(false);
      editing.go_to(1'500'000);
      for (const sim::Command& act : one.acts) editing.app().act(act);
      if (*one.settings != '\0') editing.app().steer(cmd::ChangeSettings{one.settings});
      editing.draw(3);
      const lab::Scenario saved = editing.saved();
      EXPECT(saved.expectations.size() == one.kept);
      EXPECT(lab::play(saved, {}).ok);
      const std::string notice = editing.app().notice();
      EXPECT(notice.substr(0, notice.find(". It contains only")) == one.notice);
    }
  }

  TEST_CASE("a note is typed into the list, and one that is too long stays there") {
    Editing screen;
    screen.command("add note", "edit.moment");
    const std::string many(lab::kMaxMomentText + 1, 'a');
    for (const std::string& text : {many, std::string("Who voted?")}) {
      screen.app().ui().write("moves.note", text);
      screen.draw(3);
      screen.app().ui().press("moves.note");
      screen.draw(4);
      EXPECT(screen.has("moves.note") == (text == many));
    }
    const auto moments = screen.app().workbench().timeline().scenario().moments;
    EXPECT(std::ranges::count_if(moments, [](const auto& one) { return one.say == "Who voted?"; }) == 1);
  }

  TEST_CASE("a form refuses a wrong time in place, and the saved file plays what the screen shows") {
    Editing editing;
    editing.press_on("timeline.action.0");
    editing.enter("time", "soon");
    editing.press_on("form.do");
    EXPECT(editing.has("form.error"));
    EXPECT(editing.frame().branches.size() == 1);
    editing.enter("time", "700.5");
    editing.enter("value", "9");
    editing.press_on("form.do");
    EXPECT(editing.view("popup") == "false");
    EXPECT(editing.label(0) == "write x=9");
    lab::Timeline again(editing.saved());
    EXPECT(again.scenario().actions[0].at_us == 700'500);
    again.run_until(1'000'000);
    EXPECT(again.digest() == editing.frame().digest);
  }

  TEST_CASE("the keyboard reaches an action through the list, and deletes it") {
    Editing editing;
    editing.command("edit scenario delete", "edit.list");
    const auto tab_to = [&](const char* name) {
      for (int i = 0; i < 90 && editing.view("focus") != name; ++i) editing.key(ImGuiKey_Tab);
      REQUIRE(editing.view("focus") == name);
    };
    tab_to("moves");
    editing.key(ImGuiKey_DownArrow);
    for (const char* name : {"moves.move.2.more", "move.delete"}) {
      tab_to(name);
      editing.key(ImGuiKey_Enter);
      editing.draw(4);
    }
    REQUIRE(editing.frame().actions->size() == 2);
    EXPECT(editing.label(1) == "heal all");
  }

  TEST_CASE(
      "a form switches between the leader and a fixed server, and keeps the stand-ins of a partition") {
    auto script = lab::parse_scenario("draft.json", kDraft).value();
    ScriptForm crash = action_form(script, 1, {.action = script.actions[1], .node = raft::NodeId(2)}, 3);
    EXPECT(crash.form.fields[1].text == "the leader (S2)");
    crash.form.fields[1].text = "S2";
    const lab::Scenario fixed = with_form(script, crash).value();
    EXPECT(fixed.actions[1].command.node == raft::NodeId(2));
    crash = action_form(fixed, 1, {fixed.actions[1]}, 3);
    crash.form.fields[1].text = "the leader";
    EXPECT(with_form(fixed, crash).value().actions[1].command.node == sim::kTheLeader);

    script.actions[0].command = {.kind = sim::Command::Kind::Partition,
                                 .groups = {{sim::kTheLeader}, {sim::kTheOthers}}};
    ScriptForm sides = action_form(script, 0, {script.actions[0]}, 3);
    EXPECT(sides.form.fields[1].text == "leader | others");
    sides.form.fields[1].text = "follower | others";
    EXPECT(with_form(script, sides).value().actions[0].command.groups[0][0] == sim::kAFollower);
  }

  TEST_CASE("an untouched form changes no action of a built-in scenario") {
    for (const char* name : {"split_brain", "leader_crash", "lying_sync", "fifty_clients"}) {
      const lab::Scenario script = classroom::built_in_scenario(name).value();
      for (std::size_t i = 0; i < script.actions.size(); ++i) {
        const auto same =
            with_form(script, action_form(script, i, {script.actions[i]}, script.cluster.members));
        REQUIRE(same.ok());
        EXPECT(lab::to_json(*same, false) == lab::to_json(script, false));
      }
    }
  }

  TEST_CASE("a note is added, even after the scenario's end, and deleted; the title names the file") {
    Editing editing;
    editing.go_to(2'500'000);
    editing.command("add note", "edit.moment");
    editing.type("Two servers are left.");
    editing.key(ImGuiKey_Enter);
    editing.command("title description", "edit.heading");
    editing.enter("title", "Week 3: a crash");
    editing.press_on("form.do");
    EXPECT(editing.frame().branches.size() == 1);
    const lab::Scenario saved = editing.saved();
    EXPECT(editing.file == "week_3_a_crash.json");
    REQUIRE(saved.moments.size() == 1);
    EXPECT(saved.moments[0].at_us == 2'500'000);
    EXPECT(saved.moments[0].say == "Two servers are left.");
    editing.command("edit scenario delete", "edit.list");
    editing.press_on("moves.note.1.more");
    editing.press_on("move.delete");
    EXPECT(editing.saved().moments.empty());
  }

  TEST_CASE("the link and the export of all branches open with all of them") {
    Editing editing;
    editing.app().steer(cmd::MoveAction{0, 800000});
    for (const std::int64_t time_us : {1'100'000, 1'000'000}) {
      editing.go_to(time_us);
      editing.key(ImGuiKey_P);
    }
    editing.go_to(1'050'000);
    editing.app().steer(cmd::Share{.is_moment = true});
    editing.app().steer(cmd::Export{"branches"});
    editing.draw(2);
    const std::uint64_t digest = editing.frame().digest;
    for (const bool by_link : {true, false}) {
      CAPTURE(by_link);
      REQUIRE(editing.app().open("first_election").ok());
      REQUIRE((by_link ? editing.app().open_link(editing.link)
                       : editing.app().open_text(editing.file, editing.text))
                  .ok());
      editing.draw(2);
      EXPECT(editing.frame().branches.size() == 2);
      EXPECT(editing.frame().digest == digest);
      EXPECT(editing.action(0).action.at_us == 800'000);
    }
  }

  TEST_CASE("a student opens the teacher's scenario from a set") {
    std::string link;
    {
      Editing teacher;
      teacher.command("add scenario assignment", "edit.assign");
      teacher.press_on("set.copy");
      link = teacher.link;
    }
    Screen student;
    REQUIRE(student.app().open_link(link).ok());
    student.draw(3);
    student.click("lesson.draft_scenario");
    student.app().steer(cmd::CardButton::Leave);
    student.draw(3);
    EXPECT(student.frame().scenario_title == "Draft");
    REQUIRE(student.frame().actions != nullptr);
    EXPECT(student.frame().actions->size() == 3);
  }

  TEST_CASE("a scenario's title stays text in a set") {
    auto script = lab::parse_scenario("draft.json", kDraft).value();
    script.title = "# *a* `b` [c](d) &amp;";
    const auto task = classroom::read_own_task("draft.json", lab::to_json(script, true));
    REQUIRE(task.ok());
    EXPECT(lab::parse_lesson("draft.md", task->text).value().title == script.title);
  }

  TEST_CASE("lessons, exercises and questions neither show actions nor allow edits") {
    for (const int activity : {0, 1, 2}) {
      CAPTURE(activity);
      Editing editing;
      if (activity == 0) REQUIRE(editing.app().open_lesson("first_steps").ok());
      if (activity == 1) REQUIRE(editing.app().open_exercise("split_vote").ok());
      if (activity == 2) editing.app().steer(cmd::Quiz{});
      editing.draw(3);
      EXPECT(editing.frame().actions == nullptr);
      editing.app().steer(cmd::MoveAction{0, 1000});
      editing.draw(2);
      EXPECT(editing.app().notice() == "A scenario can only be edited in free play.");
      EXPECT(editing.frame().branches.size() == 1);
    }
  }

  TEST_CASE("acting at an automatic pause starts no branch") {
    for (const std::string pause : {"moment", "next moment", "breakpoint", "slow motion", "greeting"}) {
      CAPTURE(pause);
      Screen screen;
      REQUIRE(screen.app()
                  .open_link(pause == "greeting" ? "?scenario=leader_crash&v=8&t=900000"
                                                 : "?scenario=leader_crash&v=8")
                  .ok());
      if (pause == "next moment") screen.app().steer(cmd::ToMoment{Direction::Forward});
      if (pause == "breakpoint") screen.app().steer(cmd::ToggleBreakpoint{kStopAtLeader});
      screen.draw(2);
      if (pause == "slow motion") {
        for (int i = 0; i < 1000 && screen.view("lingers") != "true"; ++i)
          screen.draw(1, Screen::kLongPictureS);
        screen.app().set_playing(false);
      } else if (screen.view("playing") == "true") {
        screen.play_on();
      }
      const std::uint64_t event = screen.frame().event;
      REQUIRE(event > 0);
      screen.app().act(about(sim::Command::Kind::Crash, raft::NodeId(1)));
      screen.draw(2);
      EXPECT(screen.frame().event > event);
      EXPECT(screen.frame().branches.size() == 1);
    }
  }
}

}  // namespace raftarium::viz
