// A partition on the stage: a box for each side, red if it has no majority, and dashed borders between them.

#include <algorithm>
#include <array>
#include <cmath>

#include "viz/frame/find.h"
#include "viz/stage/parts.h"
#include "viz/stage/side_layout.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kMaxHealButtons = 2;
constexpr float kCostOfCoveringWall = 60;
constexpr float kUnderPointers = 32;  // px below a row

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
    stage.kept.regions.push_back({static_cast<std::size_t>(stage.island[i]), band});
    if (!is_last)
      stage.kept.cuts.push_back(
          {stage.island[i], stage.island[i + 1], {{band.x, band.bottom()}, band.max()}});
    top = band.bottom();
  }
}

// The boxes follow the seats, so they stand still while the servers glide.
void find_boxes(const Stage& stage) {
  StageKept& kept = stage.kept;
  const float zoom = stage.selection.stage.zoom;
  std::vector<Rect> boxes;
  for (const Rect& box : kept.layout.boxes) {
    boxes.push_back(box_around(stage.seen(box.center()), Vec2{box.w, box.h} * zoom));
    kept.regions.push_back({kept.regions.size(), boxes.back()});
  }
  kept.cuts = borders_between(boxes, gap_between_sides(stage) * zoom);
}

RegionLabel label_of(const Stage& stage, const IslandRegion& region) {
  return label_of_region(stage.frame, stage.kept.sides.at(region.island));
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
  if (!stage.rows && !stage.ui.narrow())
    request.candidates.push_back(
        {box_around(mix(line.front(), line.back(), 0.5F), Vec2{72, 28} * stage.scale()), 0});
  add_heal_places(stage, line, Vec2{54, 28} * stage.scale(), 1, request);
  stage.heal_buttons.push_back(stage.placer.request(std::move(request)));
}

// In the corners of its box, or else on its upper or lower edge.
Passing<Vec2> places_in_region(const Stage& stage, const IslandRegion& region, Vec2 size) {
  Passing<Vec2> places;
  if (stage.rows) {
    places = places_at_edges(stage, size);
    std::erase_if(places, [&](Vec2 at) {
      return !region.box.contains(at - size * 0.5F) || !region.box.contains(at + size * 0.5F);
    });
    return places;
  }
  const Rect in = region.box.inset(size.x / 2 + 8, size.y / 2 + 5);
  if (in.w < 0) return places;
  for (const float y : {in.y, in.bottom(), region.box.y, region.box.bottom()})
    places.insert(places.end(), {{in.x, y}, {in.right(), y}});
  for (const float y : {region.box.y, region.box.bottom(), in.y, in.bottom(), in.center().y}) {
    for (const float share : {0.5F, 0.25F, 0.75F, 0.0F, 1.0F}) places.push_back({in.x + in.w * share, y});
  }
  return places;
}

Rgb fill_of_region(const Theme& theme, bool can_commit) {
  return blend(theme.ground, can_commit ? theme.text : theme.bad, can_commit ? 0.03F : 0.07F);
}

// A side with several bands is counted only once.
void label_region(Stage& stage, const IslandRegion& region, const char* name) {
  const Theme& theme = stage.ui.theme();
  const RegionLabel label = label_of(stage, region);
  const auto is_same = [&](const IslandRegion& other) { return other.island == region.island; };
  const bool is_first = &*std::ranges::find_if(stage.kept.regions, is_same) == &region;
  // The first rounds of Invent Raft have no majorities to count.
  const bool counts = !stage.selection.guide.round || !stage.selection.guide.round->timers;
  if (label.can_commit && (stage.rows || !counts)) return;
  const Words title =
      !is_first ? "same side as " + server_name(stage.frame, stage.kept.sides[region.island].front())
      : counts  ? label.title
                : Words("cut off");
  const bool is_aside = stage.rows && stage.decision != nullptr && stage.decision->is_current &&
                        stage.decision->server != raft::kNone;
  const Pen pen = is_aside ? stage.ui.regular(stage.small, theme.muted)
                           : stage.ui.medium(stage.ui.narrow() ? stage.small : stage.font,
                                             label.can_commit ? theme.text : theme.bad);
  const char* brief = !is_first || !counts ? "" : label.can_commit ? "majority" : "minority";
  add_label(stage,
            {name, 0, pen, title, brief, stage.rows ? 0 : ink(fill_of_region(theme, label.can_commit))},
            {"region", stage.rows || label.can_commit ? Priority::Corner : Priority::Count},
            [&](Vec2 size) { return places_in_region(stage, region, size); });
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
  if (stage.kept.sides.size() < 2 || !stage.sites.empty()) return;
  stage.rows ? find_bands(stage) : find_boxes(stage);
}

float gap_between_sides(const Stage& stage) {
  // Heal fits between two sides, but a phone cannot spare the height of a finger.
  if (stage.ui.narrow() || stage.kept.sides.size() > 3) return 14;
  return (stage.area.h < 330 ? 32.0F : 36.0F) * stage.scale();
}

const IslandRegion* region_at(const Stage& stage, Vec2 point) {
  const std::vector<IslandRegion>& all = stage.kept.regions;
  const auto distance = [&](const IslandRegion& one) { return distance_to(point, one.box); };
  return all.empty() ? nullptr : &*std::ranges::min_element(all, {}, distance);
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
    label_region(stage, region,
                 label_of(stage, region).can_commit ? "region.majority"
                 : std::exchange(is_named, true)    ? "region.label"
                                                    : "cut.label");
  }
}

Rect heal_button(const Stage& stage, const Border& cut) {
  const auto at = static_cast<std::size_t>(&cut - stage.kept.cuts.data());
  return at < stage.heal_buttons.size() ? stage.placer.placed(stage.heal_buttons[at]).box : Rect();
}

void draw_regions(const Stage& stage) {
  const Theme& theme = stage.ui.theme();
  for (const IslandRegion& region : stage.kept.regions) {
    const bool can_commit = label_of(stage, region).can_commit;
    if (!stage.rows) {
      constexpr float kBoxCorner = 14;
      const Faded faded(stage.ui, stage.kept.glided);
      fill(stage.ui.list(), region.box, ink(fill_of_region(theme, can_commit)), kBoxCorner);
      outline(stage.ui.list(), region.box, can_commit ? ink(theme.line) : ink(theme.bad, 0.55F),
              kBoxCorner);
      stage.ui.region("region.box." + digits(region.island), region.box);
    } else if (!can_commit) {
      fill(stage.ui.list(), region.box, ink(fill_of_region(theme, false)));
    }
    Rect servers;
    for (std::size_t i = 0; i < stage.at.size(); ++i) {
      if (region_at(stage, stage.at[i]) == &region)
        servers = bounds_of(servers, box_around(stage.at[i], Vec2{3, 3} * stage.radius));
    }
    const auto number =
        stage.rows ? static_cast<std::size_t>(&region - stage.kept.regions.data()) : region.island;
    stage.ui.region("region." + digits(number), servers);
  }
}

void draw_walls(const Stage& stage, const Hovered& hovered) {
  Ui& ui = stage.ui;
  for (std::size_t i = 0; i < stage.kept.cuts.size(); ++i) {
    const Border& cut = stage.kept.cuts[i];
    const Rect button = heal_button(stage, cut);
    const Vec2 middle = button.empty() ? mix(cut.line.front(), cut.line.back(), 0.5F) : button.center();
    const std::array opened{cut.line.front() + Vec2{stage.matrix.lane, 0}, cut.line.back()};
    ui.reachable("cut." + digits(i), box_around(middle, {8, 8}), reach_of(stage, kCutRadius));
    draw_stage_line(stage, is_passed(stage, cut) ? opened : std::span<const Vec2>(cut.line),
                    {ink(ui.theme().bad), hovered.cut == &cut ? 3.0F : 2.0F, 0, true});
    if (button.empty()) continue;
    ui.region("heal." + digits(i), button);
    fill(ui.list(), button, ink(hovered.cut == &cut ? ui.theme().hover : ui.theme().raised), kCorner);
    outline(ui.list(), button, ink(ui.theme().line), kCorner);
    draw_text(ui.list(), ui.medium(stage.small, ui.theme().text), button.center(), "Heal", Align::Center);
  }
}

}  // namespace raftarium::viz
