#pragma once
// Navigator: how an activity leads on to another one. TaskRunner implements it. An activity that is replaced stays in
// memory until the next picture, so it may return from these calls.

#include <cstdint>
#include <string>

#include "classroom/exercises/exercise.h"

namespace raftarium::viz {

class Navigator {
 public:
  virtual ~Navigator() = default;

  virtual void keep_session() = 0;
  // The user keeps the cluster. With `own_session`, the activity's session is deleted and the cluster gets a new one.
  virtual void leave_activity(bool own_session) = 0;
  virtual void leave_welcome() = 0;  // for free play with its cluster
  virtual void ask_question() = 0;
  // `stays`: see Opened::stays.
  virtual void begin_exercise(const classroom::Exercise& exercise, bool stays) = 0;
  // The same exercise from its beginning, in the same session. If it has rounds, with the one that is due, but at least
  // with `round`.
  virtual void repeat_exercise(const classroom::Exercise& exercise, std::uint32_t round) = 0;
  // Opens the next unsolved exercise, of the teacher's set if there is one. After the last, opens the form to hand in.
  virtual void open_next_exercise(const std::string& after) = 0;
  // Opens a new cluster instead of the activity's, to which Undo does not return.
  virtual void close_cluster() = 0;
  // Opens the lesson after this one in the gallery, or the first one if `after` is empty. Returns false if this is the
  // last one.
  virtual bool open_next_lesson(const std::string& after) = 0;
  // Opens the next unsolved task of the teacher's set. If there is none, opens the form to hand in, or the gallery, and
  // returns false. REQUIRES: Chrome::set.
  virtual bool open_next_task(const std::string& after) = 0;
  virtual void open_previous_task(const std::string& before) = 0;  // REQUIRES: Chrome::set.
  // `finished`: the lesson's cluster is not worth storing until the user acts on it.
  virtual void lesson_left(bool finished) = 0;
};

}  // namespace raftarium::viz
