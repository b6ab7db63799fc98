#include "viz/app/app.h"

#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <utility>

#include "base/check.h"
#include "classroom/library.h"
#include "json/json_writer.h"
#include "lab/scenario/link.h"
#include "lab/scenario/scenario.h"
#include "lab/telling/leases.h"
#include "lab/timeline/play.h"
#include "viz/actions/keyboard.h"
#include "viz/actions/link_view.h"
#include "viz/app/free_play.h"
#include "viz/app/screen.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/frame/summary.h"

namespace raftarium::viz {
namespace {

constexpr double kNoticeS = 2.5;
constexpr double kNoticeSForEachByte = 0.04;  // long ones take longer to read
constexpr double kSlowestS = 0.1;             // longest time that one picture counts for

}  // namespace

App::App(Host host)
    : host_(std::move(host)),
      ui_(load_fonts()),
      dark_(host_.dark),
      activity_(std::make_unique<FreePlay>(bench())),
      work_(host_, imported_, chrome_),
      store_(host_.keep, host_.kept) {
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.ConfigInputTextCursorBlink = false;  // nothing blinks, and nothing wakes an idle program
  apply_style(theme());
  chrome_.can_share = static_cast<bool>(host_.share);
  chrome_.can_export = static_cast<bool>(host_.save);
  chrome_.can_choose_files = static_cast<bool>(host_.choose_files);
}

// Lists what the gallery offers. Takes a while, so the first picture does not wait for it.
void App::offer_scenarios() {
  std::vector<ScenarioInfo>& all = chrome_.scenarios;
  if (all.empty()) all = library();
  // Stored sessions and tasks from files or links may have changed.
  std::erase_if(all, [&](const ScenarioInfo& info) {
    return info.group == text::kYours || (info.is_task() && imported_.find(info.name) != nullptr);
  });
  std::vector<ScenarioInfo> mine;
  for (const SessionStore::Entry& entry : store_.entries()) {
    if (entry.place.number == place_.number || entry.is_over()) continue;
    mine.push_back({ScenarioInfo::Kind::Kept, std::to_string(entry.place.number), entry.title, text::kKept,
                    text::kYours, entry.line});
  }
  for (ScenarioInfo& own : imported_.offers()) {
    own.group = text::kYours;
    mine.push_back(std::move(own));
  }
  all.insert(all.begin(), mine.begin(), mine.end());
}

// A scenario has to be played for its miniature, so each picture of the gallery adds only one.
void App::draw_next_miniature() {
  for (ScenarioInfo& info : chrome_.scenarios) {
    if (info.kind != ScenarioInfo::Kind::Scenario || !info.picture.members.empty()) continue;
    const auto scenario = classroom::built_in_scenario(info.name);
    CHECK(scenario.ok(), scenario.error().message);
    info.picture = miniature_of(*scenario);
    wake();
    return;
  }
}

base::Status App::open(const std::string& name) {
  auto scenario = classroom::built_in_scenario(name);
  if (!scenario.ok()) return scenario.error();
  open_scenario(name, std::move(scenario).value());
  built_in_ = true;
  return {};
}

base::Status App::open_text(const std::string& name, const std::string& json) {
  if (lab::is_lesson(json)) return open_lesson_text(name, json);
  if (classroom::is_exercise(json)) return open_exercise_text(name, json);
  if (classroom::brings_tasks(json)) return open_link(json);
  if (classroom::is_task_set(json)) return open_task_set(json);
  if (classroom::is_hand_in(json)) {
    auto hand_in = classroom::read_hand_in(name, json);
    return hand_in ? open_hand_in(std::move(*hand_in)) : hand_in.error();
  }
  auto scenario = lab::open_given(name, json);
  if (!scenario.ok()) return scenario.error();
  open_scenario(name, std::move(scenario).value());
  if (is_any_link(json)) look_as(parts_of_link(json).query);
  return {};
}

void App::open_scenario(const std::string& name, lab::Scenario scenario) {
  const bool left = leave_session();
  load(name, std::move(scenario));
  if (left) say("Your session in " + left_->scenario + " is stored. Undo returns to it.", false);
  if (!set_aside_.empty()) say(std::exchange(set_aside_, {}), true);
  tell_opened();
}

void App::tell_opened(bool stays) const {
  if (!host_.opened) return;
  const Activity::Task task = activity_->task();
  Opened now{"scenario", chrome_.scenario, place_.number, {}, stays};
  if (is_led()) now.kind = task.kind, now.name = task.name;
  if (const auto brings = brought_in_link(task.name)) now.brings = *brings;
  host_.opened(now);
}

void App::close() {
  leave_session();
  place_ = {};
  clear();
  chrome_.scenario.clear();
  ImGui::ClosePopupsOverWindow(nullptr, false);       // all of them
  if (!chrome_.scenarios.empty()) offer_scenarios();  // with the session that was just stored
  wake();
}

// Forgets the open cluster and everything about it, but not the activity.
void App::clear() {
  view_.reset();
  chrome_.card.reset();
  timeline_.reset();
  seeking_us_.reset();
  built_in_ = greets_ = false;
  is_lesson_done_ = false;
  is_kept_ = true;
  open_ = false;
  shown_.reset();
  frame_ = Frame();
  acts_.clear();
  steered_.clear();
  together_.clear();
  chrome_.comparison.reset();
  notice_s_ = 0;
  chrome_.notice.clear();
  chrome_.report.clear();
  Selection fresh;
  fresh.tab = selection_.tab;
  fresh.dock_high = selection_.dock_high;
  fresh.presenting = selection_.presenting;
  fresh.making.set = std::move(selection_.making.set);
  selection_ = std::move(fresh);
}

void App::load(const std::string& name, lab::Scenario scenario) {
  clear();
  timeline_.emplace(std::move(scenario));
  if (const auto warning = lab::warning_about(timeline_->scenario()); !warning.empty()) say(warning, true);
  open_ = true;
  chrome_.scenario = classroom::stem(name);
  if (const auto& recording = timeline_->scenario().recording) {
    // The recording opens at the moment at which it was shared.
    seek(recording->at_us);
    playback_.pause();
    if (!seeking()) compare_with_recording();
  } else {
    playback_.play();
  }
  refresh();
  wake();
}

void App::say(const std::string& notice, bool bad) {
  chrome_.notice = notice;
  chrome_.notice_is_bad = bad;
  notice_s_ = kNoticeS + static_cast<double>(notice.size()) * kNoticeSForEachByte;
  settle_s_ = std::max(settle_s_, notice_s_);
  if (!bad || notice.find('\n') == std::string::npos) return;
  chrome_.report = notice;
  selection_.wanted_popup = "report";
}

void App::show(std::optional<Card> card) {
  if (card) card->id = ++cards_;
  if (card && (is_exercising() || (is_led() && chrome_.set))) card->whose = work_.student();
  selection_.asked = card && !card->choices.empty() && card->verdict.empty();
  chrome_.card = std::move(card);
  drawn_ = false;
  wake();
}

// The activity before may be the caller, so it is deleted later.
void App::begin(std::unique_ptr<Activity> activity) {
  activity_->end();
  show(std::nullopt);
  shown_.reset();  // activities leave out different things
  ended_.push_back(std::exchange(activity_, std::move(activity)));
  activity_->begin();
}

void App::set_playing(bool playing) {
  if (playing) {
    playback_.play();
  } else {
    playback_.pause();
  }
}

void App::set_nonstop() {
  chrome_.breakpoints &= ~kStopAtMoment;
  chrome_.slow_motion = false;
}

void App::seek(std::int64_t time_us) {
  if (!timeline_) return;
  seeking_us_.reset();
  time_us = std::max<std::int64_t>(0, time_us);
  if (time_us < timeline_->now_us()) {
    timeline_->seek_time(time_us);
  } else if (!timeline_->run_until(time_us, kStepsForEachPicture)) {
    seeking_us_ = time_us;
  }
  refresh();
}

void App::seek_on() {
  if (timeline_->run_until(*seeking_us_, kStepsForEachPicture)) {
    seeking_us_.reset();
    notice_s_ = 0;
    compare_with_recording();
  } else {
    say(kept("On the way to " + text::seconds(*seeking_us_, 1) + " s: at " +
             text::seconds(timeline_->now_us(), 1) + " s. Any act stops it."),
        false);
  }
}

// Another version of the program may play the recording differently. The user has to know.
void App::compare_with_recording() {
  const auto& recording = timeline_->scenario().recording;
  if (!recording || timeline_->now_us() != recording->at_us || timeline_->branch() != 0) return;
  if (timeline_->digest() == recording->digest) return;
  const std::string how = lab::how_it_diverges(timeline_->scenario());
  say("The replay differs from the recording: " +
          (how.empty() ? "its events have another digest." : how + "."),
      true);
}

void App::set_dark(bool dark) {
  dark_ = dark;
  apply_style(theme());
  wake();
}

float App::fit(Vec2 size, Vec2 pixels) {
  // A window of this size has room for everything at its usual size.
  constexpr float kHigh = 600;
  constexpr float kWide = 1000;
  const float large = std::max(1.0F, std::min(size.y / kHigh, size.x / kWide));
  const float scale = selection_.presenting ? large : 1;
  ImGuiIO& io = ImGui::GetIO();
  io.DisplaySize = im(size * (1 / scale));
  io.DisplayFramebufferScale = {pixels.x / io.DisplaySize.x, pixels.y / io.DisplaySize.y};
  return scale;
}

// Dear ImGui spreads queued input over several pictures: a key's press and its release need one each.
bool App::input_waits() const { return !ImGui::GetCurrentContext()->InputEventsQueue.empty(); }

bool App::wants_frame() const {
  return (open_ && !view_ && playback_.playing()) || seeking() || settle_s_ > 0 || input_waits();
}

void App::draw(double real_s) {
  picture_memory::begin();
  ended_.clear();
  ++pictures_;
  settle_s_ = std::max(0.0, settle_s_ - std::min(real_s, kSlowestS));
  notice_s_ = std::max(0.0, notice_s_ - real_s);
  if (notice_s_ <= 0) chrome_.notice.clear();
  if (view_) return draw_view(real_s);
  if (!timeline_) return draw_empty(real_s);
  activity_->begin_picture(real_s);
  if (seeking()) {
    seek_on();
  } else if (const std::int64_t forward_us = playback_.advance(real_s); forward_us > 0 && !greets_) {
    activity_->play(timeline_->now_us() + forward_us);
  }
  refresh();
  chrome_.playing = playback_.playing();
  chrome_.speed = playback_.speed();
  chrome_.can_search = host_.search && !is_led() && !chrome_.set;  // it would solve the tasks
  chrome_.can_ask = !is_led();

  if (!seeking() && std::exchange(greets_, false) && !is_led() && !chrome_.card &&
      (chrome_.breakpoints & kStopAtMoment) != 0)
    activity_->greet(kept(summary_of(frame_)));
  activity_->follow();
  selection_.line = chrome_.card ? std::string_view(chrome_.card->line) : "";
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  const float card =
      chrome_.card ? card_height(*chrome_.card, ui_, window.x < kNarrowBelow, side_width(window)) : 0;
  Sight sight = sight_;
  // In a lecture hall the stage gets all the room until a server is selected.
  sight.hall = selection_.presenting;
  if (sight.hall && (!selection_.chosen || selection_.subject() == Subject{})) sight.inspector = false;
  if (sight.hall && !is_led() && frame_.broken.empty()) sight.story = sight.properties = false;
  sight.steady = chrome_.card && chrome_.card->shape != Card::Shape::Free;
  sight.slide = sight.steady && chrome_.card->shape == Card::Shape::Slide;
  // If the card asks for an action, keep the buttons in view. If it asks a question, keep the whole card in view.
  sight.acts = sight.inspector && selection_.chosen && chrome_.card && chrome_.card->choices.empty();
  sight.still = chrome_.card && chrome_.card->still;
  sight.servers = static_cast<float>(frame_.members.size());
  const Layout layout = compute_layout(window, selection_.dock_high, !frame_.broken.empty(), card, sight);
  selection_.docked = layout.dock.h > 0;
  if (!selection_.chosen) {
    // Show the leader until the user selects something.
    const MemberView* leader = current_leader(frame_);
    selection_.member = leader != nullptr ? leader->id : raft::kNone;
  }
  handle_keys(frame_, selection_, *this, ui_);
  // Dear ImGui closes what opens in its first picture, when the window under it takes the keyboard.
  if (!selection_.wanted_popup.empty() && pictures_ > 1)
    selection_.open_popup = std::exchange(selection_.wanted_popup, {});
  ui_.begin(theme(), layout.narrow, host_.reduced_motion, real_s);
  ui_.set_live(playback_.playing());
  begin_whole_window();
  if (selection_.blank) {
    fill(ui_.list(), {0, 0, window.x, window.y}, ink(0));
  } else {
    draw_panels(layout, sight);
  }
  drawn_ = true;
  ImGui::End();
  ui_.end();
  held_keys_.hold(ui_.awaits_keyboard() || !selection_.wanted_popup.empty());
  carry_out();
}

// Nothing is open: the gallery fills the window.
void App::draw_empty(double real_s) {
  if (chrome_.scenarios.empty()) offer_scenarios();
  const Layout layout = compute_layout(vec(ImGui::GetIO().DisplaySize));
  handle_keys(frame_, selection_, *this, ui_);
  selection_.open_popup = std::exchange(selection_.wanted_popup, {});
  ui_.begin(theme(), layout.narrow, host_.reduced_motion, real_s);
  begin_whole_window();
  Rect window{0, 0, ImGui::GetIO().DisplaySize.x, ImGui::GetIO().DisplaySize.y};
  fill(ui_.list(), window, ink(theme().ground));
  draw_gallery_cards(chrome_, selection_, *this, ui_,
                     window.inset(layout.narrow ? 8 : 40, layout.narrow ? 8 : 28));
  draw_next_miniature();
  draw_notice(chrome_, ui_, window);
  draw_hand_in(chrome_, selection_, *this, ui_);
  draw_report(chrome_, selection_, ui_);
  drawn_ = true;
  ImGui::End();
  ui_.end();
  carry_out();
}

void App::receive(std::unique_ptr<FullScreenView> view) {
  view_ = std::move(view);
  notice_s_ = 0;
  ui_.clear_focus();
  wake();
}

void App::draw_view(double real_s) {
  DrawResult result = draw_whole(*view_, ui_, chrome_, {theme(), host_.reduced_motion, real_s});
  drawn_ = true;
  if (result.leaves) view_.reset();
  if (result.leaves || result.moves) wake();
  if (result.scenario) {
    const std::string name = result.scenario->name;
    open_scenario(name, std::move(*result.scenario));
  }
  if (!result.notice.empty()) say(result.notice, true);
}

void App::draw_panels(const Layout& layout, const Sight& sight) {
  const PanelRoom room{frame_, chrome_, selection_, *this, ui_, layout, sight};
  draw_areas(room);
  for (const char* name : {"gallery", "make_set", "palette", "hand_in"}) {
    if (selection_.open_popup == name) offer_scenarios();
  }
  if (selection_.open_popup == "hand_in") work_.recall();
  draw_popups(room);
  if (ui_.regions().find("gallery") != nullptr) draw_next_miniature();
  selection_.open_popup.clear();
}

void App::refresh() {
  if (!timeline_) return;
  const DockTab::Needs needs = dock_tab(selection_.tab).needs;
  const bool trace = needs == DockTab::Needs::Trace || selection_.message != 0;
  const Looking looking{needs == DockTab::Needs::Disk ? selection_.member : raft::kNone,
                        selection_.log_from, trace, !playback_.playing()};
  const Shown position{timeline_->branch(), timeline_->event_count(), timeline_->now_us(), looking};
  const bool is_quiet = activity_->is_quiet();
  if (shown_ == position && is_quiet == was_quiet_) return;
  shown_ = position;
  drawn_ = false;
  // build_frame() goes on from the last frame, so that one must be complete.
  if (std::exchange(was_quiet_, is_quiet) || is_quiet) frame_ = {};
  frame_ = build_frame(*timeline_, looking, std::move(frame_));
  activity_->trim(frame_);
  frame_.version = ++frames_;
}

std::string App::frame_json() const {
  json::JsonWriter json;
  json.open('{').key("frame").raw(open_ ? to_json(frame_) : "null");
  json.key("view").raw(view_json()).close('}');
  return json.text();
}

std::string App::view_json() const {
  json::JsonWriter json;
  json.open('{').field("playing", playback_.playing());
  json.field("speed", kSpeeds[static_cast<std::size_t>(playback_.speed())].name);
  json.field("scenario", std::string_view(chrome_.scenario)).field("dark", dark_);
  json.field("reduced_motion", host_.reduced_motion);
  json.field("selected", selection_.member.value()).field("message", selection_.message);
  json.field("focus", std::string_view(ui_.focus())).field("tab", dock_tab(selection_.tab).name);
  json.field("breakpoints", chrome_.breakpoints & ~kStopAtMoment);
  json.field("stops_at_moments", (chrome_.breakpoints & kStopAtMoment) != 0);
  json.field("slow_motion", chrome_.slow_motion);
  json.field("lingers", playback_.lingers()).field("cutting", selection_.cutting);
  json.field("filter", std::string_view(selection_.palette.filter));
  json.field("search", std::string_view(selection_.gallery_filter));
  json.key("link")
      .open('[')
      .value(selection_.link.from.value())
      .value(selection_.link.to.value())
      .close(']');
  json.field("record", std::string_view(selection_.record)).field("arranging", selection_.arranging);
  json.field("request", selection_.request.value_or(0));
  json.field("story_line", selection_.story.value_or(frame_.story.size()));
  json.field("entry", selection_.entry.value_or(raft::Index()).value());
  json.field("zoom", selection_.stage.zoom).field("settled", !wants_frame());
  json.field("dock_high", selection_.dock_high).field("presenting", selection_.presenting);
  json.field("blank", selection_.blank);
  json.field("drawn", drawn_).field("rules", selection_.rules);
  json.field("span_us", selection_.space_time.span_us).field("from_us", selection_.space_time.from_us);
  json.key("led_to").value(selection_.causes.past).key("follow").value(selection_.causes.future);
  json.key("pan").open('[').value(selection_.stage.pan.x).value(selection_.stage.pan.y).close(']');
  if (chrome_.comparison) {
    const lab::BranchComparison& what = chrome_.comparison->what;
    json.key("comparison").open('{').field("a", chrome_.comparison->a).field("b", chrome_.comparison->b);
    json.field("diverge", what.diverge).field("event", what.event).field("time_us", what.time_us);
    json.field("told_a", std::string_view(what.told_a)).field("told_b", std::string_view(what.told_b));
    json.field("time_a_us", what.time_a_us).field("time_b_us", what.time_b_us);
    json.field("entries", what.entries.size()).close('}');
  }
  if (chrome_.card) {
    json.key("card").open('{').field("title", std::string_view(chrome_.card->title));
    json.field("button", std::string_view(chrome_.card->button));
    json.field("line", std::string_view(chrome_.card->line));
    json.field("verdict", std::string_view(chrome_.card->verdict));
    json.field("progress", std::string_view(chrome_.card->progress)).close('}');
  }
  if (selection_.form) {
    json.key("form").open('{');
    for (const FormField& field : selection_.form->fields)
      json.field(field.name, std::string_view(field.text));
    json.close('}');
  }
  json.field("clients", std::string_view(words_of_clients(frame_)));
  json.field("popup", ui_.popup_is_open()).field("notice", std::string_view(chrome_.notice));
  json.field("pictures", pictures_).close('}');
  return json.text();
}

}  // namespace raftarium::viz
