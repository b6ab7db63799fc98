// The command palette: lines for the selection come first, none is there twice, and the beginnings of words find
// them.

#include "viz/actions/palette.h"

#include <algorithm>
#include <set>

#include "sample_frame.h"
#include "support/test.h"
#include "viz/actions/search_results.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

Chrome chrome() {
  Chrome chrome;
  const auto scenario = ScenarioInfo::Kind::Scenario;
  chrome.scenarios = {{scenario, "split_brain", "Split brain", ""},
                      {scenario, "first_election", "First election", ""}};
  for (ScenarioInfo& info : chrome.scenarios)
    info.group = text::kYours;  // the search has the built-in ones
  return chrome;
}

Selection with(std::uint64_t member) {
  Selection selection;
  if (member != 0) selection.select(raft::NodeId(member));
  return selection;
}

struct Heard : CommandSink {
  std::vector<sim::Command> acts;
  std::vector<Steering> steered;
  void act(sim::Command command) override { acts.push_back(std::move(command)); }
  void steer(Steering steering) override { steered.push_back(std::move(steering)); }
};

}  // namespace

TEST_SUITE("palette") {
  TEST_CASE("names are unique, labels are words") {
    for (const std::uint64_t member : {0, 1, 2}) {
      std::set<std::string> names;
      for (const PaletteLine& line : palette_lines(sample_frame(), chrome(), with(member))) {
        EXPECT_MESSAGE(names.insert(line.name).second, line.name);
        EXPECT_FALSE(line.label.empty());
      }
      for (const char* name : {"put", "heal_all", "play", "step", "back", "undo", "theme", "sequence",
                               "select.5", "open.split_brain", "stop.two_leaders"}) {
        EXPECT_MESSAGE(names.count(name) == 1, name);
      }
    }
  }

  TEST_CASE("acts on the selected member come first, with their keys") {
    const auto lines = palette_lines(sample_frame(), chrome(), with(1));
    EXPECT(lines[0].name == "crash");
    EXPECT(lines[0].label == "Crash S1");
    EXPECT(lines[0].key == "C");
    EXPECT(palette_lines(sample_frame(), chrome(), with(0))[0].name == "put");
  }

  TEST_CASE("a query that asks for a command gets it first, and a question about Raft does not") {
    Frame frame = sample_frame();
    for (MemberView& member : frame.members) member.process = Process::Running;
    const auto first = [&](const char* query, SearchPurpose purpose = SearchPurpose::Question) {
      return search_results(palette_lines(frame, chrome(), with(0)), query, purpose, chrome(), with(0))
          .all.at(0)
          .line.name;
    };
    EXPECT(first("how do i restart a server") == "how_to_restart");
    frame.members[2].process = Process::Crashed;
    for (const SearchPurpose purpose : {SearchPurpose::Question, SearchPurpose::Command}) {
      EXPECT(first("how do i restart a server", purpose) == "restart.3");
      EXPECT(first("step back", purpose) == "back");
      EXPECT(first("How can I step back?", purpose) == "back");
      EXPECT(first("change the speed", purpose) == "speeds");
    }
    EXPECT_FALSE(first("leader crash").starts_with("crash"));
    EXPECT_FALSE(first("step down").starts_with("step"));
    for (const char* query : {"how do i remove a server", "how do i stop an election",
                              "how do i restart a cluster without downtime"})
      EXPECT_MESSAGE(first(query).starts_with("answer."), std::string(query));
  }

  TEST_CASE("sharing is offered where it is possible") {
    Chrome can = chrome();
    can.can_share = true;
    const auto has = [](const std::vector<PaletteLine>& lines) {
      return std::any_of(lines.begin(), lines.end(),
                         [](const PaletteLine& a) { return a.name == "share"; });
    };
    EXPECT(has(palette_lines(sample_frame(), can, with(0))));
    EXPECT_FALSE(has(palette_lines(sample_frame(), chrome(), with(0))));
  }

  TEST_CASE("the beginnings of words find a line, in any order and case") {
    const auto all = palette_lines(sample_frame(), chrome(), with(1));
    const auto found = [&](const char* words) {
      return search_results(all, words, SearchPurpose::Command, chrome(), with(1)).all;
    };
    EXPECT(found("").size() == all.size());
    EXPECT(found("s1 CRA").at(0).line.name == "crash");
    EXPECT(found("rash").empty());
    EXPECT(found("crash the leader").at(0).line.name.starts_with("crash"));
    EXPECT(found("isolate s3").at(0).line.name == "isolate.3");
    EXPECT(found("open snapshot_catch_up").at(0).line.name == "open.snapshot_catch_up");
    EXPECT(found("open split brain").at(0).line.name == "open.split_brain");
    for (const char* title : {"first steps", "split brain", "figure 7", "split vote", "stale read"}) {
      std::set<std::string> names;  // a scenario has the name of a lesson or an exercise
      for (const auto& result : found(title))
        EXPECT_MESSAGE(names.insert(result.line.name).second, result.line.name);
    }
  }

  TEST_CASE("choosing a line carries it out") {
    const Frame frame = sample_frame();
    const auto all = palette_lines(frame, chrome(), with(1));
    const auto perform_named = [&](const std::string& name, Selection& selection, Heard& heard) {
      const auto found =
          std::find_if(all.begin(), all.end(), [&](const PaletteLine& a) { return a.name == name; });
      REQUIRE(found != all.end());
      perform(*found, frame, selection, heard);
    };
    Heard heard;
    Selection selection = with(1);
    perform_named("isolate", selection, heard);
    REQUIRE(heard.acts.size() == 1);
    EXPECT(sim::describe(heard.acts[0]) == "isolate S1");
    perform_named("link.1.2", selection, heard);
    EXPECT(sim::describe(heard.acts[1]) == "cut S1->S2");
    perform_named("link.1.3", selection, heard);
    EXPECT(sim::describe(heard.acts[2]) == "heal S1->S3");
    perform_named("select.4", selection, heard);
    EXPECT(selection.member == raft::NodeId(4));
    perform_named("tab.metrics", selection, heard);
    EXPECT(selection.tab == Tab::Metrics);
    perform_named("open.first_election", selection, heard);
    REQUIRE(heard.steered.size() == 1);
    EXPECT(std::holds_alternative<cmd::OpenScenario>(std::get<cmd::Opening>(heard.steered[0])));
    EXPECT(std::get<cmd::OpenScenario>(std::get<cmd::Opening>(heard.steered[0])).name == "first_election");
  }

  TEST_CASE("the palette can select the next message and link, as the keys do") {
    const Frame frame = sample_frame();
    REQUIRE(frame.messages.size() > 1);
    Selection selection = with(2);
    const auto perform_named = [&](const std::string& name) {
      Heard heard;
      const auto all = palette_lines(frame, chrome(), selection);
      const auto found =
          std::find_if(all.begin(), all.end(), [&](const PaletteLine& a) { return a.name == name; });
      REQUIRE_MESSAGE(found != all.end(), name);
      perform(*found, frame, selection, heard);
    };
    perform_named("message.last");
    EXPECT(selection.message == frame.messages.back().id);
    perform_named("message.next");
    EXPECT(selection.message == frame.messages.front().id);
    perform_named("link.next");
    EXPECT(selection.link == LinkId{raft::NodeId(2), raft::NodeId(1)});
    EXPECT(selection.message == 0);
    perform_named("link.last");
    EXPECT(selection.link == LinkId{raft::NodeId(1), raft::NodeId(5)});
    perform_named("show");
    EXPECT(selection.stage.wanted == Subject{{}, selection.link, 0});
    perform_named("menu");
    EXPECT(selection.menu.wanted);
    perform_named("arrange");
    EXPECT(selection.stage.arranging);
  }
}

}  // namespace raftarium::viz
