#pragma once
// StudentWork: who works on this device, and their record (student_record.h). It turns what they do into the record's
// events, and derives from the record all that the screen shows of it.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "classroom/submissions/assigned_rounds.h"
#include "viz/actions/chrome.h"
#include "viz/app/student/record_store.h"

namespace raftarium::viz {

struct AnswerCard;

class StudentWork {
 public:
  // REQUIRES: all three outlive this.
  StudentWork(const Host& host, const ImportedTasks& imported, Chrome& chrome)
      : host_(host), imported_(imported), chrome_(chrome), store_(host, imported) {}

  // Reads what is stored. Call it once, before all others.
  void load();
  // Reads the record again. Call it when the assignment or the imported tasks change.
  void catch_up();
  // A device has one student at a time, whichever of its tabs or windows has entered the id. Returns the new id, if
  // another one has changed it.
  std::optional<std::string> student_entered_elsewhere() const;
  // Reads the record again, and returns true, if another tab or window has changed it since the last call.
  bool follow_record();
  void store_pending() { store_.store_pending(); }
  std::string take_notice() { return store_.take_notice(); }
  // While a link opens, nothing counts as finished, whatever step it leads to.
  void set_following_link(bool follows) { is_following_link_ = follows; }

  const std::string& student() const { return student_; }  // empty until the user has entered an id
  // Work that was done without an id goes along, if it is the same for all students.
  enum class Entered : bool { Here, Elsewhere };
  void set_student(const std::string& id, Entered where);
  // The same for the work under Chrome::replaced_student, which was mistyped.
  void take_over_from_replaced();
  // Whether the user has entered an id, or does not want to on this visit.
  bool has_chosen_student() const { return for_nobody_ || !student_.empty(); }
  void stay_anonymous();

  // Returns null if there is none. The pointer is valid until the next change.
  const classroom::SubmittedWork* find(const std::string& exercise) const;
  // Where the student goes on in an exercise that has rounds: see classroom::next_attempt().
  classroom::Work next_attempt(const classroom::Exercise& exercise);
  void add(classroom::SubmittedWork fresh, bool solved);
  void note_followed(const std::string& lesson);  // the user has reached its end
  void set_follows_path(bool follows);            // until the tab or the window is closed

  // The point for the turn in the round of `card`.
  enum class Stake : std::uint8_t { None, Open, Won, Forfeited };
  Stake stake_in(const AnswerCard& card) const;
  std::string stake_in_words(const AnswerCard& card) const;  // empty for Stake::None
  void note_show_me(const AnswerCard& card);
  void note_attack(const AnswerCard& card, const lab::Moves& winning, bool was_shown);
  // Returns the option that was chosen first in this round, or an empty text if that is not known.
  std::string note_repair(const AnswerCard& card, const std::string& option);
  void note_solved(const AnswerCard& card);
  // The address of the open board has its moves, but anybody may have sent it. So the device remembers the last lines
  // of moves that were made on it by hand.
  void note_own_moves(const lab::Moves& moves);
  bool are_own_moves(const lab::Moves& moves) const;
  // The id of the answer after those rounds of the task that are done without a gap. Empty: begin at the start.
  std::string answer_to_continue(const std::string& task);

  // Everything that was done; if a teacher's set is open, only what belongs to it.
  classroom::Submission to_submission() const;

 private:
  std::string stored(const std::string& name) const { return host_.kept ? host_.kept(name) : ""; }
  void record(const StudentEvent& event);
  void change_record(RecordStore::Change change);
  void take_over(const std::string& from);
  // Returns nullopt unless the work is of today's exercise.
  std::optional<classroom::Exercise> exercise_of(const classroom::SubmittedWork& work) const;
  // Only these write the student's part of Chrome.
  void show_record();
  void show_rounds();

  // In student_rounds.cpp.
  struct StoredRound {
    classroom::AssignedRound round;
    std::string key;  // in the record
  };
  static std::string progress_key(const classroom::OwnTask& task);
  const std::vector<StoredRound>& rounds_of(const std::string& task) const;
  std::string key_of(const AnswerCard& card) const;  // empty if its chapter is no longer imported

  const Host& host_;
  const ImportedTasks& imported_;
  Chrome& chrome_;
  RecordStore store_;
  std::string student_;
  std::string stored_student_;  // as last seen; differs from `student_` if the host could not store that
  StudentRecord record_;
  std::string fingerprint_;  // of the stored record that the screen knows
  // The last round of each solved exercise, which is not stored.
  std::map<std::string, classroom::Work> practice_;
  mutable std::map<std::string, std::vector<StoredRound>> rounds_;  // rounds_of(), by progress_key()
  bool for_nobody_ = false;
  bool is_following_link_ = false;
};

}  // namespace raftarium::viz
