// Make an exercise, and the student's side of such an exercise, with real gestures.

#include <string>

#include "asker.h"
#include "base/text.h"
#include "classroom/making/drafts.h"
#include "lecturer.h"
#include "support/test.h"

namespace raftarium::viz {
namespace maker {
namespace {

void proofread(FreePlayer& user) {
  user.finish_gliding();
  for (const std::string& fault : text_faults(user.written())) EXPECT_MESSAGE(fault.empty(), fault);
  for (const std::string& fault : control_faults(user.app().ui())) EXPECT_MESSAGE(fault.empty(), fault);
}

// The leader has sent a write to that many followers, and has crashed.
class Author : public Lecturer {
 public:
  explicit Author(std::size_t copies, Vec2 size = {1280, 800}) : Lecturer("paper", size) {
    at_server(0, "propose");
    at_client_message("request", 0, "deliver");
    for (std::size_t follower = 1; follower <= copies; ++follower) deliver(0, follower);
    push("drop_all");
    at_server(0, "crash");
    app().steer(cmd::MakeExercise::Open);
    wait_for_verdicts();
  }

  const Chrome& chrome() { return app().workbench().chrome(); }
  void wait_for_verdicts() {
    draw(2);
    for (int pictures = 0; chrome().drafts->questions().size() < 8; ++pictures) {
      REQUIRE(pictures < 500);
      draw();
    }
    draw(2);
  }
  void reach(const std::string& name) {
    scroll_to(name, "panel.maker");
    click(name);
    draw(2);
  }
  void write(const std::string& text) {
    type(text);
    key(ImGuiKey_Enter);
    draw(3);
  }
  void finish_opening() {
    for (int pictures = 0; pictures < 3 || app().opening().is_busy() || app().seeking(); ++pictures) draw();
    draw(3);
  }
};

TEST_SUITE("make an exercise") {
  TEST_CASE("a teacher rewords a possible goal, solves it as a student, and returns to her words") {
    Author teacher(1);
    const std::uint64_t event = teacher.frame().event;
    EXPECT(teacher.sentence_in("maker.draft.0").contains(" is lost possible in "));
    teacher.reach("maker.add_hint");
    teacher.write("Who lacks it?");
    teacher.reach("maker.task");
    teacher.key(ImGuiKey_A, ImGuiKey_LeftCtrl);
    teacher.write("Make it disappear.");
    proofread(teacher);
    teacher.click("maker.try");
    teacher.finish_opening();
    REQUIRE(teacher.chrome().shows_exercise());
    EXPECT(teacher.frame().event == event);
    EXPECT(teacher.chrome().card->title.ends_with(" be lost?"));
    EXPECT(teacher.has("moves.setup"));
    proofread(teacher);

    teacher.click("card.choice.0");
    teacher.click("card.field");
    teacher.write("It is on two servers.");
    EXPECT(teacher.chrome().card->verdict.starts_with("It can be done."));
    teacher.at_server(3, "timeout");
    teacher.push("deliver_all");
    EXPECT_FALSE(teacher.chrome().card->is_good);
    teacher.at_server(3, "propose");
    teacher.push("deliver_all");
    EXPECT((teacher.chrome().card->is_good && teacher.chrome().card->verdict == "Solved."));

    teacher.app().steer(cmd::CardButton::Leave);
    teacher.finish_opening();
    teacher.wait_for_verdicts();
    EXPECT(teacher.frame().event == event);
    EXPECT(teacher.sentence_in("maker.task") == "Make it disappear. ");
    EXPECT(teacher.sentence_in("maker.hint.0") == "Who lacks it? ");
  }

  TEST_CASE("a student opens the link to an impossible goal, and earns the point with a reason") {
    for (const Vec2 size : {Vec2{1280, 800}, Vec2{1366, 650}, Vec2{390, 664}}) {
      CAPTURE(size.x);
      std::string link;
      {
        Author teacher(2, size);
        EXPECT(teacher.sentence_in("maker.draft.0").contains(" is lost impossible"));
        proofread(teacher);
        size.x < 500 ? teacher.reach("maker.link") : teacher.click("maker.link");
        link = Lecturer::link_of_lecturer();
      }
      FreePlayer student(size);
      student.app().steer(cmd::SetStudent{"ada"});
      student.draw(2);
      REQUIRE(student.app().open_link(link).ok());
      for (int pictures = 0; pictures < 5 || student.app().opening().is_busy(); ++pictures) student.draw();
      const Chrome& chrome = student.app().workbench().chrome();
      REQUIRE(chrome.shows_exercise());
      EXPECT_FALSE(student.frame().names.empty());
      proofread(student);
      student.app().steer(cmd::ChooseAnswer{0});
      student.draw(2);
      student.app().steer(cmd::WriteAnswer{"Three have it."});
      student.draw(3);
      EXPECT((chrome.card->is_good && chrome.card->verdict.contains("Leader Completeness")));
      proofread(student);
    }
  }

  TEST_CASE("a solution plays, and the exercise still starts where it did") {
    Author teacher(1);
    const std::uint64_t event = teacher.frame().event;
    teacher.click("maker.link");
    const std::string link = Lecturer::link_of_lecturer();
    teacher.reach("maker.solution");
    for (int pictures = 0; teacher.view("playing") == "true"; ++pictures) {
      REQUIRE(pictures < 1000);
      teacher.draw(1, Screen::kLongPictureS);
    }
    EXPECT(teacher.frame().event > event);
    teacher.click("maker.link");
    EXPECT(Lecturer::link_of_lecturer() == link);
    teacher.reach("maker.solution");
    teacher.draw(2);
    EXPECT((teacher.frame().event == event && !teacher.chrome().shows_solution));
  }

  TEST_CASE("a question about generated logs has one picture, whose servers tick its boxes") {
    Asker student("?exercise=possible_leaders");
    EXPECT(((!student.has("panel.dock") || student.region("panel.dock").empty()) &&
            student.app().workbench().selection().stage.rows));
    for (const char* server : {"member.2", "member.4", "member.2", "member.5"}) {
      student.click(server);
      student.draw(2);
    }
    std::string ticked;
    for (const Card::Choice& choice : student.card().choices)
      ticked += choice.mark == Card::Choice::Mark::Chosen ? choice.says : "";
    EXPECT(ticked == "S4S5");
    student.proofread();
  }

  TEST_CASE("a typed goal gets a verdict, and a question goes into an assignment") {
    Author teacher(1);
    teacher.reach("maker.other");
    teacher.write("entry 9 is lost");
    teacher.wait_for_verdicts();
    EXPECT(teacher.sentence_in("maker.detail").starts_with("No log holds entry 9 now."));
    teacher.click("maker.predict");
    teacher.draw(2);
    EXPECT(teacher.sentence_in("maker.detail").starts_with("Right answer: "));
    proofread(teacher);
    teacher.click("maker.assign");
    teacher.draw(3);
    const TaskSet& set = teacher.app().workbench().selection().gallery.making.set;
    EXPECT((set.names.size() == 1 && set.names.front().starts_with("the_next_leader_")));
  }
}

}  // namespace
}  // namespace maker
}  // namespace raftarium::viz
