// A partition on the stage: a region for each group that says whether it has a majority, and the cuts between them.

#include <algorithm>

#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kMaxHealButtons = 2;

bool is_small_region(const Rect& region) { return region.w < 230 || region.h < 290; }

ImU32 region_color(const Theme& theme, bool can_commit) {
  return ink(can_commit ? theme.panel : blend(theme.ground, theme.bad, 0.06F));
}

// In the first free corner. A minority gets a second line if there is room.
void place_region_label(Stage& stage, const Rect& region, const RegionLabel& label, const char* name) {
  const Theme& theme = stage.ui.theme();
  const bool is_small = stage.rows || is_small_region(region);
  const float scale = stage.scale;
  const Pen pen = stage.ui.semibold(is_small ? type::kSmall : type::kBody * scale,
                                    label.can_commit ? theme.text : theme.bad);
  const Rect in = is_small ? region.inset(8, 6) : region.inset(18, 12);
  const Words title = text_width(pen, label.title) <= in.w
                          ? label.title
                          : fitted(pen, label.can_commit ? "Majority" : "No majority", in.w);
  const float width = text_width(pen, title) + 1;
  const ImU32 background = stage.rows ? 0 : region_color(theme, label.can_commit);
  for (const Vec2 corner :
       {in.min(), Vec2{in.right() - width, in.y}, Vec2{in.x, in.bottom() - pen.size},
        in.max() - Vec2{width, pen.size}, Vec2{in.x, std::max(in.y, stage.switcher.bottom() + 3)}}) {
    const Rect box{corner.x, corner.y, width, pen.size};
    if (!stage.is_free(box)) continue;
    stage.taken.push_back(box);
    stage.labels.push_back({name, title, pen, box, background});
    const Pen quiet = stage.ui.regular(is_small ? type::kSmall : type::kBody * scale, theme.muted);
    const char* const consequence = "cannot commit";
    const Rect second{box.x, box.bottom() + 2, text_width(quiet, consequence) + 1, quiet.size};
    if (!label.is_stuck || second.w > in.w || second.bottom() > region.bottom() || !stage.is_free(second))
      return;
    stage.taken.push_back(second);
    return stage.labels.push_back({"region.consequence", consequence, quiet, second, background});
  }
}

}  // namespace

Rect heal_button(const Stage& stage, const Border& cut) {
  const bool offered = has_pointer() && !stage.frame.read_only && !stage.selection.guide.asked &&
                       stage.options.gives_hints && stage.selection.offers(sim::Command::Kind::HealAll);
  if (!offered || stage.cuts.size() > kMaxHealButtons) return {};
  const Vec2 inwards = normalised(cut.line.front() - cut.line.back()) * 28;
  const bool only_left = stage.rows && stage.matrix.pitch - stage.matrix.row < 44;  // the right has values
  for (int step = only_left ? 8 : 0; step <= 8; step += stage.rows ? 8 : 1) {
    const Vec2 at =
        mix(cut.line.back() + inwards, cut.line.front() - inwards, static_cast<float>(step) / 8);
    const Rect box{at.x - 26, at.y - 12, 52, 24};
    const bool covers = std::any_of(stage.at.begin(), stage.at.end(),
                                    [&](Vec2 member) { return distance_to(member, box) < stage.radius; });
    const auto has_state = [&](const StatePlaces& state) {
      return overlap(box, state.whole) || overlap(box, state.words);
    };
    const bool is_taken = std::any_of(stage.states.begin(), stage.states.end(), has_state) ||
                          overlap(box, stage.switcher) || overlap(box, stage.client) ||
                          overlap(box, stage.membership.add) || overlap(box, stage.membership.remove);
    if (!covers && !is_taken && stage.area.contains(box.max())) return box;
  }
  return {};
}

void place_region_labels(Stage& stage) {
  for (const Border& cut : stage.cuts) stage.taken.push_back(heal_button(stage, cut));
  // An annotation says how much is known about the partition, and takes the name.
  const bool is_annotated = find_annotation(stage.frame, {Annotated::Partition}) != nullptr;
  for (std::size_t i = 0; i < stage.regions.size(); ++i) {
    const std::vector<raft::NodeId>& island = stage.frame.islands[stage.regions[i].island];
    RegionLabel label = label_of_region(stage.frame, island);
    // A side that has several bands is counted only once.
    const auto is_same = [&](const IslandRegion& other) { return other.island == stage.regions[i].island; };
    if (&*std::find_if(stage.regions.begin(), stage.regions.end(), is_same) != &stage.regions[i])
      label.title = "Same side as " + server_name(stage.frame, island.front());
    place_region_label(stage, stage.regions[i].box, label,
                       i == 0 && !is_annotated ? "cut.label" : "region.label");
  }
}

void draw_regions(const Stage& stage) {
  const Theme& theme = stage.ui.theme();
  for (std::size_t i = 0; i < stage.regions.size(); ++i) {
    const Rect& region = stage.regions[i].box;
    const float corner = stage.rows ? 0 : is_small_region(region) ? 12.0F : 20.0F;
    const bool can_commit =
        label_of_region(stage.frame, stage.frame.islands[stage.regions[i].island]).can_commit;
    fill(stage.ui.list(), region, region_color(theme, can_commit), corner);
    if (!stage.rows)
      outline(stage.ui.list(), region, can_commit ? ink(theme.line) : ink(theme.bad, 0.4F), corner);
    stage.ui.region("region." + digits(i), region);
  }
}

void draw_cuts(const Stage& stage, const Under& under) {
  Ui& ui = stage.ui;
  for (std::size_t i = 0; i < stage.cuts.size(); ++i) {
    const Border& cut = stage.cuts[i];
    const Rect button = heal_button(stage, cut);
    const Vec2 middle = button.empty() ? mix(cut.line.front(), cut.line.back(), 0.5F) : button.center();
    ui.reachable("cut." + digits(i), {middle.x - 4, middle.y - 4, 8, 8}, reach_of(stage, kCutRadius));
    draw_cut_line(ui, cut.line, under.cut == &cut);
  }
}

void draw_heal_buttons(const Stage& stage, const Under& under) {
  Ui& ui = stage.ui;
  for (std::size_t i = 0; i < stage.cuts.size(); ++i) {
    const Border& cut = stage.cuts[i];
    const Rect button = heal_button(stage, cut);
    if (button.empty()) continue;
    ui.region("heal." + digits(i), button);
    fill(ui.list(), button, ink(under.cut == &cut ? ui.theme().hover : ui.theme().raised), button.h / 2);
    outline(ui.list(), button, ink(ui.theme().accent), button.h / 2);
    draw_text(ui.list(), ui.medium(type::kSmall, ui.theme().text), button.center(), "Heal", Align::Center);
  }
}

}  // namespace raftarium::viz
