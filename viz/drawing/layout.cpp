#include "viz/drawing/layout.h"

#include <algorithm>
#include <array>

namespace raftarium::viz {
namespace {

constexpr float kLeastTransport = 320;
constexpr float kSettingsBar = 44;
constexpr float kHallSettingsBar = 32;
constexpr float kNarrowSettingsBar = kTouchTarget + 6;
constexpr float kLeastStage = 260;  // px of height, under an enlarged dock

// Height of the properties: one line while all of them hold, because the story needs the room, and more if one is
// broken.
constexpr float kAllHold = 46;
float height_of_broken(const Rect& side) { return side.h < 600 ? 66 : 94; }

constexpr float kLeastStory = 150;  // px of height, under a card
constexpr float kActs = 130;        // px of height of a server's name and its buttons

constexpr float kHallDock = 176;  // px of height that the logs of five servers need
constexpr float kSlide = 480;     // px of height of a lesson's card
constexpr float kSlideActs = 96;  // below it: a server's name and one row of buttons

// Heights in px of a narrow window with a card. From kUsualHeight on (without the top bar), the stage and the logs
// get their usual heights; at kLowHeight they get the least.
constexpr float kTransport = 56;
constexpr float kUsualHeight = 788;
constexpr float kLowHeight = 584;
constexpr float kUsualStage = 136;  // plus kForEachServer for each server
constexpr float kForEachServer = 18;
constexpr float kUsualLogs = 138;
constexpr float kMostLogs = 168;
constexpr float kLeastLogs = 36;  // plus kForEachLog for each server
constexpr float kForEachLog = 17;
constexpr float kLeastCard = 162;  // enough to read it by scrolling
// For 1, 2, 3 ... servers. On a lower stage they would overlap, or cover links between others.
constexpr std::array<float, 9> kLeastStages = {120, 120, 148, 166, 169, 219, 220, 226, 258};

float timeline_height(const Sight& sight, float usual, Vec2 window) {
  return sight.timeline_height > 0 ? std::min(sight.timeline_height, window.y / 2) : usual;
}

// The panels show all their parts from a certain height on; below that, some parts are left out.
Layout wide(Vec2 window, bool dock_high, bool broken, float card, const Sight& sight) {
  Layout out;
  window.y = std::max(window.y, 400.0F);
  Rect rest{0, 0, window.x, window.y};
  out.top_bar = rest.cut_top(48);
  if (sight.settings) out.settings = rest.cut_top(sight.hall ? kHallSettingsBar : kSettingsBar);
  const float timeline = sight.timeline ? timeline_height(sight, 64, window) : 0;
  if (sight.timeline && !sight.slide) out.timeline = rest.cut_bottom(timeline);
  Rect side;
  if (sight.side() || card > 0) side = rest.cut_right(side_width(window));
  if (sight.timeline && sight.slide) out.timeline = rest.cut_bottom(timeline);
  if (sight.dock) {
    const float usual = std::clamp(rest.h * 0.35F, std::min(150.0F, rest.h * 0.42F), 330.0F);
    const float dock = sight.hall ? std::min(usual, kHallDock) : usual;
    out.dock = rest.cut_bottom(dock_high ? std::max(dock, rest.h - kLeastStage) : dock);
    out.tabs = out.dock.cut_top(36);
  }
  out.stage = rest;
  const float beside = sight.side() ? kLeastStory + (sight.acts ? kActs : 0) : 0;
  if (card > 0)
    out.card =
        side.cut_top(sight.slide ? std::min(kSlide, side.h - kSlideActs) : std::min(card, side.h - beside));
  if (sight.properties) out.properties = side.cut_bottom(broken ? height_of_broken(side) : kAllHold);
  if (sight.inspector) {
    // High enough for a leader of five servers.
    const float wanted = std::min({std::max(374.0F, side.h * 0.5F), side.h * 0.64F, side.h - 100});
    out.inspector = side.cut_top(sight.story ? std::max(wanted, std::min(side.h, kSlideActs)) : side.h);
  }
  out.story = side;
  return out;
}

// A phone in landscape: the stage on the left, everything else on the right.
Layout lying(Vec2 window, float card, const Sight& sight) {
  constexpr float kRow = 52;
  Layout out;
  out.narrow = true;
  window.y = std::max(window.y, 300.0F);
  Rect rest{0, 0, window.x, window.y};
  out.top_bar = rest.cut_top(kRow);
  const float transport = sight.still ? 0 : kRow;
  const float timeline = sight.timeline ? transport : 0;
  if (sight.steady || card > rest.h - kRow - (sight.timeline ? kRow : 0)) {
    // A long card gets the whole column, and everything else moves below the stage.
    out.card = rest.cut_right(side_width(window));
    out.timeline = rest.cut_bottom(timeline);
    out.transport = rest.cut_bottom(transport);
    out.stage = rest;
    return out;
  }
  out.timeline = rest.cut_bottom(timeline);
  Rect side = rest.cut_right(side_width(window));
  out.transport = side.cut_top(transport);
  out.stage = rest;
  if (card > 0) {
    out.card = side;  // as high as possible until it has been read
    return out;
  }
  out.tabs = side.cut_top(kTouchTarget);
  out.dock = side;
  out.inspector = out.story = out.properties = out.dock;
  return out;
}

// Puts the card in place of the panels below the stage. The stage stays in sight, so a long card has to be scrolled.
// The logs stay too, unless the window is so low that the card could not be read.
void place_card(Layout& out, Rect& rest, float card, const Sight& sight) {
  const float high = std::clamp((rest.h - kLowHeight) / (kUsualHeight - kLowHeight), 0.0F, 1.0F);
  const auto between = [&](float least, float usual) {
    return least + high * std::max(0.0F, usual - least);
  };
  const float servers = std::clamp(sight.servers, 1.0F, static_cast<float>(kLeastStages.size()));
  const float stage = std::min(between(kLeastStages.at(static_cast<std::size_t>(servers) - 1),
                                       kUsualStage + kForEachServer * servers),
                               rest.h - kTransport - kLeastCard);
  const float dock = kTouchTarget + between(kLeastLogs + kForEachLog * std::max(servers, 3.0F), kUsualLogs);
  // Reserves the transport's room even while it is hidden: it returns with an answer, and must not cover anything
  // then.
  const float room = rest.h - kTransport - stage;
  const bool docked = sight.dock && room - dock >= std::min(card, kLeastCard);
  const float transport = sight.still ? 0 : kTransport;
  out.card = rest.cut_bottom(std::min(card, (docked ? room - dock : room) + kTransport - transport));
  out.transport = rest.cut_bottom(transport);
  const float most = std::max(dock, kTouchTarget + kMostLogs);
  out.stage = rest.cut_top(docked ? rest.h - std::clamp(rest.h - stage, dock, most) : rest.h);
}

// A narrow window in which the texts come first, and the stage is one of the tabs.
Layout stage_in_tab(Vec2 window, const Sight& sight) {
  Layout out;
  out.narrow = true;
  Rect rest{0, 0, std::max(window.x, kLeastTransport), std::max(window.y, 300.0F)};
  out.top_bar = rest.cut_top(56);
  Rect tabbed = lies(window) ? rest.cut_right(side_width(window)) : Rect();
  out.transport = rest.cut_top(kTransport);
  out.timeline = rest.cut_top(lies(window) ? rest.h : timeline_height(sight, 52, window));
  if (!lies(window)) tabbed = rest;
  out.tabs = tabbed.cut_top(kTouchTarget);
  (sight.narrow_stage == Sight::NarrowStage::OpenTab ? out.stage : out.dock) = tabbed;
  return out;
}

Layout narrow(Vec2 window, bool dock_high, float card, const Sight& sight) {
  if (sight.narrow_stage != Sight::NarrowStage::Above) return stage_in_tab(window, sight);
  if (lies(window)) return lying(window, card, sight);
  Layout out;
  out.narrow = true;
  window.x = std::max(window.x, kLeastTransport);
  window.y = std::max(window.y, 480.0F);
  Rect rest{0, 0, window.x, window.y};
  out.top_bar = rest.cut_top(56);
  // In a low window, a card needs the room.
  if (sight.settings && (card <= 0 || rest.h >= kLowHeight + kNarrowSettingsBar))
    out.settings = rest.cut_top(kNarrowSettingsBar);
  if (card > 0) {
    place_card(out, rest, card, sight);
    if (rest.h <= 0) return out;
  } else {
    const float given = out.settings.h * 0.4F;  // the stage's share of the room for the bar
    const float stage = std::max(200.0F, window.y * 0.42F - given);
    out.stage = rest.cut_top(dock_high ? std::min(stage, kLeastStage - given) : stage);
    out.transport = rest.cut_top(kTransport);
    out.timeline = rest.cut_top(52);
  }
  out.tabs = rest.cut_top(kTouchTarget);
  out.dock = rest;
  out.inspector = out.story = out.properties = out.dock;
  return out;
}

// The two runs share `stage`.
Layout comparing(Vec2 window, const Sight& sight) {
  Layout out;
  out.narrow = window.x < kNarrowBelow;
  Rect rest{0, 0, std::max(window.x, kLeastTransport), std::max(window.y, 300.0F)};
  out.top_bar = rest.cut_top(out.narrow ? 56 : 48);
  if (sight.settings) out.settings = rest.cut_top(out.narrow ? kNarrowSettingsBar : kSettingsBar);
  if (!lies(window)) out.timeline = rest.cut_bottom(sight.timeline_height);
  if (out.narrow) out.transport = rest.cut_bottom(kTransport);
  out.stage = rest;
  return out;
}

}  // namespace

bool lies(Vec2 window) {
  return window.x < kNarrowBelow && window.x >= kLeastTransport * 2 && window.x > window.y;
}

float side_width(Vec2 window) {
  if (window.x >= kNarrowBelow) return std::clamp(window.x * 0.333F, 340.0F, 480.0F);
  return lies(window) ? std::max(window.x * 0.45F, kLeastTransport) : std::max(window.x, kLeastTransport);
}

Layout compute_layout(Vec2 window, bool dock_high, bool broken, float card, const Sight& sight) {
  if (sight.compares) return comparing(window, sight);
  return window.x < kNarrowBelow ? narrow(window, dock_high, card, sight)
                                 : wide(window, dock_high, broken, card, sight);
}

}  // namespace raftarium::viz
