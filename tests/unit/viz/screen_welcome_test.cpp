// The first visit: a cluster that runs by itself, one line about Raft, and two choices.

#include <algorithm>
#include <map>
#include <set>

#include "classroom/answers.h"
#include "screen.h"
#include "support/test.h"
#include "text_faults.h"
#include "viz/actions/acts.h"
#include "viz/frame/consequence.h"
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
  return std::count_if(frame.members.begin(), frame.members.end(), [](const MemberView& member) {
    return member.status.soft_state.role == raft::Role::Candidate;
  });
}

std::string in_one_line(std::string lines) {
  std::replace(lines.begin(), lines.end(), '\n', ' ');
  return lines;
}

// A visitor who has pressed "Play freely" under the first leader.
class FirstPlayer : public Screen {
 public:
  explicit FirstPlayer(Vec2 size = {1280, 800}, Host host = {}) : Screen(size, std::move(host)) {
    app().welcome();
    app().ui().set_reads(true);
    while (draw(1, kLongPictureS), current_leader(frame()) == nullptr) {
    }
    click("card.leave");
  }

  // Lets time run as it does by itself. Returns the real seconds until `holds` did.
  template <class Holds>
  double wait_until(const Holds& holds) {
    int pictures = 0;
    for (; !holds(); draw(1, kLongPictureS)) REQUIRE(++pictures < 240);
    return pictures * kLongPictureS;
  }
  bool says(const std::string& words) { return read(Area::Card).find(words) != std::string::npos; }
  // Skips ahead until the card says these words.
  void skip_to(const std::string& words) {
    app().set_playing(false);
    for (int i = 0; draw(2), !says(words); ++i) {
      REQUIRE_MESSAGE(i < 60, words, " is not in ", read(Area::Card));
      app().seek(frame().time_us + 150'000);
    }
    EXPECT(classroom::find_answer(consequence_in(frame()).more.answer).answer != nullptr);
    for (const std::string& fault : control_faults(app().ui())) EXPECT_MESSAGE(fault.empty(), fault);
  }
  std::string leader() const { return frame().names.of(current_leader(frame())->id); }
  bool has_leader_of(std::uint64_t term) const {
    const MemberView* leader = current_leader(frame());
    return leader != nullptr && leader->status.hard_state.term.value() >= term;
  }
  std::vector<std::string> regions_like(const std::string& prefix) const {
    std::vector<std::string> names = regions();
    std::erase_if(names, [&](const std::string& name) { return !name.starts_with(prefix); });
    return names;
  }
};

}  // namespace

TEST_SUITE("the first visit") {
  TEST_CASE("the first picture shows a running election under one line of purpose, with the story first") {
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
             "Raft keeps servers in agreement, even when some of them fail. ");
      EXPECT(visitor.words_in("card.next") == "Invent Raft\n");
      EXPECT(visitor.has("card.hint"));
      EXPECT(visitor.words_in("card.leave") == "Play freely\n");
      const Rect stage = visitor.region("stage");
      EXPECT(stage.w * stage.h > 0.4F * size.x * size.y);
      for (const char* name : {"welcome.purpose", "welcome.caption", "card.next", "card.leave"})
        EXPECT_MESSAGE(!overlap(stage.inset(1, 1), visitor.region(name)), std::string(name));
      if (size.x >= kNarrowBelow) EXPECT(visitor.words_in("welcome.purpose").find('\n') > 50);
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
      const auto says = [&](const char* words) { return card.find(words) != std::string::npos; };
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
    EXPECT(std::any_of(visitor.frame().messages.begin(), visitor.frame().messages.end(), is_vote));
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

  TEST_CASE("the tour begins with a click, and leaves no session behind") {
    NewDevice device;
    Screen visitor({1280, 800}, device.host());
    visitor.app().welcome();
    visitor.play_until(1'500'000);
    visitor.app().keep_session();
    visitor.click("card.hint");
    EXPECT(visitor.view("scenario") == "first_steps");
    EXPECT(visitor.view("card").find("1 of 7") != std::string::npos);
    EXPECT_FALSE(visitor.app().resume(0));
    EXPECT_FALSE(device.is_met);
  }

  TEST_CASE("the visitor takes over the running cluster, and then nothing happens by itself") {
    for (const std::string way : {"card.leave", "member.2", "a key", "the gallery"}) {
      CAPTURE(way);
      NewDevice device;
      Screen visitor({1280, 800}, device.host());
      visitor.app().welcome();
      visitor.draw(3);
      if (way == "a key" || way == "the gallery") {
        visitor.key(way == "a key" ? ImGuiKey_P : ImGuiKey_G);
      } else {
        visitor.click(way);
      }
      visitor.draw(3);
      EXPECT(device.is_met);
      EXPECT(visitor.has("panel.top_bar"));
      EXPECT(visitor.has("gallery") == (way == "the gallery"));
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
    EXPECT(visitor.view("focus") == "card.next");
    for (int i = 0; i < 6; ++i) visitor.key(ImGuiKey_Tab);
    EXPECT(visitor.has("welcome.purpose"));
  }

  TEST_CASE("the first play has the paper's dialect and a hint, and closing its card changes no controls") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 844}}) {
      CAPTURE(size.x);
      FirstPlayer visitor(size);
      EXPECT(visitor.frame().cluster->base_dialect == sim::BaseDialect::Paper);
      EXPECT(visitor.has("stage.hint"));
      const auto controls = [&] {
        std::vector<std::string> all;
        for (const char* prefix :
             {"settings.", "transport.", "tab.", "view.", "stage.", "branches", "ask"}) {
          const std::vector<std::string> names = visitor.regions_like(prefix);
          all.insert(all.end(), names.begin(), names.end());
        }
        return all;
      };
      visitor.app().set_playing(false);
      visitor.draw(3);
      const std::vector<std::string> with_card = controls();
      for (const char* name : {"settings.pre_vote", "stage.add_server", "transport.step", "tab.logs"})
        EXPECT_MESSAGE(visitor.has(name), std::string(name));

      visitor.click("card.leave");
      EXPECT_FALSE(visitor.has("panel.card"));
      EXPECT(controls() == with_card);
    }
  }

  TEST_CASE("the three suggestions take less than a minute, and each shows its effect") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 844}}) {
      CAPTURE(size.x);
      FirstPlayer visitor(size);
      visitor.click("card.try.0");
      double real_s = visitor.wait_until([&] { return count_waiting(visitor.frame()) == 0; });
      EXPECT(visitor.frame().requests.at(0).status == sim::RequestState::Committed);
      EXPECT(visitor.regions_like("marked.story.").empty());  // a suggestion selects no server
      EXPECT(visitor.words_in("log.1.1").ends_with("\nterm 1\n"));

      visitor.click("card.try.1");
      EXPECT(current_leader(visitor.frame()) == nullptr);
      EXPECT(visitor.element(Listed::Role::Button, "Crash the leader") == nullptr);
      real_s += visitor.wait_until([&] { return visitor.has_leader_of(2); });

      const raft::NodeId cut_off = current_leader(visitor.frame())->id;
      visitor.click("card.try.2");
      REQUIRE(visitor.frame().islands.size() == 2);
      real_s += visitor.wait_until([&] { return current_leader(visitor.frame())->id != cut_off; });
      EXPECT(real_s < 40);
      visitor.use("Heal the network");
      EXPECT(visitor.frame().islands.size() == 1);
      EXPECT(visitor.read(Area::Card)
                 .find("Write a value (done)\nCrash the leader (done)\nSplit the network (done)") !=
             std::string::npos);
      visitor.click("transport.undo");
      EXPECT(visitor.frame().islands.size() == 2);
    }
  }

  TEST_CASE(
      "in a low window the card leaves most of its column to the story, and its buttons stay in place") {
    FirstPlayer visitor({1366, 650});
    const Rect button = visitor.region("card.try.2");
    visitor.click("card.try.1");
    REQUIRE(visitor.has("card.verdict"));
    EXPECT(visitor.region("card.try.2") == button);
    EXPECT(visitor.region("panel.story").h >= 2 * visitor.region("panel.card").h);
  }

  TEST_CASE(
      "on a phone the first play has the course, the views and the clock in sight, and on a tall one the timeline") {
    FirstPlayer visitor({390, 664});
    for (const char* name : {"course", "views", "time", "card.try.0"})
      EXPECT_MESSAGE(visitor.has(name), std::string(name));
    visitor.resize({390, 844});
    for (const char* name : {"course", "views", "time", "timeline", "card.try.0"})
      EXPECT_MESSAGE(visitor.has(name), std::string(name));
  }

  TEST_CASE("the card's split moves no server, and leaves a majority that can elect a leader") {
    for (std::uint64_t crashed = 1; crashed <= 5; ++crashed) {
      CAPTURE(crashed);
      FirstPlayer visitor;
      visitor.app().set_playing(false);
      visitor.app().act(about(sim::Command::Kind::Crash, raft::NodeId(crashed)));
      visitor.draw();
      visitor.app().seek(4'000'000);
      visitor.draw(3);
      const auto seats = [&] {
        std::vector<Rect> all;
        for (const std::string& name : visitor.regions_like("member.")) all.push_back(visitor.region(name));
        return all;
      };
      const std::vector<Rect> before = seats();
      REQUIRE(current_leader(visitor.frame()) != nullptr);
      const raft::Term term = current_leader(visitor.frame())->status.hard_state.term;
      visitor.click("card.try.2");
      visitor.app().seek(9'000'000);
      visitor.draw(4, Screen::kLongPictureS);
      REQUIRE(visitor.frame().islands.size() == 2);
      EXPECT(seats() == before);
      EXPECT(visitor.has_leader_of(term.value() + 1));
    }
  }

  TEST_CASE("at most three gestures after Play freely cause each of the five mechanisms") {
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
      FirstPlayer visitor;
      REQUIRE(visitor.leader() == "S1");
      for (const char* name : way.clicks) {
        visitor.wait_until([&] {
          return visitor.has(name) && (std::string(name) != "offer.snapshot" ||
                                       visitor.element(Listed::Role::Button, "Snapshot") != nullptr);
        });
        visitor.click(name);
      }
      visitor.wait_until([&] { return visitor.words_in("stage").find(way.shows) != std::string::npos; });
    }
  }

  TEST_CASE("the card calls a write committed as soon as the leader has committed it") {
    FirstPlayer visitor;
    visitor.click("card.try.0");
    visitor.wait_until(
        [&] { return !current_leader(visitor.frame())->status.hard_state.commit.is_zero(); });
    visitor.app().set_playing(false);
    visitor.draw(2);
    REQUIRE(visitor.frame().requests.back().open);
    EXPECT(visitor.says("is committed"));
  }

  TEST_CASE("the card says what each button has caused, and leads on to the course") {
    for (const Vec2 size : {Vec2{1366, 650}, {390, 664}}) {
      FirstPlayer visitor(size);
      visitor.click("card.try.0");
      visitor.skip_to("is under way");
      visitor.skip_to("is committed: a majority");
      visitor.click("card.try.1");
      visitor.skip_to("S1 has crashed, and the servers have to elect a leader.");
      visitor.skip_to("reaches 4 of 5 voters");
      const std::string old = visitor.leader();
      visitor.click("card.try.2");
      visitor.skip_to(old + " still leads, but reaches only 1 of 5");
      visitor.skip_to("Two leaders? " + old);
      visitor.click("card.try.0");
      visitor.skip_to("is committed, while the old leader " + old);
      visitor.use("Heal the network");
      visitor.skip_to("is the only running leader");
      visitor.use("Restart S1");
      visitor.skip_to("its log does not yet match");
      visitor.skip_to("its log matches");
      const auto tells_loss = [&] {
        const auto& story = visitor.frame().story;
        return std::any_of(story.begin(), story.end(), [](const lab::StoryLine& line) {
          return line.what.find(" lost") != std::string::npos;
        });
      };
      EXPECT_FALSE(tells_loss());
      visitor.use("Start the course");
      visitor.draw(2);
      EXPECT(visitor.view("popup") == "true");
      visitor.key(ImGuiKey_Escape);
      visitor.click("card.leave");
      EXPECT(tells_loss());
    }
  }

  TEST_CASE("the sentence follows another order of buttons and a rewind, and its question opens") {
    FirstPlayer visitor;
    visitor.click("card.try.2");
    visitor.click("card.try.0");
    visitor.skip_to("waits: S1 reaches only 2 of 5");
    visitor.skip_to("Two leaders? S1");
    const std::int64_t before_us = visitor.frame().time_us;
    visitor.app().seek(before_us + 1000);
    visitor.click("card.try.1");
    visitor.skip_to("No running server reaches a majority");
    visitor.app().seek(before_us);
    visitor.draw(3);
    EXPECT_FALSE(visitor.says("Restart"));
    visitor.click("card.why");
    visitor.draw(2);
    EXPECT(visitor.view("answer") == "two-leaders");
  }

  TEST_CASE("the card survives a reload until it is closed") {
    NewDevice device;
    {
      FirstPlayer visitor({1280, 800}, device.host());
      visitor.click("card.try.1");
      visitor.app().keep_session();
    }
    for (const bool is_open : {true, false}) {
      Screen visitor({1280, 800}, device.host());
      visitor.app().ui().set_reads(true);
      REQUIRE(visitor.app().resume(0));
      visitor.draw(3);
      REQUIRE(visitor.has("card.verdict") == is_open);
      EXPECT(visitor.has("panel.card") == is_open);
      if (!is_open) break;
      EXPECT(visitor.read(Area::Card).find("Write a value\nCrash the leader (done)") != std::string::npos);
      visitor.click("card.leave");
    }
  }

  TEST_CASE("Edit logs begins with the leader of the moment") {
    FirstPlayer visitor;
    visitor.click("card.try.1");
    visitor.skip_to("leads term");
    const std::string leader = visitor.leader();
    visitor.click("view.logs");
    visitor.draw(3);
    EXPECT(visitor.words_in("table.leader").find(leader + " only appends") != std::string::npos);
  }

  TEST_CASE("on a phone, a notice leaves the buttons of the stage free") {
    FirstPlayer visitor({390, 664});
    visitor.click("card.leave");
    visitor.app().steer(cmd::Say{"Undo returns to your session in “Five servers”."});
    visitor.draw(3);
    const auto& regions = visitor.app().regions();
    for (const char* button : {"stage.add_server", "stage.remove_server"}) {
      REQUIRE((visitor.has("notice") && visitor.has(button)));
      EXPECT_FALSE(overlap(*regions.find("notice"), *regions.find(button)));
    }
  }

  TEST_CASE("a suggestion starts a paused cluster, and is also ticked by the same act with a key") {
    FirstPlayer visitor;
    visitor.app().set_playing(false);
    visitor.key(ImGuiKey_C);
    EXPECT(visitor.read(Area::Card).find("Crash the leader (done)") != std::string::npos);
    visitor.click("card.try.2");
    EXPECT(visitor.view("playing") == "true");
  }

  TEST_CASE("the card of the first play gives way to other views, and leads to the tour") {
    FirstPlayer visitor;
    for (const char* view : {"view.compare", "view.logs"}) {
      visitor.click(view);
      EXPECT_FALSE(visitor.has("panel.card"));
      EXPECT(visitor.has("settings.pre_vote"));
      visitor.click("view.watch");
    }
    visitor.click("card.hint");
    EXPECT(visitor.view("scenario") == "first_steps");
  }
}

}  // namespace raftarium::viz
