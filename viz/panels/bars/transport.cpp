// The transport: the buttons that play and step, the time, the speed with the automatic pauses, and the branches.

#include <algorithm>

#include "viz/actions/controls.h"
#include "viz/actions/playback.h"
#include "viz/drawing/text.h"
#include "viz/panels/settings/settings_parts.h"

namespace raftarium::viz {
namespace {

void draw_speed_button(const Chrome& chrome, Selection& selection, Ui& ui, const Rect& area) {
  const bool is_slowed = chrome.playing && chrome.speed != kAutoSpeed &&
                         chrome.factor < kSpeeds.at(static_cast<std::size_t>(chrome.speed)).factor;
  const std::string_view name = is_slowed ? "slowed" : speed_name(chrome.speed);
  if (ui.button(area, {"speed", "", text::kSpeed, "[ slower   ] faster", Icon::None,
                       ui.narrow() ? Button::Style::Plain : Button::Style::Ghost}))
    selection.open_popup = "speed";
  ui.call(Words("Speed and automatic pauses: ") + speed_name(chrome.speed));
  const Pen pen = ui.mono(type::kSmall, ui.narrow() ? ui.theme().text : ui.theme().muted);
  const float width = text_width(pen, name);
  const Vec2 at{ui.narrow() ? area.center().x - width / 2 - 7 : area.x + 6, area.center().y};
  draw_text(ui.list(), pen, at, name);
  draw_icon(ui.list(), Icon::Chevron, at + Vec2{width + 9, 0}, 4.5F, pen.color);
  if ((chrome.breakpoints & ~kStopAtMoment) != 0)  // time will stop at a breakpoint
    ui.list()->AddCircleFilled({area.right() - 6, area.y + 6}, 3.5F, ink(ui.theme().accent), 16);
}

// Play is blue only if nothing else offers the next thing to do.
bool offers_next_thing(const Chrome& chrome) {
  if (!chrome.card) return chrome.can_hide_controls && chrome.playing;
  return !chrome.card->button.empty() || !chrome.card->measure.empty() || chrome.card->still;
}

}  // namespace

void draw_transport(const Frame& frame, const Chrome& chrome, Selection& selection, CommandSink& commands,
                    Ui& ui, const Rect& area) {
  const float height = ui.narrow() ? kTouchTarget : area.h >= 60 ? 34 : 30;
  Rect row = area.inset(0, (area.h - height) / 2);
  const bool is_led =
      selection.guide.is_lesson() || offers_next_thing(chrome) || ui.find_region("moves.main") != nullptr;
  // `tip` replaces the control's tooltip if it depends on the state.
  const auto press = [&](std::string_view name, Icon icon, std::string_view tip = {}) {
    const Control& control = control_named(name);
    const bool is_quiet = !ui.narrow() && (name == "start" || name == "end");
    const auto style = name == "play" && !is_led ? Button::Style::Primary
                       : is_quiet                ? Button::Style::Ghost
                                                 : Button::Style::Plain;
    const Rect at = row.cut_left(ui.narrow()      ? kTouchTarget
                                 : name == "play" ? 40.0F
                                 : is_quiet       ? 26.0F
                                                  : 32.0F);
    row.cut_left(is_quiet ? 2 : 4);
    if (ui.button(at, {Words("transport.") + name, "", tip.empty() ? control.tooltip : tip, control.key,
                       icon, style, true}))
      perform(control, frame, selection, commands);
    ui.call(name != "play" ? control.label : chrome.playing ? "Pause time" : "Play time");
  };
  // Small windows leave out the buttons to the start and the end. The timeline and the palette have them too.
  const bool has_ends = !selection.guide.has_few_controls;
  if (!has_ends && !ui.narrow()) row.cut_left(28);  // so that the others stay in place
  if (has_ends && (!ui.narrow() || area.w >= 270)) press("start", Icon::ToStart);
  press("back", Icon::Back);
  press("play", chrome.playing ? Icon::Pause : Icon::Play, chrome.playing ? text::kPause : text::kPlay);
  press("step", Icon::Step);
  if (has_ends && (!ui.narrow() || area.w >= 330)) press("end", Icon::ToEnd);
  // Without tabs, this is a phone's way to the list.
  if (ui.narrow() && !has_ends && frame.moves != nullptr && !frame.moves->order.empty() && row.w >= 136) {
    if (ui.button(row.cut_left(64), {"transport.moves", "Moves", "", ""}))
      selection.shows_moves() ? selection.close_dock()
                              : perform(control_named("edit.list"), frame, selection, commands);
    ui.call("List of moves", selection.shows_moves());
    row.cut_left(4);
  }
  if (ui.narrow()) return draw_speed_button(chrome, selection, ui, row.cut_right(std::min(row.w, 110.0F)));
  const Rect time{row.x + 6, area.center().y - 18, 80, 17};
  draw_text(ui.list(), ui.mono(type::kBody, ui.theme().text), {time.x, time.center().y + 1},
            text::seconds(frame.time_us) + " s");
  ui.region("time", time);
  draw_speed_button(chrome, selection, ui, {row.x, time.bottom() + 1, 84, 19});
}

void draw_branch_button(const Frame& frame, Selection& selection, Ui& ui, const Rect& area) {
  const auto current = std::ranges::find(frame.branches, frame.branch, &lab::BranchView::id);
  const Words words = digits(static_cast<std::size_t>(current - frame.branches.begin()) + 1) + "/" +
                      digits(frame.branches.size());
  if (draw_picker(ui, area, "branches", words, "", text::kBranches, Icon::Branch))
    selection.open_popup = "branches";
  ui.call("Branch " + words);
}

void draw_speed_menu(const Chrome& chrome, const Selection& selection, CommandSink& commands, Ui& ui,
                     bool has_pauses) {
  const bool asked = selection.open_popup == "speed";
  if (!asked && !ImGui::IsPopupOpen("speed")) return;
  const float row = ui.narrow() ? kTouchTarget : 30;
  const Vec2 size{280, 50 + row + (has_pauses ? 30 + row * (kBreakpoints.size() + 2) : 0)};
  const Rect* from = ui.find_region("speed");
  if (!ui.open_popup("speed", asked, beside_button(from != nullptr ? *from : Rect{}, size), size)) return;
  const Vec2 corner = vec(ImGui::GetCursorScreenPos());
  ImGui::Dummy({1, size.y - 1});  // a low window scrolls
  Rect rest = Rect{corner.x, corner.y, size.x, size.y}.inset(14, 8);
  const auto heading = [&](std::string_view words) {
    draw_text(ui.list(), ui.semibold(type::kBody, ui.theme().text), {rest.x, rest.cut_top(30).center().y},
              words);
  };
  const auto toggle = [&](std::string_view name, std::string_view label, bool on,
                          const Steering& steering) {
    const Rect area = rest.cut_top(row);
    draw_text(ui.list(), ui.regular(type::kBody, ui.theme().text), {area.x, area.center().y}, label);
    if (switch_item(ui, area, Words("speed.") + name, label, on)) commands.steer(steering);
  };
  heading(Words("Speed: ") + speed_name(chrome.speed));
  const bool is_auto = chrome.speed == kAutoSpeed;
  if (has_pauses)
    toggle("auto", "Follow the events", is_auto, cmd::SetSpeed{is_auto ? kUsualSpeed : kAutoSpeed});
  const auto speed = static_cast<std::size_t>(is_auto ? kUsualSpeed : chrome.speed);
  if (const auto to = step_slider(ui, "speed", rest.cut_top(row), {speed, speed + 1, kSpeeds.size()}).to)
    commands.steer(cmd::SetSpeed{static_cast<int>(*to)});
  if (has_pauses) {
    toggle("slow_motion", "Slow motion at key events", chrome.slow_motion, cmd::ToggleSlowMotion{});
    heading("Pause automatically");
    for (const Breakpoint& point : kBreakpoints)
      toggle(Words("stop.") + point.name, point.brief, (chrome.breakpoints & point.bit) != 0,
             cmd::ToggleBreakpoint{point.bit});
  }
  ui.close_popup();
}

}  // namespace raftarium::viz
