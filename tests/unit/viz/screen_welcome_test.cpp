// The first visit: a cluster that runs by itself, one line about Raft, and three ways in.

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "asker.h"
#include "free_player.h"
#include "support/test.h"
#include "text_faults.h"
#include "viz/actions/acts.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

// A device that has never seen the program.
struct NewDevice {
  std::map<std::string, std::string> kept;
  bool is_met = false;

  Host host(bool reduced_motion = false) {
    Host host;
    host.reduced_motion = reduced_motion;
    host.keep = [this](const std::string& name, const std::string& text) { kept[name] = text; };
    host.kept = [this](const std::string& name) { return kept[name]; };
    host.lesson_left = [this] { is_met = true; };
    return host;
  }
};

std::ptrdiff_t candidates_in(const Frame& frame) {
  return std::ranges::count_if(frame.members, [](const MemberView& member) {
    return member.status.soft_state.role == raft::Role::Candidate;
  });
}

std::string in_one_line(std::string lines) {
  std::ranges::replace(lines, '\n', ' ');
  return lines;
}

}  // namespace

TEST_SUITE("the first visit") {
  TEST_CASE("the first picture shows a running election under one line of purpose, with free play first") {
    for (const Vec2 size : {Vec2{1280, 800}, {1920, 1080}, {390, 664}, {320, 568}, {844, 390}}) {
      CAPTURE(size.x);
      Screen visitor(size);
      visitor.app().welcome();
      visitor.draw();
      EXPECT(visitor.view("playing") == "true");
      EXPECT(visitor.frame().members.size() == 5);
      EXPECT(candidates_in(visitor.frame()) == 1);
      EXPECT(visitor.frame().messages.size() == 4);
      EXPECT(in_one_line(visitor.words_in("welcome.purpose")) ==
             "Raft keeps servers in agreement. Try to break it. ");
      EXPECT_FALSE(visitor.has("card.next"));
      float y = 0;
      for (const auto& [name, title] : {std::pair("card.leave", "Play freely\n"),
                                        {"welcome.break", "Can you break Raft?\n"},
                                        {"welcome.invent", "Invent Raft\n"}}) {
        EXPECT(visitor.words_in(name).contains(title));
        EXPECT(std::exchange(y, visitor.region(name).y) < visitor.region(name).y);
      }
      const Rect stage = visitor.region("stage");
      EXPECT(stage.w * stage.h > 0.33F * size.x * size.y);
      for (const char* name : {"welcome.purpose", "welcome.caption", "welcome.invent", "course"})
        EXPECT_MESSAGE(!overlap(stage.inset(1, 1), visitor.region(name)), std::string(name));
      for (const std::string& fault : text_faults(visitor.written())) EXPECT_MESSAGE(fault.empty(), fault);
    }
  }

  TEST_CASE("each way in opens with one press, and the search finds it by its name") {
    for (const auto& [way, name, opened] : {std::tuple("card.leave", "Play freely", "new_cluster"),
                                            {"welcome.break", "Can you break Raft?", "invent-attack"},
                                            {"welcome.invent", "Invent Raft", "invent-copies"}}) {
      const std::string traced = opened;
      CAPTURE(traced);
      Asker visitor("?scenario=split_brain&paused");
      visitor.ask(name);
      visitor.key(ImGuiKey_Enter);
      visitor.draw(3);
      EXPECT(visitor.view("scenario") == opened);
      visitor.push("home");
      visitor.push(way);
      EXPECT_FALSE(visitor.has("welcome.purpose"));
      EXPECT(visitor.view("scenario") == opened);
    }
  }

  TEST_CASE("the logo leads to the first screen from everywhere, and Continue back to the same moment") {
    for (const char* link : {"?scenario=split_brain&t=2000000&paused", "?answer=two-leaders&step=3",
                             "?answer=invent-attack&moves=put.S1", "?lesson=elections&step=3"}) {
      for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
        INFO(std::string(link), " ", size.x);
        NewDevice device;
        Asker visitor(link, size, device.host());
        if (!visitor.app().is_led()) visitor.key(ImGuiKey_P);
        const std::uint64_t digest = visitor.frame().digest;
        const bool was_led = visitor.app().is_led();
        if (!visitor.has("home")) visitor.push("more");
        visitor.push(visitor.has("home") ? "home" : "more.home");
        REQUIRE(visitor.has("welcome.purpose"));
        visitor.push("card.next");
        EXPECT(visitor.frame().digest == digest);
        EXPECT(visitor.app().is_led() == was_led);
      }
    }
  }

  TEST_CASE("the cluster stays alive, each caption is true, and after four leaders it starts over") {
    Screen visitor;
    visitor.app().welcome();
    std::set<std::uint64_t> terms;
    std::set<std::string> captions;
    std::int64_t before_us = 0;
    for (visitor.draw(); visitor.frame().time_us >= before_us; visitor.draw(1, Screen::kLongPictureS)) {
      const Frame& frame = visitor.frame();
      before_us = frame.time_us;
      REQUIRE(before_us < 12'000'000);
      const std::string card = visitor.view("card");
      CAPTURE(card);
      const auto says = [&](const char* words) { return card.contains(words); };
      const MemberView* leader = current_leader(frame);
      captions.insert(card);
      EXPECT((leader == nullptr) == (says("An election") || says("The leader crashes")));
      EXPECT(candidates_in(frame) == (says("An election") ? 1 : 0));
      EXPECT(visitor.app().notice() == "");
      if (leader == nullptr) continue;
      terms.insert(leader->status.hard_state.term.value());
      // Each leader adds one write, and the log begins at index 1.
      if (says("so it is committed"))
        EXPECT(leader->status.hard_state.commit.value() == leader->status.hard_state.term.value());
    }
    EXPECT(terms == std::set<std::uint64_t>{1, 2, 3, 4});
    EXPECT(captions.size() == 6);
    EXPECT(visitor.view("playing") == "true");
  }

  TEST_CASE("the votes arrive one by one, and the third makes the leader") {
    Screen visitor;
    visitor.app().welcome();
    std::set<std::size_t> votes;
    for (visitor.draw(); current_leader(visitor.frame()) == nullptr; visitor.draw(1, 0.05))
      votes.insert(visitor.frame().members[0].status.votes_granted.size());
    EXPECT(votes == std::set<std::size_t>{1, 2});
    const auto is_vote = [](const MessageView& view) {
      return view.message.type == raft::MessageType::MsgVoteResp;
    };
    EXPECT(std::ranges::any_of(visitor.frame().messages, is_vote));
  }

  TEST_CASE("with reduced motion it waits for a click") {
    NewDevice device;
    Screen visitor({1280, 800}, device.host(true));
    visitor.app().welcome();
    visitor.draw();
    const std::int64_t first_us = visitor.frame().time_us;
    visitor.draw(8, Screen::kLongPictureS);
    EXPECT(visitor.frame().time_us == first_us);
    EXPECT(candidates_in(visitor.frame()) == 1);
    EXPECT_FALSE(visitor.app().wants_frame());
    EXPECT(visitor.words_in("transport.play") == "Play\n");
    visitor.click("transport.play");
    EXPECT(visitor.frame().time_us > first_us);
    visitor.click("transport.play");
    EXPECT(visitor.view("playing") == "false");
  }

  TEST_CASE("the tour opens by its address, and the welcome screen leaves no session behind") {
    NewDevice device;
    Screen visitor({1280, 800}, device.host());
    visitor.app().welcome();
    visitor.play_until(1'500'000);
    visitor.app().keep_session();
    REQUIRE(visitor.app().open_link("?lesson=first_steps").ok());
    visitor.draw(3);
    EXPECT(visitor.view("scenario") == "first_steps");
    EXPECT(visitor.view("card").contains("1 of 7"));
    EXPECT_FALSE(visitor.app().resume(0));
    EXPECT_FALSE(device.is_met);
  }

  TEST_CASE("the visitor takes over the running cluster, and then nothing happens by itself") {
    for (const std::string way : {"card.leave", "member.2", "a key"}) {
      CAPTURE(way);
      NewDevice device;
      Screen visitor({1280, 800}, device.host());
      visitor.app().welcome();
      visitor.draw(3);
      if (way == "a key") {
        visitor.key(ImGuiKey_P);
      } else {
        visitor.click(way);
      }
      visitor.draw(3);
      EXPECT(device.is_met);
      EXPECT(visitor.has("panel.top_bar"));
      visitor.app().seek(4'000'000);
      visitor.draw(3);
      EXPECT(visitor.frame().requests.size() == (way == "a key" ? 1 : 0));
      REQUIRE(current_leader(visitor.frame()) != nullptr);
      EXPECT(current_leader(visitor.frame())->status.hard_state.term == raft::Term(1));
    }
  }

  TEST_CASE("Tab goes through the choices and the servers without leaving") {
    Screen visitor;
    visitor.app().welcome();
    visitor.draw(3);
    visitor.key(ImGuiKey_Tab);
    EXPECT(visitor.view("focus") == "card.leave");
    for (int i = 0; i < 6; ++i) visitor.key(ImGuiKey_Tab);
    EXPECT(visitor.has("welcome.purpose"));
  }

  TEST_CASE("free play has the paper's dialect, and a hint") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 664}}) {
      CAPTURE(size.x);
      FreePlayer visitor(size);
      EXPECT(visitor.frame().cluster->base_dialect == sim::BaseDialect::Paper);
      for (const char* name : {"stage.hint", "course", "time", "timeline"})
        EXPECT_MESSAGE(visitor.has(name), std::string(name));
    }
  }

  TEST_CASE("the suggested split has two sides, and leaves a majority that can elect a leader") {
    for (std::uint64_t crashed = 1; crashed <= 5; ++crashed) {
      CAPTURE(crashed);
      FreePlayer visitor;
      visitor.app().set_playing(false);
      visitor.app().act(about(sim::Command::Kind::Crash, raft::NodeId(crashed)));
      visitor.draw();
      visitor.app().seek(4'000'000);
      visitor.app().workbench().selection().moves.has_opened = true;  // or the list would narrow the stage
      visitor.draw(3);
      REQUIRE(current_leader(visitor.frame()) != nullptr);
      const raft::Term term = current_leader(visitor.frame())->status.hard_state.term;
      visitor.click("try.split");
      visitor.app().seek(9'000'000);
      visitor.draw(4, Screen::kLongPictureS);
      REQUIRE(visitor.frame().islands.size() == 2);
      for (std::size_t side = 0; side < 2; ++side) {
        for (const raft::NodeId id : visitor.frame().islands[side])
          EXPECT(visitor.region("region.box." + std::to_string(side))
                     .contains(visitor.region("member." + std::to_string(id.value())).center()));
      }
      EXPECT(current_leader(visitor.frame())->status.hard_state.term > term);
    }
  }

  TEST_CASE("with all controls, at most three gestures cause each of the five mechanisms") {
    struct Way {
      std::vector<const char*> clicks;
      const char* shows;
    };
    // S1 leads.
    const std::vector<Way> ways{{{"member.2", "offer.more", "menu.disk.tear_write"}, "x=1 is torn"},
                                {{"stage.disks", "member.2", "offer.tear_write"}, "x=1 is torn"},
                                {{"stage.write", "member.2", "offer.snapshot"}, "x=1\nsnapshot"},
                                {{"settings.pre_vote", "member.2", "offer.isolate"}, "term stays"},
                                {{"settings.check_quorum", "member.1", "offer.isolate"}, "steps down"},
                                {{"stage.read"}, "confirm"}};
    for (const Way& way : ways) {
      INFO(std::string(way.clicks.front()), ", ", std::string(way.shows));
      EXPECT(way.clicks.size() <= 3);
      FreePlayer visitor({1280, 800}, {}, Screen::Controls::All);
      REQUIRE(visitor.leader() == raft::NodeId(1));
      for (const char* name : way.clicks) {
        visitor.seconds_until([&] {
          return visitor.has(name) && (std::string(name) != "offer.snapshot" ||
                                       visitor.element(Listed::Role::Button, "Snapshot") != nullptr);
        });
        visitor.click(name);
      }
      EXPECT(visitor.seconds_until([&] { return visitor.words_in("stage").contains(way.shows); }) < 30);
    }
  }

  TEST_CASE("Edit logs begins with the leader of the moment") {
    FreePlayer visitor({1280, 800}, {}, Screen::Controls::All);
    visitor.click("try.crash");
    visitor.expect_caption("wins term");
    const std::string leader = visitor.frame().names.of(visitor.leader());
    visitor.click("view.logs");
    visitor.draw(3);
    EXPECT(visitor.words_in("table.leader").contains(leader + " only appends"));
  }

  TEST_CASE("a tall phone has the suggestions beside the tabs of all controls") {
    for (const Vec2 size : {Vec2{390, 844}, Vec2{412, 780}, Vec2{844, 390}}) {
      CAPTURE(size.y);
      FreePlayer visitor(size, {}, Screen::Controls::All);
      for (const char* name : {"try.crash", "try.split", "see", "tab.logs"}) EXPECT(visitor.has(name));
    }
  }

  TEST_CASE("a low phone with all controls has the suggestions in its menu") {
    FreePlayer visitor({390, 664}, {}, Screen::Controls::All);
    EXPECT(visitor.has("tab.logs"));
    for (const char* name : {"more", "more.try", "try.process"}) visitor.click(name);
    visitor.expect_caption("crash");
    for (const char* name : {"more", "more.try", "try.see.pre_vote"}) visitor.click(name);
    EXPECT(visitor.app().workbench().selection().guide.is_answer());
  }

  TEST_CASE("on a phone, a notice leaves the buttons of the stage free") {
    FreePlayer visitor({390, 664}, {}, Screen::Controls::All);
    visitor.app().steer(cmd::Say{"Undo returns to your session in “Five servers”."});
    visitor.draw(3);
    const auto& regions = visitor.app().regions();
    for (const char* button : {"stage.add_server", "stage.remove_server"}) {
      REQUIRE((visitor.has("notice") && visitor.has(button)));
      EXPECT_FALSE(overlap(*regions.find("notice"), *regions.find(button)));
    }
  }

  TEST_CASE("a suggestion leaves a paused cluster paused") {
    FreePlayer visitor;
    visitor.app().set_playing(false);
    visitor.click("try.split");
    EXPECT(visitor.frame().islands.size() == 2);
    EXPECT(visitor.view("playing") == "false");
  }
}

}  // namespace raftarium::viz
