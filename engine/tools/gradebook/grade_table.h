#pragma once
// Writes grades into the roster, so that the LMS that exported it can import it.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "gradebook/grade.h"

namespace raftarium::gradebook {

// How the teacher gives each choice in this program. Each follows a verb in a message: "choose it with --column".
struct Controls {
  const char* column = "";
  const char* maximum = "";
  const char* assignment = "";
  const char* lower_grades = "";
  const char* zero_missing = "";
};

struct Marking {
  std::string column;   // the roster's column for the marks, by its title; empty: see `title`
  std::string title{};  // of the set; a column with this title gets the marks
  // Of the mark for solving everything. 0: the column's maximum, or in a new column one point for each exercise.
  std::uint32_t hundredths = 0;
  bool lowers_grades = false;  // a new grade replaces the roster's even if it is lower
  bool zeroes_missing =
      false;  // a student without a submission earns 0, instead of being left as in the roster
  Controls controls{};
};

struct GradeTables {
  Table to_import;
  std::optional<Table> details;    // the students and their results, if `to_import` leaves something out
  std::vector<std::string> notes;  // for the teacher: what was filled in, and how
  // One line for each student whose grade in the roster differs from the new one, and which of the two the table has.
  std::vector<std::string> conflicts{};
};

// Without a column, the marks are in a new one. Refuses a column that the roster lacks, and marks that would depend on
// a guess at the maximum or the assignment.
base::Result<GradeTables> to_tables(const GradeBook& book, const Roster* roster, const Marking& marking);

// The titles of the columns that can take marks.
std::vector<std::string> mark_columns(const Roster& roster);

// One row per student, with a column for each exercise, the sums and the remarks. With a roster, its own rows and
// columns come first, without those that an earlier run added under the same names.
Table to_table(const GradeBook& book, const Roster* roster);

}  // namespace raftarium::gradebook
