#pragma once
// SubmissionDesk: asks for the student's id, and hands in their work as a file or a link.

#include <string>

#include "viz/app/document/session_manager.h"
#include "viz/app/host.h"
#include "viz/app/student/student_work.h"

namespace raftarium::viz {

class SubmissionDesk {
 public:
  // REQUIRES: all of them outlive this.
  SubmissionDesk(const Host& host, Workbench& bench, SessionManager& sessions, StudentWork& work)
      : host_(host), bench_(bench), sessions_(sessions), work_(work) {}

  // Opens the form. `exercise` is opened once the id has been entered; it may be empty.
  void ask_for_id(const std::string& exercise);
  // An exercise of a teacher's set cannot be handed in without an id. Returns true if the form was opened for that
  // reason. `anonymous`: the user has declined to enter one.
  bool asks_for_id_first(const std::string& exercise, bool anonymous);
  void set_student(const std::string& id);
  void correct_student();
  void switch_student();
  // Follows another tab or window that has changed the student. Call it before anything is opened.
  void follow_student();
  // The same, and shows the record as it is stored now. Call it before each frame.
  void follow_store();

  void hand_in(bool as_link);
  // Opens the form if there is something to hand in, and otherwise saves the session as a file.
  void save_work();

 private:
  // A move that is still being played belongs to the student who has made it.
  bool is_busy() const { return bench_.opening().is_busy() || bench_.is_loading(); }
  void change_student(const std::string& id, StudentWork::Entered where);

  const Host& host_;
  Workbench& bench_;
  SessionManager& sessions_;
  StudentWork& work_;
};

}  // namespace raftarium::viz
