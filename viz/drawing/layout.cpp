#include "viz/drawing/layout.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace raftarium::viz {
namespace {

constexpr float kLeastTransport = 320;
constexpr float kMinWideHeight = 400;
constexpr float kMinLandscapeHeight = 300;
constexpr float kMinPortraitHeight = 480;
constexpr float kSettingsBar = 44;
constexpr float kHallSettingsBar = 32;
constexpr float kNarrowSettingsBar = kTouchTarget + 6;
constexpr float kLeastStage = 260;         // px of height, under an enlarged dock
constexpr float kLeastReducedStage = 170;  // the same on a low phone

constexpr float kStepBar = 56;
constexpr float kStepButtons = 344;  // px of width in the step bar
constexpr float kTimeline = 70;
constexpr float kPlayback = 276;  // px of width, beside the timeline
constexpr float kLowTimeline = 52;
constexpr float kSuggestions = 44;
constexpr float kNarrowSuggestions = kTouchTarget + 8;
constexpr float kRoomyStage = 400;  // px of height, from which a caption has its full height
constexpr float kDockTabRow = 30;
constexpr float kSideTabRow = 40;
constexpr float kLeastPanel = 60;  // px of height, under a card
constexpr float kActs = 160;       // the same while something is selected, for its name and its buttons

// The stage's share of the window, which the logs give way to. A little more than 45 %, against rounding.
constexpr float kStageShare = 0.4501F;

constexpr float kHallTopBar = 40;
constexpr float kHallTimeline = 56;
constexpr float kHallCard = 104;  // with two lines of text, so that most cards are equally high

// Heights in px of a narrow window with a card. From kUsualHeight on (without the top bar), the stage and the logs
// get their usual heights; at kLowHeight they get the least.
constexpr float kTransport = 56;
constexpr float kUsualHeight = 788;
constexpr float kLowHeight = 584;
constexpr float kUsualStage = 136;  // plus kForEachServer for each server
constexpr float kForEachServer = 18;
constexpr float kMinStageAboveTimeline = 340;  // with its caption
constexpr float kUsualLogs = 138;
constexpr float kMostLogs = 168;
constexpr float kMostNarrowDock = 300;  // without a card; on a tablet the stage gets the rest
constexpr float kLeastLogs = 36;        // plus kForEachLog for each server
constexpr float kForEachLog = 17;
constexpr float kLeastCard = 162;  // enough to read it by scrolling
// For 1, 2, 3 ... servers. On a lower stage they would overlap, or cover links between others.
constexpr std::array<float, 9> kLeastStages = {120, 120, 148, 166, 169, 219, 220, 226, 258};

float timeline_height(const Sight& sight, float usual, Vec2 window) {
  return sight.timeline_height > 0 ? std::min(sight.timeline_height, window.y / 2) : usual;
}

// Of answers and lessons in a wide window.
float text_column(Vec2 window) { return std::floor(std::clamp(window.x * 0.29F, 330.0F, 460.0F)); }
float sentence_height(Vec2 window) { return window.y < 720 ? 68 : 80; }

float side_width(Vec2 window, const Sight& sight = {}) {
  if (window.x >= kNarrowBelow && sight.game) return std::clamp(window.x * 0.3F, 390.0F, 480.0F);
  if (window.x >= kNarrowBelow && sight.code)
    return std::floor(std::clamp(window.x * (sight.compares ? 0.35F : 0.485F), 320.0F, 920.0F));
  if (window.x >= kNarrowBelow && sight.step_bar) return text_column(window);
  if (window.x >= kNarrowBelow && sight.answer)
    return std::floor(std::clamp(window.x * 0.3F, 384.0F, 520.0F));
  if (window.x >= kNarrowBelow)
    return std::clamp(window.x * (sight.texts_first() ? 0.333F : 0.25F), 320.0F, 480.0F);
  return lies(window) ? std::max(window.x * 0.45F, kLeastTransport) : std::max(window.x, kLeastTransport);
}

// The lowest logs whose rows are still easy to read.
float least_logs(const Sight& sight) {
  return std::min(sight.logs, 22 + sight.servers * std::clamp(154 / sight.servers, 15.0F, 21.0F));
}

// With its tabs. `rest`: the room of stage and dock.
float dock_height(Vec2 window, const Rect& rest, bool dock_high, const Sight& sight) {
  float height = std::clamp(rest.h * 0.36F, std::min(sight.hall ? 150.0F : 200.0F, rest.h * 0.42F), 330.0F);
  if (sight.logs > 0) {
    const float spare = rest.h - kStageShare * window.x * window.y / rest.w - kDockTabRow;
    height = std::min(kDockTabRow + std::floor(std::clamp(spare, least_logs(sight), sight.logs)),
                      rest.h * 0.55F);
  }
  return dock_high ? std::max(height, rest.h - kLeastStage) : height;
}

// The card comes first, and one panel gets the rest.
void place_side(Layout& out, Rect column, float card, const Sight& sight) {
  const bool has_choice = (sight.inspector && (sight.story || sight.code)) ||
                          (sight.reading && (sight.story || sight.inspector));
  const float tabs = sight.side_tabs && (sight.properties || has_choice) ? kSideTabRow : 0;
  const float least = sight.side() ? tabs + (sight.needs_side() ? column.h / 2
                                             : sight.acts       ? kActs
                                                                : kLeastPanel)
                                   : 0;
  if (card > 0) out.card = column.cut_top(std::min(card, std::max(column.h - least, column.h / 2)));
  if (!sight.side()) return;
  out.side_tabs = column.cut_top(tabs);
  out.side = column;
}

// The text and the buttons of a lesson, where an answer has them.
void place_player(Layout& out, Rect& rest, Vec2 window, float card, const Sight& sight) {
  place_side(out, rest.cut_right(side_width(window, sight)), sight.side() ? card : rest.h, sight);
  out.step_bar = rest.cut_bottom(kStepBar);
  if (sight.playback && rest.w >= kStepButtons + kPlayback)
    out.transport = out.step_bar.cut_right(kPlayback);
  if (sight.playback && out.transport.empty() && !sight.timeline) out.transport = rest.cut_bottom(kStepBar);
}

// The buttons, the transport and the timeline share one bar, so that the stage stays large.
void place_exercise(Layout& out, Rect& rest, Vec2 window, float card, const Sight& sight) {
  constexpr float kButtons = 372;
  constexpr float kLeastHeight = 150;
  Rect bar = rest.cut_bottom(kStepBar);
  out.step_bar = bar.cut_left(sight.timeline ? kButtons : bar.w - kPlayback);
  out.transport = bar.cut_left(kPlayback);
  if (sight.timeline) out.timeline = bar;
  out.card = rest.cut_bottom(std::floor(std::min(std::max(card, kLeastHeight), rest.h * 0.42F)));
  if (sight.side()) place_side(out, rest.cut_right(side_width(window, sight)), 0, sight);
}

void place_time(Layout& out, Rect& rest, float height, const Sight& sight) {
  out.timeline = rest.cut_bottom(height);
  if (sight.playback && out.transport.empty()) out.transport = out.timeline.cut_left(kPlayback);
}

Layout wide(Vec2 window, bool dock_high, float card, const Sight& sight) {
  Layout out;
  window.y = std::max(window.y, kMinWideHeight);
  Rect rest{0, 0, window.x, window.y};
  out.top_bar = rest.cut_top(48);
  if (sight.step_bar) (sight.exercise ? place_exercise : place_player)(out, rest, window, card, sight);
  if (sight.settings) out.settings = rest.cut_top(kSettingsBar);
  if (sight.timeline && !sight.exercise) place_time(out, rest, timeline_height(sight, kTimeline, window), sight);
  const float beside = sight.card_below ? 0 : card;
  if (!sight.step_bar && (sight.side() || beside > 0))
    place_side(out, rest.cut_right(side_width(window, sight)), beside, sight);
  if (sight.dock) {
    out.dock = rest.cut_bottom(sight.dock_open ? dock_height(window, rest, dock_high, sight) : kDockTabRow);
    // The dock takes the room under a card that has no panel below it.
    if (!sight.side() && out.card.bottom() <= out.dock.y) out.dock.w = window.x;
    if (sight.dock_tabs) out.tabs = out.dock.cut_top(kDockTabRow);
  }
  if (card > 0 && sight.card_below) {
    // Most cards fit, so the stage keeps its size.
    const float usual = kSuggestions + caption_height({0, 0, rest.w, rest.h - kSuggestions});
    out.card = rest.cut_bottom(std::max(usual, std::min(card, rest.h / 2)));
  } else if (sight.suggestions) {
    out.suggestions = rest.cut_bottom(kSuggestions);
  }
  out.stage = rest;
  return out;
}

// Presentation mode. The stage has all the room that the presenter has not given to a panel or to a card.
Layout hall(Vec2 window, bool dock_high, float card, const Sight& sight) {
  Layout out;
  window.y = std::max(window.y, kMinWideHeight);
  Rect rest{0, 0, window.x, window.y};
  out.top_bar = rest.cut_top(kHallTopBar);
  if (sight.settings) out.settings = rest.cut_top(kHallSettingsBar);
  if (sight.timeline && card <= 0) out.timeline = rest.cut_bottom(kHallTimeline);
  const bool has_dock = sight.dock && sight.dock_open;
  if (card > 0 || has_dock) {
    const float least = has_dock ? dock_height(window, rest, dock_high, sight) : kHallCard;
    out.dock = rest.cut_bottom(std::max(least, std::min(card, rest.h / 2)));
    if (card > 0) out.card = out.dock.cut_right(card_width(window, sight));
    out.tabs = out.dock.cut_top(has_dock ? kDockTabRow : 0);
    if (!has_dock) out.dock = out.tabs = {};
  }
  const float side = sight.code && card <= 0
                         ? std::floor(window.x * 0.56F)
                         : side_width(window, {.code = sight.code, .answer = sight.answer});
  if (sight.side()) place_side(out, rest.cut_right(side), 0, sight);
  if (sight.suggestions && card <= 0) out.suggestions = rest.cut_bottom(kSuggestions);
  out.stage = rest;
  return out;
}

// A phone in landscape: the stage on the left, everything else on the right.
Layout lying(Vec2 window, float card, const Sight& sight) {
  constexpr float kRow = 52;
  Layout out;
  out.narrow = true;
  window.y = std::max(window.y, kMinLandscapeHeight);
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
  if (!sight.suggestions || (sight.dock && sight.dock_tabs)) out.tabs = side.cut_top(kTouchTarget);
  if (sight.suggestions) {
    out.suggestions = side;
    return out;
  }
  out.dock = side;
  return out;
}

// Puts the card in place of the panels below the stage. The stage stays in sight, so a long card has to be scrolled.
// The logs stay too, unless the window is so low that the card could not be read.
void place_card(Layout& out, Rect& rest, float card, Sight& sight) {
  if (!(sight.dock && sight.dock_open) && !sight.needs_side()) {
    const float most = std::max(kLeastCard, std::floor(rest.h * (sight.game ? 0.56F : 0.42F)));
    const bool has_transport = sight.fixed_card ? sight.playback : !sight.still;
    // A longer card grows as far as the stage keeps its least height.
    const bool asks = sight.fixed_card && sight.still && !has_transport;  // so its answers get that room
    const bool has_moves = sight.fixed_card && sight.by_hand;
    const float bars = (sight.dock || has_moves ? kTransport : 0) + (asks ? 0 : kTransport);
    const float limit = std::max(most, rest.h - kLeastStage - bars);
    out.card = rest.cut_bottom(std::clamp(card, sight.fixed_card && !sight.short_card ? most : 0.0F, limit));
    if (has_moves) out.suggestions = rest.cut_bottom(kNarrowSuggestions);
    // On a low phone the stage makes room for the tabs, which are the only way to the logs.
    if (sight.dock && rest.h >= kLeastStage + kTransport) out.tabs = rest.cut_bottom(kTouchTarget);
    // A lesson's card has the room of the timeline, which carries the clock.
    if (sight.timeline && has_transport && !sight.fixed_card &&
        rest.h - kTransport - kLowTimeline >= kMinStageAboveTimeline)
      out.timeline = rest.cut_bottom(kLowTimeline);
    out.transport = rest.cut_bottom(has_transport ? kTransport : 0);
    out.stage = rest.cut_top(rest.h);
    return;
  }
  const float high = std::clamp((rest.h - kLowHeight) / (kUsualHeight - kLowHeight), 0.0F, 1.0F);
  const auto between = [&](float least, float usual) {
    return least + high * std::max(0.0F, usual - least);
  };
  const float servers = std::clamp(sight.servers, 1.0F, static_cast<float>(kLeastStages.size()));
  const float stage = std::min(between(kLeastStages.at(static_cast<std::size_t>(servers) - 1),
                                       kUsualStage + kForEachServer * servers),
                               rest.h - kTransport - kLeastCard);
  float logs = kTouchTarget + between(kLeastLogs + kForEachLog * std::max(servers, 3.0F), kUsualLogs);
  // Reserves the transport's room even while it is hidden: it returns with an answer, and must not cover anything
  // then.
  const float room = rest.h - kTransport - stage;
  // The logs of a lesson or an exercise rather lose their tabs than their place.
  if (sight.fixed_card && !sight.needs_side() && room - logs < std::min(card, kLeastCard))
    sight.dock_tabs = false;
  if (!sight.dock_tabs) logs = std::clamp(room - kLeastCard, logs - kTouchTarget, logs);
  const float dock = sight.needs_side() ? std::max(logs, room - kLeastCard) : logs;
  const bool docked = (sight.dock || sight.needs_side()) && room - logs >= std::min(card, kLeastCard);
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
  Rect rest{0, 0, std::max(window.x, kLeastTransport), std::max(window.y, kMinLandscapeHeight)};
  out.top_bar = rest.cut_top(56);
  Rect tabbed = lies(window) ? rest.cut_right(side_width(window)) : Rect();
  out.transport = rest.cut_top(kTransport);
  out.timeline = rest.cut_top(lies(window) ? rest.h : timeline_height(sight, kLowTimeline, window));
  if (!lies(window)) tabbed = rest;
  out.tabs = tabbed.cut_top(kTouchTarget);
  (sight.narrow_stage == Sight::NarrowStage::OpenTab ? out.stage : out.dock) = tabbed;
  return out;
}

Layout narrow(Vec2 window, bool dock_high, float card, Sight sight) {
  if (sight.texts_first()) return stage_in_tab(window, sight);
  if (lies(window)) return lying(window, card, sight);
  Layout out;
  out.narrow = true;
  window.x = std::max(window.x, kLeastTransport);
  window.y = std::max(window.y, kMinPortraitHeight);
  Rect rest{0, 0, window.x, window.y};
  out.top_bar = rest.cut_top(56);
  // In a low window, a card needs the room.
  if (sight.settings && (card <= 0 || rest.h >= kLowHeight + kNarrowSettingsBar))
    out.settings = rest.cut_top(kNarrowSettingsBar);
  // If a low window has no room for both, the tabs stay, and the top bar's menu has the suggestions.
  const bool has_tabs = sight.dock && sight.dock_tabs;
  const float left_for_stage = rest.h - kTouchTarget - kLowTimeline - kTransport - kNarrowSuggestions;
  if (card > 0) {
    place_card(out, rest, card, sight);
    if (rest.h <= 0) return out;
  } else if (sight.suggestions && (!has_tabs || left_for_stage >= kRoomyStage)) {
    if (has_tabs) out.tabs = rest.cut_bottom(kTouchTarget);
    out.timeline = rest.cut_bottom(kLowTimeline);
    out.transport = rest.cut_bottom(kTransport);
    out.suggestions = rest.cut_bottom(kNarrowSuggestions);
    out.stage = rest;
    return out;
  } else {
    const float given = out.settings.h * 0.4F;  // the stage's share of the room for the bar
    const float shared = rest.h - kTransport - kLowTimeline - kTouchTarget;  // by the stage and the dock
    const float usual =
        std::max(window.y * (sight.logs > 0 ? 0.53F : 0.42F) - given, shared - kMostNarrowDock);
    const float stage =
        !sight.dock_open ? shared : std::max(200.0F, std::min(usual, shared - least_logs(sight)));
    // On a low phone the stage gives more, or an enlarged dock would show only a few lines.
    const float reduced = std::clamp(shared - kMostNarrowDock, kLeastReducedStage, kLeastStage - given);
    out.stage = rest.cut_top(dock_high ? std::min(stage, reduced) : stage);
    out.transport = rest.cut_top(kTransport);
    (sight.by_hand ? out.suggestions : out.timeline) = rest.cut_top(kLowTimeline);
  }
  if (sight.dock_tabs) out.tabs = rest.cut_top(kTouchTarget);
  out.dock = rest;
  return out;
}

// Places the two bars, and returns the rest of the window.
Rect place_bars(Layout& out, Vec2 window, const Sight& sight) {
  out.narrow = window.x < kNarrowBelow;
  Rect rest{0, 0, std::max(window.x, kLeastTransport), std::max(window.y, kMinLandscapeHeight)};
  out.top_bar = rest.cut_top(out.narrow ? 56 : 48);
  if (sight.settings) out.settings = rest.cut_top(out.narrow ? kNarrowSettingsBar : kSettingsBar);
  return rest;
}

// The two runs share `stage`. In a narrow window, tabs choose what it shows of them.
Layout comparing(Vec2 window, float card, Sight sight) {
  sight.timeline = true;
  sight.dock = false;
  if (window.x >= kNarrowBelow) return wide(window, false, card, sight);
  Layout out;
  Rect rest = place_bars(out, window, sight);
  if (card > 0) {  // it takes the place of the timeline and the transport
    out.card = lies(window) ? rest.cut_right(side_width(window))
                            : rest.cut_bottom(std::min(card, std::max(kLeastCard, rest.h * 0.44F)));
  } else {
    if (!lies(window)) out.timeline = rest.cut_bottom(sight.timeline_height);
    out.transport = rest.cut_bottom(kTransport);
    out.tabs = lies(window) ? out.transport.cut_right(window.x - side_width(window))
                            : rest.cut_bottom(kTouchTarget);
  }
  out.stage = rest;
  return out;
}

// The player of an answer. A phone shows the run under the question and its control, or (`reads`) the whole text.
Layout answering(Vec2 window, bool reads, const Sight& sight) {
  constexpr float kTextColumn = 720;
  Layout out;
  Rect rest = place_bars(out, window, sight);
  if (sight.player == Sight::Player::Text || (out.narrow && reads)) {
    out.step_bar = rest.cut_bottom(kStepBar);
    out.answer = rest.inset(std::max(0.0F, std::floor((rest.w - kTextColumn) / 2)), 0);
    return out;
  }
  if (!out.narrow) out.answer = rest.cut_right(text_column(window));
  Rect column = lies(window) ? rest.cut_right(side_width(window)) : Rect();
  Rect& texts = lies(window) ? column : rest;
  out.step_bar = texts.cut_bottom(kStepBar);
  out.card = texts.cut_bottom(out.narrow ? 92 : sentence_height(window));
  if (out.narrow)
    out.answer = lies(window) ? texts : texts.cut_top(sight.player == Sight::Player::Run ? 58 : 114);
  if (sight.dock) out.dock = rest.cut_bottom(std::floor(rest.h * 0.36F));
  out.stage = rest;
  return out;
}

// On a phone in portrait, with its buttons. `room`: px of height for the card and the stage. A low phone lends the
// options' room to the stage during steps and the reader's turn, when the servers have to be read and tapped.
float round_card_height(float room, const Sight& sight) {
  constexpr float kMinStage = 200;
  constexpr float kStageOfStep = 398;
  const float usual = std::min(std::floor(std::clamp(room * 0.55F, 300.0F, 390.0F)), room - kMinStage);
  if (sight.round_part == Sight::RoundPart::OpenBoard) return std::max(usual, room - 300);
  return sight.round_part == Sight::RoundPart::Step ? std::min(usual, std::max(260.0F, room - kStageOfStep))
                                                    : usual;
}

// A round of Invent Raft. Its card has room for the options from the start, so that the stage keeps its size. A phone
// shows the protocol on demand (`reads`).
Layout inventing(Vec2 window, bool reads, const Sight& sight) {
  Layout out;
  Rect rest = place_bars(out, window, sight);
  if (!out.narrow && sight.answer)
    out.answer = rest.cut_right(std::floor(std::clamp(window.x * 0.28F, 320.0F, 480.0F)));
  out.card = lies(window) ? rest.cut_right(std::floor(window.x * 0.52F))
             : out.narrow ? rest.cut_bottom(round_card_height(std::max(rest.h, 400.0F), sight))
                          : rest.cut_bottom(std::floor(
                                std::min(std::clamp(window.y * 0.335F, 268.0F, 340.0F), rest.h * 0.55F)));
  out.step_bar = out.card.cut_bottom(kStepBar);
  if (sight.dock) out.dock = rest.cut_bottom(std::floor(rest.h * 0.36F));
  out.stage = rest;
  if (!out.narrow || !reads || !sight.answer) return out;
  out.answer = {0, out.top_bar.bottom(), window.x, out.step_bar.y - out.top_bar.bottom()};
  out.step_bar = {0, out.step_bar.y, window.x, kStepBar};
  out.stage = out.dock = out.card = {};
  return out;
}

// An answer's run or a round in presentation mode. In a window of 600 px, the lowest that App::fit() scales to, the
// stage has 65 %. Only a round's opening text and its new rules take more of it.
Layout asking_class(Vec2 window, const Sight& sight) {
  using Part = Sight::RoundPart;
  constexpr float kBar = 48;
  Layout out;
  Rect rest{0, 0, window.x, std::max(window.y, kMinWideHeight)};
  out.top_bar = rest.cut_top(kHallTopBar);
  const bool is_round = sight.player == Sight::Player::Round;
  const bool is_open_board = sight.round_part == Part::OpenBoard;
  if (!is_round) out.answer = rest.cut_top(54);
  if (is_open_board) out.answer = rest.cut_right(340);
  out.card = rest.cut_bottom(!is_round                           ? 66 + kBar
                             : sight.round_part == Part::Opening ? 268
                             : is_open_board                     ? 224
                                                                 : 168);
  if (sight.round_part != Part::Options) out.step_bar = out.card.cut_bottom(kBar);
  if (sight.round_part == Part::NewRules) out.answer = rest.cut_right(340);
  if (sight.dock) out.dock = rest.cut_bottom(std::floor(rest.h * 0.36F));
  out.stage = rest;
  return out;
}

// A chart or a table of logs. In a narrow window, a run takes its place.
Layout working(Vec2 window, bool dock_high, Sight sight) {
  const bool has_run = sight.work == Sight::Work::BesideRun;
  if (has_run && window.x < kNarrowBelow) {
    sight.settings = true;
    sight.hall = false;
    Layout out = narrow(window, dock_high, 0, sight);
    out.heading = lies(window) ? out.stage.cut_top(kNarrowSettingsBar) : std::exchange(out.settings, {});
    return out;
  }
  Layout out;
  Rect rest = place_bars(out, window, sight);
  if (has_run) {
    place_time(out, rest, kTimeline, sight);
    Rect run = rest.cut_right(std::floor(std::clamp(window.x * 0.36F, 340.0F, 720.0F)));
    out.heading = run.cut_top(56);
    place_side(out, run.cut_bottom(std::floor(run.h * 0.38F)), 0, sight);
    out.stage = run;
  }
  out.work = rest;
  return out;
}

}  // namespace

bool lies(Vec2 window) {
  return window.x < kNarrowBelow && window.x >= kLeastTransport * 2 && window.x > window.y;
}

float scale_to_fit(Vec2 window) {
  constexpr int kSteps = 32;
  for (int steps = kSteps; steps > kSteps / 2; --steps) {
    const float scale = static_cast<float>(steps) / kSteps;
    const Vec2 size = window * (1 / scale);
    const float min_height = size.x >= kNarrowBelow ? kMinWideHeight
                             : lies(size)           ? kMinLandscapeHeight
                                                    : kMinPortraitHeight;
    if (size.x >= kLeastTransport && size.y >= min_height) return scale;
  }
  return 0.5F;
}

float card_width(Vec2 window, const Sight& sight) {
  if (sight.exercise) return window.x;
  if (sight.card_below && !sight.hall) return window.x - (sight.side() ? side_width(window, sight) : 0);
  if (!sight.hall || sight.compares || window.x < kNarrowBelow) return side_width(window, sight);
  return sight.dock && sight.dock_open ? std::floor(window.x * 0.55F) : window.x;
}

float caption_height(const Rect& area) {
  if (area.h < kRoomyStage) return area.h < 240 ? 0 : 56;
  return area.w < 560 ? 84 : area.w >= 1300 && area.h >= 760 ? 96 : 76;
}

Layout compute_layout(Vec2 window, bool dock_high, float card, const Sight& sight) {
  const auto with_caption = [&](Layout layout) {
    const float height = caption_height(layout.stage);
    // On a low phone, the tabs of an exercise take its room.
    const bool gives_way = layout.narrow && sight.fixed_card && !layout.tabs.empty() &&
                           layout.dock.empty() && layout.stage.h < kLeastStage;
    if (sight.caption && !layout.stage.empty() && !gives_way)
      layout.caption = layout.stage.cut_bottom(sight.exercise                   ? std::min(height, 56.0F)
                                               : sight.step_bar && height > 60 ? sentence_height(window)
                                                                                : height);
    return layout;
  };
  if (sight.work != Sight::Work::None) return with_caption(working(window, dock_high, sight));
  const bool plays_answer = sight.player != Sight::Player::None && sight.player != Sight::Player::Text;
  if (plays_answer && sight.hall && window.x >= kNarrowBelow) return asking_class(window, sight);
  if (sight.player == Sight::Player::Round) return inventing(window, dock_high, sight);
  if (sight.player != Sight::Player::None) return answering(window, dock_high, sight);
  Layout out = sight.compares            ? comparing(window, card, sight)
               : window.x < kNarrowBelow ? narrow(window, dock_high || sight.needs_side(), card, sight)
                                         : (sight.hall ? hall : wide)(window, dock_high, card, sight);
  // If a card has left no room for the tabs, what the user reads takes the place of the stage.
  if (sight.needs_side() && out.narrow && out.tabs.empty()) out.dock = std::exchange(out.stage, {});
  return with_caption(out);
}

}  // namespace raftarium::viz
