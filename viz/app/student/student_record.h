#pragma once
// StudentRecord: all that one student has done on this device, as a value. Only the events below change it.

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/result.h"
#include "classroom/submissions/submission.h"
#include "viz/app/student/imported_tasks.h"

namespace raftarium::viz {

struct StudentRecord {
  std::vector<classroom::SubmittedWork> exercises;
  std::vector<std::string> solved;  // names of exercises
  std::vector<std::string>
      finished;  // keys of lessons, answers and rounds, and of what was achieved in them
  std::vector<classroom::SubmittedTurn> turns;  // by the key of their round, the oldest first

  bool has_finished(const std::string& key) const;
  bool has_forfeited(const std::string& round) const;
  const classroom::SubmittedTurn* turn_in(const std::string& round) const;  // null if there is none
  bool has_point(const std::string& round) const;
  bool is_empty() const { return exercises.empty() && finished.empty() && turns.empty(); }
};

namespace event {

// The attempts add up. A solved exercise stays solved if a later attempt fails.
struct Attempted {
  classroom::SubmittedWork work;
  bool is_solved = false;
};
struct Finished {
  std::string key;
};
// Show me was pressed, although the screen said that it costs the turn's point.
struct Forfeited {
  std::string round;
};
// A point stays once it is earned.
struct WonTurn {
  std::string round;
  lab::Moves moves;
  bool was_shown = false;  // they are not the student's own
};
// Only the first choice in a round is kept.
struct ChoseRepair {
  std::string round;
  std::string option;
};
// The work was done without an ID, under a mistyped one, or with an earlier release.
struct TookOver {
  StudentRecord work;
};
// Another record has taken this work over.
struct GaveAway {
  StudentRecord work;
};

}  // namespace event

using StudentEvent = std::variant<event::Attempted, event::Finished, event::Forfeited, event::WonTurn,
                                  event::ChoseRepair, event::TookOver, event::GaveAway>;
void apply(const StudentEvent& event, const ImportedTasks& imported, StudentRecord& record);

// The name under which the gallery lists the exercise of a submission. A built-in one may have been renamed since.
std::string listed_name(const ImportedTasks& imported, const std::string& exercise);

// The line "record 1", a line each with the words of `finished` and `solved`, and the rest as a submission.
std::string to_text(const StudentRecord& record);
// Leaves out the exercises and turns that cannot be read, and adds their names to `lost`. Fails only if the text is no
// record of this format.
base::Result<StudentRecord> read_record(std::string_view text, std::vector<std::string>* lost = nullptr);

}  // namespace raftarium::viz
