#pragma once
// StudentWork: who does exercises on this device, and what they have solved and finished. The host stores it, and other
// windows or tabs may add to it meanwhile.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "classroom/submissions/assigned_rounds.h"
#include "classroom/submissions/submission.h"
#include "viz/actions/chrome.h"
#include "viz/app/host.h"
#include "viz/app/student/imported_tasks.h"

namespace raftarium::viz {

struct AnswerCard;

class StudentWork {
 public:
  // `chrome` shows the student's id and the finished tasks; the functions below keep it up to date.
  // REQUIRES: all three outlive this.
  StudentWork(const Host& host, const ImportedTasks& imported, Chrome& chrome)
      : host_(host), imported_(imported), chrome_(chrome) {}

  // Reads what is stored. Call it once, before all others.
  void load();
  // Reads again what other windows may have added.
  void catch_up();

  const std::string& student() const { return work_.student; }  // empty until the user has entered an id
  // Work that was done without an id goes along, if it is the same for all students.
  void set_student(const std::string& id);
  // Whether the user has entered an id, or does not want to on this visit.
  bool has_chosen_student() const { return for_nobody_ || !work_.student.empty(); }
  void stay_anonymous();

  // Returns null if there is none. The pointer is valid until the next change.
  const classroom::SubmittedWork* find(const std::string& exercise) const;
  // Where the student goes on in an exercise that has rounds: see classroom::next_attempt().
  classroom::Work next_attempt(const classroom::Exercise& exercise);
  // Brings Chrome::late up to date, after another assignment was opened.
  void note_late();
  // Counts an attempt, and keeps the better one of it and the one before.
  void add(classroom::SubmittedWork fresh, bool solved);
  void note_followed(const std::string& lesson);  // the user has reached its end
  void set_follows_path(bool follows);            // until the tab or the window is closed

  // The student's work in the round of `card`: as stored, or a new one.
  classroom::SubmittedTurn turn_of(const AnswerCard& card);
  // A sentence about the point for this round's turn, or null if no assignment gives one.
  const char* stake_in(const AnswerCard& card) const;
  // A Show me costs the point only if stake_in() has warned of that, and the student has not won before.
  void note_attack(const AnswerCard& card, const lab::Moves& winning, bool was_shown);
  void note_repair(const AnswerCard& card, const std::string& option);  // only the first one is stored
  void note_solved(const AnswerCard& card);
  // The id of the answer after those rounds of the task that are done without a gap. Empty: begin at the start.
  std::string answer_to_continue(const std::string& task);

  // Everything that was done; if a teacher's set is open, only what belongs to it.
  classroom::Submission to_submission() const;

 private:
  // The name under which the gallery lists the exercise of a submission. A built-in one may have been renamed since.
  std::string listed_as(const std::string& exercise) const;
  void note_tried();
  // Merges read_ with what is stored, and brings Chrome::followed up to date.
  void recall_reading();
  void keep_work() const;

  // In student_rounds.cpp.
  struct StoredRound {
    classroom::AssignedRound round;
    std::string key;  // in read_ and in turns_
  };
  static std::string progress_key(const classroom::OwnTask& task);
  const std::vector<StoredRound>& rounds_of(const std::string& task) const;
  std::string key_of(const AnswerCard& card) const;  // empty if its chapter is no longer imported
  bool has_read(const std::string& key) const;
  const classroom::SubmittedTurn* find_turn(const std::string& key) const;
  void store_turn(classroom::SubmittedTurn turn);
  void store_turns(const std::string& student) const;
  // Reads turns_, and brings Chrome::rounds and the ticks of those tasks up to date.
  void recall_rounds();
  // Returns nullopt unless the work is of today's exercise.
  std::optional<classroom::Exercise> exercise_of(const classroom::SubmittedWork& work) const;
  void keep_names(const std::string& place, const std::vector<std::string>& names) const;

  const Host& host_;
  const ImportedTasks& imported_;
  Chrome& chrome_;
  classroom::Submission work_;
  std::map<std::string, classroom::Work>
      practice_;                   // the last round of each solved exercise, which is not stored
  std::vector<std::string> read_;  // the student's finished lessons and answers, as they are stored
  std::vector<classroom::SubmittedTurn> turns_;  // of all tasks, the oldest first
  mutable std::map<std::string, std::vector<StoredRound>>
      rounds_;  // cache for rounds_of(), by progress_key()
  bool for_nobody_ = false;
};

}  // namespace raftarium::viz
