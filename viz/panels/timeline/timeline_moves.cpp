// The moves of the present instant. They take no room on the axis of time, so they have a strip of their own beside the
// playhead, with a dot for each.

#include <algorithm>

#include "viz/panels/timeline/timeline_parts.h"

namespace raftarium::viz {

MoveStrip move_strip(const Frame& frame, float playhead_x, const Ui& ui, const Rect& band) {
  constexpr float kPitch = 12;  // px from dot to dot, if there is room
  MoveStrip strip;
  if (frame.actions == nullptr || !frame.waiting.is_shown) return strip;
  for (const std::size_t number : frame.waiting.actions) {
    const lab::ActionMark& mark = frame.actions->at(number);
    if (mark.state == lab::ActionMark::State::Done) strip.moves.push_back(&mark);
  }
  if (strip.moves.size() < 2) return {};
  const Words all = digits(strip.moves.size());
  strip.words_width = text_width(ui.medium(type::kSmall, 0), "move " + all + " of " + all) + 14;
  const float width =
      std::min(band.w * 0.6F, strip.words_width + kPitch * static_cast<float>(strip.moves.size()) + 4);
  const bool fits_after = playhead_x + 3 + width <= band.right();
  strip.box = {fits_after ? playhead_x + 3 : std::max(band.x, playhead_x - 3 - width), band.y, width,
               band.h};
  return strip;
}

void draw_move_strip(const Frame& frame, const MoveStrip& strip, const Item& grip, CommandSink& commands,
                     Ui& ui) {
  const std::size_t count = strip.moves.size();
  if (count == 0) return;
  const Theme& theme = ui.theme();
  const auto made = static_cast<std::size_t>(std::ranges::count_if(

      strip.moves,
      [&](const lab::ActionMark* mark) { return mark->event != 0 && mark->event <= frame.event; }));
  Rect rest = strip.box;
  fill(ui.list(), rest, ink(theme.raised), kCorner);
  draw_text(ui.list(), ui.medium(type::kSmall, theme.text), {rest.x + 7, rest.center().y},
            made == count ? digits(count) + " moves" : "move " + digits(made) + " of " + digits(count));
  ui.region("timeline.moves", rest.cut_left(strip.words_width));
  const float pitch = (rest.w - 4) / static_cast<float>(count);
  const float pointer = ImGui::GetIO().MousePos.x;
  for (std::size_t i = 0; i < count; ++i) {
    const lab::ActionMark& move = *strip.moves[i];
    const Rect slot = rest.cut_left(pitch);
    const bool is_pointed_at =
        (grip.hovered || grip.gripped) && pointer >= slot.x && pointer < slot.right();
    const bool is_lit = i + 1 == made || is_pointed_at;
    const Rgb color = is_fault(move.action.command) ? theme.bad : is_lit ? theme.text : theme.muted;
    ui.list()->AddCircleFilled(im(slot.center()), std::min(is_lit ? 4.5F : 3.0F, pitch / 2 + 1),
                               ink(color, i < made || is_lit ? 1 : 0.4F));
    ui.region("timeline.move." + digits(i + 1), slot);
    if (!is_pointed_at) continue;
    ui.tooltip_now(action_label(move, frame.names), "move " + digits(i + 1));
    if ((grip.clicked || grip.dragged) && move.event != 0 && move.event != frame.event)
      commands.steer(cmd::SeekEvent{move.event});
  }
}

}  // namespace raftarium::viz
