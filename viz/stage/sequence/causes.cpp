// In the sequence diagram: the thing under the pointer, its causes and its effects.

#include <algorithm>
#include <cmath>

#include "lab/telling/message_words.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/stage/sequence/diagram.h"

namespace raftarium::viz {
namespace {

// The last event before a position on a member's line, as far as messages show it.
std::optional<Moment> moment_on_line(const Diagram& d, Vec2 mouse) {
  for (const MemberView& member : d.frame.members) {
    if (std::fabs(d.y(member.id) - mouse.y) > 5) continue;
    const lab::Position pointed = d.position(std::min(mouse.x, d.now()));
    Moment moment{member.id, 0, std::min(pointed.time_us, d.frame.time_us)};
    for (const lab::TracedMessage& m : d.frame.trace) {
      if (m.sent_us <= moment.time_us && m.sent_event <= pointed.event)
        moment.event = std::max(moment.event, m.sent_event);
      if (m.ended_us >= 0 && m.ended_us <= moment.time_us && m.ended_event <= pointed.event)
        moment.event = std::max(moment.event, m.ended_event);
    }
    return moment;
  }
  return std::nullopt;
}

Words in_words(const lab::TracedMessage& m) {
  Words words = lab::paper_name(raft::apparent_type(m.type, m.heartbeat));
  if (m.entries > 0) words += ", " + digits(m.entries) + (m.entries == 1 ? " entry" : " entries");
  if (m.reject) words += ", rejected";
  if (m.lost) return words + ", lost";
  if (m.ended_us < 0) return words + ", in flight";
  return m.ended_us == m.sent_us ? words : words + ", " + text::duration(m.ended_us - m.sent_us);
}

Words count_of_messages(std::size_t count, const char* verb, const char* verbs) {
  return digits(count) + (count == 1 ? " message " : " messages ") + (count == 1 ? verb : verbs);
}

}  // namespace

Pointed point_at(const Diagram& d, Vec2 mouse, bool hovered) {
  Pointed under;
  if (!hovered) return under;
  float nearest = 6;
  for (const Arrow& arrow : d.arrows) {
    const lab::TracedMessage& m = *arrow.message;
    const float distance = distance_to_segment(mouse, arrow.a, arrow.b);
    if (distance >= nearest) continue;
    nearest = distance;
    under.message = &m;
    const bool at_end = m.ended_us >= 0 && !m.lost && length(mouse - arrow.b) < length(mouse - arrow.a);
    under.moment =
        at_end ? Moment{m.to, m.ended_event, m.ended_us} : Moment{m.from, m.sent_event, m.sent_us};
  }
  if (under.message == nullptr) under.moment = moment_on_line(d, mouse);
  return under;
}

Pointed chosen_moment(const Diagram& d, const Selection& selection) {
  Pointed chosen;
  for (const Arrow& arrow : d.arrows) {
    const lab::TracedMessage& m = *arrow.message;
    if (selection.message == 0 || m.id != selection.message) continue;
    chosen.message = &m;
    chosen.moment = Moment{m.from, m.sent_event, m.sent_us};
  }
  return chosen;
}

void draw_causes(const Diagram& d, Ui& ui, const Moment& moment, const Causality& causes) {
  const Theme& theme = ui.theme();
  const float first = std::max(d.plot.x, d.x(0, 0));
  const float now = std::min(d.now(), d.plot.right());
  for (const auto& [node, until] : causes.until) {
    const float y = d.y(until.node);
    const float to = std::min(d.x(until.time_us, until.event), d.plot.right());
    if (to > first) line(ui.list(), {first, y}, {to, y}, ink(theme.accent), 3.5F);
  }
  for (const auto& [node, from] : causes.from) {
    const float y = d.y(from.node);
    const float at = std::max(d.x(from.time_us, from.event), d.plot.x);
    if (now > at) dashed(ui.list(), {{at, y}, {now, y}}, ink(theme.text), 3.5F, 6, 3);
  }
  ui.list()->AddCircle(im({d.x(moment.time_us, moment.event), d.y(moment.node)}), 7, ink(theme.text), 24,
                       2);
}

void explain_pointed(const Frame& frame, const Pointed& under, const CausesView& causes,
                     const std::optional<Rect>& beside, Ui& ui) {
  if (!under.moment || ui.popup_is_open()) return;
  const auto tell = [&](std::string_view first, std::string_view second) {
    if (beside) {
      ui.tooltip_at(*beside, first, second);
    } else {
      ui.tooltip_now(first, second);
    }
  };
  const Words connected = count_of_messages(causes.past, "led", "led") + " to this, " +
                          count_of_messages(causes.future, "follows", "follow");
  if (under.message == nullptr) {
    tell(connected,
         server_name(frame, under.moment->node) + " at " + text::seconds(under.moment->time_us) + " s");
    return;
  }
  const lab::TracedMessage& m = *under.message;
  const bool end = under.moment->node == m.to;
  tell(in_words(m) + ". " + connected, link_name(frame, m.from, m.to) + (end ? ", arriving" : ", sent"));
}

}  // namespace raftarium::viz
