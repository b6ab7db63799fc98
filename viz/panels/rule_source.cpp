// The function that applies a rule, as a pop-up with line numbers. Long lines wrap.

#include <algorithm>

#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

// Returns the height of the lines. `at`: their top left corner; nullopt only measures them.
float draw_source_lines(const lab::SourceExcerpt& source, Ui& ui, std::optional<Vec2> at, float width) {
  constexpr float kGutter = 40;
  const Theme& theme = ui.theme();
  float y = 0;
  std::size_t number = source.line;
  for (std::string_view rest = source.text; !rest.empty(); ++number) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    const bool is_comment =
        line.substr(std::min(line.find_first_not_of(' '), line.size())).starts_with("//");
    const Pen pen = ui.mono(type::kSmall, is_comment ? theme.good : theme.text);
    if (at) {
      draw_text(ui.list(), ui.mono(type::kSmall, theme.muted), *at + Vec2{kGutter - 12, y + pen.size / 2},
                digits(number), Align::Right);
      draw_wrapped(ui.list(), pen, *at + Vec2{kGutter, y}, width - kGutter, line);
    }
    y += std::max(pen.size, wrapped_height(pen, width - kGutter, line)) + 2;
  }
  return y;
}

}  // namespace

void draw_rule_source(const Chrome& chrome, const Selection& selection, CommandSink& commands, Ui& ui) {
  const bool asked = selection.open_popup == "source";
  if (!asked && !ImGui::IsPopupOpen("source")) return;
  constexpr float kTop = 68;
  const Theme& theme = ui.theme();
  const lab::SourceExcerpt& source = chrome.source;
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  const float margin = ui.narrow() ? 10 : 22;
  const float width = std::min(860.0F, window.x - 16);
  const float room = width - 2 * margin;
  const float lines = draw_source_lines(source, ui, std::nullopt, room) + 16;
  const float height = std::min(kTop + lines + 4, window.y - 48);
  if (!ui.open_popup("source", asked, {}, {width, height}, true)) return;
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  const float target = ui.narrow() ? kTouchTarget : 30;
  Rect row{origin.x + margin, origin.y + 6 + (kTouchTarget - target) / 2, width - margin - 12, target};
  const Rect close = row.cut_right(target);
  const Rect copy = row.cut_right(chrome.can_copy ? ui.button_width("Copy") + 6 : 0);
  const Pen title = ui.semibold(type::kLarge, theme.text);
  draw_text(ui.list(), title, {row.x, row.center().y}, fitted(title, chrome.source_of, row.w - 8));
  const Pen place = ui.mono(type::kSmall, theme.muted);
  draw_text(ui.list(), place, {row.x, origin.y + kTop - 12},
            fitted_in_middle(place, Words(source.path) + ":" + digits(source.line), room));
  if (chrome.can_copy && ui.button({copy.x, copy.y, copy.w - 6, copy.h}, {"source.copy", "Copy", "", ""}))
    commands.steer(cmd::CopyRuleSource{});
  if (ui.button(close, {"source.close", "", "Close.", "Esc", Icon::Close, Button::Style::Ghost}))
    ImGui::CloseCurrentPopup();
  ui.region("source", {origin.x, origin.y, width, height});

  const Rect body{origin.x, origin.y + kTop, width, height - kTop - 4};
  fill(ui.list(), body, ink(theme.ground));
  ImGui::SetCursorScreenPos(im(body.min()));
  if (asked) ImGui::SetNextWindowScroll({0, 0});
  ImGui::BeginChild("lines", {body.w, body.h}, ImGuiChildFlags_None,
                    ImGuiWindowFlags_NoNav | ImGuiWindowFlags_NoBackground);
  draw_source_lines(source, ui, vec(ImGui::GetCursorScreenPos()) + Vec2{margin, 8}, room);
  ImGui::Dummy({1, lines - 1});
  ui.scroll_by_keys("source.lines", body);
  ImGui::EndChild();
  ui.close_popup();
}

}  // namespace raftarium::viz
