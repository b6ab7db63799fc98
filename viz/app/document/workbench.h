#pragma once
// Workbench: the open document (document.h) with its simulations, and the activity (activity.h) that decides how the
// user works with it. There is always exactly one activity, even while no cluster is open.

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "viz/app/activities/navigator.h"
#include "viz/app/document/changed_settings.h"
#include "viz/app/document/opening.h"
#include "viz/app/document/undo_history.h"
#include "viz/app/notices.h"
#include "viz/app/pacer.h"
#include "viz/screen/cluster_screen.h"
#include "viz/screen/run_preview.h"
#include "viz/screen/side_by_side.h"
#include "viz/screen/timeline_source.h"

namespace raftarium::viz {

class Activity;

class Workbench {
 public:
  // A cluster with its name, for put() and take().
  struct Cluster {
    lab::Timeline timeline;
    std::string name;
    bool built_in = false;  // a link needs only the scenario's name
  };

  // `cleared` is called whenever the cluster is closed or another one is loaded.
  // REQUIRES: both references outlive this.
  Workbench(Chrome& chrome, Pacer& pacer, std::function<void()> cleared);
  ~Workbench();

  const Chrome& chrome() const { return chrome_; }
  TimelineSource& source() { return source_; }
  const TimelineSource& source() const { return source_; }
  ClusterScreen& screen() { return screen_; }
  const ClusterScreen& screen() const { return screen_; }
  Playback& playback() { return screen_.playback(); }
  Selection& selection() { return screen_.selection(); }
  Sight& sight() { return screen_.sight(); }
  Notices& notices() { return notices_; }
  // The letter of the current run if there are two different ones, and otherwise 0.
  char compared_run() const { return !has_variant() ? '\0' : runs_->other_is_a() ? 'B' : 'A'; }
  void say(const std::string& notice, bool bad) { notices_.say(notice, bad); }
  // Shows the first warning about the settings, if there is one.
  void tell_warnings(const lab::Scenario& scenario);
  void wake() { pacer_.wake(); }
  // Both take effect with the next picture.
  void steer(Steering steering) { screen_.commands().steer(std::move(steering)); }
  void open_popup(const char* name) {
    selection().wanted_popup = name;
    pacer_.wake();
  }

  // The cluster.
  bool has_cluster() const { return source_.is_open(); }
  lab::Timeline& timeline() { return source_.timeline(); }  // REQUIRES: has_cluster().
  bool is_built_in() const { return built_in_; }
  // Starts a scenario within the same activity, and resets the selection.
  void load(const std::string& name, lab::Scenario scenario, bool built_in = false);
  void load(const std::string& name, lab::Timeline begun, bool built_in = false);
  // Exchanges the cluster for one that has a past. The selection stays.
  void put(Cluster cluster);
  std::optional<Cluster> take();
  void clear();
  // The cluster of a finished lesson is not worth storing until the user acts on it.
  bool is_finished_lesson() const { return is_finished_lesson_; }
  void set_finished_lesson(bool finished) { is_finished_lesson_ = finished; }

  // The document. REQUIRES for the first one: has_cluster().
  Document document() const;
  // Makes it the open one. REQUIRES: `runs` is in its state.
  void revert(const Document& document, lab::Timeline runs);
  // Calls `change`, and makes what that did to the document a step of the undo history. Consecutive changes of one
  // `setting` are one step. A change after which the document could not be saved is taken back.
  void edit(const std::function<void()>& change, const std::string& setting = {}, bool continues = false);
  Opening& opening() { return opening_; }
  const Opening& opening() const { return opening_; }
  FrameBudget& frame_budget() { return frame_budget_; }
  UndoHistory& history() { return history_; }
  bool can_travel(Direction direction) const;
  std::uint64_t serial() const { return serial_; }  // of Document
  bool is_edited() const { return is_edited_; }     // since it was opened
  void set_unedited() { is_edited_ = false; }
  // Grows whenever the document or its view changes.
  std::uint64_t revision() const { return revision_; }
  void note_change() { ++revision_; }
  const Notes& notes() const { return notes_; }
  void set_notes(Notes notes);

  View view() const { return chrome_.view; }
  // Compare shows a copy of the cluster if there is no second run.
  void set_view(View view);
  // A run beside the chart or the table. While it is shown, the screen plays it instead of the document.
  RunPreview& preview() { return preview_; }
  bool shows_preview() const { return shows_preview_; }
  void show_preview(bool shown);

  // The second run, in any view, or null. It ends with the cluster, and with a lesson.
  SideBySide* runs() { return runs_ ? &*runs_ : nullptr; }
  const SideBySide* runs() const { return runs_ ? &*runs_ : nullptr; }
  // The same, but null outside of Compare.
  SideBySide* side_by_side() { return view() == View::Compare ? runs() : nullptr; }
  bool has_variant() const { return runs_ && !is_copy_; }  // B is a branch of its own
  bool shows_both_runs() const { return has_variant() && view() == View::Compare; }
  void set_runs(SideBySide runs);
  void begin_comparison(SideBySide runs);
  void end_comparison();
  void focus_other_run();  // REQUIRES: has_variant().

  // The activity.
  Activity& activity() const { return *activity_; }
  void begin(std::unique_ptr<Activity> activity);
  void begin_free_play();
  // Whether a lesson or an exercise decides when time runs.
  bool is_led() const;
  bool is_exercising() const;
  Navigator& navigator() const { return *navigator_; }  // REQUIRES: it has been set.
  void set_navigator(Navigator& navigator) { navigator_ = &navigator; }
  RunLoader& loader() const;  // of the activity
  bool is_loading() const;    // and the activity waits for that
  // Shows a card with a new id; nullopt removes the present one.
  void show(std::optional<Card> card);

  // Returns false if the command was refused. The user was told why. REQUIRES: has_cluster().
  bool carry_out(const sim::Command& command, lab::Press press = lab::Press::Own);
  void rename(const std::string& title);  // the scenario
  // Removes the scenario's actions that are still to come.
  void cancel_script();
  // Plays a changed scenario up to the present moment: on a new branch if `name` is not empty, otherwise in place of
  // the current one.
  void revise(lab::Scenario scenario, const std::string& name = {});
  // The same for the other run. A copy becomes a branch of its own. REQUIRES: runs().
  void revise_other(lab::Scenario scenario);
  // Goes to this moment. If it is far away, each picture goes a part of the way, until the user acts.
  void seek(const lab::Position& position);
  void seek(std::int64_t time_us) { seek(lab::Position{std::max<std::int64_t>(0, time_us)}); }
  bool is_seeking() const { return source_.seek_target().has_value(); }
  // Pauses when the moment is reached, with a card that says what the cluster is like.
  void greet() { greets_ = true; }
  // At the end of a recording, says so if its replay differs.
  void compare_with_recording();
  // Brings the frame up to date, and asks for a picture.
  void refresh();
  // Lets time pass for one picture, and lets the activity react. Loading waits while `has_dialog`, because it
  // would reset what the user has entered there.
  void advance(double real_s, bool has_dialog);

 private:
  void continue_loading();
  void approach(const lab::Position& position, bool is_first);
  void leave_scripted_moves();
  void play_scripted_moves();
  void continue_seek();
  void let_time_pass(double real_s);
  void follow_controls();
  void follow_with_other();
  void forget_ids();

  Chrome& chrome_;
  Pacer& pacer_;
  std::function<void()> cleared_;
  TimelineSource source_;
  ClusterScreen screen_{source_, chrome_};
  Notices notices_{chrome_, screen_.selection(), pacer_};
  Navigator* navigator_ = nullptr;
  FrameBudget frame_budget_;
  std::unique_ptr<Activity> activity_;            // never null
  std::vector<std::unique_ptr<Activity>> ended_;  // since the last picture; their functions may still run
  Opening opening_{frame_budget_};
  std::optional<SideBySide> runs_;
  bool is_copy_ = false;  // B is A's own branch
  Notes notes_;
  ChangedSettings changed_settings_;
  UndoHistory history_;
  std::uint64_t serial_ = 0;
  std::uint64_t serials_ = 0;  // the highest so far
  std::uint64_t revision_ = 0;
  // At least the size of the file with these runs, so that one more action need not write it all.
  struct SavedSize {
    lab::TimelineState runs;
    std::size_t bytes = 0;
  };
  std::optional<SavedSize> saved_size_;
  bool is_edited_ = false;
  RunPreview preview_;
  bool shows_preview_ = false;
  int own_speed_ = kAutoSpeed;  // while the preview is shown
  std::uint64_t cards_ = 0;
  bool has_fitted_speed_ = false;  // to a changed election timeout
  bool built_in_ = false;
  bool greets_ = false;
  bool is_finished_lesson_ = false;
};

}  // namespace raftarium::viz
