// Exercises about given logs: their picture, and answers by a click on it.

#include "base/text.h"
#include "classroom/exercises/exercise.h"
#include "screen.h"
#include "support/test.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {

TEST_SUITE("questions about logs") {
  TEST_CASE(
      "on a phone an exercise keeps the logs that it gives in sight, and its last answer can be reached") {
    for (const classroom::Exercise& exercise : classroom::exercises()) {
      if (!exercise.level.empty()) continue;  // its card has the log, see game_test.cpp
      CAPTURE(exercise.name);
      Screen student({390, 664});
      REQUIRE(student.app().open_exercise(exercise.name).ok());
      student.draw(3);
      EXPECT(student.has("tab.logs") == (exercise.kind() != classroom::ExerciseKind::Predict));
      // The ring has only the ends of the logs.
      const auto logs = student.frame().cluster->logs;
      for (std::size_t row = 0; row < logs.size(); ++row) {
        for (std::size_t index = 1; index <= logs[row].size(); ++index) {
          student.app().workbench().selection().entry = raft::Index(index);
          student.draw(2);
          const std::string cell = base::text("lit.", row + 1, '.', index);
          REQUIRE_MESSAGE(student.has(cell), cell);
          EXPECT(student.region("stage").contains(student.region(cell).center()));
        }
      }
      student.app().workbench().selection().entry.reset();
      student.draw(3);
      for (int i = 0; i < 5 && student.has("card.more"); ++i) student.click("card.more");
      // Above the field for a rule, each tap brings only a line.
      if (!exercise.repair.empty()) student.wheel(-1'000);
      EXPECT_FALSE(student.has("card.more"));
      if (!exercise.goals.empty()) continue;  // its question comes after the goals
      const std::string last = exercise.repair.empty()
                                   ? "card.choice." + std::to_string(exercise.answers.size() - 1)
                                   : "card.field";
      REQUIRE(student.has(last));
      EXPECT(student.region(last).h >= kTouchTarget);
    }
  }

  TEST_CASE("a question about logs gives them the room, and nothing gives its answer away") {
    Screen student;
    REQUIRE(student.app().open_exercise("safe_entries").ok());
    student.draw(3);
    const Rect stage = student.region("stage");
    EXPECT((student.app().workbench().selection().stage.rows && stage.w * stage.h > 0.6F * 1280 * 800));
    EXPECT(student.region("card.choice.4").y == student.region("card.choice.0").y);
    EXPECT(student.region("card.choice.9").y == student.region("card.choice.5").y);
    EXPECT_FALSE(student.has("panel.story"));
    EXPECT(student.words_in("panel.caption") == "Click an entry to choose its index.\n");
    student.click("transport.play");
    student.draw(3);
    EXPECT(student.frame().time_us == 0);
    EXPECT(student.view("notice").contains(text::kSolveFirst));
  }

  TEST_CASE("a click on an entry picks its index, Check gives that answer, and the picture shows why") {
    for (const Vec2 size : {Vec2{1280, 800}, {1366, 650}, {390, 664}}) {
      CAPTURE(size.x);
      Screen student(size);
      REQUIRE(student.app().open_exercise("safe_entries").ok());
      student.draw(3);
      EXPECT(student.words_in("stage.sequence") == "Sequence\n");
      const classroom::Exercise own =
          classroom::exercise_for(*classroom::find_exercise("safe_entries"), "");
      const lab::StepPoint why = own.points.front();
      const std::string place = base::text(why.server.value(), '.', why.last);
      Selection& selection = student.app().workbench().selection();
      selection.entry = why.last;
      student.draw(2);
      const Vec2 cell = student.region("lit." + place).center();
      selection.entry.reset();
      student.draw(2);
      for (const bool is_picked : {true, false, true}) {
        student.draw(2, Screen::kLongPictureS);  // no double click
        student.click_at(cell);
        student.draw(3);
        EXPECT(student.has("card.next") == is_picked);
        EXPECT_FALSE((student.has("card.verdict") || student.has("marked." + place)));
      }
      student.click("card.next");
      EXPECT(student.app().workbench().chrome().card->verdict.starts_with("1 of 4 right"));
      EXPECT(student.has("marked." + place));
      student.click("card.next");  // the next table
      student.draw(3);
      EXPECT_FALSE((student.has("card.next") || student.has("marked." + place)));
    }
  }
}

}  // namespace raftarium::viz
