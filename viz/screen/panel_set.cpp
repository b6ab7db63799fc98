#include "viz/screen/panel_set.h"

namespace raftarium::viz {
namespace {

// The panel beside the stage of a wide window.
void draw_side(PanelSet& panels, const PanelRoom& room, const Sight& sight) {
  const auto& [frame, chrome, selection, commands, ui, layout] = room;
  const Tab open = sight.needs_side() ? selection.side
                   : !sight.inspector ? Tab::Story
                   : !sight.story     ? Tab::Member
                                      : selection.side;
  const bool has_tab = sight.story || sight.inspector || sight.needs_side();
  const bool violation = sight.properties && !frame.broken.empty() && (selection.violation || !has_tab);
  fill(ui.list(), bounds_of(layout.side_tabs, layout.side), ink(ui.theme().panel));
  ui.region("panel.side", layout.side);
  if (layout.side_tabs.h > 0) {
    ui.begin_area(Area::Inspector);
    const std::optional<OtherRun>& other = room.chrome.other_run;
    Rect tabs = layout.side_tabs;
    if (selection.guide.has_few_controls) {
      if (ui.button(tabs.cut_right(tabs.h - 4).inset(3, 5),
                    {"side.close", "", "", "", Icon::Close, Button::Style::Ghost}))
        selection.close_side();
      ui.call("Close the panel");
    }
    draw_side_tabs(frame, selection, ui, tabs, sight, violation ? std::nullopt : std::optional(open),
                   room.chrome.view != View::Compare || !other ? ""
                   : other->is_a                               ? "B "
                                                               : "A ");
  }
  if (violation) {
    ui.begin_area(Area::Properties);
    draw_violation(frame, selection, commands, ui, layout.side);
  } else if (has_tab && open == Tab::Member) {
    ui.begin_area(Area::Inspector);
    ui.region("panel.inspector", layout.side);
    panels.inspector(room);
  } else if (has_tab && open == Tab::Moves) {
    ui.begin_area(Area::Story);
    draw_moves({frame, chrome, selection, commands, ui, layout.side});
  } else if (has_tab && open == Tab::Exercise) {
    ui.begin_area(Area::Story);
    draw_maker({frame, chrome, selection, commands, ui, layout.side});
  } else if (has_tab && open == Tab::Answer) {
    ui.begin_area(Area::Card);
    draw_answer({frame, chrome, selection, commands, ui, layout.side});
  } else if (has_tab && open == Tab::Rules) {
    ui.begin_area(Area::Rules);
    draw_rules({frame, chrome, selection, commands, ui, layout.side});
  } else if (has_tab && open == Tab::Code) {
    ui.begin_area(Area::Code);
    draw_code({frame, chrome, selection, commands, ui, layout.side});
  } else if (has_tab) {
    ui.begin_area(Area::Story);
    ui.region("panel.story", layout.side);
    const Tab wanted = selection.side;
    panels.story(room);
    // A click on a line selects its server, but the reader stays in the story.
    if (selection.side == Tab::Member) selection.side = wanted;
  }
  const float top = layout.card.x == layout.side.x && layout.card.h > 0 ? layout.card.y
                    : layout.heading.empty()                            ? layout.stage.y
                                                                        : layout.heading.y;
  line(ui.list(), {layout.side.x, top}, {layout.side.x, layout.side.bottom()}, ink(ui.theme().line));
}

void draw_areas(PanelSet& panels, const PanelRoom& room, const Sight& sight) {
  const auto& [frame, chrome, selection, commands, ui, layout] = room;
  ui.region("panel.top_bar", layout.top_bar);
  ui.region("panel.dock", layout.dock);
  ui.region("panel.timeline", layout.timeline);
  if (!layout.answer.empty() && layout.stage.empty())
    fill(ui.list(), {0, layout.answer.y, layout.top_bar.w, layout.answer.h}, ink(ui.theme().panel));
  if (!layout.stage.empty()) {
    ui.begin_area(Area::Stage);
    panels.stage(room);
    if (!layout.caption.empty())
      draw_stage_caption({frame, chrome, selection, commands, ui, layout.caption});
    if (!layout.suggestions.empty())
      draw_suggestions({frame, chrome, selection, commands, ui, layout.suggestions});
    if (layout.work.empty()) draw_notice(chrome, ui, layout.stage);
  }
  if (!layout.heading.empty()) panels.run_heading(room);
  if (!layout.work.empty()) {
    panels.work(room);
    draw_notice(chrome, ui, layout.work);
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
    if (!layout.narrow) draw_tabs_ground(ui, layout.transport);
    panels.transport(room);
  }
  const bool is_round = sight.player == Sight::Player::Round;
  if (is_round) draw_round({frame, chrome, selection, commands, ui, layout.card}, layout);
  if (layout.card.h > 0 && !is_round) {
    ui.begin_area(Area::Card);
    const DockRoom of_card{frame, chrome, selection, commands, ui, layout.card};
    if (chrome.shows_exercise()) {
      draw_task_card(of_card, !sight.step_bar);
    } else {
      ui.region("panel.card", layout.card);
      chrome.card->shape == Card::Shape::Step
          ? draw_step_sentence(of_card)
          : draw_card(*chrome.card, commands, ui, layout.card, !sight.step_bar,
                      layout.caption.empty() || chrome.card->line.empty());
    }
  }
  if (sight.step_bar && chrome.card && !is_round) {
    ui.begin_area(Area::Card);
    draw_step_bar({frame, chrome, selection, commands, ui, layout.step_bar}, layout);
    if (!layout.answer.empty()) draw_answer({frame, chrome, selection, commands, ui, layout.answer});
    if (layout.stage.empty()) draw_notice(chrome, ui, layout.answer);
  }
  ui.begin_area(Area::Dock);
  if (layout.tabs.h > 0) panels.tabs(room);
  if (layout.narrow && layout.tabs.h > 0 && layout.dock.h > 0 && selection.violation) {
    draw_violation(frame, selection, commands, ui, layout.dock);
  } else if (layout.dock.h > 0) {
    panels.dock(room);
    if (layout.tabs.h <= 0)
      line(ui.list(), layout.dock.min(), {layout.dock.right(), layout.dock.y}, ink(ui.theme().line));
  }
  if (layout.side.h > 0) draw_side(panels, room, sight);
  if (layout.timeline.h > 0) {
    ui.begin_area(Area::Timeline);
    panels.timeline(room);
  }
}

// Closed pop-ups draw nothing.
void draw_popups(PanelSet& panels, const PanelRoom& room) {
  const auto& [frame, chrome, selection, commands, ui, layout] = room;
  draw_stage_menu(frame, selection, commands, ui);
  draw_details(frame, selection, commands, ui);
  panels.popups(room);
  draw_speed_menu(chrome, selection, commands, ui, panels.pauses());
  draw_form(selection, commands, ui);
  draw_help(selection, ui, panels.manual_topic(room));
  draw_all_signs(selection, ui);
  draw_property_list(frame, selection, commands, ui);
  draw_report(chrome, selection, ui);
}

}  // namespace

void PanelSet::stage(const PanelRoom& room) {
  draw_stage(room.frame, room.selection, room.commands, room.ui, room.layout.stage,
             {.offers_membership = room.frame.editable && !room.selection.presenting,
              .offers_rows = !room.selection.guide.is_calm(),
              .shows_logs = room.layout.dock.empty() || room.selection.tab != Tab::Logs,
              .offers_sequence = !room.frame.read_only && room.frame.player == raft::kNone,
              .offers_export = room.chrome.can_export && room.frame.cluster != nullptr});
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
  draw_inspector(room.frame, room.selection, room.commands, room.ui, room.layout.side);
}

void PanelSet::story(const PanelRoom& room) {
  draw_story(room.frame, room.selection, room.commands, room.ui, room.layout.side);
}

void PanelSet::timeline(const PanelRoom& room) {
  draw_timeline(room.frame, room.selection, room.commands, room.ui, room.layout.timeline);
}

void draw_panels(PanelSet& panels, const PanelRoom& room, const Sight& sight) {
  draw_areas(panels, room, sight);
  draw_popups(panels, room);
}

}  // namespace raftarium::viz
