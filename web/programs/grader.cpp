// The grader of the page: replays the submissions of a class and writes the table for the LMS. It has no
// screen of its own (page/grading.mjs), and is loaded when a teacher needs it. One instance grades once.

#include <emscripten/emscripten.h>

#include <optional>
#include <string>
#include <utility>

#include "base/text.h"
#include "classroom/catalog/content.h"
#include "gradebook/grade_table.h"
#include "json/field_reader.h"

namespace {

namespace base = raftarium::base;
namespace classroom = raftarium::classroom;
namespace gradebook = raftarium::gradebook;
using raftarium::json::Json;

struct Given {
  std::string in;    // text from the script
  std::string out;   // text for the script
  std::string name;  // of the next file
  gradebook::Collector collector;
  std::vector<classroom::Exercise> exercises;
  std::optional<gradebook::HandedIn> roster;
  std::string set;
};

Given& given() {
  static Given the_given;
  return the_given;
}

// Name, solved exercises and remarks of each student.
Json overview(const gradebook::GradeBook& book, const gradebook::Roster* roster) {
  constexpr std::size_t kSolvedFromEnd = 5;
  const gradebook::Table table = to_table(book, roster);
  Json rows = Json::array();
  for (std::size_t i = 0; i < table.rows.size(); ++i) {
    if (roster != nullptr && !roster->students[i].is_person()) continue;
    const gradebook::Row& row = table.rows[i];
    rows.push_back(Json::array({roster == nullptr ? row.front() : roster->students[i].called(),
                                base::text(row[row.size() - kSolvedFromEnd], " of ", book.exercises.size()),
                                row.back()}));
  }
  return rows;
}

base::Status grade_into(Json& result, gradebook::Marking marking) {
  Given& all = given();
  const gradebook::SubmissionFiles found = all.collector.take();
  std::optional<gradebook::Roster> listed;
  if (all.roster) {
    auto read = gradebook::read_roster(all.roster->file, all.roster->bytes, gradebook::ids_in(found.files));
    if (!read) return read.error();
    listed = std::move(*read);
    result["columns"] = mark_columns(*listed);
  }
  std::optional<gradebook::Assignment> set;
  if (!all.set.empty()) {
    auto read = gradebook::read_assignment("The assignment", all.set, all.exercises);
    if (!read) return read.error();
    set = std::move(*read);
    all.exercises.append_range(set->brought);
  }
  result["unread"] = found.unread;
  if (found.files.empty())
    return base::Error{"Add the submissions: the archive from your LMS, or the files."};
  const gradebook::Roster* roster = listed ? &*listed : nullptr;
  const gradebook::GradeBook book = gradebook::grade(found, all.exercises, roster, set ? &*set : nullptr);
  if (auto known =
          check_all_known(book, "Paste the assignment's link above, or add the files of your exercises.");
      !known)
    return known;
  if (auto agreed = check_one_assignment(book, "Paste the assignment's link above."); !agreed)
    return agreed;
  marking.title = book.title;
  auto tables = to_tables(book, roster, marking);
  if (!tables) return tables.error();
  tables->notes.append_range(book.notes);
  if (roster == nullptr) tables->notes.emplace_back("Add the roster to get a table that your LMS imports.");
  if (roster != nullptr && roster->table.was_windows_1252)
    tables->notes.push_back(base::text("The roster was read as Windows-1252. ", gradebook::kCheckTheNames));
  result["notes"] = tables->notes;
  result["conflicts"] = tables->conflicts;
  result["unread"] = book.unread;
  result["rows"] = overview(book, roster);
  result["table"] = to_csv(tables->to_import);
  if (tables->details) result["details"] = to_csv(*tables->details);
  result["summary"] = class_told(book, all.exercises, nullptr);
  // Students who are not on the roster have no row.
  for (const gradebook::Grade& grade : book.grades) {
    const std::string why = grade.file + ", " + grade.student + ": " + grade.refused;
    if (roster != nullptr && !grade.row && (result["unread"].empty() || result["unread"].back() != why))
      result["unread"].push_back(why);
  }
  return {};
}

}  // namespace

extern "C" {

// Returns a buffer for `bytes` of text, which the next call reads.
EMSCRIPTEN_KEEPALIVE char* text_in(int bytes) {
  given().in.resize(static_cast<std::size_t>(bytes));
  return given().in.data();
}

EMSCRIPTEN_KEEPALIVE void name_file() { given().name = given().in; }
EMSCRIPTEN_KEEPALIVE void add_roster() { given().roster = {given().name, std::move(given().in)}; }
EMSCRIPTEN_KEEPALIVE void add_set() { given().set = given().in; }
// Adds submissions, or a teacher's own exercise.
EMSCRIPTEN_KEEPALIVE void add_file() {
  Given& all = given();
  if (gradebook::is_hidden_file(all.name.substr(all.name.rfind('/') + 1))) return;
  if (const classroom::Content content = classroom::recognise(all.name, all.in);
      content.kind != classroom::ContentKind::Exercise || !content.link.empty())
    return all.collector.add(all.name, std::move(all.in));
  auto exercise = classroom::read_exercise(all.name, all.in);
  if (!exercise) return all.collector.complain(all.name, exercise.error().message);
  all.exercises.push_back(std::move(*exercise));
}

// The column's title is in text_in(). Returns JSON: "error", or the tables and what is shown about them.
EMSCRIPTEN_KEEPALIVE const char* grade(std::uint32_t hundredths, bool lowers_grades, bool zeroes_missing) {
  constexpr gradebook::Controls kControls{" above", " above", " above", " with \"Allow lower grades\"",
                                          " with \"0 for no submission\""};
  Json result = Json::object();
  if (const base::Status done =
          grade_into(result, {given().in, "", hundredths, lowers_grades, zeroes_missing, kControls});
      !done)
    result["error"] = done.error().message;
  given().out = raftarium::json::dumped(result);
  return given().out.c_str();
}

}  // extern "C"
