// Questions of students, answered on a paused cluster with the pointer, and shared as replays.

#include <array>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "asker.h"
#include "base/text.h"
#include "lecturer.h"
#include "support/test.h"
#include "viz/actions/acts.h"
#include "viz/frame/message_words.h"
#include "viz/video/capture_renderer.h"

namespace raftarium::viz {
namespace {

// Five moves.
void crash_with_one_copy(Lecturer& lecturer) {
  lecturer.at_server(0, "propose");
  lecturer.at_client_message("request", 0, "deliver");
  EXPECT(lecturer.frame().waiting.messages == lecturer.ids.size() - 1);
  lecturer.deliver(0, 1);
  lecturer.push("drop_all");
  lecturer.at_server(0, "crash");
  REQUIRE(lecturer.log_of(1) == "x=1");
  REQUIRE(lecturer.log_of(2).empty());
}

void elect(Lecturer& lecturer, std::size_t who, int timeouts = 1) {
  for (int i = 0; i < timeouts; ++i) lecturer.at_server(who, "timeout");
  lecturer.push("deliver_all");
}

void write_at(Lecturer& lecturer, std::size_t who) {
  lecturer.at_server(who, "propose");
  lecturer.push("deliver_all");
}

// Up to part (c) of the figure, where an entry of an old term is on a majority.
void begin_figure_8(Lecturer& lecturer) {
  crash_with_one_copy(lecturer);
  elect(lecturer, 4);
  lecturer.at_server(4, "propose");
  lecturer.at_client_message("request", 4, "deliver");
  lecturer.push("drop_all");
  lecturer.at_server(4, "crash");
  lecturer.at_server(0, "restart");
  elect(lecturer, 0, 2);
  REQUIRE(lecturer.leader() == lecturer.ids[0]);
  for (const std::size_t who : {0U, 1U, 2U, 3U}) REQUIRE(lecturer.log_of(who) == "x=1");
  lecturer.expect_said("The entry has enough copies, but is of term");
}

TEST_SUITE("by hand") {
  TEST_CASE("the leader crashes when one follower has the entry, and that follower wins") {
    for (const char* dialect : kBothDialects) {
      for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 664}}) {
        CAPTURE(dialect);
        CAPTURE(size.x);
        Lecturer lecturer(dialect, size);
        crash_with_one_copy(lecturer);
        elect(lecturer, 1);
        write_at(lecturer, 1);
        EXPECT(lecturer.log_of(1) == "X=1 X=2");
        lecturer.expect_said("{1} appends");
        lecturer.expect_said("{2} votes for {1}");
        lecturer.finish(
            10,
            "write x=1 is not acknowledged, but it is committed. The client's write x=2 is acknowledged.");
      }
    }
  }

  TEST_CASE("another server wins, and the entry is overwritten") {
    for (const char* dialect : kBothDialects) {
      CAPTURE(dialect);
      Lecturer lecturer(dialect);
      crash_with_one_copy(lecturer);
      elect(lecturer, 2);
      write_at(lecturer, 2);
      EXPECT(lecturer.log_of(2) == "X=2");
      EXPECT(lecturer.member(1).entries.back().text == "x=2");
      EXPECT(lecturer.log_of(1).size() == 3);
      lecturer.expect_said("{1} refuses");
      lecturer.expect_said("{1}'s log is overwritten");
      lecturer.finish(
          10,
          "write x=1 is not acknowledged. It is in 1 log, and not committed. It was overwritten on {1}.");
    }
  }

  TEST_CASE("two candidates split the vote") {
    for (const char* dialect : kBothDialects) {
      CAPTURE(dialect);
      Lecturer lecturer(dialect);
      lecturer.at_server(0, "crash");
      lecturer.cut(1, 4);
      lecturer.cut(2, 3);
      lecturer.at_server(1, "timeout");
      elect(lecturer, 2);
      for (const std::size_t who : {1U, 2U}) {
        EXPECT(lecturer.member(who).status.soft_state.role == raft::Role::Candidate);
        EXPECT(lecturer.member(who).status.votes_granted.size() == 2);
      }
      lecturer.expect_said("It has voted for itself.");
      lecturer.finish(10, base::text("{2} is a candidate in term ",
                                     lecturer.member(2).status.hard_state.term.value(), ", with 2 votes."));
    }
  }

  TEST_CASE("an AppendEntries of an old leader arrives after the next election") {
    for (const char* dialect : kBothDialects) {
      CAPTURE(dialect);
      Lecturer lecturer(dialect);
      lecturer.at_server(0, "propose");
      lecturer.at_client_message("request", 0, "deliver");
      lecturer.delay(0, 1);
      lecturer.push("deliver_all");
      lecturer.at_server(0, "crash");
      elect(lecturer, 2);
      EXPECT(lecturer.sentence_in(lecturer.stack(0, 1)).starts_with("x=1"));
      lecturer.deliver(0, 1);
      EXPECT(lecturer.frame().decision->gist.rule == raft::Rule::AppendStaleTerm);
      lecturer.expect_said("{1} rejects");
      lecturer.finish(10);
    }
  }

  TEST_CASE("the reply to the client is lost, and its retry is applied once") {
    for (const char* dialect : kBothDialects) {
      CAPTURE(dialect);
      Lecturer lecturer(dialect);
      lecturer.at_server(0, "propose");
      lecturer.push("deliver_next");
      for (const std::size_t who : {1U, 2U}) {
        lecturer.deliver(0, who);
        lecturer.deliver(who, 0);
      }
      lecturer.at_client_message("reply", 0, "drop");
      lecturer.at_server(0, "retry");
      lecturer.push("deliver_all");
      EXPECT(lecturer.frame().requests.at(0).status == sim::RequestState::Committed);
      EXPECT(lecturer.log_of(0) == "X=1 X=1");
      EXPECT(lecturer.member(0).store.at(0).version == 1);
      lecturer.expect_said("{0}'s reply to write x=1 is lost. The write has taken effect");
      lecturer.expect_said("{0} skips entry");
      lecturer.finish(10,
                      "write x=1 is acknowledged. It is committed more than once, but applied only once.");
    }
  }

  TEST_CASE(
      "the old leader gets two reads after another has committed a write, and each has its own label") {
    for (const char* dialect : kBothDialects) {
      CAPTURE(dialect);
      Lecturer lecturer(dialect);
      lecturer.at_server(0, "isolate");
      elect(lecturer, 1);
      write_at(lecturer, 1);
      lecturer.at_server(0, "read");
      lecturer.push("deliver_all");
      lecturer.in_menu(0, "ask", "client.read_local");
      lecturer.push("deliver_all");
      EXPECT(lecturer.frame().requests.at(1).open);
      EXPECT(lecturer.frame().requests.at(2).stale);
      const std::string id = base::text(lecturer.ids[0].value());
      EXPECT(lecturer.sentence_in("stale." + id).starts_with("#3 local read"));
      EXPECT(lecturer.sentence_in("one_read." + id).starts_with("#2 ReadIndex: waits"));
      EXPECT_FALSE(lecturer.has("read_note." + id));
      lecturer.expect_said("answers from its own state, which is stale");
      lecturer.finish(10, "read of x has no result. The client's read of x returned no x, which is stale.");
    }
  }

  TEST_CASE("a follower loses power before its sync, or after it but before its reply arrives") {
    for (const char* dialect : kBothDialects) {
      for (const bool has_synced : {false, true}) {
        CAPTURE(dialect);
        Lecturer lecturer(dialect);
        lecturer.in_menu(1, "disk", "disk.slow");
        lecturer.at_server(0, "propose");
        lecturer.push("deliver_next");
        lecturer.deliver(0, 1);
        EXPECT_FALSE(lecturer.has(lecturer.stack(1, 0)));
        if (has_synced) lecturer.at_server(1, "finish_sync");
        lecturer.at_server(1, "crash");
        lecturer.at_server(1, "restart");
        EXPECT(lecturer.log_of(1) == (has_synced ? "x=1" : ""));
        EXPECT(lecturer.has(lecturer.stack(1, 0)) == has_synced);
        lecturer.expect_said("{1} restarts");
        lecturer.finish(10);
      }
    }
  }

  TEST_CASE("Figure 8: an entry of an old term is on a majority, and is overwritten") {
    Lecturer lecturer("paper");
    begin_figure_8(lecturer);
    lecturer.at_server(0, "crash");
    lecturer.at_server(4, "restart");
    elect(lecturer, 4, 2);
    for (const std::size_t who : {1U, 2U, 3U, 4U}) EXPECT(lecturer.log_of(who) == "x=2");
    lecturer.finish(30);
  }

  TEST_CASE("Figure 8: an entry of the leader's own term commits it, and the rival cannot win") {
    Lecturer lecturer("paper");
    begin_figure_8(lecturer);
    write_at(lecturer, 0);
    EXPECT(lecturer.log_of(0) == "X=1 X=3");
    lecturer.at_server(0, "crash");
    lecturer.at_server(4, "restart");
    elect(lecturer, 4, 2);
    EXPECT(current_leader(lecturer.frame()) == nullptr);
    lecturer.expect_said("{1} refuses");
    lecturer.finish(30);
  }

  TEST_CASE(
      "with 15 servers, every follower's entry has a label of its own, and one Undo takes back Deliver all") {
    Lecturer lecturer("paper", {1280, 800}, 15);
    lecturer.at_server(0, "propose");
    lecturer.key(ImGuiKey_M, ImGuiMod_Shift);
    lecturer.finish_gliding();
    for (std::size_t who = 1; who < 15; ++who)
      EXPECT(lecturer.sentence_in(lecturer.stack(0, who)).starts_with("x=1 "));
    const std::uint64_t digest = lecturer.frame().digest;
    lecturer.push("deliver_all");
    EXPECT(lecturer.frame().requests.at(0).status == sim::RequestState::Committed);
    lecturer.key(ImGuiKey_U);
    EXPECT(lecturer.frame().digest == digest);
  }

  TEST_CASE("a transfer whose TimeoutNow is lost is given up by hand, and writes go on") {
    for (const char* dialect : kBothDialects) {
      CAPTURE(dialect);
      Lecturer lecturer(dialect);
      lecturer.in_menu(0, "transfer");
      lecturer.push("drop_all");
      lecturer.at_server(0, "abort_transfer");
      lecturer.expect_said("{0} aborts");
      write_at(lecturer, 0);
      lecturer.finish(10, "{0} leads. The client's write x=1 is acknowledged.");
    }
  }

  TEST_CASE(
      "a transfer to a follower that lags says when TimeoutNow is sent, and the replay that it is open") {
    Lecturer lecturer("paper");
    lecturer.at_server(0, "propose");
    lecturer.push("deliver_next");
    lecturer.app().act(
        {.kind = sim::Command::Kind::Transfer, .node = lecturer.ids[0], .peer = lecturer.ids[1]});
    lecturer.draw(3);
    lecturer.deliver(0, 1);
    lecturer.deliver(1, 0);
    lecturer.expect_said("{0} sends TimeoutNow to {1}.");
    lecturer.finish(10, "{0} is still transferring leadership to {1}.");
  }

  TEST_CASE("heartbeats that repeat an entry say so") {
    Lecturer lecturer("paper");
    lecturer.at_server(0, "propose");
    lecturer.push("deliver_next");
    lecturer.push("drop_all");
    lecturer.at_server(0, "heartbeat");
    lecturer.expect_said("{0} sends heartbeats. They also carry the entries");
  }

  TEST_CASE("a new leader does not know that an entry is committed, though the logs show it") {
    Lecturer lecturer("paper");
    write_at(lecturer, 0);
    lecturer.at_server(0, "crash");
    elect(lecturer, 1);
    lecturer.expect_said("{1} does not know that entry 1 is committed.");
  }

  TEST_CASE("servers are removed and added while no time passes, the leader too") {
    using Kind = sim::Command::Kind;
    for (const char* dialect : kBothDialects) {
      for (const int who : {0, 1, -1}) {  // the last one is new
        const Kind kind = who < 0 ? Kind::AddServer : Kind::RemoveServer;
        CAPTURE(dialect);
        CAPTURE(who);
        Lecturer lecturer(dialect);
        const NodeId server = who < 0 ? raft::kNone : lecturer.ids.at(static_cast<std::size_t>(who));
        lecturer.app().act(about(kind, server));
        lecturer.draw(3);
        for (int round = 0; lecturer.has("operate"); ++round) {
          REQUIRE(round < 8);
          lecturer.push("operate");
          if (lecturer.frame().waiting.next) lecturer.push("deliver_all");
        }
        const raft::ConfState voters =
            lecturer.world().member(lecturer.world().leader()).node().conf_state();
        EXPECT(voters.voters.size() == (kind == Kind::AddServer ? 6 : 4));
        EXPECT_FALSE(voters.has(server));
        lecturer.expect_said("The operator has nothing more to do.");
        lecturer.finish(16);
      }
    }
  }

  TEST_CASE("the operator says what it waits for") {
    Lecturer lecturer("paper");
    lecturer.app().act(about(sim::Command::Kind::RemoveServer, lecturer.ids[1]));
    lecturer.draw(3);
    for (const char* button : {"operate", "drop_all", "operate"}) lecturer.push(button);
    lecturer.expect_said("The operator looks at the cluster again. It waits for {0} to commit");
    EXPECT(lecturer.sentence_in("waiting_count") == "The operator waits ");
  }

  TEST_CASE("a follower says that it has the entries of a duplicate, and keeps later ones") {
    for (const char* dialect : kBothDialects) {
      CAPTURE(dialect);
      Lecturer lecturer(dialect);
      lecturer.at_server(0, "propose");
      lecturer.push("deliver_next");
      lecturer.on_message(0, 1, "duplicate");
      lecturer.on_message(0, 1, "duplicate");
      lecturer.deliver(0, 1);
      lecturer.deliver(0, 1);
      lecturer.expect_said("{1} has this entry already. Its log stays as it is.");
      lecturer.delay(0, 1);
      lecturer.at_server(0, "propose");
      lecturer.at_client_message("request", 0, "deliver");
      // The delayed message does not hide the new one.
      EXPECT(!lecturer.sentence_in(lecturer.stack(0, 1)).contains("delayed"));
      lecturer.deliver(0, 1);
      lecturer.deliver(0, 1);
      EXPECT(lecturer.log_of(1) == "x=1 x=2");
      lecturer.expect_said("It keeps its later entries");
    }
  }

  TEST_CASE("a follower that keeps a conflicting entry is not said to have the leader's") {
    Lecturer lecturer("paper\nbugs=conflict_kept");
    crash_with_one_copy(lecturer);
    elect(lecturer, 2);
    lecturer.at_server(2, "propose");
    lecturer.at_client_message("request", 2, "deliver");
    lecturer.deliver(2, 1);
    REQUIRE(lecturer.log_of(1) == "x=1");
    lecturer.expect_unsaid("{1} has this entry already");
  }

  TEST_CASE("captions say where etcd's rules differ from what a reader of the paper expects") {
    for (const bool has_check_quorum : {false, true}) {
      Lecturer lecturer(
          base::text("paper\npre_vote=true\ncheck_quorum=", has_check_quorum ? "true" : "false"));
      lecturer.at_server(1, "timeout");
      lecturer.deliver(1, 0);
      lecturer.expect_said(has_check_quorum
                               ? "{0} ignores"
                               : "Without CheckQuorum, a working leader is no reason to refuse.");
      lecturer.deliver(1, 2);
      lecturer.expect_said(
          has_check_quorum
              ? "{2} ignores"
              : "{2} would vote for {1}. Their logs are equally up to date. Without CheckQuorum");
    }
    Lecturer lecturer("paper");
    lecturer.app().act({.kind = sim::Command::Kind::Reconfigure,
                        .changes = {{sim::Change::Kind::Remove, lecturer.ids[0]}}});
    lecturer.draw(3);
    lecturer.deliver(0, 1);
    lecturer.deliver(1, 0);
    lecturer.expect_said("3 of 5 servers. As in etcd, the change counts only after its commit.");
    lecturer.push("deliver_all");
    lecturer.expect_said("It appends a no-op, which tells the others that its removal is committed.");
  }

  TEST_CASE("the timeline steps through the moves of one instant, and a video has time for each") {
    Lecturer lecturer("paper");
    crash_with_one_copy(lecturer);
    EXPECT(lecturer.sentence_in("timeline.moves") == "move 5 of 5 ");
    lecturer.click("moves.move.2");
    EXPECT(lecturer.frame().waiting.messages == 4);
    lecturer.key(ImGuiKey_RightArrow);
    EXPECT(lecturer.sentence_in("timeline.moves") == "move 3 of 5 ");
    lecturer.key(ImGuiKey_End);
    const lab::Timeline& timeline = lecturer.app().workbench().timeline();
    for (const bool is_script : {false, true}) {
      for (const bool is_auto : {false, true}) {
        CaptureRenderer renderer(is_script ? timeline.script() : timeline.recording(false));
        CaptureOptions capture{
            .from_us = timeline.now_us() - 1000, .to_us = timeline.now_us(), .is_auto = is_auto};
        REQUIRE(renderer.plan(capture).ok());
        std::map<std::uint64_t, int> pictures;
        for (const CaptureOptions::Paced& one : *capture.pace)
          pictures[one.position.is_at_event ? one.position.event : 0] += 1;
        pictures.erase(0);
        EXPECT(pictures.size() == 5);
        for (const auto& [move, count] : pictures) EXPECT(count >= capture.rate);
        renderer.set_picture(capture, capture.pictures() - 1);
        EXPECT(renderer.frame().digest == timeline.digest());
      }
    }
  }

  TEST_CASE("the timeline shows each leader of one instant, and the time between them") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      CAPTURE(size.x);
      Lecturer lecturer("paper", size);
      const auto expect_at_playhead = [&](const char* region, const std::string& words) {
        if (size.x > 400 || lecturer.region(region).w >= 80)  // a phone has less room for one move
          EXPECT_MESSAGE(lecturer.sentence_in(region).starts_with(words), lecturer.sentence_in(region));
        EXPECT(lecturer.region(region).x <= lecturer.region("playhead").center().x);
        EXPECT(lecturer.region(region).right() >= lecturer.region("playhead").center().x);
      };
      crash_with_one_copy(lecturer);
      expect_at_playhead("timeline.no_leader", "no leader");
      elect(lecturer, 1);
      expect_at_playhead("timeline.leader.1", base::text('S', lecturer.ids[1].value()));
      EXPECT(lecturer.region("timeline.leader.0").right() < lecturer.region("timeline.no_leader").x);
      // The old leader has not heard of the next one.
      lecturer.at_server(1, "isolate");
      lecturer.at_server(0, "restart");
      elect(lecturer, 0, 2);
      expect_at_playhead("timeline.leader.2", base::text('S', lecturer.ids[0].value()));
      EXPECT(lecturer.region("timeline.leader.2").y > lecturer.region("timeline.leader.1").y);
      EXPECT(lecturer.region("timeline.leader.2").x > lecturer.region("timeline.leader.1").x);
      lecturer.app().steer(cmd::Seek{*lecturer.frame().moves->after_move(2)});
      lecturer.move({0, 0});
      expect_at_playhead("timeline.leader.0", base::text('S', lecturer.ids[0].value()));
    }
  }

  TEST_CASE("a vote that arrives twice counts once, and the buttons stay when nothing waits any more") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      Lecturer lecturer("paper", size);
      lecturer.at_server(1, "timeout");
      lecturer.deliver(1, 3);
      for (const std::string& button :
           {lecturer.stack(3, 1), std::string("offer.more"), std::string("menu.message.duplicate")})
        lecturer.click(button);
      for (int copy = 0; copy < 2; ++copy) lecturer.deliver(3, 1);
      lecturer.expect_said("{1} gets the same vote again.");
      const Rect place = lecturer.region("deliver_next");
      lecturer.push("deliver_all");
      EXPECT(lecturer.region("deliver_next") == place);
      for (std::size_t who = 0; who < 5; ++who)
        EXPECT(lecturer.member(who).status.soft_state.leader == lecturer.ids[1]);
    }
  }

  TEST_CASE("a heal saves a message that was sent before the cut, but not one that was sent into it") {
    for (const bool is_sent_first : {true, false}) {
      Lecturer lecturer("paper");
      if (!is_sent_first) lecturer.at_server(1, "isolate");
      lecturer.at_server(0, "propose");
      lecturer.push("deliver_next");
      if (is_sent_first) lecturer.at_server(1, "isolate");
      const std::vector<MessageView>& messages = lecturer.frame().messages;
      const auto entry = std::ranges::find_if(messages, [&](const MessageView& view) {
        return view.message.to == lecturer.ids[1] && !view.message.entries.empty();
      });
      REQUIRE(entry != messages.end());
      EXPECT(std::string(fate_in_words(*entry)) ==
             (is_sent_first ? "lost unless its link heals" : "will be lost"));
      lecturer.push("try.undo_split");
      lecturer.deliver(0, 1);
      EXPECT(lecturer.log_of(1) == (is_sent_first ? "x=1" : ""));
    }
  }

  TEST_CASE(
      "a voter that ignored a pre-vote says why it answers the next one, although no time has passed") {
    for (const char* fault : {"crash", "isolate"}) {
      CAPTURE(fault);
      Lecturer lecturer("etcd");
      const std::string ignores = base::text("ignores.", lecturer.ids[3].value());
      elect(lecturer, 1);
      lecturer.expect_said("It still follows {0}: its election timer has not expired.");
      EXPECT(lecturer.has(ignores));
      lecturer.at_server(0, fault);
      lecturer.at_server(1, "timeout");
      EXPECT_FALSE(lecturer.has(ignores));
      lecturer.deliver(1, 2);
      lecturer.expect_said(
          "{2} would vote for {1}. Their logs are equally up to date. "
          "While paused, a silent leader is treated as timed out.");
    }
  }

  TEST_CASE("the notice after Deliver all goes with the next action, step or Undo") {
    for (const ImGuiKey key : {ImGuiKey_P, ImGuiKey_LeftArrow, ImGuiKey_RightArrow, ImGuiKey_U}) {
      Lecturer lecturer("paper");
      lecturer.at_server(0, "propose");
      lecturer.click("deliver_all");
      for (int i = 0; i < 100 && lecturer.view("notice").empty(); ++i)
        lecturer.draw(1, Screen::kLongPictureS);
      REQUIRE(lecturer.view("notice").starts_with("All delivered."));
      lecturer.key(key);
      EXPECT_FALSE(lecturer.view("notice").starts_with("All delivered."));
    }
  }

  TEST_CASE("the later attempt is marked as the retry, whichever server the client asked first") {
    for (std::size_t asked = 0; asked < 5; ++asked) {
      for (const std::size_t next_leader : {2U, 4U}) {
        CAPTURE(asked);
        CAPTURE(next_leader);
        Lecturer lecturer("paper");
        lecturer.at_server(asked, "propose");
        while (lecturer.log_of(0).empty()) lecturer.push("deliver_next");
        lecturer.deliver(0, 1);
        lecturer.push("drop_all");
        elect(lecturer, next_leader);
        REQUIRE(lecturer.leader() == lecturer.ids[next_leader]);
        lecturer.push("retry");
        for (int i = 0; i < 8 && lecturer.log_of(next_leader).empty(); ++i) lecturer.push("deliver_next");
        EXPECT(lecturer.member(next_leader).entries.at(0).is_retry);
        EXPECT_FALSE(build_frame(lecturer.app().workbench().timeline())
                         .members.at(lecturer.ids[1].value() - 1)
                         .entries.at(0)
                         .is_retry);
      }
    }
  }

  TEST_CASE("a restart says which vote the server remembers") {
    Lecturer lecturer("paper");
    lecturer.at_server(1, "timeout");
    lecturer.deliver(1, 2);
    for (const std::size_t who : {2U, 1U}) {
      lecturer.at_server(who, "crash");
      lecturer.at_server(who, "restart");
    }
    lecturer.expect_said(
        "{2} restarts. It recovers term 2 and an empty log. It remembers its vote for {1}.");
    lecturer.expect_said(
        "{1} restarts. It recovers term 2 and an empty log. It remembers its vote for itself.");
  }

  TEST_CASE("a retry that commits together with its first attempt is skipped") {
    Lecturer lecturer("paper");
    lecturer.at_server(0, "propose");
    for (const char* button : {"deliver_next", "drop_all", "retry", "deliver_all"}) lecturer.push(button);
    EXPECT(lecturer.log_of(0) == "X=1 X=1");
    lecturer.expect_said("{0} skips entry 2.");
  }

  TEST_CASE("a screen reader delivers and drops messages, a client's too") {
    Lecturer lecturer("paper");
    lecturer.use("Write");
    lecturer.use("Request to ");
    lecturer.use("Drop");
    EXPECT(lecturer.frame().waiting.messages == 0);
    lecturer.use("Retry");
    lecturer.use("Deliver all");
    lecturer.draw(100, Screen::kLongPictureS);
    EXPECT(lecturer.frame().requests.at(0).status == sim::RequestState::Committed);
  }

  TEST_CASE(
      "the first action in an answer keeps the pause, ends the script, and one press returns to the step") {
    for (const char* link :
         {"?answer=life-of-a-write&step=2&present", "?answer=two-leaders&step=1", "?answer=wal&step=1"}) {
      CAPTURE(link);
      Asker reader(link);
      const std::uint64_t digest = reader.frame().digest;
      const std::size_t step = reader.card().step;
      EXPECT_FALSE(reader.frame().waiting.is_shown);
      reader.app().act(about(sim::Command::Kind::Crash, NodeId(2)));
      reader.draw(3);
      EXPECT(reader.view("playing") == "false");
      EXPECT(reader.frame().waiting.is_shown);
      EXPECT(reader.sentence_in("caption.what").starts_with("S2 crashes."));
      const std::uint64_t event = reader.frame().event;
      reader.app().seek(60'000'000);
      reader.draw(30);
      for (const lab::ActionMark& mark : *reader.frame().actions)
        EXPECT((mark.event > 0 && mark.event <= event));
      reader.push("back_to_step");
      EXPECT(reader.card().step == step);
      EXPECT(reader.frame().digest == digest);
    }
  }
}

}  // namespace
}  // namespace raftarium::viz
