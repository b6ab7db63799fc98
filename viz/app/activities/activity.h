#pragma once
// Activity: what the user does with the open cluster. They follow a lesson, solve an exercise, answer a question, look
// at a student's work, or play freely (free_play.h). The workbench has exactly one activity.

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

#include "lab/timeline/kept_session.h"
#include "lab/timeline/timeline.h"
#include "viz/app/document/workbench.h"

namespace raftarium::viz {

class Activity : public FrameFilter {
 public:
  explicit Activity(Workbench& bench)
      : bench_(bench), loader_(bench.frame_budget(), classroom::EventBudget::kMaxEvents) {}

  // The answer, lesson or exercise that is open. All fields are empty for other activities.
  struct Task {
    enum class Kind : std::uint8_t { None, Answer, Lesson, Exercise } kind = Kind::None;
    std::string name{};
    std::string title{};
    // As in links.
    const char* word() const {
      return std::array{"", "answer", "lesson", "exercise"}.at(static_cast<std::size_t>(kind));
    }
  };
  virtual Task task() const { return {}; }
  // Empty if the scenario's title applies.
  virtual std::string title() const { return task().title; }

  virtual void begin() {}  // once, when it has become the workbench's activity
  virtual void end() {}    // once, when another activity replaces it

  // Buttons of the card.
  virtual void next() = 0;
  virtual void back() {}
  virtual void leave() {}
  virtual void hint() {}
  virtual void start_over() {}
  virtual void give_up() {}
  virtual void show_solution() {}
  virtual void choose(std::size_t /*answer*/) {}
  virtual void write(const std::string& /*answer*/) {}
  virtual void searched(const std::string& /*report*/, bool /*done*/) {}
  // The user wants to be asked about the present moment.
  virtual void ask() {}
  // The user has come by a shared link. `summary` says what the cluster is like.
  virtual void greet(const std::string& /*summary*/) {}

  // Lets the cluster run up to `to_us`, or up to an earlier moment at which there is something to say.
  virtual void play(std::int64_t to_us) = 0;
  // Playback has made a move by hand, which play() knows nothing of.
  virtual void replayed_move(const lab::Instant& /*before*/) {}
  // The time at which play() will stop, so that automatic speed hurries there through a quiet stretch. 0: none.
  virtual std::int64_t stop_us() const { return 0; }
  // Goes to the next or previous moment that has an explanation.
  virtual void next_moment() = 0;
  virtual void previous_moment() = 0;
  virtual void moved() {}               // after the user went to another moment
  virtual void reverted() { moved(); }  // after Undo and Redo
  // While true, the user cannot go to other moments: they would show the answer.
  virtual bool waits_for_answer() const { return false; }

  // False if time only goes forward, as the activity lets it.
  virtual bool allows_moves() const { return true; }
  // True if the scenario would give answers away, so that it cannot be exported.
  virtual bool has_secrets() const { return false; }
  // The user has pressed "next" on a presenter's remote. Returns true if that was for the card.
  virtual bool takes_remote() { return false; }

  // The presenter leaves out the rest of an answer.
  virtual void skip(Direction /*direction*/) {}

  // The experiment that the card offers, as in measure::GivenExperiment::text. Empty if it has none.
  virtual std::string experiment() const { return {}; }

  virtual SettingsAccess settings() const { return {}; }
  // The user changes settings, one per line. Returns true if the activity carries that out itself.
  virtual bool takes_change(const std::string& /*changes*/) { return false; }
  // The user acts on the cluster. Returns true if the activity carries that out itself, or has said why not.
  virtual bool takes_command(const sim::Command& /*command*/) { return false; }
  // Returns why the command is not allowed here, or an empty text.
  virtual std::string refusal(const sim::Command& /*command*/) const { return {}; }
  virtual void will_act(const sim::Command& /*command*/) {}  // it is allowed, and possible
  virtual void acted(const sim::Command& command, bool on_new_branch);

  // Its jobs may refer to the activity, because they end with it.
  RunLoader& loader() { return loader_; }
  // True if time and the user's commands have to wait for those jobs.
  virtual bool waits_for_loader() const { return false; }
  // Its jobs have spent the loader's budget, and were dropped.
  virtual void too_long(const std::string& /*refusal*/) {}

  // Each picture: before time goes on, and after it.
  virtual void begin_picture(double /*real_s*/) {}
  virtual void follow() {}

  // Whether to store the cluster if the activity itself cannot be stored, and to let Undo return to it.
  virtual bool shares_cluster() const { return true; }
  // Whether Undo passes over the cluster, unless the user has acted on it.
  virtual bool is_disposable() const { return false; }
  // Whether everything is done, so that the gallery no longer offers the session. `leaving`: the user opens something
  // else now.
  virtual bool is_over(bool /*leaving*/) const { return false; }
  virtual void keep(lab::KeptSession& /*session*/) const {}
  // Continues a stored session. Its cluster is open already.
  virtual void restore(const lab::KeptSession& /*session*/) {}
  // `is_another`: what is on the screen is the work of the student before.
  virtual void student_changed(bool /*is_another*/) {}
  // Another tab or window has changed the student's record.
  virtual void record_changed() {}
  // Lessons and answers: the index of the present step, and a quick way forward to another one.
  virtual std::size_t step() const { return 0; }
  virtual void skip_to(std::size_t /*step*/) {}
  // What a link says after the task's name.
  virtual std::string position_in_link() const {
    return step() > 0 ? "&step=" + std::to_string(step() + 1) : "";
  }
  // The same in a link for somebody else, and a sentence about where it leads.
  struct SharedPosition {
    std::string query;
    std::string remark;
    std::string answer{};  // the built-in one that it is in, if that is not the open task
  };
  // A challenge: it opens the puzzle without moves, and has the reader's attack for Show me. REQUIRES: Card::can_dare.
  virtual SharedPosition position_to_dare() const { return {}; }
  virtual SharedPosition position_to_share() const {
    return {position_in_link(), step() > 0 ? "It opens step " + std::to_string(step() + 1) + '.' : ""};
  }

 protected:
  Workbench& bench() const { return bench_; }
  Navigator& navigator() const { return bench_.navigator(); }
  lab::Timeline& timeline() const { return bench_.timeline(); }
  // Runs step by step up to `to_us`, so that no state is missed. Returns true as soon as `arrived` does.
  bool play_until(std::int64_t to_us, const std::function<bool()>& arrived) const;

 private:
  Workbench& bench_;
  RunLoader loader_;
};

}  // namespace raftarium::viz
