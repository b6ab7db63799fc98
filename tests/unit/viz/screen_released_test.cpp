// A device's store and links, as the second and third release wrote them (tests/released), still open.

#include <fstream>
#include <map>

#include <nlohmann/json.hpp>

#include "base/encoding.h"
#include "screen.h"
#include "support/test.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

using Texts = std::map<std::string, std::string>;

Texts released(const std::string& file) {
  std::ifstream stream(RAFTARIUM_RELEASED "/second/" + file);
  return nlohmann::json::parse(stream).get<Texts>();
}

nlohmann::json third(const std::string& file) {
  std::ifstream stream(RAFTARIUM_RELEASED "/third/" + file);
  return nlohmann::json::parse(stream);
}

constexpr double kNoTimeS = 1e-9;  // Dear ImGui refuses 0

// Draws until the screen has arrived, without letting time run.
void expect_run(Screen& screen, const nlohmann::json& then) {
  screen.draw(3, kNoTimeS);
  while (screen.app().seeking()) screen.draw(1, kNoTimeS);
  EXPECT(screen.frame().time_us == then["time_us"].get<std::int64_t>());
  EXPECT(base::hex(screen.frame().digest) == then["digest"].get<std::string>());
}

Host device_with(Texts& kept, std::string& saved) {
  Host host;
  host.keep = [&kept](const std::string& name, const std::string& text) { kept[name] = text; };
  host.kept = [&kept](const std::string& name) { return kept[name]; };
  host.save = [&saved](const std::string& name, const std::string& text) {
    saved = text;
    return base::Result<std::string>(name);
  };
  return host;
}

}  // namespace

TEST_CASE("sessions and work that the second release has kept open whole") {
  Texts kept = released("device.json");
  std::string saved;
  Screen screen({1280, 800}, device_with(kept, saved));
  const auto resume = [&](const std::string& name) {
    for (std::size_t place = 1; place <= SessionStore::kPlaces; ++place) {
      if (kept["session " + std::to_string(place)].find('"' + name + '"') == std::string::npos) continue;
      REQUIRE(screen.app().resume(place));
      screen.draw(3);
      EXPECT(screen.app().notice() == "");
      return;
    }
    FAIL("no session of ", name);
  };
  resume("first_election");
  EXPECT(screen.frame().branches.size() == 2);
  EXPECT(find_member(screen.frame(), raft::NodeId(2))->process == Process::Crashed);
  resume("first_steps");
  EXPECT(screen.view("card").find("3 of 7") != std::string::npos);
  resume("split_vote");
  EXPECT(screen.app().is_led());
  EXPECT(find_member(screen.frame(), raft::NodeId(1))->status.hard_state.term == raft::Term(1));

  screen.app().steer({Steering::Kind::HandIn, 0, ""});
  screen.draw(3);
  const auto hand_in = classroom::read_hand_in("saved", saved);
  REQUIRE(hand_in.ok());
  EXPECT(hand_in->student == "ada@example.org");
  EXPECT(hand_in->submissions.front().exercise == "longest_log");
}

TEST_CASE("links with contents that the second release has made open on the screen") {
  const Texts links = released("links.json");
  for (const auto& each : Texts{{"session", "S2"},
                                {"own_tasks", "cut_in_half"},
                                {"set", "Week 3"},
                                {"hand_in", "ada@example.org"}}) {
    CAPTURE(each.first);
    Screen screen;
    REQUIRE(screen.app().open_link("https://example.org/" + links.at(each.first)).ok());
    screen.draw(3);
    std::string all = screen.app().view_json();
    for (const NotedText& text : screen.written()) all += text.text;
    EXPECT(all.find(each.second) != std::string::npos);
  }
}

TEST_CASE("links of the third release open the same run, and so do the links that are shared from there") {
  const nlohmann::json links = third("links.json");
  for (const char* name :
       {"moment", "moment_with_view", "moment_in_figure_8", "start", "session", "file"}) {
    CAPTURE(name);
    std::string link = "https://example.org/" + links[name]["link"].get<std::string>();
    Host host;
    host.share = [&link](const std::string& shared) { link = shared; };
    for (int round = 0; round < 2; ++round) {
      CAPTURE(link);
      Screen screen({1280, 800}, host);
      REQUIRE(screen.app().open_link(link).ok());
      expect_run(screen, links[name]);
      EXPECT(screen.app().notice() == "");
      screen.app().steer({Steering::Kind::Share, 0, ""});
      screen.draw(1, kNoTimeS);
    }
  }
}

TEST_CASE("a teacher's own lesson from the third release plays the scenario that it was written for") {
  const nlohmann::json then = third("links.json")["own_lesson"];
  Screen screen;
  REQUIRE(screen.app().open_link(then["link"].get<std::string>()).ok());
  screen.draw(3);
  screen.click("card.next");
  screen.play_on();
  expect_run(screen, then);
}

TEST_CASE("links of the third release to tasks and to a submission open") {
  const nlohmann::json links = third("links.json");
  for (const auto& each : Texts{{"lesson", "elections"},
                                {"exercise", "missing_write"},
                                {"own_exercise", "first_leader"},
                                {"set", "Week 4"},
                                {"hand_in", "cy@example.org"}}) {
    CAPTURE(each.first);
    Screen screen;
    REQUIRE(screen.app().open_link(links[each.first]["link"].get<std::string>()).ok());
    screen.draw(3);
    if (each.first == "set") screen.key(ImGuiKey_G);  // the link opens a lesson; the gallery shows its set
    std::string all = screen.app().view_json();
    for (const NotedText& text : screen.written()) all += text.text;
    EXPECT(all.find(each.second) != std::string::npos);
  }
}

TEST_CASE("sessions of the third release reopen the same run, also in lessons and exercises") {
  std::size_t place = 0;
  for (const nlohmann::json& then : third("sessions.json")) {
    CAPTURE(then.dump());
    Texts kept = third("device.json").get<Texts>();
    std::string saved;
    Screen screen({1280, 800}, device_with(kept, saved));
    REQUIRE(screen.app().resume(++place));
    expect_run(screen, then);
    EXPECT(screen.app().notice() == "");
    EXPECT(screen.app().is_led() == then["led"].get<bool>());
    EXPECT(screen.frame().branches.size() == then["branches"].get<std::size_t>());
  }
  EXPECT(place == 9);
}

TEST_CASE("names and new links open today's content without loading the former copies") {
  std::string link;
  int loads = 0;
  Host host;
  host.share = [&link](const std::string& shared) { link = shared; };
  host.former_copies = [&loads] { return ++loads, std::string(); };
  Screen screen({1280, 800}, host);
  for (const char* query : {"?lesson=first_steps", "?exercise=split_vote", "?scenario=split_brain&paused"})
    REQUIRE(screen.app().open_link(query).ok());
  screen.app().steer({Steering::Kind::Share, 0, ""});
  screen.draw(1, kNoTimeS);
  EXPECT(link.starts_with("?scenario=split_brain&v=" + std::to_string(sim::kNewestVersion) + "&t="));
  REQUIRE(screen.app().open_link(link).ok());
  EXPECT(loads == 0);
}

}  // namespace raftarium::viz
