// Long documents open in parts, and at each limit the screen refuses what it could not store.

#include <string>

#include "asker.h"
#include "base/text.h"
#include "lab/timeline/document_link.h"
#include "near_limits.h"
#include "student.h"

namespace raftarium::viz {
namespace limits {

using Act = sim::Command::Kind;

int wait_for_opening(Screen& screen) {
  int frames = 0;
  for (; screen.app().opening().is_busy(); ++frames) {
    REQUIRE((frames < 2000 && screen.app().wants_frame()));
    screen.draw();
  }
  screen.draw();
  return frames;
}

// A crash after half a minute, and 200 s in all.
lab::KeptSession long_session(Asker& author) {
  author.app().workbench().timeline().run_until(30'000'000);
  author.app().act({.kind = Act::Crash, .node = raft::NodeId(2)});
  author.draw(2);
  author.app().workbench().timeline().run_until(200'000'000);
  author.app().keep_session();
  return author.app().session();
}

void open_near(Asker& user, const std::string& limit) {
  REQUIRE(user.app().open_text(limit + ".json", to_json(session_near(limit))).ok());
  wait_for_opening(user);
}

TEST_SUITE("limits") {
  TEST_CASE(
      "a long link, file or stored session opens in parts, shows its progress, and can be cancelled") {
    StudentDevice device;
    Asker user("?scenario=new_cluster&paused", {390, 664}, device.host());
    const lab::KeptSession session = long_session(user);
    App& app = user.app();
    const std::size_t place = app.stored_place().number;
    app.workbench().frame_budget().events = 2000;
    for (const std::string way : {"link", "file", "stored"}) {
      CAPTURE(way);
      const auto open = [&] {
        return way == "link"   ? app.open_link(with_document("", session).value()).ok()
               : way == "file" ? app.open_text("long.json", to_json(session)).ok()
                               : app.resume(place);
      };
      user.go("?scenario=split_brain&paused");
      const std::uint64_t serial = app.workbench().serial();
      REQUIRE(open());
      user.draw(2, Screen::kLongPictureS);
      REQUIRE(user.has("opening.progress"));
      user.proofread();
      way == "link" ? user.key(ImGuiKey_Escape) : user.push("opening.cancel");
      EXPECT((!app.opening().is_busy() && app.workbench().serial() == serial));
      EXPECT(app.notice().starts_with("Cancelled."));
      REQUIRE(open());
      EXPECT(wait_for_opening(user) > 20);
      EXPECT(app.workbench().timeline().digest() == session.branches.digest);
    }
    REQUIRE(app.open_text("long.json", to_json(session)).ok());
    REQUIRE(app.open("figure_7").ok());
    wait_for_opening(user);
    EXPECT(user.view("scenario") == "figure_7");
  }

  TEST_CASE(
      "Undo needs no wait within a long run or back to the last one, and is done in parts otherwise") {
    Asker user("?scenario=new_cluster&paused");
    const lab::KeptSession session = long_session(user);
    App& app = user.app();
    const auto frames_of = [&](Steering command) {
      app.steer(std::move(command));
      user.draw();
      return wait_for_opening(user);
    };
    app.act({.kind = Act::Restart, .node = raft::NodeId(2)});
    user.draw(2);
    EXPECT(frames_of(cmd::Undo{}) == 0);
    user.go("?scenario=split_brain&paused");
    EXPECT(frames_of(cmd::Undo{}) == 0);
    user.go("?scenario=split_brain&paused");
    user.go("?scenario=figure_7&paused");
    EXPECT(frames_of(cmd::Undo{}) == 0);
    EXPECT(frames_of(cmd::Undo{}) > 2);
    EXPECT(app.workbench().timeline().digest() == session.branches.digest);
  }

  TEST_CASE(
      "at each limit an action is refused with its reason, and the run can still be stored and saved") {
    for (const auto& one : {std::pair{"actions", "10,000 actions in a branch"},
                            {"branches", "500 branches"},
                            {"bytes", "1 MiB"}}) {
      const std::string limit = one.first;
      CAPTURE(limit);
      StudentDevice device;
      Asker user("?gallery", {1280, 800}, device.host());
      open_near(user, limit);
      int accepted = 0;
      for (; accepted < 20 && !user.app().notice().contains(one.second); ++accepted) {
        if (limit == "branches") user.app().seek(user.frame().time_us - 10'000);
        user.app().act({.kind = Act::Put, .key = "k", .value = std::string(1000, 'v')});
        user.draw(2);
      }
      EXPECT_MESSAGE((accepted > 1 && accepted < 20), user.app().notice());
      const std::uint64_t digest = user.frame().digest;
      user.app().steer(cmd::Export{"branches"});
      user.draw(2);
      user.app().keep_session();
      Asker next("?gallery", {1280, 800}, device.host());
      for (const bool is_file : {false, true}) {
        REQUIRE((is_file ? next.app().open_text("saved.json", device.file).ok() : next.app().resume(0)));
        wait_for_opening(next);
        EXPECT(next.frame().digest == digest);
      }
    }
  }

  TEST_CASE("a run stops at its hour and at its last request, and says so") {
    Asker user("?gallery");
    open_near(user, "hour");
    user.app().set_nonstop();
    user.app().set_playing(true);
    user.play_on();
    EXPECT(user.frame().time_us == lab::kMaxDurationUs);
    EXPECT(user.app().notice().starts_with("Paused: a run lasts at most one hour."));
    open_near(user, "requests");
    for (int i = 0; i < 3; ++i) {
      user.app().act({.kind = Act::Put, .key = "k", .value = "v"});
      user.draw(2);
    }
    EXPECT_MESSAGE(user.app().notice().contains("200000 requests"), user.app().notice());
    EXPECT(user.app().workbench().timeline().journal().size() == 2);
  }

  TEST_CASE("a link opens at any time of the hour") {
    StudentDevice device;
    Asker user("?scenario=new_cluster&t=11m&paused", {1280, 800}, device.host());
    while (user.app().seeking()) user.draw();
    EXPECT(user.frame().time_us == 660'000'000);
  }

  TEST_CASE("a reload on the way to a link's time continues to that time") {
    std::string moment;
    Host host;
    host.keep = [](const std::string&, const std::string&) {};
    host.kept = [](const std::string&) { return std::string(); };
    host.unkept = [&](const std::string& now) { moment = now; };
    Asker user("?scenario=split_brain&t=11m&paused", {1280, 800}, host);
    REQUIRE(user.app().seeking());
    user.app().keep_session();
    EXPECT_MESSAGE(moment.contains("t=660000000"), moment);
  }

  TEST_CASE("the open board keeps many moves out of the query, and refuses more than a link holds") {
    std::string moves = "crash.S3";
    for (int i = 1; i < 1000; ++i) moves += "-restart.S3-crash.S3";
    StudentDevice device;
    Asker user("?answer=invent-attack&moves=" + moves, {1280, 800}, device.host());
    const auto move = [&](Act kind) {
      while (user.app().workbench().is_loading()) user.draw();
      while (user.card().puzzle->is_playing) user.draw(1, Screen::kLongPictureS);
      user.app().act({.kind = kind, .node = raft::NodeId(3)});
      user.draw();
      EXPECT_FALSE(user.app().workbench().is_loading());
    };
    move(Act::Restart);
    move(Act::Crash);
    EXPECT(user.app().notice().starts_with("A link holds at most 2,000 moves."));
    const std::uint64_t digest = user.frame().digest;
    user.app().steer(cmd::Share{});
    user.draw(2);
    EXPECT(device.link.starts_with("?answer=invent-attack#q=moves=crash.S3-"));
    user.go(device.link);
    while (user.app().workbench().is_loading()) user.draw();
    EXPECT((user.card().puzzle->made.size() == 2000 && user.frame().digest == digest));
  }

  TEST_CASE("a form stays open with the reason why its action was refused") {
    Asker user("?scenario=first_election&t=1s&paused");
    user.click("client", ImGuiMouseButton_Right);
    user.push("menu.client.put_as");
    user.click("form.key");
    user.key(ImGuiKey_End);
    user.key(ImGuiKey_Backspace);
    REQUIRE(user.app().workbench().selection().form->fields.at(0).text.empty());
    user.key(ImGuiKey_Enter);
    user.draw(3);
    REQUIRE(user.has("form.error"));
    EXPECT(user.sentence_in("form.error").contains("key"));
    EXPECT_FALSE(user.app().workbench().selection().form->error.empty());
  }

  TEST_CASE("free play begins with five running servers at any moment of the welcome, and reopens paused") {
    for (const int frames : {20, 40, 50, 60}) {
      StudentDevice device;
      Host host = device.host();
      host.reduced_motion = false;
      Screen user({1280, 800}, host);
      user.app().welcome();
      user.draw(frames, Screen::kLongPictureS);
      user.app().steer(cmd::CardButton::Leave);
      user.draw(2);
      for (const MemberView& member : user.frame().members) EXPECT(member.process == Process::Running);
      user.app().steer(cmd::TogglePlay{});
      user.draw(2);
      EXPECT(device.store["session 1"].contains(R"("playing":false)"));
    }
  }

  TEST_CASE("an exercise that is only to be watched has no button that writes, and no empty menu") {
    Asker user("?exercise=split_vote");
    EXPECT((!user.has("stage.write") && user.app().ui().listing().stop("client") == nullptr));
    user.go("?exercise=longest_log");
    user.click("member.1");
    EXPECT_FALSE(user.has("offer.more"));
  }
}

}  // namespace limits
}  // namespace raftarium::viz
