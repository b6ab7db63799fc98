// The aligned logs beside the ring. They are the rows without their messages and words, which the ring has.

#include <algorithm>
#include <cmath>

#include "viz/actions/site_acts.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/focus.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

struct LogsBesideKept : StageKept {};

// The entries that the caption is about, where they will go.
void draw_missing_entries(const Stage& logs) {
  const Focus* focus = logs.frame.focus.get();
  if (focus == nullptr || focus->topic != lab::Topic::CatchUp) return;
  for (std::size_t i = 0; i < logs.at.size(); ++i) {
    const MemberView& member = logs.frame.members[i];
    if (!focus->servers[static_cast<std::size_t>(member.id.value())] ||
        member.status.last_index >= focus->index)
      continue;
    const Rect row = logs.matrix.row_of(i);
    const Rect box = common(logs.matrix.cells(row, member.status.last_index + 1, focus->index), row);
    if (box.empty()) continue;
    const Pen pen = logs.ui.regular(logs.matrix.text_size(), logs.ui.theme().muted);
    dashed(logs.ui.list(), {box.min(), {box.right(), box.y}, box.max(), {box.x, box.bottom()}, box.min()},
           ink(logs.ui.theme().text), 1.5F, 2, 4);
    draw_text(logs.ui.list(), pen, box.center(), first_that_fits(pen, {"missing"}, box.w - 4),
              Align::Center);
    logs.ui.region("missing." + digits(member.id.value()), box);
  }
}

// Tints the logs of each side that has no majority.
void draw_sides_of_logs(const Stage& logs) {
  const Islands& sides = logs.kept.sides;
  const Theme& theme = logs.ui.theme();
  const Faded faded(logs.ui, logs.kept.glided);
  for (std::size_t side = 0; side < sides.size() && sides.size() > 1; ++side) {
    if (label_of_region(logs.frame, sides[side]).can_commit) continue;
    Rect rows;
    for (const raft::NodeId id : sides[side]) rows = bounds_of(rows, logs.matrix.row_of(logs.index_of(id)));
    const Rect box{logs.area.x + 8, rows.y - 3, logs.area.w - 14,
                   rows.h + 6 + logs.matrix.disk + logs.matrix.below * 0.7F};
    fill(logs.ui.list(), box, ink(blend(theme.ground, theme.bad, 0.07F)), 10);
    logs.ui.region("region.logs." + digits(side), box);
  }
}

void draw_row_servers(const Stage& logs) {
  for (std::size_t i = 0; i < logs.at.size(); ++i) {
    const MemberView& member = logs.frame.members[i];
    const Faded faded(logs.ui, logs.strength_of(member));
    const ServerShape shape = shape_of(member, own_standing(logs.frame.configuration, member));
    const Words name = server_name(logs.frame, member.id);
    if (logs.radius < 12) {
      const Pen pen = logs.ui.semibold(logs.matrix.text_size(), logs.ui.theme().text);
      draw_text(logs.ui.list(), pen, logs.at[i], fitted(pen, name, 40), Align::Center);
      continue;
    }
    draw_server_shape(logs.ui, shape, logs.at[i], logs.radius, member.status.hard_state.term);
    draw_server_name(logs.ui, shape, name, {}, logs.at[i], logs.radius, logs.min_name_size());
  }
}

}  // namespace

Rect area_of_logs(const Frame& frame, const Selection& selection, const Rect& panel,
                  const StageOptions& options) {
  constexpr Vec2 kMinPanel{860, 290};
  constexpr float kMinWidthWithSites = 1200;
  constexpr float kShare = 0.46F;
  const Guidance& guide = selection.guide;
  // Answers and lessons choose their own picture, and real logs know too little for one.
  const bool is_wanted = options.aligns_logs && options.shows_logs && !selection.stage.rows &&
                         !guide.is_answer() && !guide.is_lesson() && frame.annotations.empty() &&
                         frame.player == raft::kNone && !frame.members.empty();
  if (!is_wanted || panel.h < kMinPanel.y ||
      panel.w < (sites_in(frame) != nullptr ? kMinWidthWithSites : kMinPanel.x))
    return {};
  return Rect(panel).cut_right(std::floor(panel.w * kShare));
}

Stage lay_out_logs_beside(const Stage& ring) {
  Rect area = ring.panel;
  area.cut_left(ring.area.w);
  Stage logs{ring.frame, ring.selection, ring.ui, area, ring.options, ring.ui.kept<LogsBesideKept>()};
  logs.rows = true;
  logs.half = Stage::Half::Logs;
  logs.decision = ring.decision;
  logs.font = ring.font;
  logs.small = ring.small;
  logs.arrival = ring.arrival;
  logs.add_server = ring.add_server;
  logs.switcher = ring.switcher;
  logs.shows_disks = shows_disks(logs);
  logs.states.resize(ring.at.size());
  logs.at.resize(ring.at.size());
  logs.island = ring.island;
  if (logs.kept.sides != ring.kept.sides) logs.kept.sides = ring.kept.sides;
  logs.placer.reserve(Rect(area).cut_top(kTouchTarget));  // the heading and the buttons
  arrange_rows(logs);
  logs.radius = logs.plain_radius;
  for (const Vec2 at : logs.at) logs.placer.reserve(at, logs.radius);
  lay_out_pointers(logs);
  lay_out_callouts(logs);
  logs.placer.place();
  return logs;
}

void draw_logs_beside(const Stage& logs) {
  Ui& ui = logs.ui;
  const Rect& area = logs.area;
  ui.region("stage.logs", area);
  draw_sides_of_logs(logs);
  fill(ui.list(), {area.x, area.y + 16, 1, area.h - 32}, ink(ui.theme().line));
  if (logs.add_server.empty() || logs.add_server.x > area.x + 70)
    draw_text(ui.list(), ui.semibold(logs.font, ui.theme().text), {area.x + 18, area.y + 26}, "Logs");
  if (logs.matrix.last < logs.matrix.first && !logs.shows_disks) {
    constexpr const char* kEmpty = "The logs are empty until a client writes.";
    const Pen pen = ui.regular(logs.small, ui.theme().muted);
    draw_text(ui.list(), pen, logs.matrix.clip.center(),
              text_width(pen, kEmpty) <= logs.matrix.clip.w ? kEmpty : "The logs are empty.",
              Align::Center);
  }
  // With all controls, disks or moves by hand, buttons take this place.
  if (logs.matrix.last >= logs.matrix.first && logs.selection.guide.has_few_controls && !logs.shows_disks &&
      logs.switcher.empty())
    draw_entry_signs(ui, {area.x + 70, area.y + 14, area.w - 78, 24});
  draw_rows(logs);
  draw_missing_entries(logs);
  draw_row_servers(logs);
  draw_disks(logs);
  draw_pointers(logs);
  draw_callouts(logs);
  draw_labels(logs);
}

void click_on_logs_beside(const Stage& logs) {
  const Vec2 pointer = vec(ImGui::GetIO().MousePos);
  for (std::size_t i = 0; i < logs.at.size(); ++i) {
    if (length(pointer - logs.at[i]) > logs.radius + 4) continue;
    logs.selection.select(logs.frame.members[i].id);
    logs.selection.stage.offers_for = logs.selection.subject();
    return;
  }
  if (!logs.matrix.clip.contains(pointer) || !click_on_logs(logs.matrix, logs.selection))
    logs.selection.clear();
}

}  // namespace raftarium::viz
