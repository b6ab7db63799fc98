#pragma once
// The stage: the picture of a cluster. Like a panel, it reads a frame, changes the selection, and acts only through
// commands. What it marks is data in the frame (viz/frame/marks). This folder lays out first, and draws afterwards:
//
//   label_placer.cpp                      gives every label its place, and keeps lines out of them
//   arrangement.cpp, rows.cpp, *_layout   where the servers stand: in a ring, in rows, at sites, or on sides
//   members.cpp, plates.cpp               a server, and its words and log beside it
//   logs*.cpp, cells.cpp, pointers.cpp    the aligned logs, for the rows and the Logs tab
//   logs_beside.cpp                       the aligned logs beside the ring
//   disks.cpp                             what is on each disk, below the log
//   links.cpp, messages.cpp, regions.cpp  the network: paths, what travels on them, and the sides of a partition
//   callouts.cpp, caption.cpp             what a step turns on, and the sentence at the foot
//   sequence/                             the third arrangement: messages along an axis of time and moves
//   input.cpp, keys.cpp, words.cpp        the pointer, the keyboard and screen readers

#include "viz/actions/commands.h"
#include "viz/actions/selection.h"
#include "viz/drawing/layout.h"
#include "viz/drawing/ui.h"
#include "viz/frame/frame.h"
#include "viz/frame/marks/caption.h"

namespace raftarium::viz {

struct StageOptions {
  bool offers_membership = false;           // buttons add and remove servers
  bool offers_rows = true;                  // a switch chooses between the ring and the rows
  bool gives_hints = true;                  // to new users
  bool shows_logs = true;                   // in the ring; false if a panel shows them
  const DecisionMark* differing = nullptr;  // in a comparison: where this run has parted from the other
  bool aligns_logs = true;                  // beside the ring, if there is room
  bool offers_sequence = false;  // the frame has its trace while the selection asks for that arrangement
  bool offers_export = false;    // of the sequence diagram
};
// The stage fits any rectangle. To draw several, give each a Selection and a Ui::Scope of its own.
void draw_stage(const Frame&, Selection&, CommandSink&, Ui&, const Rect& area, const StageOptions& = {});

// A server's role, term and log, for a screen reader.
Words whole_member(const Frame&, const MemberView&);
// The switch between the arrangements. `has_rows`: the stage shows them now.
void draw_switcher(Ui&, Rect area, StageView&, bool has_rows, bool offers_sequence);
inline float switcher_width(const Ui& ui, bool offers_sequence) {
  return offers_sequence ? (ui.narrow() ? 77.0F : 190.0F) : (ui.narrow() ? 68.0F : 112.0F);
}
void draw_sequence(const Frame&, Selection&, CommandSink&, Ui&, const Rect& area, const StageOptions&);

// The decision that a stage shows, or null. While time runs, it is that of a turning point at which time
// stands still. Pause freezes the picture, so it brings up no other.
const DecisionMark* shown_decision(const Frame&, const Selection&, const Ui&,
                                   const DecisionMark* differing = nullptr);

// What the last stage had no room for: Ui::kept<DroppedLabels>().
struct DroppedLabels {
  std::vector<std::string_view> names;
};

// The caption at the foot of a stage. With `decision`, it offers Details, Why? and Code, if there is a pointer.
// `region`: the name of its first line.
void draw_caption(const Caption&, const DecisionMark* decision, Selection&, CommandSink&, Ui&,
                  const Rect& area, const char* region = "caption.what");

// The Logs tab: the rows in small, without their servers.
void draw_logs(const Frame&, Selection&, CommandSink&, Ui&, const Rect& area);
// The height in px at which it shows every server comfortably. It still shows all of them in less, down to 12 px a row.
// Depends only on the number of servers.
float logs_height(const Frame&, bool narrow);

// Selects the request together with its member and its entry.
void choose_request(const RequestView& request, Selection& selection);

// All signs of the stage with their names, in rows.
float signs_height(const Ui&, float width);
void draw_signs(Ui&, const Rect& area);
// Only the three usual looks of an entry, at the right end of the row. Draws nothing if they do not fit.
void draw_entry_signs(Ui&, const Rect& row);
// The same as a pop-up, for a stage without enough room.
void draw_all_signs(Selection&, Ui&);

}  // namespace raftarium::viz
