// Be the server, on the screen: levels, and a game in free play.

#include <algorithm>

#include "classroom/game/game.h"
#include "classroom/game/shortcuts.h"
#include "student.h"
#include "support/test.h"
#include "text_faults.h"

namespace raftarium::viz {
namespace {

struct GamePlayer {
  explicit GamePlayer(StudentDevice& its_device, const std::string& level, Vec2 size = {1280, 800},
                      std::uint32_t round = 0)
      : device(its_device),
        screen(size, device.host()),
        own(classroom::exercise_for(*classroom::find_exercise(level), "ada", round)) {
    device.open(screen, "?exercise=" + level, "ada");
  }

  void press(const std::string& id) {
    REQUIRE_MESSAGE(screen.app().ui().listing().stop(id) != nullptr, id);
    screen.app().ui().press(id);
    screen.draw(3);
  }
  void go_to_decision() {
    press("card.next");
    screen.play_on();
  }
  // By the names that a screen reader has.
  void choose(const classroom::DecisionPoint& point, const sim::Choice& choice) {
    for (const classroom::Prompt& prompt : point.prompts) {
      if (!classroom::applies(point, prompt, choice)) continue;
      const auto option = std::ranges::find_if(
          prompt.options, [&](const auto& one) { return one.value == choice.*prompt.field; });
      screen.use(base::text(prompt.label, ": ",
                            (option == prompt.options.end() ? prompt.options[0] : *option).label));
    }
  }
  void decide(const classroom::DecisionPoint& point, const sim::Choice& choice) {
    choose(point, choice);
    press("card.next");
  }
  // Plays by the rules, and stops at the first decision in which the longest log is a trap.
  const classroom::DecisionPoint& go_to_trap() {
    for (const classroom::DecisionPoint& point : own.decisions) {
      go_to_decision();
      if (classroom::shortcuts().front().errs_in(point)) return point;
      decide(point, point.right);
    }
    FAIL("no trap");
    return own.decisions.front();
  }
  bool reads(const std::string& words) { return screen.read(Area::Card).contains(words); }

  StudentDevice& device;
  Screen screen;
  classroom::Exercise own;
};

sim::Choice granting(const classroom::DecisionPoint& point) {
  sim::Choice choice = point.right;
  choice.accepts = 1;
  return choice;
}

void expect_veiled(const Frame& frame, raft::NodeId player) {
  EXPECT(frame.story.empty());
  for (const MemberView& member : frame.members) {
    if (member.id != player)
      EXPECT((member.entries.empty() && member.store.empty() && !member.known.commit));
    for (const EntryView& entry : member.entries) EXPECT_FALSE(entry.stays);
  }
  for (const MessageView& view : frame.messages)
    EXPECT((view.message.from == player || view.message.to == player));
}

}  // namespace

TEST_SUITE("be the server") {
  TEST_CASE("each level is solved by the rules, in every size, and its submission is verified") {
    const std::array<std::pair<const char*, Vec2>, 4> games{{{"play_elections", {1280, 800}},
                                                             {"play_replication", {390, 664}},
                                                             {"play_leader", {390, 664}},
                                                             {"play_everything", {1366, 650}}}};
    for (const auto& game : games) {
      CAPTURE(std::string(game.first));
      StudentDevice device;
      GamePlayer ada(device, game.first, game.second);
      for (const classroom::DecisionPoint& point : ada.own.decisions) {
        ada.go_to_decision();
        expect_veiled(ada.screen.frame(), ada.own.player);
        // Every question is in sight, on a phone after one tap at most.
        if (game.second.x < kNarrowBelow && ada.screen.has("card.more")) ada.screen.click("card.more");
        EXPECT_MESSAGE(!ada.screen.has("card.more"), ada.screen.words_in("panel.card"));
        for (const std::string& fault : text_faults(ada.screen.written())) EXPECT_MESSAGE(false, fault);
        ada.decide(point, point.right);
        REQUIRE(ada.reads("Right."));
        for (const std::string& fault : text_faults(ada.screen.written())) EXPECT_MESSAGE(false, fault);
      }
      ada.press("card.next");
      EXPECT(ada.reads("10 of 10 decisions right"));
      EXPECT(ada.screen.frame().player == raft::kNone);
      EXPECT(device.grades(ada.screen, base::text("?set=", game.first)).grades.at(0).solved);
    }
  }

  TEST_CASE("a wrong vote is explained and played out, and the end leads to its lesson") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      StudentDevice device;
      GamePlayer ada(device, "play_elections", size);
      const classroom::DecisionPoint& trap = ada.go_to_trap();
      ada.decide(trap, granting(trap));
      EXPECT(ada.reads("Raft would reject this request."));
      EXPECT(ada.reads("The last term counts first."));
      ada.screen.use("See what it breaks");
      device.answer_search(ada.screen);
      ada.screen.play_on();
      EXPECT(ada.reads("A committed entry is lost"));
      REQUIRE_FALSE(ada.screen.frame().broken.empty());
      ada.screen.use("Back to the game");
      expect_veiled(ada.screen.frame(), ada.own.player);
      EXPECT(ada.screen.frame().branches.size() == 1);
      for (const classroom::DecisionPoint* point = &trap + 1; point <= &ada.own.decisions.back(); ++point) {
        ada.go_to_decision();
        ada.decide(*point, point->right);
      }
      ada.press("card.next");
      EXPECT(ada.reads("9 of 10 decisions right"));
      const gradebook::Grade grade = device.grades(ada.screen, "?set=play_elections").grades.at(0);
      EXPECT((!grade.solved && grade.refused.empty()));
      EXPECT(grade.mistakes ==
             std::vector<std::string>{"Missed: Up to date: the last term first, then the length"});
      ada.screen.use("Up to date: the last term first");
      EXPECT(ada.reads("Figure 7"));
    }
  }

  TEST_CASE("a mistake without harm says what saved the cluster, and leads to another run and back") {
    StudentDevice device;
    GamePlayer ada(device, "play_replication", {390, 664});
    bool has_erred = false;
    for (const classroom::DecisionPoint& point : ada.own.decisions) {
      ada.go_to_decision();
      const bool errs =
          !has_erred && classroom::main_prompt(point).situation == classroom::Situation::OtherTerm;
      ada.decide(point, errs ? granting(point) : point.right);
      if (!errs) continue;
      has_erred = true;
      const std::uint64_t digest = ada.screen.frame().digest;
      ada.screen.use("See what it breaks");
      device.answer_search(ada.screen);
      EXPECT(ada.reads("This mistake did no harm this time."));
      EXPECT(ada.reads("so it did not rely on your copy. You applied no entry"));
      for (const std::string& fault : text_faults(ada.screen.written())) EXPECT_MESSAGE(false, fault);
      ada.screen.use("Show a counterexample");
      device.answer_search(ada.screen);
      ada.screen.play_on();
      EXPECT(ada.reads("This is another run"));
      EXPECT_FALSE(ada.reads("Unsafe:"));
      EXPECT(ada.reads("wrong prevLogTerm"));
      EXPECT_FALSE(ada.screen.frame().broken.empty());
      ada.screen.use("Back to the game");
      expect_veiled(ada.screen.frame(), ada.own.player);
      EXPECT(ada.screen.frame().digest == digest);
      EXPECT(ada.screen.frame().branches.size() == 1);
    }
    ada.press("card.next");
    EXPECT(ada.reads("9 of 10 decisions right"));
    EXPECT(device.grades(ada.screen, "?set=play_replication").grades.at(0).refused.empty());
  }

  TEST_CASE("no turn of a level can be taken twice, or be looked up") {
    StudentDevice device;
    GamePlayer first(device, "play_elections");
    const classroom::DecisionPoint& trap = first.go_to_trap();
    const std::uint64_t event = first.screen.frame().event;
    for (const ImGuiKey key : {ImGuiKey_RightArrow, ImGuiKey_End, ImGuiKey_Space, ImGuiKey_LeftArrow}) {
      first.screen.app().ui().clear_focus();
      first.screen.key(key);
      first.screen.draw(3, 0.2);
      EXPECT(first.screen.frame().event == event);
    }
    first.screen.app().steer(cmd::Export{"session"});
    first.screen.draw(2);
    EXPECT(device.file.empty());
    {
      GamePlayer second(device, "play_elections");
      second.go_to_decision();
      second.decide(trap, granting(trap));
    }
    first.screen.take_over();
    first.decide(trap, trap.right);
    EXPECT(first.screen.app().notice().starts_with("You already answered this in another window"));
    EXPECT(device.grades(first.screen, "?set=play_elections").grades.at(0).says.contains("Missed"));
    first.press("card.leave");
    EXPECT(first.screen.view("scenario") == "new_cluster");
    EXPECT(first.screen.view("can_undo") == "false");
  }

  TEST_CASE("a turn can be taken with the keyboard alone") {
    StudentDevice device;
    GamePlayer ada(device, "play_elections");
    const classroom::DecisionPoint& point = ada.own.decisions.front();
    ada.screen.key(ImGuiKey_Tab);
    ada.screen.key(ImGuiKey_Enter);
    ada.screen.play_on();
    ada.screen.draw(2);
    for (const classroom::Prompt& prompt : point.prompts) {
      for (const classroom::Prompt::Option& option : prompt.options) {
        if (option.value == point.right.*prompt.field) ada.screen.key(ImGuiKey_Space);
        ada.screen.key(ImGuiKey_Tab);
      }
    }
    ada.screen.key(ImGuiKey_Enter);
    EXPECT(ada.reads("Right."));
  }

  TEST_CASE("a presenter's remote shows the answer after the class has voted") {
    StudentDevice device;
    GamePlayer teacher(device, "play_replication", {1000, 600});
    teacher.screen.app().present();
    teacher.screen.key(ImGuiKey_PageDown);
    teacher.screen.play_on();
    EXPECT(teacher.screen.element(Listed::Role::Button, "Show the answer") != nullptr);
    EXPECT_FALSE(teacher.screen.has("card.verdict"));
    teacher.screen.key(ImGuiKey_PageDown);
    EXPECT(teacher.reads("Raft would"));
    teacher.screen.key(ImGuiKey_PageDown);
    teacher.screen.play_on();
    EXPECT(teacher.reads("Decision 2 of 10"));
  }

  TEST_CASE("any server can be played under the paper's dialect, and the game is a replay") {
    StudentDevice device;
    Screen screen({1280, 800}, device.host());
    device.open(screen, "?scenario=first_election&paused&nonstop");
    screen.click("member.2", ImGuiMouseButton_Right);
    screen.click("menu.play_as");
    screen.use("Start");
    screen.play_on();
    expect_veiled(screen.frame(), raft::NodeId(2));
    REQUIRE(screen.element(Listed::Role::Button, "Your vote: Grant") != nullptr);
    screen.use("Your term is now: 1");
    screen.use("Your vote: Reject");
    screen.use("Decide");
    EXPECT(screen.read(Area::Card).contains("only causes a delay. Rejecting a vote request"));
    EXPECT_FALSE(screen.has("card.hint"));

    screen.app().steer(cmd::Share{});
    screen.draw(2);
    const std::uint64_t digest = screen.frame().digest;
    screen.app().steer(cmd::Undo{});
    screen.draw(3);
    EXPECT(screen.element(Listed::Role::Button, "Your vote: Grant") != nullptr);
    screen.app().steer(cmd::Redo{});
    screen.draw(3);
    EXPECT(screen.read(Area::Card).contains("0 of 1 right"));
    device.open(screen, device.link);
    EXPECT(screen.frame().digest == digest);
    screen.app().steer(cmd::CardButton::Leave);
    screen.draw(3);
    EXPECT(screen.frame().story.back().what.starts_with("You decide what S2 does"));
    screen.click("card.next");
    screen.app().steer(cmd::ChangeSettings{"latency=7ms"});
    screen.draw(3);
    EXPECT(screen.view("notice").contains("1 decision of the game is left out"));

    device.open(screen, "?scenario=first_election&paused&nonstop&with=dialect%3Detcd");
    screen.click("member.2", ImGuiMouseButton_Right);
    EXPECT((screen.has("menu.clock") && !screen.has("menu.play_as")));
  }
}

}  // namespace raftarium::viz
