// A majority by name: one dot for each voter, filled once its reply has arrived. A joint configuration has two rows.

#include <algorithm>

#include "viz/frame/find.h"
#include "viz/stage/parts.h"
#include "viz/stage/server_names.h"

namespace raftarium::viz {

Vec2 draw_tally(const Stage& stage, const Tally& tally, std::size_t in_a_line, const Vec2* corner,
                Rgb color) {
  constexpr float kApart = 3;
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const float height = std::round(2.15F * stage.small);
  const Pen pen = ui.semibold(stage.small, theme.muted);
  const Pen label = ui.regular(stage.small, theme.text);
  const Vec2 origin = corner != nullptr ? *corner : Vec2{};
  const float indent = tally.old_voters.any() ? text_width(label, "new") + 2 * kApart : 0;
  Vec2 size{0, -kApart};
  for (const ServerSet* half : {&tally.old_voters, &tally.voters}) {
    if (indent > 0 && corner != nullptr)
      draw_text(ui.list(), label, origin + Vec2{0, size.y + kApart + height / 2},
                half == &tally.voters ? "new" : "old");
    std::size_t count = 0;
    float x = 0;
    for (std::size_t id = 1; (*half >> id).any(); ++id) {
      if (!half->test(id)) continue;
      if (count++ % in_a_line == 0) {
        x = indent;
        size.y += kApart + height;
      }
      const Words name = fitted_name(stage.frame, raft::NodeId(id), pen, 4.5F * stage.small);
      const Rect dot{origin.x + x, origin.y + size.y - height,
                     name.size() <= 2 ? height : text_width(pen, name) + 9, height};
      size.x = std::max(size.x, x + dot.w);
      x += dot.w + kApart;
      if (corner == nullptr) continue;
      if (tally.yes[id]) fill(ui.list(), dot, ink(color), height / 2);
      if (!tally.yes[id])
        outline(ui.list(), dot, ink(tally.no[id] ? theme.bad : theme.muted), height / 2,
                tally.no[id] ? 2.0F : 1.0F);
      draw_text(ui.list(),
                {pen.font, pen.size,
                 ink(tally.yes[id]  ? ink_on(color)
                     : tally.no[id] ? theme.bad
                                    : theme.muted)},
                dot.center(), tally.no[id] && name.size() <= 3 ? Words("no") : name, Align::Center);
    }
  }
  return size.x > 0 ? size : Vec2{};
}

}  // namespace raftarium::viz
