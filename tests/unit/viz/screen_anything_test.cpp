// Random visits: any address or file, and then any gestures (tests/README.md, "Random visits of the screen").

#include <chrono>
#include <cstdlib>
#include <iostream>

#include "base/text.h"
#include "search/search.h"
#include "support/seeds.h"
#include "support/test.h"
#include "visit_process.h"

namespace raftarium::viz::visits {
namespace {

constexpr std::size_t kGesturesOfVisit = 60;

std::string report_of(const VisitResult& failed) {
  std::string report = failed.output.empty() ? failed.failure + '\n' : failed.output;
  for (const Gesture& gesture : failed.gestures) report += "    " + gesture + '\n';
  return report + "Repeat it with: RAFTARIUM_GESTURES='" + to_line(failed.gestures) +
         "' raftarium-test-anything -tc='*given gestures*'";
}

// Without a time limit, this is never true.
bool is_time_up(std::chrono::steady_clock::time_point start) {
  const char* seconds = std::getenv("RAFTARIUM_ANYTHING_SECONDS");
  return seconds != nullptr &&
         std::chrono::steady_clock::now() - start > std::chrono::seconds(std::stoi(seconds));
}

}  // namespace

TEST_SUITE("anything") {
  TEST_CASE("random visits crash nothing, and lose nothing by a reload, by Undo with Redo, or in a link") {
    const auto start = std::chrono::steady_clock::now();
    const test::Seeds seeds =
        test::seeds_of("RAFTARIUM_ANYTHING", {1, test::sized(20, 200, test::kSanitized ? 200 : 2000)});
    const Entrances entrances;
    search::prepare();  // once, instead of in each child
    Usage usage;
    std::set<std::string> unreached = commands_and_activities();
    std::set<std::string> causes;
    std::size_t visits = 0;
    std::size_t gestures = 0;
    std::size_t failed = 0;
    for (std::uint64_t seed = seeds.first; seed <= seeds.last && !is_time_up(start); ++seed) {
      const VisitResult result = random_visit(seed, kGesturesOfVisit, entrances, usage);
      ++visits;
      gestures += result.gestures.size();
      for (const std::string& name : result.reached) unreached.erase(name);
      if (result.failure.empty()) continue;
      ++failed;
      // An assertion of the standard library, or a signal, does not name its caller, but the last gesture hints at it.
      const Gesture& last = result.gestures.back();
      std::cout << "Seed " << seed << " fails at \"" << last << "\", after " << visits << " visits and "
                << gestures << " gestures: " << result.failure.substr(0, 200) << std::endl;
      if (causes.insert(result.failure + last.substr(0, last.find_first_of(".=0123456789"))).second)
        std::cout << report_of(shrink(result)) << "\n" << std::endl;
    }
    std::cout << visits << " visits, " << gestures << " gestures, " << failed << " failed. Not reached:";
    for (const std::string& name : unreached)
      std::cout << (name == *unreached.begin() ? " " : ", ") << name;
    std::cout << (unreached.empty() ? " nothing" : "") << std::endl;
    EXPECT(failed == 0);
  }

  // In this process, so that a debugger sees the crash.
  TEST_CASE("the given gestures pass") {
    const char* given = std::getenv("RAFTARIUM_GESTURES");
    BrowserTab tab({});
    for (const Gesture& gesture : gestures_in(given != nullptr ? given : "load ?gallery | reload")) {
      CAPTURE(gesture);
      REQUIRE(perform(gesture, tab) == "");
    }
  }

  TEST_CASE("the gestures of known faults pass") {
    for (
        const char* line :
        {"load ?scenario=new_cluster&t=2s&paused | key P | key Shift+R | press moves.edit.moment | "
         "enter moves.note = Why? | key Shift+R | undo-redo | press stage.sequence | reload | press moves.move.1 | "
         "press moves.edit.start | share | press moves.move.1.more | press move.delete | undo-redo | back | reload",
         "load ?gallery | drop tests/released/eighth/submission.json | press card.leave | reload",
         "load ?answer=invent-attack&step=3 | press switch.8 | press card.show | press answer.laboratory | "
         "press answer.watch",
         "load ?scenario=one_at_a_time&v=%00 | reload",
         "load ?answer=invent-terms&challenge&position=5",
         "load ?answer=invent-done | press card.hint | reload",
         "load ?scenario=first_election&set=split_vote&logs=1.1.2-1.1-1.3 | reload",
         "load ?experiment=random_timeouts&t=0&paused | drop tests/released/second/recordings/faults_1.json",
         "load ?scenario=slow_leader_handed_over | drop tests/fuzz/corpus/table/markdown | press view.watch | "
         "press ask | back | reload",
         "prefer screen-reader | load ?scenario=new_cluster&paused | press member.5 | press menu.heal_all | "
         "press act.clock | press menu.clock.slow | press value.term | share",
         "load ?answer=invent-terms&position=5&code=-1 | press transport.back | press tab.rules | "
         "press rule.send_heartbeats | share | reload",
         "load ?logs=figure_6 | drop tests/released/ninth/chapters/lost_write.md | press card.next | "
         "press card.next | press card.show | reload | press card.choice.1 | press card.choice.0 | share | "
         "open shared | press card.back | press card.choice.0 | reload",
         "load ?scenario=leader_checks_quorum&controls=all | press settings.fewer | press settings.fewer | reload",
         "load ?answer=invent-commit&moves= | press card.show | share | reload",
         "prefer screen-reader | load ?gallery | press group.Exercises: find the bug | click 639,199 | "
         "press card.next | drag panel.timeline = card.verdict | press request_to.1",
         "prefer screen-reader | load ?answer=invent-copies&position=2 | press network | press menu.put | undo-redo"}) {
      BrowserTab tab({});
      for (const Gesture& gesture : gestures_in(line)) REQUIRE_MESSAGE(perform(gesture, tab) == "", line);
    }
  }

  TEST_CASE("a failure is shrunk to the gestures that cause it") {
    // No number of frames: the child ends with an exception.
    const VisitResult failed =
        repeat_visit(gestures_in("size 390x664 | load ?gallery | key Tab | wait x | back"));
    EXPECT(failed.gestures.size() == 4);
    EXPECT(to_line(shrink(failed).gestures) == "load ?gallery | wait x");
  }
}

}  // namespace raftarium::viz::visits
