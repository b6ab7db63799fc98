#include "gradebook/grade_table.h"

#include <algorithm>
#include <array>
#include <set>

#include "base/strings.h"
#include "base/text.h"
#include "gradebook/grade_cells.h"
#include "gradebook/ids.h"
#include "json/field_reader.h"

namespace raftarium::gradebook {

namespace {

// The columns that an import is given. Most imports store every column, so the export's other grades would overwrite
// those that were entered since.
enum class Takes : std::uint8_t {
  Any,                 // the teacher chooses the columns to import
  StudentsAndResults,  // the students' columns, the marks, and our results, which it ignores
  StudentsAndMarks,
  IdsAndMarks,
};
enum class Spelling : std::uint8_t { AsRead, DecimalPoint, AllQuoted };

// The expectations of an LMS's import. A system is recognized by a part of one of its headings.
struct SchoolSystem {
  const char* sign;
  const char* before_title;  // in the heading of a column for marks: the text that ends before its title
  const char* after_title;   // and the text that begins after it
  const char* before_maximum;
  const char* new_column;  // the ending of a heading that it makes a column for marks; empty: any heading
  std::string_view separators;  // that it reads in a .csv file; empty: any
  Takes takes = Takes::Any;
  Spelling spelling = Spelling::AsRead;
  bool hides_maximum = false;  // even a new column has a maximum, which the export does not tell
};
constexpr std::array<SchoolSystem, 7> kSchoolSystems{{
    {"SIS Login ID", ": ", " (", "", "", ",;", Takes::StudentsAndResults},  // Canvas
    // Brightspace
    {"End-of-Line Indicator", "", " Points Grade", "MaxPoints:", " Points Grade", ",;", Takes::IdsAndMarks},
    // Blackboard, in any language: "Week 3 [Total Pts: 6 Score] |4711". And in English, without the column's number.
    {"] |", "", " [", " [", "", ",", Takes::StudentsAndMarks, Spelling::AllQuoted},
    {"[Total Pts:", "", " [", " [", "", ",", Takes::StudentsAndMarks, Spelling::AllQuoted},
    // Moodle, in English and German. An item may also have the columns "(Percentage)", "(Letter)" and "(Feedback)".
    {" (Real)", ": ", " (Real)", "", "", "", Takes::Any, Spelling::DecimalPoint, true},
    {" (Punkte)", ": ", " (Punkte)", "", "", "", Takes::Any, Spelling::AsRead, true},
    {"", ": ", " (", "", "", ""},  // all others
}};
constexpr std::array kBrightspaceIds{"orgdefinedid", "username"};
// Moodle's grading worksheet has one column for the mark, and its maximum in each row.
struct Worksheet {
  const char* mark;
  const char* maximum;
};
constexpr std::array<Worksheet, 4> kWorksheets{{{"grade", "maximum grade"},
                                                {"bewertung", "bestwertung"},
                                                {"note", "note maximale"},
                                                {"calificacion", "calificacion maxima"}}};
constexpr const char* kReadOnly = "(read only)";  // under a column that Canvas shall ignore

const SchoolSystem& system_of(const Table& table) {
  return *std::find_if(kSchoolSystems.begin(), kSchoolSystems.end() - 1, [&](const SchoolSystem& system) {
    return std::ranges::any_of(table.header,
                               [&](const std::string& cell) { return cell.contains(system.sign); });
  });
}

std::optional<std::size_t> column_headed(const Table& table, const char* heading) {
  const auto found = std::ranges::find_if(
      table.header, [&](const std::string& cell) { return plain_id(cell) == plain_id(heading); });
  if (found == table.header.end()) return std::nullopt;
  return static_cast<std::size_t>(found - table.header.begin());
}

// The worksheet's columns for the mark and the maximum. Returns nullopt for other tables.
std::optional<std::pair<std::size_t, std::size_t>> worksheet_columns(const Table& table) {
  for (const Worksheet& sheet : kWorksheets) {
    const auto mark = column_headed(table, sheet.mark);
    const auto maximum = column_headed(table, sheet.maximum);
    if (mark && maximum) return std::pair(*mark, *maximum);
  }
  return std::nullopt;
}

// "Week 3 (90344)" → "Week 3". Returns an empty text if the heading is not of this kind.
std::string title_in(const std::string& heading, const SchoolSystem& system) {
  const std::size_t end = heading.rfind(system.after_title);
  return end == std::string::npos ? std::string() : heading.substr(0, end);
}

std::vector<std::size_t> columns_titled(const Table& table, const std::string& wanted) {
  const SchoolSystem& system = system_of(table);
  std::array<std::vector<std::size_t>, 3>
      found;  // by the heading, the title, and the title without its kind
  for (std::size_t i = 0; i < table.header.size() && !plain_id(wanted).empty(); ++i) {
    const std::string title = title_in(table.header[i], system);
    const std::size_t kind = title.find(system.before_title);
    const std::array<std::string, 3> spellings{
        table.header[i], title,
        kind == title.npos ? title : title.substr(kind + std::string_view(system.before_title).size())};
    for (std::size_t k = 0; k < found.size(); ++k) {
      if (plain_id(spellings[k]) == plain_id(wanted)) found[k].push_back(i);
    }
  }
  return *std::find_if(found.begin(), found.end() - 1,
                       [](const auto& columns) { return !columns.empty(); });
}

std::string title_of(const Marking& marking) { return marking.title.empty() ? "Raftarium" : marking.title; }

// Returns nullopt if the marks need a new column.
base::Result<std::optional<std::size_t>> column_for_marks(const Roster& roster, const Marking& marking) {
  const Table& table = roster.table;
  const std::vector<std::size_t> found =
      columns_titled(table, marking.column.empty() ? title_of(marking) : marking.column);
  if (found.size() == 1) return std::optional(found.front());
  if (const auto sheet = worksheet_columns(table)) return std::optional(sheet->first);
  if (marking.column.empty()) return std::optional<std::size_t>();
  std::vector<std::string> headings;
  headings.reserve(found.size());
  for (const std::size_t column : found) headings.push_back(table.header[column]);
  if (!found.empty())
    return base::Error{"several columns are called \"" + marking.column +
                       "\"; give the whole heading: " + json::list(headings)};
  const std::vector<std::string> titles = mark_columns(roster);
  if (titles.empty() && std::ranges::any_of(table.header, identifies_students))
    return base::Error{"the roster has no column \"" + marking.column +
                       "\", only names and ids; add it, or choose no column"};
  if (titles.empty())
    return base::Error{"the roster has no header, and thus no column \"" + marking.column +
                       "\"; add a first row that names its columns"};
  return base::Error{"the roster has no column \"" + marking.column + "\"" +
                     json::did_you_mean(marking.column, titles) + "; it has: " + json::list(titles)};
}

// In hundredths. Returns 0 if the roster does not tell it.
std::uint64_t maximum_of(const Roster& roster, std::size_t column) {
  const Table& table = roster.table;
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    if (roster.students[row].is_maximum) return hundredths_in(table.rows[row][column]);
  }
  const auto sheet = worksheet_columns(table);
  for (std::size_t row = 0; sheet && row < table.rows.size(); ++row) {
    if (const std::uint64_t maximum = hundredths_in(table.rows[row][sheet->second])) return maximum;
  }
  const std::string_view sign = system_of(table).before_maximum;
  const std::size_t at = sign.empty() ? sign.npos : table.header[column].rfind(sign);
  return at == sign.npos ? 0 : hundredths_in(std::string_view(table.header[column]).substr(at));
}

// Tables with semicolons come from languages with a decimal comma, unless their own numbers show a point.
char decimal_sign(const Table& table, char separator, const SchoolSystem& system) {
  const auto has_point = [](const Row& row) {
    return std::ranges::any_of(row, [](const std::string& cell) {
      return cell.find_first_not_of("0123456789.") == cell.npos && cell.size() > 3 &&
             cell.find('.') == cell.size() - 3;
    });
  };
  const bool is_comma = separator == ';' && system.spelling != Spelling::DecimalPoint &&
                        std::ranges::none_of(table.rows, has_point);
  return is_comma ? ',' : '.';
}

std::string decimal(std::uint64_t hundredths, char sign) {
  std::string whole = std::to_string(hundredths / 100);
  if (hundredths % 100 == 0) return whole;
  return whole + sign + std::to_string(100 + hundredths % 100).substr(1);
}

// The cells of one student: each exercise, and kSums without the remarks.
template <class IsTheirs>
Row result_cells(const GradeBook& book, const IsTheirs& is_theirs) {
  Row cells(book.exercises.size(), book.has_set ? "0" : "");
  std::array<std::uint64_t, 4> sums{};
  for (const Grade& grade : book.grades) {
    if (!is_theirs(grade)) continue;
    const auto column = std::ranges::find(book.exercises, grade.exercise);
    if (column == book.exercises.end()) continue;
    cells[static_cast<std::size_t>(column - book.exercises.begin())] = grade.solved ? "1" : "0";
    sums = {sums[0] + (grade.solved ? 1 : 0), sums[1] + grade.attempts, sums[2] + grade.acts,
            sums[3] + grade.seconds};
  }
  sums[3] = (sums[3] + 30) / 60;
  for (const std::uint64_t sum : sums) cells.push_back(std::to_string(sum));
  return cells;
}

Table table_without_roster(const GradeBook& book) {
  Table table;
  table.header = {"student"};
  std::set<std::string> students;
  for (const Grade& grade : book.grades) students.insert(grade.student);
  for (const Grade& turn : book.turns) students.insert(turn.student);
  for (const std::string& student : students) {
    const auto is_theirs = [&](const Grade& grade) { return grade.student == student; };
    Row& row = table.rows.emplace_back(result_cells(book, is_theirs));
    row.insert(row.begin(), student);
    std::string& remarks = row.emplace_back();
    for (const Grade& grade : book.grades) {
      if (is_theirs(grade) && !grade.refused.empty())
        remarks += (remarks.empty() ? "" : "; ") + grade.exercise + ": " + grade.refused;
    }
    if (const std::string turns = remarks_on_turns(book, is_theirs); !turns.empty())
      remarks += (remarks.empty() ? "" : "; ") + turns;
  }
  return table;
}

// The number of exercises that the student in `row` has solved. Returns nullopt if there is no submission.
std::optional<std::uint64_t> solved_by(const GradeBook& book, const Roster& roster, std::size_t row) {
  const std::size_t first = roster.first_row(row);
  const auto is_theirs = [&](const Grade& grade) { return grade.row == first; };
  if (std::ranges::none_of(book.grades, is_theirs) && std::ranges::none_of(book.turns, is_theirs))
    return std::nullopt;
  return hundredths_in(result_cells(book, is_theirs)[book.exercises.size()]) / 100;
}

// Decides which cells of one column get a new grade, and reports each grade that differs.
class GradeUpdate {
 public:
  GradeUpdate(const Marking& marking, char sign) : marking_(marking), sign_(sign) {}

  // `earned` is in hundredths, or nullopt without a submission.
  bool replaces(const Roster::Student& student, const std::string& cell,
                std::optional<std::uint64_t> earned) {
    const CellChange change = change_of(cell, earned.value_or(0));
    if (change == CellChange::Excused) excused_.push_back(student.called());
    if (change == CellChange::Excused || change == CellChange::None) return false;
    if (!earned && !marking_.zeroes_missing) {
      ++(change == CellChange::Fills ? ungraded_ : untouched_);
      return false;
    }
    if (change == CellChange::Fills) return true;
    const std::string grade = decimal(earned.value_or(0), sign_);
    const std::string why = earned ? "the submission earns " + grade : "there is no submission";
    if (change == CellChange::Lowers && !marking_.lowers_grades) {
      conflicts_.push_back(base::text(student.called(), ": keeps ", cell, ", although ", why));
      ++kept_;
      return false;
    }
    conflicts_.push_back(base::text(student.called(),
                                    change == CellChange::Raises ? ": raised" : ": changed", " from ", cell,
                                    " to ", grade));
    return true;
  }

  void report(GradeTables& tables) const {
    tables.conflicts = conflicts_;
    const auto note = [&](std::size_t count, const char* what, const char* advice = "",
                          const char* control = "") {
      if (count > 0)
        tables.notes.push_back(base::text(what, base::counted(count, "student"), advice, control, "."));
    };
    note(kept_, "The roster's grade was kept for ", " whose new grade may be lower. Replace it",
         marking_.controls.lower_grades);
    note(untouched_, "The roster's grade was kept for ", " without a submission");
    note(ungraded_, "No grade was given to ", " without a submission. Give a 0",
         marking_.controls.zero_missing);
    if (!excused_.empty())
      tables.notes.push_back("Excused students get no grade: " + base::listed(excused_, "and") + ".");
  }

 private:
  const Marking& marking_;
  char sign_;
  std::vector<std::string> conflicts_;
  std::vector<std::string> excused_;
  std::size_t kept_ = 0;       // conflicts in which the roster's grade stays
  std::size_t untouched_ = 0;  // students with a grade, but no submission
  std::size_t ungraded_ = 0;   // students with neither
};

// Fills `column` of the table to import. `maximum` is in hundredths; 0: one point for each exercise.
void fill_marks(const GradeBook& book, const Roster& roster, const Marking& marking, std::size_t column,
                std::uint64_t maximum, GradeTables& tables) {
  Table& table = tables.to_import;
  const std::uint64_t count = std::max<std::uint64_t>(book.exercises.size(), 1);
  const char sign = decimal_sign(roster.table, table.separator, system_of(roster.table));
  if (maximum == 0) maximum = 100 * count;
  GradeUpdate update(marking, sign);
  std::vector<Row> rows;
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    std::string& cell = table.rows[row][column];
    if (roster.students[row].is_person()) {
      std::optional<std::uint64_t> mark = solved_by(book, roster, row);
      if (mark) mark = (*mark * maximum + count / 2) / count;
      if (update.replaces(roster.students[row], cell, mark)) cell = decimal(mark.value_or(0), sign);
      // An import stores every cell, so one that only repeats the export would undo a grade that was entered since.
      const bool is_result =
          (mark || marking.zeroes_missing) && change_of(cell, mark.value_or(0)) == CellChange::None;
      if (!is_result && system_of(roster.table).takes != Takes::Any) continue;
    }
    rows.push_back(std::move(table.rows[row]));
  }
  table.rows = std::move(rows);
  const bool has_turns = !book.exercises.empty() && book.exercises.back().starts_with("turn:");
  tables.notes.push_back(base::text("The column \"", table.header[column],
                                    "\" has the grades: ", decimal(maximum, sign), " for solving ", count,
                                    has_turns ? " task" : " exercise", count == 1 ? "." : "s."));
  if (!book.has_set)
    tables.notes.emplace_back(
        "No assignment was given, so every exercise that any student submitted counts.");
  update.report(tables);
}

// In a table without a column for marks, "solved" is the grade. Restores the results that `roster`, a saved table of
// the same assignment, has for each student who keeps that grade.
void keep_saved_results(const GradeBook& book, const Roster& roster, const Marking& marking,
                        GradeTables& tables) {
  const Row& saved = roster.table.header;
  const auto is_saved = [&](const std::string& name) { return std::ranges::contains(saved, name); };
  if (!roster.was_graded || (book.has_set && !std::ranges::all_of(book.exercises, is_saved))) return;
  GradeUpdate update(marking, '.');
  for (std::size_t row = 0; row < roster.students.size(); ++row) {
    const Roster::Student& student = roster.students[row];
    if (!student.is_person()) continue;
    std::optional<std::uint64_t> solved = solved_by(book, roster, row);
    if (solved) *solved *= 100;
    const std::string& earlier = student.saved_sums.front();
    if (change_of(earlier, solved.value_or(0)) == CellChange::None ||
        update.replaces(student, earlier, solved))
      continue;
    Row& cells = tables.to_import.rows[row];
    auto cell = cells.end() - std::ssize(kSums) - std::ssize(book.exercises);
    for (const std::string& name : book.exercises) {
      const auto column = static_cast<std::size_t>(std::ranges::find(saved, name) - saved.begin());
      if (column < saved.size()) *cell = roster.table.rows[row][column];
      ++cell;
    }
    std::ranges::copy(student.saved_sums, cell);
  }
  update.report(tables);
}

// A share of the maximum is only right if the exercises that count are those that the teacher has assigned.
base::Status check_assignment_known(const GradeBook& book, const Marking& marking) {
  if (book.has_set && book.unconfirmed_link.empty()) return {};
  std::string link = book.unconfirmed_link;
  for (std::size_t i = 0; !book.has_set && i < book.exercises.size(); ++i)
    link += (i == 0 ? "?set=" : "+") + book.exercises[i];
  return base::Error{
      base::text("No grades yet: the assignment is unknown. Give its link", marking.controls.assignment,
                 book.has_set ? ". Only one student's submission names it, and students can edit it: "
                              : ". The submitted exercises are ",
                 link)};
}

// The columns of an LMS's export that describe the students. They come before the first grade. In Canvas, the teacher's
// notes follow "Section".
std::vector<bool> student_columns(const Row& header, const SchoolSystem& system) {
  std::vector<bool> found;
  bool is_of_students =
      system.takes != Takes::IdsAndMarks;  // Brightspace has too many kinds of grades to tell
  for (const std::string& heading : header) {
    if (!title_in(heading, system).empty()) is_of_students = false;
    found.push_back(is_of_students || identifies_students(heading));
    if (system.takes == Takes::StudentsAndResults && heading == "Section") is_of_students = false;
  }
  return found;
}

// Has none of the export's grades, so that importing it by mistake restores no old ones.
Table details_of(Table whole, const Table& exported) {
  const std::vector<bool> is_kept = student_columns(exported.header, system_of(exported));
  for (std::size_t column = is_kept.size(); column-- > 0;) {
    if (!is_kept[column]) whole.erase_columns(column, 1);
  }
  return whole;
}

// The columns of its own export that an import is given, beside the one for the marks.
std::vector<bool> imported_columns(const Table& exported, const SchoolSystem& system) {
  const Row& header = exported.header;
  std::vector<bool> is_imported(header.size(), system.takes == Takes::Any);
  if (system.takes == Takes::Any) return is_imported;
  for (const char* heading : kBrightspaceIds) {
    const auto column = column_headed(exported, heading);
    if (column && system.takes == Takes::IdsAndMarks) is_imported[*column] = true;
  }
  if (!std::ranges::contains(is_imported, true)) is_imported = student_columns(header, system);
  if (const auto last = column_headed(exported, system.sign); last && system.takes == Takes::IdsAndMarks)
    is_imported[*last] = true;
  return is_imported;
}

// The teacher may have written in the remarks of a saved table, so they stay behind the new ones.
std::string with_earlier_remarks(const std::string& fresh, const Roster::Student& student) {
  constexpr std::string_view kEarlier = "earlier: ";
  if (student.saved_sums.empty()) return fresh;
  std::string_view saved = student.saved_sums.back();
  for (const std::string_view ours : {std::string_view(fresh), std::string_view(kNoSubmission)}) {
    if (saved == ours) return fresh;
    if (saved.starts_with(base::text(ours, "; ", kEarlier))) saved.remove_prefix(ours.size() + 2);
  }
  if (saved.starts_with(kEarlier)) saved.remove_prefix(kEarlier.size());
  return saved.empty() ? fresh : base::text(fresh, fresh.empty() ? "" : "; ", kEarlier, saved);
}

// Removes the columns that an earlier run added for the same exercises. A column with other values is the teacher's.
Roster without_results(Roster roster, const GradeBook& book) {
  Table& table = roster.table;
  for (std::size_t column = table.header.size(); roster.was_graded && column-- > 0;) {
    const auto has_result = [&](const Row& row) {
      return row[column].empty() || row[column] == "0" || row[column] == "1" || row[column] == kReadOnly;
    };
    if (std::ranges::contains(book.exercises, table.header[column]) &&
        std::ranges::all_of(table.rows, has_result))
      table.erase_columns(column, 1);
  }
  return roster;
}

}  // namespace

std::vector<std::string> mark_columns(const Roster& roster) {
  const Table& table = roster.table;
  if (const auto sheet = worksheet_columns(table)) return {table.header[sheet->first]};
  std::vector<std::string> titles;
  for (const std::string& heading : table.header) {
    const std::string title = title_in(heading, system_of(table));
    if (!title.empty()) titles.push_back(columns_titled(table, title).size() == 1 ? title : heading);
  }
  if (titles.empty()) titles = table.header;
  std::erase_if(titles, [](const std::string& title) {
    return plain_id(title).empty() || identifies_students(title);
  });
  return titles;
}

Table to_table(const GradeBook& book, const Roster* roster) {
  Table table = roster == nullptr ? table_without_roster(book) : without_results(*roster, book).table;
  table.header.append_range(book.exercises);
  table.header.append_range(kSums);
  for (std::size_t row = 0; roster != nullptr && row < table.rows.size(); ++row) {
    const Roster::Student& student = roster->students[row];
    Row& cells = table.rows[row];
    if (student.is_person()) {
      const std::size_t first = roster->first_row(row);
      const Row results = result_cells(book, [&](const Grade& grade) { return grade.row == first; });
      cells.append_range(results);
      cells.push_back(with_earlier_remarks(remarks_of(book, *roster, row), student));
    }
    cells.resize(table.header.size(), student.is_maximum ? kReadOnly : "");
    if (student.is_maximum) cells[cells.size() - kSums.size()] = std::to_string(book.exercises.size());
  }
  return table;
}

base::Result<GradeTables> to_tables(const GradeBook& book, const Roster* roster, const Marking& marking) {
  const Table whole = to_table(book, roster);
  GradeTables tables{whole, std::nullopt, {}};
  if (roster == nullptr) return tables;
  const Roster& given = *roster;
  const Roster cleared = without_results(given, book);
  roster = &cleared;
  const auto found = column_for_marks(*roster, marking);
  if (!found) return found.error();
  const SchoolSystem& system = system_of(roster->table);
  Table& table = tables.to_import;
  const bool takes_results = system.takes == Takes::Any || system.takes == Takes::StudentsAndResults;
  if (!takes_results) table = roster->table;
  std::optional<std::size_t> marks = *found;
  std::uint64_t maximum = marking.hundredths;
  if (marks && maximum == 0) maximum = maximum_of(*roster, *marks);
  if (maximum == 0 && (marks || system.hides_maximum))
    return base::Error{base::text("No grades yet: the roster does not tell the maximum points",
                                  marks ? " of \"" + roster->table.header[*marks] + '"' : "", ". Give them",
                                  marking.controls.maximum, ".")};
  if (const auto known = check_assignment_known(book, marking); !known && maximum > 0) return known.error();
  const std::vector<bool> is_imported = imported_columns(roster->table, system);
  for (std::size_t column = is_imported.size(); column-- > 0;) {
    if (column == *found || is_imported[column]) continue;
    table.erase_columns(column, 1);
    if (marks && column < *marks) --*marks;
  }
  if (table.header.size() < whole.header.size()) tables.details = details_of(whole, roster->table);
  if (!system.separators.empty() && !system.separators.contains(table.separator))
    table.separator = system.separators.front();
  table.quotes_all = system.spelling == Spelling::AllQuoted;
  const bool has_marks = marks || !takes_results || maximum > 0 || !marking.title.empty();
  if (!has_marks) keep_saved_results(book, given, marking, tables);
  if (roster->was_graded)
    tables.notes.emplace(
        tables.notes.begin(),
        "The roster is a saved grade table. For an LMS, grade with a new export instead: an import of old rows can be "
        "skipped, or overwrite newer grades.");
  if (!has_marks) return tables;
  if (!marks) {
    // The last column of Brightspace has to stay the last.
    marks = takes_results ? table.header.size() - kSums.size()
                          : column_headed(table, system.sign).value_or(table.header.size());
    const auto at = static_cast<std::ptrdiff_t>(*marks);
    table.header.insert(table.header.begin() + at, title_of(marking) + system.new_column);
    const std::string most = decimal(maximum > 0 ? maximum : 100 * book.exercises.size(),
                                     decimal_sign(roster->table, table.separator, system));
    for (std::size_t row = 0; row < table.rows.size(); ++row)
      table.rows[row].insert(table.rows[row].begin() + at, roster->students[row].is_maximum ? most : "");
  }
  for (std::size_t row = 0; takes_results && row < table.rows.size(); ++row) {
    if (roster->students[row].is_maximum) table.rows[row][table.header.size() - kSums.size()] = kReadOnly;
  }
  const auto first_note = std::ssize(tables.notes);
  fill_marks(book, *roster, marking, *marks, maximum, tables);
  if (const std::uint64_t stated = *found ? maximum_of(*roster, **found) : 0;
      stated != 0 && stated != maximum) {
    tables.conflicts.insert(tables.conflicts.begin(),
                            base::text("The roster's maximum is ", decimal(stated, '.'),
                                       ", but the new grades are out of ", decimal(maximum, '.')));
  }
  if (!*found && !marking.title.empty() && !mark_columns(*roster).empty())
    tables.notes.insert(tables.notes.begin() + first_note + 1,
                        base::text("That column is new. To fill an existing one, choose it",
                                   marking.controls.column, ": ", json::list(mark_columns(*roster)), "."));
  if (table.rows.size() < whole.rows.size()) tables.details = details_of(whole, roster->table);
  return tables;
}

}  // namespace raftarium::gradebook
