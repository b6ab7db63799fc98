// Results of a class, exercise by exercise.

#include <algorithm>
#include <map>

#include "base/encoding.h"
#include "classroom/catalog/own_tasks.h"
#include "classroom/game/decision_point.h"
#include "gradebook/grade.h"

namespace raftarium::gradebook {

namespace {

const classroom::Exercise* exercise_named(const std::vector<classroom::Exercise>& more,
                                          const std::string& name) {
  const auto own = std::ranges::find_if(more, [&](const classroom::Exercise& one) {
    return one.name == name || classroom::own_name(one.name) == name;
  });
  return own != more.end() ? &*own : classroom::find_exercise(name);
}

// Compares a / b with c / d without fractions.
bool is_harder(const ClassResult& a, const ClassResult& b) {
  const std::uint64_t a_share = std::uint64_t{a.solved} * b.students;
  const std::uint64_t b_share = std::uint64_t{b.solved} * a.students;
  if (a_share != b_share) return a_share < b_share;
  return std::uint64_t{a.attempts} * b.students > std::uint64_t{b.attempts} * a.students;
}

std::string refutation_of(const classroom::Exercise& exercise, const std::string& mistake) {
  for (std::size_t i = 0; i < classroom::kSituationCount && !exercise.level.empty(); ++i) {
    const classroom::MissedRule& rule = classroom::missed_in(static_cast<classroom::Situation>(i));
    if (mistake.ends_with(rule.name)) return "?lesson=" + base::query_encoded(rule.lesson);
  }
  if (!exercise.refuted_by.empty()) return "?scenario=" + base::query_encoded(exercise.refuted_by);
  std::string link = "?exercise=" + base::query_encoded(exercise.name);
  if (exercise_named({}, exercise.name) != nullptr) return link;
  // A teacher's own exercise is only in its link.
  const auto brings =
      classroom::to_link(std::vector<classroom::OwnTask>{{exercise.name, false, exercise.text}});
  return brings ? link + *brings : link;
}

}  // namespace

std::vector<ClassResult> class_results(const GradeBook& book,
                                       const std::vector<classroom::Exercise>& more) {
  std::map<std::string, ClassResult> by_name;
  for (const Grade& grade : book.grades) {
    const classroom::Exercise* exercise = exercise_named(more, grade.exercise);
    if (!grade.refused.empty() || exercise == nullptr) continue;
    ClassResult& result = by_name[grade.exercise];
    result.title = exercise->title;
    result.misconception = exercise->misconception;
    result.students += 1;
    result.solved += grade.solved ? 1 : 0;
    result.attempts += grade.attempts;
  }
  std::vector<ClassResult> results;
  results.reserve(by_name.size());
  for (auto& [name, result] : by_name) results.push_back(std::move(result));
  std::ranges::stable_sort(results, is_harder);
  return results;
}

std::vector<CommonMistake> common_mistakes(const GradeBook& book,
                                           const std::vector<classroom::Exercise>& more) {
  constexpr std::size_t kMost = 3;
  std::map<std::pair<std::string, std::string>, std::uint32_t> counts;  // by exercise and answer
  for (const Grade& grade : book.grades) {
    for (const std::string& answer : grade.mistakes) ++counts[{grade.exercise, answer}];
  }
  std::vector<CommonMistake> all;
  for (const auto& [key, students] : counts) {
    const classroom::Exercise* exercise = exercise_named(more, key.first);
    if (exercise == nullptr) continue;
    all.push_back({exercise->title, key.second, students, refutation_of(*exercise, key.second)});
  }
  std::ranges::stable_sort(all, std::greater(), &CommonMistake::students);
  all.resize(std::min(all.size(), kMost));
  return all;
}

std::vector<std::string> without_work(const GradeBook& book, const Roster& roster) {
  std::vector<std::string> names;
  for (std::size_t row = 0; row < roster.students.size(); ++row) {
    if (!roster.students[row].is_person() || roster.first_row(row) != row || book.remarks.contains(row))
      continue;
    if (!std::ranges::contains(book.grades, row, &Grade::row))
      names.push_back(roster.students[row].called());
  }
  return names;
}

}  // namespace raftarium::gradebook
