#include "viz/app/document/session_manager.h"

#include "base/encoding.h"
#include "base/text.h"
#include "lab/scenario/release.h"
#include "viz/actions/link_view.h"
#include "viz/app/activities/activity.h"
#include "viz/drawing/text.h"

namespace raftarium::viz {
namespace {

// See Host::keep for names that begin with "visit ".
constexpr const char* kTabPrefix = "visit ";
constexpr const char* kOriginKey = "visit origin";

// "3 branches, left at 4.2 s"
std::string how_far(const lab::KeptSession& session) {
  const std::size_t count = session.branches.all.size();
  std::string place = std::to_string(count) + (count == 1 ? " branch" : " branches");
  if (!session.lesson.name.empty())
    place = "Step " + std::to_string(session.lesson.at + 1) + " of a lesson";
  if (!session.exercise.empty()) place = "Exercise";
  return place + ", left at " + kept(text::seconds(session.branches.time_us, 1)) + " s";
}

// Anything else opens again from its link.
bool is_worth_storing(Workbench& bench) {
  return bench.is_edited() || !bench.timeline().plays_original() || bench.timeline().kept().has_acts();
}

}  // namespace

void SessionManager::open(const std::string& name, lab::Scenario scenario, bool built_in) {
  const bool is_own = bench_.has_cluster() && (has_work() || is_stored()) && is_worth_storing(bench_);
  const std::string title = is_own ? bench_.timeline().root_scenario().title : "";
  const bool can_return = leave();
  bench_.load(name, std::move(scenario), built_in);
  if (can_return && is_own) bench_.say("Undo returns to your session in “" + title + "”.", false);
  if (!warning_.empty()) bench_.say(std::exchange(warning_, {}), true);
  announce();
}

void SessionManager::announce(bool stays) const {
  if (!host_.opened) return;
  const Activity::Task task = bench_.activity().task();
  Opened now{"scenario", bench_.chrome().scenario, place_.number, {}, stays};
  if (bench_.is_led()) {
    now.kind = task.word();
    now.name = task.name;
  }
  if (const auto brings = imported_.link_to(task.name, bench_.chrome().set)) now.brings = *brings;
  host_.opened(now);
}

lab::KeptSession SessionManager::session() const {
  lab::KeptSession session;
  session.name = bench_.chrome().scenario;
  session.built_in = bench_.is_built_in() && bench_.timeline().cursor(0).plays_original();
  session.playing = bench_.playback().playing();
  session.scenario = bench_.timeline().root_to_save();
  session.branches = bench_.timeline().kept();
  session.release = lab::this_release();
  if (const SideBySide* runs = bench_.runs(); bench_.has_variant()) {
    for (std::size_t at = 0; at < session.branches.all.size(); ++at) {
      if (session.branches.all[at].id == runs->other().branch()) session.other = at;
    }
    session.other_is_a = runs->other_is_a();
  }
  store_notes(bench_.notes(), session);
  if (bench_.view() != View::Watch) session.view = view_info(bench_.view()).name;
  if (bench_.is_led()) {
    auto brings = imported_.link_to({bench_.activity().task().name});
    if (!brings) return session;  // a lesson or exercise from a file that is too long to be stored
    session.brings = std::move(*brings);
  }
  bench_.activity().keep(session);
  return session;
}

void SessionManager::keep() {
  put(bench_.activity().is_over(false));
  bookmark_work();
}

// `is_over`: the gallery no longer offers the session. Only the way back leads there.
void SessionManager::put(bool is_over, bool even_untouched) {
  if (!bench_.has_cluster() || !host_.keep || bench_.is_finished_lesson()) return;
  const Activity& activity = bench_.activity();
  lab::KeptSession now = session();
  if (now.activity && now.activity->player == 0 && bench_.can_travel(Direction::Back))
    now.activity->origin = bench_.history().steps(Direction::Back).back().place.first;
  if (!activity.shares_cluster() && now.exercise.empty()) return;
  // The first visit's cluster has no link, so only its session can bring it back after a reload.
  const bool has_link = now.name != kNewClusterName || now.built_in || bench_.is_led();
  const bool is_in_link = has_link && !is_worth_storing(bench_) && now.lesson.at == 0 && !now.activity;
  if (place_.number == 0 && !even_untouched && (is_in_link || !has_work())) {
    if (host_.unkept && !bench_.is_led())
      host_.unkept(moment_in_link(now.scenario.cluster.version,
                                  bench_.source().seek_target().value_or(bench_.timeline().position()),
                                  now.playing, bench_.selection()));
    return;
  }
  const std::string title = now.lesson.name.empty() ? now.scenario.title : activity.task().title;
  const std::string& student = bench_.chrome().student;
  const std::optional<SessionStore::Entry> stored = store_.find(place_);
  const bool is_untouched =
      !bench_.is_edited() && !bench_.is_led() && (stored ? stored->is_untouched : is_fresh_);
  // Another student's run stays as it is, and the change goes into a copy.
  const bool has_changed =
      bench_.is_edited() && std::exchange(stored_revision_, bench_.revision()) != bench_.revision();
  if (has_changed && is_by_another(stored)) place_ = {};
  const SessionStore::Entry about{.title = title,
                                  .line = is_over || is_untouched ? "" : how_far(now),
                                  .student = bench_.is_led() ? student : "",
                                  .author = student,
                                  .is_untouched = is_untouched};
  const SessionStore::Outcome before = std::exchange(outcome_, store_.put(place_, about, now));
  if (outcome_ != before && outcome_ == SessionStore::Outcome::TooLarge)
    bench_.say("This session has become too large to store on this device. Save it as a file.", true);
}

bool SessionManager::leave() {
  const bool was_led = bench_.is_led();
  const bool shares_cluster = bench_.activity().shares_cluster();
  const bool had_work = has_work();
  const bool is_disposable = was_led || bench_.activity().is_disposable();
  put(bench_.activity().is_over(true));
  outcome_ = SessionStore::Outcome::Stored;
  has_worked_ = is_revisited_ = is_fresh_ = false;
  bench_.begin_free_play();
  SessionStore::Place place = std::exchange(place_, {});
  if (was_led) place = {};  // the cluster on its own is another session
  if (!shares_cluster) bench_.take();
  if (!bench_.has_cluster() || bench_.is_finished_lesson() || (is_disposable && !is_worth_storing(bench_)))
    return false;
  bench_.history().record({.document = bench_.document(), .place = place, .has_work = had_work}, false);
  left_.emplace(bench_.serial(), bench_.take().value().timeline);
  return true;
}

std::optional<Bookmark> SessionManager::bookmark_of_open() const {
  const Activity::Task task = bench_.activity().task();
  if (!bench_.has_cluster() || (!bench_.is_led() && !bench_.activity().shares_cluster()))
    return std::nullopt;
  Bookmark bookmark{bench_.is_led() ? task.title : bench_.timeline().scenario().title};
  if (is_stored()) {
    bookmark.place = place_;
  } else if (bench_.is_led()) {
    const auto brings = imported_.link_to({task.name});
    bookmark.link = base::text('?', task.word(), '=', base::query_encoded(task.name),
                               bench_.activity().position_in_link(), brings ? *brings : "");
  } else {
    bookmark.copy = to_json(session());
    bookmark.has_work = outcome_ != SessionStore::Outcome::Stored;
  }
  return bookmark;
}

std::string SessionManager::continue_key() const { return "continue of " + bench_.chrome().student; }

std::optional<Bookmark> SessionManager::load_bookmark(const std::string& key) const {
  std::optional<Bookmark> bookmark = parse_bookmark(host_.kept ? host_.kept(key) : "");
  if (!bookmark || bookmark->place.number == 0) return bookmark;
  const std::optional<SessionStore::Entry> entry = store_.find(bookmark->place);
  if (!entry || !entry->is_for(bench_.chrome().student)) return std::nullopt;
  return Bookmark{entry->title, entry->place};
}

void SessionManager::store_bookmark(const std::string& key, const std::optional<Bookmark>& bookmark) const {
  const std::string text = bookmark ? to_text(*bookmark) : "";
  if (host_.keep && host_.kept && host_.kept(key) != text) host_.keep(key, text);
}

bool SessionManager::is_by_another(const std::optional<SessionStore::Entry>& stored) const {
  return stored && !bench_.is_led() && stored->is_by_another(bench_.chrome().student);
}

// Once a task is done, Continue leads on to the next item of the course.
void SessionManager::bookmark_work() {
  const AnswerCard* answer =
      bench_.selection().guide.is_answer() ? bench_.selection().answer.get() : nullptr;
  const bool is_task = bench_.is_led() && (answer == nullptr || !answer->demonstration);
  if (!host_.keep) return;
  if (is_task ? !has_work() : !bench_.is_edited() || !is_stored() || is_by_another(store_.find(place_)))
    return;
  const bool is_done = answer != nullptr ? answer->is_solved : bench_.activity().is_over(false);
  const std::optional<Bookmark> here = is_done ? std::nullopt : bookmark_of_open();
  store_bookmark(continue_key(), here);
  store_bookmark(kTabPrefix + continue_key(), here);
}

void SessionManager::follow_answer() {
  if (!has_worked_ || !bench_.selection().guide.is_answer() ||
      bookmarked_answer_ == bench_.selection().answer)
    return;
  bookmarked_answer_ = bench_.selection().answer;
  bookmark_work();
}

void SessionManager::bookmark(bool unless_revisited) {
  keep();
  if (!host_.keep || is_by_another(store_.find(place_)) ||
      (unless_revisited && is_revisited_ && !has_work()))
    return;
  if (const std::optional<Bookmark> here = bookmark_of_open())
    store_bookmark(kTabPrefix + continue_key(), here);
}

void SessionManager::prefer_course() {
  for (const std::string& key : {kTabPrefix + continue_key(), continue_key()}) {
    const std::optional<Bookmark> bookmark = load_bookmark(key);
    if (bookmark && bookmark->place.number != 0) store_bookmark(key, std::nullopt);
  }
}

std::optional<Bookmark> SessionManager::to_continue() const {
  for (const std::string& key : {kTabPrefix + continue_key(), continue_key()}) {
    if (std::optional<Bookmark> bookmark = load_bookmark(key)) return bookmark;
  }
  if (!bench_.chrome().followed.empty()) return std::nullopt;
  for (const SessionStore::Entry& entry : store_.entries()) {
    if (entry.resumes_for(bench_.chrome().student)) return Bookmark{entry.title, entry.place};
  }
  return std::nullopt;
}

cmd::ResumeCluster SessionManager::way_back() {
  keep();
  store_bookmark(kOriginKey, bookmark_of_open());
  return {bench_.serial(), bench_.playback().playing(), bench_.selection().stage.rows};
}

std::optional<Bookmark> SessionManager::origin() const { return load_bookmark(kOriginKey); }

bool SessionManager::rewind_to(const cmd::ResumeCluster& own) {
  return bench_.has_cluster() && bench_.history().forget_since(own.serial);
}

lab::Resumable<base::Status> SessionManager::resume(cmd::ResumeCluster own) {
  lab::Resumable<base::Status> returning = travel(Direction::Back);
  const base::Status returned = co_await returning;
  bench_.history().forget_future();
  bench_.selection().clear();
  bench_.selection().close_side();
  bench_.selection().stage.rows = own.has_rows;
  bench_.playback().set_playing(own.plays);
  co_return returned;
}

lab::Resumable<base::Status> SessionManager::travel(Direction direction) {
  const Document wanted = bench_.history().steps(direction).back().document;
  const bool leaves = wanted.serial != bench_.serial();
  lab::Timeline runs = !leaves                                  ? bench_.timeline().copy()
                       : left_ && left_->first == wanted.serial ? left_->second.copy()
                                                                : lab::Timeline(*wanted.runs.original);
  lab::Resumable<bool> reverting =
      bench_.opening().simulate(runs.revert(wanted.runs), runs, wanted.runs.simulated_us());
  co_await reverting;
  const Document present = bench_.document();
  if (leaves) keep();
  // Settings show in every view. Any other edit is taken back in the view in which it was made.
  const UndoHistory::Step& ahead = bench_.history().steps(direction).back();
  const bool stays = !ahead.setting.empty() && (present.view != View::Compare || ahead.document.other);
  UndoHistory::Step next = bench_.history().travel(direction, present, place_, has_work(), stays);
  if (stays) next.document.view = present.view;
  if (leaves) {
    bench_.begin_free_play();
    place_ = next.place;
    outcome_ = SessionStore::Outcome::Stored;
    has_worked_ = is_fresh_ = false;
    left_.emplace(bench_.serial(), bench_.timeline().copy());
  }
  bench_.revert(next.document, std::move(runs));
  if (leaves && !next.has_work && place_.number == 0) bench_.set_unedited();
  bench_.notices().dismiss();
  bench_.activity().reverted();
  if (leaves && bench_.selection().shows_decisions()) bench_.screen().mark_violations_seen();
  if (leaves) announce();
  co_return base::Status();
}

}  // namespace raftarium::viz
