// Named moments: in a file, in a run and on a timeline.

#include "lab/timeline/moments.h"

#include <string>
#include <tuple>
#include <vector>

#include "lab/scenario/link.h"
#include "lab/timeline/play.h"
#include "lab/timeline/replay_settings.h"
#include "lab/timeline/timeline.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

// Three members, which soon elect a leader. `moments` has no brackets.
std::string file_with_moments(const std::string& moments, const std::string& actions = "") {
  return R"({"raftarium": 1, "title": "T", "seed": 9, "duration_ms": 3000, "cluster": {"members": 3}, "actions": [)" +
         actions + R"(], "moments": [)" + moments + "]}";
}

Scenario with_moments(const std::string& moments, const std::string& actions = "") {
  auto parsed = parse_scenario("s.json", file_with_moments(moments, actions));
  REQUIRE_MESSAGE(parsed.ok(), parsed.error().message);
  return std::move(*parsed);
}

std::string mistake_in_moment(const std::string& moment) {
  const auto parsed = parse_scenario("s.json", file_with_moments(moment));
  return parsed ? "" : parsed.error().message;
}

const char* const kThree = R"(
    {"when": {"leader_elected": {}}, "name": "A leader", "say": "Who?"},
    {"when": {"leader_elected": {}}, "after_ms": 100, "name": "Later", "say": "Well?"},
    {"at_ms": 5, "name": "Soon", "say": "Look."})";

TEST_CASE("moments are read, written back, and kept in links") {
  const Scenario scenario = with_moments(kThree);
  REQUIRE(scenario.moments.size() == 3);
  EXPECT(scenario.moments[0].name == "A leader");
  EXPECT(scenario.moments[0].say == "Who?");
  EXPECT(scenario.moments[0].when->kind == Trigger::Kind::LeaderElected);
  EXPECT(scenario.moments[1].at_us == 100'000);
  EXPECT(scenario.moments[2].at_us == 5000);
  EXPECT_FALSE(scenario.moments[2].when);
  const std::string json = to_json(scenario, false);
  const auto again = parse_scenario("again.json", json);
  REQUIRE_MESSAGE(again.ok(), again.error().message);
  EXPECT(to_json(*again, false) == json);
  const auto link = to_link(scenario);
  REQUIRE(link.ok());
  const auto linked = from_link(*link);
  REQUIRE(linked.ok());
  EXPECT(to_json(*linked, false) == json);
}

TEST_CASE("errors in a moment are reported with line, column and path") {
  EXPECT(mistake_in_moment(R"({"at_ms": 5, "name": "", "say": "S"})").contains("moments[0].name: "));
  EXPECT(mistake_in_moment(R"({"at_ms": 5, "name": "N"})").contains("say"));
  EXPECT(mistake_in_moment(R"({"name": "N", "say": "S"})")
             .contains("the field \"at\" is missing (or \"when\")"));
  EXPECT(mistake_in_moment(R"({"at_ms": 3001, "name": "N", "say": "S"})")
             .contains("moments[0].at_ms: expected a moment within"));
  EXPECT(mistake_in_moment(R"({"at_ms": 1, "when": "leaders == 1", "name": "N", "say": "S"})")
             .contains("exclude each other"));
  EXPECT(mistake_in_moment(R"({"when": "leader == 1", "name": "N", "say": "S"})").find("s.json:1:") == 0);
  EXPECT(mistake_in_moment(R"({"at_ms": 5, "nam": "N", "say": "S"})").contains("did you mean \"name\"?"));
  EXPECT(mistake_in_moment(R"({"at_ms": 5, "name": "N", "say": ")" + std::string(401, 's') + "\"}")
             .contains("400"));
}

TEST_CASE("moments do not change the run") {
  const Played without = play(with_moments(""), {});
  const Played with = play(with_moments(kThree), {});
  EXPECT(with.digest == without.digest);
  EXPECT(with.events == without.events);
  EXPECT(with.ok);
}

TEST_CASE("moments appear in the story with their times") {
  std::vector<StoryLine> story;
  const Played played = play(with_moments(kThree), [&](const StoryLine& line) { story.push_back(line); });
  std::string told;
  sim::TimeUs elected_us = 0;
  for (std::size_t i = 0; i < story.size(); ++i) {
    if (i > 0) EXPECT(story[i].time_us >= story[i - 1].time_us);
    if (story[i].what.starts_with("**")) told += story[i].what + ' ' + story[i].why + '\n';
    if (story[i].what.contains(" wins term 1")) elected_us = story[i].time_us;
  }
  EXPECT(told == "** Soon ** Look.\n** A leader ** Who?\n** Later ** Well?\n");
  REQUIRE(played.moments.size() == 3);
  EXPECT(played.moments[0].name == "A leader");
  EXPECT(played.moments[0].came->time_us == elected_us);
  EXPECT(played.moments[0].came->event > 0);
  EXPECT(played.moments[1].came->time_us == elected_us + 100'000);
  EXPECT(played.moments[2].came->time_us == 5000);
}

TEST_CASE("a moment that never comes fails the scenario, with the reason") {
  const Played played = play(with_moments(R"(
      {"when": {"crashed": {"nth": 2}}, "name": "Two down", "say": "S"},
      {"when": {"crashed": {}}, "after_ms": 2500, "name": "Too late", "say": "S"},
      {"at_ms": 3000, "name": "The end", "say": "S"})",
                                          R"({"at_ms": 1000, "do": "crash", "node": "leader"})"),
                             {});
  EXPECT_FALSE(played.ok);
  REQUIRE(played.moments.size() == 3);
  EXPECT(played.moments[0].why == "its trigger fired 1 times out of 2");
  EXPECT(played.moments[1].why == "it is due after the end at 3.000 s");
  EXPECT(played.moments[2].came.has_value());
  REQUIRE(played.verdicts.size() == 1);
  EXPECT(
      played.verdicts[0].why ==
      "\"Two down\": its trigger fired 1 times out of 2; \"Too late\": it is due after the end at 3.000 s");
}

// Plays like the screen: in spans of 10 ms, up to the next moment or `until_us`.
std::string play_to_a_moment(Timeline& timeline, sim::TimeUs until_us) {
  while (timeline.now_us() < until_us) {
    const Instant before = timeline.instant();
    timeline.run_until(timeline.now_us() + 10'000);
    if (const auto moment = timeline.moment_since(before)) {
      timeline.seek_moment(*moment);
      return timeline.scenario().moments[moment->number].name;
    }
  }
  return "none";
}

std::size_t moments_past(const Timeline& timeline) {
  std::size_t count = 0;
  for (const MomentPlace& moment : timeline.moments()) count += moment.has_come(timeline.instant()) ? 1 : 0;
  return count;
}

TEST_CASE("playing stops at each moment, and again after a step back") {
  Timeline timeline(with_moments(kThree));
  for (int times = 0; times < 2; ++times) {
    EXPECT(moments_past(timeline) == 0);
    EXPECT(play_to_a_moment(timeline, 3'000'000) == "Soon");
    EXPECT(timeline.now_us() == 5000);
    EXPECT(play_to_a_moment(timeline, 3'000'000) == "A leader");
    EXPECT(moments_past(timeline) == 2);
    EXPECT(timeline.world().events().front().time_us == timeline.now_us());
    EXPECT(play_to_a_moment(timeline, 3'000'000) == "Later");
    EXPECT(play_to_a_moment(timeline, 3'000'000) == "none");
    EXPECT(moments_past(timeline) == 3);
    EXPECT(timeline.moments().size() == 3);
    timeline.seek_time(0);
  }
  // The same in steps of one event.
  std::string met;
  while (timeline.now_us() < 2'000'000) {
    const Instant before = timeline.instant();
    timeline.step_event();
    if (const auto moment = timeline.moment_since(before)) met += std::to_string(moment->number);
  }
  EXPECT(met == "201");
}

TEST_CASE("a moment may come at another time on another branch, or never") {
  Timeline timeline(with_moments(R"({"when": {"leader_elected": {}}, "name": "A leader", "say": "Who?"})"));
  EXPECT(play_to_a_moment(timeline, 3'000'000) == "A leader");
  const MomentPlace first = timeline.moments().front();
  timeline.seek_time(10'000);
  for (const raft::NodeId node : timeline.world().members()) {
    REQUIRE(timeline.act({.kind = sim::Command::Kind::Crash, .node = node}).ok());
  }
  EXPECT(timeline.moments().empty());
  EXPECT(play_to_a_moment(timeline, 3'000'000) == "none");
  timeline.switch_branch(0);
  REQUIRE(timeline.moments().size() == 1);
  EXPECT(timeline.moments().front().event == first.event);
}

TEST_CASE("a moment's text is outdated by an earlier action or an edit, unless it was written afterwards") {
  Timeline timeline(with_moments(R"({"at_ms": 500, "name": "Before", "say": "All run."},
                                    {"at_ms": 1500, "name": "After", "say": "All still run."})"));
  const auto outdated = [&] {
    std::string names;
    for (const MomentPlace& place : timeline.moments()) {
      if (timeline.is_outdated(place)) names += timeline.scenario().moments[place.number].name;
    }
    return names;
  };
  timeline.seek_time(500'000);
  EXPECT(outdated().empty());
  REQUIRE(timeline.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(1)}).ok());
  EXPECT(outdated() == "After");
  std::vector<NamedMoment> moments = timeline.scenario().moments;
  moments[1].say = "S1 is down.";
  timeline.annotate("T", "", moments);
  EXPECT(outdated().empty());
  Scenario edited = timeline.script();
  edited.actions.front().at_us = 100'000;
  timeline.revise(edited, "earlier");
  EXPECT(outdated() == "Before");
}

std::vector<std::tuple<std::size_t, sim::TimeUs, std::uint64_t>> places_in(const Timeline& timeline) {
  std::vector<std::tuple<std::size_t, sim::TimeUs, std::uint64_t>> places;
  for (const MomentPlace& place : timeline.moments())
    places.emplace_back(place.number, place.time_us, place.event);
  return places;
}

TEST_CASE(
    "edited moments have the places that a replay gives them, also after a seek, on a branch and after Undo") {
  const std::string crash = R"({"when": {"crashed": {}}, "name": "Crash", "say": "Down."})";
  const std::string soon = R"({"at_ms": 900, "name": "New", "say": "Now."})";
  const std::string before = std::string(kThree) + "," + crash;
  const auto play = [](Timeline& timeline) {
    timeline.seek_time(2'000'000);
    timeline.seek_time(1'000'000);
    REQUIRE(timeline.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(1)}).ok());
    timeline.seek_time(1'500'000);
  };
  const std::string added = soon + "," + before;
  const std::string reordered = crash + "," + crash + "," + kThree;
  for (const std::string& after :
       {added, crash, std::string(), reordered,
        std::string(
            R"({"when": {"leader_elected": {}}, "after_ms": 7, "name": "Other delay", "say": "So."})")}) {
    CAPTURE(after);
    Timeline edited(with_moments(before));
    Timeline replayed(with_moments(after));
    play(edited);
    play(replayed);
    const TimelineState state = edited.state();
    const auto old_places = places_in(edited);
    edited.annotate("T", "", replayed.scenario().moments);
    for (const BranchId branch : {1U, 0U, 1U}) {
      for (Timeline* timeline : {&edited, &replayed}) timeline->switch_branch(branch);
      EXPECT(places_in(edited) == places_in(replayed));
      for (const sim::TimeUs time_us : {1'000, 1'200'000, 2'500'000}) {
        for (Timeline* timeline : {&edited, &replayed}) timeline->seek_time(time_us);
        EXPECT(edited.digest() == replayed.digest());
        EXPECT(edited.run().moments().places().size() == replayed.run().moments().places().size());
        EXPECT(places_in(edited) == places_in(replayed));
      }
    }
    edited.revert(state).finish();
    EXPECT(places_in(edited) == old_places);
  }
}

TEST_CASE("a new moment at a time leaves what was recorded in place") {
  Timeline timeline(with_moments(kThree));
  timeline.seek_time(2'000'000);
  const Timeline before = timeline.copy();
  std::vector<NamedMoment> moments = timeline.scenario().moments;
  moments.push_back({1'000'000, std::nullopt, "New", "Now."});
  timeline.annotate("T", "", moments);
  EXPECT(timeline.moments().size() == 4);
  EXPECT(&timeline.story(SIZE_MAX)[0] == &before.story(SIZE_MAX)[0]);
}

TEST_CASE("a rewound timeline has no future, and goes on like a new one") {
  const Scenario scenario = with_moments(kThree, R"({"at_ms": 900, "do": "crash", "node": "leader"})");
  for (const sim::TimeUs end_us : {3'000'000, 200'000'000}) {
    Timeline played(scenario);
    played.seek_time(end_us);
    for (const sim::TimeUs time_us : {sim::TimeUs{0}, sim::TimeUs{900'000}, end_us - 50'000}) {
      CAPTURE(time_us);
      Timeline rewound = played.rewound(time_us);
      Timeline fresh(scenario);
      EXPECT(rewound.now_us() <= time_us);
      if (time_us > 900'000) EXPECT(rewound.now_us() > time_us / 2);
      for (Timeline* timeline : {&rewound, &fresh}) timeline->seek_time(time_us);
      EXPECT(rewound.plays_original());
      EXPECT(rewound.digest() == fresh.digest());
      EXPECT(rewound.branches() == fresh.branches());
      EXPECT(rewound.story(SIZE_MAX).size() == fresh.story(SIZE_MAX).size());
      EXPECT(rewound.messages(100).size() == fresh.messages(100).size());
      EXPECT(places_in(rewound) == places_in(fresh));
    }
  }
}

constexpr const char* kWarned = "The run was changed, so this may no longer be true: ";

// The description and the moments' texts, as the scenario's file has them, with "!" for the warning.
std::string saved_texts(const Scenario& saved) {
  const auto read = parse_scenario("saved.json", to_json(saved, false));
  REQUIRE_MESSAGE(read.ok(), read.error().message);
  const auto brief = [](const std::string& text) {
    return text.starts_with(kWarned) ? "!" + text.substr(std::string(kWarned).size()) : text;
  };
  std::string texts = brief(read->description);
  for (const NamedMoment& moment : read->moments) texts += " " + brief(moment.say);
  return texts;
}

Scenario with_early_and_late_texts() {
  Scenario scenario = with_moments(R"({"at_ms": 500, "name": "A", "say": "early"},
    {"when": {"leader_elected": {}}, "name": "B", "say": "elected"}, {"at_ms": 1500, "name": "C", "say": "late"},
    {"when": {"leader_elected": {"nth": 9}}, "name": "D", "say": "pending"})");
  scenario.description = "about";
  return scenario;
}

TEST_CASE("what is saved after an action by hand warns of the description and of the later moments") {
  Timeline timeline(with_early_and_late_texts());
  const std::string plain = "about early elected late pending";
  const std::string warned = "!about early elected !late !pending";
  timeline.seek_time(1'000'000);
  EXPECT(saved_texts(timeline.recording(false)) == plain);
  EXPECT(saved_texts(timeline.script_to_save()) == plain);
  REQUIRE(timeline.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(1)}).ok());
  timeline.run_until(2'000'000);
  EXPECT(saved_texts(timeline.recording(false)) == warned);
  EXPECT(saved_texts(timeline.script_to_save()) == warned);
  EXPECT(saved_texts(timeline.script()) == plain);
  EXPECT(saved_texts(timeline.root_to_save()) == plain);  // a session stores the action as one by hand
  std::string story;
  EXPECT(play(timeline.recording(false), [&](const StoryLine& line) { story += line.why; }).ok);
  EXPECT(story.contains(std::string(kWarned) + "late"));

  // The next reader's change adds no second warning.
  Timeline opened(timeline.recording(false));
  opened.seek_time(1'200'000);
  REQUIRE(opened.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(2)}).ok());
  EXPECT(saved_texts(opened.recording(false)) == warned);

  // A recording that ends before the action does not contain it.
  timeline.seek_time(900'000);
  EXPECT(saved_texts(timeline.recording(false)) == plain);
}

TEST_CASE("what is saved after an edit warns of all texts, except those that were written since") {
  Timeline timeline(with_early_and_late_texts());
  std::vector<NamedMoment> moments = timeline.scenario().moments;
  moments[2].say = "mine";
  timeline.annotate("T", "about", moments);
  EXPECT(saved_texts(timeline.root_to_save()) == "about early elected mine pending");
  Scenario edited = timeline.script();
  edited.cluster.seed = 10;
  timeline.rewrite(edited);
  for (const Scenario& saved :
       {timeline.root_to_save(), timeline.script_to_save(), timeline.recording(false)})
    EXPECT(saved_texts(saved) == "!about !early !elected mine !pending");
  // A stored session's other branches still know their texts as outdated.
  Timeline restored(timeline.root_to_save());
  edited.cluster.seed = 11;
  restored.revise(edited, "other");
  EXPECT(saved_texts(restored.recording(false)).starts_with("!about !early !elected "));
}

TEST_CASE("other settings leave the moments out, and warn of the description") {
  EXPECT(
      saved_texts(with_given_settings(with_early_and_late_texts(), {"", {"members=5"}}).value().scenario) ==
      "!about");
  EXPECT(saved_texts(with_linked_settings(with_early_and_late_texts(), "?with=members=5").value()) ==
         "!about");
}

TEST_CASE("a text of the greatest length can still be read with its warning") {
  Scenario scenario = with_early_and_late_texts();
  scenario.description = std::string(kMaxDescription, 'd');
  scenario.moments[2].say.clear();
  for (std::size_t i = 0; i < kMaxMomentText; ++i) scenario.moments[2].say += "ü";
  Timeline timeline(scenario);
  REQUIRE(timeline.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(1)}).ok());
  EXPECT(saved_texts(timeline.recording(false)).ends_with("üü… !pending"));
}

TEST_CASE("a saved session keeps its moments, but does not fail if they are missing") {
  Timeline timeline(with_moments(kThree));
  for (const raft::NodeId node : timeline.world().members()) {
    REQUIRE(timeline.act({.kind = sim::Command::Kind::Crash, .node = node}).ok());
  }
  timeline.run_until(1'000'000);
  const auto again = parse_scenario("again.json", to_json(timeline.recording(true), true));
  REQUIRE_MESSAGE(again.ok(), again.error().message);
  const Played played = play(*again, {});
  EXPECT(played.ok);
  REQUIRE(played.moments.size() == 3);
  EXPECT_FALSE(played.moments[0].came);
  EXPECT(played.moments[2].came);
}

}  // namespace
}  // namespace raftarium::lab
