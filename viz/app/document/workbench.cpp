#include "viz/app/document/workbench.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "classroom/catalog/library.h"
#include "json/limits.h"
#include "lab/scenario/release.h"
#include "lab/scenario/rollout.h"
#include "lab/scenario/scripted_cluster.h"
#include "lab/telling/leases.h"
#include "lab/timeline/play.h"
#include "lab/timeline/present_cluster.h"
#include "viz/actions/acts.h"
#include "viz/app/activities/free_play.h"
#include "viz/drawing/text.h"
#include "viz/frame/summary.h"

namespace raftarium::viz {
namespace {

std::size_t saved_bytes_of(const lab::Timeline& runs) {
  return to_json(lab::KeptSession{"runs", false, false, runs.root_scenario(), runs.kept(), {}}).size();
}

// The limit of a saved file that these runs exceed, or an empty text. `bytes`: at least the size of that file. It is
// measured only if it is unknown or too large.
std::string exceeded_limit(const lab::Timeline& runs, std::optional<std::size_t>& bytes) {
  constexpr std::size_t kMaxBytes = json::kMaxJsonBytes - (32U << 10U);  // with room for notes
  if (runs.branches().size() > lab::kMaxKeptBranches)
    return base::grouped(lab::kMaxKeptBranches) + " branches. Delete a branch";
  const auto is_scripted = [](const lab::Action& action) { return !action.step; };
  const std::vector<lab::Action>& actions = runs.scenario().actions;
  const auto scripted = static_cast<std::size_t>(std::ranges::count_if(actions, is_scripted));
  if (scripted + runs.journal().size() > lab::kMaxActions)
    return base::grouped(lab::kMaxActions) + " actions in a branch. Go back to an earlier moment";
  if (!bytes || *bytes > kMaxBytes) bytes = saved_bytes_of(runs);
  return *bytes > kMaxBytes ? "1 MiB. Delete a branch or an action" : "";
}

}  // namespace

Workbench::Workbench(Chrome& chrome, Pacer& pacer, std::function<void()> cleared)
    : chrome_(chrome),
      pacer_(pacer),
      cleared_(std::move(cleared)),
      activity_(std::make_unique<FreePlay>(*this)) {
  source_.set_filter(activity_.get());
}

Workbench::~Workbench() = default;

void Workbench::clear() {
  cleared_();
  take();
  history_.forget_tasks();
  if (std::exchange(has_fitted_speed_, false)) playback().set_speed(kAutoSpeed);
  screen_.commands().clear();
  built_in_ = greets_ = is_finished_lesson_ = false;
  chrome_.card.reset();
  chrome_.comparison.reset();
  chrome_.report.clear();
  notices_.dismiss();
  Selection& old = selection();
  Selection fresh;
  fresh.tab = old.tab;
  fresh.stage.rows = old.stage.rows;
  fresh.stage.sequence = old.stage.sequence;
  fresh.dock.high = old.dock.high;
  fresh.dock.is_open = old.dock.is_open;
  fresh.presenting = old.presenting;
  fresh.all_controls = old.all_controls;
  fresh.gallery.making.set = std::move(old.gallery.making.set);
  old = std::move(fresh);
}

void Workbench::tell_warnings(const lab::Scenario& scenario) {
  if (!scenario.warnings.empty()) say("Warning: " + scenario.warnings.front() + '.', false);
}

void Workbench::load(const std::string& name, lab::Scenario scenario, bool built_in) {
  load(name, lab::Timeline(std::move(scenario)), built_in);
}

void Workbench::load(const std::string& name, lab::Timeline begun, bool built_in) {
  clear();
  put({std::move(begun), classroom::stem(name), built_in});
  tell_warnings(timeline().scenario());
  if (const auto warning = lab::warning_about(timeline().scenario()); !warning.empty()) say(warning, true);
  if (const auto& recording = timeline().scenario().recording) {
    // The recording opens at the moment at which it was shared.
    playback().pause();
    seek(recording->at_us);
    if (!is_seeking()) compare_with_recording();
  } else if (timeline().scenario().start) {
    seek_start_of_replay(timeline(), 0, {lab::kMaxDurationUs});
    playback().play();
  } else {
    playback().play();
  }
  refresh();
}

void Workbench::put(Cluster cluster) {
  take();
  serial_ = ++serials_;
  changed_settings_ = {};
  source_.open(std::move(cluster.timeline));
  chrome_.scenario = std::move(cluster.name);
  chrome_.card.reset();
  built_in_ = cluster.built_in;
  pacer_.invalidate();
}

std::optional<Workbench::Cluster> Workbench::take() {
  runs_.reset();
  set_view(View::Watch);
  preview_.close();
  set_notes({});
  is_edited_ = false;
  std::optional<lab::Timeline> timeline = source_.close();
  if (!timeline) return std::nullopt;
  return Cluster{std::move(*timeline), chrome_.scenario, built_in_};
}

Document Workbench::document() const {
  Document document{serial_, chrome_.scenario, built_in_, source_.timeline().state(), std::nullopt,
                    false,   notes_,           view()};
  document.answer = screen_.selection().answer;
  if (!has_variant()) return document;
  document.other = runs_->other().branch();
  document.other_is_a = runs_->other_is_a();
  return document;
}

void Workbench::revert(const Document& document, lab::Timeline runs) {
  const std::int64_t timeout_us = has_cluster() ? timeline().scenario().cluster.shortest_election_us() : 0;
  runs_.reset();
  if (has_cluster() && document.serial == serial_) {
    source_.cancel_seek();
    const sim::WorldConfig cluster = timeline().scenario().cluster;
    timeline() = std::move(runs);
    source_.rebuild();
    if (!lab::is_same_cluster(cluster, timeline().scenario().cluster)) forget_ids();
  } else {
    forget_ids();
    put({std::move(runs), document.name, document.built_in});
    serial_ = document.serial;
    selection().answer = document.answer;
  }
  if (has_fitted_speed_ && timeout_us != timeline().scenario().cluster.shortest_election_us())
    playback().fit_to(timeline().scenario().cluster.shortest_election_us());
  is_edited_ = true;
  show_preview(false);
  playback().pause();
  set_notes(document.notes);
  if (document.other) set_runs({timeline(), *document.other, document.other_is_a});
  set_view(document.view);
}

void Workbench::edit(const std::function<void()>& change, const std::string& setting, bool continues) {
  if (!has_cluster()) return change();
  Document before = document();
  const std::size_t acts_before = timeline().journal().size();
  change();
  // Opening another cluster is a step too, which SessionManager records.
  if (!has_cluster() || serial_ != before.serial) return;
  if (has_variant() && runs_->other().branch() == timeline().branch()) runs_.reset();
  const Document after = document();
  const bool has_grown = after.runs.actions() > before.runs.actions() ||
                         after.runs.branches.size() > before.runs.branches.size();
  std::optional<std::size_t> bytes;
  const lab::Journal& journal = timeline().journal();
  const bool has_only_acted =
      after.runs.branch == before.runs.branch && journal.size() > acts_before &&
      after.runs.actions() - before.runs.actions() == journal.size() - acts_before &&
      after.runs.branches.size() == before.runs.branches.size() &&
      &after.runs.scenario() == &before.runs.scenario();
  if (has_only_acted && saved_size_ && saved_size_->runs.has_same_branches(before.runs)) {
    const lab::Journal added(journal.begin() + static_cast<std::ptrdiff_t>(acts_before), journal.end());
    bytes = saved_size_->bytes + lab::bytes_in_json(timeline().scenario(), added);
  }
  if (const std::string limit = has_grown ? exceeded_limit(timeline(), bytes) : ""; !limit.empty()) {
    lab::Timeline runs = timeline().copy();
    runs.revert(before.runs).finish();
    revert(before, std::move(runs));
    return say(
        "The action was not applied, because a saved run is limited to " + limit + ", or start a new run.",
        true);
  }
  if (bytes) saved_size_ = {after.runs, *bytes};
  if (after.runs.branch != before.runs.branch) note_change();
  if (!after.has_same_content(before)) {
    history_.record({std::move(before), setting, is_led()}, continues || !setting.empty());
    is_edited_ = true;
    note_change();
  }
  if (!has_variant() && view() == View::Compare) set_runs({timeline(), timeline().branch()});
}

// A lesson or an exercise keeps the user within its own cluster.
bool Workbench::can_travel(Direction direction) const {
  const std::vector<UndoHistory::Step>& steps = history_.steps(direction);
  if (steps.empty() || !has_cluster()) return false;
  return !is_led() || (steps.back().is_in_task && steps.back().document.serial == serial_);
}

void Workbench::set_notes(Notes notes) {
  notes_ = std::move(notes);
  note_change();
}

void Workbench::set_view(View view) {
  show_preview(false);
  if (view != chrome_.view && !is_about_runs(view)) playback().pause();
  if (std::exchange(chrome_.view, view) != view) note_change();
  if (view != View::Compare && !has_variant()) runs_.reset();
  if (view == View::Compare && !runs_) set_runs({timeline(), timeline().branch()});
  source_.invalidate();
  pacer_.invalidate();
}

void Workbench::show_preview(bool shown) {
  if (!shown && !shows_preview_) return;
  if (!shows_preview_) own_speed_ = playback().speed();
  shows_preview_ = shown;
  screen_.show(shown ? preview_.source() : source_);
  playback().pause();
  playback().set_speed(own_speed_);
  selection().clear();
  selection().chosen = false;
  if (shown) playback().fit_to(preview_.run()->scenario.cluster.shortest_election_us());
  forget_ids();
  note_change();
}

void Workbench::set_runs(SideBySide runs) {
  is_copy_ = runs.other().branch() == timeline().branch();
  runs_.emplace(std::move(runs));
}

void Workbench::begin_comparison(SideBySide runs) {
  set_runs(std::move(runs));
  set_view(View::Compare);
  show(std::nullopt);
  note_change();
}

void Workbench::end_comparison() {
  runs_.reset();
  if (view() == View::Compare) set_view(View::Watch);
  note_change();
}

// Each run keeps what was selected and arranged on its stage.
void Workbench::focus_other_run() {
  const std::optional<lab::Position> target = source_.seek_target();
  runs_->swap_with(timeline());
  source_.rebuild();
  Selection& current = selection();
  Selection& other = runs_->selection();
  forget_ids();
  current.link = {};
  if (other.message != 0) current.select_message(other.message);
  if (other.link != LinkId{}) current.select_link(other.link);
  if (other.request_shown && other.request) current.select_request(*other.request);
  Selection fresh;
  fresh.chosen = true;
  fresh.stage = std::exchange(current.stage, other.stage);
  other = std::move(fresh);
  if (target) seek(target->time_us);
  note_change();
}

void Workbench::follow_with_other() {
  if (side_by_side() == nullptr) return;
  runs_->follow(timeline(), screen_.frame(), kStepsPerFrame);
  if (runs_->is_behind()) pacer_.invalidate();
}

// Ids of messages and requests mean others in another run.
void Workbench::forget_ids() {
  selection().message = 0;
  selection().request.reset();
  selection().request_shown = false;
}

// The activity before may be the caller, so it is deleted later.
void Workbench::begin(std::unique_ptr<Activity> activity) {
  if (is_led() || activity->task().kind != Activity::Task::Kind::None) {
    end_comparison();
    set_view(View::Watch);
    set_notes({.table = notes_.table});  // a task's question may have a cluster of its own
  }
  if (is_loading()) notices_.end_progress();
  loader().cancel();
  activity_->end();
  show(std::nullopt);
  ended_.push_back(std::exchange(activity_, std::move(activity)));
  source_.set_filter(activity_.get());
  activity_->begin();
}

void Workbench::begin_free_play() { begin(std::make_unique<FreePlay>(*this)); }

RunLoader& Workbench::loader() const { return activity_->loader(); }

bool Workbench::is_loading() const { return loader().is_busy() && activity_->waits_for_loader(); }

bool Workbench::is_led() const { return activity_->task().kind != Activity::Task::Kind::None; }

bool Workbench::is_exercising() const { return activity_->task().kind == Activity::Task::Kind::Exercise; }

void Workbench::show(std::optional<Card> card) {
  if (card) card->id = ++cards_;
  if (card && (is_exercising() || (is_led() && chrome_.set))) card->whose = chrome_.student;
  // Only an assignment has anything to count.
  if (card && (!chrome_.set || !chrome_.student.empty() || selection().presenting))
    card->is_uncounted = false;
  selection().guide.asked = card && !card->choices.empty() && (card->verdict.empty() || card->still);
  chrome_.card = std::move(card);
  pacer_.invalidate();
}

bool Workbench::carry_out(const sim::Command& command, lab::Press press) {
  std::string refusal = activity_->refusal(command);
  const bool is_possible = refusal.empty() && source_.check(command);
  if (is_possible) activity_->will_act(command);
  const lab::BranchId before = timeline().branch();
  if (is_possible && activity_->allows_edits()) leave_scripted_moves();
  using Act = sim::Command::Kind;
  const bool hits_leader =
      command.node == timeline().world().leader() &&
      (command.kind == Act::Crash || command.kind == Act::Pause || command.kind == Act::Isolate);
  const base::Status done = refusal.empty() ? source_.act(command, press) : base::Error{std::move(refusal)};
  screen_.note_act(command, done.ok());
  if (!done && selection().form) {
    selection().form->error = done.error().message;
    open_popup("form");
    return false;
  }
  notices_.report(done);
  if (!done) return false;
  is_finished_lesson_ = false;
  activity_->acted(command, timeline().branch() != before);
  // Otherwise the cluster would seem dead for minutes.
  if (hits_leader && !is_led() && lab::has_staged_timers(timeline().scenario().cluster))
    say("This run's election timers take 10 s or more. To start an election now, choose Time out in a server's menu.",
        false);
  if (command.kind == Act::TearWrite) carry_out(next_put(screen_.frame(), raft::kNone), lab::Press::Same);
  return true;
}

// Later moves of a file, or of an edited list, were made for another situation. Like the user's own, they stay on the
// old branch.
void Workbench::leave_scripted_moves() {
  if (runs_ || timeline().scenario().actions.empty()) return;
  const auto moves = timeline().moves();
  for (std::size_t at = moves->made_by(timeline().event_count()); at < moves->order.size(); ++at) {
    const lab::ActionMark& mark = moves->action(at);
    if (mark.is_recorded || !mark.action.skip.empty() || !sim::is_move(mark.action.command)) continue;
    timeline().cancel_script(true);
    source_.rebuild();
    screen_.frame();
    return;
  }
}

// Only then can the list say which of them still fit.
void Workbench::play_scripted_moves() {
  constexpr std::uint64_t kMaxSteps = 5 * kStepsPerFrame;
  const std::vector<lab::Action>& actions = timeline().scenario().actions;
  const auto last = std::ranges::find_if(actions.rbegin(), actions.rend(), [](const lab::Action& one) {
    return !one.when && sim::is_move(one.command);
  });
  if (last == actions.rend()) return;
  timeline().seek_place(last->at_us, last->follows.value_or(sim::Place{}).after_actions(UINT32_MAX),
                        kMaxSteps);
}

void Workbench::rename(const std::string& title) {
  const lab::Scenario& scenario = timeline().scenario();
  if (title == scenario.title) return;
  timeline().annotate(title, scenario.description, scenario.moments);
  source_.invalidate();
}

// A lesson notices by the branch that the user has left its path.
void Workbench::cancel_script() {
  if (runs_ || !timeline().cancel_script(is_led())) return;
  source_.rebuild();
  screen_.frame();
}

void Workbench::revise(lab::Scenario scenario, const std::string& name) {
  const std::int64_t time_us = source_.seek_target().value_or(timeline().position()).time_us;
  const std::optional<sim::Place> place = is_seeking() ? std::nullopt : timeline().place();
  const std::int64_t timeout_us = scenario.cluster.shortest_election_us();
  if (timeout_us != timeline().scenario().cluster.shortest_election_us()) {
    playback().fit_to(timeout_us);
    has_fitted_speed_ = true;
  }
  // A lesson notices by the branch that the user has left its path.
  if (name.empty() && !is_led()) {
    timeline().rewrite(std::move(scenario));
  } else {
    const std::string called = name.empty() ? name_of_revision(timeline(), scenario) : name;
    timeline().revise(std::move(scenario), called, name.empty());
  }
  play_scripted_moves();
  source_.rebuild();
  if (runs_) runs_->change_other();  // so that its titles and the first difference are found again
  is_finished_lesson_ = false;
  forget_ids();
  if (selection().member.value() > lab::most_servers(timeline().scenario())) selection().clear();
  if (place && timeline().seek_place(time_us, place, kStepsPerFrame)) return refresh();
  seek(time_us);
}

void Workbench::revise_other(lab::Scenario scenario) {
  lab::Timeline& other = runs_->change_other();
  if (is_copy_ || is_led()) {
    const std::string name = name_of_revision(timeline(), scenario);
    other.revise(std::move(scenario), name, !is_copy_);
  } else {
    other.rewrite(std::move(scenario));
  }
  is_copy_ = false;
  source_.invalidate();
}

void Workbench::seek(const lab::Position& position) {
  if (!has_cluster()) return;
  approach(position, true);
  screen_.frame();
}

void Workbench::approach(const lab::Position& position, bool is_first) {
  source_.cancel_seek();
  const bool has_event = position.event != raft::kNoLimit;
  if (!has_event && position.time_us < timeline().now_us()) return timeline().seek_time(position.time_us);
  lab::Resumable<> way =
      has_event ? timeline().seek_in_parts(position) : timeline().run_until_in_parts(position.time_us);
  bool has_arrived = false;
  frame_budget_.spend([&](std::int64_t& left) { return has_arrived = way.advance(left); }, is_first);
  if (!has_arrived) source_.set_seek_target(position);
}

// A job may load a cluster, which would dismiss what was said about the link meanwhile.
void Workbench::continue_loading() {
  if (is_loading()) notices_.end_progress();
  const std::string said = chrome_.notice;
  const bool is_bad = chrome_.notice_is_bad;
  if (const base::Status done = loader().advance([this]() -> RunLoader& { return loader(); }); !done) {
    const std::string dropped = loader().dropped();
    activity_->too_long(done.error().message);
    if (!dropped.empty()) say(dropped + ' ' + chrome_.notice, true);
  }
  if (chrome_.notice.empty() && !said.empty()) say(said, is_bad);
  pacer_.invalidate();
}

void Workbench::continue_seek() {
  const lab::Position target = *source_.seek_target();
  approach(target, false);
  if (is_seeking()) {
    return notices_.show_progress(kept("Seeking to " + text::seconds(target.time_us, 1) + " s, now at " +
                                       text::seconds(timeline().now_us(), 1) +
                                       " s. Any action cancels it."));
  }
  notices_.end_progress();
  compare_with_recording();
}

// Another version of the program may play the recording differently. The user has to know.
void Workbench::compare_with_recording() {
  const lab::Timeline& played = timeline();
  const auto& recording = played.scenario().recording;
  if (!recording || played.now_us() != recording->at_us || played.branch() != 0) return;
  if (played.digest() == recording->digest) return;
  const std::string how = lab::how_it_diverges(played.scenario());
  const std::string differs = "The replay differs from the recording: " +
                              (how.empty() ? "its events have a different digest" : how);
  say(differs + ". " + lab::explain_difference(recording->release), true);
}

void Workbench::refresh() {
  screen_.frame();
  pacer_.invalidate();
}

void Workbench::follow_controls() {
  Guidance& guide = selection().guide;
  chrome_.can_hide_controls = guide.mode == Guidance::Mode::FreePlay && !is_led() &&
                              view() == View::Watch && !shows_preview_ && !chrome_.shows_exercise() &&
                              !chrome_.shows_game();
  guide.has_few_controls = chrome_.can_hide_controls && !selection().all_controls;
  guide.suggests_write = false;
  if (!chrome_.can_hide_controls || chrome_.settings.kind != SettingsAccess::Kind::All) return;
  const auto& names = changed_settings_.follow(timeline(), built_in_, screen_.frame().cluster_now);
  if (guide.has_few_controls) chrome_.settings.names = names;
}

void Workbench::let_time_pass(double real_s) {
  constexpr double kSlowedForPointer = 0.25;
  const std::int64_t forward_us =
      playback().advance(real_s * (selection().stage.is_aiming ? kSlowedForPointer : 1), &timeline(),
                         activity_->stop_us(), source_.focus_timer());
  if (greets_) return;
  const std::int64_t to_us =
      std::max(timeline().now_us(), std::min(timeline().now_us() + forward_us, lab::kMaxDurationUs));
  if (view() == View::Watch && !is_led()) {
    const bool was_live = playback().is_live();
    const lab::Instant before = timeline().instant();
    playback().play_moves(timeline(), to_us, [&](std::int64_t until_us) { activity_->play(until_us); });
    if (was_live && playback().shows_move()) activity_->replayed_move(before);
  } else if (forward_us > 0 && is_led()) {
    activity_->play(to_us);
  } else if (forward_us > 0) {
    timeline().run_until(to_us, kStepsPerFrame);  // the cards of named moments describe a single run
  }
  if (forward_us == 0 || timeline().now_us() < lab::kMaxDurationUs) return;
  playback().pause();
  say("Paused: a run lasts at most one hour. Go back to continue from there, or start a new run.", false);
}

void Workbench::advance(double real_s, bool has_dialog) {
  ended_.clear();
  if (!has_cluster()) return;
  if (loader().is_busy() && !(has_dialog && is_loading())) continue_loading();
  if (is_about_runs(view()) && !is_loading()) activity_->begin_picture(real_s);
  if (is_loading()) {
    if (has_dialog) notices_.end_progress();
    if (!has_dialog) notices_.show_progress(text::kPreparingRun);
  } else if (is_seeking()) {
    continue_seek();
  } else if (shows_preview_) {
    preview_.advance(playback(), real_s);
  } else {
    let_time_pass(real_s);
  }
  if (!is_seeking() && std::exchange(greets_, false) && !is_led() && !chrome_.card &&
      view() == View::Watch && (chrome_.breakpoints & kStopAtMoment) != 0 && !is_at_move(timeline()))
    activity_->greet(kept(summary_of(screen_.frame())));
  if (is_about_runs(view()) && !is_loading()) activity_->follow();
  // The experiment of a task has a cluster of its own, which may be changed.
  chrome_.settings =
      view() == View::Measure ? SettingsAccess{SettingsAccess::Kind::All} : activity_->settings();
  follow_controls();
  follow_with_other();
}

}  // namespace raftarium::viz
