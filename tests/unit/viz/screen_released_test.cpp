// A device's store and links, as the second release wrote them (tests/released/second), still open.

#include <fstream>
#include <map>

#include <nlohmann/json.hpp>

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

Host device_with(Texts& kept, std::string& saved) {
  Host host;
  host.former_exercises = classroom::former_exercises;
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

}  // namespace raftarium::viz
