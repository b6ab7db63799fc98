// The buttons along the top of the stage: ring or rows, the disks, adding and removing a server, and the clients.

#include <algorithm>
#include <array>

#include "viz/actions/acts.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

// They are rarely needed, so they are quiet. On a phone their two words stand on two lines.
bool membership_button(Ui& ui, const Rect& area, const char* name, const char* verb, const Words& object,
                       const char* tooltip, bool enabled) {
  const Words label = verb + (" " + object);
  const bool pressed = ui.button(area, {name, "", tooltip, "", Icon::None, Button::Style::Ghost, enabled});
  ui.call(label);
  const Pen pen = ui.regular(type::kBody, ui.theme().muted, enabled ? 1.0F : 0.5F);
  const bool has_two_lines = area.w < 80;
  if (has_two_lines) draw_text(ui.list(), pen, area.center() - Vec2{0, 8}, verb, Align::Center);
  draw_text(ui.list(), pen, area.center() + Vec2{0, has_two_lines ? 8.0F : 0.0F},
            fitted(pen, has_two_lines ? object : label, area.w - 4), Align::Center);
  return pressed;
}

}  // namespace

void arrange_buttons(Stage& stage) {
  constexpr Vec2 kMinForSwitcher{700, 240};
  const Frame& frame = stage.frame;
  const bool narrow = stage.ui.narrow();
  const bool is_small = narrow || stage.panel.w < kSmallStage;
  Rect row = (stage.figure.empty() ? stage.panel : stage.area)
                 .inset(is_small ? 4.0F : 12.0F, is_small ? 6.0F : 10.0F)
                 .cut_top(narrow ? kTouchTarget : 30);
  // An image of a run without requests needs no clients.
  const bool has_client = !frame.read_only && !stage.selection.guide.hides_client() &&
                          (has_pointer() || !frame.requests.empty() || !frame.scripted.empty());
  const float width =
      ((is_small ? 116.0F : 140.0F) + kClientButton * static_cast<float>(count_client_buttons(stage))) *
      stage.scale();
  // Each button has the same place in the ring and in the rows, where requests pass to the left of the servers.
  if (has_client) stage.client = row.cut_left(width);
  stage.client.h = has_client ? std::round(kTouchTarget * stage.scale()) : 0;
  const Guidance& guide = stage.selection.guide;
  const bool has_room =
      stage.rows || stage.panel.w >= kMinForSwitcher.x || stage.area.h >= kMinForSwitcher.y;
  if (!stage.options.offers_rows || !has_pointer()) return;
  // With few controls, only those remain that take a choice of the user back, or show their moves.
  const bool has_moves = frame.moves != nullptr && !frame.moves->columns.empty();
  if (has_room && (stage.rows || has_moves || !(guide.plain || guide.has_few_controls)))
    stage.switcher = row.cut_right(switcher_width(stage.ui, stage.options.offers_sequence));
  row.cut_right(narrow ? 0 : 6);
  const bool is_tight = narrow || (stage.options.offers_sequence && stage.panel.w < 1040);
  const Vec2 widths = is_tight ? Vec2{48, 58} : Vec2{88, 108};
  const float membership =
      stage.options.offers_membership && !guide.has_few_controls ? widths.x + widths.y + 4 : 0;
  // A step of an answer decides itself whether it shows the disks.
  if (const float disks = narrow ? 48 : 56;
      (guide.has_few_controls ? stage.selection.stage.shows_disks : !stage.switcher.empty()) &&
      frame.cluster != nullptr && frame.player == raft::kNone && !guide.details &&
      row.w >= disks + membership)
    stage.disks_button = row.cut_right(disks);
  if (membership == 0 || row.w < membership) return;
  stage.remove_server = row.cut_right(widths.y);
  stage.add_server = row.cut_right(widths.x);
}

void draw_switcher(Ui& ui, Rect area, StageView& view, bool has_rows, bool offers_sequence) {
  struct Arrangement {
    const char* name;
    const char* label;
    const char* on_phone;
    const char* tooltip;
    const char* key;
    float width;
  };
  static constexpr std::array<Arrangement, 3> kAll{
      {{"stage.ring", "Ring", "→ Ring", "Shows elections and the network.", "Shift + O", 53},
       {"stage.rows", "Rows", "→ Rows", "Aligns the logs, as in the paper's figures.", "Shift + O", 53},
       {"stage.sequence", "Sequence", "Sequence", "Shows the messages in their order.", "", 78}}};
  if (area.empty()) return;
  if (!ui.narrow()) {
    fill(ui.list(), area, ink(ui.theme().ground), kCorner + 2);
    outline(ui.list(), area, ink(ui.theme().line), kCorner + 2);
    area = area.inset(3, 3);
  }
  const std::size_t count = offers_sequence ? 3 : 2;
  const std::size_t shown = offers_sequence && view.sequence ? 2 : has_rows ? 1 : 0;
  for (std::size_t i = 0; i < count; ++i) {
    // A phone has room only for the next one.
    if (ui.narrow() && i != (shown + 1) % count) continue;
    const Arrangement& one = kAll.at(i);
    if (ui.button(area.cut_left(ui.narrow() ? area.w : one.width),
                  {one.name, ui.narrow() ? one.on_phone : one.label, one.tooltip, one.key, Icon::None,
                   ui.narrow() || i == shown ? Button::Style::Plain : Button::Style::Ghost})) {
      view.sequence = i == 2;
      if (!view.sequence) view.rows = i == 1;
    }
    ui.call(one.label, i == shown);
  }
}

void draw_disks_button(const Stage& stage) {
  if (stage.disks_button.empty()) return;
  StageView& view = stage.selection.stage;
  const bool is_on = shows_disks(stage);  // in either half
  if (stage.ui.button(stage.disks_button.inset(0, stage.ui.narrow() ? 0 : 3),
                      {"stage.disks", "Disks", "Shows what each server has on its disk.", "", Icon::None,
                       is_on ? Button::Style::Plain : Button::Style::Ghost})) {
    view.shows_disks = !is_on;
    view.hides_disks = is_on && stage.frame.notable_disk != raft::kNone;
  }
  stage.ui.call("Disks", is_on);
}

void draw_membership(const Stage& stage, CommandSink& commands) {
  if (stage.add_server.empty()) return;
  const Frame& frame = stage.frame;
  const raft::ConfState& now = frame.configuration;
  if (membership_button(stage.ui, stage.add_server, "stage.add_server", "Add", "server",
                        text::kAddServerTip, can_add_server(frame)))
    commands.act(about(sim::Command::Kind::AddServer, raft::kNone));
  const raft::NodeId selected = stage.selection.chosen ? stage.selection.member : raft::kNone;
  const bool has_one = now.has(selected);
  const bool has_spare_voter = now.voters.size() > 1;
  if (membership_button(
          stage.ui, stage.remove_server, "stage.remove_server", "Remove",
          has_one ? server_name(frame, selected) : Words("server"),
          has_one ? text::kRemoveServerTip : "Removes a follower. Select a server to remove that one.",
          has_spare_voter || (has_one ? !now.has_voter(selected) : !now.learners.empty())))
    commands.act(about(sim::Command::Kind::RemoveServer, has_one ? selected : raft::kNone));
}

}  // namespace raftarium::viz
