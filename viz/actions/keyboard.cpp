// Everything that the pointer can do, with the keyboard: the keys of the controls (controls.h), and besides them
// numbers, arrows and X. Letters and arrows are read as keys. Signs are read as characters, because their keys depend
// on the keyboard's layout.

#include "viz/actions/keyboard.h"

#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "base/check.h"
#include "viz/actions/controls.h"
#include "viz/frame/find.h"

namespace raftarium::viz {
namespace {

constexpr double kDiagramZoomStep = 1.5;

bool pressed(ImGuiKey key, bool repeat = false) { return ImGui::IsKeyPressed(key, repeat); }

// Whether a modifier was down when `key` was last pressed. A quick chord can begin and end between two pictures. Dear
// ImGui then knows only its end, so the order is taken from its trail of events.
bool held_with(ImGuiKey key, ImGuiKey modifier) {
  bool down = (ImGui::GetIO().KeyMods & modifier) != 0;
  const ImVector<ImGuiInputEvent>& trail = ImGui::GetCurrentContext()->InputEventsTrail;
  for (int i = trail.Size - 1; i >= 0; --i) {
    if (trail[i].Type != ImGuiInputEventType_Key) continue;
    const ImGuiInputEventKey& event = trail[i].Key;
    if (event.Key == modifier) down = !event.Down;  // its state before this event
    if (event.Key == key && event.Down) break;
  }
  return down;
}

// Ignores the key with Ctrl, which gives letters another meaning.
bool plain(ImGuiKey key) { return pressed(key) && !held_with(key, ImGuiMod_Ctrl); }

// The member for the number key that was pressed, or kNone. Shift adds ten if there is such a member. Otherwise Shift
// is ignored, because some keyboards need it for numbers.
raft::NodeId member_of(const Frame& frame, int digit) {
  for (const ImGuiKey zero : {ImGuiKey_0, ImGuiKey_Keypad0}) {
    const auto key = static_cast<ImGuiKey>(zero + digit);
    if (!plain(key)) continue;
    const auto id = static_cast<std::uint64_t>(digit);
    const raft::NodeId ten_more(id + 10);
    if (held_with(key, ImGuiMod_Shift) && find_member(frame, ten_more) != nullptr) return ten_more;
    if (find_member(frame, raft::NodeId(id)) != nullptr) return raft::NodeId(id);
  }
  return raft::kNone;
}

// Arrow keys while a member is being moved on the stage.
bool arranging_keys(Selection& selection) {
  if (!selection.stage.arranging) return false;
  const auto move = [&](ImGuiKey key, Vec2 way) {
    if (pressed(key, true)) selection.stage.nudge = selection.stage.nudge + way;
  };
  move(ImGuiKey_LeftArrow, {-1, 0});
  move(ImGuiKey_RightArrow, {1, 0});
  move(ImGuiKey_UpArrow, {0, -1});
  move(ImGuiKey_DownArrow, {0, 1});
  return true;
}

void list_keys(Ui& ui) {
  const auto move = [&](ImGuiKey key, int steps) {
    if (pressed(key, true) && !held_with(key, ImGuiMod_Ctrl)) ui.move_in_list(steps);
  };
  move(ImGuiKey_UpArrow, -1);
  move(ImGuiKey_DownArrow, 1);
}

// Arrow keys move forward and back in a list, and in their direction among cards.
void focus_keys(Ui& ui, bool cards) {
  const auto move = [&](ImGuiKey key, Vec2 way) {
    if (!pressed(key, true)) return;
    if (cards) {
      ui.move_focus(way);
    } else if (way.y != 0) {
      ui.move_focus(static_cast<int>(way.y));
    }
  };
  move(ImGuiKey_DownArrow, {0, 1});
  move(ImGuiKey_UpArrow, {0, -1});
  move(ImGuiKey_RightArrow, {1, 0});
  move(ImGuiKey_LeftArrow, {-1, 0});
}

// Keys of the sequence diagram while it is shown.
void diagram_keys(SequenceView& view) {
  const double now_us = view.present_us;
  const auto shifted = [](ImGuiKey key) { return pressed(key, true) && held_with(key, ImGuiMod_Shift); };
  if (shifted(ImGuiKey_PageUp)) view.enlarge(kDiagramZoomStep, now_us, now_us);
  if (shifted(ImGuiKey_PageDown)) view.enlarge(1 / kDiagramZoomStep, now_us, now_us);
  const auto with_ctrl = [&](ImGuiKey key) { return shifted(key) && held_with(key, ImGuiMod_Ctrl); };
  if (with_ctrl(ImGuiKey_LeftArrow)) view.move(-view.span_us / 10);
  if (with_ctrl(ImGuiKey_RightArrow)) view.move(view.span_us / 10);
}

// Keys of the logs while they are shown. They highlight an index and scroll to it.
void log_keys(const Frame& frame, Selection& selection) {
  raft::Index last;
  for (const MemberView& member : frame.members) last = std::max(last, member.status.last_index);
  if (last.is_zero()) return;
  const auto light = [&](raft::Index index) {
    selection.entry = std::clamp(index, raft::Index(1), last);
    selection.logs.scrolls_to_entry = true;
  };
  const raft::Index at = selection.entry.value_or(last + 1);
  const auto shifted = [](ImGuiKey key) { return pressed(key, true) && held_with(key, ImGuiMod_Shift); };
  const auto with_ctrl = [&](ImGuiKey key) { return shifted(key) && held_with(key, ImGuiMod_Ctrl); };
  const auto before = [&](std::uint64_t many) {
    return raft::Index(at.value() > many ? at.value() - many : 1);
  };
  constexpr std::uint64_t kPage = 10;
  if (with_ctrl(ImGuiKey_LeftArrow)) light(before(1));
  if (with_ctrl(ImGuiKey_RightArrow)) light(at + 1);
  if (shifted(ImGuiKey_PageUp)) light(before(kPage));
  if (shifted(ImGuiKey_PageDown)) light(at + kPage);
}

void view_keys(const Frame& frame, Selection& selection) {
  if (selection.stage.sequence) diagram_keys(selection.sequence);
  if (selection.tab == Tab::Logs && !selection.stage.sequence) log_keys(frame, selection);
  StageView& stage = selection.stage;
  constexpr float kStep = 40;  // px
  const auto move = [&](ImGuiKey key, Vec2 way) {
    if (pressed(key, true) && held_with(key, ImGuiMod_Ctrl) && !held_with(key, ImGuiMod_Shift))
      stage.pan = stage.pan + way * kStep;
  };
  move(ImGuiKey_LeftArrow, {1, 0});
  move(ImGuiKey_RightArrow, {-1, 0});
  move(ImGuiKey_UpArrow, {0, 1});
  move(ImGuiKey_DownArrow, {0, -1});
}

// Puts the characters after the first `many` back, for the next picture.
void put_off_characters(int many) {
  ImVector<ImWchar>& characters = ImGui::GetIO().InputQueueCharacters;
  while (characters.Size > many) {
    ImGuiInputEvent event;
    event.Type = ImGuiInputEventType_Text;
    event.Source = ImGuiInputSource_Keyboard;
    event.Text.Char = characters.back();
    ImGui::GetCurrentContext()->InputEventsQueue.push_front(event);
    characters.pop_back();
  }
}

// A key as a control writes it: "Ctrl + K", "PageUp", "?".
struct Chord {
  ImGuiKey key = ImGuiKey_None;
  char sign = 0;  // a character, whichever key produces it
  bool ctrl = false;
  bool shift = false;
};

Chord chord_of(std::string_view text) {
  struct Named {
    std::string_view name;
    ImGuiKey key;
  };
  static constexpr std::array<Named, 9> kNamed = {{{"Space", ImGuiKey_Space},
                                                   {"Enter", ImGuiKey_Enter},
                                                   {"Left", ImGuiKey_LeftArrow},
                                                   {"Right", ImGuiKey_RightArrow},
                                                   {"PageUp", ImGuiKey_PageUp},
                                                   {"PageDown", ImGuiKey_PageDown},
                                                   {"Home", ImGuiKey_Home},
                                                   {"End", ImGuiKey_End},
                                                   {"0", ImGuiKey_0}}};
  Chord chord;
  if (text.empty()) return chord;
  const auto take = [&](std::string_view modifier) {
    if (text.substr(0, modifier.size()) != modifier) return false;
    text.remove_prefix(modifier.size());
    return true;
  };
  chord.ctrl = take("Ctrl + ");
  chord.shift = take("Shift + ");
  for (const Named& named : kNamed) {
    if (text == named.name) chord.key = named.key;
  }
  if (chord.key != ImGuiKey_None) return chord;
  CHECK(text.size() == 1, "no key is called ", text);
  if (text[0] >= 'A' && text[0] <= 'Z') {
    chord.key = static_cast<ImGuiKey>(ImGuiKey_A + (text[0] - 'A'));
  } else {
    chord.sign = text[0];
  }
  return chord;
}

bool is_arrow(ImGuiKey key) { return key >= ImGuiKey_LeftArrow && key <= ImGuiKey_DownArrow; }

bool pressed(const Control& control, const Chord& chord, const Frame& frame, const Ui& ui) {
  const ImGuiKey key = chord.key;
  if (key == ImGuiKey_None) return false;
  // Keys that move on repeat while they are held. With Shift they have other meanings.
  const bool leads_on = is_arrow(key) || key == ImGuiKey_PageUp || key == ImGuiKey_PageDown;
  const bool repeats = leads_on || std::holds_alternative<Walk>(control.does);
  const bool on_keypad = (key == ImGuiKey_Enter && pressed(ImGuiKey_KeypadEnter)) ||
                         (key == ImGuiKey_0 && pressed(ImGuiKey_Keypad0));
  if (!on_keypad && !pressed(key, repeats)) return false;
  if ((key == ImGuiKey_Space || key == ImGuiKey_Enter) && !ui.focus().empty())
    return false;  // they belong to the focused item
  if (key == ImGuiKey_0 && member_of(frame, 0) != raft::kNone) return false;
  const bool shift = held_with(key, ImGuiMod_Shift);
  return held_with(key, ImGuiMod_Ctrl) == chord.ctrl && (chord.shift ? shift : !shift || !leads_on);
}

void control_keys(const Frame& frame, Selection& selection, CommandSink& commands, const Ui& ui,
                  KeyScope keys) {
  const auto& states = ImGui::GetIO().KeysData;
  if (std::none_of(std::begin(states), std::end(states), [](const ImGuiKeyData& key) { return key.Down; }))
    return;
  Passing<ImGuiKey> taken;
  for (const Control& control : controls()) {
    if (keys != KeyScope::All && control.needs == Needs::Run) continue;
    for (const char* text : {control.key, control.other_key}) {
      const Chord chord = chord_of(text);
      if ((selection.stage.arranging && is_arrow(chord.key)) || (keys == KeyScope::WithCtrl && !chord.ctrl))
        continue;
      if (!pressed(control, chord, frame, ui)) continue;
      if (std::find(taken.begin(), taken.end(), chord.key) != taken.end()) continue;
      taken.push_back(chord.key);
      perform(control, frame, selection, commands);
    }
  }
}

void sign_keys(const Frame& frame, Selection& selection, CommandSink& commands, KeyScope keys) {
  const ImVector<ImWchar>& characters = ImGui::GetIO().InputQueueCharacters;
  for (int i = 0; i < characters.Size; ++i) {
    // "=" stands for the plus key without Shift. On some keyboards = is Shift + 0, which selects a member if there is
    // one.
    const bool plus = characters[i] == '=' && member_of(frame, 0) == raft::kNone;
    const ImWchar sign = plus ? ImWchar{'+'} : characters[i];
    for (const Control& control : controls()) {
      if (keys != KeyScope::All && control.needs == Needs::Run) continue;
      for (const char* text : {control.key, control.other_key}) {
        const char own = chord_of(text).sign;
        if (own != 0 && sign == static_cast<ImWchar>(own)) perform(control, frame, selection, commands);
      }
    }
    // Text typed after it belongs to the pop-up that opens.
    if (!selection.wanted_popup.empty()) return put_off_characters(i + 1);
  }
}

// Cuts both directions between the two, or heals them if either is cut.
void toggle_link(const Frame& frame, raft::NodeId a, raft::NodeId b, CommandSink& commands) {
  const LinkView* there = find_link(frame, a, b);
  const LinkView* back = find_link(frame, b, a);
  if (there == nullptr || back == nullptr) return;
  const bool heal = there->cut || back->cut;
  for (const LinkView* link : {there, back}) {
    if (link->cut != heal) continue;
    sim::Command command;
    command.kind = heal ? sim::Command::Kind::Heal : sim::Command::Kind::Cut;
    command.node = link->from;
    command.peer = link->to;
    commands.act(std::move(command));
  }
}

// Cuts one direction, or heals it.
void toggle_direction(const Frame& frame, const LinkId& id, CommandSink& commands) {
  const LinkView* link = find_link(frame, id.from, id.to);
  if (link == nullptr) return;
  sim::Command command = about(link->cut ? sim::Command::Kind::Heal : sim::Command::Kind::Cut, id.from);
  command.peer = id.to;
  commands.act(std::move(command));
}

void member_keys(const Frame& frame, Selection& selection, CommandSink& commands) {
  for (int digit = 0; digit <= 9; ++digit) {
    const raft::NodeId id = member_of(frame, digit);
    if (id == raft::kNone) continue;
    if (selection.stage.cutting && selection.member != raft::kNone) {
      if (id != selection.member) toggle_link(frame, selection.member, id, commands);
      selection.stage.cutting = false;
    } else {
      selection.select(id);
    }
  }
  if (!plain(ImGuiKey_X)) return;
  if (selection.subject().link != LinkId{}) {
    toggle_direction(frame, selection.link, commands);
  } else if (find_member(frame, selection.member) != nullptr) {
    selection.stage.cutting = true;
  }
}

// Many remotes send a full stop for a black screen.
bool typed_full_stop() { return ImGui::GetIO().InputQueueCharacters.contains('.'); }

bool anything_pressed() {
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left) || typed_full_stop()) return true;
  for (int key = ImGuiKey_NamedKey_BEGIN; key < ImGuiKey_NamedKey_END; ++key) {
    if (pressed(static_cast<ImGuiKey>(key))) return true;
  }
  return false;
}

// In an answer, a digit sets the switch or the slider. In a round, it plays that option while the round asks.
bool choice_keys(const Guidance& guide, CommandSink& commands) {
  if (!guide.is_answer() || (guide.round && guide.enter != Guidance::Enter::Choices)) return false;
  for (int digit = 1; digit <= 9; ++digit) {
    if (!plain(static_cast<ImGuiKey>(ImGuiKey_0 + digit)) &&
        !plain(static_cast<ImGuiKey>(ImGuiKey_Keypad0 + digit)))
      continue;
    commands.steer(cmd::ChooseAnswer{static_cast<std::size_t>(digit - 1)});
    return true;
  }
  return false;
}

// Right and Left in an answer. Some remotes send them in place of PageDown and PageUp.
bool step_keys(const Selection& selection, CommandSink& commands) {
  const bool is_next = plain(ImGuiKey_RightArrow);
  if (!is_next && !plain(ImGuiKey_LeftArrow)) return false;
  if (selection.presenting) {
    commands.steer(cmd::ToMoment{is_next ? Direction::Forward : Direction::Back});
  } else {
    commands.steer(is_next ? cmd::CardButton::Next : cmd::CardButton::Back);
  }
  return true;
}

// Keys of a presenter: next, previous, black screen and choices.
bool remote_keys(Selection& selection, CommandSink& commands) {
  if (pressed(ImGuiKey_PageDown)) {
    commands.steer(cmd::ToMoment{Direction::Forward, held_with(ImGuiKey_PageDown, ImGuiMod_Shift)});
  } else if (pressed(ImGuiKey_PageUp)) {
    commands.steer(cmd::ToMoment{Direction::Back, held_with(ImGuiKey_PageUp, ImGuiMod_Shift)});
  } else if (plain(ImGuiKey_B)) {
    selection.blank = true;
  } else {
    return choice_keys(selection.guide, commands);
  }
  return true;
}

}  // namespace

void handle_keys(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui, KeyScope keys) {
  const ImGuiIO& io = ImGui::GetIO();
  if (std::exchange(selection.uncovers, false)) ui.close_popups();
  if (io.WantTextInput) return;
  if (keys == KeyScope::WithCtrl) {
    if (pressed(ImGuiKey_F1)) perform(control_named("help"), frame, selection, commands);
    return control_keys(frame, selection, commands, ui, keys);
  }
  if (selection.blank) {
    selection.blank = !anything_pressed();
    return;
  }
  const bool popup = ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopupId | ImGuiPopupFlags_AnyPopupLevel);
  if (pressed(ImGuiKey_Tab, true)) ui.move_focus(held_with(ImGuiKey_Tab, ImGuiMod_Shift) ? -1 : 1);
  const bool enter = pressed(ImGuiKey_Enter) || pressed(ImGuiKey_KeypadEnter);
  if (!ui.focus().empty() && (enter || pressed(ImGuiKey_Space))) ui.activate_focus();
  if (popup) {
    focus_keys(ui, ui.popup_name() == "gallery" || ui.popup_name() == "course");
    if (pressed(ImGuiKey_Escape) || (selection.presenting && plain(ImGuiKey_PageUp))) ui.close_popups();
    if (pressed(ImGuiKey_Z))
      control_keys(frame, selection, commands, ui, KeyScope::WithCtrl);  // Undo and Redo
    return;
  }
  if (selection.stage.arranging && (enter || pressed(ImGuiKey_Escape) || plain(ImGuiKey_A))) {
    selection.stage.arranging = false;
    return;
  }
  // Presses the card's button, unless the user has selected something and Enter belongs to that.
  const bool for_card = selection.guide.leads() || !selection.chosen;
  if (enter && for_card && ui.focus().empty() && selection.guide.enter == Guidance::Enter::Button)
    return commands.steer(cmd::CardButton::Next);
  if (enter && (selection.guide.is_lesson() || selection.guide.round) && ui.focus().empty() &&
      selection.guide.enter == Guidance::Enter::Choices)
    return ui.focus_on("card.choice.0");
  if (enter && selection.guide.moves && ui.focus().empty()) {
    if (selection.guide.moves->empty()) return;
    ui.focus_on("card.move");
    return ui.activate_focus();
  }
  if (selection.guide.is_answer() &&
      (ui.focus().empty() || ui.focus() == "card.next" || ui.focus().starts_with("card.choice.") ||
       ui.focus().starts_with("answer."))) {
    if (step_keys(selection, commands)) return;
  }
  if (pressed(ImGuiKey_Escape)) {
    if (!selection.chosen || selection.subject() == Subject{}) selection.side = Tab::Story;
    selection.clear();
    ui.clear_focus();
  }
  if (pressed(ImGuiKey_Menu) || (pressed(ImGuiKey_F10) && held_with(ImGuiKey_F10, ImGuiMod_Shift)))
    selection.menu.wanted = true;
  if (pressed(ImGuiKey_F1)) perform(control_named("help"), frame, selection, commands);
  if (selection.presenting && typed_full_stop()) {
    selection.blank = true;
    return;
  }
  sign_keys(frame, selection, commands, keys);
  if (!selection.wanted_popup.empty()) return;  // keys pressed after it belong to the pop-up that opens
  if (io.KeyAlt || io.KeySuper) return;
  if (keys == KeyScope::OfDocument) {
    focus_keys(ui, true);
    return control_keys(frame, selection, commands, ui, keys);
  }
  if (selection.presenting && remote_keys(selection, commands)) return;
  if (!arranging_keys(selection)) list_keys(ui);
  view_keys(frame, selection);
  member_keys(frame, selection, commands);
  control_keys(frame, selection, commands, ui, keys);
}

bool pressed_with_ctrl(ImGuiKey key) { return pressed(key) && held_with(key, ImGuiMod_Ctrl); }

}  // namespace raftarium::viz
