#pragma once
// Roster: the students of a course, as an LMS or a spreadsheet exports them. It decides in which row a mark
// stands, and nothing else.

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "gradebook/csv.h"

namespace raftarium::gradebook {

// The last columns of a grade table.
inline constexpr std::array kSums{"solved", "attempts", "actions", "minutes", "remarks"};
inline constexpr const char* kNoSubmission = "No submission";  // a remark

struct Roster {
  struct Student {
    std::string name;
    // All ids of this student (e-mail, login, number), normalized by normal_id().
    std::vector<std::string> ids;
    bool is_maximum = false;  // not a student: Canvas's row "Points Possible"
    bool is_other = false;    // not a student either: "Manual Posting", Canvas's test student, a sum
    std::string inner_id{};   // the one of `ids` that is only the system's own number; may be empty
    Row saved_sums{};         // its cells in kSums, if the roster is a saved grade table

    bool is_person() const { return !is_maximum && !is_other; }
    std::string called() const { return name.empty() && !ids.empty() ? ids.front() : name; }
  };
  Table table;                    // as it was read, without the lines above the header, and without kSums
  std::vector<Student> students;  // one for each row
  std::string only_knows{};       // explains to a student why an id is unknown; may be empty
  bool was_graded = false;        // the file had kSums, so it is a saved grade table

  // The first row of the same person. Some exports list a student once for each section.
  std::size_t first_row(std::size_t row) const;
};

// Recognizes the column names of Canvas, Moodle, Blackboard, Brightspace, Gradescope, GitHub Classroom and Classroom
// 50. Other columns count if they have some of the ids that were `handed_in`. If there is no column of ids, the error
// lists the expected ones.
base::Result<Roster> read_roster(const std::string& file, std::string_view bytes,
                                 const std::vector<std::string>& handed_in = {});

// Whether `heading` is a known one for the students' names or ids.
bool identifies_students(const std::string& heading);

// The students of one submission to Gradescope, from its submission_metadata.json. `course` may be null; otherwise it
// adds their other ids.
base::Result<Roster> read_submitters(const std::string& file, std::string_view bytes, const Roster* course);

}  // namespace raftarium::gradebook
