// Tells the grades to people and to programs.

#include <algorithm>
#include <map>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "gradebook/grade.h"
#include "json/field_reader.h"

namespace raftarium::gradebook {

namespace {

using json::Json;

std::string verdict(const Grade& grade) {
  return grade.refused.empty() ? grade.says : "Refused: " + grade.refused;
}

// For students without a readable submission: one of the unreadable files may be theirs.
std::string unread_told(const GradeBook& book) {
  constexpr std::size_t kMost = 5;
  std::string all;
  for (std::size_t i = 0; i < std::min(kMost, book.unread_files.size()); ++i)
    all += (i > 0 ? ", " : "") + book.unread_files[i];
  if (book.unread_files.size() > kMost) all += " and others";
  return all.empty() ? kNoSubmission : "no readable work from this student; unreadable files: " + all;
}

// The turn that the smallest share of its students has won, and the wrong repair that most have chosen first.
std::string turns_told(const GradeBook& book) {
  struct Tally {
    std::string question;
    std::uint64_t students = 0;
    std::uint64_t won = 0;
  };
  std::map<std::string, Tally> turns;                                    // by column
  std::map<std::pair<std::string, std::string>, std::uint32_t> repairs;  // by question and option
  for (const Grade& turn : book.turns) {
    if (!turn.refused.empty()) continue;
    Tally& tally = turns[turn.exercise];
    tally = {turn.question, tally.students + 1, tally.won + (turn.solved ? 1U : 0U)};
    for (const std::string& option : turn.mistakes) ++repairs[{turn.question, option}];
  }
  const auto hardest = std::ranges::min_element(turns, [](const auto& a, const auto& b) {
    return a.second.won * b.second.students < b.second.won * a.second.students;
  });
  const auto wrong =
      std::ranges::max_element(repairs, [](const auto& a, const auto& b) { return a.second < b.second; });
  base::TextBuilder out;
  if (hardest != turns.end() && hardest->second.won < hardest->second.students) {
    out << "\nHardest turn\n  " << hardest->second.won << " of " << hardest->second.students
        << " won it without Show me  " << base::printable(hardest->second.question) << '\n';
  }
  if (wrong != repairs.end()) {
    out << "\nMost chosen wrong repair\n  " << base::counted(wrong->second, "student") << "  "
        << base::printable(wrong->first.first + ": \"" + wrong->first.second) << "\"\n";
  }
  return out.take();
}

}  // namespace

std::string remarks_on_turns(const GradeBook& book, base::FunctionRef<bool(const Grade&)> is_theirs) {
  std::size_t won = 0;
  std::size_t shown = 0;
  std::string refusals;
  for (const Grade& turn : book.turns) {
    if (!is_theirs(turn)) continue;
    won += turn.solved ? 1U : 0U;
    shown += turn.was_shown ? 1U : 0U;
    if (!turn.refused.empty() && !std::ranges::contains(book.exercises, turn.exercise))
      refusals += "; " + turn.exercise + ": " + turn.refused;
  }
  if (won + shown == 0 && refusals.empty()) return {};
  return base::text("turns: ", won, " won by hand, ", shown, " with Show me", refusals);
}

std::string remarks_of(const GradeBook& book, const Roster& roster, std::size_t row) {
  if (!roster.students[row].is_person()) return {};
  row = roster.first_row(row);
  const auto found = book.remarks.find(row);
  std::vector<std::string> all = found == book.remarks.end() ? std::vector<std::string>() : found->second;
  bool has_work = false;
  for (const Grade& grade : book.grades) {
    if (grade.row != row) continue;
    has_work = true;
    if (!grade.refused.empty() && !std::ranges::contains(all, grade.refused))
      all.push_back(grade.exercise + ": " + grade.refused);
  }
  if (std::string turns = remarks_on_turns(book, [&](const Grade& turn) { return turn.row == row; });
      !turns.empty())
    all.push_back(std::move(turns));
  if (all.empty() && !has_work) {
    return roster.students[row].ids.empty()
               ? "the roster has no id for this student, so work cannot be matched"
               : unread_told(book);
  }
  std::string text;
  for (const std::string& one : all) text += (text.empty() ? "" : "; ") + one;
  return text;
}

std::string students_told(const GradeBook& book) {
  base::TextBuilder out;
  std::string student;
  for (const Grade& grade : book.grades) {
    if (grade.student != student) out << base::printable(student = grade.student) << '\n';
    out << (grade.solved            ? "  solved      "
            : grade.refused.empty() ? "  not solved  "
                                    : "  REFUSED     ")
        << base::printable(grade.exercise) << "  ";
    if (!grade.refused.empty() || grade.is_turn()) {
      out << base::printable(grade.refused.empty() ? grade.says : grade.refused) << '\n';
      continue;
    }
    if (grade.par > 0) out << acts_told(grade) << ", ";
    out << (grade.attempts == 0 ? "submitted without a check" : base::counted(grade.attempts, "attempt"))
        << ", " << (grade.seconds + 30) / 60 << " min";
    if (!grade.solved) out << ": " << base::printable(grade.says);
    out << '\n';
    if (!grade.reason.empty())
      out << "    " << classroom::kCannotBeDone
          << ", because (not graded): " << base::printable(grade.reason) << '\n';
    if (!grade.replay.empty()) out << "    Replay: " << grade.replay << '\n';
  }
  return out.take();
}

std::string class_told(const GradeBook& book, const std::vector<classroom::Exercise>& more,
                       const Roster* roster) {
  base::TextBuilder out;
  const std::vector<ClassResult> results = class_results(book, more);
  if (std::ranges::any_of(results, [](const ClassResult& result) { return result.students > 1; })) {
    out << "\nClass results, hardest exercise first, with the misconception that each one disproves\n";
    for (const ClassResult& result : results) {
      const std::uint32_t tenths = (result.attempts * 10 + result.students / 2) / result.students;
      out << "  " << result.solved << " of " << result.students << " solved, " << tenths / 10 << '.'
          << tenths % 10 << " attempts each  " << base::printable(result.title);
      if (!result.misconception.empty()) out << ": \"" << base::printable(result.misconception) << '"';
      out << '\n';
    }
    const std::vector<CommonMistake> mistakes = common_mistakes(book, more);
    if (!mistakes.empty()) out << "\nMost common wrong first answers, with the link that refutes each\n";
    for (const CommonMistake& mistake : mistakes) {
      out << "  " << mistake.students << (mistake.students == 1 ? " student  " : " students  ")
          << base::printable(mistake.title) << ": \"" << base::printable(mistake.answer) << "\"  "
          << mistake.refuted_by << '\n';
    }
  }
  out << turns_told(book);
  if (roster == nullptr) return out.take();
  if (!book.remarks.empty()) out << "\nRemarks\n";
  for (const auto& entry : book.remarks) {
    out << "  "
        << base::printable(roster->students[entry.first].called() + ": " +
                           remarks_of(book, *roster, entry.first))
        << '\n';
  }
  std::string names;
  for (const std::string& name : without_work(book, *roster)) names += (names.empty() ? "" : "; ") + name;
  if (!names.empty()) out << "\nNo submission: " << base::printable(names) << '\n';
  return out.take();
}

std::string acts_told(const Grade& grade) {
  return std::to_string(grade.acts) + (grade.acts == 1 ? " action (" : " actions (") +
         std::to_string(grade.par) + (grade.par == 1 ? " is enough)" : " are enough)");
}

std::string to_json(const GradeBook& book) {
  Json root = {{"grades", Json::array()}, {"unread", book.unread}};
  for (const Grade& grade : book.grades) {
    Json one = {{"student", grade.student}, {"exercise", grade.exercise}, {"solved", grade.solved},
                {"says", grade.says},       {"actions", grade.acts},      {"par", grade.par},
                {"time_us", grade.time_us}, {"attempts", grade.attempts}, {"seconds", grade.seconds},
                {"file", grade.file}};
    if (!grade.refused.empty()) one["refused"] = grade.refused;
    if (!grade.reason.empty()) one["reason"] = grade.reason;
    if (!grade.replay.empty()) one["replay"] = grade.replay;
    if (!grade.mistakes.empty()) one["wrong_first_answers"] = grade.mistakes;
    if (const auto remarks = grade.row ? book.remarks.find(*grade.row) : book.remarks.end();
        remarks != book.remarks.end())
      one["remarks"] = remarks->second;
    root["grades"].push_back(std::move(one));
  }
  for (const Grade& turn : book.turns) {
    Json one = {{"student", turn.student},
                {"turn", turn.exercise},
                {"won", turn.solved},
                {"shown", turn.was_shown}};
    if (!turn.refused.empty()) one["refused"] = turn.refused;
    if (!turn.mistakes.empty()) one["wrong_first_repair"] = turn.mistakes.front();
    root["turns"].push_back(std::move(one));
  }
  return json::dumped(root, 1) + "\n";
}

std::string to_gradescope(const GradeBook& book) {
  Json root = {{"tests", Json::array()}};
  // A group, or a student with two ids, has several grades in one exercise. Gradescope would add them up.
  std::map<std::string, const Grade*> best;
  const auto rank = [](const Grade& grade) { return std::pair(grade.solved, grade.refused.empty()); };
  for (const Grade& grade : book.grades) {
    const Grade*& kept = best[grade.exercise];
    if (kept == nullptr || rank(grade) > rank(*kept)) kept = &grade;
  }
  for (const auto& entry : best) {
    const Grade& grade = *entry.second;
    std::string output = verdict(grade);
    if (grade.par > 0 && grade.refused.empty())
      output += "\n" + acts_told(grade) + ", " + base::fixed_decimal(grade.time_us / 100'000, 1) +
                " s of virtual time.";
    root["tests"].push_back({{"name", grade.exercise},
                             {"score", grade.solved ? 1 : 0},
                             {"max_score", 1},
                             {"status", grade.solved ? "passed" : "failed"},
                             {"output", output}});
  }
  std::string unread;
  for (const std::string& why : book.unread) unread += why + "\n";
  if (root["tests"].empty()) {
    root["score"] = 0;
    unread +=
        "Nothing was submitted that can be graded. Save a submission from the assignment's page, and "
        "upload that file.\n";
  }
  for (const std::string& name : book.exercises) {
    if (!best.contains(name))
      root["tests"].push_back({{"name", name},
                               {"score", 0},
                               {"max_score", 1},
                               {"status", "failed"},
                               {"output", "Not submitted."}});
  }
  if (!unread.empty()) root["output"] = unread;
  return json::dumped(root, 1) + "\n";
}

}  // namespace raftarium::gradebook
