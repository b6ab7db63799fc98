// What all frame sources promise, and the common screen over a recording.

#include <fstream>
#include <iterator>

#include "classroom/catalog/library.h"
#include "screen.h"
#include "support/test.h"
#include "unit/logs/cluster.h"
#include "viz/incident/incident.h"
#include "viz/incident/incident_source.h"
#include "viz/watch/recording_source.h"
#include "viz/watch/watch.h"

namespace raftarium::viz {
namespace {

check::Recording broken_recording() {
  std::ifstream file(RAFTARIUM_RECORDING, std::ios::binary);
  auto recording = check::parse_recording("run", std::string(std::istreambuf_iterator<char>(file), {}));
  REQUIRE(recording.ok());
  return std::move(*recording);
}

// Member a leads, and is then cut off from the others.
logs::Account partitioned_account() {
  std::vector<std::string> lines = logs::first_election("a");
  for (const char* member : {"b", "c"}) {
    lines.push_back(logs::at(9, member, R"("event":"peer_down","peer":"a","reason":"timeout")"));
    lines.push_back(logs::at(
        9, "a", R"("event":"peer_down","reason":"timeout","peer":")" + std::string(member) + "\""));
  }
  lines.push_back(logs::at(10.3, "b", R"("event":"candidate","term":2)"));
  lines.push_back(logs::at(10.31, "b", R"("event":"leader","term":2)"));
  for (const char* member : {"b", "c"}) {
    lines.push_back(logs::at(20, member, R"("event":"peer_up","peer":"a")"));
    lines.push_back(logs::at(20, "a", R"("event":"peer_up","peer":")" + std::string(member) + "\""));
  }
  return logs::account_of(lines);
}

void expect_navigable(FrameSource& source) {
  const auto event = [&] { return source.frame({}).event; };
  source.seek_end();
  const std::uint64_t end = event();
  source.seek_start();
  const std::uint64_t start = event();
  REQUIRE(start < end);

  source.step(Direction::Forward);
  const std::uint64_t first = event();
  EXPECT(first > start);
  source.step(Direction::Forward);
  EXPECT(event() > first);
  source.step(Direction::Back);
  EXPECT(event() == first);

  REQUIRE(source.step_to_mark(Direction::Forward, kNotable).ok());
  const std::uint64_t mark = event();
  const std::int64_t mark_us = source.frame({}).time_us;
  EXPECT(mark > first);
  source.seek_event(first);
  EXPECT(event() == first);
  source.seek_time(mark_us);
  EXPECT(source.frame({}).time_us == mark_us);

  // A frame stays as it is until it is asked for again, and is rebuilt only after a change.
  const Frame& frame = source.frame({});
  const std::uint64_t version = frame.version;
  EXPECT(source.frame({}).version == version);
  source.seek_start();
  EXPECT(frame.time_us == mark_us);
  EXPECT(source.frame({}).version != version);
}

sim::Command crash_of_first() {
  sim::Command crash;
  crash.kind = sim::Command::Kind::Crash;
  crash.node = raft::NodeId(1);
  return crash;
}

}  // namespace

TEST_SUITE("frame sources") {
  TEST_CASE("a timeline seeks, steps and acts") {
    TimelineSource source;
    source.open(lab::Timeline(classroom::built_in_scenario("first_election").value()));
    source.seek_time(2'000'000);
    expect_navigable(source);
    REQUIRE(source.act(crash_of_first()).ok());
    EXPECT(source.frame({}).members[0].process == Process::Crashed);
    EXPECT_FALSE(source.act(crash_of_first()).ok());
    source.step(Direction::Back);
    EXPECT(source.frame({}).members[0].process == Process::Running);
  }

  TEST_CASE("a recording seeks and steps, and says how to act") {
    RecordingSource source(std::make_unique<FinishedRun>(broken_recording()));
    expect_navigable(source);
    const base::Status acted = source.act(crash_of_first());
    REQUIRE_FALSE(acted.ok());
    EXPECT(acted.error().message.contains("--check"));
  }

  TEST_CASE("an incident seeks and steps, and says how to act") {
    IncidentSource source(prepare(partitioned_account()));
    expect_navigable(source);
    const base::Status acted = source.act(crash_of_first());
    REQUIRE_FALSE(acted.ok());
    EXPECT(acted.error().message.contains("Reproduce"));
  }

  TEST_CASE("the stage shows an incident's partition and what is unknown, each with its log line") {
    Screen screen;
    screen.app().receive(make_incident(partitioned_account()));
    screen.app().ui().set_reads(true);
    screen.draw(3);
    for (int i = 0; i < 10 && !screen.has("incident.server.b.leads"); ++i) screen.key(ImGuiKey_RightArrow);
    REQUIRE(screen.has("incident.server.b.leads"));
    EXPECT(screen.has("cut.0"));
    EXPECT(screen.words_in("incident.cut").contains("a is cut off"));
    EXPECT(screen.words_in("incident.log.c") == "log unknown\n");
    EXPECT_FALSE(screen.has("client"));
    screen.click("incident.link.c.a");
    EXPECT(screen.words_in("incident.line").contains("peer_down peer=a"));
    screen.use("b leads in term 2.");
    EXPECT(screen.words_in("incident.line").contains("leader"));
  }

  TEST_CASE("a recording has the laboratory's panels and keys, and refuses what it cannot do") {
    Screen screen;
    screen.app().receive(make_watch(broken_recording()));
    screen.draw(3);
    screen.click("safety");
    EXPECT(screen.has("properties.words"));
    const std::string at_finding = screen.words_in("time");
    screen.key(ImGuiKey_Home);
    EXPECT(screen.words_in("time") == "0.000 s\n");
    screen.key(ImGuiKey_V);
    EXPECT(screen.words_in("time") == at_finding);
    screen.click("member.3");
    screen.key(ImGuiKey_C);
    EXPECT(screen.view("notice").contains("--check"));
    screen.key(ImGuiKey_G);
    EXPECT(screen.view("notice") == kOnlyInTheLaboratory);
    screen.click("watch.close");
    EXPECT_FALSE(screen.has("watch.close"));
  }
}

}  // namespace raftarium::viz
