#include "viz/screen/panel_set.h"

namespace raftarium::viz {
namespace {

// The column beside the stage of a wide window.
void draw_side(PanelSet& panels, const PanelRoom& room, const Sight& sight) {
  const auto& [frame, chrome, selection, commands, ui, layout] = room;
  if (!sight.story) fill(ui.list(), layout.story, ink(ui.theme().panel));
  if (layout.inspector.h > 0) {
    ui.begin_area(Area::Inspector);
    panels.inspector(room);
  }
  if (sight.story) {
    ui.begin_area(Area::Story);
    panels.story(room);
  }
  if (layout.properties.h > 0) {
    ui.begin_area(Area::Properties);
    draw_properties(frame, selection, commands, ui, layout.properties);
  }
  const float left = layout.stage.right();
  line(ui.list(), {left, layout.stage.y}, {left, ImGui::GetIO().DisplaySize.y - layout.timeline.h},
       ink(ui.theme().line));
}

void draw_areas(PanelSet& panels, const PanelRoom& room, const Sight& sight) {
  const auto& [frame, chrome, selection, commands, ui, layout] = room;
  ui.region("panel.top_bar", layout.top_bar);
  ui.region("panel.dock", layout.dock);
  ui.region("panel.inspector", layout.inspector);
  if (sight.story) ui.region("panel.story", layout.story);
  ui.region("panel.properties", layout.properties);
  ui.region("panel.timeline", layout.timeline);
  if (!layout.stage.empty()) {
    ui.begin_area(Area::Stage);
    panels.stage(room);
    draw_notice(chrome, ui, layout.stage);
  }
  ui.begin_area(Area::TopBar);
  panels.top_bar(room);
  if (layout.settings.h > 0) {
    ui.begin_area(Area::Settings);
    panels.settings(room);
  }
  if (layout.transport.h > 0) {
    ui.begin_area(Area::Transport);
    fill(ui.list(), layout.transport, ink(ui.theme().panel));
    panels.transport(room);
  }
  if (layout.card.h > 0) {
    ui.begin_area(Area::Card);
    ui.region("panel.card", layout.card);
    draw_card(*chrome.card, commands, ui, layout.card);
  }
  if (layout.tabs.h > 0) {
    ui.begin_area(Area::Dock);
    panels.tabs(room);
    if (layout.dock.h > 0) panels.dock(room);
  }
  if (!layout.narrow && !sight.compares) draw_side(panels, room, sight);
  if (layout.timeline.h > 0) {
    ui.begin_area(Area::Timeline);
    panels.timeline(room);
  }
}

// Closed pop-ups draw nothing.
void draw_popups(PanelSet& panels, const PanelRoom& room) {
  const auto& [frame, chrome, selection, commands, ui, layout] = room;
  draw_stage_menu(frame, selection, commands, ui);
  panels.popups(room);
  draw_form(selection, commands, ui);
  draw_help(selection, ui);
  draw_all_signs(selection, ui);
  draw_property_list(frame, selection, commands, ui);
  draw_report(chrome, selection, ui);
}

}  // namespace

void PanelSet::stage(const PanelRoom& room) {
  draw_stage(room.frame, room.selection, room.commands, room.ui, room.layout.stage);
}

void PanelSet::transport(const PanelRoom& room) {
  draw_transport(room.frame, room.chrome, room.selection, room.commands, room.ui,
                 room.layout.transport.inset(8, 0));
}

void PanelSet::tabs(const PanelRoom& room) { draw_tabs(room.selection, room.ui, room.layout.tabs); }

void PanelSet::dock(const PanelRoom& room) {
  draw_dock({room.frame, room.chrome, room.selection, room.commands, room.ui, room.layout.dock});
}

void PanelSet::inspector(const PanelRoom& room) {
  draw_inspector(room.frame, room.selection, room.commands, room.ui, room.layout.inspector);
}

void PanelSet::story(const PanelRoom& room) {
  draw_story(room.frame, room.selection, room.commands, room.ui, room.layout.story);
}

void PanelSet::timeline(const PanelRoom& room) {
  draw_timeline(room.frame, room.selection, room.commands, room.ui, room.layout.timeline);
}

void draw_panels(PanelSet& panels, const PanelRoom& room, const Sight& sight) {
  draw_areas(panels, room, sight);
  draw_popups(panels, room);
}

}  // namespace raftarium::viz
