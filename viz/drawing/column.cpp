#include "viz/drawing/column.h"

#include <algorithm>

namespace raftarium::viz {

void Column::paragraph(const Pen& pen, std::string_view words, const char* region,
                       const char* read_before) {
  const float height = wrapped_height(pen, width, words);
  if (draws) {
    draw_wrapped(ui.list(), pen, {x, y}, width, words);
    ui.read(Words(read_before).append(words));
    ui.region(region, {x, y, width, height});
  }
  y += height + 6;
}

bool Column::link(std::string_view name, std::string_view label, std::string_view tip, Align align) const {
  if (!draws) return false;
  const Pen pen = ui.medium(type::kSmall, theme.accent);
  const float wide = std::max(target, text_width(pen, label) + 12);
  const bool is_left = align == Align::Left;
  const Rect area{is_left ? x - 6 : x + width + 6 - wide, y, wide, target};
  const Item it = ui.item(name, area);
  ui.call(label);
  ui.tooltip(tip);
  if (it.hovered) fill(ui.list(), area, ink(theme.accent, Ui::kPointed), kCorner);
  draw_text(ui.list(), pen, {is_left ? x : x + width, area.center().y}, label, align);
  return it.clicked;
}

Column::Entry Column::entry(std::string_view name, const Pen& pen, std::string_view words, float before,
                            float after) {
  const float room = width - before - after;
  const float height = wrapped_height(pen, room, words);
  Entry made;
  row(std::max(target, height + 10), [&](const Rect& area) {
    const Item it = ui.item(name, area.inset(-6, 0));
    ui.call(words);
    if (it.hovered) fill(ui.list(), area.inset(-6, 0), ink(theme.accent, Ui::kPointed), kCorner);
    draw_wrapped(ui.list(), pen, {x + before, area.center().y - height / 2}, room, words);
    made = {area, it.clicked};
  });
  return made;
}

MoreSign::MoreSign(Ui& ui, const Rect& child, Rgb ground) : ui_(ui), ground_(ground) {
  constexpr float kHeight = 26;
  if (ImGui::GetScrollY() >= ImGui::GetScrollMaxY() - 1) return;
  sign_ = {child.right() - kTouchTarget - 18, child.bottom() - kHeight, kTouchTarget, kHeight};
  const float reach = ui.narrow() ? kTouchTarget : kHeight;
  ui.set_each_alone(false);
  if (ui.item("card.more", {sign_.x, sign_.bottom() - reach, sign_.w, reach}).clicked)
    ImGui::SetScrollY(ImGui::GetScrollY() + (child.h - kHeight) * 0.9F);
  ui.listed().role = Listed::Role::None;  // the listing has the whole text anyway
  ui.set_each_alone(true);
}

void MoreSign::draw() const {
  if (sign_.empty()) return;
  fill(ui_.list(), sign_, ink(ui_.theme().accent), sign_.h / 2);
  draw_icon(ui_.list(), Icon::Chevron, sign_.center(), 9, ink(ground_));
}

ScrolledColumn::ScrolledColumn(Ui& kit, const char* name, const Rect& area, Vec2 margin, bool has_more_sign)
    : Column{kit, true, area.x + margin.x, area.w - 2 * margin.x - 4, margin.y}, area_(area) {
  ImGui::SetCursorScreenPos(im(area.min()));
  ImGui::BeginChild(name, {area.w, area.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  origin_ = vec(ImGui::GetCursorScreenPos());
  y += origin_.y;
  if (has_more_sign) more_.emplace(kit, area, theme.panel);
}

ScrolledColumn::~ScrolledColumn() {
  ImGui::SetCursorScreenPos(im(origin_));
  ImGui::Dummy({1, y + 8 - origin_.y});
  fade_scrolled(area_, theme.panel);
  if (more_) more_->draw();
  ImGui::EndChild();
}

}  // namespace raftarium::viz
