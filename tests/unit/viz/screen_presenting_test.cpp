// Answers and Invent Raft in presentation mode, as a teacher runs them with a presenter's remote.

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "asker.h"
#include "classroom/answers/answers.h"
#include "support/seeds.h"
#include "viz/actions/answer_card.h"

namespace raftarium::viz {
namespace {

// What App::fit() makes of 1280 x 800 and of 1920 x 1080.
constexpr Vec2 kLaptopInHall{1000, 625};
constexpr Vec2 kProjectorInHall{1067, 600};

float share_of_run(Screen& screen, Vec2 window) {
  const Rect stage = screen.region("stage");
  const float dock = screen.has("panel.dock") ? screen.region("panel.dock").h : 0;
  return stage.w * (stage.h + dock) / (window.x * window.y);
}

std::size_t variant_shown(Screen& screen) {
  return screen.app().workbench().selection().answer->position.variant;
}

// Plays the next step to its end.
void advance_by_remote(Asker& teacher) {
  teacher.key(ImGuiKey_PageDown);
  if (teacher.card().waits) teacher.key(ImGuiKey_PageDown);
}

}  // namespace

TEST_SUITE("presentation mode") {
  TEST_CASE(
      "an answer has a large stage, and its short answer waits until the remote has finished the run") {
    for (const Vec2 size : {kLaptopInHall, kProjectorInHall}) {
      Asker teacher("?answer=figure-8&present", size);
      for (const lab::Chapter& chapter : classroom::chapters()) {
        for (const lab::Answer& answer : test::some_of(chapter.answers)) {
          if (!answer.run) continue;
          INFO(answer.id, " at ", size.x);
          teacher.go("?answer=" + answer.id);
          const auto tells_answer = [&] { return teacher.read(Area::Card).contains(answer.lead); };
          std::set<std::size_t> played{variant_shown(teacher)};
          for (int presses = 0; presses < 40 && !teacher.card().finishes; ++presses) {
            EXPECT_FALSE(tells_answer());
            advance_by_remote(teacher);
            played.insert(variant_shown(teacher));
          }
          EXPECT(played.size() == answer.run->variants.size());
          EXPECT(tells_answer());
          for (const char* part : {"answer.text", "answer.step.1", "ask_raft"})
            EXPECT_FALSE(teacher.has(part));
          EXPECT(teacher.has("answer.question"));
          const bool has_control = !answer.run->control.empty();
          EXPECT((teacher.has("answer.without") || teacher.has("answer.value")) == has_control);
          EXPECT((variant_shown(teacher) != answer.run->usual) == has_control);
          EXPECT(share_of_run(teacher, size) >= 0.65F);
          teacher.proofread();
        }
      }
    }
  }

  TEST_CASE("two keys play every option of every round, up to the finished protocol") {
    Asker teacher("?answer=invent-copies&present", kLaptopInHall);
    for (const lab::Answer& round : classroom::invent_raft().answers) {
      if (!round.run || !round.run->has_choice) break;
      INFO(round.id);
      REQUIRE(teacher.view("answer") == round.id);
      EXPECT(teacher.region("answer.text").bottom() <= teacher.region("panel.card").bottom());
      const auto play_on = [&] {
        for (int presses = 0; presses < 40; ++presses) {
          advance_by_remote(teacher);
          if (teacher.card().finishes) return;
          EXPECT(share_of_run(teacher, kLaptopInHall) >= 0.65F);
          EXPECT_FALSE(teacher.has("panel.protocol"));
          if (teacher.has("card.move"))
            EXPECT(teacher.region("card.move").bottom() <= teacher.region("panel.card").bottom());
          if (!teacher.card().choices.empty()) return;
        }
      };
      play_on();
      const lab::AnswerVariant& right = *round.run->right_option();
      const auto choose = [&](const std::string& words) {
        const std::size_t count = teacher.card().choices.size();
        REQUIRE(teacher.has("card.highlight"));
        EXPECT(teacher.region("card.choice." + std::to_string(count - 1)).bottom() <=
               teacher.region("panel.card").bottom());
        teacher.proofread();
        const auto is_lit = [&](const Card::Choice& one) {
          return one.says == words && one.mark == Card::Choice::Mark::Chosen;
        };
        for (std::size_t i = 0; i < count; ++i) {
          if (std::ranges::none_of(teacher.card().choices, is_lit)) teacher.key(ImGuiKey_PageUp);
        }
        play_on();
      };
      std::vector<const lab::AnswerVariant*> options;
      for (const lab::AnswerVariant& option : round.run->variants) {
        if (!option.verdict.empty() && !option.is_sequel) options.push_back(&option);
      }
      const auto rank = [&](const lab::AnswerVariant* one) {
        return std::pair(one == &right, one->first_answer);
      };
      std::ranges::stable_sort(options, [&](auto* a, auto* b) { return rank(a) < rank(b); });
      for (const lab::AnswerVariant* option : options) {
        if (!option->first_answer.empty() && teacher.card().verdict != round.run->second_question)
          choose(option->first_answer);
        choose(option->first_answer.empty() ? option->name : option->second_answer);
        EXPECT(round.run->variants[variant_shown(teacher)].name == option->name);
      }
      EXPECT(teacher.region("card.verdict").bottom() <= teacher.region("panel.card").bottom());
      for (const lab::ProtocolLine& line : right.adds)
        EXPECT_MESSAGE(teacher.sentence_in("panel.protocol").contains(line.says), line.says);
      teacher.proofread();
      teacher.key(ImGuiKey_PageDown);
    }
    EXPECT(teacher.view("answer") == "invent-attack");
  }

  TEST_CASE("a question without a run waits for the remote, which also goes back") {
    Asker teacher("?answer=longest-log&without&step=1&present", kLaptopInHall);
    teacher.key(ImGuiKey_PageUp);
    EXPECT(variant_shown(teacher) == 0);
    REQUIRE(teacher.app().open_text("two.md", "# Two\n## Why?\n**So.**\n## How?\n**Thus.**\n").ok());
    teacher.draw(3);
    EXPECT((teacher.has("answer.question") && !teacher.has("answer.lead")));
    teacher.key(ImGuiKey_PageDown);
    EXPECT(teacher.words_in("answer.lead") == "So.\n");
    teacher.key(ImGuiKey_PageDown);
    EXPECT((teacher.view("answer") == "2" && !teacher.has("answer.lead")));
    teacher.key(ImGuiKey_PageUp);
    EXPECT(teacher.view("answer") == "1");
    teacher.key(ImGuiKey_Q);
    EXPECT(teacher.has("answer.lead"));
    teacher.go("?answer=invent-commit&present");
    teacher.key(ImGuiKey_PageUp);
    EXPECT(teacher.view("answer") == "invent-copies");
  }

  TEST_CASE("either pair of a remote's keys passes a choice, returns from it, and stays at the last step") {
    for (const auto& [forward, back] :
         {std::pair(ImGuiKey_PageDown, ImGuiKey_PageUp), {ImGuiKey_RightArrow, ImGuiKey_LeftArrow}}) {
      Asker teacher("?answer=invent-copies&present", kLaptopInHall);
      const auto go_to_choice = [&teacher, key = forward] {
        for (int presses = 0; presses < 20 && teacher.card().choices.empty(); ++presses) teacher.key(key);
      };
      go_to_choice();
      for (std::size_t left = teacher.card().choices.size(); left > 0; --left) {
        REQUIRE_FALSE(teacher.card().choices.empty());
        teacher.key(back);
      }
      EXPECT((teacher.card().choices.empty() && teacher.card().puzzle->made.size() == 1));  // of two moves
      go_to_choice();
      teacher.key(forward);
      EXPECT(variant_shown(teacher) != 0);

      REQUIRE(teacher.app().open_text("one.md", "# One\n## Why?\n**So.**\n").ok());
      teacher.draw(3);
      for (int presses = 0; presses < 3; ++presses) teacher.key(forward);
      EXPECT((teacher.has("answer.lead") && teacher.view("popup") == "false"));
      teacher.push("card.next");
      REQUIRE(teacher.view("popup") == "true");
      teacher.key(ImGuiKey_PageUp);
      EXPECT(teacher.view("popup") == "false");
    }
  }

  TEST_CASE("a teacher's long question fits above the stage") {
    Asker teacher("?answer=roles&present", kLaptopInHall);
    std::string question;
    while (question.size() < 220) question += "Who wins an election in which nobody else asks for votes? ";
    const std::string run = R"({"open": "first_steps", "steps": [{"until": "leaders == 1", "say": "S2.", )"
                            R"("check": "S2.role == leader"}]})";
    REQUIRE(teacher.app()
                .open_text("a.md", "# A\n## " + question + "\n**S2.**\n```raftarium\n" + run + "\n```\n")
                .ok());
    teacher.draw(3);
    EXPECT(teacher.region("answer.question").h <= teacher.region("panel.answer").h);
  }

  TEST_CASE("a digit sets the switch, and plays an option only while the round asks") {
    Asker teacher("?answer=longest-log&present", kLaptopInHall);
    teacher.key(ImGuiKey_2);
    EXPECT(variant_shown(teacher) == 1);
    teacher.key(ImGuiKey_1);
    EXPECT(variant_shown(teacher) == 0);
    teacher.go("?answer=invent-copies&step=2");
    teacher.key(ImGuiKey_2);
    EXPECT(variant_shown(teacher) == 0);
    advance_by_remote(teacher);
    const std::string second = teacher.card().choices.at(1).says;
    teacher.key(ImGuiKey_2);
    EXPECT(teacher.app().workbench().selection().answer->variant().name == second);
  }

  TEST_CASE("a full stop blanks the screen and brings it back, and the run stays where it is") {
    Asker teacher("?answer=figure-8&step=2&present", kLaptopInHall);
    const std::uint64_t digest = teacher.frame().digest;
    teacher.type(".");
    EXPECT_FALSE(teacher.has("stage"));
    teacher.type(".");
    EXPECT(teacher.has("stage"));
    EXPECT(teacher.frame().digest == digest);
  }

  TEST_CASE("the host is told when the mode begins and ends") {
    std::vector<bool> told;
    Host host;
    host.presents = [&](bool is_on) { told.push_back(is_on); };
    Asker teacher("?answer=figure-8&present", kLaptopInHall, host);
    teacher.key(ImGuiKey_Q);
    EXPECT(told == std::vector<bool>{true, false});
  }
}

}  // namespace raftarium::viz
