#pragma once
// Submission: a student's submission, as a small file or a link. It contains the student's id and, for each exercise,
// the answer and the recording of the branch that reached the goal. For each turn of a round, it has the moves. The
// grader replays both, so no solution has to be taken on trust.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "classroom/exercises/exercise.h"
#include "classroom/open_board/moves.h"
#include "classroom/submissions/task_set.h"

namespace raftarium::classroom {

inline constexpr int kSubmissionVersion = 1;
inline constexpr std::size_t kMaxSubmittedExercises = 1000;
inline constexpr std::size_t kMaxSubmittedTurns = 2000;  // a link with the most chapters of the most rounds
inline constexpr std::size_t kMaxStudentId = 200;        // characters

struct SubmittedWork {
  std::string exercise;        // its name
  std::uint64_t revision = 0;  // Exercise::revision
  Work work;
  // As counted by the page. These cannot be verified.
  std::uint32_t attempts = 0;
  std::uint32_t seconds = 0;
  std::string
      first_answer{};  // the first one that was chosen, right or wrong; empty in files of earlier releases
  std::string first_reason{};
};

// Empty if the student has not answered, or has answered several times with a release that kept only the last answer.
const std::string& first_answer_of(const SubmittedWork& submitted);
// True if the student's variant has a fixed question, and the first answer to it was wrong or is lost.
bool fails_at_first(const Exercise& own, const SubmittedWork& submitted);

struct SubmittedTurn {
  std::string round;   // AssignedRound::name
  lab::Moves moves{};  // that won; empty if the student has only chosen a repair
  // As noted by the page. These cannot be verified.
  bool was_shown = false;      // Show me was pressed before the student had won
  std::string first_repair{};  // the words of the option that was chosen first; may be empty

  bool is_own_attack() const { return !moves.empty() && !was_shown; }
};

struct Submission {
  std::string student;  // the id for which the exercises were made
  std::vector<SubmittedWork> exercises;
  // The assignment that was open, without its lessons and its id. Files of earlier releases have none.
  // Chapters are named only if their turns earn points.
  std::optional<TaskSet> assignment{};
  std::vector<SubmittedTurn> turns{};

  bool has_work() const { return !exercises.empty() || !turns.empty(); }
};

// As a file, with a checksum that reveals accidental or careless changes. The checksum has no secret, so it proves
// nothing to a grader.
std::string to_json(const Submission& submission);
// The same, but refuses a submission that a grader could not read, because it exceeds a limit.
base::Result<std::string> to_file(const Submission& submission);
// "#h=...", to be appended to the page's address. Refuses a submission that is too long for a link.
base::Result<std::string> to_link(const Submission& submission);

// The position of a link to a task or a scenario, as *Share* makes it. Returns npos if there is none.
std::size_t link_without_work(std::string_view text);

// Reads a file or a link in any encoding. Refuses a submission whose checksum does not match.
base::Result<Submission> read_submission(const std::string& file, std::string_view bytes);

struct RecoveredWork {
  Submission work;  // only its exercises and turns
  std::vector<std::string>
      lost;  // a name for each part that cannot be read: its exercise or round, if that is known
};
// Reads what to_json() has written for this device's own use. Each exercise and turn is read by itself, so there may be
// any number of them, and a damaged one costs no other. The checksum is ignored.
RecoveredWork recover_work(std::string_view text);

}  // namespace raftarium::classroom
