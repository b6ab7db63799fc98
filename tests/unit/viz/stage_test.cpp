// The two arrangements of the stage, and what they show of a decision and of harm.

#include <algorithm>

#include "lab/telling/counterexamples.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "text_faults.h"
#include "viz/actions/link_view.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {
namespace {

struct StageScreen : Screen {
  StageScreen(const std::string& scenario, const std::string& arrangement, Vec2 size = {1280, 800})
      : Screen(size) {
    REQUIRE(
        (scenario.starts_with("{") ? app().open_text("stage.json", scenario) : app().open(scenario)).ok());
    app().set_playing(false);
    app().look_as("stage=" + arrangement);
    come_to_rest();
  }
  void come_to_rest() { draw(5, kLongPictureS); }
  void go_to(std::int64_t time_us) {
    app().workbench().timeline().seek_time(time_us);
    come_to_rest();
  }
  void step_to(const std::string& words) {
    lab::Timeline& timeline = app().workbench().timeline();
    for (int step = 0;; ++step) {
      REQUIRE_MESSAGE(step < 3000, words);
      timeline.step_event();
      const auto mark = last_decision(timeline);
      if ((mark->title + mark->verdict).find(words) != std::string::npos) return come_to_rest();
    }
  }
  void expect_in(const std::string& name, std::initializer_list<const char*> texts) {
    const std::string words = words_in(name);
    for (const std::string text : texts)
      EXPECT_MESSAGE(words.find(text) != std::string::npos, text, " is not in ", words);
  }
};

}  // namespace

TEST_SUITE("stage") {
  TEST_CASE("a rejected vote shows its message, its reason and what has changed, until time runs") {
    for (const std::string arrangement : {"ring", "rows"}) {
      for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 844}}) {
        INFO(arrangement, " ", size.x);
        StageScreen screen("impatient_and_behind", arrangement, size);
        screen.app().ui().set_reads(true);
        const Rect place = screen.region("member.4");
        screen.step_to("Rejected");
        screen.expect_in("stage.decision",
                         {"S4 gets S3's RequestVote", "lastLogIndex 1", "shorter, 1 < 2"});
        screen.expect_in("note.4", {"term 1 → 2", "none"});
        screen.expect_in("values.4", {"x=1"});
        EXPECT((screen.has("marked.3.1") && screen.has("marked.4.2")));
        EXPECT(screen.region("member.4") == place);
        EXPECT(screen.read(Area::Stage).find("Last step: S4 gets S3's RequestVote, term 2") !=
               std::string::npos);
        screen.app().set_playing(true);
        screen.draw();
        EXPECT_FALSE(screen.has("stage.decision"));
      }
    }
  }

  TEST_CASE("the rows name their pointers, and join the cells that were compared") {
    StageScreen screen("figure_7", "rows");
    screen.step_to("has term 3, not 6");
    screen.expect_in("stage.comparison", {"term 6 ≠ term 3"});
    screen.expect_in("stage.arrived", {"have 10 of term 6?"});
    screen.expect_in("match.7", {"matchIndex 0"});
    screen.step_to("S7 has rejected");
    screen.expect_in("next.7", {"nextIndex 11 → 10"});
    screen.step_to("Commits index");
    screen.expect_in("commit.1", {"commitIndex, lastApplied 0 → "});
    screen.expect_in("stage.decision", {"4 of 7, needs 4", "S7"});
  }

  TEST_CASE("a timer, a client's reply and a restart have their cards") {
    StageScreen screen("leader_crash", "ring");
    screen.step_to("replies:");
    screen.expect_in("stage.decision", {"is acknowledged"});
    screen.step_to("election timer runs out");
    screen.expect_in("stage.decision", {"timeout "});
    screen.step_to(" restarts.");
    screen.expect_in("stage.decision", {"from its disk: currentTerm 1", "votedFor"});
  }

  TEST_CASE("the arrow to a client says whether its request was rejected") {
    StageScreen screen("split_brain", "ring");
    screen.step_to("replies:");
    screen.expect_in("stage.arrived", {"S1 replies"});
    screen.go_to(2'891'000);
    screen.expect_in("stage.decision", {"S1 has rejected write x=5"});
    screen.expect_in("stage.arrived", {"S1 rejects"});
    EXPECT(screen.words_in("asked.1").empty());
  }

  TEST_CASE("a long value keeps its key and its end") {
    StageScreen screen("lock_with_fence", "rows");
    screen.go_to(3'270'000);
    screen.expect_in("values.1", {"file=", "by B"});
  }

  TEST_CASE("the switcher does not lie on the border of a region") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {1920, 1080}, {390, 844}}) {
      StageScreen screen("split_brain", "ring", size);
      screen.go_to(2'891'000);
      const Rect region = screen.region("region.0");
      const Rect button = screen.region(size.x < 900 ? "stage.rows" : "stage.ring");
      EXPECT_MESSAGE((!overlap(region, button) || region.inset(6, 6).contains(button.min())), size.x);
    }
  }

  TEST_CASE("servers glide between the arrangements, which links remember") {
    StageScreen screen("first_election", "ring");
    const float ring = screen.region("member.2").x;
    screen.click("stage.rows");
    screen.draw(10);
    const float between = screen.region("member.2").x;
    screen.come_to_rest();
    EXPECT((screen.region("member.2").x < between && between < ring));
    EXPECT(view_in_link(screen.app().workbench().selection()) == "stage=rows");
    EXPECT(screen.has("panel.story"));
    screen.key(ImGuiKey_O, ImGuiMod_Shift);
    EXPECT(screen.view("stage") == "ring");
    Selection selection;
    EXPECT_FALSE(look_as_linked("stage=circle", screen.frame(), selection).ok());
  }

  TEST_CASE("in the rows, the pointer picks a message, cuts, partitions, heals and crashes") {
    StageScreen screen("split_brain", "rows");
    screen.step_to("gets a client's write");
    const MessageView sent = screen.frame().messages.back();
    screen.go_to((sent.sent_us + sent.deliver_us) / 2);
    EXPECT(screen.has("cargo"));
    screen.click("message." + std::to_string(sent.id));
    EXPECT(screen.view("message") != "0");
    screen.click("link.5.4");
    EXPECT(find_link(screen.frame(), raft::NodeId(5), raft::NodeId(4))->cut);
    screen.click("link.5.4");

    const float y = (screen.region("member.2").center().y + screen.region("member.3").center().y) / 2;
    screen.drag({{400, y}, {700, y}});
    REQUIRE(screen.frame().islands.size() == 2);
    EXPECT(screen.frame().islands.front().size() == 2);
    screen.drag({screen.region("member.5").center(), screen.region("member.1").center()});
    EXPECT(screen.frame().islands.front().size() == 3);
    screen.click("cut.0");
    EXPECT(screen.frame().islands.size() == 1);
    screen.click("member.3");
    screen.key(ImGuiKey_C);
    EXPECT(screen.frame().members[2].process == Process::Crashed);
  }

  TEST_CASE("a lost entry is struck through, and the values that differ are marked") {
    for (const std::string arrangement : {"ring", "rows"}) {
      StageScreen screen(std::string(lab::counterexample_of(raft::Bug::OldTermCommits)), arrangement);
      screen.go_to(9'000'000);
      screen.expect_in("stage", {"committed, but overwritten", "led term 4, but lacked a committed entry"});
      screen.expect_in(arrangement == "rows" ? "replaced.2.2" : "lost.2", {"x=1"});
      screen.expect_in("values.1", {"was x=1"});
      screen.expect_in("values.2", {"no x"});
    }
  }

  TEST_CASE("a comparison marks the differing decision in both halves") {
    for (const std::string arrangement : {"ring", "rows"}) {
      StageScreen screen("first_election", arrangement);
      REQUIRE(screen.app()
                  .open_link("?answer=longest-log&t=600ms&stage=" + arrangement +
                             "&compare=up_to_date%3DlastLogIndex%3E%3DmyLastIndex")
                  .ok());
      screen.come_to_rest();
      screen.expect_in("differs.3", {"Rejects S1."});
      screen.expect_in("b.differs.3", {"Votes for S1."});
      if (arrangement == "ring") screen.expect_in("b.lost.1", {"missing"});
      screen.go_to(480'000);
      screen.expect_in("stage.decision", {"A and B differ here.", "last term is lower"});
      screen.expect_in("b.stage.decision", {"A and B differ here.", "Votes for S1."});
    }
  }

  TEST_CASE("15 servers, and 10,000 entries, stay readable") {
    for (const auto& [servers, entries] :
         {std::pair(15, 40), {3, static_cast<int>(test::sized(400, 10'000, 10'000))}}) {
      StageScreen screen(
          R"({"raftarium": 8, "title": "T", "duration": "60s", "cluster": {"members": )" +
              std::to_string(servers) +
              R"(}, "actions": [{"at": "1s", "do": "load", "key": "k", "clients": 40, "count": )" +
              std::to_string(entries) + R"(}, {"at": "50s", "do": "put", "key": "x", "value": "1"}]})",
          "ring");
      screen.go_to(50'000'000);
      screen.step_to("Commits index");
      for (const std::string arrangement : {"ring", "rows"}) {
        for (const Vec2 size : {Vec2{1280, 800}, {390, 844}}) {
          INFO(screen.frame().members.size(), " servers, ", arrangement, ", ", size.x);
          screen.resize(size);
          screen.app().look_as("stage=" + arrangement);
          screen.come_to_rest();
          screen.expect_in("stage.decision", {"Commits index"});
          const MemberView& leader = *current_leader(screen.frame());
          EXPECT(screen.has("marked." + std::to_string(leader.id.value()) + "." +
                            std::to_string(leader.status.last_index.value())));
          for (const std::string& fault : text_faults(screen.written())) EXPECT(fault == "");
        }
      }
    }
  }
}

}  // namespace raftarium::viz
