// Every exercise has the card of a round: one question under one large picture.

#include <string>

#include "classroom/exercises/exercise.h"
#include "screen.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::viz {

namespace {

// With its caption, and a phone's transport.
Rect stage_of(const Screen& screen) {
  const float top = screen.region("panel.top_bar").bottom();
  return {0, top, 0, screen.region("panel.card").y - top};
}

}  // namespace

TEST_SUITE("the card of an exercise") {
  TEST_CASE("it asks one question, once, under the stage") {
    std::size_t at = 0;
    for (const classroom::Exercise& exercise : classroom::exercises()) {
      if (!exercise.level.empty() || at++ % test::kOneIn != 0) continue;
      for (const Vec2 size : {Vec2{1280, 800}, Vec2{1366, 650}, Vec2{390, 664}}) {
        CAPTURE(exercise.name);
        CAPTURE(size.x);
        Screen student(size);
        student.app().steer(cmd::OpenExercise{exercise.name, false});
        student.draw(4);
        const std::string question = student.sentence_in("card.question");
        const std::string card = student.sentence_in("panel.card");
        REQUIRE_FALSE(question.empty());
        EXPECT(card.find(question) == card.rfind(question));
        EXPECT(student.region("member.1").bottom() <= student.region("panel.card").y);
        EXPECT(stage_of(student).h >= (size.x > 900 ? 0.48F * size.y : 250));
        if (size.x > 900) EXPECT_FALSE(student.has("card.more"));
      }
    }
  }

  TEST_CASE("a verdict moves neither the stage nor the answers") {
    for (const char* name : {"missing_entry", "three_terms", "safe_entries", "four_servers"}) {
      CAPTURE(name);
      Screen student;
      student.app().steer(cmd::OpenExercise{name, false});
      student.draw(4);
      const Rect stage = stage_of(student);
      const Rect first = student.region("card.choice.0");
      student.click("card.choice.0");
      EXPECT(stage_of(student).h == stage.h);
      EXPECT(student.region("card.choice.0").y == first.y);
    }
  }

  TEST_CASE(
      "where only cuts are allowed, a line between two pairs cuts their links, and Check points to Play") {
    Screen student;
    student.app().steer(cmd::OpenExercise{"split_vote", false});
    student.draw(4);
    const auto between = [&](const char* one, const char* other) {
      return mix(student.region(one).center(), student.region(other).center(), 0.5F);
    };
    const Vec2 from = between("member.1", "member.4");
    const Vec2 to = between("member.2", "member.3");
    student.drag({mix(from, to, -0.2F), mix(from, to, 1.2F)});
    EXPECT((student.frame().islands.size() == 2 && !student.app().notice().contains("not allowed")));
    student.click("card.next");
    EXPECT(student.sentence_in("card.verdict").contains("Press Play"));
  }

  TEST_CASE("it lists the student's moves, but not the scenario's, and forgets one that is taken back") {
    Screen student;
    student.app().steer(cmd::OpenExercise{"stale_read", false});
    student.draw(4);
    student.play_until(1'500'000);
    student.app().set_playing(false);
    student.draw(2);
    EXPECT((student.sentence_in("panel.card").contains("Click a server") && !student.has("card.made.1")));
    student.select_server(1);
    student.key(ImGuiKey_I);
    EXPECT(student.sentence_in("card.made.1").contains("S1"));
    EXPECT_FALSE(student.has("card.made.2"));
    student.click("transport.undo");
    EXPECT_FALSE(student.has("card.made.1"));
  }
}

}  // namespace raftarium::viz
