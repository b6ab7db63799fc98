// Moving through time and over the stage, by pointer and keys: to the next event of a kind, to breakpoints, at any
// speed. Also what the palette finds.

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "screen.h"
#include "support/test.h"
#include "viz/actions/breakpoints.h"
#include "viz/actions/exports.h"
#include "viz/actions/playback.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

// Paused at one second. The disks of this cluster lie, so a property is violated later.
struct Moments : Screen {
  explicit Moments(Host host = {}) : Screen({1280, 800}, std::move(host)) {
    REQUIRE(app().open("lying_sync").ok());
    app().set_playing(false);
    app().seek(1'000'000);
    arrive();
  }
  void arrive() {
    while (app().seeking()) draw();
    draw(2);
  }
  void go(ImGuiKey pressed) {
    key(pressed);
    arrive();
  }
  bool at_mark(lab::Mark::Kind kind) const {
    const auto& marks = frame().marks;
    return std::ranges::any_of(
        marks, [&](const lab::Mark& mark) { return mark.kind == kind && mark.event == frame().event; });
  }
  raft::Index commit() const {
    raft::Index most;
    for (const MemberView& member : frame().members) most = std::max(most, member.status.hard_state.commit);
    return most;
  }
  const PropertyView* broken() const {
    const auto& all = frame().properties;
    const auto found = std::ranges::find_if(all, [](const auto& p) { return !p.holds; });
    return found == all.end() ? nullptr : &*found;
  }
};

}  // namespace

TEST_SUITE("moments") {
  TEST_CASE("M, E, K and V go to the next message, election, commit and violation") {
    Moments moments;
    std::set<std::uint64_t> flying;
    while (moments.frame().messages.empty()) moments.go(ImGuiKey_RightArrow);
    for (const MessageView& message : moments.frame().messages) flying.insert(message.id);
    const std::uint64_t event = moments.frame().event;
    moments.go(ImGuiKey_M);
    EXPECT(moments.frame().event > event);
    for (const MessageView& message : moments.frame().messages) flying.erase(message.id);
    EXPECT_FALSE(flying.empty());  // one has arrived

    moments.go(ImGuiKey_Home);
    moments.go(ImGuiKey_E);
    EXPECT(current_leader(moments.frame()) != nullptr);
    EXPECT(moments.at_mark(lab::Mark::Kind::Leader));
    const raft::Index before = moments.commit();
    moments.go(ImGuiKey_K);
    EXPECT(moments.commit() > before);
    moments.go(ImGuiKey_V);
    REQUIRE(moments.broken() != nullptr);
    EXPECT(moments.at_mark(lab::Mark::Kind::Violation));
  }

  TEST_CASE("buttons go to both ends, and the properties to what violated them") {
    Moments moments;
    moments.go(ImGuiKey_V);
    REQUIRE(moments.broken() != nullptr);
    const std::uint64_t at = moments.broken()->event;
    moments.click("transport.start");
    EXPECT(moments.frame().event == 0);
    moments.click("transport.end");
    moments.arrive();
    EXPECT(moments.frame().event >= at);
    moments.click("properties");
    moments.arrive();
    EXPECT(moments.frame().event == at);
  }

  TEST_CASE("the clock stops at an election until the breakpoint is removed") {
    Moments moments;
    moments.palette("stop when leader elected", "stop.leader");
    EXPECT(moments.view("breakpoints") == std::to_string(kStopAtLeader));
    moments.go(ImGuiKey_Home);
    moments.key(ImGuiKey_Space);
    moments.play_on();
    EXPECT(moments.at_mark(lab::Mark::Kind::Leader));
    const std::int64_t elected_us = moments.frame().time_us;
    moments.palette("do not stop leader elected", "stop.leader");
    EXPECT(moments.view("breakpoints") == "0");
    moments.go(ImGuiKey_Home);
    moments.key(ImGuiKey_Space);
    moments.play_on();  // to the first moment that the scenario explains
    EXPECT(moments.frame().time_us > elected_us);
  }

  TEST_CASE("S turns slow motion off and on") {
    Moments moments;
    moments.app().workbench().playback().set_speed(kUsualSpeed);
    const bool first = moments.view("slow_motion") == "true";
    for (const bool slow : {!first, first}) {
      CAPTURE(slow);
      moments.key(ImGuiKey_S);
      EXPECT(moments.view("slow_motion") == (slow ? "true" : "false"));
      moments.go(ImGuiKey_Home);
      moments.key(ImGuiKey_Space);
      for (int i = 0; i < 1000 && current_leader(moments.frame()) == nullptr; ++i) moments.draw(1, 0.05);
      REQUIRE(current_leader(moments.frame()) != nullptr);
      EXPECT(moments.view("lingers") == (slow ? "true" : "false"));
      moments.key(ImGuiKey_Space);
    }
  }

  TEST_CASE("the speed is set on its track, or by two buttons") {
    Moments moments;
    moments.click("speed");
    const Rect track = moments.region("speed.slider");
    moments.click_at({track.right() - 3, track.center().y});
    EXPECT(moments.view("speed") == kSpeeds.back().name);
    moments.click_at({track.x + 3, track.center().y});
    EXPECT(moments.view("speed") == kSpeeds.front().name);
    moments.resize({390, 664});
    moments.click("speed.more");
    EXPECT(moments.view("speed") == kSpeeds[1].name);
    moments.click("speed.less");
    EXPECT(moments.view("speed") == kSpeeds.front().name);
  }

  TEST_CASE("the stage moves with Ctrl and the arrows, and with Shift and a drag; 0 shows all of it") {
    Moments moments;
    const Rect whole = moments.region("member.2");
    const std::uint64_t digest = moments.frame().digest;
    moments.key(ImGuiKey_PageUp);
    moments.key(ImGuiKey_RightArrow, ImGuiMod_Ctrl);
    const std::string moved = moments.view("pan");
    EXPECT(moved.rfind("[-", 0) == 0);
    const Vec2 middle = moments.region("stage").center();  // neither a member nor a message is there
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, true);
    moments.drag({middle, middle - Vec2{30, 20}});
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, false);
    moments.draw(2);
    EXPECT(moments.view("pan") != moved);
    moments.key(ImGuiKey_0);
    EXPECT(moments.view("zoom") == "1");
    EXPECT(moments.region("member.2").x == doctest::Approx(whole.x));
    EXPECT(moments.frame().digest == digest);  // no links were cut
  }

  TEST_CASE("a scenario is found by its words, before anything is open and later") {
    Screen screen;
    screen.draw(3);
    for (const char* name : {"split_brain", "leader_crash"}) {
      CAPTURE(std::string(name));
      if (!screen.has("gallery.field")) screen.key(ImGuiKey_G);
      screen.click("gallery.field");
      std::string words = name;
      std::ranges::replace(words, '_', ' ');
      screen.type(words);
      EXPECT(screen.view("search") == words);
      screen.click(std::string("scenario.") + name);
      EXPECT(screen.view("scenario") == name);
      EXPECT(screen.view("popup") == "false");
    }
  }

  TEST_CASE("a paused cluster with fifty clients wants no picture") {
    Screen screen;
    REQUIRE(screen.app().open("fifty_clients").ok());
    screen.app().set_playing(false);
    screen.app().seek(2'000'000);
    while (screen.app().seeking()) screen.draw();
    screen.draw(100);
    EXPECT_FALSE(screen.app().wants_frame());
  }

  TEST_CASE("the palette saves the same files as the list of exports, and shows the stores") {
    std::pair<std::string, std::string> saved;
    Host host;
    host.save = [&](const std::string& name, const std::string& text) {
      saved = {name, text};
      return base::Result<std::string>(name);
    };
    host.film = [&](const std::string& name, const std::string& session, const std::string&) {
      saved = {name, session};
    };
    Moments moments(host);
    for (const ExportChoice& choice : kExports) {
      if (!choice.is_of(View::Watch)) continue;
      CAPTURE(std::string(choice.word));
      moments.click("share");
      const bool is_film = &choice == &kExports.front();
      if (!is_film) moments.click("share.exports");
      moments.click(std::string(is_film ? "share." : "exports.") + choice.word);
      const auto listed = std::exchange(saved, {});
      EXPECT(listed.first == std::string("lying_sync") + choice.ending);
      EXPECT_FALSE(listed.second.empty());
      moments.palette("export", std::string("export.") + choice.word);
      EXPECT(saved == listed);
    }
    const kv::KeyValue stored = current_leader(moments.frame())->store.front();
    moments.palette("stores side by side", "stores");
    for (const MemberView& member : moments.frame().members)
      EXPECT(moments.has("store." + std::to_string(member.id.value()) + "." + stored.key));
  }
}

}  // namespace raftarium::viz
