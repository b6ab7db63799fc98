// Links: the route between each two servers. One is drawn only under traffic, under a fault or under the pointer.

#include <algorithm>
#include <optional>

#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr float kLaneOffset =
    5;  // px to the right of the middle, so that oncoming messages pass each other
constexpr float kNearSender =
    0.14F;  // share of a link at which it can be clicked, and at which a cut ends it

// For a server whose plate is between it and the clients: the curve passes below the plate, and arrives from below.
// It may pass behind other things, but its arrowhead is in sight.
std::optional<Curve> route_from_below(const Stage& stage, Vec2 to, float reach) {
  const Vec2 start{nearest_in(stage.client.inset(12, 0), to).x, stage.client.bottom() + 3};
  const Vec2 end = to + normalised({start.x > to.x ? 0.4F : -0.4F, 1}) * reach;
  for (const float clear_from : {0.05F, 0.7F}) {
    for (const float depth : {0.5F, 1.0F, 1.5F, 2.0F, 3.0F}) {
      const float y = end.y + depth * reach;
      const Curve curve{start, {start.x, y}, {mix(start, end, 0.9F).x, y}, end};
      if (stage.placer.is_clear(curve.points(clear_from)) && stage.area.contains(curve.at(0.7F)))
        return curve;
    }
  }
  return std::nullopt;
}

// The flattest arc that passes no server and no plate. If there is none, the line passes behind them.
// `leave`: the radius of the sender, which is 0 for the clients.
Curve route_in_ring(const Stage& stage, Vec2 from, Vec2 to, float leave) {
  const float reach = stage.radius * kServerReach + 1;
  const Vec2 right = left_of(normalised(to - from)) * -1;
  const auto bent = [&](float bend) {
    const Vec2 middle = mix(from, to, 0.5F) + right * (bend * length(to - from));
    const Vec2 side = right * (leave > 0 ? std::min(kLaneOffset, stage.radius / 4) : 0);
    return Curve::through(from + normalised(middle - from) * leave + side, middle + side,
                          to + normalised(middle - to) * reach + side);
  };
  const float inwards = dot_product(stage.area.center() - mix(from, to, 0.5F), right) >= 0 ? 1 : -1;
  for (const float bend : {0.0F, 0.15F, -0.15F, 0.3F, -0.3F, 0.5F, -0.5F, 0.75F, -0.75F}) {
    const Curve curve = bent(bend * inwards);
    // The clients' own box does not count.
    if (stage.placer.is_clear(curve.points(leave > 0 ? 0 : 8 / std::max(16.0F, length(to - from)))) &&
        stage.area.contains(curve.at(0.5F)))
      return curve;
  }
  const Curve straight = bent(0);
  if (leave > 0 || stage.placer.is_clear(straight.points(0.85F))) return straight;
  constexpr float kRoomForLabel = 70;
  // Right below the clients, a way round would run through the server, so the line ends at its plate.
  for (int tenths = 9; std::fabs(from.x - to.x) < 1.5F * reach && tenths >= 3; --tenths) {
    const Vec2 end = straight.at(0.1F * static_cast<float>(tenths));
    const Curve shorter = Curve::through(from, mix(from, end, 0.5F), end);
    if (length(end - from) >= kRoomForLabel &&
        stage.placer.is_clear(shorter.points(8 / length(end - from))))
      return shorter;
  }
  return route_from_below(stage, to, reach).value_or(straight);
}

// At the clients' own box, unless the line would then cross their buttons.
Vec2 start_at_client(const Stage& stage, Vec2 to) {
  return nearest_in(to.y > stage.client.bottom() + stage.radius ? box_of_client(stage) : stage.client, to);
}

// All arcs lie to the left of the servers. Longer ways and ways down take the outer ones.
Curve route_in_rows(const Stage& stage, std::size_t from, std::size_t to) {
  const float reach = stage.radius * kServerReach + 1;
  const bool is_client = from == stage.at.size();
  const float down = is_client || from < to ? 1 : -1;
  const Vec2 end = stage.at[to] + normalised({-1, -0.2F * down}) * reach;
  const Vec2 start = is_client ? Vec2{stage.client.x + 12, stage.client.bottom() + 3}
                               : stage.at[from] + normalised({-1, 0.2F * down}) * reach;
  const float far =
      std::fabs(end.y - start.y) /
      (stage.matrix.pitch * static_cast<float>(std::max<std::size_t>(2, stage.at.size()) - 1));
  const float x = end.x - (stage.matrix.lane - 8) *
                              (down > 0 ? 0.62F + 0.55F * std::min(far, 1.0F) : 0.45F + 0.55F * far);
  return {start, {x, is_client ? mix(start, end, 0.3F).y : start.y}, {x, end.y}, end};
}

float where_cut(const Stage& stage, const Curve& curve) {
  const Passing<Vec2> points = curve.points();
  for (std::size_t i = 1; i < points.size(); ++i) {
    float nearest = 2;
    for (const Border& cut : stage.kept.cuts)
      nearest = std::min(nearest, first_crossing(cut.line, points[i - 1], points[i]).value_or(2.0F));
    if (nearest <= 1) return (static_cast<float>(i - 1) + nearest) / static_cast<float>(points.size() - 1);
  }
  return 0.5F;
}

// The ends of a server's links can be clicked, so they appear when the pointer comes near.
void draw_links_near_pointer(const Stage& stage) {
  const Vec2 pointer = vec(ImGui::GetIO().MousePos);
  if (stage.frame.read_only || is_touched() || !has_pointer() || stage.ui.popup_is_open() ||
      !stage.offers.empty() || stage.selection.guide.moves)
    return;
  const auto near = std::find_if(stage.at.begin(), stage.at.end(), [&](Vec2 at) {
    return length(pointer - at) < outer_radius(stage.radius) + 26;
  });
  if (near == stage.at.end()) return;
  const auto from = static_cast<std::size_t>(near - stage.at.begin());
  for (std::size_t to = 0; to < stage.at.size(); ++to) {
    if (to == from || stage.island[to] != stage.island[from]) continue;
    draw_stage_line(stage, stage.route(from, to).curve.points(), {ink(stage.ui.theme().line), 1});
    const LinkView link{{}, stage.frame.members[from].id, stage.frame.members[to].id};
    stage.ui.list()->AddCircleFilled(im(link_end(stage, link)), 3.5F, ink(stage.ui.theme().dim), 12);
  }
}

// A cross at the sender's end of each link that has an annotation.
void draw_annotated_links(const Stage& stage) {
  for (const Annotation& annotation : stage.frame.annotations) {
    const Annotation::Target& target = annotation.target;
    if (target.kind != Annotated::Link) continue;
    const Vec2 end = link_end(stage, {{}, target.node, target.peer});
    const bool pointed = annotate(stage, target, end, kLinkEndRadius + 1);
    cross(stage.ui.list(), end, pointed ? 5.0F : 4.0F, ink(stage.ui.theme().bad), 2);
  }
}

void draw_link_fault(const Stage& stage, const LinkView& link, const Route& route) {
  const Theme& theme = stage.ui.theme();
  if (stage.island[stage.index_of(link.from)] != stage.island[stage.index_of(link.to)])
    return;  // their sides show it
  if (link.clogged && !link.cut)
    draw_stage_line(stage, route.curve.points(), {ink(theme.warning, 0.75F), 1.5F, 8, true});
  if (!link.cut) return;
  // One line is enough for both directions.
  const LinkView* back = find_link(stage.frame, link.to, link.from);
  const bool is_one_way = back == nullptr || !back->cut;
  // It steps back while a message that has arrived is the point.
  const bool is_aside = !stage.arrived.arrows.empty() && stage.arrived.arrows.front().end == 1;
  if (is_one_way || link.from < link.to)
    draw_stage_line(stage, route.curve.points(),
                    {ink(theme.bad, is_aside ? 0.4F : 0.9F), 2.5F, is_one_way ? 8.0F : 0.0F, true});
  if (const Vec2 end = link_end(stage, link); stage.placer.is_free(box_around(end, {9, 9})))
    cross(stage.ui.list(), end, 4, ink(theme.bad, is_aside ? 0.45F : 1), 2);
}

}  // namespace

void find_routes(const Stage& stage) {
  const std::size_t count = stage.at.size();
  stage.kept.routes.assign((count + 1) * count, {});
  for (std::size_t from = 0; from < count + (stage.client.empty() ? 0 : 1); ++from) {
    for (std::size_t to = 0; to < count; ++to) {
      if (from == to) continue;
      Route& route = stage.kept.routes[from * count + to];
      route.curve =
          stage.rows ? route_in_rows(stage, from, to)
          : from == count
              ? route_in_ring(stage, start_at_client(stage, stage.at[to]), stage.at[to], 0)
              : route_in_ring(stage, stage.at[from], stage.at[to], stage.radius * kServerReach + 1);
      route.cut_at = from < count && stage.island[from] != stage.island[to] ? where_cut(stage, route.curve)
                                                                            : kNearSender;
    }
  }
}

const Route* route_of(const Stage& stage, raft::NodeId from, raft::NodeId to) {
  const std::size_t sender = stage.index_of(from);
  const std::size_t receiver = stage.index_of(to);
  return std::max(sender, receiver) < stage.at.size() && sender != receiver ? &stage.route(sender, receiver)
                                                                            : nullptr;
}

Vec2 link_end(const Stage& stage, const LinkView& link) {
  const Route* route = route_of(stage, link.from, link.to);
  if (route == nullptr) return kNowhere;
  // In the rows, a server's links all leave in nearly the same direction.
  return route->curve.at(
      stage.rows ? 0.2F : std::min(0.3F, 14 / std::max(1.0F, length(route->curve.to - route->curve.from))));
}

void draw_stage_line(const Stage& stage, std::span<const Vec2> points, const LineStyle& style) {
  ImDrawList* list = stage.ui.list();
  if (points.size() < 2) return;
  const Vec2 way = normalised(points.back() - points[points.size() - 2]);
  for (Passing<Vec2>& part : stage.placer.visible_parts(points)) {
    if (style.head > 0 && length(part.back() - points.back()) < 1)
      part.back() =
          part.back() - way * std::min(style.head / 2, length(part.back() - part[part.size() - 2]) * 0.9F);
    if (style.is_dashed) {
      dashed(list, part, style.color, style.width, 7, 5);
      continue;
    }
    for (const Vec2 point : part) list->PathLineTo(im(point));
    stroke_path(list, style.color, style.width);
  }
  if (style.head > 0 && stage.placer.shows(points.back() - way * style.head))
    arrow_head(list, points.back(), way, style.head, style.color);
}

// One label is enough for all links that hold their messages.
void lay_out_links(Stage& stage) {
  const auto held = std::find_if(stage.frame.links.begin(), stage.frame.links.end(),
                                 [](const LinkView& link) { return link.clogged && !link.cut; });
  const Route* route = held == stage.frame.links.end() ? nullptr : route_of(stage, held->from, held->to);
  if (route == nullptr) return;
  add_label(
      stage,
      {"link.held", 0, stage.ui.medium(stage.small, stage.ui.theme().warning), "messages held", "held"},
      {"held", Priority::Corner, {}, true}, [route](Vec2) {
        return Passing<Vec2>{route->curve.at(0.7F), route->curve.at(0.5F), route->curve.at(0.3F)};
      });
}

void draw_links(const Stage& stage, const Hovered& hovered) {
  const Theme& theme = stage.ui.theme();
  ImDrawList* list = stage.ui.list();
  draw_links_near_pointer(stage);
  for (const LinkView& link : stage.frame.links) {
    const Route* route = route_of(stage, link.from, link.to);
    if (route == nullptr) continue;
    if (link.cut || link.clogged) draw_link_fault(stage, link, *route);
    stage.ui.reachable("link." + digits(link.from.value()) + "." + digits(link.to.value()),
                       box_around(link_end(stage, link), {10, 10}), reach_of(stage, kLinkEndRadius));
  }
  draw_annotated_links(stage);
  const auto draw_lit = [&](const LinkView* link, Rgb color) {
    const Route* route = link != nullptr ? route_of(stage, link->from, link->to) : nullptr;
    if (route == nullptr) return;
    draw_stage_line(stage, route->curve.points(), {ink(color), 2, 9});
    list->AddCircleFilled(im(link_end(stage, *link)), 6, ink(color));
  };
  draw_lit(find_link(stage.frame, stage.selection.link.from, stage.selection.link.to), theme.accent);
  draw_lit(hovered.link_end, hovered.link_end != nullptr && hovered.link_end->cut ? theme.good : theme.bad);
}

}  // namespace raftarium::viz
