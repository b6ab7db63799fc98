#include "classroom/catalog/own_tasks.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "classroom/answers/chapter.h"
#include "classroom/catalog/content_runs.h"
#include "classroom/catalog/library.h"
#include "classroom/exercises/exercise.h"
#include "classroom/lessons/lesson.h"
#include "json/field_reader.h"
#include "lab/scenario/link.h"
#include "lab/scenario/release.h"
#include "lab/timeline/timeline.h"

namespace raftarium::classroom {

namespace {

using json::dumped;
using json::FieldReader;
using json::Json;

constexpr std::string_view kMark = "#t=";
constexpr std::size_t kMaxName = 200;
constexpr const char* kScenarioEnding = "_scenario";

// Spaces and commas separate names in sets and in the saved progress.
std::string as_one_word(std::string name) {
  std::ranges::replace_if(name, [](char c) { return c == ' ' || c == ','; }, '_');
  return name;
}

// Markdown that shows exactly this text, on one line.
std::string as_markdown(const std::string& text) {
  constexpr std::string_view kMarkup = "\\`*_[]()<>#+-.!~&=${|:?^";
  std::string markdown;
  for (const char c : text) {
    if (kMarkup.contains(c)) markdown += '\\';
    markdown += static_cast<unsigned char>(c) < ' ' ? ' ' : c;
  }
  return markdown;
}

// Stored links have it, so it is a part of their format.
constexpr const char* kButtonAroundScenario = "Explore";

// A lesson of one step, which only introduces the scenario.
base::Result<OwnTask> lesson_around(const std::string& file, const base::Result<lab::Scenario>& scenario) {
  if (!scenario) return scenario.error();
  const std::string title = as_markdown(scenario->title);
  const std::string about =
      scenario->description.empty() ? "A scenario to explore." : as_markdown(scenario->description);
  std::string markdown = base::text("# ", title, "\n\n", about, "\n\n## ", title, "\n\n", about,
                                    "\n\n```json\n", lab::to_json(lab::without_release(*scenario), false),
                                    "\n```\n\n```raftarium\n", R"({"button": ")", kButtonAroundScenario,
                                    R"(", "show": ["story", "logs", "timeline"]})", "\n```\n");
  if (const auto lesson = lab::parse_lesson(file, markdown); !lesson) return lesson.error();
  // The ending keeps it apart from a built-in lesson of the same name.
  return OwnTask{own_name(stem(file) + kScenarioEnding), true, std::move(markdown)};
}

}  // namespace

std::string own_name(const std::string& file_name) {
  std::string name = as_one_word(file_name);
  return find_exercise(name) == nullptr ? name : name + "_own";
}

base::Result<OwnTask> read_own_task(const std::string& file, std::string_view bytes) {
  const Content content = recognise(file, std::string(bytes));
  const bool is_unknown = content.kind == ContentKind::Unknown;
  if (!content.link.empty()) return content.instead_of("a file");
  if (content.kind == ContentKind::Scenario || (is_unknown && json::has_field(bytes, "raftarium")))
    return lesson_around(file, lab::parse_scenario(file, bytes));
  if (content.kind == ContentKind::Document) {
    const auto runs = runs_in(content, RunEnd::LastAction);
    if (!runs) return runs.error();
    return lesson_around(file, lab::Timeline(runs->shown).script());
  }
  if (content.kind != ContentKind::Lesson) {
    if (!content.expect(ContentKind::Exercise))
      return content.instead_of("a lesson, an exercise or a scenario");
    auto exercise = read_exercise(file, bytes);
    if (!exercise) return exercise.error();
    return OwnTask{own_name(exercise->name), false, std::move(exercise->text)};
  }
  if (lab::is_chapter(bytes)) {
    if (const auto chapter = lab::parse_chapter(file, bytes); !chapter) return chapter.error();
  } else if (const auto lesson = lab::parse_lesson(file, bytes); !lesson) {
    return lesson.error();
  }
  const auto text = json::GivenText::whole(file, bytes, json::kMaxJsonBytes);
  if (!text) return text.error();
  return OwnTask{own_name(stem(file)), true, text->text()};
}

const lab::Scenario* assigned_scenario(const lab::Lesson& lesson) {
  if (!lesson.name.ends_with(kScenarioEnding) || lesson.steps.size() != 1) return nullptr;
  const lab::LessonStep& step = lesson.steps.front();
  return step.scenario && step.button == kButtonAroundScenario && !step.until.holds && step.acts.empty()
             ? &*step.scenario
             : nullptr;
}

base::Result<std::string> to_link(const std::vector<OwnTask>& tasks) {
  constexpr const char* kInstead = "; make several links, or give your students the files";
  if (tasks.size() > kMaxOwnTasks) {
    return base::Error{base::text("a link holds at most ", kMaxOwnTasks, " lessons and exercises, got ",
                                  tasks.size(), kInstead)};
  }
  std::string json;
  for (const OwnTask& task : tasks) {
    json += (json.empty() ? R"({"tasks":[)" : ",") + (R"({"name":)" + dumped(task.name));
    json += task.is_lesson ? R"(,"lesson":)" + dumped(task.text)
                           : R"(,"exercise":)" + task.text;  // is JSON already
    json += "}";
  }
  const auto folded = lab::fold(json + "]}");
  if (!folded && tasks.size() == 1)
    return base::Error{base::text('"', base::one_line(tasks[0].name),
                                  "\" is too long for a link; give your students the file")};
  if (!folded)
    return base::Error{
        base::text("these ", tasks.size(), " lessons and exercises are too long for one link", kInstead)};
  return std::string(kMark) + *folded;
}

bool brings_tasks(std::string_view text) {
  const std::size_t mark = text.find(kMark);
  return mark != std::string_view::npos && text.find('{') > mark;
}

base::Result<std::vector<OwnTask>> tasks_in(std::string_view link) {
  const auto json = lab::unfold_first(link.substr(link.find(kMark) + kMark.size()));
  if (!json) return json.error();
  const auto text = json::JsonText::read("link", *json);
  if (!text) return text.error();
  FieldReader fields(*text);
  if (!fields.is_object(text->root(), "", {"tasks"})) return fields.error();
  std::vector<OwnTask> tasks;
  const Json* all = fields.array(text->root(), "", "tasks", kMaxOwnTasks);
  for (std::size_t i = 0; all != nullptr && i < all->size(); ++i) {
    const Json& one = (*all)[i];
    const std::string path = FieldReader::item("tasks", i);
    if (!fields.is_object(one, path, {"name", "exercise", "lesson"})) break;
    const std::string name = fields.text(one, path, "name", kMaxName, true);
    const bool is_lesson = one.contains("lesson");
    const std::string given = is_lesson ? fields.text(one, path, "lesson", lab::kMaxLinkJsonBytes, true)
                                        : dumped(one.value("exercise", Json()));
    if (fields.complaints() > 0) break;
    auto task = read_own_task(name + (is_lesson ? ".md" : ".json"), given);
    if (!task) return task.error();
    // The link's other part uses this name, even if a built-in exercise has taken it since.
    task->name = as_one_word(name);
    tasks.push_back(std::move(*task));
  }
  if (fields.complaints() > 0) return fields.error();
  return tasks;
}

}  // namespace raftarium::classroom
