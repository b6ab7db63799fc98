#pragma once
// What the files that draw the parts of a card share.

#include "viz/drawing/column.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

// Colour of an answer's sign and frame.
Rgb tone_of(Card::Choice::Mark mark, const Theme& theme);
// For the listing: " (chosen)".
const char* words_of(Card::Choice::Mark mark);

void draw_tick(ImDrawList* list, Vec2 at, ImU32 color);

// From the right end of `row`.
void draw_dots(const Card& card, Ui& ui, const Rect& row);

// Facts, logs and questions. `commands` may be null while the column only measures.
void lay_out_turn(const Card& card, CommandSink* commands, Column& column);
// The verdict in a box, with its heading and its rule.
void lay_out_finding(const Card& card, Column& column);

// puzzle.cpp. REQUIRES for these three: the card has a puzzle.
void lay_out_moves(const DockRoom& room, Column& column);
void draw_puzzle_buttons(const DockRoom& room, Rect& row);
void lay_out_other_buttons(const DockRoom& room, Column& column);  // for which a phone's bar has no room
// What the reader has achieved in the chapter's turns.
void lay_out_record(const AnswerCard& card, const Chrome& chrome, Column& column);
// See AnswerCard::ends_board_only(). Returns whether the reader has unfolded the ending's own text.
bool lay_out_board_ending(const DockRoom& room, Column& column);

// sheet.cpp. "Your protocol", beside a round.
void draw_protocol(const DockRoom& room);
float size_in_round(const Ui& ui);  // of the type
inline bool is_on_projector(const DockRoom& room) { return room.selection.presenting && !room.ui.narrow(); }

// Whether the button that opens the experiment is the blue one.
bool measures_first(const Card& card);
// Cuts Back, the main button and the hint's off the left end of `row`. `is_bar`: the row is under the stage of a wide
// window. If `reads` is given, the main button sets it instead of going on.
void draw_card_buttons(const Card& card, CommandSink& commands, Ui& ui, Rect& row, bool is_bar = false,
                       bool* reads = nullptr);

}  // namespace raftarium::viz
