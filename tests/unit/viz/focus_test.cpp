// The choice of the focus from plain events, and the focus_timer with the automatic speed, without a screen.

#include "viz/frame/marks/focus.h"

#include <algorithm>

#include "classroom/catalog/library.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/actions/library.h"
#include "viz/actions/playback.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/caption.h"
#include "viz/screen/timeline_source.h"

namespace raftarium::viz {
namespace {

struct PickedEvents : FocusPicker {
  PickedEvents() : FocusPicker(150'000) {}

  lab::Topic take(lab::Topic topic, std::int64_t time_ms, std::uint64_t server, std::uint64_t term = 1) {
    Focus event{topic, 0, ++events, time_ms * 1000, raft::NodeId(server), ServerSet().set(server)};
    event.first_term = event.term = raft::Term(term);
    event.what = "event " + std::to_string(events);
    add(event);
    return focus().topic;
  }
  std::uint64_t events = 0;
};

// Plays as the laboratory does, and notes each headline with its first reason.
struct WatchedRun {
  explicit WatchedRun(const std::string& actions, int speed = kAutoSpeed) {
    source.open(lab::Timeline(*lab::parse_scenario(
        "watched.json",
        R"({"raftarium": 8, "title": "T", "seed": 1, "duration": "60s", "cluster": {"members": 5,
        "dialect": "paper", "latency_min": "10ms", "latency_mean": "3ms"},
        "actions": [{"at": "10ms", "do": "timeout", "node": "S1"})" +
            actions + "]}")));
    playback.set_speed(speed);
  }

  const Frame& draw() {
    picture_memory::begin();
    lab::Timeline& timeline = source.timeline();
    timeline.run_until(timeline.now_us() + playback.advance(1.0 / 30, &timeline, 0, source.focus_timer()));
    const Frame& frame = source.frame({{}, {}, false, false, false, {}, false, playback.clock()});
    const Caption caption = caption_for(frame, nullptr, true);
    if (captions.empty() || !captions.back().starts_with(std::string_view(caption.what)))
      captions.push_back(kept(caption.what + " " + caption.why));
    return frame;
  }
  // Returns the real seconds that it takes.
  double play_until(const std::string& words) {
    int frames = 0;
    for (; captions.empty() || !captions.back().contains(words); ++frames) {
      REQUIRE_MESSAGE(frames < 30 * 60, "no caption says ", words, "; the last one: ", captions.back());
      draw();
    }
    return frames / 30.0;
  }

  TimelineSource source;
  Playback playback;
  std::vector<std::string> captions{""};
};

}  // namespace

TEST_SUITE("focus") {
  using lab::Topic;

  TEST_CASE("a server's third election in a row becomes a summary, which keeps its caption") {
    PickedEvents picked;
    EXPECT(picked.take(Topic::Election, 200, 3, 4) == Topic::Election);
    EXPECT(picked.take(Topic::Election, 400, 3, 5) == Topic::Election);
    EXPECT(picked.take(Topic::Election, 600, 3, 6) == Topic::Campaigns);
    const std::uint64_t serial = picked.focus().serial;
    picked.take(Topic::Election, 800, 3, 7);
    EXPECT(picked.focus().serial == serial);
    EXPECT(picked.focus().first_term == raft::Term(4));

    // Another server's first election is news, and the summary does not interrupt it.
    EXPECT(picked.take(Topic::Election, 900, 2, 2) == Topic::Election);
    EXPECT(picked.take(Topic::Election, 910, 3, 8) == Topic::Election);
    EXPECT(picked.take(Topic::Leader, 940, 2, 2) == Topic::Leader);
    EXPECT(picked.take(Topic::Election, 1100, 3, 9) == Topic::Campaigns);
    EXPECT(picked.focus().first_term == raft::Term(4));
  }

  TEST_CASE("an election that cannot be won does not interrupt one that can") {
    PickedEvents picked;
    picked.take(Topic::Election, 200, 3, 2);
    Focus futile{Topic::Election, 0, 9, 210'000, raft::NodeId(1)};
    futile.is_futile = true;
    picked.add(futile);
    EXPECT(picked.focus().server == raft::NodeId(3));
  }

  TEST_CASE("a commit is shown at the reply that makes the majority") {
    WatchedRun run(R"(, {"at": "200ms", "do": "put", "through": "S1", "key": "x", "value": "1"})");
    run.play_until("S1 commits x=1 at index 1. 3 of 5 copies were enough");
    const std::int64_t time_us = run.draw().time_us;
    for (int frame = 0; frame < 25; ++frame) EXPECT(run.draw().time_us == time_us);
    EXPECT(run.draw().focus->decision->tally.yes.count() == 3);
  }

  TEST_CASE("after a partition, the step-down and the overwrite are each told, and the lost entry stays") {
    WatchedRun run(R"(, {"at": "200ms", "do": "isolate", "node": "S1"},
        {"at": "210ms", "do": "put", "through": "S1", "key": "x", "value": "1"},
        {"at": "220ms", "do": "timeout", "node": "S2"},
        {"at": "300ms", "do": "put", "through": "S2", "key": "x", "value": "2"}, {"at": "400ms", "do": "heal_all"})");
    run.play_until("a majority. S1 has not heard of it");
    run.play_until("S1 steps down");
    run.play_until("S1's log is overwritten from index 1 on.");
    for (int frame = 0; frame < 30 * 5; ++frame) REQUIRE(run.draw().members[0].past.is_fresh);
  }

  TEST_CASE("the summary of a load is still true when the load has ended") {
    WatchedRun run(R"(, {"at": "200ms", "do": "load", "key": "k", "clients": 5, "count": 20})");
    run.play_until("Clients have sent ");
    for (int frame = 0; frame < 30 * 30; ++frame) run.draw();
    const Caption last = caption_for(run.draw(), nullptr, true);
    EXPECT(kept(last.what + " " + last.why).starts_with("Clients have sent 20 requests. 0 waiting."));
  }

  TEST_CASE("an isolated server starts about one election a second, and the caption has its term") {
    WatchedRun run(R"(, {"at": "200ms", "do": "isolate", "node": "S3"})");
    run.play_until("S3 keeps starting elections: terms 2 to 4.");
    EXPECT(run.play_until("terms 2 to 19.") >= 15);
  }

  TEST_CASE("at a fixed speed, a turning point stays until it can have been read, and says when it was") {
    WatchedRun run(R"(, {"at": "100ms", "do": "put", "through": "S1", "key": "x", "value": "1"})", 9);
    run.play_until("S1 wins term 1 ");
    for (int frame = 0; frame < 30 * 2; ++frame) run.draw();
    EXPECT(run.captions.back().starts_with("S1 wins term 1 "));
    EXPECT(kept(caption_for(run.draw(), nullptr, true).when).ends_with(" s ago"));
    run.play_until("The client's write x=1 is acknowledged.");
  }

  TEST_CASE("a built-in scenario reaches its first card within five seconds") {
    Screen screen;
    for (const ScenarioInfo& info : test::some_of(library())) {
      if (info.kind != ScenarioInfo::Kind::Scenario || info.name == "new_cluster") continue;
      CAPTURE(info.name);
      REQUIRE(screen.app().open(info.name).ok());
      if (screen.app().workbench().timeline().scenario().moments.empty()) continue;
      screen.draw(20, Screen::kLongPictureS);
      EXPECT(screen.app().workbench().chrome().card.has_value());
      EXPECT(screen.view("playing") == "false");
    }
  }
}

}  // namespace raftarium::viz
