// Exercises that repair a rule, on the screen and in the grade book.

#include "classroom/exercises/repair.h"
#include "classroom/submissions/submission.h"
#include "gradebook/grade.h"
#include "screen.h"
#include "support/test.h"
#include "viz/app/activities/exercising.h"

namespace raftarium::viz {
namespace {

constexpr const char* kRepairedCommit = "2 * copies > servers and entryTerm == currentTerm";

bool card_reads(Screen& student, const std::string& beginning) {
  return student.element(Listed::Role::Text, beginning) != nullptr;
}

}  // namespace

TEST_SUITE("repair exercises") {
  TEST_CASE("a rule is repaired by typing, also on a phone") {
    for (const Vec2 size : {Vec2{1280, 800}, {390, 664}}) {
      Screen student(size);
      student.app().ui().set_reads(true);
      REQUIRE(student.app().open_exercise("repair_may_commit").ok());
      student.draw(3);
      EXPECT(card_reads(student, "entryTerm: the term of the entry"));
      EXPECT(card_reads(student, "The broken rule:"));
      student.click("card.field");
      student.type("copies > n");
      student.key(ImGuiKey_Enter);
      EXPECT(card_reads(student, "Column 10: expected copies"));
      student.fill_in("Your expression", "copies == servers");
      student.use("Check");
      EXPECT(card_reads(student, "Not yet. Suppose"));
      student.fill_in("Your expression", kRepairedCommit);
      student.use("Check");
      EXPECT(card_reads(student, "Right."));
      EXPECT_FALSE(student.has("card.field"));

      REQUIRE(student.app().open_exercise("repair_up_to_date").ok());
      student.draw(3);
      EXPECT(!student.words_in("card.field").contains("copies"));
    }
  }

  TEST_CASE("the run shows the harm, and nothing shows the paper's rule until it is repaired") {
    for (const char* name : {"repair_up_to_date", "repair_log_matches", "repair_may_commit"}) {
      const classroom::Exercise& exercise = *classroom::find_exercise(name);
      CAPTURE(exercise.name);
      const std::string standard = classroom::rule_to_repair(exercise).standard;
      Screen student;
      REQUIRE(student.app().open_exercise(name).ok());
      student.draw(3);
      student.play_until(exercise.scenario.end_us());
      EXPECT_FALSE(student.frame().broken.empty());
      for (const lab::StoryLine& line : student.frame().story)
        EXPECT(!(line.what + line.why + line.rule).contains(standard));
      EXPECT_FALSE(student.has("tab.rules"));
      student.fill_in("Your expression", standard);
      student.use("Check");
      EXPECT(student.has("tab.rules"));
    }
  }

  TEST_CASE("the submission has the expression, and a syntax error is not an attempt") {
    Exercising progress(*classroom::find_exercise("repair_may_commit"), "ada");
    const lab::Timeline timeline(progress.exercise().scenario);
    progress.write("copies >", timeline);
    EXPECT_FALSE(progress.take_submission().has_value());
    const auto graded = [&](const char* expression) {
      progress.write(expression, timeline);
      const classroom::Submission work{"ada", {progress.take_submission().value()}};
      return gradebook::grade({{"ada.json", to_json(work)}}, {}, nullptr).grades.at(0);
    };
    EXPECT_FALSE(graded("copies == servers").solved);
    const gradebook::Grade right = graded(kRepairedCommit);
    EXPECT(right.solved);
    EXPECT(right.mistakes == std::vector<std::string>{"copies == servers"});

    Exercising later(*classroom::find_exercise("repair_may_commit"), "ada");
    later.answer_again({kRepairedCommit, std::nullopt}, timeline);
    EXPECT(later.solved());
  }
}

}  // namespace raftarium::viz
