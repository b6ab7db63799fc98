#include <string>

#include "base/check.h"
#include "fuzz/targets.h"
#include "gradebook/grade_table.h"

namespace raftarium::fuzz {

void grading(Input input) {
  const std::string bytes(reinterpret_cast<const char*>(input.data()), input.size());
  const std::string first_line = bytes.substr(0, bytes.find('\n'));
  gradebook::Collector collector;
  collector.add("fuzz", bytes);
  collector.add(first_line, to_json(classroom::Submission{"ada", {{"unknown", 0, {}, 1, 1}}}));
  gradebook::SubmissionFiles found = collector.take();
  const auto set = gradebook::read_assignment("fuzz", bytes, {});
  const auto read = gradebook::read_roster("fuzz.csv", bytes, gradebook::ids_in(found.files));
  const gradebook::Roster* roster = read ? &*read : nullptr;
  (void)gradebook::read_submitters("fuzz.json", bytes, roster);
  const gradebook::GradeBook book = gradebook::grade(found, {}, roster, set ? &*set : nullptr);
  const auto tables = gradebook::to_tables(book, roster, {"", "Week 3 Raft", 0, true, true});
  if (!tables && tables.error().message.starts_with("No grades yet")) return;
  CHECK(tables.ok(), tables.error().message);
  for (const gradebook::Row& row : tables->to_import.rows)
    CHECK(row.size() == tables->to_import.header.size(), "a row of another length");
  CHECK(roster == nullptr || tables->to_import.rows.size() == roster->students.size(), "a row was lost");
}

}  // namespace raftarium::fuzz
