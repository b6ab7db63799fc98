#include "viz/stage/shapes.h"

#include <algorithm>

namespace raftarium::viz {
namespace {

using raft::MessageType;
using sim::ProcessState;

constexpr float kHexagon = 1.18F;  // of the radius, to a leader's corners
constexpr float kDiamond = 1.17F;

bool has_corners(const ServerShape& shape) {
  return shape.process != ProcessState::Crashed &&
         (shape.role == raft::Role::Candidate || shape.role == raft::Role::PreCandidate);
}

bool is_filled(const ServerShape& shape) {
  return shape.process != ProcessState::Crashed && shape.role == raft::Role::Leader;
}

float edge_width(float r) { return r < 12 ? 1.5F : r < 60 ? 2.5F : 3.5F; }

void draw_round_server(Ui& ui, const ServerShape& shape, Vec2 at, float r, ImU32 inside, ImU32 edge) {
  ImDrawList* list = ui.list();
  list->AddCircleFilled(im(at), r, shape.outside ? ink(ui.theme().ground) : inside);
  if (shape.learner) return dotted_circle(list, at, r, edge, edge_width(r));
  list->AddCircle(im(at), r, shape.outside ? ink(ui.theme().dim) : edge, 0,
                  shape.outside ? 1.5F : edge_width(r));
}

bool has_term_color(const raft::Message& message) {
  const bool asks = message.type == MessageType::MsgPreVote || message.type == MessageType::MsgPreVoteResp;
  return !asks && !message.reject && !message.term.is_zero();
}

}  // namespace

void draw_server_shape(Ui& ui, const ServerShape& shape, Vec2 at, float r, raft::Term term) {
  ImDrawList* list = ui.list();
  const Theme& theme = ui.theme();
  const Rgb color = is_filled(shape) ? term_fill(term) : term_color(theme, term);
  const ImU32 inside = ink(blend(theme.panel, term_fill(term), theme.dark ? 0.13F : 0.25F));
  if (shape.process == ProcessState::Crashed || !shape.role) {
    const bool crashed = shape.process == ProcessState::Crashed;
    list->AddCircleFilled(im(at), r, ink(theme.ground));
    list->AddCircle(im(at), r, crashed ? ink(theme.bad, 0.7F) : ink(theme.dim), 0, 1.5F);
    return;
  }
  if (*shape.role == raft::Role::Leader) {
    polygon(list, hexagon(at, outer_radius(r)), ink(color, 0.2F), 0, 0);
    polygon(list, hexagon(at, r * kHexagon), ink(color), 0, 0);
  } else if (*shape.role == raft::Role::Candidate) {
    polygon(list, diamond(at, r * kDiamond), inside, ink(color), edge_width(r));
  } else if (*shape.role == raft::Role::PreCandidate) {
    dashed_polygon(list, diamond(at, r * kDiamond), ink(theme.panel), ink(color), edge_width(r));
  } else {
    draw_round_server(ui, shape, at, r, inside, ink(color));
  }
  if (shape.process == ProcessState::Paused) draw_pause_badge(ui, at + Vec2{-0.8F, -0.8F} * r);
}

void draw_pause_badge(Ui& ui, Vec2 at) {
  ui.list()->AddCircleFilled(im(at), 9, ink(ui.theme().warning));
  for (const float x : {-4.0F, 1.0F})
    fill(ui.list(), {at.x + x, at.y - 4.5F, 3, 9}, ink(ui.theme().ground));
}

void draw_election_timer(Ui& ui, const ServerShape& shape, Vec2 at, float r, float elapsed) {
  ImDrawList* list = ui.list();
  const Theme& theme = ui.theme();
  const ImU32 color = ink(elapsed > 0.8F ? theme.text : theme.muted);  // differs from every term's colour
  const float width = edge_width(r) + 0.5F;
  const float gap = std::clamp(r * 0.14F, 3.0F, 9.0F);
  if (!has_corners(shape)) {
    list->AddCircle(im(at), r + gap, ink(theme.line), 0, width);
    return arc(list, at, r + gap, elapsed, color, width);
  }
  const std::array<Vec2, 4> corners = diamond(at, r * kDiamond + gap * 1.2F);
  for (std::size_t side = 0; side < corners.size(); ++side) {
    line(list, corners[side], corners[(side + 1) % 4], ink(theme.line), width - 1);
    const float share = std::min(1.0F, elapsed * 4 - static_cast<float>(side));
    if (share > 0)
      line(list, corners[side], mix(corners[side], corners[(side + 1) % 4], share), color, width - 1);
  }
}

void draw_lease_ring(Ui& ui, Vec2 at, float r, float left) {
  ui.list()->AddCircle(im(at), outer_radius(r) + 2, ink(ui.theme().line), 0, 4);
  arc(ui.list(), at, outer_radius(r) + 2, left, ink(ui.theme().text), 4);
}

void draw_server_name(Ui& ui, const ServerShape& shape, std::string_view name, std::string_view term,
                      Vec2 at, float r, float min_size) {
  const Theme& theme = ui.theme();
  const Rgb color = is_filled(shape)                         ? kOnTerm
                    : shape.process == ProcessState::Crashed ? theme.muted
                                                             : theme.text;
  // In steps, because each size of a font is rasterised by itself.
  const float size = r >= 56   ? 32
                     : r >= 33 ? 24
                     : r >= 25 ? type::kTitle
                     : r >= 19 ? type::kLarge
                               : type::kBody;
  // Long names are drawn smaller, and then cut.
  const float room = std::max(2 * r - 6, 18.0F);
  Pen pen = ui.semibold(std::max(min_size, name.size() > 2 && r < 33 ? std::min(size, type::kLarge) : size),
                        color);
  if (text_width(pen, name) > room) pen = ui.semibold(r >= 56 ? type::kTitle : type::kBody, color);
  const Words shown = name.size() > kShortName ? fitted_in_middle(pen, name, room) : Words(name);
  if (r < 17 || term.empty()) return draw_text(ui.list(), pen, at, shown, Align::Center);
  const Pen small = ui.regular(type::kBody, is_filled(shape) ? kOnTerm : theme.muted);
  const float step = std::round((pen.size + small.size) / 2 - 2);
  draw_text(ui.list(), pen, at - Vec2{0, step * 0.42F}, shown, Align::Center);
  draw_text(ui.list(), small, at + Vec2{0, step * 0.58F}, (r >= 30 ? "term " : "") + Words(term),
            Align::Center);
}

Rgb color_of_message(const Theme& theme, const raft::Message& message) {
  return has_term_color(message) ? term_fill(message.term)
                                 : blend(term_fill({}), theme.text, theme.dark ? 0.35F : 0);
}

Rgb message_line_color(const Theme& theme, const raft::Message& message) {
  return term_color(theme, has_term_color(message) ? message.term : raft::Term());
}

void draw_message_dot(Ui& ui, const raft::Message& message, Vec2 at, float r) {
  const ImU32 color = ink(message_line_color(ui.theme(), message));
  const bool is_reply = raft::is_response(message.type);
  ui.list()->AddCircleFilled(im(at), r, is_reply ? ink(ui.theme().ground) : color, 12);
  if (is_reply) ui.list()->AddCircle(im(at), r, color, 12, 1.5F);
}

void draw_lost_cross(Ui& ui, Vec2 at, float r) { cross(ui.list(), at, r, ink(ui.theme().bad), r * 0.45F); }

}  // namespace raftarium::viz
