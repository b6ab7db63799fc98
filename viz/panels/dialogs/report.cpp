// A message of several lines, such as all errors in a file. It can be scrolled and stays until it is closed.

#include <algorithm>

#include "viz/panels/panels.h"

namespace raftarium::viz {

void draw_report(const Chrome& chrome, const Selection& selection, Ui& ui) {
  const bool asked = selection.open_popup == "report";
  if (!asked && !ImGui::IsPopupOpen("report")) return;
  constexpr float kMargin = 22;
  constexpr float kTop = 62;
  const Theme& theme = ui.theme();
  const float width = std::min(760.0F, ImGui::GetIO().DisplaySize.x - 16);
  const float room = width - 2 * kMargin - 12;
  const Pen pen = ui.mono(type::kSmall, theme.text);
  const float text_height = wrapped_height(pen, room, chrome.report);
  const float height = kTop + text_height + kMargin;
  if (!ui.open_popup("report", asked, {}, {width, height}, true)) return;
  if (chrome.report.empty()) ImGui::CloseCurrentPopup();  // another file was opened meanwhile
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  draw_text(ui.list(), ui.semibold(type::kTitle, theme.bad), origin + Vec2{kMargin, 30},
            chrome.report_title);
  const float target = ui.narrow() ? kTouchTarget : 30;
  const Rect close{origin.x + width - target - 12, origin.y + 14, target, target};
  if (ui.button(close, {"report.close", "", "Close.", "Esc", Icon::Close, Button::Style::Ghost, true}))
    ImGui::CloseCurrentPopup();
  const Rect body{origin.x + kMargin, origin.y + kTop, room, text_height};
  draw_wrapped(ui.list(), pen, body.min(), room, chrome.report);
  ui.region("report.text", body);
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, height});
  ui.scroll_by_keys("report", {origin.x, close.bottom(), width, height});
  ui.close_popup();
}

}  // namespace raftarium::viz
