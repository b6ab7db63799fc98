#include "viz/actions/controls.h"

#include <algorithm>
#include <array>

#include "base/check.h"
#include "viz/actions/breakpoints.h"
#include "viz/actions/walk.h"
#include "viz/drawing/text.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

using Kind = Steering::Kind;

constexpr std::array kControls = {
    Control{"put", "Write a value", "Write", text::kClient, "P", "", Act::Put},
    Control{"heal_all", "Heal all links", "Heal all", text::kHealAll, "H", "", Act::HealAll},

    Control{"play", "Play or pause", "", "", "Space", ".", Steer{Kind::TogglePlay}},
    Control{"step", "Step forward one event", "", text::kStep, "Right", "", Steer{Kind::StepForward}},
    Control{"back", "Step back one event", "", text::kStepBack, "Left", "", Steer{Kind::StepBack}},
    Control{"next", "Go to the next election, commit or violation", "Next milestone", text::kNextMark,
            "Shift + Right", "", Steer{Kind::NextMark}},
    Control{"next_message", "Go to the next message", "", "", "M", "", Steer{Kind::NextMessage}},
    Control{"next_election", "Go to the next election", "", "", "E", "",
            Steer{Kind::NextMark, kStopAtLeader}},
    Control{"next_commit", "Go to the next commit", "", "", "K", "", Steer{Kind::NextMark, kStopAtCommit}},
    Control{"next_violation", "Go to the next violation", "", "", "V", "",
            Steer{Kind::NextMark, kStopAtViolation}},
    Control{"previous", "Go to the previous election, commit or violation", "Previous milestone",
            text::kLastMark, "Shift + Left", "", Steer{Kind::PreviousMark}},
    Control{"start", "Go to the start", "Start", text::kToStart, "Home", "", Steer{Kind::ToStart}},
    Control{"end", "Go to the end of this branch", "End", text::kToEnd, "End", "", Steer{Kind::ToEnd}},
    Control{"faster", "Faster", "", text::kFaster, "]", "+", Steer{Kind::Faster}},
    Control{"slower", "Slower", "", text::kSlower, "[", "-", Steer{Kind::Slower}},
    Control{"slow_motion", "Toggle slow motion at key events", "Slow motion", text::kSlowMotion, "S", "",
            Steer{Kind::ToggleSlowMotion}},
    Control{"undo", "Undo", "", text::kUndo, "U", "Ctrl + Z", Steer{Kind::Undo}},
    Control{"ask", "Quiz me about this moment", "Quiz me", text::kAskMe, "Y", "", Steer{Kind::Ask}},
    Control{"search", "Break this: search for faults that violate safety", text::kBreakThis,
            text::kBreakThisTip, "", "", Steer{Kind::Search}},
    Control{"hand_in", "Submit my exercises", "Submit …", "", "", "", Opens{"hand_in"}},
    Control{"moment.next", "Go to the scenario's next key moment", "", "", "", "", Steer{Kind::NextMoment}},
    Control{"moment.last", "Go to the scenario's previous key moment", "", "", "", "",
            Steer{Kind::PreviousMoment}},
    Control{"present", "Toggle presentation mode", "Present", text::kPresent, "Q", "",
            &Selection::presenting},
    Control{"theme", "Toggle dark or light theme", "", "", "D", "", Steer{Kind::ToggleTheme}},
    Control{"share", "Copy a link to this moment", "Copy link", text::kShare, "", "", Steer{Kind::Share}},

    Control{"edit.list", "Edit the scenario: move, change or delete its actions and moments",
            "Edit scenario …", "List the actions and moments, to change or delete them.", "", "",
            Steer{Kind::ListScript}},
    Control{"edit.moment", "Give this moment a name and a text", "Name this moment …",
            "Playback will pause here and show your text.", "", "", Steer{Kind::AddMoment}},
    Control{"edit.heading", "Edit the scenario's title and description", "Title, description …", "", "", "",
            Steer{Kind::EditHeading}},
    Control{"edit.save", "Save as a scenario file", "Save scenario",
            "Save this branch with all its actions and moments.", "", "", Steer{Kind::SaveScenario}},
    Control{"edit.assign", "Add this scenario to an assignment for students", "Add to assignment …",
            "Students open it from the assignment's link.", "", "", Steer{Kind::AddToSet}},

    Control{"message.last", "Select the previous message in flight", "", "", "Shift + N", "",
            Walk{Walk::Of::Messages, -1}},
    Control{"message.next", "Select the next message in flight", "", "", "N", "",
            Walk{Walk::Of::Messages, 1}},
    Control{"link.last", "Select the previous link", "", "", "Shift + J", "", Walk{Walk::Of::Links, -1}},
    Control{"link.next", "Select the next link", "", "", "J", "", Walk{Walk::Of::Links, 1}},
    Control{"menu", "Open the menu of the selection", "", "", "Enter", "", &Selection::menu_wanted},
    Control{"show", "Zoom to the selection, or reset the zoom", "", "", "F", "", ShowLarge{}},
    Control{"arrange", "Move a server on the stage with the arrow keys", "", "", "A", "",
            &Selection::arranging},

    Control{"palette", "Command palette …", "", text::kFindAction, "/", "Ctrl + K", Opens{"palette"},
            "Ctrl + Shift + P"},
    Control{"gallery", "Choose a scenario", "Scenarios …", text::kScenario, "G", "", Opens{"gallery"}},
    Control{"open", "Open files: scenarios, lessons, or the logs of a cluster", "Open files …",
            text::kOpenFiles, "", "", Steer{Kind::ChooseFiles}},
    Control{"make_set", "Create an assignment from lessons and exercises", "Create assignment …",
            text::kMakeSet, "", "", Opens{"make_set"}},
    Control{"settings", "Show all settings", "All settings …", "Every setting, presets and bug switches.",
            ",", "", Opens{"settings"}},
    Control{"new_cluster", "Start a new cluster", "New cluster", "Five servers with the default settings.",
            "", "", Steer{Kind::NewCluster}},
    Control{"side_by_side", "Compare two runs side by side", "Compare",
            "Show a second run beside this one, and change its settings.", "", "", Steer{Kind::SideBySide}},
    Control{"measure", "Experiment: run this cluster 1,000 times", "Run 1,000×",
            "Measure failovers, latency or stability over many runs.", "", "", Steer{Kind::Measure}},
    Control{"edit_logs", "Edit logs: type or paste a table", "Edit logs",
            "Type or paste logs, and see who can be elected and which entries are safe.", "", "",
            Steer{Kind::EditLogs}},
    Control{"keep_a", "End the comparison, and keep A", "Keep A", "", "", "", Steer{Kind::KeepSide, 0}},
    Control{"keep_b", "End the comparison, and keep B", "Keep B", "", "", "", Steer{Kind::KeepSide, 1}},
    Control{"differences", "List the entries in which A and B differ", "", "", "", "",
            Steer{Kind::ShowDifferences}},
    Control{"branches", "Show the branches", "Branches …", text::kBranches, "B", "", Opens{"branches"}},
    Control{"rename_branch", "Rename this branch", "", "", "", "", Opens{"rename"}},
    Control{"help", "Help: keyboard shortcuts and gestures", "Help", text::kHelp, "?", "", Opens{"help"}},
    Control{"signs", "Explain the symbols on the stage", "", "", "", "", Opens{"signs"}},
    Control{"properties", "Explain the safety checks", "", text::kProperties, "", "", Opens{"properties"}},
    Control{"rules", "Show or hide the rules behind the story", "Rules", text::kRules, "W", "",
            &Selection::rules},
    Control{"dock", "Enlarge or shrink the panel under the stage", "", text::kDockHigh, "O", "",
            &Selection::dock_high},
    Control{"stores", "Show the stores side by side, or the clients' requests", "", "", "", "",
            &Selection::stores},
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
    Control{"propose", "Write a value to", "Write", text::kClient, "P", "", Act::Propose},
};

}  // namespace

std::span<const Control> controls() { return kControls; }

const Control& control_named(std::string_view name) {
  const auto found = std::find_if(kControls.begin(), kControls.end(),
                                  [&](const Control& control) { return name == control.name; });
  CHECK(found != kControls.end(), "no control is called ", name);
  return *found;
}

const Control& control_of(Act act) {
  const auto found = std::find_if(kControls.begin(), kControls.end(), [&](const Control& control) {
    const Act* does = std::get_if<Act>(&control.does);
    return does != nullptr && *does == act;
  });
  CHECK(found != kControls.end(), "an act without a control");
  return *found;
}

bool needs_member(const Control& control) {
  if (const Act* act = std::get_if<Act>(&control.does)) return *act != Act::Put && *act != Act::HealAll;
  const auto* on = std::get_if<bool Selection::*>(&control.does);
  return on != nullptr && *on == &Selection::arranging;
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

}  // namespace

void perform(const Control& control, const Frame& frame, Selection& selection, CommandSink& commands) {
  const MemberView* member = find_member(frame, selection.member);
  if (needs_member(control) && member == nullptr) return commands.steer({Kind::Say, 0, text::kSelectFirst});
  if (const auto* steer = std::get_if<Steer>(&control.does))
    commands.steer({steer->kind, steer->number, {}});
  if (const auto* act = std::get_if<Act>(&control.does)) {
    // Pause and resume share a key.
    const bool goes_on = *act == Act::Pause && member->process == Process::Paused;
    commands.act(command_for(frame, goes_on ? Act::Resume : *act, selection.member));
  }
  if (const auto* opens = std::get_if<Opens>(&control.does)) selection.wanted_popup = opens->popup;
  if (const auto* zoom = std::get_if<Zoom>(&control.does)) selection.stage.enlarge(zoom->times);
  if (const auto* on = std::get_if<bool Selection::*>(&control.does)) {
    selection.*(*on) = !(selection.*(*on));
    if (*on == &Selection::stores) selection.open(Tab::Clients);
    if (*on == &Selection::rules) selection.open(Tab::Story);
  }
  if (const auto* walk = std::get_if<Walk>(&control.does)) {
    if (const auto next = next_subject(*walk, frame, selection)) select(*next, selection);
  }
  if (std::holds_alternative<ShowLarge>(control.does)) selection.stage.show(selection.subject());
}

}  // namespace raftarium::viz
