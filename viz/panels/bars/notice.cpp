// The short notice: at the lower edge of the stage, unless it would cover something there.

#include <algorithm>
#include <initializer_list>
#include <limits>
#include <string>
#include <string_view>

#include "viz/drawing/text.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

constexpr Vec2 kNoticePadding{14, 7};

struct NoticeObstacle {
  Rect area;
  float cost;  // of covering a square pixel
};

Passing<NoticeObstacle> notice_obstacles(const Ui& ui) {
  constexpr float kAboveLog = 36;  // px for the indexes and the role
  Passing<NoticeObstacle> all;
  Rect network;  // between the servers, where messages travel
  for (const auto& [region, area] : ui.regions().sorted()) {
    const std::string_view name = std::string_view(region).substr(region.starts_with("b.") ? 2 : 0);
    const auto is_any = [&](std::initializer_list<std::string_view> prefixes) {
      return std::ranges::any_of(prefixes, [&](auto one) { return name.starts_with(one); });
    };
    if (is_any({"joint.label", "cut.label", "heal.", "stage.", "offer.", "client"})) {
      all.push_back({area.inset(-6, -6), 200});
    } else if (is_any({"member."})) {
      // The region is only the middle of the server's shape, three fifths of its width.
      all.push_back({area.inset(-area.w / 2, -area.h / 2), 10});
      network = bounds_of(network, area);
    } else if (is_any({"log.", "snapshot.", "folded.", "values.", "disk.strip.", "callouts.", "harm.",
                       "region.label"})) {
      all.push_back({area.inset(-4, -4), 10});
      if (is_any({"log."})) all.push_back({{area.x, area.y - kAboveLog, area.w, kAboveLog}, 1});
    }
  }
  all.push_back({network, 0.5F});
  return all;
}

float cost_of_notice(const Passing<NoticeObstacle>& obstacles, const Rect& box) {
  float cost = 0;
  for (const NoticeObstacle& obstacle : obstacles) {
    const Rect covered = common(box, obstacle.area);
    if (!covered.empty()) cost += covered.w * covered.h * obstacle.cost;
  }
  return cost;
}

struct NoticePlace {
  std::string text;
  Rect room;
  Rect box;
  float cost = 0;
};

// The place that covers least. Of equal ones, it is the widest, the lowest, and the one in the middle.
NoticePlace find_notice_place(const Passing<NoticeObstacle>& obstacles, const Pen& pen,
                              const std::string& text, const Rect& room) {
  constexpr float kStep = 10;
  NoticePlace best{text, room, {}, std::numeric_limits<float>::max()};
  for (const float limit : {room.w, 400.0F, 270.0F, 180.0F}) {
    const float width = std::min(text_width(pen, text) + 1, std::min(limit, room.w) - 2 * kNoticePadding.x);
    const Vec2 size = Vec2{width, wrapped_height(pen, width, text) + 1} + kNoticePadding * 2;
    if (size.y > room.h && !best.box.empty()) break;
    for (int step = 0; step <= std::max(0, static_cast<int>((room.h - size.y) / kStep)); ++step) {
      for (const float across : {0.5F, 0.0F, 1.0F}) {
        const Rect box{room.x + (room.w - size.x) * across,
                       room.bottom() - size.y - kStep * static_cast<float>(step), size.x, size.y};
        const float cost = cost_of_notice(obstacles, box);
        if (cost >= best.cost) continue;
        best.box = box;
        best.cost = cost;
        if (cost == 0) return best;
      }
    }
  }
  return best;
}

// A notice stays in its place while it is read, unless much more comes to lie under it.
Rect place_notice(Ui& ui, const Pen& pen, const std::string& text, const Rect& room) {
  constexpr float kToleratedCost = 4000;
  const Passing<NoticeObstacle> obstacles = notice_obstacles(ui);
  NoticePlace& place = ui.kept<NoticePlace>();
  if (place.text != text || place.room != room ||
      cost_of_notice(obstacles, place.box) > place.cost + kToleratedCost)
    place = find_notice_place(obstacles, pen, text, room);
  return place.box;
}

// Whether a menu was opened after the notice. On a phone, there is no room for both.
bool is_older_than_menu(const std::string& notice, Ui& ui) {
  struct WithoutMenu {
    std::string notice;
  };
  std::string& last = ui.kept<WithoutMenu>().notice;
  if (ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup)) return last == notice;
  last = notice;
  return false;
}

}  // namespace

void draw_notice(const Chrome& chrome, Ui& ui, const Rect& stage) {
  if (chrome.notice.empty() || chrome.notice == chrome.report) return;
  if (ui.narrow() && !chrome.notice_is_bad && is_older_than_menu(chrome.notice, ui)) return;
  const Theme& theme = ui.theme();
  const Pen pen = ui.medium(type::kSmall, chrome.notice_is_bad ? theme.bad : theme.text);
  const Rect box = place_notice(ui, pen, chrome.notice, stage.inset(16, 10));
  // Drawn in the foreground, because scrolling lists would cover it. A menu must not be covered, though.
  ImDrawList* const list = ui.popup_is_open() ? ui.list() : ImGui::GetForegroundDrawList();
  fill(list, box, ink(theme.raised), kCorner);
  outline(list, box, ink(chrome.notice_is_bad ? theme.bad : theme.line), kCorner);
  draw_wrapped(list, pen, box.min() + kNoticePadding, box.w - 2 * kNoticePadding.x, chrome.notice);
  ui.region("notice", box);
}

}  // namespace raftarium::viz
