// Reads which exercises count from the link of a set.

#include <algorithm>
#include <map>

#include "base/encoding.h"
#include "base/text.h"
#include "classroom/catalog/content.h"
#include "classroom/catalog/own_tasks.h"
#include "classroom/submissions/task_set.h"
#include "embedded/lesson_list.h"
#include "gradebook/grade.h"
#include "json/given_text.h"
#include "json/limits.h"

namespace raftarium::gradebook {

namespace {

std::vector<std::string> lesson_names() {
  const std::string_view list = embedded::lesson_list::files().front().text();
  std::vector<std::string> names;
  for (std::size_t end = list.find(".md): "); end != list.npos; end = list.find(".md): ", end + 1)) {
    const std::size_t begin = list.rfind('(', end) + 1;
    names.emplace_back(list.substr(begin, end - begin));
  }
  return names;
}

// The query of the first link to a set or an exercise, as a set. Returns an empty text if there is none.
std::string query_in(const std::string& text) {
  for (std::string word : base::words_in(text)) {
    word.erase(0, word.find('?') + 1);
    word = "?" + word.substr(0, word.find_first_of("#\"<>"));
    // A bracket ends the link, unless the title has opened it.
    std::size_t end = 0;
    for (int open = 0; end < word.size() && (word[end] != ')' || open-- > 0); ++end)
      open += word[end] == '(' ? 1 : 0;
    word.resize(end);
    for (std::size_t at = word.find("&amp;"); at != word.npos; at = word.find("&amp;", at + 1))
      word.erase(at + 1, 4);
    if (base::query_value(word, "set") && word.contains("set=")) return word;
    const auto one = base::query_value(word, "exercise");
    if (one && !one->empty()) return "?set=" + base::query_encoded(*one);
  }
  return {};
}

}  // namespace

base::Result<Assignment> read_assignment(const std::string& file, std::string_view text,
                                         const std::vector<classroom::Exercise>& more) {
  const auto converted = from_windows_1252(text);
  const auto given = json::GivenText::whole(file, converted ? *converted : text, json::kMaxJsonBytes);
  if (!given) return given.error();
  const std::string query = query_in(given->text());
  if (query.empty() || !classroom::is_task_set(query)) {
    const std::string expected = "the link of an assignment, such as \"?set=longest_log+split_vote\"";
    const classroom::Content content = classroom::recognise(file, given->text());
    return content.expect(classroom::ContentKind::Assignment) ? base::Error{file + ": expected " + expected}
                                                              : content.instead_of(expected);
  }
  Assignment assignment;
  std::vector<std::string> lessons = lesson_names();
  for (std::string& name : classroom::names_in_set(query)) {
    if (classroom::names_reading(name)) lessons.push_back(std::move(name));
  }
  std::vector<std::string> known;
  std::map<std::string, std::string> markdown;  // of the teacher's lessons and chapters, by name
  if (given->text().contains("#t=")) {
    const auto tasks = classroom::tasks_in(given->text());
    if (!tasks) return base::Error{file + ": " + tasks.error().message};
    for (const classroom::OwnTask& task : *tasks) {
      (task.is_lesson ? lessons : known).push_back(task.name);
      if (task.is_lesson) markdown[task.name] = task.text;
      if (task.is_lesson) continue;
      assignment.brought.push_back(classroom::read_exercise(task.name + ".json", task.text).value());
      assignment.brought.back().name = task.name;
    }
  }
  for (const classroom::Exercise& exercise : more) known.push_back(classroom::own_name(exercise.name));
  // A lesson gives way to a teacher's exercise of the same name.
  std::erase_if(lessons, [&](const std::string& name) { return std::ranges::contains(known, name); });
  known.append_range(lessons);
  for (const classroom::Exercise& exercise : classroom::exercises()) {
    known.push_back(exercise.name);
    if (!exercise.formerly.empty()) known.push_back(exercise.formerly);
  }
  const classroom::LinkedTasks linked = classroom::read_task_set(query, known);
  if (!linked.wrong.empty()) return base::Error{file + ": " + linked.wrong};
  assignment.title = linked.set.title;
  assignment.counts_first = linked.set.counts_first;
  assignment.counts_turns = linked.set.counts_turns;
  for (const std::string& name : linked.set.names) {
    if (linked.set.is_practice(name)) continue;
    for (classroom::AssignedRound& turn : classroom::turns_of(name, markdown[name]))
      assignment.turns.push_back(std::move(turn));
    const auto is_same = [&](const std::string& other) {
      return classroom::present_name(other) == classroom::present_name(name);
    };
    if (!std::ranges::contains(lessons, name) && std::ranges::none_of(assignment.names, is_same))
      assignment.names.push_back(name);
  }
  if (!assignment.names.empty() || (assignment.counts_turns && !assignment.turns.empty()))
    return assignment;
  return base::Error{file + ": this assignment has only lessons" +
                     (linked.set.practice.empty() ? "" : " and practice") + ", which are not graded" +
                     (assignment.turns.empty() ? "" : "; its turns earn points only with &turns=points")};
}

}  // namespace raftarium::gradebook
