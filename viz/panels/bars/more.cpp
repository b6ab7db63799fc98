// The menus of the top bar: File, Share, More, and the views of a narrow window. The palette has all other commands.

#include <algorithm>
#include <array>
#include <span>
#include <vector>

#include "viz/actions/controls.h"
#include "viz/actions/exports.h"
#include "viz/actions/offers.h"
#include "viz/actions/suggestions.h"
#include "viz/panels/dialogs/fields.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

constexpr float kTitleLabel = 22;  // px of height

struct TopMenu {
  const Frame& frame;
  const Chrome& chrome;
  Selection& selection;
  CommandSink& commands;
  Ui& ui;
  std::vector<Control> rows{};
  std::vector<SuggestedFault> faults{};  // above the rows
  std::optional<Offer> resumption{};     // below those
  std::vector<std::size_t> groups{};     // rows that have a line above them

  void add(std::string_view name, const char* label = nullptr) {
    if (!is_offered(control_named(name), chrome)) return;
    rows.push_back(control_named(name));
    if (label != nullptr) rows.back().brief = label;
  }

  void add_files() {
    static constexpr std::array kRecent{"recent.1", "recent.2", "recent.3", "recent.4", "recent.5"};
    const std::vector<FileMenu::Recent>& recent = chrome.file_menu.recent;
    for (const Control& control : file_controls()) {
      const std::string_view name = control.name;
      if (name == "quit") {
        groups.push_back(rows.size());
        for (std::size_t i = 0; i < std::min(recent.size(), kRecent.size()); ++i)
          rows.push_back({kRecent[i], recent[i].name.c_str(), "", recent[i].path.c_str(), "", "",
                          FileCommand{FileCommand::Kind::OpenPath, false, recent[i].path}});
      }
      if (name == "save" || name == "quit") groups.push_back(rows.size());
      rows.push_back(control);
    }
  }

  void add_more() {
    if (ui.find_region("home") == nullptr) add("home");
    if (ui.find_region("course") == nullptr) add("course");
    if (ui.find_region("controls") == nullptr)
      add("controls", selection.all_controls ? "Fewer controls" : nullptr);
    const bool has_suggestions = (ui.narrow() || !chrome.playing) && chrome.can_hide_controls &&
                                 chrome.can_edit && chrome.view == View::Watch && !chrome.card &&
                                 ui.find_region("panel.suggestions") == nullptr;
    if (has_suggestions) rows.push_back({"try", "Try and see …", "", "", "", "", Opens{"try"}});
    if (chrome.file_menu.is_offered && ui.find_region("file") == nullptr)
      rows.push_back({"file", "File …", "", "", "", "", Opens{"file"}});
    if (ui.find_region("ask_raft") == nullptr) add("ask_raft");
    add("palette");
    if (ui.find_region("share") == nullptr && (chrome.can_share || chrome.can_export)) add("sharing");
    if (ui.find_region("branches") == nullptr) add("branches");
    if (!chrome.file_menu.is_offered) add("open");
    if (!has_suggestions) add("ask");
    add("search");
    if (!ui.narrow()) {
      for (const char* name : {"edit.list", "edit.moment"}) add(name);
    }
    const bool lacks_tabs = selection.guide.is_lesson() || chrome.shows_exercise();
    if (lacks_tabs && selection.rulebook.offered && ui.find_region("lesson_rules") == nullptr)
      rows.push_back({"rules_tab", selection.shows_rules() ? "Hide the rules" : "Show the rules", "", "",
                      "", "", ToggleTab{Tab::Rules}});
    if (selection.code.offered && (lacks_tabs || (selection.presenting && !ui.narrow())))
      rows.push_back({"code", selection.shows_code() ? "Hide the code" : "Show the code", "", "", "", "",
                      ToggleTab{Tab::Code}});
    if (!ui.narrow() || selection.presenting)
      add("present", selection.presenting ? "Exit presentation mode" : nullptr);
    if (ui.find_region("help") != nullptr) return add("edit.heading");
    add("theme", ui.theme().dark ? "Light theme" : "Dark theme");
    add("help");
  }

  bool has_replay() const { return chrome.can_share && !selection.share.suggested.empty(); }

  void add_sharing() {
    add("share");
    if (has_replay()) add("moment");
    if (chrome.can_share && chrome.card && chrome.card->can_dare)
      rows.push_back({"dare", "Dare a friend: copy it unsolved", "", "", "", "", cmd::Share{true}});
    add("embed");
    if (chrome.can_share) add("edit.exercise");
    add_export(kExports.front());
    rows.push_back({"exports", "Files and assignments …", "", "", "", "", Opens{"exports"}});
  }

  void add_export(const ExportChoice& choice) {
    if (chrome.can_export && choice.is_of(chrome.view))
      rows.push_back({choice.word, choice.label, "", "", "", "", cmd::Export{choice.word}});
  }

  void add_exports() {
    for (const ExportChoice& choice : std::span(kExports).subspan(1)) add_export(choice);
    if (chrome.can_export) add("edit.save");
    if (chrome.can_share) add("edit.assign");
    add("make_set");
  }

  void add_views() {
    for (const ViewInfo& info : kViews) {
      if (chrome.can_show(info.view)) add(info.control);
    }
    for (const char* name : {"other_run", "keep_a", "keep_b"}) add(name);
  }

  void add_mechanisms() {
    for (const Mechanism& one : kMechanisms) add(one.control);
  }

  void add_suggestions() {
    for (const SuggestedFault& one : suggestions_for(frame).faults) faults.push_back(one);
    if (!chrome.playing && frame.waiting.is_shown && ui.find_region("deliver_next") == nullptr) {
      if (frame.waiting.next)
        for (const char* name : {"deliver_next", "deliver_round", "deliver_all", "drop_all"}) add(name);
      resumption = offer_to_go_on(frame.waiting);
    }
    for (const Mechanism& one : kMechanisms) add(one.control, one.command);
    add("ask");
  }

  void draw_faults(Rect& rest, float row) {
    for (std::size_t i = 0; i < faults.size(); ++i) {
      const SuggestedFault& one = faults[i];
      const bool is_possible = one.obstacle == nullptr;
      if (!ui.button(rest.cut_top(row).inset(4, 1),
                     {i == 0 ? "try.process" : "try.network", one.label, is_possible ? "" : one.obstacle,
                      "", Icon::None, Button::Style::Row, is_possible}))
        continue;
      commands.act(one.command(frame));
      ImGui::CloseCurrentPopup();
    }
    if (!resumption || !ui.button(rest.cut_top(row).inset(4, 1),
                                  {"try." + resumption->name, resumption->label, resumption->tooltip, "",
                                   Icon::None, Button::Style::Row}))
      return;
    commands.act(resumption->command);
    ImGui::CloseCurrentPopup();
  }

  void draw_replay_title(Rect area) {
    const Theme& theme = ui.theme();
    const char* label = "Title of the replay";
    const Rect above = area.cut_top(kTitleLabel);
    draw_text(ui.list(), ui.regular(type::kSmall, theme.muted), {above.x + 6, above.center().y}, label);
    walk_fields(ui);
    const TextField field{"share.title", ui.regular(type::kBody, theme.text), theme.ground, "", false,
                          label};
    if (!keyboard_field(ui, area, field, selection.share.title).entered) return;
    commands.steer(cmd::Share{});
    ImGui::CloseCurrentPopup();
  }

  // Opens below the button of the same name, or below `button`.
  void draw(const char* name, void (TopMenu::*add_rows)(), const char* button = nullptr) {
    const bool asked = selection.open_popup == name;
    if (!asked && !ImGui::IsPopupOpen(name)) return;
    rows.clear();
    faults.clear();
    resumption.reset();
    groups.clear();
    (this->*add_rows)();
    const float row = ui.narrow() ? kTouchRow : 32;
    const float title = add_rows == &TopMenu::add_sharing && has_replay() ? kTitleLabel + row + 8 : 0;
    const Vec2 size{
        270, title + row * static_cast<float>(faults.size() + rows.size() + (resumption ? 1 : 0)) + 10};
    const Rect* from = ui.find_region(button != nullptr ? button : name);
    if (from == nullptr) from = ui.find_region("more");
    Vec2 at = from != nullptr ? Vec2{from->right() - size.x, from->bottom() + 6} : Vec2{};
    if (from != nullptr && (from == ui.find_region("see") || from == ui.find_region("try")))
      at.y = beside_button(*from, size).y;
    if (from != nullptr && from == ui.find_region("file")) at.x = from->x;
    if (!ui.open_popup(name, asked, at, size)) return;
    const Vec2 corner = vec(ImGui::GetCursorScreenPos());
    ImGui::Dummy({1, size.y - 1});  // a low window scrolls
    Rect rest{corner.x, corner.y + 4, ImGui::GetWindowWidth(), size.y};
    if (title > 0) draw_replay_title(rest.cut_top(title).inset(8, 4));
    draw_faults(rest, row);
    for (const std::size_t first : groups) {
      const float y = rest.y + row * static_cast<float>(first);
      line(ui.list(), {rest.x + 4, y}, {rest.right() - 4, y}, ink(ui.theme().line));
    }
    for (const Control& control : rows) {
      // In presentation mode, B blanks the screen.
      const char* key = selection.presenting && std::string_view(control.key) == "B" ? "" : control.key;
      const Words region = Words(name) + "." + control.name;
      if (ui.has_focus(region)) end_writing();
      if (!ui.button(rest.cut_top(row).inset(4, 1),
                     {region, control.words(), control.tooltip, key, Icon::None, Button::Style::Row}))
        continue;
      perform(control, frame, selection, commands);
      ImGui::CloseCurrentPopup();
    }
    ui.close_popup();
  }
};

}  // namespace

void draw_top_menus(const Frame& frame, const Chrome& chrome, Selection& selection, CommandSink& commands,
                    Ui& ui) {
  TopMenu menu{frame, chrome, selection, commands, ui};
  menu.draw("file", &TopMenu::add_files);
  menu.draw("more", &TopMenu::add_more);
  menu.draw("share", &TopMenu::add_sharing);
  menu.draw("exports", &TopMenu::add_exports, "share");
  menu.draw("see", &TopMenu::add_mechanisms);
  menu.draw("try", &TopMenu::add_suggestions);
  menu.draw("views", &TopMenu::add_views);
}

Vec2 beside_button(const Rect& button, Vec2 size) {
  const bool is_low = button.center().y > ImGui::GetIO().DisplaySize.y / 2;
  return {button.x, is_low ? button.y - size.y - 6 : button.bottom() + 6};
}

}  // namespace raftarium::viz
