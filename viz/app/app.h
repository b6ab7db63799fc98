#pragma once
// App: the program without its window. It owns the open cluster and the view of it. A host (host.h) gives it input
// through Dear ImGui, shows the pictures that it draws, and asks when the next one is due.
//
// One picture: input -> commands -> timeline -> frame, if the position has changed -> panels.
//
// An Activity (activity.h) decides how the user works with the cluster: a lesson, an exercise, a question or free play.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "classroom/hand_in.h"
#include "lab/timeline/timeline.h"
#include "viz/actions/commands.h"
#include "viz/actions/held_keys.h"
#include "viz/app/activity.h"
#include "viz/app/host.h"
#include "viz/app/imported_tasks.h"
#include "viz/app/session_store.h"
#include "viz/app/student_work.h"
#include "viz/drawing/ui.h"
#include "viz/frame/frame.h"
#include "viz/panels/panels.h"
#include "viz/screen/full_screen_view.h"

namespace raftarium::viz {

class ExerciseActivity;

class App : public CommandSink, private Workbench {
 public:
  // Shows the gallery until something is opened.
  // REQUIRES: a current ImGui context whose renderer supports textures, as in ImGui 1.92.
  explicit App(Host host);

  // Opening. Errors name what there is to open, or what is wrong with the text.
  //
  // A built-in scenario.
  base::Status open(const std::string& name);
  // The text of a scenario, lesson, exercise, hand-in or link. `name` is its file's, for messages and links.
  base::Status open_text(const std::string& name, const std::string& json);
  // A shared link, or the part of it after the address.
  base::Status open_link(const std::string& link);
  // A lesson or exercise, built in or brought by the user.
  base::Status open_lesson(const std::string& name);
  // Unless `anew` is set, an exercise that is solved already is shown with the student's answer.
  base::Status open_exercise(const std::string& name, bool anew = false);
  // The same for a user who follows a link. They are asked for their student's id first.
  base::Status open_linked_exercise(const std::string& name);
  base::Status open_exercise_text(const std::string& name, const std::string& json);
  // The same lesson after its text has changed, at the same step.
  base::Status reopen_lesson(const std::string& name, const std::string& markdown);
  // Continues the session with this number on the shelf, or the newest one if it is 0. Returns false if there is none.
  bool resume(std::size_t number);
  // Stores the session. Hosts call it before they end.
  void keep_session() override;
  // Stores the session and returns to the gallery.
  void close();
  // Fills the window with another view until the user leaves it or opens a scenario.
  void receive(std::unique_ptr<FullScreenView> view);

  // Applies the part of a link's query that describes the view (link_view.h). The user is told what is wrong with it.
  void look_as(const std::string& query);
  // Pauses at the moment that a shared link leads to, with a card that says what the cluster is like.
  void greet() { greets_ = true; }
  // Offers what the user has solved as a file, or else saves the session as one.
  void save_work();
  void say(const std::string& notice, bool bad) override;
  // A report of the search that Host::search has begun: its progress, or its answer.
  void searched(const std::string& report, bool done) { activity_->searched(report, done); }
  // Whether a lesson or an exercise decides when time runs.
  bool is_led() const { return *activity_->task().kind != 0; }
  void set_playing(bool playing);
  // Plays without slow motion and without stops at explanations.
  void set_nonstop();
  // Goes to this moment. If it is far away, each picture goes a part of the way, until the user acts.
  void seek(std::int64_t time_us) override;
  bool seeking() const { return seeking_us_.has_value(); }
  void set_dark(bool dark);  // without a call of Host::theme_changed
  void set_reduced_motion(bool reduced) { host_.reduced_motion = reduced; }
  void present() { selection_.presenting = true; }  // enlarges everything for a lecture hall

  // Call before ImGui::NewFrame() with the window's size in pixels of the interface and of the screen. Returns the
  // factor by which everything is enlarged. Divide the pointer's position by it.
  float fit(Vec2 size, Vec2 pixels);
  // Call between ImGui::NewFrame() and ImGui::Render(). `real_s`: seconds since the last picture.
  void draw(double real_s);
  // Call when there is input. Pictures are due for a short time, until tooltips and hovers have settled.
  void wake() { settle_s_ = kSettleS; }
  bool wants_frame() const;
  bool input_waits() const;  // input that no picture has processed yet
  Rgb ground() const { return ui_.narrow() ? theme().panel : theme().ground; }

  // Its listing serves screen readers.
  Ui& ui() { return ui_; }

  // For tests and automation.
  //
  // The frame, and beside it the "view": how the frame is looked at.
  std::string frame_json() const;
  std::string view_json() const;
  // The rectangle [x, y, width, height] of each region by name.
  std::string regions_json(float scale = 1) const { return ui_.regions().json(scale); }
  const Frame& frame() const { return frame_; }
  const Regions& regions() const { return ui_.regions(); }
  const Regions& text_fields() const { return ui_.text_fields(); }
  // Filled when something first needs the list, such as the gallery.
  const std::vector<ScenarioInfo>& scenarios() const { return chrome_.scenarios; }
  const std::string& notice() const { return chrome_.notice; }
  std::uint64_t pictures() const { return pictures_; }
  // One event further, without a picture.
  void step_unseen() {
    if (timeline_) timeline_->step_event();
  }

  void act(sim::Command command) override {
    if (open_) acts_.push_back(std::move(command));
  }
  void steer(Steering steering) override { steered_.push_back(std::move(steering)); }

 private:
  static constexpr double kSettleS = 0.7;

  // Workbench, for activities.
  Workbench& bench() { return *this; }
  lab::Timeline& timeline() override { return *timeline_; }
  bool has_cluster() const override { return timeline_.has_value(); }
  const Chrome& chrome() const override { return chrome_; }
  Playback& playback() override { return playback_; }
  Selection& selection() override { return selection_; }
  Sight& sight() override { return sight_; }
  void show(std::optional<Card> card) override;
  bool carry_out(const sim::Command& command) override;
  void load(const std::string& name, lab::Scenario scenario) override;
  void leave_activity(bool own_session) override;
  void ask_question() override;
  void begin_exercise(const classroom::Exercise& exercise, bool stays) override;
  void repeat_exercise(const classroom::Exercise& exercise) override;
  bool open_next_lesson(const std::string& after) override;
  bool open_next_task(const std::string& after) override;
  void lesson_left(bool finished) override;

  // app.cpp: pictures, and the open cluster.
  const Theme& theme() const { return dark_ ? dark_theme() : light_theme(); }
  void begin(std::unique_ptr<Activity> activity);
  void open_scenario(const std::string& name, lab::Scenario scenario);
  void clear();
  void tell_opened(bool stays = false) const;
  void seek_on();
  void compare_with_recording();
  void refresh();
  void offer_scenarios();
  void draw_next_miniature();
  void draw_panels(const Layout& layout, const Sight& sight);
  void draw_empty(double real_s);
  void draw_view(double real_s);
  // app_control.cpp: what the user asks for.
  void carry_out();
  void carry_out(const Steering& steering);
  void move(const Steering& steering);    // to another moment
  void change(const Steering& steering);  // everything else
  std::string why_not(const sim::Command& command) const;
  void to_next_mark(std::uint32_t kinds);
  void undo();
  void export_file(const std::string& word);
  void compare(lab::BranchId with);
  // app_sessions.cpp: nothing that the user has done is lost.
  lab::KeptSession session() const;
  void put_session(bool is_over);
  bool leave_session();
  void return_to_session();
  void show_session(lab::Timeline timeline, const std::string& name, bool built_in);
  base::Status open_kept(const SessionStore::Place& place);
  // app_link.cpp
  std::string moment_in_link() const;
  base::Result<std::string> brought_in_link(const std::string& task) const;
  void share();
  void share_task();
  void share_task_set();
  // app_tasks.cpp: lessons, exercises and sets of them.
  base::Result<std::string> bring(const std::string& file, std::string_view text);
  base::Status bring_linked(std::string_view link);
  base::Status open_lesson_text(const std::string& name, const std::string& markdown);
  base::Status open_task_set(const std::string& link);
  base::Status open_hand_in(classroom::HandIn hand_in);
  void begin_lesson(lab::Lesson lesson);
  ExerciseActivity& start_exercise(const classroom::Exercise& exercise, bool stays);
  bool open_own_exercise(const std::string& name, const lab::Scenario& scenario);
  bool asks_for_student(const std::string& exercise);
  bool is_exercising() const { return is_led() && std::string_view(activity_->task().kind) == "exercise"; }
  std::vector<classroom::Exercise> former_versions(const std::string& exercise) const;
  void ask_for_student(const std::string& exercise);
  void set_student(const std::string& id);
  void hand_in(bool as_link);

  Host host_;
  Ui ui_;
  HeldKeys held_keys_;
  bool dark_ = true;

  // The open cluster, and how it is looked at.
  std::optional<lab::Timeline> timeline_;
  bool open_ = false;
  bool built_in_ = false;  // a link needs only the scenario's name
  bool greets_ = false;    // as soon as the moment is reached
  std::optional<std::int64_t> seeking_us_;
  Playback playback_;
  Selection selection_;
  Sight sight_;
  Chrome chrome_;
  std::unique_ptr<FullScreenView> view_;

  std::unique_ptr<Activity> activity_;            // never null
  std::vector<std::unique_ptr<Activity>> ended_;  // since the last picture; their functions may still run
  std::uint64_t cards_ = 0;
  std::uint64_t questions_ = 0;
  ImportedTasks imported_;
  StudentWork work_;

  SessionStore store_;
  SessionStore::Place place_;  // of the open session
  bool is_kept_ = true;        // false: the session is too large to be stored
  bool is_lesson_done_ =
      false;  // the cluster of a finished lesson, in which nothing was done since, is not stored
  std::string set_aside_;  // a message about the shelf, for the time when something else is open
  // The session before this one, if something was done in it. Undo returns to it.
  struct Left {
    lab::Timeline timeline;
    std::string scenario;
    bool built_in = false;
    SessionStore::Place place;
  };
  std::optional<Left> left_;

  // Requests since the last picture.
  std::vector<sim::Command> acts_;
  std::vector<Steering> steered_;
  // Acts of one gesture, which Undo takes back together.
  struct Together {
    lab::BranchId branch = 0;
    std::uint64_t event = 0;  // after the last of them
    std::size_t count = 0;
  };
  std::vector<Together> together_;

  Frame frame_;
  struct Shown {
    lab::BranchId branch = 0;
    std::uint64_t event = 0;
    std::int64_t time_us = 0;
    Looking looking;
    friend bool operator==(const Shown&, const Shown&) = default;
  };
  std::optional<Shown> shown_;  // the position of `frame_`
  bool was_quiet_ = false;      // `frame_` leaves something out (Activity::is_quiet)
  std::uint64_t frames_ = 0;
  std::uint64_t pictures_ = 0;
  bool drawn_ = false;  // nothing has changed since the last picture, so regions are where it says
  double settle_s_ = kSettleS;
  double notice_s_ = 0;
};

}  // namespace raftarium::viz
