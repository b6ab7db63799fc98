#include "viz/app/student/imported_tasks.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "base/writing_systems.h"
#include "classroom/answers/chapter.h"
#include "classroom/lessons/lesson.h"
#include "viz/drawing/sentences.h"

namespace raftarium::viz {
namespace {

classroom::Exercise exercise_in(const classroom::OwnTask& task) {
  auto exercise = classroom::read_exercise(task.name + ".json", task.text);
  CHECK(exercise.ok(), exercise.error().message);
  return std::move(*exercise);
}

}  // namespace

std::string short_description(const std::string& text) {
  constexpr std::size_t kMaxLength = 100;
  const std::string_view sentence = first_sentence(text);
  const std::string shown(base::first_characters(sentence, kMaxLength));
  return shown == sentence ? shown : shown + " …";
}

void ImportedTasks::add(classroom::OwnTask task) {
  std::erase_if(all_, [&](const classroom::OwnTask& one) { return one.name == task.name; });
  if (all_.size() == kMost) all_.erase(all_.begin());
  all_.push_back(std::move(task));
}

const classroom::OwnTask* ImportedTasks::find(std::string_view name) const {
  const auto found = std::ranges::find(all_, name, &classroom::OwnTask::name);
  return found == all_.end() ? nullptr : &*found;
}

base::Result<std::string> ImportedTasks::link_to(const std::vector<std::string>& names) const {
  std::vector<classroom::OwnTask> wanted;
  for (const classroom::OwnTask& task : all_) {
    if (std::ranges::contains(names, task.name)) wanted.push_back(task);
  }
  return wanted.empty() ? std::string() : classroom::to_link(wanted);
}

base::Result<std::string> ImportedTasks::link_to(const std::string& task,
                                                 const std::optional<classroom::TaskSet>& set) const {
  std::vector<std::string> names = set ? set->names : std::vector<std::string>();
  names.push_back(task);
  return link_to(names);
}

std::vector<ScenarioInfo> ImportedTasks::offers() const {
  std::vector<ScenarioInfo> offers;
  for (const classroom::OwnTask& task : all_) {
    ScenarioInfo& info = offers.emplace_back();
    info.name = task.name;
    if (task.is_lesson && lab::is_chapter(task.text)) {
      const lab::Chapter chapter = lab::parse_chapter(task.name + ".md", task.text).value();
      info.kind = ScenarioInfo::Kind::Lesson;
      info.is_chapter = true;
      info.has_turns = std::ranges::any_of(

          chapter.answers,
          [](const lab::Answer& one) { return one.run && one.run->puzzle && one.run->has_choice; });
      info.title = chapter.title;
      info.description = lab::plain_text(chapter.introduction);
    } else if (task.is_lesson) {
      const auto lesson = lab::parse_lesson(task.name + ".md", task.text);
      CHECK(lesson.ok(), lesson.error().message);
      info.kind = ScenarioInfo::Kind::Lesson;
      info.title = lesson->title;
      info.description = lab::plain_text(lesson->text);
    } else {
      const classroom::Exercise exercise = exercise_in(task);
      info.kind = ScenarioInfo::Kind::Exercise;
      info.title = exercise.title;
      // Its task has names and values that differ for each student.
      info.description = !exercise.scenario.start ? exercise.task
                         : exercise.is_by_hand()  ? "Reach a goal with your own moves."
                                                  : "Predict what happens.";
    }
    info.line = short_description(info.description);
  }
  return offers;
}

std::optional<classroom::Exercise> find_exercise(const ImportedTasks& imported, std::string_view name) {
  if (const classroom::OwnTask* own = imported.find(name); own != nullptr && !own->is_lesson)
    return exercise_in(*own);
  const classroom::Exercise* known = classroom::find_exercise(name);
  return known == nullptr ? std::nullopt : std::optional(*known);
}

}  // namespace raftarium::viz
