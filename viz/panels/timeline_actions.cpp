// The actions of the scenario, as words above the rail of the timeline. In free play, a click edits one and a drag
// moves it.

#include <algorithm>
#include <cmath>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/sort.h"
#include "viz/drawing/text.h"
#include "viz/panels/timeline_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kWidestLabel = 220;  // px
constexpr float kLabelGap = 4;       // px between a tick and its words

bool has_failed(const lab::ActionMark& mark) { return mark.state == lab::ActionMark::State::Failed; }

Words label_with_reason(const lab::ActionMark& mark, const sim::Names& names) {
  const Words label = action_label(mark, names);
  return has_failed(mark) ? label + ": " + mark.why : label;
}

Pen action_pen(const Ui& ui, Rgb color) { return ui.medium(ui.narrow() ? 9.0F : 10.0F, color); }

// Kept between pictures.
struct PlacedActions {
  struct Placed {
    std::size_t index;
    sim::TimeUs time_us;
    float x;
    float from, to;     // of the tick with its words
    std::string words;  // empty: a tick only
  };
  std::shared_ptr<const std::vector<lab::ActionMark>> marks;
  TimeScale scale;
  std::vector<Placed> all;  // in the order in which they got their places
  bool is_gripped = false;
  std::optional<std::size_t> held;  // index of the action on which the present press began

  // Failed actions get their words first, then the others by time. Ticks on the same pixel are placed once.
  void place(const Frame& frame, const Pen& pen, const Rect& band) {
    all.clear();
    std::vector<Placed> wanted;
    for (std::size_t i = 0; i < marks->size(); ++i) {
      const std::optional<sim::TimeUs>& time_us = (*marks)[i].time_us;
      if (!time_us) continue;
      const float x = scale.x(*time_us);
      wanted.push_back({i, *time_us, x, x - 1, x + 1, {}});
    }
    base::sort_stably(wanted, [&](const Placed& a, const Placed& b) {
      return std::pair(!has_failed((*marks)[a.index]), a.time_us) <
             std::pair(!has_failed((*marks)[b.index]), b.time_us);
    });
    std::vector<std::pair<float, float>> taken;
    const auto is_free = [&](float from, float to) {
      return from >= band.x && to <= band.right() &&
             std::none_of(taken.begin(), taken.end(), [&](const auto& other) {
               return from < other.second + kLabelGap && other.first < to + kLabelGap;
             });
    };
    for (Placed& one : wanted) {
      if (!all.empty() && std::fabs(one.x - all.back().x) < 1) continue;
      const Words words = fitted(pen, label_with_reason((*marks)[one.index], frame.names),
                                 std::min(kWidestLabel, band.w / 2));
      const float width = kLabelGap + text_width(pen, words);
      const bool fits_after = is_free(one.from, one.x + width);
      if (fits_after || is_free(one.x - width, one.to)) {
        (fits_after ? one.to : one.from) = fits_after ? one.x + width : one.x - width;
        one.words = kept(words);
        taken.emplace_back(one.from, one.to);
      }
      all.push_back(std::move(one));
    }
  }

  // A tick under the pointer comes before the words that run over it.
  const Placed* at(Vec2 pointer, const Rect& band, float reach) const {
    if (!band.contains(pointer)) return nullptr;
    const Placed* found = nullptr;
    float nearest = reach;
    for (const Placed& one : all) {
      const float outside = std::max({one.from - pointer.x, pointer.x - one.to, 0.0F});
      const float away = std::min(std::fabs(pointer.x - one.x), outside + 3);
      if (away >= nearest) continue;
      nearest = away;
      found = &one;
    }
    return found;
  }
};

// Rounds to a power of ten that is finer than a pixel, but at least to a millisecond.
sim::TimeUs dragged_time(const TimeScale& scale, float x) {
  sim::TimeUs step = 1000;
  while (static_cast<float>(step * 10) * scale.width <= static_cast<float>(scale.end_us)) step *= 10;
  return (scale.time(x) + step / 2) / step * step;
}

void draw_placed(const PlacedActions::Placed& one, const Pen& pen, Ui& ui, const Rect& band, float rail) {
  const float top = one.words.empty() ? band.bottom() - 2 : band.y + 2;
  line(ui.list(), {one.x - 0.5F, top}, {one.x - 0.5F, rail - 2}, pen.color);
  const float left = one.to > one.x + kLabelGap ? one.x + kLabelGap : one.from;
  if (!one.words.empty()) draw_text(ui.list(), pen, {left, band.center().y}, one.words);
  ui.region("timeline.action." + digits(one.index), {one.from, band.y, one.to - one.from, band.h});
}

// Shows where the held action would go, and moves it there when it is dropped.
void drag_action(const PlacedActions::Placed& held, const TimeScale& scale, const Item& grip,
                 CommandSink& commands, Ui& ui, const Rect& band) {
  const ImGuiIO& io = ImGui::GetIO();
  const sim::TimeUs time_us = dragged_time(scale, held.x + io.MousePos.x - io.MouseClickedPos[0].x);
  if (!grip.held)
    return commands.steer(
        {Steering::Kind::MoveAction, static_cast<std::int64_t>(held.index), std::to_string(time_us)});
  const float x = scale.x(time_us);
  const Pen pen = action_pen(ui, ui.theme().accent);
  const Words words = "to " + text::seconds(time_us) + " s";
  const float width = text_width(pen, words) + 2 * kLabelGap;
  const Rect place{x + width > band.right() ? x - width : x, band.y, width, band.h};
  fill(ui.list(), place, ink(ui.theme().panel));
  draw_text(ui.list(), pen, place.center(), words, Align::Center);
  line(ui.list(), {x, band.y}, {x, band.bottom() + 8}, pen.color, 2);
}

}  // namespace

bool draw_actions(const Frame& frame, const TimeScale& scale, const Item& grip, CommandSink& commands,
                  Ui& ui, const Rect& area, float rail) {
  PlacedActions& placed = ui.kept<PlacedActions>();
  const bool begins = !std::exchange(placed.is_gripped, grip.gripped) && grip.gripped;
  if (!grip.gripped || !frame.editable) placed.held.reset();
  if (frame.actions == nullptr) return false;
  const Theme& theme = ui.theme();
  const Rect band{area.x + 2, area.y + 2, area.w - 4, rail - area.y - 10};
  if (placed.marks != frame.actions || placed.scale != scale) {
    placed.marks = frame.actions;
    placed.scale = scale;
    placed.place(frame, action_pen(ui, theme.muted), band);
  }
  const ImGuiIO& io = ImGui::GetIO();
  const float reach = ui.narrow() ? kTouchTarget / 2 : 7;
  const Rect reached = ui.narrow() ? band.inset(0, -4) : band;
  if (begins && frame.editable) {
    if (const auto* pressed = placed.at(vec(io.MouseClickedPos[0]), reached, reach))
      placed.held = pressed->index;
  }
  const auto* pointed =
      grip.hovered && !grip.dragged ? placed.at(vec(io.MousePos), reached, reach) : nullptr;
  const PlacedActions::Placed* held = nullptr;
  for (const PlacedActions::Placed& one : placed.all) {
    if (placed.held == one.index) held = &one;
    const Rgb color = has_failed((*frame.actions)[one.index]) ? theme.bad
                      : &one == pointed || &one == held       ? theme.text
                                                              : theme.muted;
    draw_placed(one, action_pen(ui, color), ui, band, rail);
  }
  if (pointed != nullptr && !ui.popup_is_open() && io.MouseSource != ImGuiMouseSource_TouchScreen) {
    ui.tooltip_now(label_with_reason((*frame.actions)[pointed->index], frame.names) +
                       (frame.editable ? ". Click to edit, or drag to another time." : ""),
                   text::seconds(pointed->time_us) + " s");
  }
  if (held == nullptr) return placed.held.has_value();
  if (grip.dragged) {
    drag_action(*held, scale, grip, commands, ui, band);
  } else if (grip.clicked) {
    commands.steer({Steering::Kind::EditAction, static_cast<std::int64_t>(held->index), {}});
  }
  return true;
}

}  // namespace raftarium::viz
