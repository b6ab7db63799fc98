#pragma once
// What the files that draw the parts of a card share.

#include "viz/drawing/column.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

// Colour of an answer's sign and frame.
Rgb tone_of(Card::Choice::Mark mark, const Theme& theme);
// For the listing: " (chosen)".
const char* words_of(Card::Choice::Mark mark);

inline float size_of_card_text(bool narrow) { return narrow ? type::kLarge - 1 : type::kLarge; }
inline float height_of_card_button(bool narrow) { return narrow ? kTouchTarget : 34; }

// card_body.cpp. `commands` may be null while the column only measures.
void draw_tick(ImDrawList* list, Vec2 at, ImU32 color);
// While an answer is being tested, and after a final one, a phone shows only the chosen answer. The logs, which it is
// about, need the room. Of a grid it shows none, because the verdict repeats the answer.
bool is_answered(const Card& card);
bool has_chosen(const Card& card);
std::span<const lab::Paragraph> paragraphs_of(const Card& card, bool narrow);
void lay_out_choices(const Card& card, CommandSink* commands, Column& column, bool presents = false);
void lay_out_goal(const Card::Goal& goal, Column& column, std::string_view prefix = "");
void lay_out_verdict(const Card& card, Column& column);
void lay_out_experiment_button(const Card& card, CommandSink* commands, Column& column);
void draw_card_field(const Card& card, CommandSink& commands, Ui& ui, Rect row);
// Names the student, so that the next one at this computer does not work under that id.
void draw_whose(const Card& card, CommandSink& commands, Ui& ui, Rect row);
float height_of_whose(const Card& card, bool narrow);
// Lists the texts whole for a screen reader, also those that a phone has no room for.
void read_card(const Card& card, Ui& ui);

// From the right end of `row`.
void draw_dots(const Card& card, Ui& ui, const Rect& row);

// Facts, logs and questions. `commands` may be null while the column only measures.
void lay_out_turn(const Card& card, CommandSink* commands, Column& column);
// The verdict in a box, with its heading and its rule.
void lay_out_finding(const Card& card, Column& column);

// puzzle.cpp. The moves so far and the next one, in a puzzle or in an exercise with goals.
void lay_out_moves(const DockRoom& room, Column& column);
// REQUIRES for these two: the card has a puzzle.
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
