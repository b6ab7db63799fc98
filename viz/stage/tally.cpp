// A majority by name: one dot for each voter, filled once its reply has arrived. Many voters, or little room, make it
// a bar with a mark at the majority. A joint configuration has two of either.

#include <algorithm>
#include <cmath>
#include <utility>

#include "viz/frame/find.h"
#include "viz/stage/parts.h"
#include "viz/stage/server_names.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kMaxDots = 6;  // voters
constexpr float kDotGap = 3;         // px
constexpr Vec2 kTallyBar{90, 8};     // px, for the smallest type
constexpr float kMarkOverhang = 3;   // px above and below the bar

bool is_bar(const Tally& tally, TallyForm form) {
  return form == TallyForm::Bar || std::max(tally.voters.count(), tally.old_voters.count()) > kMaxDots;
}

Pen dot_pen(const Stage& stage, Rgb color = 0) { return stage.ui.semibold(stage.small, color); }
Pen half_pen(const Stage& stage) { return stage.ui.regular(stage.small, stage.ui.theme().text); }

// A dot or a bar, relative to the tally's corner.
struct TallyPart {
  const ServerSet* half;
  Rect box;
  std::size_t voter = 0;  // 0 for a bar
  Words name{};
};

Passing<TallyPart> parts_of_tally(const Stage& stage, const Tally& tally, TallyForm form) {
  Passing<TallyPart> parts;
  if (form == TallyForm::None || tally.voters.none()) return parts;
  const bool is_joint = tally.old_voters.any();
  const float indent = is_joint ? text_width(half_pen(stage), "new") + 2 * kDotGap : 0;
  const float dot = std::round(2.15F * stage.small);
  const auto next_line = [&] {
    return Vec2{indent, parts.empty() ? 0 : parts.back().box.bottom() + kDotGap};
  };
  for (const ServerSet* half : {&tally.old_voters, &tally.voters}) {
    if (half->any() && is_bar(tally, form)) {
      const float height = is_joint ? stage.small + 2 : kTallyBar.y * stage.scale() + 2 * kMarkOverhang;
      parts.push_back({half, {indent, next_line().y, kTallyBar.x * stage.scale(), height}});
      continue;
    }
    std::size_t count = 0;
    for (std::size_t id = 1; (*half >> id).any(); ++id) {
      if (!half->test(id)) continue;
      const Vec2 at =
          count++ == 0 ? next_line() : Vec2{parts.back().box.right() + kDotGap, parts.back().box.y};
      Words name = fitted_name(stage.frame, raft::NodeId(id), dot_pen(stage), 4.5F * stage.small);
      const float width = name.size() <= 2 ? dot : text_width(dot_pen(stage), name) + 9;
      parts.push_back({half, {at.x, at.y, width, dot}, id, std::move(name)});
    }
  }
  return parts;
}

void draw_tally_dot(const Stage& stage, const Tally& tally, const TallyPart& part, const Rect& box,
                    Rgb color) {
  Ui& ui = stage.ui;
  if (tally.yes[part.voter]) {
    fill(ui.list(), box, ink(color), box.h / 2);
    draw_text(ui.list(), dot_pen(stage, ink_on(color)), box.center(), part.name, Align::Center);
    return;
  }
  const bool is_against = tally.no[part.voter];
  const Rgb edge = is_against ? ui.theme().bad : ui.theme().muted;
  outline(ui.list(), box, ink(edge), box.h / 2, is_against ? 2.0F : 1.0F);
  draw_text(ui.list(), dot_pen(stage, edge), box.center(),
            is_against && part.name.size() <= 3 ? Words("no") : part.name, Align::Center);
}

}  // namespace

Vec2 size_of_tally(const Stage& stage, const Tally& tally, TallyForm form) {
  Vec2 size;
  for (const TallyPart& part : parts_of_tally(stage, tally, form))
    size = {std::max(size.x, part.box.right()), part.box.bottom()};
  return size;
}

void draw_tally_bar(Ui& ui, const Rect& bar, const Share& share, std::size_t against, Rgb color,
                    bool marks_majority) {
  const Theme& theme = ui.theme();
  const float pitch = bar.w / static_cast<float>(share.of);
  const auto edge = [&](std::size_t voters) {
    return std::round(bar.x + pitch * static_cast<float>(voters));
  };
  for (std::size_t i = 0; i < share.of; ++i) {
    const Rect segment{edge(i) + 1, std::round(bar.y), edge(i + 1) - edge(i) - 1, bar.h};
    const Rgb undecided = blend(theme.ground, theme.muted, 0.35F);
    const Rgb others = share.of - i <= against ? theme.bad : undecided;
    fill(ui.list(), segment, ink(i < share.have ? color : others), 1);
  }
  if (marks_majority)
    fill(ui.list(),
         {edge(share.needed()) - 0.5F, std::round(bar.y) - kMarkOverhang, 2, bar.h + 2 * kMarkOverhang},
         ink(theme.text));
}

void draw_tally(const Stage& stage, const Tally& tally, TallyForm form, Vec2 corner, Rgb color) {
  const ServerSet* named = nullptr;
  for (const TallyPart& part : parts_of_tally(stage, tally, form)) {
    const Rect box = part.box.moved(corner);
    if (tally.old_voters.any() && std::exchange(named, part.half) != part.half)
      draw_text(stage.ui.list(), half_pen(stage), {corner.x, box.center().y},
                part.half == &tally.voters ? "new" : "old");
    if (part.voter != 0) {
      draw_tally_dot(stage, tally, part, box, color);
    } else {
      draw_tally_bar(stage.ui, box_around(box.center(), kTallyBar * stage.scale()), tally.share(*part.half),
                     (*part.half & tally.no).count(), color, counts_majorities(stage.frame));
    }
  }
}

}  // namespace raftarium::viz
