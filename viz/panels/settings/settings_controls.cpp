// The control of one setting, and the pop-up in which a chip of the bar shows it.

#include <algorithm>
#include <array>
#include <cmath>
#include <span>

#include "base/duration.h"
#include "base/text.h"
#include "lab/scenario/sites.h"
#include "viz/panels/settings/settings_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kSettingPopupWidth = 320;

// The stops of sliders: microseconds, or per million.
constexpr std::array<std::int64_t, 16> kTimeoutStops{
    10'000,  15'000,  20'000,  30'000,  50'000,    75'000,    100'000,   150'000,
    200'000, 300'000, 500'000, 750'000, 1'000'000, 2'000'000, 5'000'000, 10'000'000};
constexpr std::array<std::int64_t, 16> kTimeStops{100,     500,     1'000,   2'000,    5'000,  10'000,
                                                  15'000,  23'000,  35'000,  50'000,   75'000, 100'000,
                                                  150'000, 250'000, 500'000, 1'000'000};
constexpr std::array<std::int64_t, 12> kChanceStops{0,       1'000,   5'000,   10'000,  20'000,  50'000,
                                                    100'000, 200'000, 300'000, 500'000, 750'000, 1'000'000};
constexpr std::array<std::int64_t, 15> kSizeStops{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15};
static_assert(kSizeStops.size() == sim::kMaxMembers);

std::span<const std::int64_t> stops_of(const lab::SettingInfo& info) {
  if (info.name == "members") return kSizeStops;
  if (info.kind == lab::SettingInfo::Kind::TimeRange) return kTimeoutStops;
  if (info.kind == lab::SettingInfo::Kind::Time) return kTimeStops;
  if (info.kind == lab::SettingInfo::Kind::Chance) return kChanceStops;
  return {};
}

std::int64_t slid_value_of(const lab::SettingInfo& info, const sim::WorldConfig& cluster) {
  if (info.kind == lab::SettingInfo::Kind::TimeRange) return cluster.shortest_election_us();
  if (info.field != nullptr) return info.field->get(cluster);
  const auto time_us = base::parse_duration(lab::setting_value(cluster, info.name));
  return time_us ? *time_us : 0;
}

// The heartbeat follows the election timeout at about a third, or short timeouts would be refused.
std::string change_to_stop(const lab::SettingInfo& info, std::int64_t stop) {
  if (info.kind == lab::SettingInfo::Kind::Time) return info.name + '=' + base::format_duration(stop);
  if (info.kind != lab::SettingInfo::Kind::TimeRange) return base::text(info.name, '=', stop);
  const std::int64_t round_us = stop >= 100'000 ? 10'000 : 1000;
  return info.name + '=' + base::format_duration(stop) +
         "\nheartbeat=" + base::format_duration(stop / 3 / round_us * round_us);
}

void draw_setting_slider(const SettingsRoom& room, const lab::SettingInfo& info, const Rect& area) {
  const std::span<const std::int64_t> stops = stops_of(info);
  const std::int64_t value = slid_value_of(info, *room.frame.cluster);
  const auto below = static_cast<std::size_t>(std::ranges::lower_bound(stops, value) - stops.begin());
  const std::size_t above = below < stops.size() && stops[below] == value ? below + 1 : below;
  const Slid slid = step_slider(room.ui, "setting", area, {below, above, stops.size()});
  if (slid.to) submit_settings(room, info.name, change_to_stop(info, stops[*slid.to]));
}

}  // namespace

// Enter or leaving the field submits the text. A refused text stays, so that it can be corrected.
void draw_setting_field(const SettingsRoom& room, std::string_view of, std::string_view label,
                        const std::string& shown, const std::string& change, const Rect& area) {
  Ui& ui = room.ui;
  SettingsView& view = room.selection.settings;
  const Words name = Words("setting.") + of;
  const std::string before = view.draft_of == of ? view.draft : shown;
  std::string text = before;
  const Written written = keyboard_field(
      ui, area, {name, ui.medium(type::kBody, ui.theme().text), ui.theme().ground, "", false, label}, text);
  if (text != before) {
    view.draft_of = of;
    view.draft = text;
  }
  if (written.active && !written.begun && !ui.focus().empty() && !ui.has_focus(name)) end_writing();
  if (view.error_of == of) outline(ui.list(), area, ink(ui.theme().bad), kCorner, 1.5F);
  if (!(written.entered || written.left) || view.draft_of != of) return;
  if (text == shown) view.error_of.clear();
  if (text == shown || submit_settings(room, of, completed_change(room, change + text)))
    view.draft_of.clear();
}

Rect share_of(const Rect& row, std::size_t at, std::size_t count) {
  constexpr float kGap = 6;
  const float step = (row.w + kGap) / static_cast<float>(count);
  return {row.x + step * static_cast<float>(at), row.y, step - kGap, row.h};
}

bool choice_button(Ui& ui, const Rect& area, std::string_view name, std::string_view label,
                   std::string_view tip, bool chosen) {
  const bool pressed = ui.button(
      area, {name, label, tip, "", Icon::None, chosen ? Button::Style::Primary : Button::Style::Plain});
  ui.call(label, chosen);
  return pressed;
}

Slid step_slider(Ui& ui, std::string_view name, Rect area, const SliderStops& stops) {
  const Theme& theme = ui.theme();
  Slid slid;
  const auto step = [&](const Rect& at, const char* part, const char* label, Icon icon, std::size_t to) {
    if (ui.button(at, {Words(name) + part, "", "", "", icon, Button::Style::Plain, to < stops.count, true}))
      slid.to = to;
    ui.call(label);
  };
  step(area.cut_left(area.h), ".less", "Less", Icon::Minus,
       stops.below == 0 ? stops.count : stops.below - 1);
  const Rect more = area.cut_right(area.h);
  const Rect track = area.inset(14, 0);
  const auto last = static_cast<float>(stops.count - 1);
  const Item it = ui.item(Words(name) + ".slider", area, false);
  slid.is_gripped = it.gripped;
  const float share = std::clamp((ImGui::GetIO().MousePos.x - track.x) / track.w, 0.0F, 1.0F);
  const auto pointed = static_cast<std::size_t>(std::lround(share * last));
  if (it.gripped && (pointed < stops.below || pointed >= stops.above)) slid.to = pointed;
  const float y = track.center().y;
  const float x = track.x + track.w * std::min(static_cast<float>(stops.below), last) / last;
  fill(ui.list(), {track.x, y - 2, track.w, 4}, ink(theme.line), 2);
  fill(ui.list(), {track.x, y - 2, x - track.x, 4}, ink(theme.accent), 2);
  ui.list()->AddCircleFilled({x, y}, it.hovered || it.held ? 9.0F : 8.0F, ink(theme.text), 24);
  step(more, ".more", "More", Icon::Plus, stops.above);
  return slid;
}

void draw_switch(Ui& ui, std::string_view name, Vec2 centre, bool on, float alpha) {
  const Theme& theme = ui.theme();
  const float share = ui.eased(name, on ? 1.0F : 0.0F, 0.12F);
  const Rect track{centre.x - kSwitchSize.x / 2, centre.y - kSwitchSize.y / 2, kSwitchSize.x,
                   kSwitchSize.y};
  const float radius = track.h / 2;
  fill(ui.list(), track, ink(blend(theme.muted, theme.accent, share), alpha), radius);
  ui.list()->AddCircleFilled({track.x + radius + share * (track.w - track.h), centre.y}, radius - 2.5F,
                             ink(theme.panel), 20);
}

bool switch_item(Ui& ui, const Rect& area, std::string_view name, std::string_view label, bool on) {
  const Item it = ui.item(name, area);
  ui.call(label, on);
  ui.listed().is_switch = true;
  if (it.hovered) fill(ui.list(), area, ink(ui.theme().hover), kCorner);
  draw_switch(ui, name, {area.right() - kSwitchSize.x / 2 - 8, area.center().y}, on);
  return it.clicked;
}

bool submit_settings(const SettingsRoom& room, std::string_view of, const std::string& changes) {
  SettingsView& view = room.selection.settings;
  const auto parsed = lab::parse_setting_changes(changes, *room.frame.cluster);
  const auto changed = parsed ? lab::with_settings(*room.frame.cluster, *parsed) : parsed.error();
  // A running cluster has other settings than it began with, so only its world can judge those changes.
  if (!changed && !view.from_now_on) {
    const std::string& why = changed.error().message;
    view.error_of = of;
    view.error = why.starts_with(view.error_of + ": ") ? why.substr(of.size() + 2) : why;
    return false;
  }
  view.error_of.clear();
  room.commands.steer(view.from_now_on ? Steering(cmd::RollOutSettings{changes})
                                       : cmd::ChangeSettings{changes});
  return true;
}

void draw_setting_control(const SettingsRoom& room, const lab::SettingInfo& info, const Rect& area) {
  const raft::NodeId server = room.selection.settings.server;
  const std::string change = (server == raft::kNone ? "" : sim::name(server) + '.') + info.name + '=';
  const std::string value = lab::setting_value(*room.frame.cluster, info.name, server);
  const Words name = Words("setting.") + info.name;
  if (info.kind == lab::SettingInfo::Kind::Switch) {
    const bool on = value == "true";
    if (switch_item(room.ui, area, name, info.label, on))
      submit_settings(room, info.name, change + (on ? "false" : "true"));
  } else if (info.kind == lab::SettingInfo::Kind::Word) {
    const auto at = static_cast<std::size_t>(std::ranges::find(info.choices, value) - info.choices.begin());
    const std::string& next = info.choices[(at + 1) % info.choices.size()];
    if (room.ui.button(area, {name, value, Words("Change to ") + next, ""}))
      submit_settings(room, info.name, change + next);
    room.ui.call(Words(info.label) + ": " + value);
  } else {
    const bool is_rule = info.kind == lab::SettingInfo::Kind::Rule;  // shows the paper's, to be edited
    draw_setting_field(room, info.name, info.label,
                       is_rule ? value : lab::setting_text(*room.frame.cluster, info.name, server), change,
                       area);
  }
}

SettingRemark remark_on(const SettingsRoom& room, const lab::SettingInfo& info) {
  const SettingsView& view = room.selection.settings;
  if (view.error_of == info.name) return {view.error, room.ui.theme().bad};
  for (lab::SettingWarning& warning : lab::setting_warnings(*room.frame.cluster)) {
    if (warning.name == info.name) return {std::move(warning.text), room.ui.theme().warning};
  }
  return {};
}

bool draw_membership_buttons(const SettingsRoom& room, Rect area) {
  const Rect left = area.cut_left(area.w / 2 - 4);
  area.cut_left(8);
  const bool adds =
      room.ui.button(left, {"settings.add_server", "Add server",
                            "A new server joins now as a learner, catches up and is promoted.", ""});
  const bool removes =
      room.ui.button(area, {"settings.remove_server", "Remove server",
                            "The leader removes a follower from the running cluster.", ""});
  if (adds) room.commands.act({.kind = sim::Command::Kind::AddServer});
  if (removes) room.commands.act({.kind = sim::Command::Kind::RemoveServer});
  return adds || removes;
}

void draw_setting_popup(const SettingsRoom& room) {
  SettingsView& view = room.selection.settings;
  const bool asked = room.selection.open_popup == "setting";
  if (!asked && !ImGui::IsPopupOpen("setting")) return;
  const lab::SettingInfo* info = lab::setting_named(view.name);
  if (info == nullptr) return;
  if (asked) view = {.name = view.name, .chip = view.chip};
  if (info->name == lab::kSitesField) return draw_sites_popup(room, *info, asked);
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const float width = std::min(kSettingPopupWidth, ImGui::GetIO().DisplaySize.x - 16);
  const float row = ui.narrow() ? kTouchTarget : 30;
  const SettingRemark remark = remark_on(room, *info);
  const std::string_view note = remark.text.empty() ? info->help : std::string_view(remark.text);
  const Pen small = ui.regular(type::kSmall, remark.text.empty() ? theme.muted : remark.color);
  // The note has room for three lines, so that nothing moves during a drag.
  const float note_height =
      std::max(wrapped_height(small, width - 28, note), 3 * wrapped_height(small, width, "x"));
  const bool slides = !stops_of(*info).empty();
  const bool has_members =
      info->name == "members" && room.access.kind == SettingsAccess::Kind::All && room.varied == nullptr;
  const float height = 24 + (row + 8) * (slides ? 2.0F : 1.0F) + note_height + (has_members ? row + 4 : 0);
  if (!ui.open_popup("setting", asked, {view.chip.x, view.chip.bottom() + 6}, {width, height})) return;
  const Vec2 corner = vec(ImGui::GetCursorScreenPos());
  Rect rest = Rect{corner.x, corner.y, width, height}.inset(14, 12);
  walk_fields(ui);
  Rect head = rest.cut_top(row);
  const Rect control = head.cut_right(132);
  draw_text(ui.list(), ui.semibold(type::kBody, theme.text), {head.x, head.center().y}, info->label);
  draw_setting_control(room, *info, control);
  rest.cut_top(8);
  if (slides) {
    draw_setting_slider(room, *info, rest.cut_top(row));
    rest.cut_top(8);
  }
  draw_wrapped(ui.list(), small, rest.min(), rest.w, note);
  ui.region(remark.text.empty() ? "setting.help" : "setting.remark", rest.cut_top(note_height));
  if (has_members && draw_membership_buttons(room, rest.cut_bottom(row))) ImGui::CloseCurrentPopup();
  ui.close_popup();
}

}  // namespace raftarium::viz
