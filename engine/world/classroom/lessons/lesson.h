#pragma once
// Lesson: the texts and tasks that guide a person through a cluster, step by step. It is a Markdown file that is
// readable by itself: a title, an introduction, and a heading for each step, followed by its text and a block for what
// happens:
//
//   ## Nobody leads yet
//
//   The server whose **timer** runs out first asks the others for their votes.
//
//   ```raftarium
//   { "open": "first_steps", "version": 8, "button": "Play", "until": "leaders == 1" }
//   ```
//
// assets/lessons/README.md has the block's fields.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "classroom/tasks/step.h"

namespace raftarium::lab {

inline constexpr std::size_t kMaxLessonBytes = 1U << 20U;
inline constexpr std::size_t kMaxLessonSteps = 100;

// Text in one style.
struct Phrase {
  enum class Face : std::uint8_t { Plain, Strong, Code };
  std::string text;
  Face face = Face::Plain;
  std::string url{};  // http, https or mailto; empty unless it is a link
};
struct Paragraph {
  std::vector<Phrase> phrases;
  bool item = false;                 // begins an item of a list
  std::optional<unsigned> number{};  // of an item in a numbered list
  unsigned depth = 0;                // lists around it
  bool quoted = false;
  bool continues = false;  // follows a line break, without a gap
  // Each cell of a table is a paragraph, row by row. Outside tables, `columns` is 0.
  unsigned column = 0;
  unsigned columns = 0;
};
// A paragraph of one phrase.
Paragraph paragraph(std::string text, Phrase::Face face = Phrase::Face::Plain);

// A step with its card.
struct LessonStep : TaskStep {
  std::string title;
  std::vector<Paragraph> text;
  std::string button;  // begins the step
  // Of a step by hand. Each reveals more than the one before, and after the last one the program offers to do it.
  std::vector<std::string> hints;
  std::vector<raft::NodeId> points;  // servers that the text mentions; the screen marks them
  // Parts of the screen that appear or disappear with this step: words of lesson_parts().
  std::vector<std::string> shows;
  std::vector<std::string> hides;
  std::vector<std::string> settings;  // that the reader may change: names of setting_infos()
  // What the button opens before the next step: the name of a built-in experiment, or the JSON of one without a
  // scenario, which then runs on the open cluster. May be empty.
  std::string experiment;
};

struct Lesson {
  std::string name;  // the file's name without folder and extension
  std::string title;
  std::vector<Paragraph> text;  // the gallery's description: the first paragraph before the steps
  std::vector<LessonStep> steps;
  std::vector<std::string>
      warnings{};  // "a.md:12: ...", for Markdown that a card cannot show as it is meant
};

// "story", "logs", "server", "clients", ...
const std::vector<std::string>& lesson_parts();

// Whether a text from a user is a lesson: it has a block that says what the cluster does.
bool is_lesson(std::string_view bytes);

// The error lists all mistakes, one per line: file, line, column, what was expected and what was found.
base::Result<Lesson> parse_lesson(const std::string& file, std::string_view markdown);

}  // namespace raftarium::lab
