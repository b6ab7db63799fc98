// Takes, the colours of a GIF, captions, and the session that a video is made of.

#include <algorithm>

#include "lab/scenario/action.h"
#include "screen.h"
#include "support/test.h"
#include "viz/actions/step_look.h"
#include "viz/figure/figure_step.h"
#include "viz/figure/parts.h"
#include "viz/frame/summary.h"
#include "viz/video/capture_options.h"
#include "viz/video/colour_table.h"

namespace raftarium::viz {
namespace {

TEST_SUITE("film") {
  TEST_CASE("a film begins and ends exactly at its times") {
    CaptureOptions capture;
    capture.from_us = capture.to_us = 1'000'000;
    EXPECT(capture.pictures() == 1);
    capture.to_us = 3'500'000;
    REQUIRE(check(capture).ok());
    EXPECT(capture.pictures() == 251);
    EXPECT(capture.time_of(1) == 1'010'000);
    capture.to_us += 1;
    EXPECT(capture.pictures() == 252);
    EXPECT(capture.time_of(251) == capture.to_us);
  }

  TEST_CASE("seconds are read as people type them") {
    for (const char* text : {"1.5", "1,5", "1.5s", " 1.500 s", "1500ms", "0,025 min"})
      EXPECT(*parse_seconds("at", text) == 1'500'000);
    for (const char* text : {"", "-1", "nan", "1e99", "1.5 us", "2 days", "3601", "2h"})
      EXPECT_FALSE(parse_seconds("at", text).ok());
  }

  TEST_CASE("a large area keeps its colour, and a rare one gets a near one") {
    ColourTable table;
    for (Rgb grey = 0; grey < 256; ++grey) {
      for (Rgb blue = 0; blue < 256; blue += 16) table.count(grey * 0x010100U + blue, 1);
    }
    table.count(0x0E1216, 5);
    table.count(0x0E1217, 100'000);
    table.count(0xFF0000, 2);
    table.choose();
    EXPECT(table.colours().size() == ColourTable::kMost);
    EXPECT(table.colours()[table.index_of(0x0E1217)] == 0x0E1217U);
    EXPECT(table.colours()[table.index_of(0xF00808)] == 0xFF0000U);
  }

  TEST_CASE("a step of an answer reaches its figure with every field") {
    lab::AnswerStep step;
    step.until.server = raft::NodeId(3);
    step.until.rule = "append_consistency";
    step.shows_timer = true;
    step.details.add(lab::StageDetail::NextIndex);
    step.points = {{raft::NodeId(2), raft::Index(4), raft::Index(6)}, {raft::NodeId(5), {}, {}, true}};
    lab::AnswerRunSpec spec;
    spec.has_rows = true;
    spec.shows = "disk";
    spec.details.add(lab::StageDetail::Votes);
    spec.variants.resize(2);
    spec.variants[1].steps.resize(5);
    spec.variants[1].steps[1] = step;
    spec.variants[1].steps[0].shows_decision = false;
    const classroom::AnswerRun run{{}, 50, {{100, 7}, {200, 9}, {300}, {400}, {500}}};

    const FigureStep read = read_figure_step(figure_step_query(spec, 1, run, 1) + "&say=Why&plays", 5);
    EXPECT(read.look.has_rows);
    EXPECT(read.look.shows == "disk");
    EXPECT(read.look.details.bits == spec.details.bits);
    EXPECT(read.marks.until.server == step.until.server);
    EXPECT(read.marks.until.rule == step.until.rule);
    EXPECT(read.marks.says == "Why");
    EXPECT(read.marks.shows_decision);
    EXPECT(read.marks.shows_timer);
    EXPECT(read.marks.details.bits == step.details.bits);
    REQUIRE(read.marks.points.size() == step.points.size());
    for (std::size_t i = 0; i < step.points.size(); ++i) {
      EXPECT(read.marks.points[i].server == step.points[i].server);
      EXPECT(read.marks.points[i].first == step.points[i].first);
      EXPECT(read.marks.points[i].last == step.points[i].last);
      EXPECT(read.marks.points[i].is_value == step.points[i].is_value);
    }
    EXPECT((read.begin.time_us == 100 && read.begin.event == 7U));
    EXPECT((read.end.time_us == 200 && read.end.event == 9U));
    EXPECT(read.plays);

    const FigureStep first = read_figure_step(figure_step_query(spec, 1, run, 0), 5);
    EXPECT((first.begin.time_us == 50 && !first.begin.event));
    EXPECT_FALSE((first.marks.shows_decision || first.marks.shows_timer || first.plays));
    EXPECT(first.marks.points.empty());
  }

  TEST_CASE("a film has the acts after the position too, and the position stays") {
    std::string session;
    std::string moment;
    Host host;
    host.film = [&](const std::string&, const std::string& text, const std::string& view) {
      session = text;
      moment = view;
    };
    Screen screen({1280, 800}, host);
    REQUIRE(screen.app().open_link("?scenario=first_election&v=8&t=900000&paused").ok());
    screen.app().act(*lab::parse_action(R"({"do": "crash", "node": "S2"})", 3));
    screen.draw();
    screen.app().seek(500'000);
    const std::uint64_t digest = screen.frame().digest;
    screen.app().steer(cmd::Export{"film"});
    screen.draw(2);
    EXPECT(moment.starts_with("v=8&t=500000&paused"));
    EXPECT(screen.frame().digest == digest);
    lab::Timeline captured(*lab::parse_scenario("film", session));
    captured.seek_time(1'000'000);
    EXPECT(build_frame(captured).members[1].process == Process::Crashed);
  }
}

}  // namespace
}  // namespace raftarium::viz
