// Sessions: the user's work is stored when they open something else or leave, and they can return to it.

#include <algorithm>
#include <utility>

#include "viz/app/app.h"
#include "viz/app/free_play.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

// "3 branches, left at 4.2 s"
std::string how_far(const lab::KeptSession& session) {
  const std::size_t count = session.branches.all.size();
  std::string place = std::to_string(count) + (count == 1 ? " branch" : " branches");
  if (!session.lesson.name.empty())
    place = "Step " + std::to_string(session.lesson.at + 1) + " of a lesson";
  if (!session.exercise.empty()) place = "Exercise";
  return place + ", left at " + kept(text::seconds(session.branches.time_us, 1)) + " s";
}

}  // namespace

lab::KeptSession App::session() const {
  lab::KeptSession session;
  session.name = chrome_.scenario;
  session.built_in = built_in_;
  session.playing = playback_.playing();
  session.scenario = timeline_->scenario();
  session.branches = timeline_->kept();
  if (!is_led()) return session;
  auto brings = imported_.link_to({activity_->task().name});
  if (!brings) return session;  // a lesson or exercise from a file that is too long to be stored
  session.brings = std::move(*brings);
  activity_->keep(session);
  return session;
}

void App::save_work() {
  work_.catch_up();
  if (work_.to_hand_in().submissions.empty()) return steer({Steering::Kind::Export, 0, "session"});
  selection_.wanted_popup = "hand_in";
}

void App::keep_session() { put_session(activity_->is_over(false)); }

// `is_over`: the gallery no longer offers the session. Only the way back leads there.
void App::put_session(bool is_over) {
  if (!timeline_ || !host_.keep || is_lesson_done_) return;
  const lab::KeptSession now = session();
  if (!activity_->shares_cluster() && now.exercise.empty()) return;
  if (!now.branches.has_acts() && now.lesson.at == 0) {
    if (host_.unkept && !is_led()) host_.unkept(moment_in_link());
    return;
  }
  const std::string title = now.lesson.name.empty() ? now.scenario.title : activity_->task().title;
  const bool was_kept =
      std::exchange(is_kept_, store_.put(place_, title, is_over ? "" : how_far(now), now));
  if (was_kept && !is_kept_)
    say("This session has become too large to be kept on this device. Save it as a file.", true);
}

// Stores the session, so that something else can be opened. Returns true if Undo leads back to it; then there is no
// cluster until something is opened.
bool App::leave_session() {
  const bool was_led = is_led();
  const bool shares_cluster = activity_->shares_cluster();
  put_session(activity_->is_over(true));
  begin(std::make_unique<FreePlay>(bench()));
  if (was_led || is_lesson_done_) place_ = {};  // the cluster on its own is another session
  if (!shares_cluster) timeline_.reset();
  if (!timeline_ || is_lesson_done_ || !timeline_->kept().has_acts()) return false;
  left_.emplace(Left{std::move(*timeline_), chrome_.scenario, built_in_, std::exchange(place_, {})});
  timeline_.reset();
  return true;
}

void App::return_to_session() {
  keep_session();
  begin(std::make_unique<FreePlay>(bench()));
  Left back = std::move(*left_);
  left_.reset();
  place_ = back.place;
  show_session(std::move(back.timeline), back.scenario, back.built_in);
  tell_opened();
}

void App::show_session(lab::Timeline timeline, const std::string& name, bool built_in) {
  timeline_.emplace(std::move(timeline));
  chrome_.scenario = name;
  chrome_.card.reset();
  built_in_ = built_in;
  frame_ = Frame();
  shown_.reset();
  drawn_ = false;
  wake();
}

bool App::resume(std::size_t number) {
  for (const SessionStore::Entry& entry : store_.entries()) {
    if (number == 0 ? entry.is_over() : entry.place.number != number) continue;
    const base::Status opened = open_kept(entry.place);
    if (opened.ok()) return true;
    say(opened.error().message, true);
    set_aside_ = opened.error().message;
    return false;
  }
  return false;
}

base::Status App::open_kept(const SessionStore::Place& place) {
  auto kept = store_.take(place);
  if (!kept) return kept.error();
  leave_session();
  if (!kept->brings.empty()) {
    if (base::Status brought = bring_linked(kept->brings); !brought.ok())
      say(brought.error().message, true);
  }
  const bool in_lesson = !kept->lesson.name.empty() && open_lesson(kept->lesson.name).ok();
  const bool in_exercise = !kept->exercise.empty() && open_own_exercise(kept->exercise, kept->scenario);
  if (!in_lesson && !in_exercise) load(kept->name, kept->scenario);
  lab::Timeline timeline(std::move(kept->scenario));
  timeline.restore(kept->branches);
  const bool same = timeline.digest() == kept->branches.digest;
  place_ = place;
  is_kept_ = true;
  show_session(std::move(timeline), kept->name, kept->built_in);
  set_playing(kept->playing);
  activity_->restore(*kept);
  tell_opened();
  refresh();
  if (!same) say("This version replays your session differently, so it may not look as you left it.", true);
  return {};
}

}  // namespace raftarium::viz
