#pragma once
// Grades submissions by replaying their recordings. Detects recordings that were edited, made with another version,
// or made for another student.
//
// Work is replayed under the id that it was made for, because that id decides its variant. The roster only decides the
// row. Every doubt about a row becomes a remark in that row.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/function_ref.h"
#include "classroom/submissions/assigned_rounds.h"
#include "classroom/submissions/submission.h"
#include "gradebook/collector.h"
#include "gradebook/roster.h"

namespace raftarium::gradebook {

// The exercises that count, from a teacher's set.
struct Assignment {
  std::string title;
  std::vector<std::string> names;  // of its exercises, as the link spells them; lessons do not count
  std::vector<classroom::Exercise> brought;  // the teacher's own exercises, which the link contains
  bool counts_first = false;                 // see classroom::TaskSet
  bool counts_turns = false;
  std::vector<classroom::AssignedRound> turns{};  // of its chapters, whether they count or not
};
// `text` contains the link to a set or to one exercise. `more`: as for grade(). Refuses unknown names.
base::Result<Assignment> read_assignment(const std::string& file, std::string_view text,
                                         const std::vector<classroom::Exercise>& more);

// The result of one student in one exercise: the best of all submissions.
struct Grade {
  std::string student;  // normal_id()
  std::string exercise;
  bool solved = false;
  std::string says;     // to the student
  std::string refused;  // why the submission does not count
  std::uint32_t acts = 0;
  std::uint32_t par = 0;       // as in Exercise; 0: nothing to do
  sim::TimeUs time_us = 0;     // virtual
  std::uint32_t attempts = 0;  // as counted by the page
  std::uint32_t seconds = 0;
  std::string file;
  std::optional<std::size_t>
      row{};  // in the roster; nullopt without a roster, or if the student is not on it
  // First answers that were wrong, in the words of the exercise's file, so that they are the same for all students.
  std::vector<std::string> mistakes{};
  bool failed_at_first = false;  // and the assignment counts only first answers
  // Only of a turn, whose `exercise` is "turn:" and the round's name, and whose mistake is a wrong first repair.
  std::string question{};  // of its round
  bool was_shown = false;
  // Only of an exercise by hand.
  std::string reason{};  // the student's own words for "It cannot be done"; they are not graded
  std::string
      replay{};  // the end of a link to the student's moves; empty if there are none, or too many for a link

  bool is_turn() const { return !question.empty(); }
};
// "3 actions (2 are enough)"
std::string acts_told(const Grade& grade);

struct GradeBook {
  std::vector<Grade> grades;              // by student, then by exercise
  std::vector<Grade> turns;               // in the same order; `grades` has them too if they earn points
  std::vector<std::string> unread;        // files that are not submissions, and why
  std::vector<std::string> unread_files;  // names of those whose student is unknown
  std::vector<std::string> exercises;     // that count: the set's, or all that were handed in
  bool has_set = false;
  std::string title;  // of the assignment
  std::vector<std::string>
      assignments;                   // links that the submissions name, if it is unclear which one counts
  std::string unconfirmed_link;      // of the assignment, if only one student's submissions name it
  std::vector<std::string> notes;    // for the teacher: which rules were assumed
  std::vector<std::string> unknown;  // exercises that count, but are neither built in nor given
  std::map<std::size_t, std::vector<std::string>> remarks;  // by the roster's row
};

// `more`: exercises besides the built-in ones; they win if the names are equal. With a roster, submissions of students
// who are not on it are refused. With a set, other exercises are left out. Without one, the submissions
// supply it, if most of them name an assignment and none names another.
GradeBook grade(const SubmissionFiles& found, const std::vector<classroom::Exercise>& more,
                const Roster* roster, const Assignment* set);
GradeBook grade(const std::vector<HandedIn>& files, const std::vector<classroom::Exercise>& more,
                const Roster* roster);
// Fails if some exercises are unknown, because every student who has solved one would lose its point. The error ends
// with `remedy`.
base::Status check_all_known(const GradeBook& book, std::string_view remedy);
// Fails if the submissions disagree about the assignment. The error ends with `remedy`.
base::Status check_one_assignment(const GradeBook& book, std::string_view remedy);
// The ids in the readable files, for read_roster().
std::vector<std::string> ids_in(const std::vector<HandedIn>& files);

// The results of a class in one exercise, without refused submissions.
struct ClassResult {
  std::string title;
  std::string misconception;
  std::uint32_t students = 0;  // who submitted it
  std::uint32_t solved = 0;    // students who solved it
  std::uint32_t attempts = 0;  // of all students together
};
// Hardest exercise first: by the share of students who solved it, then by the number of attempts. `more`: as for
// grade().
std::vector<ClassResult> class_results(const GradeBook& book, const std::vector<classroom::Exercise>& more);

struct CommonMistake {
  std::string title;  // of the exercise
  std::string answer;
  std::uint32_t students = 0;  // who chose it first
  std::string refuted_by;      // the end of a link: "?scenario=figure_7", or the exercise itself
};
// The three wrong first answers that most students chose, the most common first.
std::vector<CommonMistake> common_mistakes(const GradeBook& book,
                                           const std::vector<classroom::Exercise>& more);

// Names of the students on the roster who have neither grades nor remarks.
std::vector<std::string> without_work(const GradeBook& book, const Roster& roster);
// The remarks of a roster's row as one text, with the reasons of its refusals, or "No submission".
std::string remarks_of(const GradeBook& book, const Roster& roster, std::size_t row);

// "turns: 7 won by hand, 3 with Show me", and the refusals of turns that earn no points. Empty if the student has no
// turns.
std::string remarks_on_turns(const GradeBook& book, base::FunctionRef<bool(const Grade&)> is_theirs);

// For people: each student's results, and a summary for the next lecture.
std::string students_told(const GradeBook& book);
std::string class_told(const GradeBook& book, const std::vector<classroom::Exercise>& more,
                       const Roster* roster);

// For programs. grade_table.h has the tables for LMSs.
std::string to_json(const GradeBook& book);
// The results.json that Gradescope expects from an autograder.
std::string to_gradescope(const GradeBook& book);

}  // namespace raftarium::gradebook
