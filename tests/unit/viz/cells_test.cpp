// The cells of the logs on the stage: indexes, terms, retries, lost entries and folds.

#include <algorithm>

#include "screen.h"
#include "support/test.h"
#include "text_faults.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

struct CellScreen : Screen {
  CellScreen(const std::string& actions, const std::string& arrangement, Vec2 size = {1280, 800},
             const std::string& cluster = "")
      : Screen(size) {
    REQUIRE(app()
                .open_text("cells.json",
                           R"({"raftarium": 8, "title": "T", "seed": 1, "duration": "20s",
                               "cluster": {"members": 5)" +
                               cluster + R"(},
                               "actions": [{"at": "20ms", "do": "timeout", "node": "S1"}, )" +
                               actions + "]}")
                .ok());
    app().set_nonstop();
    app().set_playing(false);
    app().look_as("stage=" + arrangement);
  }
  lab::Timeline& timeline() { return app().workbench().timeline(); }
  void go_to(std::int64_t time_us) {
    timeline().seek_time(time_us);
    draw(5, kLongPictureS);
  }
  void go_to_loss_at_s1() {
    const auto is_it = [](const lab::LogChange& one) {
      return one.is_loss() && one.node == raft::NodeId(1);
    };
    const auto has_lost = [&] {
      const lab::Records<lab::LogChange>& all = timeline().history().log_changes;
      return std::ranges::any_of(all, is_it);
    };
    for (int step = 0; !has_lost(); ++step) {
      REQUIRE(step < 5000);
      timeline().step_event();
    }
    draw(5, kLongPictureS);
  }
};

// S1 appends `writes` entries in a minority, and S3 overwrites them.
std::string writes_in_a_minority(int writes) {
  std::string actions = R"({"at": "200ms", "do": "put", "key": "x", "value": "1"},
    {"at": "300ms", "do": "partition", "groups": [["S1", "S2"], ["S3", "S4", "S5"]]},
    {"at": "310ms", "do": "timeout", "node": "S3"})";
  for (int i = 0; i < writes; ++i)
    actions += R"(, {"at": "320ms", "do": "put", "key": "y", "value": ")" + std::to_string(i) + "\"}";
  return actions + R"(, {"at": "400ms", "do": "put", "key": "x", "value": "3", "through": "S3"},
    {"at": "500ms", "do": "heal_all"})";
}

const char* const kLoadWithoutS5 = R"({"at": "200ms", "do": "load", "key": "x", "count": 2},
  {"at": "1s", "do": "crash", "node": "S5"}, {"at": "1100ms", "do": "load", "key": "x", "count": 40})";

}  // namespace

TEST_SUITE("cells") {
  TEST_CASE("a lesson's ring names indexes and terms, and a short log shows its own end") {
    CellScreen screen(kLoadWithoutS5, "ring");
    screen.app().workbench().selection().guide.mode = Guidance::Mode::Lesson;
    screen.go_to(15'000'000);
    REQUIRE(screen.frame().members[0].status.last_index.value() == 43);
    EXPECT(screen.words_in("log.1.43").ends_with("\nterm 1\n"));
    EXPECT((screen.has("log.5.1") && screen.has("log.5.3")));
    for (const char* words : {"index 1\n2\n3\n", "index 41\n42\n43\n"})
      EXPECT_MESSAGE(screen.words_in("stage").contains(words), std::string(words));
  }

  TEST_CASE("type that is fitted to no room still has a size") {
    Screen screen;
    EXPECT(screen.app().ui().regular(-0.5F, dark_theme().text).size > 0);
  }

  TEST_CASE("the rows fold the committed entries of long logs, but not a selected one") {
    CellScreen screen(kLoadWithoutS5, "rows");
    screen.go_to(15'000'000);
    EXPECT(screen.words_in("folded.1").starts_with("committed\n1–"));
    EXPECT(screen.words_in("folded.5") == "1–3\n");
    EXPECT(screen.words_in("log.1.43").ends_with("\nterm 1\n"));
    EXPECT_FALSE(screen.has("log.1.20"));
    screen.app().workbench().selection().entry = raft::Index(35);
    screen.app().workbench().selection().logs.scrolls_to_entry = true;
    screen.draw(3);
    EXPECT(screen.has("log.1.35"));
  }

  TEST_CASE("an overwritten entry is in the column of its index, with its words") {
    for (const std::string arrangement : {"ring", "rows"}) {
      for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
        if (arrangement == "rows" && size.x < 400) continue;  // its rows have no room below them
        INFO(arrangement, ", ", size.x, " px");
        CellScreen screen(writes_in_a_minority(1), arrangement, size);
        screen.go_to_loss_at_s1();
        const Rect lost = screen.region("replaced.1.3");
        EXPECT(lost.center().x == doctest::Approx(screen.region("log.1.3").center().x));
        EXPECT(screen.words_in("replaced.1.3").contains("y=0"));
        EXPECT(screen.words_in("lost.1") == "overwritten\n");
        EXPECT(distance_to(lost.center(), screen.region("lost.1")) < 1.5F * lost.w);
        for (const std::string& fault : text_faults(screen.written())) EXPECT(fault == "");
      }
    }
  }

  TEST_CASE("lost entries that are not all drawn are counted") {
    CellScreen screen(writes_in_a_minority(6), "ring", {1100, 800});
    screen.go_to_loss_at_s1();
    EXPECT(screen.words_in("lost.1") == "6 entries overwritten\n");
  }

  TEST_CASE("the retry of an overwritten write says so, and the first attempts do not") {
    CellScreen screen(writes_in_a_minority(1), "ring");
    screen.app().ui().set_reads(true);
    screen.go_to(450'000);
    EXPECT(screen.words_in("log.1.3") == "y=0\nterm 1\n");
    EXPECT_FALSE(screen.has("retry_sign"));
    screen.go_to(9'000'000);
    EXPECT(screen.words_in("log.3.4") == "x=3\nterm 2\n");
    EXPECT(screen.words_in("log.3.5") == "y=0\nterm 2\n");
    EXPECT(screen.has("retry_sign"));
    EXPECT(screen.read(Area::Stage).contains("5: y=0, term 2, retry"));
  }

  TEST_CASE("a retry that reaches an old leader is marked there, and not in the later term") {
    CellScreen screen(
        R"({"at": "300ms", "do": "isolate", "node": "S1"}, {"at": "310ms", "do": "timeout", "node": "S5"},
        {"at": "400ms", "do": "put", "key": "x", "value": "1", "through": "S5"},
        {"at": "500ms", "do": "isolate", "node": "S5"}, {"at": "510ms", "do": "put", "key": "y", "value": "2"})",
        "rows", {1280, 800}, R"(, "pre_vote": false, "check_quorum": false, "election_timeout": "30s")");
    const auto last_of = [&](std::size_t i) { return screen.frame().members[i].entries.back(); };
    screen.go_to(600'000);
    REQUIRE(last_of(4).text == "y=2");
    REQUIRE(last_of(0).text != "y=2");
    screen.go_to(9'000'000);
    const Frame frame = build_frame(screen.timeline());
    const auto first_attempt_at = [&](std::size_t i) {
      const std::vector<EntryView>& log = frame.members[i].entries;
      const auto found = std::ranges::find(log, "y=2", &EntryView::text);
      REQUIRE(found != log.end());
      return *found;
    };
    EXPECT(first_attempt_at(0).is_retry);
    EXPECT_FALSE(first_attempt_at(4).is_retry);
  }

  TEST_CASE("a retry is recognised with and without a session") {
    for (const std::string name : {"retry_with_session", "retry_without_session"}) {
      CAPTURE(name);
      Screen screen;
      REQUIRE(screen.app().open(name).ok());
      lab::Timeline& timeline = screen.app().workbench().timeline();
      timeline.seek_time(timeline.scenario().end_us());
      const Frame frame = build_frame(timeline);
      const std::vector<EntryView>& log = current_leader(frame)->entries;
      const auto retry = std::ranges::find_if(log, &EntryView::is_retry);
      REQUIRE(retry != log.end());
      EXPECT(
          std::any_of(log.begin(), retry, [&](const EntryView& one) { return one.text == retry->text; }));
    }
  }
}

}  // namespace raftarium::viz
