// Exercises and questions on the screen.

#include <algorithm>
#include <map>

#include "classroom/catalog/former.h"
#include "gradebook/grade.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

// A student with a device of their own.
struct Student : Screen {
  explicit Student(std::map<std::string, std::string>& kept, std::string* handed_in = nullptr)
      : Screen({1280, 800}, host(kept, handed_in)) {}
  static Host host(std::map<std::string, std::string>& kept, std::string* handed_in) {
    Host host;
    host.keep = [&kept](const std::string& name, const std::string& text) { kept[name] = text; };
    host.kept = [&kept](const std::string& name) { return kept[name]; };
    host.save = [handed_in](const std::string& name, const std::string& text) {
      if (handed_in != nullptr) *handed_in = text;
      return base::Result<std::string>(name);
    };
    return host;
  }
  bool solved() {
    const bool is_built_in = classroom::find_exercise(view("scenario")) != nullptr;
    return has("card.verdict") && has("card.next") &&
           (words_in("card.next").starts_with(is_built_in ? "Next exercise\n" : "Submit") ||
            words_in("card.next").starts_with("Next item\n"));
  }
  // Solves "returning_server" by deposing a leader. Returns when the program has noticed, while time runs or event by
  // event.
  void solve_returning_server(bool by_steps = false) {
    app().set_playing(true);
    for (int i = 0; i < 2000 && current_leader(frame()) == nullptr; ++i) draw(1, 0.05);
    REQUIRE(current_leader(frame()) != nullptr);
    app().set_playing(false);
    const std::uint64_t other = current_leader(frame())->id.value() == 1 ? 2 : 1;
    key(static_cast<ImGuiKey>(ImGuiKey_0 + static_cast<int>(other)));
    key(ImGuiKey_I);
    const auto term = [&] { return find_member(frame(), raft::NodeId(other))->status.hard_state.term; };
    std::string goals = words_in("panel.card");
    std::ranges::replace(goals, '\n', ' ');
    const raft::Term wanted(std::stoull(goals.substr(goals.find("term ", goals.find("reached")) + 5)));
    app().set_playing(true);
    for (int i = 0; i < 20'000 && term() < wanted; ++i) draw(1, 0.05);
    key(ImGuiKey_H);
    app().set_playing(!by_steps);
    wait();
    for (int i = 0; by_steps && i < 2000 && !solved(); ++i) {
      app().steer(cmd::Step{Direction::Forward});
      draw(1);
    }
    REQUIRE(solved());
  }
  // Presses the only choice with these words. Ignores spaces, because they are missing at line breaks.
  void answer(std::string wanted) {
    std::erase(wanted, ' ');
    std::vector<std::string> found;
    for (int i = 0; has("card.choice." + std::to_string(i)); ++i) {
      std::string says = words_in("card.choice." + std::to_string(i));
      std::erase_if(says, [](char c) { return c == ' ' || c == '\n'; });
      if (says == wanted) found.push_back("card.choice." + std::to_string(i));
    }
    REQUIRE(found.size() == 1);
    click(found.front());
  }
  // Lets time run until the program stops it.
  void wait() {
    play_on();
    draw(2);
  }
};

}  // namespace

TEST_SUITE("exercises on the screen") {
  TEST_CASE("each prediction and each bug has exactly one right answer, for every student") {
    std::size_t done = 0;
    std::size_t at = 0;
    for (const classroom::Exercise& exercise : classroom::exercises()) {
      if (!exercise.goals.empty() || !exercise.level.empty() || at++ % test::kOneIn != 0) continue;
      CAPTURE(exercise.name);
      std::map<std::string, std::string> kept{{"student", "ada@example.org"}};
      Student ada(kept);
      REQUIRE(ada.app().open_exercise(exercise.name).ok());
      ada.draw(3);
      for (std::uint32_t round = 0; round < exercise.in_a_row(); ++round) {
        if (round > 0) ada.use("Next case");
        const classroom::Exercise own = classroom::exercise_for(exercise, "ada@example.org", round);
        const classroom::Sample right = own.samples.front();
        if (exercise.several) {
          for (const lab::TaskChoice& one : own.answers) {
            if (one.right == true) ada.answer(one.says);
          }
          ada.click("card.next");
        } else if (!exercise.repair.empty()) {
          ada.fill_in("Your expression", right.answer);
          ada.use("Check");
        } else {
          ada.answer(right.answer);
        }
        if (!right.reason.empty()) ada.answer(right.reason);
      }
      ada.wait();
      CAPTURE(ada.words_in("panel.card"));
      EXPECT(ada.solved());
      ++done;
    }
    EXPECT(done >= 10 / test::kOneIn);
  }

  TEST_CASE("on a phone acts on a server can be reached, even beside a long task") {
    Screen student({390, 664});
    const auto term = [&] {
      return find_member(student.frame(), raft::NodeId(1))->status.hard_state.term.value();
    };
    REQUIRE(student.app().open_exercise("split_vote").ok());
    student.draw(3);
    REQUIRE(student.has("stage.hint"));
    for (int i = 1; i <= 4; ++i)
      EXPECT_FALSE(overlap(student.region("stage.hint"), student.region("member." + std::to_string(i))));
    student.click("card.hint");
    student.click("card.hint");
    student.click("member.1");
    student.click("offer.timeout");
    student.draw(3);
    EXPECT(term() == 1);
    student.click("card.back");  // "Start over"
    student.resize({390, 540});  // too low for the tab
    student.draw(3);
    REQUIRE_FALSE(student.has("tab.member"));
    REQUIRE(term() == 0);
    student.click("member.1");
    student.click("offer.more");
    student.click("menu.timeout");
    student.draw(3);
    EXPECT(term() == 1);
  }

  TEST_CASE("a violation that gives the answer away is shown only after the answer") {
    Screen student;
    REQUIRE(student.app().open_exercise("early_answer").ok());
    student.draw(3);
    student.key(ImGuiKey_V);  // to the next violation
    student.draw(2);
    EXPECT(student.frame().time_us >
           1'000'000);  // not where unsaved data is acknowledged, but where it is lost
    student.app().set_playing(true);
    student.play_on();
    const auto told = [&] {
      const Frame& frame = student.frame();
      const auto is_it = [](const std::string& text) { return text.contains("durability"); };
      return std::ranges::count_if(frame.broken,
                                   [&](const ViolationView& one) { return is_it(one.property); }) +
             std::ranges::count_if(frame.story,
                                   [&](const lab::StoryLine& line) { return is_it(line.what); });
    };
    EXPECT_FALSE(student.frame().broken.empty());  // the loss that it causes may already be visible
    EXPECT(told() == 0);
    for (int i = 0; i < 6 && told() == 0; ++i) {
      student.click("card.choice." + std::to_string(i));
      student.draw(3);
    }
    EXPECT(told() >= 2);
  }

  TEST_CASE("an answer that was changed while time was testing it counts as an attempt") {
    std::map<std::string, std::string> kept;
    Student ada(kept);
    REQUIRE(ada.app().open_exercise("longest_log").ok());
    ada.draw(3);
    ada.click("card.choice.0");
    ada.draw(20, 0.05);
    ada.click("card.choice.1");
    ada.wait();
    const auto attempts = [&] { return kept["record of "].contains("\"attempts\": 2"); };
    CAPTURE(kept["record of "]);
    EXPECT(attempts());
  }

  TEST_CASE("the same in a wide window, with every hint on the card") {
    Screen student;
    REQUIRE(student.app().open_exercise("majority_overwritten").ok());
    student.draw(3);
    student.click("card.next");  // "Check": not yet
    for (int i = 0; i < 3; ++i) student.click("card.hint");
    student.click("member.3");
    student.click("offer.timeout");
    student.draw(3);
    EXPECT(find_member(student.frame(), raft::NodeId(3))->status.hard_state.term == raft::Term(4));
  }

  TEST_CASE("a student deposes a leader, and the teacher sees it") {
    std::map<std::string, std::string> kept;
    std::string handed_in;
    Student ada(kept, &handed_in);
    REQUIRE(ada.app().open_exercise("returning_server").ok());
    ada.draw(3);
    ada.app().steer(cmd::SetStudent{" Ada@example.org"});
    ada.draw(3);
    EXPECT(kept["student"] == "ada@example.org");
    // Forbidden acts are refused with a message.
    ada.key(ImGuiKey_1);
    ada.key(ImGuiKey_C);
    EXPECT(ada.view("notice").contains("is not allowed in this exercise"));
    ada.solve_returning_server();
    ada.click("card.hint");  // "Submit"
    REQUIRE(ada.has("hand_in.file"));
    ada.click("hand_in.file");
    const gradebook::GradeBook book = gradebook::grade({{"ada.json", handed_in}}, {}, nullptr);
    for (const std::string& why : book.unread) FAIL(why);
    REQUIRE(book.grades.size() == 1);
    CAPTURE(book.grades.front().refused);
    EXPECT(book.grades.front().solved);
    EXPECT(book.grades.front().student == "ada@example.org");
  }

  TEST_CASE("the same student can continue an exercise that was left") {
    std::map<std::string, std::string> kept{{"student", "ada@example.org"}};
    std::uint64_t digest = 0;
    {
      Student ada(kept);
      REQUIRE(ada.app().open_exercise("returning_server").ok());
      ada.app().set_playing(true);
      for (int i = 0; i < 2000 && current_leader(ada.frame()) == nullptr; ++i) ada.draw(1, 0.05);
      ada.app().set_playing(false);
      const MemberView* leader = current_leader(ada.frame());
      REQUIRE(leader != nullptr);
      ada.key(leader->id.value() == 1 ? ImGuiKey_2 : ImGuiKey_1);
      ada.key(ImGuiKey_I);
      digest = ada.frame().digest;
    }
    {
      Student ada(kept);
      REQUIRE(ada.app().resume(0));
      ada.draw(3);
      EXPECT(ada.frame().digest == digest);
      REQUIRE(ada.has("card.text"));
      ada.key(ImGuiKey_C);
      EXPECT(ada.view("notice").contains("is not allowed in this exercise"));
    }
    kept["student"] = "bob@example.org";
    Student bob(kept);
    EXPECT_FALSE(bob.app().resume(0));  // the run is Ada's
  }

  TEST_CASE("a solved exercise stays solved after a return, and leads to the next one") {
    std::map<std::string, std::string> kept{{"student", "ada@example.org"}};
    const auto is_solved = [&](Student& ada, const std::string& attempts) {
      ada.draw(3);
      EXPECT(ada.solved());
      EXPECT(ada.words_in("card.hint") == "Submit …\n");
      CAPTURE(kept["record of ada@example.org"]);
      EXPECT(kept["record of ada@example.org"].contains("\"attempts\": " + attempts));
    };
    {
      Student ada(kept);
      REQUIRE(ada.app().open_exercise("returning_server").ok());
      ada.solve_returning_server();
      ada.app().keep_session();  // as when the page is reloaded
    }
    {
      Student ada(kept);
      EXPECT_FALSE(ada.app().resume(0));  // solved exercises do not open by themselves
      REQUIRE(ada.app().resume(1));
      is_solved(ada, "1");
      ada.app().close();  // closing and reopening keeps it solved, too
      ada.draw(2);
      EXPECT_FALSE(ada.has("kept.1"));
      REQUIRE(ada.app().resume(1));
      is_solved(ada, "1");
    }
    // For a question, only the answer is kept.
    Student ada(kept);
    REQUIRE(ada.app().open_exercise("votes_in_figure_7").ok());
    ada.draw(3);
    std::size_t tries = 0;
    for (; !ada.solved(); ++tries) {
      ada.click("card.choice." + std::to_string(tries));
      ada.wait();
    }
    const std::int64_t time_us = ada.frame().time_us;
    ada.app().close();
    REQUIRE(ada.app().open_exercise("votes_in_figure_7").ok());
    is_solved(ada, std::to_string(tries));
    EXPECT(ada.frame().time_us == time_us);
    // The user wants to do it again.
    ada.app().steer(cmd::OpenExercise{"votes_in_figure_7"});
    ada.draw(3);
    EXPECT_FALSE(ada.solved());
  }

  TEST_CASE("an exercise that was solved without an id stays solved after a reload") {
    std::map<std::string, std::string> kept;
    for (const bool again : {false, true}) {
      CAPTURE(again);
      Student eve(kept);
      REQUIRE(eve.app().open_link("?exercise=votes_in_figure_7").ok());
      eve.draw(3);
      EXPECT_FALSE(eve.has("hand_in.nobody"));
      for (std::size_t tries = 0; !again && !eve.solved(); ++tries) {
        eve.click("card.choice." + std::to_string(tries));
        eve.wait();
      }
      EXPECT(eve.solved());
    }
  }

  TEST_CASE("a step that reaches the last goal solves it too") {
    std::map<std::string, std::string> kept;
    Student ada(kept);
    REQUIRE(ada.app().open_exercise("returning_server").ok());
    ada.draw(3);
    ada.solve_returning_server(true);
    EXPECT(read_record(kept["record of "])->solved == std::vector<std::string>{"returning_server"});
  }

  TEST_CASE("a visitor without an id is asked once in a visit, and can still enter one") {
    std::map<std::string, std::string> kept;
    for (const char* exercise : {"returning_server", "votes_in_figure_7"}) {
      Student teacher(kept);  // every link reloads the page
      REQUIRE(teacher.app()
                  .open_link(std::string("?set=returning_server+votes_in_figure_7&exercise=") + exercise)
                  .ok());
      teacher.draw(3);
      EXPECT(teacher.has("hand_in.nobody") == (exercise == std::string("returning_server")));
      if (teacher.has("hand_in.nobody")) teacher.click("hand_in.nobody");
      EXPECT_FALSE(teacher.has("hand_in.nobody"));
      if (exercise == std::string("returning_server")) teacher.solve_returning_server();
      if (!teacher.solved()) continue;
      teacher.click("card.hint");  // "Submit"
      EXPECT(teacher.has("hand_in.student"));
    }
    for (auto& [name, text] : kept) {
      if (name.starts_with("visit ")) text.clear();
    }
    Student next(kept);
    REQUIRE(next.app().open_link("?set=votes_in_figure_7&exercise=votes_in_figure_7").ok());
    next.draw(3);
    EXPECT(next.has("hand_in.nobody"));
  }

  TEST_CASE("solved exercises can be started again, also a teacher's own") {
    for (const bool brought : {false, true}) {
      CAPTURE(brought);
      std::map<std::string, std::string> kept{{"student", "ada@example.org"}};
      Student ada(kept);
      const std::string text = classroom::find_exercise("returning_server")->text;
      REQUIRE((brought ? ada.app().open_exercise_text("mine.json", text)
                       : ada.app().open_exercise("returning_server"))
                  .ok());
      ada.draw(3);
      const std::string task = ada.words_in("card.text");
      CAPTURE(task);
      std::string unbroken = task;
      std::erase(unbroken, '\n');
      EXPECT(unbroken.contains("2 actions are"));
      ada.solve_returning_server();
      ada.click("card.back");
      EXPECT_FALSE(ada.solved());
      EXPECT(ada.frame().time_us == 0);
      EXPECT(ada.words_in("card.text") == task);
      ada.app().set_playing(true);
      ada.wait();
      EXPECT_FALSE(ada.solved());  // the recorded acts are not repeated by themselves
      ada.click("card.back");
      ada.solve_returning_server();
    }
  }

  TEST_CASE("a teacher's own exercise is handed in like the others") {
    const classroom::Exercise* const like = classroom::find_exercise("longest_log");
    REQUIRE(like != nullptr);
    const auto own = classroom::read_exercise("of_my_own.json", like->text);
    REQUIRE_MESSAGE(own.ok(), own.error().message);
    std::map<std::string, std::string> kept;
    std::string handed_in;
    Student ada(kept, &handed_in);
    REQUIRE(ada.app().open_exercise_text("of_my_own.json", like->text).ok());
    ada.app().steer(cmd::SetStudent{"ada@example.org"});
    ada.draw(3);
    for (std::size_t i = 0; i < own->answers.size() && !ada.solved(); ++i) {
      ada.click("card.choice." + std::to_string(i));
      ada.wait();
    }
    REQUIRE(ada.solved());
    ada.click("card.next");
    ada.draw(3);
    ada.click("hand_in.file");
    const gradebook::GradeBook book = gradebook::grade({{"ada.json", handed_in}}, {*own}, nullptr);
    REQUIRE(book.grades.size() == 1);
    EXPECT(book.grades[0].exercise == "of_my_own");
    EXPECT_MESSAGE(book.grades[0].solved, book.grades[0].refused, book.grades[0].says);

    // Ada's file was a second download, and the teacher's file has another name.
    for (const char* file : {"of my own (1).json", "longest_log.json"}) {
      const auto same = classroom::read_exercise(file, like->text);
      const gradebook::GradeBook renamed = gradebook::grade({{"ada.json", handed_in}}, {*same}, nullptr);
      REQUIRE(renamed.grades.size() == 1);
      EXPECT(renamed.grades[0].exercise == same->name);
      EXPECT_MESSAGE(renamed.grades[0].solved, renamed.grades[0].refused, renamed.grades[0].says);
    }

    // After the teacher changes a word, it is a new exercise, which is not solved yet.
    std::string mended = like->text;
    mended.replace(mended.find("Who votes"), 3, "Which server");
    REQUIRE(ada.app().open_exercise_text("of_my_own.json", like->text).ok());
    ada.draw(3);
    EXPECT(ada.solved());
    REQUIRE(ada.app().open_exercise_text("of_my_own.json", mended).ok());
    ada.draw(3);
    EXPECT_FALSE(ada.solved());
  }

  TEST_CASE("a teacher's exercise with the name of a built-in one does not replace it") {
    std::map<std::string, std::string> kept{{"student", "ada@example.org"}};
    Student ada(kept);
    REQUIRE(ada.app()
                .open_exercise_text("split_vote.json", classroom::find_exercise("longest_log")->text)
                .ok());
    ada.draw(3);
    EXPECT(ada.view("scenario") == "split_vote_own");
    REQUIRE(ada.app().open_exercise("split_vote").ok());
    EXPECT(ada.view("scenario") == "split_vote");
  }

  TEST_CASE("a teacher's own exercise can be continued without its file") {
    std::map<std::string, std::string> kept{{"student", "ada@example.org"}};
    {
      Student ada(kept);
      REQUIRE(ada.app()
                  .open_exercise_text("mine.json", classroom::find_exercise("returning_server")->text)
                  .ok());
      ada.key(ImGuiKey_2);
      ada.key(ImGuiKey_I);
      ada.app().keep_session();
    }
    Student ada(kept);
    REQUIRE(ada.app().resume(0));
    ada.draw(3);
    EXPECT(ada.view("scenario") == "mine");
    EXPECT(ada.has("card.text"));
    ada.click("card.back");
    ada.solve_returning_server();
  }

  TEST_CASE("an exercise says when it ends, and again when time is started there") {
    std::map<std::string, std::string> kept;
    Student ada(kept);
    REQUIRE(ada.app().open_exercise("returning_server").ok());
    for (int i = 0; i < 2; ++i) {
      ada.app().set_playing(true);
      ada.wait();
      EXPECT(ada.view("notice").contains("ends here"));
      ada.draw(10, 1);
      EXPECT(ada.view("notice").empty());
    }
  }

  TEST_CASE("on a phone a solved exercise can be left") {
    for (const Vec2 size : {Vec2{390, 664}, Vec2{844, 390}, Vec2{360, 640}}) {
      CAPTURE(size.x);
      std::map<std::string, std::string> kept;
      Student ada(kept);
      ada.resize(size);
      REQUIRE(ada.app().open_exercise("returning_server").ok());
      ada.draw(3);
      ada.solve_returning_server();
      const std::vector<NotedText> all = ada.written();
      const auto says = [&](const char* name) { return ada.words_in(name, all); };
      EXPECT(says("card.next") == "Next exercise\n");
      EXPECT(says("card.back") == "Start over\n");
      EXPECT(says("card.hint") == "Submit …\n");
      EXPECT(ada.region("card.leave").w >= 44);
      EXPECT_FALSE(overlap(ada.region("card.leave"), ada.region("card.hint")));
      ada.click("card.leave");
      EXPECT_FALSE(ada.has("card.text"));
    }
  }

  TEST_CASE("returning to an exercise keeps the one that was open") {
    std::map<std::string, std::string> kept;
    Student ada(kept);
    for (int i = 0; i < 2; ++i) {
      REQUIRE(ada.app().open_exercise("returning_server").ok());
      ada.key(ImGuiKey_2);
      ada.key(ImGuiKey_I);
    }
    const auto sessions = [&] {
      return std::ranges::count_if(
          kept, [](const auto& one) { return one.first.rfind("session ", 0) == 0 && !one.second.empty(); });
    };
    REQUIRE(sessions() == 2);
    REQUIRE(ada.app().resume(1));
    ada.draw(2);
    EXPECT(sessions() == 2);
  }

  TEST_CASE("solved exercises are remembered for each student alone") {
    std::map<std::string, std::string> kept{{"student", "ada@example.org"}};
    const auto ticks = [&] {
      Student student(kept);
      REQUIRE(student.app().open_exercise("votes_in_figure_7").ok());
      student.draw(3);
      student.app().steer(cmd::Submit{});
      student.draw(3);
      return student.view("notice");
    };
    EXPECT(ticks().contains("you have not attempted an exercise"));
    {
      Student ada(kept);
      REQUIRE(ada.app().open_exercise("votes_in_figure_7").ok());
      ada.draw(3);
      ada.click("card.choice.0");
      ada.wait();
    }
    EXPECT(ticks().contains("exercises_of_ada_example_org.json"));
    kept["student"] = "ben@example.org";
    EXPECT(ticks().contains("you have not attempted an exercise"));
  }

  TEST_CASE("a second question asks why, and the hand-in keeps the first answers") {
    std::map<std::string, std::string> kept;
    Student ada(kept);
    REQUIRE(ada.app().open_exercise("four_servers").ok());
    ada.draw(3);
    ada.answer("Yes");
    ada.click("card.back");  // before the answer is judged
    ada.answer("No");
    EXPECT(ada.view("playing") == "false");
    ada.answer("It needs four servers");
    ada.wait();
    EXPECT_FALSE(ada.solved());
    ada.answer("It needs three servers");
    EXPECT(ada.solved());
    const classroom::SubmittedWork work = read_record(kept["record of "]).value().exercises.at(0);
    EXPECT(work.first_answer == "Yes");
    EXPECT(work.first_reason == "It needs four servers");
    EXPECT(work.attempts == 2);
  }

  TEST_CASE(
      "a set says which id it asks for, and the next student at the computer is asked with one press") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{390, 664}}) {
      std::map<std::string, std::string> kept{{"student", "soneill"}};
      Student ben(kept);
      ben.resize(size);
      REQUIRE(ben.app().open_link("?exercise=longest_log&set=longest_log&id=your+Canvas+login").ok());
      ben.draw(3);
      EXPECT(ben.view("notice").contains("not a submission"));
      EXPECT(ben.words_in("card.whose") == "soneill\n");
      ben.click("card.other");
      ben.draw(3);
      EXPECT(kept["student"].empty());
      EXPECT(ben.words_in("hand_in").contains("your Canvas login"));
      ben.type("bokri");
      ben.click("hand_in.me");
      ben.draw(3);
      EXPECT(ben.words_in("card.whose") == "bokri\n");
    }
  }

  TEST_CASE("a student who has solved nothing hands in what was tried") {
    std::map<std::string, std::string> kept{{"student", "ada@example.org"}};
    std::string handed_in;
    Student ada(kept, &handed_in);
    REQUIRE(ada.app().open_exercise("split_vote").ok());
    ada.draw(3);
    ada.click("card.next");                              // "Check"
    for (int i = 0; i < 4; ++i) ada.click("card.hint");  // three hints, then "Submit"
    ada.click("hand_in.file");
    const gradebook::GradeBook book = gradebook::grade({{"ada.json", handed_in}}, {}, nullptr);
    REQUIRE(book.grades.size() == 1);
    EXPECT((!book.grades[0].solved && book.grades[0].refused.empty()));
  }

  TEST_CASE(
      "work under an exercise's former name stays solved, is handed in, and is shown to the teacher") {
    const classroom::Exercise then = classroom::former_versions("late_answer").at(0);
    const classroom::Work work{classroom::exercise_for(then, "ada").samples.front().answer, std::nullopt};
    std::map<std::string, std::string> kept{
        {"student", "ada"},
        {"done by ada", "late_answer"},
        {"work of ada",
         to_json(classroom::Submission{"ada", {{"late_answer", then.revision, work, 1, 9}}})}};
    std::string handed_in;
    Student ada(kept, &handed_in);
    REQUIRE(ada.app().open_link("?exercise=late_answer&set=late_answer").ok());
    ada.draw(3);
    EXPECT(ada.view("scenario") == "three_terms");
    ada.answer("Half of the votes are enough");
    ada.app().steer(cmd::Submit{});
    ada.draw(3);
    EXPECT(gradebook::grade({{"ada.json", handed_in}}, {}, nullptr).grades.at(0).solved);
    REQUIRE(ada.app().open_text("ada.json", handed_in).ok());
    ada.draw(3);
    EXPECT(ada.words_in("card.choice.0") == then.title + "\n");
    EXPECT(ada.words_in("card.verdict").contains("Right."));
  }

  TEST_CASE("a question about this moment, its answer, and what the engine saw") {
    std::map<std::string, std::string> kept;
    Student ada(kept);
    REQUIRE(ada.app().open("split_brain").ok());
    ada.play_until(1'500'000);
    ada.app().set_playing(false);
    ada.draw(2);
    for (int i = 0; i < 5; ++i) {
      ada.key(ImGuiKey_Y);
      REQUIRE(ada.has("card.choice.0"));
      REQUIRE(ada.has("card.choice.1"));
      EXPECT_FALSE(ada.has("card.verdict"));
      ada.click("card.choice.0");
      EXPECT(ada.has("card.verdict"));
    }
    ada.click("card.hint");  // "Show me"
    EXPECT(ada.view("playing") == "true");
    ada.click("card.leave");
    EXPECT_FALSE(ada.has("card.text"));
  }
}

}  // namespace raftarium::viz
