// The log matrix: its layout, and the mechanisms that it shows.

#include <algorithm>
#include <string>

#include "screen.h"
#include "support/test.h"
#include "viz/actions/acts.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/find.h"
#include "viz/frame/log_past.h"

namespace raftarium::viz {
namespace {

// Reaches each moment by a seek, because the matrix must not depend on earlier pictures.
struct LogScreen : Screen {
  explicit LogScreen(const std::string& scenario, Vec2 size = {1280, 800}) : Screen(size) {
    REQUIRE(
        (scenario.starts_with("{") ? app().open_text("logs.json", scenario) : app().open(scenario)).ok());
    app().set_playing(false);
    app().look_as("tab=logs");
  }
  void go_to(std::int64_t time_us) {
    app().seek(time_us);
    while (app().seeking()) draw();
    draw(2);
  }
  // Steps until the region is there.
  bool reaches(const std::string& name) {
    for (int i = 0; i < 400 && !has(name); ++i) {
      app().steer(cmd::Step{Direction::Forward, true});
      draw(2);
    }
    return has(name);
  }
  bool notes(int server, const std::string& words) {
    const std::string name = "logs.note." + std::to_string(server);
    return has(name) && words_in(name).contains(words);
  }
};

std::string log_scenario(const std::string& cluster, const std::string& actions) {
  return R"({"raftarium": 8, "title": "Logs", "seed": 1, "duration": "9s", "cluster": {)" + cluster +
         R"(}, "actions": [{"at": "20ms", "do": "timeout", "node": "S1"})" + actions + "]}";
}

}  // namespace

TEST_SUITE("log matrix") {
  TEST_CASE("7 servers with 14 entries, and 15 servers, fit on a laptop and on a phone") {
    const std::string writes = R"(, {"at": "300ms", "do": "load", "key": "k", "count": 13})";
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      for (const int servers : {7, 15}) {
        CAPTURE(size.x);
        CAPTURE(servers);
        LogScreen screen(log_scenario(R"("members": )" + std::to_string(servers), writes), size);
        screen.go_to(3'000'000);
        REQUIRE(screen.frame().members[0].status.last_index.value() == 14);
        const Rect whole = screen.region("log.1.7");
        for (const char* index : {".1", ".14"}) {
          for (const int server : {1, servers}) {
            const Rect cell = screen.region("log." + std::to_string(server) + index);
            EXPECT(cell.w == whole.w);
            EXPECT(cell.h == whole.h);
          }
        }
      }
    }
  }

  TEST_CASE("Figure 7 has the paper's terms under the paper's indexes; probes step back, and ghosts stay") {
    LogScreen screen("figure_7");
    screen.go_to(0);
    EXPECT(screen.words_in("log.1.1") == "1\n");
    EXPECT(screen.words_in("log.1.4") == "4\n");
    EXPECT(screen.words_in("log.5.12") == "7\n");
    EXPECT(screen.words_in("log.7.11") == "3\n");
    screen.go_to(200'000);
    REQUIRE(screen.reaches("probe.3.10"));
    EXPECT(screen.words_in("logs.note.3") == "rejected, retry from 10\n");
    screen.app().steer(cmd::ChangeSettings{"dialect=etcd\npre_vote=false"});
    screen.go_to(200'000);
    REQUIRE(screen.reaches("probe.3.10"));
    EXPECT(screen.words_in("logs.note.3") == "rejected, retry from 5\n");
    EXPECT(screen.region("probe.3.10").x == screen.region("log.1.10").x);
    screen.go_to(2'000'000);
    EXPECT_FALSE(screen.has("probe.3.10"));
    EXPECT(screen.has("ghost.5.12"));
    EXPECT(screen.has("ghost.7.4"));
    EXPECT_FALSE(screen.has("ghost.7.3"));
    EXPECT(screen.notes(7, "overwritten"));
    EXPECT_FALSE(screen.has("logs.note.2"));
    screen.go_to(1'000'000 + kGhostUs);
    EXPECT_FALSE(screen.has("ghost.5.12"));
    screen.go_to(100'000);
    EXPECT_FALSE(screen.has("ghost.5.12"));
  }

  TEST_CASE("a crash takes exactly the entries that are not synced, also on a new branch") {
    LogScreen screen(
        log_scenario(R"("members": 3)", R"(, {"at": "300ms", "do": "put", "key": "x", "value": "1"},
        {"at": "500ms", "do": "set_disk", "node": "S3", "sync_min": "2s"},
        {"at": "600ms", "do": "put", "key": "x", "value": "2"})"));
    screen.go_to(1'500'000);
    screen.go_to(1'000'000);
    EXPECT(screen.has("unsynced.3.3"));
    EXPECT_FALSE(screen.has("unsynced.3.2"));
    EXPECT_FALSE(screen.has("unsynced.2.3"));
    EXPECT(screen.notes(3, "not synced"));
    screen.app().act(about(sim::Command::Kind::Crash, raft::NodeId(3)));
    screen.draw(2);
    screen.go_to(2'000'000 + kGhostUs);
    EXPECT(screen.has("log.3.2"));
    EXPECT_FALSE(screen.has("log.3.3"));
    EXPECT(screen.has("ghost.3.3"));
    EXPECT(screen.words_in("logs.note.3") == "entry 3 lost in the crash\n");
  }

  TEST_CASE("a snapshot's bar fills, and then the receiver's row is replaced") {
    LogScreen screen("snapshot_catch_up");
    screen.go_to(5'000'000);
    EXPECT(screen.has("snapshot.1"));
    EXPECT(screen.has("log.3.1"));
    EXPECT(screen.frame().members[0].entries.back().text == "k19=[20 B]");
    REQUIRE(screen.reaches("transfer.3"));
    const std::string begun = screen.words_in("transfer.3");
    screen.go_to(screen.frame().time_us + 30'000);
    EXPECT(screen.words_in("transfer.3") != begun);
    REQUIRE(screen.reaches("snapshot.3"));
    EXPECT_FALSE(screen.has("log.3.1"));
    screen.go_to(screen.frame().time_us + 100'000);
    EXPECT(screen.notes(3, "log replaced"));
  }

  TEST_CASE("a read's index is marked on the server that serves it") {
    LogScreen screen(
        log_scenario(R"("members": 3)", R"(, {"at": "300ms", "do": "put", "key": "x", "value": "1"},
        {"at": "600ms", "do": "read", "key": "x", "through": "S1"})"));
    screen.go_to(600'000);
    REQUIRE(screen.reaches("logs.note.1"));
    EXPECT(screen.words_in("logs.note.1") == "read index 2: waiting for a majority\n");
    screen.app().look_as("stage=rows");
    screen.draw(5, Screen::kLongPictureS);
    EXPECT(screen.words_in("read_index.1") == "readIndex 2\n");
    EXPECT(screen.region("read_index.1").center().x ==
           doctest::Approx(screen.region("log.1.2").center().x));
    EXPECT_FALSE(screen.has("read_index.2"));
  }

  TEST_CASE("a configuration entry names its change, and a learner's row says how far it is") {
    LogScreen screen(log_scenario(R"("members": 4, "spares": ["S4"])",
                                  R"(, {"at": "500ms", "do": "reconfigure", "add_learners": ["S4"]})"));
    screen.go_to(400'000);
    EXPECT(screen.notes(4, "not in the configuration"));
    screen.go_to(500'000);
    REQUIRE(screen.reaches("match.4"));
    EXPECT(screen.words_in("log.1.2") == "add learner S4\nterm 1\n");
    EXPECT(screen.notes(4, "learner, catching up: 0 of 2"));
    screen.go_to(2'000'000);
    EXPECT(screen.notes(4, "learner: has no vote"));
  }

  TEST_CASE("a row whose entries are out of view says so") {
    LogScreen screen(log_scenario(R"("members": 3)", R"(, {"at": "200ms", "do": "crash", "node": "S3"},
        {"at": "300ms", "do": "load", "key": "k", "count": 60, "clients": 10})"),
                     {390, 664});
    screen.go_to(2'000'000);
    EXPECT_FALSE(screen.has("log.3.1"));
    EXPECT(screen.notes(3, "out of view: ends at index 1"));
  }

  TEST_CASE("only padding is replaced by its size") {
    EXPECT(kept_without_padding("put k=vvvvvvvvvv") == "put k=[10 B]");
    EXPECT(kept_without_padding("x=2vvvvvvvv, y=1") == "x=2[+8 B], y=1");
    for (const char* text : {"x=vvvvvvv", "x=1000000000", "aaaaaaaaa=1", ""})
      EXPECT(kept_without_padding(text) == text);
  }
}

}  // namespace raftarium::viz
