// Everything by keyboard.

#include <algorithm>
#include <tuple>

#include "screen.h"
#include "support/test.h"
#include "viz/actions/acts.h"
#include "viz/actions/playback.h"
#include "viz/frame/find.h"
#include "viz/frame/step_weight.h"

namespace raftarium::viz {
namespace {

using raft::NodeId;

struct Keys : Screen {
  Keys() {
    REQUIRE(app().open("first_election").ok());
    play_until(700'000);
    REQUIRE(current_leader(frame()) != nullptr);
  }
  const MemberView& member(std::uint64_t id) const { return *find_member(frame(), NodeId(id)); }
  std::size_t cut() const {
    const auto& links = frame().links;
    return static_cast<std::size_t>(
        std::count_if(links.begin(), links.end(), [](const LinkView& link) { return link.cut; }));
  }
  // A member that is not the leader.
  std::uint64_t follower() const { return current_leader(frame())->id.value() == 1 ? 2 : 1; }
  void select(std::uint64_t id) { key(static_cast<ImGuiKey>(ImGuiKey_0 + static_cast<int>(id))); }
};

}  // namespace

TEST_SUITE("keys") {
  TEST_CASE("a number selects") {
    Keys keys;
    for (std::uint64_t id = 1; id <= 5; ++id) {
      keys.select(id);
      EXPECT(keys.view("selected") == std::to_string(id));
    }
    keys.select(8);  // there is no S8
    EXPECT(keys.view("selected") == "5");
    keys.key(ImGuiKey_Keypad2);
    EXPECT(keys.view("selected") == "2");
  }

  TEST_CASE("with Shift a number selects the member ten higher, if there is one") {
    Screen keys;
    REQUIRE(keys.app()
                .open_text("many.json", R"({"raftarium": 1, "title": "Many", "seed": 1, "duration_ms": 2000,
                           "cluster": {"members": 15}, "actions": []})")
                .ok());
    keys.app().set_playing(false);
    keys.draw(2);
    for (int digit = 0; digit <= 5; ++digit) {
      keys.key(static_cast<ImGuiKey>(ImGuiKey_0 + digit), ImGuiMod_Shift);
      EXPECT(keys.view("selected") == std::to_string(10 + digit));
    }
    keys.quick_key(ImGuiKey_1, ImGuiMod_Shift);
    EXPECT(keys.view("selected") == "11");
    keys.key(ImGuiKey_C);
    EXPECT(find_member(keys.frame(), NodeId(11))->process == Process::Crashed);
    keys.key(ImGuiKey_U);
    EXPECT(find_member(keys.frame(), NodeId(11))->process == Process::Running);
    // There is no S16, and some keyboards need Shift for 6.
    keys.key(ImGuiKey_6, ImGuiMod_Shift);
    EXPECT(keys.view("selected") == "6");
    keys.key(ImGuiKey_X);
    keys.key(ImGuiKey_4, ImGuiMod_Shift);
    EXPECT(find_link(keys.frame(), NodeId(6), NodeId(14))->cut);
    EXPECT(find_link(keys.frame(), NodeId(14), NodeId(6))->cut);
    EXPECT(keys.view("selected") == "6");
    // Shift + 0 selects a member. Without Shift, 0 shows the whole stage as usual.
    keys.key(ImGuiKey_PageUp);
    keys.key(ImGuiKey_0, ImGuiMod_Shift);
    EXPECT(keys.view("selected") == "10");
    EXPECT(keys.view("zoom") != "1");
    keys.key(ImGuiKey_0);
    EXPECT(keys.view("zoom") == "1");
    EXPECT(keys.view("selected") == "10");
  }

  TEST_CASE("a chord counts even if its modifier was released before the next picture") {
    Keys keys;
    keys.key(ImGuiKey_Home);
    keys.quick_key(ImGuiKey_RightArrow);
    EXPECT(keys.frame().event > 0);
    EXPECT(current_leader(keys.frame()) == nullptr);
    keys.quick_key(ImGuiKey_RightArrow, ImGuiMod_Shift);  // the next mark is the election
    EXPECT(current_leader(keys.frame()) != nullptr);
    keys.quick_key(ImGuiKey_P, ImGuiMod_Ctrl);  // only P without Ctrl writes
    EXPECT(keys.frame().branches.size() == 1);
    keys.quick_key(ImGuiKey_P);
    EXPECT(keys.frame().branches.size() == 2);
  }

  TEST_CASE("each act has its key") {
    Keys keys;
    const std::uint64_t id = keys.follower();
    keys.select(id);
    keys.key(ImGuiKey_C);
    EXPECT(keys.member(id).process == Process::Crashed);
    keys.key(ImGuiKey_R);
    EXPECT(keys.member(id).process == Process::Running);
    keys.key(ImGuiKey_Z);
    EXPECT(keys.member(id).process == Process::Paused);
    keys.key(ImGuiKey_Z);
    EXPECT(keys.member(id).process == Process::Running);
    keys.key(ImGuiKey_I);
    EXPECT(keys.cut() == 8);
    keys.key(ImGuiKey_H);
    EXPECT(keys.cut() == 0);
    keys.key(ImGuiKey_T);
    EXPECT(keys.member(id).status.soft_state.role != raft::Role::Follower);
    const std::size_t requests = keys.frame().requests.size();
    keys.key(ImGuiKey_P);
    EXPECT(keys.frame().requests.size() == requests + 1);
  }

  TEST_CASE("P writes through the leader, even if a member that is down is selected") {
    Keys keys;
    keys.select(keys.follower());
    keys.key(ImGuiKey_C);
    keys.key(ImGuiKey_P);
    const std::size_t asked = keys.frame().requests.size();
    keys.play_until(keys.frame().time_us + 2'000'000);
    const RequestView& written = keys.frame().requests[asked - 1];
    EXPECT(written.status == sim::RequestState::Committed);
    EXPECT(written.node != NodeId(keys.follower()));
    // A write through the crashed member itself would never be answered.
    const std::size_t before = keys.frame().requests.size();
    keys.app().act(next_put(keys.frame(), NodeId(keys.follower())));
    keys.draw();
    EXPECT(keys.frame().requests.size() == before);
    EXPECT(keys.view("notice").find("is down and cannot answer clients") != std::string::npos);
  }

  TEST_CASE("a key for a member asks for a selection if there is none") {
    Screen keys;
    REQUIRE(keys.app().open("first_election").ok());  // there is no leader yet, so no member is shown
    keys.app().set_playing(false);
    keys.draw();
    REQUIRE(keys.view("selected") == "0");
    keys.key(ImGuiKey_C);
    EXPECT(keys.view("notice").find("Select a server first") != std::string::npos);
  }

  TEST_CASE("the leader hands over with L") {
    Keys keys;
    const NodeId leader = current_leader(keys.frame())->id;
    keys.select(leader.value());
    keys.key(ImGuiKey_L);
    keys.play_until(keys.frame().time_us + 300'000);
    EXPECT(current_leader(keys.frame())->id != leader);
  }

  TEST_CASE("X and a number cut a link, and heal it again") {
    Keys keys;
    keys.select(2);
    keys.key(ImGuiKey_X);
    keys.select(4);
    EXPECT(keys.cut() == 2);
    EXPECT(find_link(keys.frame(), NodeId(2), NodeId(4))->cut);
    EXPECT(find_link(keys.frame(), NodeId(4), NodeId(2))->cut);
    EXPECT(keys.view("selected") == "2");
    keys.key(ImGuiKey_X);
    keys.select(4);
    EXPECT(keys.cut() == 0);
    keys.key(ImGuiKey_U);  // both directions were cut in one act
    EXPECT(keys.cut() == 2);
    keys.key(ImGuiKey_U);
    EXPECT(keys.cut() == 0);
    EXPECT(keys.frame().branches.size() == 1);
  }

  TEST_CASE("< and > go by single events, Home and End go to the ends, U undoes") {
    Keys keys;
    const std::uint64_t end = keys.frame().event;
    const std::uint64_t digest = keys.frame().digest;
    keys.type("<");
    EXPECT(keys.frame().event == end - 1);
    keys.type(">");
    EXPECT(keys.frame().event == end);
    EXPECT(keys.frame().digest == digest);
    keys.key(ImGuiKey_Home);
    EXPECT(keys.frame().event == 0);
    keys.key(ImGuiKey_End);
    EXPECT(keys.frame().event == end);
    keys.key(ImGuiKey_P);
    keys.key(ImGuiKey_U);
    EXPECT(keys.frame().requests.empty());
  }

  TEST_CASE("an arrow passes over the events that change nothing, and over no other") {
    Screen keys;
    REQUIRE(keys.app()
                .open_text("crash.json", R"({"raftarium": 8, "title": "Crash", "seed": 1, "duration": "3s",
                           "cluster": {"members": 3}, "actions": [{"at": "1.5s", "do": "crash", "node": "leader"}]})")
                .ok());
    keys.app().set_playing(false);
    keys.app().seek(1'200'000);
    keys.draw(3);
    const auto states = [&] {
      std::vector<std::tuple<Process, raft::Role, raft::HardState, raft::Index>> all;
      for (const MemberView& one : keys.frame().members)
        all.emplace_back(one.process, one.status.soft_state.role, one.status.hard_state,
                         one.status.last_index);
      return all;
    };
    const auto at_rest = states();
    const std::uint64_t from = keys.frame().event;
    keys.key(ImGuiKey_RightArrow);
    const std::uint64_t crash = keys.frame().event;
    EXPECT(keys.frame().time_us == 1'500'000);
    EXPECT(keys.words_in("caption.what").find("crashes") != std::string::npos);
    REQUIRE(crash > from + 8);  // heartbeats and their replies
    for (std::uint64_t event = crash - 1; event > from; --event) {
      keys.type("<");
      EXPECT(keys.frame().event == event);
      EXPECT((states() == at_rest));
    }
    keys.key(ImGuiKey_RightArrow);
    keys.key(ImGuiKey_RightArrow);
    EXPECT(keys.frame().event > crash);
    keys.key(ImGuiKey_LeftArrow);
    EXPECT(keys.frame().event == crash);
  }

  TEST_CASE("Details shows the fields of the message and the side effects, and goes by single events") {
    Keys keys;
    keys.key(ImGuiKey_Home);
    const auto says = [&](const char* region, const char* words) {
      return keys.words_in(region).find(words) != std::string::npos;
    };
    for (int i = 0; !says("caption.what", " votes for "); ++i) {
      REQUIRE(i < 20);
      keys.key(ImGuiKey_RightArrow);
    }
    EXPECT_FALSE(says("panel.caption", "lastLogTerm"));
    keys.click("caption.details");
    EXPECT(says("details.title", "RequestVote"));
    for (const char* field : {"term 1", "lastLogIndex 0", "lastLogTerm 0"})
      EXPECT_MESSAGE(says("details.fields", field), keys.words_in("details.fields"));
    for (const char* effect : {"term 1", "timer restarts", "votedFor is now S"})
      EXPECT_MESSAGE(says("details.effects", effect), keys.words_in("details.effects"));
    const std::uint64_t vote = keys.frame().event;
    keys.click("details.next_event");
    EXPECT(keys.frame().event == vote + 1);
    keys.click("details.previous_event");
    EXPECT(keys.frame().event == vote);
    keys.key(ImGuiKey_Escape);
    EXPECT_FALSE(keys.has("details.title"));
  }

  TEST_CASE("with Shift the arrows go from mark to mark") {
    Keys keys;
    keys.key(ImGuiKey_Home);
    keys.key(ImGuiKey_RightArrow, ImGuiMod_Shift);
    REQUIRE_FALSE(keys.frame().story.empty());
    EXPECT(keys.frame().story.back().what.find(" wins term 1 ") != std::string::npos);
    const std::uint64_t election = keys.frame().event;
    keys.key(ImGuiKey_RightArrow, ImGuiMod_Shift);
    EXPECT(keys.frame().event > election);
    EXPECT(keys.frame().story.back().what.find(" commits ") != std::string::npos);
    keys.key(ImGuiKey_LeftArrow, ImGuiMod_Shift);
    EXPECT(keys.frame().event == election);
  }

  TEST_CASE("Space plays and pauses, signs change the speed") {
    Keys keys;
    EXPECT(keys.view("playing") == "false");
    keys.key(ImGuiKey_Space);
    EXPECT(keys.view("playing") == "true");
    keys.key(ImGuiKey_Space);
    EXPECT(keys.view("playing") == "false");
    const std::string before = keys.view("speed");
    keys.type("]");
    EXPECT(keys.view("speed") == kSpeeds[kUsualSpeed + 1].name);
    keys.type("[");
    EXPECT(keys.view("speed") == before);
    keys.type("-");
    EXPECT(keys.view("speed") == kSpeeds[kUsualSpeed - 1].name);
    keys.type("+");
    EXPECT(keys.view("speed") == before);
  }

  TEST_CASE("help opens with ? and closes with Escape, which then clears the selection") {
    Keys keys;
    keys.select(3);
    keys.type("?");
    EXPECT(keys.view("popup") == "true");
    EXPECT(keys.has("help.close"));
    keys.key(ImGuiKey_C);  // keys are off while it is open
    EXPECT(keys.member(3).process == Process::Running);
    keys.key(ImGuiKey_Escape);
    EXPECT(keys.view("popup") == "false");
    EXPECT(keys.view("selected") == "3");
    keys.key(ImGuiKey_Escape);
    EXPECT(keys.view("selected") == "0");
  }

  TEST_CASE("every list and menu closes with Escape") {
    Keys keys;
    for (const char* name : {"scenarios", "branches", "help"}) {
      CAPTURE(name);
      keys.click(name);
      EXPECT(keys.view("popup") == "true");
      keys.key(ImGuiKey_Escape);
      EXPECT(keys.view("popup") == "false");
    }
    keys.select(2);
    struct Opened {
      ImGuiKey key;
      ImGuiKey modifier;
      const char* shows;
    };
    for (const Opened& opened : {Opened{ImGuiKey_Enter, ImGuiKey_None, "menu.crash"},
                                 Opened{ImGuiKey_F10, ImGuiMod_Shift, "menu.crash"},
                                 Opened{ImGuiKey_G, ImGuiKey_None, "gallery.field"},
                                 Opened{ImGuiKey_B, ImGuiKey_None, "branch.0"}}) {
      keys.key(opened.key, opened.modifier);
      EXPECT(keys.view("popup") == "true");
      EXPECT_MESSAGE(keys.has(opened.shows), opened.shows);
      keys.key(ImGuiKey_Escape);
      EXPECT(keys.view("popup") == "false");
    }
  }

  TEST_CASE("a menu is walked with the arrows") {
    Keys keys;
    keys.select(2);
    keys.key(ImGuiKey_Enter);
    keys.key(ImGuiKey_DownArrow);
    EXPECT(keys.view("focus") == "menu.crash");
    keys.key(ImGuiKey_DownArrow);
    EXPECT(keys.view("focus") == "menu.pause");
    keys.key(ImGuiKey_Enter);
    EXPECT(keys.view("popup") == "false");
    EXPECT(keys.member(2).process == Process::Paused);
  }

  TEST_CASE("Tab reaches every button and wraps around; Enter and Space press the focused one") {
    Keys keys;
    keys.click("tab.member");
    std::vector<std::string> seen;
    for (int i = 0; i < 80; ++i) {
      keys.key(ImGuiKey_Tab);
      seen.push_back(keys.view("focus"));
      if (seen.size() > 1 && seen.back() == seen.front()) break;
    }
    EXPECT(seen.back() == seen.front());
    for (const char* name : {"stage.write", "theme", "help", "scenarios", "branches", "transport.back",
                             "transport.play", "tab.logs", "tab.clients", "act.crash", "act.propose"}) {
      EXPECT_MESSAGE(std::find(seen.begin(), seen.end(), name) != seen.end(), name);
    }
    while (keys.view("focus") != "transport.back") keys.key(ImGuiKey_Tab);
    for (const ImGuiKey key : {ImGuiKey_Enter, ImGuiKey_Space, ImGuiKey_KeypadEnter}) {
      const std::uint64_t event = keys.frame().event;
      const std::optional<std::uint64_t> before = previous_change(keys.app().workbench().timeline());
      keys.key(key);
      EXPECT(keys.frame().event < event);
      EXPECT(keys.frame().event == before);
    }
    EXPECT(keys.view("playing") == "false");
    keys.key(ImGuiKey_Tab, ImGuiMod_Shift);
    EXPECT(keys.view("focus") == "transport.start");
    keys.key(ImGuiKey_Escape);
    EXPECT(keys.view("focus").empty());
  }

  TEST_CASE("the focused item is scrolled into sight") {
    Screen low({960, 340});
    REQUIRE(low.app().open("split_brain").ok());
    low.app().steer(cmd::ToMoment{Direction::Forward});  // its card takes room from the inspector
    low.draw(3);
    low.key(ImGuiKey_1);
    constexpr float kWhole = 28;  // height of a button
    const auto in_sight = [&] { return low.has("act.members") ? low.region("act.members").h : 0; };
    REQUIRE(in_sight() < kWhole);
    for (int i = 0; i < 60 && low.view("focus") != "act.members"; ++i) low.key(ImGuiKey_Tab);
    EXPECT(low.view("focus") == "act.members");
    EXPECT(in_sight() == kWhole);
    // Scrolling on does not jump back.
    low.move(low.region("act.members").center());
    for (int i = 0; i < 40; ++i) low.wheel(1);
    EXPECT(in_sight() < kWhole);
  }

  TEST_CASE("if the focused item disappears, Tab continues from its place") {
    Keys keys;
    keys.key(ImGuiKey_2);
    const auto go_to = [&](const std::string& name) {
      for (int i = 0; i < 60 && keys.view("focus") != name; ++i) keys.key(ImGuiKey_Tab);
      REQUIRE(keys.view("focus") == name);
    };
    go_to("act.crash");
    keys.key(ImGuiKey_Tab, ImGuiMod_Shift);
    const std::string before = keys.view("focus");
    for (const bool back : {false, true}) {
      go_to("act.crash");
      keys.key(ImGuiKey_Enter);
      REQUIRE_FALSE(keys.has("act.crash"));  // it is replaced by a button to restart
      REQUIRE(keys.view("focus").empty());
      keys.key(ImGuiKey_Tab, back ? ImGuiMod_Shift : ImGuiKey_None);
      EXPECT(keys.view("focus") == (back ? before : "act.restart"));
      keys.key(ImGuiKey_R);
    }
  }

  TEST_CASE("the Enter that opened the palette chooses nothing while it is held") {
    Screen phone({390, 664});
    REQUIRE(phone.app().open("first_election").ok());
    phone.play_until(700'000);
    phone.click("more");
    for (int i = 0; i < 60 && phone.view("focus") != "more.palette"; ++i) phone.key(ImGuiKey_Tab);
    REQUIRE(phone.view("focus") == "more.palette");
    ImGui::GetIO().AddKeyEvent(ImGuiKey_Enter, true);
    phone.draw(90);  // a second and a half
    EXPECT(phone.has("palette.field"));
    ImGui::GetIO().AddKeyEvent(ImGuiKey_Enter, false);
    phone.draw(2);
    phone.key(ImGuiKey_Enter);
    EXPECT_FALSE(phone.has("palette.field"));
  }

  TEST_CASE("a click removes the focus ring") {
    Keys keys;
    keys.key(ImGuiKey_Tab);
    EXPECT_FALSE(keys.view("focus").empty());
    keys.click("member.2");
    EXPECT(keys.view("focus").empty());
  }

  TEST_CASE("for a lecture hall everything is large, and a presenter's remote goes from moment to moment") {
    Screen keys;
    REQUIRE(keys.app().open("split_brain").ok());
    keys.app().set_playing(false);
    keys.draw(2);
    keys.key(ImGuiKey_PageUp);  // outside a presentation it enlarges the stage
    EXPECT(keys.view("zoom") != "1");
    keys.key(ImGuiKey_0);
    EXPECT(keys.app().fit({1920, 1080}, {1920, 1080}) == 1);
    keys.key(ImGuiKey_Q);
    EXPECT(keys.app().fit({1920, 1080}, {1920, 1080}) == doctest::Approx(1.8));
    EXPECT(ImGui::GetIO().DisplaySize.y == doctest::Approx(600));
    EXPECT(keys.app().fit({390, 664}, {390, 664}) == 1);  // everything is large enough there
    keys.app().fit({1280, 800}, {1280, 800});
    std::vector<std::int64_t> stops;
    for (int i = 0; i < 3; ++i) {
      keys.key(ImGuiKey_PageDown);
      EXPECT(keys.has("card.next"));
      stops.push_back(keys.frame().time_us);
    }
    EXPECT(stops[0] < stops[1]);
    EXPECT(stops[1] < stops[2]);
    keys.key(ImGuiKey_PageDown);  // this was the last moment
    EXPECT(keys.frame().time_us == stops[2]);
    keys.key(ImGuiKey_PageUp);
    EXPECT(keys.frame().time_us == stops[1]);
    keys.key(ImGuiKey_B);
    EXPECT_FALSE(keys.has("stage"));
    keys.key(ImGuiKey_B);
    EXPECT(keys.has("stage"));
  }

  TEST_CASE("a session is kept when something else is opened") {
    Keys keys;
    keys.select(1);
    keys.key(ImGuiKey_C);
    REQUIRE(keys.member(1).process == Process::Crashed);
    REQUIRE(keys.app().open("split_brain").ok());
    keys.draw(2);
    EXPECT(keys.view("notice").find("your session in “First election”") != std::string::npos);
    keys.key(ImGuiKey_U);
    EXPECT(keys.view("scenario") == "first_election");
    EXPECT(keys.member(1).process == Process::Crashed);
  }

  TEST_CASE("terms of the glossary are found and explained") {
    Keys keys;
    keys.type("/");
    keys.draw(2);
    keys.type("quorum what");
    keys.draw(2);
    REQUIRE(keys.has("palette.term.majority"));
    keys.click("palette.term.majority");
    EXPECT(keys.view("notice").find("majority: ") == 0);
  }

  TEST_CASE("D changes the colours") {
    Keys keys;
    EXPECT(keys.view("dark") == "true");
    keys.key(ImGuiKey_D);
    EXPECT(keys.view("dark") == "false");
    keys.key(ImGuiKey_D);
    EXPECT(keys.view("dark") == "true");
  }
}

}  // namespace raftarium::viz
