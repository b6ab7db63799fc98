// Everything by pointer. Checks the engine's state, not the picture.

#include <algorithm>
#include <map>
#include <set>

#include "screen.h"
#include "support/test.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

using raft::NodeId;

std::string member_name(NodeId id) { return "member." + std::to_string(id.value()); }

std::size_t cut_links(const Frame& frame) {
  return static_cast<std::size_t>(
      std::count_if(frame.links.begin(), frame.links.end(), [](const LinkView& link) { return link.cut; }));
}

// A cluster with a leader, paused, at the end of its branch.
struct ClusterUnderPointer : Screen {
  explicit ClusterUnderPointer(Vec2 size = {1280, 800}) : Screen(size) {
    REQUIRE(app().open("first_election").ok());
    play_until(700'000);
    REQUIRE(current_leader(frame()) != nullptr);
  }
  NodeId leader() const { return current_leader(frame())->id; }
  NodeId follower() const { return NodeId(leader().value() == 1 ? 2 : 1); }
  Vec2 at(const std::string& name) const { return region(name).center(); }
  const MemberView& member(NodeId id) const { return *find_member(frame(), id); }
};

// A stroke from the left edge of the stage to the right, above the two lowest members.
std::vector<Vec2> stroke_over(const ClusterUnderPointer& cluster) {
  const Rect stage = cluster.region("stage");
  const float y = (cluster.at("member.2").y + cluster.at("member.3").y) / 2;
  return {{stage.x + 3, y}, {stage.right() - 3, y}};
}

}  // namespace

TEST_SUITE("pointer") {
  TEST_CASE("a right click on a link, wherever it is, asks about that link") {
    ClusterUnderPointer cluster;
    const Vec2 middle = mix(cluster.at("member.1"), cluster.at("member.2"), 0.5F);
    cluster.click_at(middle, ImGuiMouseButton_Right);
    EXPECT(cluster.has("menu.link.cut"));
    cluster.click("menu.link.cut");
    EXPECT(cut_links(cluster.frame()) == 1);
    const LinkView* there = find_link(cluster.frame(), NodeId(1), NodeId(2));
    const LinkView* back = find_link(cluster.frame(), NodeId(2), NodeId(1));
    EXPECT(there->cut != back->cut);
  }

  TEST_CASE("the leader is shown until the user selects something") {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.app().set_playing(false);
    screen.draw(2);
    EXPECT(screen.view("selected") == "0");
    screen.click("tab.member");
    EXPECT(screen.has("overview.put"));
    screen.play_until(700'000);
    EXPECT(screen.view("selected") == std::to_string(current_leader(screen.frame())->id.value()));
    screen.key(ImGuiKey_Escape);
    EXPECT(screen.view("selected") == "0");
    screen.draw(20);
    EXPECT(screen.view("selected") == "0");
  }

  TEST_CASE("a click on a member selects it, a click beside it clears") {
    ClusterUnderPointer cluster;
    cluster.click("member.3");
    EXPECT(cluster.view("selected") == "3");
    cluster.click("member.5");
    EXPECT(cluster.view("selected") == "5");
    const Rect stage = cluster.region("stage");
    cluster.click_at(stage.min() + Vec2{8, stage.h / 2});
    EXPECT(cluster.view("selected") == "0");
  }

  TEST_CASE("with reduced motion, clicks reach every message of a bundle, whatever its type") {
    Host host;
    host.reduced_motion = true;
    Screen screen({1280, 800}, host);
    REQUIRE(screen.app().open("fifty_clients").ok());
    screen.app().set_playing(false);
    screen.app().seek(2'000'000);
    screen.draw(10);
    std::map<std::pair<float, float>, std::vector<std::uint64_t>> places;
    for (const MessageView& m : screen.frame().messages) {
      const Vec2 at = screen.region("message." + std::to_string(m.id)).center();
      places[{at.x, at.y}].push_back(m.id);
    }
    const auto is_mixed = [&](const auto& place) {
      std::set<raft::MessageType> types;
      for (const MessageView& m : screen.frame().messages) {
        if (std::count(place.second.begin(), place.second.end(), m.id) > 0) types.insert(m.message.type);
      }
      return types.size() > 1;
    };
    const auto bundle = std::find_if(places.begin(), places.end(), is_mixed);
    REQUIRE(bundle != places.end());
    const Vec2 at{bundle->first.first, bundle->first.second};
    std::set<std::string> seen;
    for (std::size_t i = 0; i < bundle->second.size(); ++i) {
      screen.click_at(at);
      seen.insert(screen.view("message"));
    }
    std::set<std::string> all;
    for (const std::uint64_t id : bundle->second) all.insert(std::to_string(id));
    EXPECT(seen == all);
  }

  TEST_CASE("each button of the inspector acts") {
    ClusterUnderPointer cluster;
    const NodeId id = cluster.follower();
    cluster.select_server(id.value());
    cluster.click("act.crash");
    EXPECT(cluster.member(id).process == Process::Crashed);
    cluster.click("act.restart");
    EXPECT(cluster.member(id).process == Process::Running);
    cluster.click("act.pause");
    EXPECT(cluster.member(id).process == Process::Paused);
    cluster.click("act.resume");
    EXPECT(cluster.member(id).process == Process::Running);
    cluster.click("act.isolate");
    EXPECT(cut_links(cluster.frame()) == 8);
    EXPECT(cluster.frame().islands.size() == 2);
    const std::size_t requests = cluster.frame().requests.size();
    cluster.click("act.propose");
    REQUIRE(cluster.frame().requests.size() == requests + 1);
    EXPECT(cluster.frame().requests.back().node == id);
    cluster.click("act.timeout");
    EXPECT(cluster.member(id).status.soft_state.role == raft::Role::Candidate);
    EXPECT(cluster.frame().branches.size() == 1);  // at the end of a branch, acts do not fork it
  }

  TEST_CASE("a leader hands over") {
    ClusterUnderPointer cluster;
    const NodeId old_leader = cluster.leader();
    const raft::Term term = cluster.member(old_leader).status.hard_state.term;
    cluster.click(member_name(old_leader));
    cluster.click("act.transfer");
    cluster.play_until(cluster.frame().time_us + 300'000);
    EXPECT(cluster.leader() != old_leader);
    EXPECT(cluster.member(cluster.leader()).status.hard_state.term > term);
  }

  TEST_CASE("the menu offers the same acts, and the right button opens it where the pointer is") {
    ClusterUnderPointer cluster;
    cluster.click("member.4", ImGuiMouseButton_Right);
    EXPECT(cluster.view("popup") == "true");
    EXPECT(cluster.view("selected") == "4");
    cluster.click("menu.crash");
    EXPECT(cluster.view("popup") == "false");
    EXPECT(cluster.member(NodeId(4)).process == Process::Crashed);
    const Rect stage = cluster.region("stage");
    cluster.click_at(stage.min() + Vec2{8, stage.h / 2}, ImGuiMouseButton_Right);
    const std::size_t requests = cluster.frame().requests.size();
    cluster.click("menu.put");
    EXPECT(cluster.frame().requests.size() == requests + 1);
  }

  TEST_CASE("a stroke counts even if no picture was drawn during it") {
    ClusterUnderPointer cluster;
    cluster.quick_drag(stroke_over(cluster));
    EXPECT(cluster.frame().islands.size() == 2);
    cluster.draw(30);  // the servers glide to their regions
    const Vec2 before = cluster.at("member.1");
    cluster.quick_drag({before, before + Vec2{40, 30}});
    EXPECT(length(cluster.at("member.1") - (before + Vec2{40, 30})) < 1);
  }

  TEST_CASE("a drag of the timeline, the speed or the diagram counts even if no picture was drawn") {
    ClusterUnderPointer cluster;
    cluster.click("stage.sequence");
    const Rect plot = cluster.region("sequence");
    const Vec2 top{plot.center().x, plot.y + 2};
    cluster.move(top);
    cluster.wheel(4);
    const std::int64_t now_us = cluster.frame().time_us;
    const std::string from_us = cluster.view("from_us");
    cluster.quick_drag({top, top + Vec2{80, 0}});
    EXPECT(std::stod(cluster.view("from_us")) < std::stod(from_us));
    EXPECT(cluster.frame().time_us == now_us);

    const Rect line = cluster.region("timeline");
    cluster.quick_drag({{line.x + line.w * 0.3F, line.center().y}, {line.x + 14, line.y - 40}});
    EXPECT(cluster.frame().time_us < 20'000);

    cluster.click("speed");
    const Rect track = cluster.region("speed.slider");
    cluster.quick_drag({{track.x + 3, track.center().y}, {track.right() - 3, track.center().y}});
    EXPECT(cluster.view("speed") == kSpeeds.back().name);
  }

  TEST_CASE("a click counts even if no picture was drawn between moving, pressing and releasing") {
    ClusterUnderPointer cluster;
    cluster.quick_click("member.2");
    EXPECT(cluster.view("selected") == "2");
    cluster.quick_click("act.pause");
    EXPECT(cluster.member(NodeId(2)).process == Process::Paused);
    cluster.quick_click("member.4", ImGuiMouseButton_Right);
    REQUIRE(cluster.has("menu.crash"));
    cluster.quick_click("menu.crash");
    EXPECT(cluster.member(NodeId(4)).process == Process::Crashed);
    cluster.quick_click("client");
    EXPECT(cluster.frame().requests.size() == 1);
    // The client's box is on the stage, which did not get the click.
    EXPECT(cluster.view("selected") == "4");
    cluster.quick_click("link.1.3");
    EXPECT(find_link(cluster.frame(), NodeId(1), NodeId(3))->cut);
    const std::uint64_t event = cluster.frame().event;
    cluster.quick_click("transport.back");
    EXPECT(cluster.frame().event == event - 1);
    cluster.quick_click("client");
    REQUIRE(cluster.has("timeline.branch.0"));
    cluster.quick_click("timeline.branch.0");
    EXPECT(cluster.frame().branch == 0);
  }

  TEST_CASE("holding still opens the menu, as on a touch screen") {
    ClusterUnderPointer cluster;
    cluster.move(cluster.at("member.2"));
    cluster.press();
    cluster.draw(60);
    EXPECT(cluster.view("popup") == "true");
    EXPECT(cluster.has("menu.crash"));
    cluster.release();
    EXPECT(cluster.view("popup") == "true");
    cluster.click("menu.pause");
    EXPECT(cluster.member(NodeId(2)).process == Process::Paused);
  }

  TEST_CASE("a stroke over the links is a partition; a click on the cut heals it") {
    ClusterUnderPointer cluster;
    cluster.drag(stroke_over(cluster));
    REQUIRE(cluster.frame().islands.size() == 2);
    EXPECT(cluster.frame().islands[0] == std::vector<NodeId>{NodeId(1), NodeId(2), NodeId(5)});
    EXPECT(cluster.frame().islands[1] == std::vector<NodeId>{NodeId(3), NodeId(4)});
    REQUIRE(cluster.has("cut.0"));
    cluster.click("cut.0");
    EXPECT(cluster.frame().islands.size() == 1);
    EXPECT(cut_links(cluster.frame()) == 0);
  }

  TEST_CASE("a member dragged over the cut changes sides; dragged about on its side it does not") {
    ClusterUnderPointer cluster;
    cluster.drag(stroke_over(cluster));
    REQUIRE(cluster.frame().islands.size() == 2);
    cluster.finish_gliding();
    const Vec2 s1 = cluster.at("member.1");
    cluster.drag({s1, s1 + Vec2{60, 10}});
    EXPECT(cluster.frame().islands[0].size() == 3);
    EXPECT(length(cluster.at("member.1") - s1) > 40);
    const Vec2 s5 = cluster.at("member.5");
    const Vec2 s4 = cluster.at("member.4");
    cluster.drag({s5, {s4.x - 110, s4.y}});
    REQUIRE(cluster.frame().islands.size() == 2);
    EXPECT(cluster.frame().islands[0] == std::vector<NodeId>{NodeId(1), NodeId(2)});
    EXPECT(cluster.frame().islands[1] == std::vector<NodeId>{NodeId(3), NodeId(4), NodeId(5)});
  }

  TEST_CASE("a member that is dropped on another one moves aside") {
    ClusterUnderPointer cluster;
    cluster.drag({cluster.at("member.5"), cluster.at("member.4") + Vec2{3, 0}});
    EXPECT(length(cluster.at("member.5") - cluster.at("member.4")) >= cluster.region("member.4").w / 0.6F);
  }

  TEST_CASE("a click on the end of a link cuts that direction, another one heals it") {
    ClusterUnderPointer cluster;
    cluster.click("link.1.3");
    EXPECT(find_link(cluster.frame(), NodeId(1), NodeId(3))->cut);
    EXPECT(cut_links(cluster.frame()) == 1);
    cluster.click("link.1.3");
    EXPECT(cut_links(cluster.frame()) == 0);
  }

  TEST_CASE("the client writes") {
    ClusterUnderPointer cluster;
    cluster.click("client");
    REQUIRE(cluster.frame().requests.size() == 1);
    cluster.play_until(cluster.frame().time_us + 200'000);
    EXPECT(cluster.frame().requests[0].state.rfind("committed", 0) == 0);
  }

  TEST_CASE("step back restores the digest, step by step to the beginning and no further") {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.app().set_playing(false);
    screen.draw(2);
    std::vector<std::uint64_t> digests{screen.frame().digest};
    for (int i = 0; i < 12; ++i) {
      screen.click("transport.step");
      EXPECT(screen.frame().event == digests.size());
      digests.push_back(screen.frame().digest);
    }
    while (digests.size() > 1) {
      digests.pop_back();
      screen.click("transport.back");
      EXPECT(screen.frame().event == digests.size() - 1);
      EXPECT(screen.frame().digest == digests.back());
    }
    screen.click("transport.back");
    EXPECT(screen.frame().event == 0);
    EXPECT(screen.frame().digest == digests.front());
    EXPECT(screen.frame().time_us == 0);
  }

  TEST_CASE("step back goes back from any time between two events") {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    screen.app().set_playing(false);
    screen.draw(2);
    for (std::int64_t time_us = 1'001; time_us < 400'000; time_us += 7'000) {
      CAPTURE(time_us);
      screen.app().workbench().timeline().seek_time(time_us);
      screen.click("transport.back");
      EXPECT(screen.frame().time_us < time_us);
    }
  }

  TEST_CASE("acting in the past makes a branch, and the old future stays available") {
    ClusterUnderPointer cluster;
    const std::uint64_t end = cluster.frame().event;
    const std::uint64_t digest = cluster.frame().digest;
    for (int i = 0; i < 5; ++i) cluster.click("transport.back");
    cluster.click(member_name(cluster.leader()), ImGuiMouseButton_Right);
    cluster.click("menu.crash");
    REQUIRE(cluster.frame().branches.size() == 2);
    EXPECT(cluster.frame().branch == 1);
    EXPECT(cluster.view("notice").find("New branch") == 0);
    cluster.click("branches");
    cluster.click("branch.0");
    EXPECT(cluster.frame().branch == 0);
    cluster.click("transport.end");
    EXPECT(cluster.frame().event == end);
    EXPECT(cluster.frame().digest == digest);
  }

  TEST_CASE("undo goes to just before the last act") {
    ClusterUnderPointer cluster;
    const std::uint64_t digest = cluster.frame().digest;
    cluster.click("client");
    EXPECT(cluster.frame().digest != digest);
    cluster.click("transport.undo");
    EXPECT(cluster.frame().digest == digest);
    EXPECT(cluster.frame().requests.empty());
  }

  TEST_CASE("the timeline: a click goes there, a drag scrubs, the wheel steps") {
    ClusterUnderPointer cluster;
    const Rect line = cluster.region("timeline");
    cluster.click_at({line.x + line.w * 0.3F, line.center().y});
    const std::int64_t there = cluster.frame().time_us;
    EXPECT(there > 100'000);
    EXPECT(there < 700'000);
    cluster.drag({{line.x + line.w * 0.3F, line.center().y}, {line.x + 14, line.center().y}});
    EXPECT(cluster.frame().time_us < 20'000);
    const std::uint64_t event = cluster.frame().event;
    cluster.wheel(-1);
    EXPECT(cluster.frame().event == event + 1);
    cluster.wheel(1);
    EXPECT(cluster.frame().event == event);
    EXPECT(cluster.frame().branches.size() == 1);
  }

  TEST_CASE("a line of the story goes to its moment") {
    ClusterUnderPointer cluster;
    const lab::StoryLine last = cluster.frame().story.back();
    cluster.click("story." + std::to_string(cluster.frame().story.size() - 1));
    EXPECT(cluster.frame().event == last.event);
    EXPECT(cluster.frame().time_us == last.time_us);
  }

  TEST_CASE("a message can be looked at") {
    ClusterUnderPointer cluster;
    while (cluster.frame().messages.empty()) cluster.click("transport.step");
    const MessageView& message = cluster.frame().messages.front();
    const std::string name = "message." + std::to_string(message.id);
    // Half way, where it does not overlap a member.
    cluster.app().seek((message.sent_us + message.deliver_us) / 2);
    cluster.draw(60);
    REQUIRE(cluster.has(name));
    cluster.click(name);
    EXPECT(cluster.view("message") == name.substr(8));
  }

  TEST_CASE("narrow, a member is shown under its tab and can be acted on") {
    ClusterUnderPointer cluster({390, 664});
    cluster.click("member.3");
    EXPECT(cluster.view("selected") == "3");
    EXPECT(cluster.has("offer.crash"));
    cluster.select_server(3);
    cluster.click("tab.member");
    cluster.click("act.crash");
    EXPECT(cluster.member(NodeId(3)).process == Process::Crashed);
  }

  TEST_CASE("a double click is one click: its second half does not undo the first") {
    ClusterUnderPointer cluster;
    const auto twice = [&](const std::string& name) {
      cluster.click(name);
      cluster.press();
      cluster.release();
    };
    const NodeId one = cluster.follower();
    cluster.select_server(one.value());
    twice("act.crash");
    EXPECT(cluster.member(one).process == Process::Crashed);
    twice("act.restart");
    EXPECT(cluster.member(one).process == Process::Running);
    const std::size_t before = cut_links(cluster.frame());
    twice("link.1.2");
    EXPECT(cut_links(cluster.frame()) == before + 1);
    // Two separate clicks both count.
    cluster.click("link.1.2");
    EXPECT(cut_links(cluster.frame()) == before);
    // Quick clicks to step on all count.
    const std::uint64_t event = cluster.frame().event;
    for (int i = 0; i < 2; ++i) cluster.click("transport.step");
    const std::uint64_t second = cluster.frame().event;
    cluster.app().steer(cmd::SeekEvent{event});
    cluster.draw(2);
    twice("transport.step");
    EXPECT(second >= event + 2);
    EXPECT(cluster.frame().event == second);
  }

  TEST_CASE("a double click on a card does not skip the next card") {
    Screen screen;
    REQUIRE(screen.app().open("leader_crash").ok());
    screen.app().set_playing(true);
    const auto card = [&] { return screen.app().view_json().find("\"card\"") != std::string::npos; };
    for (int i = 0; i < 5000 && !card(); ++i) screen.draw(1, 0.05);
    REQUIRE(card());
    screen.click("card.next");
    EXPECT(screen.view("playing") == "true");
    screen.press();
    screen.release();
    EXPECT(screen.view("playing") == "true");
  }

  TEST_CASE("impossible acts are refused with a reason") {
    ClusterUnderPointer cluster;
    cluster.click("member.2");
    cluster.key(ImGuiKey_R);
    EXPECT(cluster.view("notice") == "No effect (restart): S2 is not crashed.");
    EXPECT(cluster.has("notice"));
  }
}

}  // namespace raftarium::viz
