// A link opens at the same moment, with the same tab and selection.

#include <algorithm>

#include "classroom/catalog/library.h"
#include "lab/scenario/link.h"
#include "screen.h"
#include "support/test.h"
#include "viz/actions/link_view.h"

namespace raftarium::viz {
namespace {

struct SharingScreen : Screen {
  explicit SharingScreen(std::string& link, Vec2 size = {1280, 800}) : Screen(size, host(link)) {}
  static Host host(std::string& link) {
    Host host;
    host.share = [&link](const std::string& shared) { link = shared; };
    return host;
  }
  void share() {
    const bool has_button = has("share");
    click(has_button ? "share" : "more");
    if (!has_button) click("more.sharing");
    click(has("share.moment") ? "share.moment" : "share.share");
  }
};

// Everything that a link has to preserve.
std::string seen(const Screen& screen) {
  std::string all = std::to_string(screen.frame().time_us);
  for (const char* field : {"tab", "link", "message", "request", "entry"})
    all += " " + std::string(field) + " " + screen.view(field);
  const bool shows_link = screen.view("link") != "[0,0]";  // shown instead of the server
  return shows_link ? all : all + " server " + screen.view("selected");
}

}  // namespace

TEST_SUITE("links") {
  TEST_CASE("the address keeps its position when another task opens at the same one") {
    std::string address;
    Host host;
    host.changed = [&](const std::string& link, const std::string&) { address = link; };
    Screen screen({1280, 800}, host);
    for (const char* link : {"?answer=longest-log&step=2", "?answer=figure-8&step=2"}) {
      REQUIRE(screen.app().open_link(link).ok());
      EXPECT(address == link);
    }
  }

  TEST_CASE("errors in a link are shown over the list of scenarios") {
    Screen phone({390, 664});
    const base::Status opened = phone.app().open_link("?lesson=nobody");
    REQUIRE(!opened.ok());
    phone.app().say(opened.error().message, true);
    phone.draw(3);
    // Nothing is drawn after the notice.
    const Rect notice = phone.region("notice").inset(-2, -2);
    const ImVector<ImDrawVert>& last = ImGui::GetDrawData()->CmdLists.back()->VtxBuffer;
    EXPECT(std::ranges::all_of(
        last, [&](const ImDrawVert& vertex) { return notice.contains({vertex.pos.x, vertex.pos.y}); }));
  }

  TEST_CASE("a friend sees the same tab and the same selection; a link without any stays short") {
    std::string link;
    SharingScreen screen(link);
    REQUIRE(screen.app().open("first_election").ok());
    screen.play_until(1'200'000);
    screen.share();
    EXPECT(link == "?scenario=first_election&v=8&t=" + std::to_string(screen.frame().time_us) + "&paused");

    const auto opens_alike = [&](const std::string& query) {
      screen.share();
      INFO(link);
      EXPECT(link.contains(query));
      {
        Screen friends;
        REQUIRE(friends.app().open_link(link).ok());
        friends.draw(3);
        EXPECT(seen(friends) == seen(screen));
        EXPECT(friends.app().notice().empty());
        EXPECT(friends.view("playing") == "false");
      }
      screen.take_over();
    };
    screen.click("tab.disk");
    opens_alike("&paused&tab=disk");
    screen.finish_gliding();
    screen.click("member.3");
    opens_alike("&tab=disk&server=S3");
    screen.click("tab.logs");
    screen.finish_gliding();
    screen.click("log.2.1");
    opens_alike("entry=1");
    screen.app().look_as("link=S1-S2");
    opens_alike("&link=S1-S2");
    // After any act, the link contains the whole session.
    screen.key(ImGuiKey_P);
    opens_alike("?tab=logs&link=S1-S2&entry=1#s=");
    screen.click("tab.logs");  // closes the dock
    screen.click_at(screen.region("stage").min() + Vec2{6, 6});
    opens_alike("?server=none#s=");
  }

  TEST_CASE("options apply to a scenario in a link, before or after it") {
    const std::string fragment =
        "#s=" + lab::to_link(classroom::built_in_scenario("split_brain").value()).value();
    const std::string options = "t=1.5s&paused&with=members=7";
    const std::string before = "?" + options + fragment;
    const std::string after = fragment + "&" + options;
    for (const std::string& link : {before, after}) {
      Screen screen({1280, 800});
      REQUIRE(screen.app().open_link(link).ok());
      screen.draw(10);
      EXPECT(screen.frame().time_us == 1'500'000);
      EXPECT(screen.frame().members.size() == 7);
      EXPECT(screen.view("playing") == "false");
    }
  }

  TEST_CASE("a shared moment opens with one card: where this is, Play, and the first lesson") {
    std::string link;
    SharingScreen screen(link);
    REQUIRE(screen.app().open("first_election").ok());
    screen.play_until(900'000);
    const std::string leader = "S" + screen.view("selected");
    const bool last_leads = leader == "S5";
    screen.key(last_leads ? ImGuiKey_4 : ImGuiKey_5);
    screen.key(ImGuiKey_C);
    screen.key(ImGuiKey_P);
    // Directly after a move, its caption takes the place of the card.
    screen.app().seek(screen.frame().time_us + 1000);
    screen.share();
    for (const char* button : {"card.next", "card.hint"}) {
      Screen friends;
      friends.app().ui().set_reads(true);
      REQUIRE(friends.app().open_link(link).ok());
      friends.draw(3);
      const std::string card = friends.read(Area::Card);
      CAPTURE(card);
      for (const std::string& words : {leader + " leads.", std::string(" has crashed."),
                                       std::string("A client is waiting. What happens next?")})
        EXPECT(card.contains(words));
      friends.click(button);
      const bool plays = button == std::string("card.next");
      EXPECT(friends.view("playing") == (plays ? "true" : "false"));
      EXPECT(friends.view("scenario") == (plays ? "shared" : "first_steps"));
      EXPECT(friends.has("panel.card") == !plays);
    }
  }

  TEST_CASE("a link to a time pauses at exactly that time") {
    Screen screen;
    REQUIRE(screen.app().open_link("?scenario=split_brain&v=8&t=2800000").ok());
    screen.draw(3);
    EXPECT(screen.view("playing") == "false");
    EXPECT(screen.frame().time_us == 2'800'000);
  }

  TEST_CASE("a link to an exercise or a lesson contains no acts") {
    std::string link;
    SharingScreen teacher(link);
    const auto friend_sees = [&](const std::string& card, const std::string& scenario) {
      const auto friends = std::make_unique<Screen>();
      REQUIRE(friends->app().open_link(link).ok());
      friends->draw(3);
      EXPECT(friends->view("card").contains(card));
      EXPECT(friends->frame().event == 0);
      EXPECT(friends->view("scenario") == scenario);
    };
    REQUIRE(teacher.app().open_exercise("returning_server").ok());
    teacher.draw(3);
    teacher.play_until(900'000);
    teacher.key(ImGuiKey_1);
    teacher.key(ImGuiKey_I);
    teacher.share();
    EXPECT(link == "?exercise=returning_server");
    friend_sees("The disruptive server", "returning_server");
    teacher.take_over();
    REQUIRE(teacher.app().open_lesson("first_steps").ok());
    teacher.draw(3);
    teacher.click("card.next");
    teacher.app().steer(cmd::Share{});
    teacher.draw(2);
    EXPECT(link == "?lesson=first_steps");
    friend_sees("1 of 7", "first_steps");
    // In a teacher's set, links stay in the set.
    teacher.take_over();
    REQUIRE(teacher.app().open_link("?set=elections+longest_log&title=Week+3").ok());
    REQUIRE(teacher.app().open_exercise("longest_log").ok());
    teacher.draw(3);
    teacher.share();
    EXPECT(link == "?exercise=longest_log&set=elections+longest_log&title=Week+3");
    friend_sees("longest log", "longest_log");
  }

  TEST_CASE("a whole address opens: errors in it are reported, and the valid parts apply") {
    Screen screen;
    const std::string address =
        "https://example.org/lab/?theme=light&scenario=first_election&v=8&t=400000&paused";
    REQUIRE(screen.app().open_link(address + "&tab=metrics").ok());
    EXPECT(screen.view("tab") == "metrics");
    EXPECT(screen.frame().time_us == 400'000);
    REQUIRE(screen.app().open_link(address + "&tab=dsik&server=S2").ok());
    EXPECT(screen.view("tab") == "metrics");
    EXPECT(screen.view("selected") == "2");
    EXPECT(screen.app().notice().contains("tab: expected one of logs, "));
    EXPECT(screen.app().notice().contains("got \"dsik\""));
    for (const char* wrong : {"server=S9", "server=", "link=S1", "link=S1-S1", "entry=0", "message=x"}) {
      INFO(wrong);
      screen.app().say("", false);
      screen.app().look_as(wrong);
      EXPECT(screen.app().notice().contains("expected"));
      EXPECT(screen.view("selected") == "2");
    }
    REQUIRE(screen.app().open_link("?scenario=first_election&t=1.25s&paused").ok());
    screen.draw(3);
    EXPECT(screen.frame().time_us == 1'250'000);
    REQUIRE(screen.app().open_link("?scenario=first_election&t=soon").ok());
    EXPECT(screen.app().notice().contains("got \"soon\""));
    EXPECT_FALSE(screen.app().open_link("?scenario=nothing_of_the_kind").ok());
  }

  TEST_CASE("links and files are distinguished") {
    EXPECT(is_any_link("?scenario=first_election"));
    EXPECT(is_any_link("#s=AXicq"));
    EXPECT(is_any_link(" https://example.org/?tab=disk#s=AXicq\n"));
    for (const char* file : {"split_brain.json", "-", "", "{\"raftarium\": 2}", "http.log", "a?b#s="})
      EXPECT_FALSE(is_any_link(file));
  }
}

}  // namespace raftarium::viz
