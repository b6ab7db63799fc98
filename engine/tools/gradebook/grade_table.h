#pragma once
// Writes grades into the roster, so that the LMS that exported it can import it.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "gradebook/grade.h"

namespace raftarium::gradebook {

struct Marking {
  std::string column;   // the roster's column for the marks, by its title; empty: see `title`
  std::string title{};  // of the set; a column with this title gets the marks
  // Of the mark for solving everything. 0: the column's maximum, or one point for each exercise.
  std::uint32_t hundredths = 0;
  std::string how_to_choose{};  // follows "choose it" in a note on columns: " with --column"
};

struct GradeTables {
  Table to_import;
  std::optional<Table> details;    // all columns, if `to_import` leaves some out
  std::vector<std::string> notes;  // for the teacher: what was filled in, and how
};

// Refuses a column that the roster lacks. Without a column, the marks are in a new one.
base::Result<GradeTables> to_tables(const GradeBook& book, const Roster* roster, const Marking& marking);

// The titles of the columns that can take marks.
std::vector<std::string> mark_columns(const Roster& roster);

// One row per student, with a column for each exercise, the sums and the remarks. With a roster, its own rows and
// columns come first, without those that an earlier run added under the same names.
Table to_table(const GradeBook& book, const Roster* roster);

}  // namespace raftarium::gradebook
