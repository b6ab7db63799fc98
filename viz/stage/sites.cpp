// Sites on the stage: a box for each, and the round trips on lines between them.

#include <algorithm>
#include <array>
#include <cmath>

#include "lab/scenario/sites.h"
#include "viz/actions/site_acts.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kMaxMeshed = 4;  // sites; if there are more, only neighbours get a line
constexpr float kSiteCorner = 12;

Words site_name(const Stage& stage, const SiteBox& site) {
  return Words(lab::site_label(stage.frame.cluster->sites.table().names[site.site]));
}

// As it is simulated now: the mean over the links between the two sites. Only the clients' site may have no link.
std::int64_t simulated_round_trip_us(const Frame& frame, std::size_t a, std::size_t b) {
  const sim::Sites& sites = frame.cluster->sites;
  std::int64_t sum_us = 0;
  std::int64_t links = 0;
  for (const LinkView& link : frame.links) {
    const std::size_t from = sites.of(link.from);
    const std::size_t to = sites.of(link.to);
    if ((from != a || to != b) && (from != b || to != a)) continue;
    sum_us += link.usual_us();
    ++links;
  }
  if (links > 0) return 2 * sum_us / links;
  const raft::NodeId any(1);
  return sites.round_trip_us(a, b) +
         2 * (frame.cluster->client_latency_us(any) - sites.distance_to_clients_us(any));
}

// "95 ms", but "1.5 ms"
Words round_trip_words(const Stage& stage, const SiteBox& a, const SiteBox& b) {
  const std::int64_t time_us = simulated_round_trip_us(stage.frame, a.site, b.site);
  const std::int64_t tenths = time_us / 100 % 10;
  if (time_us < 1000 || time_us >= 10'000 || tenths == 0) return text::duration(time_us);
  return digits(time_us / 1000) + "." + digits(tenths) + " ms";
}

Words all_round_trips(const Stage& stage, const SiteBox& site) {
  Words words;
  for (const SiteBox& other : stage.sites) {
    if (&other == &site) continue;
    words += (words.empty() ? "Round trips: " : ", ") + site_name(stage, other) + " " +
             round_trip_words(stage, site, other);
  }
  return words;
}

// Where the way from the middle of a box to `to` leaves the box.
Vec2 edge_towards(const Rect& box, Vec2 to) {
  const Vec2 way = to - box.center();
  return box.center() + way * (0.5F / std::max({std::fabs(way.x) / box.w, std::fabs(way.y) / box.h, 0.5F}));
}

// Moves the line sideways along its two boxes until no other box is in its way. Returns false if there is no room.
bool pass_other_sites(const Stage& stage, const SiteBox& a, const SiteBox& b, Vec2& from, Vec2& to) {
  const Vec2 sideways = std::fabs(to.x - from.x) > std::fabs(to.y - from.y) ? Vec2{0, 1} : Vec2{1, 0};
  for (const float distance : {0.0F, -24.0F, 24.0F, -48.0F, 48.0F, -72.0F, 72.0F}) {
    const Vec2 start = from + sideways * distance;
    const Vec2 end = to + sideways * distance;
    bool is_free =
        distance == 0 || (a.box.inset(-2, -2).contains(start) && b.box.inset(-2, -2).contains(end));
    for (const SiteBox& other : stage.sites) {
      for (int step = 1; is_free && step < 16 && &other != &a && &other != &b; ++step)
        is_free = !other.box.inset(-10, -10).contains(mix(start, end, static_cast<float>(step) / 16));
    }
    if (!is_free) continue;
    from = start;
    to = end;
    return true;
  }
  return false;
}

void lay_out_site_line(Stage& stage, const SiteBox& a, const SiteBox& b, bool is_diagonal) {
  // Boxes of different sizes that stand in one row or column get a straight line.
  Rect start = a.box;
  Rect end = b.box;
  if (std::fabs(start.center().y - end.center().y) < std::fabs(start.h - end.h) / 2 + 2) {
    start.y = end.y = std::max(start.y, end.y);
    start.h = end.h = std::min(start.h, end.h);
  } else if (std::fabs(start.center().x - end.center().x) < std::fabs(start.w - end.w) / 2 + 2) {
    start.x = end.x = std::max(start.x, end.x);
    start.w = end.w = std::min(start.w, end.w);
  }
  Vec2 from = edge_towards(start, end.center());
  Vec2 to = edge_towards(end, start.center());
  if (!pass_other_sites(stage, a, b, from, to)) return;
  const bool is_cut =
      a.server != SIZE_MAX && b.server != SIZE_MAX && stage.island[a.server] != stage.island[b.server];
  const Pen pen = stage.ui.regular(stage.small, is_cut ? stage.ui.theme().bad : stage.ui.theme().muted);
  const Words words = is_cut ? Words("cut") : round_trip_words(stage, a, b);
  add_label(stage, {"site.round_trip", 0, pen, words}, {"round trip", Priority::Corner, {}, true},
            [&](Vec2 size) {
              Passing<Vec2> places;
              // Diagonals cross in the middle, where a round trip could belong to either.
              for (const float aside : {0.0F, -0.7F, 0.7F, -1.4F, 1.4F}) {
                for (const float share : {is_diagonal ? 0.35F : 0.5F, 0.3F, 0.7F}) {
                  const Vec2 at = mix(from, to, share) + Vec2{0, aside * size.y};
                  const auto covers = [&](const SiteBox& site) {
                    return overlap(box_around(at, size), site.box);
                  };
                  if (std::ranges::none_of(stage.sites, covers)) places.push_back(at);
                }
              }
              places.push_back(mix(from, to, 0.5F));  // a narrow gap: it reaches into the boxes
              return places;
            });
  stage.site_lines.push_back({from, to, is_cut, stage.labels.back().handle});
}

// During a partition, says on the box's lower edge if its side has no majority.
void label_side_of(Stage& stage, SiteBox& site) {
  if (stage.kept.sides.size() < 2 || site.server == SIZE_MAX) return;
  const RegionLabel label =
      label_of_region(stage.frame, stage.kept.sides[static_cast<std::size_t>(stage.island[site.server])]);
  site.is_bad = site.is_bad || !label.can_commit;
  if (label.can_commit) return;
  const Vec2 at{site.box.center().x, site.box.bottom() + 5};
  add_label(stage,
            {"site.side", 0, stage.ui.medium(stage.small, stage.ui.theme().bad), label.title, "minority",
             ink(stage.ui.theme().raised)},
            {"region", Priority::Count, {}, true},
            [&](Vec2 size) { return Passing<Vec2>(size.x <= site.box.w + 8 ? 1 : 0, at); });
}

Pen pen_of_site(const Stage& stage, Rgb color = 0) {
  return stage.ui.semibold(site_heading(stage.plain_radius) > 30 ? type::kTitle : type::kBody, color);
}

}  // namespace

void plan_sites(Stage& stage, SitePlan& plan) {
  const Frame& frame = stage.frame;
  const sim::Sites* sites = sites_in(frame);
  plan.of_servers.clear();
  if (sites == nullptr || frame.members.empty()) return;
  const auto box_of = [&](std::size_t site, std::size_t server) {
    std::size_t at = 0;
    while (at < stage.sites.size() && stage.sites[at].site != site) ++at;
    if (at == stage.sites.size()) stage.sites.push_back({site, server, {}, server != SIZE_MAX});
    return at;
  };
  for (std::size_t i = 0; i < frame.members.size(); ++i) {
    const std::size_t at = box_of(sites->of(frame.members[i].id), i);
    SiteBox& site = stage.sites[at];
    if (stage.island[i] != stage.island[site.server]) {
      stage.sites.clear();
      return plan.of_servers.clear();
    }
    site.is_bad = site.is_bad && frame.members[i].process == Process::Crashed;
    plan.of_servers.push_back(static_cast<int>(at));
  }
  // A stage that is only looked at names the clients only if they were placed on purpose.
  const bool has_clients = !frame.read_only || sites->table().of_clients;
  plan.of_clients = has_clients ? static_cast<int>(box_of(sites->of_clients(), SIZE_MAX)) : -1;
  plan.client_size =
      frame.read_only ? Vec2{56, 14} : Vec2{stage.client.w, std::max(kTouchTarget, stage.client.h)};
}

void lay_out_sites(Stage& stage) {
  const Pen pen = pen_of_site(stage);
  for (SiteBox& site : stage.sites) {
    const float heading = site_heading(stage.plain_radius) * stage.selection.stage.zoom;
    site.name =
        box_around({site.box.center().x, site.box.y + heading * 0.56F},
                   {std::min(text_width(pen, site_name(stage, site)) + 1, site.box.w - 4), pen.size});
    stage.placer.reserve(site.name);
    label_side_of(stage, site);
  }
  const std::size_t count = stage.sites.size();
  for (std::size_t apart = 1; apart <= (count <= kMaxMeshed ? count / 2 : 1); ++apart) {
    for (std::size_t i = 0; i < (2 * apart == count ? apart : count); ++i)
      lay_out_site_line(stage, stage.sites[i], stage.sites[(i + apart) % count], apart > 1);
  }
}

void ask_about_site(const Stage& stage, const SiteBox& site, Vec2 at) {
  stage.selection.ask_for_menu(MenuPage::Site, stage.frame.members[site.server].id, at);
}

void draw_sites(const Stage& stage, const Hovered& hovered) {
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  // A line without its round trip would say nothing.
  for (const SiteLine& one : stage.site_lines) {
    if (one.is_cut || !stage.placer.placed(one.label).box.empty())
      draw_stage_line(stage, std::array{one.from, one.to},
                      {ink(one.is_cut ? theme.bad : theme.line), 1.5F, 0, one.is_cut});
  }
  for (const SiteBox& site : stage.sites) {
    const float corner = std::min(kSiteCorner, site.box.h / 6);
    fill(ui.list(), site.box, ink(site.is_bad ? blend(theme.ground, theme.bad, 0.07F) : theme.panel),
         corner);
    outline(ui.list(), site.box,
            hovered.site == &site ? ink(theme.accent)
            : site.is_bad         ? ink(theme.bad, 0.6F)
                                  : ink(theme.line),
            corner);
    const Words id = "site." + digits(site.site + 1);
    const Pen pen = pen_of_site(stage, site.is_bad ? theme.bad : theme.text);
    draw_text(ui.list(), pen, site.name.center(),
              fitted_in_middle(pen, site_name(stage, site), site.name.w), Align::Center);
    ui.region(id + ".name", site.name);
    if (stage.frame.read_only || site.server == SIZE_MAX) {
      ui.region(id, site.box);
      continue;
    }
    // The stage has taken the pointer, so this item is for the keyboard and screen readers.
    if (ui.item(id, site.box).clicked) ask_about_site(stage, site, site.box.center());
    if (!ui.reads()) continue;
    Words words = "Site " + site_name(stage, site) + ":";
    for (const MemberView& member : stage.frame.members) {
      if (stage.frame.cluster->sites.of(member.id) == site.site)
        words += " " + server_name(stage.frame, member.id);
    }
    ui.call(words + ". " + all_round_trips(stage, site));
  }
  if (stage.frame.read_only && !stage.client.empty())
    draw_text(ui.list(), ui.medium(type::kBody, theme.muted), stage.client.center(), "clients",
              Align::Center);
}

void hint_of_site(const Stage& stage, const SiteBox& site) {
  stage.ui.tooltip_now("Click to fail or isolate " + site_name(stage, site) + ". " +
                       all_round_trips(stage, site));
}

}  // namespace raftarium::viz
