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
      if ((mark->title + " " + mark->gist.what + " " + mark->gist.why).contains(words))
        return come_to_rest();
    }
  }
  void expect_in(const std::string& name, std::initializer_list<const char*> texts) {
    std::string words = words_in(name);
    std::ranges::replace(words, '\n', ' ');
    for (const std::string text : texts) EXPECT_MESSAGE(words.contains(text), text, " is not in ", words);
  }
  void expect_details(std::initializer_list<const char*> texts) {
    click("caption.details");
    const std::string words =
        words_in("details.title") + words_in("details.fields") + words_in("details.effects");
    for (const std::string text : texts) EXPECT_MESSAGE(words.contains(text), text, " is not in ", words);
    key(ImGuiKey_Escape);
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
        screen.step_to("refuses");
        screen.expect_in("caption.what", {"S4 refuses S3 its vote."});
        screen.expect_in("caption.why", {"shorter:", "1 < 2"});
        screen.expect_in("stage.arrived", {"vote?"});
        screen.expect_in("note.4", {"term 1 → 2"});
        screen.expect_details({"S4 gets S3's RequestVote", "lastLogIndex 1", "moves on to term 2"});
        EXPECT((screen.has("marked.3.1") && screen.has("marked.4.2")));
        EXPECT(screen.region("member.4") == place);
        EXPECT(screen.read(Area::Stage).contains("Last step: S4 gets S3's RequestVote, term 2"));
        EXPECT_FALSE(screen.has("vote.4"));
        screen.app().workbench().selection().select(raft::NodeId(4));
        screen.come_to_rest();
        screen.expect_in("vote.4", {"votedFor none"});
        screen.expect_in("values.4", {"x=1"});
        screen.app().set_playing(true);
        screen.draw();
        EXPECT_FALSE(screen.has("stage.decision"));
      }
    }
  }

  TEST_CASE("the rows name their pointers, and join the cells that were compared") {
    StageScreen screen("figure_7", "rows");
    screen.step_to("must have term 6, as on S1, but has term 3");
    screen.expect_in("stage.comparison", {"term 6 ≠ term 3"});
    screen.expect_in("stage.arrived", {"have 10 of term 6?"});
    EXPECT_FALSE(screen.has("match.7"));
    screen.step_to("tries S7 again");
    screen.expect_in("next.7", {"S1's nextIndex 11 → 10"});
    screen.step_to("commits entry");
    screen.expect_in("commit.1", {"commitIndex 0 → "});
    screen.expect_in("copies.1", {"4 of 7"});
    if (!screen.words_in("copies.1").contains("S7")) screen.expect_details({"Counted: S1"});
    screen.select_server(2);
    const MemberView& follower = screen.frame().members[1];
    const raft::Index match = screen.frame().members[0].status.progress[1].match;
    EXPECT(screen.words_in("match.2").ends_with(" " + std::to_string(match.value()) + "\n"));
    EXPECT(screen.words_in("applied.2")
               .ends_with(" " + std::to_string(follower.status.applied.value()) + "\n"));
  }

  TEST_CASE("a timer, a client's reply and a restart have their captions and details") {
    StageScreen screen("leader_crash", "ring");
    screen.step_to("replies:");
    screen.expect_in("stage.decision", {"is acknowledged"});
    screen.step_to("election timer runs out");
    screen.expect_in("stage.decision", {"has not heard from a leader in time"});
    screen.expect_details({"election timer runs out", "timeout "});
    screen.step_to(" restarts.");
    screen.expect_in("stage.decision", {" restarts."});
    screen.expect_in("stage", {"votedFor"});
    screen.expect_details({"from its disk: currentTerm 1", "votedFor"});
  }

  TEST_CASE(
      "the picture alone shows a deposed leader, a transfer that is given up, a wiped disk and a heal") {
    for (const std::string arrangement : {"ring", "rows"}) {
      CAPTURE(arrangement);
      StageScreen screen(R"({"raftarium": 8, "title": "Tags", "duration": "5s",
        "cluster": {"members": 3, "dialect": "paper", "election_timeout": "2s", "heartbeat": "500ms"},
        "actions": [{"at": "10ms", "do": "timeout", "node": "S1"}, {"at": "200ms", "do": "timeout", "node": "S2"},
                    {"at": "400ms", "do": "crash", "node": "S2"}, {"at": "500ms", "do": "wipe", "node": "S2"},
                    {"at": "600ms", "do": "restart", "node": "S2"}, {"at": "610ms", "do": "isolate", "node": "S2"},
                    {"at": "700ms", "do": "timeout", "node": "S3"},
                    {"at": "900ms", "do": "transfer", "from": "S3", "to": "S2"}, {"at": "4s", "do": "heal_all"}]})",
                         arrangement);
      screen.go_to(200'000);
      screen.step_to("S1 gets S2's RequestVote");
      screen.expect_in("stage", {"steps down"});
      screen.go_to(450'000);
      screen.expect_in("note.2", {"crashed", "led term 2"});
      screen.go_to(600'000);
      screen.expect_in("stage", {"disk is empty"});
      screen.step_to("gives up handing over");
      screen.expect_in("stage", {"gives up the transfer"});
      screen.go_to(4'000'000);
      screen.expect_in("network.label", {"network healed"});
    }
  }

  TEST_CASE("of two restarts in one instant, a pause shows the one that repairs its log") {
    StageScreen screen(
        R"({"raftarium": 8, "title": "Two restarts", "seed": 3, "duration": "2s", "cluster": {"members": 3},
      "actions": [{"at": "10ms", "do": "timeout", "node": "S1"}, {"at": "400ms", "do": "tear_write", "node": "S3"},
                  {"at": "500ms", "do": "put", "key": "x", "value": "1"}, {"at": "900ms", "do": "crash", "node": "S2"},
                  {"at": "1s", "do": "restart", "node": "S3"}, {"at": "1s", "do": "restart", "node": "S2"}]})",
        "ring");
    screen.go_to(1'000'000);
    screen.expect_in("caption.what", {"S3 cuts the torn tail"});
  }

  TEST_CASE("a pause at the time of a stall tells of the stall, and not of the step before it") {
    StageScreen screen(R"({"raftarium": 8, "title": "An old entry", "duration": "1.5s",
      "cluster": {"members": 3, "dialect": "paper"},
      "actions": [{"at": "10ms", "do": "timeout", "node": "S1"}, {"at": "99ms", "do": "cut", "from": "S2", "to": "S1"},
                  {"at": "99ms", "do": "cut", "from": "S3", "to": "S1"},
                  {"at": "100ms", "do": "put", "key": "x", "value": "1", "through": "S1"},
                  {"at": "150ms", "do": "isolate", "node": "S1"}, {"at": "160ms", "do": "timeout", "node": "S2"}]})",
                       "ring");
    screen.go_to(screen.app().workbench().timeline().scenario().duration_us);
    const auto& story = screen.app().workbench().timeline().folded_story();
    const auto stall = std::ranges::find_if(
        story, [](const lab::StoryLine& line) { return line.what.contains("has committed nothing"); });
    REQUIRE(stall != story.end());
    screen.go_to(stall->time_us + 500);
    screen.expect_in("caption.what", {"has committed nothing"});
    EXPECT_FALSE(screen.has("stage.decision"));
  }

  TEST_CASE("a voter says that it ignores a candidate only until it follows that one") {
    StageScreen screen(R"({"raftarium": 8, "title": "Ignored", "duration": "1s",
      "cluster": {"members": 3, "check_quorum": true, "pre_vote": true, "election_timeout": "2s", "heartbeat": "500ms"},
      "actions": [{"at": "10ms", "do": "timeout", "node": "S1"}, {"at": "300ms", "do": "timeout", "node": "S3"},
                  {"at": "700ms", "do": "transfer", "from": "S1", "to": "S3"}]})",
                       "ring");
    screen.go_to(690'000);
    screen.expect_in("stage", {"ignores S3"});
    screen.go_to(950'000);
    REQUIRE(screen.frame().members[1].status.soft_state.leader == raft::NodeId(3));
    EXPECT(!screen.words_in("stage").contains("ignores"));
  }

  TEST_CASE("a refused pre-vote has the same reason at the server as in the caption") {
    StageScreen screen(R"({"raftarium": 8, "title": "Refused", "duration": "3s",
      "cluster": {"members": 3, "check_quorum": false, "pre_vote": true, "election_timeout": "5s",
                  "heartbeat": "1s", "latency_min": "10ms", "latency_mean": "0s"},
      "actions": [{"at": "10ms", "do": "isolate", "node": "S3"}, {"at": "20ms", "do": "timeout", "node": "S1"},
                  {"at": "200ms", "do": "heal_all"}, {"at": "300ms", "do": "timeout", "node": "S3"}]})",
                       "ring");
    screen.step_to("It has already voted for S1");
    screen.expect_in("tag.2", {"refuses: voted for S1"});
  }

  TEST_CASE("the dot of an abbreviation does not end the caption's sentence") {
    StageScreen screen(R"({"raftarium": 8, "title": "T", "duration": "1s",
      "description": "Fig. 8 of the paper (cf. Sec. 5.4). It has five servers."})",
                       "ring");
    EXPECT(screen.words_in("caption.why") == "Fig. 8 of the paper (cf. Sec. 5.4).\n");
  }

  TEST_CASE("a selected server's notes are never nearer to another server") {
    StageScreen screen(R"({"raftarium": 8, "title": "T", "seed": 1, "duration": "1s",
      "cluster": {"members": 5, "dialect": "paper"},
      "actions": [{"at": "187ms", "do": "put", "key": "x", "value": "1"},
                  {"at": "187ms", "do": "crash", "node": "S1"}]})",
                       "ring");
    screen.go_to(842'000);
    screen.app().workbench().selection().select(raft::NodeId(1));
    for (float height = 500; height <= 900; height += 40) {
      for (const float width : {1000.0F, 1280.0F, 1366.0F}) {
        screen.resize({width, height});
        screen.come_to_rest();
        if (!screen.has("callouts.1")) continue;
        const auto distance = [&](int id) {
          return distance_to(screen.region("member." + std::to_string(id)).center(),
                             screen.region("callouts.1"));
        };
        for (int id = 2; id <= 5; ++id) EXPECT_MESSAGE(distance(1) <= distance(id) + 1, width, "x", height);
      }
    }
  }

  TEST_CASE("a vote that was not saved is not called a second vote") {
    StageScreen screen(R"({"raftarium": 8, "title": "Unsaved", "duration": "1s",
      "cluster": {"members": 3, "bugs": ["vote_not_persisted"]},
      "actions": [{"at": "10ms", "do": "timeout", "node": "S1"}]})",
                       "ring");
    screen.go_to(100'000);
    screen.expect_in("stage", {"voted before saving its state"});
  }

  TEST_CASE("the arrow to a client says whether its request was rejected") {
    StageScreen screen("split_brain", "ring");
    screen.step_to("replies:");
    screen.expect_in("stage.arrived", {"done"});
    screen.go_to(2'891'000);
    screen.expect_in("stage.decision", {"S1 has rejected write x=5"});
    screen.expect_in("stage.arrived", {"rejected"});
    EXPECT(screen.words_in("asked.1").empty());
  }

  TEST_CASE("a long value keeps its key and its end") {
    StageScreen screen("lock_with_fence", "rows");
    screen.go_to(3'270'000);
    screen.expect_in("values.1", {"file=", "by B"});
  }

  TEST_CASE("no wall runs through the switcher") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {1920, 1080}, {390, 664}}) {
      StageScreen screen("split_brain", "ring", size);
      screen.go_to(2'891'000);
      REQUIRE(screen.has("cut.0"));
      std::vector<NotedLine> lines;
      note_lines(&lines);
      screen.draw();
      note_lines(nullptr);
      for (const NotedLine& line : lines)
        EXPECT_MESSAGE(!part_within(line.from, line.to, screen.region("stage.rows").inset(2, 2)), size.x);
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
    EXPECT(screen.has(base::text("waiting.", sent.message.from.value(), '.', sent.message.to.value())));
    screen.click("message." + std::to_string(sent.id));
    EXPECT(screen.view("message") != "0");
    screen.key(ImGuiKey_Escape);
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

  TEST_CASE("a lost entry stays readable, and the values that differ are marked") {
    for (const std::string arrangement : {"ring", "rows"}) {
      StageScreen screen(std::string(lab::counterexample_of(raft::Bug::OldTermCommits)), arrangement);
      screen.go_to(9'000'000);
      screen.expect_in("stage", {"committed, but overwritten", "led term 4, but lacked a committed entry"});
      screen.expect_in("replaced.2.2", {"x=1"});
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
      for (const char* name : {"differs.3", "b.differs.3"}) screen.expect_in(name, {"at 0.480 s"});
      if (arrangement == "ring") screen.expect_in("b.lost.1", {"missing"});
      screen.go_to(480'000);
      screen.expect_in("stage.decision", {"S3 refuses S1 its vote.", "A and B differ here.", "log ends"});
      screen.expect_in("b.stage.decision", {"S3 votes for S1.", "A and B differ here."});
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
      screen.step_to("commits entry");
      for (const std::string arrangement : {"ring", "rows"}) {
        for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
          INFO(screen.frame().members.size(), " servers, ", arrangement, ", ", size.x);
          screen.resize(size);
          screen.app().look_as("stage=" + arrangement);
          screen.come_to_rest();
          screen.expect_in("stage.decision", {"commits x=1 at index "});
          const MemberView& leader = *current_leader(screen.frame());
          // A phone's ring of 15 has no room for cells.
          if (servers == 15 && arrangement == "ring" && size.x < 400) {
            screen.click("tab.logs");
            screen.come_to_rest();
          }
          EXPECT(screen.has("marked." + std::to_string(leader.id.value()) + "." +
                            std::to_string(leader.status.last_index.value())));
          for (const std::string& fault : text_faults(screen.written())) EXPECT(fault == "");
        }
      }
    }
  }
}

}  // namespace raftarium::viz
