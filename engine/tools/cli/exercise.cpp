#include <ostream>

#include "base/encoding.h"
#include "classroom/exercise.h"
#include "classroom/fairness.h"
#include "classroom/lesson_check.h"
#include "cli/commands.h"
#include "json/given_file.h"

namespace raftarium::cli {

int check_lessons(const std::vector<std::string>& files, std::ostream& out, std::ostream& err) {
  int status = 0;
  for (const std::string& file : files) {
    const auto text = json::read_given_file(file);
    const auto lesson = text ? lab::parse_lesson(json::given_name(file), *text) : text.error();
    if (!lesson) {
      err << lesson.error().message << '\n';
      status = 2;
      continue;
    }
    const std::vector<std::string> wrong = classroom::check(*lesson);
    for (const std::string& what : wrong) out << "  " << base::printable(what) << '\n';
    out << (wrong.empty() ? "ok" : "FAILED") << ' ' << lesson->name << "  " << lesson->steps.size()
        << " steps: " << base::printable(lesson->title) << '\n';
    if (!wrong.empty() && status == 0) status = 1;
  }
  return status;
}

int check_exercises(const std::vector<std::string>& files, std::size_t students, std::ostream& out,
                    std::ostream& err) {
  int status = 0;
  for (const std::string& file : files) {
    const auto text = json::read_given_file(file);
    const auto exercise = text ? classroom::read_exercise(json::given_name(file), *text) : text.error();
    if (!exercise) {
      err << exercise.error().message << '\n';
      status = 2;
      continue;
    }
    const std::vector<std::string> wrong = classroom::check(*exercise, students);
    for (const std::string& what : wrong) out << "  " << base::printable(what) << '\n';
    out << (wrong.empty() ? "ok" : "FAILED") << ' ' << exercise->name << "  " << describe(exercise->kind())
        << ": " << base::printable(exercise->title) << '\n';
    if (wrong.empty() && students > 0) {
      const classroom::Fairness fairness = classroom::fairness_of(*exercise);
      out << "  solved by a neighbour's solution: " << fairness.neighbour_percent << " %, by "
          << (exercise->goals.empty() ? "a guess: " : "random actions: ") << fairness.random_percent
          << " %\n";
    }
    if (!wrong.empty() && status == 0) status = 1;
  }
  return status;
}

}  // namespace raftarium::cli
