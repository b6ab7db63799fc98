// The tabs of the dock and their contents.

#include <algorithm>

#include "viz/actions/controls.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

namespace {

void draw_story_and_properties(const DockRoom& room) {
  Rect rest = room.area;
  const Rect box = rest.cut_bottom(std::min(80.0F, rest.h / 2));
  draw_story(room.frame, room.selection, room.commands, room.ui, rest);
  draw_properties(room.frame, room.selection, room.commands, room.ui, box);
}

bool only_narrow(const DockTab& tab) { return *tab.shows == 0; }

}  // namespace

void draw_dock(const DockRoom& in) {
  switch (in.selection.tab) {
    case Tab::Logs:
      return draw_logs(in.frame, in.selection, in.commands, in.ui, in.area);
    case Tab::Member:
      return draw_inspector(in.frame, in.selection, in.commands, in.ui, in.area);
    case Tab::Story:
      return draw_story_and_properties(in);
    case Tab::SpaceTime:
      return draw_space_time(in.frame, in.chrome, in.selection, in.commands, in.ui, in.area);
    case Tab::Disk:
      return draw_disk(in.frame, in.selection, in.commands, in.ui, in.area);
    case Tab::Clients:
      return draw_clients(in.frame, in.selection, in.commands, in.ui, in.area);
    case Tab::Metrics:
      return draw_metrics(in.frame, in.ui, in.area);
  }
}

void draw_tabs(Selection& selection, Ui& ui, const Rect& area) {
  const Theme& theme = ui.theme();
  fill(ui.list(), area, ink(theme.panel));
  line(ui.list(), area.min(), {area.right(), area.y}, ink(theme.line));
  line(ui.list(), {area.x, area.bottom() - 0.5F}, {area.right(), area.bottom() - 0.5F}, ink(theme.line));
  if (!ui.narrow() && only_narrow(dock_tab(selection.tab))) selection.tab = Tab::Logs;
  float x = area.x + (ui.narrow() ? 0.0F : 6.0F);
  const float share = area.w / static_cast<float>(kDockTabs.size());  // width of a tab in a narrow window
  // The smallest windows get smaller labels, so that these do not touch.
  const Pen widest = ui.medium(type::kBody, theme.text);
  const bool small = ui.narrow() && text_width(widest, "Metrics") > share - 8;
  for (const DockTab& entry : kDockTabs) {
    if (!ui.narrow() && only_narrow(entry)) continue;
    const bool now = selection.tab == entry.tab;
    if (selection.plain && !now) continue;  // the lesson has not introduced it yet
    const Pen pen = ui.medium(small ? type::kTiny : type::kBody, now ? theme.text : theme.muted);
    const char* label = ui.narrow() ? entry.brief : entry.label;
    const float width = ui.narrow() ? share : text_width(pen, label) + 26;
    const Rect tab{x, area.y, width, area.h};
    const Item it = ui.item(Words("tab.") + entry.name, tab);
    ui.call(entry.label, now);
    if (it.hovered && !now) fill(ui.list(), tab.inset(3, 4), ink(theme.hover), kCorner);
    draw_text(ui.list(), pen, tab.center(), label, Align::Center);
    if (now) fill(ui.list(), {tab.x + 8, tab.bottom() - 2, tab.w - 16, 2}, ink(theme.accent));
    // In a narrow window, tapping the open tab resizes the dock.
    if (it.clicked && now && ui.narrow()) selection.dock_high = !selection.dock_high;
    if (it.clicked) selection.tab = entry.tab;
    x += width;
  }
  if (ui.narrow()) return;
  const Rect room{area.right() - 36, area.center().y - 14, 28, 28};
  const Icon icon = selection.dock_high ? Icon::Minus : Icon::Plus;
  const Control& dock = control_named("dock");
  if (ui.button(room, {"tab.room", "", dock.tooltip, dock.key, icon, Button::Style::Ghost, true}))
    selection.dock_high = !selection.dock_high;
}

}  // namespace raftarium::viz
