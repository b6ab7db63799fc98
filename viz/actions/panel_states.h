#pragma once
// The state of each panel. Selection holds one of each, because keys, the palette and links reach them too. What only a
// panel itself reads is in Ui::kept().

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "classroom/answers/stage_details.h"
#include "classroom/open_board/moves.h"
#include "classroom/open_board/outlook.h"
#include "classroom/submissions/task_set.h"
#include "lab/timeline/move_list.h"
#include "raft/decision.h"
#include "raft/types.h"
#include "viz/actions/script_forms.h"
#include "viz/drawing/geometry.h"

namespace raftarium::viz {

using classroom::TaskSet;

// Number of messages that led to the event under the pointer, and of those that follow from it.
struct CausesView {
  std::size_t past = 0;
  std::size_t future = 0;
};

// The visible part of the sequence diagram. Its times include the room that moves by hand are given.
struct SequenceView {
  static constexpr double kLeastSpanUs = 2'000;
  static constexpr double kMostSpanUs = 60'000'000;
  double from_us = 0;
  double span_us = 1'000'000;
  bool follows = true;  // keeps the present in view
  CausesView causes{};
  double present_us = 0;  // when it was last drawn

  // The left edge, if the present is `now_us`.
  double begins_us(double now_us) const {
    const double before = now_us - span_us * 0.92;
    return !follows ? from_us : before > 0 ? before : 0;
  }

  // `about_us` keeps its place on the screen, unless the present comes into view: then the view follows the present.
  void enlarge(double times, double about_us, double now_us) {
    const double wanted = span_us / times;
    const double span = wanted < kLeastSpanUs ? kLeastSpanUs : wanted > kMostSpanUs ? kMostSpanUs : wanted;
    from_us = about_us - (about_us - from_us) * span / span_us;
    span_us = span;
    follows = from_us <= now_us && now_us <= from_us + span_us;
  }
  void move(double by_us) {
    from_us += by_us;
    follows = false;
  }
};

// The text in the search and its selected line.
struct PaletteState {
  std::string filter{};
  int at = 0;            // Enter performs this line
  bool asks = false;     // it was opened as "Ask about Raft", not as the command palette
  std::string linked{};  // the text with which it opens next
};

// The page of the Rules tab.
struct RulebookView {
  bool offered = false;              // the screen has this tab
  std::optional<raft::Rule> chosen;  // shown in full instead of the most telling rule
  std::optional<raft::Rule> silent;  // a search has found that it does not fire soon
  std::uint32_t opened = 0;          // a bit for each section that the user has opened
  bool hides_card = false;           // the user has folded the section of the rule that is shown in full
  bool lists_switches = false;       // of the chosen rule
  bool frozen = false;               // the user is in the panel, so playing must not change it
  std::optional<raft::Condition> edited;  // its editor is open, in place of any rule's card
  bool is_typing = false;                 // the editor waits for a pause
  bool wants_keyboard = false;            // the user has just opened the editor in order to type

  void edit(raft::Condition condition) {
    edited = condition;
    wants_keyboard = true;
  }
  void choose(raft::Rule rule) {
    edited.reset();
    chosen = rule;
    silent.reset();
    lists_switches = false;
  }
};

// The Code tab. It shares the chosen rule with the Rules tab.
struct CodeView {
  bool offered = false;  // the screen has this tab
  // The topics, functions and files that the user has opened, the shown one last; "" is the list of topics. While there
  // are none, the tab follows the step.
  std::vector<std::string> trail;
};

struct LinkId {
  raft::NodeId from;
  raft::NodeId to;
  friend bool operator==(const LinkId&, const LinkId&) = default;
};

// The pages of the stage's menu.
enum class MenuPage : std::uint8_t {
  Acts,
  Ask,
  Disk,
  DiskRare,
  Clock,
  Members,
  Sides,
  Link,
  Message,
  Record,
  EveryLink,
  EveryDisk,
  EveryProcess,
  Site  // of `menu_member`
};

// The thing that the inspector shows: a message, a link, a member or nothing.
struct Subject {
  raft::NodeId member;
  LinkId link;
  std::uint64_t message = 0;
  friend bool operator==(const Subject&, const Subject&) = default;
};

// A click or drag on the stage while the button is down.
struct Gesture {
  enum class Kind : std::uint8_t { None, Press, MoveMember, DrawCut, Pan };
  Kind kind = Kind::None;
  raft::NodeId member;
  Vec2 start;
  Vec2 grip;  // from the pointer to the member's centre
  Polyline stroke;
  double held_s = 0;
};

// The stage is enlarged about its centre, then moved by `pan` pixels of the interface.
struct StageView {
  static constexpr float kMostZoom = 6;
  bool rows = false;      // the servers stand in rows beside their logs, and not in a ring
  bool sequence = false;  // a sequence diagram takes the place of both
  // If neither is set, the disks appear when they matter.
  bool shows_disks = false;
  bool hides_disks = false;
  float zoom = 1;
  Vec2 pan;
  std::optional<Subject> wanted;         // the next picture enlarges it
  Subject about;                         // enlarged last
  std::map<std::uint64_t, Vec2> placed;  // members moved by hand, as shares of the stage
  Gesture gesture;
  bool offers_actions = true;  // false if its host has buttons for them
  Subject offers_for;          // was clicked, so its main actions stand at it for as long as it is selected
  bool cutting = false;        // the next number key cuts the selected member off from that member
  bool arranging = false;      // the arrow keys move the selected member
  bool is_aiming = false;      // the pointer is after a message, so time slows down
  bool previews_next = false;  // the next picture marks the message for "Deliver next"
  bool wants_client_message = false;  // the next picture chooses that of the selected request
  Vec2 nudge;                         // steps by which the next picture moves it

  // Enlarges around the middle. 0 shows the whole stage again.
  void enlarge(float times) {
    const float to = times == 0                 ? 1
                     : zoom * times < 1         ? 1
                     : zoom * times > kMostZoom ? kMostZoom
                                                : zoom * times;
    pan = to == 1 ? Vec2{} : pan * (to / zoom);
    zoom = to;
    about = {};
  }
  // Enlarges the subject. Shows the whole stage if there is none, or if it is enlarged already.
  void show(const Subject& subject) {
    if (subject == Subject{} || (zoom > 1 && about == subject)) return enlarge(0);
    wanted = subject;
  }
};
inline constexpr float kZoomStep = 1.25F;

// The stage's menu.
struct MenuState {
  Vec2 at;
  MenuPage page = MenuPage::Acts;
  raft::NodeId member;        // that it is about; kNone: the network
  LinkId link;                // for MenuPage::Link
  std::uint64_t message = 0;  // for MenuPage::Message
  bool wanted = false;        // the next picture opens the menu of the selection, or of the network
};

struct LogsState {
  raft::Index from;               // first visible column; 0: it shows the end of the logs
  bool scrolls_to_entry = false;  // with the next picture
};

struct StoryState {
  std::optional<std::size_t> line;  // that the arrow keys have selected
  bool names_rules = false;         // behind each line
  bool offers_answers = false;      // lines have "Why?"
};

struct DockState {
  bool is_open = false;   // with the logs. Any other tab is open as soon as it is selected.
  bool is_shown = false;  // in the last layout
  bool high = false;      // as high as the stage allows
  bool stores = false;    // the clients' tab shows the members' stores instead of the requests
  std::string record;     // highlighted in the disk's tab, "00000001.wal+128"; empty: the last one
};

// A teacher's choice of tasks in the gallery.
struct MakingSet {
  bool on = false;
  TaskSet set = classroom::new_task_set();
};

struct GalleryState {
  std::string filter;
  bool whole = false;  // it shows everything, not only the teacher's set
  MakingSet making;
};

struct SubmissionForm {
  std::string student;      // text in the field for the student's id
  std::string shown;        // the stored id when the dialog was last drawn
  std::string for_whom;     // exercise to open when the student has entered an id
  bool is_of_file = false;  // that exercise came as a file, not as a link
};

// The list of moves.
// Of Make an exercise.
struct MakerView {
  bool is_open = false;      // the screen has this tab
  bool is_of_table = false;  // it is a dialog over Edit logs instead
  bool predicts = false;
  std::string chosen;  // Draft::label
  std::string typed;   // a goal
  // What the teacher has written, by Draft::label.
  struct Wording {
    std::string task;
    std::vector<std::string> hints;
  };
  std::map<std::string, Wording, std::less<>> wordings;
  enum class Writes : std::uint8_t { Nothing, Goal, Task, Hint } writes = Writes::Nothing;
  std::size_t hint = 0;  // that is being written
  std::string text;
  bool takes_keyboard = false;
};

struct MovesView {
  bool offered = false;             // the screen has this tab
  bool has_opened = false;          // by itself, at the first move by hand
  bool inserts = false;             // the user's next moves keep the later ones
  std::set<std::int64_t> unfolded;  // see fold_key()
  enum class Writes : std::uint8_t { Nothing, Title, Note, NewNote } writes = Writes::Nothing;
  std::size_t note = 0;  // that is being written, in the scenario's moments
  std::string text;
  bool takes_keyboard = false;
  // The pop-up "move" is about a move, or else about a note.
  struct Menu {
    Rect button;
    std::optional<lab::MoveList::Move> move{};
    std::size_t note = 0;
  } menu;
  std::optional<ScriptForm> form;  // of the pop-up "script_form"

  void begin_writing(Writes what, std::string begun) {
    writes = what;
    text = std::move(begun);
    takes_keyboard = true;
  }
};

// The title of a replay in the Share menu.
struct ShareState {
  std::string suggested;  // empty if the link would be no replay
  std::string title;      // follows the suggestion until the user edits it
};

// What a lesson, an exercise or a card asks of the panels.
struct Guidance {
  enum class Mode : std::uint8_t { FreePlay, Task, Lesson, Tour, Answer };
  struct Traits {
    bool leads;      // the user follows a text, so the stage invites nothing
    bool is_lesson;  // it may have no side panel
    bool is_calm;    // only the controls of the player
  };
  // In the order of Mode.
  static constexpr std::array<Traits, 5> kTraits{{{false, false, false},
                                                  {true, false, false},
                                                  {true, true, false},
                                                  {true, true, true},
                                                  {true, false, true}}};

  Mode mode = Mode::FreePlay;
  bool has_few_controls = false;  // free play hides most controls, until the user asks for all
  std::string taken_question{};   // that a taken-over answer has made the title of the run
  bool is_taken_over = false;     // the user has left the steps of an answer or a lesson
  bool suggests_write = false;    // the client's Write is the best next thing to do
  // What a lesson has introduced so far.
  bool plain = false;                         // only the basics
  bool votes = false;                         // the stage shows who has voted for whom
  bool values = false;                        // the stage shows each member's store
  std::uint64_t asked_acts = 0;               // a bit for each kind of command that it asks the user for
  std::optional<std::uint64_t> allowed_acts;  // the same for those that an exercise allows; nullopt: all
  bool asked = false;                         // a card asks what happens next, so nothing may show it
  std::string line;                           // Card::line
  enum class Enter : std::uint8_t {
    Nothing,
    Button,
    Choices
  } enter = Enter::Nothing;  // what it does on the card
  // Of an answer's run, whose stage leaves out the other ones.
  std::optional<lab::StageDetails> details;
  std::optional<lab::HiddenParts> round;  // set in a round of Invent Raft
  std::optional<lab::Moves> moves;  // set in the reader's turn: the only actions that the stage offers
  std::string promise;              // what a client was told: "x=9 acknowledged"; may be empty
  bool is_promise_broken = false;
  std::optional<classroom::Outlook> outlook;  // set on the open board

  const Traits& traits() const { return kTraits.at(static_cast<std::size_t>(mode)); }
  bool leads() const { return traits().leads; }
  bool is_lesson() const { return traits().is_lesson; }
  bool is_calm() const { return traits().is_calm; }
  bool is_answer() const { return mode == Mode::Answer; }
  bool shows(lab::StageDetail detail, bool usually = false) const {
    return details ? details->has(detail) : usually;
  }
  bool hides_client() const { return !shows(lab::StageDetail::Client, true); }
  bool basics() const { return plain || has_few_controls; }
  // The last event is rarely what a lesson's text is about.
  bool hides_decision() const { return is_lesson() && !line.empty(); }
};

}  // namespace raftarium::viz
