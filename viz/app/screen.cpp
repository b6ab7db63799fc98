#include "viz/app/screen.h"

#include "viz/actions/controls.h"

namespace raftarium::viz {
namespace {

// At the right end of the tabs.
void draw_ask(const PanelRoom& room) {
  const Control& ask = control_named("ask");
  Rect row = room.layout.tabs.inset(42, 4);
  const Rect at = row.cut_right(room.ui.button_width(ask.words()));
  if (room.ui.button(at, {"ask", ask.words(), ask.tooltip, ask.key, Icon::None, Button::Style::Ghost}))
    perform(ask, room.frame, room.selection, room.commands);
}

// The column beside the stage of a wide window.
void draw_side(const PanelRoom& room) {
  const auto& [frame, chrome, selection, commands, ui, layout, sight] = room;
  if (!sight.story) fill(ui.list(), layout.story, ink(ui.theme().panel));
  if (layout.inspector.h > 0) {
    ui.begin_area(Area::Inspector);
    draw_inspector(frame, selection, commands, ui, layout.inspector);
  }
  if (sight.story) {
    ui.begin_area(Area::Story);
    draw_story(frame, selection, commands, ui, layout.story);
  }
  if (layout.properties.h > 0) {
    ui.begin_area(Area::Properties);
    draw_properties(frame, selection, commands, ui, layout.properties);
  }
  const float left = layout.stage.right();
  line(ui.list(), {left, layout.stage.y}, {left, ImGui::GetIO().DisplaySize.y - layout.timeline.h},
       ink(ui.theme().line));
}

}  // namespace

void draw_areas(const PanelRoom& room) {
  const auto& [frame, chrome, selection, commands, ui, layout, sight] = room;
  ui.region("panel.top_bar", layout.top_bar);
  ui.region("panel.dock", layout.dock);
  ui.region("panel.inspector", layout.inspector);
  if (sight.story) ui.region("panel.story", layout.story);
  ui.region("panel.properties", layout.properties);
  ui.region("panel.timeline", layout.timeline);
  ui.begin_area(Area::Stage);
  draw_stage(frame, selection, commands, ui, layout.stage);
  draw_notice(chrome, ui, layout.stage);
  ui.begin_area(Area::TopBar);
  draw_top_bar(frame, chrome, selection, commands, ui, layout);
  if (layout.transport.h > 0) {
    ui.begin_area(Area::Transport);
    fill(ui.list(), layout.transport, ink(ui.theme().panel));
    draw_transport(frame, chrome, selection, commands, ui, layout.transport.inset(8, 0));
  }
  if (layout.card.h > 0) {
    ui.begin_area(Area::Card);
    ui.region("panel.card", layout.card);
    draw_card(*chrome.card, commands, ui, layout.card);
  }
  if (layout.dock.h > 0) {
    ui.begin_area(Area::Dock);
    draw_tabs(selection, ui, layout.tabs);
    if (chrome.can_ask && !layout.narrow) draw_ask(room);
    draw_dock({frame, chrome, selection, commands, ui, layout.dock});
  }
  if (!layout.narrow) draw_side(room);
  if (layout.timeline.h > 0) {
    ui.begin_area(Area::Timeline);
    draw_timeline(frame, selection, commands, ui, layout.timeline);
  }
  draw_stage_menu(frame, selection, commands, ui);
  draw_top_bar_lists(frame, selection, commands, ui);
}

void draw_popups(const PanelRoom& room) {
  const auto& [frame, chrome, selection, commands, ui, layout, sight] = room;
  draw_gallery(chrome, selection, commands, ui);
  draw_comparison(chrome, selection, ui);
  draw_hand_in(chrome, selection, commands, ui);
  draw_palette(frame, chrome, selection, commands, ui);
  draw_more(frame, chrome, selection, commands, ui);
  draw_form(selection, commands, ui);
  draw_help(selection, ui);
  draw_all_signs(selection, ui);
  draw_property_list(frame, selection, commands, ui);
  draw_report(chrome, selection, ui);
}

}  // namespace raftarium::viz
