#include "gradebook/roster.h"

#include <algorithm>
#include <array>
#include <set>

#include "base/text.h"
#include "classroom/exercises/exercise.h"
#include "gradebook/ids.h"
#include "json/field_reader.h"

namespace raftarium::gradebook {

namespace {

// Headings, as heading_of() writes them.
constexpr std::array kIds{"email",
                          "email address",
                          "e-mail",
                          "e-mail address",
                          "id number",  // Moodle, Gradescope
                          "sis login id",
                          "sis user id",
                          "id",  // Canvas
                          "username",
                          "student id",
                          "user name",  // Blackboard, Classroom 50
                          "orgdefinedid",
                          "org defined id",  // Brightspace
                          "sid",             // Gradescope
                          "identifier",
                          "github username",  // GitHub Classroom
                          "student",
                          "login",
                          "student number",  // tables of teachers
                          "id-nummer",
                          "e-mail-adresse",
                          "anmeldename",
                          "matrikelnummer",
                          "identifiant",
                          "identificador",
                          "nombre de usuario",
                          "id de estudiante"};
constexpr std::array kNames{"name",    "full name",          "student name", "display name",
                            "student", "vollstandiger name", "nom complet",  "nombre completo"};
constexpr std::array kFirstNames{"first name", "firstname", "given name", "vorname",
                                 "prenom",     "nombre",    "voornaam"};
constexpr std::array kLastNames{"last name", "surname",        "lastname",    "family name", "nachname",
                                "nom",       "nom de famille", "apellido(s)", "apellidos",   "achternaam"};
// Canvas adds this student to every course.
constexpr std::array kOtherRows{"student, test", "test student"};
constexpr std::array kSumRows{"total", "total:", "totals",       "sum",    "average",
                              "summe", "gesamt", "durchschnitt", "moyenne"};
constexpr std::size_t kMaxAboveHeader = 20;  // rows

// Ignores capitals, accents, blanks and underscores.
std::string heading_of(const std::string& cell) {
  std::string heading = plain_id(cell);
  std::erase(heading, '_');
  return heading;
}

template <std::size_t size>
bool is_one(const std::array<const char*, size>& names, const std::string& cell) {
  const std::string heading = heading_of(cell);
  return std::ranges::any_of(names, [&](const char* name) { return heading == heading_of(name); });
}

// With one blank between all words.
std::string joined(const std::string& a, const std::string& b) {
  std::string all;
  for (const std::string& word : base::words_in(base::text(a, " ", b)))
    all += (all.empty() ? "" : " ") + word;
  return all;
}

// Brightspace puts "#" before each id, which students never see.
std::string id_in(const std::string& cell) {
  const std::string id = classroom::normal_id(cell);
  return id.starts_with('#') ? id.substr(1) : id;
}

std::size_t filled_cells(const Row& row) {
  return static_cast<std::size_t>(std::ranges::count_if(
      row, [](const std::string& cell) { return !classroom::normal_id(cell).empty(); }));
}

// Removes titles and notes above the header. A list without a header gets an empty one.
void find_header(Table& table, const std::set<std::string>& handed_in) {
  std::vector<Row>& rows = table.rows;
  rows.insert(rows.begin(), table.header);
  const auto end = rows.begin() + static_cast<std::ptrdiff_t>(std::min(rows.size(), kMaxAboveHeader));
  const auto has = [](const Row& row, const auto& test) { return std::ranges::any_of(row, test); };
  const auto is_of_student = [&](const Row& row) {
    return has(row, [&](const std::string& cell) { return handed_in.contains(plain_id(cell)); });
  };
  std::size_t widest = 0;
  for (auto row = rows.begin(); row != end; ++row) widest = std::max(widest, filled_cells(*row));
  const auto is_wide = [&](const Row& row) { return 2 * filled_cells(row) > widest; };
  auto header = std::find_if(rows.begin(), end, [&](const Row& row) {
    return is_wide(row) && has(row, [](const std::string& cell) { return is_one(kIds, cell); });
  });
  if (header == end) {
    header = std::find_if(rows.begin(), end, is_wide);
    if (header == end) header = rows.begin();
    const bool has_address = has(*header, [](const std::string& cell) { return cell.contains('@'); });
    if (has_address || is_of_student(*header)) header = rows.insert(header, Row(table.header.size()));
  }
  table.header = *header;
  rows.erase(rows.begin(), header + 1);
}

// Returns each row's cells in kSums, or nullopt if the table has none. Remarks contain addresses, which would be taken
// for ids.
std::optional<std::vector<Row>> erase_sums(Table& table) {
  const Row& header = table.header;
  for (std::optional<std::vector<Row>> sums;;) {
    const auto found = std::ranges::search(header, kSums).begin();
    if (found == header.end()) return sums;
    const auto first = found - header.begin();
    sums.emplace();
    for (const Row& row : table.rows)
      sums->emplace_back(row.begin() + first, row.begin() + first + std::ssize(kSums));
    table.erase_columns(static_cast<std::size_t>(first), kSums.size());
  }
}

// Whether the row begins with a word such as "Total", or has it as its name, and nobody has submitted under its ids. A
// spreadsheet also adds up the students' numbers, and their average may be the number of a student above.
bool is_sum(const Row& row, const Roster::Student& student, const Roster& above,
            const std::set<std::string>& handed_in) {
  const auto names_sum = [](const std::string& cell) { return is_one(kSumRows, cell); };
  const auto first =
      std::ranges::find_if(row, [](const std::string& cell) { return !plain_id(cell).empty(); });
  const bool has_label = !student.name.empty() ? names_sum(student.name)
                                               : std::ranges::any_of(student.ids, names_sum) ||
                                                     (first != row.end() && names_sum(*first));
  return has_label && std::ranges::all_of(student.ids, [&](const std::string& cell) {
           const std::string id = plain_id(cell);
           const auto has_it = [&](const Roster::Student& other) {
             return std::ranges::any_of(other.ids,
                                        [&](const std::string& own) { return plain_id(own) == id; });
           };
           const bool is_figure =
               id.find_first_not_of("0123456789.,'e+") == id.npos && !id.starts_with('e');
           return (names_sum(cell) || is_figure) &&
                  (!handed_in.contains(id) || std::ranges::any_of(above.students, has_it));
         });
}

// Which columns have ids: those with a known heading, and those with ids that the known ones lack.
std::vector<bool> id_columns(const Table& table, std::set<std::string> wanted) {
  constexpr std::size_t kShortest = 3;  // shorter cells may be marks
  std::vector<bool> is_id;
  for (const std::string& heading : table.header) {
    const std::size_t column = is_id.size();
    is_id.push_back(is_one(kIds, heading));
    if (!is_id.back()) continue;
    for (const Row& row : table.rows) wanted.erase(plain_id(row[column]));
  }
  std::set<std::string> logins;
  for (const std::string& id : wanted) logins.insert(login_in(id));
  for (std::size_t column = 0; column < is_id.size(); ++column) {
    const std::string& heading = table.header[column];
    if (is_id[column] || is_one(kFirstNames, heading) || is_one(kLastNames, heading)) continue;
    std::set<std::string> values;
    std::size_t filled = 0;
    std::size_t addresses = 0;
    bool fits = false;
    for (const Row& row : table.rows) {
      const std::string id = plain_id(row[column]);
      if (id.empty()) continue;
      ++filled;
      values.insert(id);
      addresses += id.contains('@') ? 1 : 0;
      fits = fits || (id.size() >= kShortest && logins.contains(login_in(id)));
    }
    is_id[column] = (fits || 2 * addresses > filled) && 4 * values.size() >= 3 * filled;
  }
  return is_id;
}

}  // namespace

std::size_t Roster::first_row(std::size_t row) const {
  const auto first = std::ranges::find_if(students, [&](const Student& one) {
    return one.ids == students[row].ids && one.name == students[row].name;
  });
  return static_cast<std::size_t>(first - students.begin());
}

base::Result<Roster> read_roster(const std::string& file, std::string_view bytes,
                                 const std::vector<std::string>& handed_in) {
  constexpr std::size_t kMaxRows = 20'000;
  constexpr std::size_t kMostColumns = 1000;
  auto table = read_table(file, bytes);
  if (!table) return table.error();
  if (table->rows.size() > kMaxRows)
    return base::Error{
        base::text(file, ": expected at most ", kMaxRows, " rows, got ", table->rows.size())};
  if (table->header.size() > kMostColumns)
    return base::Error{
        base::text(file, ": expected at most ", kMostColumns, " columns, got ", table->header.size())};
  std::set<std::string> wanted;
  for (const std::string& id : handed_in) wanted.insert(plain_id(id));
  wanted.erase("");
  find_header(*table, wanted);
  Roster roster;
  const auto sums = erase_sums(*table);
  roster.was_graded = sums.has_value();
  const Row& header = table->header;
  const std::vector<bool> is_id = id_columns(*table, wanted);
  if (!std::ranges::contains(is_id, true)) {
    return base::Error{file + ":1:1: expected a column with the students' ids, as " +
                       json::list({kIds.begin(), kIds.end()}) + "; got " + json::list(header) +
                       ". No column has an id that was submitted"};
  }
  const auto column_of = [&](const auto& names) {
    const auto found =
        std::ranges::find_if(header, [&](const std::string& cell) { return is_one(names, cell); });
    return static_cast<std::size_t>(found - header.begin());
  };
  const std::size_t whole = column_of(kNames);
  const std::size_t first = column_of(kFirstNames);
  const std::size_t last = column_of(kLastNames);
  const std::size_t inner = column_of(std::array{"id"});
  for (const Row& row : table->rows) {
    const auto cell = [&](std::size_t column) { return column < row.size() ? row[column] : std::string(); };
    Roster::Student student;
    // Beside a first name, "Name" is the family name.
    student.name = last < row.size() && !cell(whole).empty()
                       ? joined(cell(whole), "")
                       : joined(cell(first), joined(cell(last), cell(whole)));
    for (std::size_t i = 0; i < row.size(); ++i) {
      if (is_id[i] && !plain_id(row[i]).empty() && row[i] != "-") student.ids.push_back(id_in(row[i]));
    }
    if (std::ranges::count(student.ids, id_in(cell(inner))) == 1) student.inner_id = id_in(cell(inner));
    student.is_maximum = std::ranges::any_of(
        row, [](const std::string& one) { return heading_of(one) == "pointspossible"; });
    student.is_other = (student.ids.empty() && classroom::normal_id(student.name).empty()) ||
                       is_one(kOtherRows, student.name) || is_sum(row, student, roster, wanted);
    if (!student.is_person()) student.ids.clear();
    if (sums) student.saved_sums = (*sums)[roster.students.size()];
    roster.students.push_back(std::move(student));
  }
  roster.table = std::move(*table);
  return roster;
}

bool identifies_students(const std::string& heading) {
  return is_one(kIds, heading) || is_one(kNames, heading) || is_one(kFirstNames, heading) ||
         is_one(kLastNames, heading);
}

base::Result<Roster> read_submitters(const std::string& file, std::string_view bytes,
                                     const Roster* course) {
  const auto root = json::Json::parse(bytes, nullptr, false);
  Roster roster;
  roster.table.header = {"email"};
  std::vector<std::string> addresses;
  const bool has_users = root.is_object() && root.contains("users") && root["users"].is_array();
  for (const json::Json& user : has_users ? root["users"] : json::Json::array()) {
    const auto text = [&](const char* field) {
      return user.is_object() && user.contains(field) && user[field].is_string()
                 ? user[field].get<std::string>()
                 : std::string();
    };
    const std::string email = classroom::normal_id(text("email"));
    if (email.empty()) continue;
    Roster::Student student{text("name"), {email}};
    if (!text("sid").empty()) student.ids.push_back(classroom::normal_id(text("sid")));
    for (std::size_t i = 0; course != nullptr && i < course->students.size(); ++i) {
      const std::vector<std::string>& ids = course->students[i].ids;
      if (std::ranges::contains(ids, email)) student.ids.append_range(ids);
    }
    addresses.push_back(email);
    roster.table.rows.push_back({text("email")});
    roster.students.push_back(std::move(student));
  }
  if (roster.students.empty()) return base::Error{file + ": expected \"users\", each with an \"email\""};
  roster.only_knows = "Gradescope knows you as " + base::listed(addresses, "or");
  return roster;
}

}  // namespace raftarium::gradebook
