#pragma once
// Own tasks: lessons and exercises made by users. A link can contain them: "#t=" followed by this JSON, compressed as
// all links are (lab/scenario/link.h):
//
//   {"tasks": [{"name": "quorums", "exercise": {...}}, {"name": "week_1", "lesson": "# Markdown ..."}]}
//
// The text before "#t=" says what to open: "?exercise=quorums", or a set (task_set.h).

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "classroom/lessons/lesson.h"

namespace raftarium::classroom {

inline constexpr std::size_t kMaxOwnTasks = 20;  // in a link

struct OwnTask {
  std::string name;        // the file's name as one word, different from all built-in exercises
  bool is_lesson = false;  // or a chapter
  std::string text;        // the lesson's Markdown, or Exercise::text
};

// Makes OwnTask::name from a file's name without its extension.
std::string own_name(const std::string& file_name);

// A scenario becomes a lesson of one step, so that a set can contain it.
// Reports all mistakes at once, like read_exercise() and lab::parse_lesson().
base::Result<OwnTask> read_own_task(const std::string& file, std::string_view bytes);

// The scenario of a lesson that read_own_task() has made of one. Returns null for any other lesson.
const lab::Scenario* assigned_scenario(const lab::Lesson& lesson);

// Refuses too many tasks, or tasks that are too long for a link.
base::Result<std::string> to_link(const std::vector<OwnTask>& tasks);
// True if the text is a link with tasks. A JSON file or a lesson that mentions such a link does not count.
bool brings_tasks(std::string_view text);
// `link`: a link or the part from # on. Text around it, as in a mail, is ignored. REQUIRES: brings_tasks(link).
base::Result<std::vector<OwnTask>> tasks_in(std::string_view link);

}  // namespace raftarium::classroom
