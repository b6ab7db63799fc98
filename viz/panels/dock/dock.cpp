// The tabs of the dock and of the side panel, and their contents.

#include <algorithm>
#include <functional>
#include <numeric>
#include <utility>

#include "viz/actions/controls.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

namespace {

// A narrow window has no room for the safety mark among its tabs, so the mark is under the story.
void draw_story_and_safety(const DockRoom& room) {
  Rect rest = room.area;
  const Rect row = rest.cut_bottom(room.ui.narrow() ? std::min(kTouchTarget, rest.h / 2) : 0);
  room.ui.region("panel.story", rest);
  draw_story(room.frame, room.selection, room.commands, room.ui, rest);
  if (row.empty()) return;
  draw_tabs_ground(room.ui, row);
  draw_text(room.ui.list(), room.ui.regular(type::kBody, room.ui.theme().muted),
            {row.x + 18, row.center().y}, digits(room.frame.properties.size()) + " safety checks");
  draw_safety_mark(room.frame, room.selection, room.ui, row);
}

float tab_width(const Ui& ui, const DockTab& tab) {
  return text_width(ui.medium(type::kBody, 0), tab.label) + 24;
}

// The tabs of a narrow window fill their row. Each is its label and an equal gap, but wide enough for a finger.
struct NarrowTabs {
  float size = type::kBody;
  Pen pen{};
  float least = 0;
  float gap = 0;

  float width(const DockTab& tab) const { return std::max(least, text_width(pen, tab.brief) + gap); }
};

NarrowTabs narrow_tabs_in_size(const Ui& ui, float size, float row, const Passing<Tab>& tabs) {
  const Pen pen = ui.medium(size, 0);
  Passing<float> labels;
  for (const Tab tab : tabs) labels.push_back(text_width(pen, dock_tab(tab).brief));
  std::sort(labels.begin(), labels.end(), std::greater());
  const float least = std::min(kTouchTarget, row / static_cast<float>(labels.size()));
  for (;; labels.pop_back(), row -= least) {
    const float gap =
        (row - std::accumulate(labels.begin(), labels.end(), 0.0F)) / static_cast<float>(labels.size());
    if (labels.size() == 1 || labels.back() + gap >= least) return {size, pen, least, gap};
  }
}

NarrowTabs narrow_tabs(const Ui& ui, float row, const Passing<Tab>& tabs) {
  constexpr float kLeastGap = 16;
  const NarrowTabs usual = narrow_tabs_in_size(ui, type::kBody, row, tabs);
  return usual.gap >= kLeastGap ? usual : narrow_tabs_in_size(ui, type::kSmall, row, tabs);
}

}  // namespace

void draw_dock(const DockRoom& in) {
  switch (in.selection.tab) {
    case Tab::Logs:
      return draw_logs(in.frame, in.selection, in.commands, in.ui, in.area);
    case Tab::Member:
      in.ui.region("panel.inspector", in.area);
      return draw_inspector(in.frame, in.selection, in.commands, in.ui, in.area);
    case Tab::Answer:
      return draw_answer(in);
    case Tab::Story:
      return draw_story_and_safety(in);
    case Tab::Rules:
      return draw_rules(in);
    case Tab::Code:
      return draw_code(in);
    case Tab::Moves:
      return draw_moves(in);
    case Tab::Exercise:
      return draw_maker(in);
    case Tab::Disk:
      return draw_disk(in.frame, in.selection, in.commands, in.ui, in.area);
    case Tab::Clients:
      return draw_clients(in.frame, in.selection, in.commands, in.ui, in.area);
    case Tab::Metrics:
      return draw_metrics(in.frame, in.ui, in.area);
  }
}

void draw_tabs_ground(Ui& ui, const Rect& area) {
  const Theme& theme = ui.theme();
  fill(ui.list(), area, ink(theme.panel));
  line(ui.list(), area.min(), {area.right(), area.y}, ink(theme.line));
  if (ui.narrow()) fill(ui.list(), {area.x, area.bottom() - 1, area.w, 1}, ink(theme.line));
}

bool draw_tab(Ui& ui, const Rect& area, std::string_view name, std::string_view label, bool open,
              float size) {
  const Theme& theme = ui.theme();
  const Item it = ui.item(name, area);
  ui.call(label, open);
  if (it.hovered && !open) fill(ui.list(), area.inset(3, 4), ink(theme.hover), kCorner);
  const Pen pen = ui.medium(size, open ? theme.text : theme.muted);
  draw_text(ui.list(), pen, area.center(), label, Align::Center);
  const float width = text_width(pen, label);
  const float y = ui.narrow() ? area.bottom() - 2 : area.center().y + 11;
  if (open) fill(ui.list(), {area.center().x - width / 2, y, width, 2}, ink(theme.accent), 1);
  return it.clicked;
}

bool link_button(Ui& ui, Rect& row, std::string_view name, std::string_view words) {
  const Pen pen = ui.medium(type::kBody, ui.theme().accent);
  const Rect at = row.cut_left(text_width(pen, words) + 20);
  const Item it = ui.item(name, at);
  ui.call(words);
  if (it.hovered) fill(ui.list(), at, ink(ui.theme().hover), kCorner);
  draw_text(ui.list(), pen, at.center(), words, Align::Center);
  return it.clicked;
}

void draw_tabs(Selection& selection, Ui& ui, const Rect& area) {
  draw_tabs_ground(ui, area);
  float x = area.x + (ui.narrow() ? 0.0F : 6.0F);
  Passing<Tab> tabs;
  for (const DockTab& entry : kDockTabs) {
    if (selection.has_tab(entry.tab) && (ui.narrow() || !entry.side)) tabs.push_back(entry.tab);
  }
  // A phone has no room for all tabs. Rules and Code link to each other, and the palette opens any tab.
  for (const Tab spare : {Tab::Code, Tab::Rules, Tab::Metrics, Tab::Disk}) {
    if (spare != selection.tab && area.w < kTouchTarget * static_cast<float>(tabs.size()))
      std::erase(tabs, spare);
  }
  const NarrowTabs narrow = ui.narrow() ? narrow_tabs(ui, area.w, tabs) : NarrowTabs();
  for (const Tab tab : tabs) {
    const DockTab& entry = dock_tab(tab);
    if (selection.guide.plain && selection.tab != tab &&
        (!dock_tab(selection.tab).side || tab != Tab::Logs))
      continue;  // the lesson has not introduced it yet
    const bool now =
        selection.tab == entry.tab && selection.dock.is_shown && !(ui.narrow() && selection.violation);
    const char* label = ui.narrow() ? entry.brief : entry.label;
    const float width = ui.narrow() ? narrow.width(entry) : tab_width(ui, entry);
    const bool clicked =
        draw_tab(ui, {x, area.y, width, area.h}, Words("tab.") + entry.name, label, now, narrow.size);
    ui.call(entry.label, now);
    // The open tab closes the dock. In a narrow window, it enlarges the dock first.
    if (clicked && !now) selection.open(entry.tab);
    if (clicked && now && (!ui.narrow() || std::exchange(selection.dock.high, true)))
      selection.close_dock();
    x += width;
  }
  if (ui.narrow() || !selection.dock.is_shown) return;
  const Rect room{area.right() - 36, area.center().y - 14, 28, 28};
  const Icon icon = selection.dock.high ? Icon::Minus : Icon::Plus;
  const Control& dock = control_named("dock");
  if (ui.button(room, {"tab.room", "", dock.tooltip, dock.key, icon, Button::Style::Ghost, true}))
    selection.dock.high = !selection.dock.high;
}

void draw_side_tabs(const Frame& frame, Selection& selection, Ui& ui, const Rect& area, const Sight& sight,
                    std::optional<Tab> open, std::string_view run) {
  fill(ui.list(), area, ink(ui.theme().panel));
  Rect row = area.inset(6, 4);
  row.cut_left(4);
  Passing<const DockTab*> tabs;
  float spare = row.w - (sight.properties ? safety_mark_width(frame, ui, run) - 8 : 0);
  for (const DockTab& entry : kDockTabs) {
    const bool is_in_sight =
        entry.tab == Tab::Member ? sight.inspector
        : entry.tab == Tab::Moves
            ? sight.story && (open == entry.tab || (frame.moves && !frame.moves->order.empty()))
            : entry.tab != Tab::Story || sight.story;
    if (!entry.side || !is_in_sight || !selection.has_tab(entry.tab)) continue;
    // The Rules tab and the caption link to the code.
    if (entry.tab == Tab::Code && open != entry.tab && spare < tab_width(ui, entry) - 16) continue;
    tabs.push_back(&entry);
    spare -= tab_width(ui, entry) - 16;
  }
  const float gap =
      std::clamp(spare / static_cast<float>(std::max<std::size_t>(tabs.size(), 1)), 0.0F, 8.0F);
  for (const DockTab* entry : tabs) {
    if (draw_tab(ui, row.cut_left(tab_width(ui, *entry) - 16 + gap), Words("tab.") + entry->name,
                 entry->label, open == entry->tab))
      selection.open(entry->tab);
  }
  if (sight.properties) draw_safety_mark(frame, selection, ui, row, run);
}

}  // namespace raftarium::viz
