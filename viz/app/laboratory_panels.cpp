#include "viz/app/laboratory_panels.h"

#include <tuple>

#include "viz/actions/answer_card.h"
#include "viz/actions/controls.h"
#include "viz/actions/suggestions.h"
#include "viz/app/activities/replay.h"
#include "viz/app/activities/welcome_activity.h"
#include "viz/panels/compare/side_by_side.h"

namespace raftarium::viz {

namespace {

constexpr float kBranchButton = 84;  // px of width

// An exercise without the story has a panel only while there is something to see in it.
void add_wanted_panels(Sight& sight, const Frame& frame, const Selection& selection) {
  sight.inspector = selection.chosen && selection.subject() != Subject{};
  sight.properties = !frame.broken.empty();
  // A phone has a server's actions in a tab.
  sight.dock_tabs = selection.tab != Tab::Logs || (selection.narrow && sight.timeline);
  sight.dock = sight.dock_open || sight.dock_tabs;
}

// Free play with few controls has a panel only if the user, a link or a violation has opened it.
void hide_unwanted_panels(Sight& sight, const Chrome& chrome, const Selection& selection) {
  sight.settings = sight.settings && !chrome.settings.names.empty();
  sight.dock = sight.dock_open;
  sight.card_below = !selection.narrow;
  if (chrome.card && !chrome.card->keeps_caption && sight.card_below) sight.caption = false;
  if (!selection.wants_side() && !selection.narrow)
    sight.story = sight.inspector = sight.properties = false;
}

Sight::RoundPart part_of_round(const Card& card) {
  if (!card.text.empty()) return Sight::RoundPart::Opening;
  if (!card.choices.empty()) return Sight::RoundPart::Options;
  if (card.puzzle && card.puzzle->is_open) return Sight::RoundPart::OpenBoard;
  return card.is_good && card.finishes ? Sight::RoundPart::NewRules : Sight::RoundPart::Step;
}

}  // namespace

// In presentation mode the side panel opens only while something is selected.
void LaboratoryPanels::arrange(Sight& sight, const Frame& frame, const Ui& ui) {
  const Guidance& guide = bench_.selection().guide;
  if (guide.is_answer()) {
    const std::optional<lab::AnswerRunSpec>& run = bench_.selection().answer->answer->run;
    sight = Sight::nothing();
    sight.dock = bench_.selection().tab != Tab::Logs;
    sight.step_bar = true;
    sight.caption = false;  // its card is the caption
    sight.player = !run                   ? Sight::Player::Text
                   : run->is_round()      ? Sight::Player::Round
                   : run->control.empty() ? Sight::Player::Run
                                          : Sight::Player::RunAndControl;
    sight.hall = bench_.selection().presenting || bench_.selection().answer->demonstration;
    if (sight.player != Sight::Player::Round) return;
    sight.round_part = part_of_round(*bench_.chrome().card);
    sight.answer = bench_.selection().answer->has_protocol();
    return;
  }
  const SettingsAccess::Kind access = bench_.chrome().settings.kind;
  // A phone has no room for settings that cannot be changed.
  sight.settings =
      access != SettingsAccess::Kind::Hidden && (access != SettingsAccess::Kind::Locked || !ui.narrow());
  sight.compares = bench_.side_by_side() != nullptr;
  const Selection& selection = bench_.selection();
  const bool is_exercise = bench_.chrome().shows_exercise() && !selection.presenting;
  sight.fixed_card = guide.is_lesson() || is_exercise;
  sight.step_bar = sight.fixed_card && bench_.chrome().card && !ui.narrow() && !selection.presenting;
  sight.exercise = sight.step_bar && is_exercise;
  sight.playback = !guide.is_lesson() || guide.is_taken_over || (!selection.presenting && !guide.is_calm());
  // A card at the foot of the stage takes the place of the caption.
  const bool has_card_below = bench_.chrome().card && !bench_.chrome().card->keeps_caption &&
                              (selection.presenting || (guide.is_lesson() && ui.narrow()));
  sight.caption = !has_card_below && !sight.compares;
  // On a phone, the answers need the room of a clock that cannot run.
  if (is_exercise && ui.narrow() && bench_.chrome().card->still) sight.playback = sight.caption = false;
  // The marks of a question about logs need the caption's room until the clock runs.
  if (is_exercise && ui.narrow() && bench_.chrome().card->grid && frame.event == 0) {
    sight.caption = false;
    sight.short_card = true;
  }
  if (is_exercise && !sight.story) add_wanted_panels(sight, frame, selection);
  if (!is_about_runs(bench_.view())) {
    sight = {.settings = true,
             .playback = true,
             .work = bench_.chrome().plays ? Sight::Work::BesideRun : Sight::Work::Alone,
             .logs = sight.logs,
             .dock_open = sight.dock_open,
             .caption = true};
    return;
  }
  if (sight.compares) sight.timeline_height = kLanesHeight;
  // On a phone the logs need the bar's room. The runs' titles name the setting too.
  if (sight.compares && ui.narrow() && lesson_shows_logs()) sight.settings = false;
  if (sight.compares && bench_.is_led())
    sight.story = sight.inspector = sight.properties = false;  // the card tells all
  if (bench_.chrome().shows_game()) {
    sight.game = true;
    sight.caption = false;  // the card tells all
    sight.story = sight.inspector = sight.properties = sight.code = sight.reading = false;
    sight.dock = sight.timeline = sight.settings = false;
    return;
  }
  const bool is_by_hand = is_exercise && frame.lists_moves;
  const bool plays_freely = is_by_hand || (bench_.chrome().can_hide_controls && bench_.chrome().can_edit);
  const bool has_moves = plays_freely && frame.moves != nullptr && !frame.moves->columns.empty();
  sight.suggestions = plays_freely && (!sight.dock_open || (has_moves && !ui.narrow())) &&
                      (guide.has_few_controls || !ui.narrow() || !selection.presenting);
  sight.by_hand = plays_freely && !bench_.chrome().playing &&
                  (selection.shows_moves() || selection.shows_maker() ||
                   (has_moves && frame.waiting.is_by_hand &&
                    frame.moves->made_by(frame.event) == frame.moves->order.size()));
  const bool has_own_title =
      selection.side == Tab::Exercise || (selection.side == Tab::Moves && guide.has_few_controls);
  sight.side_tabs = !has_own_title || selection.violation;
  if (is_by_hand) {
    sight.by_hand = true;
    sight.dock = sight.dock_open;
    sight.side_tabs = selection.side != Tab::Moves || selection.violation;
  }
  if (guide.has_few_controls) hide_unwanted_panels(sight, bench_.chrome(), selection);
  if (guide.is_taken_over && !sight.compares && !(ui.narrow() && sight.dock_open)) sight.suggestions = true;
  bench_.selection().guide.suggests_write = sight.suggestions && !bench_.chrome().card &&
                                            bench_.chrome().playing &&
                                            suggestions_for(frame).next == Suggestions::Next::Write;
  sight.hall = selection.presenting;
  if (!sight.hall) return;
  if (!guide.has_few_controls && (!selection.chosen || selection.subject() == Subject{}) &&
      !selection.shows_decisions() && !selection.shows_answer() && !selection.shows_moves() &&
      !selection.shows_maker())
    sight.inspector = sight.story = sight.properties = sight.code = sight.reading = false;
  // A card needs the room of settings that it is not about.
  if (bench_.chrome().card && access != SettingsAccess::Kind::Named && !sight.compares)
    sight.settings = false;
}

bool LaboratoryPanels::lesson_shows_logs() const {
  return bench_.selection().guide.is_lesson() && bench_.sight().dock && bench_.selection().tab == Tab::Logs;
}

const Frame& LaboratoryPanels::own_frame(const PanelRoom& room) {
  return bench_.shows_preview() ? bench_.source().frame({}) : room.frame;
}

void LaboratoryPanels::top_bar(const PanelRoom& room) {
  draw_top_bar(own_frame(room), room.chrome, room.selection, room.commands, room.ui, room.layout);
}

SettingsRoom LaboratoryPanels::settings_room(const PanelRoom& room) {
  static const std::vector<std::string> kNoneVaried;
  const Chrome& chrome = room.chrome;
  if (const SideBySide* runs = bench_.side_by_side()) {
    const std::array<SideView, 2>& sides = runs->sides().runs;
    return {*sides[1].frame, sides[0].frame, chrome.settings, room.selection, room.commands, room.ui};
  }
  const bool measures = chrome.view == View::Measure;
  return {measures && bench_.is_led() ? views_.task_frame() : own_frame(room),
          nullptr,
          chrome.settings,
          room.selection,
          room.commands,
          room.ui,
          measures                    ? &views_.chart().varied()
          : chrome.view == View::Logs ? &kNoneVaried
                                      : nullptr,
          chrome.other_run && !bench_.is_led() ? &*chrome.other_run : nullptr,
          chrome.view == View::Logs};
}

void LaboratoryPanels::settings(const PanelRoom& room) {
  draw_settings_bar(settings_room(room), room.layout.settings);
}

void LaboratoryPanels::work(const PanelRoom& room) {
  if (room.chrome.view == View::Logs)
    return views_.editor().draw(room.commands, room.ui, room.layout.work, !room.chrome.plays);
  views_.chart().draw(room.selection, room.commands, room.ui, room.layout.work,
                      bench_.activity().task().word());
}

void LaboratoryPanels::run_heading(const PanelRoom& room) {
  Ui& ui = room.ui;
  ui.begin_area(Area::Card);
  fill(ui.list(), room.layout.heading, ink(ui.narrow() ? ui.theme().panel : ui.theme().ground));
  const float height = ui.narrow() ? kTouchTarget : 30;
  Rect row = room.layout.heading.inset(ui.narrow() ? 6 : 10, (room.layout.heading.h - height) / 2);
  const bool is_run = bench_.shows_preview();
  if (is_run) {
    const char* back = room.chrome.view == View::Logs ? "Back to the table" : "Back to the chart";
    if (ui.button(row.cut_right(height), {"run.back", "", back, "Esc", Icon::Close, Button::Style::Ghost}))
      room.commands.steer(cmd::ShowRun{});
    ui.call(back);
    Rect link = row.cut_right(text_width(ui.medium(type::kBody, 0), "Open in Watch") + 20);
    if (link_button(ui, link, "run.open", "Open in Watch")) room.commands.steer(cmd::OpenRun{});
  }
  const std::optional<OtherRun>& other = room.chrome.other_run;
  const std::string_view title = is_run        ? std::string_view(room.frame.scenario_title)
                                 : !other      ? "Your cluster"
                                 : other->is_a ? "Your cluster, B"
                                               : "Your cluster, A";
  const std::string_view story = is_run ? bench_.preview().story() : "Click a result to play its run here.";
  const Pen large = ui.semibold(type::kBody, ui.theme().text);
  const Pen small = ui.regular(type::kSmall, ui.theme().muted);
  row.cut_left(8);
  draw_text(ui.list(), large, {row.x, row.center().y - 8}, fitted(large, title, row.w));
  draw_text(ui.list(), small, {row.x, row.center().y + 10}, fitted(small, story, row.w));
  ui.item("run.title", row, false);
  ui.tooltip(Words(title) + ". " + story);
}

void LaboratoryPanels::stage(const PanelRoom& room) {
  SideBySide* runs = bench_.side_by_side();
  if (runs == nullptr) return PanelSet::stage(room);
  Rect area = room.layout.stage;
  const std::optional<Tab> tab = room.layout.tabs.empty() ? std::nullopt : room.selection.compared;
  if (!tab || !dock_tab(*tab).side)
    return draw_sides(runs->sides(), room.selection, runs->selection(), room.commands, room.ui, area,
                      bench_.has_variant() && !bench_.is_led(), lesson_shows_logs());
  draw_side_choice(runs->sides(), room.commands, room.ui, area.cut_top(kTouchTarget + 8));
  room.ui.begin_area(Area::Dock);
  room.selection.tab = *tab;
  draw_dock({room.frame, room.chrome, room.selection, room.commands, room.ui, area});
}

bool LaboratoryPanels::has_branch_button(const PanelRoom& room) const {
  const bool is_plain = room.selection.guide.basics() || room.chrome.shows_exercise();
  return !bench_.shows_preview() && (!is_plain || room.frame.branches.size() > 1);
}

void LaboratoryPanels::transport(const PanelRoom& room) {
  Rect area = room.layout.transport.inset(8, 0);
  if (room.layout.narrow && has_branch_button(room) && area.w >= 360) {
    draw_branch_button(room.frame, room.selection, room.ui,
                       area.cut_right(kBranchButton).inset(0, (area.h - kTouchTarget) / 2));
    area.cut_right(4);
  }
  draw_transport(room.frame, room.chrome, room.selection, room.commands, room.ui, area);
}

void LaboratoryPanels::timeline(const PanelRoom& room) {
  Rect area = room.layout.timeline;
  if (!room.layout.narrow && !room.layout.transport.empty() && has_branch_button(room)) {
    const Rect end = area.cut_right(kBranchButton + 12);
    draw_tabs_ground(room.ui, end);
    draw_branch_button(room.frame, room.selection, room.ui,
                       {end.x, end.center().y - 15, kBranchButton, 30});
  }
  const SideBySide* runs = bench_.side_by_side();
  if (runs == nullptr) return draw_timeline(room.frame, room.selection, room.commands, room.ui, area);
  draw_lanes(runs->sides(), room.commands, room.ui, area, room.selection.guide.asked);
}

void LaboratoryPanels::tabs(const PanelRoom& room) {
  if (bench_.side_by_side() != nullptr)
    return draw_side_by_side_tabs(room.selection, room.ui, room.layout.tabs);
  PanelSet::tabs(room);
  if (!room.chrome.can_ask || room.layout.narrow) return;
  // Beside the Code tab, the dock may have no room for these. The palette has both.
  constexpr float kWidthForButtons = 600;
  if (room.selection.shows_code() && room.layout.tabs.w < kWidthForButtons) return;
  const Control& ask = control_named("ask");
  Rect row = room.layout.tabs.inset(42, 2);
  const Rect at = row.cut_right(room.ui.button_width(ask.words()));
  if (room.ui.button(at, {"ask", ask.words(), ask.tooltip, ask.key, Icon::None, Button::Style::Ghost}))
    perform(ask, room.frame, room.selection, room.commands);
  if (!room.chrome.can_show(View::Logs) || room.selection.tab != Tab::Logs || room.layout.dock.empty())
    return;
  const Control& edit = control_named("take_logs");
  Rect link = row.cut_right(room.ui.button_width(edit.words()));
  if (link_button(room.ui, link, edit.name, edit.words()))
    perform(edit, room.frame, room.selection, room.commands);
  room.ui.tooltip(edit.tooltip);
}

void LaboratoryPanels::popups(const PanelRoom& room) {
  const auto& [frame, chrome, selection, commands, ui, layout] = room;
  if (selection.open_popup == "share" || ImGui::IsPopupOpen("share")) {
    ShareState& share = selection.share;
    const std::string suggested = replay_to_share(bench_).value_or(ReplayLink()).title;
    if (share.title == std::exchange(share.suggested, suggested)) share.title = suggested;
  }
  draw_top_menus(frame, chrome, selection, commands, ui);
  draw_branch_list(own_frame(room), selection, commands, ui);
  if (chrome.view == View::Measure) views_.chart().draw_popups(selection, commands, ui);
  if (chrome.view == View::Logs) draw_maker_dialog({frame, chrome, selection, commands, ui, {}});
  for (const char* name : {"gallery", "make_set", "palette", "ask_raft", "hand_in", "course"}) {
    if (selection.open_popup == name) catalog_.refresh();
  }
  if (selection.gallery.making.on) catalog_.add_readings();
  draw_setting_popup(settings_room(room));
  draw_all_settings(settings_room(room));
  if (SideBySide* runs = bench_.side_by_side())
    draw_other_menu(runs->sides(), runs->selection(), commands, ui);
  draw_gallery(chrome, selection, commands, ui);
  draw_course(chrome, selection, commands, ui);
  draw_comparison(frame, chrome, selection, ui);
  draw_hand_in(chrome, selection, commands, ui);
  draw_palette(frame, chrome, selection, commands, ui);
  draw_move_menu(frame, selection, commands, ui);
  draw_file_prompt(chrome.file_menu.prompt, selection, commands, ui);
  if (ui.find_region("gallery") != nullptr && catalog_.add_miniature()) bench_.wake();
}

void LaboratoryPanels::welcome(Ui& ui) {
  ClusterScreen& screen = bench_.screen();
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  ui.set_live(bench_.playback().playing());
  Selection& selection = bench_.selection();
  const Layout layout;
  const PanelRoom room{screen.frame(), bench_.chrome(), selection, screen.commands(), ui, layout};
  draw_welcome(room.frame, room.chrome, selection, room.commands, ui, {0, 0, window.x, window.y});
  // WelcomeActivity decides in the next frame whether the pop-up opens here, or in free play.
  if (!is_welcome_dialog(selection.open_popup) && !selection.open_popup.empty())
    selection.wanted_popup = std::exchange(selection.open_popup, {});
  const auto panels = [&] { return std::tuple(selection.tab, selection.side, selection.dock.is_open); };
  const auto before = panels();
  popups(room);
  draw_help(selection, ui, manual_topic(room));
  draw_report(room.chrome, selection, ui);
  // The search has opened a panel, which only free play has.
  if (panels() != before) room.commands.steer(cmd::CardButton::Leave);
  selection.open_popup.clear();
}

void LaboratoryPanels::gallery(Ui& ui) {
  const Chrome& chrome = bench_.chrome();
  Selection& selection = bench_.selection();
  CommandSink& commands = bench_.screen().commands();
  if (!catalog_.is_listed()) catalog_.refresh();
  if (selection.gallery.making.on) catalog_.add_readings();
  if (selection.wanted_popup == "course") selection.open_popup = std::exchange(selection.wanted_popup, {});
  const Rect window{0, 0, ImGui::GetIO().DisplaySize.x, ImGui::GetIO().DisplaySize.y};
  fill(ui.list(), window, ink(ui.theme().ground));
  draw_gallery_cards(chrome, selection, commands, ui,
                     ui.narrow() ? window.inset(8, 8) : window.inset(40, 28));
  if (catalog_.add_miniature()) bench_.wake();
  draw_notice(chrome, ui, window);
  draw_hand_in(chrome, selection, commands, ui);
  draw_report(chrome, selection, ui);
  draw_course(chrome, selection, commands, ui);
  selection.open_popup.clear();
}

}  // namespace raftarium::viz
