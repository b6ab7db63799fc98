#pragma once
// Selection: what the user looks at and is about to do. It is not part of their document, and never changes a world.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "viz/actions/forms.h"
#include "viz/actions/panel_states.h"
#include "viz/actions/settings_view.h"
#include "viz/actions/tabs.h"

namespace raftarium::viz {

struct AnswerCard;  // answer_card.h

struct Selection {
  raft::NodeId member;                    // kNone: nothing selected
  std::uint64_t message = 0;              // shown instead of the member; 0: none
  LinkId link;                            // shown instead of the member; from kNone: none
  std::optional<std::uint64_t> request;   // id of the selected request
  bool request_shown = false;             // the inspector shows the request instead of the member
  std::optional<raft::Index> entry;       // highlighted in the log matrix
  std::optional<std::size_t> annotation;  // index in Frame::annotations of the one that was just clicked
  bool chosen = false;  // the user has selected or cleared something; before that, the leader is selected
  std::optional<raft::NodeId> pointed;       // highlighted: the pointer is on a text about it
  std::optional<raft::Index> pointed_entry;  // highlighted: the pointer is on "entry 5" in a text

  Tab tab = Tab::Logs;          // of the dock; in a narrow window, of all panels
  Tab side = Tab::Story;        // of the side panel
  std::optional<Tab> compared;  // of a comparison in a narrow window; nullopt: the stages
  bool violation = false;       // a violation is shown instead of the side panel's tab
  bool all_controls = false;    // the user has asked for them
  bool asks_for_side = false;   // the side panel is shown even with few controls
  bool narrow = false;          // the window has no side panel
  bool presenting =
      false;  // for a lecture hall: enlarged, and a presenter's remote goes from moment to moment
  bool uncovers = false;     // asks an open pop-up to close, once
  bool blank = false;        // the window is black until the next key
  std::string open_popup;    // name of the pop-up that opens in this picture, such as "gallery"
  std::string wanted_popup;  // opens in the next picture, because another pop-up is still open
  std::optional<Form> form;  // content of the pop-up "form"

  std::shared_ptr<const AnswerCard> answer;  // of the Answer tab, which exists only while there is one

  Guidance guide;
  StageView stage;
  MenuState menu;
  StoryState story;
  RulebookView rulebook;
  CodeView code;
  DockState dock;
  LogsState logs;
  SequenceView sequence;
  SettingsView settings;
  PaletteState palette;
  GalleryState gallery;
  SubmissionForm submission;
  MovesView moves;
  MakerView maker;
  ShareState share;

  void open(Tab wanted) {
    const bool is_side = dock_tab(wanted).side;
    if (is_side) side = wanted;
    if (is_side) asks_for_side = true;
    if (!is_side || narrow) tab = wanted;
    if (!is_side || narrow) dock.is_open = true;
    if (is_side && compared) compared = wanted;
    if (is_side || narrow) violation = false;
  }
  bool shows_rules() const { return (narrow ? tab : side) == Tab::Rules; }
  bool shows_code() const { return (narrow ? tab : side) == Tab::Code; }
  bool shows_answer() const { return (narrow ? tab : side) == Tab::Answer; }
  bool shows_moves() const { return (narrow ? tab : side) == Tab::Moves; }
  bool shows_maker() const { return (narrow ? tab : side) == Tab::Exercise; }
  bool wants_dock() const { return dock.is_open || dock.high || tab != Tab::Logs || (narrow && violation); }
  bool wants_side() const {
    return asks_for_side || violation || (side != Tab::Story && side != Tab::Member);
  }
  void close_side() {
    side = Tab::Story;
    asks_for_side = violation = false;
  }
  bool needs_trace() const { return stage.sequence || dock_tab(tab).needs == DockTab::Needs::Trace; }
  bool may_show_disks() const { return stage.shows_disks || guide.details.has_value(); }
  void close_dock() {
    tab = Tab::Logs;
    dock.is_open = dock.high = false;
  }
  bool shows_decisions() const { return shows_rules() || shows_code(); }
  bool has_tab(Tab which) const {
    if (which == Tab::Moves) return moves.offered;
    if (which == Tab::Exercise) return maker.is_open;
    if (which == Tab::Answer) return answer != nullptr;
    return which == Tab::Rules ? rulebook.offered : which != Tab::Code || code.offered;
  }
  // For lessons and presentation mode, which may show no tabs.
  void toggle(Tab which) {
    if ((narrow ? tab : side) != which) return open(which);
    open(Tab::Story);
    asks_for_side = false;
    if (narrow) close_dock();
  }
  // Lets the tabs Rules and Code show the latest decision again.
  void follow_decisions() {
    rulebook.chosen.reset();
    code.trail.clear();
  }
  // Shows the selected thing in the side panel. Rules and Code stay if they have something to say about the thing,
  // and the list of moves and Make an exercise always.
  void inspect() {
    chosen = true;
    const bool stays = shows_rules() || (shows_code() && message == 0);
    if (side != Tab::Moves && side != Tab::Exercise &&
        (!stays || request_shown || link.from != raft::kNone))
      side = Tab::Member;
    follow_decisions();
    violation = false;
  }
  void select(raft::NodeId id) {
    member = id;
    request_shown = false;
    message = 0;
    link = {};
    inspect();
  }
  void select_message(std::uint64_t id) {
    message = id;
    request_shown = false;
    link = {};
    inspect();
  }
  void select_link(LinkId which) {
    link = which;
    request_shown = false;
    message = 0;
    inspect();
  }
  void select_request(std::uint64_t id) {
    request = id;
    request_shown = true;
    message = 0;
    link = {};
    inspect();
  }
  // False if the open exercise refuses all commands of this kind.
  bool allows(sim::Command::Kind kind) const {
    return !guide.allowed_acts || ((*guide.allowed_acts >> static_cast<unsigned>(kind)) & 1U) != 0;
  }
  // Also false if a lesson asks for other kinds of commands only.
  bool offers(sim::Command::Kind kind) const {
    return allows(kind) && (!guide.plain || guide.asked_acts == 0 ||
                            ((guide.asked_acts >> static_cast<unsigned>(kind)) & 1U) != 0);
  }
  Subject subject() const {
    if (message != 0) return {{}, {}, message};
    if (link.from != raft::kNone) return {{}, link, 0};
    return {member, {}, 0};
  }
  void ask(std::string title, const sim::Command& begin, std::size_t members, const sim::Names& names) {
    form = form_for(std::move(title), begin, members, names);
    wanted_popup = "form";
  }
  void ask_for_menu(MenuPage page, raft::NodeId whose, Vec2 at) {
    menu.page = page;
    menu.member = whose;
    menu.at = at;
    open_popup = "menu";
  }
  void clear() {
    chosen = true;
    if (side == Tab::Member) side = Tab::Story;
    follow_decisions();
    request_shown = false;
    member = raft::kNone;
    message = 0;
    link = {};
    entry.reset();
    stage.gesture = {};
    stage.offers_for = {};
    stage.cutting = stage.arranging = false;
  }
};

}  // namespace raftarium::viz
