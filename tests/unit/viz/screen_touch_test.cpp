// A phone: every touch target is as large as a finger, and everything that a large screen offers can be reached.

#include <cmath>
#include <map>
#include <set>

#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/actions/breakpoints.h"
#include "viz/actions/controls.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

constexpr Vec2 kTelephone{390, 664};

struct Telephone : Screen {
  explicit Telephone(Vec2 size = kTelephone) : Screen(size, host(this)) {
    REQUIRE(app().open("split_brain").ok());
    play_until(2'800'000);
  }

  static Host host(Telephone* self) {
    Host host;
    host.share = [self](const std::string& query) { self->link = query; };
    host.save = [self](const std::string& name, const std::string&) {
      self->saved = name;
      return base::Result<std::string>(name);
    };
    return host;
  }

  // Makes a second branch with an act.
  void fork() {
    app().seek(1'200'000);
    draw(2);
    click("member.2");
    click("offer.crash");
    app().seek(2'000'000);
    draw(60);
  }

  std::string link;
  std::string saved;
};

// The touch targets seen while scrolling the panel under the pointer from top to bottom.
struct TouchWalk {
  std::map<std::string, Vec2> least;  // smallest size by name
  Screen& screen;

  void look() {
    for (const auto& [name, size] : screen.app().regions().touchable()) {
      const auto [at, fresh] = least.try_emplace(name, size);
      if (!fresh) at->second = {std::fmin(at->second.x, size.x), std::fmin(at->second.y, size.y)};
    }
  }
  void scroll(Vec2 at) {
    screen.move(at);
    screen.wheel(1'000);
    look();
    for (int i = 0; i < 25; ++i) {
      screen.wheel(-2);
      look();
    }
  }
  void popup() {
    REQUIRE(screen.view("popup") == "true");
    scroll({kTelephone.x / 2, kTelephone.y / 2});
    screen.key(ImGuiKey_Escape);
    screen.draw(30);
    REQUIRE(screen.view("popup") == "false");
  }
};

// The region of a visible message; moves on in time until there is one.
std::string some_message(Screen& screen) {
  for (int i = 0; i < 200; ++i) {
    for (const std::string& name : screen.regions()) {
      if (name.rfind("message.", 0) == 0) return name;
    }
    screen.app().seek(screen.frame().time_us + 5'000);
    screen.draw(60);
  }
  FAIL("no message is in sight");
  return {};
}

}  // namespace

TEST_SUITE("touch") {
  TEST_CASE("every touch target is as large as a finger, on all tabs and in all lists" *
            doctest::skip(test::kSanitized)) {
    Telephone telephone;
    telephone.resize({390, 844});  // so that the walk's buttons need no scrolling
    TouchWalk walk{{}, telephone};
    telephone.fork();
    telephone.click("member.3");
    REQUIRE(telephone.has("offer.more"));
    walk.look();
    const auto dock = [&] { return telephone.region("panel.dock").center(); };
    for (const char* tab :
         {"logs", "member", "story", "rules", "moves", "disk", "clients", "metrics"}) {
      telephone.click(std::string("tab.") + tab);
      walk.scroll(dock());
    }
    telephone.app().workbench().selection().close_dock();
    telephone.draw(3);
    telephone.show_sequence();
    walk.look();
    telephone.click("stage.ring");
    telephone.app().steer(cmd::ShowCode{"vote"});
    telephone.draw(3);
    walk.scroll(dock());
    REQUIRE(walk.least.contains("code.file"));
    telephone.click("tab.clients");
    telephone.click("request." + std::to_string(telephone.frame().requests.back().id));
    telephone.click("tab.member");
    REQUIRE(telephone.has("request.asked"));
    walk.scroll(dock());
    telephone.click("tab.clients");
    telephone.click("clients.stores");
    walk.scroll(dock());
    telephone.app().seek(2'900'000);
    telephone.draw(60);
    walk.look();
    telephone.click(some_message(telephone));
    walk.scroll(dock());
    telephone.key(ImGuiKey_Escape);
    telephone.click("tab.member");
    walk.scroll(dock());

    for (const char* list : {"more", "branches", "scenarios", "views", "speed"}) {
      telephone.click(list);
      walk.popup();
    }
    telephone.click("branches");
    telephone.click("branch.rename.0");
    telephone.draw(5);
    walk.look();
    for (int i = 0; i < 2; ++i) {  // closes the field, then the list
      telephone.key(ImGuiKey_Escape);
      telephone.draw(30);
    }
    telephone.click("branches");
    telephone.click("branch.compare.0");
    telephone.app().steer(cmd::ShowDifferences{});
    telephone.draw(3);
    walk.popup();
    telephone.click("views");
    telephone.click("views.keep_a");
    for (const char* opener : {"settings.all", "settings.members", "settings.election_timeout"}) {
      telephone.click(opener);
      walk.popup();
    }
    for (const char* list : {"more.palette", "more.help", "more.sharing"}) {
      telephone.click("more");
      telephone.click(list);
      walk.popup();
    }
    for (const char* region : {"more", "more.sharing", "share.exports"}) telephone.click(region);
    walk.popup();
    const auto menu = [&](const std::string& of, const std::vector<std::string>& way) {
      telephone.click(of, ImGuiMouseButton_Right);
      for (const std::string& row : way) telephone.click("menu." + row);
      walk.popup();
    };
    menu("member.3", {});
    for (const char* page : {"ask", "disk", "clock", "members"}) menu("member.3", {page});
    menu("member.3", {"disk", "disk.rare"});
    menu("member.3", {"disk", "disk.set"});
    menu("member.3", {"members", "members.change"});
    menu(some_message(telephone), {});
    menu("client", {});
    const Rect stage = telephone.region("stage");
    for (const char* page : {"every_link", "every_disk"}) {
      telephone.click_at(stage.min() + Vec2{6, stage.h * 0.55F}, ImGuiMouseButton_Right);
      telephone.click(std::string("menu.") + page);
      walk.popup();
    }
    telephone.app().steer(cmd::ByHand::DropAll);  // the label of a message may cover the link's end
    telephone.key(ImGuiKey_Escape);
    telephone.finish_gliding();
    telephone.click("link.3.4");
    walk.popup();

    std::set<std::string> kinds;
    for (const auto& seen : walk.least) {
      const std::string& name = seen.first;
      const Vec2 size = seen.second;
      kinds.insert(name.substr(0, name.find('.')));
      EXPECT_MESSAGE(size.x >= kTouchTarget - 0.1F, name, " is ", size.x, " wide");
      EXPECT_MESSAGE(size.y >= kTouchTarget - 0.1F, name, " is ", size.y, " high");
    }
    for (const char* kind :
         {"act",   "branch",   "branches",  "client",     "clients",  "comparison", "cut",
          "disk",  "form",     "help",      "line",       "link",     "log",        "member",
          "menu",  "message",  "more",      "overview",   "palette",  "safety",     "request",
          "row",   "scenario", "scenarios", "sequence", "moves", "speed",    "stage",      "store",
          "story", "setting",  "settings",  "tab",        "timeline", "transport"}) {
      EXPECT_MESSAGE(kinds.count(kind) == 1, kind, " was not seen");
    }
  }

  TEST_CASE("a tap hits the nearest of several small things") {
    Telephone telephone;
    telephone.app().seek(0);  // no message is in flight
    telephone.draw(2);
    const auto at = [&](int id) { return telephone.region("member." + std::to_string(id)).center(); };
    const Vec2 middle = (at(1) + at(2) + at(3) + at(4) + at(5)) * 0.2F;
    const Vec2 from = mix(at(5), at(1), 0.5F);
    const Vec2 to = mix(at(2), at(3), 0.5F);
    telephone.drag({mix(middle, from, 1.4F), from, mix(from, to, 0.5F), to, mix(middle, to, 1.2F)});
    REQUIRE(telephone.frame().islands.size() == 2);
    telephone.finish_gliding();
    const Vec2 cut = telephone.region("cut.0").center();
    // Taps on a circle around a point of the cut. In any direction, most taps are close enough.
    int healed = 0;
    for (int k = 0; k < 16; ++k) {
      const float angle = static_cast<float>(k) * 0.3927F;
      telephone.click_at(cut + Vec2{std::cos(angle), std::sin(angle)} * 20);
      // A link's end may be nearer. Its menu would take the next taps.
      if (telephone.view("popup") == "true") telephone.key(ImGuiKey_Escape);
      if (telephone.frame().islands.size() > 1) continue;
      ++healed;
      telephone.key(ImGuiKey_U);
      telephone.finish_gliding();
      REQUIRE(telephone.frame().islands.size() == 2);
    }
    EXPECT(healed >= 11);
  }

  TEST_CASE("a tap on a link's end opens a menu and cuts nothing") {
    Telephone telephone;
    telephone.finish_gliding();  // a moment's card has just given its room back
    const std::size_t branches = telephone.frame().branches.size();
    telephone.click("link.3.4");
    REQUIRE(telephone.has("menu.link.cut"));
    EXPECT(telephone.frame().branches.size() == branches);
    telephone.click("menu.link.cut");
    const LinkView* link = find_link(telephone.frame(), raft::NodeId(3), raft::NodeId(4));
    REQUIRE(link != nullptr);
    EXPECT(link->cut);
  }

  TEST_CASE("undo stands beside the steps") {
    for (const Vec2 size : test::some_of({Vec2{360, 640}, kTelephone, Vec2{768, 1024}, Vec2{1280, 800}})) {
      CAPTURE(size.x);
      Telephone screen(size);
      screen.key(ImGuiKey_2);
      screen.key(ImGuiKey_C);
      REQUIRE(screen.frame().members[1].process == Process::Crashed);
      screen.click("transport.undo");
      EXPECT(screen.frame().members[1].process == Process::Running);
    }
  }

  TEST_CASE("a tap near the beginning of a leader term on the timeline goes to the election") {
    Telephone telephone;
    const Rect mark = telephone.region("timeline.leader.0");
    const lab::Mark first = telephone.frame().marks.front();
    telephone.click_at(mark.min() + Vec2{-15, 18});
    EXPECT(telephone.frame().event == first.event);
  }

  TEST_CASE("the menus: breakpoints, slow motion, export, the link, every list") {
    for (const Vec2 size : test::some_of({Vec2{320, 568}, kTelephone, Vec2{1000, 700}, Vec2{1280, 800}})) {
      CAPTURE(size.x);
      Telephone screen(size);
      const auto choose = [&](const std::string& list, const std::string& name) {
        if (screen.view("popup") == "false") screen.click(screen.has(list) ? list : "more");
        if (list == "share" && screen.has("more.sharing")) screen.click("more.sharing");
        screen.click(list + "." + name);
      };
      // The palette has what the lists do not.
      const auto more = [&](const std::string& name) {
        choose("more", "palette");
        screen.type(control_named(name).label);
        screen.click("palette." + name);
      };
      for (const Breakpoint& point : kBreakpoints) choose("speed", std::string("stop.") + point.name);
      choose("speed", "slow_motion");
      EXPECT(screen.view("breakpoints") == "31");
      EXPECT(screen.view("slow_motion") == "false");
      EXPECT(screen.view("stops_at_moments") == "false");
      screen.click("speed.stop.commit");
      EXPECT(screen.view("breakpoints") == "27");
      screen.key(ImGuiKey_Escape);
      choose("share", "exports");
      choose("exports", "svg");
      EXPECT(screen.saved == "split_brain.svg");
      EXPECT(screen.view("popup") == "false");
      choose("share", "share");
      // Time is paused, and the link says so.
      EXPECT(screen.link ==
             "?scenario=split_brain&v=8&t=" + std::to_string(screen.frame().time_us) + "&paused");
      more("start");
      EXPECT(screen.frame().event == 0);
      more("next");
      const std::uint64_t first = screen.frame().event;
      EXPECT(first > 0);
      more("next");
      const std::uint64_t second = screen.frame().event;
      more("end");
      EXPECT(screen.frame().event > second);
      screen.app().seek(screen.frame().time_us);
      more("start");
      for (int i = 0; i < 2; ++i) more("next");
      EXPECT(screen.frame().event == second);
      more("previous");
      EXPECT(screen.frame().event == first);
      screen.key(ImGuiKey_2);
      screen.key(ImGuiKey_C);
      REQUIRE(screen.frame().members[1].process == Process::Crashed);
      more("undo");
      EXPECT(screen.frame().members[1].process == Process::Running);
      EXPECT(screen.frame().event == first);
      more("zoom_in");
      more("zoom_in");
      EXPECT(std::stof(screen.view("zoom")) == doctest::Approx(kZoomStep * kZoomStep));
      more("zoom_whole");
      EXPECT(screen.view("zoom") == "1");
      screen.key(ImGuiKey_Escape);
      const std::string dark = screen.view("dark");
      more("theme");
      EXPECT(screen.view("dark") != dark);
      for (const auto& list : {std::pair{"help", "help.close"}, std::pair{"gallery", "gallery.field"},
                               std::pair{"branches", "branch.rename.0"}}) {
        more(list.first);
        screen.draw(3);
        EXPECT_MESSAGE(screen.has(list.second), std::string(list.second));
        screen.key(ImGuiKey_Escape);
        screen.draw(30);
      }
    }
  }
}

}  // namespace raftarium::viz
