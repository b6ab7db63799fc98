// Messages in the sequence diagram: an arrow for each, from its sending to its end.

#include <algorithm>
#include <cmath>

#include "viz/stage/sequence/diagram.h"

namespace raftarium::viz {
namespace {

const MessageView* on_its_way(const Diagram& d, const lab::TracedMessage& m) {
  const auto view = std::lower_bound(d.frame.messages.begin(), d.frame.messages.end(), m.id,
                                     [](const MessageView& v, std::uint64_t id) { return v.id < id; });
  return view == d.frame.messages.end() || view->id != m.id ? nullptr : &*view;
}

// The current position of a message in flight, if the frame knows when it will arrive.
Vec2 head_of(const Diagram& d, const lab::TracedMessage& m, const MessageView* view, Vec2 from) {
  if (view == nullptr) return {d.now(), d.y(m.to)};
  if (view->waits && d.is_of_move(d.frame.event))
    return mix(from, {d.now() + d.column_width(), d.y(m.to)}, 0.55F);
  return mix(from, {d.x(view->deliver_us, d.frame.event), d.y(m.to)}, static_cast<float>(view->travelled));
}

bool look_alike(const Arrow& one, const Arrow& other) {
  const lab::TracedMessage& a = *one.message;
  const lab::TracedMessage& b = *other.message;
  return std::fabs(one.a.x - other.a.x) < 1 && std::fabs(one.b.x - other.b.x) < 1 && one.b.y == other.b.y &&
         a.term == b.term && a.lost == b.lost && (a.entries > 0) == (b.entries > 0) &&
         (a.ended_us >= 0) == (b.ended_us >= 0) && one.doomed == other.doomed &&
         is_heartbeat(a) == is_heartbeat(b);
}

bool in(const std::vector<std::uint64_t>& sorted, std::uint64_t id) {
  return std::binary_search(sorted.begin(), sorted.end(), id);
}

}  // namespace

bool is_heartbeat(const lab::TracedMessage& m) {
  return m.heartbeat || m.type == raft::MessageType::MsgHeartbeat ||
         m.type == raft::MessageType::MsgHeartbeatResp;
}

void find_arrows(Diagram& d) {
  // The last arrow with a place of its own, for each pair of members and for requests and answers. The trace is in
  // the order of sending.
  const std::size_t members = d.frame.members.size() + 1;
  Passing<std::size_t> last(members * members * 2, SIZE_MAX);
  for (const lab::TracedMessage& m : d.frame.trace) {
    const Vec2 a{d.x(m.sent_us, m.sent_event), d.y(m.from)};
    const MessageView* view = m.ended_us >= 0 ? nullptr : on_its_way(d, m);
    Vec2 b = m.ended_us >= 0 ? Vec2{d.x(m.ended_us, m.ended_event), d.y(m.to)} : head_of(d, m, view, a);
    if (m.lost) b.y += d.row * (b.y > a.y ? -0.3F : 0.3F);
    if (b.x < d.plot.x || a.x > d.plot.right()) continue;
    Arrow arrow{&m, a, b};
    arrow.doomed = view != nullptr && view->doomed;
    const std::size_t way = d.line(m.from) * members + d.line(m.to);
    std::size_t& before = last[way * 2 + (raft::is_response(m.type) ? 1 : 0)];
    arrow.behind = before < d.arrows.size() && look_alike(d.arrows[before], arrow);
    if (!arrow.behind) {
      before = d.arrows.size();
      ++d.apart;
    }
    d.arrows.push_back(arrow);
  }
}

void draw_arrows(const Diagram& d, Ui& ui, const Selection& selection, const Pointed& pointed,
                 const Causality& causes) {
  const Theme& theme = ui.theme();
  const lab::TracedMessage* under = pointed.message;
  const float shown = static_cast<float>(d.apart) + 1;
  // The more arrows there are, the fainter they get, except those of the selected member.
  const float faint = std::clamp(d.plot.w / 4 / shown, 0.12F, 1.0F);
  for (const Arrow& arrow : d.arrows) {
    const lab::TracedMessage& m = *arrow.message;
    const bool lit = &m == under || selection.message == m.id;
    const bool touches = selection.member == m.from || selection.member == m.to;
    const bool before = in(causes.past, m.id);
    const bool after = in(causes.future, m.id);
    if (arrow.behind && !lit && !before && !after) continue;
    const Rgb color = before                   ? theme.accent
                      : after                  ? theme.text
                      : m.lost || arrow.doomed ? theme.bad
                                               : term_color(theme, m.term);
    float alpha = lit ? 1.0F : (is_heartbeat(m) ? 0.3F : 0.75F) * (touches ? std::max(faint, 0.4F) : faint);
    if (!is_heartbeat(m) && d.is_of_move(m.ended_event)) alpha = m.lost ? 0.6F : 1;
    if (before || after) alpha = std::max(alpha, 0.8F);
    if (selection.message == m.id) {
      // Highlights the selection with the accent colour, as everywhere.
      line(ui.list(), arrow.a, arrow.b, ink(theme.accent, 0.45F), 7);
      for (const Vec2 end : {arrow.a, arrow.b})
        ui.list()->AddCircle(im(end), 6, ink(theme.accent), 20, 1.75F);
      ui.region("sequence.chosen", {arrow.b.x - 6, arrow.b.y - 6, 12, 12});
    }
    const float width = lit ? 2.0F
                        : m.entries > 0 || (!m.lost && d.is_of_move(m.ended_event)) || before || after
                            ? 1.75F
                            : 1.0F;
    if (raft::is_response(m.type)) {
      dashed(ui.list(), {arrow.a, arrow.b}, ink(color, alpha), width, 4, 3);
    } else {
      line(ui.list(), arrow.a, arrow.b, ink(color, alpha), width);
    }
    if (m.lost) {
      cross(ui.list(), arrow.b, 4, ink(theme.bad, is_heartbeat(m) ? 0.5F : 1), 1.5F);
    } else if (m.ended_us >= 0) {
      arrow_head(ui.list(), arrow.b, arrow.b - arrow.a, lit || d.is_of_move(m.ended_event) ? 9 : 6,
                 ink(color, alpha));
    }
  }
}

std::pair<std::size_t, std::size_t> visible_actions(const Diagram& d) {
  if (d.moves == nullptr) return {};
  const std::vector<lab::MoveList::Column>& all = d.moves->columns;
  const auto first_beyond = [&](float edge) {
    const auto column = std::ranges::partition_point(
        all, [&](const auto& one) { return d.x(one.time_us, one.first_event) < edge; });
    return d.moves->made_by(column == all.end() ? d.frame.event
                                                : std::min(d.frame.event, column->first_event - 1));
  };
  return {first_beyond(d.plot.x), first_beyond(d.plot.right() + d.column_width())};
}

std::pair<Vec2, Vec2> client_arrow(const Diagram& d, const lab::ActionMark& mark) {
  const float x = d.x(*mark.time_us, mark.event);
  const float server = d.y(mark.report->server);
  const Vec2 from{x - d.column_width(), mark.report->is_reply ? server : d.client_y()};
  const Vec2 to{x, mark.report->is_reply ? d.client_y() : server};
  return {from, mark.action.command.kind == sim::Command::Kind::Drop ? mix(from, to, 0.8F) : to};
}

void draw_client_arrows(const Diagram& d, Ui& ui) {
  const auto [first, end] = visible_actions(d);
  for (std::size_t at = first; d.has_client && at < end; ++at) {
    const lab::ActionMark& mark = d.moves->action(at);
    if (mark.report == nullptr || mark.report->server == raft::kNone) continue;
    const auto [from, to] = client_arrow(d, mark);
    const ImU32 color = ink(ui.theme().muted);
    mark.report->is_reply ? dashed(ui.list(), {from, to}, color, 1.5F, 4, 3)
                          : line(ui.list(), from, to, color, 1.5F);
    if (mark.action.command.kind == sim::Command::Kind::Drop) {
      cross(ui.list(), to, 4, ink(ui.theme().bad), 1.5F);
    } else {
      arrow_head(ui.list(), to, to - from, 9, color);
    }
  }
}

}  // namespace raftarium::viz
