#pragma once
// TaskSet: the lessons and exercises that a teacher has chosen for a class, in order. It is stored in a link such as
// "?set=elections+split_vote&title=Week+3&id=your+login", which may also contain some of the tasks (own_tasks.h).

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::classroom {

struct Exercise;

struct TaskSet {
  static constexpr std::size_t kMaxTasks = 60;
  static constexpr std::size_t kMaxTitle = 80;  // characters

  std::string title;               // may be empty
  std::vector<std::string> names;  // all different
  std::string id{};  // the id that students are asked for: "your Canvas login, like soneill"; may be empty
  bool counts_first = false;  // a fixed question earns its point only if the first answer is right
  bool counts_turns = false;  // each turn of a round earns a point, if it is won before Show me is pressed
  std::vector<std::string> practice{};  // those of `names` that earn no point, although they are exercises

  // Position of a task, from 1. Returns 0 if it is not in the set.
  std::size_t place(std::string_view name) const {
    const auto at = std::ranges::find(names, name);
    return at == names.end() ? 0 : static_cast<std::size_t>(at - names.begin()) + 1;
  }
  bool is_practice(std::string_view name) const { return std::ranges::contains(practice, name); }
  // True if the task is in the set, and is not marked as practice.
  bool is_graded(std::string_view name) const { return place(name) > 0 && !is_practice(name); }
  // Appends a task, or removes it if it is in the set. A built-in exercise that has one answer for all students is
  // appended as practice.
  void toggle(const std::string& name);
};

// What a teacher begins with. A link without "&count=first" lets retries count, as it always has.
inline TaskSet new_task_set() { return {"", {}, "", true}; }

// The names of the course's answers and chapters as tasks (reading.h).
inline constexpr const char* kAnswerPrefix = "answer:";
inline constexpr const char* kChapterPrefix = "chapter:";
inline bool names_reading(std::string_view name) {
  return name.starts_with(kAnswerPrefix) || name.starts_with(kChapterPrefix);
}
// The names in a link to a set, known or not.
std::vector<std::string> names_in_set(std::string_view text);

std::string to_link(const TaskSet& set);
// The link that gives a class one exercise, and opens it directly. If trying each choice would solve the exercise, the
// link makes it a new assignment too.
std::string link_to_assign(const std::string& name, const Exercise& exercise);

// True if the text is meant as a link to a set, with or without the page's address.
bool is_task_set(std::string_view text);

struct LinkedTasks {
  TaskSet set;        // the tasks that are known
  std::string wrong;  // a message about unknown ones; empty: there are none
};
// `known`: the names of all tasks. REQUIRES: is_task_set(text).
LinkedTasks read_task_set(std::string_view text, const std::vector<std::string>& known);

}  // namespace raftarium::classroom
