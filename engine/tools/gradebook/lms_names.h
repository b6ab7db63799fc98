#pragma once
// Takes apart the names that an LMS gives to the files and folders in its download of a class.

#include <optional>
#include <string>

namespace raftarium::gradebook {

struct LmsName {
  std::string student;  // as the LMS spells the name; for Blackboard, the assignment's title and the login
  std::string
      number;  // the LMS's own for this student; for Blackboard, the time of the attempt; may be empty
  std::string file;  // what the student called the file; empty for a folder or a receipt
  bool is_certain =
      true;  // false for a Canvas name without its second number, such as "notes_2026_fall.txt"
};

// Each returns nullopt if `name`, which is one part of a path, has another form.

// "Ada Lovelace_4471124_assignsubmission_file", which "_raft.py" follows in a download without folders. Some schools
// leave the number out, or put the login first.
std::optional<LmsName> moodle_name(const std::string& name);
// "lovelaceada_8813_1234567_raft.py", or "lovelaceada_LATE_8813_…". The second number is the file's.
std::optional<LmsName> canvas_name(const std::string& name);
// "Week 3_ada_attempt_2026-12-20-14-05-10_raft.py"
std::optional<LmsName> blackboard_name(const std::string& name);

}  // namespace raftarium::gradebook
