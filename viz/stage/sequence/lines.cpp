// The lines of the sequence diagram, one for each member, with the time axis and marks for elections, commits,
// crashes and cuts.

#include <algorithm>
#include <cmath>

#include "lab/telling/action_words.h"
#include "lab/telling/message_words.h"
#include "lab/timeline/action_report.h"
#include "viz/drawing/text.h"
#include "viz/frame/action_labels.h"
#include "viz/frame/find.h"
#include "viz/stage/sequence/diagram.h"
#include "viz/stage/server_names.h"
#include "viz/stage/stage.h"

namespace raftarium::viz {
namespace {

constexpr float kCommitWidth = 3;

// The smallest 1, 2 or 5 times a power of ten with which at most `count` steps fit into `span_us`.
std::int64_t round_step(double span_us, double count) {
  const double rough = std::max(1.0, span_us / count);
  const double power = std::pow(10.0, std::floor(std::log10(rough)));
  for (const double k : {1.0, 2.0, 5.0}) {
    if (k * power >= rough) return static_cast<std::int64_t>(k * power);
  }
  return static_cast<std::int64_t>(10 * power);
}

Words tick_label(std::int64_t us, std::int64_t step) {
  const int digits = step >= 1'000'000 ? 0
                     : step >= 100'000 ? 1
                     : step >= 10'000  ? 2
                     : step >= 1'000   ? 3
                                       : 6;
  return text::seconds(us, digits);
}

// Marks are sorted by time, and therefore also by event.
std::vector<lab::Mark>::const_iterator first_visible_mark(const Diagram& d) {
  return std::ranges::partition_point(d.frame.marks, [&](const lab::Mark& mark) {
    return d.x(mark.time_us, mark.event) < d.plot.x - Diagram::kBeside;
  });
}

bool is_harm(const lab::Mark& mark) { return mark.command == nullptr || is_fault(*mark.command); }

void draw_mark(const Diagram& d, const lab::Mark& mark, float x, Ui& ui) {
  const Theme& theme = ui.theme();
  using Kind = lab::Mark::Kind;
  if (mark.kind == Kind::Network || mark.kind == Kind::Violation) {
    dashed(ui.list(), {{x, d.plot.y}, {x, d.plot.bottom()}},
           ink(is_harm(mark) ? theme.bad : theme.muted, 0.8F), 1.25F, 4, 4);
    return;
  }
  if (mark.node == raft::kNone) return;
  const Vec2 at{x, d.y(mark.node)};
  const Rgb color = term_color(theme, mark.term);
  if (mark.kind == Kind::Leader)
    polygon(ui.list(), hexagon(at, 8), ink(term_fill(mark.term)), ink(theme.panel), 1.5F);
  if (mark.kind == Kind::Commit)
    line(ui.list(), at + Vec2{-0.5F, -6.5F}, at + Vec2{-0.5F, 5.5F}, ink(color), kCommitWidth);
  if (mark.kind == Kind::Crash) cross(ui.list(), at, 5, ink(theme.bad), 2);
  if (mark.kind == Kind::Restart) ui.list()->AddCircleFilled(im(at), 4, ink(theme.good), 20);
}

}  // namespace

lab::Position Diagram::position(float at) const {
  const double wanted_us = stretched_at(at);
  std::size_t passed = 0;
  if (moves != nullptr) {
    const auto next = std::ranges::partition_point(moves->columns, [&](const lab::MoveList::Column& one) {
      return stretched_us(one.time_us, one.first_event) + column_us / 2 < wanted_us;
    });
    if (next != moves->columns.end() &&
        stretched_us(next->time_us, next->first_event) - column_us <= wanted_us)
      return {next->time_us, next->last_event, true};
    passed = static_cast<std::size_t>(next - moves->columns.begin());
  }
  return {std::max<std::int64_t>(0, std::llround(wanted_us - column_us * static_cast<double>(passed)))};
}

void draw_axis(const Diagram& d, Ui& ui) {
  const Theme& theme = ui.theme();
  const float y = d.plot.y - kAxis / 2;
  float free_from = d.plot.x - 8;
  const auto write = [&](float x, const Words& words, const Pen& pen) {
    const float half = text_width(pen, words) / 2;
    if (x - half < free_from || x + half > d.plot.right() + 10) return;
    draw_text(ui.list(), pen, {x, y}, words, Align::Center);
    free_from = x + half + 8;
  };
  const auto [first, end] = visible_actions(d);
  std::size_t action = first;
  const auto write_moves_until = [&](std::int64_t time_us) {
    for (; action < end && *d.moves->action(action).time_us < time_us; ++action) {
      const lab::MoveList::Move& move = d.moves->move_of(action);
      const lab::ActionMark& mark = d.moves->action(action);
      if (move.number == 0 || (action != move.last() && action + 1 != end) || !d.is_of_move(mark.event))
        continue;
      write(d.x(*mark.time_us, mark.event), digits(move.number),
            ui.semibold(type::kBody, mark.event == d.frame.event ? theme.text : theme.muted));
    }
  };
  const std::int64_t step = round_step(d.span_us, std::max(2.0, static_cast<double>(d.plot.w) / 110));
  // While no time passes, there are no times to come.
  const std::int64_t last_us =
      d.is_of_move(d.frame.event) ? d.frame.time_us - 1 : d.position(d.plot.right()).time_us;
  for (std::int64_t at = (d.position(d.plot.x).time_us + step - 1) / step * step; at <= last_us;
       at += step) {
    write_moves_until(at);
    const std::size_t columns = d.moves == nullptr ? 0 : d.moves->columns_before(at);
    const float x = d.x(at, 0) + d.column_width() * static_cast<float>(columns);
    if (x < d.plot.x) continue;
    line(ui.list(), {x, d.plot.y}, {x, d.plot.bottom()}, ink(theme.line, 0.6F));
    write(x, tick_label(at, step) + " s", ui.regular(type::kSmall, theme.muted));
  }
  write_moves_until(lab::kMaxDurationUs + 1);
}

// Solid while the member runs, dashed while it does not. A leader's line is thick, in the colour of its term.
void draw_lines(const Diagram& d, Ui& ui, Selection& selection) {
  const Theme& theme = ui.theme();
  Passing<const lab::Mark*> turns;  // crashes and restarts
  for (const lab::Mark& mark : d.frame.marks) {
    if (mark.event > d.frame.event) break;
    if (mark.kind == lab::Mark::Kind::Crash || mark.kind == lab::Mark::Kind::Restart)
      turns.push_back(&mark);
  }
  for (const MemberView& member : d.frame.members) {
    const float y = d.y(member.id);
    if (selection.chosen && member.id == selection.member) {
      fill(ui.list(), {d.plot.x - kLinesFrom, y - d.row / 2, d.plot.w + kLinesFrom, d.row},
           ink(theme.accent, 0.06F));
    }
    float from = std::max(d.plot.x, d.x(0, 0));
    bool up = true;
    const float now =
        std::min(d.now() + (d.is_of_move(d.frame.event) ? d.column_width() : 0), d.plot.right());
    const auto stretch = [&](float to) {
      to = std::clamp(to, from, std::max(from, now));
      if (to <= from) return;
      if (up) {
        line(ui.list(), {from, y}, {to, y}, ink(theme.dim), 1.5F);
      } else {
        dashed(ui.list(), {{from, y}, {to, y}}, ink(theme.bad, 0.6F), 1, 3, 5);
      }
      from = to;
    };
    for (const lab::Mark* mark : turns) {
      if (mark->node != member.id) continue;
      stretch(d.x(mark->time_us, mark->event));
      up = mark->kind != lab::Mark::Kind::Crash;
    }
    stretch(now);
    for (const lab::LeaderTerm& leader : d.frame.leaders) {
      if (leader.node != member.id || leader.from_event > d.frame.event) continue;
      const float begins = std::max(d.plot.x, d.x(leader.from_us, leader.from_event));
      const float ends = leader.until_event == 0 || leader.until_event > d.frame.event
                             ? now
                             : std::min(now, d.x(leader.until_us, leader.until_event));
      if (ends > begins)
        fill(ui.list(), {begins, y - 2.5F, ends - begins, 6}, ink(term_fill(leader.term)), 2);
    }
    const Rect name{d.plot.x - d.names, y - d.row / 2, d.names, d.row};
    const Item it = ui.item("line." + digits(member.id.value()), name, false);
    if (ui.reads()) ui.read(whole_member(d.frame, member));
    const Rgb words = member.process == Process::Running ? theme.text : theme.muted;
    // Keeps the names of fifteen members apart.
    const float size = d.row < 15 ? type::kSmall : type::kBody;
    const Pen pen = ui.semibold(size, words);
    draw_text(ui.list(), pen, {name.x + 20, y},
              fitted_name(d.frame, member.id, pen, d.names - kBesideLineName));
    if (it.clicked) selection.select(member.id);
    if (it.clicked && selection.stage.offers_actions)
      selection.ask_for_menu(MenuPage::Acts, member.id, name.max());
  }
  if (!d.has_client) return;
  const Rect name{d.plot.x - d.names, d.plot.y, d.names, d.row};
  line(ui.list(), {d.plot.x, d.client_y()}, {d.plot.right(), d.client_y()}, ink(theme.line), 1.5F);
  draw_text(ui.list(), ui.semibold(d.row < 15 ? type::kSmall : type::kBody, theme.text),
            {name.x + 14, d.client_y()}, "Client");
  if (ui.item("line.client", name, false).clicked && selection.stage.offers_actions)
    selection.ask_for_menu(MenuPage::Acts, raft::kNone, name.max());
}

void draw_marks(const Diagram& d, Ui& ui) {
  auto mark = first_visible_mark(d);
  struct Commit {
    float x = -1e6F;
    raft::Term term;
  };
  Passing<Commit> last(d.frame.members.size() + 1);  // of each member's line
  for (; mark != d.frame.marks.end() && mark->event <= d.frame.event; ++mark) {
    const float x = d.x(mark->time_us, mark->event);
    if (!d.shows(x)) break;
    if (mark->kind == lab::Mark::Kind::Commit) {
      Commit& before = last[d.line(mark->node)];
      // Skips commits that would overlap the last one.
      if (before.term == mark->term && x - before.x < kCommitWidth / 4) continue;
      before = {x, mark->term};
    }
    draw_mark(d, *mark, x, ui);
  }
}

void draw_labels(const Diagram& d, Ui& ui) {
  constexpr float kHeight = 14;
  constexpr std::size_t kMostLabels = 60;
  if (d.row < kHeight + 5) return;
  const Theme& theme = ui.theme();
  Passing<Rect> taken;
  const auto take = [&](const Rect& box) {
    const bool is_free =
        std::ranges::none_of(taken, [&](const Rect& other) { return overlap(other, box.inset(-2, 0)); });
    if (!is_free || box.x < d.plot.x || box.right() > d.plot.right() || box.y < d.plot.y - 4) return false;
    taken.push_back(box);
    return true;
  };
  // Between the server's line and the next one above or below.
  const auto label = [&](float x, raft::NodeId node, bool is_above, std::string_view words, Rgb color) {
    const Pen pen = ui.medium(type::kSmall, color);
    const float away = std::min(d.row / 2, 16.0F);
    const Rect box{
        x, (node == raft::kNone ? d.client_y() : d.y(node)) + (is_above ? -away : away) - kHeight / 2,
        text_width(pen, words) + 6, kHeight};
    if (!take(box)) return;
    fill(ui.list(), box, ink(theme.ground), 3);
    draw_text(ui.list(), pen, box.center(), words, Align::Center);
  };
  const auto label_arrow = [&](Vec2 from, Vec2 to, std::string_view words, Rgb color) {
    const Pen pen = ui.medium(type::kSmall, theme.text);
    for (const float share : {0.5F, 0.68F, 0.32F, 0.82F}) {
      const Rect box = box_around(mix(from, to, share), {text_width(pen, words) + 14, kHeight + 4});
      if (!take(box)) continue;
      fill(ui.list(), box, ink(theme.ground), box.h / 2);
      outline(ui.list(), box, ink(color), box.h / 2);
      return draw_text(ui.list(), pen, box.center(), words, Align::Center);
    }
  };
  for (const lab::LeaderTerm& leader : d.frame.leaders) {
    const float x = std::max(d.plot.x, d.x(leader.from_us, leader.from_event) + 10);
    if (leader.from_event <= d.frame.event &&
        (leader.until_event == 0 || d.x(leader.until_us, leader.until_event) > x))
      label(x, leader.node, d.has_client || d.line(leader.node) > 0,
            "leads term " + digits(leader.term.value()), term_color(theme, leader.term));
  }
  const auto [first, end] = visible_actions(d);
  for (std::size_t at = first; at < end && taken.size() <= kMostLabels; ++at) {
    const lab::ActionMark& mark = d.moves->action(at);
    const sim::Command& command = mark.action.command;
    if (mark.report == nullptr || !d.is_of_move(mark.event) || mark.report->sent_event != 0) continue;
    if (mark.report->server != raft::kNone) {
      const auto [from, to] = client_arrow(d, mark);
      if (d.has_client) label_arrow(from, to, mark.report->client_message, theme.muted);
      continue;
    }
    const bool is_at_server =
        d.line(mark.node) < d.frame.members.size() && !sim::is_of_clients(command.kind);
    const Words words = is_at_server && command.peer == raft::kNone ? Words(lab::action_name(command.kind))
                                                                    : action_label(mark, d.frame.names);
    const float width = text_width(ui.medium(type::kSmall, 0), words) + 6;
    const float x = d.x(*mark.time_us, mark.event);
    const raft::NodeId node = is_at_server   ? mark.node
                              : d.has_client ? raft::kNone
                                             : d.frame.members.front().id;
    if (is_at_server && !is_fault(command))
      polygon(ui.list(), diamond({x, d.y(node)}, 6), ink(theme.ground), ink(theme.text), 1.5F);
    label(std::max(d.plot.x, x - (is_at_server ? width + 2 : width / 2)), node, true, words,
          is_fault(command) ? theme.bad : theme.text);
  }
  // A load has hundreds of requests in view. Making and measuring all their words would double the frame's cost.
  constexpr float kBetweenRequests = 40;  // px
  float requests_from = d.plot.x;
  for (auto mark = first_visible_mark(d); mark != d.frame.marks.end() && mark->event <= d.frame.event;
       ++mark) {
    if (mark->command != nullptr && d.is_of_move(mark->event)) continue;
    if (mark->kind == lab::Mark::Kind::Client) {
      if (d.x(mark->time_us, mark->event) < requests_from) continue;
      requests_from = d.x(mark->time_us, mark->event) + kBetweenRequests;
    }
    const bool is_violation = mark->kind == lab::Mark::Kind::Violation;
    if ((mark->command == nullptr && !is_violation) || taken.size() > kMostLabels) continue;
    const bool has_line = d.line(mark->node) < d.frame.members.size();
    const raft::NodeId node = has_line ? mark->node : d.frame.members.front().id;
    label(d.x(mark->time_us, mark->event) + 4, node, d.line(node) > 0,
          is_violation ? Words("violation") : command_label(*mark->command, d.frame.names),
          is_harm(*mark) ? theme.bad : theme.text);
  }
  // One label for each broadcast. Heartbeats and replies get one only if the view is enlarged.
  const bool is_enlarged = d.span_us < 300'000;
  float free_from = d.plot.x;
  const lab::TracedMessage* named = nullptr;
  for (const Arrow& arrow : d.arrows) {
    const lab::TracedMessage& m = *arrow.message;
    if (taken.size() > kMostLabels) break;
    if (d.is_of_move(m.ended_event) || (m.ended_us < 0 && d.is_of_move(m.sent_event))) {
      const bool is_repeated = named != nullptr && named->sent_event == m.sent_event &&
                               named->type == m.type && named->lost == m.lost && named->index == m.index &&
                               d.x(named->ended_us, named->ended_event) == d.x(m.ended_us, m.ended_event);
      const std::size_t before = taken.size();
      if (!is_repeated && !(m.lost && is_heartbeat(m)))
        label_arrow(arrow.a, arrow.b, lab::label_of(m, *d.frame.cluster),
                    m.lost ? theme.bad : term_color(theme, m.term));
      if (taken.size() > before) named = &m;
      continue;
    }
    const bool is_routine = raft::is_response(m.type) || m.type == raft::MessageType::MsgHeartbeat ||
                            (m.type == raft::MessageType::MsgApp && m.entries == 0);
    if (arrow.behind || arrow.a.x < free_from || (is_routine && !is_enlarged) ||
        m.type == raft::MessageType::MsgHup)
      continue;
    const std::size_t had = taken.size();
    label(arrow.a.x + 6, m.from, arrow.b.y < arrow.a.y, m.reject ? "rejected" : lab::paper_name(m.type),
          theme.muted);
    free_from = arrow.a.x + (taken.size() > had && !is_enlarged ? taken.back().w : 4);
  }
}

}  // namespace raftarium::viz
