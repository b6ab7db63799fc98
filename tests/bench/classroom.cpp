// Measures how long grading a class takes: it replays the recordings of 200 students with 10 exercises each.
// Also measures generated questions, and the answers about a table of 7 servers and 12 entries.

#include <string>
#include <vector>

#include "base/check.h"
#include "bench/bench.h"
#include "classroom/quiz/questions.h"
#include "gradebook/grade.h"
#include "tables/contradictions.h"
#include "tables/elections.h"
#include "tables/repair.h"
#include "tables/safety.h"

namespace raftarium::bench {
namespace {

constexpr std::size_t kStudents = 200;
constexpr std::size_t kExercises = 10;

// The first ten exercises that are solved by actions, handed in by every student.
std::vector<gradebook::HandedIn> a_class() {
  std::vector<const classroom::Exercise*> chosen;
  for (const classroom::Exercise& exercise : classroom::exercises()) {
    if (exercise.par > 0 && chosen.size() < kExercises) chosen.push_back(&exercise);
  }
  CHECK(chosen.size() == kExercises, chosen.size());
  std::vector<gradebook::HandedIn> files;
  for (std::size_t i = 0; i < kStudents; ++i) {
    classroom::Submission submission{"student" + std::to_string(i) + "@example.org", {}};
    for (const classroom::Exercise* exercise : chosen) {
      const classroom::Exercise own = classroom::exercise_for(*exercise, submission.student);
      auto work = classroom::perform(own, own.samples.front());
      CHECK(work.ok(), exercise->name);
      submission.exercises.push_back({exercise->name, exercise->revision, std::move(*work), 1, 60});
    }
    files.push_back({submission.student, to_json(submission)});
  }
  return files;
}

void measure_grading(Report& report) {
  const std::string metric = "grading 200 students with 10 exercises each";
  if (!report.wants(metric)) return;
  const std::vector<gradebook::HandedIn> files = a_class();
  const auto grade = [&] {
    const double began = cpu_seconds();
    const gradebook::GradeBook book = gradebook::grade(files, {}, nullptr);
    const double took = cpu_seconds() - began;
    CHECK(book.unread.empty() && book.grades.size() == kStudents * kExercises, book.grades.size());
    for (const gradebook::Grade& one : book.grades)
      CHECK(one.solved, one.student, " ", one.exercise, " ", one.refused);
    return took;
  };
  report.add({metric, "s", at_most(10), median(1, grade)});
}

void measure_questions(Report& report) {
  const std::string metric = "a question about five servers, and its answer";
  if (!report.wants(metric)) return;
  auto world = sim::World::create({});
  CHECK(world.ok(), world.error().message);
  world->run_until(2'000'000);
  constexpr std::uint64_t kQuestions = 200;
  const auto ask = [&] {
    const double began = cpu_seconds();
    for (std::uint64_t seed = 0; seed < kQuestions; ++seed)
      CHECK(classroom::ask_anything(*world, seed).has_value(), seed);
    return (cpu_seconds() - began) * 1e3 / kQuestions;
  };
  // At most the time of one picture, so that users do not notice that the engine tries it first.
  report.add({metric, "ms", at_most(16), median(5, ask)});
}

constexpr const char* kFigure7 =
    "1 1 1 4 4 5 5 6 6 6; 1 1 1 4 4 5 5 6 6; 1 1 1 4; 1 1 1 4 4 5 5 6 6 6 6; 1 1 1 4 4 5 5 6 6 6 7 7;"
    "1 1 1 4 4 4 4; 1 1 1 2 2 2 3 3 3 3 3";

// These are shown while users type.
void measure_answers(Report& report) {
  const std::string metric = "answers about Figure 7, without the search for a history";
  if (!report.wants(metric)) return;
  constexpr int kRepeats = 20;
  const auto answer = [] {
    const double began = cpu_seconds();
    for (int repeat = 0; repeat < kRepeats; ++repeat) {
      const tables::Table table = tables::parse_table(kFigure7).value();
      CHECK(tables::contradictions(table).empty(), kFigure7);
      CHECK(tables::elections(table).front().wins, kFigure7);
      CHECK(tables::safety(table).safe_through == raft::Index(9), kFigure7);
      CHECK(tables::repair(table, 0).ok(), kFigure7);
    }
    return (cpu_seconds() - began) * 1e3 / kRepeats;
  };
  report.add({metric, "ms", at_most(100), median(5, answer)});
}

}  // namespace
}  // namespace raftarium::bench

int main(int argc, char** argv) {
  using namespace raftarium::bench;  // NOLINT(google-build-using-namespace): this is the whole program
  const auto options = parse_options(argc, argv);
  if (!options) return 2;
  Report report("classroom", *options);
  measure_grading(report);
  measure_questions(report);
  measure_answers(report);
  return report.finish();
}
