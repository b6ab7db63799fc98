// The settings bar, all settings, and two runs side by side, as a user works with them.

#include <string>

#include "classroom/exercises/exercise.h"
#include "lab/scenario/settings.h"
#include "manual_runner.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

// A built-in scenario, paused at a moment.
struct Dials : Screen {
  explicit Dials(const std::string& name = "first_election", std::int64_t time_us = 1'000'000,
                 Vec2 size = {1280, 800})
      : Screen(size, host(link())) {
    REQUIRE(app().open(name).ok());
    app().set_nonstop();
    app().set_playing(false);
    app().seek(time_us);
    draw(3);
  }
  static std::string& link() {
    static std::string last;
    return last;
  }
  static Host host(std::string& link) {
    Host host;
    host.share = [&link](const std::string& shared) { link = shared; };
    return host;
  }
  std::string setting(const char* name, raft::NodeId server = {}) const {
    return lab::setting_text(*frame().cluster, name, server);
  }
  void enter(const std::string& field, const std::string& text) {
    click(field);
    type(text);
    key(ImGuiKey_Enter);
  }
  void find_setting(const std::string& words) {
    click("settings.all");
    click("settings.filter");
    type(words);
  }
  Vec2 on_slider(float share) const {
    const Rect track = region("setting.slider").inset(14, 0);
    return {track.x + share * track.w, track.center().y};
  }
  bool shows(const std::string& name, const std::string& words) { return words_in(name).contains(words); }
};

TEST_SUITE("settings") {
  TEST_CASE("a replay that takes several frames shows its progress, and then says that it has happened") {
    Dials lab("first_election", 400'000'000);
    while (lab.app().seeking()) lab.draw();
    lab.click("settings.pre_vote");
    REQUIRE(lab.view("notice").starts_with("Seeking to"));
    while (lab.app().seeking()) lab.draw();
    EXPECT(lab.view("notice").starts_with("Replayed from the start with the new setting."));
  }

  TEST_CASE("a change says that the run was replayed, unless the run has not begun") {
    Dials lab;
    lab.click("settings.more");
    EXPECT(lab.view("notice").contains("Replayed from the start with 6 servers. Add server and"));
    lab.click("settings.pre_vote");
    EXPECT(lab.view("notice").starts_with("Replayed from the start with the new setting."));
    Dials fresh("first_election", 0);
    fresh.click("settings.more");
    EXPECT(fresh.frame().members.size() == 6);
    EXPECT(!fresh.view("notice").contains("Replayed"));
  }

  TEST_CASE("a change replays up to the same moment, and repeated clicks are one step of Undo") {
    Dials lab;
    const std::uint64_t digest = lab.frame().digest;
    lab.click("settings.more");
    lab.click("settings.more");
    EXPECT(lab.frame().members.size() == 7);
    EXPECT(lab.frame().time_us == 1'000'000);
    EXPECT(lab.frame().branches.size() == 1);
    lab.click("transport.undo");
    EXPECT(lab.frame().digest == digest);
    EXPECT(lab.frame().branch == 0);
  }

  TEST_CASE("PreVote and CheckQuorum are switches for pointer, finger, keyboard and screen reader") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      Dials lab("first_election", 1'000'000, size);
      const std::string before = lab.setting("pre_vote");
      lab.click("settings.pre_vote");
      EXPECT(lab.setting("pre_vote") != before);
      lab.use("PreVote");
      EXPECT(lab.setting("pre_vote") == before);
      const Listed* quorum = lab.element(Listed::Role::Button, "CheckQuorum");
      REQUIRE(quorum != nullptr);
      EXPECT(quorum->is_switch);
      const bool was_on = quorum->on;
      lab.app().ui().focus_on("settings.check_quorum");
      lab.draw();
      lab.key(ImGuiKey_Enter);
      EXPECT(lab.setting("check_quorum") == (was_on ? "off" : "on"));
    }
  }

  TEST_CASE("the bar shows the main settings at every width") {
    for (const float width : {320.0F, 390.0F, 899.0F, 900.0F, 1024.0F, 1920.0F}) {
      CAPTURE(width);
      const Dials lab("first_election", 0, {width, 900});
      EXPECT(lab.has("settings.latency") == (width >= 1024));
      for (const char* name :
           {"dialect", "members", "pre_vote", "check_quorum", "election_timeout", "all"}) {
        REQUIRE(lab.has(std::string("settings.") + name));
        EXPECT(lab.region(std::string("settings.") + name).right() <= width);
      }
    }
  }

  TEST_CASE("a slider changes the stage during the drag, and is one step of Undo") {
    Dials lab;
    const std::string before = lab.setting("latency");
    lab.click("settings.latency");
    lab.move(lab.on_slider(0.2F));
    lab.press();
    EXPECT(lab.setting("latency") == "2 ms");
    lab.move(lab.on_slider(0.6F));
    EXPECT(lab.setting("latency") == "50 ms");
    EXPECT(lab.frame().time_us == 1'000'000);
    lab.release();
    EXPECT(lab.frame().branches.size() == 1);
    lab.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT(lab.setting("latency") == before);
  }

  TEST_CASE("a timeout below the round trip gets a warning, and no leader lasts") {
    Dials lab("first_election", 3'000'000);
    lab.click("settings.election_timeout");
    lab.click_at(lab.on_slider(0));
    EXPECT(lab.setting("election_timeout") == "10–20 ms");
    EXPECT(lab.shows("setting.remark", "leaders will not last"));
    for (const MemberView& member : lab.frame().members) EXPECT_FALSE(is_leader(member));
  }

  TEST_CASE("an invalid value is refused in place") {
    Dials lab;
    lab.click("settings.election_timeout");
    lab.enter("setting.election_timeout", "20ms");
    EXPECT(lab.shows("setting.remark", "heartbeat"));
    EXPECT(lab.frame().branches.size() == 1);
    lab.enter("setting.election_timeout", "400-500 ms");
    EXPECT(lab.setting("election_timeout") == "400–500 ms");
    EXPECT_FALSE(lab.has("setting.remark"));
  }

  TEST_CASE("every setting is in the list, and in the palette") {
    for (const lab::SettingInfo& info : test::some_of(lab::setting_infos())) {
      CAPTURE(info.name);
      Dials lab("first_election", 0, {1280, 1400});
      lab.key(ImGuiKey_K, ImGuiMod_Ctrl);
      lab.type("settings " + info.name);
      EXPECT(lab.has("palette.setting." + info.name));
      lab.key(ImGuiKey_Escape);
      lab.find_setting(info.name);
      EXPECT(lab.has("setting." + (info.name == "bugs" ? "bugs.second_vote" : info.name)));
    }
  }

  TEST_CASE("a preset changes the timers and the speed") {
    Dials lab;
    lab.click("settings.all");
    lab.click("settings.preset.tikv");
    EXPECT(lab.setting("election_timeout") == "10–20 s");
    EXPECT(lab.view("speed") == "10×");
    lab.click("settings.preset.etcd");
    EXPECT(lab.setting("heartbeat") == "100 ms");
    EXPECT(lab.view("speed") == "1×");
  }

  TEST_CASE("one server gets its own setting, from the start or from now on") {
    Dials lab;
    const std::string all = lab.setting("pre_vote");
    lab.find_setting("prevote");
    lab.click("settings.server");
    lab.click("setting.pre_vote");
    EXPECT(lab.setting("pre_vote") == all);
    EXPECT(lab.setting("pre_vote", raft::NodeId(1)) != all);
    lab.click("settings.from_now_on");
    lab.click("settings.server");
    lab.click("setting.pre_vote");
    lab.play_until(1'500'000);
    EXPECT(lab.frame().branches.size() == 1);
    EXPECT(lab.setting("pre_vote", raft::NodeId(2)) == all);
    EXPECT(lab::setting_text(*lab.frame().running_cluster, "pre_vote", raft::NodeId(2)) != all);
  }

  TEST_CASE("after a rolling restart, the bar has the new value and changes it from now on") {
    Dials lab;
    lab.click("settings.dialect");
    lab.app().steer(cmd::RollOutSettings{"pre_vote=false\nheartbeat=20ms"});
    lab.play_until(4'000'000);
    EXPECT_FALSE(lab.element(Listed::Role::Button, "PreVote")->on);
    EXPECT(lab.shows("panel.timeline", "rolling restart\n"));
    EXPECT_FALSE(lab.shows("panel.timeline", "crash"));
    lab.click("settings.pre_vote");
    lab.play_until(7'000'000);
    EXPECT(lab.element(Listed::Role::Button, "PreVote")->on);
    lab.app().steer(cmd::RollOutSettings{"latency=5ms"});
    lab.draw(3);
    EXPECT(lab.shows("settings.latency", "5 ms"));
    lab.click("settings.latency");
    lab.enter("setting.latency", "8ms");
    EXPECT(lab::setting_text(*lab.frame().cluster_now, "latency") == "8 ms");
    EXPECT(lab.frame().branches.size() == 1);
    lab.app().set_playing(false);
    lab.app().seek(500'000);
    lab.draw(3);
    EXPECT(lab::setting_differences(*lab.frame().cluster_now, *lab.frame().cluster).empty());
  }

  TEST_CASE("with TiKV's timers, the split brain is still partitioned before it heals") {
    Dials lab("split_brain");
    lab.app().steer(cmd::ChangeSettings{"preset=tikv"});
    lab.draw(3);
    EXPECT(lab.app().notice().contains("to keep their order"));
    lab.app().seek(40'000'000);
    while (lab.app().seeking()) lab.draw();
    lab.draw(3);
    const lab::ActionMark& heal = lab.frame().actions->back();
    EXPECT(heal.state == lab::ActionMark::State::Done);
    EXPECT(heal.time_us > (*lab.frame().actions)[2].time_us);
    EXPECT(lab.frame().islands.size() == 1);
  }

  TEST_CASE("the stage adds a server and removes the selected one, also by keyboard and on a phone") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      CAPTURE(size.x);
      Dials lab("first_election", 1'000'000, size);
      lab.app().ui().focus_on("stage.add_server");
      lab.draw();
      lab.key(ImGuiKey_Enter);
      lab.click("member.2");
      EXPECT(lab.element(Listed::Role::Button, "Remove S2") != nullptr);
      lab.click("stage.remove_server");
      lab.app().set_playing(true);
      lab.play_until(4'000'000);
      EXPECT(lab.frame().configuration.has_voter(raft::NodeId(6)));
      EXPECT_FALSE(lab.frame().configuration.has(raft::NodeId(2)));
      for (const MemberView& member : lab.frame().members) {
        const Rect server = lab.region("member." + std::to_string(member.id.value()));
        for (const char* button : {"stage.add_server", "stage.remove_server"})
          EXPECT(distance_to(server.center(), lab.region(button)) > server.w / 2);
      }
      REQUIRE(lab.app().open_exercise("four_servers").ok());
      lab.draw(3);
      EXPECT_FALSE(lab.has("stage.add_server"));
    }
  }

  TEST_CASE("the bar and experiments get the servers that are left") {
    const auto runner = std::make_shared<ManualRunner>();
    Host host;
    host.runner = runner;
    Screen screen({1280, 800}, host);
    REQUIRE(screen.app().open("new_cluster").ok());
    screen.play_until(1'000'000);
    for (int i = 0; i < 2; ++i) screen.app().act({.kind = sim::Command::Kind::RemoveServer});
    screen.play_until(2'000'000);
    EXPECT(screen.words_in("settings.members") == "3 servers\n");
    screen.click("view.measure");
    EXPECT(runner->plan->rows.front().scenario.cluster.members == 3);
  }

  TEST_CASE("a sixth server joins a running cluster") {
    Dials lab;
    lab.click("settings.members");
    lab.click("settings.add_server");
    lab.play_until(3'000'000);
    EXPECT(lab.frame().configuration.voters.size() == 6);
    EXPECT(lab.frame().branches.size() == 1);
  }

  TEST_CASE("a new cluster has the paper's settings and no actions") {
    Dials lab("split_brain");
    lab.click("settings.all");
    lab.click("settings.new_cluster");
    EXPECT(lab.frame().scenario_title == "New cluster");
    EXPECT(lab::setting_differences(*lab.frame().cluster, lab::paper_cluster()).empty());
    EXPECT(lab.frame().actions->empty());
  }

  TEST_CASE("a teacher's own exercise shows its settings, but locks them") {
    Dials lab;
    REQUIRE(lab.app().open_exercise_text("mine.json", classroom::find_exercise("four_servers")->text).ok());
    lab.draw(3);
    const std::string before = lab.setting("pre_vote");
    lab.click("settings.pre_vote");
    lab.app().steer(cmd::ChangeSettings{"members=3"});
    lab.app().steer(cmd::ShowView{View::Compare});
    lab.draw(3);
    EXPECT(lab.setting("pre_vote") == before);
    EXPECT(lab.frame().branches.size() == 1);
    EXPECT_FALSE(lab.has("settings.all"));
  }

  TEST_CASE("a lesson offers only the settings that its step names") {
    Dials lab;
    REQUIRE(lab.app()
                .open_text("dial.md", R"(# A dial

About dials.

## Flip it

Try the dial.

```raftarium
{ "open": "first_election", "version": 8, "button": "Go", "until": "leaders == 1", "settings": ["pre_vote"] }
```

## The end

Done.

```raftarium
{ "button": "Close" }
```
)")
                .ok());
    lab.app().ui().set_reads(true);
    lab.draw(3);
    EXPECT_FALSE(lab.has("settings.latency"));
    const std::string before = lab.setting("pre_vote");
    lab.click("settings.pre_vote");
    EXPECT(lab.setting("pre_vote") != before);
    EXPECT(lab.read(Area::Card).contains("Try the dial."));
  }
}

TEST_SUITE("side by side") {
  TEST_CASE("a scenario opens beside its twin in one click") {
    Dials lab("disruptive_returner", 6'000'000);
    lab.click("view.compare");
    EXPECT(lab.shows("side.heading", "PreVote off"));
    EXPECT(lab.shows("b.side.heading", "PreVote on"));
    EXPECT(lab.shows("settings.pre_vote", "A off · B on"));
    EXPECT(lab.words_in("side.outcomes") != lab.words_in("b.side.outcomes"));
    EXPECT(lab.shows("side.outcomes", "Lost writes"));
    EXPECT(lab.region("b.member.1").x > lab.region("stage").right() - 1);
    lab.click("first_difference");
    EXPECT(lab.frame().time_us < 1'000'000);
    lab.click("settings.keep_b");
    EXPECT(lab.setting("pre_vote") == "on");
    EXPECT_FALSE(lab.has("b.stage"));
  }

  TEST_CASE("a setting changes B alone, an action applies to both, and Undo takes back each") {
    Dials lab;
    lab.click("view.compare");
    EXPECT(lab.shows("panel.timeline", "No difference so far."));
    lab.click("settings.more");
    EXPECT(lab.frame().members.size() == 5);
    EXPECT(lab.has("b.member.6"));
    lab.click("b.member.2");
    lab.key(ImGuiKey_C);
    EXPECT(lab.frame().members[1].process == Process::Crashed);
    EXPECT(lab.shows("b.side.heading", "S2 crashes"));
    lab.click("transport.undo");
    EXPECT(lab.frame().members[1].process == Process::Running);
    EXPECT_FALSE(lab.shows("b.side.heading", "S2 crashes"));
    lab.click("transport.undo");
    EXPECT_FALSE(lab.has("b.member.6"));
    EXPECT(lab.frame().branches.size() == 1);
  }

  TEST_CASE("an unchanged copy leaves no branch behind") {
    Dials lab;
    lab.click("view.compare");
    lab.click("settings.keep_b");
    EXPECT(lab.frame().branches.size() == 1);
  }

  TEST_CASE("after a change, Compare shows the runs before and after it") {
    Dials lab;
    lab.click("settings.fewer");
    lab.click("settings.fewer");
    lab.click("view.compare");
    EXPECT(lab.shows("side.heading", "5 servers"));
    EXPECT(lab.shows("b.side.heading", "3 servers"));
  }

  TEST_CASE("on a phone the stages stand side by side, and on a tall one they stack") {
    Dials lab("disruptive_returner", 1'000'000, {390, 664});
    lab.click("views");
    lab.click("views.side_by_side");
    EXPECT(lab.region("b.stage").x >= lab.region("stage").right());
    lab.resize({390, 844});
    EXPECT(lab.region("b.stage").y >= lab.region("stage").bottom());
    EXPECT(lab.region("b.stage").w == 390);
  }

  TEST_CASE("a comparison comes back from its link") {
    for (const char* name : {"disruptive_returner", "lying_sync"}) {
      CAPTURE(std::string(name));
      std::string seen;
      {
        Dials lab(name, 3'000'000);
        lab.click("view.compare");
        seen = lab.words_in("b.stage") + lab.words_in("b.side.outcomes") + lab.words_in("side.outcomes");
        lab.click("share");
        lab.click("share.share");
      }
      Dials other;
      REQUIRE(other.app().open_link(Dials::link()).ok());
      other.draw(30);
      REQUIRE(other.has("b.stage"));
      EXPECT(other.words_in("b.stage") + other.words_in("b.side.outcomes") +
                 other.words_in("side.outcomes") ==
             seen);
    }
  }

  TEST_CASE("links change settings, and name what is wrong with them") {
    Dials lab;
    REQUIRE(lab.app()
                .open_link(
                    "?scenario=first_election&v=8&t=1s&paused&with=members=3;latency=5ms&compare=members=7")
                .ok());
    lab.draw(3);
    EXPECT(lab.frame().members.size() == 3);
    EXPECT(lab.setting("latency") == "5 ms");
    EXPECT(lab.has("b.member.7"));
    REQUIRE(lab.app().open_link("?scenario=first_election&compare=pre_vot=off").ok());
    EXPECT(lab.app().notice().contains("did you mean \"pre_vote\""));
  }
}

}  // namespace
}  // namespace raftarium::viz
