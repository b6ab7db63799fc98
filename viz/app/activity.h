#pragma once
// Activity: what the user does with the open cluster. They follow a lesson, solve an exercise, answer a question, look
// at a student's work, or play freely (free_play.h). App has exactly one activity and never asks which one it is.
//
// Workbench: everything that an activity may use of the program.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "classroom/exercise.h"
#include "lab/timeline/kept_session.h"
#include "lab/timeline/timeline.h"
#include "viz/actions/chrome.h"
#include "viz/actions/playback.h"
#include "viz/actions/selection.h"
#include "viz/drawing/layout.h"
#include "viz/frame/frame.h"

namespace raftarium::viz {

class Workbench {
 public:
  // The open cluster. REQUIRES: has_cluster().
  virtual lab::Timeline& timeline() = 0;
  virtual bool has_cluster() const = 0;
  virtual const Chrome& chrome() const = 0;
  virtual Playback& playback() = 0;
  virtual Selection& selection() = 0;
  virtual Sight& sight() = 0;

  virtual void say(const std::string& notice, bool bad) = 0;
  // Shows a card with a new id; nullopt removes the present one.
  virtual void show(std::optional<Card> card) = 0;
  // Returns false if the command was refused. The user was told why.
  virtual bool carry_out(const sim::Command& command) = 0;
  virtual void seek(std::int64_t time_us) = 0;
  // Opens another cluster within the same activity.
  virtual void load(const std::string& name, lab::Scenario scenario) = 0;
  virtual void keep_session() = 0;

  // These end the activity. It stays in memory until the next picture, so it may return from the call.
  //
  // The user keeps the cluster. With `own_session`, the activity's session is deleted and the cluster gets a new one.
  virtual void leave_activity(bool own_session) = 0;
  virtual void ask_question() = 0;
  // `stays`: see Opened::stays.
  virtual void begin_exercise(const classroom::Exercise& exercise, bool stays) = 0;
  // The same exercise from its beginning, in the same session.
  virtual void repeat_exercise(const classroom::Exercise& exercise) = 0;
  // Opens the lesson after this one in the gallery, or the first one if `after` is empty. Returns false if this is the
  // last one.
  virtual bool open_next_lesson(const std::string& after) = 0;
  // Opens the next unsolved task of the teacher's set. If there is none, opens the form to hand in, or the gallery, and
  // returns false. REQUIRES: chrome().set.
  virtual bool open_next_task(const std::string& after) = 0;
  // `finished`: the lesson's cluster is not worth storing until the user acts on it.
  virtual void lesson_left(bool finished) = 0;

 protected:
  ~Workbench() = default;
};

// The world's steps for one picture: about 10 ms of work.
inline constexpr std::uint64_t kStepsForEachPicture = 20'000;

class Activity {
 public:
  explicit Activity(Workbench& bench) : bench_(bench) {}
  Activity(const Activity&) = delete;
  Activity& operator=(const Activity&) = delete;
  virtual ~Activity() = default;

  // The lesson or exercise that is open. All fields are empty for other activities.
  struct Task {
    const char* kind = "";  // "lesson" or "exercise", as in links
    std::string name{};
    std::string title{};
  };
  virtual Task task() const { return {}; }

  virtual void begin() {}  // once, when it has become App's activity
  virtual void end() {}    // once, when another activity replaces it

  // Buttons of the card.
  virtual void next() = 0;
  virtual void back() {}
  virtual void leave() {}
  virtual void hint() {}
  virtual void choose(std::size_t /*answer*/) {}
  virtual void write(const std::string& /*answer*/) {}
  virtual void searched(const std::string& /*report*/, bool /*done*/) {}
  // The user wants to be asked about the present moment.
  virtual void ask() {}
  // The user has come by a shared link. `summary` says what the cluster is like.
  virtual void greet(const std::string& /*summary*/) {}

  // Lets the cluster run up to `to_us`, or up to an earlier moment at which there is something to say.
  virtual void play(std::int64_t to_us) = 0;
  // Goes to the next or previous moment that has an explanation.
  virtual void next_moment() = 0;
  virtual void previous_moment() = 0;
  virtual void moved() {}  // after the user went to another moment
  // While true, the user cannot go to other moments: they would show the answer.
  virtual bool waits_for_answer() const { return false; }

  // Returns why the command is not allowed here, or an empty text.
  virtual std::string refusal(const sim::Command& /*command*/) const { return {}; }
  virtual void acted(const sim::Command& command, bool on_new_branch);

  // Each picture: before time goes on, and when the frame is up to date.
  virtual void begin_picture(double /*real_s*/) {}
  virtual void follow() {}
  // While true, frames and marks leave out everything that would show the answer.
  virtual bool is_quiet() const { return false; }
  virtual bool hides(const std::string& /*event*/) const { return false; }
  virtual void trim(Frame& /*frame*/) const {}

  // Whether to store the cluster if the activity itself cannot be stored, and to let Undo return to it.
  virtual bool shares_cluster() const { return true; }
  // Whether everything is done, so that the gallery no longer offers the session. `leaving`: the user opens something
  // else now.
  virtual bool is_over(bool /*leaving*/) const { return false; }
  virtual void keep(lab::KeptSession& /*session*/) const {}
  // Continues a stored session. Its cluster is open already.
  virtual void restore(const lab::KeptSession& /*session*/) {}
  virtual void student_changed() {}
  // Lessons only: the index of the present step, and a quick way forward to another one.
  virtual std::size_t step() const { return 0; }
  virtual void skip_to(std::size_t /*step*/) {}

 protected:
  Workbench& bench() const { return bench_; }
  lab::Timeline& timeline() const { return bench_.timeline(); }
  // Runs step by step up to `to_us`, so that no state is missed. Returns true as soon as `arrived` does.
  bool play_until(std::int64_t to_us, const std::function<bool()>& arrived) const;

 private:
  Workbench& bench_;
};

}  // namespace raftarium::viz
