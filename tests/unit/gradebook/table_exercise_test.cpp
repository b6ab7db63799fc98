// Exercises that teachers make from a table, and the generated ones against the answers about tables.

#include "classroom/making/table_exercise.h"

#include "base/text.h"
#include "classroom/catalog/own_tasks.h"
#include "classroom/exercises/exercise.h"
#include "classroom/submissions/submission.h"
#include "gradebook/grade.h"
#include "support/seeds.h"
#include "support/test.h"
#include "tables/history.h"
#include "tables/safety.h"

namespace raftarium::classroom {

namespace {

using Asked = TableQuestion;

constexpr const char* kFigure8Logs = "1 2 4; 1 2; 1 2; 1; 1 3";

// As a student gets it: through a link.
Exercise exercise_from_table(const std::string& logs, Asked question, std::size_t leader = 0) {
  const auto file = exercise_of(tables::parse_table(logs).value(), question, leader);
  REQUIRE_MESSAGE(file.ok(), file.error().message);
  const auto task = read_own_task(file->name, file->json);
  REQUIRE_MESSAGE(task.ok(), task.error().message);
  const OwnTask arrived = tasks_in(to_link(std::vector{*task}).value()).value().at(0);
  Exercise exercise = read_exercise(arrived.name + ".json", arrived.text).value();
  for (const std::string& what : check(exercise, 2)) FAIL(what);
  return exercise;
}

std::string refusal_of_table(const char* logs, Asked question, std::size_t leader = 0) {
  const auto file = exercise_of(tables::parse_table(logs).value(), question, leader);
  return file ? "" : file.error().message;
}

std::string feedback_on(const Exercise& exercise, const char* answer) {
  return judge(exercise, {answer, std::nullopt}).says;
}

// "S1[1-2] S3"
std::string points_of(const Exercise& exercise) {
  std::string all;
  for (const lab::StepPoint& point : exercise.points) {
    all += base::text(all.empty() ? "S" : " S", point.server.value());
    if (!point.first.is_zero()) all += base::text('[', point.first, '-', point.last, ']');
  }
  return all;
}

}  // namespace

TEST_CASE("An exercise about a table marks what its answer rests on") {
  EXPECT(points_of(exercise_from_table(kFigure8Logs, Asked::Elect)) == "S1[3-3] S2[2-2] S3[2-2] S5[2-2]");
  const Exercise safe = exercise_from_table(kFigure8Logs, Asked::Safe);
  EXPECT((safe.indexes && points_of(safe) == "S1[1-1] S2[1-1] S3[1-1] S5[1-1]"));
  EXPECT(points_of(exercise_from_table(kFigure8Logs, Asked::Repair, 4)) == "S1[1-1]");
  EXPECT(points_of(exercise_from_table("2; 2; 1", Asked::Repair, 0)) == "S3");
  for (const char* wrong : {R"("S9[1]")", R"("S1.value")", "3"}) {
    std::string text = safe.text;
    text.replace(text.find(R"("S1[1-1]")"), 9, wrong);
    EXPECT(read_exercise("a.json", text).error().message.contains("expected S2, S2[3] or S2[3-5], got"));
  }
}

TEST_CASE("The marks of generated logs add up to the answer") {
  for (int student = 0; student < 30; ++student) {
    const auto own = [&](const char* name) {
      return exercise_for(*find_exercise(name), base::text(student));
    };
    const Exercise wins = own("possible_leaders");
    std::string winners;
    for (const lab::StepPoint& point : wins.points)
      winners += base::text(winners.empty() ? "S" : ", S", point.server.value());
    EXPECT(winners == wins.samples.front().answer);
    const Exercise safe = own("safe_entries");
    REQUIRE_FALSE(safe.points.empty());
    for (const lab::StepPoint& point : safe.points)
      EXPECT(base::text(point.last) == safe.samples.front().answer);
    const Exercise deletes = own("deleted_entries");
    std::uint64_t deleted = 0;
    for (const lab::StepPoint& point : deletes.points)
      deleted += point.first.is_zero() ? 0 : point.last.value() - point.first.value() + 1;
    EXPECT(base::text(deleted) == deletes.samples.front().answer);
  }
}

TEST_CASE("Each question about Figure 8 becomes an exercise with the paper's answer") {
  const Exercise occurs = exercise_from_table(kFigure8Logs, Asked::Occur);
  EXPECT(occurs.samples.front().answer == "Yes");
  EXPECT_FALSE(occurs.scenario.actions.empty());
  const Exercise wins = exercise_from_table(kFigure8Logs, Asked::Elect);
  EXPECT(exercise_for(wins, "ada").samples.front().answer == "S1, S2, S3, S5");
  EXPECT(feedback_on(wins, "S1, S4").starts_with("S4 cannot win"));
  EXPECT(feedback_on(wins, "S1, S2, S3").starts_with("S5 can win"));
  const Exercise safe = exercise_from_table(kFigure8Logs, Asked::Safe);
  EXPECT(safe.samples.front().answer == "1");
  EXPECT(feedback_on(safe, "2").starts_with("Entry 2 of term 2 is not safe"));
  const Exercise repair = exercise_from_table(kFigure8Logs, Asked::Repair, 4);
  EXPECT(repair.cases == 4);
  EXPECT(repair.question == "How many of its entries does S1 keep?");
  EXPECT(repair.samples.front().answer == "1");
}

TEST_CASE("An exercise shows an impossible table as it was typed, to every student") {
  const Exercise own = exercise_for(exercise_from_table("1 _ 2 @3; 2 1; ?", Asked::Occur), "ada");
  EXPECT(own.samples.front().answer == "No");
  REQUIRE(own.table.size() == 3);
  EXPECT(own.table[0].terms == std::vector{raft::Term(1), raft::Term(), raft::Term(2)});
  EXPECT(own.table[0].current_term == raft::Term(3));
  EXPECT_FALSE(own.table[2].terms.has_value());
}

TEST_CASE("An exercise has the table's crashed servers") {
  const char* logs = "1 2 4 (crashed); 1 2; 1 2; 1; 1 3";
  for (const Asked question : {Asked::Occur, Asked::Elect, Asked::Safe, Asked::Repair}) {
    const Exercise exercise = exercise_from_table(logs, question, 4);
    EXPECT(exercise.table.at(0).crashed);
    EXPECT(exercise.task.contains("S1 has crashed"));
  }
  EXPECT(exercise_from_table(logs, Asked::Elect).samples.front().answer == "S2, S3, S5");
  EXPECT(exercise_from_table(logs, Asked::Repair, 4).cases == 3);
  EXPECT(
      refusal_of_table("1 (crashed); 1 (crashed); 1", Asked::Elect).starts_with("Nobody can be elected"));
}

TEST_CASE("An exercise follows the dialect") {
  const auto file =
      exercise_of(tables::parse_table("1; 1 1; 1").value(), Asked::Repair, 0, nullptr, sim::WorldConfig());
  const Exercise exercise = read_exercise(file->name, file->json).value();
  EXPECT(check(exercise, 2).empty());
  EXPECT(exercise.scenario.cluster.base_dialect == sim::BaseDialect::Etcd);
  EXPECT(exercise.task.contains("appends a no-op entry"));
  EXPECT(exercise.question == "How many of its entries does S2 keep?");
  EXPECT(exercise.samples.front().answer == "1");
}

TEST_CASE("Work on the link's exercise is graded with the teacher's file") {
  const auto file = exercise_of(tables::parse_table(kFigure8Logs).value(), Asked::Safe);
  const Exercise saved = read_exercise("renamed.json", file->json).value();
  const Exercise linked = exercise_from_table(kFigure8Logs, Asked::Safe);
  for (const std::string answer : {"1", "2"}) {
    const Submission work{
        "ada", {{linked.name, linked.revision, {answer, std::nullopt}}}, TaskSet{"", {linked.name}}};
    const gradebook::GradeBook book = gradebook::grade({{"ada.json", to_json(work)}}, {saved}, nullptr);
    EXPECT(book.grades.at(0).refused.empty());
    EXPECT(book.grades.at(0).solved == (answer == "1"));
  }
}

TEST_CASE("Undecided and senseless questions make no exercise") {
  const tables::Occurrence undecided;
  EXPECT_FALSE(exercise_of(tables::parse_table("1; 1").value(), Asked::Occur, 0, &undecided).ok());
  EXPECT(refusal_of_table("1 2; 1; ?", Asked::Elect).contains("undecided"));
  EXPECT(refusal_of_table("1 2; 1; ?", Asked::Safe).contains("undecided"));
  EXPECT(refusal_of_table("2 1; 1; 1", Asked::Elect).contains("cannot occur"));
  EXPECT_FALSE(refusal_of_table(kFigure8Logs, Asked::Repair, 3).empty());
  EXPECT_FALSE(refusal_of_table(kFigure8Logs, Asked::Repair, 5).empty());
}

TEST_CASE("The largest table makes exercises that fit a link") {
  std::string logs;
  for (std::size_t row = 0; row < tables::kMaxServers; ++row) {
    for (std::size_t i = 0; i < tables::kMaxEntries - row; ++i) logs += "1 ";
    logs += "\n";
  }
  for (const Asked question : {Asked::Elect, Asked::Safe, Asked::Repair})
    EXPECT(exercise_from_table(logs, question).table.size() == tables::kMaxServers);
}

TEST_CASE("Generated tables can occur, and their safe index is the one that safety() finds") {
  for (const std::string name : {"possible_leaders", "safe_entries", "deleted_entries"}) {
    for (std::size_t student = 0; student < test::sized(3, 20, 300); ++student) {
      const Exercise own = exercise_for(*find_exercise(name), base::text("id", student));
      tables::Table table;
      for (const std::vector<raft::Term>& log : own.scenario.cluster.logs)
        table.rows.push_back({.log = log});
      CAPTURE(tables::to_text(table));
      EXPECT(tables::can_occur(table).possible == true);
      if (name == "safe_entries")
        EXPECT(base::text(tables::safety(table).safe_through) == own.samples.front().answer);
    }
  }
}

}  // namespace raftarium::classroom
