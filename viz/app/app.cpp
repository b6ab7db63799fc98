#include "viz/app/app.h"

#include <imgui_internal.h>

#include <algorithm>

#include "base/encoding.h"
#include "json/json_writer.h"
#include "search/search.h"
#include "viz/app/document/session_list.h"
#include "viz/app/document/view_json.h"

namespace raftarium::viz {

App::App(Host host) : host_(std::move(host)), ui_(load_fonts()) {
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.ConfigInputTextCursorBlink = false;  // nothing blinks, and nothing wakes an idle program
  chrome_.can_share = static_cast<bool>(host_.share);
  chrome_.can_copy = static_cast<bool>(host_.copy);
  chrome_.can_export = static_cast<bool>(host_.save);
  chrome_.can_choose_files = static_cast<bool>(host_.choose_files);
  chrome_.can_open_chapter = static_cast<bool>(host_.open_chapter);
  chrome_.file_menu.is_offered = static_cast<bool>(host_.file);
  bench_.selection().all_controls = host_.kept && host_.kept(kControlsKey) == "all";
  ui_.open_manual = host_.open_manual;
  ui_.open_url = host_.open_url;
  bench_.frame_budget().now_s = host_.now_s;
  work_.load();
}

base::Status App::opened(base::Status result) {
  if (result) opening().cancel();
  sharing_.tell_changes();
  return result;
}

base::Status App::begin_opening(Opener::Job job) {
  desk_.follow_student();
  work_.set_following_link(true);
  base::Status begun = opening().begin(std::move(job));
  wake();
  return opening().is_busy() ? begun : opened(std::move(begun));
}

void App::continue_opening(double real_s) {
  opening().advance(real_s);
  if (opening().is_busy()) return;
  bench_.notices().report(opening().result());
  if (bench_.has_cluster()) bench_.refresh();
  sharing_.tell_changes();
}

void App::close() {
  opening().cancel();
  sessions_.bookmark(true);
  sessions_.leave();
  bench_.clear();
  bench_.history() = {};
  views_.chart().hide();
  chrome_.scenario.clear();
  ImGui::ClosePopupsOverWindow(nullptr, false);  // all of them
  if (catalog_.is_listed()) catalog_.refresh();  // with the session that was just stored
  wake();
}

// The submission does not contain a run of the user's own.
void App::save_work() {
  if (bench_.has_cluster() && !is_led() && bench_.is_edited()) return steer(cmd::Export{"branches"});
  desk_.save_work();
}

void App::show_sessions() {
  ImGui::ClosePopupsOverWindow(nullptr, false);
  receive(std::make_unique<SessionList>(host_, sessions_, chrome_.student));
}

void App::show_again(const std::string& view) {
  opening().cancel();  // the user has gone back from its link
  const std::optional<View> wanted = view_named(view.substr(0, view.find(' ')));
  if (!wanted || !bench_.has_cluster()) return;
  ImGui::ClosePopupsOverWindow(nullptr, false);
  bench_.edit([&] { bench_.notices().report(views_.carry_out(cmd::ShowView{*wanted})); });
  if (view.ends_with(" run") && bench_.view() == wanted && bench_.preview().run())
    bench_.show_preview(true);
  if (bench_.view() != wanted) sharing_.forget_told_view();  // a quiz refuses other views
  sharing_.tell_changes();
  wake();
}

void App::receive(std::unique_ptr<FullScreenView> view) {
  if (view != nullptr) opening().cancel();
  view_ = std::move(view);
  bench_.notices().dismiss();
  ui_.clear_focus();
  wake();
}

std::string App::link_to_task(bool has_file) const {
  const Activity::Task task = bench_.activity().task();
  const auto brings = has_file ? std::string() : imported_.link_to(task.name, chrome_.set);
  // The assignment comes back with its task.
  const std::string set = chrome_.set && !has_file ? "&" + to_link(*chrome_.set).substr(1) : "";
  return brings ? "?" + std::string(task.word()) + "=" + base::query_encoded(task.name) +
                      bench_.activity().position_in_link() + set + *brings
                : "";
}

base::Status App::restore(lab::KeptSession session, const SessionStore::Place& place) {
  // Only the stored copy of a counterexample knows the way back to the user's cluster.
  for (const SessionStore::Entry& entry : sessions_.store().entries()) {
    if (session.activity && place.stamp != 0 && entry.place.stamp == place.stamp &&
        resume(entry.place.number))
      return {};
  }
  return begin_opening(opener_.continue_session(std::move(session), place));
}

void App::visit(const HistoryEntry& entry) {
  static_cast<void>(begin_opening(opener_.visit(entry)));  // it reports its errors by itself
  if (opening().is_busy() || visited() != HistoryEntry::Outcome::Welcomed) return;
  welcome();
  sharing_.tell_changes();
}

std::string App::title() {
  if (!bench_.has_cluster() || (chrome_.card && chrome_.card->shape == Card::Shape::Welcome)) return {};
  const AnswerCard* card = bench_.selection().answer.get();
  std::string title = bench_.activity().title();
  if (title.empty() && view() == View::Measure) title = views_.chart().experiment().title;
  if (title.empty() && card != nullptr && card->answer->id == chrome_.scenario)
    title = card->answer->question;
  return title.empty() ? bench_.timeline().root_scenario().title : title;
}

void App::set_dark(bool dark) {
  appearance_.set_dark(dark);
  wake();
}

float App::fit(Vec2 size, Vec2 pixels) {
  // A window of this size has room for everything at its usual size.
  constexpr float kHigh = 600;
  constexpr float kWide = 1000;
  const float large = std::max(1.0F, std::min(size.y / kHigh, size.x / kWide));
  // A calm screen has no panels to fill a large window with, so its text grows with its stage.
  const float calm = std::max(1.0F, std::floor(4 * std::min(size.y / 760, size.x / 1280)) / 4);
  const Guidance& guide = bench_.selection().guide;
  const bool is_calm = guide.is_calm() || guide.is_lesson() || chrome_.shows_exercise();
  const float scale = scale_to_fit(size) * (bench_.selection().presenting ? large : is_calm ? calm : 1);
  ImGuiIO& io = ImGui::GetIO();
  io.DisplaySize = im(size * (1 / scale));
  io.DisplayFramebufferScale = {pixels.x / io.DisplaySize.x, pixels.y / io.DisplaySize.y};
  return scale;
}

// Dear ImGui spreads queued input over several pictures: a key's press and its release need one each.
bool App::input_waits() const { return !ImGui::GetCurrentContext()->InputEventsQueue.empty(); }

bool App::has_dialog() const {
  return ui_.popup_is_open() || !bench_.screen().selection().wanted_popup.empty();
}

bool App::wants_frame() const {
  const bool plays = bench_.has_cluster() && !view_ && bench_.screen().playback().playing();
  const bool loads = bench_.is_loading() && !view_ && !has_dialog();
  return plays || loads || bench_.opening().is_busy() || seeking() || pacer_.is_awake() || input_waits();
}

void App::draw(double real_s) {
  picture_memory::begin();
  pacer_.begin_picture(real_s);
  bench_.notices().advance(real_s);
  if (opening().is_busy()) continue_opening(real_s);
  if (opening().has_lasted() || (opening().is_busy() && !bench_.has_cluster())) {
    if (draw_cover(opening(), real_s).leaves) {
      opening().cancel();
      say(opening().result().error().message, false);
    }
  } else if (view_) {
    draw_view(real_s);
  } else {
    draw_laboratory(real_s);
  }
  work_.store_pending();  // costs nothing unless the storage is full
}

// Returns the keys that are left for the controls.
KeyScope App::take_keys() {
  if (bench_.shows_preview() && !ui_.popup_is_open() && bench_.selection().side != Tab::Member &&
      ImGui::IsKeyPressed(ImGuiKey_Escape, false))
    steer(cmd::ShowRun{});
  if (chrome_.plays) return KeyScope::All;
  return bench_.view() == View::Logs && views_.editor().take_keys(ui_, *this) ? KeyScope::WithCtrl
                                                                              : KeyScope::OfDocument;
}

void App::draw_laboratory(double real_s) {
  // The regions are those of the last frame, so the frame that opens the search has no part of this work.
  const bool shows_search =
      ui_.find_region("palette.field") != nullptr || ui_.find_region("gallery.field") != nullptr;
  if (shows_search && !search::is_prepared()) {
    search::prepare_part();
    wake();
  }
  desk_.follow_store();
  rules_.advance();
  verdicts_.follow();
  checker_.follow();
  // The first screen's cluster starts over now and then, which would reset what the user has typed into a dialog.
  const bool is_held = has_dialog() && chrome_.card && chrome_.card->shape == Card::Shape::Welcome;
  if (!opening().is_busy()) bench_.advance(is_held ? 0 : real_s, has_dialog());
  if (!opening().is_busy() && !bench_.is_loading()) work_.set_following_link(false);
  if (bench_.has_cluster()) views_.follow();
  const bool is_of_runs = is_about_runs(bench_.view());
  chrome_.can_search = host_.search && is_of_runs && !is_led() && !chrome_.set;  // it would solve the tasks
  chrome_.can_ask = is_of_runs && !is_led();
  chrome_.can_embed = host_.embed && is_of_runs && !is_led();
  chrome_.can_edit = bench_.activity().allows_edits() && !bench_.shows_preview();
  if (maker_.follow()) wake();
  // Where a task hides the rules, their explanations would give it away.
  bench_.selection().story.offers_answers =
      is_of_runs && bench_.activity().rule_access() == RuleAccess::Live;
  chrome_.can_undo = bench_.can_travel(Direction::Back);
  chrome_.can_redo = bench_.can_travel(Direction::Forward);
  const bool is_narrow = ImGui::GetIO().DisplaySize.x < kNarrowBelow;
  // A wide chart has the document's own run beside it, until a dot is clicked.
  chrome_.plays =
      is_of_runs || bench_.shows_preview() || (bench_.view() == View::Measure && !is_narrow && !is_led());
  if (!chrome_.plays) bench_.playback().pause();
  ClusterScreen& screen = bench_.screen();
  chrome_.playing = screen.playback().playing();
  screen.handle_keys(ui_, take_keys());
  ui_.begin(appearance_.theme(), is_narrow, appearance_.reduced_motion(), real_s);
  begin_whole_window();
  if (chrome_.card && chrome_.card->shape == Card::Shape::Welcome) {
    panels_.welcome(ui_);
  } else if (bench_.has_cluster()) {
    screen.draw(panels_, ui_);
  } else {
    panels_.gallery(ui_);
  }
  ImGui::End();
  ui_.end();
  pacer_.end_picture(frame().version);
  if (views_.editor().is_busy() && bench_.view() == View::Logs) wake();
  held_keys_.hold(ui_.awaits_keyboard() || !screen.selection().wanted_popup.empty());
  dispatcher_.run(real_s);
  sessions_.follow_answer();
  sharing_.tell_changes();
}

DrawResult App::draw_cover(FullScreenView& view, double real_s) {
  DrawResult result =
      draw_whole(view, ui_, chrome_, {appearance_.theme(), appearance_.reduced_motion(), real_s});
  pacer_.end_picture(frame().version);
  return result;
}

void App::draw_view(double real_s) {
  DrawResult result = draw_cover(*view_, real_s);
  if (result.leaves) view_.reset();
  if (result.leaves && catalog_.is_listed()) catalog_.refresh();  // sessions may have been deleted
  if (result.leaves || result.moves) wake();
  if (result.scenario) {
    const std::string name = result.scenario->name;
    sessions_.open(name, std::move(*result.scenario));
    sharing_.tell_changes();
  }
  if (!result.notice.empty()) say(result.notice, result.notice_is_bad);
}

std::string App::frame_json() const {
  json::JsonWriter json;
  json.open('{').key("frame").raw(bench_.has_cluster() ? to_json(frame()) : "null");
  json.key("view").raw(view_json()).close('}');
  return json.text();
}

std::string App::view_json() const {
  return viz::view_json(bench_, appearance_, pacer_, ui_, !wants_frame());
}

}  // namespace raftarium::viz
