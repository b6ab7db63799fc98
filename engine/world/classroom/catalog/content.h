#pragma once
// Content: tells what a file or a link contains. The commands and the screen ask here before they choose a reader, so
// they agree on what a text is, and can name the command that takes it. Content with mistakes is recognised too.

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"

namespace raftarium::classroom {

enum class ContentKind : std::uint8_t {
  Unknown,   // any reader may try it, and report what is wrong
  Scenario,  // also a recorded branch, or a counterexample that a command has saved
  Document,  // a lab::KeptSession, also of a game or a counterexample
  Experiment,
  Table,
  Answer,  // only a link
  Lesson,
  Exercise,
  Assignment,
  Submission,
  ProgramRecording,
  FuzzResults,
  Report,
  Schema,
};

struct Content {
  std::string name;  // for messages
  std::string bytes;
  ContentKind kind = ContentKind::Unknown;
  ContentKind view = ContentKind::Unknown;  // of a link: what it opens without its document
  std::string link{};  // in UTF-8, from its first character on; empty for other content

  bool has(ContentKind wanted) const { return kind == wanted || view == wanted; }
  // Whether it is a link that names or contains a scenario, as a link to a table or a document may.
  bool links_scenario() const;
  // "week_3.md: expected a scenario, got a lesson; `raftarium lesson check` ..."
  base::Error instead_of(const std::string& expected) const;
  // Refuses content that is known to be something else.
  base::Status expect(ContentKind wanted) const;
};

// "a lesson"
const char* noun_of(ContentKind kind);
// "a lesson; `raftarium lesson check` ..."
std::string describe(ContentKind kind);

Content recognise(std::string name, std::string bytes);
// The first link of ours, without its address. Empty if there is none, or if a scenario or lesson only mentions it.
std::string link_in_pasted(const std::string& text);
// `given`: a file's name, "-" for standard input, or a link.
base::Result<Content> read_content(const std::string& given);

struct TaskFile {
  std::string name;
  base::Result<std::string> text;
};
// The lessons or the exercises in these files and links. An argument without any yields one entry with the reason.
std::vector<TaskFile> read_task_files(const std::vector<std::string>& given, ContentKind kind);

}  // namespace raftarium::classroom
