// The tiles of the gallery and of an assignment, with their miniatures and badges.

#include <algorithm>
#include <cmath>
#include <numbers>

#include "viz/panels/gallery/gallery_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kTileInside = 12;  // px from a tile's edge to its content
constexpr float kTileImage = 56;   // px of width and height

using TileKind = ScenarioInfo::Kind;

Pen tile_title_pen(const Ui& ui) { return ui.semibold(type::kBody, ui.theme().text); }
Pen tile_line_pen(const Ui& ui) { return ui.regular(type::kSmall, ui.theme().muted); }

float room_for_words(float width) { return width - kTileImage - 3 * kTileInside; }

void draw_task_badge(TileKind kind, const TileState& state, Ui& ui, Vec2 at) {
  constexpr float kRadius = 18;
  const Theme& theme = ui.theme();
  const Rgb color = state.is_late                      ? theme.warning
                    : state.is_done                    ? theme.good
                    : state.is_chosen || state.is_next ? theme.accent
                                                       : theme.muted;
  ui.list()->AddCircleFilled(im(at), kRadius, ink(color, state.is_next ? 1.0F : 0.12F));
  ui.list()->AddCircle(im(at), kRadius, ink(color), 0, 1.5F);
  if (state.is_late) {
    cross(ui.list(), at, 6, ink(color), 2.5F);
  } else if (state.is_done) {
    line(ui.list(), at + Vec2{-7, 0}, at + Vec2{-2, 6}, ink(color), 2.5F);
    line(ui.list(), at + Vec2{-2, 6}, at + Vec2{8, -6}, ink(color), 2.5F);
  } else if (state.number > 0) {
    draw_text(ui.list(), ui.semibold(type::kLarge, state.is_next ? theme.on_accent : color), at,
              digits(state.number), Align::Center);
  } else {
    const Icon icon = kind == TileKind::Lesson       ? Icon::Play
                      : kind == TileKind::Kept       ? Icon::Branch
                      : kind == TileKind::Experiment ? Icon::Dots
                                                     : Icon::Pencil;
    draw_icon(ui.list(), icon, at, 7, ink(color));
  }
}

void draw_miniature_member(const Miniature::Member& member, Ui& ui, Vec2 at, float r) {
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const ImU32 edge = ink(term_color(theme, member.term));
  const ImU32 tint = ink(blend(theme.raised, term_fill(member.term), 0.25F));
  if (!member.runs) {
    cross(list, at, r * 0.6F, ink(theme.bad), 2);
  } else if (member.role == raft::Role::Leader) {
    polygon(list, hexagon(at, r * 1.8F), ink(term_fill(member.term), 0.22F), 0, 0);
    polygon(list, hexagon(at, r * 1.4F), ink(term_fill(member.term)), ink(term_fill(member.term)), 1);
  } else if (member.role == raft::Role::Follower) {
    list->AddCircleFilled(im(at), r * 0.85F, tint);
    list->AddCircle(im(at), r * 0.85F, edge, 0, 1.5F);
  } else {
    polygon(list, diamond(at, r * 1.3F), tint, edge, 1.5F);
  }
}

}  // namespace

// As on the stage, only links that carry something are drawn: those of leaders and candidates. A cut one is red, and
// ends halfway.
void draw_miniature(const Miniature& picture, Ui& ui, const Rect& area) {
  const std::size_t count = picture.members.size();
  const float r = area.w * (count > 9 ? 0.055F : count > 5 ? 0.09F : 0.107F);
  const auto place = [&](std::size_t i) {
    const float angle =
        (static_cast<float>(i) / static_cast<float>(count) - 0.25F) * 2 * std::numbers::pi_v<float>;
    return area.center() + Vec2{std::cos(angle), std::sin(angle) + 0.12F} * (area.w * 0.38F);
  };
  for (std::size_t from = 0; from < count; ++from) {
    const Miniature::Member& sender = picture.members[from];
    for (std::size_t to = 0; sender.runs && sender.role != raft::Role::Follower && to < count; ++to) {
      if (to == from || !picture.members[to].runs) continue;
      const std::pair<std::size_t, std::size_t> link{std::min(from, to), std::max(from, to)};
      if (std::ranges::contains(picture.open, link)) {
        line(ui.list(), place(from), place(to), ink(term_color(ui.theme(), sender.term), 0.45F));
      } else {
        dashed(ui.list(), {place(from), (place(from) + place(to)) * 0.5F}, ink(ui.theme().bad), 1.2F, 3, 2);
      }
    }
  }
  for (std::size_t i = 0; i < count; ++i) draw_miniature_member(picture.members[i], ui, place(i), r);
}

Words tile_name(const ScenarioInfo& info) {
  const char* kind = info.kind == TileKind::Lesson       ? "lesson."
                     : info.kind == TileKind::Exercise   ? "exercise."
                     : info.kind == TileKind::Kept       ? "kept."
                     : info.kind == TileKind::Experiment ? "experiment."
                                                         : "scenario.";
  return Words(kind) + info.name;
}

float tile_height(const ScenarioInfo& info, const Ui& ui, float width) {
  const float room = room_for_words(width);
  const float words = wrapped_height(tile_title_pen(ui), room, info.title) + 3 +
                      wrapped_height(tile_line_pen(ui), room, info.line);
  return std::max(kTileImage, words) + 2 * kTileInside - 4;
}

Item draw_tile(const ScenarioInfo& info, const TileState& state, Ui& ui, const Rect& area) {
  constexpr float kKindWidth = 70;
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const Item it = ui.item(tile_name(info), area);
  ui.call(Words(info.title) +
              (state.is_late   ? " (no point): "
               : state.is_done ? " (done): "
                               : ": ") +
              info.line,
          state.is_chosen);
  const Rgb ground = it.hovered ? theme.hover : theme.raised;
  fill(list, area, ink(state.is_current ? blend(ground, theme.accent, 0.14F) : ground), kCorner);
  outline(list, area, ink(state.is_current ? theme.accent : theme.line), kCorner);
  const Rect picture{area.x + kTileInside, area.center().y - kTileImage / 2, kTileImage, kTileImage};
  if (info.kind == TileKind::Scenario) {
    draw_miniature(info.picture, ui, picture);
  } else {
    draw_task_badge(info.kind, state, ui, picture.center());
  }
  const bool names_kind = state.names_kind && area.w > 8 * kKindWidth;
  if (names_kind) {
    draw_text(list, tile_line_pen(ui), {area.right() - 18, area.center().y},
              info.kind != TileKind::Lesson                            ? "Exercise"
              : info.is_chapter || classroom::names_reading(info.name) ? "Course"
                                                                       : "Lesson",
              Align::Right);
  }
  const float x = area.x + kTileImage + 2 * kTileInside;
  const float room = room_for_words(area.w) - (names_kind ? kKindWidth : 0);
  const float title = wrapped_height(tile_title_pen(ui), room, info.title);
  const float top = area.center().y - (title + 3 + wrapped_height(tile_line_pen(ui), room, info.line)) / 2;
  draw_wrapped(list, tile_title_pen(ui), {x, top}, room, info.title);
  draw_wrapped(list, tile_line_pen(ui), {x, top + title + 3}, room, info.line);
  return it;
}

}  // namespace raftarium::viz
