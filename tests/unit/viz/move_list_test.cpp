// The list of moves: runs by hand are reviewed, corrected, annotated and replayed, with real gestures.

#include <functional>
#include <map>
#include <random>
#include <string>
#include <vector>

#include "base/text.h"
#include "lab/timeline/play.h"
#include "lecturer.h"
#include "support/test.h"
#include "viz/actions/exports.h"
#include "viz/actions/link_view.h"
#include "viz/figure/figure.h"
#include "viz/screen/side_by_side.h"
#include "viz/stage/sequence/diagram.h"
#include "viz/video/capture_renderer.h"

namespace raftarium::viz {
namespace {

class Annotator : public Lecturer {
 public:
  using Lecturer::Lecturer;

  lab::Timeline& timeline() { return app().workbench().timeline(); }
  const lab::MoveList& list() const { return *frame().moves; }
  std::string row(int number) { return sentence_in(base::text("moves.move.", number)); }
  void note(const std::string& text) {
    const bool opens = !has("panel.moves");
    if (opens) click("transport.moves");
    click("moves.edit.moment");
    draw(3);
    type(text);
    key(ImGuiKey_Enter);
    draw(3);
    notes.push_back(text);
    if (opens) click("transport.moves");
    finish_gliding();
  }
  void edit(const std::string& row, const std::string& offer) {
    click(row + ".more");
    draw(2);
    click("move." + offer);
    draw(3);
  }
  void write_at(std::size_t who) {
    at_server(who, "propose");
    at_client_message("request", who, "deliver");
  }
  // The entry is on the leader and one follower, and the leader is down. Five moves.
  void lose_leader() {
    write_at(0);
    deliver(0, 1);
    push("drop_all");
    at_server(0, "crash");
  }

  // Somebody opens the link, and presses Continue at each note.
  void expect_replay() {
    const std::uint64_t digest = frame().digest;
    const std::string link = shared_link();
    {
      Screen viewer({1280, 800}, {}, Controls::AsStored);
      REQUIRE(viewer.app().open_link(link).ok());
      std::vector<std::string> seen;
      for (int stops = 0; viewer.draw(3), true; ++stops) {
        REQUIRE(stops < 10);
        if (viewer.view("playing") == "true") viewer.play_on();
        viewer.draw(2);
        const std::optional<Card>& card = viewer.app().workbench().chrome().card;
        REQUIRE(card.has_value());
        if (card->button == "Watch again") break;
        seen.push_back(card->text.at(0).phrases.at(0).text);
        viewer.click("card.next");
      }
      EXPECT(seen == notes);
      EXPECT(viewer.frame().digest == digest);
    }
    take_over();
    const std::string story = export_text(timeline(), "markdown", {});
    for (const std::string& text : notes) EXPECT_MESSAGE(story.contains(text), story);
  }

  std::vector<std::string> notes;
};

// What a viewer sees of a frame.
std::string picture_of(const Frame& frame) {
  const DecisionMark* mark = decision_to_mark(frame);
  const Caption caption = caption_for(frame, mark, false);
  return base::text(frame.event, " at ", frame.time_us, ", ", frame.digest, ": ",
                    kept(caption.what + " " + caption.why),
                    mark == nullptr ? "" : base::text(" [", mark->event, ' ', mark->title, ']'));
}

TEST_SUITE("list of moves") {
  TEST_CASE("question 1: a vote is granted, its reply is lost, and the candidate tries again") {
    Annotator teacher("paper", {1280, 800}, 3);
    teacher.at_server(0, "crash");
    teacher.click("moves.edit.start");
    teacher.at_server(1, "timeout");
    teacher.deliver(1, 2);
    teacher.note("The vote is given");
    teacher.push("drop_all");
    teacher.note("Nobody leads");
    teacher.at_server(1, "timeout");
    teacher.push("deliver_all");
    EXPECT(teacher.leader() == teacher.ids[1]);
    EXPECT(teacher.row(2).contains(teacher.with_names("{1} → {2}: vote? {2} votes for {1}")));
    EXPECT(teacher.row(5).contains(teacher.with_names("{1} wins")));
    EXPECT(teacher.sentence_in("caption.what").contains(teacher.with_names("{1} wins")));
    EXPECT(teacher.sentence_in("caption.when") == "earlier in this move ");
    EXPECT(teacher.has("moves.setup"));
    teacher.expect_replay();
  }

  TEST_CASE("question 2: a log is repaired round by round, and the diagram counts the round trips") {
    for (const char* dialect : kBothDialects) {
      CAPTURE(dialect);
      Annotator teacher(dialect, {1280, 800}, 3);
      teacher.at_server(2, "crash");
      for (int writes = 0; writes < 3; ++writes) {
        teacher.at_server(0, "propose");
        teacher.push("deliver_all");
      }
      teacher.at_server(2, "restart");
      teacher.click("moves.edit.start");
      teacher.note("Three entries are missing");
      teacher.at_server(0, "heartbeat");
      int rounds = 0;
      for (; teacher.frame().waiting.next; ++rounds) teacher.push("deliver_round");
      teacher.note("Repaired");
      EXPECT(teacher.log_of(2) == "X=1 X=2 X=3");
      EXPECT(teacher.list().last_number() == rounds + 1);
      teacher.click("stage.sequence");
      teacher.draw(3);
      EXPECT(exchanges_in(teacher.frame().trace).back().round_trips == rounds / 2);
      EXPECT(teacher.sentence_in("stage").contains(base::text(rounds / 2, " round trip")));
      teacher.expect_replay();
    }
  }

  TEST_CASE("question 3: two AppendEntries arrive in the wrong order") {
    Annotator teacher("etcd");
    teacher.write_at(0);
    teacher.write_at(0);
    teacher.note("Two entries are on their way");
    teacher.click(teacher.stack(0, 1));
    teacher.deliver(0, 1);
    EXPECT(teacher.row(5).contains(teacher.with_names("{0} → {1}: x=2 {1} rejects")));
    teacher.note("The second came first");
    teacher.push("deliver_all");
    EXPECT(teacher.log_of(1) == "X=1 X=2");
    teacher.expect_replay();
  }

  TEST_CASE("question 4: the leader commits, and crashes before anyone knows") {
    Annotator teacher("paper", {390, 664});
    teacher.write_at(0);
    teacher.push("deliver_round");
    teacher.push("deliver_round");
    EXPECT(teacher.log_of(0) == "X=1");
    teacher.note("Only the leader knows");
    teacher.push("drop_all");
    teacher.at_server(0, "crash");
    teacher.at_server(3, "timeout");
    teacher.push("deliver_all");
    teacher.note("Every winner has the entry");
    EXPECT(teacher.log_of(3) == "x=1");
    teacher.expect_replay();
  }

  TEST_CASE("question 5: one follower has the entry, which is overwritten") {
    Annotator teacher("paper");
    teacher.lose_leader();
    teacher.note("Is it safe?");
    teacher.at_server(3, "timeout");
    teacher.push("deliver_round");
    teacher.push("deliver_round");
    EXPECT(teacher.row(7).contains("Round: 4 requests"));
    EXPECT(teacher.row(8).contains("Round: 3 replies"));
    teacher.at_server(3, "propose");
    teacher.push("deliver_all");
    EXPECT(teacher.sentence_in("caption.what").contains(teacher.with_names("{1}'s log is overwritten")));
    EXPECT(teacher.member(1).past.ghosts.size() == 1);
    teacher.note("It was not");
    teacher.expect_replay();
  }

  TEST_CASE("question 6: with CheckQuorum, a leader that can send but not receive steps down") {
    Annotator teacher("etcd");
    teacher.in_menu(0, "cut_incoming");
    EXPECT(teacher.list().last_number() == 1);
    teacher.at_server(0, "check_quorum");
    teacher.at_server(0, "heartbeat");
    teacher.push("deliver_all");
    teacher.note("Its followers still hear it");
    teacher.at_server(0, "check_quorum");
    teacher.note("But it hears nobody");
    EXPECT(current_leader(teacher.frame()) == nullptr);
    teacher.expect_replay();
  }

  TEST_CASE("a row unfolds, a click goes there, and a new branch leaves later notes on the old one") {
    Annotator teacher("paper");
    teacher.write_at(0);
    teacher.note("Early");
    teacher.push("deliver_round");
    teacher.note("Late");
    teacher.click("moves.move.3.fold");
    teacher.draw(2);
    teacher.click("moves.action.4");
    EXPECT(teacher.log_of(1).size() + teacher.log_of(2).size() + teacher.log_of(3).size() +
               teacher.log_of(4).size() ==
           6);
    teacher.push("drop_all");
    teacher.push("try.crash");
    EXPECT(teacher.list().notes.size() == 1);
    const lab::KeptSession session = lab::read_session("kept", to_json(teacher.app().session())).value();
    lab::Timeline again(session.scenario);
    again.restore(session.branches).finish();
    EXPECT(again.scenario().moments.size() == 1);
    again.switch_branch(0);
    EXPECT(again.scenario().moments.size() == 2);
  }

  TEST_CASE(
      "an edit keeps the later moves that fit, marks the others, and a second edit brings them back") {
    Annotator teacher("paper");
    teacher.lose_leader();
    teacher.at_server(3, "timeout");
    teacher.push("deliver_round");
    teacher.note("After the round");
    const std::size_t actions = teacher.list().order.size();
    const std::uint64_t digest = teacher.frame().digest;
    teacher.edit("moves.move.3", "reverse");
    EXPECT(teacher.row(3).contains("Drop"));
    EXPECT(teacher.view("notice").starts_with("Changed: Drop"));
    EXPECT(teacher.list().misfits == 0);
    teacher.edit("moves.move.3", "reverse");
    teacher.edit("moves.move.6", "replace");
    EXPECT(teacher.list().misfits == 4);
    EXPECT(teacher.row(6).contains("None of them fits."));
    teacher.app().workbench().notices().dismiss();
    teacher.at_server(3, "timeout");
    EXPECT(teacher.list().misfits == 0);
    EXPECT(teacher.list().order.size() == actions);
    teacher.click("moves.done");
    teacher.click("moves.move.7");
    EXPECT(teacher.frame().digest == digest);
    teacher.expect_replay();
  }

  TEST_CASE("the rows that grow with each move are those of a list that is made at once") {
    Annotator teacher("paper");
    teacher.at_server(0, "propose");
    teacher.note("The write waits.");
    teacher.at_client_message("request", 0, "deliver");
    teacher.deliver(0, 1);
    teacher.note("One follower has it.");
    teacher.push("deliver_round");
    teacher.at_server(1, "timeout");
    const auto rows = [&] {
      std::string all;
      for (int number = 1; number <= 5; ++number)
        all += base::text(teacher.row(number), ' ',
                          static_cast<int>(teacher.region(base::text("moves.move.", number)).y), '\n');
      return all;
    };
    const std::string grown = rows();
    teacher.timeline().set_notes(teacher.timeline().scenario().moments, std::nullopt);
    teacher.app().workbench().source().invalidate();
    teacher.draw(3);
    EXPECT(rows() == grown);
  }

  TEST_CASE("a write that is inserted or deleted leaves the later requests their messages") {
    Annotator teacher("paper");
    teacher.write_at(0);
    teacher.push("deliver_all");
    teacher.edit("moves.move.1", "insert");
    teacher.at_server(0, "propose");
    teacher.click("moves.done");
    teacher.key(ImGuiKey_End);
    EXPECT(teacher.list().misfits == 0);
    EXPECT(teacher.frame().requests.at(0).open);
    EXPECT_FALSE(teacher.frame().requests.at(1).open);
    EXPECT(lab::play(teacher.timeline().script_to_save(), {}).ok);
    teacher.edit("moves.move.1", "delete");
    EXPECT(teacher.list().misfits == 0);
    teacher.edit("moves.move.1", "delete");
    EXPECT(teacher.row(1).contains("its request was deleted"));
    teacher.click("moves.delete_misfits");
    EXPECT(teacher.list().order.empty());
  }

  TEST_CASE("a move amid the moves of a file starts a branch without the later ones") {
    Annotator teacher("paper");
    teacher.lose_leader();
    teacher.edit("moves.move.3", "reverse");
    teacher.app().workbench().notices().dismiss();
    teacher.at_server(0, "propose");
    EXPECT(teacher.frame().branches.size() == 2);
    EXPECT(teacher.list().last_number() == 4);
    EXPECT(lab::play(teacher.timeline().script_to_save(), {}).ok);
  }

  TEST_CASE("a row says that a write is appended, but not that a read is") {
    for (const char* request : {"read", "propose"}) {
      for (const std::size_t who : {0U, 1U}) {
        Annotator teacher("paper");
        teacher.at_server(who, request);
        teacher.at_client_message("request", who, "deliver");
        const std::string row = teacher.row(2);
        EXPECT_MESSAGE(row.contains("appends the write") == (request == std::string("propose") && who == 0),
                       row);
        EXPECT_MESSAGE(row.contains("is not the leader") == (who == 1), row);
      }
    }
  }

  TEST_CASE("another setting keeps every move in the list") {
    Annotator teacher("paper");
    teacher.lose_leader();
    teacher.at_server(3, "timeout");
    teacher.push("deliver_all");
    const std::size_t actions = teacher.list().order.size();
    teacher.app().steer(cmd::ChangeSettings{"pre_vote=true"});
    teacher.draw(3);
    EXPECT(teacher.view("playing") == "false");
    EXPECT(teacher.list().order.size() == actions);
    EXPECT(teacher.list().misfits > 0);
    EXPECT(teacher.list().made_by(teacher.frame().event) == actions);
  }

  TEST_CASE("Compare names the first move in which two runs differ") {
    Annotator teacher("paper");
    teacher.at_server(0, "propose");
    teacher.push("deliver_all");
    teacher.click("moves.move.1");
    teacher.push("drop_all");
    teacher.at_server(0, "crash");
    teacher.app().steer(cmd::ShowView{View::Compare});
    teacher.draw(10);
    const std::optional<lab::FirstDifference>& found = teacher.app().workbench().runs()->sides().difference;
    REQUIRE(found.has_value());
    EXPECT(found->sentence.ends_with(
        teacher.with_names("A has “Client → {0}: write x=1”, but B has “Drop all messages”.")));
    teacher.click("first_difference");
    EXPECT(teacher.list().number_at(teacher.frame().event) == 2);
  }

  TEST_CASE("the buttons keep their places, and N selects the client's request") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 664}}) {
      CAPTURE(size.x);
      Annotator teacher("paper", size);
      teacher.at_server(2, "crash");
      const Rect next = teacher.region("deliver_next");
      const Rect drop = teacher.region("drop_all");
      teacher.at_server(2, "restart");
      teacher.key(ImGuiKey_P);
      teacher.key(ImGuiKey_N);
      EXPECT(teacher.has("offer.message.deliver"));
      teacher.push("drop_all");
      EXPECT(teacher.region("deliver_next") == next);
      EXPECT(teacher.region("drop_all") == drop);
      EXPECT_FALSE(overlap(teacher.region("retry"), drop));
    }
  }

  TEST_CASE("the client's box has the last reply of an instant") {
    Annotator teacher("paper");
    teacher.at_server(0, "propose");
    teacher.push("drop_all");
    teacher.at_server(0, "propose");
    teacher.push("deliver_all");
    teacher.push("retry");
    teacher.push("deliver_all");
    teacher.at_server(2, "crash");
    EXPECT(teacher.sentence_in("stage").contains("Acknowledged x=1"));
  }

  TEST_CASE("the last heartbeat of a crashed leader waits") {
    Annotator teacher("paper");
    teacher.at_server(0, "heartbeat");
    teacher.app().seek(teacher.frame().time_us + 1);
    teacher.draw(2);
    const std::size_t idle = teacher.frame().waiting.messages;
    teacher.at_server(0, "crash");
    EXPECT(teacher.frame().waiting.messages >= idle + 4);
  }

  TEST_CASE("a link, a reload, a file, an embed and an image show the sender's picture") {
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
      CAPTURE(seed);
      std::mt19937_64 random(seed);
      std::string link;
      Host host;
      host.share = [&](const std::string& shared) { link = shared; };
      Screen sender({1280, 800}, host, Screen::Controls::AsStored);
      REQUIRE(sender.app().open(seed % 4 == 0 ? "leader_crash" : kNewClusterName).ok());
      sender.app().set_playing(false);
      sender.app().steer(cmd::ToStart{});
      if (seed % 2 == 0) sender.app().steer(cmd::ChangeSettings{"dialect=etcd"});
      sender.draw(2);
      if (seed % 3 != 0) sender.app().seek(static_cast<std::int64_t>(random() % 1'500'000));
      for (int round = 0; round < 4; ++round) {
        for (std::uint64_t moves = 1 + random() % 6; moves > 0; --moves) {
          const NodeId server(1 + random() % 5);
          const std::array<std::function<void()>, 9> all{
              [&] { sender.app().act(about(sim::Command::Kind::Timeout, server)); },
              [&] { sender.app().act(about(sim::Command::Kind::Crash, server)); },
              [&] { sender.app().act(next_put(sender.frame(), raft::kNone)); },
              [&] { sender.app().steer(cmd::ByHand::DeliverNext); },
              [&] { sender.app().steer(cmd::ByHand::OneRound); },
              [&] { sender.app().steer(cmd::ByHand::OneRound); },
              [&] { sender.app().steer(cmd::Step{Direction::Back}); },
              [&] { sender.app().steer(cmd::Step{Direction::Forward}); },
              [&] { sender.app().steer(cmd::DeleteActions{{static_cast<std::size_t>(random() % 8)}}); }};
          all.at(random() % all.size())();
          sender.draw(2);
        }
        CAPTURE(round);
        const std::string picture = picture_of(sender.frame());
        const lab::Timeline& run = sender.app().workbench().timeline();
        sender.app().steer(cmd::Share{.is_moment = true});
        sender.draw(2);
        for (const std::string& given :
             {link, to_json(sender.app().session()), export_text(run, "session", {})}) {
          CAPTURE(given.substr(0, 30));
          Screen receiver({1280, 800}, {}, Screen::Controls::AsStored);
          REQUIRE((given == link ? receiver.app().open_link(given)
                                 : receiver.app().open_text("run.json", given))
                      .ok());
          receiver.draw(4);
          EXPECT(picture_of(receiver.frame()) == picture);
        }
        sender.take_over();
        Figure figure;
        REQUIRE(figure.open("run.json", export_text(run, "session", {}), "").ok());
        EXPECT(picture_of(figure.frame()) == picture);
        CaptureRenderer image(lab::parse_scenario("run.json", whole_branch(run)).value());
        const CaptureOptions still{.view = moment_in_link(8, run.position(), false, {}),
                                   .from_us = run.now_us(),
                                   .to_us = run.now_us()};
        if (!run.is_at_event() && run.has_more_now()) continue;
        REQUIRE(image.set(still, run.now_us()).ok());
        EXPECT(picture_of(image.frame()) == picture);
      }
    }
  }

  TEST_CASE("a video has every move at time 0, time for each note, and a range in moves") {
    Screen screen;
    REQUIRE(screen.app().open(kNewClusterName).ok());
    screen.app().set_playing(false);
    screen.app().steer(cmd::ToStart{});
    screen.draw(2);
    screen.app().act(about(sim::Command::Kind::Timeout, NodeId(1)));
    for (int moves = 0; screen.draw(2), moves < 6; ++moves) screen.app().steer(cmd::ByHand::DeliverNext);
    screen.app().steer(cmd::WriteNote{std::nullopt, "A note that takes a while to read."});
    screen.draw(2);
    const lab::Scenario run = screen.app().workbench().timeline().recording(false);
    for (const auto& [view, moves] : {std::pair("", 7U), {"range=3-5", 4U}}) {
      CAPTURE(view);
      CaptureRenderer renderer(run);
      CaptureOptions capture{.view = view, .is_auto = true, .is_video = true};
      REQUIRE(renderer.plan(capture).ok());
      std::map<std::uint64_t, int> pictures;
      for (const CaptureOptions::Paced& one : *capture.pace) pictures[one.position.event] += 1;
      pictures.erase(0);
      EXPECT(pictures.size() == moves);
      if (moves == 7) EXPECT(pictures.rbegin()->second > 4 * capture.rate);
    }
    CaptureOptions beyond{.view = "range=3-8", .is_video = true};
    EXPECT(CaptureRenderer(run).plan(beyond).error().message ==
           "moves: expected a range within 1-7, got \"3-8\"");
    EXPECT(export_text(screen.app().workbench().timeline(), "svg", {}).contains(">move 7</text>"));
  }
}

}  // namespace
}  // namespace raftarium::viz
