// Where the servers stand, and how they glide from one arrangement to the next.

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "viz/stage/parts.h"
#include "viz/stage/side_layout.h"

namespace raftarium::viz {
namespace {

struct StageType {
  Vec2 min_area;
  float font;
  float small;
};
constexpr std::array<StageType, 4> kStageTypes{
    {{{1700, 860}, 24, 19}, {{1250, 660}, 19, 15}, {{800, 400}, 15, 13}, {{0, 0}, 13, 13}}};

// From the largest to none.
constexpr std::array<Plate, 9> kPlates{{{{204, 72}, {52, 36}, 4, 30, 15},
                                        {{157, 72}, {52, 36}, 3, 19, 15},
                                        {{118, 70}, {50, 35}, 2, 19, 15},
                                        {{128, 55}, {50, 35}, 2, 17},
                                        {{112, 55}, {64, 35}, 1, 17},
                                        {{128, 42}, {50, 22}, 2, 13},
                                        {{112, 42}, {90, 22}, 1, 13},
                                        {{112, 18}, {}, 0, 12},
                                        {}}};
constexpr std::size_t kWordsOnly = 7;  // in kPlates
// Beside the aligned logs.
constexpr std::array<Plate, 5> kPlatesWithNotes{{{{176, 90}, {}, 0, 27, 0, 0, 70},
                                                 {{150, 66}, {}, 0, 22, 0, 0, 46},
                                                 {{124, 62}, {}, 0, 18, 0, 0, 44},
                                                 kPlates[kWordsOnly],
                                                 {}}};

// Presentation mode is scaled by 1.2 at 1280 x 720, where 18.5 becomes a type of 22 px, and 15.5 a line of 22 px.
constexpr StageType kHallTypeForFew{{800, 380}, 20, 18.5F};
constexpr StageType kHallType{{500, 240}, 18.5F, 15.5F};
// An answer with few servers has room to spare.
constexpr StageType kAnswerTypeForFew{{880, 520}, 17, 15};

void enlarge_type(Stage& stage) {
  constexpr std::size_t kFew = 3;  // servers
  constexpr std::size_t kMaxInHall = 5;
  const std::size_t servers = stage.frame.members.size();
  const Guidance& guide = stage.selection.guide;
  const auto take = [&](const StageType& larger) {
    if (stage.area.w < larger.min_area.x || stage.area.h < larger.min_area.y) return;
    stage.font = std::max(stage.font, larger.font);
    stage.small = std::max(stage.small, larger.small);
  };
  const bool has_few = servers <= kFew && guide.is_answer() && !guide.round;
  if (has_few) take(kAnswerTypeForFew);
  if (stage.is_in_hall() && servers <= kMaxInHall) take(kHallType);
  if (stage.is_in_hall() && has_few) take(kHallTypeForFew);
}

void choose_type(Stage& stage) {
  constexpr std::size_t kCrowd = 8;  // servers
  const float share = stage.frame.members.size() >= kCrowd ? 0.7F : 1;
  const auto row = std::ranges::find_if(kStageTypes, [&](const StageType& one) {
    return stage.panel.w * share >= one.min_area.x && stage.area.h * share >= one.min_area.y;
  });
  if (row == kStageTypes.end()) return;
  stage.font = row->font;
  stage.small = row->small;
}

void set_islands(Stage& stage) {
  stage.island.assign(stage.frame.members.size(), 0);
  // The sides are found again only if the network has changed, because that allocates.
  Passing<bool> cuts;
  for (const LinkView& link : stage.frame.links) cuts.push_back(link.cut);
  StageKept& kept = stage.kept;
  if (kept.islands != stage.frame.islands || !std::ranges::equal(cuts, kept.link_cuts)) {
    kept.islands = stage.frame.islands;
    kept.link_cuts.assign(cuts.begin(), cuts.end());
    kept.sides = sides_of(stage.frame);
  }
  int next = 0;
  for (const std::vector<raft::NodeId>& island : stage.kept.sides) {
    for (const raft::NodeId id : island) {
      if (const std::size_t i = stage.index_of(id); i < stage.island.size()) stage.island[i] = next;
    }
    ++next;
  }
}

void begin_glide(StageKept& kept) {
  kept.from = kept.shown;
  kept.from_radius = kept.shown_radius;
  ++kept.glides;
}

// Returns false if the servers would be too small. `disk`: as in Plate.
bool try_plate(const Stage& stage, RingRoom room, const Plate& plate, float disk) {
  StageKept& kept = stage.kept;
  const float heading = stage.has_brief_cells() ? 0 : plate.heading;
  kept.plate = {(plate.size + Vec2{0, disk + heading - plate.heading}) * stage.scale(),
                plate.cell * stage.scale(),
                plate.cells,
                plate.min_radius,
                heading * stage.scale(),
                disk * stage.scale(),
                plate.notes * stage.scale()};
  room.plate = kept.plate.size;
  SitePlan plan = kept.plan;
  plan.plate = room.plate;
  Rect below = room.area;
  below.cut_top(std::max(0.0F, room.buttons.bottom() - below.y));
  // The lower edge of a site's box may carry a label.
  if (!stage.sites.empty()) {
    kept.layout = lay_out_sites(plan, {below.x + 8, below.y + 6, below.w - 16, below.h - 22});
  } else if (kept.sides.size() > 1) {
    kept.layout = lay_out_sides(room, stage.island, gap_between_sides(stage));
  } else {
    kept.layout = {lay_out_ring(room), {}, {}};
  }
  return kept.layout.ring.radius >= plate.min_radius;
}

// Presentation mode has less room than the usual screen, so the plates give way until the servers are as large as
// there. An answer's logs keep at least two cells.
bool try_large_servers(const Stage& stage, RingRoom room) {
  constexpr float kGrowth = 1.22F;
  const bool is_half = stage.half == Stage::Half::Ring;
  if (!stage.is_in_hall() || !stage.sites.empty() || stage.shows_disks) return false;
  const float wanted = max_server_radius(room.servers, room.area) * (is_half ? 1.03F : 0.95F);
  room.growth = kGrowth;
  const std::span<const Plate> plates = is_half ? std::span<const Plate>(kPlatesWithNotes).first(4)
                                                : std::span<const Plate>(kPlates).first(4);
  return std::ranges::any_of(plates, [&](const Plate& plate) {
    return (is_half || plate.size.y <= room.plate.y) && try_plate(stage, room, plate, 0) &&
           stage.kept.layout.ring.radius >= wanted;
  });
}

// Lays the ring, the sides or the sites out again if their room has changed. `room.plate` is the largest plate allowed.
void update_layout(const Stage& stage, RingRoom room) {
  constexpr float kDiskInPlate = 45;
  StageKept& kept = stage.kept;
  const std::size_t plates = stage.half == Stage::Half::Ring ? 2 : stage.has_brief_cells() ? 1 : 0;
  if (std::exchange(kept.plates, plates) == plates && kept.room == room && kept.plan == kept.next_plan &&
      kept.has_disks == stage.shows_disks && kept.scale == stage.scale() &&
      kept.is_in_hall == stage.is_in_hall() && kept.seated == stage.island)
    return;
  // While a window is resized, the servers follow it at once.
  const bool is_resized = kept.room.area.w != room.area.w;
  if (is_resized) kept.from.clear();
  if (!is_resized && !stage.rows) begin_glide(kept);
  kept.room = room;
  kept.seated = stage.island;
  kept.plan = kept.next_plan;
  kept.has_disks = stage.shows_disks;
  kept.scale = stage.scale();
  kept.is_in_hall = stage.is_in_hall();
  if (try_large_servers(stage, room)) return;
  for (const Plate& plate : kPlatesWithNotes) {
    if (stage.half == Stage::Half::Ring && try_plate(stage, room, plate, 0)) return;
  }
  for (const Plate& plate : kPlates) {
    if (stage.shows_disks && plate.cells >= 2 && plate.size.y <= room.plate.y &&
        try_plate(stage, room, plate, kDiskInPlate))
      return;
  }
  if (stage.shows_disks) room.area.cut_bottom(foot_disk_height(stage));
  for (const Plate& plate : kPlates) {
    if (plate.size.y <= room.plate.y && try_plate(stage, room, plate, 0)) return;
  }
}

// Members that were moved by hand stay there, but never outside the box of their site or side, or on each other.
void apply_hand_places(Stage& stage) {
  const StageView& view = stage.selection.stage;
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    const raft::NodeId id = stage.frame.members[i].id;
    const auto moved = view.placed.find(id.value());
    if (moved == view.placed.end()) continue;
    Vec2 at{stage.area.x + moved->second.x * stage.area.w, stage.area.y + moved->second.y * stage.area.h};
    const bool in_hand = view.gesture.kind == Gesture::Kind::MoveMember && view.gesture.member == id;
    const float apart = 2 * outer_radius(stage.plain_radius);
    for (std::size_t j = 0; j < stage.at.size() && !in_hand; ++j) {
      const Vec2 way = at - stage.at[j];
      if (j != i && length(way) < apart)
        at = stage.at[j] + (length(way) > 0.5F ? normalised(way) : Vec2{1, 0}) * apart;
    }
    keep_inside(at, stage.area, stage.plain_radius);
    const std::vector<Rect>& boxes = stage.kept.layout.boxes;
    const int home = stage.sites.empty() ? stage.island[i] : stage.kept.plan.of_servers[i];
    const bool is_at_home = boxes.empty() || boxes[static_cast<std::size_t>(home)].contains(at);
    if (in_hand || is_at_home) stage.at[i] = at;
  }
}

void arrange_ring(Stage& stage) {
  StageKept& kept = stage.kept;
  plan_sites(stage, kept.next_plan);
  const Rect buttons = stage.half == Stage::Half::Ring
                           ? Rect()
                           : bounds_of(bounds_of(stage.switcher, stage.disks_button), stage.add_server);
  // Real logs know too little to fill a plate.
  const bool has_logs = stage.options.shows_logs && stage.frame.annotations.empty();
  update_layout(stage, {stage.area, buttons, stage.client, kPlates.at(has_logs ? 0 : kWordsOnly).size,
                        stage.at.size()});
  if (stage.shows_disks && kept.plate.disk == 0) arrange_foot_disk(stage);
  stage.plain_radius = kept.layout.ring.radius;
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    const Seat& seat = kept.layout.ring.seats.at(i);
    stage.at[i] = seat.at;
    stage.states[i].side = seat.side;
  }
  const auto seen = [&](const Rect& box) {
    const Vec2 corner = stage.seen(box.min());
    return Rect{corner.x, corner.y, box.w * stage.selection.stage.zoom, box.h * stage.selection.stage.zoom};
  };
  for (std::size_t i = 0; i < stage.sites.size(); ++i) stage.sites[i].box = seen(kept.layout.boxes[i]);
  if (!stage.sites.empty()) stage.client = seen(kept.layout.client);
}

void glide(Stage& stage) {
  constexpr float kGlideS = 0.6F;
  StageKept& kept = stage.kept;
  const float share = stage.ui.changed("stage.layout", kept.glides, kGlideS);
  const float left = kept.from.empty() ? 0 : 1 - eased(share);
  for (std::size_t i = 0; i < std::min(kept.from.size(), stage.at.size()) && left > 0; ++i) {
    Vec2 from = kept.from[i];
    if (!stage.area.contains(from))
      keep_inside(from, stage.area, stage.plain_radius);  // the stage has shrunk
    stage.at[i] = mix(stage.at[i], from, left);
  }
  kept.glided = 1 - left;
  kept.shown = stage.at;
  kept.shown_radius = stage.plain_radius + (kept.from_radius - stage.plain_radius) * left;
  stage.radius = kept.shown_radius * stage.selection.stage.zoom;
}

// Walls and routes take a while, so they are kept for as long as nothing moves.
void update_network(Stage& stage) {
  Passing<float> key{stage.area.x,      stage.area.y,    stage.area.w,
                     stage.area.h,      stage.client.x,  stage.client.y,
                     stage.client.w,    stage.radius,    stage.kept.plate.size.y,
                     stage.matrix.lane, stage.matrix.top};
  for (std::size_t i = 0; i < stage.at.size(); ++i)
    key.insert(key.end(), {stage.at[i].x, stage.at[i].y, static_cast<float>(stage.island[i]),
                           stage.frame.members[i].status.last_index.is_zero() ? 0.0F : 1.0F});
  std::vector<float>& known = stage.kept.network_key;
  if (std::ranges::equal(key, known)) return;
  known.assign_range(key);
  find_regions(stage);
  find_routes(stage);
}

}  // namespace

void keep_inside(Vec2& place, const Rect& area, float radius) {
  const float edge = outer_radius(radius) + 4;
  place.x = std::clamp(place.x, area.x + edge, std::max(area.x + edge, area.right() - edge));
  place.y = std::clamp(place.y, area.y + edge, std::max(area.y + edge, area.bottom() - edge));
}

std::size_t Stage::index_of(raft::NodeId id) const {
  const auto usual = static_cast<std::size_t>(id.value() - 1);
  if (usual < frame.members.size() && frame.members[usual].id == id) return usual;
  const auto is_it = [&](const MemberView& member) { return member.id == id; };
  return static_cast<std::size_t>(std::ranges::find_if(frame.members, is_it) - frame.members.begin());
}

float Stage::strength_of(const MemberView& member) const {
  // Any server may be the next move.
  if (selection.guide.moves || (frame.waiting.is_shown && frame.waiting.is_by_hand)) return 1;
  const bool is_lit = decision == nullptr || !decision->is_current || decision->involves(member.id) ||
                      member.harm.any() || is_selected(member) || selection.pointed == member.id;
  return is_lit ? 1 : kSteppedBack;
}

Stage arrange_stage(const Frame& frame, Selection& selection, Ui& ui, const Rect& area,
                    const StageOptions& options) {
  constexpr float kSwitchS = 0.6F;
  const Rect logs = area_of_logs(frame, selection, area, options);
  Rect own{area.x, area.y, area.w - logs.w, area.h};
  const Rect figure = cut_figure(frame, selection, own);
  Stage stage{frame, selection, ui, own, options, ui.kept<StageKept>()};
  stage.panel = area;
  stage.figure = figure;
  if (!logs.empty()) stage.half = Stage::Half::Ring;
  // Two runs above a phone's card are so low that their rows would overlap. An answer's steps need the logs.
  constexpr float kLowestRows = 150;
  stage.rows = selection.stage.rows && (area.h >= kLowestRows || selection.guide.is_answer());
  stage.decision = shown_decision(frame, selection, ui, options.differing);
  stage.shows_disks = logs.empty() && shows_disks(stage);
  stage.states.resize(frame.members.size());
  stage.at.resize(frame.members.size());
  choose_type(stage);
  enlarge_type(stage);
  set_islands(stage);
  arrange_buttons(stage);
  if (stage.rows) selection.stage.enlarge(0);
  if (stage.rows) arrange_rows(stage);
  if (!stage.rows && !frame.members.empty()) arrange_ring(stage);
  if (!stage.rows && !selection.stage.placed.empty()) apply_hand_places(stage);
  if (std::exchange(stage.kept.rows, stage.rows) != stage.rows) begin_glide(stage.kept);
  stage.arrival = ui.changed("stage.rows", stage.rows ? 1 : 0, kSwitchS);
  glide(stage);
  for (Vec2& at : stage.at) {
    at = stage.seen(at);
    stage.placer.reserve(at, stage.radius * kServerReach);
  }
  for (const Rect& button :
       {stage.client, stage.switcher, stage.disks_button, stage.add_server, stage.remove_server})
    stage.placer.reserve(button);
  if (!stage.rows) arrange_plates(stage);
  update_network(stage);
  return stage;
}

}  // namespace raftarium::viz
