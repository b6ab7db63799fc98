#pragma once
// Divides the window between the panels. Pure.

#include "viz/drawing/geometry.h"

namespace raftarium::viz {

inline constexpr float kNarrowBelow = 900;  // px of width
inline constexpr float kTouchTarget = 44;   // px; minimum size of a touch target in a narrow window
inline constexpr float kTouchRow = kTouchTarget + 2;  // px; a row of a list, with the gap to the next row

// The panels shown beside the stage. A lesson introduces them one by one.
struct Sight {
  bool story = true;
  bool inspector = true;
  bool properties = true;
  bool timeline = true;
  bool dock = true;       // in a narrow window it contains all the others
  bool acts = false;      // the buttons of a selected server are shown, however long the card is
  bool still = false;     // time waits for an answer, so a narrow window has no transport
  float servers = 3;      // number of servers on the stage
  bool steady = false;    // the card's buttons have to stay in place when its text changes
  bool game = false;      // the card has a message beside a server's state, so it is wider
  bool hall = false;      // presentation mode: the stage gets most of the room
  bool settings = false;  // the settings bar
  bool compares = false;  // two runs take the place of the stage and of the dock
  bool playback = false;  // a wide window has the transport beside the timeline
  enum class Work : unsigned char {
    None,
    Alone,
    BesideRun
  } work = Work::None;    // a chart, or a table of logs
  float logs = 0;         // px of height that the logs ask for; 0: the dock shows something else
  bool dock_open = true;  // false: the dock has only its tabs
  bool caption = false;   // at the foot of the stage
  bool fixed_card =
      false;  // a narrow window gives every card the same height, so that the stage keeps its size
  bool short_card = false;  // except this one, which may be lower
  float timeline_height = 0;  // px that the timeline asks for; 0: its usual height
  // Where a narrow window shows the stage. If it is a tab, either the stage or the dock is shown below the tabs.
  enum class NarrowStage : unsigned char { Above, OpenTab, ClosedTab } narrow_stage = NarrowStage::Above;
  bool code = false;      // the Code tab is open, which needs more room than the others
  bool reading = false;   // an answer is open, or the Rules tab in a task, so a card must leave room for it
  bool answer = false;    // there is an Answer tab, so the side panel is wider; in a round, its sheet
  bool step_bar = false;  // the card is a column, and its buttons and the transport are under the stage
  bool exercise = false;  // with a step bar: the card is under the stage and the side panel, as in a round
  bool suggestions = false;  // a row under the caption, unless a card or the dock needs its room
  bool by_hand = false;      // a phone that lacks room for that row gives it the place of the timeline
  bool side_tabs = true;     // false: the side panel has a heading of its own
  bool card_below = false;   // in a wide window, a card takes the place of the caption and that row
  bool dock_tabs = true;     // false: beside such a card, the dock has no tabs
  enum class Player : unsigned char {
    None,
    Text,
    Run,
    RunAndControl,
    Round
  } player = Player::None;  // what an answer has
  // What a round needs room for, in presentation mode and on a low phone.
  enum class RoundPart : unsigned char {
    Step,
    Opening,
    Options,
    NewRules,
    OpenBoard
  } round_part = RoundPart::Step;

  static constexpr Sight nothing() { return {false, false, false, false, false}; }
  bool needs_side() const { return code || reading; }
  bool side() const { return story || inspector || properties || needs_side(); }
  bool texts_first() const { return narrow_stage != NarrowStage::Above; }
};

struct Layout {
  bool narrow = false;  // everything that can be touched is as large as a finger
  Rect top_bar;
  Rect settings;
  Rect transport;  // if a wide window has none, it is part of the top bar
  Rect work;       // a chart, or a table of logs
  Rect heading;    // of the run that is shown beside or instead of them
  Rect stage;
  Rect tabs;       // of the dock; in a narrow window, of all panels
  Rect dock;       // the content under the tabs
  Rect side_tabs;  // wide only, and only if there is a choice
  Rect side;       // wide only: the story, the inspector or a violation
  Rect caption;    // at the foot of the stage
  Rect suggestions;
  Rect timeline;
  Rect step_bar;
  Rect answer;  // its text, in its player; in a round, the protocol so far; on a projector, its question
  Rect card;    // text of a lesson or an exercise, if possible as high as requested
};

// Whether this is a phone in landscape, which gets two columns because it is so low.
bool lies(Vec2 window);

// The largest scale, from 0.5 to 1, at which a layout fits into this window. 1 unless the window is tiny or zoomed.
float scale_to_fit(Vec2 window);

// The height of the caption for a stage that has this area, including the caption. 0 if it is too low for one.
float caption_height(const Rect& area);

// The width that compute_layout() gives a card. The card's height depends on it.
float card_width(Vec2 window, const Sight& sight);

// `dock_high`: enlarges the dock as far as the stage allows.
// `card`: px of height that the card asks for; 0: no card. Panels that are not in `sight` get no area.
Layout compute_layout(Vec2 window, bool dock_high = false, float card = 0, const Sight& sight = {});

}  // namespace raftarium::viz
