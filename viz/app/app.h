#pragma once
// App: the program without its window. A host (host.h) gives it input through Dear ImGui, shows the pictures that it
// draws, and asks when the next one is due.
//
// One picture: time passes -> frame, if the position has changed -> keys and panels -> their commands.
//
// App only connects its parts and draws the pictures. Each function that hosts call is documented in the part to which
// it forwards.

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "viz/actions/held_keys.h"
#include "viz/app/activities/activity.h"
#include "viz/app/activities/chapter_checker.h"
#include "viz/app/dispatcher.h"
#include "viz/app/editors/exercise_maker.h"
#include "viz/app/editors/verdict_seeker.h"
#include "viz/app/host.h"
#include "viz/app/laboratory_panels.h"
#include "viz/drawing/ui.h"
#include "viz/screen/full_screen_view.h"

namespace raftarium::viz {

class App : public CommandSink {
 public:
  // Shows the gallery until something is opened.
  // REQUIRES: a current ImGui context whose renderer supports textures, as in ImGui 1.92.
  explicit App(Host host);

  // Opening.
  base::Status open(const std::string& name) { return opened(opener_.open_built_in(name)); }
  // These, resume() and restore() may return success while a long document is still being simulated: see Opening.
  base::Status open_text(const std::string& name, const std::string& text) {
    return begin_opening(opener_.open_text(name, text));
  }
  base::Status open_link(const std::string& link) { return begin_opening(opener_.open_link(link)); }
  void visit(const HistoryEntry& entry);
  HistoryEntry::Outcome visited() const { return opener_.visited(); }
  Opening& opening() { return bench_.opening(); }
  // A built-in one by its name, or a link.
  base::Status open_experiment(const std::string& name) {
    return opened(views_.open_experiment("experiment", name));
  }
  // The first visit. With reduced motion, its cluster waits for a click.
  void welcome() { tasks_.welcome(appearance_.reduced_motion()); }
  // Only the assignment that a link names, and the tasks that it contains.
  base::Status open_assignment(const std::string& link) { return opener_.import_tasks(link); }
  base::Status open_lesson(const std::string& name) { return opened(tasks_.open_lesson(name)); }
  base::Status open_exercise(const std::string& name, bool anew = false) {
    return opened(tasks_.open_exercise(name, anew));
  }
  base::Status open_exercise_text(const std::string& name, const std::string& json) {
    return opened(opener_.open_exercise_text(name, json));
  }
  base::Status reopen_lesson(const std::string& name, const std::string& markdown) {
    return opened(opener_.reopen_lesson(name, markdown));
  }
  bool resume(std::size_t number) { return begin_opening(opener_.resume(number)).ok(); }
  void look_as(const std::string& query) {
    opener_.look_as(query);
    sharing_.tell_changes();
  }
  // Returns to a view that Host::changed has named, after the browser's Back and Forward.
  void show_again(const std::string& view);
  // Replaces the table of logs, or says why the text is none.
  void paste_table(const std::string& text) { bench_.notices().report(opened(views_.open_table(text))); }
  View view() const { return bench_.view(); }
  // Hosts call it before they end.
  // Call before the program may end. There may be room now for work that a full storage has refused.
  void keep_session() {
    work_.store_pending();
    sessions_.keep();
  }
  void save_work();
  void show_sessions();  // to save or delete them
  // Stores the session and returns to the gallery.
  void close();
  // Fills the window with another view until the user leaves it or opens a scenario.
  void receive(std::unique_ptr<FullScreenView> view);
  bool is_covered() const { return view_ != nullptr; }

  // For a host that keeps documents in files.
  Workbench& workbench() { return bench_; }
  FileMenu& file_menu() { return chrome_.file_menu; }
  const FullScreenView* cover() const { return view_.get(); }
  const SessionStore::Place& stored_place() const { return sessions_.place(); }
  void store_even_untouched() { sessions_.keep_even_untouched(); }
  // Opens the task, without any work. Empty if it is too long for a link. The link to a task that `has_file` does not
  // contain it, so that file must be opened first. REQUIRES: is_led().
  std::string link_to_task(bool has_file) const;
  // Continues a session that the host has kept. `place` was its stored_place().
  base::Status restore(lab::KeptSession session, const SessionStore::Place& place);

  // The open cluster.
  void act(sim::Command command) override { bench_.screen().commands().act(std::move(command)); }
  void steer(Steering steering) override { bench_.steer(std::move(steering)); }
  void seek(std::int64_t time_us) { bench_.seek(time_us); }
  bool seeking() const { return bench_.is_seeking(); }
  std::string title();  // for a browser's tab; empty on the welcome screen and in the gallery
  bool is_led() const { return bench_.is_led(); }
  void set_playing(bool playing) { bench_.playback().set_playing(playing); }
  void set_nonstop() { opener_.set_nonstop(); }
  // A report of the search that Host::search has begun: its progress, or its answer.
  void searched(const std::string& report, bool done) {
    if (!verdicts_.take(report, done)) bench_.activity().searched(report, done);
  }
  void checked(const std::string& result) { checker_.take(result); }   // of Host::check
  void copied(bool succeeded) { bench_.notices().copied(succeeded); }  // by Host::share or Host::copy

  // Pictures.
  void say(const std::string& notice, bool bad) { bench_.say(notice, bad); }
  void set_dark(bool dark);  // without a call of Host::theme_changed
  void set_reduced_motion(bool reduced) { appearance_.set_reduced_motion(reduced); }
  void present() { bench_.selection().presenting = true; }  // enlarges everything for a lecture hall
  // Call before ImGui::NewFrame() with the window's size in pixels of the interface and of the screen. Returns the
  // factor by which everything is enlarged. Divide the pointer's position by it.
  float fit(Vec2 size, Vec2 pixels);
  // Call between ImGui::NewFrame() and ImGui::Render(). `real_s`: seconds since the last picture.
  void draw(double real_s);
  void wake() { pacer_.wake(); }  // call when there is input
  bool wants_frame() const;
  bool input_waits() const;  // input that no picture has processed yet
  Rgb ground() const { return ui_.narrow() ? appearance_.theme().panel : appearance_.theme().ground; }
  // Its listing serves screen readers.
  Ui& ui() { return ui_; }

  // For tests and automation.
  //
  // The frame, and beside it the "view": how the frame is looked at.
  std::string frame_json() const;
  std::string view_json() const;
  // The rectangle [x, y, width, height] of each region by name.
  std::string regions_json(float scale = 1) const { return ui_.regions().json(scale); }
  const Frame& frame() const { return bench_.source().last_frame(); }
  const Regions& regions() const { return ui_.regions(); }
  const Regions& text_fields() const { return ui_.text_fields(); }
  // Filled when something first needs the list, such as the gallery.
  const std::vector<ScenarioInfo>& scenarios() const { return chrome_.scenarios; }
  const std::string& notice() const { return chrome_.notice; }
  lab::KeptSession session() const { return sessions_.session(); }  // REQUIRES: a cluster is open.
  bool is_stored() const { return sessions_.place().number != 0; }
  std::uint64_t pictures() const { return pacer_.pictures(); }
  // One event further, without a picture.
  void step_unseen() {
    if (bench_.has_cluster()) bench_.source().step(Direction::Forward);
  }

 private:
  base::Status opened(base::Status result);
  base::Status begin_opening(Opener::Job job);
  void continue_opening(double real_s);
  bool has_dialog() const;
  KeyScope take_keys();
  void draw_laboratory(double real_s);
  DrawResult draw_cover(FullScreenView& view, double real_s);
  void draw_view(double real_s);

  // Each part may use those above it.
  Host host_;
  Ui ui_;
  HeldKeys held_keys_;
  Chrome chrome_;
  Pacer pacer_;
  Appearance appearance_{host_};
  std::unique_ptr<FullScreenView> view_;  // null while the laboratory is shown
  ImportedTasks imported_;
  StudentWork work_{host_, imported_, chrome_};
  Workbench bench_{chrome_, pacer_, [this] { view_.reset(); }};
  SessionManager sessions_{host_, bench_, imported_};
  Catalog catalog_{chrome_, imported_, work_, sessions_};
  AnswerRunner answers_{host_, bench_, sessions_, work_};
  ChapterChecker checker_{host_, bench_};
  TaskRunner tasks_{host_, bench_, sessions_, catalog_, work_, answers_, checker_};
  SubmissionDesk desk_{host_, bench_, sessions_, work_};
  ScenarioEditor editor_{host_, bench_, catalog_};
  SettingsEditor settings_{bench_};
  Comparer comparer_{chrome_, bench_};
  ViewManager views_{host_, chrome_, bench_, sessions_, comparer_};
  RuleRunner rules_{host_, chrome_, bench_, sessions_, settings_};
  Opener opener_{chrome_, bench_,    sessions_, catalog_, work_,   tasks_,
                 desk_,   settings_, comparer_, views_,   answers_};
  Sharing sharing_{host_, bench_, imported_, sessions_, views_};
  ExerciseMaker maker_{host_, chrome_, bench_, catalog_, tasks_, sharing_, views_};
  VerdictSeeker verdicts_{host_, chrome_, bench_};
  Dispatcher dispatcher_{{host_, chrome_, appearance_, bench_, sessions_, tasks_, desk_, editor_, settings_,
                          comparer_, views_, opener_, sharing_, rules_, answers_, maker_,
                          [this] { show_sessions(); }}};
  LaboratoryPanels panels_{bench_, catalog_, views_};
};

}  // namespace raftarium::viz
