#pragma once
// The panels. Each is a function that reads the frame and the chrome, changes the selection, and acts only through
// commands. It draws into `area` with `ui` and has no state of its own.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "viz/actions/chrome.h"
#include "viz/actions/commands.h"
#include "viz/actions/selection.h"
#include "viz/drawing/layout.h"
#include "viz/drawing/ui.h"
#include "viz/frame/frame.h"
#include "viz/panels/dialogs/manual_links.h"
#include "viz/stage/stage.h"

namespace raftarium::viz {

void draw_top_bar(const Frame&, const Chrome&, Selection&, CommandSink&, Ui&, const Layout&);
void draw_mark(Ui&, Vec2 at, float r);  // the program's
void draw_top_bar_ground(Ui&, const Rect& bar);
// A box with a title, a muted detail and a chevron. Returns true if it was clicked.
bool draw_picker(Ui&, const Rect& area, std::string_view name, std::string_view title,
                 std::string_view detail, std::string_view tip, Icon icon = Icon::None);
// A narrow window has the clock on the timeline.
void draw_transport(const Frame&, const Chrome&, Selection&, CommandSink&, Ui&, const Rect& area);
void draw_branch_button(const Frame&, Selection&, Ui&, const Rect& area);
// The pop-ups of those three. Draw them after every panel, so that only they are in the Tab order.
void draw_top_menus(const Frame&, const Chrome&, Selection&, CommandSink&, Ui&);
void draw_file_prompt(const FilePrompt&, const Selection&, CommandSink&, Ui&);
void draw_speed_menu(const Chrome&, const Selection&, CommandSink&, Ui&, bool has_pauses);
void draw_branch_list(const Frame&, const Selection&, CommandSink&, Ui&);
// The corner of a pop-up that opens below its button, or above it in the lower half of the window.
Vec2 beside_button(const Rect& button, Vec2 size);
// False if the open exercise allows nothing on this page of a server's menu.
bool allows_menu_page(const Frame& frame, const Selection& selection, MenuPage page, raft::NodeId member);
void draw_stage_menu(const Frame&, Selection&, CommandSink&, Ui&);
// Everything that the panel of a tab may use. tabs.h lists the tabs.
struct DockRoom {
  const Frame& frame;
  const Chrome& chrome;
  Selection& selection;
  CommandSink& commands;
  Ui& ui;
  Rect area;
};
void draw_dock(const DockRoom&);  // the panel of the selected tab
void draw_tabs(Selection&, Ui&, const Rect& area);
// The tabs of the side panel that are in sight, and the safety mark. `open`: nullopt while a violation is shown.
void draw_side_tabs(const Frame&, Selection&, Ui&, const Rect& area, const Sight&, std::optional<Tab> open,
                    std::string_view run);
// The parts of a row of tabs. draw_tab() returns true if it was clicked.
void draw_tabs_ground(Ui&, const Rect& area);
bool draw_tab(Ui&, const Rect& area, std::string_view name, std::string_view label, bool open,
              float size = type::kBody);
// Blue words that work as a button, from the left end of `row`.
bool link_button(Ui& ui, Rect& row, std::string_view name, std::string_view words);
void draw_moves(const DockRoom&);
void draw_maker_dialog(const DockRoom&);  // the same as draw_maker(), over the table of Edit logs
void draw_maker(const DockRoom&);  // Make an exercise
void draw_metrics(const Frame&, Ui&, const Rect& area);
// The scenarios, as a pop-up or, while nothing is open, in the whole window.
void draw_gallery(const Chrome&, Selection&, CommandSink&, Ui&);
bool draw_gallery_cards(const Chrome&, Selection&, CommandSink&, Ui&,
                        const Rect& area);  // true: a card was chosen
// Below the cards while a teacher chooses tasks: the set's title and link.
float making_set_height(const Ui&);
void draw_making_set(const Chrome&, Selection&, CommandSink&, Ui&, Rect area);
void draw_comparison(const Frame&, const Chrome&, Selection&, Ui&);
// "Ask about Raft", or only its icon if the area is too small. Returns true if it was clicked.
bool draw_ask_button(Ui&, const Rect& area, std::string_view name);
inline constexpr float kAskButtonWidth = 138;
void draw_palette(const Frame&, const Chrome&, Selection&, CommandSink&, Ui&);
void draw_clients(const Frame&, Selection&, CommandSink&, Ui&, const Rect& whole);
void draw_stores(const Frame&, Selection&, Ui&, const Rect& area);
struct Asked;
struct Sheet;
// The colour for a request's result.
Rgb request_tone(const RequestView& request, const Theme& theme);
// Describes the attempts of a request and its answer.
Words request_words(const RequestView& request);
void draw_request_sheet(const Frame&, const RequestView&, CommandSink&, Ui&, Sheet&);
void draw_member_sheet(const Frame&, const MemberView&, Selection&, CommandSink&, Ui&, Sheet&);
void draw_message_sheet(const MessageView&, const Asked&, Ui&, Sheet&);
void draw_traced_sheet(const Frame&, const lab::TracedMessage&, Ui&,
                       Sheet&);  // after it has arrived or was lost
void draw_link_sheet(const Frame&, const LinkView&, Selection&, CommandSink&, Ui&, Sheet&);
void draw_overview(const Frame&, Selection&, CommandSink&, Ui&, Sheet&);
void draw_inspector(const Frame&, Selection&, CommandSink&, Ui&, const Rect& area);
void draw_story(const Frame&, Selection&, CommandSink&, Ui&, const Rect& area);
void draw_answer(const DockRoom&);  // REQUIRES: the selection has an answer
// The card, the buttons and the protocol so far. REQUIRES: the selection's answer is a round, and is being played.
void draw_round(const DockRoom&, const Layout&);
void draw_rules(const DockRoom&);
// Opens the Rules tab at the editor of the first changed rule, or else of the up-to-date rule.
void edit_changed_rule(const sim::WorldConfig& cluster, Selection& selection);
void draw_code(const DockRoom&);
// A heading, and links to these topics of the Code tab. `prefix`: of their regions.
void draw_code_links(std::initializer_list<std::string_view> topics, const char* prefix, const Asked&,
                     Sheet&);
// A figure passes null for `links`, which keeps the engine's source code out of its download.
void draw_disk(const Frame&, Selection&, CommandSink&, Ui&, const Rect& area,
               decltype(draw_code_links)* links = draw_code_links);
void draw_tick_or_cross(Ui&, bool holds, Vec2 at, ImU32 color);
// The caption under the stage: a card's line, the last decision, or the story's latest line.
void draw_stage_caption(const DockRoom&);
void draw_suggestions(const DockRoom&);
// The same for the step of an answer. REQUIRES: the card's shape is Step.
void draw_step_sentence(const DockRoom&);
// The pop-up that the caption's Details opens.
void draw_details(const Frame&, Selection&, CommandSink&, Ui&);
// "safe" or "violated", at the right end of `row`. It opens the list of safety checks, or the violation.
// `run`: "A " or "B " in a comparison.
float safety_mark_width(const Frame&, const Ui&, std::string_view run);
void draw_safety_mark(const Frame&, Selection&, Ui&, Rect row, std::string_view run = {});
// The gravest violation and the others. REQUIRES: there is one.
void draw_violation(const Frame&, Selection&, CommandSink&, Ui&, const Rect& area);
// A list with the explanation of every property.
void draw_property_list(const Frame&, Selection&, CommandSink&, Ui&);
void draw_timeline(const Frame&, Selection&, CommandSink&, Ui&, const Rect& area);
struct FormLook {
  const char* popup;
  const char* accept;  // label of the main button
  bool can_delete = false;
  bool has_prose = false;  // its fields hold sentences, so they are wide
};
enum class FormAnswer : std::uint8_t { Closed, None, Accepted, Deleted };
// Draws a form as a pop-up. Unless the answer is Closed, call Ui::close_popup() afterwards.
FormAnswer begin_form(Form&, const FormLook&, bool asked, Ui&);
void draw_form(Selection&, CommandSink&, Ui&);
// The menu of a row in the list of moves, and the form that edits an action, a moment or the heading.
void draw_move_menu(const Frame&, Selection&, CommandSink&, Ui&);
// `current`: the page of the manual about what the user is doing.
void draw_help(Selection&, Ui&, const ManualTopic& current);
// The height that the card needs at this width. `has_buttons`: false if they are in the player's bar.
float card_height(const Card&, Ui&, bool narrow, float width, bool has_buttons = true);
// `has_title`: false if the caption shows it.
void draw_card(const Card&, CommandSink&, Ui&, const Rect& area, bool has_buttons = true,
               bool has_title = true);
// The card of a round or an exercise. `has_buttons`: false if they are in a bar of their own.
void draw_task_card(const DockRoom&, bool has_buttons);
// The height that an exercise's card needs at the width of the room's area.
float exercise_card_height(const DockRoom&, bool has_buttons);
// The controls of an answer or a lesson. REQUIRES: there is a card.
void draw_step_bar(const DockRoom&, const Layout&);
// The pop-up with the course's table of contents.
void draw_course(const Chrome&, Selection&, CommandSink&, Ui&);
// The first screen. REQUIRES: the card's shape is Welcome.
void draw_welcome(const Frame&, const Chrome&, Selection&, CommandSink&, Ui&, const Rect& window);
// The program's mark and name. `at`: their left end or their centre.
void draw_brand(Ui&, Vec2 at, Align);
// The student's id, the solved exercises, and how to send them to the teacher.
void draw_hand_in(const Chrome&, Selection&, CommandSink&, Ui&);
void draw_notice(const Chrome&, Ui&, const Rect& stage);
void draw_report(const Chrome&, const Selection&, Ui&);

}  // namespace raftarium::viz
