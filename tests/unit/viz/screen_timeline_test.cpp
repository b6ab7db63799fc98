// Leaders, actions and branches on the timeline.

#include <algorithm>

#include "screen.h"
#include "support/test.h"
#include "viz/actions/acts.h"

namespace raftarium::viz {
namespace {

using MarkKind = lab::Mark::Kind;

// Whether a mark has words, and not only a tick.
bool shown(const Screen& screen, std::size_t mark) {
  return screen.has("timeline.mark." + std::to_string(mark));
}

std::size_t first_of(const Frame& frame, MarkKind kind) {
  const auto found = std::find_if(frame.marks.begin(), frame.marks.end(),
                                  [&](const lab::Mark& mark) { return mark.kind == kind; });
  REQUIRE(found != frame.marks.end());
  return static_cast<std::size_t>(found - frame.marks.begin());
}

void open_at(Screen& screen, const char* scenario, std::int64_t time_us) {
  REQUIRE(screen.app().open(scenario).ok());
  screen.app().set_playing(false);
  screen.app().seek(time_us);
  while (screen.app().seeking()) screen.draw();
  screen.draw(2);
}

// Acts at each of these moments on the first branch, which makes a new branch each time.
void fork_at(Screen& screen, const std::vector<std::int64_t>& moments) {
  for (const std::int64_t time_us : moments) {
    screen.app().steer(cmd::SwitchBranch{0});
    screen.app().steer(cmd::SeekTime{time_us});
    screen.draw(2);
    screen.app().act(about(sim::Command::Kind::Crash, raft::NodeId(1)));
    screen.draw(2);
  }
}

std::string chip_of(lab::BranchId branch) { return "timeline.branch." + std::to_string(branch); }

}  // namespace

TEST_SUITE("timeline") {
  TEST_CASE("a violation always has a mark, whatever happens near it") {
    for (const char* scenario : {"lease_read_slow_clock", "blank_return"}) {
      CAPTURE(scenario);
      {
        Screen screen;
        open_at(screen, scenario, 5'000'000);
        EXPECT(shown(screen, first_of(screen.frame(), MarkKind::Violation)));
      }
      // The same if the marks appear one by one, as they do while time runs.
      Screen running;
      open_at(running, scenario, 1'000'000);
      for (std::int64_t at = 1'000'000; at <= 5'000'000; at += 100'000) {
        running.app().seek(at);
        running.draw(1);
      }
      EXPECT(shown(running, first_of(running.frame(), MarkKind::Violation)));
    }
  }

  TEST_CASE("lanes say who led when; a leader that is elected beside an old one gets a second lane") {
    Screen screen;
    open_at(screen, "split_brain", 6'000'000);
    const std::vector<lab::LeaderTerm> leaders = screen.frame().leaders;
    REQUIRE(leaders.size() == 2);
    EXPECT(leaders[0].until_us > leaders[1].from_us);
    EXPECT(leaders[1].until_event == 0);
    const Rect old = screen.region("timeline.leader.0");
    const Rect second = screen.region("timeline.leader.1");
    EXPECT(second.x < old.right());
    EXPECT(second.y >= old.bottom());
    EXPECT(screen.words_in("timeline.leader.0") == "S1 leads term 1\n");
    // A branch that begins before the old leader steps down does not inherit that.
    screen.app().seek(leaders[1].from_us + 1);
    screen.app().act(about(sim::Command::Kind::Crash, leaders[1].node));
    screen.draw(2);
    EXPECT(screen.frame().leaders[0].until_event == 0);
    EXPECT(screen.frame().leaders[1].until_event == screen.frame().event);
    open_at(screen, "first_election", 500'000);
    EXPECT(screen.words_in("panel.timeline").find("no leader\n") != std::string::npos);
  }

  TEST_CASE("two leaders that both still lead have a lane each") {
    Screen screen;
    open_at(screen, "lease_read_slow_clock", 2'160'000);
    REQUIRE(screen.frame().leaders.size() == 2);
    EXPECT(screen.region("timeline.leader.1").y >= screen.region("timeline.leader.0").bottom());
  }

  TEST_CASE("many actions are summarised, random faults are named, and no words overlap") {
    Screen screen;
    open_at(screen, "snapshot_catch_up", 6'000'000);
    for (const char* words : {"20 writes\n", "crash S3\n", "restart S3\n"})
      EXPECT_MESSAGE(screen.words_in("panel.timeline").find(words) != std::string::npos,
                     std::string(words));
    open_at(screen, "nemesis", 2'500'000);
    std::vector<Rect> labels;
    for (const std::string& name : screen.regions()) {
      if (name.starts_with("timeline.mark.")) labels.push_back(screen.region(name));
    }
    EXPECT(labels.size() > 3);
    for (std::size_t i = 0; i < labels.size(); ++i) {
      for (std::size_t k = 0; k < i; ++k) EXPECT_FALSE(overlap(labels[i], labels[k]));
    }
  }

  TEST_CASE("while a card asks what happens next, the timeline ends at the present") {
    Screen screen;
    open_at(screen, "split_brain", 6'000'000);
    screen.app().seek(1'000'000);
    screen.draw(2);
    EXPECT(screen.words_in("panel.timeline").find("partition") != std::string::npos);
    screen.key(ImGuiKey_Y);
    REQUIRE(screen.has("panel.timeline"));
    EXPECT(screen.words_in("panel.timeline").find("partition") == std::string::npos);
    EXPECT_FALSE(screen.has("timeline.leader.1"));
    EXPECT(screen.region("timeline.leader.0").right() <= screen.region("playhead").right());
  }

  TEST_CASE("other branches have a readable name in the axis, or count towards a chip that lists all") {
    Screen screen;
    open_at(screen, "first_election", 3'000'000);
    fork_at(screen, {500'000, 500'000, 500'000, 900'000, 1'300'000});
    EXPECT_FALSE(screen.has("timeline.branches.more"));
    std::vector<Rect> chips;
    for (lab::BranchId other = 0; other < 5; ++other) {
      REQUIRE(screen.has(chip_of(other)));
      EXPECT(screen.words_in(chip_of(other)) == screen.frame().branches[other].name + '\n');
      const Rect chip = screen.region(chip_of(other));
      EXPECT(chip.h >= 14);
      EXPECT(chip.bottom() <= screen.region("panel.timeline").bottom());
      for (const Rect& earlier : chips) EXPECT_FALSE(overlap(chip, earlier));
      chips.push_back(chip);
    }
    fork_at(screen, std::vector<std::int64_t>(16, 1'500'000));
    EXPECT(screen.has(chip_of(0)));   // an ancestor of the current branch
    EXPECT(screen.has(chip_of(20)));  // the newest
    EXPECT_FALSE(screen.has(chip_of(1)));
    screen.click("timeline.branches.more");
    EXPECT(screen.view("popup") == "true");
    EXPECT(screen.has("branch.1"));
  }

  TEST_CASE("a click on the name of a branch goes there") {
    Screen screen;
    open_at(screen, "first_election", 3'000'000);
    fork_at(screen, {500'000, 900'000, 1'300'000, 1'500'000});
    screen.click(chip_of(2));
    EXPECT(screen.frame().branch == 2);
  }

  TEST_CASE("opening something successfully removes the notice about an earlier failure") {
    Screen screen;
    REQUIRE(screen.app().open("first_election").ok());
    const base::Status refused = screen.app().open_text("bad.json", "{");
    REQUIRE_FALSE(refused.ok());
    screen.app().say(refused.error().message, true);
    screen.draw(2);
    REQUIRE_FALSE(screen.app().notice().empty());
    REQUIRE(screen.app().open("split_brain").ok());
    EXPECT(screen.app().notice().empty());
    screen.draw(2);
    EXPECT(screen.app().notice().empty());
  }
}

}  // namespace raftarium::viz
