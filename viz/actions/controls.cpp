#include "viz/actions/controls.h"

#include <imgui.h>

#include <algorithm>
#include <map>
#include <vector>

#include "base/check.h"
#include "viz/actions/breakpoints.h"
#include "viz/actions/library.h"
#include "viz/actions/suggestions.h"
#include "viz/actions/walk.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

// NOLINTNEXTLINE(readability-function-size): a table
std::vector<Control> make_controls() {
  return {
      Control{"put", "Write a value", "Write", text::kClient, "P", "", Act::Put},
      Control{"heal_all", "Heal all links", "Heal all", text::kHealAll, "H", "", Act::HealAll},

      Control{"deliver_next", "Deliver the next message", "Deliver next",
              "The oldest message arrives, and no time passes.", "Shift + M", "", cmd::ByHand::DeliverNext},
      Control{"deliver_round", "Deliver one round of messages", "One round",
              "Delivers the messages that are waiting now, but not the messages that they trigger.",
              "Shift + R", "", cmd::ByHand::OneRound},
      Control{"deliver_all", "Deliver all messages", "Deliver all",
              "Delivers one message after the other, until the cluster is quiet.", "Shift + A", "",
              cmd::ByHand::DeliverAll},
      Control{"drop_all", "Drop all messages", "Drop all", "Every message in flight is lost.", "Shift + D",
              "", cmd::ByHand::DropAll},

      Control{"play", "Play or pause", "", "", "Space", ".", cmd::TogglePlay{}},
      Control{"step", "Step forward to the next change", "", text::kStep, "Right", "",
              cmd::Step{Direction::Forward}},
      Control{"back", "Step back to the last change", "", text::kStepBack, "Left", "",
              cmd::Step{Direction::Back}},
      Control{"next_event", "Step forward one event", "Next event", "", ">", "",
              cmd::Step{Direction::Forward, true}},
      Control{"previous_event", "Step back one event", "Previous event", "", "<", "",
              cmd::Step{Direction::Back, true}},
      Control{"next", "Go to the next election, commit or violation", "Next milestone", text::kNextMark,
              "Shift + Right", "", cmd::ToMark{Direction::Forward}},
      Control{"next_message", "Go to the next message", "", "", "M", "", cmd::NextMessage{}},
      Control{"next_election", "Go to the next election", "", "", "E", "",
              cmd::ToMark{Direction::Forward, kStopAtLeader}},
      Control{"next_commit", "Go to the next commit", "", "", "K", "",
              cmd::ToMark{Direction::Forward, kStopAtCommit}},
      Control{"next_violation", "Go to the next violation", "", "", "V", "",
              cmd::ToMark{Direction::Forward, kStopAtViolation}},
      Control{"previous", "Go to the previous election, commit or violation", "Previous milestone",
              text::kLastMark, "Shift + Left", "", cmd::ToMark{Direction::Back}},
      Control{"start", "Go to the start", "Start", text::kToStart, "Home", "", cmd::ToStart{}},
      Control{"end", "Go to the end of this branch", "End", text::kToEnd, "End", "", cmd::ToEnd{}},
      Control{"faster", "Faster", "", text::kFaster, "]", "+", cmd::ChangeSpeed{1}},
      Control{"slower", "Slower", "", text::kSlower, "[", "-", cmd::ChangeSpeed{-1}},
      Control{"slow_motion", "Toggle slow motion at key events", "Slow motion", text::kSlowMotion, "S", "",
              cmd::ToggleSlowMotion{}},
      Control{"redo", "Redo", "", text::kRedo, "Ctrl + Shift + Z", "Ctrl + Y", cmd::Redo{}, Needs::Nothing},
      Control{"undo", "Undo", "", text::kUndo, "Ctrl + Z", "U", cmd::Undo{}, Needs::Nothing},
      Control{"ask", "Quiz me about this moment", "Quiz me", text::kAskMe, "Y", "", cmd::Quiz{},
              Needs::Quiz},
      Control{"search", "Break this: search for faults that violate safety", text::kBreakThis,
              text::kBreakThisTip, "", "", cmd::BreakThis{}, Needs::Search},
      Control{"hand_in", "Submit my exercises", "Submit …", "", "", "", Opens{"hand_in"}, Needs::Nothing},
      Control{"moment.next", "Go to the scenario's next key moment", "", "", "", "",
              cmd::ToMoment{Direction::Forward}},
      Control{"moment.last", "Go to the scenario's previous key moment", "", "", "", "",
              cmd::ToMoment{Direction::Back}},
      Control{"present", "Toggle presentation mode", "Present", text::kPresent, "Q", "",
              Toggle{[](Selection& s) -> bool& { return s.presenting; }}, Needs::Nothing},
      Control{"controls", "Show all controls, or only the main ones", "All controls",
              "Settings, the story, other views, and the panels under the stage.", "", "",
              cmd::ToggleControls{}, Needs::FreePlay},
      Control{"theme", "Toggle dark or light theme", "", "", "D", "", cmd::ToggleTheme{}, Needs::Nothing},
      Control{"share", "Copy a link to this view", "Copy link", text::kShare, "", "", cmd::Share{},
              Needs::Sharing},
      Control{"moment", "Share only this moment, without a replay", "Only this moment",
              "Copy a link that opens here, with your selection.", "", "", cmd::Share{.is_moment = true},
              Needs::Sharing},
      Control{"embed", "Embed this run in a web page", "Embed …", "", "", "", cmd::Export{"embed"},
              Needs::Embedding},
      Control{"sharing", "Share: links, files and images", "Share …", "", "", "", Opens{"share"},
              Needs::Nothing},
      Control{"speeds", "Change the speed and automatic pauses", "", text::kSpeed, "", "", Opens{"speed"}},

      Control{"edit.list", "Show the list of moves: edit the scenario, change or delete its actions",
              "List of moves", "Every action in this run, and its result.", "Shift + L", "",
              cmd::ListMoves{}, Needs::Editing},
      Control{"edit.moment", "Add a note to this moment", "Add a note",
              "A replay stops here, and shows your text.", "Shift + W", "", cmd::AddNote{}, Needs::Editing},
      Control{"edit.start", "Start the replay here, and hide the setup", "Start here",
              "A replay begins here. Earlier moves become its setup.", "", "", cmd::ToggleStart{},
              Needs::Editing},
      Control{"edit.heading", "Edit the scenario's title and description", "Title, description …", "", "",
              "", cmd::EditHeading{}, Needs::Editing},
      Control{"edit.save", "Save as a scenario file", "Save scenario",
              "Save this branch with all its actions and moments.", "", "", cmd::SaveScenario{},
              Needs::Editing},
      Control{"edit.exercise", "Make an exercise or homework from this moment", "Make an exercise …",
              "Students start exactly here, and must reach a goal or predict what happens.", "", "",
              cmd::MakeExercise::Open, Needs::Editing},
      Control{"edit.assign", "Add this scenario to an assignment for students", "Add to assignment …",
              "Students open it from the assignment's link.", "", "", cmd::AddToAssignment{},
              Needs::Editing},

      Control{"message.last", "Select the previous message in flight", "", "", "Shift + N", "",
              Walk{Walk::Of::Messages, -1}},
      Control{"message.next", "Select the next message in flight", "", "", "N", "",
              Walk{Walk::Of::Messages, 1}},
      Control{"link.last", "Select the previous link", "", "", "Shift + J", "", Walk{Walk::Of::Links, -1}},
      Control{"link.next", "Select the next link", "", "", "J", "", Walk{Walk::Of::Links, 1}},
      Control{"menu", "Open the menu of the selection", "", "", "Enter", "",
              Toggle{[](Selection& s) -> bool& { return s.menu.wanted; }}},
      Control{"show", "Zoom to the selection, or reset the zoom", "", "", "F", "", ShowLarge{}},
      Control{"arrange", "Move a server on the stage with the arrow keys", "", "", "A", "",
              Toggle{[](Selection& s) -> bool& { return s.stage.arranging; }, {}, true}},

      Control{"ask_raft", "Ask about Raft", "", text::kAskAboutRaft, "", "", Opens{"ask_raft"},
              Needs::Nothing},
      Control{"palette", "Command palette …", "", text::kFindAction, "/", "Ctrl + K", Opens{"palette"},
              Needs::Nothing},
      Control{"home", "Go to the first screen", "Home",
              "Opens the first screen. Press Continue there to come back.", "", "", cmd::GoHome{},
              Needs::Nothing},
      Control{"course", "Open the course", "Course",
              "The table of contents: answers, lessons and exercises.", "", "", Opens{"course"},
              Needs::Nothing},
      Control{"gallery", "Choose a scenario", "Scenarios …", text::kScenario, "G", "", Opens{"gallery"},
              Needs::Nothing},
      Control{"open", "Open files: scenarios, lessons, or the logs of a cluster", "Open files …",
              text::kOpenFiles, "", "", cmd::ChooseFiles{}, Needs::Files},
      Control{"make_set", "Create an assignment from lessons and exercises", "Create assignment …",
              text::kMakeSet, "", "", Opens{"make_set"}, Needs::Sharing},
      Control{"settings", "Show all settings", "All settings …", "Every setting, presets and bug switches.",
              ",", "", Opens{"settings"}, Needs::AllSettings},
      Control{
          "new_cluster", "Start a new cluster", "New cluster",
          "Starts five fresh servers. Any settings that you changed on an earlier new cluster are kept.",
          "", "", cmd::OpenScenario{kNewClusterName}, Needs::Nothing},
      Control{"watch", "Watch the cluster", "Watch", "Play the cluster, and inject faults.", "", "",
              cmd::ShowView{View::Watch}, Needs::Nothing},
      Control{"side_by_side", "Compare two runs side by side", "Compare",
              "Show a second run beside this one, and change its settings.", "", "",
              cmd::ShowView{View::Compare}, Needs::Nothing},
      Control{"measure", "Measure: run this cluster 1,000 times, as an experiment", "Measure",
              "Measure failovers, latency or stability over many runs.", "", "",
              cmd::ShowView{View::Measure}, Needs::Nothing},
      Control{"edit_logs", "Edit logs: type or paste a table", "Edit logs",
              "Type or paste logs, and see who can be elected and which entries are safe.", "", "",
              cmd::ShowView{View::Logs}, Needs::Nothing},
      Control{"take_logs", "Edit the logs of this moment", "Edit these logs",
              "Copy the servers' logs into the table.", "", "", cmd::TakeLogs{}, Needs::Editing},
      Control{"other_run", "Switch between A and B", "",
              "The side panel and Watch show one of the two runs.", "", "", cmd::FocusOtherRun{},
              Needs::OtherRun},
      Control{"keep_a", "End the comparison, and keep A", "Keep A", "", "", "", cmd::KeepRun{false},
              Needs::OtherRun},
      Control{"keep_b", "End the comparison, and keep B", "Keep B", "", "", "", cmd::KeepRun{true},
              Needs::OtherRun},
      Control{"differences", "List the entries in which A and B differ", "", "", "", "",
              cmd::ShowDifferences{}, Needs::Comparison},
      Control{"branches", "Show the branches", "Branches …", text::kBranches, "B", "", Opens{"branches"}},
      Control{"rename_branch", "Rename this branch", "", "", "", "", Opens{"rename"}},
      Control{"help", "Help: keyboard shortcuts and gestures", "Help", text::kHelp, "?", "", Opens{"help"},
              Needs::Nothing},
      Control{"signs", "Explain the symbols on the stage", "", "", "", "", Opens{"signs"}},
      Control{"properties", "Explain the safety checks", "", text::kProperties, "", "",
              Opens{"properties"}},
      Control{"rules", "Show or hide the rules behind the story", "Rules", text::kRules, "W", "",
              Toggle{[](Selection& s) -> bool& { return s.story.names_rules; }, Tab::Story}},
      Control{"rows", "Arrange the stage as rows or as a ring", "", "", "Shift + O", "",
              Toggle{[](Selection& s) -> bool& { return s.stage.rows; }}},
      Control{"sequence", "Show or hide the sequence diagram (space-time)", "", "", "", "",
              Toggle{[](Selection& s) -> bool& { return s.stage.sequence; }}},
      Control{"disks_on_stage", "Show or hide the disks on the stage", "", "", "", "",
              Toggle{[](Selection& s) -> bool& { return s.stage.shows_disks; }}},
      Control{"dock", "Enlarge or shrink the panel under the stage", "", text::kDockHigh, "O", "",
              Toggle{[](Selection& s) -> bool& { return s.dock.high; }}},
      Control{"stores", "Show the stores side by side, or the clients' requests", "", "", "", "",
              Toggle{[](Selection& s) -> bool& { return s.dock.stores; }, Tab::Clients}},
      Control{"zoom_in", "Zoom in", "", "", "PageUp", "", Zoom{kZoomStep}},
      Control{"zoom_out", "Zoom out", "", "", "PageDown", "", Zoom{1 / kZoomStep}},
      Control{"zoom_whole", "Reset the zoom", "", "", "0", "", Zoom{0}},

      Control{"crash", "Crash", "", text::kCrash, "C", "", Act::Crash},
      Control{"restart", "Restart", "", text::kRestart, "R", "", Act::Restart},
      Control{"pause", "Pause", "", text::kPauseNode, "Z", "", Act::Pause},
      Control{"resume", "Resume", "", text::kResume, "Z", "", Act::Resume},
      Control{"isolate", "Isolate", "", text::kIsolate, "I", "", Act::Isolate},
      Control{"timeout", "Force an election timeout on", "Time out", text::kTimeout, "T", "", Act::Timeout},
      Control{"transfer", "Transfer leadership from", "Transfer", text::kTransfer, "L", "", Act::Transfer},
      Control{"propose", "Write a value to", "Write", text::kPropose, "", "", Act::Propose},
  };
}

std::vector<Control> make_file_controls(bool mac) {
  using Kind = FileCommand::Kind;
  return {
      {"new", "New cluster", "", "", mac ? "Cmd + N" : "Ctrl + N", "", cmd::OpenScenario{kNewClusterName}},
      {"browse", "Open …", "", "", mac ? "Cmd + O" : "Ctrl + O", "", FileCommand{Kind::Open}},
      {"recent", "Open a recent file or a folder …", "", "", "", "", FileCommand{Kind::ListRecent}},
      {"save", "Save", "", "", mac ? "Cmd + S" : "Ctrl + S", "", FileCommand{Kind::Save}},
      {"save_as", "Save as …", "", "Save all branches, this moment and this view in a new file.",
       mac ? "Cmd + Shift + S" : "Ctrl + Shift + S", "", FileCommand{Kind::SaveAs}},
      {"export", "Export …", "", "A scenario, an image, a video or a link.", "", "", Opens{"share"}},
      {"quit", "Quit", "", "", mac ? "Cmd + Q" : "Ctrl + Q", mac ? "Cmd + W" : "Ctrl + W",
       FileCommand{Kind::Quit}},
  };
}

}  // namespace

std::span<const Control> file_controls() {
  static const std::vector<Control> kUsual = make_file_controls(false);
  static const std::vector<Control> kMac = make_file_controls(true);
  return ImGui::GetIO().ConfigMacOSXBehaviors ? kMac : kUsual;
}

std::span<const Control> controls() {
  static const std::vector<Control> kControls = [] {
    std::vector<Control> all = make_controls();
    auto at =
        std::ranges::find_if(all, [](const Control& one) { return std::string_view(one.name) == "watch"; });
    for (std::size_t i = 0; i < kMechanisms.size(); ++i, ++at) {
      const Mechanism& one = kMechanisms.at(i);
      at = all.insert(at, {one.control, one.command, one.label, one.question, "", "", cmd::ShowMechanism{i},
                           Needs::FreePlay});
    }
    return all;
  }();
  return kControls;
}

const Control& control_named(std::string_view name) {
  static const auto kByName = [] {
    std::map<std::string_view, const Control*> all;
    for (const Control& control : controls()) all.emplace(control.name, &control);
    return all;
  }();
  const auto found = kByName.find(name);
  CHECK(found != kByName.end(), "no control is called ", name);
  return *found->second;
}

const Control& control_of(Act act) {
  const auto found = std::ranges::find_if(controls(), [&](const Control& control) {
    const Act* does = std::get_if<Act>(&control.does);
    return does != nullptr && *does == act;
  });
  CHECK(found != controls().end(), "an act without a control");
  return *found;
}

bool is_offered(const Control& control, const Chrome& chrome) {
  const bool is_free = chrome.settings.kind == SettingsAccess::Kind::All;
  switch (control.needs) {
    case Needs::Run:
      return chrome.plays;
    case Needs::Nothing:
      return true;
    case Needs::Sharing:
      return chrome.can_share;
    case Needs::Embedding:
      return chrome.can_embed;
    case Needs::Files:
      return chrome.can_choose_files;
    case Needs::Search:
      return chrome.can_search;
    case Needs::Quiz:
      return chrome.can_ask;
    case Needs::Editing:
      return chrome.can_edit;
    case Needs::AllSettings:
      return is_free;
    case Needs::OtherRun:
      return chrome.other_run && is_free;
    case Needs::FreePlay:
      return chrome.can_hide_controls;
    case Needs::Comparison:
      return chrome.view == View::Compare;
  }
  return false;
}

bool needs_member(const Control& control) {
  if (const Act* act = std::get_if<Act>(&control.does)) return *act != Act::Put && *act != Act::HealAll;
  const auto* toggle = std::get_if<Toggle>(&control.does);
  return toggle != nullptr && toggle->needs_member;
}

std::optional<Subject> next_subject(const Walk& walk, const Frame& frame, const Selection& selection) {
  if (walk.of == Walk::Of::Messages) {
    const std::uint64_t next = message_beside(frame, selection.message, walk.direction);
    if (next != 0) return Subject{{}, {}, next};
  } else {
    const LinkId next = link_beside(frame, selection.link, selection.member, walk.direction);
    if (next != LinkId{}) return Subject{{}, next, 0};
  }
  return std::nullopt;
}

namespace {

void select(const Subject& subject, Selection& selection) {
  if (subject.message != 0) {
    selection.select_message(subject.message);
  } else {
    selection.select_link(subject.link);
  }
}

// On a paused stage, idle heartbeats are left out, and the clients' messages come first. Returns false if none waits.
bool select_waiting(const Frame& frame, int direction, Selection& selection) {
  if (!frame.waiting.is_shown) return false;
  const std::vector<ClientMessageView>& clients = frame.waiting.clients;
  std::vector<std::uint64_t> messages;
  std::optional<std::size_t> at;
  for (std::size_t i = 0; i < clients.size(); ++i) {
    if (selection.request_shown && selection.request == clients[i].request) at = i;
  }
  for (const MessageView& view : frame.messages) {
    if (view.waits && view.id == selection.message) at = clients.size() + messages.size();
    if (view.waits) messages.push_back(view.id);
  }
  const std::optional<std::size_t> to = step_in_list(clients.size() + messages.size(), at, direction);
  if (!to) return false;
  if (*to >= clients.size()) {
    selection.select_message(messages[*to - clients.size()]);
    return true;
  }
  selection.select(clients[*to].server);
  selection.select_request(clients[*to].request);
  selection.stage.offers_for = selection.subject();
  selection.stage.wants_client_message = true;
  return true;
}

}  // namespace

void perform(const Control& control, const Frame& frame, Selection& selection, CommandSink& commands) {
  const MemberView* member = find_member(frame, selection.member);
  if (needs_member(control) && member == nullptr) return commands.steer(cmd::Say{text::kSelectFirst});
  if (const auto* steering = std::get_if<Steering>(&control.does)) commands.steer(*steering);
  if (const auto* act = std::get_if<Act>(&control.does)) {
    // Pause and resume share a key.
    const bool goes_on = *act == Act::Pause && member->process == Process::Paused;
    commands.act(command_for(frame, goes_on ? Act::Resume : *act, selection.member));
  }
  if (const auto* opens = std::get_if<Opens>(&control.does)) selection.wanted_popup = opens->popup;
  if (const auto* zoom = std::get_if<Zoom>(&control.does)) selection.stage.enlarge(zoom->times);
  if (const auto* toggle = std::get_if<Toggle>(&control.does)) {
    toggle->flag(selection) = !toggle->flag(selection);
    if (toggle->tab) selection.open(*toggle->tab);
  }
  if (const auto* walk = std::get_if<Walk>(&control.does)) {
    if (walk->of == Walk::Of::Messages && select_waiting(frame, walk->direction, selection)) return;
    if (const auto next = next_subject(*walk, frame, selection)) select(*next, selection);
  }
  if (const auto* toggle = std::get_if<ToggleTab>(&control.does)) selection.toggle(toggle->tab);
  if (std::holds_alternative<ShowLarge>(control.does)) selection.stage.show(selection.subject());
}

}  // namespace raftarium::viz
