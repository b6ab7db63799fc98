// Timelines that are too long to be played again at each Undo, and those that reach the end of their hour.

#include <string>
#include <utility>
#include <vector>

#include "base/prng.h"
#include "base/text.h"
#include "lab/timeline/timeline.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

using Act = sim::Command::Kind;

Timeline timeline_of_an_hour(const std::string& keys) {
  return Timeline(
      parse_scenario("s.json", R"({"raftarium": 8, "title": "T", "duration": "60m", )" + keys + "}")
          .value());
}

// All that the screen can show of a timeline's position.
std::string shown_by(const Timeline& timeline) {
  std::string text =
      base::text(timeline.digest(), ' ', timeline.now_us(), ' ', timeline.event_count(), '\n');
  for (const BranchView& view : timeline.branches())
    text += base::text(view.id, ' ', view.parent, ' ', view.name, '\n');
  for (const Mark& mark : timeline.marks()) {
    if (mark.event <= timeline.event_count()) text += base::text(mark.event, ' ', mark.text, '\n');
  }
  for (const StoryLine& line : timeline.story(50)) text += base::text(line.time_us, ' ', line.what, '\n');
  for (const TracedMessage& message : timeline.messages(50))
    text += base::text(message.id, ' ', message.ended_event, '\n');
  for (const LeaderTerm& term : timeline.history().until(timeline.event_count()).leaders)
    text += base::text(term.from_event, ' ', term.until_event, '\n');
  return text + to_json(timeline.script(), false);
}

TEST_CASE("a long timeline returns to any state as if it had played it from the start") {
  Timeline timeline = timeline_of_an_hour(R"("cluster": {"members": 5, "tick": "5ms"})");
  while (timeline.world().steps() < 200'000) timeline.run_until(timeline.now_us() + 1'000'000);
  std::vector<std::pair<TimelineState, std::string>> states;
  base::Prng prng(7);
  for (int round = 0; round < 60; ++round) {
    INFO("round ", round);
    states.emplace_back(timeline.state(), shown_by(timeline));
    if (prng.below(3) == 0) {
      const auto& [state, shown] = states[prng.below(static_cast<std::uint32_t>(states.size()))];
      timeline.revert(state).finish();
      REQUIRE(shown_by(timeline) == shown);
      continue;
    }
    if (prng.below(3) == 0) timeline.seek_time(timeline.now_us() - prng.between(0, 300'000));
    const raft::NodeId node(1 + prng.below(5));
    const bool runs = timeline.world().process(node) == sim::ProcessState::Running;
    REQUIRE(timeline.act({.kind = runs ? Act::Crash : Act::Restart, .node = node}).ok());
    timeline.run_until(timeline.now_us() + prng.between(0, 1'500'000));
  }
  Timeline again(timeline.original());
  again.revert(timeline.state()).finish();
  EXPECT(shown_by(again) == shown_by(timeline));
}

TEST_CASE("branches and copies share their past, and none sees what another adds") {
  Timeline timeline = timeline_of_an_hour(
      R"("actions": [{"at": "1s", "do": "load", "key": "k", "count": 500, "clients": 1, "every": "10ms"}])");
  timeline.run_until(8'000'000);
  const std::string before = shown_by(timeline);
  const StoryLine* first_line = &timeline.story(SIZE_MAX).front();
  Timeline copy = timeline.copy();
  EXPECT(shown_by(copy) == before);
  for (const sim::TimeUs time_us : {7'999'000, 7'000'000, 5'000'001}) {
    copy.seek_time(time_us);
    REQUIRE(copy.act({.kind = Act::Isolate, .node = copy.world().leader()}).ok());
    copy.run_until(time_us + 1'000'000);
    EXPECT(&copy.story(SIZE_MAX).front() == first_line);
    Timeline alone(copy.recording(false));
    alone.run_until(copy.now_us());
    const auto ends_of = [](const Timeline& run) {
      std::string ends;
      for (const TracedMessage& message : run.messages(SIZE_MAX))
        ends += base::text(message.ended_event, message.lost ? '-' : '+');
      return ends;
    };
    EXPECT(
        (ends_of(copy) == ends_of(alone) && copy.story(SIZE_MAX).size() == alone.story(SIZE_MAX).size()));
  }
  EXPECT(shown_by(timeline) == before);
}

TEST_CASE("a timeline takes only actions that it can store") {
  Timeline timeline = timeline_of_an_hour(R"("cluster": {"members": 1, "tick": "1s"})");
  timeline.run_until(kMaxDurationUs);
  REQUIRE(timeline.act({.kind = Act::Crash, .node = raft::NodeId(1)}).ok());
  timeline.run_until(kMaxDurationUs + 1);
  EXPECT(timeline.act({.kind = Act::Restart, .node = raft::NodeId(1)})
             .error()
             .message.starts_with("A run can be saved only up to one hour"));
  EXPECT(timeline.kept().all.front().acts == timeline.journal());
  EXPECT(timeline.script().actions.size() == 1);
}

}  // namespace
}  // namespace raftarium::lab
