#include "gradebook/grade_table.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>

#include "base/text.h"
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
};
constexpr std::array<SchoolSystem, 7> kSchoolSystems{{
    {"SIS Login ID", ": ", " (", "", "", ",;", Takes::StudentsAndResults},  // Canvas
    // Brightspace
    {"End-of-Line Indicator", "", " Points Grade", "MaxPoints:", " Points Grade", ",;", Takes::IdsAndMarks},
    // Blackboard, in any language: "Week 3 [Total Pts: 6 Score] |4711". And in English, without the column's number.
    {"] |", "", " [", " [", "", ",", Takes::StudentsAndMarks, Spelling::AllQuoted},
    {"[Total Pts:", "", " [", " [", "", ",", Takes::StudentsAndMarks, Spelling::AllQuoted},
    // Moodle, in English and German. An item may also have the columns "(Percentage)", "(Letter)" and "(Feedback)".
    {" (Real)", ": ", " (Real)", "", "", "", Takes::Any, Spelling::DecimalPoint},
    {" (Punkte)", ": ", " (Punkte)", "", "", ""},
    {"", ": ", " (", "", "", ""},  // all others
}};
constexpr std::array kBrightspaceIds{"orgdefinedid", "username"};
// Canvas's cells for a student who is excused, or was not given the assignment.
constexpr std::array kExcused{"ex", "n/a"};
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
    return std::any_of(table.header.begin(), table.header.end(),
                       [&](const std::string& cell) { return cell.find(system.sign) != cell.npos; });
  });
}

std::optional<std::size_t> column_headed(const Table& table, const char* heading) {
  const auto found = std::find_if(table.header.begin(), table.header.end(), [&](const std::string& cell) {
    return plain_id(cell) == plain_id(heading);
  });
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
  if (titles.empty() && std::any_of(table.header.begin(), table.header.end(), identifies_students))
    return base::Error{"the roster has no column \"" + marking.column +
                       "\", only names and ids; add it, or choose no column"};
  if (titles.empty())
    return base::Error{"the roster has no header, and thus no column \"" + marking.column +
                       "\"; add a first row that names its columns"};
  return base::Error{"the roster has no column \"" + marking.column + "\"" +
                     json::did_you_mean(marking.column, titles) + "; it has: " + json::list(titles)};
}

// The first number in a text, in hundredths: "up to 2,5 Score" is 250. Spreadsheets also write "1E+01", "1,000.00" and
// ".5". Returns 0 if there is none, or if it is too large.
std::uint64_t hundredths_in(std::string_view text) {
  constexpr int kMaxDigits = 9;
  std::size_t at = text.find_first_of("0123456789");
  if (at == text.npos) return 0;
  text.remove_prefix(at == 1 && (text[0] == '.' || text[0] == ',') ? 0 : at);
  const std::string_view number = text.substr(0, text.find_first_not_of("0123456789.,"));
  text.remove_prefix(number.size());
  // Only the last sign before a digit is the decimal sign.
  const std::size_t point = number.find_last_of(".,", number.find_last_not_of(".,"));
  std::string digits;
  int wanted = 2;  // digits of the result
  for (at = 0; at < number.size(); ++at) {
    if (number[at] == '.' || number[at] == ',') continue;
    digits += number[at];
    wanted += at < point ? 1 : 0;
  }
  std::int16_t exponent = 0;
  if (text.size() > 1 && (text[0] == 'e' || text[0] == 'E'))
    std::from_chars(text.data() + (text[1] == '+' ? 2 : 1), text.data() + text.size(), exponent);
  wanted += exponent;
  if (wanted <= 0 || wanted > kMaxDigits) return 0;
  digits.resize(static_cast<std::size_t>(wanted), '0');
  std::uint64_t value = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), value);
  return value;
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
    return std::any_of(row.begin(), row.end(), [](const std::string& cell) {
      return cell.find_first_not_of("0123456789.") == cell.npos && cell.size() > 3 &&
             cell.find('.') == cell.size() - 3;
    });
  };
  const bool is_comma = separator == ';' && system.spelling != Spelling::DecimalPoint &&
                        std::none_of(table.rows.begin(), table.rows.end(), has_point);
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
    const auto column = std::find(book.exercises.begin(), book.exercises.end(), grade.exercise);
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

// Fills `column` of `table` from the numbers of solved exercises in `whole`. Returns notes for the teacher.
std::vector<std::string> fill_marks(const GradeBook& book, const Roster& roster, const Table& whole,
                                    std::size_t column, std::uint64_t maximum, Table& table) {
  const std::uint64_t count = std::max<std::uint64_t>(book.exercises.size(), 1);
  const char sign = decimal_sign(roster.table, table.separator, system_of(roster.table));
  if (maximum == 0) maximum = 100 * count;
  std::size_t replaced = 0;
  std::vector<std::string> excused;
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    if (!roster.students[row].is_person()) continue;
    std::string& cell = table.rows[row][column];
    if (std::count(kExcused.begin(), kExcused.end(), plain_id(cell)) > 0) {
      excused.push_back(roster.students[row].called());
      continue;
    }
    const std::uint64_t solved = hundredths_in(whole.rows[row][whole.header.size() - kSums.size()]) / 100;
    const std::uint64_t mark = (solved * maximum + count / 2) / count;
    replaced += cell.find_first_of("0123456789") != cell.npos && hundredths_in(cell) != mark ? 1 : 0;
    cell = decimal(mark, sign);
  }
  const bool has_turns = !book.exercises.empty() && book.exercises.back().starts_with("turn:");
  std::vector<std::string> notes{
      base::text("The column \"", table.header[column], "\" has the grades: ", decimal(maximum, sign),
                 " for solving ", count, has_turns ? " task" : " exercise", count == 1 ? "." : "s.")};
  if (!book.has_set)
    notes.emplace_back("No assignment was given, so every exercise that any student submitted counts.");
  if (replaced > 0)
    notes.push_back(base::text(
        replaced, replaced == 1 ? " earlier grade in it was" : " earlier grades in it were", " replaced."));
  if (!excused.empty())
    notes.push_back("Excused students get no grade: " + base::listed(excused, "and") + ".");
  return notes;
}

// The columns of its own export that an import is given, beside the one for the marks.
std::vector<bool> imported_columns(const Table& exported, const SchoolSystem& system) {
  const Row& header = exported.header;
  std::vector<bool> is_imported(header.size(), system.takes == Takes::Any);
  if (system.takes == Takes::IdsAndMarks) {
    for (const char* heading : kBrightspaceIds) {
      if (const auto column = column_headed(exported, heading)) is_imported[*column] = true;
    }
    if (std::count(is_imported.begin(), is_imported.end(), true) == 0)
      is_imported.flip();  // it has other ids
    if (const auto last = column_headed(exported, system.sign)) is_imported[*last] = true;
  } else if (system.takes != Takes::Any) {
    // The students' columns come before the first grade. In Canvas, the teacher's notes follow "Section".
    bool is_of_students = true;
    for (std::size_t column = 0; column < header.size(); ++column) {
      if (!title_in(header[column], system).empty()) is_of_students = false;
      is_imported[column] = is_of_students || identifies_students(header[column]);
      if (system.takes == Takes::StudentsAndResults && header[column] == "Section") is_of_students = false;
    }
  }
  return is_imported;
}

// Warns of what is lost by grading with a saved table instead of a new export.
std::vector<std::string> notes_on_saved_table(const GradeBook& book, const Roster& roster) {
  if (!roster.was_graded) return {};
  std::vector<std::string> notes{
      "The roster is a saved grade table. For an LMS, grade with a new export instead: an import of old rows can be "
      "skipped, or overwrite newer grades."};
  for (std::size_t row = 0; row < roster.students.size(); ++row) {
    const Roster::Student& student = roster.students[row];
    const std::string& saved = student.saved_remarks;
    if (student.is_person() && !saved.empty() && saved != kNoSubmission &&
        saved != remarks_of(book, roster, row))
      notes.push_back(
          base::text("The earlier remark on ", student.called(), " was replaced: \"", saved, '"'));
  }
  return notes;
}

// Removes the columns that an earlier run added for the same exercises. A column with other values is the teacher's.
Roster without_results(Roster roster, const GradeBook& book) {
  Table& table = roster.table;
  for (std::size_t column = table.header.size(); roster.was_graded && column-- > 0;) {
    const auto has_result = [&](const Row& row) {
      return row[column].empty() || row[column] == "0" || row[column] == "1" || row[column] == kReadOnly;
    };
    if (std::count(book.exercises.begin(), book.exercises.end(), table.header[column]) > 0 &&
        std::all_of(table.rows.begin(), table.rows.end(), has_result))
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
  table.header.insert(table.header.end(), book.exercises.begin(), book.exercises.end());
  table.header.insert(table.header.end(), kSums.begin(), kSums.end());
  for (std::size_t row = 0; roster != nullptr && row < table.rows.size(); ++row) {
    const Roster::Student& student = roster->students[row];
    Row& cells = table.rows[row];
    if (student.is_person()) {
      const std::size_t first = roster->first_row(row);
      const Row results = result_cells(book, [&](const Grade& grade) { return grade.row == first; });
      cells.insert(cells.end(), results.begin(), results.end());
      cells.push_back(remarks_of(book, *roster, row));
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
  const Roster cleared = without_results(*roster, book);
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
  const std::vector<bool> is_imported = imported_columns(roster->table, system);
  for (std::size_t column = is_imported.size(); column-- > 0;) {
    if (column == *found || is_imported[column]) continue;
    table.erase_columns(column, 1);
    if (marks && column < *marks) --*marks;
  }
  if (table.header.size() < whole.header.size()) tables.details = whole;
  if (!system.separators.empty() && !system.separators.contains(table.separator))
    table.separator = system.separators.front();
  table.quotes_all = system.spelling == Spelling::AllQuoted;
  tables.notes = notes_on_saved_table(book, *roster);
  if (!marks) {
    if (takes_results && maximum == 0 && marking.title.empty()) return tables;  // "solved" is the mark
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
  std::vector<std::string> notes = fill_marks(book, *roster, whole, *marks, maximum, table);
  if (!*found && !marking.title.empty() && !mark_columns(*roster).empty())
    notes.insert(notes.begin() + 1, "That column is new. To fill an existing one, choose it" +
                                        marking.how_to_choose + ": " + json::list(mark_columns(*roster)) +
                                        ".");
  tables.notes.insert(tables.notes.end(), notes.begin(), notes.end());
  for (std::size_t row = 0; takes_results && row < table.rows.size(); ++row) {
    if (roster->students[row].is_maximum) table.rows[row][table.header.size() - kSums.size()] = kReadOnly;
  }
  return tables;
}

}  // namespace raftarium::gradebook
