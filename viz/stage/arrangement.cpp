// Where the servers stand, and how they glide from one arrangement to the next.

#include <algorithm>
#include <array>
#include <utility>

#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

// Moves a member aside if it was dropped on another one. Works on positions without zoom.
void keep_apart(Stage& stage, const Selection& selection) {
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    const raft::NodeId id = stage.frame.members[i].id;
    const bool in_hand =
        selection.stage.gesture.kind == Gesture::Kind::MoveMember && selection.stage.gesture.member == id;
    if (in_hand || selection.stage.placed.count(id.value()) == 0) continue;
    for (std::size_t j = 0; j < stage.at.size(); ++j) {
      const Vec2 apart = stage.at[i] - stage.at[j];
      const float least = 2 * outer_radius(stage.plain_radius);
      if (i == j || length(apart) >= least) continue;
      const Vec2 way = length(apart) > 0.5F ? normalised(apart) : Vec2{1, 0};
      stage.at[i] = stage.at[j] + way * least;
      keep_inside(stage.at[i], stage.field, stage.plain_radius);
    }
  }
}

Rect client_box(const Frame& frame, const Ui& ui, const Rect& area) {
  if (frame.read_only) return {};
  if (ui.narrow() || area.w < 560 || area.h < 260)
    return {area.right() - 112, area.y + 10, 102, kTouchTarget};
  const float scale = area.h >= 640 ? 1.3F : 1;
  return {area.right() - 140 * scale - 24, area.y + 22, 140 * scale, 52 * scale};
}

// Clients reach every side of a partition, so their box must not seem to belong to one. Cuts a column or a row for it
// off `room`, whichever costs the servers less, and returns that. An image without clients needs none.
Rect cut_client_margin(const Stage& stage, Rect& room) {
  const Frame& frame = stage.frame;
  const bool is_drawn = has_pointer() || !frame.requests.empty() || !frame.scripted.empty();
  if (frame.islands.size() < 2 || !stage.sites.empty() || stage.client.empty() || !is_drawn) return {};
  return room.w > 1.5F * room.h ? room.cut_right(room.right() - stage.client.x + 8)
                                : room.cut_top(stage.client.bottom() + 6 - room.y);
}

void set_islands(Stage& stage) {
  stage.island.assign(stage.frame.members.size(), 0);
  int next = 0;
  for (const std::vector<raft::NodeId>& island : stage.frame.islands) {
    for (const raft::NodeId id : island) {
      if (const std::size_t i = stage.index_of(id); i < stage.island.size()) stage.island[i] = next;
    }
    ++next;
  }
}

// From the largest to none.
constexpr std::array<Plate, 6> kPlates{{{{212, 46}, 26, 24},
                                        {{136, 53}, 21, 20},
                                        {{112, 50}, 19, 15},
                                        {{164, 22}, 19, 15},
                                        {{88, 20}, 17, 15},
                                        {}}};

SiteLayout lay_out_stage(const Stage& stage, const ClusterRoom& room, SitePlan plan) {
  if (stage.sites.empty()) return {lay_out_cluster(stage.island, room), {}, {}};
  plan.plate = room.plate;
  // The lower edge of a box may carry a label.
  return lay_out_sites(plan, {room.area.x + 4, room.area.y + 4, room.area.w - 8, room.area.h - 16});
}

bool covers_buttons(const SiteLayout& layout, Vec2 plate, const MembershipButtons& buttons) {
  const ClusterLayout& cluster = layout.cluster;
  const auto covers = [&](const Rect& button) {
    const auto touches = [&](const Rect& box) { return !box.empty() && overlap(box, button); };
    return std::any_of(cluster.at.begin(), cluster.at.end(),
                       [&](Vec2 at) {
                         return distance_to(at, button) < cluster.radius * 1.15F ||
                                touches(plate_under(at, cluster.radius, plate));
                       }) ||
           std::any_of(layout.boxes.begin(), layout.boxes.end(), touches);
  };
  return !buttons.add.empty() && (covers(buttons.add) || covers(buttons.remove));
}

void begin_glide(StageKept& kept) {
  kept.from = kept.shown;
  kept.from_radius = kept.shown_radius;
  ++kept.glides;
}

// Lays the cluster out again if its room or its partition has changed. Servers glide to a new partition, unless time
// has jumped there.
void update_layout(const Stage& stage, const ClusterRoom& room, StageKept& kept) {
  constexpr std::int64_t kLongestStepUs = 300'000;
  const std::int64_t step_us = stage.frame.time_us - std::exchange(kept.time_us, stage.frame.time_us);
  if (step_us < 0 || step_us >= kLongestStepUs) kept.from.clear();
  if (kept.room == room && kept.membership == stage.membership && kept.laid_out == stage.island &&
      kept.plan == kept.next_plan)
    return;
  const bool is_step = step_us == 0 || (stage.ui.live() && step_us > 0 && step_us < kLongestStepUs);
  kept.from.clear();
  if (is_step && kept.room.area.x == room.area.x && kept.laid_out != stage.island) begin_glide(kept);
  kept.room = room;
  kept.laid_out = stage.island;
  kept.plan = kept.next_plan;
  kept.membership = stage.membership;
  for (const Plate& plate : kPlates) {
    if (plate.size.x > room.plate.x) continue;
    kept.plate = {plate.size * stage.scale, plate.cell * stage.scale};
    ClusterRoom above = room;
    above.plate = kept.plate.size;
    kept.layout = lay_out_stage(stage, above, kept.plan);
    const auto fits = [&] { return kept.layout.cluster.radius >= plate.least_radius; };
    // The cluster gives up as little height as it can.
    while (fits() && kept.layout.cluster.regions.empty() && above.area.bottom() > stage.membership.add.y &&
           covers_buttons(kept.layout, above.plate, stage.membership)) {
      above.area.h -= 8;
      kept.layout = lay_out_stage(stage, above, kept.plan);
    }
    if (fits()) return;
  }
}

// Members that were moved by hand stay there, unless that is outside their region or site. `group` indexes `regions`.
void apply_hand_places(Stage& stage, const std::vector<Rect>& regions, const std::vector<int>& group) {
  const Gesture& gesture = stage.selection.stage.gesture;
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    const raft::NodeId id = stage.frame.members[i].id;
    const auto moved = stage.selection.stage.placed.find(id.value());
    if (moved == stage.selection.stage.placed.end()) continue;
    Vec2 at{stage.field.x + moved->second.x * stage.field.w,
            stage.field.y + moved->second.y * stage.field.h};
    keep_inside(at, stage.field, stage.plain_radius);
    const bool in_hand = gesture.kind == Gesture::Kind::MoveMember && gesture.member == id;
    if (in_hand || regions.empty() || regions[static_cast<std::size_t>(group[i])].contains(at))
      stage.at[i] = at;
  }
}

void glide(Stage& stage, StageKept& kept) {
  constexpr float kGlideS = 0.5F;
  const float share = stage.ui.changed("stage.layout", kept.glides, kGlideS);
  const float left = kept.from.size() == stage.at.size() ? 1 - share * share * (3 - 2 * share) : 0;
  for (std::size_t i = 0; i < kept.from.size() && left > 0; ++i)
    stage.at[i] = mix(stage.at[i], kept.from[i], left);
  kept.shown = stage.at;
  kept.shown_radius = stage.plain_radius + (kept.from_radius - stage.plain_radius) * left;
  stage.radius = kept.shown_radius * stage.selection.stage.zoom;
}

void arrange_ring(Stage& stage, StageKept& kept) {
  const Rect& area = stage.area;
  const bool is_small = area.w < 560 || area.h < 320;
  stage.field = is_small ? area.inset(4, 4) : area.inset(16, 8);
  if (!stage.selection.guide.hides_client()) stage.client = client_box(stage.frame, stage.ui, area);
  plan_sites(stage, kept.next_plan);
  // The regions of a partition reach around the switcher, which would otherwise lie on a border.
  Rect room = stage.frame.islands.size() > 1 && stage.sites.empty() ? area.inset(4, 4) : stage.field;
  // A narrow ring has no corner that is large enough for a decision.
  const bool has_band = area.w < 560 && area.h >= 380 && stage.frame.cluster != nullptr;
  const float band = has_band ? room.cut_bottom(76).h : 0;
  // Nor has a crowded low one.
  if (stage.frame.members.size() > 7 && area.w > 3 * area.h && stage.frame.cluster != nullptr)
    room.cut_left(area.w * 0.19F);
  Rect margin = cut_client_margin(stage, room);
  if (margin.w > margin.h)
    margin.cut_left(stage.switcher.empty() ? 0 : stage.switcher.right() + 4 - margin.x);
  const bool needs_corner =
      !stage.sites.empty() || (stage.frame.islands.size() > 1 && area.w < 760);  // for a name or a label
  if (needs_corner && stage.switcher.bottom() > room.y) room.cut_top(stage.switcher.bottom() + 2 - room.y);
  if (stage.options.offers_membership)
    stage.membership = membership_buttons(stage.ui, {area.x, area.y, area.w, area.h - band}, margin);
  // Real logs know too little to fill a plate.
  const Vec2 plate = stage.frame.annotations.empty() ? kPlates.front().size : Vec2{};
  update_layout(stage, {room, stage.client, is_small ? 20.0F : 30.0F, stage.switcher, plate}, kept);

  const ClusterLayout& layout = kept.layout.cluster;
  stage.plain_radius = layout.radius;
  stage.at = layout.at;
  const bool has_sites = !stage.sites.empty();
  apply_hand_places(stage, has_sites ? kept.layout.boxes : layout.regions,
                    has_sites ? kept.plan.of_servers : stage.island);
  keep_apart(stage, stage.selection);
  stage.cuts = layout.cuts;
  for (Border& cut : stage.cuts) {
    for (Vec2& point : cut.line) point = stage.seen(point);
  }
  const auto seen = [&](const Rect& box) {
    const Vec2 corner = stage.seen(box.min());
    return Rect{corner.x, corner.y, box.w * stage.selection.stage.zoom, box.h * stage.selection.stage.zoom};
  };
  for (const Rect& region : layout.regions) stage.regions.push_back({seen(region), stage.regions.size()});
  for (std::size_t i = 0; i < stage.sites.size(); ++i) stage.sites[i].box = seen(kept.layout.boxes[i]);
  if (has_sites) stage.client = seen(kept.layout.client);
}

Rect switcher_box(const Stage& stage) {
  const Rect& area = stage.area;
  if (!stage.options.offers_rows || !has_pointer() ||
      (!stage.rows && ((area.h < 240 && area.w < 700) || stage.selection.guide.basics())))
    return {};
  if (stage.ui.narrow()) return {area.x + 4, area.y + 6, 50, kTouchTarget};
  return {area.x + 12, area.y + 10, 112, 30};
}

const DecisionMark* decision_to_show(const Stage& stage) {
  const DecisionMark* differing = stage.options.differing;
  if (!stage.frame.decision) return nullptr;
  return differing != nullptr && differing->time_us == stage.frame.time_us ? differing
                                                                           : stage.frame.decision.get();
}

}  // namespace

void keep_inside(Vec2& p, const Rect& field, float radius) {
  const float edge = outer_radius(radius);
  p.x = std::clamp(p.x, field.x + edge, std::max(field.x + edge, field.right() - edge));
  p.y = std::clamp(p.y, field.y + edge, std::max(field.y + edge, field.bottom() - edge));
}

std::size_t Stage::index_of(raft::NodeId id) const {
  for (std::size_t i = 0; i < frame.members.size(); ++i) {
    if (frame.members[i].id == id) return i;
  }
  return frame.members.size();
}

Lane Stage::lane(std::size_t from, std::size_t to, float offset) const {
  Lane lane = lane_between(at[from], at[to], radius, offset);
  // A lane that would begin on a plate begins beyond it.
  const bool goes_down = lane.to.y > lane.from.y;
  const Rect& plate = states[goes_down ? from : to].whole;
  Vec2& upper = goes_down ? lane.from : lane.to;
  const Vec2 way = (goes_down ? lane.to : lane.from) - upper;
  if (plate.empty() || way.y < 1) return lane;
  const float to_side =
      std::fabs((way.x > 0 ? plate.right() : plate.x) - upper.x) / std::max(std::fabs(way.x), 0.01F);
  const float leaves = std::min(to_side, (plate.bottom() - upper.y) / way.y);
  if (leaves > (plate.y - upper.y) / way.y)
    upper =
        upper + way * std::clamp(leaves, 0.0F,
                                 std::max(0.0F, 1 - (ui.reduced_motion() ? 130.0F : 44.0F) / length(way)));
  return lane;
}

bool Stage::is_free(const Rect& box) const {
  if (box.x < area.x + 2 || box.y < area.y + 2 || box.right() > area.right() - 2 ||
      box.bottom() > area.bottom() - 2)
    return false;
  const float clearance = radius * 1.2F;
  return std::none_of(at.begin(), at.end(),
                      [&](Vec2 member) { return distance_to(member, box) < clearance; }) &&
         std::none_of(taken.begin(), taken.end(), [&](const Rect& other) { return overlap(other, box); });
}

Rect Stage::cell_of(std::size_t member, raft::Index index) const {
  if (rows) {
    const Rect cell = matrix.cells(matrix.row_of(member), index, index);
    return cell.x >= matrix.clip.x && cell.right() <= matrix.clip.right() ? cell : Rect();
  }
  const StatePlaces& state = states[member];
  if (state.cell.empty() || index < state.first || index > state.last) return {};
  return {state.cell.x + (state.cell.w + 3) * static_cast<float>(index - state.first), state.cell.y,
          state.cell.w, state.cell.h};
}

Stage make_stage(const Frame& frame, Selection& selection, Ui& ui, const Rect& area,
                 const StageOptions& options) {
  constexpr float kSwitchS = 0.6F;
  StageKept& kept = ui.kept<StageKept>();
  Stage stage{frame, selection, ui, area, area, options, kept.at, kept.island, kept.cuts, kept.message_at};
  stage.rows = selection.stage.rows;
  stage.decision = decision_to_show(stage);
  stage.switcher = switcher_box(stage);
  const float spacious = frame.members.size() > 7 ? 0 : std::min(area.w / 1200, area.h / 600);
  stage.scale = spacious >= 1.45F ? 1.6F : spacious >= 1 ? 1.3F : 1;
  stage.states.resize(frame.members.size());
  set_islands(stage);
  if (stage.rows) {
    selection.stage.enlarge(0);
    arrange_rows(stage);
  } else {
    arrange_ring(stage, kept);
  }
  if (std::exchange(kept.rows, stage.rows) != stage.rows) begin_glide(kept);
  stage.arrival = ui.changed("stage.rows", stage.rows ? 1 : 0, kSwitchS);
  glide(stage, kept);
  for (Vec2& at : stage.at) at = stage.seen(at);
  if (!stage.rows) place_plates(stage, kept.plate);
  return stage;
}

void draw_switcher(const Stage& stage) {
  Ui& ui = stage.ui;
  Rect area = stage.switcher;
  if (area.empty()) return;
  if (!ui.narrow()) {
    fill(ui.list(), area, ink(ui.theme().ground), kCorner + 2);
    outline(ui.list(), area, ink(ui.theme().line), kCorner + 2);
    area = area.inset(3, 3);
  }
  const float width = ui.narrow() ? area.w : area.w / 2;
  for (const bool rows : {false, true}) {
    // A phone has room only for the other one.
    if (ui.narrow() && rows == stage.rows) continue;
    const char* label = rows ? "Rows" : "Ring";
    const Button::Style style = ui.narrow()          ? Button::Style::Plain
                                : rows == stage.rows ? Button::Style::Primary
                                                     : Button::Style::Ghost;
    if (ui.button(area.cut_left(width), {rows ? "stage.rows" : "stage.ring", label,
                                         rows ? "Aligns the logs, as in the paper's figures."
                                              : "Shows elections and the network.",
                                         "Shift + O", Icon::None, style}))
      stage.selection.stage.rows = rows;
    ui.call(label, rows == stage.rows);
  }
}

}  // namespace raftarium::viz
