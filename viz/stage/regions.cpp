// A partition on the stage: walls between its sides, and a tint on those that have no majority.

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>

#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kMaxHealButtons = 2;
constexpr float kCostOfCoveringWall = 60;
constexpr float kUnderPointers = 32;  // px below a row

Polyline outline_of(const Rect& box) {
  return {box.min(), {box.right(), box.y}, box.max(), {box.x, box.bottom()}};
}

// Rows keep their order, so one side may have several bands.
void find_bands(const Stage& stage) {
  const LogMatrix& matrix = stage.matrix;
  float top = std::max(stage.area.y, stage.client.bottom() + 3);
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    const bool is_last = i + 1 == stage.at.size();
    if (!is_last && stage.island[i] == stage.island[i + 1]) continue;
    const float between =
        matrix.row_of(i).bottom() +
        (matrix.has_pointers()
             ? std::max(matrix.below * 0.55F, std::min(matrix.below - 10, kUnderPointers * matrix.scale))
             : matrix.below / 2);
    const float end =
        is_last ? stage.area.bottom()
                : std::min(between, matrix.row_of(i + 1).center().y - outer_radius(stage.plain_radius) - 2);
    const Rect band{stage.area.x, top, stage.area.w, end - top};
    stage.kept.regions.push_back({static_cast<std::size_t>(stage.island[i]), outline_of(band)});
    if (!is_last)
      stage.kept.cuts.push_back(
          {stage.island[i], stage.island[i + 1], {{band.x, band.bottom()}, band.max()}});
    top = band.bottom();
  }
}

// The walls follow the seats, so they stand still while the servers glide.
void find_walls(const Stage& stage) {
  StageKept& kept = stage.kept;
  std::vector<Vec2> seats;
  std::vector<int> groups(stage.at.size());
  for (const Seat& seat : kept.layout.ring.seats) seats.push_back(stage.seen(seat.at));
  for (std::size_t i = 0; i < stage.at.size(); ++i) groups[kept.seat[i]] = stage.island[i];
  const int outer = outer_group(groups);
  kept.regions.push_back({static_cast<std::size_t>(outer), outline_of(stage.area)});
  for (Wall& wall :
       walls_in_ring(seats, groups, stage.plain_radius * stage.selection.stage.zoom, stage.area)) {
    kept.regions.push_back({static_cast<std::size_t>(wall.group), std::move(wall.inside)});
    if (!wall.line.empty()) kept.cuts.push_back({wall.group, outer, std::move(wall.line)});
  }
}

RegionLabel label_of(const Stage& stage, const IslandRegion& region) {
  return label_of_region(stage.frame, stage.frame.islands.at(region.island));
}

bool can_send(const Stage& stage, int from, int to) {
  return std::ranges::any_of(stage.frame.links, [&](const LinkView& link) {
    return !link.cut && stage.island[stage.index_of(link.from)] == from &&
           stage.island[stage.index_of(link.to)] == to;
  });
}

// The side that messages still reach, if they cross the border in one direction only.
std::optional<int> receiving_side(const Stage& stage, const Border& cut) {
  const bool forward = can_send(stage, cut.group_a, cut.group_b);
  if (forward == can_send(stage, cut.group_b, cut.group_a)) return std::nullopt;
  return forward ? cut.group_b : cut.group_a;
}

// Arrows through the border, in the direction that is open.
void draw_open_direction(const Stage& stage, const Border& cut, int receiver) {
  constexpr float kSearchStep = 4;  // px; an arrow whose place is taken moves on to the next free one
  const float pitch = stage.ui.narrow() ? 36 : 64;
  const float reach = stage.ui.narrow() ? 9 : 13;
  float along = pitch / 2;
  for (std::size_t i = 1; i < cut.line.size(); ++i) {
    const Vec2 way = cut.line[i] - cut.line[i - 1];
    for (; along < length(way); along += kSearchStep) {
      const Vec2 at = cut.line[i - 1] + normalised(way) * along;
      Vec2 across = left_of(normalised(way)) * reach;
      const IslandRegion* region = region_at(stage, at + across * 0.25F);
      const Rect box = box_around(at, {2 * std::fabs(across.x) + 6, 2 * std::fabs(across.y) + 6});
      if (region == nullptr || !stage.placer.is_free(box)) continue;
      if (static_cast<int>(region->island) != receiver) across = across * -1;
      draw_stage_line(stage, std::array{at - across, at + across}, {ink(stage.ui.theme().warning), 2, 9});
      stage.ui.region("open_direction", box);
      along += pitch - kSearchStep;
    }
    along -= length(way);
  }
}

// Near an end of the wall, where no message passes. `aside`: px from the wall to the button's centre.
void add_heal_places(const Stage& stage, const Polyline& line, Vec2 size, std::size_t form,
                     LabelRequest& request, float aside = 0) {
  for (int step = 0; step < 12; ++step) {
    for (const auto& [end, next] :
         {std::pair(line.back(), line[line.size() - 2]), {line.front(), line[1]}}) {
      const float along = 44 + 24 * static_cast<float>(step);
      if (along > length(next - end) + 24) continue;
      const Vec2 at = end + normalised(next - end) * along + left_of(normalised(next - end)) * aside;
      const float cost = static_cast<float>(step) + std::fabs(aside) + 100 * static_cast<float>(form) +
                         (end.x < next.x ? 3.0F : 0.0F);
      request.candidates.push_back({stage.placer.inside(box_around(at, size)), cost, form});
    }
  }
}

void request_heal_button(Stage& stage, const Border& cut) {
  if (stage.selection.guide.moves) return;  // a turn reconnects at the server
  const Polyline& line = cut.line;
  LabelRequest request{"heal", Priority::Button, {}, true, {"heal", mix(line.front(), line.back(), 0.5F)}};
  if (stage.ui.narrow()) {
    add_heal_places(stage, line, {54 * stage.scale(), kTouchTarget}, 0, request);
    // On a crowded stage it is square, and may only touch the wall.
    for (const float aside : {-16.0F, 16.0F, -22.0F, 22.0F})
      add_heal_places(stage, line, {kTouchTarget, kTouchTarget}, 0, request, aside);
  }
  add_heal_places(stage, line, Vec2{54, 28} * stage.scale(), 1, request);
  stage.heal_buttons.push_back(stage.placer.request(std::move(request)));
}

// The majority needs no label. A side with several bands is counted only once.
void label_region(Stage& stage, const IslandRegion& region, const char* name) {
  const RegionLabel label = label_of(stage, region);
  const auto is_same = [&](const IslandRegion& other) { return other.island == region.island; };
  const bool is_first = &*std::ranges::find_if(stage.kept.regions, is_same) == &region;
  // The first rounds of Invent Raft have no majorities to count.
  const bool counts = !stage.selection.guide.round || !stage.selection.guide.round->timers;
  const bool is_one_way = std::ranges::any_of(stage.kept.cuts, [&](const Border& cut) {
    const auto island = static_cast<int>(region.island);
    return (cut.group_a == island || cut.group_b == island) && receiving_side(stage, cut);
  });
  const Words title =
      is_first ? (!counts      ? Words("cut off")
                  : is_one_way ? "one-way cut, " + label.title
                               : label.title)
               : "same side as " + server_name(stage.frame, stage.frame.islands[region.island].front());
  const bool is_aside =
      stage.decision != nullptr && stage.decision->is_current && stage.decision->server != raft::kNone;
  add_label(stage,
            {name, 0,
             is_aside ? stage.ui.regular(stage.small, stage.ui.theme().muted)
                      : stage.ui.medium(stage.font, stage.ui.theme().bad),
             title, is_first && counts ? "minority" : ""},
            {"region", Priority::Corner}, [&](Vec2 size) {
              Passing<Vec2> places = places_at_edges(stage, size);
              std::erase_if(places, [&](Vec2 at) {
                return region_at(stage, at - size * 0.5F) != &region ||
                       region_at(stage, at + size * 0.5F) != &region;
              });
              return places;
            });
}

// In the rows, a message between two bands of one side passes the walls, which then leave its lane open.
bool is_passed(const Stage& stage, const Border& cut) {
  const auto passes = [&](const FeaturedMessage::Arrow& arrow) {
    return arrow.end == 1 &&
           (arrow.curve.at(0).y < cut.line.front().y) != (arrow.curve.at(1).y < cut.line.front().y);
  };
  return stage.rows && (std::ranges::any_of(stage.arrived.arrows, passes) ||
                        (stage.decision != nullptr && std::ranges::any_of(stage.leading.arrows, passes)));
}

}  // namespace

void find_regions(const Stage& stage) {
  stage.kept.regions.clear();
  stage.kept.cuts.clear();
  if (stage.frame.islands.size() < 2 || !stage.sites.empty()) return;
  stage.rows ? find_bands(stage) : find_walls(stage);
}

const IslandRegion* region_at(const Stage& stage, Vec2 point) {
  const std::vector<IslandRegion>& all = stage.kept.regions;
  const auto found = std::ranges::find_if(
      all | std::views::reverse, [&](const IslandRegion& one) { return encloses(one.outline, point); });
  return found == all.rend() ? nullptr : &*found;
}

void lay_out_regions(Stage& stage) {
  const bool offers_heal = has_pointer() && !stage.frame.read_only && !stage.selection.guide.asked &&
                           stage.options.gives_hints &&
                           stage.selection.offers(sim::Command::Kind::HealAll) &&
                           !stage.selection.guide.is_answer() && stage.kept.cuts.size() <= kMaxHealButtons;
  for (const Border& cut : stage.kept.cuts) {
    stage.placer.reserve(cut.line, kCostOfCoveringWall);
    if (offers_heal) request_heal_button(stage, cut);
  }
  // An annotation says how much is known about the partition, and takes the name.
  bool is_named = find_annotation(stage.frame, {Annotated::Partition}) != nullptr;
  for (const IslandRegion& region : stage.kept.regions) {
    if (!label_of(stage, region).can_commit)
      label_region(stage, region, std::exchange(is_named, true) ? "region.label" : "cut.label");
  }
}

Rect heal_button(const Stage& stage, const Border& cut) {
  const auto at = static_cast<std::size_t>(&cut - stage.kept.cuts.data());
  return at < stage.heal_buttons.size() ? stage.placer.placed(stage.heal_buttons[at]).box : Rect();
}

void draw_regions(const Stage& stage) {
  const Theme& theme = stage.ui.theme();
  for (const IslandRegion& region : stage.kept.regions) {
    const Rgb color =
        label_of(stage, region).can_commit ? theme.ground : blend(theme.ground, theme.bad, 0.07F);
    fill_polygon(stage.ui.list(), region.outline, ink(color));
    Rect servers;
    for (std::size_t i = 0; i < stage.at.size(); ++i) {
      if (region_at(stage, stage.at[i]) == &region)
        servers = bounds_of(servers, box_around(stage.at[i], Vec2{3, 3} * stage.radius));
    }
    const auto number =
        stage.rows ? static_cast<std::size_t>(&region - stage.kept.regions.data()) : region.island;
    stage.ui.region("region." + digits(number), servers);
  }
  // Clients reach every side, so they stand on none.
  if (!stage.kept.regions.empty() && !stage.rows && shows_client(stage))
    fill(stage.ui.list(),
         {stage.client.x - 10, stage.area.y - 20, stage.client.w + 60,
          stage.client.bottom() - stage.area.y + 30},
         ink(theme.ground), 16);
}

void draw_walls(const Stage& stage, const Hovered& hovered) {
  Ui& ui = stage.ui;
  for (std::size_t i = 0; i < stage.kept.cuts.size(); ++i) {
    const Border& cut = stage.kept.cuts[i];
    const Rect button = heal_button(stage, cut);
    const Vec2 middle =
        button.empty() ? mix(cut.line[cut.line.size() - 2], cut.line.back(), 0.5F) : button.center();
    const std::array opened{cut.line.front() + Vec2{stage.matrix.lane, 0}, cut.line.back()};
    ui.reachable("cut." + digits(i), box_around(middle, {8, 8}), reach_of(stage, kCutRadius));
    const std::optional<int> receiver = receiving_side(stage, cut);
    draw_stage_line(stage, is_passed(stage, cut) ? opened : std::span<const Vec2>(cut.line),
                    {receiver ? ink(ui.theme().warning, 0.5F) : ink(ui.theme().bad),
                     hovered.cut == &cut ? 3.0F
                     : receiver          ? 1.0F
                                         : 2.0F,
                     0, !receiver});
    if (receiver) draw_open_direction(stage, cut, *receiver);
    if (button.empty()) continue;
    ui.region("heal." + digits(i), button);
    fill(ui.list(), button, ink(hovered.cut == &cut ? ui.theme().hover : ui.theme().raised), kCorner);
    outline(ui.list(), button, ink(ui.theme().line), kCorner);
    draw_text(ui.list(), ui.medium(stage.small, ui.theme().text), button.center(), "Heal", Align::Center);
  }
}

}  // namespace raftarium::viz
