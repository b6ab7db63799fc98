// Authors of lessons get a message for each step that fails.

#include "classroom/lessons/lesson_check.h"

#include "classroom/tasks/interpreter.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

TEST_SUITE("a lesson is checked") {
  TEST_CASE("a step ends with the budget, however little virtual time has passed") {
    lab::Timeline timeline(
        lab::parse_scenario("busy", R"({"raftarium": 8, "title": "Busy", "duration": "60s",
        "cluster": {"members": 15, "tick": "1ms"}})")
            .value());
    lab::LessonStep step;
    step.until.holds = lab::Predicate::parse("leaders == 3").value();
    classroom::EventBudget budget(10'000);
    EXPECT_FALSE(classroom::run_step(timeline, step, budget).finish().reached);
    EXPECT((budget.is_spent() && timeline.world().steps() < 10'000));
  }

  TEST_CASE("a step that fails is reported once, with its reason") {
    const auto lesson = lab::parse_lesson("mine.md",
                                          "# Mine\n\n## Too early\n\nIt fails.\n\n```raftarium\n"
                                          R"({ "open": "first_steps", "button": "Crash it",)"
                                          R"( "do": [{ "do": "crash", "node": "leader" }] })"
                                          "\n```\n");
    REQUIRE(lesson.ok());
    const std::vector<std::string> wrong = classroom::check(*lesson);
    REQUIRE(wrong.size() == 1);
    EXPECT(wrong.front() == "mine: \"Too early\": crash: there is no leader");
  }

  TEST_CASE("a comparison needs a setting, a value that changes it, and actions that suit both runs") {
    const auto problem = [](const std::string& fields) {
      const auto lesson = lab::parse_lesson(
          "mine.md", "# Mine\n\n## Both\n\n```raftarium\n{ \"open\": \"first_steps\", \"version\": 7, " +
                         fields + " }\n```\n");
      if (!lesson) return lesson.error().message;
      const std::vector<std::string> wrong = classroom::check(*lesson);
      return wrong.empty() ? std::string() : wrong.front();
    };
    EXPECT(problem(R"("compare": "pre_vote=true")") == "");
    for (const auto& wrong :
         {std::pair{R"("compare": "pre_vote")", "expected a setting and its value"},
          {R"("compare": "colour=red")", "expected a setting and its value"},
          {R"("compare": "pre_vote=perhaps")", "perhaps"},
          {R"("compare": "pre_vote=false")", "has this setting already"},
          {R"("compare": "pre_vote=true", "try": [], "until": "leaders == 1")", "expected no \"try\""},
          {R"("compare": "members=2", "do": [{ "do": "crash", "node": "S3" }])", "in run B: "}})
      EXPECT_MESSAGE(problem(wrong.first).contains(wrong.second), problem(wrong.first));
  }
}
