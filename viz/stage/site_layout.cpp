#include "viz/stage/site_layout.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <span>

namespace raftarium::viz {
namespace {

constexpr float kMinSiteRadius = 7;

// One way to arrange the boxes and what is in them.
struct SiteArrangement {
  int in_a_row = 0;  // boxes; 0: a ring
  int columns = 1;   // of servers in a box
  bool client_beside = false;
  float radius = 0;
};

int rows_of(int count, int in_a_row) { return (count + in_a_row - 1) / in_a_row; }

// Position of the thing `i` of `count` in rows, in steps from the middle. A last row that is not full is centred.
Vec2 place_in_rows(int i, int count, int in_a_row) {
  const int row = i / in_a_row;
  return Vec2{static_cast<float>(2 * (i % in_a_row) + 1 - std::min(in_a_row, count - row * in_a_row)),
              static_cast<float>(2 * row + 1 - rows_of(count, in_a_row))} *
         0.5F;
}

// From 0 for the first to 1 for the last. A single thing is in the middle.
float share_in_line(std::size_t i, std::size_t count) {
  return count > 1 ? static_cast<float>(i) / static_cast<float>(count - 1) : 0.5F;
}

// Clockwise from the upper left. The ring is bent towards a rectangle, because boxes need the corners.
Vec2 place_in_ring(int i, int count) {
  if (count == 3 && i < 2) return {i == 0 ? -1.0F : 1.0F, -1};
  const float angle = static_cast<float>(2 * i - 1) * std::numbers::pi_v<float> / static_cast<float>(count);
  const Vec2 at{std::sin(angle), -std::cos(angle)};
  return at * (1 / std::max(std::fabs(at.x), std::fabs(at.y)));
}

int servers_at(const SitePlan& plan, int site) {
  return static_cast<int>(std::ranges::count(plan.of_servers, site));
}

// Converts steps from server to server into px.
Vec2 in_pixels(Vec2 steps, const SitePlan& plan, float radius) {
  const float width = 2 * outer_radius(radius) + 2;
  return {steps.x * std::max(width, plan.plate.x + 6),
          steps.y * (width + plan.plate.y + (plan.plate.y > 0 ? 3.0F : 0.0F))};
}

// The room that a site's servers and clients need.
Vec2 content_of_site(const SitePlan& plan, const SiteArrangement& how, int site) {
  const int servers = servers_at(plan, site);
  const Vec2 grid = in_pixels({static_cast<float>(std::min(servers, how.columns)),
                               static_cast<float>(rows_of(servers, how.columns))},
                              plan, how.radius);
  const Vec2 client = site == plan.of_clients ? plan.client_size + Vec2{4, 4} : Vec2{};
  return how.client_beside ? Vec2{grid.x + client.x, std::max(grid.y, client.y)}
                           : Vec2{std::max(grid.x, client.x), grid.y + client.y};
}

// Boxes differ in size, so the spare room is shared out between them and between their rows.
void spread_in_rows(std::vector<Rect>& boxes, std::size_t in_a_row, const Rect& area) {
  float y = 0;
  for (std::size_t first = 0; first < boxes.size(); first += in_a_row) {
    const std::span<Rect> row(&boxes[first], std::min(in_a_row, boxes.size() - first));
    Vec2 size;
    for (Rect& box : row) {
      box.x = size.x;
      box.y = y;
      size = {size.x + box.w, std::max(size.y, box.h)};
    }
    for (std::size_t i = 0; i < row.size(); ++i)
      row[i].x += area.x + (area.w - size.x) * share_in_line(i, row.size());
    y += size.y;
  }
  for (std::size_t i = 0; i < boxes.size(); ++i)
    boxes[i].y += area.y + (area.h - y) * share_in_line(i / in_a_row, (boxes.size() - 1) / in_a_row + 1);
}

// Returns false if boxes are too close or too large.
bool arrange_sites(const SitePlan& plan, const SiteArrangement& how, const Rect& area, float gap,
                   std::vector<Rect>& boxes) {
  const float r = how.radius;
  const float padding = std::clamp(r * 0.5F - 6, 2.0F, 12.0F);
  for (std::size_t site = 0; site < boxes.size(); ++site) {
    const Vec2 inner = content_of_site(plan, how, static_cast<int>(site));
    const Vec2 size{std::round(std::max(inner.x + 2 * padding, std::min(9 * r, 76.0F))),
                    std::round(site_heading(r) + inner.y + padding)};
    const Vec2 at = place_in_ring(static_cast<int>(site), static_cast<int>(boxes.size()));
    boxes[site] = {area.x + (at.x + 1) * (area.w - size.x) / 2, area.y + (at.y + 1) * (area.h - size.y) / 2,
                   size.x, size.y};
  }
  if (how.in_a_row > 0) spread_in_rows(boxes, static_cast<std::size_t>(how.in_a_row), area);
  for (std::size_t site = 0; site < boxes.size(); ++site) {
    if (boxes[site].w > area.w || boxes[site].h > area.h) return false;
    for (std::size_t other = 0; other < site; ++other) {
      if (overlap(boxes[site].inset(-gap, -0.6F * gap), boxes[other])) return false;
    }
  }
  return true;
}

void fill_site(const SitePlan& plan, const SiteArrangement& how, int site, float middle_x,
               SiteLayout& layout) {
  Rect& box = layout.boxes[static_cast<std::size_t>(site)];
  box = {std::round(box.x), std::round(box.y), box.w, box.h};
  const Vec2 inner = content_of_site(plan, how, site);
  Rect rest{box.center().x - inner.x / 2, box.y + site_heading(how.radius), inner.x, inner.y};
  if (site == plan.of_clients) {  // on the outer side, out of the messages' way
    const Vec2 size = plan.client_size;
    const Vec2 at = (!how.client_beside          ? rest.cut_bottom(size.y + 4)
                     : box.center().x < middle_x ? rest.cut_left(size.x + 4)
                                                 : rest.cut_right(size.x + 4))
                        .center() -
                    size * 0.5F;
    layout.client = {at.x, at.y, size.x, size.y};
  }
  int next = 0;
  for (std::size_t i = 0; i < plan.of_servers.size(); ++i) {
    if (plan.of_servers[i] == site)
      layout.ring.seats[i].at =
          rest.center() - Vec2{0, plan.plate.y / 2} +
          in_pixels(place_in_rows(next++, servers_at(plan, site), how.columns), plan, how.radius);
  }
}

// Large servers leave room for a round trip between their boxes. Small ones need that room themselves.
float gap_between_sites(float radius) { return std::clamp((radius - 14) * 3, 6.0F, 62.0F); }

}  // namespace

SiteLayout lay_out_sites(const SitePlan& plan, const Rect& area) {
  const int count = std::max(plan.of_clients, *std::ranges::max_element(plan.of_servers)) + 1;
  SiteLayout layout;
  layout.boxes.resize(static_cast<std::size_t>(count));
  layout.ring.seats.resize(plan.of_servers.size());
  const float wanted = max_server_radius(plan.of_servers.size(), area);
  SiteArrangement best{(count + 1) / 2, 3, false, kMinSiteRadius};
  float best_score = 0;
  for (int way = count > 2 ? 0 : 10; way < 10 * (count + 1); ++way) {
    SiteArrangement how{way / 10, way / 2 % 5 + 1, way % 2 == 1, wanted};
    // In a ring, no box is in the way of the messages between two others.
    const float weight = how.in_a_row == 0 ? 1.45F : 1;
    while (how.radius >= kMinSiteRadius && how.radius * weight > best_score &&
           !arrange_sites(plan, how, area, gap_between_sites(how.radius), layout.boxes))
      how.radius -= std::ceil(how.radius / 24);
    if (how.radius < kMinSiteRadius || how.radius * weight <= best_score) continue;
    best = how;
    best_score = how.radius * weight;
  }
  // Spare room becomes a margin, in which callouts find their place.
  Rect used = area;
  for (int step = 0; step < 24; ++step) {
    const Rect less = step % 2 == 0 ? used.inset(area.w * 0.015F, 0) : used.inset(0, area.h * 0.006F);
    if (arrange_sites(plan, best, less, std::max(4 * best.radius, 0.15F * area.w), layout.boxes))
      used = less;
  }
  arrange_sites(plan, best, used, 0, layout.boxes);
  layout.ring.radius = best.radius;
  for (int site = 0; site < count; ++site) fill_site(plan, best, site, area.center().x, layout);
  return layout;
}

}  // namespace raftarium::viz
