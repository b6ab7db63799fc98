// All settings: every field of a scenario's cluster, from lab::setting_infos(), with presets and a filter.

#include <algorithm>

#include "base/text.h"
#include "lab/scenario/bug_labels.h"
#include "lab/scenario/sites.h"
#include "search/search.h"
#include "viz/actions/controls.h"
#include "viz/frame/find.h"
#include "viz/panels/settings/settings_parts.h"

namespace raftarium::viz {
namespace {

// A column that scrolls, filled from the top.
struct SettingsColumn {
  float x = 0;
  float y = 0;
  float width = 0;
  float row = 0;  // the height of a control

  Rect next(float height, float gap = 0) {
    const Rect taken{x, y, width, height};
    y += height + gap;
    return taken;
  }
};

void draw_note(Ui& ui, SettingsColumn& column, std::string_view text, Rgb color, float width) {
  column.y += draw_wrapped(ui.list(), ui.regular(type::kSmall, color), {column.x, column.y}, width, text);
}

void draw_group_heading(Ui& ui, SettingsColumn& column, std::string_view heading) {
  const Rect row = column.next(38);
  ui.read(heading, Listed::Role::Heading);
  draw_text(ui.list(), ui.semibold(type::kLarge, ui.theme().text), {row.x, row.bottom() - 14}, heading);
}

void draw_presets(const SettingsRoom& room, SettingsColumn& column) {
  Ui& ui = room.ui;
  const std::vector<lab::Preset>& presets = lab::presets();
  constexpr float kGap = 6;
  Rect row = column.next(column.row, kGap);
  float spare = row.w + kGap;
  for (const lab::Preset& preset : presets) spare -= ui.button_width(preset.label) + kGap;
  std::string_view note = "Presets use the timers of real systems.";
  for (const lab::Preset& preset : presets) {
    const bool is_used = lab::follows(*room.frame.cluster, preset);
    if (is_used) note = preset.note;
    const Rect at =
        row.cut_left(ui.button_width(preset.label) + spare / static_cast<float>(presets.size()));
    row.cut_left(kGap);
    if (choice_button(ui, at, Words("settings.preset.") + preset.name, preset.label, preset.note, is_used))
      submit_settings(room, "preset", std::string("preset=") + preset.name);
  }
  const SettingsView& view = room.selection.settings;
  const bool is_refused = view.error_of == "preset";
  draw_note(ui, column, is_refused ? view.error : note, is_refused ? ui.theme().bad : ui.theme().muted,
            column.width);
}

// Whether a change replays the run or restarts servers, and which servers it is for.
void draw_scope(const SettingsRoom& room, SettingsColumn& column) {
  Ui& ui = room.ui;
  SettingsView& view = room.selection.settings;
  const Rect row = column.next(column.row, 6);
  const bool has_one_run = room.varied == nullptr;
  if (has_one_run && choice_button(ui, share_of(row, 0, 3), "settings.replay", "From the start",
                                   "A change replays the same actions on a new branch.", !view.from_now_on))
    view.from_now_on = false;
  if (has_one_run &&
      choice_button(ui, share_of(row, 1, 3), "settings.from_now_on", "From now on",
                    "A change restarts the servers one by one, as an operator would.", view.from_now_on))
    view.from_now_on = true;
  const std::size_t members = room.frame.cluster->members;
  if (view.server.value() > members) view.server = raft::kNone;
  const Words whose =
      view.server == raft::kNone ? Words("For all servers") : "For " + server_name(room.frame, view.server);
  if (choice_button(ui, has_one_run ? share_of(row, 2, 3) : row, "settings.server", whose,
                    "Press to choose the next server.", view.server != raft::kNone))
    view.server = raft::NodeId((view.server.value() + 1) % (members + 1));
}

void draw_bug_switches(const SettingsRoom& room, const lab::SettingInfo& info, SettingsColumn& column) {
  Ui& ui = room.ui;
  const raft::Bugs& bugs = room.frame.cluster->bugs;
  const Pen pen = ui.regular(ui.narrow() ? type::kSmall : type::kBody, ui.theme().text);
  for (std::size_t i = 0; i < info.choices.size(); ++i) {
    const Rect row = column.next(column.row, 2);
    const auto bug = static_cast<raft::Bug>(i);
    const char* label = lab::bug_label(bug);
    const bool pressed =
        switch_item(ui, row, Words("setting.bugs.") + info.choices[i], label, bugs.contains(bug));
    ui.tooltip("Its name in scenarios and on the command line.", info.choices[i]);
    draw_text(ui.list(), pen, {row.x + 8, row.center().y}, fitted(pen, label, row.w - kSwitchSize.x - 20));
    if (pressed) submit_settings(room, info.name, bug_toggled(bugs, bug));
  }
}

const sim::WorldConfig& usual_for(const lab::SettingInfo& info, const sim::WorldConfig& cluster) {
  return lab::goes_with_dialect(info) ? lab::default_of_dialect(cluster) : lab::default_cluster();
}

// "Default: on. S2: off."
std::string values_in_words(const sim::WorldConfig& cluster, const lab::SettingInfo& info) {
  std::string words = " Default: " + lab::setting_text(usual_for(info, cluster), info.name) + '.';
  for (raft::NodeId server(1); server.value() <= cluster.own.size(); ++server) {
    const std::string own = lab::setting_text(cluster, info.name, server);
    if (own != lab::setting_text(cluster, info.name))
      words += base::text(' ', cluster.names.of(server), ": ", own, '.');
  }
  return words;
}

void draw_setting_row(const SettingsRoom& room, const lab::SettingInfo& info, SettingsColumn& column) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const sim::WorldConfig& cluster = *room.frame.cluster;
  const bool is_list = info.kind == lab::SettingInfo::Kind::Words;
  line(ui.list(), {column.x, column.y}, {column.x + column.width, column.y}, ink(theme.line));
  const float top = column.y += 6;
  const bool is_long = info.kind == lab::SettingInfo::Kind::Sites ||
                       info.kind == lab::SettingInfo::Kind::Rule;  // its field gets a line of its own
  const float control = is_list || is_long ? 0.0F : ui.narrow() ? 120.0F : 150.0F;
  const float width = column.width - control - 10;
  const bool is_default = lab::setting_text(cluster, info.name, room.selection.settings.server) ==
                          lab::setting_text(usual_for(info, cluster), info.name);
  draw_text(ui.list(), ui.medium(type::kBody, is_default ? theme.text : theme.accent), {column.x, top + 9},
            info.label);
  column.y += 19;
  draw_note(ui, column, std::string(info.help) + values_in_words(cluster, info), theme.muted, width);
  column.y = std::max(column.y, top + column.row);
  if (is_long) column.y += 4;
  if (!is_list)
    draw_setting_control(room, info,
                         is_long ? column.next(column.row, 2)
                                 : Rect{column.x + column.width - control, top, control, column.row});
  if (const SettingRemark remark = remark_on(room, info); !remark.text.empty()) {
    const float from = column.y;
    draw_note(ui, column, remark.text, remark.color, column.width);
    ui.region(Words("setting.remark.") + info.name, {column.x, from, column.width, column.y - from});
  }
  column.y += 6;
  if (is_list) draw_bug_switches(room, info, column);
  if (info.name == lab::kSitesField)
    column.y += draw_region_choices(room, {column.x, column.y, column.width, column.row});
}

bool passes_filter(const lab::SettingInfo& info, const std::string& filter) {
  return filter.empty() ||
         search::has_typed_words(
             base::text(info.label, ' ', info.name, ' ', info.words, ' ', info.group, " settings"), filter);
}

void draw_setting_rows(const SettingsRoom& room, SettingsColumn& column) {
  const SettingsView& view = room.selection.settings;
  std::string_view group;
  for (const lab::SettingInfo& info : lab::setting_infos()) {
    const bool is_possible = info.per_server || (view.server == raft::kNone &&
                                                 (!view.from_now_on || info.group == lab::kNetworkGroup));
    if (!is_possible || !passes_filter(info, view.filter)) continue;
    if (info.group != group) draw_group_heading(room.ui, column, group = info.group);
    draw_setting_row(room, info, column);
  }
  if (group.empty())
    draw_note(room.ui, column, "No matching settings", room.ui.theme().muted, column.width);
}

// Returns true if the pop-up should close.
bool draw_cluster_buttons(const SettingsRoom& room, SettingsColumn& column) {
  Ui& ui = room.ui;
  const Rect first = column.next(column.row, 8);
  const Control& control = control_named("new_cluster");
  const bool begins = ui.button(first, {"settings.new_cluster", control.words(), control.tooltip, ""});
  if (begins) perform(control, room.frame, room.selection, room.commands);
  return draw_membership_buttons(room, column.next(column.row, 8)) || begins;
}

}  // namespace

void draw_all_settings(const SettingsRoom& whole) {
  const bool asked =
      whole.selection.open_popup == "settings" && whole.access.kind == SettingsAccess::Kind::All;
  SettingsView& view = whole.selection.settings;
  Ui& ui = whole.ui;
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  // At the right edge, so that the stage shows each change.
  const Vec2 size{std::min(540.0F, window.x - 16), window.y - (ui.narrow() ? 16.0F : 104.0F)};
  if (asked) view = {.filter = view.filter, .from_now_on = view.opens_from_now_on};
  if (!ui.open_popup("settings", asked, {window.x - size.x - 8, window.y - size.y - 8}, size)) return;
  // Changes from now on begin with the settings of this moment.
  Frame present;
  present.cluster = whole.frame.running_cluster ? whole.frame.running_cluster : whole.frame.cluster;
  present.names = whole.frame.names;
  const SettingsRoom room{view.from_now_on ? present : whole.frame,
                          whole.other,
                          whole.access,
                          whole.selection,
                          whole.commands,
                          ui,
                          whole.varied};
  const Vec2 corner = vec(ImGui::GetCursorScreenPos());
  Rect rest = Rect{corner.x, corner.y, size.x, size.y}.inset(0, 10);
  const float row = ui.narrow() ? kTouchTarget : 30;
  walk_fields(ui);
  Rect head = rest.cut_top(row).inset(16, 0);
  const Rect close = head.cut_right(row);
  const Pen title = ui.semibold(type::kLarge, ui.theme().text);
  const char* heading = room.other != nullptr ? "Settings of B" : "All settings";
  draw_text(ui.list(), title, {head.x, head.center().y}, heading);
  head.cut_left(text_width(title, heading) + 16);
  head.cut_right(8);
  const Written filter = keyboard_field(
      ui, head,
      {"settings.filter", ui.regular(type::kBody, ui.theme().text), ui.theme().ground, "Find a setting"},
      view.filter);
  if (filter.active && !filter.begun && !ui.focus().empty() && !ui.has_focus("settings.filter"))
    end_writing();
  bool closes =
      ui.button(close, {"settings.close", "", "Close.", "Esc", Icon::Close, Button::Style::Ghost});
  ui.call("Close");
  rest.cut_top(8);
  ImGui::SetCursorScreenPos(im(rest.min()));
  ImGui::BeginChild("rows", {rest.w, rest.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  SettingsColumn column{origin.x + 16, origin.y + 4, rest.w - 38, row};
  if (view.filter.empty() && room.varied == nullptr) closes = draw_cluster_buttons(room, column) || closes;
  draw_scope(room, column);
  if (view.filter.empty() && view.server == raft::kNone) {
    draw_group_heading(ui, column, "Presets");
    draw_presets(room, column);
  }
  draw_setting_rows(room, column);
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, column.y - origin.y + 8});
  fade_scrolled(rest, ui.theme().raised);
  ImGui::EndChild();
  if (closes) ImGui::CloseCurrentPopup();
  ui.close_popup();
}

}  // namespace raftarium::viz
