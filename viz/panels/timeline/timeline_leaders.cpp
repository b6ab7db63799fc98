// The lanes that show who led when, for the timeline and for a comparison.

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>
#include <vector>

#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/panels/timeline/timeline_parts.h"

namespace raftarium::viz {
namespace {

using Edge = std::pair<std::int64_t, std::uint64_t>;  // a time and an event

struct LaneSpan {
  const lab::LeaderTerm* leader;  // null: nobody leads
  Edge from;
  Edge until;      // its event is kNoLimit if it has not ended
  bool is_second;  // began while the first lane was taken
};

Passing<LaneSpan> lane_spans(const Frame& frame, const TimeHorizon& horizon) {
  Passing<LaneSpan> spans;
  std::array<Edge, 2> taken{};
  const Edge end{horizon.time_us, raft::kNoLimit};
  for (const lab::LeaderTerm& leader : frame.leaders) {
    if (leader.from_event > horizon.event) break;
    const Edge from{leader.from_us, leader.from_event};
    const Edge led = std::max(taken[0], taken[1]);
    if (from > led) spans.push_back({nullptr, led, from, false});
    const bool has_ended = leader.until_event != 0 && leader.until_event <= horizon.event;
    const Edge until = has_ended ? Edge(leader.until_us, leader.until_event) : end;
    // A third leader at once covers whichever of the others ends first.
    const bool is_second = taken[0] > from && taken[1] <= taken[0];
    spans.push_back({&leader, from, until, is_second});
    taken.at(is_second ? 1 : 0) = std::max(taken.at(is_second ? 1 : 0), until);
  }
  const Edge led = std::max(taken[0], taken[1]);
  const bool knows_roles = frame.cluster != nullptr || !frame.leaders.empty();
  if (led < end && knows_roles) spans.push_back({nullptr, led, end, false});
  // A server cannot know that nobody leads.
  if (frame.player != raft::kNone)
    std::erase_if(spans, [](const LaneSpan& span) { return span.leader == nullptr; });
  return spans;
}

void write_span(const Frame& frame, const LaneSpan& span, const Rect& room, Ui& ui) {
  const float size = room.h < 14 ? 10 : type::kSmall;
  const auto write = [&](const Pen& pen, const Words& words) {
    if (text_width(pen, words) + 8 > room.w) return false;
    const float margin = std::min(8.0F, (room.w - text_width(pen, words)) / 2);
    draw_text(ui.list(), pen, {room.x + margin, room.center().y}, words);
    return true;
  };
  if (room.w < 18) return;
  if (span.leader == nullptr) {
    write(ui.medium(size, ui.theme().bad), "no leader");
    return;
  }
  const Pen pen = ui.semibold(size, kOnTerm);
  const Words name = server_name(frame, span.leader->node);
  const Words term = digits(span.leader->term.value());
  if (!write(pen, name + " leads term " + term) && !write(pen, name + ", term " + term)) write(pen, name);
}

}  // namespace

TimeHorizon horizon_of(const Frame& frame, bool hides_future) {
  if (hides_future) return {frame.time_us, frame.event};
  TimeHorizon horizon{frame.time_us};
  for (const lab::BranchView& branch : frame.branches) {
    if (branch.id == frame.branch) horizon.time_us = std::max(horizon.time_us, branch.end_us);
  }
  return horizon;
}

bool leaders_overlap(const Frame& frame, const TimeHorizon& horizon) {
  const Passing<LaneSpan> spans = lane_spans(frame, horizon);
  return std::ranges::any_of(spans, &LaneSpan::is_second);
}

void draw_leader_lanes(const Frame& frame, const TimeScale& scale, const TimeHorizon& horizon, Ui& ui,
                       const Rect& area) {
  constexpr float kOlderStrip = 5;  // px of an older leader that stay visible in a single lane
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const Passing<LaneSpan> spans = lane_spans(frame, horizon);
  const bool is_split = area.h >= kTwoLanes;
  const Rect first{area.x, area.y, area.w, is_split ? area.h / 2 - 1 : area.h};
  const float below = is_split ? area.h / 2 + 1 : kOlderStrip;
  const Rect second{area.x, area.y + below, area.w, area.h - below};
  fill(list, first, ink(theme.raised), 3);
  if (is_split) fill(list, second, ink(theme.raised), 3);
  const auto x_of = [&](Edge edge) { return scale.x(edge.first, edge.second); };
  const float now = scale.playhead(frame.time_us, frame.event);
  float last_x = -1;
  for (std::size_t i = 0; i < spans.size(); ++i) {
    const LaneSpan& span = spans[i];
    const float from = x_of(span.from);
    const float to = x_of(span.until);
    if (span.leader == nullptr && to <= from) continue;
    if (to - from < 0.5F && std::fabs(to - last_x) < 0.5F) continue;  // on the same pixel
    last_x = to;
    const Rect& lane = span.is_second ? second : first;
    const Rect box{from, lane.y, std::max(1.0F, to - from - 1), lane.h};
    const Rgb color =
        span.leader == nullptr ? blend(theme.panel, theme.bad, 0.2F) : term_fill(span.leader->term);
    // The future is paler, but its text stays readable.
    const float corner = box.w < 6 ? 0 : 3;
    if (span.is_second && !is_split) fill(list, box.inset(-1, -1), ink(theme.panel), corner);
    if (to > now) fill(list, box, ink(blend(theme.panel, color, 0.68F)), corner);
    if (from < now) fill(list, {box.x, box.y, std::min(box.w, now - from), box.h}, ink(color), corner);
    // Later spans may cover the rest of it.
    Rect room = box;
    for (std::size_t k = i + 1; k < spans.size() && spans[k].from < span.until; ++k) {
      if (!is_split || spans[k].is_second == span.is_second)
        room.w = std::min(room.w, x_of(spans[k].from) - from);
    }
    write_span(frame, span, room, ui);
    const bool is_pointed = box.contains(vec(ImGui::GetIO().MousePos)) && ImGui::IsWindowHovered();
    ui.region(span.leader != nullptr ? "timeline.leader." + digits(span.leader - frame.leaders.data())
                                     : Words("timeline.no_leader"),
              box);
    if (!is_pointed || ui.popup_is_open() || ImGui::IsMouseDown(ImGuiMouseButton_Left)) continue;
    ui.tooltip_now(
        span.leader == nullptr
            ? "No leader for " + text::duration(span.until.first - span.from.first)
            : server_name(frame, span.leader->node) + " leads term " + digits(span.leader->term.value()),
        text::seconds(span.from.first) + " – " + text::seconds(span.until.first) + " s");
  }
}

}  // namespace raftarium::viz
