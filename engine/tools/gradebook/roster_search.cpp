#include "gradebook/roster_search.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <set>

#include "base/text.h"
#include "classroom/exercises/exercise.h"
#include "gradebook/ids.h"
#include "gradebook/lms_names.h"

namespace raftarium::gradebook {

namespace {

using Rows = RosterSearch::Rows;

void index_row(std::map<std::string, Rows>& index, const std::string& key, std::size_t row) {
  if (key.empty()) return;
  Rows& rows = index[key];
  if (rows.empty() || rows.back() != row) rows.push_back(row);
}

Rows rows_at(const std::map<std::string, Rows>& index, const std::string& key) {
  const auto found = index.find(key);
  return found == index.end() ? Rows() : found->second;
}

// The rows that are in both, or all of `rows` if there are none.
Rows narrowed(const Rows& rows, const Rows& by) {
  Rows both;
  std::ranges::set_intersection(rows, by, std::back_inserter(both));
  return both.empty() ? rows : both;
}

std::vector<std::string> split_at(const std::string& text, std::string_view between) {
  std::vector<std::string> parts;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t end = std::min(text.find(between, at), text.size());
    parts.push_back(text.substr(at, end - at));
    at = end + between.size();
  }
  return parts;
}

bool has_only(const std::string& text, const char* characters) {
  return !text.empty() && text.find_first_not_of(characters) == std::string::npos;
}

constexpr const char* kDigits = "0123456789";

// The number in a cell of Moodle's grading worksheet: "Participant 4471124" or "Teilnehmer/in4471124". Returns an empty
// text for other cells.
std::string participant_in(const std::string& heading, const std::string& cell) {
  constexpr std::array kHeadings{"identifier", "id", "identifiant", "identificador"};
  constexpr std::size_t kShortestWord = 5;  // "s123" is a student number
  const std::size_t digits = cell.find_first_of(kDigits);
  if (digits == std::string::npos || digits < kShortestWord) return {};
  if (!std::ranges::contains(kHeadings, plain_id(heading))) return {};
  return plain_id(cell.substr(digits));
}

}  // namespace

RosterSearch::RosterSearch(const Roster& roster) : roster_(roster) {
  for (std::size_t row = 0; row < roster.students.size(); ++row) {
    const Roster::Student& student = roster.students[row];
    if (!student.is_person() || roster.first_row(row) != row) continue;
    for (const std::string& spelling : spellings_of_name(student.name))
      index_row(spellings_, spelling, row);
    index_row(names_, name_key(student.name), row);
    for (std::size_t i = 0; i < roster.table.header.size(); ++i)
      index_row(participants_, participant_in(roster.table.header[i], roster.table.rows[row][i]), row);
    for (const std::string& id : student.ids) {
      for (const std::string& key : typo_keys(login_in(plain_id(id)))) index_row(typos_, key, row);
      if (id == student.inner_id) {
        index_row(inner_, plain_id(id), row);
        continue;
      }
      index_row(exact_, id, row);
      index_row(plain_, plain_id(id), row);
      index_row(logins_, login_in(plain_id(id)), row);
    }
  }
}

RosterSearch::Found RosterSearch::by_id(const std::string& id) const {
  const std::string typed = classroom::normal_id(id);
  const std::string plain = plain_id(id);
  const std::string login = login_in(plain);
  const auto has_id = [&](std::size_t row, const auto& fits) {
    const std::vector<std::string>& ids = roster_.students[row].ids;
    return std::ranges::any_of(ids, [&](const std::string& one) { return fits(plain_id(one)); });
  };
  Found found{rows_at(exact_, typed), true};
  if (found.rows.empty()) found = {rows_at(plain_, plain), false};
  // Students know their student number, but hardly the system's own.
  const Rows inner = rows_at(inner_, plain);
  if (!found.rows.empty()) {
    std::ranges::set_difference(inner, found.rows, std::back_inserter(found.also));
    return found;
  }
  if (!inner.empty()) return {inner, roster_.students[inner.front()].inner_id == typed};
  for (const std::size_t row : rows_at(logins_, login)) {
    const auto fits = [&](const std::string& one) {
      return login_in(one) == login && may_share_login(one, plain);
    };
    (has_id(row, fits) ? found.rows : found.likely).push_back(row);
  }
  if (found.rows.empty()) found.rows = rows_at(names_, name_key(id));
  if (!found.rows.empty()) return {found.rows, false};
  if (found.likely.empty()) found.likely = named(login);
  if (!found.likely.empty()) return found;
  std::set<std::size_t> similar;
  for (const std::string& key : typo_keys(login)) {
    for (const std::size_t row : rows_at(typos_, key)) similar.insert(row);
  }
  std::ranges::copy_if(similar, std::back_inserter(found.likely), [&](std::size_t row) {
    return has_id(row, [&](const std::string& one) { return differs_by_typo(login_in(one), login); });
  });
  return found;
}

Rows RosterSearch::named(const std::string& text) const {
  Rows rows = rows_at(names_, name_key(text));
  return rows.empty() ? rows_at(spellings_, letters_of_name(text)) : rows;
}

// A name, or an id before a part of its owner's name: "0012002 Lovelace".
Rows RosterSearch::described(const std::string& text) const {
  Rows rows = named(text);
  const std::vector<std::string> words = base::words_in(text);
  if (!rows.empty() || words.size() < 2) return rows;
  rows = rows_at(plain_, plain_id(words.front()));
  // A first name may be another student's login.
  std::erase_if(rows, [&](std::size_t row) {
    const std::string name = plain_id(roster_.students[row].name);
    if (name.empty()) return words.front().find_first_of(kDigits) == std::string::npos;
    return std::any_of(words.begin() + 1, words.end(),
                       [&](const std::string& word) { return !name.contains(plain_id(word)); });
  });
  return rows;
}

// The number is in the grading worksheet, not in the gradebook.
Rows RosterSearch::in_moodle(const std::string& part) const {
  auto name = moodle_name(part);
  if (!name) return {};
  if (Rows rows = rows_at(participants_, plain_id(name->number)); !rows.empty()) return rows;
  std::ranges::replace(name->student, '_', ' ');
  return described(name->student);
}

// The title and the login may both contain underscores.
Rows RosterSearch::in_blackboard(const std::string& part) const {
  const auto name = blackboard_name(part);
  if (!name) return {};
  const std::string& both = name->student;
  for (std::size_t at = both.find('_'); at != std::string::npos; at = both.find('_', at + 1)) {
    Rows rows = rows_at(plain_, plain_id(both.substr(at + 1)));
    if (!rows.empty()) return rows;
  }
  return {};
}

// "12345-67890 - Ada Lovelace - Dec 20, 2026 203 PM". Some schools add the login or the number.
Rows RosterSearch::in_brightspace(const std::string& part) const {
  const std::vector<std::string> fields = split_at(part, " - ");
  if (fields.size() < 3 || !has_only(fields[0], "0123456789-")) return {};
  Rows rows;
  for (std::size_t i = 1; i + 1 < fields.size(); ++i) {
    Rows fit = rows_at(plain_, plain_id(fields[i]));
    if (fit.empty()) fit = described(fields[i]);
    rows = rows.empty() ? fit : narrowed(rows, fit);
  }
  return rows;
}

Rows RosterSearch::in_canvas(const std::string& part) const {
  const auto name = canvas_name(part);
  return name ? narrowed(named(name->student), rows_at(inner_, plain_id(name->number))) : Rows();
}

// Classroom 50 clones "cs440-week3-ada" into "cs440-week3_submissions_2026_12_20_T_14_05_10".
Rows RosterSearch::in_github(const std::string& folder, const std::string& part) const {
  const std::size_t end = folder.find("_submissions_");
  if (end == std::string::npos || !part.starts_with(folder.substr(0, end) + "-")) return {};
  return rows_at(plain_, plain_id(part.substr(end + 1)));
}

Rows RosterSearch::senders(const std::string& path, const std::string& told) const {
  if (!told.empty()) return by_id(told).rows;
  // Outer names come first, because students choose the inner ones.
  std::string folder;
  for (const std::string& part : split_at(path, "/")) {
    if (Rows rows = in_github(folder, part); !rows.empty()) return rows;
    folder = part;
    for (const auto system : {&RosterSearch::in_moodle, &RosterSearch::in_blackboard,
                              &RosterSearch::in_brightspace, &RosterSearch::in_canvas}) {
      Rows rows = (this->*system)(part);
      if (!rows.empty()) return rows;
    }
  }
  return {};
}

}  // namespace raftarium::gradebook
