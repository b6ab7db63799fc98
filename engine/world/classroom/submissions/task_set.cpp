#include "classroom/submissions/task_set.h"

#include "base/encoding.h"
#include "base/writing_systems.h"
#include "classroom/exercises/exercise.h"
#include "json/did_you_mean.h"

namespace raftarium::classroom {

namespace {

constexpr std::size_t kMaxLink = 8000;  // bytes

std::string shortened(const std::string& title) {
  return std::string(base::first_characters(title, TaskSet::kMaxTitle));
}

// Teachers' own exercises always count: one that was made from a table has a single case on purpose.
bool has_one_answer_for_all(const std::string& name) {
  const Exercise* exercise = names_reading(name) ? nullptr : find_exercise(name);
  return exercise != nullptr && exercise->cases == 1 && exercise->generator.empty() &&
         exercise->level.empty();
}

std::string list_in_link(const std::vector<std::string>& names) {
  std::string list;
  for (const std::string& name : names) list += (list.empty() ? "" : "+") + base::query_encoded(name);
  return list;
}

std::vector<std::string> names_in_part(std::string_view text, const char* part) {
  const std::string names = base::query_value(text, part).value_or("");
  std::vector<std::string> all;
  for (std::size_t at = 0, end = 0; at < names.size(); at = end + 1) {
    end = std::min(names.find_first_of(" ,", at), names.size());
    all.push_back(names.substr(at, end - at));
  }
  return all;
}

}  // namespace

void TaskSet::toggle(const std::string& name) {
  if (const std::size_t at = place(name); at > 0) {
    names.erase(names.begin() + static_cast<std::ptrdiff_t>(at) - 1);
    std::erase(practice, name);
  } else if (names.size() < kMaxTasks) {
    names.push_back(name);
    if (has_one_answer_for_all(name)) practice.push_back(name);
  }
}

std::string to_link(const TaskSet& set) {
  std::string link = "?set=" + list_in_link(set.names);
  if (!set.title.empty()) link += "&title=" + base::query_encoded(set.title);
  if (set.counts_first) link += "&count=first";
  if (set.counts_turns) link += "&turns=points";
  if (!set.practice.empty()) link += "&practice=" + list_in_link(set.practice);
  return set.id.empty() ? link : link + "&id=" + base::query_encoded(set.id);
}

std::string link_to_assign(const std::string& name, const Exercise& exercise) {
  TaskSet set = new_task_set();
  set.toggle(name);
  return "?exercise=" + base::query_encoded(name) +
         (exercise.has_fixed_question() ? '&' + to_link(set).substr(1) : "");
}

bool is_task_set(std::string_view text) {
  // If the link also contains a session or a submission, that takes precedence.
  const bool has_more = text.contains("#s=") || text.contains("#h=");
  text = text.substr(0, text.find('#'));
  return text.size() <= kMaxLink && !has_more && text.find_first_of("{\"\n") == text.npos &&
         base::query_value(text, "set").has_value();
}

std::vector<std::string> names_in_set(std::string_view text) { return names_in_part(text, "set"); }

LinkedTasks read_task_set(std::string_view text, const std::vector<std::string>& known) {
  LinkedTasks read;
  read.set.title = shortened(base::query_value(text, "title").value_or(""));
  read.set.id = shortened(base::query_value(text, "id").value_or(""));
  const std::string count = base::query_value(text, "count").value_or("any");
  read.set.counts_first = count == "first";
  if (count != "any" && count != "first")
    read.wrong = "In this link, expected count=first or count=any, got \"" + shortened(count) + "\".";
  const std::string turns = base::query_value(text, "turns").value_or("practice");
  read.set.counts_turns = turns == "points";
  if (turns != "practice" && turns != "points")
    read.wrong = "In this link, expected turns=points or turns=practice, got \"" + shortened(turns) + "\".";
  for (std::string name : names_in_set(text)) {
    if (!std::ranges::contains(known, name)) name = present_name(name);
    if (name.empty() || read.set.place(name) > 0) continue;
    if (std::ranges::contains(known, name)) {
      if (read.set.names.size() < TaskSet::kMaxTasks) read.set.names.push_back(name);
    } else if (read.wrong.empty()) {
      read.wrong = "This link names \"" + shortened(name) + "\", but there is no such lesson or exercise" +
                   json::did_you_mean(name, known) + ".";
    }
  }
  for (std::string name : names_in_part(text, "practice")) {
    if (read.set.place(name) == 0) name = present_name(name);
    if (read.set.place(name) > 0) {
      read.set.practice.push_back(name);
    } else if (read.wrong.empty() && !name.empty()) {
      read.wrong = "In this link, practice= names \"" + shortened(name) +
                   "\", which is not in the assignment" + json::did_you_mean(name, read.set.names) + ".";
    }
  }
  if (read.set.names.empty() && read.wrong.empty())
    read.wrong = "This assignment's link names no lessons or exercises.";
  return read;
}

}  // namespace raftarium::classroom
