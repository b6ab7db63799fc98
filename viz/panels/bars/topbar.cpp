// The top bar of every view: the open scenario, the four views, Undo and Redo, and the menus.

#include <algorithm>
#include <cmath>

#include "classroom/answers/handbook.h"
#include "viz/actions/answer_card.h"
#include "viz/actions/controls.h"
#include "viz/drawing/text.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

constexpr float kViewsWidth = 352;
constexpr float kPickerPadding = 36;  // px beside the title, with the chevron
constexpr float kTransportWidth = 264;

Words place_in_course(const AnswerCard& card, const Chrome& chrome, bool is_brief) {
  const auto among = [](const auto& all, const auto& one) {
    return digits(static_cast<std::size_t>(&one - all.data()) + 1) + " of " + digits(all.size());
  };
  if (card.demonstration) return card.demonstration->mechanism->label;
  if (card.reading != nullptr && card.chapter != &classroom::invent_raft()) {
    const auto& all = card.reading->answers;
    const auto is_open = [&](const classroom::AnswerPlace& one) { return one.answer == card.answer; };
    const Words place = among(all, *std::find_if(all.begin(), all.end(), is_open));
    // A round has no panel that shows its question.
    if (!is_brief && card.answer->run && card.answer->run->is_round())
      return place + ": " + card.answer->question;
    return all.size() == 1 ? Words(card.reading->title)
           : is_brief      ? place
                           : Words(card.reading->title) + "  ·  " + place;
  }
  if (card.chapter == &classroom::invent_raft() ||
      (chrome.follows_path &&
       classroom::is_on_first_path({classroom::CourseItem::Kind::Answer, card.answer->id}))) {
    const std::string round = classroom::place_of_round(*card.chapter, *card.answer);
    const std::string& story = classroom::invent_raft().title;
    if (is_brief) return Words(round.empty() ? story : round);
    return Words(story) + "  ·  " + (round.empty() ? "" : round + ": ") + card.heading(chrome.followed);
  }
  if (classroom::is_in_handbook(*card.chapter))
    return is_brief ? Words("Handbook") : Words("Handbook  ·  ") + card.chapter->title;
  const Words number = digits(static_cast<std::size_t>(card.chapter - classroom::chapters().data()) + 1);
  return is_brief
             ? "Chapter " + number
             : number + "  " + card.chapter->title + "  ·  " + among(card.chapter->answers, *card.answer);
}

struct TopBar {
  const Frame& frame;
  const Chrome& chrome;
  Selection& selection;
  CommandSink& commands;
  Ui& ui;
  Rect row;
  float width;  // of the window

  // Takes a button from the right end of the row. It shows its icon if it has no label.
  bool press(const Button& button, std::string_view name) {
    const bool pressed =
        ui.button(row.cut_right(button.label.empty() ? row.h : ui.button_width(button.label)), button);
    ui.call(name);
    row.cut_right(ui.narrow() ? 0 : 6);
    return pressed;
  }

  void offer(std::string_view name, Icon icon, bool in_words, bool enabled = true,
             const char* tip = nullptr) {
    const Control& control = control_named(name);
    const auto style = in_words ? Button::Style::Plain : Button::Style::Ghost;
    const Words region = Words(name == "undo" || name == "redo" ? "transport." : "") + name;
    if (press({region, in_words ? control.words() : "", tip != nullptr ? tip : control.tooltip, control.key,
               icon, style, enabled},
              control.label))
      perform(control, frame, selection, commands);
  }

  // A phone has all but Undo, Redo and the search under "More".
  void draw_buttons() {
    const bool in_words = width >= 1100;
    const auto style = ui.narrow() ? Button::Style::Ghost : Button::Style::Plain;
    if (press({"more", "", text::kMore, "", Icon::More, style}, "More")) selection.open_popup = "more";
    if (width >= 600 && (chrome.can_share || chrome.can_export) &&
        press({"share", in_words ? "Share" : "", "Links, files and images.", "", Icon::Share, style},
              "Share"))
      selection.open_popup = "share";
    const bool has_few = selection.guide.has_few_controls;
    const bool has_switch = chrome.can_hide_controls && width >= (has_few ? 700 : 1100);
    if (has_switch) draw_controls_switch();
    // A lesson usually has no side panel, and so no tabs for the rules and the code. The other buttons make room.
    const bool has_tabs = in_words && selection.guide.is_lesson() && is_about_runs(chrome.view);
    // A phone has no room for both, and seldom anything to redo.
    const bool has_redo = (width >= 600 && !has_few) || chrome.can_redo;
    if (width >= 600 || !has_redo) {
      if (draw_ask_button(ui, row.cut_right(in_words && !has_tabs ? kAskButtonWidth : row.h), "ask_raft"))
        selection.open_popup = "ask_raft";
      row.cut_right(ui.narrow() ? 0 : 6);
    }
    // They come last, so that no other button moves when they appear. Undo keeps its place when Redo joins it.
    const bool spells = in_words && !has_tabs && (has_few || !has_switch || width >= 1400);
    const bool is_redo_right = !has_few || width < 600;  // on a phone, in the place of the search
    if (has_redo && is_redo_right) offer("redo", Icon::Redo, spells, chrome.can_redo);
    if (!has_few || chrome.can_undo || chrome.can_redo) offer("undo", Icon::Undo, spells, chrome.can_undo);
    if (has_redo && !is_redo_right) offer("redo", Icon::Redo, spells);
    // The last step of the tour needs the room for the views.
    if (has_tabs && !chrome.can_show(View::Logs)) {
      toggle("lesson_code", Tab::Code, "Show or hide the source code behind the latest decision.");
      toggle("lesson_rules", Tab::Rules, "Show or hide the rules of Raft, with their values.");
    }
    if (width < 600 || has_few) return;
    offer("theme", Icon::Theme, false, true, ui.theme().dark ? text::kToLight : text::kToDark);
    offer("help", Icon::Help, false);
  }

  void draw_controls_switch() {
    const Control& control = control_named("controls");
    if (press({control.name, control.words(), control.tooltip, ""}, control.words()))
      perform(control, frame, selection, commands);
    ui.listed().on = selection.all_controls;
    if (selection.all_controls)
      outline(ui.list(), *ui.find_region(control.name), ink(ui.theme().accent), kCorner, 1.5F);
  }

  void draw_logo(bool has_name) {
    const Control& home = control_named("home");
    const Rect at = row.cut_left(has_name ? 126.0F : ui.narrow() ? kTouchTarget : 34.0F);
    const Item it = ui.item(home.name, at);
    ui.call(home.words());
    if (it.hovered) fill(ui.list(), at, ink(ui.theme().hover), kCorner);
    draw_mark(ui, {at.x + 15, at.center().y}, 13);
    if (has_name)
      draw_text(ui.list(), ui.semibold(type::kLarge, ui.theme().text), {at.x + 36, at.center().y},
                "Raftarium");
    ui.tooltip(home.tooltip);
    if (it.focused) ui.ring(at);
    if (it.clicked) perform(home, frame, selection, commands);
  }

  void draw_course_link() {
    if (link_button(ui, row, "course", "Course")) selection.open_popup = "course";
  }

  // A lesson's or an exercise's name opens the gallery, which shows the assignment if there is one.
  void draw_task_name() {
    const Theme& theme = ui.theme();
    const Card& card = *chrome.card;
    const bool is_lecture = chrome.set && selection.presenting && !chrome.has_points(*chrome.set);
    Words name(is_lecture                ? "Lecture"
               : chrome.set              ? text::kAssignment
               : chrome.shows_exercise() ? "Exercise"
                                         : "");
    if (name.empty() || !ui.narrow())
      name += Words(name.empty() ? "" : "  ›  ") + (chrome.shows_exercise() ? card.title
                                                    : chrome.shows_game()   ? frame.scenario_title
                                                                            : card.part_of);
    const Pen pen = ui.regular(type::kBody, chrome.set ? theme.accent : theme.muted);
    const Rect at = row.cut_left(std::min(row.w, std::max(text_width(pen, name) + 18, kTouchTarget)));
    const Item it = ui.item("scenarios", at);
    ui.call(name);
    if (it.hovered) fill(ui.list(), at, ink(theme.hover), kCorner);
    draw_text(ui.list(), pen, {at.x + 8, at.center().y}, fitted(pen, name, at.w - 16));
    ui.tooltip(chrome.set ? text::kSetHint : text::kScenario);
    if (it.clicked) selection.open_popup = "gallery";
  }

  // Answers, lessons and exercises have only the ways out, and Undo once the user has acted. `has_exit`: the card has
  // no button to leave.
  void draw_calm(bool has_exit) {
    const Theme& theme = ui.theme();
    const AnswerCard* card = selection.guide.is_answer() ? selection.answer.get() : nullptr;
    if (press({"more", "", text::kMore, "", Icon::More, Button::Style::Ghost}, "More"))
      selection.open_popup = "more";
    const std::string& leave = chrome.card->leave;
    if (card != nullptr && card->demonstration) {
      const char* label = "Back to your cluster";
      if (press({"answer.return", width < 700 ? "Your cluster" : label, "", ""}, label))
        commands.steer(card->demonstration->back);
    } else if (card != nullptr) {
      const char* label = "Open in the laboratory";
      if (press({"answer.laboratory", width < 700 ? "Laboratory" : label,
                 "All controls, at the same moment.", ""},
                label))
        commands.steer(cmd::OpenLaboratory{});
      if (ui.narrow()) row.cut_right(4);
    } else if (has_exit && !leave.empty() &&
               press({"card.leave", leave, leave == text::kLeaveLesson ? text::kLeaveLessonTip : "", ""},
                     leave)) {
      commands.steer(cmd::CardButton::Leave);
    }
    if (!selection.presenting &&
        draw_ask_button(ui, row.cut_right(ui.narrow() ? row.h : kAskButtonWidth), "ask_raft"))
      selection.open_popup = "ask_raft";
    if (card == nullptr && (chrome.can_undo || chrome.can_redo)) {
      row.cut_right(ui.narrow() ? 0 : 6);
      if (!ui.narrow()) offer("redo", Icon::Redo, false, chrome.can_redo);
      offer("undo", Icon::Undo, false, chrome.can_undo);
      if (ui.narrow() && chrome.can_redo) offer("redo", Icon::Redo, false);
    }
    draw_course_link();
    const Pen pen = ui.regular(type::kBody, theme.muted);
    if (!ui.narrow()) draw_text(ui.list(), pen, row.cut_left(6).center(), "›", Align::Center);
    if (card == nullptr || (chrome.set && card->reading != nullptr)) return draw_task_name();
    const Words place = place_in_course(*card, chrome, ui.narrow());
    ui.region("answer.place", row);
    draw_text(ui.list(), pen, {row.x + 8, row.center().y}, fitted(pen, place, row.w - 10));
  }

  void toggle(const char* name, Tab tab, const char* tip) {
    const bool is_open = selection.side == tab;
    const char* label = dock_tab(tab).label;
    if (press({name, label, tip, "", Icon::None, is_open ? Button::Style::Primary : Button::Style::Plain},
              label))
      selection.toggle(tab);
    ui.listed().on = is_open;
  }

  void draw_views(Rect area) {
    const Theme& theme = ui.theme();
    fill(ui.list(), area, ink(theme.ground), kCorner + 2);
    outline(ui.list(), area, ink(theme.line), kCorner + 2);
    area = area.inset(3, 3);
    const float each = area.w / static_cast<float>(kViews.size());
    for (const ViewInfo& info : kViews) {
      const Control& control = control_named(info.control);
      const char* closed = chrome.closed_views.at(static_cast<std::size_t>(info.view));
      const bool is_shown = info.view == chrome.view;
      const Rect at = area.cut_left(each);
      const Item it = ui.item(Words("view.") + info.name, at);
      ui.call(control.words(), is_shown);
      ui.listed().disabled = closed != nullptr;
      if (is_shown || (it.hovered && closed == nullptr)) fill(ui.list(), at, ink(theme.hover), kCorner);
      if (is_shown) outline(ui.list(), at, ink(theme.line), kCorner);
      const Pen pen = is_shown ? ui.semibold(type::kBody, theme.text)
                               : ui.medium(type::kBody, theme.muted, closed != nullptr ? 0.5F : 1.0F);
      draw_text(ui.list(), pen, at.center(), control.words(), Align::Center);
      ui.tooltip(closed != nullptr ? closed : control.tooltip);
      if (it.focused) ui.ring(at);
      if (it.clicked) commands.steer(cmd::ShowView{info.view});
    }
  }

  // The views are in the middle, or else in a list.
  void draw_middle(bool has_transport) {
    if (has_transport)
      draw_transport(frame, chrome, selection, commands, ui, row.cut_right(kTransportWidth + 12));
    if (selection.guide.has_few_controls) return;
    const bool is_led = chrome.card && !chrome.can_show(View::Logs);
    if (is_led && (selection.guide.plain || ui.narrow()) && chrome.view == View::Watch) return;
    // A lesson's title matters more than the views.
    const float title = text_width(ui.medium(type::kBody, ui.theme().text), frame.scenario_title);
    const float reserved = chrome.card && has_transport ? std::max(180.0F, title + 62) : 180;
    if (!ui.narrow() && row.w >= kViewsWidth + reserved) {
      const float x = std::clamp((width - kViewsWidth) / 2, row.x + 168, row.right() - kViewsWidth - 12);
      const Rect room = row.cut_right(row.right() - x + 12);
      return draw_views({x, room.y - 1, kViewsWidth, room.h + 2});
    }
    const char* shown = control_named(view_info(chrome.view).control).words();
    const float picker = std::ceil(text_width(ui.medium(type::kBody, 0), shown)) + kPickerPadding + 1;
    // A phone shows the title on two lines.
    if (chrome.card && row.w < title / (ui.narrow() ? 2.0F : 1.0F) + picker + 40) return;
    if (draw_picker(ui, row.cut_right(picker), "views", shown, "", "Choose a view."))
      selection.open_popup = "views";
    ui.call(Words("View: ") + shown);
    row.cut_right(4);
  }
};

}  // namespace

bool draw_picker(Ui& ui, const Rect& area, std::string_view name, std::string_view title,
                 std::string_view detail, std::string_view tip, Icon icon) {
  const Theme& t = ui.theme();
  const Item it = ui.item(name, area);
  ui.call(title);
  fill(ui.list(), area, ink(it.hovered ? t.hover : t.raised), kCorner);
  outline(ui.list(), area, ink(t.line), kCorner);
  const float y = area.center().y;
  float room = area.w - kPickerPadding;
  float x = area.x + 12;
  if (icon != Icon::None) {
    draw_icon(ui.list(), icon, {x + 5, y}, 6, ink(t.muted));
    x += 18;
    room -= 18;
  }
  const Pen pen = ui.medium(type::kBody, t.text);
  const Pen small = ui.regular(type::kSmall, t.muted);
  const float detail_width = detail.empty() ? 0 : text_width(small, detail) + 12;
  const Words shown = fitted(pen, title, room);
  if (area.h >= kTouchTarget && text_width(pen, title) > room) {
    const Pen tight = ui.medium(type::kSmall, t.text);
    const Words lines = fitted_lines(tight, title, room, 2);
    draw_wrapped(ui.list(), tight, {x, y - wrapped_height(tight, room, lines) / 2}, room, lines);
  } else {
    draw_text(ui.list(), pen, {x, y}, shown);
  }
  room -= text_width(pen, shown);
  if (detail_width > 0 && room >= detail_width) {
    draw_text(ui.list(), small, {x + 12 + text_width(pen, shown), y + 0.5F}, detail);
  }
  draw_icon(ui.list(), Icon::Chevron, {area.right() - 14, y}, 6, ink(t.muted));
  ui.tooltip(tip);
  return it.clicked;
}

// The logo is the leader of term 1.
void draw_mark(Ui& ui, Vec2 at, float r) {
  polygon(ui.list(), hexagon(at, r), ink(term_fill(raft::Term(1))), 0, 0);
  draw_text(ui.list(), ui.semibold(type::kSmall, kOnTerm), at, "R", Align::Center);
}

void draw_top_bar_ground(Ui& ui, const Rect& bar) {
  fill(ui.list(), bar, ink(ui.theme().panel));
  line(ui.list(), {bar.x, bar.bottom() - 0.5F}, {bar.right(), bar.bottom() - 0.5F}, ink(ui.theme().line));
}

void draw_top_bar(const Frame& frame, const Chrome& chrome, Selection& selection, CommandSink& commands,
                  Ui& ui, const Layout& layout) {
  const Rect& area = layout.top_bar;
  draw_top_bar_ground(ui, area);
  const Rect row = area.inset(layout.narrow ? 6 : 12, (area.h - (layout.narrow ? kTouchTarget : 30)) / 2);
  TopBar bar{frame, chrome, selection, commands, ui, row, area.w};
  // The window's title bar has the program's name and icon, so File takes their place.
  const bool has_file = chrome.file_menu.is_offered && area.w >= 600;
  if (area.w >= (has_file ? 1200.0F : 600.0F)) bar.draw_logo(area.w >= 1200 && !has_file);
  if (has_file) {
    if (ui.button(bar.row.cut_left(44), {"file", "File", "", "", Icon::None, Button::Style::Ghost}))
      selection.open_popup = "file";
    bar.row.cut_left(6);
  }
  const Guidance& guide = selection.guide;
  const bool is_task =
      (guide.is_lesson() || chrome.shows_exercise() || chrome.shows_game()) && !selection.presenting;
  // The last step of the tour introduces the views.
  if (chrome.card &&
      (guide.is_calm() ? !chrome.can_show(View::Logs) : is_task && is_about_runs(chrome.view)))
    return bar.draw_calm(!layout.step_bar.empty());
  if (area.w >= 380) bar.draw_course_link();  // otherwise it is under More
  bar.draw_buttons();
  bar.draw_middle(!layout.narrow && chrome.plays && layout.transport.empty() && layout.step_bar.empty());
  const Words count = digits(frame.members.size()) + (frame.members.size() == 1 ? " server" : " servers");
  const Words detail = selection.guide.basics() ? count : count + ", seed " + digits(frame.seed);
  if (draw_picker(ui,
                  bar.row.cut_left(std::min(bar.row.w, selection.guide.has_few_controls ? 340.0F : 420.0F)),
                  "scenarios", frame.scenario_title, detail, text::kScenario))
    selection.open_popup = "gallery";
}

}  // namespace raftarium::viz
