// The user's own work is never deleted unasked, and every way to the first screen leads back to it.

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "base/text.h"
#include "browser_tab.h"
#include "classroom/catalog/course.h"
#include "support/test.h"
#include "viz/actions/link_view.h"

namespace raftarium::viz {
namespace own_work {
namespace {

constexpr const char* kPausedRun = "?scenario=first_election&t=900000&paused";

class User : public visits::BrowserTab {
 public:
  explicit User(const std::string& address) : BrowserTab({}) {
    set_preferences(true, true);
    go(address);
  }

  void go(const std::string& address) {
    load(address);
    draw(3);
  }
  void press(const std::string& id) {
    REQUIRE_MESSAGE(app().ui().listing().stop(id) != nullptr, id);
    app().ui().press(id);
    draw(4);
  }
  void steer(Steering steering) {
    app().steer(std::move(steering));
    draw(3);
  }
  void crash(std::uint64_t server) {
    app().set_playing(false);
    app().act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(server)});
    draw(3);
  }
  bool is_down(std::size_t server) {
    return app().frame().members.at(server - 1).process == Process::Crashed;
  }
  void make_move() {
    const auto& offered = app().workbench().selection().guide.moves;
    const auto wait = [&] {
      for (int i = 0; i < 100 && (!offered || offered->empty()); ++i) draw(1, Screen::kLongPictureS);
    };
    wait();
    REQUIRE((offered && !offered->empty()));
    app().act({.kind = offered->front().action, .node = offered->front().server, .key = "x", .value = "1"});
    draw(3);
    wait();
  }
  bool is_home() { return screen().has("welcome.purpose"); }
  void back() {
    travel(Direction::Back);
    draw(3);
  }
  std::string share(bool is_moment) {
    steer(cmd::Share{.is_moment = is_moment});
    return shared_link;
  }
  // Without the texts that last only as long as the tab.
  std::map<std::string, std::string> stored(const std::string& prefix = "") {
    std::map<std::string, std::string> texts = storage();
    std::erase_if(texts, [&](const auto& one) {
      return one.second.empty() || one.first.starts_with("visit ") || !one.first.starts_with(prefix);
    });
    return texts;
  }
  std::size_t sessions() { return stored("session ").size(); }

  void go_home_by(const std::string& way) {
    if (way != "Back") steer(cmd::GoHome{});
    if (way == "Back") back();
    if (way == "the logo and a reload") reload();
    draw(3);
    if (way == "course" || way == "ask_raft") press(way);
    if (way == "gallery") screen().key(ImGuiKey_G);
    if (way == "help") app().workbench().open_popup("help");
    draw(3);
    if (!way.contains("logo") && way != "Back") {
      REQUIRE(app().ui().popup_is_open());
      screen().key(ImGuiKey_Escape);
    }
    draw(3);
    REQUIRE_FALSE(app().ui().popup_is_open());
    REQUIRE(is_home());
  }
};

constexpr std::array kWaysHome{"the logo", "Back", "the logo and a reload", "course", "ask_raft",
                               "gallery",  "help"};

void make_two_branches(User& user) {
  user.crash(1);
  user.app().seek(500'000);
  user.crash(2);
  REQUIRE(user.app().frame().branches.size() == 2);
}

}  // namespace

TEST_SUITE("own work") {
  TEST_CASE("watching a link or a file stores nothing, and the first action does") {
    std::vector<std::string> links{"?scenario=split_brain&with=pre_vote=false", "?lesson=elections&step=3",
                                   "?scenario=split_brain&compare=pre_vote=false",
                                   "?answer=invent-attack&moves=put.S1"};
    visits::BrowserTab::File file;
    {
      User friends(kPausedRun);
      make_two_branches(friends);
      links.push_back(friends.share(false));
      links.push_back(friends.share(true));
      friends.steer(cmd::Export{"branches"});
      file = friends.saved_file;
    }
    User user("");
    user.press("card.leave");
    user.crash(3);
    user.replace_tab();
    user.go("?gallery");
    const auto before = user.stored("session ");
    for (const std::string& link : links) {
      CAPTURE(link);
      user.go(link);
      user.draw(4, Screen::kLongPictureS);
      user.reload();
      user.draw(3);
      user.steer(cmd::GoHome{});
      user.press("card.next");
      user.steer(cmd::OpenScenario{"leader_crash"});
      user.steer(cmd::Undo{});
      user.app().keep_session();
      EXPECT(user.stored("session ") == before);
    }
    user.drop(file);
    user.replace_tab();
    user.go("?gallery");
    REQUIRE(user.sessions() == 1);
    user.go("");
    if (user.is_home()) user.press("card.next");
    EXPECT((user.is_down(3) && !user.is_down(2)));
    user.go(links.back());
    user.crash(3);
    EXPECT(user.sessions() == 2);
  }

  TEST_CASE("a watched comparison and changed settings survive a reload") {
    User user("?scenario=split_brain&with=latency=7ms&compare=pre_vote=false&t=900000&paused");
    const std::uint64_t digest = user.app().frame().digest;
    user.reload();
    user.draw(3);
    EXPECT(user.app().view() == View::Compare);
    EXPECT(user.app().frame().digest == digest);
  }

  TEST_CASE("there is no limit to the number of sessions, and none hides behind deleted ones") {
    User user(kPausedRun);
    user.crash(1);
    user.steer(cmd::OpenScenario{"first_election"});
    const std::string first = user.storage()["session 1"];
    for (int i = 2; i <= 30; ++i) {
      user.crash(2);
      user.steer(cmd::OpenScenario{"first_election"});
    }
    EXPECT(user.sessions() == 30);
    EXPECT(user.storage()["session 1"] == first);
    for (int i = 2; i < 30; ++i) user.storage().erase(base::text("session ", i));
    user.go("?gallery");
    user.press("kept.30");
    EXPECT(user.is_down(2));
  }

  TEST_CASE("a full device deletes nothing, and the user saves and deletes what they choose") {
    User user(kPausedRun);
    make_two_branches(user);
    user.go(kPausedRun);
    const auto before = user.stored("session ");
    user.is_full = true;
    user.crash(3);
    user.steer(cmd::GoHome{});
    user.press("card.next");
    EXPECT(user.is_down(3));
    EXPECT(user.stored("session ") == before);

    user.screen().key(ImGuiKey_G);
    user.press("kept.0");
    user.press("sessions.save.1");
    user.press("sessions.delete.1");
    user.press("sessions.cancel.1");
    user.press("sessions.delete.1");
    EXPECT(user.stored("session ") == before);
    user.is_full = false;
    user.press("sessions.confirm.1");
    user.press("sessions.back");
    EXPECT(user.sessions() == 1);
    user.go("?gallery");
    user.press("kept.1");
    EXPECT(user.is_down(3));
    user.drop(visits::BrowserTab::File(user.saved_file));
    user.draw(3);
    EXPECT((user.app().frame().branches.size() == 2 && user.is_down(2)));
  }

  TEST_CASE("a second damaged session does not replace the first that was set aside") {
    User user("?gallery");
    for (const char* text : {"one", "two"}) {
      user.storage()["session 1"] = text;
      EXPECT_FALSE(user.app().resume(1));
    }
    EXPECT(user.storage()["session 1 aside"] == "one");
    EXPECT(user.storage()["session 1 aside 2"] == "two");
  }

  TEST_CASE("a lesson that begins with the open cluster does not write over the user's session") {
    User user(kPausedRun);
    make_two_branches(user);
    const std::string step = "\n\nLook.\n\n```raftarium\n{\"button\": \"Next\"}\n```\n\n";
    user.drop({"mine.md", "# Mine\n\n## One" + step + "## Two" + step});
    user.draw(3);
    REQUIRE_MESSAGE(user.app().is_led(), user.app().notice());
    const std::string own = user.storage()["session 1"];
    user.steer(cmd::CardButton::Next);
    user.steer(cmd::CardButton::Leave);
    EXPECT(user.storage()["session 1"] == own);
  }

  TEST_CASE("Continue returns to free play after each way to the first screen") {
    for (const std::string way : kWaysHome) {
      CAPTURE(way);
      User user("");
      user.press("card.leave");
      user.crash(2);
      const std::uint64_t digest = user.app().frame().digest;
      user.go_home_by(way);
      user.press("card.next");
      EXPECT(user.app().frame().digest == digest);
      user.crash(3);
      EXPECT(user.sessions() == 1);
    }
  }

  TEST_CASE("untouched free play survives a reload, but neither piles up nor hides a run") {
    User user("");
    user.press("card.leave");
    user.crash(2);
    for (int i = 0; i < 3; ++i) {
      user.steer(cmd::GoHome{});
      user.press("card.leave");
    }
    user.reload();
    user.draw(3);
    EXPECT((!user.is_home() && !user.is_down(2)));
    EXPECT(user.sessions() == 2);
    user.replace_tab();
    user.draw(3);
    EXPECT(user.is_down(2));
    // From its first action on, it is work like any other.
    for (const unsigned server : {3U, 4U}) {
      user.steer(cmd::GoHome{});
      user.press("card.leave");
      user.reload();
      user.draw(3);
      user.crash(server);
    }
    EXPECT(user.sessions() == 3);
  }

  TEST_CASE("the next student neither resumes nor changes the last one's run") {
    for (const bool has_met : {false, true}) {
      CAPTURE(has_met);
      User user(kPausedRun);
      // A returning visitor's bare address resumes at once. Others get the first screen.
      const auto come_back = [&] {
        if (has_met) user.storage()["met"] = "yes";
        user.replace_tab();
        user.draw(3);
        if (user.screen().has("card.next")) user.press("card.next");
      };
      user.steer(cmd::SetStudent{"ada"});
      user.crash(4);
      user.steer(cmd::SetStudent{"ben"});
      EXPECT(user.sessions() == 1);
      come_back();
      EXPECT((user.app().frame().members.size() < 4 || !user.is_down(4)));
      user.steer(cmd::OpenSession{1});
      REQUIRE(user.is_down(4));
      user.crash(5);
      user.steer(cmd::SetStudent{"ada"});
      come_back();
      EXPECT((user.is_down(4) && !user.is_down(5)));
    }
  }

  TEST_CASE("Continue returns to the moves on the board or in a round, also in a new tab") {
    for (const std::string way : {"the logo", "Back", "the logo and a reload", "course", "a new tab"}) {
      for (const char* answer : {"invent-attack", "invent-better-log"}) {
        INFO(way, ", ", std::string(answer));
        User user("");
        user.steer(cmd::OpenAnswer{answer, true});
        user.make_move();
        const std::string link = user.app().link_to_task(true);
        REQUIRE(!parts_of_link(link).value("moves").empty());
        way == "a new tab" ? user.replace_tab() : user.go_home_by(way);
        user.draw(3);
        user.press("card.next");
        EXPECT(user.app().link_to_task(true) == link);
        EXPECT(user.address() == link);
      }
    }
  }

  TEST_CASE("Back through earlier entries leaves Continue at the last work") {
    User user("");
    user.press("welcome.invent");
    user.steer(cmd::OpenScenario{"first_election"});
    user.crash(2);
    user.back();
    user.back();
    user.press("card.next");
    EXPECT((!user.app().is_led() && user.is_down(2)));
  }

  TEST_CASE("an older session does not hide the course from a reader who has turned to it") {
    User user("");
    user.press("card.leave");
    user.crash(2);
    user.steer(cmd::OpenCourseItem{classroom::first_path().front(), true});
    user.go("?answer=invent-done");
    user.storage()["lessons"] = "answer:invent-copies";
    user.go("");
    user.press("card.next");
    EXPECT(user.screen().view("answer") == "invent-commit");
  }

  TEST_CASE("Invent Raft opens the first round that is not finished") {
    const std::vector<classroom::CourseItem> path = classroom::first_path();
    for (const std::size_t finished : {std::size_t{1}, std::size_t{4}, path.size()}) {
      CAPTURE(finished);
      User user("?gallery");
      for (std::size_t i = 0; i < finished; ++i) user.storage()["lessons"] += path[i].key() + ' ';
      user.go("");
      user.press("card.leave");
      user.steer(cmd::GoHome{});
      user.press("welcome.invent");
      EXPECT(user.screen().view("answer") == path[finished % path.size()].name);
    }
  }

  TEST_CASE("Back to your cluster stays after a reload, and after a takeover and Back") {
    for (const std::string way : {"a reload", "a takeover", "a reload of a watched cluster"}) {
      CAPTURE(way);
      User user(kPausedRun);
      if (!way.ends_with("cluster")) user.crash(2);
      const std::uint64_t digest = user.app().frame().digest;
      user.steer(cmd::ShowMechanism{kMechanisms.size() - 1});
      if (way == "a takeover") {
        user.crash(3);
        user.back();
      } else {
        user.reload();
      }
      const auto& card = user.app().workbench().chrome().card;
      for (int i = 0; i < 50 && card->button != "Back to your cluster"; ++i)
        user.steer(cmd::CardButton::Next);
      REQUIRE(card->button == "Back to your cluster");
      user.steer(cmd::CardButton::Next);
      EXPECT_FALSE(user.app().is_led());
      EXPECT(user.app().frame().digest == digest);
    }
  }

  TEST_CASE("an action changes the second run only while that is on the screen") {
    const std::vector<std::pair<const char*, std::function<void(User&)>>> changes{
        {"a crash", [](User& user) { user.crash(3); }},
        {"a write", [](User& user) { user.screen().key(ImGuiKey_P); }},
        {"a rolling change", [](User& user) { user.steer(cmd::RollOutSettings{"check_quorum=false"}); }}};
    for (const auto& [name, change] : changes) {
      const std::string what = name;
      for (const View view : {View::Watch, View::Measure, View::Compare}) {
        INFO(what, " in ", std::string(view_info(view).name));
        User user(base::text(kPausedRun, "&compare=pre_vote=false"));
        user.steer(cmd::ShowView{view});
        change(user);
        Workbench& bench = user.app().workbench();
        EXPECT(bench.runs()->other().journal().empty() == (view != View::Compare));
        EXPECT((view != View::Watch || !bench.timeline().journal().empty()));
      }
    }
  }
}

}  // namespace own_work
}  // namespace raftarium::viz
